//! `postern backup`, `postern restore` and `postern rotate-keys`, over both stores.

use std::path::PathBuf;
use std::time::Duration;

use data_encoding::BASE64;
use postern_core::port::Clock as _;
use postern_platform::SystemClock;
use postern_platform::process::current_user_name;
use serde_json::{Value, json};
use testkit::commands::{ADA, MASTER, Postern};

/// Saves a backup of a running portal, and returns its path.
pub fn back_up(postern: &Postern) -> PathBuf {
    let dir = postern.process.data_dir().join("backups");
    std::fs::create_dir_all(&dir).expect("a directory");
    let (status, output) = postern.run(&["backup", dir.to_str().expect("a path")], &[], &[]);
    assert_eq!(status, 0, "{output}");
    let files: Vec<_> = std::fs::read_dir(dir).expect("a directory").map(|file| file.expect("a file").path()).collect();
    let [file] = &files[..] else { panic!("{files:?}") };
    file.clone()
}

pub fn restore(postern: &Postern, file: &std::path::Path, flags: &[&str]) -> (i32, String) {
    postern.run(&[&["restore", file.to_str().expect("a path")], flags].concat(), &[], &[])
}

/// Asserts that backup and restore migrate an account and an API key to another store.
async fn assert_migrates(from: Postern, to: Postern) {
    let from = from.with_account().await;
    let to = to.with_frozen_clock();
    let (from, key, secret) = from.with_api_key().await;
    let from = from.running();
    let file = back_up(&from);
    let (status, output) = restore(&to, &file, &["--check"]);
    assert!(status == 0 && output.contains("complete") && output.contains("Accounts: 1."), "{output}");
    let (status, output) = restore(&to, &file, &[]);
    assert!(status == 0 && output.contains("Restored."), "{output}");
    assert!(to.accepts_credentials(&key, &secret).await);
    let to = to.running();
    let accounts = to.json(&["list"]);
    assert_eq!(accounts[0]["address"], ADA);
    assert_eq!((&accounts[0]["factors"], &accounts[0]["sessions"]), (&json!(["totp"]), &json!(0)));
    assert_eq!(to.json(&["why", ADA])["reasons"][0]["reason"], "factor-waits", "throttles stay");
}

#[tokio::test]
async fn backup_migrates_data_between_embedded_store_and_redis() {
    Box::pin(assert_migrates(Postern::embedded().await, Postern::redis())).await;
    Box::pin(assert_migrates(Postern::redis(), Postern::without_store())).await;
}

#[tokio::test]
async fn backup_with_move_flag_disables_the_source_store() {
    for postern in [Postern::embedded().await, Postern::redis()] {
        let postern = postern.with_account().await;
        let target = Postern::without_store();
        let file = target.process.data_dir().join("moved.backup");

        let path = file.to_str().expect("a path");
        let (status, output) = postern.run(&["backup", path, "--move"], &[], &[]);
        assert!(status == 0 && output.contains("marked as moved"), "{output}");

        for args in [&["serve"][..], &["accounts", "list"]] {
            let (status, output) = postern.run(args, &[], &[]);
            assert!(status == 1 && output.contains("the store was moved"), "{output}");
        }

        let (status, output) = restore(&target, &file, &[]);
        assert!(status == 0 && output.contains("HOTP counters are unchanged"), "{output}");
        assert_eq!(target.json(&["list"])[0]["address"], ADA);

        let (status, output) = postern.run(&["restore", "--undo-move"], &[], &[]);
        assert_eq!(status, 0, "{output}");
        assert_eq!(postern.json(&["list"])[0]["address"], ADA);
    }
}

#[tokio::test]
async fn backup_move_and_restore_fail_while_server_is_running() {
    for postern in [Postern::embedded().await, Postern::redis()] {
        let mut postern = postern.running();

        let (status, output) = postern.run(&["backup", "moved.backup", "--move"], &[], &[]);
        assert!(status == 1 && output.contains("stop the portal"), "{output}");

        let (status, output) = restore(&postern, &back_up(&postern), &["--replace"]);
        assert!(status == 1 && output.to_lowercase().contains("stop"), "{output}");

        postern.process.stop();
        let (status, output) = postern.run(&["backup", "moved.backup", "--move"], &[], &[]);
        assert_eq!(status, 0, "{output}");
    }
}

