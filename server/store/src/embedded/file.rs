//! The embedded store's database file.
//!
//! Reads use a snapshot of the last successful commit, and keep working after a write to the disk has failed (see
//! [`Backend`]). Further writes then fail until [`DataFile::recover`] has reopened the database.

use std::fs::{File, TryLockError};
use std::io::{self, ErrorKind};
use std::os::unix::fs::{MetadataExt as _, OpenOptionsExt as _};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};

use parking_lot::{Mutex, RwLock};
use postern_core::port::{Class, StoreError};
use redb::backends::FileBackend;
use redb::{CompactionMode, Database, Durability, ReadTransaction, ReadableDatabase, StorageBackend};

use super::backend::Backend;
use super::panics::catch_panic;
use super::tables::{Error, LAST_COMMIT, Result, Tables, last_commit_name, read_number};
use crate::error::{IN_USE, NEEDS_UPGRADE, unavailable};

/// On-disk schema version. Files with a different version are rejected.
const LAYOUT_VERSION: u64 = 2;
/// The size of redb's cache; the operating system caches the rest.
const CACHE_BYTES: usize = 8 << 20;
/// Compaction runs only if it would reclaim at least this many bytes and half of the file.
const MIN_RECLAIMABLE_BYTES: u64 = 16 << 20;

/// An open and locked database file. Reads and writes share it; reopening and compaction need it exclusively.
pub(super) struct DataFile {
    pub path: PathBuf,
    /// The original file's device and inode numbers, used to detect replacement.
    file_id: (u64, u64),
    /// The file handle that holds the lock, even while the database is being reopened.
    locked: File,
    storage: Arc<dyn StorageBackend>,
    /// The open database, or `None` if reopening it has failed.
    handle: RwLock<Option<Handle>>,
    /// Set if redb has failed in a write transaction, after which its state in memory cannot be trusted.
    needs_reopening: AtomicBool,
    /// Cloned by every [`Snapshot`], in order to count them.
    snapshots: Arc<()>,
    /// See [`Tables::next_in_sequence`].
    last_in_sequence: AtomicU64,
}

struct Handle {
    /// The last successful commit.
    latest: Mutex<Arc<ReadTransaction>>,
    /// Whether the last commit was deferred, which means that it has not been synced to the disk yet.
    needs_flush: AtomicBool,
    database: Database,
    backend: Backend,
}

impl Handle {
    fn new(database: Database, backend: Backend) -> Result<Self> {
        let latest = Mutex::new(Arc::new(database.begin_read()?));
        Ok(Self { latest, needs_flush: AtomicBool::new(false), database, backend })
    }

    fn latest(&self) -> Arc<ReadTransaction> {
        Arc::clone(&self.latest.lock())
    }

    fn write<T>(&self, last_in_sequence: &AtomicU64, write: impl FnOnce(&mut Tables<'_>) -> Result<T>) -> Result<T> {
        self.backend.check()?;
        let mut transaction = self.database.begin_write()?;
        let mut tables = Tables::open(&transaction, last_in_sequence)?;
        let output = write(&mut tables)?;
        let writes = tables.writes;
        let is_deferred = tables.deferred_writes == writes;
        drop(tables);
        if writes == 0 {
            transaction.abort()?;
            return Ok(output);
        }

        transaction.set_durability(if is_deferred { Durability::None } else { Durability::Immediate })?;
        transaction.commit()?;
        self.backend.check()?;

        self.needs_flush.store(is_deferred, Ordering::SeqCst);
        let committed = Arc::new(self.database.begin_read()?);
        *self.latest.lock() = committed;
        Ok(output)
    }

    /// Compacts the file if that would free enough space. `size` is the disk space that the file occupies, in bytes.
    /// Returns the new handle, and whether the file was compacted.
    fn compact(self, size: u64) -> Result<(Self, bool)> {
        let Self { latest, mut database, backend, .. } = self;
        // Drop the snapshot and make an empty commit, which frees the pages that only older snapshots needed.
        drop(latest);
        database.begin_write()?.commit()?;
        let transaction = database.begin_write()?;
        let stats = transaction.stats()?;
        transaction.abort()?;
        let used = stats.allocated_pages().saturating_mul(stats.page_size() as u64);
        let is_worthwhile = size.saturating_sub(used) >= (size / 2).max(MIN_RECLAIMABLE_BYTES);
        if is_worthwhile {
            database.compact(CompactionMode::Balanced)?;
        }
        backend.check()?;
        Ok((Self::new(database, backend)?, is_worthwhile))
    }
}

/// A long-lived, read-only view of the database at one commit. The file is neither reopened nor compacted while a
/// snapshot exists, because that would invalidate the snapshot.
#[derive(Clone)]
pub(super) struct Snapshot {
    pub transaction: Arc<ReadTransaction>,
    _count: Arc<()>,
}

impl DataFile {
    /// Opens the file, or creates it with mode 0600. The error tells the operator what to do.
    pub fn open(path: &Path) -> Result<Self, String> {
        Self::open_with(path, |backend| backend).map_err(|error| match &error {
            Error::Database(redb::Error::DatabaseAlreadyOpen) => IN_USE.to_owned(),
            Error::Database(redb::Error::Io(cause)) => match cause.kind() {
                ErrorKind::PermissionDenied => {
                    format!("{cause}. The directory and its files must be owned by this user")
                }
                _ => cause.to_string(),
            },
            _ => error.to_string(),
        })
    }

