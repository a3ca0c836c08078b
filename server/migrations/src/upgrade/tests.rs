use std::collections::BTreeMap;

use futures::TryStreamExt as _;
use postern_core::engine::Loss;
use postern_core::model::Secret;
use postern_core::port::{Content, Key, LogEntry, NewJob, StoredValue};
use postern_core::rules::settling::Settling;
use postern_core::seal::Sealer;
use postern_maintenance::Facts;
use postern_testing::{MemoryStore, SeededEntropy};
use rmpv::Value;

use super::*;
use crate::data::{test_context, test_scratch};

const NOW: Timestamp = Timestamp::from_secs(1_800_000_000);
const IN_A_MINUTE: Timestamp = Timestamp::from_secs(1_800_000_060);
const IN_A_WEEK: Timestamp = Timestamp::from_secs(1_800_000_000 + 7 * 24 * 60 * 60);
const NEXT_YEAR: Timestamp = Timestamp::from_secs(1_840_000_000);

async fn put(store: &MemoryStore, key: Key, plaintext: &[u8], expires_at: Option<Timestamp>) {
    let Context { sealer, entropy, .. } = test_context(NOW);
    let value = sealer.seal(&key, plaintext, &*entropy);
    store.put(key, value, expires_at, NOW).await.expect("a store");
}

/// Returns a store of version 11 with a job, a log, a damaged record, and enough changes for two pages of the redo log.
async fn outdated() -> Arc<MemoryStore> {
    let store = Arc::new(MemoryStore::default());
    store.put(version_key(), "11".into(), None, NOW).await.expect("a store");
    put(&store, Key::new("postern", "canary"), b"postern canary", None).await;
    put(&store, Key::new("postern", "lookup-key"), &[2; 32], None).await;
    put(&store, Key::new("postern", "clock"), &rmp_serde::to_vec_named(&Settling::at(NOW)).expect("a time"), None)
        .await;

    let drill = rmp_serde::to_vec(&Value::Nil).expect("a value");
    for number in 0..600 {
        put(&store, Key::new(number, "quorum-drill"), &drill, Some(IN_A_WEEK)).await;
    }
    store.put(Key::new("damaged", "quorum-retired"), vec![0], Some(IN_A_WEEK), NOW).await.expect("a store");
    let entry = LogEntry { log: Key::new("a", "log"), value: vec![1], capacity: 9, expires_at: None };
    store.append(entry, NOW).await.expect("a store");
    let job = NewJob { lane: Lane::Service, value: vec![7], due: IN_A_MINUTE, expires_at: IN_A_WEEK };
    store.enqueue(job, NOW).await.expect("a store");
    store
}

async fn find(store: &Arc<MemoryStore>, now: Timestamp) -> Result<Upgrade> {
    let context = test_context(now);
    Facts::read(&**store, now).await?.open_identity(Some(&context.sealer))?;
    Ok(Upgrade::find_in(store.clone(), None, context).await?)
}

async fn upgrade(store: &Arc<MemoryStore>, now: Timestamp) -> Result<()> {
    find(store, now).await?.run(&test_scratch(), |_| {}).await
}

async fn backup(upgrade: &Upgrade) -> Result<Vec<StoredValue>> {
    let sealer = BackupSealer::new(&[Secret::new([1; 32])], Arc::new(SeededEntropy::new(3))).context("a master key")?;
    Ok(upgrade.backup(sealer).await?.pages.try_concat().await?)
}

/// Returns all values without their revisions, and with records decrypted.
async fn contents(store: &MemoryStore) -> BTreeMap<Key, Content> {
    let sealer = test_context(NOW).sealer;
    let mut contents = BTreeMap::new();
    let mut scan = store.scan(Scope::Everything, NOW).await.expect("a store");
    while let Some(page) = scan.next().await.expect("a store") {
        contents.extend(page.into_iter().map(|StoredValue { key, content }| match content {
            Content::Record(loaded, expires_at) => {
                let value = sealer.open(&key, &loaded.value).map_or(loaded.value, |plaintext| plaintext.to_vec());
                (key, record(value, expires_at))
            }
            content => (key, content),
        }));
    }
    contents
}

async fn take_jobs(store: &MemoryStore) -> Vec<Vec<u8>> {
    let mut jobs = Vec::new();
    assert_eq!(store.lease(Lane::Service, NOW, NOW).await.expect("a store"), None, "the job keeps its due time");
    while let Some(job) =
        store.lease(Lane::Service, IN_A_MINUTE + std::time::Duration::from_mins(1), IN_A_MINUTE).await.expect("a store")
    {
        jobs.push(job.value);
    }
    jobs
}

