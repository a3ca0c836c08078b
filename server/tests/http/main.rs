//! Pages and APIs through real stores and cookies.
//!
//! Each folder tests the crate of that name in `app/`, except `budgets`, `failures`, `revocation` and `telemetry`, which
//! span all of them.

mod account;
mod admin;
mod budgets;
mod console;
mod demo;
mod failures;
mod mfa_api;
mod quorum;
mod revocation;
mod sign_in;
mod sso;
mod telemetry;
mod vault;
mod walkthrough;
mod web;
