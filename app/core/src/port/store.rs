//! The store port: a database of byte strings under keys. Each method is atomic.
//!
//! Expiry is checked against the `now` that is passed in. A time to live in the database itself is garbage collection:
//! it may remove only records that have already expired by `now`. `testing::store_suite` checks every implementation
//! against this description.
//!
//! Besides records there are four kinds of value: attempt counts ([`Store::attempt`]), windows ([`Store::count`]), sums
//! ([`Store::tally`]) and logs ([`Store::append`]). They never share a key with a record, even under the same name.

use std::collections::BTreeSet;
use std::fmt;
use std::time::Duration;

use async_trait::async_trait;
use serde::{Deserialize, Serialize};

use crate::model::Timestamp;
use crate::rules::throttle::{Attempt, Policy, ThrottleState};

/// The key of a value. All keys with the same `slot` are stored together, so that one write can change several of them;
/// on Redis Cluster the slot is the hash tag. `name` identifies the value within the slot.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Key {
    slot: String,
    name: String,
}

impl Key {
    /// Builds a key from its two parts.
    pub fn new(slot: impl fmt::Display, name: impl fmt::Display) -> Self {
        Self { slot: slot.to_string(), name: name.to_string() }
    }

    /// Returns the part that determines what is stored together.
    pub fn slot(&self) -> &str {
        &self.slot
    }

    /// Returns the part that identifies the value within its slot.
    pub fn name(&self) -> &str {
        &self.name
    }
}

/// Formats the key as `{slot}:name`, the notation of Redis Cluster's hash tags.
impl fmt::Display for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{{{}}}:{}", self.slot, self.name)
    }
}

/// Identifies one version of a record. A revision is never reused for a key, not even after a delete, so that a slow
/// writer cannot mistake a later record for the one that it read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Revision(pub u64);

/// A record as it was read.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LoadedRecord {
    /// The record's bytes.
    #[serde(with = "serde_bytes")]
    pub value: Vec<u8>,
    /// The version that was read, for a conditional write.
    pub revision: Revision,
}

/// The condition of a write or a delete.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Expect {
    /// There is no record, or it has expired.
    Absent,
    /// The record has this revision.
    Revision(Revision),
    /// No condition.
    Anything,
}

impl Expect {
    /// Returns whether the condition holds. `current` is the revision of the live record, if there is one. All stores
    /// use this function.
    pub fn is_met_by(self, current: Option<Revision>) -> bool {
        match self {
            Self::Absent => current.is_none(),
            Self::Revision(expected) => current == Some(expected),
            Self::Anything => true,
        }
    }
}

/// A write of one record, with side effects that happen in the same atomic step.
#[derive(Clone, Debug)]
pub struct Write {
    /// The record to write.
    pub key: Key,
    /// The condition.
    pub expect: Expect,
    /// The new bytes.
    pub value: Vec<u8>,
    /// When the record expires. `None`: never.
    pub expires_at: Option<Timestamp>,
    /// Other changes in the same step.
    pub effects: SideEffects,
    /// The revision to store, for repeating a write that was lost in a fail-over. `None`: the store assigns a new one.
    pub revision: Option<Revision>,
}

impl Write {
    /// Returns a write without side effects.
    pub fn new(key: Key, expect: Expect, value: Vec<u8>, expires_at: Option<Timestamp>) -> Self {
        Self { key, expect, value, expires_at, effects: SideEffects::default(), revision: None }
    }

    /// Adds side effects.
    #[must_use]
    pub fn effects(mut self, effects: SideEffects) -> Self {
        self.effects = effects;
        self
    }
}

/// Changes that a write makes in the same atomic step. All their keys are in the same slot as the record.
#[derive(Clone, Debug, Default)]
pub struct SideEffects {
    /// An attempt count to reset.
    pub reset: Option<Key>,
    /// An entry to append to a log.
    pub event: Option<LogEntry>,
    /// Other records, each listed once. With a value the record is overwritten, without expiry; with `None` it is
    /// deleted.
    pub records: Vec<(Key, Option<Vec<u8>>)>,
}

impl SideEffects {
    /// Returns side effects that only append an entry to a log, if there is one.
    pub fn event(event: Option<LogEntry>) -> Self {
        Self { event, ..Self::default() }
    }
}

