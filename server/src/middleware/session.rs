//! Loads the request's session, or creates a new session.

use std::sync::Arc;

use axum::Extension;
use axum::extract::{Request, State};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use http::{Method, StatusCode, header};
use postern_app::api::Problem;
use postern_app::api::ToProblem as _;
use postern_app::session::{CurrentSession, SessionStatus, Sessions, cookies};
use postern_app::ui::path::{Page, RECOVER, REPORT_CHANGE, RESTORE_ADDRESS};
use postern_app::ui::{ErrorPage, LoadedState, Site, error_reply};
use postern_core::engine::UseCaseError;
use postern_core::model::Network;

use super::outcome::ErrorFormat;
use postern_app::i18n;
use postern_app::i18n::Locale;

/// Forms that are authorised by a link token, and so work even if the session has expired.
const LINK_TOKEN_PATHS: [&str; 3] = [REPORT_CHANGE, RESTORE_ADDRESS, RECOVER];

/// State for the [`require`] middleware.
#[derive(Clone)]
pub struct RequireSession {
    pub site: Site,
    /// Returns whether requests with this HTTP method may create a session.
    pub starts_session: fn(&Method) -> bool,
}

/// Provides [`CurrentSession`] to handlers, and commits it unless the response is a server error.
pub async fn layer(
    State((site, sessions)): State<(Site, Arc<Sessions>)>,
    Extension(network): Extension<Network>,
    Extension(format): Extension<ErrorFormat>,
    mut request: Request,
    next: Next,
) -> Response {
    let (method, uri) = (request.method().clone(), request.uri().clone());
    let response = async move {
        let session = sessions.load(request.headers(), network).await?;
        request.extensions_mut().insert(session.clone());
        let mut response = next.run(request).await;
        if response.status().is_server_error() {
            response.headers_mut().remove(header::SET_COOKIE);
        } else {
            session.commit(&method, response.headers_mut()).await?;
        }
        Ok::<_, postern_core::engine::UseCaseError>(response)
    };
    response.await.unwrap_or_else(|error| error_response(format, &error, &site, uri.path()))
}

/// Provides the session context (`Visit`) to handlers. If there is no valid session, creates one or returns 401.
pub async fn require(
    State(RequireSession { site, starts_session }): State<RequireSession>,
    Extension(format): Extension<ErrorFormat>,
    session: CurrentSession,
    mut request: Request,
    next: Next,
) -> Response {
    let (may_start, path) = (starts_session(request.method()), request.uri().path());
    let replaces_expired =
        format == ErrorFormat::Page && (may_start && !requires_sign_in(path) || LINK_TOKEN_PATHS.contains(&path));
    let should_start =
        replaces_expired || may_start && !cookies::contains(request.headers(), cookies::session_name(site.is_https()));
    let resumed = match session.resume().await {
        Ok(SessionStatus::Active(visit, state)) => Ok((visit, state)),
        Ok(_) if should_start => session.begin().await.map(|visit| (visit, None)),
        Ok(SessionStatus::SignedOut) => return session_ended_response(format, ErrorPage::SignedOut),
        Ok(SessionStatus::Missing) => return session_ended_response(format, ErrorPage::SessionExpired),
        Err(error) => Err(error),
    };
    let (visit, state) = match resumed {
        Ok(resumed) => resumed,
        Err(error) => return error_response(format, &error, &site, path),
    };
    request.extensions_mut().insert(visit);
    let language = state.as_ref().and_then(|state| state.account()).map(|account| account.language);
    if let Some(state) = state {
        request.extensions_mut().insert(LoadedState(state));
    }
    match language {
        Some(language) => i18n::scope(Locale { language, page: i18n::page() }, next.run(request)).await,
        None => next.run(request).await,
    }
}

/// Returns whether the page requires sign-in. These pages report an expired session; others silently start a new one.
fn requires_sign_in(path: &str) -> bool {
    path.starts_with(Page::Account.path()) || path == Page::StepUp.path()
}

fn error_response(format: ErrorFormat, error: &UseCaseError, site: &Site, path: &str) -> Response {
    match format {
        ErrorFormat::Problem => error.to_problem().into_response(),
        ErrorFormat::Page => error_reply(error, site, path).into_response(),
    }
}

fn session_ended_response(format: ErrorFormat, message: ErrorPage) -> Response {
    if format == ErrorFormat::Problem {
        return Problem::no_session().into_response();
    }
    let mut response = StatusCode::UNAUTHORIZED.into_response();
    response.extensions_mut().insert(message);
    response
}
