//! Sign-in methods as notifications, reports and recoveries identify them: by their kind and by when they were added.

use postern_core::factor::{hotp, passkey, recovery_codes, totp};
use postern_core::model::{FactorId, FactorKind, FactorRecord, Timestamp, User};
use serde::{Deserialize, Serialize};

use super::layout::{Item, Sender};

/// The factor that a change concerns.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FactorSummary {
    /// Identifies the factor within its account.
    pub id: FactorId,
    /// Only for the audit log. An intruder may have chosen it to mislead the reader of an email.
    pub(super) name: String,
    kind: FactorKind,
    /// When its enrolment was confirmed.
    pub added_at: Timestamp,
}

impl FactorSummary {
    /// Summarises a factor of `user`. Every hardware token gets the kind HOTP, even if it is time-based.
    pub fn new(user: &User, factor: &FactorRecord) -> Self {
        let mut tokens = user.account.iter().flat_map(|account| &account.organisation.hardware_tokens);
        let is_token = tokens.any(|token| token.factor == factor.id);

        Self {
            id: factor.id,
            name: factor.name.clone(),
            kind: if is_token { hotp::KIND } else { factor.kind.clone() },
            added_at: factor.confirmed_at.unwrap_or(factor.added_at),
        }
    }

    /// Returns whether this is a set of recovery codes, which the owner replaces instead of removing.
    pub fn is_recovery_codes(&self) -> bool {
        self.kind == recovery_codes::KIND
    }

    /// Returns the name of its kind in the current language.
    pub fn kind_name(&self) -> String {
        match &self.kind {
            kind if *kind == passkey::KIND => t!("mail-method", "passkey"),
            kind if *kind == totp::KIND => t!("mail-method", "app"),
            kind if *kind == hotp::KIND => t!("mail-method", "token"),
            kind if *kind == recovery_codes::KIND => t!("mail-method", "codes"),
            _ => t!("mail-method"),
        }
    }

    pub(super) fn item(&self, from: Sender<'_>) -> Item {
        let description = t!("notification-enrolled", "caption", time = from.day_and_time(self.added_at));
        Item { name: self.kind_name(), description }
    }
}
