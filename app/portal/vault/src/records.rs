//! Vault storage layout. A vault of up to [`PAGE_BYTES`] is stored in a single root record. A larger vault's entries
//! are split across further records, called storage pages.
//!
//! A storage page is never changed in place: a write stores a new page under a new ID, and deletes the old page. A
//! reader therefore either gets a consistent snapshot of the vault, or finds a page missing and retries.

use std::collections::{HashMap, HashSet};

use data_encoding::HEXLOWER;
use postern_core::model::Timestamp;
use postern_core::port::Entropy;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use super::entry::{Changes, EncSecret, Entry, InvalidText, Name, Replacement};
use super::error::VaultRefusal;

/// The maximum size of the entries in one record, in bytes.
const PAGE_BYTES: usize = 64 << 10;

/// The ID of a storage page, a record that holds part of a large vault. IDs are random, so a recreated vault never
/// reuses one.
pub(super) type PageNumber = u64;

/// A vault's root record. A small vault keeps its entries here. A large vault keeps them in separate records (pages),
/// whose IDs are listed here.
#[derive(Serialize, Deserialize)]
pub(super) struct VaultRecord {
    /// When the vault was last used. Reading a vault updates this at most once a day.
    pub last_used_at: Timestamp,
    /// How many bytes this vault counts against the storage quota.
    pub usage: u64,
    /// The entries of a small vault. Empty if the vault is large enough to be split into `pages`.
    entries: Vec<Entry>,
    /// IDs of the vault's storage pages, in order.
    pub pages: Vec<PageNumber>,
}

impl VaultRecord {
    /// An empty placeholder for a vault that does not exist yet.
    pub const NONE: Self =
        Self { last_used_at: Timestamp::from_secs(0), usage: 0, entries: Vec::new(), pages: Vec::new() };

    /// Returns whether the vault has no entries. An empty vault is not stored.
    pub const fn is_empty(&self) -> bool {
        self.usage == 0
    }

    /// Returns a text that changes whenever the vault's entries do, or `None` for an empty vault. A storage page never
    /// changes, so its ID stands in for its entries.
    pub fn version(&self) -> Option<String> {
        let mut hash = Sha256::new();
        for number in &self.pages {
            hash.update(number.to_be_bytes());
        }
        for Entry { enc_secret, name } in &self.entries {
            for part in [enc_secret.expose(), "\n", name.as_ref().map_or("\0", Name::expose), "\n"] {
                hash.update(part);
            }
        }
        (!self.is_empty()).then(|| HEXLOWER.encode(&hash.finalize()[..16]))
    }
}

/// A storage page: consecutive vault entries that are stored together in one record.
#[derive(Clone)]
struct Page {
    /// The ID of the record that stores these entries. `None` if they have unsaved changes, or if the whole vault fits
    /// in a single record.
    number: Option<PageNumber>,
    entries: Vec<Entry>,
}

impl Page {
    fn bytes(&self) -> usize {
        self.entries.iter().map(Entry::bytes).sum()
    }
}

/// The store operations needed to save a vault.
pub(super) struct PageChanges {
    pub record: VaultRecord,
    /// Storage pages to write.
    pub new: Vec<(PageNumber, Vec<Entry>)>,
    /// Storage pages to delete.
    pub obsolete: Vec<PageNumber>,
}

/// The entries of a vault, in order.
#[derive(Clone, Default)]
pub(super) struct Contents(Vec<Page>);

impl Contents {
    /// Collects a vault's entries. A large vault has them in `pages`, and a small vault in `record` itself.
    pub fn new(record: &mut VaultRecord, pages: Vec<Vec<Entry>>) -> Self {
        if pages.is_empty() {
            return Self(vec![Page { number: None, entries: std::mem::take(&mut record.entries) }]);
        }
        let page = |(number, entries): (&PageNumber, _)| Page { number: Some(*number), entries };
        Self(record.pages.iter().zip(pages).map(page).collect())
    }

