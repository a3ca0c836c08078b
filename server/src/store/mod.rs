//! Storage backends: embedded (redb) and Redis. `open_store` selects one at startup and adds the decorators.

mod embedded;
mod error;
mod instances;
mod marker;
mod open_store;
mod redis;
mod timed;

pub use self::embedded::{Change, ChangeLog, EmbeddedStore};
pub(crate) use self::embedded::{JoinOnDrop, install_panic_hook};
pub use self::error::OpenError;
pub(crate) use self::instances::{InstanceLease, check_no_instances};
pub(crate) use self::marker::{marker_path, read_marker, write_marker};
pub use self::open_store::{OpenStore, StoreConfig};
pub use self::redis::{RedisSessions, RedisSettings, RedisStore, without_tls};
