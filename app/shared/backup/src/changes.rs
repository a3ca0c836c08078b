//! Finds out whether backups or journal files contain changes to people's data that a store lacks. The writes that
//! every start or backup causes by itself do not count as changes.
//!
//! Most changes are recognised by their events in the audit log. Vaults and the users of the MFA API are not audited,
//! so their records are compared directly.

use std::collections::BTreeSet;
use std::hash::{BuildHasher as _, RandomState};

use postern_core::model::Timestamp;
use postern_core::port::{Content, Key, Scope, Store, StoreError, StoredValue};
use postern_identity::audit::{AuditDifference, AuditEvent};

use super::backup::BackupSealer;
use super::history::Divergence;
use super::restore::is_unaudited;

/// Returns whether a write in the journal changed people's data, as opposed to the portal's own bookkeeping. For a
/// deletion, `ciphertext` is empty.
pub fn is_change(key: &Key, ciphertext: &[u8], sealer: &BackupSealer) -> bool {
    is_unaudited(key)
        || AuditEvent::from_pending(key, ciphertext, &sealer.sealer).is_some_and(|event| event.is_change())
}

/// Collects the revocations and other lasting changes that are in backups or journal files but missing from a store.
pub struct LostChanges {
    sealer: BackupSealer,
    events: AuditDifference,
}

impl LostChanges {
    pub fn new(sealer: BackupSealer) -> Self {
        Self { sealer, events: AuditDifference::default() }
    }

    /// Adds a value that was read from a backup or a journal file.
    pub fn add(&mut self, value: &StoredValue) {
        self.events.add(value, &self.sealer.sealer, AuditEvent::is_lasting_change);
    }

    /// Scans `store`, and returns the collected changes that are missing from its audit log.
    pub async fn finish(mut self, store: &dyn Store, now: Timestamp) -> Result<AuditDifference, StoreError> {
        let mut scan = store.scan(Scope::Everything, now).await?;
        while let Some(values) = scan.next().await? {
            for value in &values {
                self.events.subtract(value, &self.sealer.sealer);
            }
        }
        Ok(self.events)
    }
}

/// Finds out whether a backup contains changes that are missing from a store.
pub struct Comparison {
    sealer: BackupSealer,
    now: Timestamp,
    events: AuditDifference,
    hasher: RandomState,
    /// The hashes of the backup's records whose changes are not audited: vaults and the users of the MFA API.
    records: BTreeSet<u64>,
}

impl Comparison {
    pub fn new(sealer: BackupSealer, now: Timestamp) -> Self {
        Self { sealer, now, events: AuditDifference::default(), hasher: RandomState::new(), records: BTreeSet::new() }
    }

    /// Adds a page of the backup.
    pub fn add(&mut self, values: &[StoredValue]) {
        for value in values {
            self.events.add(value, &self.sealer.sealer, AuditEvent::is_change);
            self.records.extend(self.hash(value));
        }
    }

    /// Returns whether the backup has changes that `store` lacks.
    pub async fn finish(mut self, store: &dyn Store, divergence: Divergence) -> Result<bool, StoreError> {
        // The store is scanned twice if necessary. A scan of Redis can miss an audit event that moves from the pending
        // list into the hash chain while the scan runs.
        for _ in 0..2 {
            let mut records = BTreeSet::new();
            let mut scan = store.scan(Scope::Everything, self.now).await?;
            while let Some(values) = scan.next().await? {
                for value in &values {
                    self.events.subtract(value, &self.sealer.sealer);
                    records.extend(self.hash(value));
                }
            }

            if self.events.events().next().is_none() {
                // All audit events match, so only the unaudited records are left to compare. A difference there counts
                // as a loss, unless the backup and the store have both changed since their last shared state. In that
                // case, the store may have caused the difference itself.
                return Ok(divergence != Divergence::Parted && records != self.records);
            }
        }
        Ok(true)
    }

    fn hash(&self, value: &StoredValue) -> Option<u64> {
        let Content::Record(record, _) = &value.content else { return None };
        (is_unaudited(&value.key) && value.is_long_lived(self.now)).then(|| self.hasher.hash_one(&record.value))
    }
}
