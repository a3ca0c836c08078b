//! The steps of a verification.

use super::context::{Committed, VerificationContext, Verified};
use super::outcome::{InternalError, Result, UseCaseError};
use super::records::MAX_WRITE_ATTEMPTS;
use crate::factor::{Factor, Submission, Unreadable, Verdict};
use crate::metrics;
use crate::model::{FactorId, FactorKind, FactorRecord, FactorState, Holder, NextAttempt, Refusal, Timestamp};
use crate::port::{Expect, Key, LoadedRecord, Revision, SideEffects, Store};
use crate::rules::throttle::{Attempt, Policy};

/// The maximum number of retries when an attempt is refunded.
const REFUND_RETRIES: u32 = 2;

/// Returns the key of the attempt count for a kind of factor of the holder at `holder`. Attempts are counted by kind,
/// so that enrolling again does not reset the count.
pub fn attempts_key(holder: &Key, kind: &FactorKind) -> Key {
    Key::new(holder.slot(), format_args!("tries/{kind}"))
}

/// An attempt that was counted, with the holder as it was loaded in the same step. `attempt` is its number since the
/// last success; `next` is when another attempt is allowed if this one is wrong.
pub struct CountedAttempt {
    attempt: u32,
    next: NextAttempt,
    stored: Option<LoadedRecord>,
}

impl CountedAttempt {
    /// Returns the number of this attempt since the last correct answer, from 1.
    pub const fn attempt(&self) -> u32 {
        self.attempt
    }

    /// Returns the holder, if there is one.
    ///
    /// # Errors
    /// [`InternalError::Unreadable`] if a record cannot be decrypted or decoded.
    pub fn holder(&self, context: &impl VerificationContext) -> Result<Option<Holder>, InternalError> {
        let Some(stored) = &self.stored else { return Ok(None) };
        Ok(Some(context.records().open_stored(context.holder_key(), stored)?.0))
    }
}

/// Counts an attempt and verifies the answer.
///
/// # Errors
/// Those of [`count_attempt`] and [`verify`].
pub async fn count_and_verify<D: VerificationContext>(
    context: &D,
    kind: &FactorKind,
    submission: &Submission<'_>,
    now: Timestamp,
) -> Result<D::Output, UseCaseError<D::Refusal>> {
    let counted = count_attempt(context, kind, now).await?;
    verify(context, kind, submission, counted, now).await
}

/// Counts an attempt before anything is verified, and loads the holder in the same step.
///
/// # Errors
/// Refuses while the factor is throttled or locked.
pub async fn count_attempt<D: VerificationContext>(
    context: &D,
    kind: &FactorKind,
    now: Timestamp,
) -> Result<CountedAttempt, UseCaseError<D::Refusal>> {
    let (count, policy) = (attempts_key(context.holder_key(), kind), context.policy(now));
    for _ in 0..MAX_WRITE_ATTEMPTS {
        match context.records().store.attempt(&count, &policy, context.holder_key(), now).await? {
            (Attempt::Allowed(attempt), stored) => {
                return Ok(CountedAttempt { attempt, next: next_attempt(&policy, attempt, now), stored });
            }
            (Attempt::Wait(until), _) => return Err(Refusal::Throttled { until }.into()),
            (Attempt::Blocked, _) if context.try_unlock(kind, now).await? => {}
            (Attempt::Blocked, _) => return Err(Refusal::Blocked.into()),
        }
    }
    Err(InternalError::Contended.into())
}

/// Loads the holder without counting an attempt or applying a lockout. Only for answers that cannot be guessed and that
/// anybody can send, because counting those would let strangers lock the factor.
///
/// # Errors
/// Fails if the store is unavailable.
pub async fn load_uncounted(
    context: &impl VerificationContext,
    now: Timestamp,
) -> Result<CountedAttempt, InternalError> {
    let stored = context.records().store.load(context.holder_key(), now).await?;
    Ok(CountedAttempt { attempt: 0, next: next_attempt(&context.policy(now), 0, now), stored })
}

