//! Backs up and restores in-memory stores.

use std::sync::Arc;

use futures::TryStreamExt as _;
use postern_app::Services;
use postern_backup::{MIGRATIONS, RestoreReport, Restorer, Snapshot, Upgrade, version_key};
use postern_core::model::{Secret, Timestamp};
use postern_core::port::{Store, StoreError};
use postern_sign_in::factors;
use postern_testing::SeededEntropy;
use postern_vault::VaultRepository;

use super::{TestApp, masters};

pub async fn back_up(portal: &Services, now: Timestamp) -> Snapshot {
    let (position, pages) = portal.maintenance.backup().await.expect("a store");
    Snapshot {
        values: pages.try_concat().await.expect("a backup"),
        as_of: now,
        position,
        is_move: false,
        rolls_back_vaults: false,
    }
}

/// Restores a backup over a store, which may be empty, as `postern restore --replace` does on Redis. The master key is
/// `[1; 32]`. `Maintenance::complete_restore` then rebuilds the derived records and queues the emails.
pub async fn restore_over(store: &dyn Store, backup: &Snapshot, now: Timestamp) -> Result<RestoreReport, StoreError> {
    let masters = [Secret::new([1; 32])];
    let methods = factors::built_in(1).methods();
    let restorer = Restorer::new(&masters, Arc::new(SeededEntropy::new(9)), &methods, VaultRepository::page_keys, now)
        .expect("a master key");
    let exists = !store.is_empty_except(&[], now).await?;
    let plan = restorer.plan(backup.clone(), exists.then_some(store)).await;
    match plan.report.problems.first() {
        Some(problem) => Err(StoreError::WrongState(problem.clone())),
        None if plan.report.has_diverged => Err(StoreError::WrongState("the store has diverged".to_owned())),
        None => plan.write(store, |_, _| ()).await,
    }
}

impl TestApp {
    /// Runs all migrations on the store as it is, and what a start does after them.
    pub async fn upgrade_from_0_2_0(&self) {
        let now = self.now();
        self.store.put(version_key(), MIGRATIONS[0].from.to_string().into(), None, now).await.expect("a store");

        let entropy = Arc::new(SeededEntropy::new(9));
        let found = Upgrade::find(&*self.store, MIGRATIONS, &masters(&[1]), None, entropy, now).await;
        let mut upgrade = found.expect("a store").expect("an outdated store");
        upgrade.begin().await.expect("a store");
        upgrade.finish().await.expect("an upgrade");

        self.portal.maintenance.rebuild_if_needed().await.expect("a store");
    }
}
