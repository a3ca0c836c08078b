//! `/quorum/{id}`: custodians approve a request, and the requester gets the code.

use http::StatusCode;
use leptos::prelude::*;
use serde::Deserialize;

use super::redeal::new_shares;
use super::{END, EVENTS, REDEAL, SESSION, SHARES, Shown, at, over_page, reader, shown, status};
use crate::pages::parts::NoteView;
use crate::pages::views::quorum::{self as views, CodeView, Over, QuorumNote, Role, SESSION_SCRIPTS, SessionView};
use crate::quorum::{
    Code, Progress, QuorumRefusal, Redeal, SessionId, ShareStatus, SubmittedShare, UseCaseError, is_armored,
};
use crate::web::context::AppState;
use postern_core::engine::InternalError;
use postern_core::model::{Network, Secret};

/// A custodian's share, plain or encrypted.
#[derive(Clone, Deserialize)]
pub struct ShareForm {
    #[serde(default)]
    share: Secret<String>,
}

impl ShareForm {
    fn share(&self) -> SubmittedShare<'_> {
        let text = self.share.expose();
        if is_armored(text) { SubmittedShare::Encrypted(text) } else { SubmittedShare::Plain(text) }
    }
}

/// The result of the form for a share.
pub enum ShareOutcome {
    Done(Flash),
    Refused(Shown),
}

/// A message that a session's page shows once. It comes in a cookie of that page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Flash {
    Counted,
    Waiting,
    Ended,
    /// On the page of a drill.
    Answered,
}

impl Flash {
    const ALL: [Self; 4] = [Self::Counted, Self::Waiting, Self::Ended, Self::Answered];

    /// Its name in the cookie.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Counted => "joined",
            Self::Waiting => "waits",
            Self::Ended => "ended",
            Self::Answered => "answered",
        }
    }

    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|flash| flash.as_str() == name)
    }

    pub(super) fn note(self) -> Option<NoteView> {
        match self {
            Self::Counted => Some(NoteView::done(message!("quorum-joined"))),
            Self::Waiting => Some(NoteView::done(message!("quorum-waits"))),
            Self::Answered => Some(NoteView::done(message!("quorum-drill-done"))),
            Self::Ended => None,
        }
    }
}

/// The browser that requests a session's page.
#[derive(Clone, Copy)]
pub struct Viewer<'a> {
    pub network: Network,
    /// The session's private key, if this is the requester's browser.
    pub private: Option<&'a str>,
    pub flash: Option<Flash>,
}

/// Renders the page for this viewer. With the private key, waiting shares are read first.
pub async fn session_page(app: &AppState, id: &SessionId, viewer: Viewer<'_>) -> Result<Shown, InternalError> {
    let mut note = viewer.flash.and_then(Flash::note);
    let mut role = as_custodian(app, id, Secret::default());
    if let Some(private) = viewer.private {
        let code = match app.quorum.code(id, viewer.network, private).await {
            Ok(Code { digits, expires_in, period }) => {
                Some(Some(CodeView { digits, left_secs: expires_in, period_secs: period }))
            }
            Err(UseCaseError::Refused(QuorumRefusal::Incomplete { .. })) => Some(None),
            Err(UseCaseError::Refused(refusal @ (QuorumRefusal::Forged | QuorumRefusal::TooManyRequests { .. }))) => {
                note = Some(QuorumNote::refused(&refusal, app.portal.backend.now()).view);
                Some(None)
            }
            Err(UseCaseError::Refused(QuorumRefusal::ReplacesShares)) => {
                let can_redeal = match app.quorum.check_redeal(id, viewer.network, private).await {
                    Ok(()) => true,
                    Err(UseCaseError::Refused(refusal)) => {
                        if matches!(refusal, QuorumRefusal::Forged | QuorumRefusal::TooManyRequests { .. }) {
                            note = Some(QuorumNote::refused(&refusal, app.portal.backend.now()).view);
                        }
                        false
                    }
                    Err(UseCaseError::InternalError(error)) => return Err(error),
                };
                role = as_requester(app, id, None, can_redeal.then(|| at(REDEAL, id)));
                None
            }
            // The private key belongs to another session, or to one that has ended. The viewer gets the page for
            // custodians.
            Err(UseCaseError::Refused(_)) => None,
            Err(UseCaseError::InternalError(error)) => return Err(error),
        };
        if let Some(code) = code {
            role = as_requester(app, id, code, None);
        }
    }
    match app.quorum.progress(id).await {
        Ok(Progress { redeal: Some(Redeal { threshold, custodians, dealt: Some(dealt) }), ends_at, .. }) => {
            Ok(new_shares(app, (threshold, custodians), dealt, ends_at))
        }
        Ok(progress) => Ok(page(app, id, progress, StatusCode::OK, note, role)),
        Err(error) => ended(app, error, viewer.flash),
    }
}

fn as_requester(app: &AppState, id: &SessionId, code: Option<CodeView>, redeal: Option<String>) -> Role {
    Role::Requester { link: format!("{}{}", app.origin, at(SESSION, id)), code, redeal, end: at(END, id) }
}

/// Submits a share to a session.
pub async fn submit_share(
    app: &AppState,
    network: Network,
    id: &SessionId,
    typed: ShareForm,
) -> Result<ShareOutcome, InternalError> {
    let refusal = match app.quorum.submit_share_after_viewing(id, network, typed.share()).await {
        Ok(ShareStatus::Counted) => return Ok(ShareOutcome::Done(Flash::Counted)),
        Ok(ShareStatus::Waiting) => return Ok(ShareOutcome::Done(Flash::Waiting)),
        Err(UseCaseError::Refused(refusal)) => refusal,
        Err(UseCaseError::InternalError(error)) => return Err(error),
    };
    Ok(ShareOutcome::Refused(match app.quorum.progress(id).await {
        Ok(progress) => {
            let note = QuorumNote::refused(&refusal, app.portal.backend.now()).view;
            page(app, id, progress, status(&refusal), Some(note), as_custodian(app, id, typed.share))
        }
        Err(error) => ended(app, error, None)?,
    }))
}

fn as_custodian(app: &AppState, id: &SessionId, typed: Secret<String>) -> Role {
    Role::Custodian { action: at(SHARES, id), typed, reader: reader(app) }
}

/// Renders the page for a session that has ended or never existed.
fn ended(app: &AppState, error: UseCaseError, flash: Option<Flash>) -> Result<Shown, InternalError> {
    match error {
        UseCaseError::Refused(refusal) => Ok(over_page(app, over(&refusal, flash))),
        UseCaseError::InternalError(error) => Err(error),
    }
}

/// Returns why there is no session.
pub fn over(refusal: &QuorumRefusal, flash: Option<Flash>) -> Over {
    if *refusal != QuorumRefusal::SessionEnded {
        Over::Unknown
    } else if flash == Some(Flash::Ended) {
        Over::Ended
    } else {
        Over::Over
    }
}

fn page(
    app: &AppState,
    id: &SessionId,
    progress: Progress,
    status: StatusCode,
    note: Option<NoteView>,
    role: Role,
) -> Shown {
    let (here, events, now) = (at(SESSION, id), at(EVENTS, id), app.portal.backend.now());
    let view = SessionView { here, events, now, progress, note, role };
    shown(app, status, "", t!("quorum-session-title"), SESSION_SCRIPTS, move || views::session(view).into_any())
}
