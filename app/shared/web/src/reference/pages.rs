//! The content of the overview, of an area's page, and of the list of errors.

use std::collections::BTreeMap;

use leptos::prelude::*;

use super::contents::{Area, Contents, ERRORS, problem_id};
use super::curl::Server;
use super::first_calls::FirstCalls;
use super::markup::{members, paragraphs};
use super::operation;
use super::schema::{Member, credential_name, entries, text};
use crate::ui::components::ShellSnippet;
use crate::ui::path::Page;

const READ_CREDENTIALS: &str = "read -rp 'API key: ' API_KEY &&\nread -rsp 'API secret: ' API_SECRET";

pub(super) fn overview(contents: &Contents, server: &Server) -> AnyView {
    let document = contents.document().0;
    let credentials = entries(&document["components"]["securitySchemes"]).map(|(_, scheme)| Member {
        name: credential_name(scheme),
        kind: "header".to_owned(),
        is_required: false,
        description: text(&scheme["description"]),
        members: Vec::new(),
    });

    view! {
        {contents.areas.iter().find_map(|area| quick_start(area, server))}
        <section class="halves">
            <div>
                <h2>"Requests and responses"</h2>
                {paragraphs(&text(&document["info"]["description"]))}
                <p><a id="errors" href=ERRORS>"All errors"</a></p>
            </div>
            <div><h2>"Authentication"</h2>{members(credentials.collect())}</div>
        </section>
        <section>
            <h2>"All operations"</h2>
            <div class="index">{contents.areas.iter().map(index).collect_view()}</div>
        </section>
    }
    .into_any()
}

/// Renders the links to an area and its operations. Their ids let `/api/docs#beginTotp` lead to that operation.
fn index(area: &Area) -> AnyView {
    let links = area.operations.iter().map(|operation| {
        view! { <li><a id=operation.id.clone() href=operation.url.clone()>{operation.summary.clone()}</a></li> }
    });
    view! {
        <h3><a id=area.slug.clone() href=area.url.clone()>{area.tag.name}</a></h3>
        <ul>{links.collect_view()}</ul>
    }
    .into_any()
}

/// Renders the steps to a verified code, if this area has their operations.
fn quick_start(area: &Area, server: &Server) -> Option<AnyView> {
    let enrol_url = area.operation("beginClientTotp")?.url.clone();
    let verify_url = area.operation("validateClientTotp")?.url.clone();

    let origin = &server.origin;
    let FirstCalls { enrol, verify, .. } = FirstCalls::new(origin);
    let shop = format!(
        "MFA_API_KEY=$API_KEY MFA_API_SECRET=$API_SECRET \\\n  MFA_URL={origin} \\\n  \
         node docs/examples/shop/server.mjs"
    );

    let section = view! {
        <section class="halves" id="quick-start">
            <div>
                <h2>"Quick start"</h2>
                <p>"Paste the commands into Bash. You need curl, jq and oathtool, which stands in for the user’s app."</p>
                <ol>
                    <li><a href=Page::API_KEYS.path()>"Create an API key"</a>", and set the two variables."</li>
                    <li><a href=enrol_url>"Create a secret"</a>". Show its QR code and store the "<code>"uuid"</code>"."</li>
                    <li><a href=verify_url>"Verify a code"</a>" at every sign-in."</li>
                    <li>
                        "See it all in the example shop, which also has passkeys. Run it with Node 20 or later in a copy of "
                        "Postern’s source code, and open "<code>"http://localhost:4000"</code>"."
                    </li>
                </ol>
            </div>
            <div class="examples">
                <ShellSnippet id="variables" title="1. Set the variables" commands=READ_CREDENTIALS />
                <ShellSnippet id="enrol" title="2. Create a secret" commands=enrol />
                <ShellSnippet id="verify" title="3. Verify a code" commands=verify />
                <ShellSnippet id="shop" title="4. Run the example shop" commands=shop />
            </div>
        </section>
    };
    Some(section.into_any())
}

pub(super) fn area(contents: &Contents, area: &Area, server: &Server) -> AnyView {
    let mut uses = BTreeMap::<_, usize>::new();
    for kind in area.operations.iter().flat_map(|operation| &operation.problems) {
        *uses.entry((kind.status, kind.code)).or_default() += 1;
    }

    // An error is notable if no other operation of the area has it.
    let sections = area.operations.iter().map(|item| {
        let notable: Vec<_> =
            item.problems.iter().filter(|kind| uses[&(kind.status, kind.code)] == 1).copied().collect();
        operation::section(contents.document(), server, item, &notable)
    });
    (quick_start(area, server), sections.collect_view()).into_any()
}

pub(super) fn errors(contents: &Contents) -> AnyView {
    let sections = contents.problems.chunk_by(|one, next| one.status == next.status).map(|kinds| {
        let heading = kinds[0].status.to_string();
        let rows = kinds.iter().map(|kind| {
            view! {
                <div id=problem_id(kind)>
                    <dt><code>{kind.urn()}</code>" "<span>{kind.title}</span></dt>
                    <dd>{paragraphs(kind.meaning)}</dd>
                </div>
            }
        });
        view! { <section><h2>{heading}</h2><dl class="members problem-types">{rows.collect_view()}</dl></section> }
    });
    sections.collect_view().into_any()
}
