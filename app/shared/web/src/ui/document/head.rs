//! The `<head>` of every page.

use leptos::html::meta;
use leptos::prelude::*;
use leptos::tachys::html::InertElement;

use super::Document;
use crate::ui::html::to_html;
use crate::ui::path::{self, Page};
use crate::ui::site::Script;

/// The tags that are the same on every page. They are a constant string, so that they need no rendering.
const COMMON_METADATA: &str = concat!(
    r#"<meta charset="utf-8">"#,
    r#"<meta name="viewport" content="width=device-width, initial-scale=1">"#,
    r#"<meta name="color-scheme" content="light dark">"#,
    // Turn off the Dark Reader extension, which makes QR codes unreadable. The pages have their own dark theme.
    r#"<meta name="darkreader-lock">"#,
    r##"<meta name="theme-color" media="(prefers-color-scheme: light)" content="#f4f1ea">"##,
    r##"<meta name="theme-color" media="(prefers-color-scheme: dark)" content="#131615">"##,
    r#"<meta name="format-detection" content="telephone=no">"#,
);

#[component]
pub(super) fn Head<'a>(document: &'a Document<'a>) -> AnyView {
    let Document { portal, origin, assets, here, .. } = *document;
    let description = t!("layout-description", portal = portal);

    let reference_stylesheet = (here == path::API_REFERENCE).then_some(assets.reference_stylesheet.as_str());
    let stylesheets = [Some(document.stylesheet()), reference_stylesheet, assets.accent.as_deref()];
    let stylesheets =
        stylesheets.into_iter().flatten().map(|path| view! { <link rel="stylesheet" href=path.to_owned() /> });
    let manifest = (here == Page::VAULT.path())
        .then(|| view! { <link rel="manifest" href=path::VAULT_MANIFEST crossorigin="use-credentials" /> });

    view! {
        <head>
            {InertElement::new(COMMON_METADATA)}
            <title>{document.full_title()}</title>
            <meta name="description" content=description.clone() />
            {open_graph("og:title", portal.to_owned())}
            {open_graph("og:description", description)}
            {open_graph("og:image", format!("{origin}{}", assets.social_card))}
            <link rel="icon" type="image/svg+xml" href=assets.icon.clone() />
            <link rel="apple-touch-icon" href=assets.touch_icon.clone() />
            {stylesheets.collect_view()}
            {manifest}
            {document.scripts.iter().copied().map(module).collect_view()}
        </head>
    }
    .into_any()
}

/// Returns an Open Graph tag. It is built without `view!`, which does not know the attribute `property`.
fn open_graph(property: &'static str, content: String) -> AnyView {
    meta().attr("property", property).attr("content", content).into_any()
}

/// Loads a script and preloads its imports, so that all modules arrive together.
#[expect(clippy::disallowed_methods, reason = "the script element is empty")]
fn module(script: &Script) -> AnyView {
    let tags = script.tags.get_or_init(|| {
        to_html(view! {
            <script type="module" src=script.path.clone()></script>
            {script.needs.iter().map(|path| view! { <link rel="modulepreload" href=path.clone() /> }).collect_view()}
        })
    });
    InertElement::new(tags.clone()).into_any()
}