    pub fn into_entries(self) -> Vec<Entry> {
        self.0.into_iter().flat_map(|page| page.entries).collect()
    }

    pub fn len(&self) -> usize {
        self.0.iter().map(|page| page.entries.len()).sum()
    }

    /// Returns the total quota usage in bytes.
    pub fn usage(&self) -> u64 {
        self.0.iter().flat_map(|page| &page.entries).map(Entry::usage).sum()
    }

    /// Returns how many bytes of entries the next save writes.
    pub fn unsaved_bytes(&self) -> u64 {
        self.0.iter().filter(|page| page.number.is_none()).map(Page::bytes).sum::<usize>() as u64
    }

    /// Maps each entry's ciphertext to its storage page index and offset.
    fn positions(&self) -> HashMap<&str, (usize, usize)> {
        let pages = self.0.iter().enumerate();
        let positions = pages.flat_map(|(page, contents)| {
            contents.entries.iter().zip(0..).map(move |(entry, offset)| (entry, (page, offset)))
        });
        positions.map(|(entry, position)| (entry.enc_secret.expose(), position)).collect()
    }

    /// Appends `entries`, and returns whether anything changed. If the vault already has an entry with the same
    /// ciphertext, only its name is updated.
    pub fn put(&mut self, entries: &[Entry]) -> bool {
        let end = self.0.len();
        let mut added = 0..;
        let mut positions = self.positions();
        let mut position =
            |entry| *positions.entry(EncSecret::expose(entry)).or_insert_with(|| (end, added.next().unwrap_or(0)));
        let positions: Vec<_> = entries.iter().map(|entry| position(&entry.enc_secret)).collect();

        self.0.push(Page { number: None, entries: Vec::new() });
        let mut has_changed = false;
        for (entry, (page, offset)) in entries.iter().zip(positions) {
            let page = &mut self.0[page];
            match page.entries.get_mut(offset) {
                Some(existing) if existing.name == entry.name => continue,
                Some(existing) => existing.name.clone_from(&entry.name),
                None => page.entries.push(entry.clone()),
            }
            page.number = None;
            has_changed = true;
        }

        if self.0.pop_if(|added| added.entries.is_empty()).is_none()
            && let [.., last, _] = &mut self.0[..]
        {
            // The last storage page may have room for the new entries. Clear its number, so that it is written again.
            last.number = None;
        }
        has_changed
    }

    /// Replaces an entry, keeping its position. If another entry already has the new ciphertext, that entry is removed.
    /// Returns the new entry, or `None` if the entry to replace does not exist.
    pub fn replace(&mut self, replacement: &Replacement) -> Option<Entry> {
        let Replacement { replaces, enc_secret, name } = replacement;
        let (old, duplicate) = {
            let positions = self.positions();
            (*positions.get(replaces.expose())?, positions.get(enc_secret.expose()).copied())
        };

        let page = &mut self.0[old.0];
        let entry = &mut page.entries[old.1];
        *entry = Entry { enc_secret: enc_secret.clone(), name: name.clone().or_else(|| entry.name.take()) };
        page.number = None;
        let replaced = entry.clone();

        if let Some((page, offset)) = duplicate.filter(|duplicate| *duplicate != old) {
            self.0[page].entries.remove(offset);
            self.0[page].number = None;
        }
        Some(replaced)
    }

    /// Replaces, removes and appends entries. Returns whether anything has changed.
    pub fn apply(&mut self, changes: &Changes) -> Result<bool, VaultRefusal> {
        if changes.updates.range(self.len()..).next().is_some() {
            return Err(VaultRefusal::EntryGone);
        }

        let mut positions = 0..;
        for page in &mut self.0 {
            for (entry, position) in std::mem::take(&mut page.entries).into_iter().zip(&mut positions) {
                let update = changes.updates.get(&position);
                page.number = page.number.filter(|_| update.is_none());
                page.entries.extend(update.cloned().unwrap_or(Some(entry)));
            }
        }
        if self.positions().len() < self.len() {
            return Err(InvalidText::Replace.into());
        }
        Ok(self.put(&changes.additions) || !changes.updates.is_empty())
    }

