//! The background tasks of a running server. This crate decides when each task runs, while the feature crates implement
//! what it does.
//!
//! It may depend on the stores, and on the services of `postern-admin`, `postern-maintenance` and what those use.
//!
//! It has no tests of its own. The tests in `server/tests` run it as part of the server.

pub mod audit;
pub mod clock;
mod poller;
mod tasks;
pub mod upkeep;

pub use poller::Poller;
pub use tasks::Tasks;
