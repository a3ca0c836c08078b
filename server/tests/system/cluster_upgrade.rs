//! The upgrade of a Redis Cluster over which Postern 0.5.0 has spread its keys. They all move to the first node.

use std::future::poll_fn;
use std::task::Poll;
use std::time::Duration;

use postern_backup::{OpenError, version_key};
use postern_core::model::{Secret, Timestamp};
use postern_core::port::{Clock as _, Content, Key, Scope, Store, StoredValue, Window};
use postern_core::rules::throttle::ThrottleState;
use postern_platform::SystemClock;
use testkit::commands::{ADA, MASTER, Postern};
use testkit::redis::{RedisServer, use_legacy_key_names};

const HOUR: Duration = Duration::from_hours(1);
const LEGACY_STAMP: &str = "postern:{postern}:r:version";
/// Has more events than one call copies.
const RATE_LIMIT: Window = Window::new(1_200, HOUR);

/// Returns a portal with an account, a full rate limit, and values of every other kind under the name `sample`.
async fn with_legacy_store(nodes: &[RedisServer], now: Timestamp) -> Postern {
    let postern = Postern::on_cluster(nodes).with_account().await;
    let store = postern.process.store().await;

    for slot in 0..12 {
        let key = Key::new(slot, "sample");
        let lockout = Content::Attempts(ThrottleState { count: 100, not_before: now + HOUR }, now + HOUR);
        let contents = [lockout, Content::Log(vec![vec![0xff], vec![0]], None), Content::Sum(7)];
        let values = contents.map(|content| StoredValue { key: key.clone(), content });
        store.import(values.into(), now).await.expect("a store");
        store.put(key, vec![0xff, slot], None, now).await.expect("a store");
    }
    for _ in 0..RATE_LIMIT.limit {
        store.count(&Key::new("network", "requests"), &RATE_LIMIT, now).await.expect("a store");
    }

    store.put(version_key(), "10".into(), None, now).await.expect("a store");
    use_legacy_key_names(nodes);
    assert!(nodes.iter().all(|node| !node.cli(&["keys", "*:sample"]).is_empty()));
    postern
}

async fn samples(store: &dyn Store, now: Timestamp) -> Vec<StoredValue> {
    let mut scan = store.scan(Scope::Everything, now).await.expect("a store");
    let mut values = Vec::new();
    while let Some(page) = scan.next().await.expect("a store") {
        values.extend(page.into_iter().filter(|value| value.key.name() == "sample"));
    }

    values.sort_by_cached_key(|value| format!("{value:?}"));
    values.dedup();
    values
}

#[track_caller]
fn assert_only_the_stamp_has_a_legacy_name(nodes: &[RedisServer]) {
    let names = nodes.iter().map(|node| node.cli(&["keys", "postern:*"])).collect::<Vec<_>>().join("\n");
    let legacy_names: Vec<_> = names.split_whitespace().filter(|name| !name.contains("{identity}")).collect();

    assert_eq!(legacy_names, [LEGACY_STAMP]);
    assert_eq!(nodes[0].cli(&["-c", "getrange", LEGACY_STAMP, "16", "-1"]), "11");
}

