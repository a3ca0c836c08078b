//! Keeps the HTML of views that are the same for many visitors, so that they are rendered only once.

use std::hash::Hash;
use std::panic::Location;
use std::ptr;

use leptos::prelude::{AnyView, IntoAny as _, Owner, provide_context, use_context};
use leptos::tachys::html::InertElement;
use postern_identity::i18n::{self, SLOT};

use super::components::PageToken;
use super::flash::ShownMessage;
use super::html::{CacheKey, to_html};
use super::return_address::ReturnAddress;
use super::site::{Site, site};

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
    let key = CacheKey::of((ptr::from_ref(Location::caller()), i18n::current() as u8, input));
    get_or_render(key, &|| to_html(view(input)))
}

fn get_or_render(key: CacheKey, render: &dyn Fn() -> String) -> String {
    if ReturnAddress::current().is_some() || ShownMessage::get().is_some() {
        return render();
    }

    let site = site();
    let PageToken(token) = use_context().expect("a request");
    let html = site.prerendered.get_or_render(key, &token, || render_for_anybody(&site, render));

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
