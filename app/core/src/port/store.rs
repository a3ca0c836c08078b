//! The store port: a database of byte strings under keys. Each method is atomic.
//!
//! Expiry is checked against the `now` that is passed in. A time to live in the database itself is garbage collection:
//! it may remove only records that have already expired by `now`. `postern_testing::store_suite` checks every
//! implementation against this description.
//!
//! While `now` differs from the [settled time](Store::settled_time), logs and jobs are discarded only if they have
//! expired by both, and attempt counts last until then.
//!
//! Besides records there are four kinds of value: attempt counts ([`Store::attempt`]), windows ([`Store::count`]), sums
//! ([`Store::tally`]) and logs ([`Store::append`]). They never share a key with a record, even under the same name.
//!
//! Records with an [ordered key](Key::ordered) can also be read in the order of their positions, with [`Store::range`].

use std::collections::BTreeSet;
use std::fmt;
use std::time::Duration;

use async_trait::async_trait;
use serde::{Deserialize, Serialize};
use strum::EnumIter;

use super::reservation::{Reservation, ReservationId};
use crate::model::{TimeBounds, Timestamp};
use crate::rules::settling::SettledTime;
use crate::rules::throttle::{Attempt, Policy, ThrottleState};

/// Separates the index from the position in the name of an ordered key.
const POSITION_SEPARATOR: &str = "/#";

/// The [placement](Key::placement) of identity data and of the job queue.
pub const IDENTITY: &str = "identity";

/// A store key. `slot` names what the value belongs to, such as a user or a session, and `name` identifies the value
/// within the slot.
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

    /// Builds the key of a record in an ordered index. Positions are compared bytewise.
    pub fn ordered(slot: impl fmt::Display, index: impl fmt::Display, position: impl fmt::Display) -> Self {
        Self::new(slot, format_args!("{index}{POSITION_SEPARATOR}{position}"))
    }

    /// Returns the slot for identity data that belongs to `owner`.
    pub fn identity_slot(owner: impl fmt::Display) -> String {
        format!("{IDENTITY}:{owner}")
    }

    /// Returns the owner that was passed to [`Self::identity_slot`], or `None` if the key is not of identity data.
    pub fn identity_owner(&self) -> Option<&str> {
        self.slot.strip_prefix(IDENTITY)?.strip_prefix(':')
    }

    /// Returns where the value is stored: on Redis Cluster, its hash tag. Only keys with the same placement can be used
    /// in one operation. All identity data shares one, and every other slot has its own.
    pub fn placement(&self) -> &str {
        if self.identity_owner().is_some() { IDENTITY } else { &self.slot }
    }

    /// Returns the index and the position of an [ordered key](Self::ordered).
    pub fn index_position(&self) -> Option<(&str, &str)> {
        self.name.split_once(POSITION_SEPARATOR)
    }

    /// Returns the slot.
    pub fn slot(&self) -> &str {
        &self.slot
    }

    /// Returns the part that identifies the value within its slot.
    pub fn name(&self) -> &str {
        &self.name
    }
}

/// Formats the key as `{slot}:name`.
impl fmt::Display for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{{{}}}:{}", self.slot, self.name)
    }
}

/// Identifies one version of a record. A revision is never reused for a key, not even after a delete, so that a slow
/// writer cannot mistake a later record for the one that it read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Revision(pub u64);

/// A raw record and its revision.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LoadedRecord {
    /// The record's bytes.
    #[serde(with = "serde_bytes")]
    pub value: Vec<u8>,
    /// The version that was read, for a conditional write.
    pub revision: Revision,
}

/// The direction in which an ordered index is read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Order {
    /// The lowest position first.
    Ascending,
    /// The highest position first.
    Descending,
}

/// A page of an ordered index.
#[derive(Clone, Debug)]
pub struct IndexRange {
    /// The slot of the index.
    pub slot: String,
    /// The name of the index.
    pub index: String,
    /// The direction of reading.
    pub order: Order,
    /// The page begins after this position, in the direction of reading. It need not exist.
    pub after: Option<String>,
    /// The maximum number of records.
    pub limit: usize,
}

impl IndexRange {
    /// Returns the key of the record at `position`.
    pub fn key(&self, position: &str) -> Key {
        Key::ordered(&self.slot, &self.index, position)
    }
}

