//! Redis-specific behaviour of the store. The conformance suite is in `server/store/tests`.

use std::collections::BTreeSet;
use std::time::Duration;

use postern_core::model::Timestamp;
use postern_core::port::{
    Commit, Expect, IndexRange, Key, Lane, LogEntry, NewJob, Operation, Order, RecordChange, Store, StoreError, Tally,
    Window, Write, WriteOutcome,
};
use postern_core::rules::throttle::Policy;
use postern_store::{RedisSettings, RedisStore};
use testkit::browser::Browser;
use testkit::process::Process;
use testkit::redis::RedisServer;

const NOW: Timestamp = Timestamp::from_secs(1_000_000_000);
const JOURNAL: &str = "postern:{identity}:journal";
const MINUTE: Duration = Duration::from_mins(1);
const POLICY: Policy = Policy {
    free_attempts: 5,
    first_wait: MINUTE,
    max_wait: MINUTE,
    escalates_at: u32::MAX,
    max_escalated_wait: Duration::ZERO,
    blocked_at: 9,
    ttl: Duration::from_hours(720),
};

async fn connect_error(url: &str) -> String {
    RedisStore::connect(url).await.expect_err("an error").to_string()
}

fn job(value: u8) -> NewJob {
    NewJob { lane: Lane::Urgent, value: vec![value], due: NOW, expires_at: NOW + MINUTE }
}

fn insert(key: Key) -> RecordChange {
    Write::new(key, Expect::Absent, b"value".to_vec(), None).into()
}

fn delete(key: Key) -> RecordChange {
    RecordChange { key, expect: Expect::Anything, operation: Operation::Delete }
}

fn commit_of(records: impl IntoIterator<Item = RecordChange>) -> Commit {
    Commit { records: records.into_iter().collect(), ..Commit::default() }
}

/// Returns an ordered key of identity data.
fn listed(owner: &str) -> Key {
    Key::ordered(Key::identity_slot(owner), "list", "position")
}

fn key_names(server: &RedisServer) -> BTreeSet<String> {
    server.cli(&["keys", "*"]).lines().map(str::to_owned).collect()
}

#[tokio::test]
async fn commit_with_a_damaged_index_or_schedule_writes_nothing() {
    let server = RedisServer::start();
    let store = RedisStore::connect(&server.url()).await.expect("a connection");
    let records = [insert(listed("a")), insert(listed("b")), delete(listed("c"))];
    let commit = Commit { jobs: vec![NewJob { lane: Lane::Notification, ..job(1) }, job(2)], ..commit_of(records) };

    for name in ["postern:{identity}/b:i:list", "postern:{identity}/c:i:list", "postern:{identity}:queue:due"] {
        assert_eq!(server.cli(&["set", name, "no sorted set"]), "OK");
        let error = store.commit(commit.clone(), NOW).await.expect_err("a damaged key").to_string();
        assert!(error.contains("corrupt"), "{error}");
        assert_eq!(server.cli(&["del", name]), "1");
        assert_eq!(key_names(&server), BTreeSet::new(), "{name}");
    }
}

#[tokio::test]
async fn foreign_score_in_an_index_is_an_error_and_hides_no_record() {
    let server = RedisServer::start();
    let store = RedisStore::connect(&server.url()).await.expect("a connection");
    assert!(store.commit(commit_of([insert(listed("ada"))]), NOW).await.expect("the store responds").is_done());
    let range = IndexRange {
        slot: Key::identity_slot("ada"),
        index: "list".to_owned(),
        order: Order::Ascending,
        after: Some("b".to_owned()),
        limit: 10,
    };
    assert_eq!(store.range(&range, NOW).await.expect("the store responds").len(), 1);

    assert_eq!(server.cli(&["zadd", "postern:{identity}/ada:i:list", "1", "a"]), "1");

    let error = store.range(&range, NOW).await.expect_err("the index is modified").to_string();
    assert!(error.contains("was modified"), "{error}");
}

