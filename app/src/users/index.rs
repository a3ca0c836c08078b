//! Account indexes by email address and credential ID. An entry is valid only if the account record agrees with it;
//! orphaned entries can be reclaimed after ten minutes.
//!
//! Updates avoid cross-slot transactions: reserve the new entry, write the account, then release the old entry.
//!
//! The addresses of an account with a second factor are *protected*: their entries outlive the account and its changes
//! of address. Otherwise anyone with mailbox access could sign up under the address and inherit its access to
//! applications.
//!
//! The entry of a removed security key becomes a tombstone, which tells a removed passkey from one that the store has
//! never seen. It lasts 90 days, or until its account no longer remembers the removal.

use std::sync::Arc;
use std::time::Duration;

use data_encoding::BASE64URL_NOPAD;
use futures::stream::{self, StreamExt as _, TryStreamExt as _};
use serde::{Deserialize, Serialize};

use super::keys::USER;
use super::repository::UserRepository;
use super::state::{address_of, former_addresses, has_address};
use crate::backend::{Backend, MAX_CONCURRENT_WRITES};
use postern_core::engine::{InternalError, Result};
use postern_core::factor::{Unreadable, email_code, security_key};
use postern_core::model::{
    Account, DeviceId, EmailAddress, FactorRecord, Refusal, SessionContext, Timestamp, User, UserId,
};
use postern_core::port::{Expect, Key, Scope, SideEffects, StoredValue};
use postern_core::{assurance, metrics};

/// How long an entry is reserved for a record that is about to be written.
const RESERVATION_TTL: Duration = Duration::from_mins(10);

/// Margin by which an index entry outlives its account. It is added to the maximum session lifetime: entries are renewed
/// at sign-in, but session activity and notification links can extend the account's TTL after that.
const ENTRY_EXTRA_LIFETIME: Duration = Duration::from_hours(4 * 24);

/// How long the entry of a removed security key is kept.
const TOMBSTONE_TTL: Duration = Duration::from_hours(90 * 24);

/// Dummy account ID loaded on an index miss, to prevent account enumeration by timing.
const DUMMY_ID: [u8; 16] = [0; 16];

#[derive(Serialize, Deserialize)]
struct Entry {
    #[serde(rename = "holder")]
    user: UserId,
    reserved_at: Timestamp,
    /// Whether the entry was written without an expiry, because unused accounts are kept forever.
    is_permanent: bool,
    /// Whether the address stays reserved until the owner or an operator releases it.
    is_protected: bool,
    /// Whether the security key was removed from the account, or deleted with it.
    #[serde(default)]
    is_tombstone: bool,
}

/// A value that must be unique across accounts.
#[derive(Clone, Copy)]
pub(crate) enum UniqueKey<'a> {
    Address(&'a EmailAddress),
    /// A credential ID (WebAuthn Level 3 §7.1, step 26).
    Credential(&'a [u8]),
}

impl UniqueKey<'_> {
    /// Returns the deadline for the former owner to restore this email address.
    fn restorable_until(self, user: &User, now: Timestamp) -> Result<Option<Timestamp>, Unreadable> {
        let (Self::Address(address), Some(account)) = (self, &user.account) else { return Ok(None) };
        for former in account.former_addresses(now) {
            if email_code::State::read(&former.record.state)?.address.normalized() == address.normalized() {
                return Ok(Some(former.restorable_until()));
            }
        }
        Ok(None)
    }

    /// Returns whether the account has this email address or credential ID.
    fn belongs_to(self, user: &User) -> Result<bool, Unreadable> {
        match self {
            Self::Address(address) => has_address(user, address),
            Self::Credential(id) => Ok(credentials(user)?.iter().any(|credential| credential == id)),
        }
    }

    const fn conflict(self) -> Refusal {
        match self {
            Self::Address(_) => Refusal::AddressTaken,
            Self::Credential(_) => Refusal::AlreadyEnrolled,
        }
    }
}