/// The precondition for a write or delete.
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
    /// Returns whether the precondition holds, given the record's `current` revision (`None` if absent).
    pub fn is_met_by(self, current: Option<Revision>) -> bool {
        match self {
            Self::Absent => current.is_none(),
            Self::Revision(expected) => current == Some(expected),
            Self::Anything => true,
        }
    }
}

/// A conditional write of one record.
#[derive(Clone, Debug)]
pub struct Write {
    /// The record to write.
    pub key: Key,
    /// The precondition.
    pub expect: Expect,
    /// The new bytes.
    pub value: Vec<u8>,
    /// When the record expires. `None`: never.
    pub expires_at: Option<Timestamp>,
}

impl Write {
    /// Builds a write from its parts.
    pub const fn new(key: Key, expect: Expect, value: Vec<u8>, expires_at: Option<Timestamp>) -> Self {
        Self { key, expect, value, expires_at }
    }
}

/// What a commit does to a record.
#[derive(Clone, Debug)]
pub enum Operation {
    /// Nothing: only the condition is checked.
    Check,
    /// Creates or replaces the record.
    Put {
        /// The new bytes.
        value: Vec<u8>,
        /// When the record expires. `None`: never.
        expires_at: Option<Timestamp>,
    },
    /// Deletes the record, if there is one.
    Delete,
}

/// One record's part in a commit.
#[derive(Clone, Debug)]
pub struct RecordChange {
    /// The record.
    pub key: Key,
    /// The precondition.
    pub expect: Expect,
    /// What happens to the record.
    pub operation: Operation,
}

impl RecordChange {
    /// Returns whether this waits while somebody else has [reserved](Store::reserve) the record.
    pub fn respects_reservations(&self) -> bool {
        let is_conditional_write = self.expect != Expect::Anything && !matches!(self.operation, Operation::Check);
        is_conditional_write && self.key.placement() == IDENTITY
    }
}

impl From<Write> for RecordChange {
    fn from(Write { key, expect, value, expires_at }: Write) -> Self {
        Self { key, expect, operation: Operation::Put { value, expires_at } }
    }
}

/// The maximum number of records, counters, log entries and jobs in a commit. Redis serves nobody else while it applies
/// one.
pub const MAX_COMMIT_SIZE: usize = 1_000;

/// When a write reaches the disk of the embedded store. Redis treats both alike.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Durability {
    /// Before the call returns, together with all earlier writes.
    #[default]
    Immediate,
    /// With the next immediate write, within a minute, or at shutdown. The write is visible at once, and is left out of
    /// the journal of backups.
    ///
    /// Only for what `docs/concepts/storage.md` allows a crash to lose, and for short-lived values that an immediate
    /// write follows before anybody relies on them.
    Deferred,
}

/// Changes that happen together or not at all.
#[derive(Clone, Debug, Default)]
pub struct Commit {
    /// The records to check, put and delete. Each key occurs once.
    pub records: Vec<RecordChange>,
    /// The attempt counters to reset.
    pub resets: Vec<Key>,
    /// The entries to append to logs, in order.
    pub entries: Vec<LogEntry>,
    /// The jobs to queue. The queue has the placement [`IDENTITY`].
    pub jobs: Vec<NewJob>,
    /// Whether the commit waits for the disk.
    pub durability: Durability,
    /// The caller's own [reservation](Store::reserve), for which the commit does not wait.
    pub reservation: Option<ReservationId>,
}

impl Commit {
    /// Returns a [deferred](Durability::Deferred) commit of one record.
    pub fn deferred(change: impl Into<RecordChange>) -> Self {
        Self { records: vec![change.into()], durability: Durability::Deferred, ..Self::default() }
    }

