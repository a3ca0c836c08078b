//! The API reference. It is complete without scripts; `public/reference.js` adds forms that send requests. The labels
//! are in English, like the OpenAPI document from which the page is generated.

use leptos::prelude::*;
use serde_json::Value;

use super::curl;
use super::schema::{Document, Member, entries, list, requires_authentication, text};
use crate::api::problem_kind::Kind;
use crate::ui::components::{Disclosure, escape_textarea};

/// JSON pointers into a request body or a response.
const JSON_SCHEMA: &str = "/content/application~1json/schema";
const PROBLEM_TYPES: &str = "/content/application~1problem+json/schema/allOf/1/properties/type/enum";

pub fn reference(document: &Value, problems: &[Kind]) -> AnyView {
    let link = |tag: &Value| view! { <li><a href=format!("#{}", anchor(tag))>{text(&tag["name"])}</a></li> };
    let links = list(&document["tags"]).map(link).collect_view();
    // The description ends with a table of problems, which the page shows separately.
    let description = text(&document["info"]["description"]);
    view! {
        <nav aria-label="Contents">
            <ul class="reference-contents">{links}<li><a href="#errors">"Errors"</a></li></ul>
        </nav>
        {paragraphs_view(description.split("\n\n|").next().unwrap_or_default())}
        {list(&document["tags"]).map(|tag| section(Document(document), tag)).collect_view()}
        <section class="section" aria-labelledby="errors">
            <h2 id="errors">"Errors"</h2>
            <dl class="members">{problems.iter().map(problem).collect_view()}</dl>
        </section>
    }
    .into_any()
}

fn anchor(tag: &Value) -> String {
    text(&tag["name"]).to_lowercase().replace(' ', "-")
}

fn section(document: Document<'_>, tag: &Value) -> AnyView {
    let operations = entries(&document.0["paths"]).flat_map(|(path, methods)| {
        let tagged = entries(methods).filter(|(_, operation)| operation["tags"][0] == tag["name"]);
        tagged.map(move |(method, item)| operation(document, &method.to_uppercase(), path, item))
    });
    view! {
        <section class="section" aria-labelledby=anchor(tag)>
            <h2 id=anchor(tag)>{text(&tag["name"])}</h2>
            {paragraphs_view(&text(&tag["description"]))}
            <div class="operations">{operations.collect_view()}</div>
        </section>
    }
    .into_any()
}

fn operation(document: Document<'_>, method: &str, path: &str, operation: &Value) -> AnyView {
    let id = text(&operation["operationId"]);
    let request = &operation["requestBody"];
    let parameters = parameters(document, operation);
    let example = request.pointer(JSON_SCHEMA).map(|schema| document.example(schema));
    let curl = curl::command(document, method, path, operation, example.as_ref());
    let parameter_views = parameters.iter().map(|parameter| {
        let kind = format!("in the {}, {}", text(&parameter["in"]), document.kind(&parameter["schema"]));
        let name = text(&parameter["name"]);
        let description = text(&parameter["description"]);
        member(Member { name, kind, is_required: parameter["required"] == true, description, members: Vec::new() })
    });

    let mut responses = Vec::new();
    let mut problems = Vec::new();
    for (status, response) in entries(&operation["responses"]) {
        match response.pointer(PROBLEM_TYPES) {
            Some(types) => problems.push(problem_links(status, types)),
            None => responses.push(body(document, format!("Response {status}"), response)),
        }
    }

    let breakable_path = path.split_inclusive('/').map(|segment| view! { {segment.to_owned()}<wbr /> });
    view! {
        <details class="operation" id=id.clone()>
            <summary>
                <h3>{text(&operation["summary"])}</h3>
                <code><b>{method.to_owned()}</b>" "{breakable_path.collect_view()}</code>
            </summary>
            <div class="disclosed">
                {paragraphs_view(&text(&operation["description"]))}
                <h4>"Example request"</h4>
                <pre class="key example curl"><code>{curl}</code></pre>
                {definitions(parameter_views.collect()).map(|list| view! { <h4>"Parameters"</h4>{list} })}
                {example.is_some().then(|| body(document, "Request body".to_owned(), request))}
                {responses}
                {definitions(problems).map(|list| view! { <h4>"Errors"</h4>{list} })}
                {request_form(&id, method.to_owned(), path.to_owned(), &parameters, example)}
            </div>
        </details>
    }
    .into_any()
}

