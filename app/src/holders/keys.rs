//! The store keys of everything that belongs to a holder or to a session. The slot of a key is the holder's id or the
//! session's handle, so that everything that is written together is in one slot.

use std::fmt::Display;

use crate::backend::identity_key;
use postern_core::engine;
use postern_core::factor::email_code::Purpose;
use postern_core::model::{ActivityCategory, FactorKind, HolderId, SessionHandle};
use postern_core::port::Key;

/// The name of every holder's record.
pub const HOLDER: &str = "holder";

/// Returns the key of a holder's record.
pub fn holder(id: HolderId) -> Key {
    Key::new(id, HOLDER)
}

/// Returns the key that counts attempts at a kind of factor.
pub fn attempts(id: HolderId, kind: &FactorKind) -> Key {
    engine::attempts_key(&holder(id), kind)
}

/// Returns the key of the log for one part of a holder's activity.
pub fn activity(id: HolderId, part: ActivityCategory) -> Key {
    Key::new(id, part.name())
}

/// Returns the key of the email code that a session requested last for this purpose.
pub fn email_code(session: SessionHandle, purpose: Purpose) -> Key {
    Key::new(session, format_args!("mail-code/{}", purpose.name()))
}

/// Returns the key that counts attempts at this email code.
pub fn email_code_attempts(session: SessionHandle, purpose: Purpose) -> Key {
    Key::new(session, format_args!("tries/mail-code/{}", purpose.name()))
}

/// Returns the key of the window that counts the email codes a session requests.
pub fn email_code_sends(session: SessionHandle) -> Key {
    Key::new(session, "sends")
}

/// Returns the key of the window that counts the protected forms a session submits.
pub fn submissions(session: SessionHandle) -> Key {
    Key::new(session, "submissions")
}

/// Returns the key of the message that waits for a page of a session.
pub fn note(session: SessionHandle, page: impl Display) -> Key {
    Key::new(session, format_args!("note/{page}"))
}

/// Returns the key of the window that counts how often a holder renews its recovery codes.
pub fn recovery_renewals(id: HolderId) -> Key {
    Key::new(id, "recovery-renewals")
}

/// Returns the key of the entries in the demo's authenticator app.
pub fn phone(session: SessionHandle) -> Key {
    Key::new(session, "phone")
}

/// Returns the key of the log with the emails that a session of the demo requested.
pub fn outbox(session: SessionHandle) -> Key {
    Key::new(session, "outbox")
}

pub(crate) fn deletions_key() -> Key {
    identity_key("deletions")
}
