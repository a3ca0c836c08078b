//! Optimistic transactions over several records.

use std::collections::BTreeMap;
use std::pin::Pin;

use serde::Serialize;
use serde::de::DeserializeOwned;

use super::outcome::InternalError;
use super::record_key::RecordKey;
use super::records::{MAX_WRITE_ATTEMPTS, Records};
use crate::model::{TimeBounds, Timestamp};
use crate::port::{
    Commit, Durability, Expect, Key, LoadedRecord, LogEntry, NewJob, Operation, Quota, RecordChange, Reservation,
    Window, WriteOutcome,
};

/// How many times a transaction is tried without locking. After that, it reserves the records that it reads. Ordinary
/// races, such as a double click, are resolved before then.
const OPTIMISTIC_ATTEMPTS: u32 = 3;

type Task = Pin<Box<dyn Future<Output = ()> + Send>>;

/// The body of a transaction: an async closure that reads records and stages changes to them. It runs again after a
/// conflict, so anything that must happen only once belongs after the transaction.
pub trait TransactionBody<T, E>:
    Clone
    + for<'r, 't> AsyncFnOnce(&'r mut Transaction<'t>) -> Result<T, E>
    + for<'r, 't> ReturnsFuture<&'r mut Transaction<'t>, Result<T, E>, Future: Send>
{
}

impl<F, T, E> TransactionBody<T, E> for F where
    F: Clone
        + for<'r, 't> AsyncFnOnce(&'r mut Transaction<'t>) -> Result<T, E>
        + for<'r, 't> ReturnsFuture<&'r mut Transaction<'t>, Result<T, E>, Future: Send>
{
}

/// Gives the future of an async closure a name, so that [`TransactionBody`] can require it to be `Send`. Stable Rust
/// has no other way to express that. The crate diesel-async uses the same technique.
pub trait ReturnsFuture<A, R>: AsyncFnOnce(A) -> R + FnOnce(A) -> <Self as ReturnsFuture<A, R>>::Future {
    /// The future that a call returns.
    type Future: Future<Output = R>;
}

impl<F: AsyncFnOnce(A) -> R + FnOnce(A) -> U, U: Future<Output = R>, A, R> ReturnsFuture<A, R> for F {
    type Future = U;
}

/// An optimistic transaction. It collects changes to records, and commits them only if nothing that it has read has
/// changed in the meantime. After a conflict, the collected changes are discarded and [`run`](Self::run) starts over.
///
/// If a transaction on identity data (accounts and what is stored with them) keeps conflicting, it
/// [reserves](crate::port::Store::reserve) the records that it has read for its next attempt. Otherwise a stolen
/// session could prevent its own revocation by constantly writing to the account.
///
/// ```
/// # use postern_core::engine::{InternalError, RecordKey, Records, Transaction};
/// # use postern_core::model::Timestamp;
/// async fn increment(records: &Records, key: &RecordKey<u32>, now: Timestamp) -> Result<u32, InternalError> {
///     Transaction::new(records, now)
///         .run(async |tx| {
///             let count = tx.get(key).await?.unwrap_or(0) + 1;
///             tx.put(key, &count, None)?;
///             Ok(count)
///         })
///         .await
/// }
/// ```
#[must_use]
pub struct Transaction<'a> {
    /// The time that all reads and writes of this transaction treat as the present.
    pub now: Timestamp,
    records: &'a Records,
    commit: Commit,
    prefetched: BTreeMap<Key, Option<LoadedRecord>>,
    after_commit: Vec<Task>,
    conflicts: u32,
    reservation: Option<Reservation>,
    is_rolled_back: bool,
}

impl<'a> Transaction<'a> {
    /// Begins a transaction. This does not call the store.
    pub fn new(records: &'a Records, now: Timestamp) -> Self {
        Self {
            now,
            records,
            commit: Commit::default(),
            prefetched: BTreeMap::new(),
            after_commit: Vec::new(),
            conflicts: 0,
            reservation: None,
            is_rolled_back: false,
        }
    }

