//! Moves users from one API key to another. Each user record is frozen (made read-only), copied and then deleted, so an
//! interruption never loses a user.

use derive_more::AddAssign;
use futures::stream::{self, StreamExt as _, TryStreamExt as _};
use postern_core::engine::{InternalError, MAX_WRITE_ATTEMPTS};
use postern_core::factor::passkey::usable_credentials;
use postern_core::model::{ApiKeyId, ApiKeyRecord, ApiKeyState, Subject, SubjectId, Timestamp, TransferState, User};
use postern_core::port::{Expect, Revision, WriteOutcome};
use postern_core::rules::limits;
use postern_core::rules::throttle::Policy;

use super::error::{MfaApiRefusal, Result, UseCaseError};
use super::records::{ApiKeySlot, AuthenticatedKey};
use super::tables::{self, UserKind};
use super::user::{ApiKeyUser, is_confirmed};

/// Maximum number of users migrated concurrently.
const CONCURRENCY: usize = 32;

/// How long one rotation request may spend moving users. The next request moves the users that remain.
const TIME_BUDGET_SECS: u64 = 50;

/// When a user moves to another API key, their count of failed attempts is copied, up to this limit. A higher count
/// would not make the user wait any longer.
const MAX_COPIED_FAILURES: u32 = 60;

/// The maximum number of former API keys that a user record lists. The list is needed to undo a key rotation, which is
/// possible for 30 days, so this size is enough even if the key is rotated every day.
const MAX_FORMER_KEYS: usize = 32;

const NO_BACK_OFF: Policy = Policy { free_attempts: u32::MAX, ..limits::SUBJECT };

/// The progress of a key rotation: how many users this request has moved, and how many remain.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, AddAssign)]
pub struct Rotation {
    /// The number of TOTP users that this request moved.
    pub totp_complete: u64,
    /// The number of TOTP users still to be moved.
    pub totp_incomplete: u64,
    /// The number of WebAuthn and U2F users that this request moved.
    pub keys_complete: u64,
    /// The number of WebAuthn and U2F users still to be moved.
    pub keys_incomplete: u64,
}

impl Rotation {
    /// Returns whether all users have been moved. If not, the rotation request must be repeated.
    pub const fn is_complete(&self) -> bool {
        self.totp_incomplete == 0 && self.keys_incomplete == 0
    }
}

impl AuthenticatedKey {
    /// Encrypts the keys that protect the users of the API key `other`, using this API key's secret. During a rotation,
    /// a request has only one of the two secrets, and the result lets it reach the users of both API keys.
    pub(super) fn wrap_keys(&self, other: &Self) -> Result<Vec<u8>, InternalError> {
        self.records.seal(&tables::wrapped_keys(self.api_key.id, other.api_key.id), &other.keys)
    }

    /// Decrypts the result of [`wrap_keys`](Self::wrap_keys), and returns an `AuthenticatedKey` that can access the
    /// users of `other`.
    pub(super) fn unwrap_keys(
        &self,
        slot: ApiKeySlot,
        other: ApiKeyRecord,
        wrapped: &[u8],
    ) -> Result<Self, InternalError> {
        let keys = self.records.open(&tables::wrapped_keys(self.api_key.id, other.id), wrapped)?;
        Ok(Self::new(&self.factors, slot, other, keys, self.network))
    }

    /// If an old API key is being rotated to this key, loads the old key into `self.source`.
    ///
    /// The `incoming` field names the old key. The field is cleared if that rotation has already ended.
    pub(super) async fn load_source(&mut self) -> Result<(), InternalError> {
        let Some(marker) = &self.api_key.incoming else { return Ok(()) };
        let slot = ApiKeySlot::new(self.backend(), marker.key.as_str());
        match slot.get().await? {
            Some(source) if source.is_rotating_to(self.api_key.id) => {
                self.source = Some(Box::new(self.unwrap_keys(slot, source, &marker.keys)?));
            }
            _ => {
                // `incoming` refers to a key rotation that has ended, so clear the field. The exception is a disabled
                // API key: an administrator needs the field to find the key's users and restore them.
                if let Some((mut api_key, revision)) = self.slot.load().await?
                    && api_key.disabled_at.is_none()
                    && api_key.incoming.take_if(|current| *current == *marker).is_some()
                {
                    self.slot.write(&api_key, Expect::Revision(revision)).await?.ignore_conflict();
                }
            }
        }
        Ok(())
    }

