//! `postern backup`, `postern restore` and `postern rotate-keys`, over both stores.

use std::path::PathBuf;
use std::time::Duration;

use data_encoding::BASE64;
use postern::platform::SystemClock;
use postern_core::port::Clock as _;
use serde_json::json;
use testkit::operator::{ADA, MASTER, Postern};

/// Saves a backup of a running portal, and returns its path.
fn back_up(postern: &Postern) -> PathBuf {
    let folder = postern.process.folder().join("backups");
    std::fs::create_dir_all(&folder).expect("a folder");
    let (status, said) = postern.run(&["backup", folder.to_str().expect("a path")], &[], &[]);
    assert_eq!(status, 0, "{said}");
    let files: Vec<_> = std::fs::read_dir(folder).expect("a folder").map(|file| file.expect("a file").path()).collect();
    let [file] = &files[..] else { panic!("{files:?}") };
    file.clone()
}

fn restore(postern: &Postern, file: &std::path::Path, more: &[&str]) -> (i32, String) {
    postern.run(&[&["restore", file.to_str().expect("a path")], more].concat(), &[], &[])
}

/// Moves an account and a client's user from one portal to another.
async fn moves(from: Postern, to: Postern) {
    let (from, key, secret) = from.with_ada().await.with_client().await;
    let from = from.running();
    let file = back_up(&from);
    let (status, said) = restore(&to, &file, &["--check"]);
    assert!(status == 0 && said.contains("complete") && said.contains("Accounts: 1."), "{said}");
    let (status, said) = restore(&to, &file, &[]);
    assert!(status == 0 && said.contains("Restored."), "{said}");
    assert!(to.knows(&key, &secret).await);
    let to = to.running();
    let accounts = to.json(&["list"]);
    assert_eq!(accounts[0]["address"], ADA);
    assert_eq!((&accounts[0]["factors"], &accounts[0]["sessions"]), (&json!(["totp"]), &json!(0)));
    assert_eq!(to.json(&["why", ADA])["reasons"][0]["reason"], "factor-waits", "throttles stay");
}

#[tokio::test]
async fn portal_moves_from_the_embedded_store_to_redis_and_back() {
    moves(Postern::embedded().await, Postern::redis()).await;
    moves(Postern::redis(), Postern::nowhere()).await;
}

#[tokio::test]
async fn moved_store_is_not_opened_again() {
    for postern in [Postern::embedded().await, Postern::redis()] {
        let (postern, target) = (postern.with_ada().await, Postern::nowhere());
        let file = target.process.folder().join("moved.backup");
        let path = file.to_str().expect("a path");
        let (status, said) = postern.run(&["backup", path, "--move"], &[], &[]);
        assert!(status == 0 && said.contains("marked as moved"), "{said}");
        for args in [&["serve"][..], &["accounts", "list"]] {
            let (status, said) = postern.run(args, &[], &[]);
            assert!(status == 1 && said.contains("the store was moved"), "{said}");
        }
        let (status, said) = restore(&target, &file, &[]);
        assert!(status == 0 && said.contains("HOTP counters are unchanged"), "{said}");
        assert_eq!(target.json(&["list"])[0]["address"], ADA);
        let (status, said) = postern.run(&["restore", "--undo-move"], &[], &[]);
        assert_eq!(status, 0, "{said}");
        assert_eq!(postern.json(&["list"])[0]["address"], ADA);
    }
}

#[tokio::test]
async fn move_and_restore_are_refused_while_a_portal_runs() {
    for postern in [Postern::embedded().await, Postern::redis()] {
        let mut postern = postern.running();
        let (status, said) = postern.run(&["backup", "moved.backup", "--move"], &[], &[]);
        assert!(status == 1 && said.contains("stop the portal"), "{said}");
        let (status, said) = restore(&postern, &back_up(&postern), &["--replace"]);
        assert!(status == 1 && said.to_lowercase().contains("stop"), "{said}");
        postern.process.stop();
        let (status, said) = postern.run(&["backup", "moved.backup", "--move"], &[], &[]);
        assert_eq!(status, 0, "{said}");
    }
}

