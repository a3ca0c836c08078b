//! The services that all features share, without any pages or HTTP: accounts, sessions, settings, the audit log and
//! emails.
//!
//! Every function that uses the store fails if the store is unavailable or a record is unreadable. The `# Errors`
//! sections do not repeat these two causes.
//!
//! Of Postern's other crates, this crate may depend only on `postern-core`.
//!
//! | module or type | contents |
//! |---|---|
//! | [`i18n`] | the current language, and the macros for translated texts |
//! | [`branding`] | the operator's logo and accent colour |
//! | [`mod@settings`] | the settings, each declared once with its default, help text and parser |
//! | [`origin`] | the origin at which a request has reached a demo |
//! | [`Backend`] | store, clock, randomness, settings, rate limits per network |
//! | [`schedule`] | running a periodic job on one instance |
//! | [`long_job`] | running slow work with its progress, without holding up requests |
//! | [`import`] | reading CSV files, and reporting their invalid rows |
//! | [`search`] | comparing texts without regard to case and accents |
//! | [`audit`] | the audit log |
//! | [`email`] | rendering and queueing emails |
//! | [`people`] | the list of people, which admins search, sort and count |
//! | [`accounts`] | reading and changing an account, and what its owner may do |
//! | [`admission`] | who gets an account: sign-up and invitations |
//! | [`sessions`] | beginning, loading and ending sessions, and the browsers that have them |
//! | [`CodeSlot`] | issuing and verifying an email code |
//! | [`Verifier`] | verifying a factor |
//! | [`IdentityServices`] | constructing the services of the modules above |
//! | [`factor_method`] | the traits that a kind of factor implements |
//! | [`hardware_tokens`] | the inventory of hardware tokens, their key files and their confirmation |
//! | [`ApiKeys`] | how changes to an account affect its keys for the MFA API |
//! | [`Grants`] | an account's devices, and how changes to the account affect its OpenID Connect grants |
//! | [`AccountDeletion`] | deleting an account with everything that depends on it |
//! | [`unused_cutoff`] | from when on unused accounts and vaults may be deleted |
//!
//! Tests are beside the code, and in `app/tests/integration/identity` and `app/tests/integration/state_machine`.

#![deny(missing_docs)]

// This module is declared first, so that all other modules can use its macros.
#[macro_use]
pub mod i18n;

pub mod accounts;
pub mod admission;
mod api_keys;
pub mod audit;
mod backend;
pub mod branding;
mod code_slot;
mod deletion;
pub mod email;
pub mod factor_method;
mod grants;
pub mod hardware_tokens;
pub mod import;
pub mod long_job;
pub mod origin;
pub mod people;
pub mod schedule;
pub mod search;
mod services;
pub mod sessions;
pub mod settings;
mod unused;
mod verification;

pub use api_keys::{ApiKeys, HandOver, Suspension};
pub use backend::Adapters;
pub use backend::Backend;
pub use backend::{CODE_REPLAY_WINDOW, MAX_CONCURRENT_WRITES, Settings, portal_key};
pub use code_slot::CodeSlot;
pub use deletion::{AccountDeletion, DeletionReason};
pub use grants::{Device, DeviceView, Grants, SessionsOnly};
pub use services::{IdentityParts, IdentityServices};
pub use unused::{UnusedPeriod, unused_cutoff};
pub use verification::{Passed, VerificationRequest, Verifier};

translations!();
