//! Pages and APIs through real stores and cookies.
//!
//! Most folders test one feature. The folders `budgets`, `failures`, `revocation` and `telemetry` span all of them.

mod account;
mod budgets;
mod demo;
mod failures;
mod mfa_api;
mod organisation;
mod quorum;
mod revocation;
mod sign_in;
mod status;
mod telemetry;
mod vault;
mod walkthrough;
mod web;