/// A change of a sum.
#[derive(Clone, Debug)]
pub struct Tally {
    /// The key of the sum.
    pub key: Key,
    /// The amount to add, which can be negative. 0 reads the sum.
    pub delta: i64,
    /// The maximum. A change that lowers the sum is allowed even above it.
    pub limit: u64,
}

impl Tally {
    /// Returns the new sum, or `None` if it would exceed the maximum. A sum that does not exist is 0, and a sum never
    /// falls below 0. All stores use this function.
    pub fn apply(&self, sum: u64) -> Option<u64> {
        let after = sum.saturating_add_signed(self.delta);
        (self.delta <= 0 || after <= self.limit).then_some(after)
    }
}

/// An entry for a log, which keeps only its newest entries.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct LogEntry {
    /// The log.
    pub log: Key,
    /// The entry's bytes.
    #[serde(with = "serde_bytes")]
    pub value: Vec<u8>,
    /// How many entries the log keeps, including this one.
    pub capacity: usize,
    /// When the whole log expires, as set by the newest entry. `None`: never.
    pub expires_at: Option<Timestamp>,
}

/// The result of a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WriteOutcome {
    /// Written, under this revision.
    Done(Revision),
    /// The condition does not hold; nothing changed.
    Conflict,
}

/// The slot of records that belong to the portal as a whole: its identity, and the record that health checks write.
pub const PORTAL_SLOT: &str = "postern";

/// A sliding window: at most `limit` events within any `span`. A key must always be used with the same window.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Window {
    /// Events allowed within the span.
    pub limit: u32,
    /// The length of the window.
    pub span: Duration,
}

impl Window {
    /// Counts an event at `now` if the window has room. All stores use this function.
    ///
    /// `times` are the times of earlier events, oldest first; those that have left the window are removed. An event at
    /// `t` counts until just before `t + span`. A time in the future was written by a clock that was ahead, and is
    /// replaced by `now` even if the window is full.
    pub fn count(&self, times: &mut Vec<Timestamp>, now: Timestamp) -> Count {
        for time in times.iter_mut() {
            *time = (*time).min(now);
        }
        times.retain(|time| *time + self.span > now);
        let limit = usize::try_from(self.limit).unwrap_or(usize::MAX);
        let Some(surplus) = times.len().checked_sub(limit) else {
            times.insert(times.partition_point(|time| *time <= now), now);
            return Count::Within(u32::try_from(times.len()).unwrap_or(u32::MAX));
        };
        // There is room again when the surplus events and one more have left. A limit of 0 never has room.
        Count::Over(times.get(surplus).copied().unwrap_or(now) + self.span)
    }

    /// Returns when a full window has room again, or `None` if it has room now. `oldest_counted` is the result of
    /// [`oldest_counted`](Self::oldest_counted).
    pub fn full_until(&self, oldest_counted: Option<Timestamp>, now: Timestamp) -> Option<Timestamp> {
        let frees_at = if self.limit == 0 { now } else { oldest_counted?.min(now) } + self.span;
        (frees_at > now).then_some(frees_at)
    }

    /// Returns the time that decides whether the window is full: that of the event number `limit`, counted from the
    /// newest. `times` are sorted oldest first.
    pub fn oldest_counted(&self, times: &[Timestamp]) -> Option<Timestamp> {
        let newer = usize::try_from(self.limit.checked_sub(1)?).unwrap_or(usize::MAX);
        times.iter().rev().nth(newer).copied()
    }
}

/// The result of counting in a window.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Count {
    /// Counted; the window now has this many events.
    Within(u32),
    /// Not counted, because the window is full; it has room again at this time.
    Over(Timestamp),
}

/// The maximum time by which a job is postponed, enough for the hourly limits on emails. A job that is due later than
/// this was queued or leased by a clock that was ahead, and is treated as due.
pub const MAX_POSTPONEMENT: Duration = Duration::from_hours(2);

/// A lane of the queue. Workers lease from each lane separately and so decide which has priority.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Lane {
    /// Jobs that a user waits for, such as an email with a code.
    Urgent,
    /// All other jobs.
    Bulk,
}

impl Lane {
    /// Both lanes, the more urgent first.
    pub const ALL: [Self; 2] = [Self::Urgent, Self::Bulk];
}

