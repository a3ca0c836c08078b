//! Records a loss of data by writing a marker into the store. Every process sees the marker until a restore or an
//! operator removes it.

use postern_core::model::Timestamp;
use postern_core::port::{Cause, Checkpoint, Entropy, Key, Store, StoreError};
use postern_identity::accounts::tables::emptied_marker;
use postern_identity::portal_key;

use super::history::last_commit;
use super::service::Maintenance;

pub(super) fn loss_key() -> Key {
    portal_key("data-loss")
}

impl Maintenance {
    /// Marks the store as having lost data. `description` tells the operator what has happened, and what to do.
    pub async fn report_loss(&self, description: &str) -> Result<(), StoreError> {
        self.identity.backend.store.put(loss_key(), description.into(), None, self.identity.now()).await
    }

    /// Marks the store as having lost everything, which also stops sign-ups and scheduled backups.
    pub async fn report_emptied(&self, description: &str) -> Result<(), StoreError> {
        self.identity.backend.store.put(emptied_marker(), Vec::new(), None, self.identity.now()).await?;
        self.report_loss(description).await
    }

    pub async fn is_emptied(&self) -> Result<bool, StoreError> {
        Ok(self.identity.backend.store.load(&emptied_marker(), self.identity.now()).await?.is_some())
    }

    /// Runs [`accept_loss`] on the open store.
    pub async fn accept_loss(&self) -> Result<(), StoreError> {
        let _turn = self.backup_start.lock().await;
        accept_loss(self.store(), &*self.identity.backend.entropy, self.identity.now()).await
    }

    /// Returns the description of the reported loss of data, if there is one.
    pub async fn reported_loss(&self) -> Result<Option<String>, StoreError> {
        let marker = self.identity.backend.store.load(&loss_key(), self.identity.now()).await?;
        Ok(marker.map(|marker| String::from_utf8_lossy(&marker.value).into_owned()))
    }
}

/// Accepts a loss of data, so that the portal carries on without it. This removes the markers of the loss, and logs a
/// checkpoint so that existing backups are no longer reported as being ahead of the store.
pub async fn accept_loss(store: &dyn Store, entropy: &dyn Entropy, now: Timestamp) -> Result<(), StoreError> {
    let checkpoint = Checkpoint::new(entropy, last_commit(store, now).await?, Cause::Recovery);
    store.append(checkpoint.log_entry(), now).await?;
    store.remove(&emptied_marker(), now).await?;
    store.remove(&loss_key(), now).await.map(drop)
}
