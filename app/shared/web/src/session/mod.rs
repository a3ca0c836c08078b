//! Browser sessions: creation, expiry, id rotation and cookies.
//!
//! Handlers extract an [`ActiveSession`], and the server calls [`LazySession::commit`] after them. Handlers never
//! rotate the id or set the cookie themselves. See `docs/develop/decisions.md#our-own-session-layer`.

mod accounts_cookie;
pub mod address_cookie;
pub mod browser;
pub mod cookies;
mod demo_token;
mod extract;
mod lifecycle;
mod notes;
mod repository;
pub mod site_data;
mod submissions;
mod tables;

pub use demo_token::DemoToken;
pub use extract::{Creator, LazySession, ReportsChange, StartSession};
pub use lifecycle::{ActiveSession, NoSession, SessionControl, SessionLoader};
pub(crate) use notes::NOTE_LIFETIME;
pub use notes::Notes;
pub use repository::EncryptedSessionStore;
pub use submissions::{
    Lease, MAX_OUTCOME_BYTES, OUTCOME_TTL, Submission, SubmissionState, SubmissionToken, Submissions, Submitter,
    TOKEN_TTL,
};
pub(crate) use tables::waiting_form;
