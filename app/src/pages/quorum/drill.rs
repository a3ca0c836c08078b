//! `/quorum/drills/{id}`: custodians show that they still have their shares. The share is read only by the script of the page,
//! or by `postern quorum drill`.

use http::StatusCode;
use leptos::prelude::*;
use serde::Deserialize;

use super::{DRILL, DRILL_ANSWERS, Flash, Over, Shown, at, over_page, shown, status};
use crate::pages::parts::NoteView;
use crate::pages::views::quorum::{self as views, DRILL_SCRIPTS, DrillView, QuorumNote};
use crate::quorum::{Answer, Drill, DrillId, NewDrill, QuorumRefusal, UseCaseError};
use crate::web::context::AppState;
use postern_core::engine::InternalError;
use postern_core::model::Network;

/// The fields of the form that sets up drills, which the page of the shares fills in.
#[derive(Deserialize)]
pub struct DrillForm {
    #[serde(default)]
    prefix: String,
    #[serde(default)]
    threshold: String,
    /// A line for each custodian: a public key, a space, and a name.
    #[serde(default)]
    custodians: String,
}

/// The fields of the form for an answer, which the script fills in.
#[derive(Deserialize)]
pub struct DrillAnswer {
    #[serde(default)]
    public_key: String,
    #[serde(default)]
    signature: String,
}

/// The result of a form.
pub enum DrillOutcome {
    Done(DrillId),
    Refused(Shown),
}

pub async fn create_drill(app: &AppState, network: Network, typed: DrillForm) -> Result<DrillOutcome, InternalError> {
    let DrillForm { prefix, threshold, custodians } = typed;
    let custodians = custodians.lines().map(str::to_owned).collect();
    let new = NewDrill { prefix, threshold: threshold.parse().unwrap_or_default(), custodians };
    match app.quorum.create_drill(network, new).await {
        Ok((id, _)) => Ok(DrillOutcome::Done(id)),
        Err(UseCaseError::Refused(refusal)) => {
            let note = QuorumNote::refused(&refusal, app.portal.backend.now()).view;
            let inside = move || views::no_new_drill(note).into_any();
            Ok(DrillOutcome::Refused(shown(
                app,
                status(&refusal),
                "",
                t!("quorum-drill-title"),
                &["countdown.js"],
                inside,
            )))
        }
        Err(UseCaseError::InternalError(error)) => Err(error),
    }
}

/// Renders the last drill of a group.
pub async fn drill_page(app: &AppState, id: &DrillId, flash: Option<Flash>) -> Result<Shown, InternalError> {
    page(app, id, app.quorum.drill(id).await, StatusCode::OK, flash.and_then(Flash::note))
}

pub async fn restart_drill(app: &AppState, id: &DrillId, network: Network) -> Result<DrillOutcome, InternalError> {
    let restarted = app.quorum.restart_drill(id, network).await;
    outcome(app, id, restarted).await
}

pub async fn answer_drill(
    app: &AppState,
    id: &DrillId,
    network: Network,
    typed: DrillAnswer,
) -> Result<DrillOutcome, InternalError> {
    let answered = app.quorum.answer_drill(id, network, (&typed.public_key, &typed.signature)).await;
    outcome(app, id, answered).await
}

/// Returns the result of a form of the drill's page, which says why it was refused.
async fn outcome(app: &AppState, id: &DrillId, changed: Answer<Drill>) -> Result<DrillOutcome, InternalError> {
    let refusal = match changed {
        Ok(_) => return Ok(DrillOutcome::Done(*id)),
        Err(UseCaseError::Refused(refusal)) => refusal,
        Err(UseCaseError::InternalError(error)) => return Err(error),
    };
    let note = QuorumNote::refused(&refusal, app.portal.backend.now()).view;
    page(app, id, app.quorum.drill(id).await, status(&refusal), Some(note)).map(DrillOutcome::Refused)
}

fn page(
    app: &AppState,
    id: &DrillId,
    found: Answer<Drill>,
    status: StatusCode,
    note: Option<NoteView>,
) -> Result<Shown, InternalError> {
    let drill = match found {
        Ok(drill) => drill,
        Err(UseCaseError::Refused(QuorumRefusal::NoDrill)) => return Ok(over_page(app, Over::NoDrill)),
        Err(UseCaseError::Refused(_)) => return Ok(over_page(app, Over::Unknown)),
        Err(UseCaseError::InternalError(error)) => return Err(error),
    };
    let view = DrillView {
        here: at(DRILL, id),
        link: format!("{}{}", app.origin, at(DRILL, id)),
        answers: at(DRILL_ANSWERS, id),
        id: id.to_string(),
        now: app.portal.backend.now(),
        drill,
        note,
    };
    Ok(shown(app, status, "", t!("quorum-drill-title"), DRILL_SCRIPTS, move || views::drill(view).into_any()))
}
