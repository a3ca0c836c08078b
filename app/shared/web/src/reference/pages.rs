//! The content of the overview, of an area's page, and of the list of errors.

use std::collections::BTreeMap;

use leptos::prelude::*;

use super::contents::{Area, Contents, ERRORS, problem_id};
use super::example::Reader;
use super::language::Language;
use super::markup::{members, paragraphs};
use super::schema::{Member, credential_name, entries, text};
use super::{operation, quick_start};

pub(super) fn overview(contents: &Contents, reader: &Reader) -> AnyView {
    let document = contents.document().0;
    let credentials = entries(&document["components"]["securitySchemes"]).map(|(_, scheme)| Member {
        name: credential_name(scheme),
        kind: "header".to_owned(),
        is_required: false,
        description: text(&scheme["description"]),
        members: Vec::new(),
    });

    view! {
        {contents.areas.iter().find_map(|area| quick_start::section(contents.document(), area, reader))}
        <section class="halves">
            <div>
                <h2>"Requests and responses"</h2>
                {paragraphs(&text(&document["info"]["description"]))}
                <p><a id="errors" href=reader.language.link(ERRORS)>"All errors"</a></p>
            </div>
            <div><h2>"Authentication"</h2>{members(credentials.collect())}</div>
        </section>
        <section>
            <h2>"All operations"</h2>
            <div class="index">{contents.areas.iter().map(|area| index(area, reader.language)).collect_view()}</div>
        </section>
    }
    .into_any()
}

/// Renders the links to an area and its operations. Each link has its operation's id as an anchor, so that a URL such
/// as `/api/docs#beginTotp` leads to it.
fn index(area: &Area, language: Language) -> AnyView {
    let links = area.operations.iter().map(|operation| {
        view! { <li><a id=operation.id.clone() href=language.link(&operation.url)>{operation.summary.clone()}</a></li> }
    });
    view! {
        <h3><a id=area.slug.clone() href=language.link(&area.url)>{area.tag.name}</a></h3>
        <ul>{links.collect_view()}</ul>
    }
    .into_any()
}

pub(super) fn area(contents: &Contents, area: &Area, reader: &Reader) -> AnyView {
    let mut uses = BTreeMap::<_, usize>::new();
    for kind in area.operations.iter().flat_map(|operation| &operation.problems) {
        *uses.entry((kind.status, kind.code)).or_default() += 1;
    }

    // For each operation, highlight the errors that no other operation on this page can return.
    let sections = area.operations.iter().map(|item| {
        let notable: Vec<_> =
            item.problems.iter().filter(|kind| uses[&(kind.status, kind.code)] == 1).copied().collect();
        operation::section(contents.document(), reader, item, &notable)
    });
    (quick_start::section(contents.document(), area, reader), sections.collect_view()).into_any()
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
