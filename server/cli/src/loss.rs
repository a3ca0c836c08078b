//! Detects a store that has gone back to older data, as after a snapshot was rolled back. Postern refuses to use such a
//! store until the operator restores a backup or runs `postern accept-loss`.

use std::sync::Arc;

use anyhow::{Result, bail};
use postern_backup::{BackupSealer, OpenError, StoreState};
use postern_backup_files::find_later_changes;
use postern_config::{Config, HAS_ORGANISATION};
use postern_core::port::{Clock as _, Store};
use postern_core::seal::MasterBytes;
use postern_platform::{SystemClock, SystemEntropy};
use postern_store::OpenStore;

use crate::commands::{self, Connection, Request};
use crate::launch;
use crate::output::outln;
use crate::portal::Portal;

/// Checks that the backup and journal files contain no changes that the store lacks. Call this before anything writes
/// to the store, because after a write the store and those files have diverged.
///
/// # Errors
///
/// Fails with [`DataLoss`](postern_backup_files::DataLoss) if the store is behind the files in `backup.dir`.
pub async fn check_not_behind(config: &Config, store: &dyn Store, keys: &[MasterBytes]) -> Result<()> {
    if let Some(backup) = &config.backup
        && let Some(sealer) = BackupSealer::new(keys, Arc::new(SystemEntropy))
        && let Some(error) = find_later_changes(&backup.dir, store, sealer).await?
    {
        bail!(error);
    }
    Ok(())
}

/// Runs [`check_not_behind`] for the start of a portal on Redis, unless an instance has seen the loss happen. The portal
/// then starts, and is closed if the loss requires it.
///
/// # Errors
///
/// As [`check_not_behind`], and if Redis is unavailable.
pub async fn check_redis_not_behind(config: &Config, store: &OpenStore, keys: &[MasterBytes]) -> Result<()> {
    if config.store().is_shared() && store.rollback().await?.is_none() {
        check_not_behind(config, &*store.store(), keys).await?;
    }
    Ok(())
}

/// Runs `postern accept-loss`.
pub(crate) async fn accept(portal: &dyn Portal, config: &Config) -> Result<()> {
    let mut is_recorded = false;
    if config.store().is_shared() || (config.store().exists() && Connection::open(&config.data_dir).await?.is_none()) {
        let open_store = config.store().open_for_upgrade().await?;
        let store = &*postern_migrations::readable(&open_store).await?;
        let keys = config.existing_master_keys()?;
        let now = SystemClock.now();
        let needs_upgrade = match postern_backup::check(store, &keys, None, HAS_ORGANISATION, now).await {
            Ok(StoreState::Empty) => bail!("the store is empty: restore a backup, or start the portal"),
            Ok(StoreState::Initialized { .. }) => false,
            Err(OpenError::NeedsUpgrade) => true,
            Err(error) => bail!(error),
        };

        // If the store is embedded or needs an upgrade, record the acceptance directly. The request below and
        // `postern upgrade` would both refuse to open such a store while it is behind its backups.
        is_recorded = needs_upgrade || !config.store().is_shared();
        if is_recorded {
            postern_backup::accept_loss(store, &SystemEntropy, now).await?;
        }
        open_store.forget_rollback().await?;
        if needs_upgrade {
            outln!("Run `{}`, and then this command again.", launch::command("upgrade"));
            return Ok(());
        }
    }
    commands::run(portal, config, Request::AcceptLoss { is_recorded }, false).await
}
