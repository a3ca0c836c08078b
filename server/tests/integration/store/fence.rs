//! An instance does not write to a Redis that a later version has upgraded.

use std::sync::Arc;
use std::time::Duration;

use postern_core::port::{Clock as _, Key, Lane, LogEntry, NewJob, SessionRecords as _, Store as _, StoreError};
use postern_maintenance::{current_stamp, version_key};
use postern_platform::SystemClock;
use postern_store::{RedisSessionRecords, RedisStore};
use testkit::process::{MASTER_KEY, Process};
use testkit::redis::RedisServer;

async fn assert_fenced(url: &str) {
    let now = SystemClock.now();
    let later = now + Duration::from_hours(1);
    let key = Key::new("ada", "record");
    let older = RedisStore::connect(url).await.expect("a connection");
    let sessions = RedisSessionRecords::new(&older, Arc::new(SystemClock));
    older.set_fence(&version_key(), current_stamp());
    older.put(version_key(), current_stamp(), None, now).await.expect("an empty store");
    older.put(key.clone(), vec![1], None, now).await.expect("its own version");

    let newer = RedisStore::connect(url).await.expect("a connection");
    newer.put(version_key(), b"99".to_vec(), None, now).await.expect("a store");

    let errors = [
        older.put(key.clone(), vec![2], None, now).await.err(),
        older.remove(&key, now).await.err(),
        older.append(LogEntry { log: key.clone(), value: vec![2], capacity: 1, expires_at: None }, now).await.err(),
        older.replace_entries(&key, &[vec![1]], &[vec![2]]).await.err(),
        older.enqueue(NewJob { lane: Lane::Urgent, value: vec![2], due: now, expires_at: later }, now).await.err(),
        older.lease(Lane::Urgent, later, now).await.err(),
        sessions.update([1; 16].into(), vec![2], later).await.err(),
    ];
    assert!(errors.iter().all(|error| matches!(error, Some(StoreError::WrongState(_)))), "{errors:#?}");
    assert_eq!(newer.load(&key, now).await.expect("a store").expect("a record").value, [1]);
}

#[tokio::test]
async fn writes_are_refused_once_the_version_has_changed() {
    let redis = RedisServer::start();
    assert_fenced(&redis.url()).await;
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn writes_to_a_cluster_are_refused_once_the_version_has_changed() {
        let redis = RedisServer::start_cluster();
        assert_fenced(&format!("redis-cluster://127.0.0.1:{}", redis.port())).await;
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn instance_stops_without_a_write_when_the_store_is_newer() {
        let redis = RedisServer::start();
        let mut postern = Process::start(&[("POSTERN_REDIS_URL", &redis.url()), ("POSTERN_MASTER_KEY", MASTER_KEY)]);
        let store = postern.store().await;

        store.put(version_key(), b"99".to_vec(), None, SystemClock.now()).await.expect("a store");

        assert_eq!(postern.wait_for_exit(), Some(1));
        assert_ne!(redis.cli(&["keys", "*:instance"]), "", "not even its lease is deleted");
    }
}
