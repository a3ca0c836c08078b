//! The embedded store: a single file, without a database server.

mod backend;
mod file;
mod operations;
mod panics;
mod reader;
mod reservation;
mod scan;
mod tables;
mod writer;

use std::fmt::Display;
use std::io::Write as _;
use std::ops::ControlFlow;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, OnceLock};

use async_trait::async_trait;
use postern_core::model::Timestamp;
use postern_core::port::{
    Classifier, Commit, Count, Durability, Expect, IndexRange, JobId, Key, Lane, LastCommits, LeasedJob, LoadedRecord,
    LogEntry, NewJob, PORTAL_SLOT, Reservation, Scan, Scope, Store, StoreError, StoredValue, Tally, Window,
    WriteOutcome,
};
use postern_core::rules::settling::SettledTime;
use postern_core::rules::throttle::{Attempt, Policy, ThrottleState};

use self::file::{DataFile, blocking};
pub use self::panics::install_panic_hook;
use self::reader::Reader;
use self::reservation::CurrentReservation;
use self::scan::EmbeddedScan;
pub use self::tables::Change;
use self::tables::{ENTRIES, LogRange, ROWS, ReadRows as _, Tables, WindowTimes};
use self::writer::Writer;
pub use self::writer::{ChangeLog, JoinOnDrop};
use super::error::{IN_USE, OpenError, Result, report_quarantined_job, unavailable};
use super::reservations::ReservationQueue;

const FILE_NAME: &str = "postern.redb";

/// Maximum number of expired rows deleted per transaction, to bound the latency of other writes.
const SWEEP_BATCH: usize = 250;

/// The number of free bytes that the disk needs for the store to be healthy. The file grows in large steps.
const MIN_FREE_BYTES: u64 = 16 << 20;

/// The audit log may take one part in this many of the store's disk. The rest is needed because the file is
/// up to three times as large as its contents, and because each backup is a full copy.
const AUDIT_LOG_DIVISOR: u64 = 5;

/// A store in the file `postern.redb`, which only one process can open at a time.
pub struct EmbeddedStore {
    // Drop order matters: the writer thread must exit before the file is closed.
    writer: Writer,
    pub(crate) reader: Reader,
    file: Arc<DataFile>,
    /// Whether a request has written since the last call of [`was_idle`](Self::was_idle).
    was_written: AtomicBool,
    settled_time: SettledTime,
    reservations: ReservationQueue,
    current_reservation: CurrentReservation,
    pub(crate) classifier: OnceLock<Classifier>,
    /// Whether the last verdict that was read has closed the portal.
    pub(crate) is_closed: AtomicBool,
}

impl EmbeddedStore {
    /// The version of redb.
    pub const VERSION: &str = env!("REDB_VERSION");

    /// Returns the database file path within `dir`.
    pub fn path_in(dir: &Path) -> PathBuf {
        dir.join(FILE_NAME)
    }

    /// Locks the database file exclusively, even if it is corrupt, until the returned handle is dropped.
    ///
    /// # Errors
    ///
    /// Fails if the file cannot be opened, or another process uses it.
    pub fn lock(dir: &Path) -> Result<std::fs::File, OpenError> {
        let path = Self::path_in(dir);
        let open_error =
            |cause: &dyn Display| OpenError(format!("{} (data_dir) cannot be locked: {cause}", path.display()));
        let file = std::fs::File::options().read(true).write(true).open(&path).map_err(|error| open_error(&error))?;
        match file.try_lock() {
            Ok(()) => Ok(file),
            Err(std::fs::TryLockError::WouldBlock) => Err(open_error(&IN_USE)),
            Err(error) => Err(open_error(&error)),
        }
    }

    /// Opens `postern.redb` in `dir`, creating the file with mode 0600 if necessary.
    ///
    /// # Errors
    ///
    /// Fails if the file is inaccessible, in use, corrupt or of another layout version.
    pub fn open(dir: &Path) -> Result<Self, OpenError> {
        let path = dir.join(FILE_NAME);
        let open_error =
            |cause: &dyn Display| OpenError(format!("{} (data_dir) cannot be opened: {cause}", path.display()));
        let file = DataFile::open(&path).map_err(|error| open_error(&error))?;
        let file = Arc::new(file);
        let writer = Writer::start(file.clone()).map_err(|error| open_error(&error))?;
        Ok(Self {
            writer,
            reader: Reader(file.clone()),
            file,
            was_written: AtomicBool::new(false),
            settled_time: SettledTime::default(),
            reservations: ReservationQueue::default(),
            current_reservation: CurrentReservation::default(),
            classifier: OnceLock::new(),
            is_closed: AtomicBool::new(false),
        })
    }