/// Returns the authentication headers, then the parameters. Cookies are left out, as browsers send them automatically.
fn parameters(document: Document<'_>, operation: &Value) -> Vec<Value> {
    let schemes = document.security_schemes(operation).cloned();
    let headers = schemes.filter(|scheme| scheme["in"] == "header").map(|mut header| {
        header["required"] = requires_authentication(operation).into();
        header["schema"]["type"] = "string".into();
        header
    });
    headers.chain(list(&operation["parameters"]).cloned()).collect()
}

/// Renders the description of a request body or a response, its members and an example.
fn body(document: Document<'_>, heading: String, body: &Value) -> AnyView {
    let content = body.pointer(JSON_SCHEMA).map(|schema| {
        view! {
            {definitions(document.members(schema).into_iter().map(member).collect())}
            <pre class="key example"><code>{format!("{:#}", document.example(schema))}</code></pre>
        }
    });
    view! { <h4>{heading}</h4>{paragraphs_view(&text(&body["description"]))}{content} }.into_any()
}

fn definitions(items: Vec<AnyView>) -> Option<AnyView> {
    (!items.is_empty()).then(|| view! { <dl class="members">{items}</dl> }.into_any())
}

fn member(Member { name, kind, is_required, description, members }: Member) -> AnyView {
    view! {
        <div>
            <dt><code>{name}</code>" "<span class="quiet small">{kind}{is_required.then_some(", required")}</span></dt>
            <dd>{paragraphs_view(&description)}{definitions(members.into_iter().map(member).collect())}</dd>
        </div>
    }
    .into_any()
}

fn problem_links(status: &str, types: &Value) -> AnyView {
    let links = list(types).map(text).map(|urn| {
        let href = format!("#{}", problem_id(&urn, status));
        view! { <li><a href=href><code>{urn}</code></a></li> }
    });
    view! { <div><dt>{status.to_owned()}</dt><dd><ul>{links.collect_view()}</ul></dd></div> }.into_any()
}

/// Returns a problem type's HTML anchor. Includes the status, because a type can have several statuses.
fn problem_id(urn: &str, status: &str) -> String {
    format!("{}-{status}", urn.rsplit(':').next().unwrap_or(urn))
}

fn problem(kind: &Kind) -> AnyView {
    view! {
        <div id=problem_id(&kind.urn(), kind.status.as_str())>
            <dt><code>{kind.urn()}</code>" "<span class="quiet small">{kind.status.as_u16()}", "{kind.title}</span></dt>
            <dd>{paragraphs_view(kind.meaning)}</dd>
        </div>
    }
    .into_any()
}

/// Renders the "Try it" form. It is hidden until `public/reference.js` shows it.
fn request_form(id: &str, method: String, path: String, parameters: &[Value], example: Option<Value>) -> AnyView {
    let field = |parameter: &Value| {
        let name = text(&parameter["name"]);
        let field_id = format!("{id}-{name}");
        let kind = if parameter["type"] == "apiKey" { "password" } else { "text" };
        view! {
            <div class="field">
                <label for=field_id.clone()>{name.clone()}</label>
                <input
                    class="input mono"
                    id=field_id
                    name=name
                    type=kind
                    value=text(&parameter["example"])
                    autocomplete="off"
                    autocapitalize="off"
                    spellcheck="false"
                    data-in=text(&parameter["in"])
                />
            </div>
        }
    };
    let fields = parameters.iter().map(field).collect_view();

    let body = example.map(|example| {
        let field_id = format!("{id}-body");
        view! {
            <div class="field">
                <label for=field_id.clone()>"Request body (JSON)"</label>
                <textarea class="input area mono" id=field_id name="body" rows="6" spellcheck="false" data-in="body">
                    {escape_textarea(&format!("{example:#}"))}
                </textarea>
            </div>
        }
    });

    view! {
        <div class="trial" hidden=true>
            <Disclosure summary="Try it">
                <form class="stack" data-method=method data-path=path data-failed="The request could not be sent.">
                    {fields}
                    {body}
                    <button class="button outlined">"Send request"</button>
                    <pre class="key example" role="status" tabindex="0" hidden=true></pre>
                </form>
            </Disclosure>
        </div>
    }
    .into_any()
}

fn paragraphs_view(text: &str) -> AnyView {
    let paragraphs = text.split("\n\n").filter(|paragraph| !paragraph.trim().is_empty());
    paragraphs.map(|paragraph| view! { <p>{render_inline_code(paragraph)}</p> }).collect_view().into_any()
}

/// Renders the text between backticks as code.
fn render_inline_code(text: &str) -> AnyView {
    let pieces = text.split('`').enumerate().map(|(index, piece)| {
        let piece = piece.to_owned();
        if index % 2 == 1 { view! { <code>{piece}</code> }.into_any() } else { piece.into_any() }
    });
    pieces.collect_view().into_any()
}
