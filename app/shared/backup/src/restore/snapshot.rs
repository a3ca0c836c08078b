//! The contents of a backup. Any records that are damaged can be replaced with those of an earlier backup.

use std::collections::BTreeSet;

use postern_core::model::Timestamp;
use postern_core::port::{Key, StoreError};
use postern_identity::audit::{self, is_audit_key};
use postern_identity::people::tables::is_derived;

use super::keys::vault_of;
use crate::backup::BackupSealer;
use crate::scratch::{ValueKind, Values};
use postern_maintenance::master_keys::{has_keys_for, list_key};

/// The contents of a backup, with its journal applied.
pub struct Snapshot {
    pub values: Values,
    /// The point in time that the snapshot represents.
    pub as_of: Timestamp,
    /// The last included commit number, if the store has commit numbers.
    pub position: Option<u64>,
    /// Whether the source store was frozen in order to move it to another store, so that no later changes exist.
    pub is_move: bool,
}

impl Snapshot {
    /// Returns the keys of the damaged records. If a master key is missing, the result is empty, because the records
    /// that it encrypted only look damaged and must not be replaced with earlier copies.
    pub fn damaged_keys(&self, sealer: &BackupSealer) -> Result<BTreeSet<Key>, StoreError> {
        let mut damaged = BTreeSet::new();
        if has_keys_for(self.values.get(&list_key(), ValueKind::Record)?, &sealer.sealer, self.as_of) {
            for page in self.values.pages(|key| !is_derived(key)) {
                damaged
                    .extend(page?.into_iter().filter(|value| sealer.is_damaged_record(value)).map(|value| value.key));
            }
        }
        Ok(damaged)
    }

    /// Replaces each `damaged` record with its copy from an `earlier` snapshot, if that copy is intact. A vault is
    /// replaced as a whole. Returns the keys of the repaired records.
    pub fn repair_from(
        &mut self,
        earlier: &Self,
        damaged: &BTreeSet<Key>,
        sealer: &BackupSealer,
    ) -> Result<BTreeSet<Key>, StoreError> {
        let unit_of = |key: &Key| vault_of(key).unwrap_or_else(|| key.clone());
        let wanted: BTreeSet<_> = damaged.iter().map(unit_of).collect();
        let copies = self.values.scratch.values();
        copies.replace_from(&earlier.values, |key| wanted.contains(&unit_of(key)))?;
        trim_audit_log(&copies, &self.values, sealer)?;

        let mut found = BTreeSet::new();
        let mut unreadable = BTreeSet::new();
        for value in copies.select(|_| true) {
            let value = value?;
            let units = if sealer.is_damaged_record(&value) { &mut unreadable } else { &mut found };
            units.insert(unit_of(&value.key));
        }
        found.retain(|unit| !unreadable.contains(unit));

        self.values.replace_from(&copies, |key| found.contains(&unit_of(key)))?;
        // After a repair, the restore no longer counts as a lossless move, because codes in the earlier copy may have
        // been used since.
        self.is_move &= found.is_empty();
        Ok(damaged.iter().filter(|key| found.contains(&unit_of(key))).cloned().collect())
    }
}

/// Removes from the audit log in `earlier` every record that `newer` also has, so that the backup only fills the gaps.
pub(super) fn trim_audit_log(earlier: &Values, newer: &Values, sealer: &BackupSealer) -> Result<(), StoreError> {
    let BackupSealer { sealer, entropy } = sealer;
    let head_key = audit::initial_key();
    let newer_head = newer.get(&head_key, ValueKind::Record)?;
    earlier
        .remove_if(is_audit_key, |value| Ok(!audit::is_taken_from_backup(&value.key, newer_head.as_ref(), sealer)))?;

    if let Some(mut head) = earlier.get(&head_key, ValueKind::Record)? {
        for page in newer.pages(is_audit_key) {
            audit::update_head(&mut head, &page?, sealer, &**entropy);
        }
        earlier.insert(&head_key, &head)?;
    }
    Ok(())
}
