//! Processes each form with a submission token only once. A repeated submission (double click, reload, lost connection)
//! gets the stored response of the first one, including its session cookie. Parallel submissions wait for the first
//! one.
//!
//! The layer runs outside of the session layer, since the cookie of a repeated submission may have a session id that
//! the first submission replaced.

use std::fmt::Debug;
use std::sync::Arc;
use std::time::Duration;

use axum::body::{Body, Bytes, HttpBody, to_bytes};
use axum::extract::{Request, State};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use http::{HeaderMap, HeaderName, HeaderValue, Method, StatusCode, header};
use postern_app::api::media_type;
use postern_app::pages::views::message::Message;
use postern_app::session::Sessions;
use postern_app::session::{Begun, LARGEST_OUTCOME, Lease, Submission, SubmissionToken, Submitter};
use postern_app::web::context::AppState;
use postern_core::engine::{Answer, InternalError};
use postern_core::model::Network;
use serde::{Deserialize, Serialize};

use super::outcome;

/// The maximum size of a form, in bytes. The layer for bodies refuses larger ones first.
const LARGEST_FORM: usize = 64 * 1024;

/// How often a submission checks for the response of the first one, and the time between two checks.
const POLL: (u32, Duration) = (600, Duration::from_millis(50));

/// The state of the layer.
#[derive(Clone)]
pub struct Submissions {
    pub app: AppState,
    pub sessions: Arc<Sessions>,
    /// Whether submissions are identified by session. Otherwise they are identified by network.
    pub of_sessions: bool,
}

pub async fn layer(State(submissions): State<Submissions>, request: Request, next: Next) -> Response {
    if request.method() != Method::POST || !media_type::is(request.headers(), media_type::FORM) {
        return next.run(request).await;
    }
    let (parts, body) = request.into_parts();
    let Ok(body) = to_bytes(body, LARGEST_FORM).await else { return StatusCode::BAD_REQUEST.into_response() };
    let token = token(&body);
    let path = parts.uri.path().to_owned();
    let (headers, network) = (parts.headers.clone(), parts.extensions.get::<Network>().copied());
    let request = Request::from_parts(parts, Body::from(body.clone()));
    let Some(token) = token else { return next.run(request).await };
    let app = submissions.app.clone();
    if token.is_too_old(app.portal.backend.now()) {
        return outcome::page(&Message::PageTooOld, StatusCode::CONFLICT, &app, &path);
    }
    let submission = match submissions.submission(&headers, network, &path, &body).await {
        Ok(Some(submission)) => submission,
        Ok(None) => return next.run(request).await,
        Err(error) => return outcome::error_page(&error, &app, &path),
    };
    match submissions.wait(&submission).await {
        Ok(Begun::First(lease)) => store_response(&app, &submission, lease, next.run(request).await).await,
        Ok(Begun::Done(Some(kept))) => match StoredResponse::read(&kept) {
            Some(kept) => submissions.answer_again(kept, &headers).await,
            None => outcome::page(&Message::AlreadySubmitted, StatusCode::CONFLICT, &app, &path),
        },
        Ok(Begun::Done(None)) => outcome::page(&Message::AlreadySubmitted, StatusCode::CONFLICT, &app, &path),
        Ok(Begun::Unprotected) => next.run(request).await,
        Ok(Begun::Running) => outcome::error_page(&InternalError::Contended.into(), &app, &path),
        Err(error) => outcome::error_page(&error, &app, &path),
    }
}

/// Returns the submission token of a form, or `None` if there is none or more than one.
fn token(body: &[u8]) -> Option<SubmissionToken> {
    #[derive(Deserialize)]
    struct Form {
        submission: String,
    }
    SubmissionToken::read(&serde_html_form::from_bytes::<Form>(body).ok()?.submission)
}

/// A response as it is stored.
#[derive(Serialize, Deserialize)]
struct StoredResponse {
    status: u16,
    headers: Vec<(String, Vec<u8>)>,
    body: String,
}

impl StoredResponse {
    fn read(bytes: &[u8]) -> Option<Self> {
        rmp_serde::from_slice(bytes).ok()
    }

