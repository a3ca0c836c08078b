//! Compares the witnesses in the backup folder and in the bucket with the store, and records what it has lost.
//!
//! A served copy of the portal may write to the same places, and its commits look like lost ones. So files close the
//! portal only if no other instance was running when this process started, and the store had made no commit of its own
//! since the two histories parted.
//!
//! Files are read before the store's history. Otherwise a file that another instance extends in between would seem to
//! be ahead of the store.

use std::io;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};

use futures::FutureExt as _;
use futures::future::{BoxFuture, Shared};
use postern_backup::BackupSealer;
use postern_config::BackupSettings;
use postern_core::engine::{Evidence, History, Loss, LostFile};
use postern_core::model::Timestamp;
use postern_core::port::Clock as _;
use postern_platform::{SystemClock, SystemEntropy};
use postern_store::{OpenStore, has_judging_instance};
use tokio::sync::{Mutex, watch};
use tokio::task::spawn_blocking;

use super::bucket::{Bucket, BucketError, Listing};
use super::catalog::{BackupCatalog, read_witnesses};
use super::files::{is_journal, is_named_after, is_same_lineage, number_in_name};

/// How much of a backup is downloaded. That holds its header and its first page, which has only the checkpoints.
const HEAD_BYTES: u64 = 1 << 20;

/// The history in a backup or journal file.
struct File {
    name: String,
    history: History,
    ends_at: Timestamp,
}

/// The files in the folder that show no loss, but would stop a restore of the whole folder.
#[derive(Debug, Default)]
pub struct OtherFiles {
    /// Those that share no history with the store.
    pub of_other_portal: Vec<String>,
    /// Those with changes that a restore has left behind.
    pub undone: Vec<String>,
}

/// Compares the files of one process with its store.
pub struct Comparison {
    pub settings: BackupSettings,
    store: OpenStore,
    sealer: BackupSealer,
    /// The store's history when this process started.
    start: History,
    was_alone: Shared<BoxFuture<'static, bool>>,
    has_compared_folder: AtomicBool,
    /// The files in the bucket at its last comparison.
    compared: Mutex<Option<Listing>>,
    /// Whether both the folder and the bucket have been compared.
    pub is_complete: watch::Sender<bool>,
}

impl Comparison {
    /// Compares the folder. Call this before the process writes to the store.
    ///
    /// # Errors
    ///
    /// Fails if the store's history cannot be read. The schedule repeats a comparison that has failed.
    pub async fn start(settings: BackupSettings, store: OpenStore, sealer: BackupSealer) -> io::Result<Self> {
        let start = History::load(&*store.store(), SystemClock.now()).await.map_err(io::Error::other)?;
        let shared = store.is_shared().then(|| store.store());
        let was_alone = async move {
            let Some(store) = shared else { return true };
            !has_judging_instance(&*store).await.unwrap_or(false)
        };

        let comparison = Self {
            settings,
            store,
            sealer,
            start,
            was_alone: was_alone.boxed().shared(),
            has_compared_folder: AtomicBool::new(false),
            compared: Mutex::default(),
            is_complete: watch::Sender::new(false),
        };
        // A new store must be initialised before it can hold a verdict.
        if !comparison.start.checkpoints.is_empty() {
            _ = comparison.compare_folder().await;
        }
        Ok(comparison)
    }

    /// Finds out now whether other instances run, because they may have stopped by the time the bucket answers.
    pub fn look_for_instances(&self) {
        if self.settings.bucket.is_some() {
            tokio::spawn(self.was_alone.clone());
        }
    }

    /// Compares the folder. An unreadable one counts as empty, because the schedule reports it.
    pub async fn compare_folder(&self) -> io::Result<OtherFiles> {
        let (dir, sealer) = (self.settings.dir.clone(), self.sealer.clone());
        let catalog = spawn_blocking(move || BackupCatalog::read(&dir, &sealer)).await?.unwrap_or_default();
        let history = self.history().await?;

        let mut files = Vec::new();
        for path in catalog.files_outside(&history) {
            files.extend(self.read(path.display().to_string(), path).await?);
        }
        let has_own_backup = catalog.backups.iter().any(|it| it.end.is_some_and(|end| history.contains(end)));
        let is_first = !self.has_compared_folder.load(Ordering::Relaxed);
        self.record(&files, None, has_own_backup, is_first).await?;

        self.has_compared_folder.store(true, Ordering::Relaxed);
        if self.settings.bucket.is_none() {
            self.is_complete.send_replace(true);
        }

        let mut others = OtherFiles::default();
        for file in files {
            match (is_related(&history, &file), history.supersedes(&file.history)) {
                (false, false) => others.of_other_portal.push(file.name),
                (true, true) if !history.is_complete_beside(&file.history) => others.undone.push(file.name),
                _ => {}
            }
        }
        Ok(others)
    }

