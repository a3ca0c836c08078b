//! The target of the simulated attacks: a sign-in method that the visitor has verified.

use std::sync::Arc;

use postern_core::engine::Result;
use postern_core::factor::{email_code, passkey};
use postern_identity::Backend;
use postern_sign_in::factors::email::EmailCodes;
use postern_sign_in::factors::passkey::PasskeyService;
use postern_web::ui::prelude::*;

use super::log::{self, Answer, AttackLog, FactorLog};
use super::outcome::{Attack, AttackOutcome};
use super::phishing::StandIn;
use super::{codes, replay};
use crate::progress::last_used_factor;

/// The services that the attacks use.
#[derive(Clone)]
pub struct AttackServices {
    backend: Arc<Backend>,
    keys: PasskeyService,
    pub email_codes: EmailCodes,
}

impl AttackServices {
    pub fn new(identity: &IdentityServices) -> Self {
        Self {
            backend: identity.backend.clone(),
            keys: PasskeyService::new(identity),
            email_codes: EmailCodes::new(identity),
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum AttackState {
    Ready,
    Done(AttackOutcome),
    /// No code or assertion is stored to replay. The visitor must first verify the method on its walkthrough page.
    NothingToReplay,
}

#[derive(Clone)]
pub struct Target {
    pub kind: FactorKind,
    /// The portal's real origin, as opposed to the phishing site's.
    pub origin: String,
    pub is_demo_key: bool,
    pub stand_in: StandIn,
    log: FactorLog,
}

impl Target {
    /// Loads the attack target for factor `kind`. Returns `None` if the user is signed in or has not verified the
    /// method.
    pub async fn load(
        attacks: &AttackServices,
        visitor: &Visitor,
        state: &SessionState,
        kind: &FactorKind,
    ) -> Result<Option<Self>> {
        if state.account().is_some() || last_used_factor(state, kind).is_none() {
            return Ok(None);
        }
        Ok(Self::from_log(attacks, visitor, state, kind, &AttackLog::load(visitor).await?))
    }

    /// Builds the attack target like [`Self::load`], but from an [`AttackLog`] that is already loaded.
    pub fn from_log(
        attacks: &AttackServices,
        visitor: &Visitor,
        state: &SessionState,
        kind: &FactorKind,
        log: &AttackLog,
    ) -> Option<Self> {
        let (factor, used_at) = last_used_factor(state, kind).filter(|_| state.account().is_none())?;

        // The phishing attack uses a simulated victim (`StandIn`), who has their own secret. Derive that secret from
        // the factor ID, so that the victim's code stays the same across requests.
        let secret = attacks.backend.lookup.hash("stand-in victim", &[factor.id.as_bytes()]);
        let stand_in = StandIn { secret, at: used_at };

        let origin = if *kind == passkey::KIND { attacks.keys.relying_party().origin } else { visitor.site.origin() };
        let is_demo_key = passkey::is_demo_key(factor);
        Some(Self { kind: kind.clone(), origin, is_demo_key, stand_in, log: log.of(factor) })
    }

    /// Returns the last code or passkey assertion that the server accepted from the visitor, if it is stored.
    pub fn used_answer(&self) -> Option<&str> {
        Some(self.log.latest.as_ref()?.text.expose())
    }

    /// Returns what the replay attack has sent.
    pub const fn replayed(&self) -> Option<&Answer> {
        self.log.replayed.as_ref()
    }

    pub fn is_email(&self) -> bool {
        self.kind == email_code::KIND
    }

    pub fn is_passkey(&self) -> bool {
        self.kind == passkey::KIND
    }

    pub fn state(&self, attack: Attack) -> AttackState {
        match (self.log.outcomes.get(&attack), attack) {
            (Some(&outcome), _) => AttackState::Done(outcome),
            (None, Attack::Replay) if self.log.latest.is_none() => AttackState::NothingToReplay,
            (None, _) => AttackState::Ready,
        }
    }

    /// Runs a simulated attack and stores the outcome. Does nothing if the attack has already run, or if a replay
    /// attack has no stored code or assertion to send.
    pub async fn run(
        &self,
        email_codes: &EmailCodes,
        visitor: &Visitor,
        state: &SessionState,
        attack: Attack,
    ) -> Result<()> {
        if self.state(attack) != AttackState::Ready {
            return Ok(());
        }

        let (factor, _) = last_used_factor(state, &self.kind).ok_or(Refusal::NotEnrolled)?;
        let replayed = self.log.latest.as_ref().filter(|_| attack == Attack::Replay);
        let outcome = match replayed.map(|answer| (answer.text.expose(), answer.accepted_at)) {
            Some((copy, at)) if self.is_email() => replay::email(email_codes, visitor, factor, copy, at).await?,
            Some((copy, _)) if self.is_passkey() => replay::passkey(visitor, factor, copy).await?,
            Some((copy, at)) => codes::verify_oath(&self.kind, &factor.state, copy, at)?,
            None if self.is_email() => self.stand_in.relay_email(email_codes)?,
            None if self.is_passkey() => self.stand_in.relay_passkey(&self.origin)?,
            None => self.stand_in.relay_oath(&self.kind)?,
        };

        let record = |log: &mut FactorLog| {
            log.outcomes.insert(attack, outcome);
            log.replayed = replayed.cloned().or(log.replayed.take());
        };
        Ok(log::update(visitor, factor, record).await?)
    }
}
