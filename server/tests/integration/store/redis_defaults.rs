//! Without any option, Postern waits for the replicas that Redis has, and a public portal refuses a Redis that forgets.

use postern_admin::checks::Check;
use postern_core::port::Clock as _;
use postern_platform::SystemClock;
use testkit::browser::Browser;
use testkit::commands::{ADA, Postern};
use testkit::redis::RedisServer;
use testkit::wait::{block_until, until};

use super::rollback::HotpUser;

const WAIT_REPLICAS: &str = "POSTERN_REDIS_WAIT_REPLICAS";

fn primary(postern: &Postern) -> &RedisServer {
    postern.redis.as_ref().expect("a portal over Redis")
}

fn add_replicas(postern: &Postern, count: usize) -> Vec<RedisServer> {
    let primary = primary(postern);
    let replicas = (0..count).map(|_| RedisServer::start_replica_of(primary)).collect();
    block_until(|| primary.cli(&["info", "replication"]).matches("state=online").count() == count);
    replicas
}

fn remove_replicas(postern: &Postern, replicas: Vec<RedisServer>) {
    drop(replicas);
    primary(postern).await_info("replication", "connected_slaves:0");
}

/// Waits until a running portal has noted that it remembers replicas, or that it does not.
fn await_memory(postern: &Postern, is_remembered: bool) {
    let expected = u8::from(is_remembered).to_string();
    block_until(|| primary(postern).cli(&["hget", "postern:{identity}:commits", "replicas"]) == expected);
}

fn public(mut postern: Postern) -> Postern {
    postern.process.trust_test_as_proxy();
    postern.process.set("POSTERN_PUBLIC_ORIGIN", "https://mfa.example.org");
    postern
}

async fn readiness(postern: &Postern) -> (u16, String) {
    let response = Browser::api_client(postern.process.address, &postern.process.origin()).get("/readyz").await;
    (response.status, response.json()["reason"].to_string())
}