/// A job to be queued.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NewJob {
    /// The lane to queue it in.
    pub lane: Lane,
    /// The job's data. The queue does not interpret it.
    pub value: Vec<u8>,
    /// The earliest time at which the job can be leased.
    pub due: Timestamp,
    /// When the job is dropped if it is not finished.
    pub expires_at: Timestamp,
}

/// Identifies a job to [`Store::finish`] and [`Store::postpone`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct JobId {
    /// The lane that holds the job.
    pub lane: Lane,
    /// Unique within a store, and never reused.
    pub number: u64,
}

/// A job that only this caller may work on until the lease expires.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LeasedJob {
    /// Identifies the job.
    pub id: JobId,
    /// The job's data, as it was queued.
    pub value: Vec<u8>,
    /// How many times the job was leased, including this time.
    pub lease_count: u32,
    /// When the job is dropped if it is not finished.
    pub expires_at: Timestamp,
}

/// Values that expire within this time are not part of a backup: sessions, codes, ceremonies, quorums.
const MIN_BACKUP_TTL: Duration = Duration::from_hours(24);

/// Returns whether a value with this expiry is included in backups.
pub fn is_long_lived(expires_at: Option<Timestamp>, now: Timestamp) -> bool {
    expires_at.is_none_or(|expires_at| expires_at > now + MIN_BACKUP_TTL)
}

/// What a scan returns.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Scope {
    /// The records with this name, in every slot.
    Named(String),
    /// All records, attempt counts, logs and sums. Windows, which expire within a day, and jobs are left out.
    Everything,
}

/// A value of a store, with all that is needed to write it into another one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StoredValue {
    /// Its key.
    pub key: Key,
    /// The value.
    pub content: Content,
}

