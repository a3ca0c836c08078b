//! Pages and APIs through real stores and cookies.
//!
//! Each folder tests the crate of that name in `app/`, except `budgets` and `failures`, which span all routes.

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
pub mod vault;
pub mod web;
