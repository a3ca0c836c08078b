//! Concurrent attempts and counts share one run of a script in Redis, but nothing else.

use std::time::Duration;

use futures::FutureExt as _;
use futures::future::join_all;
use postern_core::model::Timestamp;
use postern_core::port::{Count, Key, Store as _, StoreError, Window};
use postern_core::rules::limits::FACTOR;
use postern_core::rules::throttle::Attempt;
use postern_store::RedisStore;
use testkit::redis::RedisServer;

const NOW: Timestamp = Timestamp::from_secs(1_000_000_000);

/// More than fit into one run.
const USERS: u8 = 150;

fn key(user: u8) -> Key {
    Key::new("slot", user.to_string())
}

#[tokio::test]
async fn each_attempt_gets_its_own_record_or_its_own_error() {
    let server = RedisServer::start();
    let store = RedisStore::connect(&server.url()).await.expect("a connection");
    for user in 0..USERS {
        store.put(key(user), vec![user], None, NOW).await.expect("the store responds");
    }
    assert_eq!(server.cli(&["set", "postern:{identity}/~slot:c:7", "short"]), "OK");
    assert_eq!(server.cli(&["lpush", "postern:{identity}/~slot:c:70", "another type"]), "1");
    assert_eq!(server.cli(&["config", "resetstat"]), "OK");

    let results =
        join_all((0..USERS).map(async |user| store.attempt(&key(user), &FACTOR, &key(user), NOW).await)).await;

    for (user, result) in (0..).zip(results) {
        if matches!(user, 7 | 70) {
            assert!(matches!(result, Err(StoreError::Corrupt(_))), "{user}: {result:?}");
            continue;
        }
        let (attempt, record) = result.expect("an attempt");
        assert_eq!((attempt, record.expect("a record").value), (Attempt::Allowed(1), vec![user]));
    }
    let runs = server.call_count("evalsha");
    assert!((3..10).contains(&runs), "{runs}");
}

#[tokio::test]
async fn counts_in_one_run_see_each_other() {
    let server = RedisServer::start();
    let store = RedisStore::connect(&server.url()).await.expect("a connection");
    let window = Window::new(100, Duration::from_mins(1));

    let counts = join_all((0..USERS).map(async |_| store.count(&key(0), &window, NOW).await.expect("a count"))).await;

    assert_eq!(counts.iter().filter(|count| matches!(count, Count::Within(_))).count(), 100);
}

#[tokio::test]
async fn cancelled_request_does_not_strand_those_that_joined_it() {
    let server = RedisServer::start();
    let store = RedisStore::connect(&server.url()).await.expect("a connection");
    let key = key(0);

    assert!(store.attempt(&key, &FACTOR, &key, NOW).now_or_never().is_none());
    let (attempt, _) = store.attempt(&key, &FACTOR, &key, NOW).await.expect("an attempt");

    assert_eq!(attempt, Attempt::Allowed(2));
}
