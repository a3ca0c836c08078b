//! `postern upgrade`: backs up a store of an earlier release, and migrates it. `postern serve` does the same for the
//! embedded store.

use std::path::PathBuf;
use std::sync::Arc;

use anyhow::{Context as _, Result, bail, ensure};
use postern_backup::BackupSealer;
use postern_backup_files::write_offline_backup;
use postern_config::Config;
use postern_core::model::Timestamp;
use postern_core::port::Clock as _;
use postern_core::rules::AllowListEntry;
use postern_core::seal::MasterBytes;
use postern_identity::people::tables::rebuild_marker;
use postern_maintenance::{OpenError, Purpose, STORE_VERSION, StoreState};
use postern_migrations::{Context, FirstFile, NotUpgraded, REBUILD_AFTER_UPGRADE, Upgrade, files};
use postern_platform::{SystemClock, SystemEntropy};
use postern_store::{OpenStore, StoreConfig};
use serde_json::json;

use crate::inspection::inspect;
use crate::output::outln;
use crate::portal::Portal;
use crate::safety_copy::{self, BEFORE_UPGRADE};
use crate::{progress, scratch};

/// Returns the folder for the backup that is made before an upgrade. It is a separate folder, so that `backup.keep`
/// does not delete this backup.
pub(crate) fn backup_dir(config: &Config) -> PathBuf {
    config.safety_copy_dir().join(BEFORE_UPGRADE)
}

const ADVICE: &str = "This version rejects some things that earlier versions allowed: read the table in \
    docs/operate/upgrade.md#steps-for-your-version";

const NOT_UPLOADED: &str = "the store was not upgraded, because its backup cannot be uploaded to backup.bucket; add \
    --no-upload to keep the backup on this machine only";

/// A finished upgrade.
struct UpgradeReport {
    /// The backup that was made first. `None` if an earlier, interrupted upgrade had already made it.
    backup: Option<PathBuf>,
    /// The folder in the bucket to which the backup was uploaded before the migration.
    upload: Option<String>,
}

/// Upgrades the store, rebuilds the indexes, and prints what it has done. If `uploads` is set and there is a bucket,
/// the migration begins only when the backup is in that bucket.
pub(crate) async fn run(portal: &dyn Portal, config: &Config, uploads: bool, prints_json: bool) -> Result<()> {
    ensure!(config.store().exists(), "there is no store in {}; check data_dir", config.data_dir.display());
    let spinner = progress::spinner("Upgrading");
    let opened = config.store().open_for_upgrade().await;
    let report = upgrade_any_layout(config, opened, Trigger::Command { uploads }, SystemClock.now()).await?;
    drop(spinner);
    let rebuilt = rebuild_indexes(portal, config).await;
    let is_rebuilt =
        rebuilt.context("the store was upgraded, but its indexes were not rebuilt; starting the portal does that")?;

    let is_upgraded = report.is_some() || is_rebuilt;
    let (backup, upload) = report.map_or((None, None), |report| (report.backup, report.upload));
    let backup = backup.map(|path| path.display().to_string());

    if prints_json {
        outln!("{}", json!({ "upgraded": is_upgraded, "backup": backup, "upload": upload }));
    } else if let Some(backup) = backup {
        outln!("Upgraded. To go back to the previous version, you need {backup}");
        if let Some(url) = upload {
            outln!("That backup is also in {url}");
        }
    } else if is_upgraded {
        outln!("Upgraded. The backup that the interrupted run made is in {}", backup_dir(config).display());
    } else {
        outln!("The store needs no upgrade.");
    }
    if is_upgraded && !prints_json {
        outln!("{ADVICE}");
    }
    Ok(())
}

/// Rebuilds the store's indexes if this upgrade or an interrupted one has asked for that. The portal would do it when
/// it starts, but commands that run before then need the indexes too. Returns whether it has done so.
async fn rebuild_indexes(portal: &dyn Portal, config: &Config) -> Result<bool> {
    let store = config.store().open().await?;
    let marker = store.store().load(&rebuild_marker(), SystemClock.now()).await?;
    if marker.is_none_or(|marker| marker.value != REBUILD_AFTER_UPGRADE) {
        return Ok(false);
    }

    let _spinner = progress::spinner("Rebuilding the indexes");
    let keys = config.existing_master_keys()?;
    let services = portal.open_on_store(config, &store, &keys).await?;
    services.maintenance.rebuild_if_needed().await?;
    Ok(true)
}