    /// Calls `select` with the hashed ID and the record of every user of this `kind`, and collects the `Some` results.
    /// Unreadable records are logged and skipped.
    pub(super) async fn select_users<T: Send>(
        &self,
        kind: UserKind,
        select: impl Fn(String, User) -> Option<T> + Copy + Send + Sync,
    ) -> Result<Vec<T>, InternalError> {
        let loads = self.user_slots(kind).await?.into_iter().map(|slot| async move {
            let loaded = ApiKeyUser::in_slot(self, kind, &slot).update().load().await;
            InternalError::skip_unreadable(loaded).map(|user| select(slot, user?))
        });
        let selected: Vec<Option<T>> = stream::iter(loads).buffer_unordered(CONCURRENCY).try_collect().await?;
        Ok(selected.into_iter().flatten().collect())
    }

    /// Returns a handle to a user's record. During a rotation, first moves the user from the old API key.
    pub(super) async fn user(&self, kind: UserKind, id: &SubjectId) -> Result<ApiKeyUser<'_>> {
        if let Some(from) = &self.source {
            self.take_over(&ApiKeyUser::new(from, kind, id)).await?;
        }
        Ok(ApiKeyUser::new(self, kind, id))
    }

    /// Like [`Self::user`], but looks the user up by credential ID. Returns `None` for an unknown credential.
    pub(super) async fn user_with_credential(&self, rp_id: &str, id: &[u8]) -> Result<Option<ApiKeyUser<'_>>> {
        // During an API key rotation, the credential may be moving from the old key to this key. A move copies the
        // credential before it deletes the original, so a lookup that tries the old key first cannot miss it.
        if let Some(from) = &self.source
            && let Some(old) = ApiKeyUser::by_credential(from, rp_id, id).await?
        {
            self.take_over(&old).await?;
        }
        Ok(ApiKeyUser::by_credential(self, rp_id, id).await?)
    }

    /// Moves one user from the old API key to this key, during a rotation.
    async fn take_over(&self, old: &ApiKeyUser<'_>) -> Result<()> {
        let transfer = Transfer { from: old.authenticated, to: self, purpose: Purpose::Rotation };
        // A refusal here means that this API key was disabled during the request, so report invalid credentials.
        transfer.move_user(old).await.map_err(|error| error.map_refusal(|_| MfaApiRefusal::InvalidCredentials))
    }
}

/// Why users are being moved from one API key to another.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Purpose {
    Rotation,
    /// Undoes an unfinished rotation, by moving all users from the new API key back to the old key.
    Rollback,
    /// Takes users back after an attacker has rotated or disabled their API key. The value is the ID of the API key
    /// that originally had the users.
    Recovery(ApiKeyId),
}

/// Migrates users between two API keys.
pub(super) struct Transfer<'a> {
    pub from: &'a AuthenticatedKey,
    pub to: &'a AuthenticatedKey,
    pub purpose: Purpose,
}

