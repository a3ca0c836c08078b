//! How the last scheduled backup and the last upload have ended.

use parking_lot::Mutex;

/// The health of scheduled backups, updated by the schedule.
#[derive(Debug, Default)]
pub struct BackupHealth {
    pub(crate) failures: Mutex<BackupFailures>,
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