    /// Checks the rules that Redis Cluster needs. Every store applies them, so that a mistake shows on any of them.
    ///
    /// # Errors
    /// Fails if the commit mixes [placements](Key::placement), names a record twice or exceeds [`MAX_COMMIT_SIZE`].
    pub fn validate(&self) -> Result<()> {
        let invalid = |reason: &str| Err(StoreError(format!("invalid commit: {reason}")));
        if self.records.len() + self.resets.len() + self.entries.len() + self.jobs.len() > MAX_COMMIT_SIZE {
            return invalid("it is too large");
        }
        let records = self.records.iter().map(|change| &change.key);
        let keys = records.clone().chain(&self.resets).chain(self.entries.iter().map(|entry| &entry.log));
        let mut placements = keys.map(Key::placement).chain(self.jobs.iter().map(|_| IDENTITY));
        if let Some(first) = placements.next()
            && placements.any(|placement| placement != first)
        {
            return invalid("it mixes placements");
        }
        if self.records.len() > 1 && records.collect::<BTreeSet<_>>().len() < self.records.len() {
            return invalid("it names a record twice");
        }
        Ok(())
    }
}

impl From<Write> for Commit {
    fn from(write: Write) -> Self {
        Self { records: vec![write.into()], ..Self::default() }
    }
}

/// An increment or decrement of a bounded counter.
#[derive(Clone, Debug)]
pub struct Tally {
    /// The counter's store key.
    pub key: Key,
    /// The amount to add. May be negative, or 0 to read the counter.
    pub delta: i64,
    /// The upper bound. Only enforced for increments.
    pub limit: u64,
}

impl Tally {
    /// Returns the new counter value, saturating at 0, or `None` if an increment would exceed the limit.
    pub fn apply(&self, sum: u64) -> Option<u64> {
        let after = sum.saturating_add_signed(self.delta);
        (self.delta <= 0 || after <= self.limit).then_some(after)
    }
}

/// An entry to append to a capped log.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct LogEntry {
    /// The log's store key.
    pub log: Key,
    /// The entry's bytes.
    #[serde(with = "serde_bytes")]
    pub value: Vec<u8>,
    /// How many entries the log keeps, including this one.
    pub capacity: usize,
    /// When the whole log expires, as set by the newest entry. `None`: never.
    pub expires_at: Option<Timestamp>,
}

/// The result of a conditional change. Unlike a `bool` or an `Option`, it cannot be left unused, so a forgotten conflict
/// does not compile.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[must_use = "after a conflict nothing has changed: retry, fail, or call `ignore_conflict`"]
pub enum WriteOutcome<T = Revision> {
    /// Everything was applied. After a commit, this holds the revision of the records that were put.
    Done(T),
    /// A condition does not hold; nothing changed.
    Conflict,
}

impl WriteOutcome<()> {
    /// Returns the outcome of a change that has no revision, such as a deletion.
    pub const fn done_if(is_applied: bool) -> Self {
        if is_applied { Self::Done(()) } else { Self::Conflict }
    }
}

impl<T> WriteOutcome<T> {
    /// Returns whether the change was applied.
    #[must_use]
    pub const fn is_done(&self) -> bool {
        matches!(self, Self::Done(_))
    }

    /// Returns whether a condition has failed.
    #[must_use]
    pub const fn is_conflict(&self) -> bool {
        matches!(self, Self::Conflict)
    }

    /// Accepts that the change may not have happened. Say in a comment why that is harmless.
    pub fn ignore_conflict(self) {
        drop(self);
    }
}

/// The slot for global records: the portal's identity and the health check record.
pub const PORTAL_SLOT: &str = "postern";

/// A sliding window: at most `limit` events within any `span`. A key must always be counted with the same window.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Window {
    /// Events allowed within the span.
    pub limit: u32,
    /// The length of the window.
    pub span: Duration,
    /// Whether counting an event waits for the disk.
    pub durability: Durability,
}

impl Window {
    /// Allows `limit` events within any `span`.
    pub const fn new(limit: u32, span: Duration) -> Self {
        Self { limit, span, durability: Durability::Immediate }
    }

    /// Returns the same window with [deferred](Durability::Deferred) counts.
    #[must_use]
    pub const fn deferred(self) -> Self {
        Self { durability: Durability::Deferred, ..self }
    }

