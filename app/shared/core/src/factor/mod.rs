//! Factor kinds and their registry. Verification is a pure function of the stored state, the submission and the time.
//! The engine handles authorisation, attempt counting and persistence.

pub mod email_code;
pub mod hotp;
pub mod oath;
pub mod otpauth;
pub mod passkey;
pub mod recovery_codes;
pub mod setup_key;
pub mod shared_secret;
pub mod totp;
mod verifier;

use crate::model::{FactorKind, FactorRecord, Timestamp, User};
pub use verifier::{Factor, FactorWrapper, Factors, Notice, Submission, Unreadable, Verdict};

/// Returns whether the user has a second factor. Recovery codes are only a fallback and do not count.
pub fn has_second_factor(user: &User) -> bool {
    user.factors.iter().any(is_second_factor)
}

/// Returns whether a factor counts as a second factor: it is confirmed, and neither an email address nor recovery
/// codes.
pub fn is_second_factor(factor: &FactorRecord) -> bool {
    factor.confirmed_at.is_some() && factor.kind != email_code::KIND && factor.kind != recovery_codes::KIND
}

/// Returns the kind by which pages, emails and logs name a factor. Every hardware token has the kind HOTP there, even
/// if it is time-based, so that it is described as a token and not as an app.
pub fn described_kind(user: &User, factor: &FactorRecord) -> FactorKind {
    let mut tokens = user.account.iter().flat_map(|account| &account.organisation.hardware_tokens);
    if tokens.any(|token| token.factor == factor.id) { hotp::KIND } else { factor.kind.clone() }
}

impl FactorRecord {
    /// Returns whether an unconfirmed enrolment has expired.
    pub fn has_expired(&self, now: Timestamp) -> bool {
        self.confirmed_at.is_none() && !now.is_within(self.added_at, crate::rules::limits::ENROLMENT_LIFETIME)
    }
}