    /// Closes a store that may be damaged, without writing to its file. This leaks memory, so only short-lived CLI
    /// commands should call it.
    pub fn abandon(self) {
        self.file.abandon();
    }

    /// Registers `log` to receive all future changes. Only the first call has an effect.
    pub(crate) fn record_changes(&self, log: Box<dyn ChangeLog>) {
        self.writer.change_log.get_or_init(|| log);
    }

    /// Deletes expired rows in batches, and returns their number. A row must have expired both by `now` and by the
    /// settled time, which ignores recent jumps of the clock, so that a wrong clock cannot delete data.
    ///
    /// # Errors
    ///
    /// Fails if the file cannot be written.
    pub async fn sweep(&self, now: Timestamp) -> Result<usize> {
        let earliest = self.time_bounds(now).earliest;
        let mut removed_rows = 0;
        loop {
            let batch = self.writer.run(move |tables| tables.sweep(earliest, SWEEP_BATCH)).await?;
            removed_rows += batch;
            if batch < SWEEP_BATCH {
                return Ok(removed_rows);
            }
        }
    }

    /// Makes the deferred writes durable. Does not touch the disk if there are none.
    ///
    /// # Errors
    ///
    /// Fails if the file cannot be written.
    pub async fn flush(&self) -> Result<()> {
        let file = self.file.clone();
        if blocking(move || file.needs_flush()).await? {
            self.writer.sync().await?;
        }
        Ok(())
    }

    /// Checks that the disk accepts data, by writing a small scratch file without syncing it. Checking the free space
    /// would not reveal a quota or a read-only file system.
    pub(crate) async fn probe(&self) -> Result<()> {
        let random = getrandom::u64().map_err(unavailable)?;
        let path = self.file.path.with_extension(format!("probe-{random:x}"));
        let written = blocking(move || Ok(write_scratch_file(&path))).await?;
        written.map_err(|error| StoreError::Full(format!("the disk of the embedded store refuses writes: {error}")))
    }

    /// Returns the unrecoverable error, if any, that prevents writes until a restart.
    pub fn fatal_error(&self) -> Option<String> {
        let exited = || self.writer.has_exited().then(|| "the writer thread has exited".to_owned());
        self.file.check_path().err().map(|error| error.to_string()).or_else(exited)
    }

    /// Compacts the file if that is worthwhile, and returns the number of bytes freed. Blocks reads and writes
    /// meanwhile, so it should run while the store is idle.
    ///
    /// # Errors
    ///
    /// Fails if the file cannot be written or a scan is in progress.
    pub async fn compact(&self) -> Result<u64> {
        let file = self.file.clone();
        blocking(move || file.compact()).await
    }

    /// Returns `true` if nothing was written since the previous call. Deferred writes (which do not wait for the disk)
    /// and the portal's own housekeeping records are not counted.
    pub(crate) fn was_idle(&self) -> bool {
        !self.was_written.swap(false, Ordering::Relaxed)
    }

    /// Runs a write and marks the store as not idle.
    async fn update<T: Send + 'static>(
        &self,
        operation: impl FnOnce(&mut Tables<'_>) -> tables::Result<T> + Send + 'static,
    ) -> Result<T> {
        self.was_written.store(true, Ordering::Relaxed);
        self.writer.run(operation).await
    }

    /// Marks the store as not idle, unless `key` is one of the portal's own housekeeping records.
    fn mark_written(&self, key: &Key) {
        self.was_written.fetch_or(key.slot() != PORTAL_SLOT, Ordering::Relaxed);
    }