#[tokio::test]
async fn replace_keeps_revocations_in_both_stores_unless_they_are_discarded() {
    for postern in [Postern::embedded().await, Postern::redis()] {
        let (postern, key, secret) = postern.with_ada().await.with_client().await;
        let file = back_up(&postern);
        let replace = || {
            let (status, said) = restore(&postern, &file, &["--replace"]);
            assert!(status == 0 && said.contains("No revocation in that store was undone"), "{said}");
        };
        postern.accounts(&["reset-factors", ADA, "--yes"]).expect("done");
        postern.clients(&["disable", &key]).expect("done");
        replace();
        assert_eq!(postern.json(&["list"])[0]["factors"], json!([]));
        assert!(!postern.knows(&key, &secret).await);

        postern.accounts(&["delete", ADA, "--yes"]).expect("done");
        postern.clients(&["delete", &key, "--yes"]).expect("done");
        replace();
        assert_eq!((postern.json(&["list"]), postern.clients_json(&["list"])), (json!([]), json!([])));

        let (status, said) = restore(&postern, &file, &["--replace", "--discard-newer"]);
        assert!(status == 0 && said.contains("may have come back"), "{said}");
        replace();
        assert_eq!(postern.json(&["list"])[0]["factors"], json!(["totp"]));
    }
}

#[tokio::test]
async fn restore_killed_while_writing_leaves_the_existing_store_in_place() {
    let postern = Postern::embedded().await.with_ada().await;
    let (file, folder) = (back_up(&postern), postern.process.folder());
    postern.accounts(&["delete", ADA, "--yes"]).expect("done");
    // The kernel kills the process with SIGXFSZ at its first write to a store. Opening a valid store writes to
    // it, so a placeholder stands in for the existing one.
    let (store, copy) = (folder.join("postern.redb"), folder.join("copy"));
    std::fs::rename(&store, &copy).expect("a file");
    std::fs::write(&store, "existing").expect("a file");
    let command = postern.process.command(&["restore", file.to_str().expect("a path"), "--replace"]);
    let mut limited = std::process::Command::new("sh");
    limited.args(["-c", "ulimit -f 1; exec \"$@\"", "sh"]).arg(command.get_program()).args(command.get_args());
    limited.envs(command.get_envs().filter_map(|(name, value)| Some((name, value?)))).current_dir(folder);
    assert!(!limited.output().expect("a shell").status.success());
    assert_eq!(std::fs::read(&store).expect("a file"), b"existing");

    std::fs::rename(&copy, &store).expect("a file");
    let (status, said) = restore(&postern, &file, &["--replace"]);
    assert_eq!((status, postern.json(&["list"])), (0, json!([])), "{said}");
    assert!(!folder.join("restoring").exists());
}

#[tokio::test]
async fn store_that_is_there_is_replaced_only_if_that_is_said() {
    let postern = Postern::embedded().await.with_ada().await.running();
    let file = back_up(&postern);
    let (status, said) = restore(&postern, &file, &["--replace"]);
    assert!(status == 1 && said.contains("another process has it open"), "{said}");
    let mut postern = postern;
    postern.process.stop();
    postern.accounts(&["delete", ADA, "--yes"]).expect("done");
    let (status, said) = restore(&postern, &file, &[]);
    assert!(status == 1 && said.contains("--replace"), "{said}");
    let (status, said) = restore(&postern, &file, &["--replace"]);
    assert!(status == 0 && said.contains("postern.redb.replaced-"), "{said}");
    assert_eq!(postern.json(&["list"]), json!([]), "the account was deleted since");
    let (status, said) = restore(&postern, &file, &["--replace"]);
    assert_eq!(status, 0, "{said}");
    assert_eq!(postern.json(&["list"]), json!([]), "and stays so when the restore is repeated");
    std::fs::write(postern.process.folder().join("postern.redb"), "damaged").expect("a file");
    let (status, said) = restore(&postern, &file, &["--replace"]);
    assert!(status == 0 && said.contains("come back"), "{said}");
    assert_eq!(postern.json(&["list"])[0]["address"], ADA, "nobody could know");
}

/// Returns the time in milliseconds, after all that was recorded and before all that will be.
fn moment() -> String {
    let begun = SystemClock.now();
    let passed = || Some(SystemClock.now()).filter(|now| *now > begun + Duration::from_millis(1));
    let now = std::iter::repeat_with(passed).flatten().next().expect("time passes");
    let moment = now - Duration::from_millis(1);
    moment.rfc3339().replace('Z', &format!(".{:03}Z", moment.as_millis() % 1_000))
}

