//! What `serve` and `upgrade` do besides converting the data: the backup, the checks before it, and the indexes.

use std::fs;

use postern_core::port::Key;
use postern_identity::people::tables::rebuild_marker;

use super::contents::Contents;
use super::fixture::StoreKind::{Embedded, Redis};
use super::fixture::{BACKUP_FILE, BACKUP_FOLDER, Fixture};
use super::installation::{BEFORE_UPGRADE, Installation, list};
use super::refusals::{NEEDS_UPGRADE, assert_refused_unchanged};
use super::verify::{Source, verify};

/// Returns a portal whose upgrade has stopped just before the rebuild of the indexes.
async fn upgraded_without_rebuild() -> Installation {
    let portal = Installation::of_version(11, Embedded).await;
    let opened = postern_cli::open_at_start(&portal.process.config(), portal.timestamp()).await;
    let (_, is_upgraded) = opened.expect("an upgrade");
    assert!(is_upgraded);
    portal
}

#[tokio::test(flavor = "multi_thread")]
async fn store_that_several_releases_have_upgraded_keeps_the_whole_organisation() {
    let fixture = Fixture::upgraded_by_0_6_0();
    let mut portal = Installation::with_store(&fixture, Embedded).await;
    portal.process.start_again();

    let events = portal.run(&["audit", "export"]);
    assert!(events.contains("from 0.1.0, whose audit log was intact") && events.contains("account.deleted"));
    let tokens = portal.run_json(&["hardware-tokens", "list"]);
    assert_eq!(list(&tokens).iter().map(|it| it["confirmed"] == true).collect::<Vec<_>>(), [true, true, false, false]);
    assert!(list(&portal.account("locked@example.org")["activity"]).iter().any(|it| it["what"] == "WrongAnswers"));
    assert!(list(&portal.account("admin@example.org")["factors"]).iter().any(|it| it["confirmed_for_role"] == true));
    assert!(list(&portal.account("reported@example.org")["factors"]).iter().any(|it| it["suspended"] == true));
    portal.assert_refuses(&["accounts", "set-address", "hotp@example.org", "maiden@example.org"], "reserved");

    portal.process.stop();
    verify(portal, &fixture, Source::Store).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn serve_makes_one_backup_in_the_old_version_and_removes_a_partial_one() {
    let mut portal = Installation::of_version(12, Embedded).await;
    fs::create_dir_all(portal.path(BEFORE_UPGRADE)).expect("a writable directory");
    fs::write(portal.path(BEFORE_UPGRADE).join("postern-killed.backup.part"), "").expect("a writable directory");

    for _ in 0..2 {
        portal.process.start_again();
        portal.process.kill();
    }

    assert_eq!(portal.backups_before_upgrade(), [12]);
    assert_eq!(portal.run_json(&["upgrade"])["upgraded"], false);
}

#[tokio::test(flavor = "multi_thread")]
async fn backup_before_an_upgrade_restores_everything() {
    for (version, store) in [(1, Embedded), (3, Redis), (10, Redis)] {
        let fixture = Fixture::of(version, store);
        let upgraded = Installation::with_store(&fixture, store).await;
        upgraded.run(&["upgrade"]);

        let portal = Installation::empty(&fixture, Embedded).await;
        portal.run(&["restore", upgraded.path(BEFORE_UPGRADE).to_str().expect("a path")]);

        verify(portal, &fixture, Source::Backup).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn store_is_not_upgraded_without_a_backup() {
    let portal = Installation::of_version(12, Embedded).await;
    fs::create_dir(portal.path(BACKUP_FOLDER)).expect("a writable directory");
    fs::write(portal.path(BEFORE_UPGRADE), "not a directory").expect("a writable directory");

    assert_refused_unchanged(&portal, &["serve"], "cannot be backed up").await;
}

#[tokio::test(flavor = "multi_thread")]
async fn access_review_works_between_the_upgrade_and_the_first_start() {
    let portal = Installation::of_version(11, Embedded).await;

    portal.run(&["upgrade"]);

    assert!(portal.run(&["apps", "access"]).contains("@example."));
}

#[tokio::test(flavor = "multi_thread")]
async fn access_review_is_complete_after_an_upgrade_that_did_not_rebuild_the_indexes() {
    let portal = upgraded_without_rebuild().await;

    assert!(portal.run(&["apps", "access"]).contains("# End of the access review"));
}

#[tokio::test(flavor = "multi_thread")]
async fn unfinished_rebuild_counts_as_an_upgrade_unless_a_restore_has_asked_for_it() {
    let portal = upgraded_without_rebuild().await;
    assert!(portal.run(&["upgrade"]).starts_with("Upgraded. The backup that the interrupted run made"));

    // A restore leaves this marker if it is killed during its rebuild.
    portal.process.store().await.put(rebuild_marker(), Vec::new(), None, portal.timestamp()).await.expect("a store");

    assert_eq!(portal.run(&["upgrade"]), "The store needs no upgrade.\n");
}

#[tokio::test(flavor = "multi_thread")]
async fn check_config_accepts_an_embedded_store_that_the_start_upgrades() {
    for version in [1, 12] {
        let portal = Installation::of_version(version, Embedded).await;
        let before = Contents::raw(&portal).await;

        let output = portal.try_run(&["check-config", "--connect"]);

        assert!(String::from_utf8_lossy(&output.stdout).contains("the next start upgrades it"), "{output:?}");
        Contents::raw(&portal).await.assert_same_as(&before, "after check-config");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn check_config_fails_if_the_upgrade_cannot_write_its_files() {
    let mut portal = Installation::of_version(12, Embedded).await;
    let check = |portal: &Installation| {
        let output = portal.try_run(&["check-config", "--connect"]);
        assert!(!output.status.success(), "{output:?}");
        String::from_utf8_lossy(&output.stdout).into_owned()
    };

    fs::create_dir(portal.path(BACKUP_FOLDER)).expect("a writable directory");
    std::os::unix::fs::symlink("unmounted", portal.path(BEFORE_UPGRADE)).expect("a writable directory");
    assert!(check(&portal).contains("the upgrade cannot write its backup"));

    portal.process.set("TMPDIR", "/nonexistent");
    assert!(check(&portal).contains("cannot create a temporary file"));
}

#[tokio::test(flavor = "multi_thread")]
async fn restore_merges_with_a_store_only_after_its_upgrade() {
    let fixture = Fixture::of(11, Embedded);
    let portal = Installation::with_store(&fixture, Embedded).await;
    fixture.unpack(BACKUP_FILE, &portal.path(BACKUP_FILE));
    let restore = ["restore", "--replace", BACKUP_FILE];
    assert_refused_unchanged(&portal, &restore, NEEDS_UPGRADE).await;

    assert!(portal.run(&["upgrade"]).contains("docs/operate/upgrade.md#steps-for-your-version"));

    let accounts = list(&portal.run_json(&["accounts", "list"])).len();
    let report = portal.run(&restore);
    assert!(report.contains(&format!("in the newer store: {accounts}")), "{report}");
}

#[tokio::test(flavor = "multi_thread")]
async fn old_files_in_the_backup_folder_stay_and_hinder_neither_backups_nor_restores() {
    for version in [3, 8] {
        let fixture = Fixture::of(version, Embedded);
        let mut portal = Installation::with_store(&fixture, Embedded).await;
        fixture.unpack(BACKUP_FOLDER, &portal.path(BACKUP_FOLDER));
        let files = fs::read_dir(portal.path(BACKUP_FOLDER)).expect("a directory");
        let old_files: Vec<_> = files.map(|file| file.expect("an entry").path()).collect();

        portal.run(&["upgrade"]);
        portal.run(&["backup", BACKUP_FOLDER]);
        portal.run(&["restore", "--check", BACKUP_FOLDER]);

        portal.advance(2 * 24 * 60 * 60);
        portal.process.start_again();
        portal.process.wait_for_any(&["backup made"]);
        portal.process.stop();

        portal.run(&["restore", "--check", BACKUP_FOLDER]);
        assert!(old_files.iter().all(|file| file.exists()), "version {version}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn redis_is_not_upgraded_while_an_instance_runs() {
    let portal = Installation::of_version(12, Redis).await;
    let (store, now) = (portal.process.store().await, portal.timestamp());
    let lease = Key::new("0123456789abcdef", "instance");
    store.put(lease.clone(), Vec::new(), None, now).await.expect("a store");

    assert_refused_unchanged(&portal, &["upgrade"], "stop the portal on all machines").await;

    store.remove(&lease, now).await.expect("a store");
    assert_eq!(portal.run_json(&["upgrade"])["upgraded"], true);
}

#[tokio::test(flavor = "multi_thread")]
async fn leftovers_of_an_upgrade_that_was_taken_back_do_not_affect_the_next() {
    let mut abandoned = Installation::of_version(7, Redis).await;
    abandoned.run(&["upgrade"]);
    abandoned.process.start_again();
    abandoned.process.wait_for_any(&["backup made"]);
    abandoned.pass_email_step(&mut abandoned.browser(), "abandoned@example.org").await;
    abandoned.process.stop();
    // A restore by the old release leaves the keys that it does not know, except for the stamp.
    let mut leftovers = abandoned.redis().values().await;
    leftovers.retain(|key, _| (key.contains("/~") || key.contains(":journal")) && !key.ends_with(":version"));
    // The windows of rate limits stay, and soon expire.
    leftovers.retain(|key, _| !key.contains(":w:"));
    let (clean, portal) = (Installation::of_version(7, Redis).await, Installation::of_version(7, Redis).await);
    portal.redis().insert(leftovers).await;

    clean.run(&["upgrade"]);
    portal.run(&["upgrade"]);

    Contents::decrypted(&portal).await.assert_same_as(&Contents::decrypted(&clean).await, "with leftovers");
}