    /// Compares the bucket's new files, and returns its highest backup number, or 0.
    pub async fn compare_bucket(&self) -> Result<u64, BucketError> {
        let Some(url) = &self.settings.bucket else { return Ok(0) };
        let bucket = Bucket::open(url)?;
        let remote = bucket.list_in_time().await?;
        let history = self.history().await?;

        let known = self.compared.lock().await.clone();
        let is_new = |name: &str| known.as_ref().is_none_or(|known| known.get(name) != remote.get(name));
        let mut files = Vec::new();
        for name in bucket.files_outside(&remote, &history, &self.settings.dir, is_new).await? {
            let length = if is_journal(Path::new(name)) { None } else { Some(HEAD_BYTES.min(remote[name])) };
            let copy = bucket.download(name, length, &self.settings.dir).await?;
            files.extend(self.read(name.clone(), copy.path()).await?);
        }
        let has_own_backup = remote.keys().any(|name| !is_journal(Path::new(name)) && is_named_after(name, &history));
        self.record(&files, Some(url.to_string()), has_own_backup, known.is_none()).await?;

        let highest = remote.keys().filter_map(|name| number_in_name(name)).max().unwrap_or(0);
        *self.compared.lock().await = Some(remote);
        self.is_complete.send_replace(true);
        Ok(highest)
    }

    async fn history(&self) -> io::Result<History> {
        History::load(&*self.store.store(), SystemClock.now()).await.map_err(io::Error::other)
    }

    async fn read(&self, name: String, path: &Path) -> io::Result<Option<File>> {
        let (path, sealer) = (PathBuf::from(path), self.sealer.clone());
        let read = move || {
            let (history, ends_at) = read_witnesses(&path, is_journal(Path::new(&name)), &sealer)?;
            Some(File { name, history, ends_at })
        };
        Ok(spawn_blocking(read).await?)
    }

    async fn record(&self, files: &[File], bucket: Option<String>, has_own: bool, is_first: bool) -> io::Result<()> {
        let found = judge(&self.history().await?, is_first.then_some(&self.start), files, has_own);
        if found.file.is_none() {
            return Ok(());
        }

        // Looking for other instances can take seconds, and the loss is reported meanwhile.
        for start in [None, Some(&self.start)] {
            let judge = |history: &History| {
                let mut evidence = judge(history, start, files, has_own);
                evidence.file.iter_mut().for_each(|file| file.bucket.clone_from(&bucket));
                evidence
            };
            let recorded = Loss::record(&*self.store.store(), &SystemEntropy, SystemClock.now(), &judge).await;
            let verdict = recorded.map_err(io::Error::other)?.1.unwrap_or_default();
            self.store.check_loss().await.map_err(io::Error::other)?;

            let proof = Evidence { proven: found.proven.clone(), ..Evidence::default() };
            if verdict.clone().with(proof) == verdict || !self.was_alone.clone().await {
                break;
            }
        }
        Ok(())
    }
}

/// Returns what `files` show the store to have lost. Only the first comparison of a process that started alone
/// has its `start`, and can prove a loss.
fn judge(store: &History, start: Option<&History>, files: &[File], has_own_backup: bool) -> Evidence {
    // Files that share nothing with the store are another portal's, unless the store has no backup there at all.
    let is_emptied =
        !has_own_backup && !files.iter().any(|file| !is_journal(Path::new(&file.name)) && is_related(store, file));
    let mut evidence = Evidence::default();
    let mut newest: Option<&File> = None;

    for file in files.iter().filter(|file| is_emptied || is_related(store, file)) {
        let lost = store.has_lost(&file.history);
        if lost.is_empty() {
            continue;
        }
        evidence.is_emptied |= !is_related(store, file);
        let is_proof = is_related(store, file)
            && start.is_some_and(|start| {
                let has_parted_before = start.parting_from(&file.history).1 == store.parting_from(&file.history).1;
                has_parted_before && file.history.lacks(start).is_empty()
            });
        if is_proof { &mut evidence.proven } else { &mut evidence.suspected }.extend(lost);
        newest = newest.filter(|newest| newest.ends_at >= file.ends_at).or(Some(file));
    }

    for lost in [&mut evidence.proven, &mut evidence.suspected] {
        lost.sort_by_key(|witness| std::cmp::Reverse((witness.class, witness.point.position)));
        lost.dedup_by_key(|witness| witness.class);
    }
    let reaches = evidence.proven.iter().chain(&evidence.suspected).filter_map(|witness| witness.point.position).max();
    evidence.file =
        newest.map(|file| LostFile { name: file.name.clone(), bucket: None, ends_at: file.ends_at, reaches });
    evidence
}

/// Returns whether a file comes from this store or from a copy of it.
fn is_related(store: &History, File { history, .. }: &File) -> bool {
    store.parting_from(history).1.is_some()
        || store.position.zip(history.position).is_some_and(|(own, other)| is_same_lineage(own, other))
}

#[cfg(test)]
mod tests;
