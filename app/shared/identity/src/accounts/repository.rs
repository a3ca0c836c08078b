//! Loads the records of visitors and accounts, and related records such as the address index and the list of an
//! account's grants.

#![expect(clippy::disallowed_fields, reason = "a repository")]

use std::collections::HashSet;
use std::sync::Arc;

use postern_core::engine::{InternalError, RecordKey, Result, Transaction};
use postern_core::model::{
    Browser, BrowserId, DeviceHandle, Email, EmailAddress, Timestamp, User, UserId, UserName, normalized_login_name,
};
use postern_core::port::{LoadedRecord, Revision};

use super::addresses::{address_of, has_address, is_recipient};
use super::cache::RecordCache;
use super::records::{AddressEntry, EmailRecord, GrantIndex};
use super::tables;
use super::unique::credentials;
use crate::backend::Backend;

/// A user id that is loaded when an index lookup finds nothing. A miss then takes as long as a hit, so timing does not
/// reveal who has an account.
const DUMMY_ID: [u8; 16] = [0; 16];

/// How many addresses are looked up in one call to the store.
const ADDRESS_BATCH: usize = 500;

/// An account and its id.
pub struct FoundAccount {
    /// The id, which the record itself does not contain.
    pub id: UserId,
    /// The record as it was when it was read.
    pub user: User,
}

impl FoundAccount {
    /// Returns the `BrowserId` that this account has stored for `browser`, or `None` if the browser is not one of the
    /// account's known browsers.
    pub fn known_browser(&self, browser: &Browser) -> Option<BrowserId> {
        let account = self.user.account.as_ref()?;
        browser.devices.iter().copied().find(|device| account.is_known_browser(*device))
    }

    fn if_it_has(self, address: &EmailAddress) -> Result<Option<Self>, InternalError> {
        Ok((self.user.account.is_some() && has_address(&self.user, address)?).then_some(self))
    }
}

/// Loads users, and finds accounts by their unique keys. Clones share a cache of decrypted accounts.
#[derive(Clone)]
pub struct UserRepository {
    backend: Arc<Backend>,
    cache: Arc<RecordCache<User>>,
}

impl UserRepository {
    /// Creates a repository with an empty cache, which its clones share.
    pub fn new(backend: Arc<Backend>) -> Self {
        // Visitors are not cached, because anonymous requests could otherwise evict accounts.
        Self { backend, cache: Arc::new(RecordCache::keeping(|user: &User| user.account.is_some())) }
    }

    /// Loads a user's record and its revision, or returns `None` if there is none.
    ///
    /// # Errors
    /// Fails if the user's record is unreadable.
    pub async fn load(&self, id: UserId, now: Timestamp) -> Result<Option<(User, Revision)>, InternalError> {
        let key = tables::user(id);
        let Some(LoadedRecord { value, revision }) = self.backend.store.load(&key, now).await? else {
            return Ok(None);
        };
        Ok(Some((self.decrypt(&key, value)?, revision)))
    }

    /// Loads a [`User`], defaulting to an empty record.
    ///
    /// # Errors
    /// Fails if the user's record is unreadable.
    pub async fn load_or_default(&self, id: UserId, now: Timestamp) -> Result<User, InternalError> {
        Ok(self.load(id, now).await?.map_or_default(|(user, _)| user))
    }

    /// Loads accounts in one round trip. Deleted accounts are left out. Corrupt accounts are logged and left out too.
    pub async fn load_accounts(&self, ids: &[UserId]) -> Result<Vec<FoundAccount>, InternalError> {
        let keys: Vec<_> = ids.iter().copied().map(tables::user).collect();
        let records = self.backend.records.load_each_readable(&keys, self.backend.now()).await?;

        let users = ids.iter().zip(records).filter_map(|(&id, record)| Some(FoundAccount { id, user: record?.0 }));
        Ok(users.filter(|found| found.user.account.is_some()).collect())
    }

    /// Loads the index of an account's OpenID grants, which is empty if none is stored.
    ///
    /// # Errors
    /// Fails if the account's index of grants is unreadable.
    pub async fn grant_index(&self, id: UserId) -> Result<GrantIndex, InternalError> {
        Ok(self.backend.get(&tables::grant_index(id)).await?.unwrap_or_default())
    }

