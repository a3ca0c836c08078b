//! The store keys of the shared page infrastructure.

#![expect(clippy::disallowed_methods, reason = "defines store keys")]

use postern_core::engine::{KIB, RecordKey};

use super::destination::Destination;

/// The associated data of a return address, which travels in URLs and is never stored.
pub(super) fn return_address() -> RecordKey<Destination> {
    RecordKey::new("ui", "return-address", 5 * KIB)
}
