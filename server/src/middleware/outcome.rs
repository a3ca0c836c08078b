//! Logs one line for each request, and turns errors without a body into pages or problem documents.

use std::any::Any;
use std::time::{Duration, Instant};

use axum::Extension;
use axum::extract::{Request, State};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use http::{HeaderValue, StatusCode, header};
use postern_app::api::{FaultKind, REFERENCE};
use postern_app::api::{Problem, set_retry_after};
use postern_app::ui::ErrorPage;
use postern_app::ui::Site;
use postern_core::engine::UseCaseError;
use postern_core::model::Network;
use tracing::Instrument as _;

use super::audience::Audience;
use super::metrics::{known, route_of};
use crate::telemetry::request_id::{self, RequestId};

pub async fn layer(
    State(app): State<Site>,
    Extension(network): Extension<Network>,
    mut request: Request,
    next: Next,
) -> Response {
    let begun = Instant::now();
    let id = RequestId::next();
    let (method, route, path) = (known(request.method()), route_of(&request), request.uri().path().to_owned());
    let audience = Audience::of(&path);
    request.extensions_mut().insert(audience);
    // The span has the highest level, so that no filter drops it and every log line has the request id.
    let span = tracing::error_span!(target: "postern::http", "request", request_id = %id);
    let answered = async {
        let response = next.run(request).await;
        let mut response = explain_error(response, &app, &path, audience);
        set_retry_after(&mut response, app.now());
        response.headers_mut().insert(request_id::HEADER, id.header());
        let (status, duration_ms) = (response.status().as_u16(), milliseconds(begun.elapsed()));
        tracing::info!(target: "postern::http", method, route, status, %network, duration_ms, "request");
        response
    };
    answered.instrument(span).await
}

/// Returns milliseconds with three decimals.
fn milliseconds(duration: Duration) -> f64 {
    (duration.as_secs_f64() * 1e6).round() / 1e3
}

/// Replaces an error response that has no explanation with a page or a problem document.
fn explain_error(response: Response, app: &Site, path: &str, audience: Audience) -> Response {
    let status = response.status();
    let has_words = response.headers().get(header::CONTENT_TYPE).is_some_and(|kind| {
        [b"text/html".as_slice(), b"application/"].iter().any(|words| kind.as_bytes().starts_with(words))
    });
    if !(status.is_client_error() || status.is_server_error())
        || (has_words && response.extensions().get::<ErrorPage>().is_none())
    {
        return response;
    }
    let explain_error = match audience {
        Audience::Program => problem(status, &response, app).into_response(),
        Audience::Person if status == StatusCode::MISDIRECTED_REQUEST => {
            postern_app::ui::other_host(app).into_response()
        }
        Audience::Person => {
            let message = response.extensions().get::<ErrorPage>().cloned();
            let message = message.unwrap_or_else(|| message_of(status, &response));
            page(&message, status, app, path)
        }
    };
    kept(&response, explain_error)
}

/// Returns `new` with the headers of `old`, except those that describe the old body.
fn kept(old: &Response, mut new: Response) -> Response {
    for (name, value) in old.headers() {
        if !matches!(*name, header::CONTENT_TYPE | header::CONTENT_LENGTH | header::CONTENT_ENCODING)
            && !new.headers().contains_key(name)
        {
            new.headers_mut().append(name, value.clone());
        }
    }
    new
}

fn problem(status: StatusCode, response: &Response, app: &Site) -> Problem {
    if status == StatusCode::MISDIRECTED_REQUEST {
        return Problem::other_host(&app.origin);
    }
    if status.is_server_error() && status != StatusCode::SERVICE_UNAVAILABLE {
        Problem::fault(status, &reference(response))
    } else {
        Problem::of_status(status)
    }
}

fn message_of(status: StatusCode, response: &Response) -> ErrorPage {
    match status {
        StatusCode::NOT_FOUND | StatusCode::METHOD_NOT_ALLOWED => ErrorPage::NotFound,
        StatusCode::FORBIDDEN => ErrorPage::Forbidden,
        StatusCode::UNAUTHORIZED => ErrorPage::SignedOut,
        StatusCode::PAYLOAD_TOO_LARGE => ErrorPage::TooLarge,
        StatusCode::TOO_MANY_REQUESTS => ErrorPage::RateLimited { wait_secs: wait_secs(response) },
        StatusCode::SERVICE_UNAVAILABLE => ErrorPage::Unavailable { wait_secs: FaultKind::RETRY_AFTER },
        status if status.is_client_error() => ErrorPage::BadRequest,
        _ => ErrorPage::InternalError { reference: reference(response) },
    }
}

/// Returns the seconds of an existing `Retry-After`, or the default.
fn wait_secs(response: &Response) -> u64 {
    let said = response.headers().get(header::RETRY_AFTER).and_then(|secs| secs.to_str().ok()?.parse().ok());
    said.unwrap_or(FaultKind::RETRY_AFTER)
}

/// Returns the reference of a logged error. An error without a reference is logged here.
fn reference(response: &Response) -> String {
    let report = response.headers().get(REFERENCE).and_then(|reference| reference.to_str().ok());
    report.map_or_else(unexplained, str::to_owned)
}

fn unexplained() -> String {
    let reference = postern_app::api::next_reference();
    tracing::error!(%reference, "an answer failed without a reason");
    reference
}

/// Renders a page that says why a request failed.
pub fn page(message: &ErrorPage, status: StatusCode, app: &Site, path: &str) -> Response {
    message.reply(status, app, path).into_response()
}

/// Renders the page for the error of a use case.
pub fn error_page(error: &UseCaseError, app: &Site, path: &str) -> Response {
    postern_app::ui::error_reply(error, app, path).into_response()
}

/// Logs a panic and returns an internal server error with the reference of the log line.
#[expect(clippy::needless_pass_by_value, reason = "shaped for the layer")]
pub fn panicked(why: Box<dyn Any + Send>) -> Response {
    let why = why.downcast_ref::<&str>().map(|why| (*why).to_owned()).or_else(|| why.downcast_ref::<String>().cloned());
    let reference = postern_app::api::next_reference();
    tracing::error!(%reference, why = why.unwrap_or_default(), "panic");
    let mut response = StatusCode::INTERNAL_SERVER_ERROR.into_response();
    if let Ok(reference) = HeaderValue::from_str(&reference) {
        response.headers_mut().insert(REFERENCE, reference);
    }
    response
}