    fn response(self, with_cookies: bool) -> Response {
        let mut response = Response::new(Body::from(self.body));
        *response.status_mut() = StatusCode::from_u16(self.status).unwrap_or(StatusCode::OK);
        for (name, value) in self.headers {
            let pair = HeaderName::try_from(name).ok().zip(HeaderValue::from_bytes(&value).ok());
            let Some((name, value)) = pair else { continue };
            if with_cookies || name != header::SET_COOKIE {
                response.headers_mut().append(name, value);
            }
        }
        response
    }
}

impl Submissions {
    /// Identifies a submission by sender, path and body. Returns `None` if the sender is unknown.
    async fn submission(
        &self,
        headers: &HeaderMap,
        network: Option<Network>,
        path: &str,
        body: &Bytes,
    ) -> Answer<Option<Submission>> {
        let portal = &self.app.portal;
        if !self.of_sessions {
            // Only the page that sends the form knows the token in its body. Cookies are ignored, since they may change
            // between two submissions.
            return Ok(network.map(|network| portal.submissions.identify(Submitter::Network(network), path, body)));
        }
        let ids = self.sessions.ids(headers);
        if let Some((id, handle)) = self.sessions.find_handle(&ids).await? {
            portal.submissions.remember_submitter(&id.to_string(), handle).await?;
            return Ok(Some(portal.submissions.identify(Submitter::Session(handle), path, body)));
        }
        for id in &ids {
            if let Some(handle) = portal.submissions.recall_submitter(&id.to_string()).await? {
                return Ok(Some(portal.submissions.identify(Submitter::Session(handle), path, body)));
            }
        }
        Ok(None)
    }

    /// Waits while another request processes the same submission.
    async fn wait(&self, submission: &Submission) -> Answer<Begun> {
        let (times, pause) = POLL;
        for _ in 0..times {
            match self.app.portal.submissions.begin(submission).await? {
                Begun::Running => tokio::time::sleep(pause).await,
                begun => return Ok(begun),
            }
        }
        Ok(Begun::Running)
    }

    /// Responds with the stored response. A browser with a valid session does not get the stored cookies, since its own
    /// are newer.
    async fn answer_again(&self, kept: StoredResponse, headers: &HeaderMap) -> Response {
        let ids = self.sessions.ids(headers);
        let has_session = self.of_sessions && matches!(self.sessions.find_handle(&ids).await, Ok(Some(_)));
        kept.response(!has_session)
    }
}

/// Stores the response of a submission. If the response is an error, the form can be submitted again.
async fn store_response(app: &AppState, submission: &Submission, lease: Lease, response: Response) -> Response {
    let status = response.status();
    if !(status.is_success() || status.is_redirection()) {
        report(app.portal.submissions.release(submission, lease).await);
        return response;
    }
    let fits = response.body().size_hint().exact().is_some_and(|size| size <= LARGEST_OUTCOME as u64);
    if !fits {
        report(app.portal.submissions.finish(submission, lease, None).await);
        return response;
    }
    let (parts, body) = response.into_parts();
    let Ok(body) = to_bytes(body, LARGEST_OUTCOME).await else {
        return StatusCode::INTERNAL_SERVER_ERROR.into_response();
    };
    let headers = parts.headers.iter().map(|(name, value)| (name.as_str().to_owned(), value.as_bytes().to_vec()));
    let headers = headers.collect();
    let text = String::from_utf8(body.to_vec()).ok();
    let kept = text.map(|body| StoredResponse { status: status.as_u16(), headers, body });
    let kept = kept.and_then(|kept| rmp_serde::to_vec_named(&kept).ok());
    report(app.portal.submissions.finish(submission, lease, kept.as_deref()).await);
    Response::from_parts(parts, Body::from(body))
}

/// Logs that a response could not be stored. The submission itself has succeeded.
fn report(kept: Result<(), impl Debug + std::fmt::Display>) {
    if let Err(fault) = kept {
        tracing::warn!(%fault, "the response to a submission could not be stored");
    }
}
