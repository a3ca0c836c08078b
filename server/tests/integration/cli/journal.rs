//! What a restore brings back under default settings, on either store and from one into the other.

use std::path::PathBuf;

use data_encoding::BASE64;
use postern_admin::checks::Check;
use postern_backup_files::list_backups;
use postern_core::port::{Clock as _, Key};
use postern_platform::SystemClock;
use reqwest::Method;
use serde_json::{Value, json};
use testkit::browser::Browser;
use testkit::commands::{ADA, MASTER, Postern};
use testkit::wait::block_until;

use crate::cli::backup::{checkpoint, restore};
use crate::cli::backup_directory::start_and_await_backup;

const BEN: &str = "ben@example.org";

/// Returns a real portal that has Ada's account, and no setting about backups.
async fn portal(store: Postern) -> Postern {
    let mut postern = store.with_account().await;
    postern.process.trust_test_as_proxy();
    postern
}

async fn portals() -> [Postern; 2] {
    [portal(Postern::redis()).await, portal(Postern::without_store()).await]
}

fn default_dir(postern: &Postern) -> PathBuf {
    postern.process.data_dir().join("backups")
}

fn run(postern: &Postern, args: &[&str]) {
    let (status, output) = postern.run(args, &[], &[]);
    assert!(status == 0 && !output.contains("could not back it up"), "{args:?}: {output}");
}

/// Restores the default directory of `from` into a new store of each kind, and checks the state of each account.
#[track_caller]
fn assert_restores(from: &Postern, flags: &[&str], expected: &Value) {
    for mut target in [Postern::redis(), Postern::without_store()] {
        target.process.trust_test_as_proxy();
        let (status, output) = restore(&target, &default_dir(from), flags);
        assert_eq!(status, 0, "{output}");

        let accounts = target.json(&["list"]);
        let states = accounts.as_array().expect("a list").iter();
        let states = states.map(|it| (it["address"].as_str().expect("an address").to_owned(), it["status"].clone()));
        assert_eq!(&Value::Object(states.collect()), expected, "{output}");
    }
}

#[tokio::test]
async fn restore_reaches_the_last_change_or_any_time_before_it() {
    for mut postern in portals().await {
        start_and_await_backup(&mut postern);
        run(&postern, &["accounts", "invite", BEN]);
        let between = checkpoint();
        run(&postern, &["accounts", "disable", ADA]);
        postern.process.stop();

        assert_restores(&postern, &[], &json!({ ADA: "disabled", BEN: "invited" }));
        assert_restores(&postern, &["--at", &between, "--discard-newer"], &json!({ ADA: "active", BEN: "invited" }));
        assert_eq!(list_backups(&default_dir(&postern)).expect("a directory").len(), 1);
    }
}

#[tokio::test]
async fn command_is_journaled_while_the_portal_is_stopped() {
    for mut postern in portals().await {
        start_and_await_backup(&mut postern);
        postern.process.stop();

        run(&postern, &["accounts", "disable", ADA]);

        assert_restores(&postern, &[], &json!({ ADA: "disabled" }));
        assert_eq!(list_backups(&default_dir(&postern)).expect("a directory").len(), 1, "the journal suffices");
        assert!(!postern.process.doctor().has_problem(Check::Backup));
    }
}

#[tokio::test]
async fn command_right_after_a_restore_makes_the_backup_that_its_journal_needs() {
    for mut postern in portals().await {
        start_and_await_backup(&mut postern);
        postern.process.stop();
        let (status, output) = restore(&postern, &default_dir(&postern), &["--replace"]);
        assert_eq!(status, 0, "{output}");

        run(&postern, &["accounts", "disable", ADA]);

        assert_restores(&postern, &[], &json!({ ADA: "disabled" }));
    }
}

#[tokio::test]
async fn command_makes_a_backup_if_the_last_one_needs_a_removed_master_key() {
    let mut postern = portal(Postern::without_store()).await;
    start_and_await_backup(&mut postern);
    postern.process.stop();
    let new = BASE64.encode(&[8; 32]);
    postern.process.set("POSTERN_MASTER_KEY", &format!("{new},{}", BASE64.encode(&MASTER)));
    run(&postern, &["rotate-keys", "--drop-old"]);
    postern.process.set("POSTERN_MASTER_KEY", &new);

    run(&postern, &["accounts", "disable", ADA]);

    let (status, output) = restore(&postern, &default_dir(&postern), &["--check"]);
    assert_eq!(status, 0, "{output}");
}

#[tokio::test]
async fn instance_copies_a_command_from_another_machine() {
    let mut postern = portal(Postern::redis()).await;
    start_and_await_backup(&mut postern);
    let elsewhere = tempfile::tempdir().expect("a directory");
    let data_dir = [("POSTERN_DATA_DIR", elsewhere.path().to_str().expect("a path"))];

    assert_eq!(postern.run(&["accounts", "invite", BEN], &data_dir, &[]).0, 0);
    block_until(|| restore(&postern, &default_dir(&postern), &["--check"]).1.contains("Accounts: 2."));
    postern.process.kill();

    // Redis keeps the commits for an instance that is only restarting.
    assert_eq!(postern.run(&["accounts", "disable", ADA], &data_dir, &[]).0, 0);
    postern.process.start_again();
    postern.process.stop();

    assert_restores(&postern, &[], &json!({ ADA: "disabled", BEN: "invited" }));
    assert_eq!(list_backups(&default_dir(&postern)).expect("a directory").len(), 1);
    assert_eq!(elsewhere.path().read_dir().expect("a directory").count(), 0);
}

