//! Read access to [`User`] records.

use std::sync::Arc;

use super::cache::RecordCache;
use super::keys;
use crate::backend::Backend;
use postern_core::engine::InternalError;
use postern_core::model::{Account, Timestamp, User, UserId};
use postern_core::port::{Key, LoadedRecord, Revision};

/// Loads [`User`] records, with a cache of decrypted accounts.
#[derive(Clone)]
pub struct UserRepository {
    pub(super) backend: Arc<Backend>,
    pub(super) account_cache: Arc<RecordCache<User>>,
}

impl UserRepository {
    pub(crate) fn new(backend: Arc<Backend>) -> Self {
        Self { account_cache: Arc::default(), backend }
    }

    /// Returns the inactivity expiry for an account last used at `now`, or `None` if it never expires.
    pub(crate) fn account_expiry(&self, user: &User, now: Timestamp) -> Option<Timestamp> {
        let is_permanent = user.account.as_ref().is_some_and(Account::is_permanent);
        self.backend.settings.unused_account_ttl.filter(|_| !is_permanent).map(|ttl| now + ttl)
    }

    /// Loads a [`User`], defaulting to an empty record.
    pub(crate) async fn load_or_default(&self, id: UserId, now: Timestamp) -> Result<User, InternalError> {
        Ok(self.load(id, now).await?.map(|(user, _)| user).unwrap_or_default())
    }

    pub(crate) async fn load(&self, id: UserId, now: Timestamp) -> Result<Option<(User, Revision)>, InternalError> {
        let key = keys::user(id);
        let Some(LoadedRecord { value, revision }) = self.backend.store.load(&key, now).await? else {
            return Ok(None);
        };
        Ok(Some((self.decrypt(&key, value)?, revision)))
    }

    /// Decrypts a record that the caller has loaded.
    pub(crate) fn decrypt(&self, key: &Key, ciphertext: Vec<u8>) -> Result<User, InternalError> {
        if let Some(user) = self.account_cache.get(key, &ciphertext) {
            return Ok(user);
        }
        let user: User = self.backend.records.open(key, &ciphertext)?;
        // Visitors are not cached, because anonymous requests could otherwise evict accounts.
        if user.account.is_some() {
            self.account_cache.insert(key, ciphertext, &user);
        }
        Ok(user)
    }
}
