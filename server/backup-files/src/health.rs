//! What the schedule and the checks tell each other.

use std::sync::OnceLock;

use parking_lot::Mutex;
use tokio::sync::Notify;

use super::journal::JournalCoverage;

/// The health of scheduled backups.
#[derive(Default)]
pub struct BackupHealth {
    pub(crate) failures: Mutex<BackupFailures>,
    /// Unset with Redis, which has no journal.
    pub(crate) coverage: OnceLock<JournalCoverage>,
    /// Wakes the schedule.
    pub(crate) backup_due: Notify,
}

/// The errors of the last attempts, if they failed.
#[derive(Clone, Debug, Default)]
pub struct BackupFailures {
    pub backup: Option<String>,
    pub upload: Option<String>,
}

impl BackupHealth {
    pub fn failures(&self) -> BackupFailures {
        self.failures.lock().clone()
    }
}