    /// Returns whether the account is still signed in on `device`, either with a session or with an OpenID Connect
    /// grant.
    ///
    /// # Errors
    /// Fails if the account or its index of grants is unreadable.
    pub async fn is_signed_in_on(&self, id: UserId, device: DeviceHandle) -> Result<bool, InternalError> {
        // Read the account before its grants. If the account has no session on the device, the device cannot obtain a
        // new grant between the two reads.
        let user = self.load_or_default(id, self.backend.now()).await?;
        let has_session = user.sessions.iter().any(|session| session.is_on(device));
        Ok(has_session || self.has_grants_on(id, &user, device).await?)
    }

    pub(crate) async fn has_grants_on(
        &self,
        id: UserId,
        user: &User,
        device: DeviceHandle,
    ) -> Result<bool, InternalError> {
        let may_have_grants =
            user.account.as_ref().is_some_and(|it| it.organisation.has_grants) && !user.is_signed_out(device);
        Ok(may_have_grants && self.grant_index(id).await?.has_device(device))
    }

    /// Loads the record of the last email to each account, in one round trip. The entry is `None` if that email went to
    /// a former address, or if the record is corrupt, which is logged.
    pub async fn last_emails(&self, accounts: &[FoundAccount]) -> Result<Vec<Option<EmailRecord>>, InternalError> {
        let keys: Vec<_> = accounts.iter().map(|found| tables::last_email(found.id)).collect();
        let records = self.backend.records.load_each_readable(&keys, self.backend.now()).await?;

        let emails = accounts.iter().zip(records).map(|(found, record)| {
            let Some((email, _)) = record else { return Ok(None) };
            let is_current = has_address(&found.user, &email.to).map_err(InternalError::from);
            InternalError::skip_unreadable(is_current.map(|is_current| is_current.then_some(email)))
        });
        emails.collect()
    }

    /// Decrypts a record that the caller has loaded.
    ///
    /// # Errors
    /// Fails if the record cannot be decrypted or decoded.
    pub fn decrypt(&self, key: &RecordKey<User>, ciphertext: Vec<u8>) -> Result<User, InternalError> {
        self.cache.get_or_open(key, ciphertext, |ciphertext| self.backend.records.open(key, ciphertext))
    }

    /// Deletes a visitor's record, and returns whether there was one.
    pub(crate) async fn remove_visitor(&self, id: UserId, now: Timestamp) -> Result<bool, InternalError> {
        Ok(self.backend.store.remove(&tables::user(id), now).await?)
    }

    /// Removes a deleted user from memory.
    pub(super) fn forget(&self, id: UserId) {
        self.cache.remove(&tables::user(id));
    }

    pub(super) async fn address_entry(
        &self,
        address: &EmailAddress,
        now: Timestamp,
    ) -> Result<Option<AddressEntry>, InternalError> {
        let key = tables::address(&self.backend.lookup, &address.normalized());
        Ok(self.backend.records.load(&key, now).await?.map(|(entry, _)| entry))
    }

    /// Returns the account whose current address is `address`. Hits and misses take the same number of round trips, so
    /// that timing does not reveal who has an account.
    ///
    /// # Errors
    /// Fails if the address's index entry or account is unreadable.
    pub async fn find_by_address(
        &self,
        address: &EmailAddress,
        now: Timestamp,
    ) -> Result<Option<FoundAccount>, InternalError> {
        let id = self.address_entry(address, now).await?.map_or(UserId::from(DUMMY_ID), |entry| entry.user);
        let user = self.load_or_default(id, now).await?;
        FoundAccount { id, user }.if_it_has(address)
    }

    /// Like [`Self::find_by_address`], but faster for a returning browser. If the address belongs to the account that
    /// `browser` last signed in to, the lookup takes only one round trip to the store.
    pub async fn find_for_browser(
        &self,
        address: &EmailAddress,
        browser: &Browser,
        now: Timestamp,
    ) -> Result<Option<FoundAccount>, InternalError> {
        let Some(&(last_id, _)) = browser.accounts.first() else { return self.find_by_address(address, now).await };
        let entry_key = tables::address(&self.backend.lookup, &address.normalized());
        let last_key = tables::user(last_id);
        let [entry, last] = match self.backend.get_sealed_pair([entry_key.untyped(), last_key.untyped()]).await {
            // The browser's last account may be the corrupt record. That must not stop the browser from signing in to a
            // different account, so fall back to the normal lookup.
            Err(error) if error.is_corruption() => return self.find_by_address(address, now).await,
            loaded => loaded?,
        };

        let id = match entry {
            Some(entry) => self.backend.records.open(&entry_key, &entry.value)?.user,
            None => UserId::from(DUMMY_ID),
        };
        let user = match last {
            Some(last) if id == last_id => self.decrypt(&last_key, last.value)?,
            _ => self.load_or_default(id, now).await?,
        };
        FoundAccount { id, user }.if_it_has(address)
    }

