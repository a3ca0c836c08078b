//! The embedded store cannot reuse pages while a scan is open, so writing during a scan makes its file grow.

use std::sync::Arc;

use async_trait::async_trait;
use postern_app::backend::{Adapters, Settings};
use postern_app::{Services, factors};
use postern_core::model::Timestamp;
use postern_core::port::{Scan, Scope, Store, StoreDecorator, StoreError, StoredValue};
use postern_testing::{InlinePool, MemoryStore, SeededEntropy};

use crate::harness::masters;
use crate::harness::operator::{ADA, TestApp, address};
use crate::harness::restore::{back_up, restore_over};

const READS: [&str; 7] = ["load", "load_each", "range", "throttle_state", "full_until", "recent_each", "ping"];

/// A store that panics on a write while a scan is open.
struct ReadOnlyDuringScans {
    store: Arc<MemoryStore>,
    /// Each open scan holds a clone.
    scan_guard: Arc<()>,
}

struct GuardedScan {
    scan: Box<dyn Scan>,
    _guard: Arc<()>,
}

#[async_trait]
impl Scan for GuardedScan {
    async fn next(&mut self) -> Result<Option<Vec<StoredValue>>, StoreError> {
        self.scan.next().await
    }
}

impl StoreDecorator for ReadOnlyDuringScans {
    fn inner(&self) -> &dyn Store {
        &*self.store
    }

    async fn around<T: Send>(
        &self,
        operation: &'static str,
        call: impl Future<Output = Result<T, StoreError>> + Send,
    ) -> Result<T, StoreError> {
        assert!(READS.contains(&operation) || Arc::strong_count(&self.scan_guard) == 1, "{operation} during a scan");
        call.await
    }

    async fn scan(&self, scope: Scope, now: Timestamp) -> Result<Box<dyn Scan>, StoreError> {
        let scan = Store::scan(self.inner(), scope, now).await?;
        Ok(Box::new(GuardedScan { scan, _guard: Arc::clone(&self.scan_guard) }))
    }
}

#[tokio::test]
async fn completing_a_restore_rebuilds_and_notifies_without_writing_during_a_scan() {
    let app = TestApp::open().await;
    app.account(ADA).await;
    let backup = back_up(&app.portal, app.now()).await;
    let store = Arc::new(MemoryStore::default());
    let report = restore_over(&*store, &backup, app.now()).await.expect("a restore");
    let adapters = Adapters {
        store: Arc::new(ReadOnlyDuringScans { store: store.clone(), scan_guard: Arc::default() }),
        clock: app.clock.clone(),
        entropy: Arc::new(SeededEntropy::new(7)),
        blocking_pool: Arc::new(InlinePool),
        on_email_queued: Arc::new(|| {}),
    };
    let methods = factors::built_in(1).methods();
    let portal = Services::open(adapters, &masters(&[1]), Settings::default(), methods).await.expect("startup");
    portal.maintenance.complete_restore(&report, backup.as_of).await.expect("a store");

    let restored = TestApp { store, clock: app.clock.clone(), portal };
    restored.portal.admin.account(&address(ADA)).await.expect("the address is indexed again");
    let emails = restored.emails().await;
    assert_eq!(emails.iter().filter(|email| email.text.expose().contains("from a backup")).count(), 1);
}