/// The result of an index lookup.
pub(crate) struct FoundAccount {
    pub id: UserId,
    pub user: User,
}

/// Finds accounts by email address or credential id, and keeps both unique.
#[derive(Clone)]
pub struct AccountIndex {
    backend: Arc<Backend>,
    repository: UserRepository,
}

impl AccountIndex {
    pub(crate) fn new(backend: Arc<Backend>, repository: UserRepository) -> Self {
        Self { backend, repository }
    }

    fn entry_key(&self, unique: UniqueKey<'_>) -> Key {
        match unique {
            UniqueKey::Address(address) => {
                Key::new(self.backend.lookup.name("account", &address.normalized()), "account-of-address")
            }
            UniqueKey::Credential(id) => {
                Key::new(self.backend.lookup.name("credential", &BASE64URL_NOPAD.encode(id)), "account-of-credential")
            }
        }
    }

    /// Looks up an account by email address.
    pub(crate) async fn find_by_address(
        &self,
        address: &EmailAddress,
        now: Timestamp,
    ) -> Result<Option<FoundAccount>, InternalError> {
        self.find(UniqueKey::Address(address), now).await
    }

    /// Looks up an account by email address or credential ID. Hits and misses take the same number of round trips.
    pub(crate) async fn find(
        &self,
        unique: UniqueKey<'_>,
        now: Timestamp,
    ) -> Result<Option<FoundAccount>, InternalError> {
        let entry = self.backend.records.load::<Entry>(&self.entry_key(unique), now).await?;
        let id = entry.map_or(UserId::from(DUMMY_ID), |(entry, _)| entry.user);
        let Some((user, _)) = self.repository.load(id, now).await? else { return Ok(None) };
        let is_confirmed = user.account.is_some() && unique.belongs_to(&user)?;
        Ok(is_confirmed.then_some(FoundAccount { id, user }))
    }

    /// Reserves an index entry ahead of the account write. Fails if another account owns the entry.
    pub(crate) async fn reserve(&self, unique: UniqueKey<'_>, id: UserId, now: Timestamp) -> Result<()> {
        let key = self.entry_key(unique);
        let mut update = self.backend.records.update(&key, now);
        loop {
            match update.load::<Entry>().await? {
                Some(entry) if entry.user != id => self.check_reclaimable(&entry, unique, now).await?,
                Some(entry) if entry.is_protected => return Ok(()),
                _ => {}
            }
            let expires_at = self.entry_expiry(now);
            let entry = Entry {
                user: id,
                reserved_at: now,
                is_permanent: expires_at.is_none(),
                is_protected: false,
                is_tombstone: false,
            };
            if update.write(&entry, expires_at, SideEffects::default()).await?.is_some() {
                return Ok(());
            }
        }
    }

    /// Checks that another account's index entry is stale and can be reclaimed.
    async fn check_reclaimable(&self, entry: &Entry, unique: UniqueKey<'_>, now: Timestamp) -> Result<()> {
        let user = self.repository.load_or_default(entry.user, now).await?;
        if user.account.is_some() && unique.belongs_to(&user)? {
            return Err(unique.conflict().into());
        }
        if let Some(until) = unique.restorable_until(&user, now)? {
            return Err(Refusal::AddressReplaced { until }.into());
        }
        if entry.is_protected {
            return Err(Refusal::AddressReserved.into());
        }
        if !entry.is_tombstone && now < entry.reserved_at + RESERVATION_TTL {
            return Err(unique.conflict().into());
        }
        Ok(())
    }

    /// Deletes an entry, if it still belongs to this account and is not protected.
    pub(super) async fn release(&self, unique: UniqueKey<'_>, id: UserId, now: Timestamp) -> Result<(), InternalError> {
        let key = self.entry_key(unique);
        if let Some((entry, revision)) = self.backend.records.load::<Entry>(&key, now).await?
            && entry.user == id
            && !entry.is_protected
        {
            self.backend.store.delete(&key, Expect::Revision(revision), now).await?;
        }
        Ok(())
    }