    /// Returns `address` spelt exactly as its account stores it, or `None` if no account has the address.
    ///
    /// Emails must go to the stored spelling, because a mail server may treat `Ada@` and `ada@` as different mailboxes
    /// (RFC 5321, section 2.4). Hits and misses take the same number of round trips.
    ///
    /// # Errors
    /// Fails if the address's index entry or account is unreadable.
    pub async fn stored_spelling(
        &self,
        address: &EmailAddress,
        now: Timestamp,
    ) -> Result<Option<EmailAddress>, InternalError> {
        let Some(found) = self.find_by_address(address, now).await? else { return Ok(None) };
        Ok(address_of(&found.user)?)
    }

    /// Returns the ID of the account that `email` is addressed to. The recipient must be the account's current address,
    /// spelt exactly as it is stored.
    pub async fn recipient_account(&self, email: &Email) -> Result<Option<UserId>> {
        let Some(found) = self.find_by_address(&email.to, self.backend.now()).await? else {
            return Ok(None);
        };
        Ok(is_recipient(&found.user, &email.to)?.then_some(found.id))
    }

    /// Returns the account that has the passkey with this credential ID. Hits and misses take the same number of round
    /// trips.
    ///
    /// # Errors
    /// Fails if the key's index entry or account is unreadable.
    pub async fn find_by_credential(
        &self,
        credential: &[u8],
        now: Timestamp,
    ) -> Result<Option<FoundAccount>, InternalError> {
        let id = self.last_holder(credential, now).await?.unwrap_or(UserId::from(DUMMY_ID));
        let user = self.load_or_default(id, now).await?;
        let has_key = user.account.is_some() && credentials(&user).any(|other| other == credential);
        Ok(has_key.then_some(FoundAccount { id, user }))
    }

    /// Returns the account whose current login name or address is `text`, and the revision of its record. This bypasses
    /// the cache, because the login is about to change the record anyway.
    ///
    /// # Errors
    /// Fails if the index entry or the account is unreadable.
    pub async fn find_by_login(
        &self,
        text: &str,
        now: Timestamp,
    ) -> Result<Option<(FoundAccount, Revision)>, InternalError> {
        let name = normalized_login_name(text);
        let address = text.parse::<EmailAddress>().ok();
        let id = if let Some(address) = &address {
            self.find_by_principal_name_or_address(address, now).await?
        } else {
            self.find_by_login_name(&name, now).await?
        };

        let Some(id) = id else { return Ok(None) };
        let Some((user, revision)) = self.backend.records.load(&tables::user(id), now).await? else { return Ok(None) };
        let is_current = match (&user.account, &address) {
            (Some(account), _) if account.has_login_name(&name) => true,
            (Some(_), Some(address)) => has_address(&user, address)?,
            _ => false,
        };
        Ok(is_current.then_some((FoundAccount { id, user }, revision)))
    }

    /// Looks up a name such as `ada@example.org`, which may be a directory's user principal name or an email address.
    ///
    /// Returns `None` if it is the principal name of one account and the current address of another, because the client
    /// could mean either. Takes one round trip, unless two accounts are involved.
    async fn find_by_principal_name_or_address(
        &self,
        address: &EmailAddress,
        now: Timestamp,
    ) -> Result<Option<UserId>, InternalError> {
        let name = address.normalized();
        let name_key = tables::login_name(&self.backend.lookup, &name);
        let address_key = tables::address(&self.backend.lookup, &name);
        let keys = [name_key.untyped(), address_key.untyped()];
        let loaded = self.backend.store.load_each(&keys, now).await?;

        let records = &self.backend.records;
        match loaded.as_slice() {
            [Some(holder), Some(owner)] => {
                let holder = records.open(&name_key, &holder.value)?;
                let owner = records.open(&address_key, &owner.value)?.user;
                let is_contested = owner != holder && self.find_by_address(address, now).await?.is_some();
                Ok((!is_contested).then_some(holder))
            }
            [Some(holder), None] => Ok(Some(records.open(&name_key, &holder.value)?)),
            [None, Some(owner)] => Ok(Some(records.open(&address_key, &owner.value)?.user)),
            _ => Ok(None),
        }
    }

    /// Looks up a name as a login name from the directory and as a user name, in one round trip. If both match, the
    /// name from the directory wins.
    async fn find_by_login_name(&self, name: &str, now: Timestamp) -> Result<Option<UserId>, InternalError> {
        let lookup = &self.backend.lookup;
        let mut keys = vec![tables::login_name(lookup, name)];
        keys.extend(name.parse::<UserName>().ok().map(|name| tables::user_name(lookup, &name)));

        Ok(self.backend.records.load_each(&keys, now).await?.into_iter().flatten().next())
    }