    fn open_with<B: StorageBackend>(path: &Path, wrap: impl FnOnce(FileBackend) -> B) -> Result<Self> {
        let locked = File::options().read(true).write(true).create(true).truncate(false).mode(0o600).open(path)?;
        locked.try_lock().map_err(|error| match error {
            TryLockError::WouldBlock => redb::Error::DatabaseAlreadyOpen,
            TryLockError::Error(error) => error.into(),
        })?;

        let metadata = locked.metadata()?;
        let file = Self {
            path: path.to_owned(),
            file_id: (metadata.dev(), metadata.ino()),
            storage: Arc::new(wrap(FileBackend::new(locked.try_clone()?))),
            locked,
            handle: RwLock::default(),
            needs_reopening: AtomicBool::new(false),
            snapshots: Arc::default(),
            last_in_sequence: AtomicU64::new(0),
        };
        file.reopen(&mut file.handle.write())?;

        match file.read(|transaction| read_number(transaction, "layout"))? {
            Some(LAYOUT_VERSION) => {}
            Some(..LAYOUT_VERSION) => return Err(io::Error::other(format!("it {NEEDS_UPGRADE}")).into()),
            Some(version) => {
                let message = format!("it has layout version {version}, but this Postern requires {LAYOUT_VERSION}");
                return Err(io::Error::other(message).into());
            }
            None => file.write(|tables| {
                let random = getrandom::u64().map_err(|error| io::Error::other(error.to_string()))?;
                // Clear the top two bits, so that the commit counter cannot overflow.
                tables.set_number(LAST_COMMIT, random >> 2)?;
                tables.set_number(&last_commit_name(Class::Access), 0)?;
                tables.set_number("layout", LAYOUT_VERSION)
            })?,
        }
        Ok(file)
    }

    /// Fails if the database file has been deleted or replaced.
    pub fn check_path(&self) -> io::Result<()> {
        let change = match std::fs::metadata(&self.path) {
            Ok(metadata) if (metadata.dev(), metadata.ino()) != self.file_id => "replaced",
            Err(error) if error.kind() == ErrorKind::NotFound => "removed",
            // Other errors do not prove that the file is lost.
            _ => return Ok(()),
        };
        Err(io::Error::other(format!("{} was {change} while it was open", self.path.display())))
    }

    /// Compacts the file if that is worthwhile, and returns the number of bytes freed.
    pub fn compact(&self) -> Result<u64> {
        let mut handle = self.handle.write();
        if self.has_snapshots() {
            return Err(redb::Error::TransactionInProgress.into());
        }
        handle.as_ref().map_or(Ok(()), |handle| handle.backend.check())?;

        let size = self.storage.len()?;
        // Measure the allocated blocks rather than the length. The file grows by doubling, and the new half takes no
        // disk space until it is used.
        let occupied = self.locked.metadata()?.blocks().saturating_mul(512);

        let open = handle.take().ok_or(redb::Error::DatabaseClosed)?;
        match catch_panic(|| open.compact(occupied)) {
            Ok((open, is_compacted)) => {
                *handle = Some(open);
                Ok(if is_compacted { size.saturating_sub(self.storage.len()?) } else { 0 })
            }
            Err(error) => self.reopen(&mut handle).and(Err(error)),
        }
    }