#[tokio::test]
async fn full_redis_refuses_a_commit_whole_unless_it_only_deletes() {
    let server = RedisServer::start();
    let store = RedisStore::connect(&server.url()).await.expect("a connection");

    assert!(store.commit(commit_of([insert(listed("old"))]), NOW).await.expect("the store responds").is_done());
    let before = key_names(&server);
    assert_eq!(server.cli(&["config", "set", "maxmemory", "1"]), "OK");

    let check = RecordChange { key: listed("other"), expect: Expect::Absent, operation: Operation::Check };
    let deletion = commit_of([check, delete(listed("old"))]);
    let entry = LogEntry { log: listed("new"), value: vec![1], capacity: 1, expires_at: None };
    for commit in [
        commit_of([delete(listed("old")), insert(listed("new"))]),
        Commit { entries: vec![entry], ..deletion.clone() },
        Commit { jobs: vec![job(1)], ..deletion.clone() },
    ] {
        let error = store.commit(commit, NOW).await.expect_err("Redis is full");
        assert!(matches!(error, StoreError::Full(_)), "{error}");
        assert_eq!(key_names(&server), before);
    }

    assert!(store.commit(deletion, NOW).await.expect("a deletion needs no memory").is_done());
    assert_eq!(key_names(&server), BTreeSet::from([JOURNAL.to_owned()]));

    let revocation = Commit { may_exceed_memory: true, jobs: vec![job(1)], ..commit_of([insert(listed("new"))]) };
    assert!(store.commit(revocation, NOW).await.expect("a revocation may exceed the limit").is_done());
}

#[tokio::test]
async fn only_expiring_values_have_a_ttl() {
    let server = RedisServer::start();
    let store = RedisStore::connect(&server.url()).await.expect("a connection");
    let shared_key = Key::new("slot", "name");
    let event =
        LogEntry { log: shared_key.clone(), value: b"event".to_vec(), capacity: 3, expires_at: Some(NOW + MINUTE) };
    let write = Write::new(shared_key.clone(), Expect::Absent, b"value".to_vec(), Some(NOW + MINUTE));
    assert!(
        store
            .commit(Commit { entries: vec![event.clone()], ..Commit::from(write) }, NOW)
            .await
            .expect("the store responds")
            .is_done()
    );
    store.attempt(&shared_key, &POLICY, &shared_key, NOW).await.expect("the store responds");
    store.count(&shared_key, &Window::new(3, MINUTE), NOW).await.expect("the store responds");
    store.append(LogEntry { log: Key::new("slot", "other"), ..event }, NOW).await.expect("the store responds");
    store
        .enqueue(NewJob { lane: Lane::Urgent, value: vec![1], due: NOW, expires_at: NOW + MINUTE }, NOW)
        .await
        .expect("the store responds");
    store.lease(Lane::Urgent, NOW + MINUTE, NOW).await.expect("the store responds").expect("a job");
    let persistent = commit_of(["stays", "stays too"].map(|name| insert(Key::new("slot", name))));
    assert!(store.commit(persistent, NOW).await.expect("the store responds").is_done());
    store.tally(&Tally { key: Key::new("slot", "stays"), delta: 1, limit: 1 }).await.expect("the store responds");

    let keys = server.cli(&["keys", "*"]);
    assert_eq!(keys.lines().count(), 12, "{keys}");
    for key in keys.lines() {
        let ttl: i64 = server.cli(&["pttl", key]).parse().expect("a ttl");
        let max_ttl = if key.contains(":c:") { POLICY.ttl } else { MINUTE };
        let persistent = key.contains(":stays") || key == JOURNAL;
        assert_eq!(ttl == -1, persistent, "{key}");
        assert!(u128::try_from(ttl).unwrap_or(0) <= (max_ttl + MINUTE).as_millis(), "{key} lives {ttl} ms");
    }
}