/// Opens and [inspects](inspect) the store for serving. Upgrades the embedded store first, or finishes an interrupted
/// upgrade, and returns whether it needed either. The backup is uploaded in the background, because a start never waits
/// for the bucket.
///
/// # Errors
///
/// Fails if the store cannot be opened, served or written, or the backup cannot be made.
pub async fn open_at_start(config: &Config, now: Timestamp) -> Result<(OpenStore, bool)> {
    let opened = match config.store().open_with_retry().await {
        Ok(store) if inspect(config, &store, Purpose::Serve).await? != StoreState::Outdated => {
            return Ok((store, false));
        }
        Err(error) if config.store().is_shared() => bail!(error),
        opened => opened,
    };

    let is_upgraded = upgrade_any_layout(config, opened, Trigger::Start, now).await?.is_some();
    if is_upgraded {
        tracing::warn!(version = STORE_VERSION, advice = ADVICE, "the store was upgraded");
        tokio::spawn(upload_and_log(config.clone()));
    }
    // The upgrade has closed the store, and may have replaced its file.
    Ok((config.store().open_with_retry().await?, is_upgraded))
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

/// Returns what the steps of an upgrade or a restore need.
pub(crate) fn context(config: &Config, keys: &[MasterBytes], now: Timestamp) -> Result<Context> {
    let own_domains = config.settings.own_domains().filter_map(|entry| match entry {
        AllowListEntry::Domain(domain) => Some(domain.clone()),
        AllowListEntry::Address(_) => None,
    });
    Context::new(keys, Arc::new(SystemEntropy), now, own_domains.collect())
        .map_err(|_| config.missing_master_key_error().into())
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Trigger {
    Start,
    Command { uploads: bool },
}

async fn upgrade_any_layout(
    config: &Config,
    opened: Result<OpenStore, postern_store::OpenError>,
    trigger: Trigger,
    now: Timestamp,
) -> Result<Option<UpgradeReport>> {
    let error = match opened {
        Ok(store) => return back_up_and_migrate(config, &store, false, trigger, now).await,
        Err(error) => error,
    };
    let Some(file) = error.needs_upgrade().then(|| FirstFile::open(&config.data_dir)).flatten() else {
        return Err(error.into());
    };

    let data_dir = file.clear_copy().context("the store was not upgraded, because it cannot be copied")?;
    let copy = StoreConfig { data_dir, ..config.store() }.open().await?;
    file.copy_to(&*copy.store(), now).await?;
    let Some(report) = back_up_and_migrate(config, &copy, true, trigger, now).await? else {
        bail!(OpenError::IdentityLost("version".to_owned()));
    };
    drop(copy);

    let saved = file.replace(&backup_dir(config));
    let saved = saved.context("the store was not upgraded, because its file cannot be replaced")?;
    Ok(Some(UpgradeReport { backup: Some(saved), ..report }))
}

async fn back_up_and_migrate(
    config: &Config,
    store: &OpenStore,
    is_copy: bool,
    trigger: Trigger,
    now: Timestamp,
) -> Result<Option<UpgradeReport>> {
    let purpose = if trigger == Trigger::Start { Purpose::Serve } else { Purpose::Upgrade };
    if inspect(config, store, purpose).await? != StoreState::Outdated {
        return Ok(None);
    }
    let keys = config.required_master_keys()?;
    let upgrade = Upgrade::find(store, context(config, &keys, now)?).await?;
    if store.is_shared() && !upgrade.sees_instances() {
        tracing::warn!(
            "this old version does not show whether it is running; if it is, stop it now, or it serves an empty store"
        );
    }
    let scratch = scratch::create(config, 0)?;
    tracing::info!(from = upgrade.version(), to = STORE_VERSION, "upgrading the store");

    let (mut backup, mut upload) = (None, None);
    if !upgrade.has_begun() {
        let dir = backup_dir(config);
        let sealer = BackupSealer::new(&keys, Arc::new(SystemEntropy)).ok_or(OpenError::NoMasterKey)?;
        let path = write_offline_backup(upgrade.backup(sealer.clone()), &dir, now).await.with_context(|| {
            format!("the store was not upgraded, because it cannot be backed up to {}", dir.display())
        })?;
        files::rewrite_for_old_release(&path, &sealer)?;
        tracing::info!(path = %path.display(), "the store was backed up for its upgrade");
        if trigger == (Trigger::Command { uploads: true }) {
            upload = safety_copy::upload(config, BEFORE_UPGRADE).await.context(NOT_UPLOADED)?;
        }
        backup = Some(path);
    }

    if let Err(error) = upgrade.run(&scratch, progress::follow).await {
        // The next run makes a new backup, so a service that restarts again and again would fill the disk.
        if let Some(path) = backup.filter(|_| is_copy || error.is::<NotUpgraded>()) {
            let _ = std::fs::remove_file(path);
        }
        return Err(error);
    }
    Ok(Some(UpgradeReport { backup, upload }))
}
