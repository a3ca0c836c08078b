//! Revisions of records, conditional writes, and the commits that apply them atomically.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::class::{Class, Classifier};
use super::counter::{Quota, Window};
use super::durability::Durability;
use super::error::{Result, StoreError};
use super::job::NewJob;
use super::key::Key;
use crate::model::Timestamp;
use crate::port::reservation::ReservationId;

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
    /// Returns whether this change has to wait if somebody else has [reserved](super::Store::reserve) the record.
    pub fn respects_reservations(&self) -> bool {
        let is_conditional_write = self.expect != Expect::Anything && !matches!(self.operation, Operation::Check);
        is_conditional_write && self.key.is_identity_data()
    }
}

impl From<Write> for RecordChange {
    fn from(Write { key, expect, value, expires_at }: Write) -> Self {
        Self { key, expect, operation: Operation::Put { value, expires_at } }
    }
}

/// The maximum total number of records, counters, log entries and jobs in a commit. The limit exists because Redis
/// serves no other client while it applies a commit.
pub const MAX_COMMIT_SIZE: usize = 1_000;

/// Changes that happen together or not at all.
#[derive(Clone, Debug, Default)]
pub struct Commit {
    /// The records to check, put and delete. Each key occurs once.
    pub records: Vec<RecordChange>,
    /// The rate limits against which the commit counts as one event. If any of them has been reached, the commit fails
    /// as a conflict.
    pub rate_limits: Vec<(Key, Window)>,
    /// A quota against which the commit counts as one event. If the quota is used up, the commit fails as a conflict.
    pub quota: Option<Quota>,
    /// The attempt counters to reset.
    pub resets: Vec<Key>,
    /// The entries to append to logs, in order.
    pub entries: Vec<LogEntry>,
    /// The jobs to queue.
    pub jobs: Vec<NewJob>,
    /// Whether the commit waits for the disk.
    pub durability: Durability,
    /// Whether even a full Redis takes the commit. This is for revocations. Each needs something to take away, so
    /// only an administrator, who can change a setting back and forth, can repeat one at will.
    pub may_exceed_memory: bool,
    /// The caller's own [reservation](super::Store::reserve), if it holds one. The commit does not wait for this
    /// reservation to end.
    pub reservation: Option<ReservationId>,
}

impl Commit {
    /// Returns a [deferred](Durability::Deferred) commit of one record.
    pub fn deferred(change: impl Into<RecordChange>) -> Self {
        Self { records: vec![change.into()], durability: Durability::Deferred, ..Self::default() }
    }

    /// Returns the highest class of the commit's changes. A deferred commit may be lost, so it is bookkeeping.
    pub fn class(&self, classify: Classifier) -> Option<Class> {
        let classes = self.records.iter().filter_map(|change| match change.operation {
            Operation::Check => None,
            Operation::Put { .. } => classify(&change.key, false),
            Operation::Delete => classify(&change.key, true),
        });
        classes.max().filter(|_| self.durability == Durability::Immediate)
    }

    /// Checks the restrictions that Redis places on a commit. Every store enforces them, so that a mistake is noticed
    /// whichever store is in use.
    ///
    /// # Errors
    /// Fails if the commit names a record twice or exceeds [`MAX_COMMIT_SIZE`].
    pub fn validate(&self) -> Result<()> {
        let invalid = |reason: &str| Err(StoreError::InvalidCommit(format!("invalid commit: {reason}")));
        if self.records.len() + self.resets.len() + self.entries.len() + self.jobs.len() > MAX_COMMIT_SIZE {
            return invalid("it is too large");
        }

        let records = self.records.iter().map(|change| &change.key);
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

impl LogEntry {
    /// Returns an entry that empties a log when it is appended. Its capacity of 1 pushes out all other entries. The
    /// entry itself expired in 1970, so it disappears too, whatever the clock says.
    pub const fn tombstone(log: Key) -> Self {
        Self { log, value: Vec::new(), capacity: 1, expires_at: Some(Timestamp::from_secs(0)) }
    }
}

/// The result of a conditional change. Unlike a `bool` or an `Option`, it is `#[must_use]`, so the compiler reports
/// code that forgets to handle a conflict.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[must_use = "after a conflict nothing has changed: retry, fail, or call `ignore_conflict`"]
pub enum WriteOutcome<T = Revision> {
    /// Everything was applied. After a commit, this holds the revision of the records that were put.
    Done(T),
    /// A condition does not hold; nothing changed.
    Conflict,
}

impl WriteOutcome<()> {
    /// Returns `Done` if `is_applied` is true, and otherwise `Conflict`. Use it for a change that has no revision, such
    /// as a deletion.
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
