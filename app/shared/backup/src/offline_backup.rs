//! The backup that is made before an upgrade or a restore. It copies values without decoding them, so it works on every
//! version of the store.

use futures::stream::{BoxStream, StreamExt as _};
use postern_core::model::Timestamp;
use postern_core::port::{Scope, Store, StoreError, StoredValue};
use postern_maintenance::{Facts, STORE_VERSION, Stamp, load_settled_time};

use super::backup::{BackupSealer, backed_up_pages};

/// A backup of a store that no process writes to while the backup runs.
pub struct OfflineBackup<'a> {
    pub store_version: u32,
    /// The version of Postern that wrote the store, for display.
    pub release: &'static str,
    /// The public store ID. It is empty if the master keys do not open the store.
    pub identity: String,
    /// The number of the last commit.
    pub position: Option<u64>,
    pub sealer: BackupSealer,
    pub pages: BoxStream<'a, Result<Vec<StoredValue>, StoreError>>,
}

impl OfflineBackup<'_> {
    pub async fn begin(store: &dyn Store, sealer: BackupSealer, now: Timestamp) -> Result<Self, StoreError> {
        let store_version = Stamp::load(store, now).await?.map_or(STORE_VERSION, |stamp| stamp.version);
        let facts = Facts::read(store, now).await.unwrap_or_default();
        let identity = facts.open_identity(Some(&sealer.sealer)).ok().flatten().unwrap_or_default();

        load_settled_time(store, &sealer.sealer, now).await;
        let bounds = store.time_bounds(now);

        let scan = store.scan(Scope::Everything, bounds.earliest).await?;
        let position = scan.position();
        let release = if store_version == STORE_VERSION { env!("CARGO_PKG_VERSION") } else { "of another version" };
        Ok(Self { store_version, release, identity, position, sealer, pages: backed_up_pages(scan, bounds).boxed() })
    }
}