    /// Reads committed data. Never waits for a commit in progress.
    pub fn read<T>(&self, read: impl FnOnce(&ReadTransaction) -> Result<T>) -> Result<T> {
        self.with_handle(|handle| read(&handle.latest()))
    }

    /// Like [`read`](Self::read), but returns `None` instead of waiting while the file is in exclusive use.
    pub fn try_read<T>(&self, read: impl FnOnce(&ReadTransaction) -> Result<T>) -> Option<Result<T>> {
        let handle = self.handle.try_read()?;
        let latest = handle.as_ref()?.latest();
        Some(catch_panic(|| read(&latest)))
    }

    pub fn snapshot(&self) -> Result<Snapshot> {
        self.with_handle(|handle| Ok(Snapshot { transaction: handle.latest(), _count: Arc::clone(&self.snapshots) }))
    }

    /// Runs `write` in a transaction, which is synced unless all its writes are [deferred](Tables::defer).
    pub fn write<T>(&self, write: impl FnOnce(&mut Tables<'_>) -> Result<T>) -> Result<T> {
        if self.needs_reopening.load(Ordering::SeqCst) {
            let mut handle = self.handle.write();
            // Do not reopen the database while a snapshot is in use, because the new handle would overwrite pages that
            // a running backup still reads.
            if self.has_snapshots() {
                return Err(redb::Error::TransactionInProgress.into());
            }
            self.reopen(&mut handle)?;
        }
        let result = self.with_handle(|handle| handle.write(&self.last_in_sequence, write));
        self.needs_reopening.store(!matches!(result, Ok(_) | Err(Error::ReadOnly(_))), Ordering::SeqCst);
        result
    }

    /// Returns whether there are deferred writes that have not reached the disk.
    pub fn needs_flush(&self) -> Result<bool> {
        self.with_handle(|handle| Ok(handle.needs_flush.load(Ordering::SeqCst)))
    }

    /// Tries to reopen the database after a failed write, so that writes can reach the disk again. Returns whether a
    /// write had failed. A result of `true` does not mean that the database could be reopened.
    pub fn recover(&self) -> Result<bool> {
        let needs_reopening = self.needs_reopening.load(Ordering::SeqCst);
        if !needs_reopening && self.with_handle(|handle| handle.backend.check()).is_ok() {
            return Ok(false);
        }

        // Reopen only once the disk accepts writes again. Reopening checks the whole file and blocks reads meanwhile,
        // so it must not be repeated over and over while the disk is full.
        let mut handle = self.handle.write();
        let accepts_writes = || handle.as_ref().is_none_or(|handle| handle.backend.retry_refused().is_ok());
        if !self.has_snapshots() && (needs_reopening || accepts_writes()) {
            self.reopen(&mut handle)?;
        }
        Ok(true)
    }

    /// Gives up the database without closing it. Closing makes a final commit, which can crash redb if the file is
    /// damaged. Skipping it loses no data, but leaks the cache.
    pub fn abandon(&self) {
        std::mem::forget(self.handle.write().take());
    }

    fn has_snapshots(&self) -> bool {
        Arc::strong_count(&self.snapshots) > 1
    }

    fn with_handle<T>(&self, run: impl FnOnce(&Handle) -> Result<T>) -> Result<T> {
        let handle = self.handle.read();
        catch_panic(|| run(handle.as_ref().ok_or(redb::Error::DatabaseClosed)?))
    }

    fn reopen(&self, handle: &mut Option<Handle>) -> Result<()> {
        close(handle.take());
        let backend = Backend::new(Arc::clone(&self.storage));
        *handle = Some(catch_panic(|| {
            let database = Database::builder().set_cache_size(CACHE_BYTES).create_with_backend(backend.clone())?;
            Handle::new(database, backend)
        })?);
        self.needs_reopening.store(false, Ordering::SeqCst);
        Ok(())
    }
}

impl Drop for DataFile {
    fn drop(&mut self) {
        close(self.handle.write().take());
        // Unlock explicitly, because closing the descriptor would not release the lock while a duplicate of it exists.
        let _ = self.locked.unlock();
    }
}

fn close(handle: Option<Handle>) {
    let _ = catch_panic(|| {
        drop(handle);
        Ok(())
    });
}

/// Runs file I/O on the blocking thread pool.
pub(super) async fn blocking<T: Send + 'static>(
    run: impl FnOnce() -> Result<T> + Send + 'static,
) -> Result<T, StoreError> {
    let result = tokio::task::spawn_blocking(|| catch_panic(run)).await.map_err(unavailable)?;
    result.map_err(|error| StoreError::from(&error))
}

#[cfg(test)]
mod tests {
    use postern_core::port::Key;
    use redb::BackendError;
    use serde_bytes::ByteBuf;