    /// Tries to apply a commit, and returns its outcome as `Break`. If another transaction has reserved one of the
    /// commit's records, nothing is written, and the commit is returned as `Continue` so that the caller can retry it.
    async fn try_commit(&self, commit: Commit, now: Timestamp) -> Result<ControlFlow<WriteOutcome, Commit>> {
        let time = self.time_bounds(now);
        let durability = commit.durability;
        let class = self.classifier.get().and_then(|classify| commit.class(*classify));
        let reservation = self.current_reservation.clone();
        let operation = move |tables: &mut Tables<'_>| {
            if reservation.blocks(&commit) {
                return Ok(ControlFlow::Continue(commit));
            }
            tables.commit(commit, class, time).map(ControlFlow::Break)
        };
        self.writer.run_with(durability, operation).await
    }

    async fn take_if(&self, key: Key, expect: Expect, now: Timestamp) -> Result<Option<Vec<u8>>> {
        // Check with a read first, to avoid queueing a write for a missing record.
        if self.load(&key, now).await?.is_none() {
            return Ok(None);
        }
        self.mark_written(&key);
        let time = self.time_bounds(now);
        let class = self.classifier.get().and_then(|classify| classify(&key, true));
        self.writer.run(move |tables| tables.take(&key, expect, class, time)).await
    }
}

/// Writes one block to a file that is deleted at once. Never follows a symlink, because a command may run as root.
fn write_scratch_file(path: &Path) -> std::io::Result<()> {
    let mut file = std::fs::File::create_new(path)?;
    std::fs::remove_file(path)?;
    file.write_all(&[1; 4096])
}

/// Returns the available bytes on the file system containing `dir`, if known.
fn free_space(dir: &Path) -> Option<u64> {
    Some(postern_platform::files::disk_space(&std::fs::File::open(dir).ok()?).ok()?.free)
}

/// Returns an error message if the disk has too little free space.
fn low_space_message(free_bytes: u64) -> Option<String> {
    (free_bytes < MIN_FREE_BYTES)
        .then(|| format!("the disk of the embedded store has {} KiB of free space left", free_bytes >> 10))
}

#[async_trait]
impl Store for EmbeddedStore {
    fn settled_time(&self) -> &SettledTime {
        &self.settled_time
    }

    async fn load(&self, key: &Key, now: Timestamp) -> Result<Option<LoadedRecord>> {
        self.reader.get(key, now).await
    }

    async fn load_each(&self, keys: &[Key], now: Timestamp) -> Result<Vec<Option<LoadedRecord>>> {
        self.reader.get_each(keys, now).await
    }

    async fn range(&self, range: &IndexRange, now: Timestamp) -> Result<Vec<(String, LoadedRecord)>> {
        let range = range.clone();
        self.reader.run(move |transaction| transaction.open_table(ROWS)?.page(&range, now)).await
    }

    async fn commit(&self, commit: Commit, now: Timestamp) -> Result<WriteOutcome> {
        commit.validate()?;
        if commit.durability == Durability::Immediate {
            match commit.records.first() {
                Some(change) => self.mark_written(&change.key),
                None => self.was_written.store(true, Ordering::Relaxed),
            }
        }

        let mut attempt = self.try_commit(commit, now).await?;
        loop {
            match attempt {
                ControlFlow::Break(outcome) => return Ok(outcome),
                ControlFlow::Continue(commit) => {
                    // The commit was blocked, so queue for a reservation of no keys, and retry while holding it. Only
                    // one reservation exists at a time, so nothing can block the commit then.
                    let _turn = self.reserve(Vec::new()).await?;
                    attempt = self.try_commit(commit, now).await?;
                }
            }
        }
    }

    async fn reserve(&self, keys: Vec<Key>) -> Result<Reservation> {
        let reservation = self.reservations.reserve(self.current_reservation.clone(), keys).await?;
        // Wait until the writer has committed its current batch. Commits in that batch may have been checked before
        // this reservation existed, and the caller must see their writes when it reads.
        self.writer.run(|_| Ok(())).await?;
        Ok(reservation)
    }

    async fn delete(&self, key: &Key, expect: Expect, now: Timestamp) -> Result<WriteOutcome<()>> {
        Ok(WriteOutcome::done_if(self.take_if(key.clone(), expect, now).await?.is_some()))
    }

    async fn take(&self, key: &Key, now: Timestamp) -> Result<Option<Vec<u8>>> {
        self.take_if(key.clone(), Expect::Anything, now).await
    }

