//! A user of a client (a *subject*): a holder whose factors the verification engine verifies like any other's.

use std::time::Duration;

use async_trait::async_trait;

use super::Clients;
use super::caller::Caller;
use super::errors::{Answer, ClientRefusal, UseCaseError};
use super::keys::UserKind;
use super::usage::Counter;
use postern_core::engine::{self, Committed, InternalError, Records, Update, VerificationContext, Verified};
use postern_core::factor::Factors;
use postern_core::figures;
use postern_core::model::{self, FactorKind, FactorRecord, Holder, Refusal, SubjectId, Timestamp, TransferState};
use postern_core::port::{Expect, Key, SideEffects};
use postern_core::rules::limits;
use postern_core::rules::throttle::Policy;

/// How long the record of a removed user is kept as a marker during a rotation. No request takes as long.
const REMOVED_STAYS: Duration = Duration::from_mins(10);

/// The context in which the engine verifies a factor of a client's user.
pub(super) struct Subject<'a> {
    pub factors: &'a Factors,
    pub caller: &'a Caller,
    pub place: Key,
}

#[async_trait]
impl VerificationContext for Subject<'_> {
    type Before = ();
    type Passed = Verified;
    type Refusal = ClientRefusal;

    fn records(&self) -> &Records {
        &self.caller.keys.records
    }

    fn factors(&self) -> &Factors {
        self.factors
    }

    fn place(&self) -> &Key {
        &self.place
    }

    fn policy(&self, _now: Timestamp) -> Policy {
        limits::SUBJECT
    }

    /// Returns when a user's record expires: some time after the last change if no factor is confirmed, otherwise never.
    fn ends(&self, holder: &Holder, now: Timestamp) -> Option<Timestamp> {
        let is_confirmed = holder.factors.iter().any(|factor| factor.confirmed_at.is_some());
        (!is_confirmed).then_some(now + self.caller.options().enrolment_lifetime())
    }

    fn has_lapsed(&self, record: &FactorRecord, now: Timestamp) -> bool {
        record.confirmed_at.is_none() && now >= record.added_at + self.caller.options().enrolment_lifetime()
    }

    fn admit(&self, holder: &Holder, _now: Timestamp) -> Result<(), ClientRefusal> {
        check_not_moving(holder)
    }

    fn accept(&self, _: &mut Holder, (): (), verified: &Verified, _: Timestamp) -> Answer<Committed<Verified>> {
        Ok(Committed { passed: verified.clone(), event: None })
    }
}

/// Refuses a record that is being moved to another client, and the marker of a removed user.
fn check_not_moving(holder: &Holder) -> Result<(), ClientRefusal> {
    match holder.transfer() {
        Some(TransferState::Leaving) => Err(ClientRefusal::NoClient),
        Some(TransferState::Removed) => Err(Refusal::NotEnrolled.into()),
        Some(TransferState::Arrived { .. }) | None => Ok(()),
    }
}

