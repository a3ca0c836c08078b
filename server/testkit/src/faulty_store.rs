//! A store with one-shot fault injection.

use std::sync::{Mutex, PoisonError};

use postern_core::model::Timestamp;
use postern_core::port::{Key, LoadedRecord, Store, StoreDecorator, StoreError};
use postern_core::rules::throttle::{Attempt, Policy};
use postern_testing::MemoryStore;

type Result<T> = std::result::Result<T, StoreError>;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FailureMode {
    /// The call fails and has no effect.
    Unavailable,
    /// The call takes effect but returns an error.
    ReplyLost,
    Panic,
    /// The call returns corrupt data.
    Corrupt,
}

#[derive(Default)]
pub struct FaultyStore {
    pub inner: MemoryStore,
    /// The number of store calls until the injected failure, and the failure mode.
    armed: Mutex<Option<(usize, FailureMode)>>,
}

impl FaultyStore {
    /// Schedules a single failure after `call` more successful store calls.
    pub fn fail_at(&self, call: usize, mode: FailureMode) {
        *self.armed.lock().unwrap_or_else(PoisonError::into_inner) = Some((call, mode));
    }

    /// Clears the scheduled failure. Returns `true` if it has already fired.
    pub fn disarm(&self) -> bool {
        self.armed.lock().unwrap_or_else(PoisonError::into_inner).take().is_none()
    }

    fn next_failure(&self) -> Option<FailureMode> {
        let mut armed = self.armed.lock().unwrap_or_else(PoisonError::into_inner);
        let (remaining, mode) = (*armed)?;
        *armed = remaining.checked_sub(1).map(|remaining| (remaining, mode));
        (remaining == 0).then_some(mode)
    }

    async fn maybe_fail<T>(&self, call: impl Future<Output = Result<T>> + Send, corrupt: fn(T) -> T) -> Result<T> {
        let error = || StoreError::Unavailable("the store is down".to_owned());
        match self.next_failure() {
            None => call.await,
            Some(FailureMode::Unavailable) => Err(error()),
            Some(FailureMode::ReplyLost) => call.await.and(Err(error())),
            Some(FailureMode::Panic) => panic!("a bug in the store"),
            Some(FailureMode::Corrupt) => call.await.map(corrupt),
        }
    }
}

fn corrupt_record(stored: Option<LoadedRecord>) -> Option<LoadedRecord> {
    stored.map(|stored| LoadedRecord { value: vec![0xc1; 40], ..stored })
}

impl StoreDecorator for FaultyStore {
    fn inner(&self) -> &dyn Store {
        &self.inner
    }

    async fn around<T: Send>(
        &self,
        _operation: &'static str,
        call: impl Future<Output = Result<T>> + Send,
    ) -> Result<T> {
        self.maybe_fail(call, |response| response).await
    }

    async fn load(&self, key: &Key, now: Timestamp) -> Result<Option<LoadedRecord>> {
        self.maybe_fail(self.inner.load(key, now), corrupt_record).await
    }

    async fn take(&self, key: &Key, now: Timestamp) -> Result<Option<Vec<u8>>> {
        self.maybe_fail(self.inner.take(key, now), |taken| taken.map(|_| vec![0xc1; 40])).await
    }

    async fn attempt(
        &self,
        count: &Key,
        policy: &Policy,
        record: &Key,
        now: Timestamp,
    ) -> Result<(Attempt, Option<LoadedRecord>)> {
        let corrupt = |(attempt, stored)| (attempt, corrupt_record(stored));
        self.maybe_fail(self.inner.attempt(count, policy, record, now), corrupt).await
    }

    async fn recent_each(&self, logs: &[Key], limit: usize, now: Timestamp) -> Result<Vec<Vec<Vec<u8>>>> {
        let corrupt = |logs: Vec<Vec<Vec<u8>>>| logs.into_iter().map(|log| vec![vec![0xc1; 40]; log.len()]).collect();
        self.maybe_fail(self.inner.recent_each(logs, limit, now), corrupt).await
    }
}
