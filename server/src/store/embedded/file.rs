//! The embedded store's database file. It is reopened after an I/O error, because redb rejects all operations after a
//! failed write, even once disk space is available again.

use std::fs::File;
use std::io::{self, ErrorKind};
use std::os::unix::fs::{MetadataExt as _, OpenOptionsExt as _};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{PoisonError, RwLock};

use postern_core::port::StoreError;
use redb::backends::FileBackend;
use redb::{Database, Durability, ReadTransaction, ReadableDatabase, StorageBackend};

use super::tables::{Error, LAST_COMMIT, Result, Tables, read_number};
use crate::store::error::store_error;

/// On-disk schema version. Files with a different version are rejected.
const LAYOUT_VERSION: u64 = 2;
/// The size of redb's cache; the operating system caches the rest.
const CACHE_BYTES: usize = 8 << 20;
/// Compaction runs only if it would reclaim at least this many bytes and half of the file.
const MIN_RECLAIMABLE_BYTES: u64 = 16 << 20;

pub(super) const IN_USE: &str = "another process has it open. Stop that one first";

type OpenDatabase = dyn Fn(&Path) -> Result<Database> + Send + Sync;

/// An open database. Reads and writes share it; reopening and compaction need it exclusively.
pub(super) struct DataFile {
    pub path: PathBuf,
    /// The original file's device and inode numbers, used to detect replacement.
    file_id: (u64, u64),
    open_database: Box<OpenDatabase>,
    /// `None` if reopening has failed.
    database: RwLock<Option<Database>>,
    last_write_failed: AtomicBool,
}

impl DataFile {
    /// Opens the file, or creates it with mode 0600. The error tells the operator what to do.
    pub fn open(path: &Path) -> Result<Self, String> {
        const RESTORE: &str = "Restore a backup: `postern restore --replace`";
        Self::open_with(path, |backend| backend).map_err(|error| match &error {
            Error::Database(redb::Error::DatabaseAlreadyOpen) => IN_USE.to_owned(),
            Error::Database(redb::Error::Corrupted(_)) => format!("{error}. {RESTORE}"),
            Error::Database(redb::Error::Io(cause)) => match cause.kind() {
                ErrorKind::PermissionDenied => {
                    format!("{cause}. The directory and its files must be owned by this user")
                }
                ErrorKind::InvalidData => format!("{cause}. {RESTORE}"),
                _ => cause.to_string(),
            },
            _ => error.to_string(),
        })
    }

