//! Outgoing email: the queue, digests and rate limits.

mod limits;
mod queue;

pub use queue::EmailQueue;
