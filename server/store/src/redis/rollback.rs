//! Detects that Redis has lost confirmed commits, in a failover or by starting from older files.
//!
//! Redis cannot tell: its replication ID and offset do not survive a restart from the append-only file. So it counts the
//! commits to identity data, and each process keeps a [`Bookmark`] of that count, both in Redis and in memory. If the one
//! in Redis is behind, that is recorded there, where every process sees it until an operator removes it.

use std::fmt;
use std::sync::atomic::{AtomicU64, Ordering};

use fred::interfaces::HashesInterface as _;
use fred::prelude::Value;
use postern_core::model::Timestamp;
use postern_core::port::{Commit, Operation};

use super::client::Client;
use super::codec::arg;
use super::errors::to_store_error;
use super::primaries::Ack;
use super::{RedisStore, scripts};
use crate::error::Result;

/// The number of bookmarks, which are reused instead of removed. Processes that share one may miss a rollback, but never
/// report a false one.
const BOOKMARKS: u64 = 4_096;

/// The last commit that this process has seen. The count alone would not do: while this process is cut off, the commits
/// of others make up for the lost ones.
#[derive(Debug)]
pub(super) struct Bookmark {
    /// Its field in the commit counter.
    field: u64,
    confirmed: AtomicU64,
}

impl Bookmark {
    pub const fn new(random: u64) -> Self {
        Self { field: random % BOOKMARKS, confirmed: AtomicU64::new(0) }
    }

    /// Returns the arguments for `scripts/counter.lua`.
    pub fn args(&self) -> Vec<Value> {
        vec![arg(self.field), arg(self.confirmed())]
    }

    /// Notes that the bookmark in Redis has reached `count`, and is stored safely.
    pub fn confirm(&self, count: u64) {
        self.confirmed.fetch_max(count, Ordering::SeqCst);
    }

    pub fn confirmed(&self) -> u64 {
        self.confirmed.load(Ordering::SeqCst)
    }
}

/// A loss of confirmed commits. It is displayed with what the operator must do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rollback {
    /// When it was noticed, by the clock of Redis.
    pub detected_at: Timestamp,
}

impl Rollback {
    pub(super) const fn from_secs(secs: i64) -> Self {
        Self { detected_at: Timestamp::from_secs(secs) }
    }
}

impl fmt::Display for Rollback {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { detected_at } = self;
        write!(
            f,
            "Redis went back to older data at {detected_at}, so revoked access may work again; repeat the lost \
             changes, and then run `postern accept-loss`"
        )
    }
}

/// Returns whether a commit changes identity data.
pub(super) fn is_counted(commit: &Commit) -> bool {
    let mut records = commit.records.iter();
    records.any(|change| change.key.is_identity_data() && !matches!(change.operation, Operation::Check))
}

impl RedisStore {
    /// Returns the latest rollback that any process has noticed, unless an operator has dealt with it.
    ///
    /// # Errors
    ///
    /// Fails if Redis is unavailable.
    pub async fn rollback(&self) -> Result<Option<Rollback>> {
        let keys = vec![self.names.commit_counter()];
        let secs: Option<i64> = self.primaries.run(&scripts::ROLLBACK, keys, self.bookmark.args()).await?;
        Ok(secs.map(Rollback::from_secs))
    }

    /// Ends the report of a rollback.
    pub async fn forget_rollback(&self) -> Result<()> {
        let counter = &self.names.commit_counter();
        let delete = |client: Client| async move { client.hdel(counter, "rolled-back-at").await };
        self.primaries.send(counter, Ack::Primary, delete).await.map_err(to_store_error)
    }
}
