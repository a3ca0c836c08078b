//! Writes and syncs the journal on a thread of its own, so that a slow disk does not delay requests. A power cut can
//! lose the latest changes; the resulting gap in the commit numbers triggers a new backup.

use std::fs::File;
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::mpsc::{Receiver, RecvTimeoutError, SyncSender, sync_channel};
use std::time::{Duration, Instant};

use parking_lot::Mutex;
use postern_backup::BackupSealer;
use postern_core::engine::{History, MAX_COMMIT_DISTANCE, Point};
use postern_core::model::Timestamp;
use postern_core::port::{Checkpoint, Clock as _};
use postern_platform::SystemClock;
use postern_store::{Change, ChangeLog, JoinOnDrop};
use sha2::{Digest as _, Sha256};
use tokio::sync::Notify;
use tokio::task::spawn_blocking;

use super::entry::{Entry, MAGIC, sync_mark};
use super::file::list_journals;
use super::reader::JournalReader;
use crate::disk::BackupDisk;
use crate::files;
use crate::format::{Header, encode, frame};

/// How often the journal file is rotated, so that old files can be uploaded and pruned.
const ROTATION_INTERVAL: Duration = Duration::from_hours(1);

/// The size at which the journal file is rotated, because a file that has grown is uploaded again as a whole.
const ROTATION_BYTES: usize = 8 << 20;

/// Maximum number of queued commits. Excess commits are dropped, leaving a gap in the journal.
const QUEUE_CAPACITY: usize = 4_096;

/// How long the writer waits before it syncs an entry, so that one sync can cover several entries.
const SYNC_DELAY: Duration = Duration::from_millis(500);

/// The most checkpoints that the header of a journal file lists. Older checkpoints are found in earlier journal files
/// and backups.
const RECENT_CHECKPOINTS: usize = 100;

/// The checkpoints before a commit, newest first.
type Ancestry = Arc<Vec<Checkpoint>>;

enum Message {
    Commit(Entry, Ancestry),
    /// Asks for a sync. The sender is dropped when that has ended.
    Flush(SyncSender<()>),
}

/// Handle to the journal writer thread. Dropping the last clone writes and syncs the queued changes.
#[derive(Clone)]
pub(crate) struct Journal {
    /// The most recent checkpoints. They are tracked here rather than on the writer thread, because a full queue may
    /// drop the commit that logs a checkpoint.
    ancestry: Arc<Mutex<Ancestry>>,
    pub coverage: JournalCoverage,
    // Drop order matters: closing this channel stops the thread before it is joined.
    messages: SyncSender<Message>,
    _thread: Arc<JoinOnDrop>,
}

impl Journal {
    /// Starts or resumes the journal, for the commits that follow `history`. A gap notifies `backup_due`.
    pub fn start(
        disk: BackupDisk,
        sealer: BackupSealer,
        mut history: History,
        backup_due: Arc<Notify>,
    ) -> io::Result<Self> {
        let last = history.position.unwrap_or_default();
        let since = coverage_start(&disk.dir, &history, &sealer).unwrap_or(last);
        let coverage = JournalCoverage(Arc::new(Mutex::new(CommitRange { since, last, failure: None })));

        let (messages, receiver) = sync_channel(QUEUE_CAPACITY);
        let writer = JournalWriter { disk, sealer, file: None, held: None, coverage: coverage.clone(), backup_due };
        let thread = Arc::new(JoinOnDrop::spawn("journal", move || writer.run(&receiver))?);

        history.checkpoints.truncate(RECENT_CHECKPOINTS);
        Ok(Self { ancestry: Arc::new(Mutex::new(Arc::new(history.checkpoints))), coverage, messages, _thread: thread })
    }

    /// Queues a commit, without waiting.
    pub fn add(&self, entry: Entry) {
        let mut ancestry = self.ancestry.lock();
        let before = Arc::clone(&ancestry);
        for checkpoint in entry.checkpoints() {
            *ancestry = Arc::new([checkpoint].iter().chain(&**ancestry).take(RECENT_CHECKPOINTS).copied().collect());
        }

        // No backup precedes the first checkpoint, so earlier commits could never be replayed.
        if !ancestry.is_empty() {
            // If the queue is full, drop the entry. The writer notices the gap from the number of the next entry.
            let _ = self.messages.try_send(Message::Commit(entry, before));
        }
    }

    /// Returns the state of the store after `last`, the commit that was added last.
    pub fn point(&self, last: u64) -> Option<Point> {
        Some(Point { checkpoint: self.ancestry.lock().first()?.id, position: Some(last) })
    }

