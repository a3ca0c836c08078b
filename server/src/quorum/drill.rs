//! The pages of drills.

use axum::extract::{Path, State};
use axum::response::Response;
use axum::routing::get;
use axum::{Extension, Router};
use http::HeaderMap;
use postern_app::pages::quorum::{self as pages, DrillAnswer, DrillForm, DrillOutcome, Flash, Over};
use postern_app::quorum::DrillId;
use postern_app::web::context::AppState;
use postern_core::engine::InternalError;
use postern_core::model::Network;

use super::{Nothing, Typed, answer, append, cookie, page_of_form, redirect, redirect_with, shown};
use crate::http::outcome;

pub fn routes() -> Router<AppState> {
    Router::new()
        .route(pages::DRILLS, get(page_of_form).post(create))
        .route(pages::DRILL, get(show).post(restart))
        .route(pages::DRILL_ANSWERS, get(page_of_form).post(answer_drill))
}

fn path_of(id: &DrillId) -> String {
    pages::DRILL.replace("{id}", &id.to_string())
}

async fn create(
    State(app): State<AppState>,
    Extension(network): Extension<Network>,
    Typed(typed): Typed<DrillForm>,
) -> Response {
    respond(pages::create_drill(&app, network, typed).await, None, &app, pages::DRILLS)
}

async fn show(State(app): State<AppState>, Path(id): Path<String>, headers: HeaderMap) -> Response {
    let Ok(id) = id.parse::<DrillId>() else { return answer(pages::over_page(&app, Over::NoDrill)) };
    let (path, https) = (path_of(&id), app.is_https());
    let flash = cookie::FLASH.read(&headers, https).as_deref().and_then(Flash::named);
    let mut response = shown(pages::drill_page(&app, &id, flash).await, &app, &path);
    // The message is shown only once.
    if flash.is_some() && !response.status().is_server_error() {
        append(&mut response, cookie::FLASH.forget(&path, https));
    }
    response
}

async fn restart(
    State(app): State<AppState>,
    Extension(network): Extension<Network>,
    Path(id): Path<String>,
    _: Typed<Nothing>,
) -> Response {
    let Ok(id) = id.parse::<DrillId>() else { return answer(pages::over_page(&app, Over::NoDrill)) };
    respond(pages::restart_drill(&app, &id, network).await, None, &app, &path_of(&id))
}

async fn answer_drill(
    State(app): State<AppState>,
    Extension(network): Extension<Network>,
    Path(id): Path<String>,
    Typed(typed): Typed<DrillAnswer>,
) -> Response {
    let Ok(id) = id.parse::<DrillId>() else { return answer(pages::over_page(&app, Over::NoDrill)) };
    let answered = pages::answer_drill(&app, &id, network, typed).await;
    respond(answered, Some(Flash::Answered), &app, &path_of(&id))
}

/// Redirects to the page of the drill, or shows why the form was refused. `path` is that of a page for errors.
fn respond(outcome: Result<DrillOutcome, InternalError>, flash: Option<Flash>, app: &AppState, path: &str) -> Response {
    match (outcome, flash) {
        (Ok(DrillOutcome::Done(id)), Some(flash)) => redirect_with(&path_of(&id), flash, app),
        (Ok(DrillOutcome::Done(id)), None) => redirect(&path_of(&id), &[]),
        (Ok(DrillOutcome::Refused(page)), _) => answer(page),
        (Err(error), _) => outcome::error_page(&error.into(), app, path),
    }
}
