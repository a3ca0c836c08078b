//! The backup directory of an open portal.

use std::io;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::{Duration, Instant};

use postern_backup::Backups;
use postern_core::engine::History;
use tokio::task::spawn_blocking;
use tokio::time::sleep;

use super::catalog::BackupCatalog;
use super::commits::HistoryCommits;
use super::comparison::Comparison;
use super::files::{create_dir_for_service, is_locked};
use super::health::BackupHealth;
use super::journal::{JournalCoverage, move_aside};
use super::replay::{Replay, ReplayError};

/// The subdirectory to which backups and journal files are moved when an operator decides to give up their history.
const ABANDONED_DIR: &str = "abandoned";

/// How long an instance may take to notice that the store went back, and to close its journal file.
const RELEASE_TIMEOUT: Duration = Duration::from_secs(5);

#[derive(Clone)]
pub struct BackupDirectory {
    pub path: PathBuf,
    pub service: Backups,
    pub comparison: Arc<Comparison>,
}

impl BackupDirectory {
    pub(super) async fn history(&self) -> io::Result<History> {
        self.service.history().await.map_err(io::Error::other)
    }

    /// Lists the files. A missing directory counts as empty.
    ///
    /// # Errors
    ///
    /// Fails if the directory cannot be read, which the schedule reports.
    pub async fn catalog(&self) -> io::Result<BackupCatalog> {
        let (dir, sealer) = (self.path.clone(), self.service.backup_sealer());
        let read = move || if dir.exists() { BackupCatalog::read(&dir, &sealer) } else { Ok(BackupCatalog::default()) };
        spawn_blocking(read).await?
    }

    /// Splits the directory's files into two groups: those in the store's own history, and those of other histories or
    /// portals.
    ///
    /// # Errors
    ///
    /// Fails if the directory cannot be read.
    pub async fn partition_files(&self) -> io::Result<(BackupCatalog, Vec<PathBuf>)> {
        let mut catalog = self.catalog().await?;
        let history = self.history().await?;

        let identity = self.service.store_identity().to_owned();
        let parts = spawn_blocking(move || {
            let others = catalog.retain_ancestors(&identity, history);
            (catalog, others)
        });
        Ok(parts.await?)
    }

    /// Checks the journal since the newest backup, and returns the error that would stop a restore, if there is one. A
    /// running server passes `health`, and a damaged journal then also triggers a new backup.
    pub async fn scrub_journal(&self, health: Option<&BackupHealth>) -> Option<ReplayError> {
        let coverage = health.and_then(BackupHealth::coverage);
        let written = coverage.as_ref().map(JournalCoverage::last);
        let sealer = self.service.backup_sealer();
        let catalog = self.catalog().await.ok()?;
        let history = self.history().await.ok()?;

        let backup = catalog.newest_of(self.service.store_identity(), &history)?.header.clone();
        // A new backup is already due if the journal is known to have a gap. Without a change after that gap, as after
        // an upgrade, a restore still works.
        let has_gap = coverage.as_ref().is_some_and(|coverage| !coverage.covers_changes_since(&backup));
        let written = written.filter(|_| !has_gap);

        let verdict = spawn_blocking(move || {
            let verify_hash = &|hash: &[u8; 32], sealed: &[u8]| sealer.is_authentic(hash, sealed);
            let commits = &HistoryCommits { catalog: &catalog, history: &history, verify_hash };
            Replay { backup: &backup, commits }.verify(written)
        });
        let error = verdict.await.ok()?.err()?;

        if let Some((health, coverage)) = health.zip(coverage).filter(|_| !has_gap) {
            tracing::error!(%error, "the journal cannot be read; starting a backup");
            coverage.invalidate();
            health.backup_due.notify_one();
        }
        Some(error)
    }

    /// Moves the files of other histories into the `abandoned` subdirectory. Returns the path of that subdirectory, or
    /// `None` if there were no such files.
    ///
    /// # Errors
    ///
    /// Fails if the directory cannot be read or changed, or another portal writes its journal there.
    pub async fn abandon_other_histories(&self) -> io::Result<Option<PathBuf>> {
        let (_, others) = self.partition_files().await?;
        if others.is_empty() {
            return Ok(None);
        }

        let deadline = Instant::now() + RELEASE_TIMEOUT;
        while let Some(path) = others.iter().find(|path| is_locked(path)) {
            if Instant::now() > deadline {
                let file = path.display();
                return Err(io::Error::other(format!(
                    "another portal is writing {file}; give each portal its own backup.dir"
                )));
            }
            sleep(RELEASE_TIMEOUT / 100).await;
        }

        let history = self.history().await?;
        let target = self.path.join(ABANDONED_DIR);
        create_dir_for_service(&target)?;
        for path in others {
            move_aside(&path, &target.join(path.file_name().unwrap_or_default()), &history)?;
        }
        Ok(Some(target))
    }
}