#[tokio::test]
async fn restore_preserves_later_revocations_unless_discard_newer_is_set() {
    for postern in [Postern::embedded().await, Postern::redis()] {
        let (postern, key, secret) = postern.with_account().await.with_api_key().await;
        let file = back_up(&postern);
        let replace = || {
            let (status, output) = restore(&postern, &file, &["--replace"]);
            assert!(status == 0 && output.contains("No revocation in that store was undone"), "{output}");
        };
        postern.accounts(&["reset-factors", ADA, "--yes"]).expect("the command succeeds");
        postern.api_keys(&["suspend", &key]).expect("the command succeeds");
        replace();
        assert_eq!(postern.json(&["list"])[0]["factors"], json!([]));
        assert!(!postern.accepts_credentials(&key, &secret).await);

        postern.accounts(&["delete", ADA, "--yes"]).expect("the command succeeds");
        postern.api_keys(&["delete", &key, "--yes"]).expect("the command succeeds");
        replace();
        assert_eq!((postern.json(&["list"]), postern.api_keys_json(&["list"])), (json!([]), json!([])));

        let (status, output) = restore(&postern, &file, &["--replace", "--discard-newer"]);
        assert!(status == 0 && output.contains("may have come back"), "{output}");
        assert_eq!(restore(&postern, &file, &["--replace"]).0, 0);
        assert_eq!(postern.json(&["list"])[0]["factors"], json!(["totp"]));
    }
}

#[tokio::test]
async fn repeated_restore_still_warns_of_undone_revocations() {
    let file_owner = Postern::embedded().await.with_account().await;
    let file = back_up(&file_owner);

    for mut postern in [Postern::without_store(), Postern::redis()] {
        for _ in 0..3 {
            let (status, output) = restore(&postern, &file, &["--replace"]);

            assert!(
                status == 0 && output.contains("Repeat these changes") && !output.contains("No revocation"),
                "{output}"
            );

            postern = postern.running();
            postern.process.stop();
        }
    }
}

#[tokio::test]
async fn repeated_restore_of_a_move_does_not_warn_of_undone_revocations() {
    let from = Postern::embedded().await.with_account().await;
    let file = from.process.data_dir().join("moved.backup");
    assert_eq!(from.run(&["backup", &file.to_string_lossy(), "--move"], &[], &[]).0, 0);
    let to = Postern::redis();
    assert_eq!(restore(&to, &file, &[]).0, 0);

    let (status, output) = restore(&to, &file, &["--replace"]);

    assert!(status == 0 && output.contains("No revocation in that store was undone"), "{output}");
}

#[tokio::test]
async fn restore_from_a_backup_alone_warns_of_undone_revocations_and_is_audited() {
    let file_owner = Postern::embedded().await.with_account().await;
    let file = back_up(&file_owner);

    for postern in [Postern::without_store(), Postern::redis()] {
        let (status, output) = restore(&postern, &file, &[]);

        assert_eq!(status, 0, "{output}");
        for warning in ["enabled again", "roles", "signing keys", "before you start the portal"] {
            assert!(output.contains(warning), "{warning}: {output}");
        }

        let export = postern.process.command(&["audit", "export", "--action", "store"]).output();
        let event: Value = serde_json::from_slice(&export.expect("the binary is built").stdout).expect("one event");
        assert_eq!((&event["action"], &event["actor"]), (&json!("store.restored"), &json!(current_user_name())));
        assert!(event["detail"].as_str().is_some_and(|detail| detail.starts_with("backup, as of 20")), "{event}");

        let (status, output) = postern.run(&["audit", "verify"], &[], &[]);
        assert_eq!(status, 0, "{output}");
    }
}