/// Verifies an answer whose attempt was counted.
/// Refunds the attempt if an internal error prevented it from being verified, or if a correct answer could not be
/// written. A wrong answer stays counted whatever fails afterwards: otherwise an attacker who can cause errors could
/// guess without limit.
///
/// # Errors
/// Refuses a wrong or replayed answer, a missing factor and a caller that the context does not admit.
pub async fn verify<D: VerificationContext>(
    context: &D,
    kind: &FactorKind,
    submission: &Submission<'_>,
    counted: CountedAttempt,
    now: Timestamp,
) -> Result<D::Output, UseCaseError<D::Refusal>> {
    let factor = context.factors().get(kind).ok_or(Refusal::NotEnrolled)?;
    let CountedAttempt { attempt, next, mut stored } = counted;
    let count = attempts_key(context.holder_key(), kind);
    let store = &*context.records().store;
    let mut conflicts = 0;
    while let Some(loaded) = stored {
        let outcome = verify_and_consume(context, factor, &loaded, submission, next, now).await;
        match refund_on_error(store, &count, attempt, outcome, now).await? {
            Outcome::Passed(passed) => return Ok(passed),
            Outcome::NotEnrolled => break,
            Outcome::Cloned(name, id, holder) => {
                context.on_cloned_key(&holder, kind, &name, now).await?;
                return Err(Refusal::Cloned { factor: id }.into());
            }
            Outcome::Conflict => {
                conflicts += 1;
                let loaded: Result<_, UseCaseError<D::Refusal>> = if conflicts < MAX_WRITE_ATTEMPTS {
                    store.load(context.holder_key(), now).await.map_err(UseCaseError::from)
                } else {
                    Err(InternalError::Contended.into())
                };
                stored = refund_on_error(store, &count, attempt, loaded, now).await?;
            }
        }
    }
    refuse_not_enrolled(context, kind).await
}

/// Refunds the attempt if `outcome` is an internal error from before the answer was verified. Returns `outcome`.
///
/// # Errors
/// Returns the error of `outcome`.
pub async fn refund_if_unverified<T, D: VerificationContext>(
    context: &D,
    kind: &FactorKind,
    counted: &CountedAttempt,
    outcome: Result<T, UseCaseError<D::Refusal>>,
    now: Timestamp,
) -> Result<T, UseCaseError<D::Refusal>> {
    refund_on_error(&*context.records().store, &attempts_key(context.holder_key(), kind), counted.attempt, outcome, now)
        .await
}

/// Refunds attempt number `attempt` of `count` if `outcome` is an internal error, and returns `outcome`. The caller
/// must ensure that the answer was not verified wrong.
///
/// # Errors
/// Returns the error of `outcome`.
pub async fn refund_on_error<T, R>(
    store: &dyn Store,
    count: &Key,
    attempt: u32,
    outcome: Result<T, UseCaseError<R>>,
    now: Timestamp,
) -> Result<T, UseCaseError<R>> {
    if attempt > 0 && matches!(outcome, Err(UseCaseError::InternalError(_))) {
        let mut refund = store.refund_attempt(count, attempt, now).await;
        // After a failed write, the embedded store reopens its file only at the next one, so a retry can succeed.
        for _ in 0..REFUND_RETRIES {
            if refund.is_ok() {
                break;
            }
            refund = store.refund_attempt(count, attempt, now).await;
        }
        if let Err(error) = refund {
            tracing::warn!(%error, "an attempt could not be taken back after an internal error");
        }
    }
    outcome
}

/// Refuses an answer to a factor that does not exist, and resets the count, since there was nothing to guess.
///
/// # Errors
/// [`Refusal::NotEnrolled`], unless the store fails.
pub async fn refuse_not_enrolled<T, D: VerificationContext>(
    context: &D,
    kind: &FactorKind,
) -> Result<T, UseCaseError<D::Refusal>> {
    context.records().store.reset_attempts(&attempts_key(context.holder_key(), kind)).await?;
    Err(Refusal::NotEnrolled.into())
}

enum Outcome<P> {
    Passed(P),
    NotEnrolled,
    /// Right, but the signature counter did not increase: the factor's name and id, and its holder.
    Cloned(String, FactorId, Box<Holder>),
    Conflict,
}

