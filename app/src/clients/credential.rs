//! The unique index of security keys: which user of a client has a credential (WebAuthn Level 3, 7.1.26). An entry is
//! reserved before the user's record is written, and counts only while that record contains the credential. An entry
//! without confirmation becomes free after ten minutes.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::Clients;
use super::caller::Caller;
use super::errors::Answer;
use super::keys::{Credential, UserKind};
use postern_core::engine::InternalError;
use postern_core::factor::security_key::keys_of;
use postern_core::figures;
use postern_core::model::{Holder, Refusal, Timestamp};
use postern_core::port::{Expect, Key, SideEffects};

/// How long an entry is reserved for a record that is about to be written.
const RESERVED: Duration = Duration::from_mins(10);

#[derive(Serialize, Deserialize)]
struct Entry {
    /// The slot of the user's record.
    slot: String,
    reserved_at: Timestamp,
}

impl Clients {
    /// Reserves a credential for a user. Refuses with [`Refusal::AlreadyEnrolled`] if another user of the client has
    /// it.
    pub(super) async fn reserve(
        &self,
        caller: &Caller,
        user: &Key,
        credential: &Credential<'_>,
        now: Timestamp,
    ) -> Answer<()> {
        if let Some(source) = &caller.source {
            let place = source.keys.credential(&source.client, credential);
            if let Some((entry, _)) = source.keys.records.load::<Entry>(&place, now).await?
                && self.is_confirmed(source, &entry, credential, now).await?
            {
                return Err(Refusal::AlreadyEnrolled.into());
            }
        }
        let place = caller.keys.credential(&caller.client, credential);
        let mut update = caller.keys.records.update(&place, now);
        loop {
            if let Some(entry) = update.load::<Entry>().await?.filter(|entry| entry.slot != user.slot())
                && (now < entry.reserved_at + RESERVED || self.is_confirmed(caller, &entry, credential, now).await?)
            {
                return Err(Refusal::AlreadyEnrolled.into());
            }
            let entry = Entry { slot: user.slot().to_owned(), reserved_at: now };
            if update.write(&entry, None, SideEffects::default()).await?.is_some() {
                return Ok(());
            }
        }
    }

    /// Returns whether the user of an entry has the credential.
    async fn is_confirmed(
        &self,
        caller: &Caller,
        entry: &Entry,
        credential: &Credential<'_>,
        now: Timestamp,
    ) -> Result<bool, InternalError> {
        let user = Key::new(&entry.slot, UserKind::SecurityKeys.name(&caller.client));
        let Some((holder, _)) = caller.keys.records.load::<Holder>(&user, now).await? else { return Ok(false) };
        Ok(keys_of(&holder)?.iter().any(|key| Credential::of(key) == *credential))
    }

    /// Deletes the entry of a credential that a user does not have any more. If that fails, the entry has no effect and
    /// becomes free after ten minutes.
    pub(super) async fn release(&self, caller: &Caller, user: &Key, credential: &Credential<'_>, now: Timestamp) {
        figures::follow_up("release of a credential", self.try_release(caller, user, credential, now).await);
    }

    async fn try_release(
        &self,
        caller: &Caller,
        user: &Key,
        credential: &Credential<'_>,
        now: Timestamp,
    ) -> Result<(), InternalError> {
        let place = caller.keys.credential(&caller.client, credential);
        let mut update = caller.keys.records.update(&place, now);
        if update.load::<Entry>().await?.is_some_and(|entry| entry.slot == user.slot()) {
            update.delete().await?;
        }
        Ok(())
    }

    /// Moves the entry of a credential from one client to another. `user` is the key of the user's record there.
    pub(super) async fn move_entry(
        &self,
        (from, to): (&Caller, &Caller),
        user: &Key,
        credential: &Credential<'_>,
        now: Timestamp,
    ) -> Result<(), InternalError> {
        let entry = Entry { slot: user.slot().to_owned(), reserved_at: now };
        let place = to.keys.credential(&to.client, credential);
        to.keys.records.write(&place, Expect::Anything, &entry, None, SideEffects::default(), now).await?;
        let left = from.keys.credential(&from.client, credential);
        self.backend.store.delete(&left, Expect::Anything, now).await?;
        Ok(())
    }
}
