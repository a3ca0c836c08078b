//! The MFA API, with which other services verify the second factors of their own users. Each service has an API key and
//! an API secret. The records of its users are encrypted with keys derived from that secret, so Postern can read them
//! only while it handles a request that includes the secret.
//!
//! [`MfaApi`] manages API keys, and [`Ownership`] tracks which email address and account own each key. Authenticating a
//! request yields an [`AuthenticatedKey`], which gives access to the operations for each type of factor:
//! [`EmailCodes`], [`TotpUsers`], [`Passkeys`] and [`U2fKeys`].
//!
//! Every function that uses the store fails if the store is unavailable. The `# Errors` sections omit this case.
//!
//! Three things can stop an API key. A *disabled* key never works again. A *suspended* key can be resumed. A *rotated*
//! key has been replaced by a new key, which takes over its users.
//!
//! This crate may depend on `postern-core`, `postern-identity`, `postern-web` and `postern-sign-in`.
//!
//! Tests are in `app/tests/mfa/mfa_api`, `server/tests/http/mfa_api` and `end2end/tests/mfa-api`.

// Leptos view types nest deeper than the default limit.
#![recursion_limit = "256"]
#![allow(clippy::needless_pass_by_value, reason = "a component owns its props")]
#![deny(missing_docs)]

#[macro_use]
extern crate postern_identity;

mod alerts;
mod api;
mod challenge;
mod email_codes;
mod error;
mod issuing;
mod log;
mod login;
mod outbox;
mod ownership;
mod pages;
mod passkeys;
mod paths;
mod portable;
mod problems;
mod records;
mod recount;
mod recovery;
mod rotation;
mod secrets;
mod service;
mod tables;
mod totp;
mod transfer;
mod u2f;
mod user;

pub use email_codes::{EmailCodes, Recipient, ReturnedCode};
pub use error::{MfaApiRefusal, Result, UseCaseError};
pub use issuing::ShownSecret;
pub use login::{Login, LoginKind, LoginParams};
pub use ownership::Ownership;
pub use passkeys::{CeremonyParams, CredentialId, Passkeys, RegisteredPasskey};
pub use portable::{
    Export, ImportOptions, ImportSummary, PortableApiKey, PortableKeys, PortableTotp, PortableUser, SkippedItem,
    merge_users,
};
pub use records::AuthenticatedKey;
pub use recovery::{AddedFactor, AdminRotation, Review};
pub use rotation::Initiator;
pub use service::{ApiCredentials, ApiKeySummary, MfaApi, OwnedApiKey};
pub use tables::OutboxEntry;
pub use totp::{TotpEnrolment, TotpUsers};
pub use transfer::Rotation;
pub use u2f::U2fKeys;

use axum::Router;
use postern_web::api::ApiRouter;
use postern_web::ui::Site;

translations!();

/// Returns the pages under `/api-keys`, on which people manage their API keys.
pub fn pages(mfa_api: MfaApi) -> Router {
    pages::routes(&mfa_api.identity).with_state(mfa_api)
}

/// Returns the JSON routes under `/api/v1/mfa`.
pub fn api_routes(mfa_api: MfaApi) -> ApiRouter<Site> {
    api::routes().with_state(mfa_api)
}