    /// Extends the index entries of an account to its new expiry, and protects its addresses if it has a second factor
    /// or a role, or is disabled.
    ///
    /// Call this before updating the account, so that it never outlives its entries and a committed update is never
    /// reported as failed.
    pub(crate) async fn renew_entries(&self, id: UserId, user: &User, now: Timestamp) -> Result<(), InternalError> {
        let is_permanent = user.account.as_ref().is_some_and(Account::is_permanent);
        let protect = is_permanent || assurance::requires_second_factor(user);
        let expires_at = self.entry_expiry(now).filter(|_| !is_permanent);
        for address in address_of(user)?.into_iter().chain(former_addresses(user, now)?) {
            self.renew(UniqueKey::Address(&address), id, protect, expires_at, now).await?;
        }
        for credential in credentials(user)? {
            self.renew(UniqueKey::Credential(&credential), id, false, expires_at, now).await?;
        }
        Ok(())
    }

    /// Adds missing index entries and returns their number. An online backup can contain an account without its entry.
    ///
    /// # Errors
    /// Fails if the store is unavailable or a record is unreadable.
    pub async fn repair(&self) -> Result<usize> {
        let now = self.backend.now();
        let mut added = 0;
        let mut scan = self.backend.store.scan(Scope::Named(USER.to_owned()), now).await?;
        while let Some(values) = scan.next().await? {
            let repairs = stream::iter(values).map(|value| self.repair_entries(value, now));
            let counts: Vec<usize> = repairs.buffer_unordered(MAX_CONCURRENT_WRITES).try_collect().await?;
            added += counts.into_iter().sum::<usize>();
        }
        Ok(added)
    }

    async fn repair_entries(&self, value: StoredValue, now: Timestamp) -> Result<usize> {
        let user = self.backend.records.decrypt_scanned::<User>(&value)?.filter(|user| user.account.is_some());
        let (Some(user), Ok(id)) = (user, value.key.slot().parse::<UserId>()) else { return Ok(0) };
        let address = address_of(&user)?;
        let credentials = credentials(&user)?;
        let address = address.iter().map(UniqueKey::Address);
        let mut added = 0;
        for unique in address.chain(credentials.iter().map(|id| UniqueKey::Credential(id))) {
            if self.backend.records.load::<Entry>(&self.entry_key(unique), now).await?.is_none() {
                self.reserve(unique, id, now).await?;
                added += 1;
            }
        }
        if added > 0 {
            self.renew_entries(id, &user, now).await?;
        }
        Ok(added)
    }

    fn entry_expiry(&self, now: Timestamp) -> Option<Timestamp> {
        let margin = self.backend.settings.session_timeouts.max_lifetime + ENTRY_EXTRA_LIFETIME;
        self.backend.settings.unused_account_ttl.map(|ttl| now + ttl + margin)
    }

    /// Extends an index entry's TTL, or makes it permanent if `protect` is set. Never recreates a deleted entry.
    async fn renew(
        &self,
        unique: UniqueKey<'_>,
        id: UserId,
        protect: bool,
        expires_at: Option<Timestamp>,
        now: Timestamp,
    ) -> Result<(), InternalError> {
        let key = self.entry_key(unique);
        let expires_at = expires_at.filter(|_| !protect);
        let mut update = self.backend.records.update(&key, now);
        while let Some(entry) = update.load::<Entry>().await?.filter(|entry| entry.user == id && !entry.is_protected) {
            let is_current = entry.is_permanent && expires_at.is_none() && !protect;
            let entry = Entry { is_permanent: expires_at.is_none(), is_protected: protect, ..entry };
            if is_current || update.write(&entry, expires_at, SideEffects::default()).await?.is_some() {
                break;
            }
        }
        Ok(())
    }

