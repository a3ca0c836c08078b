//! The embedded store: a single file, without a database server.

mod file;
mod packed;
mod rows;
mod scan;
mod steps;
mod writer;

use std::fmt::Display;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use async_trait::async_trait;
use postern_core::model::Timestamp;
use postern_core::port::{
    Count, Expect, JobId, Key, Lane, LeasedJob, LoadedRecord, LogEntry, NewJob, PORTAL_SLOT, Scan, Scope, Store,
    StoreFault, StoredValue, Tally, Window, Write, WriteOutcome,
};
use postern_core::rules::throttle::{Attempt, Policy, ThrottleState};
use redb::ReadTransaction;

use self::file::DataFile;
use self::rows::{Kind, Row, row_key};
use self::scan::EmbeddedScan;
use self::writer::Writer;
use super::changes::ChangeLogSlot;
use super::damage::report_damage;
use super::{ChangeLog, OpenError};

type Result<T> = std::result::Result<T, StoreFault>;

const FILE: &str = "postern.redb";

/// The maximum number of rows that are removed in one write, so that other writes do not wait long for a sweep.
const SWEEP: usize = 250;

/// The minimum number of free bytes on the disk. The file grows in large steps, and if the disk fills up during a
/// write, all further writes fail.
const MIN_FREE: u64 = 16 << 20;

/// A store in the file `postern.redb`, which only one process can open at a time.
pub struct EmbeddedStore {
    // Declared first, so that the writing thread ends before the file is closed.
    writer: Writer,
    file: Arc<DataFile>,
    folder: PathBuf,
    change_log: Arc<ChangeLogSlot>,
}

impl EmbeddedStore {
    /// The version of redb.
    pub const VERSION: &str = env!("REDB_VERSION");

    /// Returns the path of the store in a folder.
    pub fn path_in(folder: &Path) -> PathBuf {
        folder.join(FILE)
    }

    /// Whether a folder has a store.
    pub fn is_in(folder: &Path) -> bool {
        Self::path_in(folder).exists()
    }

    /// Keeps other processes from opening the store, even a damaged one, until the returned file is dropped.
    pub fn lock(folder: &Path) -> std::result::Result<std::fs::File, OpenError> {
        let path = Self::path_in(folder);
        let cannot = |why: &dyn Display| OpenError(format!("{} (data_dir) cannot be locked: {why}", path.display()));
        let file = std::fs::File::options().read(true).write(true).open(&path).map_err(|error| cannot(&error))?;
        match file.try_lock() {
            Ok(()) => Ok(file),
            Err(std::fs::TryLockError::WouldBlock) => Err(cannot(&"another process has it open. Stop that one first")),
            Err(error) => Err(cannot(&error)),
        }
    }

    /// Gives the file of a store a second name, under which it stays when it is replaced. Returns that path.
    pub fn preserve(folder: &Path, now: Timestamp) -> std::io::Result<PathBuf> {
        let preserved = folder.join(format!("{FILE}.replaced-{}", now.as_millis()));
        std::fs::hard_link(Self::path_in(folder), &preserved)?;
        Ok(preserved)
    }

    /// Opens `postern.redb` in an existing folder, or creates it, accessible to its owner only.
    pub fn open(folder: &Path) -> std::result::Result<Self, OpenError> {
        let path = folder.join(FILE);
        let cannot = |why: &dyn Display| OpenError(format!("{} (data_dir) cannot be opened: {why}", path.display()));
        let file = DataFile::open(&path).map_err(|error| cannot(&format!("{error}{}", error.advice())))?;
        let file = Arc::new(file);
        let change_log = Arc::default();
        let writer = Writer::start(file.clone(), Arc::clone(&change_log)).map_err(|error| cannot(&error))?;
        Ok(Self { writer, file, folder: folder.to_owned(), change_log })
    }

    /// Returns the number of the last commit with lasting changes; `None` if it cannot be read.
    pub fn last_commit(&self) -> Option<u64> {
        self.file.read(rows::read_commits).ok().flatten()
    }

    /// Passes all lasting changes from now on to a change log.
    pub fn record_changes(&self, log: Box<dyn ChangeLog>) {
        self.change_log.fill(log);
    }

    /// Removes rows that have expired by `now`, in small writes. Returns the number of removed rows.
    pub async fn sweep(&self, now: Timestamp) -> Result<usize> {
        let mut swept = 0;
        loop {
            let piece = self.writer.run_internal(move |tables| steps::sweep(tables, now, SWEEP)).await?;
            swept += piece;
            if piece < SWEEP {
                return Ok(swept);
            }
        }
    }

    /// Returns why nothing can be written any more, or `None`. Only a restart helps in that case.
    pub fn loss(&self) -> Option<String> {
        let ended = || self.writer.has_ended().then(|| "the thread that writes has ended".to_owned());
        self.file.loss().or_else(ended)
    }