    /// Runs `attempt` and commits what it has staged. After a conflict, both are repeated. Returns the value of the
    /// attempt that was committed.
    ///
    /// # Errors
    /// An error of `attempt` is returned at once, and nothing is committed. Also fails like [`commit`](Self::commit).
    pub fn run<T, E: From<InternalError>>(
        self,
        attempt: impl TransactionBody<T, E>,
    ) -> impl Future<Output = Result<T, E>> {
        self.run_if(attempt, || Ok(true))
    }

    /// Like [`run`](Self::run), but calls `check` after each attempt, and commits only if it returns `true`.
    ///
    /// # Errors
    /// Also returns the error of `check`.
    pub async fn run_if<T, E: From<InternalError>>(
        mut self,
        attempt: impl TransactionBody<T, E>,
        check: impl Fn() -> Result<bool, E>,
    ) -> Result<T, E> {
        loop {
            // The future of an attempt can be large, because it may hold several records. Boxing it keeps the futures
            // of all callers small.
            let value = Box::pin(attempt.clone()(&mut self)).await?;
            if self.is_rolled_back || !check()? || self.commit().await?.is_done() {
                return Ok(value);
            }
        }
    }

    /// Makes [`run`](Self::run) return `value` without committing. Use this when the transaction finds that there is
    /// nothing to do. Any changes that it has staged are dropped.
    ///
    /// # Errors
    /// Never fails. It returns a `Result`, so that an attempt can end with `return tx.rollback_with(value)`.
    pub const fn rollback_with<T, E>(&mut self, value: T) -> Result<T, E> {
        self.is_rolled_back = true;
        Ok(value)
    }

    /// Returns the earliest and the latest that the true time can be. Both equal the time of the transaction, unless
    /// the clock has recently jumped.
    pub fn time_bounds(&self) -> TimeBounds {
        self.records.store.time_bounds(self.now)
    }

    /// Reads a record, including any change that this transaction has already staged for it. The commit will conflict
    /// if somebody else changes or creates the record first.
    ///
    /// # Errors
    /// Fails if the record is unreadable.
    pub async fn get<T: DeserializeOwned>(&mut self, key: &RecordKey<T>) -> Result<Option<T>, InternalError> {
        match self.commit.records.iter().find(|change| change.key == **key).map(|change| &change.operation) {
            Some(Operation::Put { value, .. }) => return self.records.open(key, value).map(Some),
            Some(Operation::Delete) => return Ok(None),
            Some(Operation::Check) | None => {}
        }
        let loaded = match self.prefetched.get(&**key) {
            Some(stored) => stored.as_ref().map(|stored| self.records.decrypt_stored(key, stored)).transpose()?,
            None => self.records.load(key, self.now).await?,
        };
        self.expect(key, loaded.as_ref().map_or(Expect::Absent, |(_, revision)| Expect::Revision(*revision)));
        Ok(loaded.map(|(record, _)| record))
    }

    /// Loads records in one round trip, so that [`get`](Self::get) finds them without calling the store. The commit
    /// depends only on those that `get` then reads.
    pub async fn prefetch(&mut self, keys: Vec<Key>) -> Result<(), InternalError> {
        if !keys.is_empty() {
            let loaded = self.records.store.load_each(&keys, self.now).await?;
            self.prefetched.extend(keys.into_iter().zip(loaded));
        }
        Ok(())
    }

    /// Makes the commit conditional on the state of a record that was read without `get`. If the key already has a
    /// condition, that condition is kept.
    pub fn expect(&mut self, key: &Key, expect: Expect) {
        let change = self.change_of(key);
        if change.expect == Expect::Anything {
            change.expect = expect;
        }
    }

    /// Creates or replaces a record. `expires_at` is `None` for never.
    ///
    /// # Errors
    /// Fails if the record exceeds the size limit of its key.
    pub fn put<T: Serialize>(
        &mut self,
        key: &RecordKey<T>,
        value: &T,
        expires_at: Option<Timestamp>,
    ) -> Result<(), InternalError> {
        let value = self.records.seal(key, value)?;
        self.change_of(key).operation = Operation::Put { value, expires_at };
        Ok(())
    }

    /// Deletes a record, if there is one.
    pub fn delete(&mut self, key: &Key) {
        self.change_of(key).operation = Operation::Delete;
    }

    /// Counts the commit against a rate limit. If the limit has been reached, the commit fails as a conflict.
    pub fn count(&mut self, key: Key, window: Window) {
        self.commit.rate_limits.push((key, window));
    }

