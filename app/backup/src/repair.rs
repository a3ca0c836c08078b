//! Replaces the damaged records of a snapshot with their copies in an earlier one.

use std::collections::BTreeSet;

use postern_core::port::Key;
use postern_identity::audit;
use postern_identity::people::tables::is_derived;

use super::backup::BackupSealer;
use super::master_keys::has_keys_for;
use super::restore::{Snapshot, vault_of};

impl Snapshot {
    /// Returns the keys of the damaged records. There are none while a master key is missing: its records are intact,
    /// and must not be replaced with earlier ones.
    pub fn damaged_keys(&self, sealer: &BackupSealer) -> BTreeSet<Key> {
        if !has_keys_for(&self.values, &sealer.sealer, self.as_of) {
            return BTreeSet::new();
        }

        let damaged = self.values.iter().filter(|value| !is_derived(&value.key) && sealer.is_damaged_record(value));
        damaged.map(|value| value.key.clone()).collect()
    }

    /// Takes those of the `damaged` records from `earlier` that are intact there, and returns their keys. A vault is
    /// taken as a whole.
    pub fn repair_from(&mut self, earlier: Self, damaged: &BTreeSet<Key>, sealer: &BackupSealer) -> BTreeSet<Key> {
        let unit_of = |key: &Key| vault_of(key).unwrap_or_else(|| key.clone());

        let mut wanted: BTreeSet<_> = damaged.iter().map(unit_of).collect();
        for value in earlier.values.iter().filter(|value| sealer.is_damaged_record(value)) {
            wanted.remove(&unit_of(&value.key));
        }
        let copies = earlier.values.into_iter().filter(|value| wanted.contains(&unit_of(&value.key)));
        let (audit_log, mut copies): (Vec<_>, Vec<_>) = copies.partition(|value| audit::is_audit_key(&value.key));

        let newer = self.values.iter().map(|value| (&value.key, &value.content));
        copies.extend(audit::merge_after_restore(audit_log, newer, &sealer.sealer, &*sealer.entropy));

        let found: BTreeSet<_> = copies.iter().map(|value| unit_of(&value.key)).collect();
        self.values.retain(|value| !found.contains(&unit_of(&value.key)));
        self.values.extend(copies);
        // The codes in an earlier copy may have been used since.
        self.is_move &= found.is_empty();

        damaged.iter().filter(|key| found.contains(&unit_of(key))).cloned().collect()
    }
}
