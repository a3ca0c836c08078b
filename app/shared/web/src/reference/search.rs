//! The search for operations and problem types.

use leptos::prelude::*;

use super::contents::{Area, Contents, Operation};
use super::language::Language;
use super::markup::{endpoint, problem_links};
use super::schema::text;

/// The maximum number of search words. Any further words are ignored, to limit the work for one request.
const MAX_WORDS: usize = 10;

/// Renders the operations and the problem types that contain every word of `query`, ignoring case.
pub(super) fn results(contents: &Contents, query: &str, language: Language) -> AnyView {
    let words: Vec<_> = query.split_whitespace().take(MAX_WORDS).map(str::to_lowercase).collect();
    let operations: Vec<_> =
        find_operations(contents, &words).into_iter().map(|found| result(found, language)).collect();
    let mut problems = contents.problems.clone();
    problems.retain(|kind| contains_all(&format!("{} {} {}", kind.status.as_u16(), kind.urn(), kind.title), &words));

    if operations.is_empty() && problems.is_empty() {
        return view! { <section><p>"Nothing matches your search. Try fewer words, or part of a path."</p></section> }
            .into_any();
    }

    let operations = (!operations.is_empty())
        .then(|| view! { <section><h2>"Operations"</h2><ul class="matches">{operations}</ul></section> });
    let problems = (!problems.is_empty())
        .then(|| view! { <section><h2>"Errors"</h2>{problem_links(&problems, language)}</section> });
    (operations, problems).into_any()
}

/// Returns the matching operations. Operations that match only because of their description come last.
fn find_operations<'a>(contents: &'a Contents, words: &[String]) -> Vec<(&'a Area, &'a Operation)> {
    let mut by_name = Vec::new();
    let mut by_description = Vec::new();
    for area in &contents.areas {
        for operation in &area.operations {
            let Operation { id, summary, method, path, definition, .. } = operation;
            let names = format!("{} {id} {summary} {method} {path}", area.tag.name);
            if contains_all(&names, words) {
                by_name.push((area, operation));
            } else if contains_all(&format!("{names} {}", text(&definition["description"])), words) {
                by_description.push((area, operation));
            }
        }
    }
    [by_name, by_description].concat()
}

fn contains_all(text: &str, words: &[String]) -> bool {
    let text = text.to_lowercase();
    words.iter().all(|word| text.contains(word.as_str()))
}

fn result((area, operation): (&Area, &Operation), language: Language) -> AnyView {
    let href = language.link(&operation.url);
    view! {
        <li>
            <p><a href=href>{operation.summary.clone()}</a>" "<span class="quiet">{area.tag.name}</span></p>
            {endpoint(operation)}
        </li>
    }
    .into_any()
}
