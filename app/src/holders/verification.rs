//! Verification of factors: for visitors, for sessions of accounts, and for sign-ins that open such a session.

use std::time::Duration;

use async_trait::async_trait;

use super::activity::{AuthEvent, log, log_result};
use super::delivery::{ChallengeSender, Delivery};
use super::keys;
use super::notifier::Notifications;
use super::service::Holders;
use super::sessions::NewAccountSession;
use super::state::{Privileges, check_session};
use super::transaction::restore_address;
use crate::email::AccountChange;
use postern_core::assurance::{self, AccountAction};
use postern_core::engine::{
    self, Committed, CountedAttempt, InternalError, Records, Result, UseCaseError, VerificationContext, Verified,
};
use postern_core::factor::{Factor, Factors, Notice, Submission, recovery_codes};
use postern_core::metrics;
use postern_core::model::{
    Code, EventKind, FactorId, FactorKind, FactorRecord, Grade, Holder, HolderId, NextAttempt, Proof, Refusal, Secret,
    Timestamp, Visit,
};
use postern_core::port::{Expect, Key, SideEffects};
use postern_core::rules::level::Level;
use postern_core::rules::limits;
use postern_core::rules::throttle::{Policy, ThrottleState};

/// The result of a successful verification.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Passed {
    pub factor: FactorId,
    /// Whether this answer confirmed an enrolment.
    pub confirmed_now: bool,
    pub level: Level,
    /// Whether the level or the grade of the fresh proofs rose. If so, the session needs a new id.
    pub elevated: bool,
}

/// An answer to a challenge, typed by a person or filled in by a script.
#[derive(Debug)]
pub struct FactorAnswer {
    pub kind: FactorKind,
    pub(crate) text: Secret<String>,
}

impl FactorAnswer {
    pub fn new(kind: FactorKind, text: impl Into<String>) -> Self {
        Self { kind, text: Secret::new(text.into()) }
    }
}

/// A kind of factor that can parse and verify submitted answers.
#[async_trait]
pub trait FactorMethod: Factor {
    /// Returns the hook that sends a code, if the user needs one before they can answer.
    fn sender(&self) -> Option<&dyn ChallengeSender> {
        None
    }

    /// Parses an answer and verifies it. Refuses a malformed answer before an attempt is counted.
    ///
    /// # Errors
    /// Refuses a malformed, wrong or replayed answer, and a throttled or locked factor.
    async fn verify_answer(&self, holders: &Holders, request: VerificationRequest<'_>, answer: &str) -> Result<Passed> {
        let code: Code = answer.parse().map_err(|_| Refusal::NotACode)?;
        holders.verify(request, &self.kind(), &Submission::Code(&code)).await
    }
}

/// The visit that submits an answer and, for a sign-in, the account session to create on success.
#[derive(Clone, Copy)]
pub struct VerificationRequest<'a> {
    /// The current visit or, if a session is to be opened, the visit as it will be.
    pub(crate) visit: &'a Visit,
    pub(crate) new_session: Option<&'a NewAccountSession>,
}

impl<'a> From<&'a Visit> for VerificationRequest<'a> {
    fn from(visit: &'a Visit) -> Self {
        Self { visit, new_session: None }
    }
}

impl<'a> VerificationRequest<'a> {
    /// Returns a request that creates an account session on success.
    pub(crate) const fn for_sign_in(signed_in_visit: &'a Visit, opens: &'a NewAccountSession) -> Self {
        Self { visit: signed_in_visit, new_session: Some(opens) }
    }

    /// Returns whether this is a passkey sign-in, which requires user verification.
    pub(crate) fn is_by_passkey(&self) -> bool {
        self.new_session.is_some_and(|new_session| new_session.by_passkey)
    }

    /// Checks that the session or pending sign-in is still valid for this holder.
    fn check(self, holder: &Holder, now: Timestamp) -> Result<(), Refusal> {
        match self.new_session {
            None => check_session(self.visit, Some(holder), now),
            Some(new_session) if new_session.is_valid(holder) => Ok(()),
            Some(_) => Err(Refusal::NoSignIn),
        }
    }
}