impl StoredValue {
    /// Returns whether a backup contains the value.
    pub fn is_long_lived(&self, now: Timestamp) -> bool {
        match &self.content {
            Content::Record(_, expires_at) | Content::Log(_, expires_at) => is_long_lived(*expires_at, now),
            Content::Attempts(_, expires_at) => is_long_lived(Some(*expires_at), now),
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
    /// A sum.
    Sum(u64),
}

/// Like `serde_bytes`, for a list. Without it, each byte would be encoded as a number.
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

/// A scan in progress. A value that exists during the whole scan is returned at least once; one that is written or
/// deleted meanwhile may be missing. The embedded store returns what it contained when the scan began.
#[async_trait]
pub trait Scan: Send {
    /// Returns the next values, possibly none, or `None` at the end.
    ///
    /// # Errors
    /// Fails if the store is unavailable.
    async fn next(&mut self) -> Result<Option<Vec<StoredValue>>>;

    /// Returns the number of the last change to long-lived data that the scan contains, if it shows the store as it was
    /// at one moment. `None`: the values were read at different times.
    fn position(&self) -> Option<u64> {
        None
    }
}

/// Error returned when the store did not reply, or replied with something unreadable. Whether a write happened is
/// unknown.
#[derive(Debug, thiserror::Error)]
#[error("store: {0}")]
pub struct StoreError(pub String);

pub(super) type Result<T> = std::result::Result<T, StoreError>;

/// The database. A write returns once it is as durable as the store is configured to make it.
///
/// # Errors
///
/// Every method fails if the store is unavailable or a value that it needs is corrupt.
#[async_trait]
pub trait Store: Send + Sync + 'static {
    /// Returns the record, or `None` if it does not exist or has expired.
    async fn load(&self, key: &Key, now: Timestamp) -> Result<Option<LoadedRecord>>;

    /// Returns several records of one slot in the order of the keys, each as [`load`](Self::load) does.
    async fn load_each(&self, keys: &[Key], now: Timestamp) -> Result<Vec<Option<LoadedRecord>>>;

    /// Writes a record with its side effects, if the condition holds.
    async fn write(&self, write: Write, now: Timestamp) -> Result<WriteOutcome>;

    /// Deletes the record if it is live and meets the condition. Returns whether it was deleted; of several concurrent
    /// callers exactly one gets `true`.
    async fn delete(&self, key: &Key, expect: Expect, now: Timestamp) -> Result<bool>;

    /// Returns and deletes a record in one step, so that at most one caller gets it. Does not write if there is no
    /// record.
    async fn take(&self, key: &Key, now: Timestamp) -> Result<Option<Vec<u8>>>;

    /// Counts an attempt by [`Policy::attempt`] and, if it is allowed, loads `record` in the same step. Both keys are
    /// in one slot.
    async fn attempt(
        &self,
        count: &Key,
        policy: &Policy,
        record: &Key,
        now: Timestamp,
    ) -> Result<(Attempt, Option<LoadedRecord>)>;

    /// Refunds an attempt that was allowed as number `attempt` and never verified, by [`ThrottleState::refund`].
    async fn refund_attempt(&self, count: &Key, attempt: u32, now: Timestamp) -> Result<()>;

    /// Returns the state of a count without counting, or [`ThrottleState::NONE`] if there is no count.
    async fn throttle_state(&self, count: &Key, now: Timestamp) -> Result<ThrottleState>;

    /// Resets a count.
    async fn reset_attempts(&self, count: &Key) -> Result<()>;

    /// Changes a sum by [`Tally::apply`] and returns it. Returns `None`, without a change, if it would exceed its
    /// maximum.
    async fn tally(&self, tally: &Tally) -> Result<Option<u64>>;

    /// Counts an event in a sliding window, by [`Window::count`].
    async fn count(&self, key: &Key, window: &Window, now: Timestamp) -> Result<Count>;

    /// Returns when a full window has room again, or `None` if it has room now. Does not count an event.
    async fn full_until(&self, key: &Key, window: &Window, now: Timestamp) -> Result<Option<Timestamp>>;

    /// Appends an entry to a log and drops the oldest beyond its capacity.
    async fn append(&self, entry: LogEntry, now: Timestamp) -> Result<()>;

    /// Replaces the entries of a log, given newest first, by others of the same number. Returns `false`, without a
    /// change, if the log does not consist of `before` any more.
    async fn replace_entries(&self, log: &Key, before: &[Vec<u8>], after: &[Vec<u8>]) -> Result<bool>;

    /// Returns the newest entries of a log, newest first, at most `limit`.
    async fn recent(&self, log: &Key, limit: usize, now: Timestamp) -> Result<Vec<Vec<u8>>> {
        Ok(self.recent_each(std::slice::from_ref(log), limit, now).await?.pop().unwrap_or_default())
    }

    /// Returns the newest entries of each log, newest first, at most `limit` of each. The logs are in one slot.
    async fn recent_each(&self, logs: &[Key], limit: usize, now: Timestamp) -> Result<Vec<Vec<Vec<u8>>>>;

    /// Adds a job to its lane.
    async fn enqueue(&self, job: NewJob, now: Timestamp) -> Result<()>;

    /// Leases the job that has been due for longest in a lane, and hides it from all other callers until `until`.
    /// Returns `None` if no job is due. A job that is postponed by more than
    /// `MAX_POSTPONEMENT` is treated as due. Expired jobs are dropped.
    async fn lease(&self, lane: Lane, until: Timestamp, now: Timestamp) -> Result<Option<LeasedJob>>;

    /// Removes a job, whether it was completed or given up. Does nothing if the job does not exist.
    async fn finish(&self, job: JobId) -> Result<()>;

    /// Sets when a job is due, which extends or ends the lease of a leased job. Does nothing if the job does not exist.
    async fn postpone(&self, job: JobId, due: Timestamp) -> Result<()>;

    /// Begins to read all live values of a scope, in no particular order.
    async fn scan(&self, scope: Scope, now: Timestamp) -> Result<Box<dyn Scan>>;

    /// Writes values that another store contained, without a condition. Entries of a log are appended to it.
    async fn import(&self, values: Vec<StoredValue>, now: Timestamp) -> Result<()>;

    /// Returns the slots that have a live record of this name, sorted.
    async fn slots(&self, name: &str, now: Timestamp) -> Result<Vec<String>> {
        let (mut scan, mut slots) = (self.scan(Scope::Named(name.to_owned()), now).await?, BTreeSet::new());
        while let Some(values) = scan.next().await? {
            slots.extend(values.into_iter().map(|value| value.key.slot().to_owned()));
        }
        Ok(slots.into_iter().collect())
    }

    /// Returns whether the store contains nothing except these records, windows and jobs.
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

    /// Checks that the store can serve requests. The error gives the reason without naming a host.
    async fn ping(&self) -> Result<()>;
}