#[tokio::test]
async fn index_lives_as_long_as_its_longest_lived_record() {
    let server = RedisServer::start();
    let store = RedisStore::connect(&server.url()).await.expect("a connection");
    let index =
        IndexRange { slot: "slot".into(), index: "list".into(), order: Order::Ascending, after: None, limit: 1 };

    // Each step adds a record, and gives the whole hours that the index then has left, or `None` for no expiry.
    let steps = [(Some(1), Some(1)), (Some(3), Some(3)), (Some(2), Some(3)), (None, None), (Some(4), None)];
    for (position, (record_hours, index_hours)) in steps.into_iter().enumerate() {
        let expires_at = record_hours.map(|hours| NOW + Duration::from_hours(hours));
        let write = Write::new(index.key(&position.to_string()), Expect::Absent, b"value".to_vec(), expires_at);
        assert!(store.write(write, NOW).await.expect("the store responds").is_done());

        let seconds = server.cli(&["ttl", &server.cli(&["keys", "*:i:list"])]).parse::<u64>().ok();
        assert_eq!(seconds.map(|seconds| (seconds + 1800) / 3600), index_hours, "step {position}");
    }
}

#[tokio::test]
async fn already_expired_record_gets_a_short_ttl() {
    let server = RedisServer::start();
    let store = RedisStore::connect(&server.url()).await.expect("a connection");
    let write = Write::new(Key::new("slot", "a"), Expect::Absent, b"value".to_vec(), Some(NOW - MINUTE * 1_000));
    assert!(store.write(write, NOW).await.expect("the store responds").is_done());
    let ttl: i64 = server.cli(&["pttl", "postern:{identity}/~slot:r:a"]).parse().expect("a ttl");
    assert!((1..=60_000).contains(&ttl), "{ttl}");
}

#[tokio::test]
async fn redis_with_an_eviction_policy_is_rejected() {
    let server = RedisServer::start_with(&["--maxmemory-policy", "allkeys-lru"]);
    let error = connect_error(&server.url()).await;
    assert!(error.contains("allkeys-lru") && error.contains("noeviction"), "{error}");
}

#[tokio::test]
async fn redis_with_info_and_config_disabled_is_accepted() {
    let server = RedisServer::start_with(&["--rename-command", "INFO", "", "--rename-command", "CONFIG", ""]);
    let store = RedisStore::connect(&server.url()).await.expect("a connection");
    store.ping().await.expect("the store responds");
}

#[tokio::test]
async fn connection_errors_omit_the_password() {
    let mut server = RedisServer::start_with(&["--requirepass", "s3cret"]);
    let port = server.port();
    RedisStore::connect(&format!("redis://:s3cret@127.0.0.1:{port}")).await.expect("a connection");

    let wrong = connect_error(&format!("redis://:pa55word@127.0.0.1:{port}")).await;
    assert!(wrong.contains("WRONGPASS"), "{wrong}");

    server.stop();
    let unreachable = connect_error(&format!("redis://:pa55word@127.0.0.1:{port}")).await;
    let not_a_url = connect_error("redis//:pa55word@").await;
    assert!(not_a_url.contains("URL"), "{not_a_url}");
    for error in [wrong, unreachable, not_a_url] {
        assert!(error.starts_with("Redis cannot be used: ") && !error.contains("pa55word"), "{error}");
    }
}

#[tokio::test]
async fn writes_are_visible_to_other_instances() {
    let server = RedisServer::start();
    let one = RedisStore::connect(&server.url()).await.expect("a connection");
    let other = RedisStore::connect(&server.url()).await.expect("a connection");
    let key = Key::new("slot", "a");

    assert!(
        one.write(Write::new(key.clone(), Expect::Absent, b"one".to_vec(), None), NOW)
            .await
            .expect("the store responds")
            .is_done()
    );
    assert_eq!(other.take(&key, NOW).await.expect("the store responds"), Some(b"one".to_vec()));
    assert_eq!(one.load(&key, NOW).await.expect("the store responds"), None);
}

