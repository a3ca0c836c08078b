//! Store keys for user and session data. The hash slot is the user ID or session handle, so related records can be
//! written atomically.

use std::fmt::Display;

use crate::backend::identity_key;
use postern_core::engine;
use postern_core::factor::email_code::Purpose;
use postern_core::model::{ActivityCategory, FactorKind, SessionHandle, UserId};
use postern_core::port::Key;

/// Store key name for `User` records.
pub const USER: &str = "holder";

pub fn user(id: UserId) -> Key {
    Key::new(id, USER)
}

/// Store key for a factor kind's attempt counter.
pub fn attempts(id: UserId, kind: &FactorKind) -> Key {
    engine::attempts_key(&user(id), kind)
}

/// Store key for one activity log category.
pub fn activity(id: UserId, category: ActivityCategory) -> Key {
    Key::new(id, category.name())
}

/// Store key for the session's latest email code for `purpose`.
pub fn email_code(session: SessionHandle, purpose: Purpose) -> Key {
    Key::new(session, format_args!("mail-code/{}", purpose.name()))
}

/// Store key for the email code's attempt counter.
pub fn email_code_attempts(session: SessionHandle, purpose: Purpose) -> Key {
    Key::new(session, format_args!("tries/mail-code/{}", purpose.name()))
}

/// Store key for the per-session email code rate limit.
pub fn email_code_sends(session: SessionHandle) -> Key {
    Key::new(session, "sends")
}

/// Store key for the per-session form submission rate limit.
pub fn submissions(session: SessionHandle) -> Key {
    Key::new(session, "submissions")
}

/// Store key for a page's pending flash message.
pub fn note(session: SessionHandle, page: impl Display) -> Key {
    Key::new(session, format_args!("note/{page}"))
}

/// Store key for the recovery code regeneration rate limit.
pub fn recovery_renewals(id: UserId) -> Key {
    Key::new(id, "recovery-renewals")
}

pub(crate) fn deletions_key() -> Key {
    identity_key("deletions")
}
