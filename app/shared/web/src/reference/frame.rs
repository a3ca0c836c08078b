//! The layout that every page of the API reference shares: the search field, the sidebar and the heading.

use axum::response::Html;
use leptos::prelude::*;

use super::contents::{Area, Contents, ERRORS, OPENAPI, SEARCH};
use super::language::Language;
use super::markup::paragraphs;
use crate::ui::components::{Icon, IconName};
use crate::ui::path::API_REFERENCE;
use crate::ui::{Site, render_document};

#[derive(Default)]
pub(super) struct Frame<'a> {
    /// The path of the page, which the sidebar marks.
    pub here: &'a str,
    /// The line above the title.
    pub group: Option<&'static str>,
    pub title: &'static str,
    /// The introduction, in Markdown.
    pub lede: &'a str,
    /// The programming language of the examples. The links in the sidebar include it, so that the reader's choice
    /// carries over to other pages.
    pub language: Language,
    /// The text in the search field.
    pub query: &'a str,
}

/// Renders the hidden field with which a search passes on the reader's language.
fn language_field(language: Language) -> Option<AnyView> {
    let name = (language != Language::default()).then(|| language.name().to_lowercase())?;
    Some(view! { <input type="hidden" name="language" value=name /> }.into_any())
}

impl Frame<'_> {
    pub fn render(&self, site: &Site, contents: &Contents, content: impl FnOnce() -> AnyView) -> Html<String> {
        // The navigation is rendered twice: expanded for wide screens, and inside a menu for narrow screens.
        let page = || {
            view! {
                <div class="api-reference" lang="en">
                    <aside aria-label="API reference">
                        <form role="search" action=SEARCH>
                            <Icon name=IconName::Search />
                            <input
                                class="input"
                                type="search"
                                name="q"
                                value=self.query.to_owned()
                                placeholder="Search the API"
                                aria-label="Search the API"
                            />
                            {language_field(self.language)}
                        </form>
                        {self.navigation(contents)}
                        <details><summary>"Contents"</summary>{self.navigation(contents)}</details>
                    </aside>
                    <main id="page" tabindex="-1">
                        <header>
                            {self.group.map(|group| view! { <small>{group}</small> })}
                            <h1>{self.title}</h1>
                            {paragraphs(self.lede)}
                        </header>
                        {content()}
                    </main>
                </div>
            }
            .into_any()
        };
        Html(render_document(site, API_REFERENCE, self.title, &["copy.js", "reference.js"], page))
    }

    fn navigation(&self, contents: &Contents) -> AnyView {
        let groups = contents.areas.chunk_by(|one, next| one.tag.group == next.tag.group).map(|areas| {
            let name = areas[0].tag.group.name();
            view! { <p>{name}</p><ul>{areas.iter().map(|area| self.area_item(area)).collect_view()}</ul> }
        });
        view! {
            <nav aria-label="Contents">
                <ul>
                    <li>{self.link(API_REFERENCE, "Overview")}</li>
                    <li>{self.link(ERRORS, "Errors")}</li>
                </ul>
                {groups.collect_view()}
                <a href=OPENAPI><Icon name=IconName::Download />"OpenAPI document"</a>
            </nav>
        }
        .into_any()
    }

    /// Renders the sidebar's link to an area of the API. If the reader is on that area's page, links to the area's
    /// operations are listed below it.
    fn area_item(&self, area: &Area) -> AnyView {
        let links = area.operations.iter().map(|operation| {
            let href = format!("#{}", operation.id);
            view! { <li><a href=href>{operation.summary.clone()}" "<code>{operation.method}</code></a></li> }
        });
        let operations = (area.url == self.here).then(|| view! { <ul>{links.collect_view()}</ul> });
        view! { <li>{self.link(&area.url, area.tag.name)}{operations}</li> }.into_any()
    }

    fn link(&self, url: &str, label: &'static str) -> AnyView {
        let current = (url == self.here).then_some("page");
        view! { <a href=self.language.link(url) aria-current=current>{label}</a> }.into_any()
    }
}
