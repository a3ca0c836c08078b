//! Redis Cluster. The store suite runs on a single node, which still rejects cross-slot operations.

use std::sync::{Arc, LazyLock};

use postern::store::RedisStore;
use postern_core::model::Timestamp;
use postern_core::port::{Expect, Key, Store, Write};
use testkit::redis::RedisServer;
use testkit::wait::block_until;
use tokio::sync::{Mutex, MutexGuard};

use crate::sentinel::{await_write, connect_store, run_under_load};

/// Redis Cluster has only one database, so the tests must run serially.
static CLUSTER: LazyLock<Mutex<RedisServer>> = LazyLock::new(|| Mutex::new(RedisServer::start_cluster()));

async fn make_store() -> (Arc<dyn Store>, MutexGuard<'static, RedisServer>) {
    let server = CLUSTER.lock().await;
    assert_eq!(server.cli(&["flushall"]), "OK");
    let url = format!("redis-cluster://127.0.0.1:{}", server.port());
    (Arc::new(RedisStore::connect(&url).await.expect("a connection")), server)
}

postern_core::store_suite!(make_store in one test);

#[tokio::test]
async fn slot_listing_covers_all_nodes_and_fails_if_one_is_down() {
    let now = Timestamp::from_secs(1_000_000_000);
    let mut nodes = RedisServer::start_cluster_of_three();
    let url = format!("redis-cluster://127.0.0.1:{}", nodes[0].port());
    let store = RedisStore::connect(&url).await.expect("a connection");
    let mut expected = Vec::new();
    for number in 10..60 {
        let key = Key::new(number, "here");
        expected.push(key.slot().to_owned());
        store.write(Write::new(key, Expect::Absent, b"value".to_vec(), None), now).await.expect("the store responds");
    }
    for node in &nodes {
        assert_ne!(node.cli(&["dbsize"]), "0", "every node has keys");
    }
    assert_eq!(store.slots("here", now).await.expect("the store responds"), expected);
    nodes[1].stop();
    store.slots("here", now).await.expect_err("no partial result");
}

/// Returns a URL with two seed nodes.
fn cluster_url(nodes: &[RedisServer]) -> String {
    format!("redis-cluster://127.0.0.1:{}?node=127.0.0.1:{}", nodes[0].port(), nodes[2].port())
}

fn is_primary(node: &RedisServer) -> bool {
    node.cli(&["role"]).starts_with("master")
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn planned_cluster_failover_loses_no_writes() {
    let nodes = Arc::new(RedisServer::start_replicated_cluster());
    let (url, deployment) = (cluster_url(&nodes), nodes.clone());
    let outcome = run_under_load(&url, 0, move || {
        assert_eq!(deployment[1].cli(&["cluster", "failover"]), "OK");
        block_until(|| is_primary(&deployment[1]) && !is_primary(&deployment[0]));
    })
    .await;
    println!("cluster, planned: {outcome:?}");
    assert_eq!((outcome.lost, outcome.replayable, outcome.replayable_elsewhere), (0, 0, 0), "{outcome:?}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn paused_cluster_node_fails_over_and_no_code_is_accepted_twice() {
    let nodes = Arc::new(RedisServer::start_replicated_cluster());
    let (url, deployment) = (cluster_url(&nodes), nodes.clone());
    let outcome = run_under_load(&url, 0, move || {
        deployment[0].pause();
        block_until(|| is_primary(&deployment[1]));
        deployment[0].resume();
    })
    .await;
    println!("cluster, paused: {outcome:?}");
    assert_eq!(outcome.replayable, 0, "{outcome:?}");
    // All nodes accept writes again.
    let store = connect_store(&url, 0).await;
    for slot in 0..30 {
        await_write(&*store, &format!("after-{slot}")).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn killed_cluster_node_fails_over_and_no_code_is_accepted_twice() {
    let nodes = Arc::new(std::sync::Mutex::new(RedisServer::start_replicated_cluster()));
    let url = cluster_url(&nodes.lock().expect("nobody panics"));
    let deployment = nodes.clone();
    let outcome = run_under_load(&url, 0, move || {
        let mut nodes = deployment.lock().expect("nobody panics");
        nodes[0].stop();
        block_until(|| is_primary(&nodes[1]));
    })
    .await;
    println!("cluster, killed: {outcome:?}");
    assert_eq!(outcome.replayable, 0, "{outcome:?}");
}
