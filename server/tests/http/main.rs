//! Pages and APIs through real stores and cookies.
//!
//! Each folder tests the crate of that name in `app/`, except `budgets`, `failures` and `telemetry`, which span all routes.

mod account;
mod admin;
mod budgets;
mod console;
mod demo;
mod failures;
mod mfa_api;
mod quorum;
mod sign_in;
mod sso;
mod telemetry;
mod vault;
mod web;
