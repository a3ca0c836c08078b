//! Redis Cluster. The store suite runs on a single node, which still rejects cross-slot operations.

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, LazyLock, Mutex, PoisonError};

use postern_core::model::Timestamp;
use postern_core::port::{Commit, Expect, Key, Lane, LoadedRecord, NewJob, RecordChange, Store, Write, WriteOutcome};
use postern_store::{RedisSettings, RedisStore};
use testkit::redis::RedisServer;
use testkit::wait::block_until;
use tokio::sync::MutexGuard;

/// Redis Cluster has only one database, so the tests must run serially.
static CLUSTER: LazyLock<tokio::sync::Mutex<RedisServer>> = LazyLock::new(|| RedisServer::start_cluster().into());

async fn make_store() -> (Arc<dyn Store>, MutexGuard<'static, RedisServer>) {
    let server = CLUSTER.lock().await;
    assert_eq!(server.cli(&["flushall"]), "OK");
    let url = format!("redis-cluster://127.0.0.1:{}", server.port());
    (Arc::new(RedisStore::connect(&url).await.expect("a connection")), server)
}

postern_testing::store_suite!(make_store in one test);

#[tokio::test]
async fn commit_of_several_identity_slots_and_a_job_goes_to_one_node() {
    let nodes = RedisServer::start_cluster_of_three();
    let store = RedisStore::connect(&cluster_url(&nodes)).await.expect("a connection");
    let keys: Vec<Key> = (0..20).map(|owner| Key::ordered(Key::identity_slot(owner), "list", "position")).collect();
    let insert = |key: &Key| RecordChange::from(Write::new(key.clone(), Expect::Absent, vec![1], None));
    let later = NOW + std::time::Duration::from_mins(1);
    let job = NewJob { lane: Lane::FollowUp, value: vec![2], due: NOW, expires_at: later };

    let commit = Commit { records: keys.iter().map(insert).collect(), jobs: vec![job], ..Commit::default() };
    assert!(store.commit(commit, NOW).await.expect("the store responds").is_done());
    assert!(store.load_each(&keys, NOW).await.expect("the store responds").iter().all(Option::is_some));
    assert_eq!(store.lease(Lane::FollowUp, later, NOW).await.expect("a reply").map(|job| job.value), Some(vec![2]));
    assert_eq!(nodes.iter().filter(|node| node.cli(&["dbsize"]) != "0").count(), 1);
}

const NOW: Timestamp = Timestamp::from_secs(1_000_000_000);
const WORKERS: usize = 4;
const CODE_COUNT: usize = 2_000;
/// The number of codes accepted before the disruption starts.
const WARM_UP_CODES: usize = 100;

async fn connect_store(url: &str, wait_replicas: u32) -> Arc<dyn Store> {
    let settings = RedisSettings { wait_replicas: Some(wait_replicas), ..RedisSettings::default() };
    let redis = RedisStore::open(url, settings).await.expect("a connection");
    Arc::new(redis)
}

fn record(slot: impl std::fmt::Display, expect: Expect, value: &[u8]) -> Write {
    Write::new(Key::new(slot, "record"), expect, value.to_vec(), None)
}

/// Retries until a write succeeds.
async fn await_write(store: &dyn Store, slot: &str) {
    while store.write(record(slot, Expect::Anything, b"value"), NOW).await.is_err() {
        tokio::task::yield_now().await;
    }
}

/// The state of acknowledged writes after a disruption of the primary.
#[derive(Debug, Default)]
struct Outcome {
    /// Acknowledged account creations and accepted codes.
    acknowledged: usize,
    /// The number of accounts lost despite an acknowledged write.
    lost: usize,
    /// The number of used codes that can be replayed on another instance.
    replayable: usize,
}