    use super::super::tables::{ROWS, ReadRows as _};
    use super::*;

    #[derive(Debug, Default)]
    struct Disk {
        /// The number of changes that succeed before the disk is full. `None` if there is enough space.
        changes_left: Mutex<Option<u32>>,
        bytes_read: AtomicU64,
    }

    impl Disk {
        fn fill_after(&self, changes: Option<u32>) {
            *self.changes_left.lock() = changes;
        }
    }

    #[derive(Debug)]
    struct TestBackend(FileBackend, Arc<Disk>);

    impl TestBackend {
        fn check_space(&self) -> Result<(), BackendError> {
            if let Some(left) = &mut *self.1.changes_left.lock() {
                *left = left.checked_sub(1).ok_or(io::Error::from(ErrorKind::StorageFull))?;
            }
            Ok(())
        }
    }

    impl StorageBackend for TestBackend {
        fn len(&self) -> Result<u64, BackendError> {
            self.0.len()
        }
        fn read(&self, offset: u64, out: &mut [u8]) -> Result<(), BackendError> {
            self.1.bytes_read.fetch_add(out.len() as u64, Ordering::SeqCst);
            self.0.read(offset, out)
        }
        fn set_len(&self, len: u64) -> Result<(), BackendError> {
            self.check_space().and_then(|()| self.0.set_len(len))
        }
        fn sync_data(&self) -> Result<(), BackendError> {
            self.check_space().and_then(|()| self.0.sync_data())
        }
        fn write(&self, offset: u64, data: &[u8]) -> Result<(), BackendError> {
            self.check_space().and_then(|()| self.0.write(offset, data))
        }
    }

    fn open(path: &Path, disk: &Arc<Disk>) -> DataFile {
        DataFile::open_with(path, |file| TestBackend(file, Arc::clone(disk))).expect("a file")
    }

    fn set(file: &DataFile, number: u64) -> Result<()> {
        file.write(|tables| tables.set_number("test", number))
    }

    fn get(file: &DataFile) -> Option<u64> {
        file.read(|transaction| read_number(transaction, "test")).expect("a read")
    }

    #[test]
    fn neither_a_normal_start_nor_a_disk_that_stays_full_reads_the_whole_file() {
        let dir = tempfile::tempdir().expect("a directory");
        let path = dir.path().join("postern.redb");
        let file = DataFile::open(&path).expect("a file");
        let value = ByteBuf::from(vec![7; 1 << 20]);
        file.write(|tables| (0..4).try_for_each(|n| tables.put(&Key::new("slot", n), &value, None))).expect("a write");
        drop(file);

        let disk = Arc::<Disk>::default();
        let file = open(&path, &disk);
        set(&file, 1).expect("a write");
        disk.fill_after(Some(0));
        set(&file, 2).expect_err("the disk is full");
        assert!(file.recover().expect("nothing happens"));

        let read = disk.bytes_read.load(Ordering::SeqCst);
        assert!(read < 1 << 20, "{read} bytes were read");
    }

    #[test]
    fn full_disk_allows_reads_and_restarts_and_writes_resume_once_it_is_freed() {
        let dir = tempfile::tempdir().expect("a directory");
        let disk = Arc::<Disk>::default();
        let path = dir.path().join("postern.redb");
        let mut file = open(&path, &disk);

        set(&file, 1).expect("a write");
        assert!(!file.recover().expect("nothing to do"));

        disk.fill_after(Some(0));
        for number in 2..5 {
            assert!(matches!(set(&file, number), Err(Error::ReadOnly(_))));
            file.compact().expect_err("the disk is full");
            assert_eq!(get(&file), Some(1), "failed writes are not visible");
            assert!(file.recover().expect("the file opens"));
            assert_eq!(get(&file), Some(1));
            drop(file);
            file = open(&path, &disk);
        }

        disk.fill_after(None);
        assert!(file.recover().expect("the file opens"));

        let number = file.write(|tables| tables.number("test")).expect("a transaction");
        assert_eq!(number, Some(1), "failed writes are rolled back");

        set(&file, 5).expect("a write");
        assert_eq!((get(&file), file.recover().ok()), (Some(5), Some(false)));
    }

