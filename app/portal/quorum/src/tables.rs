//! The store keys of quorum sessions, drills and their rate limits.

#![expect(clippy::disallowed_methods, reason = "defines store keys")]

use postern_core::engine::{KIB, RecordKey};
use postern_core::model::{DrillId, QuorumId};
use postern_core::port::Key;

use super::drill::Drill;
use super::records::Session;
use super::share::Group;

/// The slot for data that all quorums share.
const SHARED_SLOT: &str = "quorums";

/// The name of a session's record.
pub(super) const SESSION: &str = "quorum";
/// The name of a drill's record.
pub(super) const DRILL: &str = "quorum-drill";

/// Returns the key of a quorum session, whose record includes the submitted shares.
pub(super) fn session(id: &QuorumId) -> RecordKey<Session> {
    // Room for 255 accepted shares and 255 shares that await decryption, at 4 KiB each.
    RecordKey::new(id, SESSION, 4096 * KIB)
}

/// Returns the key of an empty marker that outlives a session, to distinguish "session ended" from "not found".
pub(super) fn tombstone(id: &QuorumId) -> Key {
    Key::new(id, "quorum-over")
}

/// Returns the store key that marks a [set of shares](Group::set_id) as replaced by new ones. Its value is the ID of
/// the quorum session that replaced them.
pub(super) fn retired(set: QuorumId) -> RecordKey<QuorumId> {
    RecordKey::new(set, "quorum-retired", KIB)
}

/// Returns the store key that leads from the drill key of a share to [its set](Group::set_id). It exists only for the
/// shares that have approved a replacement.
pub(super) fn set_of_drill_key(prefix: &str, public_key: &str) -> RecordKey<QuorumId> {
    RecordKey::new(prefix, format_args!("quorum-set/{public_key}"), KIB)
}

/// Returns the store key of a lock, which a quorum session must hold to revoke the shares in `group`. Its value is that
/// session's ID.
pub(super) fn redeal_claim(group: &Group) -> RecordKey<QuorumId> {
    RecordKey::new(group.set_id(), "quorum-claim", KIB)
}

/// Returns the key of a drill, whose record lists the custodians and their responses.
pub(super) fn drill(id: &DrillId) -> RecordKey<Drill> {
    // Room for 255 custodians, each with a name of 60 characters and a public key.
    RecordKey::new(id, DRILL, 128 * KIB)
}

/// Returns the store key of a rate limit counter. `owner` identifies what is limited: a session, a network or a share.
pub(super) fn session_window(owner: &str, name: &str) -> Key {
    Key::new(owner, name)
}

/// Returns the key of the counter of bytes that drills and new shares take.
pub(super) fn quota() -> Key {
    Key::new(SHARED_SLOT, "quorum-bytes")
}

/// Returns the key of the rate limit on measuring those bytes again.
pub(super) fn recounts() -> Key {
    Key::new(SHARED_SLOT, "quorum-recounts")
}
