//! Store error types and corruption reporting.

use std::fmt::Display;

use postern_core::port::{Key, StoreError};
use postern_platform::telemetry::metrics::CORRUPT_VALUES;

pub(super) type Result<T, E = StoreError> = std::result::Result<T, E>;

/// Error returned when a store cannot be opened. Never contains a password.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub struct OpenError(pub String);

pub(super) fn store_error(error: impl Display) -> StoreError {
    StoreError(error.to_string())
}

pub(super) fn report_quarantined_job(job: impl Display) {
    metrics::counter!(CORRUPT_VALUES, "kind" => "job").increment(1);
    tracing::error!(%job, "corrupt job quarantined");
}

pub(super) fn report_skipped_value(key: &Key, error: impl Display) {
    tracing::error!(name = key.name(), %error, "corrupt value skipped in scan");
}