    /// Counts an event at `now` unless the rate limit is reached.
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
        // Capacity frees up once `surplus + 1` events have expired. With a limit of 0 it never does.
        Count::Over(times.get(surplus).copied().unwrap_or(now) + self.span)
    }

    /// Returns when the rate limit next allows an event, or `None` if it does now. See also
    /// [`oldest_counted`](Self::oldest_counted).
    pub fn full_until(&self, oldest_counted: Option<Timestamp>, now: Timestamp) -> Option<Timestamp> {
        let frees_at = if self.limit == 0 { now } else { oldest_counted?.min(now) } + self.span;
        (frees_at > now).then_some(frees_at)
    }

    /// Returns the time of the `limit`-th most recent event. `times` must be sorted oldest first.
    pub fn oldest_counted(&self, times: &[Timestamp]) -> Option<Timestamp> {
        let newer = usize::try_from(self.limit.checked_sub(1)?).unwrap_or(usize::MAX);
        times.iter().rev().nth(newer).copied()
    }
}

/// The result of a sliding-window rate limit check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Count {
    /// Counted; the window now has this many events.
    Within(u32),
    /// The rate limit is reached and the event was not counted. Holds the retry time.
    Over(Timestamp),
}

/// The maximum job delay, long enough for the hourly email rate limits. A later due time indicates clock skew, and the
/// job is treated as due.
pub const MAX_POSTPONEMENT: Duration = Duration::from_hours(2);

/// A part of the job queue. Workers poll each lane separately.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, EnumIter)]
pub enum Lane {
    /// Emails that somebody waits for, such as a verification code.
    Urgent,
    /// Notifications.
    Bulk,
    /// Back-channel logouts of OpenID Connect.
    Logout,
    /// What a change to an account means for other records, where that is too much for the change's own commit.
    FollowUp,
    /// Invitations and reminders, of which an operator can queue thousands at once.
    Mass,
}

/// A job to be queued.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NewJob {
    /// The queue priority.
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
    /// The job's queue priority.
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

/// Returns whether a value with this expiry is included in backups. After a jump of the clock, there are short-lived
/// values around both the old time and the new one.
pub fn is_long_lived(expires_at: Option<Timestamp>, time: impl Into<TimeBounds>) -> bool {
    let TimeBounds { earliest, latest, .. } = time.into();
    expires_at.is_none_or(|at| at > earliest + MIN_BACKUP_TTL && at.abs_diff(latest) > MIN_BACKUP_TTL)
}

/// Selects which values a scan returns.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Scope {
    /// The records with this name, in every slot.
    Named(String),
    /// Everything except rate limit windows and queued jobs.
    Everything,
}

