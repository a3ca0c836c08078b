//! Scans of the whole store, and which of their values belong in a backup.

use std::time::Duration;

use async_trait::async_trait;
use serde::{Deserialize, Serialize};

use super::commit::LoadedRecord;
use super::error::Result;
use super::key::Key;
use crate::model::{TimeBounds, Timestamp};
use crate::rules::throttle::ThrottleState;

/// Values that expire within this time are not part of a backup: sessions, codes, ceremonies, quorums.
const MIN_BACKUP_TTL: Duration = Duration::from_hours(24);

/// Returns whether the value at `key`, which has this expiry, lives long enough to be included in backups.
///
/// After a jump of the clock, some short-lived values expire near the old time and others near the new time, so the
/// expiry is compared with both.
pub fn is_long_lived(key: &Key, expires_at: Option<Timestamp>, time: impl Into<TimeBounds>) -> bool {
    let TimeBounds { earliest, latest, .. } = time.into();
    !key.is_unbacked()
        && expires_at.is_none_or(|at| at > earliest + MIN_BACKUP_TTL && at.abs_diff(latest) > MIN_BACKUP_TTL)
}

/// Selects which values a scan returns.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Scope {
    /// The records with this name, in every slot. A name that ends in `/` stands for all names that begin with it.
    Named(String),
    /// Everything except rate limit windows and queued jobs.
    Everything,
    /// Like `Everything`, but each long-lived record is returned as it was at the scan's [position](Scan::position). A
    /// log may still be returned in a later state.
    Snapshot,
}

impl Scope {
    /// Returns whether the scope includes the record at `key`.
    pub fn includes(&self, key: &Key) -> bool {
        match self {
            Self::Named(name) if name.ends_with('/') => key.name().starts_with(name),
            Self::Named(name) => key.name() == name,
            Self::Everything | Self::Snapshot => true,
        }
    }
}

/// A key-value pair that can be imported into another store.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StoredValue {
    /// The store key.
    pub key: Key,
    /// The value.
    pub content: Content,
}

impl StoredValue {
    /// Returns whether a backup contains the value.
    pub fn is_long_lived(&self, time: impl Into<TimeBounds>) -> bool {
        match &self.content {
            Content::Record(_, expires_at) | Content::Log(_, expires_at) => is_long_lived(&self.key, *expires_at, time),
            Content::Attempts(_, expires_at) => is_long_lived(&self.key, Some(*expires_at), time),
            Content::Sum(_) => true,
        }
    }
}

/// The kinds of value that a scan returns.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Content {
    /// A record, and when it expires.
    Record(LoadedRecord, Option<Timestamp>),
    /// A count of attempts, and when it expires.
    Attempts(ThrottleState, Timestamp),
    /// The entries of a log, newest first, and when it expires.
    Log(#[serde(with = "byte_strings")] Vec<Vec<u8>>, Option<Timestamp>),
    /// A counter maintained by [`Store::tally`](super::Store::tally).
    Sum(u64),
}

/// Serialises a list of byte strings, as `serde_bytes` does for a single one. Without this, each byte would be encoded
/// as a number.
mod byte_strings {
    use serde::{Deserialize as _, Deserializer, Serializer};
    use serde_bytes::{ByteBuf, Bytes};

    pub fn serialize<S: Serializer>(list: &[Vec<u8>], serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(list.iter().map(|bytes| Bytes::new(bytes)))
    }

    pub fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<Vec<u8>>, D::Error> {
        Ok(Vec::deserialize(deserializer)?.into_iter().map(ByteBuf::into_vec).collect())
    }
}

/// A scan in progress. A value that exists during the whole scan is returned exactly once; one that is written or
/// deleted meanwhile may be missing. The embedded store returns what it contained when the scan began.
#[async_trait]
pub trait Scan: Send {
    /// Returns the next batch, which may be empty, or `None` when the scan is complete.
    async fn next(&mut self) -> Result<Option<Vec<StoredValue>>>;

    /// Returns the number of the last long-lived change before the scan began, or `None` if the store has not numbered
    /// any.
    fn position(&self) -> Option<u64> {
        None
    }

    /// Returns the keys of the records that were skipped so far, because the store could not decode them.
    fn damaged_keys(&self) -> Vec<Key> {
        Vec::new()
    }

    /// Gives up the scan's consistent snapshot, so that the rest of the scan can see newer changes. Call this before
    /// rewriting much of the store during a scan. A snapshot keeps the old version of everything that is overwritten,
    /// which would make the store's file grow.
    fn release_snapshot(&mut self) {}
}
