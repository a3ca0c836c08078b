//! Read access to [`Holder`] records.

use std::sync::Arc;

use super::cache::RecordCache;
use super::keys;
use crate::backend::Backend;
use postern_core::engine::InternalError;
use postern_core::model::{Account, Holder, HolderId, Timestamp};
use postern_core::port::{Key, LoadedRecord, Revision};

/// Loads [`Holder`] records, with a cache of decrypted accounts.
#[derive(Clone)]
pub struct HolderRepository {
    pub(super) backend: Arc<Backend>,
    pub(super) account_cache: Arc<RecordCache<Holder>>,
}

impl HolderRepository {
    pub(crate) fn new(backend: Arc<Backend>) -> Self {
        Self { account_cache: Arc::default(), backend }
    }

    /// Returns the inactivity expiry for an account last used at `now`, or `None` if it never expires.
    pub(crate) fn account_expiry(&self, holder: &Holder, now: Timestamp) -> Option<Timestamp> {
        let is_permanent = holder.account.as_ref().is_some_and(Account::is_permanent);
        self.backend.settings.unused_account_ttl.filter(|_| !is_permanent).map(|ttl| now + ttl)
    }

    /// Loads a [`Holder`], defaulting to an empty record.
    pub(crate) async fn load_or_default(&self, id: HolderId, now: Timestamp) -> Result<Holder, InternalError> {
        Ok(self.load(id, now).await?.map(|(holder, _)| holder).unwrap_or_default())
    }

    pub(crate) async fn load(&self, id: HolderId, now: Timestamp) -> Result<Option<(Holder, Revision)>, InternalError> {
        let key = keys::holder(id);
        let Some(LoadedRecord { value, revision }) = self.backend.store.load(&key, now).await? else {
            return Ok(None);
        };
        Ok(Some((self.decrypt(&key, value)?, revision)))
    }

    /// Decrypts a record that the caller has loaded.
    pub(crate) fn decrypt(&self, key: &Key, ciphertext: Vec<u8>) -> Result<Holder, InternalError> {
        if let Some(holder) = self.account_cache.get(key, &ciphertext) {
            return Ok(holder);
        }
        let holder: Holder = self.backend.records.open(key, &ciphertext)?;
        // Visitors are not cached, because anonymous requests could otherwise evict accounts.
        if holder.account.is_some() {
            self.account_cache.insert(key, ciphertext, &holder);
        }
        Ok(holder)
    }
}
