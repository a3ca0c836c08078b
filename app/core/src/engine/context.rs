//! Hooks by which each caller adapts the verification engine.

use async_trait::async_trait;

use super::outcome::UseCaseError;
use super::{InternalError, Records, Result};
use crate::factor::{Factors, Notice};
use crate::model::{FactorId, FactorKind, FactorRecord, Holder, Refusal, Timestamp};
use crate::port::{Key, LogEntry};
use crate::rules::throttle::Policy;

/// Defines whose factors are verified, and what a correct answer changes.
#[async_trait]
pub trait VerificationContext: Sync {
    /// What [`accept`](Self::accept) needs from the holder's state before the answer was verified.
    type PriorState: Send;
    /// The result of a successful verification.
    type Output: Send;
    /// The caller's error type for rejected requests.
    type Refusal: From<Refusal> + Send;

    /// Returns the store that contains the holder.
    fn records(&self) -> &Records;

    /// Returns the kinds of factor.
    fn factors(&self) -> &Factors;

    /// Returns the key of the holder. Attempts are counted in the same slot.
    fn holder_key(&self) -> &Key;

    /// Returns the rate limit for wrong answers.
    fn policy(&self, now: Timestamp) -> Policy;

    /// Returns when the holder expires. `None`: never.
    fn expires_at(&self, holder: &Holder, now: Timestamp) -> Option<Timestamp>;

    /// Unlocks a locked factor if its owner has met the condition for that. Returns whether to try again.
    async fn try_unlock(&self, _kind: &FactorKind, _now: Timestamp) -> Result<bool, UseCaseError<Self::Refusal>> {
        Ok(false)
    }

    /// Checks that the caller may answer for this holder.
    ///
    /// # Errors
    /// Returns why the caller may not answer.
    fn admit(&self, holder: &Holder, now: Timestamp) -> Result<Self::PriorState, Self::Refusal>;

    /// Returns whether this factor may be used in this context.
    fn is_eligible(&self, _record: &FactorRecord) -> bool {
        true
    }

    /// Returns whether an unconfirmed enrolment has expired.
    fn has_expired(&self, record: &FactorRecord, now: Timestamp) -> bool {
        record.has_expired(now)
    }

    /// Called when an answer was right but the key's signature counter did not increase. Warns the owner.
    async fn on_cloned_key(
        &self,
        _holder: &Holder,
        _kind: &FactorKind,
        _name: &str,
        _now: Timestamp,
    ) -> Result<(), UseCaseError<Self::Refusal>> {
        Ok(())
    }

    /// Called after an answer was accepted if there is something to report to the owner.
    async fn on_notice(
        &self,
        _holder: &Holder,
        verified: &Verified,
        notice: Notice,
        _now: Timestamp,
    ) -> Result<(), InternalError> {
        tracing::info!(target: "postern::auth", factor = %verified.kind, ?notice, "noticed");
        Ok(())
    }

    /// Changes the holder for a correct answer, in the same write that consumes the answer.
    ///
    /// # Errors
    /// An error cancels the write.
    fn accept(
        &self,
        holder: &mut Holder,
        before: Self::PriorState,
        verified: &Verified,
        now: Timestamp,
    ) -> Result<Committed<Self::Output>, UseCaseError<Self::Refusal>>;
}

/// A successfully verified factor.
#[derive(Clone, Debug)]
pub struct Verified {
    /// The factor's id.
    pub id: FactorId,
    /// The factor's name.
    pub name: String,
    /// The kind of factor.
    pub kind: FactorKind,
    /// Whether this answer confirmed the enrolment.
    pub confirmed_now: bool,
}

/// The result and log entry of a successful verification.
pub struct Committed<P> {
    /// The result for the caller.
    pub output: P,
    /// An entry for the log in the holder's slot.
    pub event: Option<LogEntry>,
}
