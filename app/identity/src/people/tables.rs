//! The store keys of the list of people.

use postern_core::engine::{KIB, RecordKey};
use postern_core::model::UserId;
use postern_core::port::{IndexRange, Key, Order, PORTAL_SLOT};

use super::records::{PeopleCursor, PersonRow};

/// The owner of the slot that holds the rows, and the other records that are derived from the accounts.
pub(crate) const DERIVED: &str = "people";

/// Returns whether a value is derived from the accounts. Backups leave it out, and a restore rebuilds it.
pub fn is_derived(key: &Key) -> bool {
    key.identity_owner() == Some(DERIVED)
}

/// Exists from a restore until the derived records are rebuilt.
pub fn rebuild_marker() -> Key {
    Key::new(PORTAL_SLOT, "rebuild-needed")
}

/// Returns the bucket of an account in the list of people. Ids are random.
pub(super) fn bucket_of(id: UserId) -> u8 {
    id.as_bytes()[0]
}

/// An account's row in the list of people.
pub(super) fn person(id: UserId) -> RecordKey<PersonRow> {
    // Room for 18 addresses, two names, 32 groups and a directory entry.
    RecordKey::ordered(Key::identity_slot(DERIVED), people_index(bucket_of(id)), id, 16 * KIB)
}

/// The first page of the rows of a bucket.
pub(super) fn people(bucket: u8) -> IndexRange {
    let index = people_index(bucket);
    IndexRange { slot: Key::identity_slot(DERIVED), index, order: Order::Ascending, after: None, limit: 1_000 }
}

fn people_index(bucket: u8) -> String {
    format!("person/{bucket:02x}")
}

/// A record that is overwritten with every change to a bucket. Only its revision matters.
pub(super) fn people_changed(bucket: u8) -> RecordKey<()> {
    RecordKey::new(Key::identity_slot(DERIVED), format_args!("people-changed/{bucket:02x}"), KIB)
}

/// The associated data of a cursor into the list of people.
pub(super) fn people_cursor() -> RecordKey<PeopleCursor> {
    RecordKey::new("links", "people-cursor", KIB)
}