#[tokio::test]
async fn restore_over_existing_store_requires_replace_flag() {
    let postern = Postern::embedded().await.with_account().await.running();
    let file = back_up(&postern);

    let (status, output) = restore(&postern, &file, &["--replace"]);
    assert!(status == 1 && output.contains("another process has it open"), "{output}");

    let mut postern = postern;
    postern.process.stop();
    postern.accounts(&["delete", ADA, "--yes"]).expect("the command succeeds");
    let (status, output) = restore(&postern, &file, &[]);
    assert!(status == 1 && output.contains("--replace"), "{output}");

    let (status, output) = restore(&postern, &file, &["--replace"]);
    assert!(status == 0 && output.contains("postern.redb.replaced-"), "{output}");
    assert_eq!(postern.json(&["list"]), json!([]), "the account was deleted since");

    let (status, output) = restore(&postern, &file, &["--replace"]);
    assert_eq!(status, 0, "{output}");
    assert_eq!(postern.json(&["list"]), json!([]), "and stays so when the restore is repeated");

    std::fs::write(postern.process.data_dir().join("postern.redb"), "damaged").expect("a file");
    let (status, output) = restore(&postern, &file, &["--replace"]);
    assert!(status == 0 && output.contains("come back"), "{output}");
    assert_eq!(postern.json(&["list"])[0]["address"], ADA, "the deletion was lost with the corrupt store");
}

/// Returns an RFC 3339 timestamp strictly between all past and all future journal entries.
pub fn checkpoint() -> String {
    let started_at = SystemClock.now();
    let next_tick = || Some(SystemClock.now()).filter(|now| *now > started_at + Duration::from_millis(1));
    let now = std::iter::repeat_with(next_tick).flatten().next().expect("time passes");
    let checkpoint = now - Duration::from_millis(1);
    checkpoint.to_string().replace('Z', &format!(".{:03}Z", checkpoint.as_millis() % 1_000))
}

#[tokio::test]
async fn point_in_time_recovery_replays_the_journal_and_detects_damage() {
    let mut postern = Postern::embedded().await.with_account().await;
    let dir = postern.process.data_dir().join("backups");
    let path = dir.to_str().expect("a path").to_owned();
    postern.process.set("POSTERN_BACKUP_DIR", &path);
    let mut postern = postern.running();
    postern.process.wait_for_line("backup made");
    let before = checkpoint();
    postern.accounts(&["reset-factors", ADA, "--yes"]).expect("the command succeeds");
    let without_factors = checkpoint();
    postern.accounts(&["delete", ADA, "--yes"]).expect("the command succeeds");
    let deleted = checkpoint();
    // Stopping the server flushes the journal.
    postern.process.stop();
    for (at, accounts) in [(&before, json!([["totp"]])), (&without_factors, json!([[]])), (&deleted, json!([]))] {
        let empty = Postern::without_store();
        let (status, output) = empty.run(&["restore", &path, "--at", at, "--discard-newer"], &[], &[]);
        assert_eq!(status, 0, "{output}");
        let found = empty.json(&["list"]);
        let factors = found.as_array().expect("a list").iter().map(|account| account["factors"].clone());
        assert_eq!(json!(factors.collect::<Vec<_>>()), accounts, "{at}: {output}");
        assert_eq!(output.contains("factor.reset"), *at == before, "only undone changes are listed: {output}");
    }
    // The whole journal is replayed by default.
    let empty = Postern::without_store();
    let (status, output) = restore(&empty, &dir, &[]);
    assert_eq!((status, empty.json(&["list"])), (0, json!([])), "{output}");
    let (status, output) = restore(&empty, &dir, &["--at", "2026-01-01T00:00:00Z", "--check"]);
    assert!(status == 1 && output.contains("no backup that was made before"), "{output}");

    // Corruption is detected, and a truncated entry ends the journal.
    let journal = std::fs::read_dir(&dir).expect("a directory").map(|file| file.expect("a file").path());
    let journal = journal
        .filter(|path| path.extension().is_some_and(|extension| extension == "journal"))
        .max()
        .expect("a journal");
    let original = std::fs::read(&journal).expect("a file");
    let mut corrupted = original.clone();
    // Corrupt the last byte of the last entry, which is followed by a 32-byte sync mark.
    let last = original.len() - 33;
    corrupted[last] ^= 1;
    std::fs::write(&journal, corrupted).expect("a file");
    let (status, output) = restore(&Postern::without_store(), &dir, &["--partial"]);
    assert!(status == 0 && output.contains("cannot be replayed"), "{output}");
    let restore = || Postern::without_store().run(&["restore", &path, "--check"], &[], &[]);
    let (status, output) = restore();
    assert!(status == 1 && output.contains("it was changed, or was made with another master key"), "{output}");
    std::fs::write(&journal, &original[..last]).expect("a file");
    let (status, output) = restore();
    assert!(status == 0 && output.contains("the last journal entry is incomplete"), "{output}");
    std::fs::write(&journal, original).expect("a file");

    // Commands that run with backups turned off leave a gap in the journal.
    for action in ["release-address", "invite"] {
        assert_eq!(postern.run(&["accounts", action, ADA], &[("POSTERN_BACKUP_EVERY", "never")], &[]).0, 0);
    }
    let invited = checkpoint();
    postern.process.start_again();
    postern.process.wait_for_line("backup made");
    // The next journal entry reveals the gap in sequence numbers.
    postern.accounts(&["invite", ADA]).expect("the command succeeds");
    postern.process.stop();
    let backups = std::fs::read_dir(&dir).expect("a directory").map(|file| file.expect("a file").path());
    let mut backups: Vec<_> =
        backups.filter(|path| path.extension().is_some_and(|extension| extension == "backup")).collect();
    backups.sort_by_key(|path| std::fs::metadata(path).and_then(|metadata| metadata.modified()).expect("a time"));
    assert_eq!(backups.len(), 2);
    std::fs::remove_file(&backups[1]).expect("a file");
    let (status, output) = Postern::without_store().run(&["restore", &path, "--at", &invited, "--check"], &[], &[]);
    assert!(status == 1 && output.contains("the journal has a gap between"), "{output}");
}

