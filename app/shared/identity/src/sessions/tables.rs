//! The store keys of sessions and of email codes.

#![expect(clippy::disallowed_methods, reason = "defines store keys")]

use std::fmt::Display;

use postern_core::engine::{KIB, RecordKey};
use postern_core::factor::email_code::{PendingEmailCode, Purpose};
use postern_core::model::{EmailAddress, HashedSessionId, Network, SessionHandle};
use postern_core::port::Key;
use postern_core::seal::LookupKey;

/// The record that a session's cookie refers to. The session store of `postern-web` encodes and encrypts it.
pub fn session(id: HashedSessionId) -> Key {
    Key::new(format_args!("session:{id}"), "record")
}

/// The window of the sessions that an account's browsers begin in a network. `account` is the hash in their device ids.
pub(super) fn returning_browser_sessions(lookup: &LookupKey, account: u32, network: Network) -> Key {
    Key::new(lookup.name("account and network", &format!("{account} {network}")), "beginnings")
}

/// The latest email code for `purpose`. `slot` is a session's handle, or stands for one request of a service.
pub fn email_code(slot: impl Display, purpose: Purpose) -> RecordKey<PendingEmailCode> {
    RecordKey::new(slot, format_args!("mail-code/{}", purpose.name()), 2 * KIB)
}

/// The attempt counter of that code.
pub fn email_code_attempts(slot: impl Display, purpose: Purpose) -> Key {
    Key::new(slot, format_args!("tries/mail-code/{}", purpose.name()))
}

/// The window of the email codes that a session has requested.
pub fn email_code_sends(session: SessionHandle) -> Key {
    Key::new(session, "sends")
}

/// The consecutive wrong email codes for an address, from all sessions.
pub fn email_code_failures(lookup: &LookupKey, address: &EmailAddress) -> Key {
    Key::new(lookup.name("address", &address.normalized()), "guesses")
}

/// The attacks that a visitor has tried in the walkthrough, which defines the type. It is deleted with the session.
pub fn attack_log<T>(session: SessionHandle) -> RecordKey<T> {
    // Room for an assertion of 6 KiB, an email code, and the outcomes.
    RecordKey::new(session, "attack-log", 8 * KIB)
}
