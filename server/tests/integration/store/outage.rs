//! Redis outages: calls fail, and the store reconnects automatically.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use postern_core::model::Timestamp;
use postern_core::port::{Expect, Key, Store, Write, WriteOutcome};
use postern_core::rules::throttle::{Attempt, Policy};
use postern_store::{RedisSettings, RedisStore};
use testkit::redis::RedisServer;
use testkit::wait::{until, within};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::tcp::{ReadHalf, WriteHalf};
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
    assert!(store.write(write("kept"), NOW).await.expect("the store responds").is_done());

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
    assert!(store.write(write("kept"), NOW).await.expect("the store responds").is_done());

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

/// A TCP proxy that delays data, and can blackhole one connection.
struct Proxy {
    port: u16,
    accepted: Arc<AtomicUsize>,
    blackhole: watch::Sender<Option<usize>>,
}

impl Proxy {
    /// Starts a proxy that adds `delay` in each direction.
    async fn to(server: &RedisServer, delay: Duration) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
        let port = listener.local_addr().expect("an address").port();
        let upstream_port = server.port();
        let accepted = Arc::new(AtomicUsize::new(0));
        let (blackhole, blackholed) = watch::channel(None);
        let count = accepted.clone();
        tokio::spawn(async move {
            while let Ok((mut client, _)) = listener.accept().await {
                let number = count.fetch_add(1, Ordering::SeqCst);
                let mut blackholed = blackholed.clone();
                tokio::spawn(async move {
                    let mut upstream = TcpStream::connect(("127.0.0.1", upstream_port)).await.expect("the server");
                    let (from_client, to_client) = client.split();
                    let (from_server, to_server) = upstream.split();
                    tokio::select! {
                        () = forward(from_client, to_server, delay) => return,
                        () = forward(from_server, to_client, delay) => return,
                        _ = blackholed.wait_for(|blackholed| *blackholed == Some(number)) => {}
                    }
                    // Keeps both sockets open without forwarding.
                    std::future::pending::<()>().await;
                    drop((client, upstream));
                });
            }
        });
        Self { port, accepted, blackhole }
    }

    fn accepted(&self) -> usize {
        self.accepted.load(Ordering::SeqCst)
    }
}

async fn forward(mut from: ReadHalf<'_>, mut to: WriteHalf<'_>, delay: Duration) {
    let mut buffer = vec![0; 1 << 16];
    while let Ok(length @ 1..) = from.read(&mut buffer).await {
        tokio::time::sleep(delay).await;
        if to.write_all(&buffer[..length]).await.is_err() {
            return;
        }
    }
}