    /// Waits until the queued commits are on the disk, or have [failed](JournalCoverage::failure).
    pub async fn flush(&self) {
        let messages = self.messages.clone();
        let flush = move || {
            let (sender, done) = sync_channel(0);
            _ = messages.send(Message::Flush(sender));
            _ = done.recv();
        };
        _ = spawn_blocking(flush).await;
    }
}

impl ChangeLog for Journal {
    fn record(&self, number: u64, changes: Vec<Change>) {
        self.add(Entry::new(SystemClock.now(), number, changes));
    }
}

/// Returns the commit number since which the journal in `dir` has recorded every commit. Returns `None` if no journal
/// file ends at the store's current state, which is the end of `history`.
fn coverage_start(dir: &Path, history: &History, sealer: &BackupSealer) -> Option<u64> {
    let end = history.end()?;
    let newest = list_journals(dir, sealer).ok()?.into_iter().find(|file| file.end == Some(end))?;
    Some(JournalReader::open(&newest.path).ok()?.since)
}

/// The range of journaled commits, shared with the backup scheduler.
#[derive(Clone)]
pub(crate) struct JournalCoverage(Arc<Mutex<CommitRange>>);

/// A contiguous range of journaled commits.
struct CommitRange {
    /// The exclusive lower bound.
    since: u64,
    last: u64,
    /// Why the last commit could not be written.
    failure: Option<String>,
}

impl CommitRange {
    /// Returns the value that `since` will have once commit `number` has been appended. It stays the same if `number`
    /// directly follows `last`. Otherwise commits are missing, and the range starts again with `number`.
    const fn since_after(&self, number: u64) -> u64 {
        if self.last + 1 == number { self.since } else { number - 1 }
    }
}

impl JournalCoverage {
    /// Returns whether the journal has all changes since a backup.
    pub fn covers_changes_since(&self, backup: &Header) -> bool {
        let since = self.0.lock().since;
        // Do not compare the backup's position with `last`, because the backup's last commit may still be waiting to be
        // written to the journal.
        backup.position.is_some_and(|position| position.wrapping_sub(since) < MAX_COMMIT_DISTANCE)
    }

    pub fn has_gap_after(&self, backup: &Header) -> bool {
        let CommitRange { since, last, .. } = *self.0.lock();
        last > since && backup.position.is_some_and(|at| at < since && files::is_same_lineage(at, since))
    }

    /// Returns the number of the last commit that was written.
    pub fn last(&self) -> u64 {
        self.0.lock().last
    }

    pub fn failure(&self) -> Option<String> {
        self.0.lock().failure.clone()
    }

    /// Marks everything that the journal has recorded so far as unusable, by recording a gap after all existing
    /// backups. Writing continues in a new file.
    pub fn invalidate(&self) {
        let mut commits = self.0.lock();
        // Place the gap after the next commit, because the writer may already be appending that commit to the current
        // file.
        commits.since = commits.last + 2;
    }

    /// Returns whether commits are missing before `entry`.
    fn add(&self, entry: &Entry) -> bool {
        let mut commits = self.0.lock();
        let has_gap = commits.last + 1 != entry.first();
        *commits = CommitRange { since: commits.since_after(entry.first()), last: entry.number, failure: None };
        has_gap
    }
}

struct JournalWriter {
    disk: BackupDisk,
    sealer: BackupSealer,
    file: Option<OpenFile>,
    /// An empty entry that waits for the next sync, so that those which follow can be merged into it.
    held: Option<(Entry, Ancestry)>,
    coverage: JournalCoverage,
    backup_due: Arc<Notify>,
}

struct OpenFile {
    file: File,
    path: PathBuf,
    created_at: Timestamp,
    /// The size of its entries in bytes.
    size: usize,
    ancestry: Ancestry,
    hash: Sha256,
    /// The pending file header, which is written together with the first entry.
    header: Vec<u8>,
    /// When the next sync is due, or `None` if all entries are synced.
    sync_at: Option<Instant>,
    /// The sync mark for the last entry.
    mark: Vec<u8>,
}

