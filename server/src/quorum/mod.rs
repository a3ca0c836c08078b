//! The pages of quorums, of which `drill` has those of drills. They need no browser session, and nothing that is typed or
//! shown on them is stored. The private key of a quorum session is in a cookie that is only sent to the session's own page.

mod cookie;
mod drill;
mod events;

use axum::extract::{FromRequest, Path, Request, State};
use axum::response::{IntoResponse, Redirect, Response};
use axum::routing::get;
use axum::{Extension, Form, Router};
use http::{HeaderMap, HeaderValue, StatusCode, Uri, header};
use postern_app::pages::quorum::{
    self as pages, AskForm, AskOutcome, DealForm, Flash, Over, RedealForm, ShareForm, ShareOutcome, Shown, Viewer,
};
use postern_app::quorum::{SessionId, UseCaseError};
use postern_app::web::context::AppState;
use postern_app::web::path::Page;
use postern_core::engine::InternalError;
use postern_core::model::{Network, Secret};
use serde::Deserialize;
use serde::de::DeserializeOwned;

use crate::http::outcome;
use crate::render::html;

pub use events::Streams;

pub fn routes(streams: Streams) -> Router<AppState> {
    Router::new()
        .route(Page::Quorum.path(), get(deal_page).post(deal))
        .route(Page::AskTogether.path(), get(ask_page).post(ask))
        .route(Page::Redeal.path(), get(redeal_page).post(begin_redeal))
        .route(pages::SESSION, get(session))
        .route(pages::SHARES, get(page_of_form).post(join))
        .route(pages::END, get(page_of_form).post(end))
        .route(pages::REDEAL, get(page_of_form).post(redeal))
        .route(pages::EVENTS, get(events::events))
        .merge(drill::routes())
        .layer(Extension(streams))
}

/// The fields of a form. One that cannot be read gets the same status as other forms: 415 if the body is not a form, 413 if
/// it is too large, 400 if it cannot be parsed.
struct Typed<T>(T);

impl<S: Send + Sync, T: DeserializeOwned> FromRequest<S> for Typed<T> {
    type Rejection = StatusCode;

    async fn from_request(request: Request, state: &S) -> Result<Self, StatusCode> {
        match Form::from_request(request, state).await {
            Ok(Form(typed)) => Ok(Self(typed)),
            Err(why) if why.status() == StatusCode::UNPROCESSABLE_ENTITY => Err(StatusCode::BAD_REQUEST),
            Err(why) => Err(why.status()),
        }
    }
}

/// Leads from the address of a form, which the browser shows after a refusal, to the page above it.
async fn page_of_form(form: Uri) -> Response {
    redirect(form.path().rsplit_once('/').map_or("/", |(page, _)| page), &[])
}

async fn deal_page(State(app): State<AppState>) -> Response {
    answer(pages::deal_page(&app))
}

async fn ask_page(State(app): State<AppState>) -> Response {
    answer(pages::ask_page(&app))
}

async fn deal(
    State(app): State<AppState>,
    Extension(network): Extension<Network>,
    Typed(typed): Typed<DealForm>,
) -> Response {
    shown(pages::deal(&app, network, typed).await, &app, Page::Quorum.path())
}

async fn ask(
    State(app): State<AppState>,
    Extension(network): Extension<Network>,
    Typed(typed): Typed<AskForm>,
) -> Response {
    begun(pages::ask(&app, network, typed).await, &app, Page::AskTogether)
}

async fn redeal_page(State(app): State<AppState>) -> Response {
    answer(pages::redeal_page(&app))
}

async fn begin_redeal(
    State(app): State<AppState>,
    Extension(network): Extension<Network>,
    Typed(typed): Typed<RedealForm>,
) -> Response {
    begun(pages::begin_redeal(&app, network, typed).await, &app, Page::Redeal)
}

/// Redirects to the page of a session that has begun, with its private key in a cookie.
fn begun(asked: Result<AskOutcome, InternalError>, app: &AppState, from: Page) -> Response {
    let asked = match asked {
        Ok(AskOutcome::Begun(session)) => session,
        Ok(AskOutcome::Refused(page)) => return answer(page),
        Err(error) => return outcome::error_page(&error.into(), app, from.path()),
    };
    let lasts = app.portal.backend.now().secs_until(asked.ends_at);
    let path = path_of(&asked.id);
    redirect(&path, &[cookie::PRIVATE.set(&path, asked.private.expose(), lasts, app.is_https())])
}

