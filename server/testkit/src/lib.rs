//! Fixtures for the server's tests and benchmarks.
//!
//! Most tests start an [`app::TestApp`] and use it through a [`browser::Browser`]. Tests of the real binary use
//! [`process::Process`]. Every function panics if its fixture fails.
//!
//! May use every other crate. Only tests and benchmarks may depend on it.

#![allow(clippy::return_self_not_must_use, clippy::len_without_is_empty, reason = "only tests call these functions")]

pub mod account;
pub mod app;
pub mod browser;
pub mod commands;
pub mod directory_server;
pub mod dirsrv;
pub mod faulty_store;
pub mod invariants;
pub mod mfa_api;
pub mod openapi;
pub mod portal;
pub mod postfix;
pub mod process;
pub mod prometheus;
pub mod radius;
mod response;
pub mod returning;
pub mod samba;
pub mod sentinel;
pub mod service;
pub mod slapd;
pub mod smtp;
pub mod terminal;
pub mod visit;

pub use postern_testing::{Phone, redis, wait};
