//! Lists, for an operator, the audited changes that backups or journal files have and a store lacks.

use postern_core::model::Timestamp;
use postern_core::port::{Scope, Store, StoreError, StoredValue};
use postern_identity::audit::{AuditDifference, AuditEvent};

use super::backup::BackupSealer;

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
