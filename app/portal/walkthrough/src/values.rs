//! Renders technical values, such as keys, signatures and origins.

use postern_web::ui::prelude::*;

pub fn monospace(text: String) -> AnyView {
    view! { <code dir="ltr">{text}</code> }.into_any()
}

/// Renders the first eight and the last four characters of a long ASCII text.
pub fn abbreviated(text: &str) -> AnyView {
    let start = text.get(..8).unwrap_or_default();
    let end = text.get(text.len().saturating_sub(4)..).unwrap_or_default();
    monospace(format!("{start}\u{2026}{end}"))
}

/// Renders an origin without its scheme, as an address bar does.
pub fn host(origin: &str) -> AnyView {
    monospace(origin.split_once("://").map_or(origin, |(_, host)| host).to_owned())
}
