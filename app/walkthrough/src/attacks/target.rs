//! A visitor's verified method, and the attacks on it.

use std::collections::HashMap;

use postern_core::engine::Result;
use postern_core::factor::{email_code, hotp, security_key, totp};
use postern_core::model::{FactorKind, Refusal, Timestamp};
use postern_identity::sessions::SessionState;
use postern_web::ui::prelude::*;

use super::log::{AttackLog, record_outcome};
use super::outcome::{Attack, AttackOutcome};
use super::{email, oath, passkey};
use crate::progress::last_used_factor;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum AttackState {
    Ready,
    Done(AttackOutcome),
    /// The visitor has to verify the method on its page first.
    NothingToReplay,
    /// The attack needs a fresh answer from the visitor's device or mailbox, which only the demo simulates.
    NeedsDevice,
}

#[derive(Clone)]
pub struct Target {
    pub kind: FactorKind,
    /// The origin of this portal.
    pub origin: String,
    pub used_at: Timestamp,
    /// The code or assertion that was accepted last, if it can be replayed.
    pub used_answer: Option<String>,
    /// The code that an app or a token shows next. Present only in the demo.
    pub next_code: Option<String>,
    is_demo: bool,
    outcomes: HashMap<Attack, AttackOutcome>,
}

impl Target {
    /// Returns `None` for an account, and for a method that is not verified.
    pub async fn load(request: &RequestContext, state: &SessionState, kind: &FactorKind) -> Result<Option<Self>> {
        if state.account().is_some() || last_used_factor(state, kind).is_none() {
            return Ok(None);
        }
        Self::from_log(request, state, kind, &AttackLog::load(request).await?).await
    }

    /// Like [`Self::load`], for a page that has loaded the log already.
    pub async fn from_log(
        request: &RequestContext,
        state: &SessionState,
        kind: &FactorKind,
        log: &AttackLog,
    ) -> Result<Option<Self>> {
        let verified = last_used_factor(state, kind).filter(|_| state.account().is_none());
        let Some((factor, used_at)) = verified else { return Ok(None) };
        let is_demo = request.app.demo;

        let (used_answer, next_code) = if [totp::KIND, hotp::KIND].contains(kind) {
            let (next_code, _) = oath::next_code(factor, state.now)?;
            (oath::last_code(factor)?, is_demo.then_some(next_code))
        } else if *kind == email_code::KIND && email::has_pending_code(request).await? {
            // The old code would cost the new one an attempt.
            (None, None)
        } else {
            (log.last_answer(kind).map(str::to_owned), None)
        };

        let origin = request.app.origin();
        let outcomes = log.outcomes(kind);
        Ok(Some(Self { kind: kind.clone(), origin, used_at, used_answer, next_code, is_demo, outcomes }))
    }

    pub fn is_email(&self) -> bool {
        self.kind == email_code::KIND
    }

    pub fn is_passkey(&self) -> bool {
        self.kind == security_key::KIND
    }

    pub fn state(&self, attack: Attack) -> AttackState {
        match (self.outcomes.get(&attack), attack) {
            (Some(&outcome), _) => AttackState::Done(outcome),
            (None, Attack::Replay) if self.used_answer.is_none() => AttackState::NothingToReplay,
            (None, Attack::Phishing) if !self.is_demo => AttackState::NeedsDevice,
            (None, _) => AttackState::Ready,
        }
    }

    /// Submits the attacker's answer to the method's verifier, and records the verdict. Does nothing unless the attack
    /// is ready.
    pub async fn run(&self, request: &RequestContext, state: &SessionState, attack: Attack) -> Result<()> {
        if self.state(attack) != AttackState::Ready {
            return Ok(());
        }

        let (factor, _) = last_used_factor(state, &self.kind).ok_or(Refusal::NotEnrolled)?;
        let copy = self.used_answer.as_deref().unwrap_or_default();
        let verification = match attack {
            Attack::Replay if self.is_email() => email::submit(&request.context, copy).await,
            Attack::Replay if self.is_passkey() => passkey::submit(request, copy).await,
            Attack::Replay => oath::verify(factor, copy, state.now),
            Attack::Phishing if self.is_email() => email::relay(request).await,
            Attack::Phishing if self.is_passkey() => Box::pin(passkey::relay(request)).await,
            Attack::Phishing => oath::relay(factor, state.now),
        };

        Ok(record_outcome(request, &self.kind, attack, AttackOutcome::of(verification)?).await?)
    }

    /// Returns fixture data. `outcomes` are in the order of [`Attack::ALL`].
    #[cfg(debug_assertions)]
    pub fn sample(kind: FactorKind, is_demo: bool, outcomes: &[AttackOutcome]) -> Self {
        Self {
            kind,
            origin: "http://localhost:3000".to_owned(),
            used_at: postern_web::ui::samples::at(),
            used_answer: Some("287082".to_owned()),
            next_code: None,
            is_demo,
            outcomes: Attack::ALL.into_iter().zip(outcomes.iter().copied()).collect(),
        }
    }
}
