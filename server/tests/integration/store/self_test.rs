//! The self-test of Redis: that it is complete, what it refuses, and that it leaves the portal alone.

use std::collections::BTreeSet;
use std::fs;
use std::future::poll_fn;
use std::path::Path;
use std::pin::pin;
use std::task::Poll;

use futures::future::try_join_all;
use postern_core::model::Timestamp;
use postern_core::port::{Key, Lane, NewJob, Store as _};
use postern_store::{RedisSettings, RedisStore};
use testkit::commands::Postern;
use testkit::redis::RedisServer;

const NOW: Timestamp = Timestamp::from_secs(1_000_000_000);
const CHECK: &[&str] = &["check-config", "--connect"];

async fn connect(server: &RedisServer) -> RedisStore {
    RedisStore::connect(&server.url()).await.expect("a connection")
}

/// Returns the commands that any branch of any script calls.
fn commands_in_scripts() -> BTreeSet<String> {
    let dir = Path::new(env!("CARGO_MANIFEST_DIR")).join("store/src/redis/scripts");
    let mut commands = BTreeSet::new();
    for entry in fs::read_dir(dir).expect("a directory") {
        let script = fs::read_to_string(entry.expect("an entry").path()).expect("a script");
        for call in script.split("call('").skip(1) {
            commands.insert(call.split_once('\'').expect("a closing quote").0.to_lowercase());
        }
    }
    assert!(commands.contains("rename"), "{commands:?}");
    commands
}

/// Returns the commands that the server has run, except for those of connections and of this test.
fn commands_run(server: &RedisServer) -> BTreeSet<String> {
    let statistics = server.cli(&["info", "commandstats"]);
    let commands = statistics.lines().filter_map(|line| line.strip_prefix("cmdstat_")?.split([':', '|']).next());
    commands.filter(|command| !["client", "info", "ping", "role"].contains(command)).map(str::to_owned).collect()
}

#[track_caller]
fn assert_refused_everywhere(postern: &Postern, reason: &str) {
    for command in [CHECK, &["doctor"], &["serve"]] {
        let (status, output) = postern.run(command, &[], &[]);
        assert!(status == 1 && output.contains(reason), "{command:?}: {output}");
    }
}

#[tokio::test]
async fn each_denied_command_is_named() {
    let server = RedisServer::start();
    let store = connect(&server).await;
    store.self_test().await.expect("nothing is denied");

    for command in commands_in_scripts().union(&commands_run(&server)) {
        assert_eq!(server.cli(&["acl", "setuser", "default", "+@all", &format!("-{command}")]), "OK");
        let error = store.self_test().await.expect_err(command).to_string().to_lowercase();
        let is_named = error.contains(&format!("({command})")) || error.contains(&format!("'{command}'"));
        assert!(is_named && error.contains("redis.url"), "{command}: {error}");
    }
}

#[tokio::test]
async fn every_script_is_run() {
    let server = RedisServer::start();
    connect(&server).await.self_test().await.expect("it passes");

    // Add one for `barrier.lua`, which is declared in another file.
    let scripts = include_str!("../../../store/src/redis/scripts.rs").matches(".lua\";").count() + 1;
    let info = server.cli(&["info", "memory"]);
    assert!(info.lines().any(|line| line == format!("number_of_cached_scripts:{scripts}")), "{scripts}: {info}");
}

#[tokio::test]
async fn missing_wait_is_named_if_writes_wait_for_replicas() {
    let server = RedisServer::start_with(&["--rename-command", "WAIT", ""]);
    connect(&server).await.self_test().await.expect("nothing waits");

    let settings = RedisSettings { wait_replicas: Some(1), ..RedisSettings::default() };
    let store = RedisStore::open(&server.url(), settings).await.expect("a connection");
    let error = store.self_test().await.expect_err("every write would fail").to_string();
    assert!(error.contains("WAIT"), "{error}");
}

#[tokio::test]
async fn concurrent_self_tests_pass_and_change_no_data() {
    let server = RedisServer::start_with(&["--enable-debug-command", "local"]);
    let store = connect(&server).await;
    let job = NewJob { lane: Lane::Urgent, value: vec![1], due: NOW, expires_at: Timestamp::from_secs(2_000_000_000) };
    store.enqueue(job, NOW).await.expect("the store responds");
    store.put(Key::new(Key::identity_slot("ada"), "name"), vec![1], None, NOW).await.expect("the store responds");
    let digest = server.cli(&["debug", "digest"]);
    assert_eq!(digest.len(), 40, "{digest}");

    try_join_all((0..4).map(|_| store.self_test())).await.expect("all pass");
    assert_eq!(store.check_loss().await.expect("the store responds"), None);
    assert_eq!(server.cli(&["debug", "digest"]), digest);
}

