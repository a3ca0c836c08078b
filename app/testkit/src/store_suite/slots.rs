//! Conformance tests for scans, slot listing, emptiness checks and imports.

use postern_core::model::Timestamp;
use postern_core::port::{
    Content, Expect, Key, Lane, LoadedRecord, LogEntry, NewJob, Revision, Scope, StoredValue, Tally, Write,
};
use postern_core::rules::throttle::Attempt;

use super::{MILLISECOND, MINUTE, NOW, POLICY, SharedStore, WINDOW, run_concurrently, write_ok};

async fn slots(store: &SharedStore, name: &str, now: Timestamp) -> Vec<String> {
    let mut slots = store.slots(name, now).await.expect("store call");
    slots.sort_unstable();
    slots
}

async fn put(store: &SharedStore, slot: &str, name: &str, expires_at: Option<Timestamp>) {
    write_ok(store, Write::new(Key::new(slot, name), Expect::Anything, b"value".to_vec(), expires_at), NOW).await;
}

pub async fn slot_listing_filters_by_record_name_and_expiry(store: SharedStore) {
    assert!(slots(&store, "here", NOW).await.is_empty());

    put(&store, "stays", "here", None).await;
    put(&store, "ends", "here", Some(NOW + MINUTE)).await;
    put(&store, "written twice", "here", None).await;
    put(&store, "written twice", "here", None).await;
    put(&store, "elsewhere", "there", None).await;
    put(&store, "deleted", "here", None).await;
    assert!(store.remove(&Key::new("deleted", "here"), NOW).await.expect("store call"));

    assert_eq!(slots(&store, "here", NOW + MINUTE - MILLISECOND).await, ["ends", "stays", "written twice"]);
    assert_eq!(slots(&store, "here", NOW + MINUTE).await, ["stays", "written twice"]);
    assert_eq!(slots(&store, "there", NOW).await, ["elsewhere"]);
}

pub async fn slot_listing_ignores_non_record_values(store: SharedStore) {
    let shared_key = Key::new("slot", "here");
    store.attempt(&shared_key, &POLICY, &shared_key, NOW).await.expect("store call");
    store.count(&shared_key, &WINDOW, NOW).await.expect("store call");
    let entry = LogEntry { log: shared_key.clone(), value: b"event".to_vec(), capacity: 3, expires_at: None };
    store.append(entry, NOW).await.expect("store call");

    let job = NewJob { lane: Lane::Urgent, value: b"email".to_vec(), due: NOW, expires_at: NOW + MINUTE };
    store.enqueue(job, NOW).await.expect("store call");

    assert!(slots(&store, "here", NOW).await.is_empty());
}

/// Covers names and slots that a backend could mistake for glob patterns or key delimiters.
pub async fn slots_with_special_characters_are_returned_unchanged(store: SharedStore) {
    let special = ["", "*", "?", "[a]", "a", "\\", "{", "}", "}:r:a", "%", "%7D", "a*", "^", "-", "\0", "\u{e9}"];
    for name in special {
        for slot in special {
            put(&store, slot, name, Some(NOW + MINUTE)).await;
            put(&store, &Key::identity_slot(slot), name, Some(NOW + MINUTE)).await;
        }
    }

    let mut all = [special.map(str::to_owned), special.map(Key::identity_slot)].concat();
    all.sort_unstable();

    for name in special {
        assert_eq!(slots(&store, name, NOW).await, all, "{name:?}");
    }
    assert!(slots(&store, "b", NOW).await.is_empty());
}

pub async fn each_of_many_slots_is_returned_once(store: SharedStore) {
    let slot = |task_id: u8, number: u8| format!("slot-{task_id:02}-{number:02}");

    run_concurrently(50, |task_id| {
        let store = store.clone();
        async move {
            for number in 0..30 {
                for name in ["here", "there"] {
                    put(&store, &slot(task_id, number), name, Some(NOW + MINUTE)).await;
                }
            }
        }
    })
    .await;

    let expected: Vec<_> = (0..50).flat_map(|task_id| (0..30).map(move |number| slot(task_id, number))).collect();
    assert_eq!(slots(&store, "here", NOW).await, expected);
}

