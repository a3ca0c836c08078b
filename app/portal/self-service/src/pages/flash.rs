//! The flash messages of the account pages.

use derive_more::From;
use postern_core::engine::UseCaseError;
use postern_identity::i18n::time;
use postern_web::ui::path::NEW_RECOVERY_CODES;
use postern_web::ui::prelude::*;
use postern_web::ui::{FlashRefusal, ReturnAddress};
use serde::{Deserialize, Serialize};

/// The result of a form on the account pages, which the next page shows as a flash message. Forms outside the account
/// pages use [`Outcome`].
#[derive(Serialize, Deserialize)]
pub(super) enum AccountOutcome {
    NameChanged,
    FactorRenamed,
    FactorRemoved(String),
    FactorKept(String),
    KeyApproved,
    /// A passkey was verified in order to show its approval code. This holds the passkey's ID and name, because the
    /// person may have used another passkey than the one they selected.
    KeyVerified(FactorId, String),
    SessionEnded,
    OtherSessionsEnded,
    AppPasswordRemoved,
    AddressChanged(String),
    AddressReleased,
}

impl AccountOutcome {
    /// Redirects to the page that reports the outcome.
    pub(super) fn redirect(self) -> Reply {
        let page = match self {
            Self::NameChanged | Self::AddressChanged(_) | Self::AddressReleased => Page::PROFILE,
            _ => starting_page(),
        };
        Reply::flash(FlashMessage::custom(&self), page)
    }

    fn note(self) -> NoteView {
        NoteView::done(match self {
            Self::NameChanged => message!("account-name-changed"),
            Self::FactorRenamed => Message::title_only(t!("account-renamed")),
            Self::FactorRemoved(name) => Message::title_only(t!("account-factor-removed", name = name)),
            Self::FactorKept(name) => Message::title_only(t!("account-factor-kept", name = name)),
            Self::KeyApproved => message!("recovery-approved"),
            Self::KeyVerified(_, name) => message!("security-key-verified", name = name),
            Self::SessionEnded => Message::title_only(t!("account-session-ended")),
            Self::OtherSessionsEnded => Message::title_only(t!("account-others-ended")),
            Self::AppPasswordRemoved => Message::title_only(t!("app-password-removed")),
            Self::AddressChanged(address) => {
                Message::new(t!("account-address-changed", address = address), t!("account-address-changed", "text"))
            }
            Self::AddressReleased => Message::title_only(t!("recovery-address-released")),
        })
    }
}

/// The errors of the forms on the account pages.
#[derive(Serialize, Deserialize, From)]
pub(super) enum AccountRefusal {
    #[from]
    Shared(Refusal),
    /// The approval code that was entered does not belong to any passkey that is waiting for approval.
    UnknownApprovalCode,
}

impl FlashRefusal for AccountRefusal {
    fn shared(&self) -> Option<&Refusal> {
        if let Self::Shared(refusal) = self { Some(refusal) } else { None }
    }

    fn fields(&self) -> Vec<String> {
        vec!["approval_code".to_owned()]
    }
}

/// Returns the page to go back to after changing a factor or device. This is the lost-device page if the person came
/// from there, and otherwise the security page.
pub(super) fn starting_page() -> Page {
    let page = ReturnAddress::current().map(|address| address.page());
    page.filter(|page| *page == Page::LOST_DEVICE).unwrap_or(Page::SECURITY)
}

/// Converts a flash message into the banner shown on an account page.
pub fn flash_note(flash: &FlashMessage, codes_left: usize, now: Timestamp) -> Option<NoteView> {
    if let Some(refusal) = flash.refusal() {
        return Some(match refusal {
            Refusal::TooManyChanges { until } if flash.is_from(NEW_RECOVERY_CODES) => {
                NoteView::wait(message!("account-too-many-renewals", duration = time::duration(now.secs_until(*until))))
            }
            _ => describe(refusal, now, &DefaultWording),
        });
    }
    if flash.outcome() == Some(Outcome::FormExpired) {
        return flash.note(now, &DefaultWording);
    }
    if let Some(AccountRefusal::UnknownApprovalCode) = flash.refusal_as() {
        return Some(NoteView::refused(message!("recovery-unknown-approval-code")));
    }

    Some(NoteView::done(match flash.outcome() {
        Some(Outcome::AccountCreated) => Message::title_only(t!("account-account-created")),
        Some(Outcome::AddressRestored) => message!("account-address-restored"),
        Some(Outcome::AlreadySignedIn) => message!("account-already-signed-in"),
        Some(Outcome::SteppedUp | Outcome::SubmitAgain) => message!("step-up-confirmed"),
        Some(Outcome::CodesRenewed) => message!("account-codes-renewed"),
        Some(Outcome::FactorResynced) => message!("hotp-in-sync"),
        Some(Outcome::FactorAdded) => {
            let name = flash.echoed("name").unwrap_or_default();
            Message::title_only(t!("account-factor-added", name = name))
        }
        Some(Outcome::RecoveryUsed) => {
            return Some(NoteView::wait(message!("account-recovery-used", count = codes_left)));
        }
        _ => return flash.get().map(AccountOutcome::note),
    }))
}

/// Handles the errors that say that the account needs another factor first, by redirecting to a page where the person
/// can add one. Any other error is returned unchanged.
pub(super) fn redirect_if_factor_missing(error: UseCaseError) -> UiResult {
    match error {
        UseCaseError::Refused(
            refusal @ (Refusal::ApprovedKeyNeeded | Refusal::SecondFactorNeeded | Refusal::LastUsableFactor),
        ) => Ok(Reply::flash(refusal, starting_page())),
        error => Err(error.into()),
    }
}
