//! Repeats writes that a fail-over of Redis has lost, so that a code that this process accepted is not accepted again.
//! The process remembers which revisions it replaced or deleted. If one of them reappears, the lost write is repeated
//! before the caller gets a result.
//!
//! Writes of other processes are unknown here; `redis.wait_replicas` protects them.

use std::collections::{HashMap, VecDeque};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use postern_core::model::Timestamp;
use postern_core::port::{Expect, Key, LoadedRecord, Revision, Store, StoreDecorator, StoreError, Write, WriteOutcome};
use postern_core::rules::throttle::{Attempt, Policy};

use super::error::Result;
use crate::telemetry::metrics::LOST_WRITES;

/// How long a write is remembered: longer than a fail-over takes, and than any code, challenge or pending sign-in is
/// valid.
const HISTORY_TTL: Duration = Duration::from_hours(1);
/// The maximum number of remembered writes, a few hundred bytes each; the oldest are dropped first.
const MAX_WRITES: usize = 200_000;
/// The maximum size of all remembered values, in bytes. Beyond it, only the revisions of the oldest writes are kept: if
/// one of these writes is lost, the caller gets an error, and nothing is accepted twice.
const MAX_TOTAL_BYTES: usize = 64 << 20;
/// How often a lost write is repeated before the caller gets an error. Other requests may be repeating it too.
const MAX_REPLAYS: u32 = 4;
/// The maximum size of a value that is remembered, in bytes.
const MAX_VALUE_BYTES: usize = 64 << 10;

/// A store that preserves the acknowledged writes of this process across a fail-over.
pub struct FailOverStore {
    inner: Arc<dyn Store>,
    history: Mutex<History>,
}

/// What replaced a revision of a record.
#[derive(Clone)]
enum Successor {
    /// Replaced by this write, which created this revision.
    ReplacedBy(Arc<Write>, Revision),
    /// Replaced by a write whose value was not remembered.
    Evicted,
    Removed,
}

#[derive(Default)]
struct History {
    /// The successor of each replaced revision, with its sequence number.
    successors: HashMap<Version, (Successor, u64)>,
    /// The number of writes remembered so far.
    sequence: u64,
    /// All remembered revisions, oldest first.
    order: VecDeque<(Timestamp, Version)>,
    /// The revisions with a remembered value, oldest first, and the size of the value in bytes.
    cached: VecDeque<(Version, usize)>,
    bytes: usize,
}

/// A revision of a record.
type Version = (Key, u64);

impl History {
    fn remember(&mut self, version: Version, successor: Successor, now: Timestamp) {
        if let Successor::ReplacedBy(write, _) = &successor {
            let bytes = size(write);
            self.bytes += bytes;
            self.cached.push_back((version.clone(), bytes));
        }
        self.sequence += 1;
        self.successors.insert(version.clone(), (successor, self.sequence));
        self.order.push_back((now, version));
        while self.bytes > MAX_TOTAL_BYTES
            && let Some((version, bytes)) = self.cached.pop_front()
        {
            self.bytes -= bytes;
            self.successors.entry(version).and_modify(|(successor, _)| *successor = Successor::Evicted);
        }
        while let Some((since, _)) = self.order.front()
            && (*since + HISTORY_TTL <= now || self.order.len() > MAX_WRITES)
        {
            let Some((_, version)) = self.order.pop_front() else { break };
            self.successors.remove(&version);
            if self.cached.front().is_some_and(|(cached, _)| *cached == version)
                && let Some((_, bytes)) = self.cached.pop_front()
            {
                self.bytes -= bytes;
            }
        }
    }
}

fn size(write: &Write) -> usize {
    let others = write.effects.records.iter().filter_map(|(_, value)| value.as_ref()).map(Vec::len);
    let event = write.effects.event.as_ref().map_or(0, |event| event.value.len());
    write.value.len() + event + others.sum::<usize>()
}

impl FailOverStore {
    pub fn new(inner: Arc<dyn Store>) -> Self {
        Self { inner, history: Mutex::default() }
    }

    fn history(&self) -> MutexGuard<'_, History> {
        self.history.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn successor(&self, key: &Key, revision: Revision) -> Option<Successor> {
        let version = (key.clone(), revision.0);
        self.history().successors.get(&version).map(|(successor, _)| successor.clone())
    }

    /// Returns the number of writes remembered so far. It must be read before the store is.
    fn sequence(&self) -> u64 {
        self.history().sequence
    }

    /// Whether a loaded record is outdated because a write was lost: this process had replaced or deleted it before the
    /// store was read, when `sequence` writes were known. A record that was replaced after that is not a loss.
    fn is_stale(&self, key: &Key, record: Option<&LoadedRecord>, sequence: u64) -> bool {
        let Some(stored) = record else { return false };
        let version = (key.clone(), stored.revision.0);
        self.history().successors.get(&version).is_some_and(|(_, at)| *at <= sequence)
    }

