//! The store keys of the settled time, the backup number, the recorded settings, and the markers that say who may use the store.

#![expect(clippy::disallowed_methods, reason = "defines store keys")]

use postern_core::engine::{KIB, RecordKey};
use postern_core::port::{Key, PORTAL_SLOT};
use postern_core::rules::SessionTimeouts;
use postern_core::rules::settling::Settling;

/// The settled time, as it was last saved by any instance.
pub(super) fn clock() -> RecordKey<Settling> {
    RecordKey::new(PORTAL_SLOT, "clock", KIB)
}

/// The number of the latest backup.
pub fn backup_number() -> RecordKey<u64> {
    RecordKey::new(PORTAL_SLOT, "backup-number", KIB)
}

/// The default of `require_second_factor`, which a real portal's first start has decided.
pub(super) fn second_factor_default() -> RecordKey<bool> {
    RecordKey::new(Key::identity_slot("accounts"), "second-factor-default", KIB)
}

/// The timeouts with which a server last started.
pub(super) fn session_timeouts() -> RecordKey<SessionTimeouts> {
    RecordKey::new(Key::identity_slot("accounts"), "session-timeouts", KIB)
}

/// A marker that exists if the store has held the sample company or served a shared demo. It is stored with the
/// accounts, so a restore that keeps the accounts also keeps the marker.
pub fn demo_marker() -> RecordKey<()> {
    RecordKey::new(Key::identity_slot("demo"), "demo-marker", KIB)
}

/// A marker that exists if a real portal, as opposed to a demo, has opened the store.
pub(super) fn portal_marker() -> RecordKey<()> {
    RecordKey::new(Key::identity_slot("demo"), "portal-marker", KIB)
}

/// A marker that exists if a build with the feature `organisation` has opened the store.
pub fn organisation_marker() -> RecordKey<()> {
    RecordKey::new(Key::identity_slot("demo"), "organisation-marker", KIB)
}