    /// Compacts the file if that is worthwhile, and returns the number of bytes freed. Blocks reads and writes
    /// meanwhile, so it should run while the store is idle.
    pub async fn compact(&self) -> Result<u64> {
        let file = self.file.clone();
        tokio::task::spawn_blocking(move || file.compact()).await.map_err(fault)?.map_err(fault)
    }

    /// Whether no caller has written since the last call of this method.
    pub fn was_idle(&self) -> bool {
        self.writer.was_idle()
    }

    /// Reads committed data. Never waits for a write in progress.
    async fn read<T: Send + 'static>(
        &self,
        read: impl FnOnce(&ReadTransaction) -> rows::Result<T> + Send + 'static,
    ) -> Result<T> {
        let file = self.file.clone();
        let reading = tokio::task::spawn_blocking(move || file.read(read));
        reading.await.map_err(fault)?.map_err(fault)
    }

    /// Runs a write. Writes of the portal itself, such as those of readiness checks, do not end the idle time of the
    /// store.
    async fn change<T: Send + 'static>(
        &self,
        by_portal: bool,
        work: impl FnOnce(&mut rows::Tables<'_>) -> rows::Result<T> + Send + 'static,
    ) -> Result<T> {
        if by_portal { self.writer.run_internal(work).await } else { self.writer.run(work).await }
    }

    async fn live(&self, kind: Kind, key: &Key, now: Timestamp) -> Result<Option<Row>> {
        let key = row_key(kind, key);
        self.read(move |transaction| Ok(rows::read_row(transaction, &key)?.filter(|row| row.lives(now)))).await
    }
}

/// Returns the number of free bytes on the disk of a folder, or `None` if the system does not provide it.
fn free_room(folder: &Path) -> Option<u64> {
    let disk = nix::sys::statvfs::statvfs(folder).ok()?;
    Some(disk.blocks_available().saturating_mul(disk.fragment_size()))
}

/// Returns an error message if the disk has too little free space.
fn shortage(free_bytes: u64) -> Option<String> {
    (free_bytes < MIN_FREE)
        .then(|| format!("the disk of the embedded store has {} KiB of free room left", free_bytes >> 10))
}

fn fault(error: impl Display) -> StoreFault {
    StoreFault(error.to_string())
}

#[async_trait]
impl Store for EmbeddedStore {
    async fn load(&self, key: &Key, now: Timestamp) -> Result<Option<LoadedRecord>> {
        let row = self.live(Kind::Record, key, now).await?;
        row.map(|row| packed::read_record(row.payload).map_err(fault)).transpose()
    }

    async fn load_each(&self, keys: &[Key], now: Timestamp) -> Result<Vec<Option<LoadedRecord>>> {
        let keys: Vec<_> = keys.iter().map(|key| row_key(Kind::Record, key)).collect();
        let read = move |transaction: &ReadTransaction| {
            let live = |key: &Vec<u8>| Ok(rows::read_row(transaction, key)?.filter(|row| row.lives(now)));
            keys.iter().map(live).collect::<rows::Result<Vec<_>>>()
        };
        let record = |row: Row| packed::read_record(row.payload).map_err(fault);
        self.read(read).await?.into_iter().map(|row| row.map(record).transpose()).collect()
    }

    async fn write(&self, write: Write, now: Timestamp) -> Result<WriteOutcome> {
        let by_portal = write.key.slot() == PORTAL_SLOT;
        self.change(by_portal, move |tables| steps::write(tables, write, now)).await
    }

    async fn delete(&self, key: &Key, expect: Expect, now: Timestamp) -> Result<bool> {
        if self.live(Kind::Record, key, now).await?.is_none() {
            return Ok(false);
        }
        let key = key.clone();
        let by_portal = key.slot() == PORTAL_SLOT;
        self.change(by_portal, move |tables| steps::delete(tables, &key, expect, now)).await
    }

    async fn take(&self, key: &Key, now: Timestamp) -> Result<Option<Vec<u8>>> {
        if self.live(Kind::Record, key, now).await?.is_none() {
            return Ok(None);
        }
        let key = key.clone();
        self.writer.run(move |tables| steps::take(tables, &key, now)).await
    }

    async fn attempt(
        &self,
        count: &Key,
        policy: &Policy,
        record: &Key,
        now: Timestamp,
    ) -> Result<(Attempt, Option<LoadedRecord>)> {
        let (count, policy, record) = (count.clone(), *policy, record.clone());
        self.writer.run(move |tables| steps::attempt(tables, &count, &policy, &record, now)).await
    }

    async fn take_back(&self, count: &Key, attempt: u32, now: Timestamp) -> Result<()> {
        let count = count.clone();
        self.writer.run(move |tables| steps::take_back(tables, &count, attempt, now)).await
    }

    async fn tally(&self, tally: &Tally) -> Result<Option<u64>> {
        let tally = tally.clone();
        self.writer.run(move |tables| steps::tally(tables, &tally)).await
    }

    async fn throttle_state(&self, count: &Key, now: Timestamp) -> Result<ThrottleState> {
        let row = self.live(Kind::Count, count, now).await?;
        row.map_or(Ok(ThrottleState::NONE), |row| packed::read_throttle_state(&row.payload).map_err(fault))
    }

