//! Keeps the HTML of views that are the same for many visitors, so that they are rendered only once.

use std::collections::HashMap;
use std::hash::{Hash, Hasher};
use std::panic::Location;
use std::ptr;

use leptos::prelude::{AnyView, IntoAny as _, Owner, provide_context, with_context};
use leptos::tachys::html::InertElement;
use parking_lot::RwLock;
use postern_identity::i18n::{self, SLOT};

use super::components::PageToken;
use super::document::to_html;
use super::flash::ShownMessage;
use super::return_address::ReturnAddress;
use super::site::{Site, site};

/// How many views are kept. A portal needs far fewer, but requests for made-up paths can add more.
const CAPACITY: usize = 256;

/// The HTML of a site's prerendered views.
#[derive(Default)]
pub(super) struct Prerendered(RwLock<HashMap<CacheKey, Vec<String>>>);

/// Everything that a view was rendered from. It keeps the bytes instead of hashing them, so that no two views collide.
#[derive(PartialEq, Eq, Hash)]
struct CacheKey(Vec<u8>);

impl Hasher for CacheKey {
    fn write(&mut self, bytes: &[u8]) {
        self.0.extend_from_slice(bytes);
    }

    fn finish(&self) -> u64 {
        0
    }
}

/// Returns `view(input)`, which is rendered only once for each `input` and language. Do not pass it personal data.
///
/// `view` runs outside of the request, so nothing of one visitor can reach another. It sees only `input`, the language
/// and the [`site`], and cannot choose the page's frame. Its forms still get the page's own submission token. A return
/// address or a flash message changes links and fields, so a request that has one renders the view as usual.
#[track_caller]
pub fn prerendered<I: Hash + ?Sized>(input: &I, view: fn(&I) -> AnyView) -> AnyView {
    InertElement::new(prerendered_html(input, view)).into_any()
}

#[track_caller]
pub(super) fn prerendered_html<I: Hash + ?Sized>(input: &I, view: fn(&I) -> AnyView) -> String {
    let mut key = CacheKey(Vec::with_capacity(1024));
    (ptr::from_ref(Location::caller()), i18n::current() as u8, input).hash(&mut key);
    get_or_render(key, &|| to_html(view(input)))
}

fn get_or_render(key: CacheKey, render: &dyn Fn() -> String) -> String {
    if ReturnAddress::current().is_some() || ShownMessage::get().is_some() {
        return render();
    }

    let site = site();
    let Prerendered(views) = &site.prerendered;
    let with_token = |parts: &[String]| with_context(|PageToken(token)| parts.join(token)).expect("a request");

    let known = views.read().get(&key).map(|parts| with_token(parts));
    let html = known.unwrap_or_else(|| {
        let parts = render_for_anybody(&site, render);
        let html = with_token(&parts);
        let mut views = views.write();
        if views.len() >= CAPACITY {
            views.clear();
        }
        views.insert(key, parts);
        html
    });

    debug_assert_eq!(html, render(), "a prerendered view depends on more than its input");
    html
}

/// Returns the HTML before, between and after the submission tokens.
fn render_for_anybody(site: &Site, render: &dyn Fn() -> String) -> Vec<String> {
    Owner::default().with(|| {
        provide_context(site.clone());
        provide_context(PageToken(SLOT.to_owned()));
        render().split(SLOT).map(str::to_owned).collect()
    })
}
