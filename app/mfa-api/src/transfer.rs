//! Moves users from one API key to another. Each user is frozen, copied and deleted, so that one copy always exists.

use futures::stream::{self, StreamExt as _};
use postern_core::engine::{InternalError, MAX_WRITE_ATTEMPTS};
use postern_core::factor::security_key::usable_credentials;
use postern_core::model::{ApiKeyRecord, SubjectId, Timestamp, TransferState, User};
use postern_core::port::{Expect, Revision, WriteOutcome};
use postern_core::rules::limits;
use postern_core::rules::throttle::Policy;

use super::error::{MfaApiRefusal, Result, UseCaseError};
use super::records::{ApiKeySlot, Caller};
use super::tables::{self, UserKind};
use super::user::{ApiKeyUser, is_confirmed};

/// Maximum number of users migrated concurrently.
const CONCURRENCY: usize = 32;

/// Time budget for one rotation request. Remaining users are migrated by the next request.
const TIME_BUDGET_SECS: u64 = 50;

/// Cap on the failure count copied for a migrated user. The backoff is already at its maximum by then.
const MAX_COPIED_FAILURES: u32 = 60;

const NO_BACK_OFF: Policy = Policy { free_attempts: u32::MAX, ..limits::SUBJECT };

/// Key rotation progress: users migrated by this request, and users remaining.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Rotation {
    pub totp_complete: u64,
    pub totp_incomplete: u64,
    pub keys_complete: u64,
    pub keys_incomplete: u64,
}

impl Rotation {
    pub const fn is_complete(&self) -> bool {
        self.totp_incomplete == 0 && self.keys_incomplete == 0
    }
}

impl Caller {
    /// Encrypts `other`'s derived keys under this API key's encryption key, with both IDs as associated data.
    pub(super) fn wrap_keys(&self, other: &Self) -> Result<Vec<u8>, InternalError> {
        self.records.seal(&tables::wrapped_keys(self.api_key.id, other.api_key.id), &other.keys)
    }

    pub(super) fn unwrap_keys(
        &self,
        slot: ApiKeySlot,
        other: ApiKeyRecord,
        wrapped: &[u8],
    ) -> Result<Self, InternalError> {
        let keys = self.records.open(&tables::wrapped_keys(self.api_key.id, other.id), wrapped)?;
        Ok(Self::new(&self.factors, slot, other, keys, self.network))
    }

    /// Sets `self.source` if an incoming rotation is in progress. Otherwise clears any stale rotation marker.
    pub(super) async fn load_source(&mut self) -> Result<(), InternalError> {
        let Some(marker) = &self.api_key.incoming else { return Ok(()) };
        let slot = ApiKeySlot::new(self.backend(), marker.key.as_str());
        match slot.get().await? {
            Some(source) if source.is_rotating_to(self.api_key.id) => {
                self.source = Some(Box::new(self.unwrap_keys(slot, source, &marker.keys)?));
            }
            _ => {
                // After a conflict, the next request removes the marker.
                if let Some((mut api_key, revision)) = self.slot.load().await?
                    && api_key.incoming.take_if(|current| *current == *marker).is_some()
                {
                    self.slot.write(&api_key, Expect::Revision(revision)).await?.ignore_conflict();
                }
            }
        }
        Ok(())
    }

    /// Returns a user handle, first migrating the user on demand if a key rotation is in progress.
    pub(super) async fn user(&self, kind: UserKind, id: &SubjectId) -> Result<ApiKeyUser<'_>> {
        if let Some(from) = &self.source {
            let transfer = Transfer { from, to: self, is_rollback: false };
            // Rejected only if this API key was disabled mid-request and the rotation was rolled back.
            let moved = transfer.move_user(&ApiKeyUser::new(from, kind, id)).await;
            moved.map_err(|error| error.map_refusal(|_| MfaApiRefusal::InvalidCredentials))?;
        }
        Ok(ApiKeyUser::new(self, kind, id))
    }
}

/// Migrates users between two API keys during a key rotation or its rollback.
pub(super) struct Transfer<'a> {
    pub from: &'a Caller,
    pub to: &'a Caller,
    pub is_rollback: bool,
}

