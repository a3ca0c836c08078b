//! A store far away: between any two calls of one task all others get a turn or a few. On a test's single thread that
//! brings out a check followed by a write, and it is the same in every run.

use std::sync::Arc;

use postern_core::port::{Store, StoreDecorator, StoreFault};
use postern_core::testing::{MemoryStore, SeededEntropy};
use tokio::task::yield_now;

pub struct Interleaved {
    store: Arc<MemoryStore>,
    distances: SeededEntropy,
}

impl Interleaved {
    pub fn new(store: Arc<MemoryStore>, seed: u64) -> Self {
        Self { store, distances: SeededEntropy::new(seed) }
    }

    /// One to three turns of everybody else.
    async fn travel(&self) {
        for _ in 0..=self.distances.below(3) {
            yield_now().await;
        }
    }
}

impl StoreDecorator for Interleaved {
    fn inner(&self) -> &dyn Store {
        &*self.store
    }

    async fn around<T: Send>(
        &self,
        _operation: &'static str,
        call: impl Future<Output = Result<T, StoreFault>> + Send,
    ) -> Result<T, StoreFault> {
        self.travel().await;
        call.await
    }
}
