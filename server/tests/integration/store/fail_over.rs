//! `FailOverStore` reapplies acknowledged writes that a fail-over rolled back.

use std::sync::Arc;
use std::time::Duration;

use postern::store::FailOverStore;
use postern_core::model::Timestamp;
use postern_core::port::{Expect, Key, LogEntry, Revision, SideEffects, Store, Write, WriteOutcome};
use postern_core::rules::throttle::{Attempt, Policy};
use postern_core::testing::MemoryStore;

const NOW: Timestamp = Timestamp::from_secs(1_000_000_000);
const POLICY: Policy = Policy {
    free_attempts: 100,
    first_wait: Duration::ZERO,
    max_wait: Duration::ZERO,
    escalates_at: u32::MAX,
    max_escalated_wait: Duration::ZERO,
    blocked_at: 200,
    ttl: Duration::from_hours(1),
};

fn make_store() -> std::future::Ready<(Arc<dyn Store>, ())> {
    std::future::ready((Arc::new(FailOverStore::new(Arc::new(MemoryStore::default()))), ()))
}

postern_core::store_suite!(make_store);

/// A `FailOverStore` around a store that can be rolled back.
struct Fixture {
    inner: Arc<MemoryStore>,
    store: FailOverStore,
    key: Key,
}

impl Fixture {
    fn new() -> Self {
        let inner = Arc::new(MemoryStore::default());
        Self { store: FailOverStore::new(inner.clone()), inner, key: Key::new("slot", "record") }
    }

    async fn write(&self, expect: Expect, value: &[u8]) -> WriteOutcome {
        self.store
            .write(Write::new(self.key.clone(), expect, value.to_vec(), None), NOW)
            .await
            .expect("the store responds")
    }

    async fn write_ok(&self, expect: Expect, value: &[u8]) -> Revision {
        match self.write(expect, value).await {
            WriteOutcome::Done(revision) => revision,
            other @ WriteOutcome::Conflict => panic!("{other:?}"),
        }
    }

    async fn value(&self) -> Option<Vec<u8>> {
        self.store.load(&self.key, NOW).await.expect("the store responds").map(|stored| stored.value)
    }
}

#[tokio::test]
async fn rolled_back_write_is_reapplied_before_a_read() {
    let fixture = Fixture::new();
    let first = fixture.write_ok(Expect::Absent, b"1").await;
    let snapshot = fixture.inner.snapshot();
    let second = fixture.write_ok(Expect::Revision(first), b"2").await;
    fixture.write_ok(Expect::Revision(second), b"3").await;
    fixture.inner.restore_snapshot(&snapshot);
    assert_eq!(fixture.value().await, Some(b"3".to_vec()));
    fixture.inner.restore_snapshot(&snapshot);
    let (attempt, found) =
        fixture.store.attempt(&fixture.key, &POLICY, &fixture.key, NOW).await.expect("the store responds");
    assert_eq!((attempt, found.map(|stored| stored.value)), (Attempt::Allowed(1), Some(b"3".to_vec())));
}

#[tokio::test]
async fn partly_reapplied_writes_are_completed() {
    let fixture = Fixture::new();
    let first = fixture.write_ok(Expect::Absent, b"1").await;
    let snapshot = fixture.inner.snapshot();
    let second = fixture.write_ok(Expect::Revision(first), b"2").await;
    let third = fixture.write_ok(Expect::Revision(second), b"3").await;
    fixture.inner.restore_snapshot(&snapshot);
    // Simulates a recovery that stopped after the first lost write.
    let rewrite = Write::new(fixture.key.clone(), Expect::Revision(first), b"2".to_vec(), None);
    let rewrite = Write { revision: Some(second), ..rewrite };
    assert_eq!(fixture.inner.write(rewrite, NOW).await.expect("the store responds"), WriteOutcome::Done(second));
    let found = fixture.store.load(&fixture.key, NOW).await.expect("the store responds").expect("a record");
    assert_eq!((found.value, found.revision), (b"3".to_vec(), third));
    assert_eq!(fixture.write(Expect::Revision(second), b"a replay").await, WriteOutcome::Conflict);
}

#[tokio::test]
async fn write_expecting_a_rolled_back_revision_conflicts() {
    let fixture = Fixture::new();
    let first = fixture.write_ok(Expect::Absent, b"1").await;
    let snapshot = fixture.inner.snapshot();
    fixture.write_ok(Expect::Revision(first), b"2").await;
    fixture.inner.restore_snapshot(&snapshot);
    assert_eq!(fixture.write(Expect::Revision(first), b"again").await, WriteOutcome::Conflict);
    assert!(!fixture.store.delete(&fixture.key, Expect::Revision(first), NOW).await.expect("the store responds"));
}