    /// Permanently reserves the account's email addresses if it has a second factor. Best effort: sign-in, email change
    /// and deletion all repeat this step.
    pub(crate) async fn protect_addresses(&self, context: &SessionContext) {
        if context.is_signed_in() {
            metrics::best_effort("address reservation", self.reload_and_renew_entries(context.session.user).await);
        }
    }

    pub(crate) async fn reload_and_renew_entries(&self, id: UserId) -> Result<(), InternalError> {
        let Some((user, _)) = self.repository.load(id, self.backend.now()).await? else { return Ok(()) };
        self.renew_entries(id, &user, self.backend.now()).await
    }

    /// Lifts the permanent reservation of an email address after the last second factor is removed.
    pub(crate) async fn unprotect_address(&self, address: &EmailAddress, id: UserId) -> Result<(), InternalError> {
        let key = self.entry_key(UniqueKey::Address(address));
        let mut update = self.backend.records.update(&key, self.backend.now());
        if let Some(entry) = update.load::<Entry>().await?.filter(|entry| entry.user == id) {
            update.write(&Entry { is_protected: false, ..entry }, None, SideEffects::default()).await?;
        }
        // Restores the expiry, or the protection if a factor was added in the meantime.
        self.reload_and_renew_entries(id).await
    }

    pub(crate) async fn is_protected(&self, address: &EmailAddress) -> Result<bool, InternalError> {
        let entry = self
            .backend
            .records
            .load::<Entry>(&self.entry_key(UniqueKey::Address(address)), self.backend.now())
            .await?;
        Ok(entry.is_some_and(|(entry, _)| entry.is_protected))
    }

    /// Releases a former email address for sign-up; `owner` is `None` for operators. Fails with
    /// [`Refusal::AddressNotReserved`], or for owners with [`Refusal::AddressReplaced`] while the change can be undone.
    pub(crate) async fn free_address(&self, address: &EmailAddress, owner: Option<UserId>) -> Result<()> {
        let unique = UniqueKey::Address(address);
        let now = self.backend.now();
        let key = self.entry_key(unique);
        let mut update = self.backend.records.update(&key, now);
        loop {
            let entry = update.load::<Entry>().await?.filter(|entry| owner.is_none_or(|id| id == entry.user));
            let id = entry.ok_or(Refusal::AddressNotReserved)?.user;
            let user = self.repository.load_or_default(id, now).await?;
            if unique.belongs_to(&user)? {
                return Err(Refusal::AddressNotReserved.into());
            }
            if let Some(until) = owner.and(unique.restorable_until(&user, now)?) {
                return Err(Refusal::AddressReplaced { until }.into());
            }
            if update.delete().await? {
                return Ok(());
            }
        }
    }

    /// Deletes the index entries for removed email addresses, unless they are back in use or restorable. Best effort:
    /// orphaned entries are harmless and can be reclaimed later.
    pub(crate) async fn release_addresses(&self, dropped: &[FactorRecord], id: UserId, now: Timestamp) {
        metrics::best_effort("release of addresses", self.try_release_addresses(dropped, id, now).await);
    }

    async fn try_release_addresses(
        &self,
        dropped: &[FactorRecord],
        id: UserId,
        now: Timestamp,
    ) -> Result<(), InternalError> {
        if dropped.is_empty() {
            return Ok(());
        }
        let user = self.repository.load_or_default(id, now).await?;
        for record in dropped {
            let address = email_code::State::read(&record.state)?.address;
            let unique = UniqueKey::Address(&address);
            if !unique.belongs_to(&user)? && unique.restorable_until(&user, now)?.is_none() {
                self.release(unique, id, now).await?;
            }
        }
        Ok(())
    }