    /// Counts the commit against a quota. If the quota is used up, the commit fails as a conflict.
    pub fn count_quota(&mut self, quota: Quota) {
        self.commit.quota = Some(quota);
    }

    /// Resets an attempt counter.
    pub fn reset_attempts(&mut self, counter: Key) {
        self.commit.resets.push(counter);
    }

    /// Appends an entry to a log.
    pub fn append(&mut self, entry: LogEntry) {
        self.commit.entries.push(entry);
    }

    /// Empties a log.
    pub fn clear_log(&mut self, log: Key) {
        self.append(LogEntry::tombstone(log));
    }

    /// Queues a job.
    pub fn enqueue(&mut self, job: NewJob) {
        self.commit.jobs.push(job);
    }

    /// Lets the commit succeed in a full Redis (see [`Commit::may_exceed_memory`]).
    pub const fn allow_in_full_store(&mut self) {
        self.commit.may_exceed_memory = true;
    }

    /// Makes the next commit [deferred](Durability::Deferred): it is not flushed to disk at once, so a crash may lose
    /// it.
    pub const fn defer(&mut self) {
        self.commit.durability = Durability::Deferred;
    }

    /// Runs `task` once the commit has succeeded. A crash can prevent the task from running, so use this only for work
    /// that may be lost, such as waking a worker.
    pub fn after_commit(&mut self, task: impl Future<Output = ()> + Send + 'static) {
        self.after_commit.push(Box::pin(task));
    }

    /// Applies all changes, or none if a record has changed since it was read. Prefer [`run`](Self::run), unless you
    /// need to handle a conflict in some other way than by retrying.
    ///
    /// # Errors
    /// [`InternalError::Contended`] once the transaction has had [`MAX_WRITE_ATTEMPTS`] conflicts.
    pub async fn commit(&mut self) -> Result<WriteOutcome, InternalError> {
        let reservation = self.reservation.take();
        let commit =
            Commit { reservation: reservation.as_ref().map(Reservation::id), ..std::mem::take(&mut self.commit) };
        let tasks = std::mem::take(&mut self.after_commit);
        self.prefetched.clear();
        let keys_to_reserve =
            if self.conflicts + 1 < OPTIMISTIC_ATTEMPTS { Vec::new() } else { reservable_keys(&commit) };

        let outcome = self.records.store.commit(commit, self.now).await?;
        drop(reservation);

        if outcome.is_conflict() {
            self.conflicts += 1;
            if self.conflicts >= MAX_WRITE_ATTEMPTS {
                return Err(InternalError::Contended);
            }
            if !keys_to_reserve.is_empty() {
                self.reservation = Some(self.records.store.reserve(keys_to_reserve).await?);
            }
            return Ok(outcome);
        }

        for task in tasks {
            task.await;
        }
        Ok(outcome)
    }

    /// Commits the transaction without retrying. This suits a transaction that has no conditions, and so cannot
    /// conflict.
    ///
    /// # Errors
    /// [`InternalError::Contended`] on a conflict.
    pub async fn commit_once(mut self) -> Result<(), InternalError> {
        match self.commit().await? {
            WriteOutcome::Done(_) => Ok(()),
            WriteOutcome::Conflict => Err(InternalError::Contended),
        }
    }

    /// Returns whether the transaction is being repeated after a conflict.
    pub const fn is_retry(&self) -> bool {
        self.conflicts > 0
    }

    fn change_of(&mut self, key: &Key) -> &mut RecordChange {
        let changes = &mut self.commit.records;
        match changes.iter().position(|change| change.key == *key) {
            Some(index) => &mut changes[index],
            None => changes.push_mut(RecordChange {
                key: key.clone(),
                expect: Expect::Anything,
                operation: Operation::Check,
            }),
        }
    }
}

/// Returns the keys to reserve after repeated conflicts. These are the keys of the identity data (accounts and what is
/// stored with them) that the commit depends on.
fn reservable_keys(commit: &Commit) -> Vec<Key> {
    let conditions = commit.records.iter().filter(|change| change.expect != Expect::Anything);
    conditions.map(|change| &change.key).filter(|key| key.is_identity_data()).cloned().collect()
}