#[tokio::test(flavor = "multi_thread")]
async fn upgrade_that_is_interrupted_again_and_again_loses_no_value_and_no_lockout() {
    let now = SystemClock.now();
    let nodes = RedisServer::start_cluster_of_three();
    let postern = with_legacy_store(&nodes, now).await;
    let config = postern.process.config();
    let before = samples(&*postern.process.store().await, now).await;
    assert_eq!(before.len(), 48);

    // Abandons each upgrade as soon as it has renamed a key, until some of the samples have moved. Then abandons one after
    // one step, the next after two steps, and so on, until the store opens. Steps alone could miss the renaming, because
    // their number depends on how fast Redis answers.
    let count_renamed = || nodes[0].cli(&["keys", "*~*"]).lines().count();
    let (mut was_half_moved, mut steps) = (false, 0);
    loop {
        let store = config.store().open().await.expect("a connection");
        match postern_backup::check(&*store.store(), &[Secret::new(MASTER)], None, now).await {
            Ok(_) => break,
            Err(error) => assert!(matches!(error, OpenError::NeedsUpgrade), "{error}"),
        }
        was_half_moved |= (1..before.len()).contains(&samples(&*store.store(), now).await.len());
        steps += u32::from(was_half_moved);

        let renamed = count_renamed();
        let mut upgrade = Box::pin(postern_cli::upgrade_store(&config, &store, now));
        let mut polls = 0;
        let result = poll_fn(|context| {
            polls += 1;
            let is_abandoned = if was_half_moved { polls > steps } else { count_renamed() > renamed };
            if is_abandoned { Poll::Ready(Ok(None)) } else { upgrade.as_mut().poll(context) }
        });
        result.await.expect("no step fails");
    }

    let store = postern.process.store().await;
    let full_until = store.full_until(&Key::new("network", "requests"), &RATE_LIMIT, now).await.expect("a store");
    assert!(was_half_moved);
    assert_eq!(samples(&*store, now).await, before);
    assert_eq!(full_until, Some(now + HOUR));
    assert_ne!(nodes[0].cli(&["pttl", "postern:{identity}/~0:c:sample"]), "-1");
    assert_eq!(nodes[0].cli(&["pttl", "postern:{identity}/~0:r:sample"]), "-1");
    assert_only_the_stamp_has_a_legacy_name(&nodes);
}

#[tokio::test(flavor = "multi_thread")]
async fn upgrade_changes_nothing_until_the_primary_has_the_memory_that_it_names() {
    let now = SystemClock.now();
    let nodes = RedisServer::start_cluster_of_three();
    let postern = with_legacy_store(&nodes, now).await;
    let store = postern.process.store().await;
    for slot in 0..200 {
        store.put(Key::new(slot, "large"), vec![0; 60_000], Some(now + HOUR), now).await.expect("a store");
    }

    assert_eq!(nodes[0].cli(&["config", "set", "maxmemory", "10mb"]), "OK");
    let (status, output) = postern.run(&["upgrade"], &[], &[]);
    assert_eq!(status, 1, "{output}");
    assert_eq!(store.load(&version_key(), now).await.expect("a store").expect("a stamp").value, b"10");
    assert_eq!(nodes[0].cli(&["keys", "*~*"]), "");

    let (_, advice) = output.split_once("from 10 MiB to at least ").expect(&output);
    assert_eq!(nodes[0].cli(&["config", "set", "maxmemory", &advice.trim().replace(" MiB", "mb")]), "OK");
    let (status, output) = postern.run(&["upgrade"], &[], &[]);
    assert_eq!(status, 0, "{output}");
    assert_only_the_stamp_has_a_legacy_name(&nodes);
}

#[tokio::test(flavor = "multi_thread")]
async fn primary_that_goes_back_to_before_the_upgrade_revives_nothing() {
    let now = SystemClock.now();
    let mut nodes = RedisServer::start_cluster_of_three();
    let postern = with_legacy_store(&nodes, now).await;
    assert_eq!(nodes[2].cli(&["save"]), "OK");
    assert_eq!(postern.run(&["upgrade"], &[], &[]).0, 0);

    nodes[2].stop();
    nodes[2].start_again();
    for node in &nodes {
        node.await_info("cluster", "cluster_state:ok");
    }

    let (_, output) = postern.run(&["upgrade"], &[], &[]);
    assert_eq!(nodes[2].cli(&["getrange", LEGACY_STAMP, "16", "-1"]), "10");
    assert!(output.contains("needs no upgrade"), "{output}");
}

#[tokio::test(flavor = "multi_thread")]
async fn restore_over_a_store_that_was_not_upgraded_leaves_none_of_its_keys() {
    let nodes = RedisServer::start_cluster_of_three();
    let postern = with_legacy_store(&nodes, SystemClock.now()).await;
    let other = Postern::embedded().await.with_account().await;
    let file = other.process.data_dir().join("other.backup");
    let file = file.to_str().expect("a path");
    assert_eq!(other.run(&["backup", file], &[], &[]).0, 0);

    let (status, output) = postern.run(&["restore", file, "--replace", "--discard-newer"], &[], &[]);

    assert_eq!(status, 0, "{output}");
    assert_eq!(postern.json(&["list"])[0]["address"], ADA);
    assert_eq!(samples(&*postern.process.store().await, SystemClock.now()).await, []);
    assert_only_the_stamp_has_a_legacy_name(&nodes);
}
