//! Detects a store that has gone back to older data, as after a snapshot was rolled back. Postern refuses to use such a
//! store until the operator restores a backup or runs `postern accept-loss`.

use std::sync::Arc;

use anyhow::{Result, bail};
use postern_backup::{BackupSealer, OpenError, Purpose};
use postern_backup_files::{DataLoss, find_later_changes};
use postern_config::Config;
use postern_core::port::{Clock as _, Store};
use postern_core::seal::MasterBytes;
use postern_platform::{SystemClock, SystemEntropy};
use postern_store::{OpenStore, has_instances};

use crate::commands::{self, Connection, Request};
use crate::inspection::inspect;
use crate::launch;
use crate::output::outln;
use crate::portal::Portal;

/// Checks that the backup and journal files contain no changes that the store lacks. Call this before anything writes
/// to the store, because after a write the store and those files have diverged.
///
/// # Errors
///
/// Fails with [`DataLoss`] if the store is behind the files in `backup.dir`.
pub async fn check_not_behind(config: &Config, store: &dyn Store, keys: &[MasterBytes]) -> Result<()> {
    if let Some(backup) = &config.backup
        && let Some(sealer) = BackupSealer::new(keys, Arc::new(SystemEntropy))
        && let Some(error) = find_later_changes(&backup.dir, store, sealer).await?
    {
        bail!(error);
    }
    Ok(())
}

/// Closes the portal if its Redis [is behind](check_not_behind). Commands still work then, so that an operator can
/// revoke access again. But after their first write, the next start could no longer prove the loss.
///
/// # Errors
///
/// Fails if Redis is unavailable.
pub async fn close_if_behind(config: &Config, store: &OpenStore, keys: &[MasterBytes]) -> Result<()> {
    // If a running instance has recorded the rollback, it has already decided whether to close the portal. A lease
    // without that record proves nothing, because the older data may contain the lease of a stopped instance.
    if !store.is_shared() || (store.rollback().await?.is_some() && has_instances(&*store.store()).await?) {
        return Ok(());
    }
    if let Err(error) = check_not_behind(config, &*store.store(), keys).await {
        let loss: DataLoss = error.downcast()?;
        store.record_lost_access_change(SystemClock.now()).await?;
        eprintln!("postern: the portal admits nobody; {loss}");
    }
    Ok(())
}

/// Runs `postern accept-loss`.
pub(crate) async fn accept(portal: &dyn Portal, config: &Config) -> Result<()> {
    let is_recorded =
        config.store().is_shared() || (config.store().exists() && Connection::open(&config.data_dir).await?.is_none());
    if is_recorded {
        let open_store = config.store().open_for_upgrade().await?;
        let store = &*postern_migrations::readable(&open_store).await?;
        let now = SystemClock.now();
        let needs_upgrade = inspect(config, &open_store, Purpose::Command).await.map(|_| false).or_else(|error| {
            if matches!(error.downcast_ref(), Some(OpenError::NeedsUpgrade)) { Ok(true) } else { Err(error) }
        })?;
        // Record the acceptance directly, because the request below and `postern upgrade` would both find that the
        // store is behind its backups.
        postern_backup::accept_loss(store, &SystemEntropy, now).await?;
        open_store.forget_rollback().await?;
        if needs_upgrade {
            outln!("Run `{}`, and then this command again.", launch::command("upgrade"));
            return Ok(());
        }
    }
    commands::run(portal, config, Request::AcceptLoss { is_recorded }, false).await
}
