//! Redis outages: calls fail, and the store reconnects automatically.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use postern::store::RedisStore;
use postern_core::model::Timestamp;
use postern_core::port::{Expect, Key, Store, Write, WriteOutcome};
use postern_core::rules::throttle::{Attempt, Policy};
use testkit::redis::RedisServer;
use testkit::wait::{until, within};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;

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

async fn connect(server: &RedisServer) -> RedisStore {
    RedisStore::connect(&server.url()).await.expect("a connection")
}

fn write(name: &str) -> Write {
    Write::new(Key::new("slot", name), Expect::Absent, b"value".to_vec(), None)
}

/// Asserts that store calls fail instead of hanging.
async fn assert_calls_fail(store: &RedisStore) {
    let count = Key::new("slot", "count");
    let calls = async {
        tokio::join!(
            store.load(&count, NOW),
            store.write(write("lost"), NOW),
            store.attempt(&count, &POLICY, &count, NOW),
            store.ping()
        )
    };
    let (load, written, attempt, ping) = within("calls during an outage", calls).await;
    assert!(load.is_err() && written.is_err() && attempt.is_err() && ping.is_err());
}

async fn wait_for_recovery(store: &RedisStore) {
    until("Redis is back", async || store.ping().await.is_ok()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn calls_fail_while_redis_is_down_and_succeed_after_restart() {
    let mut server = RedisServer::start_durable();
    let store = connect(&server).await;
    store.write(write("kept"), NOW).await.expect("the store responds");
    server.stop();
    for _ in 0..3 {
        assert_calls_fail(&store).await;
    }
    server.start_again();
    wait_for_recovery(&store).await;
    let record = store.load(&Key::new("slot", "kept"), NOW).await.expect("the store responds");
    assert_eq!(record.expect("acknowledged writes are durable").value, b"value");
    // The restart cleared the Lua script cache, so this write must reload its script.
    assert!(matches!(store.write(write("new"), NOW).await.expect("the store responds"), WriteOutcome::Done(_)));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn calls_fail_while_redis_hangs_and_succeed_after_it_resumes() {
    let server = RedisServer::start();
    let store = connect(&server).await;
    store.write(write("kept"), NOW).await.expect("the store responds");
    server.pause();
    for _ in 0..3 {
        assert_calls_fail(&store).await;
    }
    server.resume();
    wait_for_recovery(&store).await;
    assert!(store.load(&Key::new("slot", "kept"), NOW).await.expect("the store responds").is_some());
}

/// A command whose reply was lost may have run, so a retry could count twice.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn attempts_are_not_double_counted_during_an_outage() {
    let server = RedisServer::start();
    let store = connect(&server).await;
    let count = Key::new("slot", "count");
    let mut calls = 0;
    for _ in 0..3 {
        calls += 1;
        store.attempt(&count, &POLICY, &count, NOW).await.expect("the store responds");
    }
    server.pause();
    calls += 1;
    store.attempt(&count, &POLICY, &count, NOW).await.expect_err("an error");
    server.resume();
    wait_for_recovery(&store).await;
    let attempt = store.attempt(&count, &POLICY, &count, NOW).await.expect("the store responds").0;
    calls += 1;
    assert!(matches!(attempt, Attempt::Allowed(n) if n <= calls), "{attempt:?} after {calls} calls");
}

/// A TCP proxy that can blackhole one connection.
struct Proxy {
    url: String,
    accepted: Arc<AtomicUsize>,
    blackhole: watch::Sender<Option<usize>>,
}

impl Proxy {
    async fn to(server: &RedisServer) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
        let url = format!("redis://{}", listener.local_addr().expect("an address"));
        let (accepted, (blackhole, blackholed), port) =
            (Arc::new(AtomicUsize::new(0)), watch::channel(None), server.port());
        let count = accepted.clone();
        tokio::spawn(async move {
            while let Ok((mut client, _)) = listener.accept().await {
                let (number, mut blackholed) = (count.fetch_add(1, Ordering::SeqCst), blackholed.clone());
                tokio::spawn(async move {
                    let mut upstream = TcpStream::connect(("127.0.0.1", port)).await.expect("the server");
                    tokio::select! {
                        _ = tokio::io::copy_bidirectional(&mut client, &mut upstream) => return,
                        _ = blackholed.wait_for(|blackholed| *blackholed == Some(number)) => {}
                    }
                    // Keeps both sockets open without forwarding.
                    std::future::pending::<()>().await;
                    drop((client, upstream));
                });
            }
        });
        Self { url, accepted, blackhole }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn pool_is_recreated_if_one_connection_hangs() {
    let server = RedisServer::start();
    let proxy = Proxy::to(&server).await;
    let store = RedisStore::connect(&proxy.url).await.expect("a connection");
    let before = proxy.accepted.load(Ordering::SeqCst);
    proxy.blackhole.send_replace(Some(before - 1));
    while proxy.accepted.load(Ordering::SeqCst) < 2 * before {
        tokio::task::yield_now().await;
    }
    wait_for_recovery(&store).await;
    for number in 0..2 * before {
        let write = Write { expect: Expect::Anything, ..write("again") };
        store.write(write, NOW).await.unwrap_or_else(|error| panic!("write {number}: {error}"));
    }
}
