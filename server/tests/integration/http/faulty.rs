//! A store that breaks at a call of the test's choice, in a way of its choice, and is whole again afterwards.

use std::sync::{Mutex, PoisonError};

use postern_core::model::Timestamp;
use postern_core::port::{Key, LoadedRecord, Store, StoreDecorator, StoreFault};
use postern_core::rules::throttle::{Attempt, Policy};
use postern_core::testing::MemoryStore;

type Result<T> = std::result::Result<T, StoreFault>;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Break {
    /// It does not answer, and did nothing.
    Away,
    /// It did it, but the answer is lost.
    AnswerLost,
    /// A bug of ours.
    Panic,
    /// What it gives back is not what it was given.
    Garbled,
}

#[derive(Default)]
pub struct FaultyStore {
    pub inner: MemoryStore,
    /// After so many calls more.
    armed: Mutex<Option<(usize, Break)>>,
}

impl FaultyStore {
    /// Breaks once, at call number `call` from now on, counted from 0.
    pub fn break_at(&self, call: usize, how: Break) {
        *self.armed.lock().unwrap_or_else(PoisonError::into_inner) = Some((call, how));
    }

    /// Whether it broke since it was armed; it is whole from now on.
    pub fn mend(&self) -> bool {
        self.armed.lock().unwrap_or_else(PoisonError::into_inner).take().is_none()
    }

    fn due(&self) -> Option<Break> {
        let mut armed = self.armed.lock().unwrap_or_else(PoisonError::into_inner);
        let (left, how) = (*armed)?;
        *armed = left.checked_sub(1).map(|left| (left, how));
        (left == 0).then_some(how)
    }

    async fn perhaps<T>(&self, act: impl Future<Output = Result<T>> + Send, garble: fn(T) -> T) -> Result<T> {
        let lost = || StoreFault("the store is down".to_owned());
        match self.due() {
            None => act.await,
            Some(Break::Away) => Err(lost()),
            Some(Break::AnswerLost) => act.await.and(Err(lost())),
            Some(Break::Panic) => panic!("a bug in the store"),
            Some(Break::Garbled) => act.await.map(garble),
        }
    }
}

fn garbled(stored: Option<LoadedRecord>) -> Option<LoadedRecord> {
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
        self.perhaps(call, |answer| answer).await
    }

    async fn load(&self, key: &Key, now: Timestamp) -> Result<Option<LoadedRecord>> {
        self.perhaps(self.inner.load(key, now), garbled).await
    }

    async fn take(&self, key: &Key, now: Timestamp) -> Result<Option<Vec<u8>>> {
        self.perhaps(self.inner.take(key, now), |taken| taken.map(|_| vec![0xc1; 40])).await
    }

    async fn attempt(
        &self,
        count: &Key,
        policy: &Policy,
        record: &Key,
        now: Timestamp,
    ) -> Result<(Attempt, Option<LoadedRecord>)> {
        let garble = |(attempt, stored)| (attempt, garbled(stored));
        self.perhaps(self.inner.attempt(count, policy, record, now), garble).await
    }

    async fn recent_each(&self, logs: &[Key], most: usize, now: Timestamp) -> Result<Vec<Vec<Vec<u8>>>> {
        let garble = |logs: Vec<Vec<Vec<u8>>>| logs.into_iter().map(|log| vec![vec![0xc1; 40]; log.len()]).collect();
        self.perhaps(self.inner.recent_each(logs, most, now), garble).await
    }
}
