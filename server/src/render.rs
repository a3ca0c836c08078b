//! Handlers for pages and forms. Pages are rendered completely on the server. The data with which Leptos would hydrate
//! a page in the browser is left out, so that a page has no scripts except those that it names.

use std::sync::Arc;

use axum::body::{Body, Bytes};
use axum::extract::{Request, State};
use axum::response::{IntoResponse, Redirect, Response};
use axum::routing::{MethodRouter, get};
use http::request::Parts;
use http::{HeaderValue, StatusCode, header};
use leptos::prelude::{IntoView, Owner, RenderHtml as _, ScopedFuture};
use leptos_axum::handle_response_inner;
use leptos_integration_utils::{BoxedFnOnce, PinnedFuture, PinnedStream};
use postern_app::api::media_type;
use postern_app::web::context::{AppState, RequestContext};
use postern_app::web::form::{FormContent, FormReply, FormRoute};
use postern_core::model::Secret;

use crate::http::outcome;

/// Returns the route of a page.
pub fn page<V: IntoView + 'static>(view: fn() -> V) -> MethodRouter<AppState> {
    get(async move |State(app): State<AppState>, request: Request| {
        let provide = move || postern_app::ui::provide_request(&app);
        // Leptos leaves the page's owner in a thread-local, where other requests would find its context. The scope
        // restores the thread-local after every poll.
        let rendering =
            Owner::default().with(|| ScopedFuture::new(handle_response_inner(provide, view, request, whole)));
        let response = rendering.await;
        // Redirects and errors have no page here. `http::outcome` creates the pages for errors.
        if response.status().is_success() { response } else { without_body(response) }
    })
}

/// Renders a page in one piece. The second argument, which would hydrate the page, is not used.
fn whole<V: IntoView + 'static>(
    view: V,
    _hydration: BoxedFnOnce<PinnedStream<String>>,
    _out_of_order: bool,
) -> PinnedFuture<PinnedStream<String>> {
    Box::pin(ScopedFuture::new(async move {
        let html = view.resolve().await.to_html();
        Box::pin(futures::stream::once(async move { html })) as PinnedStream<String>
    }))
}

/// Returns the route of a form. A browser that opens the address of a form's response is sent to the form's page.
pub fn form(form: FormRoute) -> MethodRouter<AppState> {
    let form = Arc::new(form);
    let page = form.page;
    get(async move || Redirect::to(page.path())).post(
        async move |State(app): State<AppState>, parts: Parts, body: Bytes| {
            if !media_type::is(&parts.headers, media_type::FORM) {
                return StatusCode::UNSUPPORTED_MEDIA_TYPE.into_response();
            }
            let Ok(fields) = form.read(&body) else { return StatusCode::BAD_REQUEST.into_response() };
            let submitted = async { form.submit(RequestContext::of(app.clone(), &parts.extensions)?, fields).await };
            match submitted.await {
                Ok(reply) => form_response(reply),
                Err(error) => outcome::error_page(&error, &app, &form.path),
            }
        },
    )
}

fn form_response(FormReply { content }: FormReply) -> Response {
    match content {
        FormContent::SeeOther(page) => Redirect::to(page.path()).into_response(),
        FormContent::Html(page) => html(&page),
        FormContent::File { name, json } => file(name, json),
    }
}

/// Returns a response with a rendered page.
pub fn html(html: &Secret<String>) -> Response {
    ([(header::CONTENT_TYPE, HeaderValue::from_static("text/html; charset=utf-8"))], html.expose().clone())
        .into_response()
}

/// Returns a response with JSON that browsers save as a file.
fn file(name: &str, json: Vec<u8>) -> Response {
    let disposition = format!("attachment; filename=\"{name}\"");
    let headers = [(header::CONTENT_TYPE, "application/json"), (header::CONTENT_DISPOSITION, disposition.as_str())];
    (headers, json).into_response()
}

/// Removes the body of a response and the headers that describe it.
fn without_body(response: Response) -> Response {
    let (mut parts, _) = response.into_parts();
    parts.headers.remove(header::CONTENT_TYPE);
    parts.headers.remove(header::CONTENT_LENGTH);
    Response::from_parts(parts, Body::empty())
}
