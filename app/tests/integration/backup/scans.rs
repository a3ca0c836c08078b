//! Checks that no code writes to the store while it has a scan open. The embedded store cannot reuse pages during a
//! scan, so such writes would make its file grow.

use std::sync::Arc;

use async_trait::async_trait;
use postern_core::model::Timestamp;
use postern_core::port::{Scan, Scope, Store, StoreDecorator, StoreError, StoredValue};
use postern_testing::MemoryStore;

use crate::harness::restore::{back_up, restore_over};
use crate::harness::{ADA, Options, TestApp, address};

const READS: [&str; 7] = ["load", "load_each", "range", "throttle_state", "full_until", "recent_each", "ping"];

/// A store that panics on a write while a scan is open.
struct ReadOnlyDuringScans {
    store: Arc<MemoryStore>,
    /// Each open scan holds a clone of this `Arc`, so its reference count shows whether a scan is open.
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
    let restored = TestApp::start(Options {
        store,
        decorate: |store, _| Arc::new(ReadOnlyDuringScans { store, scan_guard: Arc::default() }),
        ..app.peer()
    })
    .await;
    restored.portal.backups.complete_restore(&report, backup.as_of, |_, _| ()).await.expect("a store");

    restored.portal.admin.inspection().account(&address(ADA)).await.expect("the address is indexed again");
    let emails = restored.emails().await;
    assert_eq!(emails.iter().filter(|email| email.text.expose().contains("from a backup")).count(), 1);
}
