//! What views and server functions can read about the current request.

use axum::body::Bytes;
use http::request::Parts;
use leptos::prelude::{provide_context, use_context, with_context};

use super::components::{ChosenFrame, PageToken, ShowsRefusal};
use super::flash::ShownMessage;
use super::path::parameter;
use super::return_address::ReturnAddress;
use super::site::Site;

/// The URL-encoded body of the form that is being submitted, as Leptos context.
#[derive(Clone)]
pub struct FormBody(pub Bytes);

/// Provides the context that every document needs, including an error page that is rendered outside of a route.
pub(super) fn provide_site(site: &Site) {
    provide_context(PageToken(site.submissions.new_token().as_str().to_owned()));
    provide_context(ShowsRefusal::default());
    provide_context(ShownMessage::default());
    provide_context(ChosenFrame::default());
    provide_context(site.clone());
    if let Some(address) = with_context(|parts: &Parts| ReturnAddress::from_query(site, parts.uri.query()?)).flatten() {
        address.set_current();
    }
}

/// Returns the URI and headers of the current request. Panics outside of [`page_context`](super::page_context).
pub fn request_parts() -> Parts {
    use_context().expect("a request")
}

/// Returns a query parameter of the page that is being rendered.
pub fn query(name: &str) -> Option<String> {
    with_context(|parts: &Parts| parameter(parts.uri.query()?, name))?
}
