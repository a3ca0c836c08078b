//! How scheduled backups and `postern restore` treat a backup directory after a wrong clock, damaged files or a move to
//! another machine.

use std::path::{Path, PathBuf};

use data_encoding::BASE64;
use postern_backup_files::{is_journal, list_backups};
use postern_core::port::{Clock as _, Key};
use postern_platform::SystemClock;
use serde_json::json;
use tempfile::TempDir;
use testkit::commands::{ADA, MASTER, Postern};

use crate::cli::backup::{checkpoint, restore};

const YEAR_SECS: u64 = 365 * 86_400;

/// Returns a portal with an account and a backup directory.
pub async fn with_directory(postern: Postern) -> (Postern, TempDir) {
    let mut postern = postern.with_account().await;
    let dir = tempfile::tempdir().expect("a directory");
    postern.process.set("POSTERN_BACKUP_DIR", dir.path().to_str().expect("a path"));
    (postern, dir)
}

pub fn start_and_await_backup(postern: &mut Postern) {
    postern.process.start_again();
    postern.process.wait_for_line("backup made");
}

/// Runs `postern backup`, and returns the new file.
pub fn back_up(postern: &Postern, dir: &Path) -> PathBuf {
    back_up_with_status(postern, dir, 0)
}

/// Renames a manual backup, so that retention may delete it.
pub fn as_scheduled(path: &Path) -> PathBuf {
    let renamed = path.to_string_lossy().replace("-keep-", "-");
    std::fs::rename(path, &renamed).expect("a file");
    renamed.into()
}

fn back_up_with_status(postern: &Postern, dir: &Path, expected: i32) -> PathBuf {
    let before = list_backups(dir).expect("a directory");
    let (status, output) = postern.run(&["backup", dir.to_str().expect("a path")], &[], &[]);
    assert_eq!(status, expected, "{output}");
    list_backups(dir).expect("a directory").into_iter().find(|path| !before.contains(path)).expect("a backup")
}

fn flip_last_bit(bytes: &mut [u8]) {
    *bytes.last_mut().expect("some bytes") ^= 1;
}

/// Damages the account's record. In the embedded store, this corrupts the ciphertext. On Redis, it changes the record
/// so that a scan skips it.
async fn damage_account(postern: &Postern) -> Key {
    let store = postern.process.store().await;
    let now = SystemClock.now();
    let key = Key::new(store.slots("user", now).await.expect("a store").remove(0), "user");
    if let Some(redis) = &postern.redis {
        let name = redis.cli(&["keys", &format!("*{}*:user", key.identity_owner().expect("an account"))]);
        redis.cli(&["set", name.trim(), "x"]);
    } else {
        let mut value = store.load(&key, now).await.expect("a store").expect("a record").value;
        flip_last_bit(&mut value);
        store.put(key.clone(), value, None, now).await.expect("a store");
    }
    key
}

async fn damaged_keys(postern: &Postern) -> Vec<Key> {
    let damaged = postern.services().await.0.maintenance.damaged_records().await.expect("a store");
    damaged.into_iter().map(|record| record.key).collect()
}

#[tokio::test]
async fn doctor_names_a_removed_master_key_as_a_cause_of_unreadable_records() {
    let (mut postern, dir) = with_directory(Postern::embedded().await).await;
    let new = BASE64.encode(&[8; 32]);
    postern.process.set("POSTERN_MASTER_KEY", &format!("{new},{}", BASE64.encode(&MASTER)));
    back_up(&postern, dir.path());
    assert_eq!(postern.run(&["rotate-keys", "--drop-old"], &[], &[]).0, 0);

    let (_, output) = postern.run(&["doctor"], &[("POSTERN_MASTER_KEY", &new)], &[]);
    assert!(output.contains("a master key that was removed"), "{output}");
}

