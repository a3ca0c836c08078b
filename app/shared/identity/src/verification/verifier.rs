//! Factor verification for anonymous sessions, signed-in sessions and pending sign-ins.

use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use postern_core::assurance::{self, OwnerAction};
use postern_core::engine::{
    self, CountedAttempt, InternalError, RecordKey, Records, Result, Transaction, UseCaseError, VerificationContext,
    Verified,
};
use postern_core::factor::{Factors, Notice, Submission, described_kind, recovery_codes};
use postern_core::metrics;
use postern_core::model::{
    BrowserName, EventKind, FactorKind, FactorLevel, FactorRecord, NextAttempt, Proof, Refusal, SessionContext,
    Timestamp, User, UserId,
};
use postern_core::port::LoadedRecord;
use postern_core::rules::limits;
use postern_core::rules::throttle::{Policy, ThrottleState};

use super::request::{Passed, VerificationRequest};
use crate::accounts::{
    AccountEditor, AccountPolicy, ActivityLog, AuthEvent, Derived, Privileges, UserEdit, UserRepository, log, tables,
};
use crate::audit::AuditLog;
use crate::backend::Backend;
use crate::email::{AccountChange, EmailQueue, FactorSummary};
use crate::sessions::{NewAccountSession, SessionService};

/// Verifies the factors of a session's user, or of the account to which it signs in.
pub struct Verifier {
    pub(crate) backend: Arc<Backend>,
    pub(crate) repository: UserRepository,
    pub(crate) editor: Arc<AccountEditor>,
    pub(crate) policy: Arc<AccountPolicy>,
    pub(crate) sessions: Arc<SessionService>,
    pub(crate) activity: ActivityLog,
    pub(crate) audit: AuditLog,
    pub(crate) emails: EmailQueue,
    pub(crate) factors: Factors,
}

impl Verifier {
    /// Builds the context that the verification engine needs for this request. Most factors use `verify` instead. Call
    /// this directly if a factor has to do extra work between counting an attempt and verifying it.
    pub fn verification<'a>(&'a self, request: VerificationRequest<'a>) -> UserVerification<'a> {
        UserVerification { verifier: self, request, key: tables::user(request.context.session.user) }
    }

    /// Counts an attempt, then verifies the submission.
    ///
    /// # Errors
    /// Fails if the answer is wrong or replayed, or the factor is throttled or locked.
    pub async fn verify(
        &self,
        request: VerificationRequest<'_>,
        kind: &FactorKind,
        submission: &Submission<'_>,
    ) -> Result<Passed> {
        let now = self.backend.now();
        let outcome = match engine::count_attempt(&self.verification(request), kind, now).await {
            Ok(counted) => self.verify_attempt(request, kind, submission, counted, now).await,
            Err(error) => Err(error),
        };
        self.log_verification(request.context, kind, outcome)
    }

    /// Verifies an attempt that was already counted.
    ///
    /// # Errors
    /// Fails if the answer is wrong or replayed, or the factor is throttled or locked.
    pub async fn verify_attempt(
        &self,
        request: VerificationRequest<'_>,
        kind: &FactorKind,
        submission: &Submission<'_>,
        counted: CountedAttempt,
        now: Timestamp,
    ) -> Result<Passed> {
        let attempt = counted.attempt();
        match engine::verify(&self.verification(request), kind, submission, counted, now).await {
            Ok(Accepted { passed, generation }) => {
                if passed.elevated {
                    request.context.rotation.request();
                }
                if generation > request.context.generation() {
                    request.context.rotation.request_for_generation(generation);
                }
                Ok(passed)
            }
            Err(error) => {
                if let UseCaseError::Refused(Refusal::Wrong { next, .. }) = error
                    && request.context.is_signed_in()
                {
                    metrics::best_effort(
                        "failed attempts notification",
                        self.notify_of_failures(request.context, kind, attempt, next).await,
                    );
                }
                Err(error)
            }
        }
    }

    /// Returns when the user `id` may next try this factor kind. Does not count as an attempt.
    ///
    /// # Errors
    /// Fails if the factor is locked and the user's record is unreadable.
    pub async fn next_attempt(
        &self,
        id: UserId,
        kind: &FactorKind,
        now: Timestamp,
    ) -> Result<NextAttempt, InternalError> {
        let throttle = self.load_throttle_state(id, kind, now).await?;
        Ok(if throttle.count >= limits::FACTOR.blocked_at {
            let user = self.repository.load_or_default(id, now).await?;
            let is_unlocked = other_factor_verified_since_failure(&user, kind, throttle);
            if is_unlocked { NextAttempt::Left(limits::FACTOR.free_attempts) } else { NextAttempt::Never }
        } else if now < throttle.not_before {
            NextAttempt::At(throttle.not_before)
        } else {
            NextAttempt::Left(limits::FACTOR.free_attempts.saturating_sub(throttle.count).max(1))
        })
    }

