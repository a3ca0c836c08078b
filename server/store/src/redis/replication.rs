//! Waits until the replicas have the data that a request has read.
//!
//! A write that no replica acknowledges fails, but stays on the primary until a failover discards it. If the client
//! retries, the request reads that write, finds nothing left to do, and would report a success that a failover could
//! still undo. The response to a request for a change must therefore wait until its reads are replicated too.

use std::cell::RefCell;

use fred::interfaces::LuaInterface as _;
use fred::prelude::{FredResult, Value};
use postern_core::port::StoreError;

use super::client::Client;
use super::connections::Pool;
use super::errors::to_store_error;
use super::keys::KeyNames;

pub(super) const BARRIER_SCRIPT: &str = include_str!("scripts/barrier.lua");

tokio::task_local! {
    static BARRIERS: RefCell<Vec<Barrier>>;
}

/// The Redis primaries that a future has read from. The list is empty with the embedded store, or if writes
/// wait for no replica.
#[derive(Clone)]
#[must_use = "call `confirm` before reporting a success"]
pub struct Reads(Vec<Barrier>);

/// A dummy write to one primary. Replication is ordered, so once the replicas have this write, they also have
/// everything that was read there before it.
#[derive(Clone)]
struct Barrier {
    /// The connection pool that the data was read through. The dummy write uses the same pool, which never reconnects.
    /// After a failover the write therefore fails, and a new primary cannot confirm data that only the old primary had.
    pool: Pool,
    key: String,
    replicas: u32,
}

impl Reads {
    /// Runs `work`, and returns its output with the primaries that it has read from. Reads in tasks that it spawns are
    /// not tracked.
    pub async fn track<F: Future>(work: F) -> (F::Output, Self) {
        let tracked = async { (work.await, Self(BARRIERS.with(RefCell::take))) };
        BARRIERS.scope(RefCell::default(), tracked).await
    }

    /// Waits until everything that was read is stored as safely as a successful write.
    ///
    /// # Errors
    ///
    /// Fails if too few replicas acknowledge the data, or if the connections to a primary have been closed since the
    /// read.
    pub async fn confirm(self) -> Result<(), StoreError> {
        for barrier in self.0 {
            Box::pin(barrier.replicate()).await.map_err(to_store_error)?;
        }
        Ok(())
    }

    /// Notes that `pool` has replied to a command for `key`. Does nothing outside of [`track`](Self::track).
    pub(super) fn record(pool: &Pool, key: &str, names: &KeyNames, replicas: u32) {
        if replicas == 0 || key.is_empty() {
            return;
        }

        Barrier { pool: pool.clone(), key: names.barrier(key), replicas }.record();
    }

    /// Counts reads that another task has made as reads of the current one.
    pub(super) fn adopt(self) {
        self.0.into_iter().for_each(Barrier::record);
    }
}

impl Barrier {
    fn record(self) {
        let _ = BARRIERS.try_with(|barriers| {
            let mut barriers = barriers.borrow_mut();
            if !barriers.iter().any(|barrier| barrier.pool.is_same_as(&self.pool)) {
                barriers.push(self);
            }
        });
    }

    async fn replicate(self) -> FredResult<Value> {
        let Self { pool, key, replicas } = self;
        let write = |client: Client| async move { client.eval(BARRIER_SCRIPT, vec![key], Vec::<Value>::new()).await };
        pool.wait_queue().replicate(replicas, write).await
    }
}
