//! Renders one operation in the API reference: its description and fields, with an example request and response beside
//! them.

use leptos::prelude::*;
use serde_json::Value;

use super::contents::Operation;
use super::example::Reader;
use super::language::Language;
use super::markup::{endpoint, json, members, paragraphs, problem_links};
use super::schema::{Document, Member, credential_name, entries, requires_authentication, text};
use super::trial;
use crate::api::problem_kind::Kind;
use crate::api::refusals::problem_codes;
use crate::ui::components::{CodeSnippet, Disclosure, inline_code};

/// The JSON pointer to the schema of a request body or a response.
const JSON_SCHEMA: &str = "/content/application~1json/schema";

/// The longest list of fields that is shown in full. In a longer list, the optional fields are collapsed.
const MAX_UNFOLDED: usize = 5;

/// Renders an operation. The errors in `notable_problems` are always visible, and the full list of errors is collapsed.
pub(super) fn section(
    document: Document<'_>,
    reader: &Reader,
    operation: &Operation,
    notable_problems: &[Kind],
) -> AnyView {
    let definition = &operation.definition;
    let request = &definition["requestBody"];
    let schema = request.pointer(JSON_SCHEMA);
    let example = schema.map(|schema| document.example(schema));

    let body = schema.map(|schema| {
        view! { <h3>"Body"</h3>{paragraphs(&text(&request["description"]))}{fields(document.members(schema))} }
    });
    let errors = (!notable_problems.is_empty())
        .then(|| view! { <h3>"Errors"</h3>{problem_links(notable_problems, reader.language)} });

    let (responses, response_examples): (Vec<_>, Vec<_>) = entries(&definition["responses"])
        .filter(|(_, response)| problem_codes(document.resolve(response)).next().is_none())
        .map(|(status, response)| {
            (response_fields(document, status, response), response_example(document, status, response))
        })
        .unzip();
    let all_errors = problem_links(&operation.problems, reader.language);

    view! {
        <section class="operation" id=operation.id.clone()>
            <div>
                <h2>{operation.summary.clone()}</h2>
                {endpoint(operation)}
                {paragraphs(&text(&definition["description"]))}
                {authentication(document, definition)}
                {parameters(document, definition)}
                {body}
                {errors}
                <Disclosure summary="Response fields and all errors">{responses}<h3>"All errors"</h3>{all_errors}</Disclosure>
            </div>
            <div class="examples">
                {request_example(document, reader, operation, &operation.id)}
                {response_examples}
                {trial::request_form(document, reader, operation, example.as_ref())}
            </div>
        </section>
    }
    .into_any()
}

/// Renders an example request, with a link for each programming language. Each link reloads the page in that language,
/// and scrolls back to the element with the id `anchor`.
pub(super) fn request_example(document: Document<'_>, reader: &Reader, operation: &Operation, anchor: &str) -> AnyView {
    let body = operation.definition["requestBody"].pointer(JSON_SCHEMA).map(|schema| document.example(schema));
    let program = reader.example(document, operation, body.as_ref());

    let links = Language::ALL.map(|language| {
        let href = format!("?language={}#{anchor}", language.name().to_lowercase());
        let current = (language == reader.language).then_some("true");
        view! { <a href=href aria-current=current>{language.name()}</a> }
    });
    view! {
        <CodeSnippet id=format!("{anchor}-request") title="Request" code=program>
            <span class="languages">{links}</span>
        </CodeSnippet>
    }
    .into_any()
}

fn authentication(document: Document<'_>, operation: &Value) -> Option<AnyView> {
    let schemes = document.security_schemes(operation);
    let names: Vec<_> = schemes.map(|(_, scheme)| format!("`{}`", credential_name(scheme))).collect();
    let label = if requires_authentication(operation) { "Authentication: " } else { "Optional authentication: " };
    (!names.is_empty()).then(|| view! { <p class="quiet">{label}{inline_code(&names.join(", "))}</p> }.into_any())
}

fn parameters(document: Document<'_>, operation: &Value) -> Option<AnyView> {
    let rows = document.parameters(operation).map(|parameter| Member {
        name: text(&parameter["name"]),
        kind: format!("in the {}, {}", text(&parameter["in"]), document.kind(&parameter["schema"])),
        is_required: parameter["required"] == true,
        description: text(&parameter["description"]),
        members: Vec::new(),
    });
    let rows: Vec<_> = rows.collect();
    (!rows.is_empty()).then(|| view! { <h3>"Parameters"</h3>{fields(rows)} }.into_any())
}

/// Renders the fields of a request, the required ones first.
fn fields(mut all: Vec<Member>) -> AnyView {
    all.sort_by_key(|field| !field.is_required);
    let is_short = all.len() <= MAX_UNFOLDED;
    let (shown, folded): (Vec<_>, Vec<_>) = all.into_iter().partition(|field| is_short || field.is_required);

    let names: Vec<_> = folded.iter().map(|field| field.name.as_str()).collect();
    let summary = format!("Optional: {}", names.join(", "));
    let folded = members(folded).map(|list| view! { <Disclosure summary=summary>{list}</Disclosure> });
    (members(shown), folded).into_any()
}

fn response_fields(document: Document<'_>, status: &str, response: &Value) -> AnyView {
    let list = response.pointer(JSON_SCHEMA).and_then(|schema| members(document.members(schema)));
    view! { <h3>{format!("Response {status}")}</h3>{paragraphs(&text(&response["description"]))}{list} }.into_any()
}

/// Renders an example of a response, or its description if it is not JSON.
fn response_example(document: Document<'_>, status: &str, response: &Value) -> AnyView {
    let content = match response.pointer(JSON_SCHEMA) {
        Some(schema) => view! { <pre tabindex="0"><code>{json(&document.example(schema))}</code></pre> }.into_any(),
        None => paragraphs(&text(&response["description"])),
    };
    view! { <figure class="response"><figcaption>{format!("Response · {status}")}</figcaption>{content}</figure> }
        .into_any()
}
