//! Store decorators that measure the duration of every operation and count its errors.

use std::collections::HashMap;
use std::sync::Arc;

use async_trait::async_trait;
use postern_app::session::SessionRecords;
use postern_core::model::Timestamp;
use postern_core::port::{Lane, LeasedJob, STORE_OPERATIONS, Store, StoreDecorator, StoreFault};
use tower_sessions::session::{Id, Record};
use tower_sessions::session_store;

use crate::figures::{Operation, PortalMetrics};

type Result<T> = std::result::Result<T, StoreFault>;

/// Measures each operation of a store.
pub struct TimedStore {
    inner: Arc<dyn Store>,
    operations: HashMap<&'static str, Operation>,
    figures: PortalMetrics,
}

impl TimedStore {
    pub fn new(inner: Arc<dyn Store>, figures: &PortalMetrics) -> Self {
        let operations = STORE_OPERATIONS.iter().map(|name| (*name, figures.operation(name))).collect();
        Self { inner, operations, figures: figures.clone() }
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
            // Every error of the store port is a failure of the store.
            Some(operation) => operation.timed(call, |_| true).await,
            None => call.await,
        }
    }

    /// Also counts metrics that the store itself records, since no other layer does so for the worker of the mail
    /// queue.
    async fn lease(&self, lane: Lane, until: Timestamp, now: Timestamp) -> Result<Option<LeasedJob>> {
        self.around("lease", self.figures.within(self.inner.lease(lane, until, now))).await
    }
}

/// Measures each operation of a session store.
pub struct TimedSessions<S> {
    inner: S,
    create: Operation,
    save: Operation,
    load: Operation,
    delete: Operation,
}

impl<S> TimedSessions<S> {
    pub fn new(inner: S, figures: &PortalMetrics) -> Self {
        let of = |name| figures.operation(name);
        let [create, save, load, delete] = ["session_create", "session_save", "session_load", "session_delete"].map(of);
        Self { inner, create, save, load, delete }
    }
}

#[async_trait]
impl<S: SessionRecords> SessionRecords for TimedSessions<S> {
    async fn insert(&self, record: Record, expires_at: Timestamp) -> session_store::Result<bool> {
        self.create.timed(self.inner.insert(record, expires_at), |_| true).await
    }

    async fn update(&self, record: Record, expires_at: Timestamp) -> session_store::Result<()> {
        self.save.timed(self.inner.update(record, expires_at), |_| true).await
    }

    async fn get(&self, id: &Id) -> session_store::Result<Option<Record>> {
        self.load.timed(self.inner.get(id), |_| true).await
    }

    async fn remove(&self, id: &Id) -> session_store::Result<bool> {
        self.delete.timed(self.inner.remove(id), |_| true).await
    }
}