#[tokio::test]
async fn upgrade_that_is_interrupted_at_any_call_keeps_the_store_closed_and_ends_the_same() {
    let store = outdated().await;
    let (snapshot, before) = (store.snapshot(), contents(&store).await);
    upgrade(&store, NOW).await.expect("an upgrade");
    let expected = contents(&store).await;
    let mut stamps = Vec::new();

    for calls in 0.. {
        store.restore_snapshot(&snapshot);
        store.fail_after(calls);
        let result = upgrade(&store, NOW).await;
        store.set_down(false);
        if result.is_ok() {
            break;
        }

        let stamp = Stamp::load(&*store, NOW).await.expect("a store").expect("a stamp");
        assert!(stamp.state != State::Open || contents(&store).await == before, "after {calls} calls");
        stamps.push(stamp.state);
        upgrade(&store, NOW).await.expect("an upgrade");
        assert!(contents(&store).await == expected, "after {calls} calls");
        assert_eq!(take_jobs(&store).await, [[7]], "after {calls} calls");
    }

    stamps.dedup();
    assert_eq!(stamps, [State::Open, State::Upgrading, State::Migrated]);
}

#[tokio::test]
async fn unfinished_upgrade_of_an_earlier_release_is_followed_by_the_later_steps() {
    let store = outdated().await;
    store.put(version_key(), "migrated 15".into(), None, NOW).await.expect("a store");
    store.put(Key::new("postern", "data-loss"), "the store was emptied".into(), None, NOW).await.expect("a store");
    store.put(Key::new("postern", "data-loss/emptied"), Vec::new(), None, NOW).await.expect("a store");

    upgrade(&store, NOW).await.expect("an upgrade");

    assert_eq!(Loss::load(&*store, NOW).await.expect("a store"), Some(Loss { is_emptied: true, ..Loss::default() }));
}

#[tokio::test]
async fn upgrade_that_meets_an_instance_opens_the_store_again() {
    let store = outdated().await;
    store.put(Key::new("0123", "instance"), Vec::new(), None, NOW).await.expect("a store");
    let before = contents(&store).await;

    let error = upgrade(&store, NOW).await.expect_err("a refusal");

    assert_eq!(error.to_string(), "the store was not upgraded");
    assert_eq!(contents(&store).await, before);
}

#[tokio::test]
async fn clock_that_is_ahead_changes_neither_the_backup_nor_the_result() {
    let (store, reference) = (outdated().await, outdated().await);
    upgrade(&reference, NOW).await.expect("an upgrade");
    let snapshot = store.snapshot();

    let saved = backup(&find(&store, NEXT_YEAR).await.expect("a store")).await.expect("a backup");
    store.restore_snapshot(&snapshot);
    upgrade(&store, NEXT_YEAR).await.expect("an upgrade");

    assert_eq!(saved.iter().filter(|value| value.key.name() == "quorum-drill").count(), 600);
    assert_eq!(contents(&store).await, contents(&reference).await);
    assert_eq!(take_jobs(&store).await, [[7]]);
}

#[tokio::test]
async fn upgrade_with_a_new_master_key_is_neither_finished_nor_opened_without_it() {
    let store = outdated().await;
    let snapshot = store.snapshot();
    let [new, old] = [9, 1].map(|byte| Secret::new([byte; 32]));
    let both = [new, old.clone()];

    for calls in 0.. {
        store.restore_snapshot(&snapshot);
        let context = Context::new(&both, Arc::new(SeededEntropy::new(9)), NOW, Vec::new()).expect("a master key");
        let found = Upgrade::find_in(store.clone(), None, context).await.expect("an outdated store");
        store.fail_after(calls);
        let result = found.run(&test_scratch(), |_| {}).await;
        store.set_down(false);

        if Stamp::load(&*store, NOW).await.expect("a store").is_some_and(|stamp| stamp.version == STORE_VERSION) {
            assert!(upgrade(&store, NOW).await.is_err(), "after {calls} calls");
        }
        if result.is_ok() {
            break;
        }
    }
    let opened = Facts::read(&*store, NOW).await.expect("a store").open_identity(Sealer::new(&[old]).as_ref());
    assert!(matches!(opened, Err(OpenError::WrongMasterKey)), "{opened:?}");
}

#[tokio::test]
async fn overtaken_upgrade_neither_backs_up_nor_migrates() {
    let store = outdated().await;
    let slower = find(&store, NOW).await.expect("a store");
    upgrade(&store, NOW).await.expect("an upgrade");
    put(&store, Key::new("later", "quorum-drill"), &[0xc0], Some(IN_A_WEEK)).await;

    assert!(backup(&slower).await.is_err());
    let before = contents(&store).await;
    assert!(slower.run(&test_scratch(), |_| {}).await.is_err());
    assert_eq!(contents(&store).await, before);
}
