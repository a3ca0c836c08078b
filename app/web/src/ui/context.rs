//! The Leptos context of a request, in which views and server functions find the request and the site.

use axum::extract::{Request, State};
use axum::middleware::Next;
use axum::response::Response;
use http::request::Parts;
use leptos::prelude::{Owner, ScopedFuture, provide_context, use_context, with_context};

use super::components::{ChosenFrame, PageToken, ShowsRefusal};
use super::factor::FactorCatalog;
use super::path::parameter;
use super::return_address::ReturnAddress;
use super::site::Site;
use super::visitor::{CurrentVisitor, store_flash};

/// Middleware that gives each request its own Leptos context. It must be the outermost layer of all pages and forms.
pub async fn page_context(
    State((site, factors)): State<(Site, FactorCatalog)>,
    request: Request,
    next: Next,
) -> Response {
    let (parts, body) = request.into_parts();

    // Leptos keeps the current owner in a thread-local. This owner has no parent, so that it cannot inherit the context
    // of another request that has run on the same thread.
    let respond = Owner::default().with(|| {
        provide_context(parts.clone());
        provide_context(CurrentVisitor::default());
        provide_context(factors);
        provide_site(&site);

        ScopedFuture::new(async {
            let mut response = next.run(Request::from_parts(parts, body)).await;
            store_flash(&mut response).await;
            response
        })
    });
    respond.await
}

/// Provides the context that every document needs, including an error page that is rendered outside of a route.
pub(super) fn provide_site(site: &Site) {
    provide_context(PageToken(site.submissions.new_token().as_str().to_owned()));
    provide_context(ShowsRefusal::default());
    provide_context(ChosenFrame::default());
    provide_context(site.clone());
    if let Some(address) = with_context(|parts: &Parts| ReturnAddress::from_query(site, parts.uri.query()?)).flatten() {
        address.set_current();
    }
}

/// Returns the URI and headers of the current request. Panics outside of [`page_context`].
pub fn request_parts() -> Parts {
    use_context().expect("a request")
}

/// Returns a query parameter of the page that is being rendered.
pub fn query(name: &str) -> Option<String> {
    with_context(|parts: &Parts| parameter(parts.uri.query()?, name))?
}