#[tokio::test]
async fn rolled_back_delete_is_reapplied() {
    let fixture = Fixture::new();
    let first = fixture.write_ok(Expect::Absent, b"1").await;
    let snapshot = fixture.inner.snapshot();
    assert!(fixture.store.delete(&fixture.key, Expect::Revision(first), NOW).await.expect("the store responds"));
    fixture.inner.restore_snapshot(&snapshot);
    assert_eq!(fixture.value().await, None);
    assert_eq!(fixture.inner.load(&fixture.key, NOW).await.expect("the store responds"), None, "it was deleted again");
}

#[tokio::test]
async fn consumed_record_stays_consumed_after_rollback() {
    let fixture = Fixture::new();
    fixture.write_ok(Expect::Absent, b"1").await;
    let snapshot = fixture.inner.snapshot();
    assert!(fixture.store.take(&fixture.key, NOW).await.expect("the store responds").is_some());
    fixture.inner.restore_snapshot(&snapshot);
    assert_eq!(fixture.store.take(&fixture.key, NOW).await.expect("the store responds"), None);
}

#[tokio::test]
async fn lost_write_is_reapplied_with_its_side_effects() {
    let fixture = Fixture::new();
    let first = fixture.write_ok(Expect::Absent, b"1").await;
    let snapshot = fixture.inner.snapshot();
    let (log, other) = (Key::new("slot", "log"), Key::new("slot", "other"));
    let effects = SideEffects {
        event: Some(LogEntry { log: log.clone(), value: b"event".to_vec(), capacity: 5, expires_at: None }),
        records: vec![(other.clone(), Some(b"beside".to_vec()))],
        reset: None,
    };
    let write = Write::new(fixture.key.clone(), Expect::Revision(first), b"2".to_vec(), None).effects(effects);
    assert!(matches!(fixture.store.write(write, NOW).await.expect("the store responds"), WriteOutcome::Done(_)));
    fixture.inner.restore_snapshot(&snapshot);
    assert_eq!(fixture.value().await, Some(b"2".to_vec()));
    assert_eq!(fixture.store.recent(&log, 5, NOW).await.expect("the store responds"), [b"event".to_vec()]);
    assert!(fixture.store.load(&other, NOW).await.expect("the store responds").is_some());
}

#[tokio::test]
async fn newer_write_by_another_process_is_kept() {
    let fixture = Fixture::new();
    let first = fixture.write_ok(Expect::Absent, b"1").await;
    fixture.write_ok(Expect::Revision(first), b"2").await;
    let write = Write::new(fixture.key.clone(), Expect::Anything, b"by another process".to_vec(), None);
    fixture.inner.write(write, NOW).await.expect("the store responds");
    assert_eq!(fixture.value().await, Some(b"by another process".to_vec()));
}

#[tokio::test]
async fn rollback_of_oversized_write_causes_read_error_and_write_conflict() {
    let fixture = Fixture::new();
    let first = fixture.write_ok(Expect::Absent, b"1").await;
    let snapshot = fixture.inner.snapshot();
    fixture.write_ok(Expect::Revision(first), &vec![2; 100_000]).await;
    fixture.inner.restore_snapshot(&snapshot);
    fixture.store.load(&fixture.key, NOW).await.expect_err("the former value");
    assert_eq!(fixture.write(Expect::Revision(first), b"again").await, WriteOutcome::Conflict);
}

#[tokio::test]
async fn writes_older_than_an_hour_are_not_reapplied() {
    let fixture = Fixture::new();
    let first = fixture.write_ok(Expect::Absent, b"1").await;
    let snapshot = fixture.inner.snapshot();
    fixture.write_ok(Expect::Revision(first), b"2").await;
    fixture.inner.restore_snapshot(&snapshot);
    let later = NOW + Duration::from_hours(1);
    let other = Write::new(Key::new("slot", "other"), Expect::Absent, b"1".to_vec(), None);
    let WriteOutcome::Done(revision) = fixture.store.write(other.clone(), later).await.expect("the store responds")
    else {
        panic!()
    };
    let other = Write { expect: Expect::Revision(revision), ..other };
    fixture.store.write(other, later).await.expect("the store responds");
    let found = fixture.store.load(&fixture.key, later).await.expect("the store responds").expect("a record");
    assert_eq!(found.value, b"1");
}
