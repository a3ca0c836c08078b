//! `postern upgrade`: backs up a store of version 0.1.0, and converts it.

use std::fs::DirBuilder;
use std::io;
use std::os::unix::fs::{DirBuilderExt as _, MetadataExt as _, lchown};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use anyhow::{Context as _, Result, ensure};
use nix::unistd::Uid;
use postern_app::audit::StoreMemory;
use postern_app::maintenance::{
    Converter, ExcludedAccount, Upgrade, UpgradeStage, excluded_accounts, import_old_events,
};
use postern_core::model::Timestamp;
use postern_core::port::Clock as _;
use postern_core::seal::MasterBytes;
use serde_json::json;

use super::progress;
use crate::app;
use crate::backup::{BackupFile, Encoder, Header, parent_dir};
use crate::cli::output::outln;
use crate::config::Config;
use crate::platform::{SystemClock, SystemEntropy};
use crate::store::{self, OpenStore};

/// The subdirectory for the backup, where the retention of scheduled backups does not delete it.
const BACKUP_DIR: &str = "before-upgrade";

/// The number of values in a chunk of the backup.
const BACKUP_CHUNK: usize = 1_000;

/// What one run has done. After an interruption, an earlier run may have done part of it.
#[derive(Default)]
pub(super) struct Converted {
    backup: Option<PathBuf>,
    problems: Vec<String>,
}

/// Upgrades the store, or completes an interrupted upgrade.
///
/// # Errors
///
/// Fails if a portal is running, the store is unavailable or of an unknown version, or the backup cannot be written.
pub async fn run(config: &Config, prints_json: bool) -> Result<()> {
    ensure!(store::exists(config), "there is no store in {}; check data_dir", config.data_dir.display());
    let store = store::open(config).await?;
    let stage = UpgradeStage::of(&*store.store(), SystemClock.now()).await?;
    if stage == UpgradeStage::Done {
        if prints_json {
            outln!("{}", json!({ "upgraded": false, "backup": null, "problems": [], "excluded": [] }));
        } else {
            outln!("The store needs no upgrade.");
        }
        return Ok(());
    }
    let master_keys = config.existing_master_keys()?.ok_or_else(|| config.missing_master_key_error())?;
    let Converted { backup, problems } = if stage.needs_conversion() {
        convert(config, &store, &master_keys, store::read_marker(&config.data_dir)?.as_deref()).await?
    } else {
        Converted::default()
    };

    let spinner = progress::spinner("Updating indexes");
    let portal = app::open_services_on_store(config, &store, &master_keys).await?;
    import_old_events(&portal.backend, &portal.audit).await?;
    let excluded = excluded_accounts(&portal.backend, &portal.applications.last_known()).await?;
    portal.maintenance.rebuild_if_needed().await?;
    drop(spinner);
    if prints_json {
        let backup = backup.map(|path| path.display().to_string());
        outln!("{}", json!({ "upgraded": true, "backup": backup, "problems": problems, "excluded": excluded }));
    } else {
        print_report(&excluded);
    }
    Ok(())
}

/// Backs up and converts a store that [needs it](UpgradeStage::needs_conversion). `expected` is the store's id, if it
/// must have a certain one.
pub(super) async fn convert(
    config: &Config,
    open_store: &OpenStore,
    master_keys: &[MasterBytes],
    expected: Option<&str>,
) -> Result<Converted> {
    let store = open_store.store();
    let now = SystemClock.now();
    let converter = converter(config, master_keys)?;
    let upgrade = Upgrade::new(&converter, Arc::clone(&store), expected, now).await?;
    let mut backup = None;
    if UpgradeStage::of(&*store, now).await? == UpgradeStage::NotStarted {
        store::check_no_instances(&*store).await?;
        let path =
            write_backup(config, &upgrade, now).await.context("the store was not upgraded, for lack of a backup")?;
        eprintln!("The store is backed up in {}.", path.display());
        check_room(open_store.identity_memory().await?, std::fs::metadata(&path)?.len())?;
        backup = Some(path);
        upgrade.begin().await?;
    }
    // An instance may have started on Redis during the backup. From now on none can.
    store::check_no_instances(&*store).await?;
    let spinner = progress::spinner("Converting");
    let problems = upgrade.complete(&*open_store.with_queue_of_0_1_0()).await;
    drop(spinner);
    let problems = problems.context("the upgrade is unfinished: repeat `postern upgrade`")?;
    eprintln!("The records are converted.");
    warn_of(&problems);
    Ok(Converted { backup, problems })
}