    async fn reset_attempts(&self, count: &Key) -> Result<()> {
        let count = count.clone();
        self.writer.run(move |tables| steps::reset_attempts(tables, &count)).await
    }

    async fn count(&self, key: &Key, window: &Window, now: Timestamp) -> Result<Count> {
        let (key, window) = (key.clone(), *window);
        self.writer.run(move |tables| steps::count(tables, &key, &window, now)).await
    }

    async fn full_until(&self, key: &Key, window: &Window, now: Timestamp) -> Result<Option<Timestamp>> {
        let (key, window) = (row_key(Kind::Window, key), *window);
        let row = self.read(move |transaction| rows::read_row(transaction, &key)).await?;
        let deciding = row.and_then(|row| window.deciding(&packed::read_times(&row.payload)));
        Ok(window.full_until(deciding, now))
    }

    async fn append(&self, entry: LogEntry, now: Timestamp) -> Result<()> {
        self.writer.run(move |tables| steps::append(tables, &entry, now)).await
    }

    async fn replace_entries(&self, log: &Key, before: &[Vec<u8>], after: &[Vec<u8>]) -> Result<bool> {
        let (log, before, after) = (log.clone(), before.to_vec(), after.to_vec());
        self.writer.run(move |tables| steps::replace_entries(tables, &log, &before, &after)).await
    }

    async fn recent_each(&self, logs: &[Key], most: usize, now: Timestamp) -> Result<Vec<Vec<Vec<u8>>>> {
        let logs: Vec<_> = logs.iter().map(|log| row_key(Kind::Log, log)).collect();
        self.read(move |transaction| {
            let newest = |log: &Vec<u8>| match rows::read_row(transaction, log)?.filter(|row| row.lives(now)) {
                Some(row) => rows::read_entries(transaction, log, packed::read_span(&row.payload)?.0, most),
                None => Ok(Vec::new()),
            };
            logs.iter().map(newest).collect()
        })
        .await
    }

    async fn enqueue(&self, job: NewJob, _now: Timestamp) -> Result<()> {
        self.writer.run(move |tables| steps::enqueue(tables, &job)).await
    }

    async fn lease(&self, lane: Lane, until: Timestamp, now: Timestamp) -> Result<Option<LeasedJob>> {
        let leased = self.writer.run_internal(move |tables| steps::lease(tables, lane, until, now)).await?;
        for job in leased.damaged {
            report_damage("job", &job.to_string());
        }
        Ok(leased.job)
    }

    async fn finish(&self, job: JobId) -> Result<()> {
        self.writer.run(move |tables| steps::finish(tables, job)).await
    }

    async fn postpone(&self, job: JobId, due: Timestamp) -> Result<()> {
        self.writer.run(move |tables| steps::postpone(tables, job, due)).await
    }

    async fn scan(&self, scope: Scope, now: Timestamp) -> Result<Box<dyn Scan>> {
        let file = self.file.clone();
        let begun = tokio::task::spawn_blocking(move || EmbeddedScan::new(file.begin_read()?, scope, now));
        Ok(Box::new(begun.await.map_err(fault)?.map_err(fault)?))
    }

    async fn import(&self, values: Vec<StoredValue>, now: Timestamp) -> Result<()> {
        self.writer.run(move |tables| values.into_iter().try_for_each(|value| steps::import(tables, value, now))).await
    }

    /// Checks the store. After a failed write, another write is tried, since only that shows whether the error
    /// persists.
    async fn ping(&self) -> Result<()> {
        if let Some(why) = self.loss() {
            return Err(StoreFault(why));
        }
        if let Some(why) = free_room(&self.folder).and_then(shortage) {
            return Err(StoreFault(why));
        }
        if self.file.is_failing() {
            return self.writer.run(|tables| tables.set_number("tried", 1)).await;
        }
        self.read(|_| Ok(())).await
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn store_on_a_disk_without_room_is_not_ready_and_says_so() {
        assert_eq!(shortage(MIN_FREE), None);
        assert_eq!(shortage(1 << 20).as_deref(), Some("the disk of the embedded store has 1024 KiB of free room left"));
        assert!(free_room(Path::new("/")).is_some_and(|free_bytes| free_bytes > 0));
        assert_eq!(free_room(Path::new("/no such folder")), None);
    }

    #[tokio::test]
    async fn readiness_checks_leave_the_store_idle() {
        let folder = tempfile::tempdir().expect("a folder");
        let store = EmbeddedStore::open(folder.path()).expect("a store");
        let now = Timestamp::from_secs(1);
        let write = async |slot: &str| {
            let key = Key::new(slot, "probe");
            store.write(Write::new(key.clone(), Expect::Anything, vec![1], None), now).await.expect("written");
            assert!(store.delete(&key, Expect::Anything, now).await.expect("deleted"));
        };
        write(PORTAL_SLOT).await;
        assert!(store.was_idle());
        write("somebody").await;
        assert!(!store.was_idle());
    }
}
