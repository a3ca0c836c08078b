//! Store decorators that measure the duration of every operation and count its errors.

use std::collections::HashMap;
use std::sync::Arc;

use async_trait::async_trait;
use postern_core::model::{HashedSessionId, Timestamp};
use postern_core::port::{Durability, STORE_OPERATIONS, SessionRecords, Store, StoreDecorator, WriteOutcome};
use postern_platform::telemetry::metrics::Operation;

use super::error::Result;

/// A store decorator that records latency and error metrics.
pub struct TimedStore {
    inner: Arc<dyn Store>,
    operations: HashMap<&'static str, Operation>,
}

impl TimedStore {
    pub fn new(inner: Arc<dyn Store>) -> Self {
        let operations = STORE_OPERATIONS.iter().map(|name| (*name, Operation::new(name))).collect();
        Self { inner, operations }
    }
}

impl StoreDecorator for TimedStore {
    fn inner(&self) -> &dyn Store {
        &*self.inner
    }

    async fn around<T: Send>(
        &self,
        operation: &'static str,
        call: impl Future<Output = Result<T>> + Send,
    ) -> Result<T> {
        match self.operations.get(operation) {
            Some(operation) => operation.timed(call).await,
            None => call.await,
        }
    }
}

/// A session store decorator that records latency and error metrics.
pub(crate) struct TimedSessionRecords<S> {
    inner: S,
    create: Operation,
    save: Operation,
    load: Operation,
    delete: Operation,
}

impl<S> TimedSessionRecords<S> {
    pub fn new(inner: S) -> Self {
        let [create, save, load, delete] =
            ["session_create", "session_save", "session_load", "session_delete"].map(Operation::new);
        Self { inner, create, save, load, delete }
    }
}

#[async_trait]
impl<S: SessionRecords> SessionRecords for TimedSessionRecords<S> {
    async fn insert(
        &self,
        id: HashedSessionId,
        ciphertext: Vec<u8>,
        expires_at: Timestamp,
        durability: Durability,
    ) -> Result<WriteOutcome<()>> {
        self.create.timed(self.inner.insert(id, ciphertext, expires_at, durability)).await
    }

    async fn update(&self, id: HashedSessionId, ciphertext: Vec<u8>, expires_at: Timestamp) -> Result<()> {
        self.save.timed(self.inner.update(id, ciphertext, expires_at)).await
    }

    async fn renew(&self, id: HashedSessionId, expires_at: Timestamp) -> Result<()> {
        self.save.timed(self.inner.renew(id, expires_at)).await
    }

    async fn get(&self, id: HashedSessionId) -> Result<Option<Vec<u8>>> {
        self.load.timed(self.inner.get(id)).await
    }

    async fn remove(&self, id: HashedSessionId) -> Result<bool> {
        self.delete.timed(self.inner.remove(id)).await
    }
}
