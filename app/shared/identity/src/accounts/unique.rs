//! Maintains the indexes of *unique keys*, the values that only one account can have: email addresses, passkeys'
//! credential IDs, user names and login names. The indexes are derived from an account's record, and are updated in the
//! same commit as that record.
//!
//! The former addresses of an account with a second factor stay reserved, even after the account is deleted. Otherwise
//! anybody who can read the mailbox could sign up with the address, and inherit the old account's access to
//! applications.

use std::collections::BTreeMap;
use std::time::Duration;

use postern_core::assurance;
use postern_core::engine::{InternalError, Result, Transaction};
use postern_core::factor::email_code::{self, address_of};
use postern_core::factor::passkey;
use postern_core::model::{DirectoryLink, Refusal, Timestamp, User, UserId, UserName};
use postern_core::seal::LookupKey;

use super::records::{AddressEntry, CredentialEntry};
use super::tables;

/// The longest time for which the store remembers that a passkey was removed.
const TOMBSTONE_TTL: Duration = Duration::from_hours(90 * 24);

#[derive(Clone, Copy, PartialEq, Eq)]
enum AddressClaim {
    Current,
    /// The address was replaced, and the owner can restore it until this time.
    Restorable(Timestamp),
    Reserved,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum CredentialClaim {
    Current,
    Removed,
}

/// The unique keys that an account has. A visitor has none.
#[derive(Default)]
pub(super) struct UniqueKeys {
    /// Whether each of the account's addresses is current, can still be restored, or is reserved. The map is keyed by
    /// the normalised address.
    addresses: BTreeMap<String, AddressClaim>,
    credentials: BTreeMap<Vec<u8>, CredentialClaim>,
    user_name: Option<UserName>,
    /// The account's login names that come from its directory entry.
    login_names: Vec<String>,
    /// Whether addresses stay reserved when the account gives them up.
    reserves_addresses: bool,
    /// Whether the account has ever signed in. Applications may then know its user name, so the name stays taken for
    /// ever.
    has_signed_in: bool,
}

impl UniqueKeys {
    /// Collects the unique keys from a user's record. Unreadable factors are skipped, so that a corrupt factor can
    /// still be removed.
    pub fn of(user: &User, now: Timestamp) -> Self {
        let Some(account) = &user.account else { return Self::default() };

        let reserves_addresses = account.is_permanent() || assurance::requires_second_factor(user);
        let mut addresses = BTreeMap::new();
        for (address, until) in restorable_addresses(user, now) {
            let claim = if reserves_addresses { AddressClaim::Reserved } else { AddressClaim::Restorable(until) };
            addresses.insert(address, claim);
        }
        addresses.extend(current_address(user).map(|address| (address, AddressClaim::Current)));

        let removed = account.removed_credentials().map(|id| (id.to_vec(), CredentialClaim::Removed));
        let current = credentials(user).map(|id| (id, CredentialClaim::Current));

        Self {
            addresses,
            credentials: removed.chain(current).collect(),
            user_name: Some(account.user_name.clone()),
            login_names: directory_login_names(user),
            reserves_addresses,
            has_signed_in: !user.is_invited(),
        }
    }

    /// Returns the keys that remain after the account is deleted: its passkeys, marked as removed.
    pub fn after_deletion(&self) -> Self {
        let credentials = self.credentials.keys().map(|id| (id.clone(), CredentialClaim::Removed)).collect();
        Self { credentials, ..Self::default() }
    }
}

/// Changes the unique keys of one account within a transaction.
pub(super) struct UniqueIndex<'a, 'tx> {
    pub tx: &'a mut Transaction<'tx>,
    pub lookup: &'a LookupKey,
    pub id: UserId,
}

impl UniqueIndex<'_, '_> {
    /// Adds the index changes between `before` and `after` to the transaction. Does not call the store if nothing has
    /// changed.
    ///
    /// # Errors
    /// Refuses an address or a passkey that belongs to another account.
    pub async fn update(&mut self, before: &UniqueKeys, after: &UniqueKeys) -> Result<()> {
        for (address, claim) in &after.addresses {
            match claim {
                _ if before.addresses.get(address) == Some(claim) => {}
                AddressClaim::Current => self.take_address(address).await?,
                _ => self.give_up_address(address, Some(*claim)).await?,
            }
        }
        let remainder = (before.reserves_addresses || after.reserves_addresses).then_some(AddressClaim::Reserved);
        for address in before.addresses.keys() {
            if !after.addresses.contains_key(address) {
                self.give_up_address(address, remainder).await?;
            }
        }

        for (credential, claim) in &after.credentials {
            match claim {
                _ if before.credentials.get(credential) == Some(claim) => {}
                CredentialClaim::Current => self.take_credential(credential).await?,
                CredentialClaim::Removed => self.give_up_credential(credential, true).await?,
            }
        }
        for credential in before.credentials.keys() {
            if !after.credentials.contains_key(credential) {
                self.give_up_credential(credential, false).await?;
            }
        }

        self.update_login_names(before, after).await?;
        Ok(self.update_user_name(before, after).await?)
    }

