//! Integration tests of the factors and signing in, the walkthrough, the sample company, the MFA API, the vault and
//! quorums.
//!
//! These tests are separate from `tests/integration`, so that compiling either binary takes less than 2 GiB of memory.

#![expect(clippy::disallowed_fields, reason = "tests inspect the store")]

#[path = "../harness/mod.rs"]
mod harness;
mod mfa_api;
mod organisation;
mod quorum;
mod sign_in;
mod vault;
mod walkthrough;
