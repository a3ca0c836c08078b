//! Writes the access log, and renders bare error responses as pages or problem documents.

use std::any::Any;
use std::time::{Duration, Instant};

use axum::Extension;
use axum::extract::{Request, State};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use http::uri::PathAndQuery;
use http::{StatusCode, header};
use postern_app::api::{InternalErrorKind, Problem, REFERENCE, next_reference, set_retry_after};
use postern_app::ui::{ErrorPage, Site, other_host};
use postern_core::model::Network;
use tracing::Instrument as _;

use super::metrics::{method_label, route_label};
use crate::health;
use crate::telemetry::request_id::{self, RequestId};

/// Whether errors are rendered as pages or as problem documents.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ErrorFormat {
    Page,
    Problem,
}

impl ErrorFormat {
    pub fn for_path(path: &str) -> Self {
        if path.starts_with("/api/") || health::PATHS.contains(&path) { Self::Problem } else { Self::Page }
    }
}

pub async fn layer(
    State(site): State<Site>,
    Extension(network): Extension<Network>,
    mut request: Request,
    next: Next,
) -> Response {
    let start = Instant::now();
    let id = RequestId::next();
    let (method, route, uri) = (method_label(request.method()), route_label(&request), request.uri().clone());
    let format = ErrorFormat::for_path(uri.path());
    request.extensions_mut().insert(format);
    // The span has the highest level, so that no filter drops it and every log line has the request id.
    let span = tracing::error_span!(target: "postern::http", "request", request_id = %id);
    let respond = async {
        let response = next.run(request).await;
        let mut response =
            render_error(response, &site, uri.path_and_query().map_or("/", PathAndQuery::as_str), format);
        set_retry_after(&mut response, site.now());
        response.headers_mut().insert(request_id::HEADER, id.header());
        let (status, duration_ms) = (response.status().as_u16(), milliseconds(start.elapsed()));
        tracing::info!(target: "postern::http", method, route, status, %network, duration_ms, "request");
        response
    };
    respond.instrument(span).await
}

/// Returns milliseconds with three decimals.
fn milliseconds(duration: Duration) -> f64 {
    (duration.as_secs_f64() * 1e6).round() / 1e3
}

/// Renders an HTML error page or RFC 9457 problem document, unless the response is already rendered.
fn render_error(response: Response, site: &Site, target: &str, format: ErrorFormat) -> Response {
    let (status, page) = (response.status(), response.extensions().get::<ErrorPage>().cloned());
    let content_type = header_text(&response, header::CONTENT_TYPE).unwrap_or_default();
    let is_rendered = content_type.starts_with("text/html") || content_type.starts_with("application/");
    if !(status.is_client_error() || status.is_server_error()) || (is_rendered && page.is_none()) {
        return response;
    }
    let mut rendered = match format {
        ErrorFormat::Problem => problem(&response, site).into_response(),
        ErrorFormat::Page if status == StatusCode::MISDIRECTED_REQUEST => other_host(site).into_response(),
        ErrorFormat::Page => page.unwrap_or_else(|| error_page(&response)).reply(status, site, target).into_response(),
    };
    for (name, value) in response.headers() {
        if !matches!(*name, header::CONTENT_TYPE | header::CONTENT_LENGTH | header::CONTENT_ENCODING) {
            rendered.headers_mut().entry(name).or_insert_with(|| value.clone());
        }
    }
    rendered
}

fn problem(response: &Response, site: &Site) -> Problem {
    match response.status() {
        StatusCode::MISDIRECTED_REQUEST => Problem::wrong_host(&site.origin),
        status if status.is_client_error() || status == StatusCode::SERVICE_UNAVAILABLE => Problem::from_status(status),
        status => Problem::internal_error(status, &reference(response)),
    }
}

fn error_page(response: &Response) -> ErrorPage {
    let retry_after = header_text(response, header::RETRY_AFTER).and_then(|secs| secs.parse().ok());
    match response.status() {
        StatusCode::NOT_FOUND | StatusCode::METHOD_NOT_ALLOWED => ErrorPage::NotFound,
        StatusCode::FORBIDDEN => ErrorPage::Forbidden,
        StatusCode::UNAUTHORIZED => ErrorPage::SignedOut,
        StatusCode::PAYLOAD_TOO_LARGE => ErrorPage::TooLarge,
        StatusCode::TOO_MANY_REQUESTS => {
            ErrorPage::RateLimited { wait_secs: retry_after.unwrap_or(InternalErrorKind::RETRY_AFTER) }
        }
        StatusCode::SERVICE_UNAVAILABLE => ErrorPage::Unavailable { wait_secs: InternalErrorKind::RETRY_AFTER },
        status if status.is_client_error() => ErrorPage::BadRequest,
        _ => ErrorPage::InternalError { reference: reference(response) },
    }
}

/// Returns an internal error's correlation ID, generating and logging one if necessary.
fn reference(response: &Response) -> String {
    if let Some(reference) = header_text(response, REFERENCE) {
        return reference.to_owned();
    }
    let reference = next_reference();
    tracing::error!(%reference, "request failed without a logged cause");
    reference
}

fn header_text(response: &Response, name: impl header::AsHeaderName) -> Option<&str> {
    response.headers().get(name)?.to_str().ok()
}

/// Logs a panic and returns an internal server error with the reference of the log line.
#[expect(clippy::needless_pass_by_value, reason = "required by `CatchPanicLayer`")]
pub fn handle_panic(payload: Box<dyn Any + Send>) -> Response {
    let error = payload.downcast_ref::<&str>().copied().or_else(|| payload.downcast_ref().map(String::as_str));
    let reference = next_reference();
    tracing::error!(%reference, error, "panic");
    (StatusCode::INTERNAL_SERVER_ERROR, [(REFERENCE, reference)]).into_response()
}