pub async fn store_with_only_excepted_records_counts_as_empty(store: SharedStore) {
    let known = [Key::new("first", "a"), Key::new("second", "b")];
    let is_vacant = async |known: &[Key]| store.is_empty_except(known, NOW).await.expect("store call");

    assert!(is_vacant(&[]).await);

    put(&store, "first", "a", None).await;
    assert!(is_vacant(&known).await);
    assert!(!is_vacant(&known[1..]).await);

    put(&store, "first", "b", None).await;
    assert!(!is_vacant(&known).await);
    assert!(store.remove(&Key::new("first", "b"), NOW).await.expect("store call"));
    assert!(is_vacant(&known).await);

    store.attempt(&known[0], &POLICY, &known[0], NOW).await.expect("store call");
    assert!(!is_vacant(&known).await, "only records are excepted, not counts");
}

/// Returns all values that a scan finds, without revisions, which differ between stores.
async fn scan(store: &SharedStore, scope: Scope, now: Timestamp) -> Vec<StoredValue> {
    let mut scan = store.scan(scope, now).await.expect("a scan");
    let mut found = Vec::new();
    while let Some(values) = scan.next().await.expect("values") {
        found.extend(values);
    }
    for value in &mut found {
        if let Content::Record(record, _) = &mut value.content {
            record.revision = Revision(0);
        }
    }
    found.sort_by_key(|value| format!("{value:?}"));
    found
}

pub async fn scan_and_import_round_trip(store: SharedStore) {
    let shared_key = Key::new("slot", "same");
    let expires_at = NOW + MINUTE;
    put(&store, "slot", "same", Some(expires_at)).await;
    put(&store, "slot", "stays", None).await;
    put(&store, "{special}%", "a/b:c", None).await;
    store.attempt(&shared_key, &POLICY, &shared_key, NOW).await.expect("store call");
    store.count(&shared_key, &WINDOW, NOW).await.expect("store call");
    for (value, log) in [(b"first", "log"), (b"after", "log"), (b"alone", "log that stays")] {
        let expires_at = (log == "log").then_some(expires_at);
        let entry = LogEntry { log: Key::new("slot", log), value: value.to_vec(), capacity: 3, expires_at };
        store.append(entry, NOW).await.expect("store call");
    }
    store.tally(&Tally { key: shared_key.clone(), delta: 7, limit: 9 }).await.expect("store call");
    let all = scan(&store, Scope::Everything, NOW).await;
    assert_eq!(all.len(), 7, "{all:?}");
    let named = scan(&store, Scope::Named("same".to_owned()), NOW).await;
    let record = LoadedRecord { value: b"value".to_vec(), revision: Revision(0) };
    assert_eq!(named, [StoredValue { key: shared_key.clone(), content: Content::Record(record, Some(expires_at)) }]);
    assert_eq!(scan(&store, Scope::Everything, expires_at).await.len(), 5, "a record and a log have expired");

    // Delete the scanned values, then import them back into the same store.
    for value in &all {
        store.remove(&value.key, NOW).await.expect("store call");
    }
    store.reset_attempts(&shared_key).await.expect("store call");
    store.tally(&Tally { key: shared_key.clone(), delta: i64::MIN, limit: 0 }).await.expect("store call");
    for log in ["log", "log that stays"] {
        let emptied = LogEntry { log: Key::new("slot", log), value: Vec::new(), capacity: 0, expires_at: None };
        store.append(emptied, NOW).await.expect("store call");
    }
    assert!(store.is_empty_except(&[], NOW).await.expect("store call"));
    store.import(all.clone(), NOW).await.expect("store call");
    assert_eq!(scan(&store, Scope::Everything, NOW).await, all);
    assert_eq!(store.recent(&Key::new("slot", "log"), 9, NOW).await.expect("entries"), [b"after", b"first"]);
    let (attempt, _) = store.attempt(&shared_key, &POLICY, &shared_key, NOW).await.expect("store call");
    assert_eq!(attempt, Attempt::Allowed(2));
}

pub async fn long_log_is_imported_in_order(store: SharedStore) {
    let entries = (0..=u8::MAX).map(|number| vec![number]).collect();
    let log = vec![StoredValue { key: Key::new("slot", "log"), content: Content::Log(entries, Some(NOW + MINUTE)) }];

    store.import(log.clone(), NOW).await.expect("store call");

    assert_eq!(scan(&store, Scope::Everything, NOW).await, log);
}
