//! Moves the record of a user from one client to another: marks it, so that it does not change any more, then copies
//! it, then deletes it. This can be interrupted at any point, and several requests can do it at the same time.

use futures::stream::{self, StreamExt as _};

use super::super::Clients;
use super::super::caller::Caller;
use super::super::errors::{Answer, ClientRefusal, UseCaseError};
use super::super::keys::{Credential, UserKind};
use super::super::subject::Subject;
use super::super::usage::Counter;
use postern_core::engine::{self, InternalError, TRIES, VerificationContext as _};
use postern_core::factor::security_key::keys_of;
use postern_core::model::{self, FactorKind, Holder, SubjectId, Timestamp, TransferState};
use postern_core::port::{Expect, Key, Revision, SideEffects};
use postern_core::rules::limits;
use postern_core::rules::throttle::Policy;

/// How many records are moved at the same time.
const AT_ONCE: usize = 32;

/// How long one request moves records, in seconds. The next request moves the rest.
const MAX_SECS: u64 = 50;

/// A policy that counts wrong answers without any wait.
const NO_WAITS: Policy = Policy { free_attempts: u32::MAX, ..limits::SUBJECT };

/// How many wrong answers are counted again at most for a record that was moved. After this many, the wait has reached
/// its maximum.
const MOST_COUNTED: u32 = 60;

/// The direction in which records are moved.
pub(super) struct Transfer<'a> {
    pub from: &'a Caller,
    pub to: &'a Caller,
    /// Whether records go from a disabled target back to the source of the rotation.
    pub back: bool,
}

/// A record that was marked and does not change any more.
struct Marked {
    holder: Holder,
    subject: model::Subject,
    revision: Revision,
}

impl Clients {
    /// Moves all users of one kind. Returns how many were moved, and how many are left because the time was up or
    /// something failed.
    pub(super) async fn move_kind(
        &self,
        transfer: &Transfer<'_>,
        kind: UserKind,
        began: Timestamp,
    ) -> Answer<(u64, u64)> {
        let name = kind.name(&transfer.from.client);
        let slots = self.backend.store.slots(&name, began).await?;
        let moves = slots.into_iter().map(|slot| {
            let place = Key::new(slot, &name);
            async move {
                if began.secs_until(self.now()) >= MAX_SECS {
                    return false;
                }
                let moved = self.move_one(transfer, kind, place).await;
                if let Err(UseCaseError::InternalError(fault)) = &moved {
                    tracing::warn!(client = %transfer.from.client.id, %fault, "client rotation: a record was not moved");
                }
                moved.is_ok()
            }
        });
        let moved: Vec<bool> = stream::iter(moves).buffer_unordered(AT_ONCE).collect().await;
        let done = moved.iter().filter(|is_done| **is_done).count() as u64;
        Ok((done, moved.len() as u64 - done))
    }

    /// Moves a user whose record an unfinished rotation to the caller has left with the source.
    pub(in crate::clients) async fn claim(&self, caller: &Caller, kind: UserKind, id: &SubjectId) -> Answer<()> {
        let Some(source) = &caller.source else { return Ok(()) };
        let transfer = Transfer { from: source, to: caller, back: false };
        match self.move_one(&transfer, kind, source.keys.user(&source.client, kind, id)).await {
            // The caller was disabled after it was authenticated, and the source has given it up.
            Err(UseCaseError::Refused(ClientRefusal::RotatedElsewhere)) => Err(ClientRefusal::NoClient.into()),
            moved => moved,
        }
    }