    async fn attempt(
        &self,
        count: &Key,
        policy: &Policy,
        record: &Key,
        now: Timestamp,
    ) -> Result<(Attempt, Option<LoadedRecord>)> {
        let count = count.clone();
        let policy = *policy;
        let record = record.clone();
        let time = self.time_bounds(now);
        self.update(move |tables| tables.attempt(&count, &policy, &record, time)).await
    }

    async fn refund_attempt(&self, count: &Key, attempt: u32, now: Timestamp) -> Result<()> {
        let count = count.clone();
        self.update(move |tables| tables.refund_attempt(&count, attempt, now)).await
    }

    async fn tally(&self, tally: &Tally) -> Result<Option<u64>> {
        let tally = tally.clone();
        self.update(move |tables| tables.tally(&tally)).await
    }

    async fn throttle_state(&self, count: &Key, now: Timestamp) -> Result<ThrottleState> {
        Ok(self.reader.get(count, self.time_bounds(now).earliest).await?.unwrap_or(ThrottleState::NONE))
    }

    async fn reset_attempts(&self, count: &Key) -> Result<()> {
        let count = count.clone();
        self.update(move |tables| tables.reset_attempts(&count)).await
    }

    async fn count(&self, key: &Key, window: &Window, now: Timestamp) -> Result<Count> {
        let key = key.clone();
        let window = *window;
        self.was_written.fetch_or(window.durability == Durability::Immediate, Ordering::Relaxed);
        self.writer.run_with(window.durability, move |tables| tables.count(&key, &window, now)).await
    }

    async fn full_until(&self, key: &Key, window: &Window, now: Timestamp) -> Result<Option<Timestamp>> {
        let times: WindowTimes = self.reader.get(key, now).await?.unwrap_or_default();
        Ok(window.full_until(window.oldest_counted(&times), now))
    }

    async fn append(&self, entry: LogEntry, now: Timestamp) -> Result<()> {
        let time = self.time_bounds(now);
        self.update(move |tables| tables.append_new(entry, time)).await
    }

    async fn replace_entries(&self, log: &Key, before: &[Vec<u8>], after: &[Vec<u8>]) -> Result<WriteOutcome<()>> {
        let log = log.clone();
        let before = before.to_vec();
        let after = after.to_vec();
        self.update(move |tables| tables.replace_entries(&log, &before, &after)).await.map(WriteOutcome::done_if)
    }

    async fn recent_each(&self, logs: &[Key], limit: usize, now: Timestamp) -> Result<Vec<Vec<Vec<u8>>>> {
        let logs = logs.to_vec();
        self.reader
            .run(move |transaction| {
                let rows = transaction.open_table(ROWS)?;
                let entries = transaction.open_table(ENTRIES)?;
                let newest = |log| match rows.live::<LogRange>(log, now)? {
                    Some(_) => tables::read_entries(&entries, log, limit),
                    None => Ok(Vec::new()),
                };
                logs.iter().map(newest).collect()
            })
            .await
    }

    async fn enqueue(&self, job: NewJob, _now: Timestamp) -> Result<()> {
        self.update(move |tables| tables.enqueue(job)).await
    }

    /// Leases a job without syncing the lease to the disk. Losing the lease in a crash does no harm, because the worker
    /// that held it ran in the same process.
    async fn lease(&self, lane: Lane, until: Timestamp, now: Timestamp) -> Result<Option<LeasedJob>> {
        let time = self.time_bounds(now);
        let (job, quarantined) =
            self.writer.run_with(Durability::Deferred, move |tables| tables.lease(lane, until, time)).await?;
        quarantined.into_iter().for_each(report_quarantined_job);
        Ok(job)
    }

    async fn finish(&self, job: JobId) -> Result<()> {
        self.update(move |tables| tables.finish(job)).await
    }

    async fn postpone(&self, job: JobId, due: Timestamp) -> Result<()> {
        self.update(move |tables| tables.postpone(job, due)).await
    }

    async fn jobs(&self, lane: Lane, page: usize) -> Result<Option<Vec<(JobId, NewJob)>>> {
        self.reader.run(move |transaction| tables::jobs(transaction, lane, page)).await
    }

    async fn last_commits(&self) -> Result<LastCommits> {
        self.reader.run(tables::last_commits).await
    }

