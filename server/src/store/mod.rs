//! The stores: the embedded one in a file, or Redis. The configuration chooses one at start.

mod changes;
mod damage;
mod fail_over;
mod instances;
mod marker;
mod open_store;
mod redb;
mod redis;
pub mod sessions;
mod timed;

pub use self::changes::{Change, ChangeLog};
pub use self::fail_over::FailOverStore;
pub use self::instances::{InstanceLease, check_no_instances};
pub use self::marker::{keep_marker, marker_path, read_marker};
pub use self::open_store::{About, OpenStore, await_open, hand_over, is_shared, is_there, open};
pub use self::redb::EmbeddedStore;
pub use self::redis::RedisStore;
pub use self::timed::TimedStore;

/// Error returned when a store cannot be opened. Never contains a password.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub struct OpenError(pub String);
