//! Detects data loss by comparing a store with the files in its backup directory and its bucket. If a file contains
//! changes that the store lacks, the store is *marked*: a description of the loss is saved in it.
//!
//! The files are always listed before the history of the store is read. Otherwise a backup that another instance
//! finishes in between would seem to be ahead of the store.

use std::cmp::Reverse;
use std::io;
use std::path::{Path, PathBuf};
use std::time::Duration;

use postern_backup::Divergence::{Ahead, Parted, Unrelated};
use postern_backup::{BackupSealer, EMPTIED_ADVICE, History, Maintenance};
use postern_core::port::{Clock as _, Store};
use postern_platform::SystemClock;
use tokio::task::spawn_blocking;
use tokio::time::timeout;
use url::Url;

use super::backup::Backup;
use super::bucket::{Bucket, BucketError, Listing};
use super::catalog::BackupCatalog;
use super::commits::HistoryCommits;
use super::files::{
    create_dir_for_service, first_commit_in_name, is_journal, is_locked, is_named_after, is_same_lineage,
    number_in_name,
};
use super::health::BackupHealth;
use super::journal::{JournalCoverage, move_aside};
use super::loss::{DataLoss, LossDetector};
use super::replay::{Replay, ReplayError};

/// The subdirectory to which backups and journal files are moved when an operator decides to give up their history.
const ABANDONED_DIR: &str = "abandoned";

/// How long a backup or `postern doctor` waits for the list of the files in the bucket.
pub(super) const LIST_TIMEOUT: Duration = Duration::from_secs(30);

/// The most backups that one comparison downloads, and also the most journal files. With one file an hour, this covers
/// more than a day.
pub(super) const MAX_DOWNLOADS: usize = 30;

/// Checks whether the store has gone back to an earlier state. Returns a `DataLoss` if a file in `dir` continues from
/// the store's current state and contains changes that the store lacks.
///
/// This writes nothing, and works on every store version. An unreadable directory is treated as empty, because the
/// backup schedule reports that problem.
pub async fn find_later_changes(dir: &Path, store: &dyn Store, sealer: BackupSealer) -> io::Result<Option<DataLoss>> {
    let catalog = read_catalog(dir, sealer.clone()).await.unwrap_or_default();
    let history = History::load(store, SystemClock.now()).await.map_err(io::Error::other)?;

    let files = catalog.files_outside(&history);
    LossDetector { store, identity: None, history, sealer, divergences: &[Ahead], unchanged: Vec::new() }
        .find(files)
        .await
}

/// The backup directory of an open portal.
#[derive(Clone)]
pub struct BackupDirectory {
    pub path: PathBuf,
    pub maintenance: Maintenance,
}

impl BackupDirectory {
    /// Records a loss in the store if the files in `catalog` contain changes that the store lacks. Returns whether the
    /// store now has a recorded loss, whether it is new or was found earlier.
    pub async fn mark_loss(&self, catalog: &BackupCatalog) -> io::Result<bool> {
        let reported = self.maintenance.reported_loss().await.map_err(io::Error::other)?;
        if reported.as_ref().is_some_and(|text| text != EMPTIED_ADVICE) {
            return Ok(true);
        }

        let history = self.history().await?;
        let files = catalog.files_outside(&history);
        let has_own_backup = catalog.newest_of(self.maintenance.store_identity(), &history).is_some();

        let mut detector = self.detector(history, has_own_backup);
        let loss = detector.find(files).await?;
        let is_marked = reported.is_some() || loss.is_some();
        self.record_verdict(loss, &detector).await?;
        Ok(is_marked)
    }

    /// Like [`Self::mark_loss`], but for the files in the bucket at `url`. Files that are listed in `compared` are
    /// skipped, and newly compared files are added to it. Returns the highest backup number in the bucket, or 0.
    ///
    /// A loss that is found here replaces any loss recorded earlier, because the bucket has the files of all instances.
    pub async fn mark_loss_in(
        &self,
        url: &Url,
        catalog: &BackupCatalog,
        compared: &mut Listing,
    ) -> Result<u64, BucketError> {
        let bucket = Bucket::open(url)?;
        let remote = timeout(LIST_TIMEOUT, bucket.list()).await.map_err(io::Error::from)??;
        let history = self.history().await?;

        // A backup's file name shows whether it belongs to the store's own history, so usually nothing needs to be
        // downloaded.
        let is_ancestor = |backup: &Backup| backup.fits(self.maintenance.store_identity(), &history);
        let is_own = |name: &String| {
            is_named_after(name, &history)
                || catalog.backups.iter().any(|it| it.path.ends_with(name) && is_ancestor(it))
        };
        let is_new = |name: &String| remote.get(name) != compared.get(name);

        let mut backups: Vec<_> = remote.keys().rev().filter(|name| !is_journal(Path::new(name))).collect();
        backups.sort_by_key(|name| Reverse(number_in_name(name)));
        let has_own_backup = backups.iter().copied().any(is_own);

        let mut names = self.missing_journals(&remote, catalog, &history, has_own_backup);
        names.retain(|name| is_new(name));
        names.extend(backups.into_iter().take(MAX_DOWNLOADS).take_while(|name| is_new(name) && !is_own(name)));

        let mut detector = self.detector(history.clone(), has_own_backup);
        let mut loss = None;
        for name in &names {
            let copy = bucket.download(name, &self.path).await?;
            // Another instance may have uploaded later commits since the bucket was listed.
            detector.history = self.history().await?;
            loss = detector.compare(Path::new(name), copy.path()).await?;
            if loss.is_some() || Backup::open(copy.path()).is_ok_and(|backup| is_ancestor(&backup)) {
                break;
            }
        }
        self.record_verdict(loss.map(|loss| DataLoss { bucket: Some(url.clone()), ..loss }), &detector).await?;

        compared.retain(|name, _| remote.contains_key(name));
        compared.extend(names.into_iter().map(|name| (name.clone(), remote[name])));
        Ok(remote.keys().filter_map(|name| number_in_name(name)).max().unwrap_or(0))
    }