    async fn scan(&self, scope: Scope, now: Timestamp) -> Result<Box<dyn Scan>> {
        let file = self.file.clone();
        Ok(Box::new(blocking(move || EmbeddedScan::new(file, scope, now)).await?))
    }

    async fn import(&self, values: Vec<StoredValue>, now: Timestamp) -> Result<()> {
        let time = self.time_bounds(now);
        self.update(move |tables| values.into_iter().try_for_each(|value| tables.import(value, time))).await
    }

    async fn room_for_audit_log(&self) -> Result<u64> {
        // A failure must not count as a small disk, because events would then be dropped.
        let sizes = std::fs::File::open(&self.file.path)
            .and_then(|file| Ok((postern_platform::files::disk_space(&file)?, file.metadata()?.len())));
        let (disk, file) = sizes.map_err(|error| StoreError::Unavailable(error.to_string()))?;
        // Other programs' files lower the limit only when the store itself is running out of room.
        Ok((disk.total / AUDIT_LOG_DIVISOR).min(u64::midpoint(disk.free, file)))
    }

    /// Checks the store's health. After a failed write, also reopens the database and tries a write, so a server must
    /// call this regularly in order to recover from a full disk.
    async fn ping(&self) -> Result<()> {
        if let Some(reason) = self.fatal_error() {
            return Err(unavailable(reason));
        }
        let file = self.file.clone();
        if blocking(move || file.recover()).await? {
            self.writer.sync().await?;
        }
        free_space(&self.file.path).and_then(low_space_message).map_or(Ok(()), |reason| Err(StoreError::Full(reason)))
    }
}

#[cfg(test)]
mod tests {
    use std::sync::mpsc::{Sender, channel};
    use std::time::Duration;

    use postern_core::port::{Operation, RecordChange, Write};

    use super::*;

    impl ChangeLog for Sender<Vec<Change>> {
        fn record(&self, _number: u64, changes: Vec<Change>) {
            self.send(changes).expect("a receiver");
        }
    }

    #[tokio::test]
    async fn commit_is_one_journal_entry_and_a_conflict_is_none() {
        let dir = tempfile::tempdir().expect("a directory");
        let store = EmbeddedStore::open(dir.path()).expect("a store");
        let now = Timestamp::from_secs(1);
        let key = |owner: &str| Key::new(Key::identity_slot(owner), "user");
        let insert = |owner: &str| Write::new(key(owner), Expect::Absent, vec![1], None);

        assert!(store.write(insert("ada"), now).await.expect("a store").is_done());

        let (sender, journal) = channel::<Vec<Change>>();
        store.record_changes(Box::new(sender));
        let delete = RecordChange { key: key("ada"), expect: Expect::Anything, operation: Operation::Delete };
        let commit = Commit {
            records: vec![delete, insert("bob").into()],
            entries: vec![LogEntry { log: key("bob"), value: vec![2], capacity: 1, expires_at: None }],
            ..Commit::default()
        };
        assert_ne!(store.commit(commit.clone(), now).await.expect("a store"), WriteOutcome::Conflict);
        assert_eq!(store.commit(commit, now).await.expect("a store"), WriteOutcome::Conflict);
        let entries: Vec<Vec<Change>> = journal.try_iter().collect();
        assert_eq!(entries.len(), 1, "{entries:?}");
        assert!(
            matches!(entries[0][..], [Change::Deleted(_), Change::Written { .. }, Change::Appended(_)]),
            "{entries:?}"
        );
    }

    #[tokio::test]
    async fn wrong_clock_changes_neither_what_is_swept_nor_what_is_journaled() {
        let dir = tempfile::tempdir().expect("a directory");
        let store = EmbeddedStore::open(dir.path()).expect("a store");
        let hour = |hours: i64| Timestamp::from_secs(hours * 3_600);
        let grant = Key::new("ada", "grant");
        store.settled_time().set(hour(1_000));
        let (sender, journal) = channel::<Vec<Change>>();
        store.record_changes(Box::new(sender));

        for wrong in [0, 9_000] {
            store.put(grant.clone(), vec![1], Some(hour(2_000)), hour(1_000)).await.expect("a store");
            assert_eq!(store.sweep(hour(wrong)).await.expect("a store"), 0);

            let delete = RecordChange { key: grant.clone(), expect: Expect::Anything, operation: Operation::Delete };
            let code = Write::new(Key::new("ada", "code"), Expect::Anything, vec![1], Some(hour(wrong + 1)));
            let commit = Commit { records: vec![delete, code.into()], ..Commit::default() };
            assert!(store.commit(commit, hour(wrong)).await.expect("a store").is_done());
            assert!(store.remove(&Key::new("ada", "code"), hour(wrong)).await.expect("a store"));

            let changes: Vec<Change> = journal.try_iter().flatten().collect();
            assert!(matches!(changes[..], [Change::Written { .. }, Change::Deleted(_)]), "{changes:?}");
        }
    }