/// Creates accounts and consumes codes on one instance while `disrupt` runs. Then counts lost accounts, and codes that
/// can be replayed on another.
async fn run_under_load(url: &str, wait_replicas: u32, disrupt: impl FnOnce() + Send + 'static) -> Outcome {
    let store = connect_store(url, wait_replicas).await;
    let other = connect_store(url, 0).await;
    for code in 0..CODE_COUNT {
        write_with_retry(&*other, record(format!("code-{code}"), Expect::Absent, b"fresh")).await;
    }
    let accounts = Arc::new(Mutex::new(Vec::new()));
    let used = Arc::new(Mutex::new(BTreeSet::new()));
    let stop = Arc::new(AtomicBool::new(false));
    let workers: Vec<_> = (0..WORKERS)
        .map(|worker| {
            let store = store.clone();
            let accounts = accounts.clone();
            let used = used.clone();
            let stop = stop.clone();
            tokio::spawn(async move {
                for iteration in 0.. {
                    let code = worker + WORKERS * iteration;
                    if stop.load(Ordering::SeqCst) {
                        return;
                    }
                    if code < CODE_COUNT && accept_code(&*store, code).await {
                        used.lock().unwrap_or_else(PoisonError::into_inner).insert(code);
                    }
                    let account = format!("account-{code}");
                    let result = store.write(record(&account, Expect::Absent, b"account"), NOW).await;
                    if let Ok(WriteOutcome::Done(_)) = result {
                        accounts.lock().unwrap_or_else(PoisonError::into_inner).push(account);
                    }
                    tokio::time::sleep(std::time::Duration::from_millis(2)).await;
                }
            })
        })
        .collect();
    while used.lock().unwrap_or_else(PoisonError::into_inner).len() < WARM_UP_CODES {
        tokio::task::yield_now().await;
    }
    tokio::task::spawn_blocking(disrupt).await.expect("the disruption completes");
    for slot in 0..30 {
        await_write(&*store, &format!("after-{slot}")).await;
    }
    stop.store(true, Ordering::SeqCst);
    for worker in workers {
        worker.await.expect("no worker panics");
    }
    let accounts = std::mem::take(&mut *accounts.lock().unwrap_or_else(PoisonError::into_inner));
    let used = std::mem::take(&mut *used.lock().unwrap_or_else(PoisonError::into_inner));
    let mut outcome = Outcome { acknowledged: accounts.len() + used.len(), ..Outcome::default() };
    assert!(outcome.acknowledged > WARM_UP_CODES, "{outcome:?}");
    await_write(&*other, "after").await;
    for account in accounts {
        let found = load_with_retry(&*other, account).await;
        outcome.lost += usize::from(found.is_none());
    }
    for code in used {
        let found = load_with_retry(&*other, format!("code-{code}")).await;
        outcome.replayable += usize::from(found.is_none_or(|stored| stored.value == b"fresh"));
    }
    outcome
}

/// Retries a write until it succeeds. On a busy machine, a new cluster may briefly mark its nodes as failed.
async fn write_with_retry(store: &dyn Store, write: Write) {
    let mut may_have_written = false;
    loop {
        match store.write(write.clone(), NOW).await {
            Ok(WriteOutcome::Done(_)) => return,
            Ok(WriteOutcome::Conflict) if may_have_written => return,
            Ok(other) => panic!("{other:?}"),
            Err(_) => may_have_written = true,
        }
        tokio::task::yield_now().await;
    }
}

/// Retries a load until it succeeds, because cluster nodes recover at different times.
async fn load_with_retry(store: &dyn Store, slot: String) -> Option<LoadedRecord> {
    let key = Key::new(slot, "record");
    loop {
        match store.load(&key, NOW).await {
            Ok(found) => return found,
            Err(_) => tokio::task::yield_now().await,
        }
    }
}

/// Simulates code verification: loads the code, then consumes it with a compare-and-set.
async fn accept_code(store: &dyn Store, code: usize) -> bool {
    let slot = format!("code-{code}");
    let Ok(Some(stored)) = store.load(&Key::new(&slot, "record"), NOW).await else { return false };
    let consume = record(slot, Expect::Revision(stored.revision), b"used");
    stored.value == b"fresh" && matches!(store.write(consume, NOW).await, Ok(WriteOutcome::Done(_)))
}

/// Returns a URL with two seed nodes.
fn cluster_url(nodes: &[RedisServer]) -> String {
    format!("redis-cluster://127.0.0.1:{}?node=127.0.0.1:{}", nodes[0].port(), nodes[1].port())
}

fn is_primary(node: &RedisServer) -> bool {
    node.cli(&["role"]).starts_with("master")
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn planned_cluster_failover_loses_no_writes() {
    let nodes = Arc::new(RedisServer::start_replicated_cluster());

    let url = cluster_url(&nodes);
    let deployment = nodes.clone();
    let outcome = run_under_load(&url, 0, move || {
        assert_eq!(deployment[3].cli(&["cluster", "failover"]), "OK");
        block_until(|| is_primary(&deployment[3]) && !is_primary(&deployment[0]));
    })
    .await;

    println!("cluster, planned: {outcome:?}");
    assert_eq!((outcome.lost, outcome.replayable), (0, 0), "{outcome:?}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn paused_cluster_node_fails_over_and_no_code_is_accepted_twice() {
    let nodes = Arc::new(RedisServer::start_replicated_cluster());

    let url = cluster_url(&nodes);
    let deployment = nodes.clone();
    let outcome = run_under_load(&url, 1, move || {
        deployment[0].pause();
        block_until(|| is_primary(&deployment[3]) || is_primary(&deployment[6]));
        deployment[0].resume();
    })
    .await;

    println!("cluster, paused: {outcome:?}");
    assert_eq!((outcome.lost, outcome.replayable), (0, 0), "{outcome:?}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn killed_cluster_node_fails_over_and_no_code_is_accepted_twice() {
    let nodes = Arc::new(Mutex::new(RedisServer::start_replicated_cluster()));

    let url = cluster_url(&nodes.lock().expect("nobody panics"));
    let deployment = nodes.clone();
    let outcome = run_under_load(&url, 1, move || {
        let mut nodes = deployment.lock().expect("nobody panics");
        nodes[0].stop();
        block_until(|| is_primary(&nodes[3]) || is_primary(&nodes[6]));
    })
    .await;

    println!("cluster, killed: {outcome:?}");
    assert_eq!((outcome.lost, outcome.replayable), (0, 0), "{outcome:?}");
}
