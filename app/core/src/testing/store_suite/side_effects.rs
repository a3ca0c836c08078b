//! Conformance tests for the atomic side effects of a write.

use super::{MINUTE, NOW, POLICY, SharedStore, key, run_concurrently, value, write, write_ok};
use crate::port::{Expect, Key, LogEntry, Revision, SideEffects, Tally, WriteOutcome};
use crate::rules::throttle::ThrottleState;

fn effects(event: &[u8]) -> SideEffects {
    let event = LogEntry { log: key("log"), value: event.to_vec(), capacity: 100, expires_at: Some(NOW + MINUTE) };
    SideEffects { reset: Some(key("count")), ..SideEffects::event(Some(event)) }
}

async fn two_failures(store: &SharedStore) {
    for _ in 0..2 {
        store.attempt(&key("count"), &POLICY, &key("record"), NOW).await.expect("store call");
    }
}

async fn events(store: &SharedStore) -> Vec<Vec<u8>> {
    store.recent(&key("log"), 100, NOW).await.expect("store call")
}

pub async fn write_resets_attempt_counter_and_logs_event(store: SharedStore) {
    two_failures(&store).await;
    write_ok(&store, write("record", Expect::Absent, b"one").effects(effects(b"event")), NOW).await;
    assert_eq!(store.throttle_state(&key("count"), NOW).await.expect("store call"), ThrottleState::NONE);
    assert_eq!(events(&store).await, [b"event"]);
    two_failures(&store).await;
    let only_event = SideEffects { reset: None, ..effects(b"second") };
    write_ok(&store, write("record", Expect::Anything, b"two").effects(only_event), NOW).await;
    assert_eq!(store.throttle_state(&key("count"), NOW).await.expect("store call").failures, 2);
    let only_reset = SideEffects { event: None, ..effects(b"") };
    write_ok(&store, write("record", Expect::Anything, b"three").effects(only_reset), NOW).await;
    assert_eq!(store.throttle_state(&key("count"), NOW).await.expect("store call"), ThrottleState::NONE);
    assert_eq!(events(&store).await, [b"second".to_vec(), b"event".to_vec()]);
}

pub async fn conflicting_write_neither_resets_nor_logs(store: SharedStore) {
    two_failures(&store).await;
    let revision = write_ok(&store, write("record", Expect::Absent, b"one"), NOW).await;
    for expect in [Expect::Absent, Expect::Revision(Revision(revision.0 ^ 1))] {
        let stale = write("record", expect, b"two").effects(effects(b"event"));
        assert_eq!(store.write(stale, NOW).await.expect("store call"), WriteOutcome::Conflict);
    }
    assert_eq!(store.throttle_state(&key("count"), NOW).await.expect("store call").failures, 2);
    assert!(events(&store).await.is_empty());
}

pub async fn one_of_fifty_concurrent_writes_logs_its_event(store: SharedStore) {
    let initial = write_ok(&store, write("record", Expect::Absent, b"one"), NOW).await;
    let results = run_concurrently(50, |task_id| {
        let store = store.clone();
        let update = write("record", Expect::Revision(initial), b"two").effects(effects(&[task_id]));
        async move { store.write(update, NOW).await.expect("store call") }
    })
    .await;
    let winners: Vec<u8> = (0..)
        .zip(results)
        .filter(|(_, outcome)| *outcome != WriteOutcome::Conflict)
        .map(|(task_id, _)| task_id)
        .collect();
    assert_eq!(events(&store).await, [winners]);
}

fn records<const N: usize>(records: [(&str, Option<&[u8]>); N]) -> SideEffects {
    let records = records.into_iter().map(|(name, value)| (key(name), value.map(<[u8]>::to_vec)));
    SideEffects { records: records.collect(), ..SideEffects::default() }
}

/// Returns the revision of a record.
async fn revision(store: &SharedStore, key: &Key) -> Revision {
    store.load(key, NOW).await.expect("store call").expect("a record").revision
}

pub async fn write_updates_other_records_atomically(store: SharedStore) {
    let first = write_ok(
        &store,
        write("a", Expect::Absent, b"one").effects(records([("b", Some(b"")), ("c", Some(b"c"))])),
        NOW,
    );
    let first = first.await;
    assert_eq!(value(&store, &key("b"), NOW).await, Some(Vec::new()), "an empty value is stored");
    assert_eq!(value(&store, &key("c"), NOW + MINUTE * 1_000_000).await, Some(b"c".to_vec()), "it has no expiry");
    let revision_b = revision(&store, &key("b")).await;
    let revision_c = revision(&store, &key("c")).await;

    let stale = write("a", Expect::Revision(Revision(first.0 ^ 1)), b"late");
    let stale = stale.effects(records([("b", None), ("c", Some(b"late")), ("d", Some(b"late"))]));
    assert_eq!(store.write(stale, NOW).await.expect("store call"), WriteOutcome::Conflict);
    assert_eq!((revision(&store, &key("b")).await, revision(&store, &key("c")).await), (revision_b, revision_c));
    assert_eq!(value(&store, &key("d"), NOW).await, None);

    let next = write("a", Expect::Revision(first), b"two");
    write_ok(&store, next.effects(records([("b", None), ("c", Some(b"C")), ("d", None)])), NOW).await;
    assert_eq!(value(&store, &key("b"), NOW).await, None);
    assert_eq!(value(&store, &key("c"), NOW).await, Some(b"C".to_vec()));
    assert_ne!(revision(&store, &key("c")).await, revision_c, "revisions are not reused");
}

pub async fn sum_limit_applies_to_increments_only(store: SharedStore) {
    let change =
        async |delta, limit| store.tally(&Tally { key: key("tally"), delta, limit }).await.expect("store call");
    assert_eq!(change(0, 0).await, Some(0), "a sum that does not exist is 0");
    assert_eq!(change(1, 0).await, None, "the limit is 0");
    assert_eq!(change(9_000_000_000, 9_000_000_001).await, Some(9_000_000_000));
    assert_eq!(change(2, 9_000_000_001).await, None);
    assert_eq!(change(1, 9_000_000_001).await, Some(9_000_000_001), "up to the maximum");
    assert_eq!(change(0, 5).await, Some(9_000_000_001), "reads ignore the limit");
    assert_eq!(change(-1, 5).await, Some(9_000_000_000), "decrements ignore the limit");
    assert_eq!(change(1, 5).await, None);
    assert_eq!(change(1, u64::MAX).await, Some(9_000_000_001));
    assert_eq!(change(i64::MIN, 5).await, Some(0), "it never falls below 0");
    assert_eq!(change(6, 5).await, None);
    assert_eq!(change(5, 5).await, Some(5));
}

pub async fn fifty_concurrent_increments_stop_at_the_limit(store: SharedStore) {
    let results = run_concurrently(50, |_| {
        let store = store.clone();
        async move { store.tally(&Tally { key: key("tally"), delta: 3, limit: 100 }).await.expect("store call") }
    })
    .await;
    assert_eq!(results.iter().flatten().count(), 33);
}

pub async fn concurrent_counter_updates_are_not_lost(store: SharedStore) {
    let change = Tally { key: key("tally"), delta: 2, limit: u64::MAX };
    run_concurrently(50, |_| {
        let store = store.clone();
        let change = change.clone();
        async move { store.tally(&change).await.expect("store call") }
    })
    .await;
    assert_eq!(store.tally(&Tally { delta: 0, ..change }).await.expect("store call"), Some(100));
}
