//! The traits that each kind of factor implements to verify an answer and, for kinds such as email or SMS, to send a
//! code.
//!
//! The implementations are constructed before the store is opened, so they receive the [`IdentityServices`] as an
//! argument of each call.

use async_trait::async_trait;
use postern_core::engine::Result;
use postern_core::factor::{Factor, Submission, hotp};
use postern_core::model::{
    Code, FactorKind, FactorRecord, FactorState, NextAttempt, Refusal, Secret, SessionContext, Timestamp, UserId,
};

use crate::services::IdentityServices;
use crate::verification::{Passed, VerificationRequest};

/// A factor kind that can parse and verify challenge responses.
#[async_trait]
pub trait FactorMethod: Factor {
    /// Returns the code sender for out-of-band factors such as email.
    fn sender(&self) -> Option<&dyn ChallengeSender> {
        None
    }

    /// Parses and verifies a challenge response. Malformed input does not count as an attempt.
    ///
    /// # Errors
    /// Fails if the response is malformed, wrong or replayed, or the factor is throttled or locked.
    async fn verify_answer(
        &self,
        identity: &IdentityServices,
        request: VerificationRequest<'_>,
        answer: &str,
    ) -> Result<Passed> {
        let code = Code::from_pasted(answer)?;
        identity.verifier.verify(request, &self.kind(), &Submission::Code(&code)).await
    }
}

/// A challenge response, such as a one-time code or WebAuthn assertion.
#[derive(Debug)]
pub struct FactorAnswer {
    /// Selects the method that parses `text`.
    pub kind: FactorKind,
    /// The answer as it was submitted.
    pub text: Secret<String>,
}

impl FactorAnswer {
    /// Wraps a submitted text as a secret, without validating it.
    pub fn new(kind: FactorKind, text: impl Into<String>) -> Self {
        Self { kind, text: Secret::new(text.into()) }
    }
}

/// A factor offered at sign-in or step-up.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choice {
    /// The kind of factor. One choice covers all of the user's factors of this kind.
    pub kind: FactorKind,
    /// Whether every factor of this kind is a hardware token, which can be time-based too.
    pub is_token: bool,
    /// The user-assigned name, if the account has exactly one factor of this kind.
    pub name: Option<String>,
    /// The code length, if it is the same for all the user's factors of this kind.
    pub digits: Option<u8>,
    /// Whether a code was sent, and where to. This is `None` unless the kind has a [`ChallengeSender`].
    pub delivery: Option<Delivery>,
    /// Whether wrong answers delay or prevent the next attempt.
    pub next_attempt: NextAttempt,
}

impl Choice {
    /// Returns the kind whose name and icon describe this choice.
    pub fn described_kind(&self) -> FactorKind {
        if self.is_token { hotp::KIND } else { self.kind.clone() }
    }
}

/// Delivers one-time codes for sign-in and step-up.
#[async_trait]
pub trait ChallengeSender: Send + Sync {
    /// Sends a new code, which replaces the previous one.
    ///
    /// # Errors
    /// Rejects requests over a rate limit, which the implementation must enforce.
    async fn send(&self, identity: &IdentityServices, to: Recipient<'_>) -> Result<()>;

    /// Returns the destination and delivery status of the current code.
    async fn status(&self, identity: &IdentityServices, to: Recipient<'_>) -> Result<Delivery>;
}

/// The enrolled factor to send a code to, and the requesting session.
#[derive(Clone, Copy)]
pub struct Recipient<'a> {
    /// The requesting session, which is still anonymous during sign-in.
    pub context: &'a SessionContext,
    /// The factor, whose state has the destination.
    pub factor: &'a FactorRecord,
    /// The account that has the factor.
    pub account: UserId,
}

impl Recipient<'_> {
    /// Updates the factor's state with a compare-and-set. A sender can store its code there, and the verification
    /// engine then checks, throttles and consumes that code like any other.
    ///
    /// # Errors
    /// Returns the error from `update`, or [`Refusal::NotEnrolled`] if the factor was removed or suspended.
    pub async fn update_state(
        self,
        identity: &IdentityServices,
        update: impl Fn(&FactorState, Timestamp) -> Result<FactorState> + Sync,
    ) -> Result<()> {
        let updated = identity.editor.update_account(self.account, |user, effects| {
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
    /// No code is currently waiting to be entered.
    NotSent {
        /// Where a code would be sent.
        to: String,
    },
    /// A code was sent, and has not been accepted yet.
    Sent(SentCode<String>),
}

/// A code that was sent and not accepted yet. It may have expired.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SentCode<To> {
    /// Where the code was sent.
    pub to: To,
    /// The length of the code.
    pub digits: u8,
    /// When the code stops being accepted.
    pub expires_at: Timestamp,
    /// The earliest time at which another code can be requested.
    pub resend_at: Timestamp,
    /// Whether wrong answers delay or prevent the next attempt.
    pub next_attempt: NextAttempt,
}
