//! Makes form submissions idempotent using a submission token. A retry (double click, reload, lost connection) receives
//! the stored original response, including its session cookie. Concurrent duplicates wait for that response.
//!
//! Runs before the session layer, because a retry may carry a session ID that the original request rotated.

use std::sync::Arc;
use std::time::Duration;

use axum::body::{Body, HttpBody, to_bytes};
use axum::extract::{Request, State};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use http::uri::PathAndQuery;
use http::{Method, StatusCode, Uri, header};
use postern_app::api::media_type;
use postern_app::session::{
    Lease, MAX_OUTCOME_BYTES, Sessions, Submission, SubmissionState, SubmissionToken, Submitter,
};
use postern_app::ui::{ErrorPage, Site, error_reply};
use postern_core::engine::{InternalError, Result};
use serde::{Deserialize, Serialize};

/// The body limit rejects larger forms before they reach this layer.
const MAX_FORM_BYTES: usize = 64 * 1024;

/// A concurrent duplicate polls for the original response for up to 30 seconds.
const POLL_INTERVAL: Duration = Duration::from_millis(50);
const MAX_POLLS: u32 = 600;

/// State for the idempotency middleware.
#[derive(Clone)]
pub struct Submissions {
    pub site: Site,
    pub sessions: Arc<Sessions>,
    /// Whether submission tokens are scoped to the session rather than the client network.
    pub is_per_session: bool,
}

pub async fn layer(State(submissions): State<Submissions>, request: Request, next: Next) -> Response {
    if request.method() != Method::POST || !media_type::is(request.headers(), media_type::FORM) {
        return next.run(request).await;
    }
    let uri = request.uri().clone();
    let response = submissions.run_once(request, next, &uri).await;
    response.unwrap_or_else(|error| error_reply(&error, &submissions.site, uri.path()).into_response())
}

impl Submissions {
    async fn run_once(&self, request: Request, next: Next, uri: &Uri) -> Result<Response> {
        let (path, target) = (uri.path(), uri.path_and_query().map_or("/", PathAndQuery::as_str));
        let conflict = |page: ErrorPage| page.reply(StatusCode::CONFLICT, &self.site, target).into_response();
        let (parts, body) = request.into_parts();
        let Ok(body) = to_bytes(body, MAX_FORM_BYTES).await else { return Ok(StatusCode::BAD_REQUEST.into_response()) };
        let submitter = match SubmissionToken::from_form(&body) {
            None => None,
            Some(token) if token.is_too_old(self.site.now()) => return Ok(conflict(ErrorPage::PageTooOld)),
            Some(_) if self.is_per_session => self.sessions.submitter(&parts.headers).await?,
            // Scope by network, because cookies may change between retries. The token itself is secret.
            Some(_) => parts.extensions.get().copied().map(Submitter::Network),
        };
        let submission = submitter.map(|submitter| self.sessions.submissions.identify(submitter, path, &body));
        let request = Request::from_parts(parts, body.into());
        let Some(submission) = submission else { return Ok(next.run(request).await) };
        for _ in 0..MAX_POLLS {
            match self.sessions.submissions.begin(&submission).await? {
                SubmissionState::Running => tokio::time::sleep(POLL_INTERVAL).await,
                SubmissionState::Unprotected => return Ok(next.run(request).await),
                SubmissionState::First(lease) => {
                    return Ok(self.store(&submission, lease, next.run(request).await).await);
                }
                SubmissionState::Done(stored) => {
                    let response = stored.as_deref().and_then(StoredResponse::decode);
                    let Some(mut response) = response else { return Ok(conflict(ErrorPage::AlreadySubmitted)) };
                    // Do not overwrite a valid session cookie with the stored, older cookie.
                    if self.is_per_session && self.sessions.exists(&request.into_parts().0.headers).await {
                        response.headers_mut().remove(header::SET_COOKIE);
                    }
                    return Ok(response);
                }
            }
        }
        Err(InternalError::Contended.into())
    }

    /// Stores the response for replay. Error responses are not stored, so the form can be resubmitted.
    async fn store(&self, submission: &Submission, lease: Lease, response: Response) -> Response {
        let (submissions, (parts, mut body)) = (&self.sessions.submissions, response.into_parts());
        let stored = if !(parts.status.is_success() || parts.status.is_redirection()) {
            submissions.release(submission, lease).await
        } else if body.size_hint().exact().is_some_and(|size| size <= MAX_OUTCOME_BYTES as u64) {
            let Ok(bytes) = to_bytes(body, MAX_OUTCOME_BYTES).await else {
                return StatusCode::INTERNAL_SERVER_ERROR.into_response();
            };
            body = bytes.clone().into();
            submissions.finish(submission, lease, StoredResponse::encode(&parts, &bytes).as_deref()).await
        } else {
            submissions.finish(submission, lease, None).await
        };
        if let Err(error) = stored {
            tracing::warn!(%error, "failed to store the response to a form submission");
        }
        Response::from_parts(parts, body)
    }
}

#[derive(Serialize, Deserialize)]
struct StoredResponse {
    status: u16,
    headers: Vec<(String, Vec<u8>)>,
    body: String,
}

impl StoredResponse {
    fn encode(parts: &http::response::Parts, body: &[u8]) -> Option<Vec<u8>> {
        let headers = parts.headers.iter().map(|(name, value)| (name.to_string(), value.as_bytes().to_vec())).collect();
        let body = str::from_utf8(body).ok()?.to_owned();
        rmp_serde::to_vec_named(&Self { status: parts.status.as_u16(), headers, body }).ok()
    }

    fn decode(bytes: &[u8]) -> Option<Response> {
        let Self { status, headers, body } = rmp_serde::from_slice(bytes).ok()?;
        let response = headers.into_iter().fold(Response::builder(), |all, (name, value)| all.header(name, value));
        response.status(status).body(Body::from(body)).ok()
    }
}