#[tokio::test]
async fn every_moment_since_a_backup_can_be_restored() {
    let mut postern = Postern::embedded().await.with_ada().await;
    let folder = postern.process.folder().join("backups");
    let path = folder.to_str().expect("a path").to_owned();
    postern.process.set("POSTERN_BACKUP_DIR", &path);
    let mut postern = postern.running();
    postern.process.line_with("backup made");
    let before = moment();
    postern.accounts(&["reset-factors", ADA, "--yes"]).expect("done");
    let without_factors = moment();
    postern.accounts(&["delete", ADA, "--yes"]).expect("done");
    let deleted = moment();
    // The last changes may still be on their way to the journal.
    postern.process.stop();
    for (at, accounts) in [(&before, json!([["totp"]])), (&without_factors, json!([[]])), (&deleted, json!([]))] {
        let empty = Postern::nowhere();
        let (status, said) = empty.run(&["restore", &path, "--at", at, "--discard-newer"], &[], &[]);
        assert_eq!(status, 0, "{said}");
        let found = empty.json(&["list"]);
        let factors = found.as_array().expect("a list").iter().map(|account| account["factors"].clone());
        assert_eq!(json!(factors.collect::<Vec<_>>()), accounts, "{at}: {said}");
    }
    // By default the whole journal is replayed, and --at undoes no revocation.
    for args in [&[][..], &["--at", &before]] {
        let empty = Postern::nowhere();
        let (status, said) = restore(&empty, &folder, args);
        assert_eq!((status, empty.json(&["list"])), (0, json!([])), "{said}");
    }
    let (status, said) = Postern::nowhere().run(&["restore", &path, "--at", "2026-01-01T00:00:00Z"], &[], &[]);
    assert!(status == 1 && said.contains("no backup that was made before"), "{said}");

    // Bytes that were changed are noticed, and an entry that is cut off ends the journal.
    let journal = std::fs::read_dir(&folder).expect("a folder").map(|file| file.expect("a file").path());
    let journal = journal.filter(|path| path.extension().is_some_and(|it| it == "journal")).min().expect("a journal");
    let whole = std::fs::read(&journal).expect("a file");
    let mut changed = whole.clone();
    // The highest byte of the first entry's length.
    changed[26] ^= 1;
    std::fs::write(&journal, changed).expect("a file");
    let (status, said) = restore(&Postern::nowhere(), &folder, &["--partial"]);
    assert!(status == 0 && said.contains("cannot be replayed"), "{said}");
    let restore = || Postern::nowhere().run(&["restore", &path, "--check"], &[], &[]);
    let (status, said) = restore();
    assert!(status == 1 && said.contains("corrupt"), "{said}");
    std::fs::write(&journal, &whole[..whole.len() - 1]).expect("a file");
    let (status, said) = restore();
    assert!(status == 0 && said.contains("the last journal entry is incomplete"), "{said}");
    std::fs::write(&journal, whole).expect("a file");

    // A command that opens the store itself writes no journal.
    postern.accounts(&["release-address", ADA]).expect("done");
    postern.accounts(&["invite", ADA]).expect("done");
    let invited = moment();
    postern.process.start_again();
    postern.process.line_with("backup made");
    // The next entry shows by its number that one is missing.
    postern.accounts(&["invite", ADA]).expect("done");
    postern.process.stop();
    let backups = std::fs::read_dir(&folder).expect("a folder").map(|file| file.expect("a file").path());
    let mut backups: Vec<_> = backups.filter(|path| path.extension().is_some_and(|it| it == "backup")).collect();
    backups.sort_by_key(|path| std::fs::metadata(path).and_then(|it| it.modified()).expect("a time"));
    assert_eq!(backups.len(), 2);
    std::fs::remove_file(&backups[1]).expect("a file");
    let (status, said) = Postern::nowhere().run(&["restore", &path, "--at", &invited], &[], &[]);
    assert!(status == 1 && said.contains("the journal lacks changes between"), "{said}");
}