    /// Removes entries. Returns how many of them existed.
    pub fn remove(&mut self, secrets: &[EncSecret]) -> usize {
        let secrets: HashSet<&str> = secrets.iter().map(EncSecret::expose).collect();
        let before = self.len();
        for page in &mut self.0 {
            let length = page.entries.len();
            page.entries.retain(|entry| !secrets.contains(entry.enc_secret.expose()));
            if page.entries.len() != length {
                page.number = None;
            }
        }
        before - self.len()
    }

    /// Divides the entries among store records (pages), and returns which pages to write and delete. Unchanged pages
    /// are not written again.
    pub fn paginate(self, old_pages: &[PageNumber], last_used_at: Timestamp, entropy: &dyn Entropy) -> PageChanges {
        let usage = self.usage();
        let record = |entries, pages| VaultRecord { last_used_at, usage, entries, pages };

        if self.0.iter().map(Page::bytes).sum::<usize>() <= PAGE_BYTES {
            let record = record(self.into_entries(), Vec::new());
            return PageChanges { record, new: Vec::new(), obsolete: old_pages.to_vec() };
        }

        let mut pages = Vec::with_capacity(self.0.len());
        let mut new = Vec::new();
        for page in self.merge_dirty_pages() {
            if let Some(number) = page.number {
                pages.push(number);
                continue;
            }
            for entries in split(page.entries) {
                let number = random(entropy);
                pages.push(number);
                new.push((number, entries));
            }
        }

        let obsolete = old_pages.iter().copied().filter(|number| !pages.contains(number)).collect();
        PageChanges { record: record(Vec::new(), pages), new, obsolete }
    }

    /// Merges adjacent storage pages that have unsaved changes.
    fn merge_dirty_pages(self) -> Vec<Page> {
        let mut joined: Vec<Page> = Vec::with_capacity(self.0.len());
        for page in self.0 {
            match joined.last_mut() {
                Some(last) if last.number.is_none() && page.number.is_none() => last.entries.extend(page.entries),
                _ => joined.push(page),
            }
        }
        joined
    }
}

pub(super) fn random(entropy: &dyn Entropy) -> u64 {
    let mut bytes = [0; 8];
    entropy.fill(&mut bytes);
    u64::from_be_bytes(bytes)
}

/// Divides entries into pages of at most [`PAGE_BYTES`].
fn split(entries: Vec<Entry>) -> Vec<Vec<Entry>> {
    let mut pages = Vec::<Vec<Entry>>::new();
    let mut bytes = 0;
    for entry in entries {
        bytes += entry.bytes();
        match pages.last_mut() {
            Some(page) if bytes <= PAGE_BYTES => page.push(entry),
            _ => {
                bytes = entry.bytes();
                pages.push(vec![entry]);
            }
        }
    }
    pages
}

#[cfg(test)]
mod tests {
    use postern_testing::SeededEntropy;

    use super::*;

    fn entry(number: usize, bytes: usize) -> Entry {
        let enc_secret = EncSecret::parse(format!("{number:04}{}", "x".repeat(bytes - 4))).expect("valid entry");
        Entry { enc_secret, name: None }
    }

    /// An in-memory stand-in for a stored vault.
    struct TestVault {
        record: VaultRecord,
        pages: Vec<(PageNumber, Vec<Entry>)>,
        entropy: SeededEntropy,
    }

    impl TestVault {
        fn new(entries: &[Entry]) -> Self {
            let mut stored = Self { record: VaultRecord::NONE, pages: Vec::new(), entropy: SeededEntropy::new(1) };
            stored.change(|contents| _ = contents.put(entries));
            stored
        }

        fn load(&self) -> Contents {
            let page = |number| self.pages.iter().find(|(id, _)| *id == number).expect("page exists").1.clone();
            let record = &self.record;
            let mut record = VaultRecord { entries: record.entries.clone(), pages: record.pages.clone(), ..*record };
            let pages = record.pages.iter().map(|number| page(*number)).collect();
            Contents::new(&mut record, pages)
        }

