//! The pieces that the pages of the reference share: prose, lists of fields and errors, and highlighted JSON.

use leptos::prelude::*;
use serde_json::Value;

use super::contents::{ERRORS, Operation, problem_id};
use super::language::Language;
use super::schema::Member;
use crate::api::problem_kind::Kind;
use crate::ui::components::inline_code;

/// Renders the Markdown that descriptions may use: paragraphs and `code`.
pub(super) fn paragraphs(text: &str) -> AnyView {
    let paragraphs = text.split("\n\n").filter(|paragraph| !paragraph.trim().is_empty());
    paragraphs.map(|paragraph| view! { <p>{inline_code(paragraph)}</p> }).collect_view().into_any()
}

pub(super) fn members(members: Vec<Member>) -> Option<AnyView> {
    let rows: Vec<_> = members.into_iter().map(member).collect();
    (!rows.is_empty()).then(|| view! { <dl class="members">{rows}</dl> }.into_any())
}

fn member(member: Member) -> AnyView {
    let Member { name, kind, is_required, description, members: nested } = member;
    let required = is_required.then(|| view! { " · "<em>"required"</em> });
    view! {
        <div>
            <dt><code>{name}</code>" "<span>{kind}{required}</span></dt>
            <dd>{paragraphs(&description)}{members(nested)}</dd>
        </div>
    }
    .into_any()
}

/// Renders problem types as links to their descriptions.
pub(super) fn problem_links(problems: &[Kind], language: Language) -> AnyView {
    let rows = problems.iter().map(|kind| {
        let href = language.link(&format!("{ERRORS}#{}", problem_id(kind)));
        view! { <li><b>{kind.status.as_u16()}</b>" "<a href=href><code>{kind.urn()}</code></a>" "{kind.title}</li> }
    });
    view! { <ul class="problems">{rows.collect_view()}</ul> }.into_any()
}

/// Renders the method and the path.
pub(super) fn endpoint(operation: &Operation) -> AnyView {
    let segments = operation.path.split_inclusive('/').map(|segment| view! { {segment.to_owned()}<wbr /> });
    view! { <p class="endpoint"><b>{operation.method}</b>" "<code>{segments.collect_view()}</code></p> }.into_any()
}

/// Renders JSON on several lines, and highlights the names of its members.
pub(super) fn json(value: &Value) -> AnyView {
    let text = format!("{value:#}");
    let lines = text.split_inclusive('\n').map(|line| match line.find("\": ") {
        Some(quote) => {
            let (name, rest) = line.split_at(quote + 1);
            view! { <var>{name.to_owned()}</var>{rest.to_owned()} }.into_any()
        }
        None => line.to_owned().into_any(),
    });
    lines.collect_view().into_any()
}