    const NOW: Timestamp = Timestamp::from_secs(1);

    async fn put_deferred(store: &EmbeddedStore, key: &Key) {
        let write = Write::new(key.clone(), Expect::Absent, vec![1], None);
        assert!(store.commit(Commit::deferred(write), NOW).await.expect("a store").is_done());
    }

    /// Returns whether the record at `key` would survive a crash, which is simulated by copying the open file.
    async fn survives_crash(store: &EmbeddedStore, key: &Key) -> bool {
        let dir = tempfile::tempdir().expect("a directory");
        std::fs::copy(&store.file.path, EmbeddedStore::path_in(dir.path())).expect("a copy");
        let crashed = EmbeddedStore::open(dir.path()).expect("a store");
        crashed.load(key, NOW).await.expect("a store").is_some()
    }

    #[tokio::test]
    async fn deferred_write_is_visible_at_once_and_durable_after_a_flush_or_an_immediate_write() {
        let dir = tempfile::tempdir().expect("a directory");
        let store = EmbeddedStore::open(dir.path()).expect("a store");
        let [first, second, third] = [1, 2, 3].map(|name| Key::new("slot", name));

        put_deferred(&store, &first).await;
        assert!(store.load(&first, NOW).await.expect("a store").is_some());
        assert!(!survives_crash(&store, &first).await);
        store.flush().await.expect("a store");
        assert!(survives_crash(&store, &first).await);

        put_deferred(&store, &second).await;
        store.put(third, vec![1], None, NOW).await.expect("a store");
        assert!(survives_crash(&store, &second).await);
    }

    #[tokio::test]
    async fn deferred_write_takes_no_commit_number() {
        let dir = tempfile::tempdir().expect("a directory");
        let store = EmbeddedStore::open(dir.path()).expect("a store");
        let before = store.reader.last_commit();

        put_deferred(&store, &Key::new("ada", "user")).await;
        store.flush().await.expect("a store");

        assert_eq!(store.reader.last_commit(), before);
    }

    #[test]
    fn lanes_keep_the_numbers_under_which_jobs_are_stored() {
        let lanes = [Lane::Urgent, Lane::Notification, Lane::Logout, Lane::FollowUp, Lane::Invitation, Lane::Service];
        assert_eq!(lanes.map(|lane| lane as u8), [0, 1, 2, 3, 4, 5]);
        assert_eq!(Lane::Held as u8, 6);
    }

    #[test]
    fn low_disk_space_is_reported() {
        assert_eq!(low_space_message(MIN_FREE_BYTES), None);
        assert_eq!(
            low_space_message(1 << 20).as_deref(),
            Some("the disk of the embedded store has 1024 KiB of free space left")
        );
        assert!(free_space(Path::new("/")).is_some_and(|free_bytes| free_bytes > 0));
        assert_eq!(free_space(Path::new("/no such folder")), None);
    }

    #[tokio::test]
    async fn only_immediate_writes_of_requests_prevent_compaction() {
        let dir = tempfile::tempdir().expect("a directory");
        let store = EmbeddedStore::open(dir.path()).expect("a store");
        let now = Timestamp::from_secs(1);
        let write = async |slot: &str| {
            let key = Key::new(slot, "probe");
            store.put(key.clone(), vec![1], None, now).await.expect("written");
            assert!(store.remove(&key, now).await.expect("deleted"));
        };

        write(PORTAL_SLOT).await;
        let key = Key::new("monitor", "session");
        store.count(&key, &Window::new(1, Duration::from_mins(1)).deferred(), now).await.expect("counted");

        put_deferred(&store, &key).await;
        assert!(store.was_idle());

        write("somebody").await;
        assert!(!store.was_idle());
    }
}
