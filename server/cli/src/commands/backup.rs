//! `postern backup`.

use std::path::Path;
use std::sync::Arc;

use anyhow::{Result, ensure};
use data_encoding::BASE64;
use indicatif::HumanBytes;
use postern_backup::BackupSealer;
use postern_backup_files::{Backup, BackupFile, highest_number, parent_dir, write_backup};
use postern_config::Config;
use postern_core::port::Clock as _;
use postern_platform::{SystemClock, SystemEntropy, process};

use super::client::{self, Connection};
use super::protocol::Request;
use crate::output::outln;
use crate::portal::Portal;
use crate::progress;
use crate::reply::Reply;

/// Writes a backup to a new file. With `is_move`, also marks the store as moved, which prevents further use.
///
/// # Errors
///
/// Fails if the file exists or cannot be written, or a portal runs during a move. Also fails, but keeps the file, if it
/// has damaged records.
pub async fn backup(portal: &dyn Portal, config: &Config, target: &Path, is_move: bool) -> Result<()> {
    let mut file = BackupFile::create(target, SystemClock.now())?;
    let after = highest_number(if target.is_dir() { target } else { parent_dir(target) });

    let spinner = progress::spinner("Backing up");
    let values = if is_move {
        write_and_mark_moved(portal, config, &mut file, after).await?
    } else {
        let append = |reply| match reply {
            Reply::Chunk(chunk) => {
                let bytes = BASE64.decode(chunk.as_bytes())?;
                spinner.inc(bytes.len() as u64);
                spinner.set_message(HumanBytes(spinner.position()).to_string());
                Ok(file.append(&bytes)?)
            }
            _ => Ok(()),
        };
        serde_json::from_value(client::send(portal, config, Request::Backup { after }, append).await?.json)?
    };

    // If root writes into `backup.dir`, hand the file to the directory's owner. The portal could not read a file that
    // belongs to root, and so could not upload it to the bucket.
    if let Some(backup) = &config.backup {
        file.chown_if_in(&backup.dir)?;
    }
    let path = file.finish()?;
    drop(spinner);

    if is_move {
        outln!("The source store is marked as moved and can no longer be opened.");
        outln!("Any emails and logouts that were still waiting are in the file, and the new portal delivers them.");
    }
    outln!("{}: {values} values", path.display());
    check_records(config, &path)
}

/// Fails if the backup has damaged records, so that a backup script stops before it deletes the last intact backup. The
/// check is skipped if this process has no master key. That can happen when the running portal has made the backup for
/// it.
fn check_records(config: &Config, path: &Path) -> Result<()> {
    let keys = config.existing_master_keys()?;
    let Some(sealer) = BackupSealer::new(&keys, Arc::new(SystemEntropy)) else { return Ok(()) };

    let damaged = Backup::open(path)?.verify(&sealer)?;
    ensure!(
        damaged.is_empty(),
        "the backup has damaged records; keep your earlier backups, and run `postern doctor` to find the damage"
    );
    Ok(())
}

/// Writes the backup, marks the store as moved, and returns the number of values in the backup. The caller finishes the
/// file only afterwards, so a complete `--move` backup never exists while the source store is still usable.
async fn write_and_mark_moved(
    portal: &dyn Portal,
    config: &Config,
    file: &mut BackupFile,
    after: u64,
) -> Result<usize> {
    check_stopped(config).await?;
    let services = portal.open(config).await?;
    let contents = write_backup(&services.backup, after, true, |chunk| file.append(chunk)).await?;
    // Check again, because an instance may have started on this Redis while the backup was being written.
    if config.store().is_shared() {
        check_stopped(config).await?;
    }
    services.backup.service.mark_moved().await?;
    let user = process::current_actor_name();
    tracing::info!(target: "postern::operator", command = "backup --move", user, result = "done", "command");
    Ok(contents.values)
}

/// Checks that the store exists and that no portal runs on it.
async fn check_stopped(config: &Config) -> Result<()> {
    if config.store().is_shared() {
        return Ok(postern_store::check_no_instances(&*config.store().open().await?.store()).await?);
    }
    ensure!(Connection::open(&config.data_dir).await?.is_none(), "stop the portal before you move it");
    client::check_store_exists(config)
}
