//! Detects a *rollback*: Redis has lost commits that it had confirmed, in a failover or by starting from older files.
//!
//! Redis itself cannot reveal this, because its replication ID and offset do not survive a restart from the append-only
//! file. Postern therefore counts the commits to identity data in Redis. Each process keeps a [`Bookmark`], the highest
//! count that it has seen, both in Redis and in its own memory. If the copy in Redis is lower than the copy in memory,
//! commits were lost. The rollback is then recorded in Redis, where every process sees it until an operator clears it.
//!
//! Redis and each process also keep the latest *access change*, a commit to a record that decides who gets in. If that
//! commit is among the lost ones, revoked access would work again, so the portal closes.

use std::fmt;
use std::sync::OnceLock;

use fred::interfaces::HashesInterface as _;
use fred::prelude::Value;
use parking_lot::{Mutex, RwLock};
use postern_core::model::Timestamp;
use postern_core::port::{Commit, Durability, Key, Operation, Revision};

use super::client::Client;
use super::codec::arg;
use super::connections::Pool;
use super::errors::to_store_error;
use super::primaries::Ack;
use super::{RedisStore, scripts};
use crate::error::Result;

/// The number of bookmark fields in Redis. Each process picks one at random, so fields are reused and never need to be
/// removed. Two processes that pick the same field may miss a rollback, but never report a false one.
const BOOKMARKS: u64 = 4_096;

/// A point in the history of the store.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Position {
    /// The number of commits.
    pub count: u64,
    /// The number and the revision of the latest access change. The random revision tells it apart from a commit that
    /// got the same number after a rollback.
    pub access: Option<(u64, u64)>,
}

impl Position {
    /// Reads the fields `count` and `last-access` of `scripts/counter.lua`.
    pub fn parse(count: u64, access: Option<&str>) -> Self {
        let parts = access.and_then(|access| access.split_once(':'));
        Self { count, access: parts.and_then(|(number, revision)| number.parse().ok().zip(revision.parse().ok())) }
    }
}

/// The last commit that this process has seen. Its number is kept both in memory and in Redis, and a lower number in
/// Redis shows that commits were lost.
///
/// Each process needs its own copy in Redis, because the shared commit count can hide a loss. If Redis loses five
/// commits while this process is disconnected, and other processes then make five more, the count looks unchanged.
#[derive(Debug)]
pub(super) struct Bookmark {
    /// The field that holds this bookmark in the commit counter's hash.
    field: u64,
    confirmed: Mutex<Position>,
    decides_access: OnceLock<fn(&Key) -> bool>,
    verdict: RwLock<Verdict>,
}

/// The result of the latest check for a rollback.
#[derive(Debug, Default)]
struct Verdict {
    /// The connections that the check has used. Newer connections may lead to a Redis with older data.
    pool: Option<Pool>,
    has_lost_access_change: bool,
}

impl Bookmark {
    pub fn new(random: u64) -> Self {
        let field = random % BOOKMARKS;
        Self { field, confirmed: Mutex::default(), decides_access: OnceLock::new(), verdict: RwLock::default() }
    }

    /// Returns the arguments for `scripts/counter.lua`.
    pub fn args(&self) -> Vec<Value> {
        let Position { count, access } = *self.confirmed.lock();
        let (number, revision) = access.unwrap_or_default();
        vec![arg(self.field), arg(count), arg(format!("{number}:{revision}"))]
    }

    /// Returns [`args`](Self::args), followed by the revision if `commit` is an access change.
    pub fn commit_args(&self, commit: &Commit, revision: Revision) -> Vec<Value> {
        let mut args = self.args();
        args.push(if self.is_access_change(commit) { arg(revision.0) } else { arg("") });
        args
    }

    /// Returns whether `commit` increments the commit counter.
    pub fn counts(&self, commit: &Commit) -> bool {
        changes(commit, Key::is_identity_data) || self.is_access_change(commit)
    }

    pub fn is_access_change(&self, commit: &Commit) -> bool {
        let decides_access = self.decides_access.get().copied().unwrap_or(Key::is_identity_data);
        commit.durability == Durability::Immediate && changes(commit, decides_access)
    }

    /// Returns whether [confirming](Self::confirm) `position` would raise the bookmark.
    pub fn is_behind(&self, position: Position) -> bool {
        let confirmed = self.confirmed.lock();
        confirmed.count < position.count || confirmed.access < position.access
    }

