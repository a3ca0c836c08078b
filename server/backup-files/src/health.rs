//! How the last scheduled backup and the last upload have ended.

use std::sync::{Mutex, MutexGuard, PoisonError};

/// The health of scheduled backups, updated by the schedule.
#[derive(Debug, Default)]
pub struct BackupHealth(Mutex<BackupFailures>);

/// The errors of the last attempts, if they failed.
#[derive(Clone, Debug, Default)]
pub struct BackupFailures {
    pub backup: Option<String>,
    pub upload: Option<String>,
}

impl BackupHealth {
    pub fn failures(&self) -> BackupFailures {
        self.lock().clone()
    }

    pub(crate) fn lock(&self) -> MutexGuard<'_, BackupFailures> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