    async fn move_one(&self, transfer: &Transfer<'_>, kind: UserKind, place: Key) -> Answer<()> {
        let (now, store) = (self.now(), &self.backend.store);
        let left = Subject { factors: &self.holders.factors, caller: transfer.from, place };
        let Some(Marked { holder, subject, revision }) = self.mark(&left, now).await? else { return Ok(()) };
        // A rotation that is given up removes all marks. If this mark was set after that, it stays.
        if !self.is_under_way(transfer, now).await? {
            return Err(ClientRefusal::RotatedElsewhere.into());
        }
        let reached = self.new_subject(transfer.to, kind, &subject.id);
        let copy = Holder { subject: Some(model::Subject { transfer: None, ..subject }), ..holder };
        // A record that exists was copied by an interrupted request and may have changed since, so it is kept. On the
        // way back, it is the original that an interrupted request left behind, and is overwritten.
        let expect = match (transfer.back, store.load(&reached.place, now).await?) {
            (true, Some(stored)) => Expect::Revision(stored.revision),
            (false, Some(_)) => Expect::Absent,
            (_, None) => {
                self.carry_attempts(&left.place, &reached.place, &kind.factor(), now).await?;
                Expect::Absent
            }
        };
        let written = engine::write_holder(&reached, &copy, expect, SideEffects::default(), now).await?;
        if transfer.back && written.is_none() {
            return Err(InternalError::Contended.into());
        }
        for key in keys_of(&copy)? {
            self.move_entry((transfer.from, transfer.to), &reached.place, &Credential::of(&key), now).await?;
        }
        let is_confirmed = copy.factors.iter().any(|factor| factor.confirmed_at.is_some());
        if written.is_some() && is_confirmed && !transfer.back {
            self.count_usage(&transfer.to.place, Counter::Users(kind), 1).await?;
        }
        let is_deleted = store.delete(&left.place, Expect::Revision(revision), now).await?;
        // Another request may have deleted the record. If it still exists, the rotation was given up and the record
        // stays.
        if !is_deleted && store.load(&left.place, now).await?.is_some() {
            return Err(InternalError::Contended.into());
        }
        store.reset_attempts(&engine::tries(&left.place, &kind.factor())).await?;
        Ok(())
    }

    /// Marks a record, so that it does not change any more; `None` if the user does not exist.
    async fn mark(&self, left: &Subject<'_>, now: Timestamp) -> Result<Option<Marked>, InternalError> {
        for _ in 0..TRIES {
            let found = left.records().load::<Holder>(&left.place, now).await?;
            let Some((mut holder, revision)) = found else { return Ok(None) };
            let Some(subject) = holder.subject.clone() else { return Ok(None) };
            match &subject.transfer {
                Some(TransferState::Removed) => return Ok(None),
                Some(TransferState::Leaving) => return Ok(Some(Marked { holder, subject, revision })),
                Some(TransferState::Arrived { .. }) | None => {}
            }
            holder.subject = Some(model::Subject { transfer: Some(TransferState::Leaving), ..subject.clone() });
            let expect = Expect::Revision(revision);
            if let Some(revision) = engine::write_holder(left, &holder, expect, SideEffects::default(), now).await? {
                return Ok(Some(Marked { holder, subject, revision }));
            }
        }
        Err(InternalError::Contended)
    }

    /// Removes the marks from records that wait to be copied. A request that is about to delete such a record finds it
    /// changed.
    pub(super) async fn unmark_all(
        &self,
        source: &Caller,
        kind: UserKind,
        now: Timestamp,
    ) -> Result<(), InternalError> {
        let name = kind.name(&source.client);
        for slot in self.backend.store.slots(&name, now).await? {
            let waiting = Subject { factors: &self.holders.factors, caller: source, place: Key::new(slot, &name) };
            self.unmark(&waiting, now).await?;
        }
        Ok(())
    }

    async fn unmark(&self, waiting: &Subject<'_>, now: Timestamp) -> Result<(), InternalError> {
        let mut update = waiting.records().update(&waiting.place, now);
        loop {
            let Some(mut holder) = update.load::<Holder>().await? else { return Ok(()) };
            let Some(subject) =
                holder.subject.as_mut().filter(|subject| subject.transfer == Some(TransferState::Leaving))
            else {
                return Ok(());
            };
            subject.transfer = None;
            if update.write(&holder, waiting.ends(&holder, now), SideEffects::default()).await?.is_some() {
                return Ok(());
            }
        }
    }

    /// Copies the count of a user's wrong answers, so that a rotation does not grant new attempts.
    async fn carry_attempts(
        &self,
        from: &Key,
        to: &Key,
        factor: &FactorKind,
        now: Timestamp,
    ) -> Result<(), InternalError> {
        let store = &self.backend.store;
        let count = engine::tries(to, factor);
        let failures = store.throttle_state(&engine::tries(from, factor), now).await?.failures.min(MOST_COUNTED);
        let counted = if failures > 0 { store.throttle_state(&count, now).await?.failures } else { 0 };
        for failure in counted + 1..=failures {
            let policy = if failure == failures { limits::SUBJECT } else { NO_WAITS };
            store.attempt(&count, &policy, to, now).await?;
        }
        Ok(())
    }
}
