//! A temporary database for the values that a restore or an upgrade works on, which need not fit in memory.

use std::error::Error;
use std::ops::Bound;
use std::sync::Arc;

use parking_lot::Mutex;
use postern_core::port::{Content, Key, StoreError, StoredValue};
use redb::{
    Database, ReadableTable as _, ReadableTableMetadata as _, StorageBackend, Table, TableDefinition, WriteTransaction,
};

/// The size of redb's cache; the operating system caches the rest.
const CACHE_BYTES: usize = 64 << 20;

/// The approximate size of a page of [`Values::pages`].
const PAGE_BYTES: usize = 512 << 10;

/// The byte that separates the parts of a row's key. It cannot occur inside the parts, because valid UTF-8 never
/// contains it.
const SEPARATOR: u8 = 0xff;

type Bytes = &'static [u8];
type Result<T, E = StoreError> = std::result::Result<T, E>;

/// The kind of a stored value. Values of different kinds can have the same key.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum ValueKind {
    Record,
    Attempts,
    Log,
    Sum,
}

impl ValueKind {
    pub const fn of(content: &Content) -> Self {
        match content {
            Content::Record(..) => Self::Record,
            Content::Attempts(..) => Self::Attempts,
            Content::Log(..) => Self::Log,
            Content::Sum(_) => Self::Sum,
        }
    }
}

/// The temporary database.
///
/// Once an operation has failed, all later ones fail too. Otherwise a full disk could be mistaken for damage in the
/// backup, and `--partial` would skip intact data.
#[derive(Clone)]
pub struct Scratch(Arc<Mutex<State>>);

struct State {
    /// The one transaction in which all work happens. It is never committed, and must be dropped before the database.
    transaction: WriteTransaction,
    _database: Database,
    tables: u64,
    failure: Option<String>,
}

impl Scratch {
    /// Creates the database in `storage`, which must be empty.
    pub fn new(storage: impl StorageBackend) -> Result<Self, redb::Error> {
        let database = Database::builder().set_cache_size(CACHE_BYTES).create_with_backend(storage)?;
        let state = State { transaction: database.begin_write()?, _database: database, tables: 0, failure: None };
        Ok(Self(Arc::new(Mutex::new(state))))
    }

    /// Returns a new, empty collection.
    pub fn values(&self) -> Values {
        let mut state = self.0.lock();
        state.tables += 1;
        Values { scratch: self.clone(), table: state.tables.to_string() }
    }
}

/// A collection of stored values, indexed by key and kind. It may be changed during an iteration, but an iterator reads
/// a whole page at a time, so it does not see changes to that page.
pub struct Values {
    pub(super) scratch: Scratch,
    table: String,
}

impl Values {
    /// Returns a new, empty collection in the same database.
    #[must_use]
    pub fn another(&self) -> Self {
        self.scratch.values()
    }

    pub fn count(&self) -> Result<u64> {
        self.with_table(|table| Ok(table.len()?))
    }

    pub fn get(&self, key: &Key, kind: ValueKind) -> Result<Option<Content>> {
        self.with_table(|table| match table.get(&*row_key(key, kind))? {
            Some(row) => Ok(Some(rmp_serde::from_slice(row.value())?)),
            None => Ok(None),
        })
    }

    pub fn has_record(&self, key: &Key) -> Result<bool> {
        Ok(self.get(key, ValueKind::Record)?.is_some())
    }

    /// Adds or replaces a value. Returns whether it is new.
    pub fn insert(&self, key: &Key, content: &Content) -> Result<bool> {
        let row_key = row_key(key, ValueKind::of(content));
        self.with_table(|table| Ok(table.insert(&*row_key, &*rmp_serde::to_vec(content)?)?.is_none()))
    }

    pub fn extend(&self, values: &[StoredValue]) -> Result<()> {
        values.iter().try_for_each(|value| self.insert(&value.key, &value.content).map(drop))
    }

    /// Removes the values whose keys match `filter`, and copies in the matching values from `other`.
    pub(super) fn replace_from(&self, other: &Self, filter: impl Fn(&Key) -> bool) -> Result<()> {
        self.remove_if(&filter, |_| Ok(true))?;
        other.pages(filter).try_for_each(|page| self.extend(&page?))
    }

