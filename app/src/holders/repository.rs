//! Read access to holder records.

use std::sync::Arc;

use super::cache::RecordCache;
use super::keys;
use crate::backend::Backend;
use postern_core::engine::InternalError;
use postern_core::model::{Holder, HolderId, Timestamp};
use postern_core::port::{LoadedRecord, Revision};

/// Loads holder records, with a cache of decrypted accounts.
#[derive(Clone)]
pub struct HolderRepository {
    pub(super) backend: Arc<Backend>,
    pub(super) account_cache: Arc<RecordCache<Holder>>,
}

impl HolderRepository {
    pub(crate) fn new(backend: Arc<Backend>) -> Self {
        Self { account_cache: Arc::default(), backend }
    }

    /// Returns when an account expires if nobody uses it from now on; `None`: never.
    pub(crate) fn account_expiry(&self, now: Timestamp) -> Option<Timestamp> {
        self.backend.settings.unused_lasts.map(|lasts| now + lasts)
    }

    pub(crate) async fn load(&self, id: HolderId, now: Timestamp) -> Result<Option<(Holder, Revision)>, InternalError> {
        let place = keys::holder(id);
        let Some(LoadedRecord { value, revision }) = self.backend.store.load(&place, now).await? else {
            return Ok(None);
        };
        if let Some(holder) = self.account_cache.get(&place, &value) {
            return Ok(Some((holder, revision)));
        }
        let holder: Holder = self.backend.records.open(&place, &value)?;
        // Visitors are not kept, because anybody can become one.
        if holder.account.is_some() {
            self.account_cache.keep(&place, value, &holder);
        }
        Ok(Some((holder, revision)))
    }
}
