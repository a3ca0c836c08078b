//! Factor verification for anonymous sessions, signed-in sessions and pending sign-ins.

use std::time::Duration;

use async_trait::async_trait;
use postern_core::assurance::{self, AccountAction};
use postern_core::engine::{
    self, CountedAttempt, InternalError, RecordKey, Records, Result, Transaction, UseCaseError, VerificationContext,
    Verified,
};
use postern_core::factor::{Factor, Factors, Notice, Submission, recovery_codes};
use postern_core::metrics;
use postern_core::model::{
    Code, EmailAddress, EventKind, FactorId, FactorKind, FactorRecord, FactorStrength, NextAttempt, Proof, Refusal,
    Secret, SessionContext, Timestamp, User, UserId,
};
use postern_core::rules::level::Level;
use postern_core::rules::limits;
use postern_core::rules::session_timeouts::SessionTimeouts;
use postern_core::rules::throttle::{Policy, ThrottleState};

use super::activity::{AuthEvent, log, log_result};
use super::delivery::{ChallengeSender, Delivery};
use super::edit::{Derived, UserEdit};
use super::service::Users;
use super::sessions::NewAccountSession;
use super::state::{Privileges, check_session};
use super::tables;
use crate::audit::{Action, Actor, AuditEvent, Subject};
use crate::email::AccountChange;

/// The result of a successful verification.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Passed {
    pub factor: FactorId,
    /// Whether this verification completed a pending enrolment.
    pub confirmed_now: bool,
    pub level: Level,
    /// Whether the session gained privileges, which requires rotating its ID.
    pub elevated: bool,
}

/// A challenge response, such as a one-time code or WebAuthn assertion.
#[derive(Debug)]
pub struct FactorAnswer {
    pub kind: FactorKind,
    pub text: Secret<String>,
}

impl FactorAnswer {
    pub fn new(kind: FactorKind, text: impl Into<String>) -> Self {
        Self { kind, text: Secret::new(text.into()) }
    }
}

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
    async fn verify_answer(&self, users: &Users, request: VerificationRequest<'_>, answer: &str) -> Result<Passed> {
        let code: Code = answer.parse().map_err(|_| Refusal::NotACode)?;
        users.verify(request, &self.kind(), &Submission::Code(&code)).await
    }
}

/// The requesting session and, for a sign-in, the account session to create on success.
#[derive(Clone, Copy)]
pub struct VerificationRequest<'a> {
    /// The current session or, during sign-in, the prospective signed-in session.
    pub context: &'a SessionContext,
    pub new_session: Option<&'a NewAccountSession>,
}

impl<'a> From<&'a SessionContext> for VerificationRequest<'a> {
    fn from(context: &'a SessionContext) -> Self {
        Self { context, new_session: None }
    }
}

impl<'a> VerificationRequest<'a> {
    /// Returns a request that creates an account session on success.
    pub const fn for_sign_in(signed_in_context: &'a SessionContext, opens: &'a NewAccountSession) -> Self {
        Self { context: signed_in_context, new_session: Some(opens) }
    }

    /// Returns whether this is a passkey sign-in, which requires user verification.
    pub(crate) fn is_by_passkey(&self) -> bool {
        self.new_session.is_some_and(|new_session| new_session.by_passkey)
    }

    /// Checks that the session or pending sign-in is still valid for this user.
    fn check(self, user: &User, timeouts: SessionTimeouts, now: Timestamp) -> Result<(), Refusal> {
        match self.new_session {
            None => check_session(self.context, Some(user), timeouts, now),
            Some(new_session) if new_session.is_valid(user) => Ok(()),
            Some(_) => Err(Refusal::NoSignIn),
        }
    }
}

/// A factor offered at sign-in or step-up.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choice {
    pub kind: FactorKind,
    /// The user-assigned name, if the account has exactly one factor of this kind.
    pub name: Option<String>,
    /// The code length, if it is the same for all the user's factors of this kind.
    pub digits: Option<u8>,
    /// Present if the kind has a [`ChallengeSender`].
    pub delivery: Option<Delivery>,
    pub next_attempt: NextAttempt,
}

impl Users {
    /// Builds the verification engine's context. Used directly by factors that do extra work between counting and
    /// verifying an attempt.
    pub fn verification<'a>(&'a self, request: VerificationRequest<'a>) -> UserVerification<'a> {
        UserVerification { users: self, request, key: tables::user(request.context.session.user) }
    }