async fn session(
    State(app): State<AppState>,
    Extension(network): Extension<Network>,
    Path(id): Path<String>,
    headers: HeaderMap,
) -> Response {
    let Ok(id) = id.parse::<SessionId>() else { return answer(pages::over_page(&app, Over::Unknown)) };
    let https = app.is_https();
    let private = cookie::PRIVATE.read(&headers, https).map(Secret::new);
    let flash = cookie::FLASH.read(&headers, https);
    let viewer = Viewer {
        network,
        private: private.as_ref().map(|private| private.expose().as_str()),
        flash: flash.as_deref().and_then(Flash::named),
    };
    let mut response = shown(pages::session_page(&app, &id, viewer).await, &app, &path_of(&id));
    // The message is shown only once.
    if flash.is_some() && !response.status().is_server_error() {
        append(&mut response, cookie::FLASH.forget(&path_of(&id), https));
    }
    response
}

async fn join(
    State(app): State<AppState>,
    Extension(network): Extension<Network>,
    Path(id): Path<String>,
    Typed(typed): Typed<ShareForm>,
) -> Response {
    let Ok(id) = id.parse::<SessionId>() else { return answer(pages::over_page(&app, Over::Unknown)) };
    match pages::submit_share(&app, network, &id, typed).await {
        Ok(ShareOutcome::Done(flash)) => redirect_with(&path_of(&id), flash, &app),
        Ok(ShareOutcome::Refused(page)) => answer(page),
        Err(error) => outcome::error_page(&error.into(), &app, &path_of(&id)),
    }
}

async fn redeal(
    State(app): State<AppState>,
    Extension(network): Extension<Network>,
    Path(id): Path<String>,
    headers: HeaderMap,
    _: Typed<Nothing>,
) -> Response {
    let Ok(id) = id.parse::<SessionId>() else { return answer(pages::over_page(&app, Over::Unknown)) };
    let private = cookie::PRIVATE.read(&headers, app.is_https()).map(Secret::new).unwrap_or_default();
    match pages::redeal(&app, network, &id, private.expose()).await {
        Ok(()) => redirect(&path_of(&id), &[]),
        Err(error) => outcome::error_page(&error.into(), &app, &path_of(&id)),
    }
}

/// A form without fields.
#[derive(Deserialize)]
struct Nothing {}

async fn end(
    State(app): State<AppState>,
    Extension(network): Extension<Network>,
    Path(id): Path<String>,
    headers: HeaderMap,
    _: Typed<Nothing>,
) -> Response {
    let Ok(id) = id.parse::<SessionId>() else { return answer(pages::over_page(&app, Over::Unknown)) };
    let https = app.is_https();
    let private = cookie::PRIVATE.read(&headers, https).map(Secret::new).unwrap_or_default();
    let path = path_of(&id);
    match app.quorum.end(&id, network, private.expose()).await {
        Ok(()) => redirect(&path, &[cookie::PRIVATE.forget(&path, https), set_flash(&path, Flash::Ended, &app)]),
        // The page shows that the session has ended, or that another browser started it.
        Err(UseCaseError::Refused(_)) => redirect(&path, &[]),
        Err(UseCaseError::InternalError(error)) => outcome::error_page(&error.into(), &app, &path),
    }
}

fn path_of(id: &SessionId) -> String {
    format!("{}/{id}", Page::Quorum.path())
}

fn set_flash(path: &str, flash: Flash, app: &AppState) -> Option<HeaderValue> {
    cookie::FLASH.set(path, flash.as_str(), 60, app.is_https())
}

/// Redirects to a page that shows a message once.
fn redirect_with(path: &str, flash: Flash, app: &AppState) -> Response {
    redirect(path, &[set_flash(path, flash, app)])
}

fn redirect(path: &str, cookies: &[Option<HeaderValue>]) -> Response {
    let mut response = Redirect::to(path).into_response();
    for cookie in cookies {
        append(&mut response, cookie.clone());
    }
    response
}

fn append(response: &mut Response, cookie: Option<HeaderValue>) {
    if let Some(cookie) = cookie {
        response.headers_mut().append(header::SET_COOKIE, cookie);
    }
}

fn answer(Shown { status, html: page }: Shown) -> Response {
    (status, html(&page)).into_response()
}

fn shown(page: Result<Shown, InternalError>, app: &AppState, path: &str) -> Response {
    match page {
        Ok(page) => answer(page),
        Err(error) => outcome::error_page(&error.into(), app, path),
    }
}
