//! The store keys of directory runs. What an account keeps of its entry is part of the account.

use postern_core::engine::RecordKey;
use postern_core::port::Key;

use super::records::{History, Lease};
use super::report::Report;

/// It is identity data, so that one commit can change these records and add an audit event.
fn slot() -> String {
    Key::identity_slot("directory")
}

/// Exists while a run is in progress.
pub(super) fn lease() -> RecordKey<Lease> {
    RecordKey::new(slot(), "directory-lease")
}

pub(super) fn history() -> RecordKey<History> {
    RecordKey::new(slot(), "directory-history")
}

/// The report of the latest run that has made a plan.
pub(super) fn report() -> RecordKey<Report> {
    RecordKey::new(slot(), "directory-report")
}