/// Checks that each command fails with `reason`. It runs `serve` last, which would not exit if it accepted the store.
#[track_caller]
fn assert_refused(postern: &Postern, commands: &[&[&str]], reason: &str) {
    for command in [commands, &[&["check-config", "--connect"], &["doctor"], &["serve"]]].concat() {
        let (status, output) = postern.run(command, &[], &[]);
        assert!(status == 1 && output.contains(reason), "{command:?}: {output}");
    }
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn primary_that_is_cut_off_from_its_two_replicas_confirms_nothing() {
        let postern = Postern::redis().with_account().await;
        let replicas = add_replicas(&postern, 2);
        let mut postern = postern.running();
        let mut user = HotpUser::enrol(&postern.process).await;

        remove_replicas(&postern, replicas);
        assert_eq!(user.verify().await.status, 503);
        let error = postern.accounts(&["disable", ADA]).expect_err("no replica has the change");
        assert!(error.contains("once with redis.wait_replicas = 0"), "{error}");

        postern.process.kill();
        postern.process.start_again();
        let (status, reason) = readiness(&postern).await;
        assert!(status == 503 && reason.contains("once with redis.wait_replicas = 0"), "{status}: {reason}");

        postern.process.kill();
        postern.process.set(WAIT_REPLICAS, "0");
        postern.process.start_again();
        assert_eq!(readiness(&postern).await.0, 200);
        postern.accounts(&["disable", ADA]).expect("the setting wins");

        await_memory(&postern, false);
        postern.process.kill();
        postern.process.set(WAIT_REPLICAS, "");
        postern.process.start_again();
        assert_eq!(readiness(&postern).await.0, 200, "the setting can be removed again");
    }

    #[tokio::test]
    async fn replica_is_waited_for_while_it_is_online_and_may_leave_within_ten_minutes() {
        let postern = Postern::redis().with_account().await.running();
        let replicas = add_replicas(&postern, 1);

        replicas[0].pause();
        assert_eq!(readiness(&postern).await.0, 503);
        postern.accounts(&["disable", ADA]).expect_err("the replica does not have the change");

        remove_replicas(&postern, replicas);
        assert_eq!(readiness(&postern).await.0, 200);
        postern.accounts(&["disable", ADA]).expect("nothing is remembered");
    }

    #[tokio::test]
    async fn replica_is_remembered_after_ten_minutes_but_not_in_backups() {
        let postern = Postern::redis().with_account().await.with_frozen_clock();
        let replicas = add_replicas(&postern, 1);
        let mut postern = postern.running();
        await_memory(&postern, false);

        postern.process.set_clock(SystemClock.now().unix_secs() + 11 * 60);
        await_memory(&postern, true);
        let dir = tempfile::tempdir().expect("a directory");
        let dir = dir.path().to_str().expect("a path");
        assert_eq!(postern.run(&["backup", dir], &[], &[]).0, 0);

        postern.process.stop();
        remove_replicas(&postern, replicas);
        postern.accounts(&["disable", ADA]).expect_err("the replica is missed");

        let restored = Postern::redis();
        let (status, output) = restored.run(&["restore", dir], &[], &[]);
        assert_eq!(status, 0, "{output}");
        restored.accounts(&["disable", ADA]).expect("this Redis never had a replica");
    }

    #[tokio::test]
    async fn public_portal_refuses_a_stock_redis_but_revokes_and_backs_up_on_it() {
        let mut postern = public(Postern::redis().with_account().await);
        assert_refused(&postern, &[&["upgrade"]], "would empty Redis");
        postern.accounts(&["disable", ADA]).expect("revoking works on any Redis");
        assert_eq!(postern.run(&["backup", "."], &[], &[]).0, 0);

        assert_eq!(primary(&postern).cli(&["config", "set", "appendonly", "yes"]), "OK");
        assert_refused(&postern, &[&["upgrade"]], "its appendfsync is not always");
        assert_eq!(primary(&postern).cli(&["config", "set", "appendfsync", "always"]), "OK");
        postern.process.start_again();
        assert!(!postern.process.doctor().has_problem(Check::Store));

        assert_eq!(primary(&postern).cli(&["config", "set", "appendonly", "no"]), "OK");
        let (status, reason) = readiness(&postern).await;
        assert!(status == 503 && reason.contains("appendonly"), "{status}: {reason}");
    }

    #[tokio::test]
    async fn replicas_allow_a_later_sync_but_do_not_replace_the_append_only_file() {
        let postern = public(Postern::redis());
        let replicas = add_replicas(&postern, 2);
        assert_refused(&postern, &[], "it has no append-only file");

        assert_eq!(primary(&postern).cli(&["config", "set", "appendonly", "yes"]), "OK");
        let mut postern = postern.running();
        until("the replicas acknowledge", async || readiness(&postern).await.0 == 200).await;
        await_memory(&postern, true);

        postern.process.stop();
        remove_replicas(&postern, replicas);
        postern.process.start_again();
        assert!(readiness(&postern).await.1.contains("replica"), "remembered replicas count at the start");
    }

    #[tokio::test]
    async fn provider_that_forbids_config_needs_only_the_operator_s_word() {
        for (append_only, starts) in [("no", false), ("yes", true)] {
            let redis = RedisServer::start_with(&["--rename-command", "CONFIG", "", "--appendonly", append_only]);
            let mut postern = public(Postern::without_store());
            postern.process.set("POSTERN_REDIS_URL", &redis.url());

            let (status, output) = postern.run(&["check-config", "--connect"], &[], &[]);
            assert_eq!(!output.contains("store: FAILED"), starts, "{status}: {output}");
            assert!(format!("{:?}", postern.process.doctor()).contains("redis.durable = true"));

            postern.process.set("POSTERN_REDIS_DURABLE", "true");
            let postern = postern.running();
            assert_eq!(readiness(&postern).await.0, 200);
            assert!(!format!("{:?}", postern.process.doctor()).contains("append"));
        }
    }

    #[tokio::test]
    async fn append_only_file_that_was_never_written_turns_only_doctor_red() {
        let postern = Postern::redis().with_account().await.running();
        let redis = primary(&postern);
        // The delay keeps the rewrite running until it is killed.
        for (name, value) in [("rdb-key-save-delay", "10000000"), ("appendonly", "yes")] {
            assert_eq!(redis.cli(&["config", "set", name, value]), "OK");
        }
        let kill = || std::process::Command::new("pkill").args(["-KILL", "-P", &redis.pid().to_string()]).status();
        block_until(|| kill().is_ok() && redis.cli(&["info", "persistence"]).contains("bgrewrite_status:err"));

        assert!(postern.process.doctor().has_problem(Check::Store));
        assert_eq!(readiness(&postern).await.0, 200);
    }

    #[tokio::test]
    async fn first_start_and_upgrade_ask_for_a_value_with_exactly_one_replica() {
        let mut postern = public(Postern::redis().with_account().await);
        assert_eq!(primary(&postern).cli(&["config", "set", "appendonly", "yes"]), "OK");
        let _replicas = add_replicas(&postern, 1);
        assert_refused(&postern, &[&["upgrade"]], "exactly one replica");

        postern.process.set(WAIT_REPLICAS, "1");
        assert_eq!(postern.run(&["upgrade"], &[], &[]).0, 0);
        postern.process.start_again();
        await_memory(&postern, false);
        postern.process.stop();

        // A failover also leaves one replica, and must not prevent a later start.
        postern.process.set(WAIT_REPLICAS, "");
        postern.process.start_again();
        assert_eq!(readiness(&postern).await.0, 200);
    }

    #[tokio::test]
    async fn start_and_upgrade_ask_for_a_value_if_redis_cannot_wait_or_hides_its_replicas() {
        for (command, reason) in [("WAIT", "lacks the command WAIT"), ("INFO", "does not report its replicas")] {
            let redis = RedisServer::start_with(&[
                "--rename-command",
                command,
                "",
                "--appendonly",
                "yes",
                "--appendfsync",
                "always",
            ]);
            let mut postern = Postern::without_store();
            postern.process.set("POSTERN_REDIS_URL", &redis.url());
            let replica = RedisServer::start_replica_of(&redis);
            replica.await_info("replication", "master_link_status:up");

            let mut postern = public(postern.with_account().await);
            assert_refused(&postern, &[&["upgrade"]], reason);
            postern.accounts(&["disable", ADA]).expect("revoking works on any Redis");

            postern.process.set(WAIT_REPLICAS, "0");
            postern.process.start_again();
            assert_eq!(readiness(&postern).await.0, 200, "{command}");
        }
    }
}
