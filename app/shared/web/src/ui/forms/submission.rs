//! Makes form submissions idempotent using a submission token. A retry (double click, reload, lost connection) receives
//! the stored original response, including its session cookie. Concurrent duplicates wait for that response.

use std::time::Duration;

use axum::body::{Body, HttpBody, to_bytes};
use axum::response::{IntoResponse, Response};
use futures::future::BoxFuture;
use http::request::Parts;
use http::{HeaderMap, StatusCode, header};
use postern_core::engine::{InternalError, Result};
use serde::{Deserialize, Serialize};
use serde_bytes::ByteBuf;

use crate::session::{
    ActiveSession, LazySession, Lease, MAX_OUTCOME_BYTES, NoSession, SessionControl, StartSession, Submission,
    SubmissionState, SubmissionToken, Submissions, Submitter,
};
use crate::ui::browser_nonce::NonceCookie;
use crate::ui::errors::page::{ErrorPage, error_reply};
use crate::ui::path;
use crate::ui::site::Site;

/// How often a duplicate submission checks whether the original request has finished. It gives up after `MAX_POLLS`
/// checks, which take 30 seconds.
const POLL_INTERVAL: Duration = Duration::from_millis(50);
const MAX_POLLS: u32 = 600;

/// Runs a form submission with `run` and returns its response. If the same form was submitted before, this returns the
/// stored response instead.
///
/// Duplicates are detected per session. For a sessionless form, or a form that is about to start a session, they are
/// detected per network. `start` is `None` for a sessionless form.
///
/// The session need not be valid, because a retry may carry an id that the original request has rotated.
#[expect(clippy::disallowed_methods, reason = "the interval between polls")]
pub(in crate::ui) async fn submit_once(
    site: &Site,
    request: &Parts,
    body: &[u8],
    start: Option<StartSession>,
    run: BoxFuture<'_, Result<Response>>,
) -> Result<Response> {
    let session = LazySession::extract(request)?;
    let sessions = session.sessions();
    let target = path::target(&request.uri);
    let conflict = |page: ErrorPage, link: &str| page.reply(StatusCode::CONFLICT, site, link).into_response();

    let is_per_session = start.is_some();
    let starts_session = start.is_some_and(|start| start != StartSession::Never);
    // Without a session, identify the submitter by network, because cookies may change between retries. Others on the
    // network cannot get the stored response, because the token is secret.
    let network = request.extensions.get().copied().map(Submitter::Network);
    let submitter = match SubmissionToken::from_form(body) {
        None => None,
        // Refuse an expired token, unless the form starts its own session. Such a form works however long its page has
        // been open.
        Some(token) if !starts_session && token.is_too_old(site.now()) => {
            // Opening the page again does not help if the session has ended too. The form itself will say so.
            if is_per_session && !has_live_session(request).await? {
                return run.await;
            }
            // Link back to the referring page if possible. The form's URL also redirects to that page, but loses its
            // query string.
            let page = referring_page(site, &request.headers).unwrap_or(target);
            return Ok(conflict(ErrorPage::PageTooOld, page));
        }
        Some(_) if starts_session => SessionControl::extract(request).await?.submitter().await?.or(network),
        Some(_) if is_per_session => SessionControl::extract(request).await?.submitter().await?,
        Some(_) => network,
    };
    let Some(submitter) = submitter else { return run.await };

    let submission = sessions.submissions.identify(submitter, request.uri.path(), body);

    for _ in 0..MAX_POLLS {
        match sessions.submissions.begin(&submission).await? {
            SubmissionState::Running => {
                // Load the session again after the wait, because it may end or get a new id meanwhile.
                session.forget();
                tokio::time::sleep(POLL_INTERVAL).await;
            }
            SubmissionState::Unprotected => return run.await,
            SubmissionState::First(lease) => {
                let response = run.await.unwrap_or_else(|error| error_reply(&error, site, target).into_response());
                return Ok(store(&sessions.submissions, &submission, lease, response).await);
            }
            SubmissionState::Done(stored) => {
                let response = stored.as_deref().and_then(StoredResponse::decode);
                let Some(mut response) = response else { return Ok(conflict(ErrorPage::AlreadySubmitted, target)) };
                // If the browser has a valid session, do not replay the session cookie in the stored response, because
                // that cookie may be older.
                if is_per_session && sessions.exists(&request.headers).await {
                    keep_only_nonce_cookies(response.headers_mut(), site.is_https());
                }
                return Ok(response);
            }
        }
    }
    Err(InternalError::Contended.into())
}

async fn has_live_session(request: &Parts) -> Result<bool> {
    match ActiveSession::extract_even_if_remembered(request, StartSession::Never).await {
        Err(NoSession::Failed(error)) => Err(error),
        session => Ok(session.is_ok()),
    }
}

/// Returns the path and query of the `Referer`, if that is a page of this portal.
fn referring_page<'h>(site: &Site, headers: &'h HeaderMap) -> Option<&'h str> {
    let referer = headers.get(header::REFERER)?.to_str().ok()?;
    referer.strip_prefix(&site.origin()).filter(|page| path::is_local(page))
}

/// Removes all cookies from a stored response except the nonce cookies. Those are kept because the browser may have
/// abandoned the original request, and so never received them.
fn keep_only_nonce_cookies(headers: &mut HeaderMap, https: bool) {
    let cookies = headers.get_all(header::SET_COOKIE).iter();
    let nonces: Vec<_> = cookies.filter(|cookie| NonceCookie::is_set_by(cookie, https)).cloned().collect();
    headers.remove(header::SET_COOKIE);
    for nonce in nonces {
        headers.append(header::SET_COOKIE, nonce);
    }
}

/// Stores the response for replay. Error responses are not stored, so the form can be resubmitted.
async fn store(submissions: &Submissions, submission: &Submission, lease: Lease, response: Response) -> Response {
    let (parts, mut body) = response.into_parts();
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

#[derive(Serialize, Deserialize)]
struct StoredResponse {
    status: u16,
    headers: Vec<(String, ByteBuf)>,
    body: String,
}

impl StoredResponse {
    fn encode(parts: &http::response::Parts, body: &[u8]) -> Option<Vec<u8>> {
        let headers =
            parts.headers.iter().map(|(name, value)| (name.to_string(), ByteBuf::from(value.as_bytes()))).collect();
        let body = str::from_utf8(body).ok()?.to_owned();
        rmp_serde::to_vec_named(&Self { status: parts.status.as_u16(), headers, body }).ok()
    }

    fn decode(bytes: &[u8]) -> Option<Response> {
        let Self { status, headers, body } = rmp_serde::from_slice(bytes).ok()?;
        let response =
            headers.into_iter().fold(Response::builder(), |all, (name, value)| all.header(name, value.into_vec()));
        response.status(status).body(Body::from(body)).ok()
    }
}
