//! `postern init` where something exists already: a configuration, a key, a store, or the remains of a crash.

use std::fs;
use std::process::Stdio;

use testkit::process::{MASTER_KEY, Process};
use testkit::redis::RedisServer;

use super::{Installation, mode, succeed};

const OTHER_KEY: &str = "CAgICAgICAgICAgICAgICAgICAgICAgICAgICAgICAg=";

#[tokio::test(flavor = "multi_thread")]
async fn configuration_is_never_overwritten() {
    let installation = Installation::new().await;
    installation.init(&[]);
    assert!(installation.failure(&[("--name", "Other")]).contains("postern.toml already exists"));
}

#[tokio::test(flavor = "multi_thread")]
async fn run_after_a_crash_keeps_the_key_and_replaces_the_rest() {
    let installation = Installation::new().await;
    installation.write("master.key", MASTER_KEY);
    fs::hard_link(installation.path("master.key"), installation.path(".postern-init")).expect("a link");
    installation.write("smtp-url", "smtps://earlier.example.org");

    assert_eq!(installation.init(&[])["is_master_key_new"], false);
    assert_eq!(installation.read("master.key"), MASTER_KEY);
    assert_eq!(mode(&installation.path("master.key")), 0o600);
    assert_eq!(installation.read("smtp-url").trim(), installation.smtp.url());
    assert!(!installation.path(".postern-init").exists());
}

#[tokio::test(flavor = "multi_thread")]
async fn different_or_malformed_key_is_never_overwritten() {
    let installation = Installation::new().await;
    installation.write("master.key", MASTER_KEY);
    installation.write("other.key", OTHER_KEY);
    assert!(installation.failure(&[("--master-key-file", "other.key")]).contains("holds another master key"));
    installation.write("master.key", "damaged");
    assert!(installation.failure(&[]).contains("master.key: key 1 is not base64"));
}

#[tokio::test(flavor = "multi_thread")]
async fn key_in_the_environment_file_is_not_shadowed() {
    let installation = Installation::new().await;
    installation.write("secrets", &format!("POSTERN_MASTER_KEY='{MASTER_KEY}'\n"));
    assert!(installation.failure(&[]).contains("secrets of an earlier installation"));
    installation.write("secrets", "# POSTERN_LOG=debug\nAWS_REGION=eu-west-1\n");
    installation.init(&[]);
}

#[tokio::test(flavor = "multi_thread")]
async fn existing_store_needs_its_own_key() {
    let mut earlier = Process::start(&[("POSTERN_MASTER_KEY", MASTER_KEY)]);
    earlier.stop();
    let data_dir = ("--data-dir", earlier.data_dir().to_str().expect("UTF-8"));
    let installation = Installation::new().await;
    assert!(installation.failure(&[data_dir]).contains("postern.redb belongs to an earlier installation"));

    installation.write("saved.key", OTHER_KEY);
    assert!(installation.failure(&[data_dir, ("--master-key-file", "saved.key")]).contains("cannot use the store"));
    installation.write("saved.key", MASTER_KEY);
    installation.init(&[data_dir, ("--master-key-file", "saved.key")]);
    assert_eq!(installation.read("master.key").trim(), MASTER_KEY);
}

#[tokio::test(flavor = "multi_thread")]
async fn operator_who_brings_a_master_key_is_told_to_restore_before_starting() {
    let installation = Installation::new().await;
    installation.write("saved.key", MASTER_KEY);

    let output = succeed(&mut installation.command(&[("--master-key-file", "saved.key")]));

    let restore = output.find(" restore BACKUP").expect(&output);
    assert!(restore < output.find(" serve").expect(&output), "{output}");
    assert!(!succeed(&mut Installation::new().await.command(&[])).contains("restore"));
}

#[tokio::test(flavor = "multi_thread")]
async fn store_in_redis_gets_no_new_key() {
    let redis = RedisServer::start();
    Process::start(&[("POSTERN_MASTER_KEY", MASTER_KEY), ("POSTERN_REDIS_URL", &redis.url())]).stop();
    let installation = Installation::new().await;
    assert!(installation.failure(&[("--redis-url", &redis.url())]).contains("cannot use the store"));
}

#[tokio::test(flavor = "multi_thread")]
async fn backups_and_a_generated_key_get_no_new_key() {
    for file in ["data/master.key", "data/backups/postern-2026-12-22T190000Z.backup"] {
        let installation = Installation::new().await;
        fs::create_dir_all(installation.path("data/backups")).expect("a directory");
        installation.write(file, MASTER_KEY);
        assert!(installation.failure(&[]).contains("belongs to an earlier installation"), "{file}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn only_one_of_several_concurrent_runs_succeeds() {
    let installation = Installation::new().await;
    let names = ["One", "Two", "Three", "Four"];

    let runs = names.map(|name| {
        let mut command = installation.command(&[("--name", name)]);
        (name, command.stdout(Stdio::null()).stderr(Stdio::null()).spawn().expect("the binary is built"))
    });
    let results = runs.map(|(name, mut run)| run.wait().expect("an exit status").success().then_some(name));
    assert_eq!(results.into_iter().flatten().collect::<Vec<_>>(), [installation.config().settings.name]);
}
