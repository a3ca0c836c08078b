//! Integration tests that use an in-memory store and a manual clock. The tests of sign-in methods are in `tests/mfa`.

#![expect(clippy::disallowed_fields, reason = "tests inspect the store")]

mod account;
mod admin;
mod architecture;
mod backup;
#[path = "../harness/mod.rs"]
mod harness;
mod i18n;
mod identity;
mod organisation;
mod state_machine;
mod web;
mod wrong_clock;
