//! Runs the monitored [checks](postern_admin::checks). The [`Checker`] gathers the facts, and the other modules judge
//! them.
//!
//! May use the adapters in `server/`, and the services of `postern-admin`, `postern-backup` and the crates below them.
//!
//! Tests are beside the code, and in `server/tests/integration/cli/doctor.rs`.

pub mod backups;
pub mod certificate;
mod checker;
mod data;
mod held_emails;
mod passkeys;

pub use checker::{Checker, FurtherCheck, Serving, Sources, failure};
