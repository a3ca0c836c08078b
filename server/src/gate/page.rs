//! `/gate`: the page that a browser comes to from an application, and from which it goes back there.

use axum::extract::{Request, State};
use axum::response::{IntoResponse, Redirect, Response};
use http::header;
use postern_app::gate::COOKIE;
use postern_app::gate::cookies;
use postern_app::pages::{self, GatePage};
use postern_app::session::CurrentSession;
use postern_app::web::context::{AppState, RequestContext};
use postern_app::web::path::Page;
use postern_core::engine::{Answer, UseCaseError};
use postern_core::model::{Refusal, Visit};

use crate::http::outcome;

/// Answers the browser. One whose session is over gets a new one at once, because the page after it says why it is there.
pub async fn open_application(State(app): State<AppState>, session: CurrentSession, request: Request) -> Response {
    let answered = async { answer(&app, session.resume_or_begin().await?, request).await };
    match answered.await {
        Ok(response) => response,
        // The session ended in this moment.
        Err(UseCaseError::Refused(Refusal::NoSession)) => Redirect::to(Page::SignIn.path()).into_response(),
        Err(error) => outcome::error_page(&error, &app, Page::Gate.path()),
    }
}

async fn answer(app: &AppState, visit: Visit, mut request: Request) -> Answer<Response> {
    request.extensions_mut().insert(visit);
    let context = RequestContext::of(app.clone(), request.extensions())?;
    let query = url::form_urlencoded::parse(request.uri().query().unwrap_or_default().as_bytes());
    let ticket = query.into_owned().find_map(|(name, value)| (name == "ticket").then_some(value));
    let has_pass = cookies::values(request.headers(), COOKIE).next().is_some();
    Ok(match pages::open_application(&context, ticket.as_deref(), has_pass).await? {
        GatePage::Redirect(page) => Redirect::to(page.path()).into_response(),
        GatePage::Notice { status, page, pass } => {
            let mut response = outcome::styled_page(status, page);
            response
                .headers_mut()
                .extend(pass.as_ref().and_then(cookies::of_pass).map(|pass| (header::SET_COOKIE, pass)));
            response
        }
    })
}