impl Transfer<'_> {
    pub async fn move_all(&self, started_at: Timestamp) -> Result<Rotation> {
        let (totp_complete, totp_incomplete) = self.move_kind(UserKind::Totp, started_at).await?;
        let (keys_complete, keys_incomplete) = self.move_kind(UserKind::SecurityKeys, started_at).await?;
        Ok(Rotation { totp_complete, totp_incomplete, keys_complete, keys_incomplete })
    }

    /// Returns how many users were moved, and how many are left because of the time limit or an error.
    async fn move_kind(&self, kind: UserKind, started_at: Timestamp) -> Result<(u64, u64)> {
        let slots = self.from.user_slots(kind).await?;
        let moves = slots.into_iter().map(|slot| async move {
            if started_at.secs_until(self.from.now()) >= TIME_BUDGET_SECS {
                return false;
            }
            let moved = self.move_user(&ApiKeyUser::in_slot(self.from, kind, &slot)).await;
            if let Err(UseCaseError::InternalError(error)) = &moved {
                tracing::warn!(client = %self.from.api_key.id, %error, "client rotation: a record was not moved");
            }
            moved.is_ok()
        });
        let results: Vec<bool> = stream::iter(moves).buffer_unordered(CONCURRENCY).collect().await;
        let moved = results.iter().filter(|is_moved| **is_moved).count() as u64;
        Ok((moved, results.len() as u64 - moved))
    }

    async fn move_user(&self, old: &ApiKeyUser<'_>) -> Result<()> {
        let backend = self.from.backend();
        let now = backend.now();
        let Some((mut user_record, revision)) = set_frozen(old, true).await? else { return Ok(()) };
        // Re-check the rotation state after freezing the user, since a rollback may have started meanwhile.
        let (source, target) = if self.is_rollback { (self.to, self.from) } else { (self.from, self.to) };
        if !source.slot.get().await?.is_some_and(|source| source.is_rotating(target.api_key.id, self.is_rollback)) {
            return Err(MfaApiRefusal::RotatedElsewhere.into());
        }
        let Some(subject) = &mut user_record.subject else { return Ok(()) };
        subject.transfer = None;
        let new = ApiKeyUser::new(self.to, old.kind, &subject.id);

        // An interrupted request may have left a record at the destination. Keep it, as it may be newer, except in a
        // rollback, where it is the stale original.
        let existing = backend.get_sealed(&new.key).await?.map(|record| record.revision);
        if existing.is_none() {
            copy_attempts(old, &new).await?;
        }

        let expect = existing.filter(|_| self.is_rollback).map_or(Expect::Absent, Expect::Revision);
        let is_written = new.write(&user_record, expect).await?.is_done();
        if self.is_rollback && !is_written {
            return Err(InternalError::Contended.into());
        }

        for credential in usable_credentials(&user_record)? {
            new.move_credential(self.from, &credential).await?;
        }
        if is_written && is_confirmed(&user_record) && !self.is_rollback {
            self.to.slot.add_usage(old.kind.counter(), 1).await?;
        }

        // Another request may have deleted the record. If it still exists, a rollback has unfrozen it.
        let deletion = backend.records.delete(&old.key, revision, now).await?;
        if deletion.is_conflict() && backend.exists(&old.key).await? {
            return Err(InternalError::Contended.into());
        }
        old.attempts().reset().await?;
        Ok(())
    }
}

/// Locks or unlocks a user record for migration. Returns it, or `None` if it is missing or a tombstone.
pub(super) async fn set_frozen(
    user: &ApiKeyUser<'_>,
    is_frozen: bool,
) -> Result<Option<(User, Revision)>, InternalError> {
    let state = is_frozen.then_some(TransferState::Leaving);
    let now = user.caller.now();

    for _ in 0..MAX_WRITE_ATTEMPTS {
        let found = user.caller.records.load::<User>(&user.key, now).await?;
        let Some((mut user_record, revision)) = found else { return Ok(None) };

        match user_record.subject.as_mut().map(|subject| &mut subject.transfer) {
            None | Some(Some(TransferState::Removed)) => return Ok(None),
            Some(current) if *current == state => return Ok(Some((user_record, revision))),
            Some(current) => current.clone_from(&state),
        }
        if let WriteOutcome::Done(revision) = user.write(&user_record, Expect::Revision(revision)).await? {
            return Ok(Some((user_record, revision)));
        }
    }
    Err(InternalError::Contended)
}

/// Copies the failure count, so that key rotation does not reset a user's backoff.
async fn copy_attempts(from: &ApiKeyUser<'_>, to: &ApiKeyUser<'_>) -> Result<(), InternalError> {
    let now = from.caller.now();
    let failures = from.attempts().state(now).await?.failures.min(MAX_COPIED_FAILURES);
    let copied = if failures > 0 { to.attempts().state(now).await?.failures } else { 0 };
    for failure in copied + 1..=failures {
        let policy = if failure == failures { limits::SUBJECT } else { NO_BACK_OFF };
        to.attempts().count(&policy, now).await?;
    }
    Ok(())
}