    /// Returns the state of a user's attempt counter for a kind of factor.
    async fn load_throttle_state(
        &self,
        id: UserId,
        kind: &FactorKind,
        now: Timestamp,
    ) -> Result<ThrottleState, InternalError> {
        let stored = self.backend.records.attempts(tables::attempts(id, kind)).state(now).await?;
        Ok(limits::FACTOR.bounded(stored, now))
    }
}

/// A successful verification that has been committed. The caller uses it to decide whether the session needs a new id.
pub struct Accepted {
    passed: Passed,
    /// The session's generation after the write.
    generation: u32,
}

/// Connects the verification engine to the records of the portal's own visitors and accounts. The users of the MFA API
/// have a separate implementation.
pub struct UserVerification<'a> {
    verifier: &'a Verifier,
    request: VerificationRequest<'a>,
    key: RecordKey<User>,
}

impl<'a> UserVerification<'a> {
    fn edit(&self, mut user: User, before: Derived, now: Timestamp) -> UserEdit<'a> {
        self.verifier.backend.settings.session_timeouts.remember(&mut user, now);
        let session = &self.request.context.session;
        UserEdit::of_session(session, user, before, self.verifier.editor.effects(session.user, now))
    }
}

/// The state of the user and the session before a verification, for comparison afterwards.
pub struct PriorState {
    privileges: Privileges,
    /// The level at which the session was authorised to add a factor, or the reason why it was not.
    may_add: Result<FactorLevel, Refusal>,
    derived: Derived,
}