#[tokio::test]
async fn interrupted_self_test_leaves_an_empty_store_and_keys_that_expire() {
    let server = RedisServer::start();
    let store = connect(&server).await;

    // Abandons a test after one step, the next after two steps, and so on, until one finishes.
    for steps in 1.. {
        let mut test = pin!(store.self_test());
        let mut polls = 0;
        let result = poll_fn(|context| {
            polls += 1;
            if polls > steps { Poll::Ready(None) } else { test.as_mut().poll(context).map(Some) }
        });
        if let Some(result) = result.await {
            result.expect("it passes");
            break;
        }
    }

    assert!(store.is_empty_except(&[], NOW).await.expect("the store responds"));
    let keyspace = server.cli(&["info", "keyspace"]);
    let keys = keyspace.split(['=', ',']).nth(1).expect("some keys are left");
    assert!(keyspace.contains(&format!("keys={keys},expires={keys},")), "{keyspace}");
}

#[test]
fn renamed_command_fails_check_config_doctor_and_startup() {
    let server = RedisServer::start_with(&["--rename-command", "LPOS", ""]);
    let mut postern = Postern::without_store();
    postern.process.set("POSTERN_REDIS_URL", &server.url());

    assert_refused_everywhere(&postern, "(LPOS)");
    assert_eq!(server.cli(&["dbsize"]), "0");
}

mod slow {
    use super::*;

    /// To the client, a single node that owns every hash slot looks like a proxy in front of a cluster.
    #[test]
    fn cluster_behind_one_address_fails_check_config_doctor_and_startup() {
        let server = RedisServer::start_cluster();
        let mut postern = Postern::without_store();
        postern.process.set("POSTERN_REDIS_URL", &server.url());

        assert_refused_everywhere(&postern, "add -cluster to the scheme");
    }

    #[tokio::test]
    async fn command_that_one_node_of_a_cluster_denies_is_named() {
        let nodes = RedisServer::start_cluster_of_three();
        let url = format!("redis-cluster://127.0.0.1:{}", nodes[0].port());
        let store = RedisStore::connect(&url).await.expect("a connection");
        store.self_test().await.expect("nothing is denied");

        for node in &nodes {
            assert_eq!(node.cli(&["dbsize"]), "0");
            for command in ["lset", "eval", "scan", "asking"] {
                assert_eq!(node.cli(&["acl", "setuser", "default", &format!("-{command}")]), "OK");
                let error = store.self_test().await.expect_err(command).to_string();
                assert!(error.to_lowercase().contains(command), "{error}");
                assert_eq!(node.cli(&["acl", "setuser", "default", "+@all"]), "OK");
            }
        }
    }

    #[test]
    fn temporary_failure_fails_check_config_but_not_startup() {
        for (maxmemory, min_replicas, wait_replicas) in [("1", "0", "0"), ("0", "1", "0"), ("0", "0", "1")] {
            let mut postern = Postern::redis().running();
            postern.process.stop();
            let redis = postern.redis.as_ref().expect("a server");
            assert_eq!(redis.cli(&["config", "set", "maxmemory", maxmemory]), "OK");
            assert_eq!(redis.cli(&["config", "set", "min-replicas-to-write", min_replicas]), "OK");
            postern.process.set("POSTERN_REDIS_WAIT_REPLICAS", wait_replicas);

            let (status, output) = postern.run(CHECK, &[], &[]);
            assert!(status == 1 && output.contains("store: FAILED"), "{output}");
            assert!(!output.contains("FAILED: store:"), "{output}");
            postern.process.start_again();
            assert!(postern.process.output_lines().join("\n").contains("the self-test of Redis did not finish"));
        }
    }

    /// Runs the store's conformance suite on a Redis that allows only the commands which the self-test sends. This
    /// finds any command that the store sends outside a script but the self-test does not cover.
    mod with_only_the_commands_of_the_self_test {
        use std::sync::Arc;

        use postern_core::port::Store;

        use super::{RedisServer, commands_run, connect};

        async fn make_store() -> (Arc<dyn Store>, RedisServer) {
            let server = RedisServer::start();
            let store = connect(&server).await;
            store.self_test().await.expect("it passes");

            let grants: Vec<_> = commands_run(&server).iter().map(|command| format!("+{command}")).collect();
            let mut acl = vec!["acl", "setuser", "default", "-@all"];
            acl.extend(grants.iter().map(String::as_str));
            assert_eq!(server.cli(&acl), "OK");
            (Arc::new(store), server)
        }

        postern_testing::store_suite!(make_store in one test);
    }
}