/// A factor offered at sign-in or step-up.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choice {
    pub kind: FactorKind,
    /// The name that its owner gave it, if it is the only one of its kind.
    pub name: Option<String>,
    /// The code length, if all factors of this kind have the same one.
    pub digits: Option<u8>,
    /// Present if the kind has a [`ChallengeSender`].
    pub delivery: Option<Delivery>,
    pub next_attempt: NextAttempt,
}

impl Holders {
    /// Returns the context in which the verification engine handles a request. Kinds of factor that do something
    /// between counting an attempt and verifying it pass the context to the engine themselves.
    pub(crate) fn verification<'a>(&'a self, request: VerificationRequest<'a>) -> HolderVerification<'a> {
        HolderVerification { holders: self, request, key: keys::holder(request.visit.session.holder) }
    }

    /// Counts an attempt, then verifies the submission.
    pub(crate) async fn verify(
        &self,
        request: VerificationRequest<'_>,
        kind: &FactorKind,
        submission: &Submission<'_>,
    ) -> Result<Passed> {
        let now = self.backend.now();
        let outcome = match engine::count_attempt(&self.verification(request), kind, now).await {
            Ok(counted) => self.verify_counted(request, kind, submission, counted, now).await,
            Err(error) => Err(error),
        };
        log_result(request.visit, kind, AuthEvent::Verified, outcome)
    }

    /// Verifies an answer whose attempt was counted. Then notifies the owner if necessary.
    pub(crate) async fn verify_counted(
        &self,
        request: VerificationRequest<'_>,
        kind: &FactorKind,
        submission: &Submission<'_>,
        counted: CountedAttempt,
        now: Timestamp,
    ) -> Result<Passed> {
        let attempt = counted.attempt();
        match engine::verify(&self.verification(request), kind, submission, counted, now).await {
            Ok((passed, notifications)) => {
                request.visit.elevation.record(passed.elevated);
                self.notifier.send(notifications, now).await;
                if passed.confirmed_now {
                    self.index.protect_addresses(request.visit).await;
                }
                Ok(passed)
            }
            Err(error) => {
                if let UseCaseError::Refused(Refusal::Wrong { next, .. }) = error {
                    metrics::best_effort(
                        "failed attempts notification",
                        self.notify_of_failures(request.visit, kind, attempt, next).await,
                    );
                }
                Err(error)
            }
        }
    }

    /// Notifies the owner when failed attempts start to be throttled, and when they lock the factor. Whoever made them
    /// had already verified the email code.
    async fn notify_of_failures(
        &self,
        visit: &Visit,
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
        let holder = self.repository.load_or_default(visit.session.holder, self.backend.now()).await?;
        if holder.account.is_none() {
            return Ok(());
        }
        // Attempts are counted by kind, and an account may have several security keys.
        let factors = holder.factors.iter().filter(|factor| factor.kind == *kind);
        let name = factors.map(|factor| factor.name.as_str()).collect::<Vec<_>>().join(", ");
        log(visit, kind, event);
        self.record(&holder, visit, kind, &change(name)).await
    }

    /// Returns when the next attempt at a factor of the session's holder is allowed, without counting one.
    ///
    /// # Errors
    /// Fails if the store is unavailable or a record is unreadable.
    pub async fn next_attempt(&self, visit: &Visit, kind: &FactorKind) -> Result<NextAttempt> {
        Ok(self.next_try(visit.session.holder, kind, self.backend.now()).await?)
    }