#[async_trait]
impl VerificationContext for UserVerification<'_> {
    type PriorState = PriorState;
    type Output = Accepted;
    type Refusal = Refusal;

    fn records(&self) -> &Records {
        &self.verifier.backend.records
    }

    fn factors(&self) -> &Factors {
        &self.verifier.factors
    }

    fn user_key(&self) -> &RecordKey<User> {
        &self.key
    }

    fn decrypt_user(&self, stored: &LoadedRecord) -> Result<User, InternalError> {
        self.verifier.repository.decrypt(&self.key, stored.value.clone())
    }

    fn browser(&self) -> Option<BrowserName> {
        self.request.context.browser.known_name()
    }

    fn policy(&self, now: Timestamp) -> Policy {
        policy(self.request.context, now)
    }

    /// Unlocks a locked kind of factor if the user has verified a different factor since the last wrong answer.
    ///
    /// The user's record is loaded *before* the attempt counter, and the commit that resets the counter fails if that
    /// record has changed. Concurrent requests therefore cannot use one verification to unlock twice.
    async fn try_unlock(&self, kind: &FactorKind, now: Timestamp) -> Result<bool> {
        let mut tx = Transaction::new(self.records(), now);
        let Some(user) = tx.get(&self.key).await? else { return Ok(false) };

        let throttle = self.verifier.load_throttle_state(self.request.context.session.user, kind, now).await?;
        if throttle.count < limits::FACTOR.blocked_at {
            return Ok(true);
        }
        if !other_factor_verified_since_failure(&user, kind, throttle) {
            return Ok(false);
        }

        tx.reset_attempts(engine::attempts_key(&self.key, kind));
        let before = Derived::of(&user, now);
        self.verifier.editor.save(&mut tx, self.edit(user, before, now)).await?;
        // A conflict can be ignored. The caller repeats the attempt, which finds the factor still locked unless the
        // other request has unlocked it.
        tx.commit().await?.ignore_conflict();
        Ok(true)
    }

    fn admit(&self, user: &User, now: Timestamp) -> Result<Self::PriorState, Refusal> {
        self.request.check(user, self.verifier.backend.settings.session_timeouts, now)?;
        let context = self.request.context;
        let may_add = self.verifier.policy.authorize(OwnerAction::AddFactor, context, user, now);
        let privileges = Privileges::for_session(user, context.session.handle, now);
        Ok(PriorState { privileges, may_add, derived: Derived::of(user, now) })
    }

    /// Returns whether the answer may be checked against this factor. A factor whose enrolment is unfinished qualifies
    /// only in the session that began the enrolment, and never at sign-in.
    fn is_eligible(&self, record: &FactorRecord) -> bool {
        match self.request.new_session {
            None => record.is_visible_to(self.request.context.session.handle),
            Some(NewAccountSession { restored_address: Some(former), .. }) => assurance::can_restore(record, former),
            Some(_) => record.confirmed_at.is_some(),
        }
    }

    async fn on_cloned_key(&self, user: &User, key: &FactorRecord, _: Timestamp) -> Result<()> {
        let change = AccountChange::KeyCloned(FactorSummary::new(user, key));
        self.verifier.record(user, self.request.context, &key.kind, &change).await
    }

    /// Logs something unusual about a passkey's response. A failure here does not undo the verification.
    async fn on_notice(
        &self,
        Verified { kind, .. }: &Verified,
        notice: Notice,
        now: Timestamp,
    ) -> Result<(), InternalError> {
        let Self { verifier, request: VerificationRequest { context, .. }, .. } = self;
        log(context, kind, AuthEvent::KeyNotice(notice));
        match notice {
            // `accept` has already recorded this event, in the same commit as the verification.
            Notice::BecameSynced => Ok(()),
            Notice::CounterNotIncreased => {
                verifier.activity.append_own(context, EventKind::CountNotRisen, kind, now).await
            }
        }
    }

    async fn accept(
        &self,
        user: User,
        PriorState { privileges: before, may_add, derived }: PriorState,
        verified: &Verified,
        tx: &mut Transaction<'_>,
    ) -> Result<Accepted> {
        let now = tx.now;
        let mut edit = self.edit(user, derived, now);
        if let Some(NewAccountSession { restored_address: Some(former), .. }) = self.request.new_session {
            edit.restore_address(former.record.id, self.request.context)?;
        }

        let UserEdit { user, effects, .. } = &mut edit;
        let Self { verifier, request: VerificationRequest { context, new_session: opens }, .. } = self;
        let Verified { id, kind, confirmed_now, .. } = verified;
        let handle = context.session.handle;

        let event = match opens {
            Some(new_session) if new_session.restored_address.is_some() => EventKind::AddressRestored,
            Some(_) => EventKind::SignedIn,
            None if *confirmed_now => EventKind::Enrolled,
            None => EventKind::Passed,
        };
        let factor = user.factor(*id).ok_or(Refusal::NotEnrolled)?;
        let described = described_kind(user, factor);
        let enrolment = (event == EventKind::Enrolled).then(|| AccountChange::enrolment(user, factor, None, now));

        let level = if *confirmed_now {
            let factor = factor.clone();
            assurance::add_factor(user, factor, may_add?, handle, now)
        } else {
            assurance::factor_level(factor)
        };

        let is_new_browser = match opens {
            Some(new_session) => verifier.sessions.open(user, context, new_session, now)?,
            None => false,
        };

        let proof = assurance::new_proof(user, handle, user.factor(*id).ok_or(Refusal::NotEnrolled)?, level, now)?;
        user.record_proof(handle, Proof { is_passkey_sign_in: self.request.is_by_passkey(), ..proof });
        assurance::record_user_verification(user, *id, handle)?;
        user.save_token_state(*id);

        effects.log(user, context, &described, event)?;
        if let Some(codes) = user.factor(*id).filter(|record| record.kind == recovery_codes::KIND) {
            let remaining = recovery_codes::State::read(&codes.state)?.remaining();
            effects.notify(user, context, &AccountChange::RecoveryCodeUsed(remaining))?;
            // That alert would hide that a new browser has access for weeks.
            if is_new_browser && context.session.stays {
                effects.notify(user, context, &AccountChange::SignedIn)?;
            }
        } else if is_new_browser {
            effects.notify(user, context, &AccountChange::SignedIn)?;
        } else if let Some(change) = enrolment {
            effects.notify(user, context, &change)?;
        }
        if verified.notice == Some(Notice::BecameSynced)
            && let Some(key) = user.factor(*id)
        {
            effects.record(user, context, kind, &AccountChange::KeySynced(FactorSummary::new(user, key)))?;
        }

        let after = Privileges::for_session(user, handle, now);
        let passed =
            Passed { factor: *id, confirmed_now: *confirmed_now, level: after.level, elevated: after.exceed(before) };
        if passed.elevated && opens.is_none() {
            user.advance_generation(handle);
        }
        user.record_next_id(context);
        let generation = user.generation(handle);

        verifier.editor.save(tx, edit).await?;
        Ok(Accepted { passed, generation })
    }
}

/// Returns whether the user has verified a factor of a different kind since the last wrong answer for `kind`. For an
/// account, an email code does not count, because an attacker who is guessing the second factor has already passed the
/// email step.
fn other_factor_verified_since_failure(user: &User, kind: &FactorKind, throttle: ThrottleState) -> bool {
    let last_failure = throttle.not_before - limits::FACTOR.wait_after(throttle.count);
    let is_other_kind = |proof: &Proof| user.factor(proof.factor).is_some_and(|factor| factor.kind != *kind);
    let mut proofs = user.sessions.iter().flat_map(|session| &session.proofs);
    proofs.any(|proof| {
        proof.at > last_failure && is_other_kind(proof) && (user.account.is_none() || proof.level > FactorLevel::Mail)
    })
}

/// Returns the rules for delaying and locking after wrong answers. For a visitor, the attempt counters expire with the
/// session.
fn policy(context: &SessionContext, now: Timestamp) -> Policy {
    if context.is_signed_in() {
        return limits::FACTOR;
    }
    let session_ttl = now.until(context.session.expires_at).max(Duration::from_secs(1));
    Policy { ttl: session_ttl.min(limits::FACTOR.ttl), ..limits::FACTOR }
}
