//! The embedded store of versions 1 and 3, whose file has layout 1. Its upgrade works on a copy in today's layout, which
//! replaces the file at the very end.
//!
//! The key of a row is its kind, the length of its slot (8 bytes), its slot and its name. Its value is its expiry (8),
//! followed by a record's revision (8) and value, an attempt counter's count (4) and next attempt (8), the number of a
//! log's first entry (8), a sum (8), or a job's due time (8), leases (4) and value. Numbers are big-endian.

use std::fs::{self, File};
use std::io::{self, ErrorKind};
use std::os::unix::fs::{MetadataExt as _, lchown};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result, anyhow};
use postern_core::model::Timestamp;
use postern_core::port::{Content, Key, Lane, NewJob, Store, StoredValue};
use postern_store::EmbeddedStore;
use redb::{Database, ReadOnlyTable, ReadTransaction, ReadableDatabase as _, ReadableTable as _, TableDefinition};

use super::{take, take_expiry, take_throttle_state};
use crate::data::record;

type Bytes = &'static [u8];

const ROWS: TableDefinition<Bytes, Bytes> = TableDefinition::new("rows");
/// The entries of logs, by the key of the log's row and their number.
const ENTRIES: TableDefinition<(Bytes, u64), Bytes> = TableDefinition::new("entries");
const NUMBERS: TableDefinition<&str, u64> = TableDefinition::new("numbers");

const ROWS_PER_PAGE: usize = 500;

/// Such a file, which is locked as long as this exists.
pub struct FirstFile {
    database: Database,
    path: PathBuf,
    copy_dir: PathBuf,
}

/// The values and jobs of some rows, and the key of the last row.
#[derive(Default)]
struct Page {
    values: Vec<StoredValue>,
    jobs: Vec<NewJob>,
    last: Option<Vec<u8>>,
}

impl FirstFile {
    /// Opens the embedded store in `data_dir`, if it has that layout.
    pub fn open(data_dir: &Path) -> Option<Self> {
        let path = EmbeddedStore::path_in(data_dir);
        let database = without_panic(|| {
            let database = Database::builder().set_cache_size(8 << 20).open(&path)?;
            let layout = database.begin_read()?.open_table(NUMBERS)?.get("layout")?.map(|layout| layout.value());
            Ok((layout == Some(1)).then_some(database))
        });
        Some(Self { database: database.ok()??, path, copy_dir: data_dir.join("upgrading") })
    }

    /// Returns the data directory of the copy, which is empty. An interrupted run may have left a copy there.
    pub fn clear_copy(&self) -> io::Result<&Path> {
        match fs::remove_file(EmbeddedStore::path_in(&self.copy_dir)) {
            Err(error) if error.kind() != ErrorKind::NotFound => return Err(error),
            _ => fs::create_dir_all(&self.copy_dir)?,
        }
        Ok(&self.copy_dir)
    }

    /// Writes all values and jobs to `copy`, also those that have expired.
    pub async fn copy_to(&self, copy: &dyn Store, now: Timestamp) -> Result<()> {
        let mut after = Vec::new();
        loop {
            let page = without_panic(|| read_page(&self.database.begin_read()?, &after, now));
            let Page { values, jobs, last } = page.with_context(|| {
                format!("{} is damaged, and was left unchanged: restore a backup", self.path.display())
            })?;
            copy.import(values, now).await?;
            for job in jobs {
                copy.enqueue(job, now).await?;
            }
            let Some(last) = last else { return Ok(()) };
            after = last;
        }
    }

    /// Replaces the file with the copy, which must be closed. The file is first saved in `backup_dir`, because its
    /// release may be unable to restore a backup. Returns where.
    pub fn replace(self, backup_dir: &Path) -> io::Result<PathBuf> {
        let saved = EmbeddedStore::path_in(backup_dir);
        fs::copy(&self.path, &saved)?;
        File::open(&saved)?.sync_all()?;

        let copy = EmbeddedStore::path_in(&self.copy_dir);
        let owner = fs::metadata(&self.path)?;
        for path in [&saved, &copy] {
            lchown(path, Some(owner.uid()), Some(owner.gid()))?;
        }
        fs::rename(copy, &self.path)?;
        File::open(self.copy_dir.join(".."))?.sync_all()?;
        Ok(saved)
    }
}

impl Drop for FirstFile {
    fn drop(&mut self) {
        // A copy that stays only takes space until the next run.
        let _ = fs::remove_file(EmbeddedStore::path_in(&self.copy_dir));
        let _ = fs::remove_dir(&self.copy_dir);
    }
}

/// redb may panic on a damaged file.
fn without_panic<T>(read: impl FnOnce() -> Result<T>) -> Result<T> {
    catch_unwind(AssertUnwindSafe(read)).map_err(|_| anyhow!("its structure is inconsistent"))?
}

fn read_page(transaction: &ReadTransaction, after: &[u8], now: Timestamp) -> Result<Page> {
    let entries = transaction.open_table(ENTRIES)?;
    let mut page = Page::default();
    let start = [after, &[0]].concat();
    for row in transaction.open_table(ROWS)?.range(start.as_slice()..)?.take(ROWS_PER_PAGE) {
        let (key, value) = row?;
        let (key, value) = (key.value(), value.value());
        let log = if key.starts_with(b"l") { read_log(&entries, key)? } else { Vec::new() };
        page.add(key, value, log, now).context("a row is too short")?;
        page.last = Some(key.to_vec());
    }
    Ok(page)
}

/// Returns the entries of a log with their numbers, newest first.
fn read_log(entries: &ReadOnlyTable<(Bytes, u64), Bytes>, key: &[u8]) -> Result<Vec<(u64, Vec<u8>)>> {
    let newest_first = entries.range((key, 0)..=(key, u64::MAX))?.rev();
    Ok(newest_first
        .map(|entry| entry.map(|(at, value)| (at.value().1, value.value().to_vec())))
        .collect::<Result<_, _>>()?)
}

impl Page {
    fn add(&mut self, mut key: &[u8], mut row: &[u8], log: Vec<(u64, Vec<u8>)>, now: Timestamp) -> Option<()> {
        let [kind] = take(&mut key)?;
        let expires_at = take_expiry(&mut row)?;
        let content = match kind {
            b'r' => record(row.get(8..)?.to_vec(), expires_at),
            b'c' => Content::Attempts(take_throttle_state(&mut row)?, expires_at?),
            b't' => Content::Sum(u64::from_be_bytes(take(&mut row)?)),
            b'l' => {
                let first = u64::from_be_bytes(take(&mut row)?);
                let kept = log.into_iter().filter(|(number, _)| *number >= first);
                Content::Log(kept.map(|(_, entry)| entry).collect(), expires_at)
            }
            b'j' => {
                let value = row.get(12..)?.to_vec();
                self.jobs.push(NewJob { lane: Lane::Notification, value, due: now, expires_at: expires_at? });
                return Some(());
            }
            // The windows of rate limits, and jobs that were set aside as unreadable.
            _ => return Some(()),
        };

        let length = usize::try_from(u64::from_be_bytes(take(&mut key)?)).ok()?;
        let (slot, name) = key.split_at_checked(length)?;
        self.values
            .push(StoredValue { key: Key::new(str::from_utf8(slot).ok()?, str::from_utf8(name).ok()?), content });
        Some(())
    }
}
