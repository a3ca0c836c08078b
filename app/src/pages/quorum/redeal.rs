//! `/quorum/redeal`: asks the custodians of a group to agree to others. Then the page of the session shows the new shares,
//! each encrypted for its custodian.

use http::StatusCode;
use leptos::prelude::*;
use serde::Deserialize;

use super::deal::{lines, number, read_names};
use super::{AskOutcome, DRILLS, Shown, shown, status};
use crate::pages::views::quorum::{self as views, QuorumNote, RedealView, SHARES_SCRIPTS, ShareView, SharesView};
use crate::quorum::{NewCustodian, NewShares, RedealRequest, SessionId, SessionRequest, UseCaseError};
use crate::web::context::AppState;
use crate::web::path::Page;
use postern_core::engine::InternalError;
use postern_core::model::{Network, Secret, Timestamp};

const HERE: &str = Page::Redeal.path();

/// The fields of the form, which it shows again after a refusal.
#[derive(Clone, Default, Deserialize)]
#[serde(default)]
pub struct RedealForm {
    share: Secret<String>,
    names: String,
    ages: String,
    threshold: String,
    why: String,
    /// Seconds.
    lasts: String,
}

pub fn redeal_page(app: &AppState) -> Shown {
    let typed = RedealForm { threshold: "3".to_owned(), lasts: "86400".to_owned(), ..RedealForm::default() };
    form(app, typed, StatusCode::OK, None)
}

pub async fn begin_redeal(app: &AppState, network: Network, typed: RedealForm) -> Result<AskOutcome, InternalError> {
    let recipients = lines(&typed.ages);
    let Some(names) = read_names(&typed.names, recipients.len() as u64) else {
        let note = QuorumNote::too_many_names();
        return Ok(AskOutcome::Refused(form(app, typed, StatusCode::UNPROCESSABLE_ENTITY, Some(note))));
    };
    let secs = typed.lasts.parse().unwrap_or_default();
    let session = SessionRequest { share: typed.share.expose(), secs, reason: &typed.why, numbers: (None, None) };
    let request = RedealRequest { session, threshold: number(&typed.threshold), names, recipients };
    match app.quorum.begin_redeal(network, request).await {
        Ok(session) => Ok(AskOutcome::Begun(session)),
        Err(UseCaseError::Refused(refusal)) => {
            let note = QuorumNote::refused(&refusal, app.portal.backend.now());
            Ok(AskOutcome::Refused(form(app, typed, status(&refusal), Some(note))))
        }
        Err(UseCaseError::InternalError(error)) => Err(error),
    }
}

/// Replaces the shares, for the browser with the private key. The page of the session shows the result, or why not.
pub async fn redeal(app: &AppState, network: Network, id: &SessionId, private: &str) -> Result<(), InternalError> {
    match app.quorum.redeal(id, network, private).await {
        Ok(()) | Err(UseCaseError::Refused(_)) => Ok(()),
        Err(UseCaseError::InternalError(error)) => Err(error),
    }
}

fn form(app: &AppState, typed: RedealForm, status: StatusCode, note: Option<QuorumNote>) -> Shown {
    let RedealForm { share, names, ages, threshold, why, lasts } = typed;
    let view = RedealView { action: HERE, share, names, ages, threshold, why, lasts, note };
    shown(app, status, HERE, t!("quorum-redeal-title"), &["countdown.js"], move || views::redeal(view).into_any())
}

/// Renders the new shares for everybody who has the link. Only their custodians can decrypt them.
pub(super) fn new_shares(
    app: &AppState,
    (threshold, custodians): (u8, Vec<NewCustodian>),
    dealt: NewShares,
    ends_at: Timestamp,
) -> Shown {
    let size = custodians.len().to_string();
    let lines = dealt.public_keys.iter().zip(&custodians).map(|(key, custodian)| format!("{key} {}", custodian.name));
    let lines = lines.collect::<Vec<_>>().join("\n");
    let share = |(at, (file, custodian)): (usize, (String, NewCustodian))| {
        let index = (at + 1).to_string();
        let name = if custodian.name.is_empty() { t!("quorum-unnamed", index = &index) } else { custodian.name };
        ShareView { index, name, text: Secret::new(file), encrypted: true }
    };
    let view = SharesView {
        origin: app.origin.clone(),
        prefix: dealt.prefix,
        threshold: threshold.to_string(),
        size,
        dealt: app.portal.backend.now(),
        shares: dealt.files.into_iter().zip(custodians).enumerate().map(share).collect(),
        kept_until: Some(ends_at),
        by_browser: false,
        drills: DRILLS,
        custodians: lines,
        again: Page::Quorum.path(),
    };
    let inside = move || views::shares(view).into_any();
    shown(app, StatusCode::OK, "", t!("quorum-shares-title"), SHARES_SCRIPTS, inside)
}