    /// Returns whether the store has a tombstone for a security key.
    pub(crate) async fn is_removed(&self, credential: &[u8], now: Timestamp) -> Result<bool, InternalError> {
        let entry = self.backend.records.load::<Entry>(&self.entry_key(UniqueKey::Credential(credential)), now).await?;
        Ok(entry.is_some_and(|(entry, _)| entry.is_tombstone))
    }

    /// Leaves a tombstone for each credential ID that is new in `after`, and deletes those that are only in `before`.
    /// Best effort: without a tombstone, a browser merely keeps a passkey that no longer works.
    pub(super) async fn update_tombstones(&self, id: UserId, before: &[Vec<u8>], after: &[Vec<u8>], now: Timestamp) {
        for credential in after.iter().filter(|credential| !before.contains(credential)) {
            metrics::best_effort("release of keys", self.write_tombstone(credential, id, now).await);
        }
        for credential in before.iter().filter(|credential| !after.contains(credential)) {
            metrics::best_effort("release of keys", self.delete_tombstone(credential, id, now).await);
        }
    }

    async fn write_tombstone(&self, credential: &[u8], id: UserId, now: Timestamp) -> Result<(), InternalError> {
        let unique = UniqueKey::Credential(credential);
        let key = self.entry_key(unique);
        let mut update = self.backend.records.update(&key, now);
        let Some(entry) = update.load::<Entry>().await?.filter(|entry| entry.user == id) else { return Ok(()) };
        // The key may have been registered again. If that happens after this check, the write conflicts.
        if !unique.belongs_to(&self.repository.load_or_default(id, now).await?)? {
            let tombstone = Entry { is_permanent: false, is_tombstone: true, ..entry };
            update.write(&tombstone, Some(now + TOMBSTONE_TTL), SideEffects::default()).await?;
        }
        Ok(())
    }

    async fn delete_tombstone(&self, credential: &[u8], id: UserId, now: Timestamp) -> Result<(), InternalError> {
        let key = self.entry_key(UniqueKey::Credential(credential));
        let mut update = self.backend.records.update(&key, now);
        if update.load::<Entry>().await?.is_some_and(|entry| entry.user == id && entry.is_tombstone) {
            update.delete().await?;
        }
        Ok(())
    }

    /// Returns the first ID from the device cookie that is known to the account with this email address.
    pub(crate) async fn known_device(
        &self,
        address: &EmailAddress,
        devices: &[DeviceId],
        now: Timestamp,
    ) -> Result<Option<DeviceId>, InternalError> {
        let account = self.find_by_address(address, now).await?.and_then(|found| found.user.account);
        Ok(account.and_then(|account| devices.iter().copied().find(|device| account.is_known_device(*device))))
    }

    /// Returns whether an address belongs to an account, or is reserved for one.
    pub(crate) async fn has_account(&self, address: &EmailAddress, now: Timestamp) -> Result<bool, InternalError> {
        Ok(self.find_by_address(address, now).await?.is_some() || self.is_protected(address).await?)
    }

    /// Returns whether an address belongs to a disabled account, or is reserved for one.
    pub(crate) async fn is_disabled(&self, address: &EmailAddress, now: Timestamp) -> Result<bool, InternalError> {
        let entry = self.backend.records.load::<Entry>(&self.entry_key(UniqueKey::Address(address)), now).await?;
        let Some((entry, _)) = entry else { return Ok(false) };
        Ok(self.repository.load_or_default(entry.user, now).await?.is_disabled())
    }
}

/// Returns the credential IDs of all the user's security keys, including suspended keys.
pub(crate) fn credentials(user: &User) -> Result<Vec<Vec<u8>>, Unreadable> {
    Ok(security_key::all_credentials(user)?.into_iter().map(|key| key.credential_id).collect())
}

/// Returns the credential IDs of the security keys whose removal an account remembers.
pub(super) fn removed_credentials(user: &User) -> Vec<Vec<u8>> {
    user.account.iter().flat_map(Account::removed_credentials).map(<[u8]>::to_vec).collect()
}
