//! The Leptos context of a request, in which views and server functions find the request and the site.

use axum::extract::{Request, State};
use axum::middleware::Next;
use axum::response::Response;
use leptos::prelude::{Owner, ScopedFuture, provide_context};

use super::factor::FactorCatalog;
use super::request::provide_site;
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