    /// Returns the id of the account that has or had a user name.
    ///
    /// # Errors
    /// Fails if the name's index entry is unreadable.
    pub async fn find_by_name(&self, name: &UserName) -> Result<Option<UserId>, InternalError> {
        self.backend.get(&tables::user_name(&self.backend.lookup, name)).await
    }

    /// Returns the id of the account that has the address now, can still restore it, or keeps it reserved. That account
    /// may have been deleted.
    ///
    /// # Errors
    /// Fails if the address's index entry is unreadable.
    pub async fn address_owner(
        &self,
        tx: &mut Transaction<'_>,
        address: &EmailAddress,
    ) -> Result<Option<UserId>, InternalError> {
        Ok(tx.get(&tables::address(&self.backend.lookup, &address.normalized())).await?.map(|entry| entry.user))
    }

    /// Returns whether an address is reserved. Nobody can sign up with a reserved address, although the account that
    /// had it has changed its address or been deleted.
    ///
    /// # Errors
    /// Fails if the address's index entry is unreadable.
    pub async fn is_reserved(&self, address: &EmailAddress) -> Result<bool, InternalError> {
        Ok(self.address_entry(address, self.backend.now()).await?.is_some_and(|entry| entry.is_reserved))
    }

    /// Filters a list of normalised addresses, and returns the addresses that some account has now, can still restore,
    /// or keeps reserved.
    pub async fn in_use(&self, addresses: &[String]) -> Result<HashSet<String>, InternalError> {
        let mut in_use = HashSet::new();
        for batch in addresses.chunks(ADDRESS_BATCH) {
            let keys: Vec<_> = batch.iter().map(|it| tables::address(&self.backend.lookup, it).untyped()).collect();
            let entries = self.backend.store.load_each(&keys, self.backend.now()).await?;
            in_use.extend(batch.iter().zip(entries).filter(|(_, entry)| entry.is_some()).map(|(it, _)| it.clone()));
        }
        Ok(in_use)
    }

    /// Returns whether an address belongs to an account, or is reserved for one.
    ///
    /// # Errors
    /// Fails if the address's index entry or account is unreadable.
    pub async fn has_account(&self, address: &EmailAddress, now: Timestamp) -> Result<bool, InternalError> {
        Ok(self.find_by_address(address, now).await?.is_some() || self.is_reserved(address).await?)
    }

    /// Returns whether an address belongs to a disabled account, or is reserved for one.
    ///
    /// # Errors
    /// Fails if the address's index entry or account is unreadable.
    pub async fn is_disabled(&self, address: &EmailAddress, now: Timestamp) -> Result<bool, InternalError> {
        let Some(entry) = self.address_entry(address, now).await? else { return Ok(false) };
        Ok(self.load_or_default(entry.user, now).await?.is_disabled_or_ended(now))
    }

    /// Returns whether an address such as `ada+x@example.org` reaches the mailbox of a disabled account.
    ///
    /// # Errors
    /// Fails if the address's index entry or account is unreadable.
    pub async fn is_subaddress_of_disabled_account(&self, address: &EmailAddress) -> Result<bool, InternalError> {
        match address.without_subaddress().parse() {
            Ok(mailbox) if address.without_subaddress() != address.normalized() => {
                self.is_disabled(&mailbox, self.backend.now()).await
            }
            _ => Ok(false),
        }
    }

    /// Returns whether the store has a record that this passkey was removed.
    ///
    /// # Errors
    /// Fails if the key's index entry is unreadable.
    pub async fn is_removed(&self, credential: &[u8], now: Timestamp) -> Result<bool, InternalError> {
        let entry = self.backend.records.load(&tables::credential(&self.backend.lookup, credential), now).await?;
        Ok(entry.is_some_and(|(entry, _)| entry.is_removed))
    }

    /// Returns the id of the account that has this passkey. For a removed passkey, returns the account that had it, as
    /// long as the store still has a record of the removal.
    ///
    /// # Errors
    /// Fails if the credential's index entry is unreadable.
    pub async fn last_holder(&self, credential: &[u8], now: Timestamp) -> Result<Option<UserId>, InternalError> {
        let entry = self.backend.records.load(&tables::credential(&self.backend.lookup, credential), now).await?;
        Ok(entry.map(|(entry, _)| entry.user))
    }
}