        /// Changes the vault. Returns how many pages were written.
        fn change(&mut self, change: impl FnOnce(&mut Contents)) -> usize {
            let mut contents = self.load();
            change(&mut contents);

            let PageChanges { record, new, obsolete } =
                contents.paginate(&self.record.pages, Timestamp::from_secs(1), &self.entropy);
            let written = new.len();
            self.pages.retain(|(number, _)| !obsolete.contains(number));
            self.pages.extend(new);
            self.record = record;

            assert_eq!(self.pages.len(), self.record.pages.len(), "no page is left behind");
            for (number, entries) in &self.pages {
                assert!(!entries.is_empty() && self.record.pages.contains(number));
                assert!(entries.iter().map(Entry::bytes).sum::<usize>() <= PAGE_BYTES);
            }
            written
        }

        fn entries(&self) -> Vec<Entry> {
            self.load().into_entries()
        }
    }

    #[test]
    fn vault_is_split_into_several_records_only_while_it_is_large() {
        let entries: Vec<_> = (0..500).map(|number| entry(number, 200)).collect();

        let mut stored = TestVault::new(&entries[..200]);
        assert_eq!((stored.pages.len(), stored.entries()), (0, entries[..200].to_vec()));

        stored.change(|contents| _ = contents.put(&entries));
        assert_eq!((stored.pages.len(), stored.entries()), (2, entries.clone()));

        let removed: Vec<_> = entries[100..450].iter().map(|entry| entry.enc_secret.clone()).collect();
        stored.change(|contents| assert_eq!(contents.remove(&removed), 350));
        assert_eq!((stored.pages.len(), stored.entries().len()), (0, 150));
    }

    #[test]
    fn updating_one_entry_of_a_large_vault_rewrites_only_the_part_that_contains_it() {
        let entries: Vec<_> = (0..1_000).map(|number| entry(number, 1_000)).collect();
        let mut stored = TestVault::new(&entries);
        let pages = stored.pages.len();

        for offset in [0, 500, 999] {
            let replacement = Replacement {
                replaces: entries[offset].enc_secret.clone(),
                enc_secret: entry(2_000 + offset, 900).enc_secret,
                name: None,
            };
            assert_eq!(stored.change(|contents| assert!(contents.replace(&replacement).is_some())), 1);
            assert_eq!(stored.entries()[offset].enc_secret, replacement.enc_secret);
        }

        assert_eq!(stored.change(|contents| assert_eq!(contents.remove(&[entries[1].enc_secret.clone()]), 1)), 1);
        assert_eq!(stored.change(|contents| assert!(!contents.put(&entries[2..9]))), 0, "nothing changed");
        assert_eq!(stored.pages.len(), pages);
    }

    #[test]
    fn adding_entries_one_at_a_time_does_not_split_a_vault_into_many_small_records() {
        let mut stored = TestVault::new(&[]);

        for number in 0..400 {
            stored.change(|contents| assert!(contents.put(&[entry(number, 1_000)])));
        }

        assert_eq!(stored.entries().len(), 400);
        assert!(stored.pages.len() <= 8, "{}", stored.pages.len());
    }

    #[test]
    fn largest_possible_vault_is_split_into_records_that_fit_the_stores_size_limit() {
        let name = super::super::entry::Name::parse("ß".repeat(512)).expect("valid name");
        let entries: Vec<_> =
            (0..1_000).map(|number| Entry { name: Some(name.clone()), ..entry(number, 4_096) }).collect();

        let stored = TestVault::new(&entries);

        let limit = crate::tables::MAX_RECORD_BYTES;
        let bytes = |encoded: Result<Vec<u8>, _>| encoded.expect("serializes").len();
        assert!(bytes(rmp_serde::to_vec_named(&stored.record)) < limit);
        for (_, page) in &stored.pages {
            assert!(bytes(rmp_serde::to_vec_named(page)) < limit);
        }
    }
}
