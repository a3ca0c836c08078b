//! Backs up and restores in-memory stores.

use std::collections::BTreeSet;
use std::sync::Arc;

use futures::TryStreamExt as _;
use postern_app::Services;
use postern_backup::{BackupSealer, RestoreReport, Restorer, Scratch, Snapshot};
use postern_core::model::{Secret, Timestamp};
use postern_core::port::{Key, Store, StoreError, StoredValue};
use postern_sign_in::factors;
use postern_testing::SeededEntropy;
use postern_vault::VaultRepository;

/// A backup in memory, which a test can change and restore repeatedly.
#[derive(Clone, Debug)]
pub struct Backup {
    pub values: Vec<StoredValue>,
    pub as_of: Timestamp,
    pub position: Option<u64>,
    pub is_move: bool,
}

impl Backup {
    pub fn damaged_keys(&self, sealer: &BackupSealer) -> BTreeSet<Key> {
        self.load().and_then(|snapshot| snapshot.damaged_keys(sealer)).expect("a database")
    }

    pub fn repair_from(&mut self, earlier: &Self, damaged: &BTreeSet<Key>, sealer: &BackupSealer) -> BTreeSet<Key> {
        let [mut snapshot, earlier] = [&*self, earlier].map(|backup| backup.load().expect("a database"));
        let repaired = snapshot.repair_from(&earlier, damaged, sealer).expect("a database");
        self.values = snapshot.values.select(|_| true).flatten().collect();
        repaired
    }

    fn load(&self) -> Result<Snapshot, StoreError> {
        let Self { as_of, position, is_move, .. } = *self;
        let snapshot = Snapshot { values: scratch().values(), as_of, position, is_move };
        snapshot.values.extend(&self.values)?;
        Ok(snapshot)
    }
}

pub fn scratch() -> Scratch {
    Scratch::new(redb::backends::InMemoryBackend::new()).expect("a database")
}

pub async fn back_up(portal: &Services, now: Timestamp) -> Backup {
    let (history, pages) = portal.backups.backup().await.expect("a store");
    let values = pages.try_concat().await.expect("a backup");
    Backup { values, as_of: now, position: history.position, is_move: false }
}

/// Restores a backup over a store, which may be empty, as `postern restore --replace` does on Redis. The master key is
/// `[1; 32]`. `Maintenance::complete_restore` then rebuilds the derived records and queues the emails.
pub async fn restore_over(store: &dyn Store, backup: &Backup, now: Timestamp) -> Result<RestoreReport, StoreError> {
    let masters = [Secret::new([1; 32])];
    let methods = factors::built_in(1).methods();
    let restorer = Restorer::new(&masters, Arc::new(SeededEntropy::new(9)), &methods, VaultRepository::page_keys, now)
        .expect("a master key");
    let exists = !store.is_empty_except(&[], now).await?;
    let plan = restorer.plan(backup.load()?, exists.then_some(store)).await?;
    match plan.report.problems.first() {
        Some(problem) => Err(StoreError::WrongState(problem.clone())),
        None if plan.report.has_diverged => Err(StoreError::WrongState("the store has diverged".to_owned())),
        None => plan.write(store, |_, _| ()).await,
    }
}
