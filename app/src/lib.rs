//! Use cases and pages, on top of the domain in [`postern_core`]. This crate does no I/O and reads no clock itself; it
//! uses the traits in [`postern_core::port`].
//!
//! A module imports only modules above it in these tables. [`Services`] constructs the services for the server.
//!
//! | shared module | contents |
//! |---|---|
//! | [`i18n`] | the current language, and the texts in `app/i18n` |
//! | [`branding`] | the operator's logo and accent colour |
//! | [`mod@settings`] | the settings, each declared once with its default, help text and parser |
//! | [`backend`] | store, clock, randomness, settings, rate limits per network |
//! | [`import`] | reading CSV files, and naming their bad rows |
//! | [`audit`] | the audit log |
//! | [`email`] | rendering and queueing emails |
//! | [`users`] | loading, updating, verifying and notifying visitors and accounts |
//! | [`session`] | browser sessions, id rotation, cookies, submission tokens |
//! | [`api`] | problem documents, extractors, the OpenAPI document |
//! | [`ui`] | routes of pages and forms, flash messages, components |
//!
//! A feature is one directory with its service, pages and API. Its `routes` function is one line in the server's
//! router.
//!
//! | feature | contents |
//! |---|---|
//! | [`factors`] | email codes, TOTP, HOTP, WebAuthn and recovery codes, one folder each |
//! | [`sign_in`] | signing in and out, step-up, recovery links |
//! | [`applications`] | the protected applications and the groups, and who may open what |
//! | [`gate`] | forward auth for other applications, app passwords |
//! | [`oidc`] | the OpenID provider |
//! | [`radius`] | codes over RADIUS, for SSH servers and VPNs |
//! | [`clients`] | the MFA API for services that verify their own users |
//! | [`vault`] | authenticator entries that people encrypt in their browser |
//! | [`quorum`] | a TOTP secret that is shared among custodians |
//! | [`hardware_tokens`] | the inventory of hardware tokens, their key files and their confirmation |
//! | [`directory`] | what a directory says about people, and the plan that brings their accounts in line |
//! | [`account`] | account self-service |
//! | [`upkeep`] | background work on accounts: follow-ups, summarised failures, unused accounts |
//! | [`admin`] | operator use cases, roles, the admin console and the admin API |
//! | [`setup`] | the set-up link, which creates the first administrator |
//! | [`maintenance`] | opening and checking the store, backup, restore, key rotation |
//! | [`sample_company`] | the demo's sample company and its applications |
//! | [`walkthrough`] | the front page, the walkthrough, and the demo's mailbox, authenticator and installation page |
//! | [`mod@reference`] | the API reference page |

// Leptos view types nest deeper than the default limit.
#![recursion_limit = "256"]
#![allow(clippy::needless_pass_by_value, reason = "a component owns its props")]

// First, so that all other modules can use its macros.
#[macro_use]
pub mod i18n;

pub mod account;
pub mod admin;
pub mod api;
pub mod applications;
pub mod audit;
pub mod backend;
pub mod branding;
pub mod clients;
pub mod deletion;
pub mod directory;
pub mod email;
pub mod factors;
pub mod gate;
pub mod hardware_tokens;
pub mod import;
pub mod maintenance;
pub mod oidc;
#[cfg(test)]
mod page_tests;
pub mod quorum;
pub mod radius;
pub mod reference;
pub mod sample_company;
mod services;
pub mod session;
pub mod settings;
pub mod setup;
pub mod sign_in;
pub mod ui;
pub mod upkeep;
pub mod users;
pub mod vault;
pub mod walkthrough;

pub use services::Services;