#[tokio::test]
async fn primary_is_discovered_through_sentinel() {
    let server = RedisServer::start();
    let dir = tempfile::tempdir().expect("a directory");
    let file = dir.path().join("sentinel.conf");
    std::fs::write(&file, format!("sentinel monitor mymaster 127.0.0.1 {} 1\n", server.port())).expect("a file");
    let sentinel = RedisServer::start_sentinel(&file);

    let url = format!("redis-sentinel://127.0.0.1:{}?sentinelServiceName=mymaster", sentinel.port());
    let store = RedisStore::connect(&url).await.expect("a connection");
    assert!(
        store
            .write(Write::new(Key::new("slot", "a"), Expect::Absent, b"one".to_vec(), None), NOW)
            .await
            .expect("the store responds")
            .is_done()
    );
    assert_eq!(server.cli(&["exists", "postern:{identity}/~slot:r:a"]), "1");
}

#[tokio::test]
async fn sentinel_that_denies_its_failover_channels_is_rejected() {
    let server = RedisServer::start();
    let dir = tempfile::tempdir().expect("a directory");
    let file = dir.path().join("sentinel.conf");
    std::fs::write(&file, format!("sentinel monitor mymaster 127.0.0.1 {} 1\n", server.port())).expect("a file");
    let sentinel = RedisServer::start_sentinel(&file);
    let url = format!("redis-sentinel://127.0.0.1:{}?sentinelServiceName=mymaster", sentinel.port());

    for (rule, missing) in [("resetchannels", "channel"), ("-psubscribe", "psubscribe")] {
        assert_eq!(sentinel.cli(&["acl", "setuser", "default", rule]), "OK");
        let error = connect_error(&url).await;
        assert!(error.contains("no sentinel can be used") && error.contains(missing), "{error}");
    }
}

#[tokio::test]
async fn corrupt_job_is_quarantined_and_does_not_block_the_queue() {
    let server = RedisServer::start();
    let store = RedisStore::connect(&server.url()).await.expect("a connection");

    for value in 1..=3 {
        store.enqueue(job(value), NOW).await.expect("the store responds");
    }
    let names = server.cli(&["zrange", "postern:{identity}:queue:due", "0", "-1"]);
    let names: Vec<_> = names.lines().collect();
    assert_eq!(server.cli(&["set", &format!("postern:{{identity}}:queue:job:{}", names[0]), "short", "keepttl"]), "OK");
    assert_eq!(server.cli(&["del", &format!("postern:{{identity}}:queue:job:{}", names[1])]), "1");
    assert_eq!(server.cli(&["lpush", &format!("postern:{{identity}}:queue:job:{}", names[1]), "a list"]), "1");

    let leased = store.lease(Lane::Urgent, NOW + MINUTE, NOW).await.expect("the store responds").expect("the third");
    assert_eq!(leased.value, [3]);

    let quarantined = server.cli(&["get", &format!("postern:{{identity}}:queue:corrupt:{}", names[0])]);
    assert_eq!(quarantined, "short", "kept for inspection");
    assert_eq!(store.lease(Lane::Urgent, NOW + MINUTE, NOW).await.expect("the store responds"), None);
    assert_eq!(server.cli(&["set", "postern:{identity}:queue:last", "no number"]), "OK");

    store.enqueue(job(4), NOW).await.expect("the store responds");
    assert_eq!(
        store.lease(Lane::Urgent, NOW + MINUTE, NOW).await.expect("the store responds").expect("a job").value,
        [4]
    );
}