impl Scope {
    /// Returns whether the scope includes the record at `key`.
    pub fn includes(&self, key: &Key) -> bool {
        match self {
            Self::Named(name) => key.name() == name,
            Self::Everything => true,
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
            Content::Record(_, expires_at) | Content::Log(_, expires_at) => is_long_lived(*expires_at, time),
            Content::Attempts(_, expires_at) => is_long_lived(Some(*expires_at), time),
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
    /// A counter maintained by [`Store::tally`].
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
    /// Returns the next batch, which may be empty, or `None` when the scan is complete.
    ///
    /// # Errors
    /// Fails if the store is unavailable.
    async fn next(&mut self) -> Result<Option<Vec<StoredValue>>>;

    /// Returns the sequence number of the last long-lived change in the scan, or `None` if the scan is not a consistent
    /// snapshot.
    fn position(&self) -> Option<u64> {
        None
    }

    /// Returns the keys of the records that were skipped so far, because the store could not decode them.
    fn damaged_keys(&self) -> Vec<Key> {
        Vec::new()
    }

    /// Lets the rest of the scan see later changes. A snapshot keeps the old version of everything that is written
    /// meanwhile, so a caller that rewrites the store would make its file grow.
    fn release_snapshot(&mut self) {}
}

/// Error returned when the store did not reply, or replied with something unreadable. Whether a write happened is
/// unknown.
#[derive(Debug, thiserror::Error)]
#[error("store: {0}")]
pub struct StoreError(pub String);

pub(super) type Result<T> = std::result::Result<T, StoreError>;

/// The database. Unless it is [deferred](Durability::Deferred), a write returns once it is
/// as durable as the store is configured to make it.
///
/// # Errors
///
/// Every method fails if the store is unavailable or a value that it needs is corrupt.
#[async_trait]
pub trait Store: Send + Sync + 'static {
    /// Returns the [settled time](crate::rules::settling), which whoever opens the store keeps up to date.
    fn settled_time(&self) -> &SettledTime;

    /// Returns the bounds of the true time, given that the clock shows `now`.
    fn time_bounds(&self, now: Timestamp) -> TimeBounds {
        self.settled_time().bounds(now)
    }

    /// Returns the record, or `None` if it does not exist or has expired.
    async fn load(&self, key: &Key, now: Timestamp) -> Result<Option<LoadedRecord>>;

    /// Loads the records at `keys`, in order. All keys must share a placement.
    async fn load_each(&self, keys: &[Key], now: Timestamp) -> Result<Vec<Option<LoadedRecord>>>;

    /// Returns the live records of a page of an ordered index, with their positions. A page is shorter than its limit
    /// only at the end of the index. The cost does not depend on the size of the index.
    async fn range(&self, range: &IndexRange, now: Timestamp) -> Result<Vec<(String, LoadedRecord)>>;

    /// Returns all pages of an ordered index, from that of `range` on.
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

    /// Reserves records of identity data: other commits that would change one under a condition wait until the
    /// reservation ends. There is one reservation at a time, and callers wait for their turn, which always comes.
    ///
    /// This only orders commits, and replaces no condition. So a store may end a reservation whose holder has stalled.
    async fn reserve(&self, keys: Vec<Key>) -> Result<Reservation>;

    /// Commits a single record.
    async fn write(&self, write: Write, now: Timestamp) -> Result<WriteOutcome> {
        self.commit(write.into(), now).await
    }

    /// Creates or replaces a record, without a condition. `expires_at` is `None` for never.
    async fn put(&self, key: Key, value: Vec<u8>, expires_at: Option<Timestamp>, now: Timestamp) -> Result<()> {
        self.write(Write::new(key, Expect::Anything, value, expires_at), now).await.map(WriteOutcome::ignore_conflict)
    }

    /// Deletes the record if it is live and meets the condition. Anything else is a conflict, so of several concurrent
    /// callers exactly one succeeds.
    async fn delete(&self, key: &Key, expect: Expect, now: Timestamp) -> Result<WriteOutcome<()>>;

    /// Deletes a record, without a condition. Returns whether there was one.
    async fn remove(&self, key: &Key, now: Timestamp) -> Result<bool> {
        Ok(self.delete(key, Expect::Anything, now).await?.is_done())
    }

    /// Returns and deletes a record in one step, so that at most one caller gets it. Does not write if there is no
    /// record.
    async fn take(&self, key: &Key, now: Timestamp) -> Result<Option<Vec<u8>>>;

    /// Atomically applies [`Policy::attempt`] and, if the attempt is allowed, loads `record`. Both keys must share a
    /// placement.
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

    /// Compare-and-set for a whole log. `before` and `after` are newest first and equally long. It is a conflict if the
    /// log no longer equals `before`.
    async fn replace_entries(&self, log: &Key, before: &[Vec<u8>], after: &[Vec<u8>]) -> Result<WriteOutcome<()>>;

    /// Returns the newest entries of a log, newest first, at most `limit`.
    async fn recent(&self, log: &Key, limit: usize, now: Timestamp) -> Result<Vec<Vec<u8>>> {
        Ok(self.recent_each(std::slice::from_ref(log), limit, now).await?.pop().unwrap_or_default())
    }

    /// Returns the newest entries of each log, newest first, at most `limit` of each. The logs share a placement.
    async fn recent_each(&self, logs: &[Key], limit: usize, now: Timestamp) -> Result<Vec<Vec<Vec<u8>>>>;

    /// Adds a job to the queue.
    async fn enqueue(&self, job: NewJob, now: Timestamp) -> Result<()>;

    /// Leases the most overdue job of the given priority until `until`, or returns `None` if no job is due. Jobs
    /// delayed beyond `MAX_POSTPONEMENT` count as due. Expired jobs are dropped.
    async fn lease(&self, lane: Lane, until: Timestamp, now: Timestamp) -> Result<Option<LeasedJob>>;

    /// Removes a job, whether it was completed or given up. Does nothing if the job does not exist.
    async fn finish(&self, job: JobId) -> Result<()>;

    /// Sets when a job is due, which extends or ends the lease of a leased job. Does nothing if the job does not exist.
    async fn postpone(&self, job: JobId, due: Timestamp) -> Result<()>;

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

    /// Checks that the store can serve requests. The error gives the reason without naming a host.
    async fn ping(&self) -> Result<()>;
}
