//! The stores: the embedded one in a file, or Redis. The configuration chooses one at start.

mod embedded;
mod error;
mod fail_over;
mod instances;
mod marker;
mod open_store;
mod redis;
pub mod sessions;
mod timed;

pub(crate) use self::embedded::JoinOnDrop;
pub use self::embedded::{Change, ChangeLog, EmbeddedStore};
pub use self::error::OpenError;
pub use self::fail_over::FailOverStore;
pub use self::instances::{InstanceLease, check_no_instances};
pub use self::marker::{keep_marker, marker_path, read_marker};
pub use self::open_store::{About, OpenStore, await_open, hand_over, is_shared, is_there, open};
pub use self::redis::RedisStore;
pub use self::timed::TimedStore;