#[tokio::test]
async fn instance_that_falls_behind_the_bound_makes_an_extra_backup() {
    let mut postern = portal(Postern::redis()).await;
    let redis = postern.redis.take().expect("a server");
    assert_eq!(redis.cli(&["config", "set", "maxmemory", "32mb"]), "OK");
    start_and_await_backup(&mut postern);
    let store = postern.process.store().await;

    testkit::process::send_signal("-STOP", postern.process.pid());
    let key = Key::new("filler", "filler");
    for _ in 0..40 {
        store.put(key.clone(), vec![0; 100_000], None, SystemClock.now()).await.expect("a store");
    }
    store.remove(&key, SystemClock.now()).await.expect("a store");
    let kept = redis.cli(&["llen", "postern:{identity}:journal-commits"]);
    testkit::process::send_signal("-CONT", postern.process.pid());

    assert!((1..=11).contains(&kept.parse().expect("a number")), "{kept} commits do not fit into 1 MiB");
    postern.process.wait_for_line("backup made");
    run(&postern, &["accounts", "disable", ADA]);
    postern.process.stop();
    assert_restores(&postern, &[], &json!({ ADA: "disabled" }));
}

#[cfg(target_os = "linux")]
#[tokio::test]
async fn change_that_a_full_disk_keeps_from_the_journal_turns_doctor_red_until_a_backup_has_it() {
    use crate::cli::disk::limit_file_size;

    let mut postern = portal(Postern::redis()).await;
    start_and_await_backup(&mut postern);

    limit_file_size(&postern, "0");
    postern.accounts(&["disable", ADA]).expect("Redis has room");
    block_until(|| postern.process.doctor().has_problem(Check::Backup));

    limit_file_size(&postern, "unlimited");
    run(&postern, &["accounts", "invite", BEN]);
    block_until(|| !postern.process.doctor().has_problem(Check::Backup));
    postern.process.stop();
    assert_restores(&postern, &[], &json!({ ADA: "disabled", BEN: "invited" }));
}

#[tokio::test]
async fn commits_that_reuse_lost_numbers_are_another_history() {
    let mut postern = portal(Postern::redis()).await;
    start_and_await_backup(&mut postern);
    postern.process.stop();
    let mut redis = postern.redis.take().expect("a server");
    assert_eq!(redis.cli(&["save"]), "OK");
    run(&postern, &["accounts", "disable", ADA]);
    redis.stop();
    redis.start_again();

    for name in ["ben", "cy", "di"] {
        run(&postern, &["accounts", "invite", &format!("{name}@example.org")]);
    }

    assert!(postern.process.doctor().has_problem(Check::DataLoss));
    let (status, output) = restore(&Postern::without_store(), &default_dir(&postern), &[]);
    assert!(status == 1 && output.contains("several histories"), "{output}");
}

#[tokio::test]
async fn restore_over_a_store_that_went_back_needs_the_flag_for_a_new_vault() {
    let mut postern = portal(Postern::redis()).await;
    start_and_await_backup(&mut postern);
    postern.process.stop();
    let mut redis = postern.redis.take().expect("a server");
    assert_eq!(redis.cli(&["save"]), "OK");
    run(&postern, &["accounts", "disable", ADA]);
    run(&postern, &["backup", "lost.backup"]);
    redis.stop();
    redis.start_again();

    // An instance that has the later journal would close the portal.
    postern.process.set("POSTERN_BACKUP_DIR", "other-instance");
    postern.process.start_again();
    let mut browser = Browser::api_client(postern.process.address, &postern.process.origin());
    let request = browser.request(Method::POST, "/api/v1/vault/totps").header("X-User-Hash", "a".repeat(32));
    browser.send(request.json(&json!({ "totps": [{ "enc_secret": "secret" }] }))).await.expect(200);
    postern.process.stop();

    let (status, output) = restore(&postern, "lost.backup".as_ref(), &["--replace"]);
    assert!(status == 1 && output.contains("--discard-newer"), "{output}");
}

#[tokio::test]
async fn demo_and_never_make_no_files() {
    let mut turned_off = portal(Postern::redis()).await;
    turned_off.process.set("POSTERN_BACKUP_EVERY", "never");

    for postern in [turned_off, Postern::without_store().with_account().await] {
        let mut postern = postern.running();
        run(&postern, &["accounts", "disable", ADA]);
        postern.process.stop();

        assert!(!default_dir(&postern).exists());
        assert!(postern.redis.iter().all(|redis| redis.cli(&["keys", "*journal-commits"]).is_empty()));
    }
}

#[tokio::test]
async fn unwritable_default_directory_stops_nothing_and_turns_doctor_red() {
    for mut postern in portals().await {
        // A link to a volume that is not mounted.
        std::os::unix::fs::symlink("/proc/missing/backups", default_dir(&postern)).expect("a link");

        assert_eq!(postern.run(&["accounts", "disable", ADA], &[], &[]).0, 0);
        assert!(postern.process.doctor().has_problem(Check::Backup));

        postern.process.start_again();
        block_until(|| postern.process.doctor().has_problem(Check::Backup));
        assert_eq!(postern.json(&["list"])[0]["status"], "disabled");
    }
}