    /// Returns the names of the newest journal files in the bucket whose local copy is missing or shorter. Files that
    /// are missing only because retention has deleted them locally are left out.
    pub(super) fn missing_journals<'a>(
        &self,
        remote: &'a Listing,
        local: &BackupCatalog,
        history: &History,
        has_own_backup: bool,
    ) -> Vec<&'a String> {
        let is_of_store = |commit: &u64| history.position.is_some_and(|position| is_same_lineage(position, *commit));
        let oldest = local.journals.iter().map(|file| file.first).find(is_of_store).or(history.position);

        let is_relevant = |first: u64| !has_own_backup || (is_of_store(&first) && Some(first) >= oldest);
        let is_missing = |name: &&String| self.path.join(name).metadata().map_or(0, |file| file.len()) < remote[*name];
        let journals = remote.keys().rev().filter(|name| first_commit_in_name(name).is_some_and(is_relevant));
        journals.filter(is_missing).take(MAX_DOWNLOADS).collect()
    }

    fn detector(&self, history: History, has_own_backup: bool) -> LossDetector<'_> {
        // Decide whether files that share no history with the store (`Unrelated`) count as a loss. If the store has a
        // backup of its own here, those files belong to another portal and are ignored. If it has none, they suggest
        // that the store was emptied.
        let divergences: &[_] = if has_own_backup { &[Ahead, Parted] } else { &[Ahead, Parted, Unrelated] };
        LossDetector {
            store: self.maintenance.store(),
            identity: Some(self.maintenance.store_identity()),
            history,
            sealer: self.maintenance.backup_sealer(),
            divergences,
            unchanged: Vec::new(),
        }
    }

    async fn record_verdict(&self, loss: Option<DataLoss>, detector: &LossDetector<'_>) -> io::Result<()> {
        let Some(mut loss) = loss else {
            // A backup can have a newer checkpoint than the store (`Ahead`) and still contain the same data. In that
            // case, log a new checkpoint in the store. Otherwise the store's next change would make it differ from that
            // backup, which would look like a loss.
            if detector.unchanged.iter().any(|file| detector.history.divergence_of(file) == Some(Ahead)) {
                self.maintenance.add_checkpoint(self.history().await?.position).await;
            }
            return Ok(());
        };

        loss.is_emptied |= self.maintenance.is_emptied().await.map_err(io::Error::other)?;
        let reason = loss.to_string();
        let marked = if loss.is_emptied {
            self.maintenance.report_emptied(&reason).await
        } else {
            self.maintenance.report_loss(&reason).await
        };
        tracing::error!(reason, "the store lost confirmed changes");
        marked.map_err(io::Error::other)
    }

    pub(super) async fn history(&self) -> io::Result<History> {
        self.maintenance.history().await.map_err(io::Error::other)
    }

    /// Lists the files. A missing directory counts as empty.
    ///
    /// # Errors
    ///
    /// Fails if the directory cannot be read, which the schedule reports.
    pub async fn catalog(&self) -> io::Result<BackupCatalog> {
        read_catalog(&self.path, self.maintenance.backup_sealer()).await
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

        let identity = self.maintenance.store_identity().to_owned();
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
        let sealer = self.maintenance.backup_sealer();
        let catalog = self.catalog().await.ok()?;
        let history = self.history().await.ok()?;

        let backup = catalog.newest_of(self.maintenance.store_identity(), &history)?.header.clone();
        // Skip the check if the journal is already known to have a gap, as after an upgrade. A new backup is already due
        // in that case.
        if coverage.as_ref().is_some_and(|coverage| !coverage.covers_changes_since(&backup)) {
            return None;
        }

        let verdict = spawn_blocking(move || {
            let verify_hash = &|hash: &[u8; 32], sealed: &[u8]| sealer.is_authentic(hash, sealed);
            let commits = &HistoryCommits { catalog: &catalog, history: &history, verify_hash };
            Replay { backup: &backup, commits }.verify(written)
        });
        let error = verdict.await.ok()?.err()?;

        if let Some((health, coverage)) = health.zip(coverage) {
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

        if let Some(path) = others.iter().find(|path| is_locked(path)) {
            let problem = format!("another portal is writing {}; give each portal its own backup.dir", path.display());
            return Err(io::Error::other(problem));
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

async fn read_catalog(dir: &Path, sealer: BackupSealer) -> io::Result<BackupCatalog> {
    let dir = dir.to_owned();
    spawn_blocking(move || if dir.exists() { BackupCatalog::read(&dir, &sealer) } else { Ok(BackupCatalog::default()) })
        .await?
}
