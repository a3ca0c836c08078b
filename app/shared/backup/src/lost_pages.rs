//! Notices during a backup that the store has lost a part of a vault.

use std::collections::BTreeSet;

use postern_core::port::{Content, Key, StoredValue};

use super::backup::BackupSealer;
use super::restore::{VaultPages, vault_of};
use postern_maintenance::damage::placeholder;

/// Compares the pages that the vaults of a backup list with the pages that the backup has.
pub struct LostPages {
    sealer: BackupSealer,
    vault_pages: VaultPages,
    listed: BTreeSet<Key>,
    found: BTreeSet<Key>,
}

impl LostPages {
    pub fn new(sealer: BackupSealer, vault_pages: VaultPages) -> Self {
        Self { sealer, vault_pages, listed: BTreeSet::new(), found: BTreeSet::new() }
    }

    /// Adds the next values of the backup.
    pub fn add(&mut self, values: &[StoredValue]) {
        for StoredValue { key, content } in values {
            let (Some(root), Content::Record(record, _)) = (vault_of(key), content) else { continue };
            if root == *key {
                self.listed.extend((self.vault_pages)(&self.sealer.sealer, key, &record.value).unwrap_or_default());
            } else {
                self.found.insert(key.clone());
            }
        }
    }

    /// Returns an empty record for each lost page. The backup then counts as damaged, so retention keeps an earlier
    /// backup and a restore takes the vault from there.
    pub fn placeholders(&self) -> Vec<StoredValue> {
        self.listed.difference(&self.found).cloned().map(placeholder).collect()
    }
}
