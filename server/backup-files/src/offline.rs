//! Writes the backup that precedes an upgrade or a restore.

use std::path::{Path, PathBuf};
use std::{fs, io};

use futures::TryStreamExt as _;
use postern_backup::OfflineBackup;
use postern_core::model::Timestamp;
use postern_core::port::StoreError;

use super::catalog::highest_number;
use super::files::{BackupFile, create_dir_for_service, list_partial_files};
use super::format::{Encoder, Header};

/// Writes a backup to `dir`, checks it by reading it back, and returns its path. The future `begin` starts reading the
/// store. It may also write to the store, so it is awaited only after the backup file has been created.
///
/// # Errors
///
/// Fails if the file cannot be written or reads back differently.
pub async fn write_offline_backup<'a>(
    begin: impl Future<Output = Result<OfflineBackup<'a>, StoreError>>,
    dir: &Path,
    now: Timestamp,
) -> io::Result<PathBuf> {
    create_dir_for_service(dir)?;
    // Remove unfinished backups first, so that a process that is killed at every attempt does not fill the disk.
    list_partial_files(dir)?.into_iter().try_for_each(fs::remove_file)?;

    let mut file = BackupFile::create(dir, now)?;
    file.chown_if_in(dir)?;

    let mut backup = begin.await.map_err(io::Error::other)?;
    let (mut encoder, header) = Encoder::begin(&Header {
        version: backup.release.to_owned(),
        store_version: backup.store_version,
        created: now.rfc3339(),
        created_at: now,
        identity: backup.identity,
        position: backup.position,
        is_move: false,
        number: highest_number(dir).saturating_add(1),
        settled_at: None,
        checkpoint: None,
        witnesses: None,
    });
    file.append(&header)?;

    while let Some(values) = backup.pages.try_next().await.map_err(io::Error::other)? {
        file.append(&encoder.values(&values))?;
    }

    file.append(&encoder.end(|hash| backup.sealer.seal(hash)))?;
    file.finish()
}
