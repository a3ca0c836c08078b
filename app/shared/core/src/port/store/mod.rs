//! The store port: a database of byte strings under keys. Each method is atomic.
//!
//! Expiry is checked against the `now` that is passed in. If the database has its own time to live, that is only
//! garbage collection, and may remove only records that have already expired by `now`. `postern_testing::store_suite`
//! checks every implementation against this description.
//!
//! After a jump of the clock, `now` differs from the [settled time](Store::settled_time) for a while. Logs, jobs and
//! attempt counts are then kept until they have expired by both times.
//!
//! A *record* is bytes under a [`Key`], with a [`Revision`] and an optional expiry.
//!
//! Besides records there are four kinds of value: attempt counts ([`Store::attempt`]), rate limit windows
//! ([`Store::count`]), sums ([`Store::tally`]) and logs ([`Store::append`]). These are stored separately from records,
//! so they never collide with a record that has the same key.
//!
//! Records with an [ordered key](Key::ordered) can also be read in the order of their positions, with [`Store::range`].

mod checkpoint;
mod class;
mod commit;
mod counter;
mod durability;
mod error;
mod job;
mod key;
mod scan;

use std::collections::BTreeSet;

use async_trait::async_trait;

use super::reservation::Reservation;
use crate::model::{TimeBounds, Timestamp};
use crate::rules::settling::SettledTime;
use crate::rules::throttle::{Attempt, Policy, ThrottleState};

pub use checkpoint::{Cause, Checkpoint, MAX_CHECKPOINTS, checkpoints_key};
pub use class::{Class, Classifier, LastCommits};
pub use commit::{
    Commit, Expect, LoadedRecord, LogEntry, MAX_COMMIT_SIZE, Operation, RecordChange, Revision, Write, WriteOutcome,
};
pub use counter::{Count, Quota, Tally, Window};
pub use durability::Durability;
pub use error::{Result, StoreError};
pub use job::{JOBS_PER_PAGE, JobId, Lane, LeasedJob, MAX_POSTPONEMENT, NewJob};
pub use key::Key;
pub use key::{IndexRange, Order, PORTAL_SLOT};
pub use scan::{Content, Scan, Scope, StoredValue, is_long_lived};