impl Clients {
    /// Returns the user with this id, who need not exist. If a rotation has left the record with another client, moves
    /// it here first.
    pub(super) async fn subject<'a>(
        &'a self,
        caller: &'a Caller,
        kind: UserKind,
        id: &SubjectId,
    ) -> Answer<Subject<'a>> {
        self.claim(caller, kind, id).await?;
        Ok(self.new_subject(caller, kind, id))
    }

    /// As [`subject`](Self::subject), without moving a record.
    pub(super) fn new_subject<'a>(&'a self, caller: &'a Caller, kind: UserKind, id: &SubjectId) -> Subject<'a> {
        Subject { factors: &self.holders.factors, caller, place: caller.keys.user(&caller.client, kind, id) }
    }

    /// Returns the record of a user. Refuses with [`Refusal::NotEnrolled`] if there is none. Users of other clients
    /// look the same.
    pub(super) async fn find(&self, subject: &Subject<'_>, now: Timestamp) -> Answer<Holder> {
        let found = subject.records().load::<Holder>(&subject.place, now).await?;
        existing(found.map(|(holder, _)| holder))
    }

    /// Adds a user, whose record expires unless a factor is confirmed in time. Refuses with
    /// [`ClientRefusal::NoClient`] if a rotation has begun since the caller was authenticated, because it may have
    /// listed the users already and would miss this one.
    pub(super) async fn add(&self, subject: &Subject<'_>, holder: &Holder, now: Timestamp) -> Answer<()> {
        let written = engine::write_holder(subject, holder, Expect::Absent, SideEffects::default(), now).await?;
        // The id has 122 random bits, so nobody else has it.
        written.ok_or(InternalError::Contended)?;
        match self.load(&subject.caller.place, now).await? {
            Some((client, _)) if client.rotated.is_none() && client.disabled_at.is_none() => Ok(()),
            _ => {
                self.backend.store.delete(&subject.place, Expect::Anything, now).await?;
                Err(ClientRefusal::NoClient.into())
            }
        }
    }

    /// Changes the record of a user.
    pub(super) async fn change_subject<T>(
        &self,
        subject: &Subject<'_>,
        mut change: impl FnMut(&mut Holder, Timestamp) -> Answer<T>,
    ) -> Answer<T> {
        let now = self.now();
        let mut update = subject.records().update(&subject.place, now);
        loop {
            let mut holder = existing(update.load().await?)?;
            let done = change(&mut holder, now)?;
            if update.write(&holder, subject.ends(&holder, now), SideEffects::default()).await?.is_some() {
                return Ok(done);
            }
        }
    }

    /// Removes a user and the count of wrong answers, and returns the record. During a rotation a marker replaces the
    /// record for a while, because another request may be about to copy the user there.
    pub(super) async fn remove(&self, subject: &Subject<'_>, kind: &FactorKind) -> Answer<Holder> {
        let now = self.now();
        let mut update = subject.records().update(&subject.place, now);
        loop {
            let holder = existing(update.load().await?)?;
            if self.remove_loaded(subject, kind, &holder, &update).await? {
                return Ok(holder);
            }
        }
    }

    /// As [`remove`](Self::remove), for a record that `update` loaded; `false` if it has changed since.
    pub(super) async fn remove_loaded(
        &self,
        subject: &Subject<'_>,
        kind: &FactorKind,
        holder: &Holder,
        update: &Update<'_>,
    ) -> Answer<bool> {
        let is_removed = match (&subject.caller.source, &holder.subject) {
            (Some(_), Some(left)) => {
                let left = model::Subject { transfer: Some(TransferState::Removed), ..left.clone() };
                let removed = Holder { subject: Some(left), ..Holder::default() };
                update.write(&removed, Some(self.now() + REMOVED_STAYS), SideEffects::default()).await?.is_some()
            }
            _ => update.delete().await?,
        };
        if is_removed {
            let reset = self.backend.store.reset_attempts(&engine::tries(&subject.place, kind)).await;
            figures::follow_up("count of a removed user", reset);
        }
        Ok(is_removed)
    }

    /// Logs the result of an attempt at a factor, once, and counts it.
    pub(super) async fn noted<T>(&self, caller: &Caller, factor: &FactorKind, outcome: Answer<T>) -> Answer<T> {
        let (client, network) = (&caller.client.id, &caller.network);
        let result = match &outcome {
            Ok(_) => {
                tracing::info!(target: "postern::auth", %client, %factor, result = figures::PASSED, %network);
                figures::PASSED
            }
            Err(UseCaseError::Refused(refusal)) => {
                let (result, problem) = (refusal.result(), refusal.code());
                tracing::info!(target: "postern::auth", %client, %factor, result, problem, %network);
                // Throttled attempts and unknown users are left out: no answer was judged, and they should not cause
                // another write.
                if !matches!(refusal, ClientRefusal::Shared(Refusal::NotEnrolled | Refusal::Throttled { .. })) {
                    self.note_usage(&caller.place, Counter::Failures, 1).await;
                }
                result
            }
            Err(UseCaseError::InternalError(_)) => figures::FAULT,
        };
        figures::count_attempt(factor, result);
        outcome
    }
}

/// Returns the record of a user. Refuses if it is missing, a marker, or being moved to another client.
pub(super) fn existing(found: Option<Holder>) -> Answer<Holder> {
    let holder = found.ok_or(Refusal::NotEnrolled)?;
    check_not_moving(&holder)?;
    Ok(holder)
}
