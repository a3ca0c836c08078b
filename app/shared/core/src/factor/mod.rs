//! Factor kinds and their registry. Verification is a pure function of the stored state, the submission and the time.
//! The engine handles authorisation, attempt counting and persistence.

pub mod email_code;
pub mod hotp;
pub mod oath;
pub mod otpauth;
pub mod passkey;
pub mod recovery_codes;
pub mod setup_key;
pub mod totp;
mod verifier;

use crate::model::{FactorRecord, Timestamp, User};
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

impl FactorRecord {
    /// Returns whether an unconfirmed enrolment has expired.
    pub fn has_expired(&self, now: Timestamp) -> bool {
        self.confirmed_at.is_none() && !now.is_within(self.added_at, crate::rules::limits::ENROLMENT_LIFETIME)
    }
}
