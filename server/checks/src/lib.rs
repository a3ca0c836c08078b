//! Runs the monitored [checks](postern_admin::checks). The [`Checker`] gathers the facts, and the other modules judge
//! them.
//!
//! May use the adapters in `server/`, and the services of `postern-admin`, `postern-backup` and the crates below them.
//!
//! Tests are beside the code, and in `server/tests/integration/cli/doctor.rs`.

pub mod applications;
pub mod backups;
pub mod certificate;
mod checker;
mod data;
pub mod directory;
mod passkeys;

pub use checker::{Checker, Serving, Sources, failure};
