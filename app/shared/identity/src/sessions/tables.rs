//! The store keys of sessions and of email codes.

#![expect(clippy::disallowed_methods, reason = "defines store keys")]

use std::fmt::Display;

use postern_core::engine::{EMAIL_CODE_PREFIX, KIB, RecordKey};
use postern_core::factor::email_code::{PendingEmailCode, Purpose};
use postern_core::model::{EmailAddress, HashedSessionId, Network, SessionHandle};
use postern_core::port::Key;
use postern_core::seal::LookupKey;

/// The record that a session's cookie refers to. The session store of `postern-web` encodes and encrypts it.
pub fn session(id: HashedSessionId) -> Key {
    Key::new(format_args!("session:{id}"), "record")
}

/// The rate limit counter for new sessions from browsers that have signed in before. Each combination of an account and
/// a network has its own counter. `account` is the hash of the account's id that is embedded in the browser id.
pub(super) fn returning_browser_sessions(lookup: &LookupKey, account: u32, network: Network) -> Key {
    Key::new(lookup.name("account and network", &format!("{account} {network}")), "beginnings")
}

/// The latest email code for `purpose`. `slot` is either a session's handle, or a hash that identifies one request of a
/// service.
pub fn email_code(slot: impl Display, purpose: Purpose) -> RecordKey<PendingEmailCode> {
    RecordKey::new(slot, format_args!("{EMAIL_CODE_PREFIX}{}", purpose.name()), 2 * KIB)
}

/// The counter of attempts to enter the email code with the same `slot` and `purpose`.
pub fn email_code_attempts(slot: impl Display, purpose: Purpose) -> Key {
    Key::new(slot, format_args!("tries/mail-code/{}", purpose.name()))
}

/// The rate limit counter for the email codes that a session has requested. Codes for a new address are counted
/// apart, because such a code can be due right after the code of a step-up.
pub fn email_code_sends(session: SessionHandle, purpose: Purpose) -> Key {
    Key::new(session, if purpose == Purpose::ChangeAddress { "address-sends" } else { "sends" })
}

/// The counter of consecutive wrong email codes for an address, across all sessions.
pub fn email_code_failures(lookup: &LookupKey, address: &EmailAddress) -> Key {
    Key::new(lookup.name("address", &address.normalized()), "guesses")
}

/// The attacks that a visitor has tried in the walkthrough. The walkthrough's crate defines the type `T`. The record is
/// deleted with the session.
pub fn attack_log<T>(session: SessionHandle) -> RecordKey<T> {
    // The size limit leaves room for two passkey assertions of 6 KiB, two of the demo key, some codes and the outcomes.
    RecordKey::new(session, "attack-log", 16 * KIB)
}
