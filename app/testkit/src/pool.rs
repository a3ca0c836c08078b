//! Blocking pool test doubles that spawn no threads.

use std::sync::atomic::{AtomicU32, Ordering};

use async_trait::async_trait;
use postern_core::port::{BlockingPool, Work, WorkError, WorkOrder, WorkSlot};

/// Runs all work immediately, on the calling thread.
#[derive(Clone, Copy, Debug, Default)]
pub struct InlinePool;

impl BlockingPool for InlinePool {
    fn reserve(&self, _: WorkOrder) -> Result<Box<dyn WorkSlot>, WorkError> {
        Ok(Box::new(Self))
    }
}

#[async_trait]
impl WorkSlot for InlinePool {
    async fn run(self: Box<Self>, work: Work) {
        work();
    }
}

/// Rejects all work and counts the refusals.
#[derive(Debug)]
pub struct BusyQueue {
    error: WorkError,
    refused: AtomicU32,
}

impl BusyQueue {
    /// Returns a pool that rejects all work with this error.
    pub const fn new(error: WorkError) -> Self {
        Self { error, refused: AtomicU32::new(0) }
    }

    /// Returns how many times work was rejected.
    pub fn refused(&self) -> u32 {
        self.refused.load(Ordering::SeqCst)
    }
}

impl BlockingPool for BusyQueue {
    fn reserve(&self, _: WorkOrder) -> Result<Box<dyn WorkSlot>, WorkError> {
        self.refused.fetch_add(1, Ordering::SeqCst);
        Err(self.error)
    }
}