    /// Counts an attempt, then verifies the submission.
    ///
    /// # Errors
    /// Fails if the answer is wrong or replayed, the factor is throttled or locked, or the store is unavailable.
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

    /// Logs the outcome of a verification and passes it through. A failure for an account is also audited.
    ///
    /// # Errors
    /// Returns the error of `outcome` unchanged.
    pub fn log_verification<T>(&self, context: &SessionContext, kind: &FactorKind, outcome: Result<T>) -> Result<T> {
        if context.is_signed_in() {
            self.audit_failure(context, Some(context.session.user), kind, &outcome);
        }
        log_result(context, kind, AuthEvent::Verified, outcome)
    }

    /// Counts a failed attempt to sign in. Failures are aggregated, because anybody can cause them.
    pub fn audit_failure<T>(
        &self,
        context: &SessionContext,
        account: Option<UserId>,
        kind: &FactorKind,
        outcome: &Result<T>,
    ) {
        use Refusal::{AccountDisabled, BadAssertion, Cloned, Replayed, Suspended, Wrong};
        if let Err(UseCaseError::Refused(
            Wrong { .. } | Replayed { .. } | BadAssertion(_) | Cloned { .. } | AccountDisabled | Suspended,
        )) = outcome
        {
            self.recorders.audit.count_failure(self.failure_event(context, account, kind));
        }
    }

    /// Counts a failure for the account that has `address`, or else for that of a signed-in session. The address is
    /// looked up later, so that a wrong code takes no further round trip and as long for everybody.
    pub fn count_failure(&self, context: &SessionContext, kind: &FactorKind, address: Option<&EmailAddress>) {
        let account = (context.is_signed_in() && address.is_none()).then_some(context.session.user);
        let event = self.failure_event(context, account, kind);
        self.recorders.audit.count_failure(AuditEvent { address: address.cloned(), ..event });
    }

    fn failure_event(&self, context: &SessionContext, account: Option<UserId>, kind: &FactorKind) -> AuditEvent {
        let event = self.recorders.audit.event(Action::SignInFailed, Actor::ANONYMOUS, Some(context.network));
        let subject = account.map(|id| Subject { id, user_name: String::new() });
        AuditEvent { subject, factor: Some(kind.clone()), ..event }
    }

    /// Verifies an attempt that was already counted.
    ///
    /// # Errors
    /// Fails if the answer is wrong or replayed, the factor is throttled or locked, or the store is unavailable.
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
                if let UseCaseError::Refused(Refusal::Wrong { next, .. }) = error {
                    metrics::best_effort(
                        "failed attempts notification",
                        self.notify_of_failures(request.context, kind, attempt, next).await,
                    );
                }
                Err(error)
            }
        }
    }

    /// Alerts the owner when backoff begins and on lockout, since the attacker has already passed email verification.
    async fn notify_of_failures(
        &self,
        context: &SessionContext,
        kind: &FactorKind,
        attempt: u32,
        next: NextAttempt,
    ) -> Result<(), InternalError> {
        let (change, event): (fn(String) -> AccountChange, _) = match next {
            NextAttempt::At(_) if attempt == limits::FACTOR.free_attempts => {
                (AccountChange::FactorThrottled, AuthEvent::Throttled)
            }
            NextAttempt::Never => (AccountChange::FactorLocked, AuthEvent::Locked),
            _ => return Ok(()),
        };
        let user = self.repository.load_or_default(context.session.user, self.backend.now()).await?;
        if user.account.is_none() {
            return Ok(());
        }
        // Attempts are counted by kind, and an account may have several security keys.
        let factors = user.factors.iter().filter(|factor| factor.kind == *kind);
        let name = factors.map(|factor| factor.name.as_str()).collect::<Vec<_>>().join(", ");
        log(context, kind, event);
        self.record(&user, context, kind, &change(name)).await
    }

    /// Returns when the current user may next try this factor kind. Does not count as an attempt.
    ///
    /// # Errors
    /// Fails if the store is unavailable or a record is unreadable.
    pub async fn next_attempt(&self, context: &SessionContext, kind: &FactorKind) -> Result<NextAttempt> {
        Ok(self.next_attempt_for_user(context.session.user, kind, self.backend.now()).await?)
    }

    /// Returns when the user `id` may next try this factor kind. Does not count as an attempt.
    ///
    /// # Errors
    /// Fails if the store is unavailable, or the factor is locked and the user's record is unreadable.
    pub async fn next_attempt_for_user(
        &self,
        id: UserId,
        kind: &FactorKind,
        now: Timestamp,
    ) -> Result<NextAttempt, InternalError> {
        let throttle =
            limits::FACTOR.bounded(self.backend.store.throttle_state(&tables::attempts(id, kind), now).await?, now);
        Ok(if throttle.failures >= limits::FACTOR.blocked_at {
            let user = self.repository.load_or_default(id, now).await?;
            let is_unlocked = other_factor_verified_since_failure(&user, kind, throttle);
            if is_unlocked { NextAttempt::Left(limits::FACTOR.free_attempts) } else { NextAttempt::Never }
        } else if now < throttle.not_before {
            NextAttempt::At(throttle.not_before)
        } else {
            NextAttempt::Left(limits::FACTOR.free_attempts.saturating_sub(throttle.failures).max(1))
        })
    }
}

