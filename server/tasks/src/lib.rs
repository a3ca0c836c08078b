//! The background tasks of a serving process. This crate decides when they run, and the features what they do.
//!
//! May use the stores, and the services of `postern-admin`, `postern-backup` and the crates below them.
//!
//! It has no tests of its own. Those in `server/tests` run it as part of the server.

pub mod audit;
pub mod clock;
mod poller;
mod tasks;
pub mod upkeep;

pub use poller::Poller;
pub use tasks::Tasks;