impl Transfer<'_> {
    pub async fn move_all(&self, started_at: Timestamp) -> Result<Rotation> {
        let (totp_complete, totp_incomplete) = self.move_kind(UserKind::Totp, started_at).await?;
        let (keys_complete, keys_incomplete) = self.move_kind(UserKind::Passkeys, started_at).await?;
        Ok(Rotation { totp_complete, totp_incomplete, keys_complete, keys_incomplete })
    }

    /// Moves all users of one `kind` to the other API key. Returns how many were moved, and how many are left because
    /// of the time limit or an error.
    async fn move_kind(&self, kind: UserKind, started_at: Timestamp) -> Result<(u64, u64)> {
        // A recovery takes users back from an attacker's API key. It has no time limit, because the attacker could use
        // up the time by adding many users.
        let has_time_budget = !matches!(self.purpose, Purpose::Recovery(_));
        let slots = self.slots_to_move(kind).await?;
        let moves = slots.into_iter().map(|slot| async move {
            if has_time_budget && started_at.secs_until(self.from.now()) >= TIME_BUDGET_SECS {
                return false;
            }
            let moved = self.move_user(&ApiKeyUser::in_slot(self.from, kind, &slot)).await;
            if let Err(UseCaseError::InternalError(error)) = &moved {
                tracing::warn!(api_key_id = %self.from.api_key.id, %error, "API key rotation: a record was not moved");
            }
            moved.is_ok()
        });
        let results: Vec<bool> = stream::iter(moves).buffer_unordered(CONCURRENCY).collect().await;
        let moved = results.iter().filter(|is_moved| **is_moved).count() as u64;
        Ok((moved, results.len() as u64 - moved))
    }

    async fn slots_to_move(&self, kind: UserKind) -> Result<Vec<String>, InternalError> {
        match self.purpose {
            Purpose::Recovery(origin) if origin != self.from.api_key.id => {
                let select = |slot, user: User| user.subject?.has_left(origin).then_some(slot);
                self.from.select_users(kind, select).await
            }
            _ => self.from.user_slots(kind).await,
        }
    }

    /// Returns whether users should still be moved. Reloads the API key, because another request may have cancelled the
    /// move.
    async fn is_current(&self) -> Result<bool, InternalError> {
        let Self { from, to, .. } = self;
        Ok(match self.purpose {
            Purpose::Rotation => from.slot.get().await?.is_some_and(|source| source.is_rotating(to.api_key.id, false)),
            Purpose::Rollback => to.slot.get().await?.is_some_and(|source| source.is_rotating(from.api_key.id, true)),
            Purpose::Recovery(_) => to.slot.get().await?.is_some_and(|target| target.state() == ApiKeyState::Active),
        })
    }

    async fn move_user(&self, old: &ApiKeyUser<'_>) -> Result<()> {
        let backend = self.from.backend();
        let now = backend.now();
        let is_rollback = self.purpose == Purpose::Rollback;
        let is_recovery = matches!(self.purpose, Purpose::Recovery(_));

        let Some((mut user_record, revision)) = set_frozen(old, true).await? else { return Ok(()) };
        // A concurrent request may have started to undo the key rotation. In that case, do not move the user.
        if !self.is_current().await? {
            return Err(MfaApiRefusal::RotatedElsewhere.into());
        }
        let Some(subject) = &mut user_record.subject else { return Ok(()) };
        subject.transfer = None;
        if is_recovery {
            subject.former_keys.clear();
        } else {
            remember_key(subject, self.from.api_key.id, now);
        }
        let new = ApiKeyUser::new(self.to, old.kind, &subject.id);

        // The destination API key may already have a copy of this user, from an interrupted request. Keep that copy,
        // because it may be newer. Only a rollback overwrites it: a rollback moves users back to their old key, whose
        // copy is the older one.
        let existing = backend.get_sealed(&new.key).await?.map(|record| record.revision);
        if existing.is_none() {
            copy_attempts(old, &new).await?;
        }

        let expect = existing.filter(|_| is_rollback).map_or(Expect::Absent, Expect::Revision);
        let is_written = new.write(&user_record, expect).await?.is_done();
        if is_rollback && !is_written {
            return Err(InternalError::Contended.into());
        }

        for credential in usable_credentials(&user_record)? {
            new.move_credential(self.from, &credential).await?;
        }
        if is_written && is_confirmed(&user_record) && !is_rollback {
            self.to.slot.add_usage(old.kind.counter(), 1).await?;
        }

        // The user has been copied, so delete the original record. Fail if a concurrent request has modified the
        // original, which happens when the key rotation is being undone.
        let deletion = backend.records.delete(&old.key, revision, now).await?;
        if deletion.is_conflict() && backend.exists(&old.key).await? {
            return Err(InternalError::Contended.into());
        }
        // Subtract the moved user from the old API key's count of users. This is needed only in a recovery from an
        // attack, because a normal rotation resets the whole count at the end.
        if is_recovery && deletion.is_done() && is_confirmed(&user_record) {
            self.from.slot.record_usage(old.kind.counter(), -1).await;
        }
        old.attempts().reset().await?;
        Ok(())
    }
}

/// Adds `api_key` to the user's list of former API keys, so that a malicious key rotation can be undone.
///
/// If the list is full, only expired entries are dropped from it. An attacker therefore cannot push the original key
/// out of the list by rotating many times.
fn remember_key(subject: &mut Subject, api_key: ApiKeyId, now: Timestamp) {
    subject.former_keys.retain(|(former, _)| *former != api_key);
    if subject.former_keys.len() >= MAX_FORMER_KEYS {
        subject.former_keys.retain(|(_, left_at)| now < *left_at + limits::ROTATED_API_KEY_RETENTION);
    }
    if subject.former_keys.len() < MAX_FORMER_KEYS {
        subject.former_keys.push((api_key, now));
    }
}

/// Freezes or unfreezes a user record. API calls cannot change a frozen record, so it can be copied safely. Returns the
/// record, or `None` if the user does not exist or was deleted.
pub(super) async fn set_frozen(
    user: &ApiKeyUser<'_>,
    is_frozen: bool,
) -> Result<Option<(User, Revision)>, InternalError> {
    let state = is_frozen.then_some(TransferState::Leaving);
    let now = user.authenticated.now();

    for _ in 0..MAX_WRITE_ATTEMPTS {
        let found = user.authenticated.records.load::<User>(&user.key, now).await?;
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
    let now = from.authenticated.now();
    let failures = from.attempts().state(now).await?.count.min(MAX_COPIED_FAILURES);
    let copied = if failures > 0 { to.attempts().state(now).await?.count } else { 0 };
    for failure in copied + 1..=failures {
        let policy = if failure == failures { limits::SUBJECT } else { NO_BACK_OFF };
        // Two requests may be copying this user's failure count at the same time. Setting `blocked_at` stops the new
        // counter from going above `failure`, so that no failure is added twice.
        to.attempts().count(&Policy { blocked_at: failure, ..policy }, now).await?;
    }
    Ok(())
}