    /// Returns the current record. Repeats lost writes first if `record` is outdated.
    async fn current(
        &self,
        key: &Key,
        mut record: Option<LoadedRecord>,
        mut sequence: u64,
        now: Timestamp,
    ) -> Result<Option<LoadedRecord>> {
        for _ in 0..MAX_REPLAYS {
            let Some(stored) = record.as_ref().filter(|_| self.is_stale(key, record.as_ref(), sequence)) else {
                return Ok(record);
            };
            self.replay(key, stored.revision, now).await?;
            sequence = self.sequence();
            record = self.inner.load(key, now).await?;
        }
        if self.is_stale(key, record.as_ref(), sequence) {
            return Err(StoreError("the store lost an acknowledged write that cannot be repeated".to_owned()));
        }
        Ok(record)
    }

    /// Repeats the writes that came after `stale_revision`, each with its original revision. Another process that loads
    /// a record in between recognises it as outdated and continues.
    async fn replay(&self, key: &Key, stale_revision: Revision, now: Timestamp) -> Result<()> {
        tracing::error!("the store lost an acknowledged write, as in a fail-over; repeating it");
        metrics::counter!(LOST_WRITES).increment(1);
        let mut current = stale_revision;
        while let Some(successor) = self.successor(key, current) {
            match successor {
                Successor::Removed => {
                    self.inner.delete(key, Expect::Revision(current), now).await?;
                    return Ok(());
                }
                Successor::Evicted => return Ok(()),
                Successor::ReplacedBy(write, revision) => {
                    let expect = Expect::Revision(current);
                    let repeated = Write { expect, revision: Some(revision), ..(*write).clone() };
                    let WriteOutcome::Done(_) = self.inner.write(repeated, now).await? else { return Ok(()) };
                    current = revision;
                }
            }
        }
        Ok(())
    }
}

impl StoreDecorator for FailOverStore {
    fn inner(&self) -> &dyn Store {
        &*self.inner
    }

    async fn load(&self, key: &Key, now: Timestamp) -> Result<Option<LoadedRecord>> {
        let sequence = self.sequence();
        let record = self.inner.load(key, now).await?;
        self.current(key, record, sequence, now).await
    }

    async fn write(&self, write: Write, now: Timestamp) -> Result<WriteOutcome> {
        let Expect::Revision(previous) = write.expect else { return self.inner.write(write, now).await };
        if self.successor(&write.key, previous).is_some() {
            return Ok(WriteOutcome::Conflict);
        }
        let key = write.key.clone();
        let cached = (size(&write) <= MAX_VALUE_BYTES).then(|| Arc::new(write.clone()));
        let outcome = self.inner.write(write, now).await?;
        if let WriteOutcome::Done(revision) = outcome {
            let successor = cached.map_or(Successor::Evicted, |cached| Successor::ReplacedBy(cached, revision));
            self.history().remember((key, previous.0), successor, now);
        }
        Ok(outcome)
    }

    async fn delete(&self, key: &Key, expect: Expect, now: Timestamp) -> Result<bool> {
        let Expect::Revision(previous) = expect else { return self.inner.delete(key, expect, now).await };
        if self.successor(key, previous).is_some() {
            return Ok(false);
        }
        let deleted = self.inner.delete(key, expect, now).await?;
        if deleted {
            self.history().remember((key.clone(), previous.0), Successor::Removed, now);
        }
        Ok(deleted)
    }

    /// Loads and deletes the record in two steps, since its revision must be known.
    async fn take(&self, key: &Key, now: Timestamp) -> Result<Option<Vec<u8>>> {
        while let Some(stored) = StoreDecorator::load(self, key, now).await? {
            if StoreDecorator::delete(self, key, Expect::Revision(stored.revision), now).await? {
                return Ok(Some(stored.value));
            }
        }
        Ok(None)
    }

    async fn attempt(
        &self,
        count: &Key,
        policy: &Policy,
        record: &Key,
        now: Timestamp,
    ) -> Result<(Attempt, Option<LoadedRecord>)> {
        let sequence = self.sequence();
        let (attempt, loaded) = self.inner.attempt(count, policy, record, now).await?;
        Ok((attempt, self.current(record, loaded, sequence, now).await?))
    }
}

#[cfg(test)]
mod tests {
    use postern_core::testing::MemoryStore;

    use super::*;

    const NOW: Timestamp = Timestamp::from_secs(1_000_000_000);

    #[tokio::test]
    async fn overwrite_during_load_is_not_treated_as_lost_write() {
        let inner = Arc::new(MemoryStore::default());
        let (store, key) = (FailOverStore::new(inner.clone()), Key::new("slot", "record"));
        let port: &dyn Store = &store;
        let write = |expect, value: &[u8]| Write::new(key.clone(), expect, value.to_vec(), None);
        let Ok(WriteOutcome::Done(first)) = port.write(write(Expect::Absent, b"1"), NOW).await else {
            panic!("a write")
        };
        let sequence = store.sequence();
        let record = inner.load(&key, NOW).await.expect("store call succeeds");
        let overwritten = port.write(write(Expect::Revision(first), b"2"), NOW).await.expect("store call succeeds");
        let loaded = store.current(&key, record, sequence, NOW).await.expect("load succeeds").expect("a record");
        assert_eq!((loaded.revision, loaded.value), (first, b"1".to_vec()));
        let stored = inner.load(&key, NOW).await.expect("store call succeeds").expect("a record");
        assert_eq!(overwritten, WriteOutcome::Done(stored.revision), "nothing was written again");
    }
}
