//! The journal and the snapshots of Redis against a model, while two processes write at random.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use fastrand::Rng;
use postern_core::model::Timestamp;
use postern_core::port::{
    Commit, Content, Expect, Key, LogEntry, Operation, RecordChange, Scope, Store, StoredValue, Write,
};
use postern_store::{Change, JournalFeed, OpenStore, RedisSettings, StoreConfig};
use testkit::redis::RedisServer;

const NOW: Timestamp = Timestamp::from_secs(1_800_000_000);

/// Enough for a scan to take several pages.
const RECORDS: u32 = 3_000;

/// The long-lived values of a store.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Model {
    records: BTreeMap<Key, Vec<u8>>,
    logs: BTreeMap<Key, Vec<Vec<u8>>>,
}

impl Model {
    fn add(&mut self, values: Vec<StoredValue>) {
        for StoredValue { key, content } in values.into_iter().filter(|value| value.is_long_lived(NOW)) {
            match content {
                Content::Record(record, _) => drop(self.records.insert(key, record.value)),
                Content::Log(entries, _) => drop(self.logs.insert(key, entries)),
                _ => {}
            }
        }
    }

    async fn of(store: &dyn Store) -> Self {
        let mut model = Self::default();
        let mut scan = store.scan(Scope::Everything, NOW).await.expect("a store");
        while let Some(values) = scan.next().await.expect("a store") {
            model.add(values);
        }
        model
    }

    fn apply(&mut self, change: Change) {
        let is_kept = |key: &Key, expiry| postern_core::port::is_long_lived(key, expiry, NOW);
        match change {
            Change::Written { key, value, expires_at } if is_kept(&key, expires_at) => {
                self.records.insert(key, value.into_vec());
            }
            Change::Written { key, .. } | Change::Deleted(key) => drop(self.records.remove(&key)),
            Change::Appended(LogEntry { log, value, capacity, expires_at }) if is_kept(&log, expires_at) => {
                let entries = self.logs.entry(log).or_default();
                entries.insert(0, value);
                entries.truncate(capacity);
            }
            Change::Classed(_) => {}
            Change::Appended(entry) => drop(self.logs.remove(&entry.log)),
        }
    }

    /// Applies all commits after `after`, and returns the number of the last.
    async fn replay(&mut self, feed: &JournalFeed, mut after: u64) -> u64 {
        loop {
            let page = feed.read_confirmed(Some(after)).await.expect("a store");
            assert_eq!(page.after, after, "no commit is missing");
            after += page.commits.len() as u64;
            page.commits.into_iter().flat_map(|commit| commit.changes).for_each(|change| self.apply(change));
            if after == page.last {
                return after;
            }
        }
    }
}

async fn open(redis: &RedisServer) -> OpenStore {
    let (url, settings) = (redis.url().into(), RedisSettings::default());
    StoreConfig { data_dir: "unused".as_ref(), redis_url: Some(&url), redis: &settings }.open().await.expect("a store")
}

fn record(number: u32) -> Key {
    if number.is_multiple_of(7) { Key::ordered("slot", "index", number) } else { Key::new("slot", number) }
}

async fn write_at_random(stores: &[Arc<dyn Store>; 2], rng: &mut Rng) {
    let store = &stores[rng.usize(..2)];
    let key = record(rng.u32(..RECORDS + 100));
    let log = Key::new("slot", format!("log {}", rng.u8(..4)));
    let value = rng.u64(..).to_be_bytes().to_vec();
    let expires_at = [None, Some(NOW + Duration::from_hours(1)), Some(NOW + Duration::from_hours(99))][rng.usize(..3)];

    match rng.u8(..8) {
        0 => drop(store.remove(&key, NOW).await.expect("a store")),
        1 => drop(store.take(&key, NOW).await.expect("a store")),
        2 => store.append(LogEntry { log, value, capacity: 4, expires_at }, NOW).await.expect("a store"),
        3 => {
            let before = store.recent(&log, 9, NOW).await.expect("a store");
            let after = &before[rng.usize(..=before.len())..];
            assert!(store.replace_entries(&log, &before, after).await.expect("a store").is_done());
        }
        4 => store.put(Key::new(Key::unbacked_slot("a"), "held"), value, None, NOW).await.expect("a store"),
        _ => {
            let deletion = RecordChange { key, expect: Expect::Anything, operation: Operation::Delete };
            let put = Write::new(record(RECORDS + 100 + rng.u32(..50)), Expect::Anything, value, expires_at);
            let mut records = vec![deletion, put.into()];
            if rng.bool() {
                records[0].operation = records[1].operation.clone();
            }
            assert!(store.commit(Commit { records, ..Commit::default() }, NOW).await.expect("a store").is_done());
        }
    }
}

#[tokio::test]
async fn snapshot_has_one_moment_and_the_journal_leads_from_there_to_the_store() {
    let redis = RedisServer::start();
    let (first, second) = (open(&redis).await, open(&redis).await);
    let stores = [first.store(), second.store()];
    let rng = &mut Rng::with_seed(1);
    for start in (0..RECORDS).step_by(500) {
        let put = |number| Write::new(record(number), Expect::Anything, vec![0], None).into();
        let commit = Commit { records: (start..start + 500).map(put).collect(), ..Commit::default() };
        assert!(stores[0].commit(commit, NOW).await.expect("a store").is_done());
    }
    let feed = second.journal_feed().await.expect("a store").expect("a feed");

    for _ in 0..3 {
        feed.read_confirmed(None).await.expect("a store");
        let mut model = Model::of(&*stores[0]).await;
        let mut scan = stores[0].scan(Scope::Snapshot, NOW).await.expect("a store");
        let mut snapshot = Model::default();
        let mut pages = 0;
        while let Some(values) = scan.next().await.expect("a store") {
            snapshot.add(values);
            pages += 1;
            for _ in 0..100 {
                write_at_random(&stores, rng).await;
            }
        }
        assert!(pages > 2 && snapshot.records == model.records, "the snapshot of {pages} pages differs");

        model.replay(&feed, scan.position().expect("a number")).await;
        assert!(model == Model::of(&*stores[1]).await, "the replay differs");
    }

    let page = feed.read_confirmed(None).await.expect("a store");
    let is_unbacked = |change: &Change| matches!(change, Change::Written { key, .. } if key.is_unbacked());
    assert!(!page.commits.iter().flat_map(|commit| &commit.changes).any(is_unbacked));
}

#[tokio::test]
async fn commit_that_the_replica_lacks_is_not_handed_to_the_journal() {
    let primary = RedisServer::start_with(&["--repl-diskless-sync", "no"]);
    let replica = RedisServer::start_replica_of(&primary);
    primary.await_info("replication", "state=online");
    let store = open(&primary).await;
    let feed = store.journal_feed().await.expect("a store").expect("a feed");
    let last = feed.read_confirmed(None).await.expect("a store").last;

    replica.pause();
    store.store().put(record(1), vec![1], None, NOW).await.expect_err("the replica is away");
    assert!(feed.read_confirmed(Some(last)).await.is_err());

    replica.resume();
    testkit::wait::until("the commit is read", async || {
        feed.read_confirmed(Some(last)).await.is_ok_and(|page| page.commits.len() == 1)
    })
    .await;
}