    fn open_with<B: StorageBackend>(
        path: &Path,
        wrap: impl Fn(FileBackend) -> B + Send + Sync + 'static,
    ) -> Result<Self> {
        let metadata = open_private(path)?.metadata()?;
        let open_database = move |path: &Path| {
            let backend = wrap(FileBackend::new(open_private(path)?)?);
            catch_panic(|| Ok(Database::builder().set_cache_size(CACHE_BYTES).create_with_backend(backend)?))
        };
        let file = Self {
            path: path.to_owned(),
            file_id: (metadata.dev(), metadata.ino()),
            database: RwLock::new(Some(open_database(path)?)),
            open_database: Box::new(open_database),
            last_write_failed: AtomicBool::new(false),
        };
        match file.read(|transaction| read_number(&transaction, "layout"))? {
            Some(LAYOUT_VERSION) => {}
            Some(version) => {
                let message = format!("it has layout version {version}, but this Postern requires {LAYOUT_VERSION}");
                return Err(io::Error::other(message).into());
            }
            None => file.write(|tables| {
                let random = getrandom::u64().map_err(|error| io::Error::other(error.to_string()))?;
                // Clear the top two bits, so that the commit counter cannot overflow.
                tables.set_number(LAST_COMMIT, random >> 2)?;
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
        let mut database = self.database.write().unwrap_or_else(PoisonError::into_inner);
        let database = database.as_mut().ok_or(redb::Error::DatabaseClosed)?;
        let size = self.path.metadata()?.len();
        let transaction = database.begin_write()?;
        let stats = transaction.stats()?;
        transaction.abort()?;
        let used = stats.allocated_pages().saturating_mul(stats.page_size() as u64);
        if size.saturating_sub(used) < (size / 2).max(MIN_RECLAIMABLE_BYTES) {
            return Ok(0);
        }
        database.compact()?;
        Ok(size.saturating_sub(self.path.metadata()?.len()))
    }

    /// Reads committed data. Never waits for a commit in progress.
    pub fn read<T>(&self, read: impl FnOnce(ReadTransaction) -> Result<T>) -> Result<T> {
        self.with_database(|database| read(database.begin_read()?))
    }

    /// Runs `write` in a transaction, which is committed durably if anything was written.
    pub fn write<T>(&self, write: impl FnOnce(&mut Tables<'_>) -> Result<T>) -> Result<T> {
        if self.last_write_failed() {
            self.reopen()?;
        }
        let result = self.with_database(|database| {
            let mut transaction = database.begin_write()?;
            transaction.set_durability(Durability::Immediate)?;
            // Persist the allocator state with each commit, so that crash recovery avoids a full scan.
            transaction.set_quick_repair(true);
            let mut tables = Tables::open(&transaction)?;
            let (output, writes) = (write(&mut tables)?, tables.writes);
            drop(tables);
            match writes {
                0 => transaction.abort()?,
                _ => transaction.commit()?,
            }
            Ok(output)
        });
        self.last_write_failed.store(result.is_err(), Ordering::SeqCst);
        result
    }

    pub fn last_write_failed(&self) -> bool {
        self.last_write_failed.load(Ordering::SeqCst)
    }

    fn with_database<T>(&self, run: impl FnOnce(&Database) -> Result<T>) -> Result<T> {
        let database = self.database.read().unwrap_or_else(PoisonError::into_inner);
        catch_panic(|| run(database.as_ref().ok_or(redb::Error::DatabaseClosed)?))
    }

    fn reopen(&self) -> Result<()> {
        let mut database = self.database.write().unwrap_or_else(PoisonError::into_inner);
        // Reopening would create an empty store if the file was removed, or open another one if it was replaced.
        self.check_path()?;
        // The old handle locks the file, so it must be closed first.
        close(database.take());
        *database = Some((self.open_database)(&self.path)?);
        tracing::info!("the embedded store reopened its file after an error");
        Ok(())
    }
}

impl Drop for DataFile {
    fn drop(&mut self) {
        close(self.database.get_mut().unwrap_or_else(PoisonError::into_inner).take());
    }
}

fn close(database: Option<Database>) {
    let _ = catch_unwind(AssertUnwindSafe(|| drop(database)));
}

/// Turns panics into errors: redb panics on inconsistent pages, which a faulty disk can cause.
fn catch_panic<T>(run: impl FnOnce() -> Result<T>) -> Result<T> {
    let corrupt = |_| Err(redb::Error::Corrupted("inconsistent pages; restore a backup".to_owned()).into());
    catch_unwind(AssertUnwindSafe(run)).unwrap_or_else(corrupt)
}

fn open_private(path: &Path) -> io::Result<File> {
    File::options().read(true).write(true).create(true).truncate(false).mode(0o600).open(path)
}

/// Runs file I/O on the blocking thread pool.
pub(super) async fn blocking<T: Send + 'static>(
    run: impl FnOnce() -> Result<T> + Send + 'static,
) -> Result<T, StoreError> {
    tokio::task::spawn_blocking(run).await.map_err(store_error)?.map_err(store_error)
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;
    use std::sync::atomic::AtomicU64;

    use postern_core::port::Key;
    use serde_bytes::ByteBuf;

    use super::super::tables::{ROWS, ReadRows as _};
    use super::*;

    #[derive(Debug, Default)]
    struct Disk {
        is_full: AtomicBool,
        bytes_read: AtomicU64,
    }

    #[derive(Debug)]
    struct TestBackend(FileBackend, Arc<Disk>);

    impl TestBackend {
        fn check_space(&self) -> io::Result<()> {
            if self.1.is_full.load(Ordering::SeqCst) { Err(ErrorKind::StorageFull.into()) } else { Ok(()) }
        }
    }

    impl StorageBackend for TestBackend {
        fn len(&self) -> io::Result<u64> {
            self.0.len()
        }
        fn read(&self, offset: u64, out: &mut [u8]) -> io::Result<()> {
            self.1.bytes_read.fetch_add(out.len() as u64, Ordering::SeqCst);
            self.0.read(offset, out)
        }
        fn set_len(&self, len: u64) -> io::Result<()> {
            self.check_space().and_then(|()| self.0.set_len(len))
        }
        fn sync_data(&self) -> io::Result<()> {
            self.0.sync_data()
        }
        fn write(&self, offset: u64, data: &[u8]) -> io::Result<()> {
            self.check_space().and_then(|()| self.0.write(offset, data))
        }
        fn close(&self) -> io::Result<()> {
            self.0.close()
        }
    }

    fn open(path: &Path) -> (Arc<Disk>, DataFile) {
        let disk = Arc::<Disk>::default();
        (disk.clone(), DataFile::open_with(path, move |file| TestBackend(file, disk.clone())).expect("a file"))
    }

    #[test]
    fn opening_after_a_crash_does_not_read_the_whole_file() {
        let dir = tempfile::tempdir().expect("a directory");
        let (path, crashed) = (dir.path().join("postern.redb"), dir.path().join("crashed.redb"));
        let (file, value) = (DataFile::open(&path).expect("a file"), ByteBuf::from(vec![7; 1 << 20]));
        for number in 0..32 {
            file.write(|tables| tables.put(&Key::new("slot", number), &value, None)).expect("a write");
        }
        // Copying the open file simulates a crash.
        let size = std::fs::copy(&path, &crashed).expect("a copy");
        let (disk, file) = open(&crashed);
        let read = disk.bytes_read.load(Ordering::SeqCst);
        assert!(size > 32 << 20 && read < size / 8, "{read} of {size} bytes were read");
        let row = file.read(|transaction| transaction.open_table(ROWS)?.row::<ByteBuf>(&Key::new("slot", 31)));
        assert!(row.expect("a read").is_some());
    }

    #[test]
    fn writes_resume_after_full_disk_is_freed() {
        let dir = tempfile::tempdir().expect("a directory");
        let (disk, file) = open(&dir.path().join("postern.redb"));
        let set = |number| file.write(|tables| tables.set_number("test", number));
        set(1).expect("a write");
        disk.is_full.store(true, Ordering::SeqCst);
        for number in 2..5 {
            set(number).expect_err("the disk is full");
            assert!(file.last_write_failed());
        }
        disk.is_full.store(false, Ordering::SeqCst);
        let number = file.write(|tables| tables.number("test")).expect("a transaction");
        assert_eq!(number, Some(1), "failed writes are rolled back");
        set(5).expect("a write");
        assert!(!file.last_write_failed());
    }
}