async fn verify_and_consume<D: VerificationContext>(
    context: &D,
    factor: &dyn Factor,
    stored: &LoadedRecord,
    submission: &Submission<'_>,
    next: NextAttempt,
    now: Timestamp,
) -> Result<Outcome<D::Output>, UseCaseError<D::Refusal>> {
    let (mut holder, revision) = context.records().open_stored::<Holder>(context.holder_key(), stored)?;
    let before = context.admit(&holder, now).map_err(UseCaseError::Refused)?;
    let Some((record, verdict)) = verify_candidates(&mut holder, factor, context, submission, now)? else {
        // The count of a factor that exists but may not answer here must not be reset, or guessing would be unlimited.
        let is_hidden = |record: &FactorRecord| {
            record.kind == factor.kind() && record.confirmed_at.is_some() && !context.is_eligible(record)
        };
        return if holder.factors.iter().any(is_hidden) {
            Err(Refusal::NotEnrolled.into())
        } else {
            Ok(Outcome::NotEnrolled)
        };
    };
    let (id, name) = (record.id, record.name.clone());
    let notice = factor.notice(&record.state, submission)?;
    let state = match verdict {
        Verdict::Correct { state } => state,
        Verdict::Replayed { fresh_at } => return Err(Refusal::Replayed { fresh_at, next }.into()),
        Verdict::Cloned => return Ok(Outcome::Cloned(name, id, Box::new(holder))),
        Verdict::Wrong => {
            let hint = record.confirmed_at.is_none().then(|| factor.diagnose(&record.state, submission, now)).flatten();
            return Err(Refusal::Wrong { next, hint }.into());
        }
    };
    let confirmed_now = record.confirmed_at.is_none();
    consume(record, state, now);
    let verified = Verified { id, name, kind: factor.kind(), confirmed_now };
    let Committed { output: passed, event } = context.accept(&mut holder, before, &verified, now)?;
    let effects =
        SideEffects { reset: Some(attempts_key(context.holder_key(), &factor.kind())), ..SideEffects::event(event) };
    if write_holder(context, &holder, Expect::Revision(revision), effects, now).await?.is_none() {
        return Ok(Outcome::Conflict);
    }
    // The answer is already consumed and accepted, so a failure to record the notice does not fail the request.
    if let Some(notice) = notice {
        metrics::best_effort("notice", context.on_notice(&holder, &verified, notice, now).await);
    }
    Ok(Outcome::Passed(passed))
}

/// Writes a holder if it meets the condition. Returns `None` if it does not.
///
/// # Errors
/// Fails if the store is unavailable or the record is too large.
pub async fn write_holder(
    context: &impl VerificationContext,
    holder: &Holder,
    expect: Expect,
    effects: SideEffects,
    now: Timestamp,
) -> Result<Option<Revision>, InternalError> {
    context.records().write(context.holder_key(), expect, holder, context.expires_at(holder, now), effects, now).await
}

/// Verifies an answer by each factor that it may be meant for. Returns the factor that accepts it or, if none does, the
/// one that has accepted it before, or else the newest, which may be unconfirmed and say why the answer is wrong.
fn verify_candidates<'h>(
    holder: &'h mut Holder,
    factor: &dyn Factor,
    context: &impl VerificationContext,
    submission: &Submission<'_>,
    now: Timestamp,
) -> Result<Option<(&'h mut FactorRecord, Verdict)>, Unreadable> {
    let mut rejection = None;
    let candidates = holder.factors.iter_mut().filter(|record| record.kind == factor.kind());
    for record in candidates.filter(|record| !context.has_expired(record, now) && context.is_eligible(record)) {
        if !factor.is_for(&record.state, submission)? {
            continue;
        }
        match factor.verify(&record.state, submission, now)? {
            verdict @ Verdict::Correct { .. } => return Ok(Some((record, verdict))),
            _ if matches!(rejection, Some((_, Verdict::Replayed { .. }))) => {}
            verdict => rejection = Some((record, verdict)),
        }
    }
    Ok(rejection)
}

/// Stores the state that consumes an answer. The first correct answer confirms the enrolment.
fn consume(record: &mut FactorRecord, state: FactorState, now: Timestamp) {
    record.confirmed_at.get_or_insert(now);
    record.last_used_at = Some(now);
    record.state = state;
}

/// Returns when the next attempt is allowed after failure number `failures`.
fn next_attempt(policy: &Policy, failures: u32, now: Timestamp) -> NextAttempt {
    if failures >= policy.blocked_at {
        return NextAttempt::Never;
    }
    match policy.wait_after(failures) {
        std::time::Duration::ZERO => NextAttempt::Left(policy.free_attempts - failures),
        wait => NextAttempt::At(now + wait),
    }
}