impl JournalWriter {
    fn run(mut self, messages: &Receiver<Message>) {
        loop {
            let sync_at = self.file.as_ref().and_then(|file| file.sync_at);
            let received = match sync_at.map(|at| at.saturating_duration_since(Instant::now())) {
                // When a sync is due, do it before taking another entry. Otherwise a queue that is never empty would
                // delay the sync for ever.
                Some(Duration::ZERO) => Err(RecvTimeoutError::Timeout),
                wait => messages.recv_timeout(wait.unwrap_or(Duration::MAX)),
            };
            let mut flush = None;
            let result = match received {
                Ok(Message::Commit(entry, ancestry)) => self.add(entry, ancestry, sync_at.is_some()),
                Err(_) if sync_at.is_none() => return,
                other => {
                    flush = other.ok();
                    self.append_held().and_then(|()| self.sync())
                }
            };

            if let Err(error) = result {
                self.abandon_file();
                if self.coverage.0.lock().failure.replace(error.to_string()).is_none() {
                    let dir = self.disk.dir.display();
                    tracing::error!(%error, "the journal in {dir} (backup.dir) cannot be written: changes are saved, \
                                             but only the next backup will contain them");
                }
            }
            if let Some(Message::Flush(done)) = flush {
                drop(done);
            }
        }
    }

    /// Appends an entry. Empty ones are merged, because visitors could otherwise fill the disk with them.
    fn add(&mut self, mut entry: Entry, ancestry: Ancestry, is_sync_pending: bool) -> io::Result<()> {
        if !(entry.is_empty() && is_sync_pending) {
            self.append_held()?;
            return self.append(&entry, &ancestry);
        }
        let precedes = |held: &Entry| held.number + 1 == entry.number && held.classes().max() == entry.classes().max();
        match self.held.take_if(|(held, _)| precedes(held)) {
            Some((held, _)) => entry.merged = held.merged + 1,
            None => self.append_held()?,
        }
        self.held = Some((entry, ancestry));
        Ok(())
    }

    fn append_held(&mut self) -> io::Result<()> {
        self.held.take().map_or(Ok(()), |(entry, ancestry)| self.append(&entry, &ancestry))
    }

    fn append(&mut self, entry: &Entry, ancestry: &Ancestry) -> io::Result<()> {
        let is_invalidated = (entry.first()..=entry.number).contains(&self.coverage.0.lock().since);
        let is_current = |file: &OpenFile| {
            !is_invalidated
                && Arc::ptr_eq(&file.ancestry, ancestry)
                && file.size < ROTATION_BYTES
                && file.created_at.until(entry.at) < ROTATION_INTERVAL
        };
        if !self.file.as_ref().is_some_and(is_current) {
            self.sync()?;
            self.file = Some(self.create_file(entry, Arc::clone(ancestry))?);
            File::open(&self.disk.dir)?.sync_all()?;
        }

        let Some(OpenFile { file, size, hash, header, sync_at, mark, .. }) = &mut self.file else { return Ok(()) };
        let bytes = frame(&encode(entry));
        hash.update(&bytes);
        let encrypted_hash = frame(&self.sealer.seal(&hash.clone().finalize().into()));
        hash.update(&encrypted_hash);

        file.write_all(&[&header[..], &bytes, &encrypted_hash].concat())?;
        header.clear();
        *size += bytes.len() + encrypted_hash.len();
        if self.coverage.add(entry) {
            self.backup_due.notify_one();
        }

        let checkpoint = entry.checkpoints().last().or(ancestry.first().copied());
        *mark = sync_mark(checkpoint.map_or(0, |checkpoint| checkpoint.id), entry.number);
        sync_at.get_or_insert_with(|| Instant::now() + SYNC_DELAY);
        Ok(())
    }

    fn create_file(&self, first: &Entry, ancestry: Ancestry) -> io::Result<OpenFile> {
        self.disk.check_room()?;
        let (path, file) = files::new_journal(&self.disk.dir, first.at, first.first())?;
        let since = self.coverage.0.lock().since_after(first.first());
        let header = [MAGIC, &since.to_be_bytes(), &frame(&encode(&*ancestry))].concat();
        let hash = Sha256::new_with_prefix(&header);
        Ok(OpenFile {
            file,
            path,
            created_at: first.at,
            size: 0,
            ancestry,
            hash,
            header,
            sync_at: None,
            mark: Vec::new(),
        })
    }

    fn sync(&mut self) -> io::Result<()> {
        let Some(open) = self.file.as_mut().filter(|file| file.sync_at.is_some()) else { return Ok(()) };
        open.file.sync_data()?;
        open.sync_at = None;
        open.file.write_all(&open.mark)?;
        self.disk.check_room()
    }

    /// Closes the file after an error. Deletes it if it has no complete entry, so that a full disk does not accumulate a
    /// file per commit.
    fn abandon_file(&mut self) {
        // Record a gap, because the entries that were not yet synced may never reach the disk.
        let mut commits = self.coverage.0.lock();
        commits.since = commits.last;
        drop(commits);

        if let Some(file) = self.file.take().filter(|file| !file.header.is_empty()) {
            // The file may have been removed already.
            let _ = std::fs::remove_file(file.path);
        }
    }
}