    /// Raises the bookmark in memory to `position`. Call this only once the copy in Redis has reached that position and
    /// is stored safely.
    pub fn confirm(&self, position: Position) {
        let mut confirmed = self.confirmed.lock();
        confirmed.count = confirmed.count.max(position.count);
        confirmed.access = confirmed.access.max(position.access);
    }

    /// [Confirms](Self::confirm) a commit of this process. `number` is 0 if the commit had a conflict.
    pub fn confirm_commit(&self, commit: &Commit, number: u64, revision: Revision) {
        let access = (number > 0 && self.is_access_change(commit)).then_some((number, revision.0));
        self.confirm(Position { count: number, access });
    }

    /// Notes the reply of a script that has checked for a rollback through `pool`, and returns that rollback.
    pub fn judge(&self, pool: Option<Pool>, rolled_back_at: Option<i64>, access_lost: Option<u8>) -> Option<Rollback> {
        let has_lost_access_change = access_lost.is_some();
        *self.verdict.write() = Verdict { pool, has_lost_access_change };
        rolled_back_at.map(|secs| Rollback { detected_at: Timestamp::from_secs(secs), has_lost_access_change })
    }
}

fn changes(commit: &Commit, is_relevant: fn(&Key) -> bool) -> bool {
    commit.records.iter().any(|change| !matches!(change.operation, Operation::Check) && is_relevant(&change.key))
}

/// A loss of confirmed commits. Its `Display` text tells the operator what to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rollback {
    /// When it was noticed, by the clock of Redis.
    pub detected_at: Timestamp,
    /// Whether a change to an account, a credential or an application is known to be among the lost commits.
    pub has_lost_access_change: bool,
}

impl fmt::Display for Rollback {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Redis went back to older data at {}", self.detected_at)?;
        f.write_str(if self.has_lost_access_change {
            ", and lost changes to accounts, credentials or applications. The portal admits nobody, because revoked \
             access would work again. To get the changes back, restore the file that `postern doctor` names, if there \
             is one. To continue without them, revoke that access again with commands, and then run \
             `postern accept-loss`"
        } else {
            ", and lost writes such as audit events; find the cause in its log, and then run `postern accept-loss`"
        })
    }
}

impl RedisStore {
    /// Tells the store which records decide who gets in. Until then, all identity data does. Only the first call has an
    /// effect.
    pub(crate) fn set_access_records(&self, decides_access: fn(&Key) -> bool) {
        self.bookmark.decides_access.get_or_init(|| decides_access);
    }

    /// Returns the latest rollback that any process has noticed, unless an operator has dealt with it.
    ///
    /// # Errors
    ///
    /// Fails if Redis is unavailable.
    pub async fn rollback(&self) -> Result<Option<Rollback>> {
        let pool = self.primaries.router.data_pool();
        let keys = vec![self.names.commit_counter()];
        let (rolled_back_at, access_lost) = self.primaries.run(&scripts::ROLLBACK, keys, self.bookmark.args()).await?;
        Ok(self.bookmark.judge(pool, rolled_back_at, access_lost))
    }

    /// Returns whether Redis has lost an access change, or may have. This asks Redis only after a reconnection, and
    /// otherwise relies on the last poll.
    pub(crate) async fn may_have_lost_access_change(&self) -> bool {
        let pool = self.primaries.router.data_pool();
        {
            let verdict = self.bookmark.verdict.read();
            if pool.is_none_or(|pool| verdict.pool.as_ref().is_some_and(|checked| checked.is_same_as(&pool))) {
                return verdict.has_lost_access_change;
            }
        }
        // An error counts as a loss, because a Redis that refuses to record the rollback still answers reads.
        Box::pin(self.rollback()).await.map_or(true, |found| found.is_some_and(|found| found.has_lost_access_change))
    }

    /// Records the loss of an access change, for a rollback that no process has seen happen. This closes the portal.
    pub async fn record_lost_access_change(&self, now: Timestamp) -> Result<()> {
        let counter = &self.names.commit_counter();
        let fields = [("rolled-back-at", arg(now.unix_secs())), ("access-lost", arg(1))];
        let fields = &fields;
        let set = |client: Client| async move { client.hset(counter, fields.to_vec()).await };
        self.primaries.send(counter, Ack::Primary, set).await.map_err(to_store_error)
    }

    /// Clears the recorded rollback, so that it is no longer reported, and the portal opens again.
    pub async fn forget_rollback(&self) -> Result<()> {
        let counter = &self.names.commit_counter();
        let delete = |client: Client| async move { client.hdel(counter, vec!["rolled-back-at", "access-lost"]).await };
        self.primaries.send(counter, Ack::Primary, delete).await.map_err(to_store_error)
    }
}