    /// Returns when the next attempt at a holder's factor is allowed, without counting one.
    pub(crate) async fn next_try(
        &self,
        id: HolderId,
        kind: &FactorKind,
        now: Timestamp,
    ) -> Result<NextAttempt, InternalError> {
        let throttle =
            limits::FACTOR.bounded(self.backend.store.throttle_state(&keys::attempts(id, kind), now).await?, now);
        Ok(if throttle.failures >= limits::FACTOR.blocked_at {
            let holder = self.repository.load_or_default(id, now).await?;
            let is_unlocked = other_factor_verified_since_failure(&holder, kind, throttle);
            if is_unlocked { NextAttempt::Left(limits::FACTOR.free_attempts) } else { NextAttempt::Never }
        } else if now < throttle.not_before {
            NextAttempt::At(throttle.not_before)
        } else {
            NextAttempt::Left(limits::FACTOR.free_attempts.saturating_sub(throttle.failures).max(1))
        })
    }
}

/// The verification context of the portal's own requests.
pub(crate) struct HolderVerification<'a> {
    holders: &'a Holders,
    request: VerificationRequest<'a>,
    key: Key,
}

#[async_trait]
impl VerificationContext for HolderVerification<'_> {
    /// The session's privileges before verification, and the grade with which it could authorise a new factor.
    type PriorState = (Privileges, Result<Grade, Refusal>);
    /// Includes the notifications for the owner.
    type Output = (Passed, Notifications);
    type Refusal = Refusal;

    fn records(&self) -> &Records {
        &self.holders.backend.records
    }

    fn factors(&self) -> &Factors {
        &self.holders.factors
    }

    fn holder_key(&self) -> &Key {
        &self.key
    }

    fn policy(&self, now: Timestamp) -> Policy {
        policy(self.request.visit, now)
    }

    fn expires_at(&self, holder: &Holder, now: Timestamp) -> Option<Timestamp> {
        self.holders.expiry(self.request.visit, holder, now)
    }

    /// Unlocks a factor if its owner has verified another one since it was locked. The write that resets the count is
    /// conditional on the record whose proofs were read *before* the count. So one proof unlocks the factor once, even
    /// if several requests find it locked at the same time.
    async fn try_unlock(&self, kind: &FactorKind, now: Timestamp) -> Result<bool> {
        let Some((holder, revision)) = self.records().load::<Holder>(&self.key, now).await? else {
            return Ok(false);
        };
        let attempts_key = engine::attempts_key(&self.key, kind);
        let throttle = limits::FACTOR.bounded(self.records().store.throttle_state(&attempts_key, now).await?, now);
        if throttle.failures < limits::FACTOR.blocked_at {
            return Ok(true);
        }
        if !other_factor_verified_since_failure(&holder, kind, throttle) {
            return Ok(false);
        }
        let effects = SideEffects { reset: Some(attempts_key), ..SideEffects::default() };
        engine::write_holder(self, &holder, Expect::Revision(revision), effects, now).await?;
        Ok(true)
    }

    fn admit(&self, holder: &Holder, now: Timestamp) -> Result<Self::PriorState, Refusal> {
        self.request.check(holder, now)?;
        let visit = self.request.visit;
        let may_add = self.holders.authorize(AccountAction::AddFactor, visit, holder, now);
        Ok((Privileges::for_session(holder, visit.session.handle, now), may_add))
    }

    /// A sign-in cannot confirm an enrolment; only the session that began it can.
    fn is_eligible(&self, record: &FactorRecord) -> bool {
        match self.request.new_session {
            None => record.is_visible_to(self.request.visit.session.handle),
            Some(NewAccountSession { restored_address: Some(former), .. }) => assurance::can_restore(record, former),
            Some(_) => record.confirmed_at.is_some(),
        }
    }

    async fn on_cloned_key(&self, holder: &Holder, kind: &FactorKind, name: &str, _: Timestamp) -> Result<()> {
        Ok(self.holders.record(holder, self.request.visit, kind, &AccountChange::KeyCloned(name.to_owned())).await?)
    }

    /// Records the notice in the activity log, and notifies the owner if the key may be synced from now on. The answer
    /// stays accepted if this fails.
    async fn on_notice(
        &self,
        holder: &Holder,
        verified: &Verified,
        notice: Notice,
        now: Timestamp,
    ) -> Result<(), InternalError> {
        let Self { holders, request: VerificationRequest { visit, .. }, .. } = self;
        let Verified { kind, name, .. } = verified;
        log(visit, kind, AuthEvent::KeyNotice(notice));
        match notice {
            Notice::BecameSynced => holders.record(holder, visit, kind, &AccountChange::KeySynced(name.clone())).await,
            Notice::CounterNotIncreased => {
                let event = holders.activity.event(visit, EventKind::CountNotRisen, kind, now)?;
                Ok(holders.backend.store.append(event, now).await?)
            }
        }
    }

    fn accept(
        &self,
        holder: &mut Holder,
        (before, may_add): Self::PriorState,
        verified: &Verified,
        now: Timestamp,
    ) -> Result<Committed<(Passed, Notifications)>> {
        let Self { holders, request: VerificationRequest { visit, new_session: opens }, .. } = self;
        let Verified { id, name, kind, confirmed_now, .. } = verified;
        let handle = visit.session.handle;
        let event = match opens {
            Some(new_session) if new_session.restored_address.is_some() => EventKind::AddressRestored,
            Some(_) => EventKind::SignedIn,
            None if *confirmed_now => EventKind::Enrolled,
            None => EventKind::Passed,
        };
        let factor = holder.factor(*id).ok_or(Refusal::NotEnrolled)?;
        let grade = if *confirmed_now {
            let factor = factor.clone();
            assurance::add_factor(holder, factor, may_add?, handle, now)
        } else {
            assurance::grade(factor)
        };
        let mut tx = holders.transaction(now);
        tx.log(visit, kind, event)?;
        if let Some(new_session) = opens {
            if let Some(former) = &new_session.restored_address {
                restore_address(holder, former.record.id, visit, &mut tx)?;
            }
            holders.open_session(holder, visit, new_session, &mut tx)?;
        }
        if *kind == recovery_codes::KIND
            && let Some(account) = &mut holder.account
        {
            // Whoever needs a recovery code may have lost a device, or somebody else has the codes.
            account.trusted_browsers.clear();
        }
        let proof = Proof { is_passkey_sign_in: self.request.is_by_passkey(), ..Proof::new(*id, grade, now) };
        holder.record_proof(handle, proof);
        assurance::record_user_verification(holder, *id, handle)?;
        if let Some(codes) = holder.factor(*id).filter(|record| record.kind == recovery_codes::KIND) {
            let remaining = recovery_codes::State::read(&codes.state)?.remaining();
            tx.notify(holder, visit, &AccountChange::RecoveryCodeUsed(remaining))?;
        } else if event == EventKind::Enrolled {
            tx.notify(holder, visit, &AccountChange::FactorAdded(name.clone()))?;
        }
        let after = Privileges::for_session(holder, handle, now);
        let passed =
            Passed { factor: *id, confirmed_now: *confirmed_now, level: after.level, elevated: after.exceed(before) };
        Ok(Committed { output: (passed, tx.notifications), event: tx.effects.event })
    }
}

/// Returns whether the holder has verified a factor of another kind since the last wrong answer to this one. An
/// account's email code does not count, because whoever guesses has verified it already.
fn other_factor_verified_since_failure(holder: &Holder, kind: &FactorKind, throttle: ThrottleState) -> bool {
    let last_failure = throttle.not_before - limits::FACTOR.wait_after(throttle.failures);
    let is_other_kind = |proof: &Proof| holder.factor(proof.factor).is_some_and(|factor| factor.kind != *kind);
    let mut proofs = holder.sessions.iter().flat_map(|session| &session.proofs);
    proofs.any(|proof| {
        proof.at > last_failure && is_other_kind(proof) && (holder.account.is_none() || proof.grade > Grade::Mail)
    })
}

/// Returns the throttle policy of a visit. A visitor's counts expire with the session.
fn policy(visit: &Visit, now: Timestamp) -> Policy {
    if visit.is_signed_in() {
        return limits::FACTOR;
    }
    let memory = now.until(visit.session.expires_at).max(Duration::from_secs(1));
    Policy { ttl: memory.min(limits::FACTOR.ttl), ..limits::FACTOR }
}
