//! The state that the backup schedule shares with the health checks.

use std::sync::Arc;

use parking_lot::Mutex;
use tokio::sync::Notify;

use super::format::Header;
use super::journal::JournalCoverage;

/// The health of scheduled backups.
#[derive(Default)]
pub struct BackupHealth {
    pub(crate) failures: Mutex<BackupFailures>,
    /// The range of commits that the journal contains, once it has started.
    pub(crate) coverage: Mutex<Option<JournalCoverage>>,
    /// The error of the last upload of the journal, which runs more often than that of the backups.
    pub(crate) journal_upload_failure: Mutex<Option<String>>,
    /// Wakes the backup schedule, so that it checks at once whether a backup is due.
    pub(crate) backup_due: Arc<Notify>,
}

/// The errors of the last backup, of the last write to the journal and of the last upload. Each is `None` unless that attempt failed.
#[derive(Clone, Debug, Default)]
pub struct BackupFailures {
    pub backup: Option<String>,
    pub journal: Option<String>,
    pub upload: Option<String>,
}

impl BackupHealth {
    pub fn failures(&self) -> BackupFailures {
        let mut failures = self.failures.lock().clone();
        failures.journal = self.coverage().and_then(|coverage| coverage.failure());
        failures.upload = failures.upload.or_else(|| self.journal_upload_failure.lock().clone());
        failures
    }

    /// Returns whether the journal has recorded changes after a gap, which a restore from `backup` cannot pass.
    pub fn has_gap_after(&self, backup: &Header) -> bool {
        self.coverage().is_some_and(|coverage| coverage.has_gap_after(backup))
    }

    pub(crate) fn coverage(&self) -> Option<JournalCoverage> {
        self.coverage.lock().clone()
    }
}