#[tokio::test]
async fn truncated_backup_or_wrong_master_key_restores_nothing() {
    let postern = Postern::embedded().await.with_account().await.running();
    let file = back_up(&postern);
    let empty = Postern::without_store();
    let bytes = std::fs::read(&file).expect("a file");
    let truncated = empty.process.data_dir().join("cut.backup");

    std::fs::write(&truncated, &bytes[..bytes.len() - 1]).expect("a file");
    let (status, output) = restore(&empty, &truncated, &[]);
    assert!(status == 1 && output.contains("truncated or corrupt"), "{output}");

    let other = [("POSTERN_MASTER_KEY", BASE64.encode(&[8; 32]))];
    let other = other.each_ref().map(|(name, value)| (*name, value.as_str()));
    let (status, output) = empty.run(&["restore", file.to_str().expect("a path")], &other, &[]);
    assert!(status == 1 && output.contains("another master key"), "{output}");
    assert!(!empty.process.data_dir().join("postern.redb").exists());
}

#[tokio::test]
async fn restore_fails_if_a_required_master_key_is_missing() {
    let mut postern = Postern::embedded().await.with_account().await;
    let old = BASE64.encode(&MASTER);
    let new = BASE64.encode(&[8; 32]);
    postern.process.set("POSTERN_MASTER_KEY", &format!("{new},{old}"));
    let file = back_up(&postern);
    let empty = Postern::without_store();

    let path = file.to_str().expect("a path");
    let restore = |args: &[&str]| empty.run(&[&["restore", path], args].concat(), &[("POSTERN_MASTER_KEY", &new)], &[]);
    for args in [&[][..], &["--check"]] {
        let (status, output) = restore(args);
        assert!(status == 1 && output.contains("Add all previous master keys"), "{output}");
    }

    assert!(!empty.process.data_dir().join("postern.redb").exists());
    let (status, output) = restore(&["--partial"]);
    assert_eq!(status, 0, "{output}");
    let (status, output) = empty.run(&["accounts", "list"], &[("POSTERN_MASTER_KEY", &new)], &[]);
    assert!(status == 0 && !output.contains(ADA), "{output}");
}