/// Blackholes the newest connection through `proxy`, and asserts that it is replaced along with the rest of its pool.
async fn assert_hung_connection_is_replaced(url: &str, proxy: &Proxy, pool_size: usize) {
    let store = RedisStore::connect(url).await.expect("a connection");
    let before = proxy.accepted();
    proxy.blackhole.send_replace(Some(before - 1));
    until("new connections", async || proxy.accepted() >= before + pool_size).await;
    wait_for_recovery(&store).await;
    for number in 0..2 * pool_size {
        let write = Write { expect: Expect::Anything, ..write("again") };
        assert!(store.write(write, NOW).await.unwrap_or_else(|error| panic!("write {number}: {error}")).is_done());
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn hung_connection_to_a_single_server_is_replaced() {
    let server = RedisServer::start();
    let proxy = Proxy::to(&server, Duration::ZERO).await;
    assert_hung_connection_is_replaced(&format!("redis://127.0.0.1:{}", proxy.port), &proxy, 4).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn writes_fail_while_primary_is_demoted_to_replica() {
    let node = RedisServer::start();
    let other = RedisServer::start();
    let store = connect(&node).await;

    assert_eq!(node.cli(&["replicaof", "127.0.0.1", &other.port().to_string()]), "OK");
    store.ping().await.expect_err("a replica");

    let error = store.write(write("lost"), NOW).await.expect_err("a replica").to_string();
    assert!(error.contains("primary") || error.contains("READONLY"), "{error}");
    assert_eq!(node.cli(&["replicaof", "no", "one"]), "OK");

    until("a write succeeds", async || store.write(write("after"), NOW).await.is_ok()).await;
    assert_eq!(node.cli(&["exists", "postern:{identity}/~slot:r:after"]), "1");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn write_fails_if_too_few_replicas_acknowledge() {
    let primary = RedisServer::start();
    let _replica = RedisServer::start_replica_of(&primary);
    let open = async |wait_replicas| {
        let settings = RedisSettings { wait_replicas: Some(wait_replicas), ..RedisSettings::default() };
        RedisStore::open(&primary.url(), settings).await.expect("a connection")
    };

    let one = open(1).await;
    let two = open(2).await;
    until("one replica acknowledges", async || one.probe().await.is_ok()).await;

    let error = two.write(write("unacknowledged"), NOW).await.expect_err("one replica").to_string();

    assert!(error.contains("1 of 2 replicas"), "{error}");
}

mod slow {
    use super::*;

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn hung_connection_to_a_cluster_node_is_replaced() {
        let server = RedisServer::start_cluster();
        let proxy = Proxy::to(&server, Duration::ZERO).await;
        assert_eq!(server.cli(&["config", "set", "cluster-announce-port", &proxy.port.to_string()]), "OK");
        until("the proxy is announced", async || server.cli(&["cluster", "slots"]).contains(&proxy.port.to_string()))
            .await;
        assert_hung_connection_is_replaced(&format!("redis-cluster://127.0.0.1:{}", server.port()), &proxy, 4).await;
    }

    /// While the cluster is down for a failover, the end of the outage shows only in the slot table of the other nodes.
    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn frozen_cluster_node_in_the_url_does_not_stop_polling_of_the_others() {
        let server = RedisServer::start_cluster();
        let frozen = TcpListener::bind("127.0.0.1:0").await.expect("a port");
        let url = format!("redis-cluster://{}?node=127.0.0.1:{}", frozen.local_addr().expect("bound"), server.port());
        let _store = RedisStore::connect(&url).await.expect("a connection");
        assert_eq!(server.cli(&["cluster", "delslots", "0"]), "OK");

        let poll_count = || server.call_count("cluster|slots");
        let polls_during_one_connection = async {
            loop {
                let (mut connection, _) = frozen.accept().await.expect("a connection");
                let before = poll_count();
                let mut discarded = tokio::io::sink();
                tokio::select! {
                    _ = tokio::io::copy(&mut connection, &mut discarded) => {}
                    () = until("the healthy node is polled", async || poll_count() >= before + 5) => return,
                }
            }
        };
        within("polls while a connection to the frozen node hangs", polls_during_one_connection).await;
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn hung_connection_to_a_sentinel_is_replaced() {
        let server = RedisServer::start();
        let dir = tempfile::tempdir().expect("a directory");
        let file = dir.path().join("sentinel.conf");
        std::fs::write(&file, format!("sentinel monitor postern 127.0.0.1 {} 1\n", server.port())).expect("a file");

        let sentinel = RedisServer::start_sentinel(&file);
        let proxy = Proxy::to(&sentinel, Duration::ZERO).await;

        let url = format!("redis-sentinel://127.0.0.1:{}?sentinelServiceName=postern", proxy.port);
        assert_hung_connection_is_replaced(&url, &proxy, 1).await;
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn reset_connection_is_replaced_over_a_slow_link() {
        let server = RedisServer::start();
        let proxy = Proxy::to(&server, Duration::from_millis(200)).await;
        let settings = RedisSettings { start_wait: Duration::from_mins(1), ..RedisSettings::default() };
        let store =
            RedisStore::open(&format!("redis://127.0.0.1:{}/1", proxy.port), settings).await.expect("a connection");
        assert_ne!(server.cli(&["client", "kill", "type", "normal"]), "0");
        wait_for_recovery(&store).await;
    }
}
