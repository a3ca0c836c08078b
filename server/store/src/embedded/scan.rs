//! Paginated scan over a database snapshot.

use std::ops::Bound;
use std::sync::Arc;

use async_trait::async_trait;
use postern_core::model::Timestamp;
use postern_core::port::{Content, Key, LoadedRecord, Scan, Scope, StoreError, StoredValue};
use postern_core::rules::throttle::ThrottleState;
use redb::{ReadTransaction, ReadableTable as _};

use super::file::{DataFile, Snapshot, blocking};
use super::tables::{self, ENTRIES, Error, LAST_COMMIT, LogRange, ROWS, Result, Row, RowValue as _};
use crate::error::DamagedKeys;

/// Maximum number of rows and value bytes per scan page.
const PAGE_ROWS: usize = 10_000;
const PAGE_BYTES: usize = 1 << 20;

/// A snapshot scan. Its read transaction prevents space from being reclaimed until it is dropped.
#[derive(Clone)]
pub(super) struct EmbeddedScan {
    file: Arc<DataFile>,
    /// The snapshot that is being scanned. After it has been released, each page is read from the latest commit
    /// instead.
    snapshot: Option<Snapshot>,
    position: Option<u64>,
    scope: Scope,
    now: Timestamp,
    cursor: Bound<Vec<u8>>,
    damaged: DamagedKeys,
}

impl EmbeddedScan {
    pub fn new(file: Arc<DataFile>, scope: Scope, now: Timestamp) -> Result<Self> {
        let snapshot = file.snapshot()?;
        let position = tables::read_number(&snapshot.transaction, LAST_COMMIT)?;
        Ok(Self {
            file,
            snapshot: Some(snapshot),
            position,
            scope,
            now,
            cursor: Bound::Unbounded,
            damaged: DamagedKeys::default(),
        })
    }

    /// Returns the next page and the key of its last row.
    fn read_page(&self) -> Result<Option<(Vec<StoredValue>, Vec<u8>)>> {
        let snapshot = self.snapshot.clone().map_or_else(|| self.file.snapshot(), Ok)?;
        let mut values = Vec::new();
        let mut last = None;
        let mut bytes = 0;
        let range = (self.cursor.as_ref().map(Vec::as_slice), Bound::Unbounded);

        for entry in snapshot.transaction.open_table(ROWS)?.range(range)?.take(PAGE_ROWS) {
            let (row_key, row) = entry?;
            last = Some(row_key.value().to_vec());
            let Some((tag, key)) = tables::parse_row_key(row_key.value()) else { continue };

            match self.read_content(&snapshot.transaction, tag, &key, row.value()) {
                Ok(Some(content)) => {
                    bytes += match &content {
                        Content::Log(entries, _) => entries.iter().map(Vec::len).sum(),
                        _ => row.value().len(),
                    };
                    values.push(StoredValue { key, content });
                }
                Ok(None) => {}
                Err(error @ Error::CorruptRow(_)) => self.damaged.report(&key, tag == LoadedRecord::TAG, error),
                Err(error) => return Err(error),
            }
            if bytes > PAGE_BYTES {
                break;
            }
        }

        Ok(last.map(|last| (values, last)))
    }

    /// Decodes a row, unless it has expired or is out of scope.
    fn read_content(&self, transaction: &ReadTransaction, tag: u8, key: &Key, row: &[u8]) -> Result<Option<Content>> {
        if matches!(self.scope, Scope::Named(_)) && (tag != LoadedRecord::TAG || !self.scope.includes(key)) {
            return Ok(None);
        }

        Ok(match tag {
            LoadedRecord::TAG => Row::decode(row)?.live(self.now).map(|row| Content::Record(row.value, row.expires_at)),
            ThrottleState::TAG => {
                Row::decode(row)?.live(self.now).and_then(|row| Some(Content::Attempts(row.value, row.expires_at?)))
            }
            LogRange::TAG => {
                let Some(row) = Row::<LogRange>::decode(row)?.live(self.now) else { return Ok(None) };
                let entries = tables::read_entries(&transaction.open_table(ENTRIES)?, key, usize::MAX)?;
                (!entries.is_empty()).then_some(Content::Log(entries, row.expires_at))
            }
            u64::TAG => Some(Content::Sum(Row::decode(row)?.value)),
            _ => None,
        })
    }
}

#[async_trait]
impl Scan for EmbeddedScan {
    async fn next(&mut self) -> Result<Option<Vec<StoredValue>>, StoreError> {
        let scan = self.clone();
        let Some((values, last)) = blocking(move || scan.read_page()).await? else { return Ok(None) };
        self.cursor = Bound::Excluded(last);
        Ok(Some(values))
    }

    fn position(&self) -> Option<u64> {
        self.position
    }

    fn damaged_keys(&self) -> Vec<Key> {
        self.damaged.to_vec()
    }

    fn release_snapshot(&mut self) {
        self.snapshot = None;
        self.position = None;
    }
}
