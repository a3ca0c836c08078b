//! A quorum splits one TOTP secret into shares, so that several people must agree before anybody gets a code. The
//! secret itself is not stored.
//!
//! Each *custodian* holds one share. The shares of one split form a *group*, and its *threshold* is the number of
//! shares that a code needs. A custodian who wants a code (the *requester*) starts a *session*, which the pages call a
//! request. The other custodians approve it by submitting their shares. The submitted shares are stored encrypted, and
//! only the requester has the private key, so neither the store nor any single person has the secret.
//!
//! In the code, to *deal* is to split a secret, and to *redeal* is to replace its shares with new ones.
//!
//! This crate may depend on `postern-core`, `postern-identity` and `postern-web`.
//!
//! | Module | Contents |
//! |---|---|
//! | `share`, `payload`, `pasted`, `recipient` | formats of shares, secrets and public keys |
//! | `shamir`, `search` | secret sharing, and finding forged shares |
//! | `deal`, `drill` | creating shares, and proving that a custodian still has their share |
//! | `records` | the stored session, and the rules for accepting shares into it |
//! | `participant`, `response` | the account behind a request, and who has approved or declined it |
//! | `tables` | the store keys of all records and rate limits |
//! | `service` | the quorum's operations, their rate limits and the storage quota |
//! | `pages`, `api` | HTML and JSON routes |
//!
//! Tests are beside the code, and in `app/tests/mfa/quorum`, `server/tests/http/quorum` and `end2end/tests/quorum`.

// Leptos view types nest deeper than the default limit.
#![recursion_limit = "256"]
#![deny(missing_docs)]
#![allow(clippy::needless_pass_by_value, reason = "a component owns its props")]

#[macro_use]
extern crate postern_identity;

pub mod api;
mod deal;
mod drill;
mod error;
mod pages;
mod participant;
mod pasted;
mod paths;
mod payload;
mod recipient;
mod records;
mod response;
mod search;
mod service;
mod shamir;
mod share;
mod tables;

pub use deal::{Deal, ShareSet, share_file_name};
pub use drill::DrillKey;
pub use error::{QuorumRefusal, UseCaseError};
pub use pages::events::Streams;
pub use participant::{Participant, Respondent};
pub use pasted::is_armored;
pub use postern_core::model::{DrillId, QuorumId as SessionId};
pub use response::{Responder, Response, ResponseKind};
pub use service::{
    MAX_SHARES, NewQuorumSession, Quorum, QuorumSessionRequest, RedealRequest, ShareStatus, SubmittedShare,
};
pub use share::Share;

use axum::Router;
use postern_web::api::ApiRouter;
use postern_web::ui::Site;

translations!();

/// Returns the pages and forms below `/quorum`.
pub fn pages(quorum: Quorum) -> Router {
    pages::routes().with_state(quorum)
}

/// Returns the JSON routes below `/api/v1/quorum`, and the route for the server-sent events that keep a request's page
/// up to date.
pub fn api_routes(quorum: Quorum, streams: Streams) -> ApiRouter<Site> {
    api::routes(quorum.max_shares()).with_state(quorum.clone()).merge(pages::events::routes(quorum, streams))
}
