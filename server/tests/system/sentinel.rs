//! Redis Sentinel failover: the store reconnects to the new primary, and used codes cannot be replayed.

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, PoisonError};

use postern::config::RedisSettings;
use postern::store::{FailOverStore, RedisStore};
use postern_core::model::Timestamp;
use postern_core::port::{Expect, Key, LoadedRecord, Store, Write, WriteOutcome};
use testkit::redis::RedisServer;
use testkit::sentinel::Replication;

pub const NOW: Timestamp = Timestamp::from_secs(1_000_000_000);
const WORKERS: usize = 4;
const CODE_COUNT: usize = 2_000;
/// The number of codes accepted before the disruption starts.
const WARM_UP_CODES: usize = 100;

/// Opens the store as a server instance does.
pub async fn connect_store(url: &str, wait_replicas: u32) -> Arc<dyn Store> {
    let settings = RedisSettings { wait_replicas, ..RedisSettings::default() };
    let redis = RedisStore::open(url, settings).await.expect("a connection");
    Arc::new(FailOverStore::new(Arc::new(redis)))
}

pub fn record(slot: impl std::fmt::Display, expect: Expect, value: &[u8]) -> Write {
    Write::new(Key::new(slot, "record"), expect, value.to_vec(), None)
}

/// Retries until a write succeeds.
pub async fn await_write(store: &dyn Store, slot: &str) {
    while store.write(record(slot, Expect::Anything, b"value"), NOW).await.is_err() {
        tokio::task::yield_now().await;
    }
}

/// The state of acknowledged writes after a disruption of the primary.
#[derive(Debug, Default)]
pub struct Outcome {
    /// Acknowledged account creations and accepted codes.
    pub acknowledged: usize,
    /// The number of accounts lost despite an acknowledged write.
    pub lost: usize,
    /// The number of used codes that can be replayed on the same instance.
    pub replayable: usize,
    /// The number of used codes that can be replayed on another instance.
    pub replayable_elsewhere: usize,
}

/// Creates accounts and consumes codes on one instance while `disrupt` runs. Then counts lost accounts, and codes that
/// can be replayed on the same instance or on another.
pub async fn run_under_load(url: &str, wait_replicas: u32, disrupt: impl FnOnce() + Send + 'static) -> Outcome {
    let (store, other) = (connect_store(url, wait_replicas).await, connect_store(url, 0).await);
    for code in 0..CODE_COUNT {
        write_with_retry(&*other, record(format!("code-{code}"), Expect::Absent, b"fresh")).await;
    }
    let (accounts, used) = (Arc::new(Mutex::new(Vec::new())), Arc::new(Mutex::new(BTreeSet::new())));
    let stop = Arc::new(AtomicBool::new(false));
    let workers: Vec<_> = (0..WORKERS)
        .map(|worker| {
            let (store, accounts, used, stop) = (store.clone(), accounts.clone(), used.clone(), stop.clone());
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
    await_write(&*store, "after").await;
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
        // Checks the other instance first, before the original one reapplies a lost write.
        let found = load_with_retry(&*other, format!("code-{code}")).await;
        outcome.replayable_elsewhere += usize::from(found.is_none_or(|stored| stored.value == b"fresh"));
        outcome.replayable += usize::from(accept_code(&*store, code).await);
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

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn planned_failover_switches_primary_without_code_reuse() {
    let replication = Arc::new(Replication::start(2, 3));
    let (url, deployment) = (replication.url(), replication.clone());
    let outcome = run_under_load(&url, 0, move || {
        deployment.fail_over();
        deployment.await_another_primary();
    })
    .await;
    println!("planned: {outcome:?}");
    assert_eq!(outcome.replayable, 0, "{outcome:?}");
    let store = connect_store(&url, 0).await;
    await_write(&*store, "where").await;
    assert_eq!(replication.primary().cli(&["exists", "postern:{where}:r:record"]), "1");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn writes_acknowledged_by_all_replicas_survive_fail_over() {
    let replication = Arc::new(Replication::start(2, 3));
    let (url, deployment) = (replication.url(), replication.clone());
    let outcome = run_under_load(&url, 2, move || {
        deployment.servers[0].pause();
        deployment.await_another_primary();
        deployment.servers[0].resume();
    })
    .await;
    println!("paused, with acknowledgements: {outcome:?}");
    assert_eq!((outcome.lost, outcome.replayable, outcome.replayable_elsewhere), (0, 0, 0), "{outcome:?}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn paused_primary_has_no_connections_after_fail_over() {
    let replication = Arc::new(Replication::start(2, 3));
    let (url, deployment) = (replication.url(), replication.clone());
    let outcome = run_under_load(&url, 0, move || {
        deployment.servers[0].pause();
        deployment.await_another_primary();
        deployment.servers[0].resume();
    })
    .await;
    println!("paused: {outcome:?}");
    assert_eq!(outcome.replayable, 0, "{outcome:?}");
    let clients = replication.servers[0].cli(&["client", "list", "type", "normal"]);
    let is_known = |client: &str| client.contains("cmd=client|list") || client.contains("name=sentinel-");
    assert!(clients.lines().all(is_known), "{clients}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn killed_primary_fails_over_and_no_code_is_accepted_twice() {
    let replication = Arc::new(Mutex::new(Replication::start(2, 3)));
    let url = replication.lock().unwrap_or_else(PoisonError::into_inner).url();
    let deployment = replication.clone();
    let outcome = run_under_load(&url, 0, move || {
        let mut replication = deployment.lock().unwrap_or_else(PoisonError::into_inner);
        replication.servers[0].stop();
        replication.await_another_primary();
    })
    .await;
    println!("killed: {outcome:?}");
    assert_eq!(outcome.replayable, 0, "{outcome:?}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn writes_fail_while_primary_is_demoted_to_replica() {
    let (node, other) = (RedisServer::start(), RedisServer::start());
    let store = connect_store(&node.url(), 0).await;
    await_write(&*store, "before").await;
    assert_eq!(node.cli(&["replicaof", "127.0.0.1", &other.port().to_string()]), "OK");
    while store.ping().await.is_ok() {
        tokio::task::yield_now().await;
    }
    let error = store.write(record("lost", Expect::Anything, b"value"), NOW).await.expect_err("a replica");
    assert!(error.to_string().contains("primary") || error.to_string().contains("READONLY"), "{error}");
    assert_eq!(node.cli(&["replicaof", "no", "one"]), "OK");
    await_write(&*store, "after").await;
    assert_eq!(node.cli(&["exists", "postern:{after}:r:record"]), "1");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn write_fails_if_too_few_replicas_acknowledge() {
    let primary = RedisServer::start();
    let replica = RedisServer::start_replica_of(&primary);
    let (one, two) = (connect_store(&primary.url(), 1).await, connect_store(&primary.url(), 2).await);
    await_write(&*one, "acknowledged").await;
    let error = two.write(record("b", Expect::Absent, b"value"), NOW).await.expect_err("one replica");
    assert!(error.to_string().contains("1 of 2 replicas"), "{error}");
    drop(replica);
}
