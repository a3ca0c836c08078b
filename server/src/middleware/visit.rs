//! Loads the session of a request, or begins one if the browser has none.

use std::sync::Arc;

use axum::Extension;
use axum::extract::{Request, State};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use http::{Method, StatusCode};
use postern_app::api::Problem;
use postern_app::api::ToProblem as _;
use postern_app::holders::VisitState;
use postern_app::pages::views::message::Message;
use postern_app::web::browser;
use postern_app::web::context::{AppState, LoadedState};
use postern_app::web::path::{Page, RECOVER, REPORT_CHANGE, RESTORE_ADDRESS};
use postern_app::web::session::{self, CookieChange};
use postern_app::words::language::{self, Locale};
use postern_core::engine::{Answer, UseCaseError};
use postern_core::figures;
use postern_core::model::{Browser, Network, Refusal, Session, SessionKind, Visit};
use tower_sessions::Session as StoredSession;

use super::audience::Audience;
use super::cookie::has_session_cookie;
use super::outcome;

/// The forms that a link authorises, whatever has become of the session since their page was loaded.
const LINK_FORMS: [&str; 3] = [REPORT_CHANGE, RESTORE_ADDRESS, RECOVER];

/// The state of the layer.
#[derive(Clone)]
pub struct Visits {
    pub app: AppState,
    /// Whether a request by this method begins a session if the browser has none.
    pub begins: fn(&Method) -> bool,
}

pub async fn layer(
    State(Visits { app, begins }): State<Visits>,
    Extension(network): Extension<Network>,
    Extension(change): Extension<CookieChange>,
    Extension(audience): Extension<Audience>,
    stored: StoredSession,
    mut request: Request,
    next: Next,
) -> Response {
    let (begins, path) = (begins(request.method()), request.uri().path());
    let replaces = audience == Audience::Person && (begins && !needs_account(path) || LINK_FORMS.contains(&path));
    let begins = replaces || begins && !has_session_cookie(request.headers(), app.is_https());
    let presented_id = stored.id();
    let browser = browser::of_request(request.headers(), app.is_https());
    let (visit, state) = match load_visit(&app, network, browser, &stored, begins.then_some(&change)).await {
        Ok(Ok(loaded)) => loaded,
        Ok(Err(message)) => return ended(audience, message),
        Err(error) => return error_response(audience, &error, &app, request.uri().path()),
    };
    // A page that was requested during an id rotation must not overwrite the browser's new cookie.
    if let Some(id) = presented_id.filter(|_| change.is_allowed() && request.method().is_safe()) {
        match app.portal.notes.was_just_rotated(&id.to_string()).await {
            Ok(true) => change.hold_back(),
            Ok(false) => {}
            Err(error) => return error_response(audience, &error.into(), &app, request.uri().path()),
        }
    }
    request.extensions_mut().insert(visit);
    let language = state.as_ref().and_then(|state| state.account()?.language);
    if let Some(state) = state {
        request.extensions_mut().insert(LoadedState(Arc::new(state)));
    }
    let response = match language {
        Some(language) => language::scope(Locale { language, page: language::page() }, next.run(request)).await,
        None => next.run(request).await,
    };
    if let Some(id) = change.outgoing() {
        figures::follow_up("id rotation marker", app.portal.notes.mark_rotated(&id.to_string()).await);
    }
    response
}

/// Returns whether a page is about the signed-in account. Such a page explains that the session has ended; every other
/// page replaces it, so that a dead cookie blocks nothing.
fn needs_account(path: &str) -> bool {
    path.starts_with(Page::Account.path()) || path == Page::StepUp.path()
}

fn error_response(audience: Audience, error: &UseCaseError, app: &AppState, path: &str) -> Response {
    match audience {
        Audience::Program => error.to_problem().into_response(),
        Audience::Person => outcome::error_page(error, app, path),
    }
}

/// Returns the session of a request. Begins a new one if there is none, or if it is over.
pub async fn live_session(
    app: &AppState,
    network: Network,
    stored: &StoredSession,
    change: &CookieChange,
) -> Answer<Session> {
    let loaded = load_visit(app, network, Browser::default(), stored, Some(change)).await?;
    Ok(loaded.map_err(|_| Refusal::NoSession)?.0.session)
}

/// Returns the visit of the cookie, with the state of its account. If its session is not live, begins a new one if
/// `begin` allows setting the cookie, and otherwise returns the message that says why it ended.
async fn load_visit(
    app: &AppState,
    network: Network,
    browser: Browser,
    stored: &StoredSession,
    begin: Option<&CookieChange>,
) -> Answer<Result<(Visit, Option<VisitState>), Message>> {
    let known = session::load(stored).await?;
    let kind = known.as_ref().map(|session| session.kind);
    if let Some(session) = known.filter(|session| session.check_live(app.portal.backend.now()).is_ok()) {
        let visit = Visit { session, network, browser: browser.clone() };
        match app.portal.holders.admit(&visit).await {
            Err(UseCaseError::Refused(_)) => {}
            state => return Ok(Ok((visit, state?))),
        }
    }
    let Some(change) = begin else {
        return Ok(Err(if kind == Some(SessionKind::Account) { Message::SignedOut } else { Message::TimeOver }));
    };
    // A session id that the client sent is never used for a new session, which prevents session fixation.
    let session = app.portal.holders.begin_visit(network).await?;
    match kind {
        Some(_) => session::replace(stored, change, &session).await?,
        None => session::begin(stored, change, &session).await?,
    }
    Ok(Ok((Visit { session, network, browser }, None)))
}

fn ended(audience: Audience, message: Message) -> Response {
    if audience == Audience::Program {
        return Problem::no_session().into_response();
    }
    let mut response = StatusCode::UNAUTHORIZED.into_response();
    response.extensions_mut().insert(message);
    response
}
