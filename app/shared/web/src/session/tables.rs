//! The store keys of sessions.

#![expect(clippy::disallowed_methods, reason = "defines store keys")]

use std::collections::HashMap;
use std::fmt::Display;

use postern_core::engine::{KIB, RecordKey};
use postern_core::model::{DeviceHandle, EmailAddress, HashedSessionId, SessionHandle, Timestamp, UserId};
use postern_core::port::Key;
use postern_identity::sessions::tables::session;
use serde::{Deserialize, Serialize};
use serde_json::Value;

/// The data of a session as tower-sessions has it, and its expiry when it was saved.
pub(super) type SessionRecord = (HashMap<String, Value>, Timestamp);

/// How far a form submission has got.
#[derive(Serialize, Deserialize)]
pub(super) enum Marker {
    Running { until: Timestamp },
    Done,
}

/// The response to a form submission, encrypted with a key that is derived from the request.
#[derive(Serialize, Deserialize)]
pub(super) struct Outcome(#[serde(with = "serde_bytes")] pub Vec<u8>);

/// What remains of a session id after a rotation or a sign-out. It grants no access.
#[derive(Serialize, Deserialize)]
pub(super) struct FormerId {
    /// The session that had the id, whose forms may still be submitted again with it.
    pub handle: SessionHandle,
    /// When the browser got another id, if it did.
    pub rotated_at: Option<Timestamp>,
}

pub(super) fn former_id(id: HashedSessionId) -> RecordKey<FormerId> {
    RecordKey::new(session(id).slot(), "former-id", KIB)
}

/// A session's note for a page, which decides its type.
pub(super) fn note<T>(session: SessionHandle, page: impl Display) -> RecordKey<T> {
    // Room for a refused form: up to 16 KiB of values with their names, and again in its summary.
    RecordKey::new(session, format_args!("note/{page}"), 48 * KIB)
}

/// The body of the console form that waits for an assertion, encrypted with a key that only its browser has.
#[derive(Serialize, Deserialize)]
pub(super) struct SealedForm(#[serde(with = "serde_bytes")] pub Vec<u8>);

/// A session has one such body at a time.
pub(super) fn sealed_form(session: SessionHandle) -> RecordKey<SealedForm> {
    // Room for the largest upload of 4.5 MiB, which URL encoding can make three times as long.
    RecordKey::new(session, "sealed-form", 14 * KIB * KIB)
}

/// The window of a session's notes of one kind.
pub(super) fn notes(session: SessionHandle, kind: &str) -> Key {
    Key::new(session, format_args!("notes/{kind}"))
}

/// The window of a session's form submissions.
pub(super) fn submissions(session: SessionHandle) -> Key {
    Key::new(session, "submissions")
}

/// The state of a submission. `hash` is the keyed hash of its request, and `slot` is the handle of its session or,
/// without one, that hash.
pub(super) fn submission(slot: &str, hash: &str) -> RecordKey<Marker> {
    RecordKey::new(slot, format_args!("submission/{hash}"), KIB)
}

/// The response to that submission.
pub(super) fn outcome(slot: &str, hash: &str) -> RecordKey<Outcome> {
    // Room for a response of 512 KiB.
    RecordKey::new(slot, format_args!("outcome/{hash}"), 520 * KIB)
}

/// The associated data of the address cookie.
pub(super) fn address_cookie() -> RecordKey<EmailAddress> {
    RecordKey::new("browser", "address-cookie", KIB)
}

/// The associated data of the accounts cookie.
pub(super) fn accounts_cookie() -> RecordKey<Vec<(UserId, DeviceHandle)>> {
    RecordKey::new("browser", "accounts-cookie", KIB)
}
