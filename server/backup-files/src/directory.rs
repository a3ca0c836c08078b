//! Compares a store with the files in its backup directory.
//!
//! The files are always listed before the history of the store is read. Otherwise a backup that another instance
//! finishes in between would seem to be ahead of the store.

use std::fs::{File, TryLockError};
use std::io;
use std::path::{Path, PathBuf};

use postern_backup::{BackupSealer, History, Maintenance, STORE_VERSION, is_outdated};
use postern_core::model::Timestamp;
use postern_core::port::{Clock as _, Store, StoreError};
use postern_platform::SystemClock;
use tokio::task::spawn_blocking;

use super::catalog::Catalog;
use super::files::create_dir_for_service;
use super::health::BackupHealth;
use super::journal::{JournalCoverage, move_aside};
use super::replay::{Replay, ReplayError};

/// The subdirectory for the files of histories that an operator has given up.
const ABANDONED_DIR: &str = "abandoned";

/// The store is behind its own backups or journal. The message says what to do.
#[derive(Debug, thiserror::Error)]
#[error(
    "the store went back to older data, so revoked access may work again: {} has later changes. To get them back, stop \
     the portal and run `postern restore {} {restore_flags}`. To go on without them, run `postern accept-loss`",
    later_file.display(),
    dir.display()
)]
pub struct RollbackError {
    dir: PathBuf,
    later_file: PathBuf,
    restore_flags: &'static str,
}

impl RollbackError {
    /// Looks for later files in `dir`. Writes nothing, and works on every store version. An unreadable directory counts
    /// as empty, and the schedule reports it.
    pub async fn find(
        dir: &Path,
        store: &dyn Store,
        sealer: BackupSealer,
        now: Timestamp,
    ) -> Result<Option<Self>, StoreError> {
        // A backup of an earlier version cannot be ahead of a store that has been upgraded.
        let min_store_version = if is_outdated(store, now).await? { 0 } else { STORE_VERSION };
        let catalog = read_catalog(dir, sealer.clone(), min_store_version).await.unwrap_or_default();
        let history = History::load(store, now).await?;

        // Redis goes on serving, and so has changes of its own.
        let restore_flags = if history.position.is_some() { "--replace" } else { "--replace --discard-newer" };
        let later_file = spawn_blocking(move || catalog.find_later_file(&history, &sealer).map(Path::to_owned)).await;
        Ok(later_file.unwrap_or_default().map(|later_file| Self { dir: dir.to_owned(), later_file, restore_flags }))
    }
}

/// The backup directory of an open portal.
#[derive(Clone)]
pub struct BackupDirectory {
    pub path: PathBuf,
    pub maintenance: Maintenance,
}

impl BackupDirectory {
    /// Marks a Redis that is behind the files, and returns whether the store is marked for any loss. The embedded store
    /// cannot go back while it is open.
    pub async fn detect_loss(&self) -> Result<bool, StoreError> {
        let maintenance = &self.maintenance;
        if maintenance.reported_loss().await?.is_some() {
            return Ok(true);
        }
        if maintenance.last_commit().await?.is_some() {
            return Ok(false);
        }

        let found =
            RollbackError::find(&self.path, maintenance.store(), maintenance.backup_sealer(), SystemClock.now())
                .await?;
        if let Some(reason) = &found {
            tracing::error!(%reason, "the store lost confirmed changes");
            maintenance.report_loss(&reason.to_string()).await?;
        }
        Ok(found.is_some())
    }

    /// Returns the ancestors of the store, and the files of other histories and portals.
    ///
    /// # Errors
    ///
    /// Fails if the directory cannot be read.
    pub async fn partition_files(&self) -> io::Result<(Catalog, Vec<PathBuf>)> {
        let mut catalog = read_catalog(&self.path, self.maintenance.backup_sealer(), 0).await?;
        let history = self.maintenance.history().await.map_err(io::Error::other)?;

        let identity = self.maintenance.store_identity().to_owned();
        let parts = spawn_blocking(move || {
            let others = catalog.retain_ancestors(&identity, history);
            (catalog, others)
        });
        Ok(parts.await?)
    }

    /// Reads the journal since the newest backup, and returns what would stop a restore. In a serving process, which has
    /// a `health`, damage also starts a backup. Other checks report an outage and an unreadable directory.
    pub async fn find_journal_damage(&self, health: Option<&BackupHealth>) -> Option<ReplayError> {
        let coverage = health.and_then(|health| health.coverage.get());
        let written = coverage.map(JournalCoverage::last);
        let sealer = self.maintenance.backup_sealer();
        let catalog = read_catalog(&self.path, sealer.clone(), STORE_VERSION).await.ok()?;
        let history = self.maintenance.history().await.ok()?;

        let backup = catalog.newest_of(self.maintenance.store_identity(), &history)?.header.clone();
        // A backup is already due after a known gap, such as that of an offline command.
        if coverage.is_some_and(|coverage| !coverage.covers_changes_since(&backup)) {
            return None;
        }

        let verdict = spawn_blocking(move || {
            let verify_hash = &|hash: &[u8; 32], sealed: &[u8]| sealer.is_authentic(hash, sealed);
            Replay { catalog: &catalog, history: &history, backup: &backup, verify_hash }.verify(written)
        });
        let error = verdict.await.ok()?.err()?;

        if let Some((health, coverage)) = health.zip(coverage) {
            tracing::error!(%error, "the journal is damaged; starting a backup");
            coverage.invalidate();
            health.backup_due.notify_one();
        }
        Some(error)
    }

    /// Moves the files of other histories into a subdirectory. Returns that, if there were any.
    ///
    /// # Errors
    ///
    /// Fails if the directory cannot be read or changed, or another portal writes its journal there.
    pub async fn abandon_other_histories(&self) -> io::Result<Option<PathBuf>> {
        let (_, others) = self.partition_files().await?;
        if others.is_empty() {
            return Ok(None);
        }

        if let Some(path) = others.iter().find(|path| is_locked(path)) {
            let problem = format!("another portal is writing {}; give each its own backup.dir", path.display());
            return Err(io::Error::other(problem));
        }

        let history = self.maintenance.history().await.map_err(io::Error::other)?;
        let target = self.path.join(ABANDONED_DIR);
        create_dir_for_service(&target)?;
        for path in others {
            move_aside(&path, &target.join(path.file_name().unwrap_or_default()), &history)?;
        }
        Ok(Some(target))
    }
}

fn is_locked(path: &Path) -> bool {
    File::open(path).is_ok_and(|file| matches!(file.try_lock_shared(), Err(TryLockError::WouldBlock)))
}

async fn read_catalog(dir: &Path, sealer: BackupSealer, min_store_version: u32) -> io::Result<Catalog> {
    let dir = dir.to_owned();
    spawn_blocking(
        move || if dir.exists() { Catalog::read(&dir, &sealer, min_store_version) } else { Ok(Catalog::default()) },
    )
    .await?
}
