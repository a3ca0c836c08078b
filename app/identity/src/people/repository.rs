//! Reads and writes the rows of the list of people.
//!
//! Encrypted records can be searched neither by a part of a name nor in order, so each instance keeps a decrypted copy
//! of the rows in memory. They are divided into 256 buckets, and a commit that changes a row also overwrites its bucket's
//! marker. A reader loads all markers in one call, and then the buckets that have changed.

use std::collections::HashMap;
use std::sync::Arc;

use postern_core::engine::{InternalError, Transaction};
use postern_core::model::{GroupId, UserId};
use postern_core::port::{Key, Revision};
use tokio::sync::{Mutex, MutexGuard};

use super::records::PersonRow;
use super::tables;
use crate::backend::Backend;
use crate::search::fold;

/// Replaces an account's row, or with `None` removes it.
pub(crate) fn stage_row(tx: &mut Transaction<'_>, id: UserId, row: Option<&PersonRow>) -> Result<(), InternalError> {
    match row {
        Some(row) => tx.put(&tables::person(id), row, None)?,
        None => tx.delete(&tables::person(id)),
    }
    tx.put(&tables::people_changed(tables::bucket_of(id)), &(), None)
}

pub(super) struct PeopleRepository {
    backend: Arc<Backend>,
    buckets: Mutex<Vec<Bucket>>,
}

impl PeopleRepository {
    pub fn new(backend: Arc<Backend>) -> Self {
        Self { backend, buckets: Mutex::default() }
    }

    /// Returns the rows, with all commits that had finished when this was called.
    pub async fn refresh(&self) -> Result<MutexGuard<'_, Vec<Bucket>>, InternalError> {
        let mut buckets = self.buckets.lock().await;
        let keys: Vec<Key> = (0..=u8::MAX).map(|number| tables::people_changed(number).untyped()).collect();
        let markers = self.backend.store.load_each(&keys, self.backend.now()).await?;
        buckets.resize_with(keys.len(), Bucket::default);
        for (number, marker) in (0..=u8::MAX).zip(markers) {
            let bucket = &mut buckets[usize::from(number)];
            let marker = marker.map(|marker| marker.revision);
            if bucket.marker != marker {
                bucket.reload(number, &self.backend).await?;
                bucket.marker = marker;
            }
        }
        Ok(buckets)
    }
}

#[derive(Default)]
pub(super) struct Bucket {
    /// The revision of the marker that was read before the rows.
    marker: Option<Revision>,
    /// In the order in which they were decoded, so that a scan reads memory sequentially.
    pub rows: Vec<(UserId, Entry)>,
    /// How many of the rows are in each group.
    pub group_sizes: HashMap<GroupId, usize>,
    /// The accounts whose rows are corrupt.
    pub unreadable: Vec<UserId>,
}

impl Bucket {
    /// Loads the rows, and decrypts those that have changed. Corrupt ones are logged and skipped.
    async fn reload(&mut self, number: u8, backend: &Backend) -> Result<(), InternalError> {
        let records = backend.store.range_all(tables::people(number), backend.now()).await?;
        let mut known: HashMap<_, _> = std::mem::take(self).rows.into_iter().collect();
        self.rows.reserve_exact(records.len());

        for (position, record) in records {
            let Ok(id) = position.parse() else { continue };
            let entry = match known.remove(&id) {
                Some(entry) if entry.revision == record.revision => Ok(entry),
                _ => {
                    let row = backend.records.open(&tables::person(id), &record.value);
                    row.map(|row| Entry::new(record.revision, row))
                }
            };

            match InternalError::skip_unreadable(entry.map(Some))? {
                Some(entry) => self.push(id, entry),
                None => self.unreadable.push(id),
            }
        }
        Ok(())
    }

    fn push(&mut self, id: UserId, entry: Entry) {
        for group in &entry.row.groups {
            *self.group_sizes.entry(*group).or_default() += 1;
        }
        self.rows.push((id, entry));
    }
}

pub(super) struct Entry {
    revision: Revision,
    pub row: PersonRow,
    /// The folded names and addresses, one on each line. One text is faster to search than several.
    pub searchable: Box<str>,
    /// The offsets in bytes at which the first two lines end. Lists are sorted by these lines.
    name_end: usize,
    address_end: usize,
}

impl Entry {
    fn new(revision: Revision, row: PersonRow) -> Self {
        let others = row.addresses.iter().filter(|address| **address != row.address);
        let name = row.display_name.as_ref().unwrap_or(&row.user_name);
        let texts = [name, &row.address, &row.user_name].into_iter().chain(others);
        let lines: Vec<_> = texts.map(|text| fold(text)).collect();

        let name_end = lines[0].len();
        let address_end = name_end + 1 + lines[1].len();
        let searchable = lines.join("\n").into();
        Self { revision, row, searchable, name_end, address_end }
    }

    pub fn name(&self) -> &str {
        &self.searchable[..self.name_end]
    }

    pub fn address(&self) -> &str {
        &self.searchable[self.name_end + 1..self.address_end]
    }
}
