//! The frame of every page: the HTML document with its assets, and the factors and the session beside the content. Also
//! handles pages that cannot be loaded.

use std::future::Future;

use leptos::prelude::*;
use leptos::tachys::html::InertElement;

use crate::ui::{RequestContext, Site, path::Page, render_document};
pub use crate::ui::{beside, cards, next_step, session_of};
use crate::web::reply;
use postern_core::engine::{Answer, InternalError, UseCaseError};
use postern_core::model::Refusal;

/// Loads a page and renders it in its document. If loading fails, the response is marked with the error, and the
/// process renders the error page.
pub fn page<F>(
    here: Page,
    title: String,
    scripts: &'static [&'static str],
    load: fn(RequestContext) -> F,
) -> impl IntoView
where
    F: Future<Output = Answer<AnyView>> + Send + 'static,
{
    Suspend::new(async move {
        let loaded = match RequestContext::of_request() {
            Ok(context) => load(context.clone()).await.map(|view| (context, view)),
            Err(fault) => Err(fault.into()),
        };
        match loaded {
            Ok((context, view)) => {
                let html = crate::ui::render_in(&context.app, here.path(), &title, scripts, view);
                InertElement::new(html).into_any()
            }
            Err(error) => elsewhere(error),
        }
    })
}

/// Redirects to the sign-in page, or marks the response with an internal error.
fn elsewhere(error: UseCaseError) -> AnyView {
    match error {
        UseCaseError::InternalError(fault) => reply::broken(&fault),
        UseCaseError::Refused(Refusal::NoSession) => reply::see_other(Page::SignIn),
        // Pages are not refused to their own session for any other reason.
        UseCaseError::Refused(_) => reply::broken(&InternalError::MissingSession),
    }
    ().into_any()
}

/// Renders a page as the response to a form, outside of Leptos' own handlers.
pub fn render_form_page(
    context: &RequestContext,
    here: &'static str,
    title: String,
    scripts: &[&str],
    inside: impl FnOnce() -> AnyView,
) -> String {
    render_document(&context.app, here, title, scripts, || {
        provide_context(context.clone());
        inside()
    })
}

/// Renders a page that needs no session.
pub fn without_session(
    site: &Site,
    here: &str,
    title: String,
    scripts: &[&str],
    inside: impl FnOnce() -> AnyView,
) -> String {
    render_document(site, here, title, scripts, inside)
}
