//! Why a change to an account has ended a session. The reason is stored, so that the browser can be told.

use postern_core::model::UserId;
use serde::{Deserialize, Serialize};

use crate::audit::{Action, ActorKind, AuditEvent};

/// Why a session has ended before it timed out.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum SessionEnding {
    /// The account got its first second factor.
    FactorAdded,
    /// A factor that the session had verified was removed.
    FactorRemoved,
    /// The account's address was changed, or changed back.
    AddressChanged,
    /// The owner signed the device out from elsewhere.
    SignedOut,
    /// The owner used "This wasn't me" or a recovery link.
    Secured,
    /// An admin ended the session.
    Admin,
    /// The account is disabled, or past its end date.
    Disabled,
    /// The account no longer exists.
    Deleted,
}

impl SessionEnding {
    /// Returns how `event` ends sessions of the account `id`, if it does.
    pub(super) fn of(event: &AuditEvent, id: UserId) -> Option<Self> {
        Some(match event.action {
            Action::FactorAdded => Self::FactorAdded,
            Action::FactorRemoved => Self::FactorRemoved,
            Action::AddressChanged | Action::AddressRestored => Self::AddressChanged,
            Action::SignedOut => Self::SignedOut,
            Action::SessionsEnded if event.actor.id == Some(id) => Self::SignedOut,
            Action::AccountReported | Action::RecoveryLinkRedeemed => Self::Secured,
            // The issuer of a recovery link has lost the right to it, which no admin need have intended.
            Action::SessionsEnded if event.actor.kind == ActorKind::System => return None,
            Action::SessionsEnded | Action::AccountDisabled | Action::FactorsReset | Action::RecoveryLinkIssued => {
                Self::Admin
            }
            _ => return None,
        })
    }
}