#[tokio::test]
async fn corrupt_value_affects_only_its_own_key() {
    let server = RedisServer::start();
    let store = RedisStore::connect(&server.url()).await.expect("a connection");
    let key = Key::new("slot", "name");
    let other = Key::new("slot", "other");

    for kind in ["r", "c", "l", "t"] {
        assert_eq!(server.cli(&["set", &format!("postern:{{identity}}/~slot:{kind}:name"), "short"]), "OK");
    }

    let error = store.load(&key, NOW).await.expect_err("a damaged record").to_string();
    assert!(error.contains("corrupt record"), "{error}");

    let error = store.throttle_state(&key, NOW).await.expect_err("a damaged count").to_string();
    assert!(error.contains("corrupt count"), "{error}");

    let error = store.attempt(&key, &POLICY, &other, NOW).await.expect_err("a damaged count").to_string();
    assert!(error.contains("corrupt"), "{error}");
    store.attempt(&other, &POLICY, &key, NOW).await.expect_err("a damaged record");

    // A corrupt record counts as present, so that it is not overwritten by accident.
    let absent = Write::new(key.clone(), Expect::Absent, b"new".to_vec(), None);
    assert_eq!(store.write(absent, NOW).await.expect("the store responds"), WriteOutcome::Conflict);

    // A corrupt log does not block a write that appends to it.
    let event = LogEntry { log: key.clone(), value: b"event".to_vec(), capacity: 3, expires_at: None };
    let write = Write::new(other.clone(), Expect::Absent, b"value".to_vec(), None);
    let commit = Commit { entries: vec![event], ..Commit::from(write) };
    assert!(matches!(store.commit(commit, NOW).await.expect("the store responds"), WriteOutcome::Done(_)));
    assert_eq!(store.recent(&key, 3, NOW).await.expect("the store responds"), [b"event".to_vec()]);

    let error =
        store.tally(&Tally { key: key.clone(), delta: 1, limit: 9 }).await.expect_err("a damaged sum").to_string();
    assert!(error.contains("corrupt"), "{error}");
    assert!(store.remove(&key, NOW).await.expect("the store responds"), "it can be removed");
}

/// Starts a minimal fake Redis that reports this version. Returns its URL.
async fn fake_redis(version: &'static str) -> String {
    use tokio::io::{AsyncReadExt, AsyncWriteExt};
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.expect("a port");
    let address = listener.local_addr().expect("an address");
    tokio::spawn(async move {
        while let Ok((mut socket, _)) = listener.accept().await {
            tokio::spawn(async move {
                let mut request = [0; 1024];
                while let Ok(length @ 1..) = socket.read(&mut request).await {
                    let text = String::from_utf8_lossy(&request[..length]).to_uppercase();
                    let info = format!("# Server\r\nredis_version:{version}\r\nmaxmemory_policy:noeviction\r\n");
                    let reply = match () {
                        () if text.contains("INFO") => format!("${}\r\n{info}\r\n", info.len()),
                        () if text.contains("ROLE") => "*3\r\n$6\r\nmaster\r\n:0\r\n*0\r\n".to_owned(),
                        () if text.contains("CLIENT") => ":1\r\n".to_owned(),
                        () => "+PONG\r\n".to_owned(),
                    };
                    if socket.write_all(reply.as_bytes()).await.is_err() {
                        return;
                    }
                }
            });
        }
    });
    format!("redis://{address}")
}

