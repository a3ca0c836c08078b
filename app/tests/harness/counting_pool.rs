//! A blocking pool that runs jobs inline and counts them.

use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};

use async_trait::async_trait;
use postern_core::port::{BlockingPool, Work, WorkError, WorkOrder, WorkSlot};

#[derive(Default)]
pub struct CountingPool {
    reserved: AtomicU32,
    run: Arc<AtomicU32>,
}

impl CountingPool {
    pub fn slots_reserved(&self) -> u32 {
        self.reserved.load(Ordering::Relaxed)
    }

    pub fn jobs_run(&self) -> u32 {
        self.run.load(Ordering::Relaxed)
    }
}

impl BlockingPool for CountingPool {
    fn reserve(&self, _: WorkOrder) -> Result<Box<dyn WorkSlot>, WorkError> {
        self.reserved.fetch_add(1, Ordering::Relaxed);
        Ok(Box::new(Slot(Arc::clone(&self.run))))
    }
}

struct Slot(Arc<AtomicU32>);

#[async_trait]
impl WorkSlot for Slot {
    async fn run(self: Box<Self>, work: Work) {
        self.0.fetch_add(1, Ordering::Relaxed);
        work();
    }
}