#[tokio::test]
async fn cut_backup_or_another_master_key_changes_nothing() {
    let postern = Postern::embedded().await.with_ada().await.running();
    let (file, empty) = (back_up(&postern), Postern::nowhere());
    let bytes = std::fs::read(&file).expect("a file");
    let cut = empty.process.folder().join("cut.backup");
    std::fs::write(&cut, &bytes[..bytes.len() - 1]).expect("a file");
    let (status, said) = restore(&empty, &cut, &[]);
    assert!(status == 1 && said.contains("truncated or corrupt"), "{said}");
    let other = [("POSTERN_MASTER_KEY", BASE64.encode(&[8; 32]))];
    let other = other.each_ref().map(|(name, value)| (*name, value.as_str()));
    let (status, said) = empty.run(&["restore", file.to_str().expect("a path")], &other, &[]);
    assert!(status == 1 && said.contains("another master key"), "{said}");
    assert!(!empty.process.folder().join("postern.redb").exists());
}

#[tokio::test]
async fn backup_is_refused_without_all_master_keys_that_sealed_it() {
    let mut postern = Postern::embedded().await.with_ada().await;
    let (old, new) = (BASE64.encode(&MASTER), BASE64.encode(&[8; 32]));
    postern.process.set("POSTERN_MASTER_KEY", &format!("{new},{old}"));
    let (file, empty) = (back_up(&postern), Postern::nowhere());
    let path = file.to_str().expect("a path");
    let restore = |args: &[&str]| empty.run(&[&["restore", path], args].concat(), &[("POSTERN_MASTER_KEY", &new)], &[]);
    for args in [&[][..], &["--check"]] {
        let (status, said) = restore(args);
        assert!(status == 1 && said.contains("Give all master keys"), "{said}");
    }
    assert!(!empty.process.folder().join("postern.redb").exists());
    let (status, said) = restore(&["--partial"]);
    assert_eq!(status, 0, "{said}");
    let (status, said) = empty.run(&["accounts", "list"], &[("POSTERN_MASTER_KEY", &new)], &[]);
    assert!(status == 0 && !said.contains(ADA), "{said}");
}

#[tokio::test]
async fn master_key_is_changed_while_the_portal_runs() {
    for postern in [Postern::embedded().await, Postern::redis()] {
        let mut postern = postern.with_ada().await;
        let (old, new) = (BASE64.encode(&MASTER), BASE64.encode(&[8; 32]));
        postern.process.set("POSTERN_MASTER_KEY", &format!("{new},{old}"));
        let mut postern = postern.running();
        let (status, said) = postern.run(&["rotate-keys"], &[], &[]);
        assert!(status == 0 && said.contains("Keep the older keys for 8 more days"), "{said}");
        let (_, again) = postern.run(&["rotate-keys", "--json"], &[], &[]);
        let again = again.lines().find(|line| line.contains("\"changed\"")).expect("a result");
        let again: serde_json::Value = serde_json::from_str(again).expect("JSON");
        assert_eq!((&again["changed"], &again["unreadable"]), (&json!(0), &json!(0)));
        postern.process.stop();
        let (status, said) = postern.run(&["serve"], &[("POSTERN_MASTER_KEY", &new)], &[]);
        assert!(status == 1 && said.contains("a master key that is not given"), "{said}");
        let (status, said) = postern.run(&["rotate-keys", "--drop-old"], &[], &[]);
        assert!(status == 0 && said.contains("Remove the older keys"), "{said}");
        postern.process.set("POSTERN_MASTER_KEY", &new);
        assert!(postern.accounts(&["list"]).expect("a list").contains(ADA));
    }
}

#[tokio::test]
async fn rolled_back_store_with_more_commits_does_not_count_as_newer() {
    let postern = Postern::embedded().await.with_ada().await;
    let [store, copy] = ["postern.redb", "copy"].map(|name| postern.process.folder().join(name));
    std::fs::copy(&store, &copy).expect("a file");
    postern.accounts(&["reset-factors", ADA, "--yes"]).expect("done");
    let file = back_up(&postern);
    std::fs::rename(&copy, &store).expect("a file");
    for number in 0..12 {
        postern.accounts(&["invite", &format!("user{number}@example.org")]).expect("done");
    }
    let (status, said) = restore(&postern, &file, &["--replace", "--partial"]);
    assert!(status == 1 && said.contains("--discard-newer"), "{said}");
    let (status, said) = restore(&postern, &file, &["--replace", "--discard-newer"]);
    assert_eq!((status, &postern.json(&["list"])[0]["factors"]), (0, &json!([])), "{said}");
}
