//! The store keys of RADIUS.

#![expect(clippy::disallowed_methods, reason = "defines store keys")]

use postern_core::engine::{KIB, RecordKey};
use postern_core::model::Timestamp;

/// The associated data of the State in an Access-Challenge, which holds its expiry.
pub(super) fn challenge(application: &str, user_name: &str) -> RecordKey<Timestamp> {
    RecordKey::new("links", format_args!("radius-challenge/{application}/{user_name}"), KIB)
}
