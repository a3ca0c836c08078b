//! `/quorum` and the pages below it. They need no browser session, so that a quorum session can outlast one. The
//! process calls them from its own handlers, because flash messages are stored, and the secrets that are entered or
//! shown here must not be.

mod ask;
mod deal;
mod drill;
mod redeal;
mod session;

use http::StatusCode;
use leptos::prelude::*;

use super::document::without_session;
use super::views::quorum as views;
use crate::quorum::QuorumRefusal;
use crate::web::context::AppState;
use crate::web::path::Page;
use postern_core::model::Secret;

pub use super::views::quorum::Over;
pub use ask::{AskForm, AskOutcome, ask, ask_page};
pub use deal::{DealForm, deal, deal_page};
pub use drill::{DrillAnswer, DrillForm, DrillOutcome, answer_drill, create_drill, drill_page, restart_drill};
pub use redeal::{RedealForm, begin_redeal, redeal, redeal_page};
pub use session::{Flash, ShareForm, ShareOutcome, Viewer, over, session_page, submit_share};

/// The paths of a session's page and its forms, with the parameter in braces.
pub const SESSION: &str = "/quorum/{id}";
pub const SHARES: &str = "/quorum/{id}/shares";
pub const END: &str = "/quorum/{id}/end";
pub const REDEAL: &str = "/quorum/{id}/redeal";
pub const EVENTS: &str = "/quorum/{id}/events";

/// The paths of drills: the form that sets them up, the page of a group's last drill, and the form for answers.
pub const DRILLS: &str = "/quorum/drills";
pub const DRILL: &str = "/quorum/drills/{id}";
pub const DRILL_ANSWERS: &str = "/quorum/drills/{id}/answers";

/// Fills an id into one of these paths.
fn at(template: &str, id: &impl ToString) -> String {
    template.replace("{id}", &id.to_string())
}

/// A page and its status.
#[derive(Debug)]
pub struct Shown {
    pub status: StatusCode,
    pub html: Secret<String>,
}

/// Renders the page that explains why there is no session.
pub fn over_page(app: &AppState, over: Over) -> Shown {
    let status = if matches!(over, Over::Unknown | Over::NoDrill) { StatusCode::NOT_FOUND } else { StatusCode::GONE };
    shown(app, status, "", t!("quorum-ended-title"), &[], move || views::over(over, Page::Quorum.path()).into_any())
}

fn shown(
    app: &AppState,
    status: StatusCode,
    here: &'static str,
    title: String,
    scripts: &[&str],
    inside: impl FnOnce() -> AnyView,
) -> Shown {
    Shown { status, html: Secret::new(without_session(app, here, title, scripts, inside)) }
}

/// Returns the path of the module that reads QR codes in the browser.
fn reader(app: &AppState) -> Option<String> {
    app.assets.script("qr/qr.js").map(|script| script.path.clone())
}

/// Returns the HTTP status of a page that shows a refusal.
const fn status(refusal: &QuorumRefusal) -> StatusCode {
    if let QuorumRefusal::TooManyRequests { .. } | QuorumRefusal::TooManyWrongKeys { .. } = refusal {
        StatusCode::TOO_MANY_REQUESTS
    } else {
        StatusCode::UNPROCESSABLE_ENTITY
    }
}