/// What the write of a successful verification leaves to do.
pub struct Accepted {
    passed: Passed,
    /// The session's generation after the write.
    generation: u32,
}

/// Verification context for portal users, as opposed to API clients' users.
pub struct UserVerification<'a> {
    users: &'a Users,
    request: VerificationRequest<'a>,
    key: RecordKey<User>,
}

impl<'a> UserVerification<'a> {
    fn edit(&self, user: User, before: Derived, now: Timestamp) -> UserEdit<'a> {
        let session = &self.request.context.session;
        let effects = self.users.effects(session.user, now);
        UserEdit {
            id: session.user,
            user,
            effects,
            session: Some((session.handle, session.expires_at)),
            before: Box::new(before),
            restored_since: None,
        }
    }
}

/// What was true before a verification.
pub struct PriorState {
    privileges: Privileges,
    /// The strength with which the session could authorise a new factor.
    may_add: Result<FactorStrength, Refusal>,
    derived: Derived,
}

#[async_trait]
impl VerificationContext for UserVerification<'_> {
    type PriorState = PriorState;
    type Output = Accepted;
    type Refusal = Refusal;

    fn records(&self) -> &Records {
        &self.users.backend.records
    }

    fn factors(&self) -> &Factors {
        &self.users.factors
    }

    fn user_key(&self) -> &RecordKey<User> {
        &self.key
    }

    fn policy(&self, now: Timestamp) -> Policy {
        policy(self.request.context, now)
    }

    /// Lifts a lockout if another factor has been verified since. The reset is a compare-and-set on the record loaded
    /// *before* the counter, so concurrent requests cannot unlock twice with one verification.
    async fn try_unlock(&self, kind: &FactorKind, now: Timestamp) -> Result<bool> {
        let mut tx = Transaction::new(self.records(), now);
        let Some(user) = tx.get(&self.key).await? else { return Ok(false) };
        let attempts_key = engine::attempts_key(&self.key, kind);
        let throttle = limits::FACTOR.bounded(self.records().store.throttle_state(&attempts_key, now).await?, now);
        if throttle.failures < limits::FACTOR.blocked_at {
            return Ok(true);
        }
        if !other_factor_verified_since_failure(&user, kind, throttle) {
            return Ok(false);
        }
        tx.reset_attempts(attempts_key);
        let before = Derived::of(&user, now);
        self.users.save(&mut tx, self.edit(user, before, now)).await?;
        // After a conflict, the repeated attempt meets the lockout again, unless the other request has lifted it.
        tx.commit().await?.ignore_conflict();
        Ok(true)
    }

    fn admit(&self, user: &User, now: Timestamp) -> Result<Self::PriorState, Refusal> {
        self.request.check(user, self.users.backend.settings.session_timeouts, now)?;
        let context = self.request.context;
        let may_add = self.users.authorize(AccountAction::AddFactor, context, user, now);
        let privileges = Privileges::for_session(user, context.session.handle, now);
        Ok(PriorState { privileges, may_add, derived: Derived::of(user, now) })
    }

    /// Pending enrolments are eligible only in the session that started them, never at sign-in.
    fn is_eligible(&self, record: &FactorRecord) -> bool {
        match self.request.new_session {
            None => record.is_visible_to(self.request.context.session.handle),
            Some(NewAccountSession { restored_address: Some(former), .. }) => assurance::can_restore(record, former),
            Some(_) => record.confirmed_at.is_some(),
        }
    }

    async fn on_cloned_key(&self, user: &User, kind: &FactorKind, name: &str, _: Timestamp) -> Result<()> {
        Ok(self.users.record(user, self.request.context, kind, &AccountChange::KeyCloned(name.to_owned())).await?)
    }

    /// Logs a security key anomaly. A failure here does not undo the verification.
    async fn on_notice(
        &self,
        Verified { kind, .. }: &Verified,
        notice: Notice,
        now: Timestamp,
    ) -> Result<(), InternalError> {
        let Self { users, request: VerificationRequest { context, .. }, .. } = self;
        log(context, kind, AuthEvent::KeyNotice(notice));
        match notice {
            // Recorded with the verification.
            Notice::BecameSynced => Ok(()),
            Notice::CounterNotIncreased => {
                let event = users.recorders.activity.event(context, EventKind::CountNotRisen, kind, now)?;
                Ok(users.backend.store.append(event, now).await?)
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
        let Self { users, request: VerificationRequest { context, new_session: opens }, .. } = self;
        let Verified { id, name, kind, confirmed_now, .. } = verified;
        let handle = context.session.handle;

        let event = match opens {
            Some(new_session) if new_session.restored_address.is_some() => EventKind::AddressRestored,
            Some(_) => EventKind::SignedIn,
            None if *confirmed_now => EventKind::Enrolled,
            None => EventKind::Passed,
        };
        let factor = user.factor(*id).ok_or(Refusal::NotEnrolled)?;
        let strength = if *confirmed_now {
            let factor = factor.clone();
            assurance::add_factor(user, factor, may_add?, handle, now)
        } else {
            assurance::strength(factor)
        };

        if let Some(new_session) = opens {
            users.open_session(user, context, new_session, effects)?;
        }
        if *kind == recovery_codes::KIND
            && let Some(account) = &mut user.account
        {
            // Recovery code use suggests a lost device or stolen codes.
            account.trusted_browsers.clear();
        }

        let proof = Proof { is_passkey_sign_in: self.request.is_by_passkey(), ..Proof::new(*id, strength, now) };
        user.record_proof(handle, proof);
        assurance::record_user_verification(user, *id, handle)?;
        user.save_token_state(*id);

        effects.log(user, context, kind, event)?;
        if let Some(codes) = user.factor(*id).filter(|record| record.kind == recovery_codes::KIND) {
            let remaining = recovery_codes::State::read(&codes.state)?.remaining();
            effects.drop_new_browser_notification();
            effects.notify(user, context, &AccountChange::RecoveryCodeUsed(remaining))?;
        } else if event == EventKind::Enrolled {
            effects.notify(user, context, &AccountChange::enrolment(user, name.clone(), None))?;
        }
        if verified.notice == Some(Notice::BecameSynced) {
            effects.record(user, context, kind, &AccountChange::KeySynced(name.clone()))?;
        }

        let after = Privileges::for_session(user, handle, now);
        let passed =
            Passed { factor: *id, confirmed_now: *confirmed_now, level: after.level, elevated: after.exceed(before) };
        if passed.elevated && opens.is_none() {
            user.advance_generation(handle);
        }
        let generation = user.generation(handle);

        users.save(tx, edit).await?;
        Ok(Accepted { passed, generation })
    }
}

/// Returns whether another factor kind was verified after the last failure. For accounts, email codes do not count,
/// because an attacker guessing the second factor has already passed that step.
fn other_factor_verified_since_failure(user: &User, kind: &FactorKind, throttle: ThrottleState) -> bool {
    let last_failure = throttle.not_before - limits::FACTOR.wait_after(throttle.failures);
    let is_other_kind = |proof: &Proof| user.factor(proof.factor).is_some_and(|factor| factor.kind != *kind);
    let mut proofs = user.sessions.iter().flat_map(|session| &session.proofs);
    proofs.any(|proof| {
        proof.at > last_failure
            && is_other_kind(proof)
            && (user.account.is_none() || proof.strength > FactorStrength::Mail)
    })
}

/// Returns the throttling policy. Anonymous users' attempt counters expire with the session.
fn policy(context: &SessionContext, now: Timestamp) -> Policy {
    if context.is_signed_in() {
        return limits::FACTOR;
    }
    let session_ttl = now.until(context.session.expires_at).max(Duration::from_secs(1));
    Policy { ttl: session_ttl.min(limits::FACTOR.ttl), ..limits::FACTOR }
}
