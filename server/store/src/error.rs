//! Store error types and corruption reporting.

use std::fmt::Display;
use std::sync::Arc;

use parking_lot::Mutex;
use postern_core::port::{Key, StoreError};
use postern_platform::telemetry::metrics::CORRUPT_VALUES;

pub(super) type Result<T, E = StoreError> = std::result::Result<T, E>;

pub(super) const IN_USE: &str = "another process has it open. Stop that process first";

pub(super) const NEEDS_UPGRADE: &str =
    "is from an earlier version of Postern: stop all instances, and run `postern upgrade`";

/// Error returned when a store cannot be opened. Never contains a password.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub struct OpenError(pub String);

impl OpenError {
    /// Returns whether another process has the embedded store open.
    pub fn is_in_use(&self) -> bool {
        self.0.ends_with(IN_USE)
    }

    /// Returns whether the store has a layout that only an upgrade can read.
    pub fn needs_upgrade(&self) -> bool {
        self.0.ends_with(NEEDS_UPGRADE)
    }
}

pub(super) fn unavailable(error: impl Display) -> StoreError {
    StoreError::Unavailable(error.to_string())
}

pub(super) fn report_quarantined_job(job: impl Display) {
    metrics::counter!(CORRUPT_VALUES, "kind" => "job").increment(1);
    tracing::error!(%job, "corrupt job quarantined");
}

/// The records that a scan has skipped. Clones share the list.
#[derive(Clone, Default)]
pub(super) struct DamagedKeys(Arc<Mutex<Vec<Key>>>);

impl DamagedKeys {
    /// Logs a skipped value, and remembers it if it is a record.
    pub fn report(&self, key: &Key, is_record: bool, error: impl Display) {
        tracing::error!(name = key.name(), %error, "corrupt value skipped in scan");
        if is_record {
            self.0.lock().push(key.clone());
        }
    }

    pub fn to_vec(&self) -> Vec<Key> {
        self.0.lock().clone()
    }
}
