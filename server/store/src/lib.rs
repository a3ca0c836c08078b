//! The two storage backends: the embedded store (redb) and Redis. [`StoreConfig`] opens the backend that the
//! configuration selects.
//!
//! Of Postern's crates, this one may depend only on `postern-core` and `postern-platform`. A store holds opaque bytes,
//! and knows nothing about the features that use it.
//!
//! Tests are beside the code, and in `server/store/tests`, `server/tests/integration/store` and `server/tests/system`.

mod config;
mod embedded;
mod error;
mod garbage;
mod instances;
mod marker;
mod open_store;
mod redis;
mod reservations;
mod timed;

pub use self::config::StoreConfig;
pub use self::embedded::{Change, ChangeLog, EmbeddedStore, JoinOnDrop, install_panic_hook};
pub use self::error::OpenError;
pub use self::instances::{InstanceLease, check_no_instances, has_instances, has_judging_instance};
pub use self::marker::{marker_path, read_marker, write_marker};
pub use self::open_store::OpenStore;
pub use self::redis::{
    JournalFeed, JournalPage, JournaledCommit, Poll, RawRedis, RawScan, Reads, RedisSessionRecords, RedisSettings,
    RedisStore, without_tls,
};