#[tokio::test]
async fn redis_older_than_6_2_is_rejected_at_startup() {
    let error = connect_error(&fake_redis("6.0.16").await).await;
    assert!(error.contains("6.0.16") && error.contains("6.2"), "{error}");
    RedisStore::connect(&fake_redis("6.2.0").await).await.expect("a connection");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn startup_waits_for_redis_to_become_available() {
    let mut server = RedisServer::start_with(&["--requirepass", "s3cret"]);
    let address = format!("redis://:s3cret@127.0.0.1:{}", server.port());
    let wrong = format!("redis://:wrong@127.0.0.1:{}", server.port());
    let settings = RedisSettings { start_wait: MINUTE * 60, ..RedisSettings::default() };
    let error = RedisStore::open(&wrong, settings.clone()).await.expect_err("an error").to_string();

    assert!(error.contains("WRONGPASS"), "waiting does not help: {error}");

    server.stop();
    let (opened, _server) = tokio::join!(
        RedisStore::open(&address, settings),
        tokio::task::spawn_blocking(move || {
            server.start_again();
            server
        })
    );
    opened.expect("a connection").ping().await.expect("the store responds");
}

#[tokio::test]
async fn ping_fails_if_redis_is_full_or_may_evict() {
    let server = RedisServer::start();
    let store = RedisStore::connect(&server.url()).await.expect("a connection");

    store.ping().await.expect("healthy");
    assert_eq!(server.cli(&["config", "set", "maxmemory-policy", "allkeys-lru"]), "OK");

    let error = store.ping().await.expect_err("may evict records").to_string();
    assert!(error.contains("allkeys-lru"), "{error}");
    assert_eq!(server.cli(&["config", "set", "maxmemory-policy", "noeviction", "maxmemory", "100000"]), "OK");

    let error = store.ping().await.expect_err("it is full").to_string();
    assert!(error.contains("out of memory"), "{error}");
    assert_eq!(server.cli(&["config", "set", "maxmemory", "0"]), "OK");
    store.ping().await.expect("healthy again");
}

#[tokio::test]
async fn stores_with_different_key_prefixes_are_isolated() {
    let server = RedisServer::start();
    let open = async |prefix: &str| {
        let settings = RedisSettings { prefix: prefix.to_owned(), ..RedisSettings::default() };
        RedisStore::open(&server.url(), settings).await.expect("a connection")
    };

    let one = open("one:").await;
    let other = open("o*e:").await;
    let key = Key::new("slot", "name");

    let write = Write::new(key.clone(), Expect::Absent, b"value".to_vec(), None);
    assert!(one.write(write, NOW).await.expect("the store responds").is_done());

    let job = NewJob { lane: Lane::Urgent, value: vec![1], due: NOW, expires_at: NOW + MINUTE };
    one.enqueue(job, NOW).await.expect("the store responds");
    assert_eq!(other.load(&key, NOW).await.expect("the store responds"), None);
    assert!(other.lease(Lane::Urgent, NOW + MINUTE, NOW).await.expect("the store responds").is_none());
    assert!(other.is_empty_except(&[], NOW).await.expect("the store responds"));
    assert_eq!(one.slots("name", NOW).await.expect("the store responds"), ["slot"]);
}

#[tokio::test]
async fn documented_acl_is_sufficient() {
    let server = RedisServer::start();
    let session_pattern = format!("~{}", "?".repeat(22));
    let acl = [
        "acl",
        "setuser",
        "postern",
        "on",
        ">secret",
        "~postern:*",
        &session_pattern,
        "&*",
        "+@all",
        "-@dangerous",
        "+info",
        "+role",
    ];
    assert_eq!(server.cli(&acl), "OK");

    let url = server.url().replace("redis://", "redis://postern:secret@");
    let store = RedisStore::connect(&url).await.expect("a connection");
    let write = Write::new(Key::new("slot", "name"), Expect::Absent, b"value".to_vec(), None);
    assert!(store.write(write, NOW).await.expect("the store responds").is_done());

    let before = key_names(&server);
    store.ping().await.expect("it is ready");
    store.self_test().await.expect("it has every right");
    assert_eq!(key_names(&server), before, "the self-test leaves nothing behind");
    assert_eq!(store.slots("name", NOW).await.expect("the store responds"), ["slot"]);
}

#[tokio::test]
async fn acl_without_session_keys_fails_readiness_check_config_and_startup() {
    let server = RedisServer::start();
    let mut process = Process::start(&[("POSTERN_REDIS_URL", &server.url())]);
    let mut browser = Browser::new(process.address, &process.origin());

    browser.get("/readyz").await.expect(200);
    assert_eq!(server.cli(&["acl", "setuser", "default", "resetkeys", "~postern:*"]), "OK");

    let missing = format!("~{} for sessions", "?".repeat(22));
    let readiness = browser.get("/readyz").await.expect(503);
    assert!(readiness["reason"].as_str().is_some_and(|reason| reason.contains(&missing)), "{readiness}");

    process.stop();
    for args in [&["check-config", "--connect"][..], &["serve"]] {
        let output = process.command(args).output().expect("the program runs");
        let text = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
        assert!(output.status.code() == Some(1) && text.contains(&missing), "{text}");
    }
}

#[test]
fn public_portal_warns_at_startup_about_redis_without_replicas() {
    let server = RedisServer::start_durable();
    let mut process = Process::start_behind_proxy(&[
        ("POSTERN_REDIS_URL", &server.url()),
        ("POSTERN_PUBLIC_ORIGIN", "https://mfa.example.org"),
        ("POSTERN_MASTER_KEY", testkit::process::MASTER_KEY),
    ]);
    let log = process.stop().join("\n");
    assert!(log.contains("Redis has no replica"), "{log}");
}
