//! What is stored for the overview.

#![expect(clippy::disallowed_methods, reason = "defines store keys")]

use postern_core::engine::{KIB, RecordKey};
use postern_core::port::PORTAL_SLOT;

/// Exists once an administrator has hidden the set-up checklist.
pub(super) fn checklist_hidden() -> RecordKey<()> {
    RecordKey::new(PORTAL_SLOT, "checklist-hidden", KIB)
}