    async fn take_address(&mut self, address: &str) -> Result<()> {
        let key = tables::address(self.lookup, address);
        if let Some(entry) = self.tx.get(&key).await?.filter(|entry| entry.user != self.id) {
            let owner = self.tx.get(&tables::user(entry.user)).await?.unwrap_or_default();
            if owner.account.is_some() && current_address(&owner).as_deref() == Some(address) {
                return Err(Refusal::AddressTaken.into());
            }
            if let Some(until) = restorable_until(&owner, address, self.tx.now) {
                return Err(Refusal::AddressReplaced { until }.into());
            }
            if entry.is_reserved {
                return Err(Refusal::AddressReserved.into());
            }
        }
        Ok(self.tx.put(&key, &AddressEntry { user: self.id, is_reserved: false }, None)?)
    }

    /// Updates the index entry of an address that the account no longer uses. `remainder` says whether the address
    /// stays restorable or becomes reserved. If `remainder` is `None`, the address becomes free. Does nothing if the
    /// address is already reserved, or has been released.
    async fn give_up_address(&mut self, address: &str, remainder: Option<AddressClaim>) -> Result<(), InternalError> {
        let key = tables::address(self.lookup, address);
        let entry = self.tx.get(&key).await?;
        let Some(entry) = entry.filter(|entry| entry.user == self.id && !entry.is_reserved) else { return Ok(()) };
        match remainder {
            Some(AddressClaim::Restorable(until)) => self.tx.put(&key, &entry, Some(until))?,
            Some(_) => self.tx.put(&key, &AddressEntry { is_reserved: true, ..entry }, None)?,
            None => self.tx.delete(&key),
        }
        Ok(())
    }

    async fn take_credential(&mut self, credential: &[u8]) -> Result<()> {
        let key = tables::credential(self.lookup, credential);
        if let Some(entry) = self.tx.get(&key).await?.filter(|entry| entry.user != self.id && !entry.is_removed) {
            let owner = self.tx.get(&tables::user(entry.user)).await?.unwrap_or_default();
            if credentials(&owner).any(|other| other == credential) {
                return Err(Refusal::AlreadyEnrolled.into());
            }
        }
        Ok(self.tx.put(&key, &CredentialEntry { user: self.id, is_removed: false }, None)?)
    }

    async fn give_up_credential(&mut self, credential: &[u8], leaves_tombstone: bool) -> Result<(), InternalError> {
        let key = tables::credential(self.lookup, credential);
        if self.tx.get(&key).await?.is_none_or(|entry| entry.user != self.id) {
            return Ok(());
        }
        if leaves_tombstone {
            let expires_at = self.tx.time_bounds().latest + TOMBSTONE_TTL;
            return self.tx.put(&key, &CredentialEntry { user: self.id, is_removed: true }, Some(expires_at));
        }
        self.tx.delete(&key);
        Ok(())
    }

    /// Updates the index of login names. New names are not checked for conflicts, because only a directory run assigns
    /// them, and it first takes each name away from its previous holder.
    async fn update_login_names(&mut self, before: &UniqueKeys, after: &UniqueKeys) -> Result<(), InternalError> {
        for name in &before.login_names {
            if after.login_names.contains(name) {
                continue;
            }
            let key = tables::login_name(self.lookup, name);
            if self.tx.get(&key).await? == Some(self.id) {
                self.tx.delete(&key);
            }
        }

        for name in after.login_names.iter().filter(|name| !before.login_names.contains(name)) {
            self.tx.put(&tables::login_name(self.lookup, name), &self.id, None)?;
        }
        Ok(())
    }

    /// Updates the index of user names. The new name is not checked for conflicts, because the caller has already
    /// checked in this transaction that it is free; see [`super::user_names`].
    async fn update_user_name(&mut self, before: &UniqueKeys, after: &UniqueKeys) -> Result<(), InternalError> {
        if before.user_name == after.user_name {
            return Ok(());
        }
        if let Some(name) = before.user_name.as_ref().filter(|_| !before.has_signed_in) {
            let key = tables::user_name(self.lookup, name);
            if self.tx.get(&key).await? == Some(self.id) {
                self.tx.delete(&key);
            }
        }
        match &after.user_name {
            Some(name) => self.tx.put(&tables::user_name(self.lookup, name), &self.id, None),
            None => Ok(()),
        }
    }
}

/// Returns the user's address, normalised.
pub(super) fn current_address(user: &User) -> Option<String> {
    Some(address_of(user).ok()??.normalized())
}

/// Returns the login names that come from the user's directory entry. The list is empty if the account is not linked to
/// the directory.
pub(super) fn directory_login_names(user: &User) -> Vec<String> {
    let link = user.account.as_ref().and_then(|account| account.organisation.directory.as_deref());
    link.map_or_default(DirectoryLink::login_names)
}

/// Returns the time until which the account can restore this former address, which must be normalised.
pub(super) fn restorable_until(user: &User, address: &str, now: Timestamp) -> Option<Timestamp> {
    restorable_addresses(user, now).find(|(former, _)| former == address).map(|(_, until)| until)
}

fn restorable_addresses(user: &User, now: Timestamp) -> impl Iterator<Item = (String, Timestamp)> {
    user.account.iter().flat_map(move |account| account.former_addresses(now)).filter_map(|former| {
        let state = email_code::State::read(&former.record.state).ok()?;
        Some((state.address.normalized(), former.restorable_until()))
    })
}

/// Returns the credential IDs of the user's passkeys, including suspended ones. Unreadable passkeys are skipped.
pub(super) fn credentials(user: &User) -> impl Iterator<Item = Vec<u8>> {
    user.all_factors().filter_map(passkey::State::of).map(|key| key.credential_id)
}
