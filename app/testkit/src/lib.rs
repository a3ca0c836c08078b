//! Test doubles for everything outside the domain, the conformance suite for stores, and a Redis to run it on.
//!
//! The crate uses only `postern-core` and `postern-directory`. Only tests and benchmarks may depend on it.
//!
//! Tests are in `app/testkit/tests/domain`.

#![allow(clippy::return_self_not_must_use, reason = "only tests call these functions")]

mod authenticator;
mod clock;
pub mod directory;
mod entropy;
mod log;
mod memory;
pub mod oidc;
pub mod otp;
mod phone;
mod pool;
pub mod radius;
pub mod redis;
pub mod store_suite;
mod u2f_token;
pub mod wait;

pub use authenticator::{
    ATTESTED, AssertionDraft, Authenticator, BACKED_UP, BACKUP_ELIGIBLE, EXTENSIONS, PRESENT, RegistrationDraft,
    VERIFIED,
};
pub use clock::ManualClock;
pub use entropy::SeededEntropy;
pub use log::Log;
pub use memory::MemoryStore;
pub use phone::Phone;
pub use pool::{BusyQueue, InlinePool};
pub use u2f_token::{U2fAuthenticationDraft, U2fRegistrationDraft, U2fToken};
