//! Turns views into HTML, and keeps that HTML.

use std::collections::HashMap;
use std::hash::{Hash, Hasher};

use leptos::prelude::RenderHtml;
use parking_lot::RwLock;

/// The markers that Leptos puts between text nodes and in place of empty views. They are safe to strip, because escaped
/// text cannot contain them.
const HYDRATION_MARKERS: [&str; 2] = ["<!>", "<!--<() />-->"];

/// How many views are kept. A portal needs far fewer, but requests for made-up paths can add more.
const CAPACITY: usize = 256;

/// Renders a view without [`HYDRATION_MARKERS`].
pub(super) fn to_html(view: impl RenderHtml) -> String {
    let html = view.to_html();
    let mut stripped = String::with_capacity(html.len());
    let mut position = 0;
    // Find the markers by their `!`, because searching for a rare character is much faster than `str::replace`.
    for index in memchr::memchr_iter(b'!', html.as_bytes()) {
        let start = index.saturating_sub(1);
        if let Some(marker) = HYDRATION_MARKERS.iter().find(|it| html.as_bytes()[start..].starts_with(it.as_bytes())) {
            stripped.push_str(&html[position..start]);
            position = start + marker.len();
        }
    }
    stripped + &html[position..]
}

/// The HTML of a site's prerendered views, each in the parts that lie around its submission tokens.
#[derive(Default)]
pub(super) struct HtmlCache(RwLock<HashMap<CacheKey, Vec<String>>>);

impl HtmlCache {
    /// Returns the parts of a view, joined by `token`. Calls `render` only if they are not known.
    pub fn get_or_render(&self, key: CacheKey, token: &str, render: impl FnOnce() -> Vec<String>) -> String {
        if let Some(parts) = self.0.read().get(&key) {
            return parts.join(token);
        }

        let parts = render();
        let html = parts.join(token);
        let mut views = self.0.write();
        if views.len() >= CAPACITY {
            views.clear();
        }
        views.insert(key, parts);
        html
    }
}

/// Everything that a view was rendered from. It keeps the bytes instead of hashing them, so that no two views collide.
#[derive(PartialEq, Eq, Hash)]
pub(super) struct CacheKey(Vec<u8>);

impl CacheKey {
    pub fn of(inputs: impl Hash) -> Self {
        let mut key = Self(Vec::with_capacity(1024));
        inputs.hash(&mut key);
        key
    }
}

impl Hasher for CacheKey {
    fn write(&mut self, bytes: &[u8]) {
        self.0.extend_from_slice(bytes);
    }

    fn finish(&self) -> u64 {
        0
    }
}
