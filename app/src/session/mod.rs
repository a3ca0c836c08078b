//! Browser sessions: creation, expiry, id rotation and cookies.
//!
//! Middleware calls [`Sessions::load`] before a handler and [`CurrentSession::commit`] after it. Handlers never rotate
//! the id or set the cookie themselves. See `docs/decisions/sessions.md`.

pub(crate) mod address_cookie;
pub mod browser;
pub mod cookies;
mod lifecycle;
mod notes;
mod store;
mod submissions;

pub use lifecycle::{CurrentSession, SessionStatus, Sessions};
pub use notes::Notes;
pub use store::{EncryptedSessionStore, SessionRecords};
pub use submissions::{
    Lease, MAX_OUTCOME_BYTES, OUTCOME_TTL, Submission, SubmissionState, SubmissionToken, Submissions, Submitter,
    TOKEN_TTL,
};
