//! The limit for the usage of all vaults together.
//!
//! The store has one sum: the storage that is reserved. Each process reserves it in blocks, so that not every change of a
//! vault writes the same record. What a process had reserved and not used when it ended stays reserved until the next
//! [count](Quota::correct).
//!
//! A count reads the vaults one after the other, while they change. Its result can therefore be too low by what other
//! processes have reserved and not used, at most two blocks each. By that much the limit can be exceeded.

use std::sync::{Mutex, PoisonError};

use super::records::quota_key;
use postern_core::port::{Store, StoreFault, Tally};

/// The number of blocks into which the quota is divided. A smaller quota is reserved byte by byte.
const BLOCKS: u64 = 1_024;
const MIN_DIVIDED_BYTES: u64 = 1 << 20;

pub(super) struct Quota {
    max_bytes: u64,
    /// The storage that this process has reserved and not used, in bytes.
    unused: Mutex<u64>,
}

impl Quota {
    pub const fn new(max_bytes: u64) -> Self {
        Self { max_bytes, unused: Mutex::new(0) }
    }

    pub const fn max_bytes(&self) -> u64 {
        self.max_bytes
    }

    const fn block(&self) -> u64 {
        if self.max_bytes < MIN_DIVIDED_BYTES { 0 } else { self.max_bytes / BLOCKS }
    }

    /// Reserves storage. Returns whether the limit allows it.
    pub async fn reserve(&self, store: &dyn Store, bytes: u64) -> Result<bool, StoreFault> {
        let missing = bytes - self.take(bytes);
        if missing == 0 {
            return Ok(true);
        }
        for extra in [self.block(), 0] {
            if self.change(store, missing.saturating_add(extra).cast_signed()).await?.is_some() {
                self.put_back(extra);
                return Ok(true);
            }
        }
        self.put_back(bytes - missing);
        Ok(false)
    }

    /// Releases storage that is not needed any more.
    pub async fn release(&self, store: &dyn Store, bytes: u64) -> Result<(), StoreFault> {
        let unused = self.put_back(bytes);
        if unused > 2 * self.block() {
            let surplus = self.take(unused - self.block());
            self.change(store, -surplus.cast_signed()).await?;
        }
        Ok(())
    }

    /// Returns the reserved storage, as the beginning of a count.
    pub async fn begin_count(&self, store: &dyn Store) -> Result<u64, StoreFault> {
        self.take(u64::MAX);
        Ok(self.change(store, 0).await?.unwrap_or_default())
    }

    /// Corrects the reserved storage. `reserved` is what it was when the count began, and `counted` the usage of all
    /// vaults. What changed since then stays.
    pub async fn correct(&self, store: &dyn Store, reserved: u64, counted: u64) -> Result<(), StoreFault> {
        let by = counted.cast_signed() - reserved.cast_signed();
        store.tally(&Tally { key: quota_key(), by, most: u64::MAX }).await.map(drop)
    }

    async fn change(&self, store: &dyn Store, by: i64) -> Result<Option<u64>, StoreFault> {
        store.tally(&Tally { key: quota_key(), by, most: self.max_bytes }).await
    }

    /// Takes up to `bytes` of what this process has reserved.
    fn take(&self, bytes: u64) -> u64 {
        let mut unused = self.unused.lock().unwrap_or_else(PoisonError::into_inner);
        let taken = bytes.min(*unused);
        *unused -= taken;
        taken
    }

    fn put_back(&self, bytes: u64) -> u64 {
        let mut unused = self.unused.lock().unwrap_or_else(PoisonError::into_inner);
        *unused += bytes;
        *unused
    }
}

#[cfg(test)]
mod tests {
    use postern_core::testing::MemoryStore;

    use super::*;

    /// A limit with blocks of 1,024 bytes.
    const LIMIT: u64 = MIN_DIVIDED_BYTES;

    async fn reserved(store: &MemoryStore) -> u64 {
        store.tally(&Tally { key: quota_key(), by: 0, most: 0 }).await.expect("a store").expect("a sum")
    }

    #[tokio::test]
    async fn most_changes_do_not_write_the_sum() {
        let (store, quota) = (MemoryStore::default(), Quota::new(LIMIT));
        for _ in 0..10 {
            assert!(quota.reserve(&store, 100).await.expect("a store"));
        }
        assert_eq!(reserved(&store).await, 100 + 1_024);
        assert!(quota.reserve(&store, 3_000).await.expect("a store"));
        quota.release(&store, 900).await.expect("a store");
        assert_eq!(reserved(&store).await, 4_000 + 1_024);
        quota.release(&store, 3_100).await.expect("a store");
        assert_eq!(reserved(&store).await, 1_024, "a block stays with the process");
    }

    #[tokio::test]
    async fn the_last_byte_can_be_reserved_and_not_one_more() {
        let (store, quota) = (MemoryStore::default(), Quota::new(LIMIT));
        assert!(quota.reserve(&store, LIMIT - 1_500).await.expect("a store"));
        assert!(quota.reserve(&store, 1_200).await.expect("a store"));
        assert!(!quota.reserve(&store, 301).await.expect("a store"));
        assert!(quota.reserve(&store, 300).await.expect("a store"));
        assert!(!quota.reserve(&store, 1).await.expect("a store"));
        assert_eq!(reserved(&store).await, LIMIT);
    }

    #[tokio::test]
    async fn count_frees_what_an_ended_process_had_reserved() {
        let store = MemoryStore::default();
        assert!(Quota::new(LIMIT).reserve(&store, 100).await.expect("a store"));
        let quota = Quota::new(LIMIT);
        assert!(quota.reserve(&store, 20).await.expect("a store"));
        let before = quota.begin_count(&store).await.expect("a store");
        assert_eq!(before, 100 + 20 + 2 * 1_024);
        assert!(quota.reserve(&store, 50).await.expect("a store"), "a vault that is not counted");
        quota.correct(&store, before, 120).await.expect("a store");
        assert_eq!(reserved(&store).await, 120 + 50 + 1_024);
    }
}