/// The database. Unless it is [deferred](Durability::Deferred), a write returns once it is
/// as durable as the store is configured to make it.
///
/// # Errors
///
/// Every method fails if the store is unavailable or a value that it needs is corrupt.
#[async_trait]
pub trait Store: Send + Sync + 'static {
    /// Returns the [settled time](crate::rules::settling). The code that opens the store must keep it up to date.
    fn settled_time(&self) -> &SettledTime;

    /// Returns the earliest and the latest that the true time can be, given that the clock shows `now`.
    fn time_bounds(&self, now: Timestamp) -> TimeBounds {
        self.settled_time().bounds(now)
    }

    /// Returns the record, or `None` if it does not exist or has expired.
    async fn load(&self, key: &Key, now: Timestamp) -> Result<Option<LoadedRecord>>;

    /// Loads the records at `keys`, in order.
    async fn load_each(&self, keys: &[Key], now: Timestamp) -> Result<Vec<Option<LoadedRecord>>>;

    /// Returns the live records of a page of an ordered index, with their positions. A page is shorter than its limit
    /// only at the end of the index. The cost does not depend on the size of the index.
    async fn range(&self, range: &IndexRange, now: Timestamp) -> Result<Vec<(String, LoadedRecord)>>;

    /// Returns the page that `range` describes, together with all following pages of the index.
    async fn range_all(&self, mut range: IndexRange, now: Timestamp) -> Result<Vec<(String, LoadedRecord)>> {
        let mut records = Vec::new();
        loop {
            let page = self.range(&range, now).await?;
            range.after = page.last().filter(|_| page.len() == range.limit).map(|(position, _)| position.clone());
            records.extend(page);
            if range.after.is_none() {
                return Ok(records);
            }
        }
    }

    /// Applies all of a commit if its conditions hold, and otherwise nothing. Also fails, without a change, if the commit
    /// is [invalid](Commit::validate). A commit that only deletes records succeeds even if Redis is full.
    async fn commit(&self, commit: Commit, now: Timestamp) -> Result<WriteOutcome>;

    /// Reserves records of identity data. Until the reservation ends, any other commit that would conditionally change
    /// one of them has to wait. Only one reservation exists at a time, and every caller gets its turn eventually.
    ///
    /// A reservation only decides the order of commits, whose conditions are still checked. It is therefore safe for a
    /// store to end a reservation whose holder has stalled.
    async fn reserve(&self, keys: Vec<Key>) -> Result<Reservation>;

    /// Commits a single record.
    async fn write(&self, write: Write, now: Timestamp) -> Result<WriteOutcome> {
        self.commit(write.into(), now).await
    }

    /// Creates or replaces a record, without a condition. `expires_at` is `None` for never.
    async fn put(&self, key: Key, value: Vec<u8>, expires_at: Option<Timestamp>, now: Timestamp) -> Result<()> {
        self.write(Write::new(key, Expect::Anything, value, expires_at), now).await.map(WriteOutcome::ignore_conflict)
    }

    /// Deletes the record if it exists, has not expired and meets the condition. Otherwise the result is a conflict, so
    /// if several callers try at once, exactly one succeeds.
    async fn delete(&self, key: &Key, expect: Expect, now: Timestamp) -> Result<WriteOutcome<()>>;

    /// Deletes a record, without a condition. Returns whether there was one.
    async fn remove(&self, key: &Key, now: Timestamp) -> Result<bool> {
        Ok(self.delete(key, Expect::Anything, now).await?.is_done())
    }

    /// Returns and deletes a record in one step, so that at most one caller gets it. Does not write if there is no
    /// record.
    async fn take(&self, key: &Key, now: Timestamp) -> Result<Option<Vec<u8>>>;

    /// Atomically applies [`Policy::attempt`] and, if the attempt is allowed, loads `record`.
    async fn attempt(
        &self,
        count: &Key,
        policy: &Policy,
        record: &Key,
        now: Timestamp,
    ) -> Result<(Attempt, Option<LoadedRecord>)>;

    /// Refunds an attempt that was counted but never verified; see [`ThrottleState::refund`].
    async fn refund_attempt(&self, count: &Key, attempt: u32, now: Timestamp) -> Result<()>;

    /// Reads an attempt counter. Returns [`ThrottleState::NONE`] if it does not exist.
    async fn throttle_state(&self, count: &Key, now: Timestamp) -> Result<ThrottleState>;

    /// Resets an attempt counter.
    async fn reset_attempts(&self, count: &Key) -> Result<()>;

    /// Updates a counter and returns its new value, or `None` if it would exceed its limit; see [`Tally::apply`].
    async fn tally(&self, tally: &Tally) -> Result<Option<u64>>;

    /// Counts an event against a sliding-window rate limit; see [`Window::count`].
    async fn count(&self, key: &Key, window: &Window, now: Timestamp) -> Result<Count>;

    /// Returns when the rate limit next allows an event, or `None` if it does now. Read-only.
    async fn full_until(&self, key: &Key, window: &Window, now: Timestamp) -> Result<Option<Timestamp>>;

    /// Appends an entry to a log and drops the oldest beyond its capacity.
    async fn append(&self, entry: LogEntry, now: Timestamp) -> Result<()>;

    /// Replaces all entries of a log with `after`, provided that the log still equals `before`. Otherwise the result is
    /// a conflict. Both lists are newest first, and `after` must not be longer than `before`. The log keeps its expiry.
    async fn replace_entries(&self, log: &Key, before: &[Vec<u8>], after: &[Vec<u8>]) -> Result<WriteOutcome<()>>;

    /// Returns the newest entries of a log, newest first, at most `limit`.
    async fn recent(&self, log: &Key, limit: usize, now: Timestamp) -> Result<Vec<Vec<u8>>> {
        Ok(self.recent_each(std::slice::from_ref(log), limit, now).await?.pop().unwrap_or_default())
    }

    /// Returns the newest entries of each log, newest first, at most `limit` of each.
    async fn recent_each(&self, logs: &[Key], limit: usize, now: Timestamp) -> Result<Vec<Vec<Vec<u8>>>>;

    /// Adds a job to the queue.
    async fn enqueue(&self, job: NewJob, now: Timestamp) -> Result<()>;

    /// Leases the most overdue job in `lane` until `until`, or returns `None` if no job is due. Jobs delayed beyond
    /// `MAX_POSTPONEMENT` count as due. Expired jobs are dropped.
    async fn lease(&self, lane: Lane, until: Timestamp, now: Timestamp) -> Result<Option<LeasedJob>>;

    /// Removes a job, whether it was completed or given up. Does nothing if the job does not exist.
    async fn finish(&self, job: JobId) -> Result<()>;

    /// Sets when a job is due, which extends or ends the lease of a leased job. Does nothing if the job does not exist.
    async fn postpone(&self, job: JobId, due: Timestamp) -> Result<()>;

    /// Returns the jobs of a lane in the order in which they are due, without leasing them. Pages count from 0, and may
    /// have expired jobs or none. Returns `None` after the last page. Nobody may change the queue meanwhile.
    async fn jobs(&self, lane: Lane, page: usize) -> Result<Option<Vec<(JobId, NewJob)>>>;

    /// Returns the number of the last commit, and of the last one of each class.
    async fn last_commits(&self) -> Result<LastCommits>;

    /// Starts an unordered scan of the unexpired values in `scope`.
    async fn scan(&self, scope: Scope, now: Timestamp) -> Result<Box<dyn Scan>>;

    /// Unconditionally writes values exported from another store. Log entries are appended.
    async fn import(&self, values: Vec<StoredValue>, now: Timestamp) -> Result<()>;

    /// Returns the slots that have a live record of this name, sorted.
    async fn slots(&self, name: &str, now: Timestamp) -> Result<Vec<String>> {
        let mut scan = self.scan(Scope::Named(name.to_owned()), now).await?;
        let mut slots = BTreeSet::new();
        while let Some(values) = scan.next().await? {
            slots.extend(values.into_iter().map(|value| value.key.slot().to_owned()));
        }
        Ok(slots.into_iter().collect())
    }

    /// Returns whether the store is empty, ignoring rate limit windows, jobs and the records in `except`.
    async fn is_empty_except(&self, except: &[Key], now: Timestamp) -> Result<bool> {
        let mut scan = self.scan(Scope::Everything, now).await?;
        while let Some(values) = scan.next().await? {
            let is_known =
                |value: &StoredValue| matches!(value.content, Content::Record(..)) && except.contains(&value.key);
            if !values.iter().all(is_known) {
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// Returns how many bytes the store can spare for the audit log, including those that the log already takes. Returns
    /// 0 if the store has no known capacity.
    async fn room_for_audit_log(&self) -> Result<u64> {
        Ok(0)
    }

    /// Checks that the store can serve requests. The error gives the reason without naming a host.
    async fn ping(&self) -> Result<()>;
}