    pub fn remove(&self, key: &Key, kind: ValueKind) -> Result<()> {
        self.with_table(|table| Ok(table.remove(&*row_key(key, kind)).map(drop)?))
    }

    /// Removes each value whose key matches `filter` and for which `condition` returns `true`. Returns the number of
    /// removed records, not counting logs and counters.
    pub fn remove_if(
        &self,
        filter: impl Fn(&Key) -> bool,
        mut condition: impl FnMut(&StoredValue) -> Result<bool>,
    ) -> Result<usize> {
        let mut records = 0;
        for value in self.select(filter) {
            let value = value?;
            if condition(&value)? {
                let kind = ValueKind::of(&value.content);
                self.remove(&value.key, kind)?;
                records += usize::from(kind == ValueKind::Record);
            }
        }
        Ok(records)
    }

    /// Iterates over the values whose keys `filter` accepts.
    pub fn select(&self, filter: impl Fn(&Key) -> bool) -> impl Iterator<Item = Result<StoredValue>> {
        self.pages(filter).flat_map(|page| match page {
            Ok(values) => values.into_iter().map(Ok).collect(),
            Err(error) => vec![Err(error)],
        })
    }

    /// Like [`Self::select`], a page at a time.
    pub(super) fn pages(&self, filter: impl Fn(&Key) -> bool) -> impl Iterator<Item = Result<Vec<StoredValue>>> {
        let mut cursor = Some(Vec::new());
        std::iter::from_fn(move || {
            let after = cursor.take()?;
            Some(self.page_after(&after, &filter).map(|(page, next)| {
                cursor = next;
                page
            }))
        })
    }

    /// Returns a page and, unless it is the last one, the cursor for the next.
    fn page_after(&self, cursor: &[u8], filter: &dyn Fn(&Key) -> bool) -> Result<(Vec<StoredValue>, Option<Vec<u8>>)> {
        self.with_table(|table| {
            let mut page = Vec::new();
            let mut bytes = 0;
            for entry in table.range((Bound::Excluded(cursor), Bound::Unbounded))? {
                let (row_key, row) = entry?;
                let key = parse_row_key(row_key.value());
                if filter(&key) {
                    bytes += row_key.value().len() + row.value().len();
                    page.push(StoredValue { key, content: rmp_serde::from_slice(row.value())? });
                }
                if bytes > PAGE_BYTES {
                    return Ok((page, Some(row_key.value().to_vec())));
                }
            }
            Ok((page, None))
        })
    }

    fn with_table<T>(&self, run: impl FnOnce(&mut Table<'_, Bytes, Bytes>) -> Result<T, Box<dyn Error>>) -> Result<T> {
        let mut state = self.scratch.0.lock();
        if let Some(reason) = &state.failure {
            return Err(StoreError::Full(reason.clone()));
        }

        let table = state.transaction.open_table(self.definition());
        let result = table.map_err(Box::from).and_then(|mut table| run(&mut table));
        result.map_err(|error| {
            let reason = format!("the temporary file failed: {error}; set TMPDIR to a folder with more free space");
            state.failure = Some(reason.clone());
            StoreError::Full(reason)
        })
    }

    fn definition(&self) -> TableDefinition<'_, Bytes, Bytes> {
        TableDefinition::new(&self.table)
    }
}

impl Drop for Values {
    fn drop(&mut self) {
        // An error is ignored, because deleting the table only lets other collections reuse its space.
        let _ = self.scratch.0.lock().transaction.delete_table(self.definition());
    }
}

fn row_key(key: &Key, kind: ValueKind) -> Vec<u8> {
    [key.slot().as_bytes(), key.name().as_bytes(), &[kind as u8]].join(&SEPARATOR)
}

#[expect(clippy::disallowed_methods, reason = "handles the keys of all features")]
fn parse_row_key(bytes: &[u8]) -> Key {
    let mut parts = bytes.split(|byte| *byte == SEPARATOR).map(String::from_utf8_lossy);
    Key::new(parts.next().unwrap_or_default(), parts.next().unwrap_or_default())
}
