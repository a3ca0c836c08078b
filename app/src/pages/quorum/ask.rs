//! `/quorum/ask`: begins a session with the requester's own share.

use http::StatusCode;
use leptos::prelude::*;
use serde::Deserialize;

use super::{Shown, reader, shown, status};
use crate::pages::views::quorum::{self as views, ASK_SCRIPTS, AskView, QuorumNote};
use crate::quorum::{NewSession, SessionRequest, UseCaseError};
use crate::web::context::AppState;
use crate::web::path::Page;
use postern_core::engine::InternalError;
use postern_core::model::{Network, Secret};

const HERE: &str = Page::AskTogether.path();

/// The fields of the form, which it shows again after a refusal.
#[derive(Clone, Deserialize)]
pub struct AskForm {
    #[serde(default)]
    share: Secret<String>,
    #[serde(default)]
    why: String,
    /// Seconds.
    #[serde(default)]
    lasts: String,
}

/// The result of the form.
pub enum AskOutcome {
    /// Contains the private key, which must only go into a cookie of the session's page.
    Begun(NewSession),
    Refused(Shown),
}

pub fn ask_page(app: &AppState) -> Shown {
    let typed = AskForm { share: Secret::default(), why: String::new(), lasts: "3600".to_owned() };
    form(app, typed, StatusCode::OK, None)
}

pub async fn ask(app: &AppState, network: Network, typed: AskForm) -> Result<AskOutcome, InternalError> {
    let secs = typed.lasts.parse().unwrap_or_default();
    let request = SessionRequest { share: typed.share.expose(), secs, reason: &typed.why, numbers: (None, None) };
    match app.quorum.begin_session(network, request).await {
        Ok(session) => Ok(AskOutcome::Begun(session)),
        Err(UseCaseError::Refused(refusal)) => {
            let note = QuorumNote::refused(&refusal, app.portal.backend.now());
            Ok(AskOutcome::Refused(form(app, typed, status(&refusal), Some(note))))
        }
        Err(UseCaseError::InternalError(error)) => Err(error),
    }
}

fn form(app: &AppState, typed: AskForm, status: StatusCode, note: Option<QuorumNote>) -> Shown {
    let AskForm { share, why, lasts } = typed;
    let view = AskView { action: HERE, share, why, lasts, reader: reader(app), note };
    shown(app, status, HERE, t!("quorum-ask-title"), ASK_SCRIPTS, move || views::ask(view).into_any())
}
