//! A store or a backup from before 0.6.0 is left unchanged, and the error names the release that upgrades it.

use std::fs;
use std::path::PathBuf;

use postern_backup::version_key;
use postern_backup_files::{Backup, parent_dir};

use super::upgrade::{RESTORE_OVER_STORE, assert_refused_unchanged, put, redis_with_store_of};
use super::{BACKUP_FILE, Installation, StoreKind, UPGRADED_AT, fixture};

const ADVICE: &str = "with Postern 0.6.0";

const STORE_COMMANDS: [&[&str]; 5] =
    [RESTORE_OVER_STORE, &["upgrade"], &["accounts", "list"], &["accept-loss"], &["serve"]];

/// Moves the old backup into a new folder `backups`, with a name that the schedule could have given it.
fn move_to_folder(portal: &Installation) -> PathBuf {
    let dir = portal.process.data_dir();
    let path = dir.join("backups/postern-2027-01-16T080000.000Z-6b53efad-n1.backup");
    fs::create_dir(dir.join("backups")).expect("a writable directory");
    fs::rename(dir.join(BACKUP_FILE), &path).expect("a backup");
    path
}

#[tokio::test(flavor = "multi_thread")]
async fn old_store_is_refused_unchanged() {
    let folder = fixture("0.5.0");
    for portal in [Installation::with_store_of(&folder).await, redis_with_store_of(&folder, StoreKind::Redis).await] {
        portal.unpack(&fixture("0.6.0"), BACKUP_FILE);

        for args in STORE_COMMANDS {
            assert_refused_unchanged(&portal, args, ADVICE).await;
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn redis_with_the_key_names_of_0_5_0_is_not_taken_for_an_empty_store() {
    const LEGACY_STAMP: &str = "postern:{postern}:r:version";
    let portal = Installation::empty(&fixture("0.6.0"), StoreKind::Redis).await;
    portal.unpack(&fixture("0.6.0"), BACKUP_FILE);
    let redis = &portal.redis_nodes[0];
    put(&portal, version_key(), "10").await;
    assert_eq!(redis.cli(&["rename", "postern:{identity}/~postern:r:version", LEGACY_STAMP]), "OK");
    assert_eq!(redis.cli(&["del", "postern:{identity}:journal"]), "1");

    for args in STORE_COMMANDS {
        let output = portal.process.command(args).output().expect("the binary is built");
        assert!(!output.status.success() && String::from_utf8_lossy(&output.stderr).contains(ADVICE), "{output:?}");
    }
    assert_eq!(redis.cli(&["keys", "*"]), LEGACY_STAMP);

    // Set the store version to 11, as the upgrade to 0.6.0 would.
    assert_eq!(redis.cli(&["setrange", LEGACY_STAMP, "16", "11"]), "18");
    portal.run(&["restore", BACKUP_FILE]);
}

#[tokio::test(flavor = "multi_thread")]
async fn old_store_that_is_closed_or_half_migrated_is_refused_unchanged() {
    let portal = Installation::with_store_of(&fixture("0.6.0")).await;
    portal.unpack(&fixture("0.6.0"), BACKUP_FILE);

    for stamp in ["moved 10", "upgrading 10", "moved", "restoring", "upgrading", "upgrading: cleanup"] {
        put(&portal, version_key(), stamp).await;
        for args in [RESTORE_OVER_STORE, &["upgrade"], &["restore", "--undo-move"]] {
            assert_refused_unchanged(&portal, args, ADVICE).await;
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn old_backup_is_refused_and_nothing_is_written() {
    let folder = fixture("0.5.0");
    let portal = Installation::empty(&folder, StoreKind::Embedded).await;
    portal.unpack(&folder, BACKUP_FILE);
    let path = move_to_folder(&portal);
    let backup = fs::read(&path).expect("a backup");
    let file = path.to_str().expect("a path");

    for args in [&["restore", "--check", file][..], &["restore", file], &["restore", "backups"]] {
        let output = portal.process.command(args).output().expect("the binary is built");
        assert!(!output.status.success() && String::from_utf8_lossy(&output.stderr).contains(ADVICE), "{output:?}");
    }

    assert_eq!(fs::read(&path).expect("a backup"), backup);
    assert_eq!(fs::read_dir(portal.process.data_dir()).expect("a directory").count(), 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn old_files_in_the_backup_folder_stay_and_hinder_neither_backups_nor_restores() {
    let folder = fixture("0.6.0-upgraded");
    let mut portal = Installation::with_store_of(&folder).await;
    // This is a backup of the same portal, from before its upgrade to 0.4.0.
    portal.unpack(&folder, "old.backup");
    let dir = portal.process.data_dir();
    fs::rename(dir.join("old.backup"), dir.join(BACKUP_FILE)).expect("a backup");
    let backup = move_to_folder(&portal);
    let position = Backup::open(&backup).expect("a backup").header.position.expect("a commit number");
    let journal = backup.with_file_name(format!("postern-2027-01-16T080000.000Z-{position:016x}.journal"));
    fs::write(&journal, b"postern journal 2\n\0\0\0\0\0\0\0\0").expect("a writable directory");
    portal.process.set("POSTERN_BACKUP_DIR", parent_dir(&backup).to_str().expect("a path"));

    // The old journal file is the last one that began before this backup.
    portal.run(&["upgrade"]);
    portal.run(&["backup", "backups"]);
    portal.run(&["restore", "--check", "backups"]);

    portal.process.set_clock(UPGRADED_AT + 2 * 24 * 60 * 60);
    portal.process.start_again();
    portal.process.wait_for_line("backup made");
    portal.process.stop();

    portal.run(&["restore", "--check", "backups"]);
    assert!(backup.exists() && journal.exists());
}