#[test]
fn start_on_a_taken_port_leaves_no_journal_file() {
    let taken = std::net::TcpListener::bind("127.0.0.1:0").expect("a free port");
    let address = taken.local_addr().expect("an address").to_string();

    for setting in ["POSTERN_ADDRESS", "POSTERN_METRICS_ADDRESS"] {
        let postern = Postern::without_store();
        let (status, output) = postern.run(&["serve"], &[(setting, &address), ("POSTERN_BACKUP_DIR", "backups")], &[]);
        assert!(status == 1 && output.contains("uses this port"), "{output}");
        assert!(!postern.process.data_dir().join("backups").exists());
    }
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn retention_deletes_only_scheduled_backups() {
        let (mut postern, dir) = with_directory(Postern::embedded().await).await;
        postern.process.set("POSTERN_BACKUP_KEEP", "1");
        let [_first_of_day, superseded] = [(); 2].map(|()| as_scheduled(&back_up(&postern, dir.path())));
        let manual = back_up(&postern, dir.path());
        let named = dir.path().join("postern-before-import.backup");
        assert_eq!(postern.run(&["backup", named.to_str().expect("a path")], &[], &[]).0, 0);

        postern.process.set_clock(SystemClock.now().unix_secs() + 2 * 86_400);
        start_and_await_backup(&mut postern);
        assert_eq!([manual, named, superseded].map(|path| path.exists()), [true, true, false]);
    }

    #[tokio::test]
    async fn manual_backup_passes_the_check_after_its_journal_was_pruned() {
        let (mut postern, dir) = with_directory(Postern::embedded().await).await;
        start_and_await_backup(&mut postern);
        let manual = back_up(&postern, dir.path());
        postern.accounts(&["disable", ADA]).expect("the command succeeds");
        postern.process.stop();

        let files = std::fs::read_dir(dir.path()).expect("a directory").map(|entry| entry.expect("an entry").path());
        let journals: Vec<_> = files.filter(|path| is_journal(path)).collect();

        // Retention would delete these files once the portal has run for long enough to trust the new date.
        postern.process.set_clock(SystemClock.now().unix_secs() + 2 * 86_400);
        start_and_await_backup(&mut postern);
        postern.process.stop();
        for journal in journals {
            std::fs::remove_file(journal).expect("a file");
        }

        let (status, output) = restore(&postern, &manual, &["--check"]);
        assert!(status == 0 && output.contains("only later backups") && output.contains("Accounts: 1."), "{output}");

        let (status, output) = restore(&Postern::without_store(), &manual, &[]);
        assert!(status == 1 && output.contains("--partial"), "it would undo the revocation: {output}");

        for later in list_backups(dir.path()).expect("a directory").iter().filter(|path| **path != manual) {
            std::fs::remove_file(later).expect("a file");
        }
        let (status, output) = restore(&postern, &manual, &["--check"]);
        assert!(status == 1 && output.contains("has a gap"), "{output}");
    }

    #[tokio::test]
    async fn backup_under_a_clock_that_was_ahead_does_not_hide_a_later_revocation() {
        for (postern, ahead) in [(Postern::embedded().await, 10 * YEAR_SECS), (Postern::redis(), 7_200)] {
            let (postern, dir) = with_directory(postern).await;
            let now = SystemClock.now().unix_secs() + 1;
            postern.process.set_clock(now + ahead);
            back_up(&postern, dir.path());
            postern.process.set_clock(now);
            postern.accounts(&["reset-factors", ADA, "--yes"]).expect("the command succeeds");
            back_up(&postern, dir.path());

            let new = Postern::without_store();
            new.process.set_clock(now + 86_400);
            let (status, output) = restore(&new, dir.path(), &[]);
            assert_eq!((status, &new.json(&["list"])[0]["factors"]), (0, &json!([])), "{output}");
        }
    }

    #[tokio::test]
    async fn damaged_account_is_repaired_from_the_last_intact_backup_or_removed() {
        for postern in [Postern::embedded().await, Postern::redis()] {
            let (mut postern, dir) = with_directory(postern).await;
            postern.process.set("POSTERN_BACKUP_KEEP", "1");
            let intact = as_scheduled(&back_up(&postern, dir.path()));
            let key = damage_account(&postern).await;
            assert_eq!(damaged_keys(&postern).await, std::slice::from_ref(&key));
            let superseded = as_scheduled(&back_up_with_status(&postern, dir.path(), 1));
            // A damaged file makes the next backup due.
            let bytes = std::fs::read(&superseded).expect("a file");
            std::fs::write(&superseded, &bytes[..bytes.len() - 1]).expect("a file");
            start_and_await_backup(&mut postern);
            postern.process.stop();

            let (status, output) = restore(&postern, dir.path(), &["--replace"]);
            assert!(status == 0 && output.contains(&format!("{key} is taken from {}", intact.display())), "{output}");
            assert_eq!(postern.json(&["list"])[0]["factors"], json!(["totp"]));
            assert_eq!(damaged_keys(&postern).await, []);

            damage_account(&postern).await;
            std::fs::remove_file(intact).expect("a file");
            let (status, output) = restore(&postern, dir.path(), &["--replace"]);
            assert!(status == 1 && output.contains(&key.to_string()) && output.contains("--partial"), "{output}");
            let (status, output) = restore(&postern, dir.path(), &["--replace", "--partial"]);
            assert_eq!((status, damaged_keys(&postern).await), (0, Vec::new()), "{output}");
            postern.accounts(&["invite", ADA]).expect("the address is free");
        }
    }

    #[tokio::test]
    async fn backup_before_an_upgrade_does_not_hide_a_damaged_account() {
        let (postern, dir) = with_directory(Postern::redis()).await;
        let key = damage_account(&postern).await;
        let store = postern.process.store().await;
        store.put(postern_maintenance::version_key(), "11".into(), None, SystemClock.now()).await.expect("a store");

        let (status, output) = postern.run(&["upgrade"], &[], &[]);
        assert_eq!(status, 0, "{output}");

        let (status, output) = restore(&postern, &dir.path().join("before-upgrade"), &["--check"]);
        assert!(status == 1 && output.contains(&key.to_string()), "{output}");
    }

    #[tokio::test]
    async fn damaged_newest_backup_is_passed_over_only_if_the_journal_replaces_it() {
        for postern in [Postern::embedded().await, Postern::redis()] {
            let (mut postern, dir) = with_directory(postern).await;
            start_and_await_backup(&mut postern);
            let newest = back_up(&postern, dir.path());
            postern.process.stop();
            let mut bytes = std::fs::read(&newest).expect("a file");
            flip_last_bit(&mut bytes);
            std::fs::write(&newest, bytes).expect("a file");

            let (status, output) = restore(&postern, dir.path(), &["--check"]);
            assert!(status == 0 && output.contains("cannot be restored"), "{output}");

            let files = dir.path().read_dir().expect("a directory").flatten().map(|file| file.path());
            files.filter(|path| is_journal(path)).try_for_each(std::fs::remove_file).expect("a file");
            let (status, output) = restore(&postern, dir.path(), &["--check"]);
            assert!(status == 1 && output.contains("cannot be restored"), "{output}");
        }
    }

    #[tokio::test]
    async fn machine_that_was_started_before_the_restore_gets_the_real_portal_and_backs_it_up() {
        let mut old = Postern::without_store().running();
        old.process.stop();
        let (old, dir) = with_directory(old).await;
        let real = back_up(&old, dir.path());
        let mut new = Postern::without_store();
        new.process.set("POSTERN_BACKUP_DIR", dir.path().to_str().expect("a path"));
        new.process.set("POSTERN_BACKUP_KEEP", "1");
        new.process.start_again();
        new.process.wait_for_line("an emptied store is not backed up");
        assert_eq!(list_backups(dir.path()).expect("a directory"), [real]);
        let empty = as_scheduled(&back_up(&new, dir.path()));
        new.process.stop();

        let (status, output) = restore(&new, dir.path(), &["--replace"]);
        assert_eq!((status, &new.json(&["list"])[0]["address"]), (0, &json!(ADA)), "{output}");
        start_and_await_backup(&mut new);
        assert!(empty.exists(), "a portal prunes only its own backups");

        back_up(&Postern::embedded().await.with_account().await, dir.path());
        let (status, output) = restore(&new, dir.path(), &["--check"]);
        assert!(status == 1 && output.contains("several histories"), "{output}");
    }

    #[tokio::test]
    async fn restore_of_an_earlier_backup_into_redis_is_followed_by_the_newest_backup() {
        let (mut postern, dir) = with_directory(Postern::redis()).await;
        let earlier = back_up(&postern, dir.path());
        let at = checkpoint();
        postern.accounts(&["delete", ADA, "--yes"]).expect("the command succeeds");
        back_up(&postern, dir.path());
        back_up(&postern, dir.path());
        assert_eq!(restore(&postern, &earlier, &["--replace", "--discard-newer", "--at", &at]).0, 0);

        start_and_await_backup(&mut postern);
        let report = format!("{:?}", postern.process.doctor());
        assert!(report.contains("has changes that a restore has undone"), "{report}");
        assert_eq!(postern.run(&["accept-loss"], &[], &[]).0, 0);
        let (status, output) = restore(&postern, dir.path(), &["--check"]);
        assert!(status == 0 && output.contains("-n4.backup") && output.contains("Accounts: 1."), "{output}");
    }

    #[tokio::test]
    async fn restore_under_a_wrong_clock_is_refused_and_never_revives_a_deleted_account() {
        let (postern, dir) = with_directory(Postern::embedded().await).await;
        back_up(&postern, dir.path());
        postern.accounts(&["delete", ADA, "--yes"]).expect("the command succeeds");

        for wrong in [0, SystemClock.now().unix_secs() + 10 * YEAR_SECS] {
            postern.process.set_clock(wrong);
            let (status, output) = restore(&postern, dir.path(), &["--replace"]);
            assert!(status == 1 && output.contains("Check the clock"), "{output}");
        }

        let (status, output) = restore(&postern, dir.path(), &["--replace", "--partial"]);
        assert_eq!((status, postern.json(&["list"])), (0, json!([])), "{output}");
    }
}
