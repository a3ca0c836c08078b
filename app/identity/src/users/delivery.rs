//! The hook for factors whose challenge is a code that is sent to the user, as by email or SMS.

use async_trait::async_trait;
use postern_core::engine::Result;
use postern_core::model::{FactorRecord, FactorState, NextAttempt, Refusal, SessionContext, Timestamp, UserId};

use super::service::Users;

/// Delivers one-time codes for sign-in and step-up.
#[async_trait]
pub trait ChallengeSender: Send + Sync {
    /// Sends a new code, which replaces the previous one.
    ///
    /// # Errors
    /// Rejects requests over a rate limit, which the implementation must enforce.
    async fn send(&self, users: &Users, to: Recipient<'_>) -> Result<()>;

    /// Returns the destination and delivery status of the current code.
    ///
    /// # Errors
    /// Fails if the store is unavailable or a record is corrupt.
    async fn status(&self, users: &Users, to: Recipient<'_>) -> Result<Delivery>;
}

/// The enrolled factor to send a code to, and the requesting session.
#[derive(Clone, Copy)]
pub struct Recipient<'a> {
    /// The requesting session, which is still anonymous during sign-in.
    pub context: &'a SessionContext,
    pub factor: &'a FactorRecord,
    pub account: UserId,
}

impl Recipient<'_> {
    /// Updates the factor's state by compare-and-set. A code that is stored there is verified, throttled and consumed
    /// by the engine like any other.
    ///
    /// # Errors
    /// Returns the error from `update`, or [`Refusal::NotEnrolled`] if the factor was removed or suspended.
    pub async fn update_state(
        self,
        users: &Users,
        update: impl Fn(&FactorState, Timestamp) -> Result<FactorState>,
    ) -> Result<()> {
        let updated = users.update_account(self.account, |user, effects| {
            let factor =
                user.factors.iter_mut().find(|factor| factor.id == self.factor.id).ok_or(Refusal::NotEnrolled)?;
            factor.state = update(&factor.state, effects.now)?;
            Ok(())
        });
        updated.await
    }
}

/// Whether a code was sent. The destination is formatted for display.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Delivery {
    NotSent { to: String },
    Sent(SentCode<String>),
}

/// A code that was sent and not accepted yet. It may have expired.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SentCode<To> {
    pub to: To,
    pub digits: u8,
    pub expires_at: Timestamp,
    pub resend_at: Timestamp,
    pub next_attempt: NextAttempt,
}
