//! Replays writes lost in a Redis failover, so that one-time codes stay single-use. The process tracks the revisions
//! that it replaced or deleted. If a read returns such a revision, the lost write is replayed first.
//!
//! Writes by other instances are not tracked; use `redis.wait_replicas` to protect them.

use std::collections::{HashMap, VecDeque};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use postern_core::model::Timestamp;
use postern_core::port::{Expect, Key, LoadedRecord, Revision, Store, StoreDecorator, StoreError, Write, WriteOutcome};
use postern_core::rules::throttle::{Attempt, Policy};

use super::error::Result;
use crate::telemetry::metrics::LOST_WRITES;

/// Retention of the write history. Exceeds the failover time and the lifetime of codes, challenges and sign-ins.
const HISTORY_TTL: Duration = Duration::from_hours(1);
/// Maximum number of history entries (a few hundred bytes each). The oldest are evicted first.
const MAX_WRITES: usize = 200_000;
/// Memory budget for cached write values. Beyond it, the oldest values are evicted but their revisions are kept, so
/// losing those writes causes an error rather than a stale read.
const MAX_TOTAL_BYTES: usize = 64 << 20;
/// Maximum number of attempts to replay a lost write, which may race with other requests.
const MAX_REPLAYS: u32 = 4;
/// Larger values are not cached for replay.
const MAX_VALUE_BYTES: usize = 64 << 10;

/// A store that preserves the acknowledged writes of this process across a failover.
pub struct FailOverStore {
    inner: Arc<dyn Store>,
    history: Mutex<History>,
}

/// The operation that superseded a record revision.
#[derive(Clone)]
enum Successor {
    /// The superseding write and the revision that it created.
    ReplacedBy(Arc<Write>, Revision),
    /// Superseded by a write whose value is not cached.
    Evicted,
    Removed,
}

#[derive(Default)]
struct History {
    /// The successor of each replaced revision, with its sequence number.
    successors: HashMap<Version, (Successor, u64)>,
    /// Sequence number of the most recently tracked write.
    sequence: u64,
    /// All tracked revisions, oldest first.
    order: VecDeque<(Timestamp, Version)>,
    /// Revisions with a cached value, and that value's size in bytes, oldest first.
    cached: VecDeque<(Version, usize)>,
    bytes: usize,
}

/// A record's store key and revision number.
type Version = (Key, u64);

impl History {
    fn track(&mut self, version: Version, successor: Successor, now: Timestamp) {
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
    let side_effect_sizes = write.effects.records.iter().filter_map(|(_, value)| value.as_ref()).map(Vec::len);
    let event = write.effects.event.as_ref().map_or(0, |event| event.value.len());
    write.value.len() + event + side_effect_sizes.sum::<usize>()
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

    /// Returns the current history sequence number. Call this before reading from the store.
    fn sequence(&self) -> u64 {
        self.history().sequence
    }

    /// Returns whether `record` had already been superseded at `sequence`, which indicates a lost write. Writes that
    /// raced with the read are ignored.
    fn is_stale(&self, key: &Key, record: Option<&LoadedRecord>, sequence: u64) -> bool {
        let Some(stored) = record else { return false };
        let version = (key.clone(), stored.revision.0);
        self.history().successors.get(&version).is_some_and(|(_, at)| *at <= sequence)
    }

    /// Returns the up-to-date record, first replaying lost writes if `record` is stale.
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
            return Err(StoreError("the store lost an acknowledged write that cannot be replayed".to_owned()));
        }
        Ok(record)
    }

    /// Replays the writes that followed `stale_revision`. Original revision numbers are reused, so that other instances
    /// can detect and replay their own subsequent writes.
    async fn replay(&self, key: &Key, stale_revision: Revision, now: Timestamp) -> Result<()> {
        tracing::error!("the store lost an acknowledged write, probably in a failover; replaying it");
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
                    let replayed_write = Write { expect, revision: Some(revision), ..(*write).clone() };
                    let WriteOutcome::Done(_) = self.inner.write(replayed_write, now).await? else { return Ok(()) };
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
            self.history().track((key, previous.0), successor, now);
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
            self.history().track((key.clone(), previous.0), Successor::Removed, now);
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
        let dyn_store: &dyn Store = &store;
        let write = |expect, value: &[u8]| Write::new(key.clone(), expect, value.to_vec(), None);
        let Ok(WriteOutcome::Done(first)) = dyn_store.write(write(Expect::Absent, b"1"), NOW).await else {
            panic!("a write")
        };
        let sequence = store.sequence();
        let record = inner.load(&key, NOW).await.expect("store call succeeds");
        let overwritten =
            dyn_store.write(write(Expect::Revision(first), b"2"), NOW).await.expect("store call succeeds");
        let loaded = store.current(&key, record, sequence, NOW).await.expect("load succeeds").expect("a record");
        assert_eq!((loaded.revision, loaded.value), (first, b"1".to_vec()));
        let stored = inner.load(&key, NOW).await.expect("store call succeeds").expect("a record");
        assert_eq!(overwritten, WriteOutcome::Done(stored.revision), "nothing was written again");
    }
}
