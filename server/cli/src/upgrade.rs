//! `postern upgrade`: backs up a store of an earlier release, and migrates it. `postern serve` does the same for the
//! embedded store.

use std::path::PathBuf;
use std::sync::Arc;

use anyhow::{Context as _, Result, ensure};
use postern_backup::{MIGRATIONS, OpenError, STORE_VERSION, Upgrade, check_build};
use postern_backup_files::write_offline_backup;
use postern_config::{Config, HAS_ORGANISATION};
use postern_core::model::Timestamp;
use postern_core::port::Clock as _;
use postern_platform::{SystemClock, SystemEntropy};
use postern_store::OpenStore;
use serde_json::json;

use crate::loss::check_not_behind;
use crate::output::outln;
use crate::portal::Portal;
use crate::safety_copy::{self, BEFORE_UPGRADE};
use crate::{progress, scratch};

/// Returns the folder for the backup that is made before an upgrade. It is a separate folder, so that `backup.keep`
/// does not delete this backup.
pub(crate) fn backup_dir(config: &Config) -> PathBuf {
    config.safety_copy_dir().join(BEFORE_UPGRADE)
}

const ADVICE: &str =
    "This version rejects some things that earlier versions allowed: read \"Upgrading\" in CHANGELOG.md.";

const NOT_UPLOADED: &str = "the store was not upgraded, because its backup cannot be uploaded to backup.bucket; add \
    --no-upload to keep the backup on this machine only";

/// A finished upgrade.
pub struct UpgradeReport {
    /// The backup that was made first. `None` if an earlier, interrupted upgrade had already made it.
    backup: Option<PathBuf>,
    /// The folder in the bucket to which the backup was uploaded before the migration.
    upload: Option<String>,
}

/// Upgrades the store, rebuilds the indexes, and prints what it has done. If `uploads` is set and there is a bucket,
/// the migration begins only when the backup is in that bucket.
pub(crate) async fn run(portal: &dyn Portal, config: &Config, uploads: bool, prints_json: bool) -> Result<()> {
    ensure!(config.store().exists(), "there is no store in {}; check data_dir", config.data_dir.display());
    let store = config.store().open().await?;
    if config.is_deployment() {
        store.check_replica_setting().await?;
    }

    let spinner = progress::spinner("Upgrading");
    let report = back_up_and_migrate(config, &store, uploads, SystemClock.now()).await?;
    if report.is_some() {
        let rebuilt = rebuild_indexes(portal, config, &store).await;
        rebuilt.context("the store was upgraded, but its indexes were not rebuilt; starting the portal does that")?;
    }
    drop(spinner);

    let is_upgraded = report.is_some();
    let (backup, upload) = report.map_or((None, None), |report| (report.backup, report.upload));
    let backup = backup.map(|path| path.display().to_string());

    if prints_json {
        outln!("{}", json!({ "upgraded": is_upgraded, "backup": backup, "upload": upload }));
    } else if let Some(backup) = backup {
        outln!("Upgraded. To go back, use the previous version to restore {backup}");
        if let Some(url) = upload {
            outln!("That backup is also in {url}");
        }
    } else if is_upgraded {
        outln!("Upgraded.");
    } else {
        outln!("The store needs no upgrade.");
    }
    if is_upgraded && !prints_json {
        outln!("{ADVICE}");
    }
    Ok(())
}

/// Rebuilds the store's indexes. The portal would do this when it starts, but commands that run before then need the
/// indexes too.
async fn rebuild_indexes(portal: &dyn Portal, config: &Config, store: &OpenStore) -> Result<()> {
    let keys = config.existing_master_keys()?;
    let services = portal.open_on_store(config, store, &keys).await?;
    Ok(services.maintenance.rebuild_if_needed().await?)
}

/// Upgrades the store when the portal starts, or finishes an interrupted upgrade. Returns `None` if it needs neither.
/// The backup is uploaded in the background, because a start never waits for the bucket.
///
/// # Errors
///
/// Fails if an instance is running, the store cannot be opened or written, or the backup cannot be made.
pub async fn upgrade_store(config: &Config, open_store: &OpenStore, now: Timestamp) -> Result<Option<UpgradeReport>> {
    let report = back_up_and_migrate(config, open_store, false, now).await?;
    if report.is_some() {
        tokio::spawn(upload_and_log(config.clone()));
    }
    Ok(report)
}

async fn upload_and_log(config: Config) {
    match safety_copy::upload(&config, BEFORE_UPGRADE).await {
        Ok(Some(url)) => tracing::info!(url, "the backup from before the upgrade was uploaded"),
        Ok(None) => {}
        Err(error) => {
            let dir = backup_dir(&config);
            tracing::error!(%error, dir = %dir.display(), "cannot upload the backup from before the upgrade");
        }
    }
}

async fn back_up_and_migrate(
    config: &Config,
    open_store: &OpenStore,
    uploads: bool,
    now: Timestamp,
) -> Result<Option<UpgradeReport>> {
    let store = &*open_store.store();
    check_build(store, HAS_ORGANISATION, now).await?;
    let keys = config.existing_master_keys()?;
    let expected = postern_store::read_marker(&config.data_dir)?;
    let found = match Upgrade::find(store, MIGRATIONS, &keys, expected.as_deref(), Arc::new(SystemEntropy), now).await {
        Err(OpenError::NoMasterKey) => return Err(config.missing_master_key_error().into()),
        found => found?,
    };
    let Some(mut upgrade) = found else { return Ok(None) };

    postern_store::check_no_instances(store).await?;
    check_not_behind(config, store, &keys).await?;
    let scratch = scratch::create(config, 0)?;
    tracing::info!(from = upgrade.next_migration().from, to = STORE_VERSION, "upgrading the store");

    let (mut backup, mut upload) = (None, None);
    if !upgrade.has_begun() {
        let dir = backup_dir(config);
        let path = write_offline_backup(upgrade.backup(), &dir, now).await.with_context(|| {
            format!("the store was not upgraded, because it cannot be backed up to {}", dir.display())
        })?;
        tracing::info!(path = %path.display(), "the store was backed up for its upgrade");
        if uploads {
            upload = safety_copy::upload(config, BEFORE_UPGRADE).await.context(NOT_UPLOADED)?;
        }
        backup = Some(path);
    }

    upgrade.begin().await?;
    // Check again, because an instance may have started during the backup.
    postern_store::check_no_instances(store).await.context("the upgrade is unfinished")?;
    upgrade.finish(&scratch).await.context("the upgrade is unfinished")?;

    tracing::warn!(version = STORE_VERSION, advice = ADVICE, "the store was upgraded");
    Ok(Some(UpgradeReport { backup, upload }))
}