    #[test]
    fn revision_of_a_lost_deferred_write_is_not_used_again() {
        let dir = tempfile::tempdir().expect("a directory");
        let disk = Arc::<Disk>::default();
        let file = open(&dir.path().join("postern.redb"), &disk);
        let next_revision = || file.write(|tables| tables.defer(Tables::next_in_sequence)).expect("a write");
        let lost = next_revision();

        disk.fill_after(Some(0));
        set(&file, 1).expect_err("the disk is full");
        disk.fill_after(None);
        file.recover().expect("the file opens");

        assert!(next_revision() > lost);
    }

    #[test]
    fn immediate_write_is_synced_when_it_shares_a_transaction_with_a_deferred_one() {
        let dir = tempfile::tempdir().expect("a directory");
        let file = DataFile::open(&dir.path().join("postern.redb")).expect("a file");
        let written = file.write(|tables| {
            tables.set_number("test", 1)?;
            tables.defer(|tables| tables.set_number("other", 1))
        });
        written.expect("a write");

        let crashed = dir.path().join("crashed.redb");
        std::fs::copy(&file.path, &crashed).expect("a copy");
        assert_eq!(get(&DataFile::open(&crashed).expect("a file")), Some(1));
    }

    #[test]
    fn commit_that_fails_at_any_point_is_not_acknowledged_and_leaves_a_valid_file() {
        let dir = tempfile::tempdir().expect("a directory");
        let disk = Arc::<Disk>::default();
        let path = dir.path().join("postern.redb");

        let file = open(&path, &disk);
        for changes in 0.. {
            set(&file, 1).expect("a write");
            disk.fill_after(Some(changes));
            let result = set(&file, 2);
            assert_eq!(get(&file), Some(if result.is_ok() { 2 } else { 1 }), "after {changes} changes");
            disk.fill_after(None);
            if result.is_ok() {
                assert!(changes > 2);
                break;
            }
            file.recover().expect("the file opens");
        }

        // Fill the disk, so that closing the file cannot write anything.
        disk.fill_after(Some(0));
        drop(file);
        assert_eq!(get(&DataFile::open(&path).expect("a file")), Some(2));
        Database::builder().set_check_integrity_on_open(true).open(&path).expect("valid checksums");
    }

    #[test]
    fn file_is_not_reopened_after_an_error_while_a_snapshot_is_in_use() {
        let dir = tempfile::tempdir().expect("a directory");
        let file = DataFile::open(&dir.path().join("postern.redb")).expect("a file");
        let snapshot = file.snapshot().expect("a snapshot");
        file.write(|_| Err::<(), _>(Error::Damaged)).expect_err("an error");
        set(&file, 1).expect_err("the snapshot is still in use");
        drop(snapshot);
        set(&file, 1).expect("a write");
    }

    #[test]
    fn snapshot_survives_failed_writes_and_delays_recovery() {
        let dir = tempfile::tempdir().expect("a directory");
        let disk = Arc::<Disk>::default();
        let file = open(&dir.path().join("postern.redb"), &disk);

        // Write more than the cache holds, so that reads reach the disk.
        let key = |number: u8| Key::new("slot", number);
        let value = ByteBuf::from(vec![7; 1 << 20]);
        let put_all = |value: &ByteBuf| file.write(|tables| (0..10).try_for_each(|n| tables.put(&key(n), value, None)));
        put_all(&value).expect("a write");
        let snapshot = file.snapshot().expect("a snapshot");
        let other = ByteBuf::from(vec![8; 1 << 20]);

        disk.fill_after(Some(0));
        assert!(matches!(put_all(&other), Err(Error::ReadOnly(_))));

        disk.fill_after(None);
        assert!(file.recover().expect("nothing happens"));
        set(&file, 1).expect_err("the snapshot is still in use");

        for number in 0..10 {
            let row = snapshot.transaction.open_table(ROWS).expect("a table").row::<ByteBuf>(&key(number));
            assert!(row.expect("a read").is_some_and(|row| row.value == value));
        }

        drop(snapshot);
        file.recover().expect("the file opens");
        set(&file, 1).expect("a write");
    }
}