#[tokio::test]
async fn master_key_can_be_rotated_while_server_is_running() {
    for postern in [Postern::embedded().await, Postern::redis()] {
        let mut postern = postern.with_account().await;
        let old = BASE64.encode(&MASTER);
        let new = BASE64.encode(&[8; 32]);
        postern.process.set("POSTERN_MASTER_KEY", &format!("{new},{old}"));
        let mut postern = postern.running();

        let (status, output) = postern.run(&["rotate-keys"], &[], &[]);
        assert!(status == 0 && output.contains("Keep the older keys for 8 more days"), "{output}");

        let (_, second_run) = postern.run(&["rotate-keys", "--json"], &[], &[]);
        let second_run = second_run.lines().find(|line| line.contains("\"changed\"")).expect("a result");
        let second_run: serde_json::Value = serde_json::from_str(second_run).expect("JSON");
        assert_eq!((&second_run["changed"], &second_run["unreadable"]), (&json!(0), &json!(0)));

        postern.process.stop();
        let (status, output) = postern.run(&["serve"], &[("POSTERN_MASTER_KEY", &new)], &[]);
        assert!(status == 1 && output.contains("a master key that is not configured"), "{output}");

        let (status, output) = postern.run(&["rotate-keys", "--drop-old"], &[], &[]);
        assert!(status == 0 && output.contains("Remove the older keys"), "{output}");

        postern.process.set("POSTERN_MASTER_KEY", &new);
        assert!(postern.accounts(&["list"]).expect("a list").contains(ADA));
    }
}

#[tokio::test]
async fn command_does_not_use_a_master_key_that_the_running_portal_lacks() {
    let mut postern = Postern::redis().with_account().await.running();
    let keys = format!("{},{}", BASE64.encode(&[8; 32]), BASE64.encode(&MASTER));

    for args in [&["rotate-keys"][..], &["accounts", "list"], &["backup", "manual.backup"]] {
        let (status, output) = postern.run(args, &[("POSTERN_MASTER_KEY", &keys)], &[]);
        assert!(status == 1 && output.contains("restart the portal"), "{args:?}: {output}");
    }
    assert!(postern.accounts(&["list"]).expect("the old key is enough").contains(ADA));

    postern.process.stop();
    postern.process.set("POSTERN_MASTER_KEY", &keys);
    assert_eq!(postern.running().run(&["rotate-keys"], &[], &[]).0, 0);
}

#[tokio::test]
async fn restore_over_diverged_store_requires_discard_newer_flag() {
    let postern = Postern::embedded().await.with_account().await;
    let [store, copy] = ["postern.redb", "copy"].map(|name| postern.process.data_dir().join(name));
    std::fs::copy(&store, &copy).expect("a file");
    postern.accounts(&["reset-factors", ADA, "--yes"]).expect("the command succeeds");
    let file = back_up(&postern);
    std::fs::rename(&copy, &store).expect("a file");

    for number in 0..12 {
        postern.accounts(&["invite", &format!("user{number}@example.org")]).expect("the command succeeds");
    }
    let (status, output) = restore(&postern, &file, &["--replace", "--partial"]);
    assert!(status == 1 && output.contains("--discard-newer"), "{output}");

    let (status, output) = restore(&postern, &file, &["--replace", "--discard-newer"]);
    assert_eq!((status, &postern.json(&["list"])[0]["factors"]), (0, &json!([])), "{output}");
}

#[tokio::test]
async fn restore_over_the_store_of_a_later_version_requires_discard_newer_flag() {
    for postern in [Postern::embedded().await, Postern::redis()] {
        let postern = postern.with_account().await;
        let file = back_up(&postern);
        let store = postern.process.store().await;
        store.put(postern_maintenance::version_key(), "99".into(), None, SystemClock.now()).await.expect("a store");
        drop(store);

        let (status, output) = restore(&postern, &file, &["--replace"]);
        assert!(status == 1 && output.contains("--discard-newer"), "{output}");

        let (status, output) = restore(&postern, &file, &["--replace", "--discard-newer"]);
        assert_eq!(status, 0, "{output}");
    }
}
