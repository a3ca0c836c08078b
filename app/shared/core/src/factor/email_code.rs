//! One-time codes by email.
//!
//! Unlike other codes, an email code is not checked against a user's record, because its address need not have an
//! account. It is checked against the [`PendingEmailCode`] of the session or service that requested it.

use std::time::Duration;

use serde::{Deserialize, Serialize};
use strum::{EnumIter, IntoStaticStr};
use subtle::ConstantTimeEq;

use super::verifier::{Factor, Submission, Unreadable, Verdict, read, write};
use crate::model::{EmailAddress, FactorKind, FactorLevel, FactorState, Secret, Timestamp, User};
use crate::rules::limits;
use crate::rules::throttle::Policy;

/// The identifier of this factor kind.
pub const KIND: FactorKind = FactorKind::EMAIL;

/// The assurance level of an email code.
pub const LEVEL: FactorLevel = FactorLevel::Mail;

/// Lifetime of an email code.
pub const LIFETIME: Duration = Duration::from_mins(5);

/// The maximum total lifetime of a code that a service requested through the MFA API. Its lifetime is extended each
/// time that it is sent again, up to this limit.
pub const MAX_LIFETIME: Duration = Duration::from_mins(10);

/// An existing code is sent again only if it will stay valid for at least this long. Otherwise a new code is generated.
const MIN_REMAINING_LIFETIME: Duration = Duration::from_mins(2);

/// How long a requester must wait for another code.
pub const RESEND_INTERVAL: Duration = Duration::from_secs(30);

/// Throttle policy for a single email code, which is invalidated after 5 failures.
pub const ATTEMPTS: Policy = Policy { free_attempts: u32::MAX, blocked_at: 5, ttl: MAX_LIFETIME, ..limits::FACTOR };

/// Consecutive failures after which codes sent to an email address grow from 6 to 8 digits.
pub const FAILURES_FOR_LONG_CODES: u32 = 10;

/// Counts failures per email address without throttling. The count determines the length of new codes.
pub const GUESSES: Policy = Policy { free_attempts: u32::MAX, blocked_at: u32::MAX, ..limits::FACTOR };

/// The email factor.
pub struct EmailFactor;

impl Factor for EmailFactor {
    fn kind(&self) -> FactorKind {
        KIND
    }

    fn level(&self) -> FactorLevel {
        LEVEL
    }

    fn is_renamable(&self) -> bool {
        false
    }

    /// Always fails: email codes are verified with [`PendingEmailCode::matches`] instead.
    fn verify(&self, _: &FactorState, _: &Submission<'_>, _: Timestamp) -> Result<Verdict, Unreadable> {
        Ok(Verdict::Wrong)
    }
}

/// The purpose of an email code. The code is accepted for no other purpose.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr, EnumIter)]
#[strum(serialize_all = "kebab-case")]
pub enum Purpose {
    /// Verifying ownership of an email address.
    Prove,
    /// Signing in or signing up.
    SignIn,
    /// Changing an account's email address.
    ChangeAddress,
}

impl Purpose {
    /// Returns the name used in store keys.
    pub fn name(self) -> &'static str {
        self.into()
    }
}

/// An email code that has been sent and awaits verification.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct PendingEmailCode {
    /// The address as the person typed it. Pages show this spelling, because showing the stored one would reveal that
    /// an account exists.
    pub address: EmailAddress,
    /// The address as it is spelled in the account, if there is an account. The code is sent to this spelling instead
    /// of the typed one.
    pub stored_spelling: Option<EmailAddress>,
    /// A keyed hash of requester, purpose and code.
    #[serde(with = "crate::model::secret::bytes")]
    pub hash: Secret<Vec<u8>>,
    /// The length of the code: 6 or 8.
    pub digits: u8,
    /// When the code was last requested.
    pub sent_at: Timestamp,
    /// When the code expires.
    pub expires_at: Timestamp,
    /// The code itself, if Postern emailed it on behalf of a service, so that it can be sent again. All other codes are
    /// stored only as a hash.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub resendable: Option<ResendableCode>,
}

/// A code that is kept in its encrypted record, so that it can be sent again.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ResendableCode {
    /// The digits.
    pub code: Secret<String>,
    /// When the code was first requested.
    pub created_at: Timestamp,
}

impl PendingEmailCode {
    /// Returns whether `now` is within the code's lifetime.
    pub fn is_live(&self, now: Timestamp) -> bool {
        now < self.expires_at && self.sent_at <= now + limits::CLOCK_SKEW
    }

    /// Returns when the resend cooldown ends. A future `sent_at`, caused by clock skew, is clamped to `now`.
    pub fn resend_at(&self, now: Timestamp) -> Timestamp {
        self.sent_at.min(now) + RESEND_INTERVAL
    }

    /// Prepares to send the same code again. Returns the code and this record with a later expiry, or `None` if a new
    /// code has to be generated instead.
    pub fn resend(self, now: Timestamp) -> Option<(Secret<String>, Self)> {
        let ResendableCode { code, created_at } = self.resendable.clone()?;
        let expires_at = (now + LIFETIME).min(created_at + MAX_LIFETIME);

        (now.until(expires_at) >= MIN_REMAINING_LIFETIME).then_some((code, Self { sent_at: now, expires_at, ..self }))
    }

    /// Compares `hash` with the stored hash in constant time.
    pub fn matches(&self, hash: &[u8]) -> bool {
        self.hash.expose().as_slice().ct_eq(hash).into()
    }
}

/// Generates a code with this number of digits, uniformly distributed. `random` returns a random number.
pub fn generate(digits: u8, mut random: impl FnMut() -> u32) -> Secret<String> {
    let modulus = 10_u32.pow(u32::from(digits));
    // Rejection sampling avoids modulo bias.
    let unbiased_limit = u32::MAX - u32::MAX % modulus;
    let value = loop {
        let value = random();
        if value < unbiased_limit {
            break value % modulus;
        }
    };
    Secret::new(format!("{value:0width$}", width = usize::from(digits)))
}

/// Returns the user's verified email address, if there is one.
pub fn address_of(user: &User) -> Result<Option<EmailAddress>, Unreadable> {
    let state = user.find_by_kind(&KIND).map(|record| State::read(&record.state));
    Ok(state.transpose()?.map(|state| state.address))
}

/// The stored state of an email factor.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct State {
    /// The verified email address.
    pub address: EmailAddress,
}

impl State {
    /// Deserialises the stored factor state.
    pub fn read(state: &FactorState) -> Result<Self, Unreadable> {
        read(KIND, state)
    }

    /// Serialises the factor state for storage.
    pub fn write(&self) -> FactorState {
        write(self)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn codes_are_zero_padded_and_free_of_modulo_bias() {
        assert_eq!(generate(6, || 42).expose(), "000042");
        assert_eq!(generate(8, || 4_200_000_007 % 100_000_000).expose(), "00000007");
        let mut draws = [u32::MAX, 4_294_000_000, 1_234_567].into_iter();
        assert_eq!(generate(6, || draws.next().expect("a draw")).expose(), "234567");
    }
}