/// Refuses to begin on a Redis that could fill up halfway, because neither version would then start. The conversion
/// writes the new records before it deletes the old ones. The factor 2 allows for Redis's overhead.
fn check_room(memory: Option<StoreMemory>, backup_bytes: u64) -> Result<()> {
    let Some(memory) = memory else { return Ok(()) };
    let needed = memory.used + 2 * backup_bytes;
    ensure!(
        needed <= memory.max,
        "the store was not upgraded, because Redis may run out of memory: raise its maxmemory to {} MB for the upgrade",
        needed.div_ceil(1_000_000)
    );
    Ok(())
}

pub(super) fn converter(config: &Config, master_keys: &[MasterBytes]) -> Result<Converter> {
    let own_domains = config.settings.sign_up.domains().chain(&config.settings.domains).cloned().collect();
    let converter = Converter::new(master_keys, Arc::new(SystemEntropy), own_domains);
    Ok(converter.ok_or_else(|| config.missing_master_key_error())?)
}

pub(super) fn warn_of(problems: &[String]) {
    for problem in problems {
        eprintln!("postern: warning: {}", problem.escape_debug());
    }
}

/// Writes a backup that both version 0.1.0 and this one can restore.
async fn write_backup(config: &Config, upgrade: &Upgrade<'_>, now: Timestamp) -> Result<PathBuf> {
    let _spinner = progress::spinner("Backing up");
    let dir = config.backup.as_ref().map_or(&config.data_dir, |backup| &backup.dir).join(BACKUP_DIR);
    create_backup_dir(&dir).with_context(|| dir.display().to_string())?;
    let mut file = BackupFile::create(&dir, now)?;
    if Uid::effective().is_root() {
        file.chown_if_in(&dir)?;
    }
    let (position, values) = upgrade.backup().await?;
    let (mut encoder, header) = Encoder::begin(&Header {
        version: "0.1.0".to_owned(),
        store_version: Converter::STORE_VERSION,
        created: now.rfc3339(),
        created_at: now,
        identity: upgrade.identity.clone(),
        position,
        is_move: false,
    });
    file.append(&header)?;
    for chunk in values.chunks(BACKUP_CHUNK) {
        file.append(&encoder.values(chunk))?;
    }
    file.append(&encoder.end(|hash| upgrade.seal_backup(hash)))?;
    Ok(file.finish()?)
}

/// Creates a private directory and its parents. Root gives each to the owner of its parent, so that the service can
/// still write its own backups.
fn create_backup_dir(dir: &Path) -> io::Result<()> {
    if dir.is_dir() {
        return Ok(());
    }
    let parent = parent_dir(dir);
    create_backup_dir(parent)?;
    DirBuilder::new().mode(0o700).create(dir)?;
    if Uid::effective().is_root() {
        let owner = parent.metadata()?;
        lchown(dir, Some(owner.uid()), Some(owner.gid()))?;
    }
    Ok(())
}

fn print_report(excluded: &[ExcludedAccount]) {
    outln!("Upgraded. All users must sign in again, and recovery links must be issued again.");
    if excluded.is_empty() {
        return;
    }
    outln!("New rules exclude these accounts:");
    for ExcludedAccount { address, has_unproved_address, no_longer_matches } in excluded {
        let address = address.escape_debug();
        if *has_unproved_address {
            outln!("  {address} opens no application until its owner has entered an email code");
        }
        if !no_longer_matches.is_empty() {
            let names = no_longer_matches.join(", ");
            outln!("  {address} is a subaddress, and no longer matches its domain in: {}", names.escape_debug());
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn upgrade_needs_room_for_twice_the_backup() {
        let memory = Some(StoreMemory { used: 60_000_000, max: 100_000_000 });
        assert!(check_room(memory, 20_000_000).is_ok());
        let error = check_room(memory, 25_000_000).expect_err("too little room").to_string();
        assert!(error.contains("raise its maxmemory to 110 MB"), "{error}");
        assert!(check_room(None, 25_000_000).is_ok());
    }
}
