//! Integration tests that use an in-memory store and a manual clock.

mod account;
mod admin;
mod architecture;
mod backup;
mod demo;
mod directory;
mod harness;
mod i18n;
mod identity;
mod mfa_api;
#[cfg(debug_assertions)]
mod pages;
mod quorum;
mod sign_in;
mod sso;
mod state_machine;
mod vault;
mod web;
mod wrong_clock;
