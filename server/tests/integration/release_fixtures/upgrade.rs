//! How `serve` and `upgrade` take over the store of an earlier release, and when they refuse to.

use std::fs;
use std::path::{Path, PathBuf};

use postern_backup::version_key;
use postern_backup_files::Backup;
use postern_core::model::Timestamp;
use postern_core::port::{Key, Scope, StoredValue};

use super::{BACKUP_FILE, CREATED_AT, Installation, RELEASES, Source, StoreKind, UPGRADED_AT, fixture, verify};

const NOW: Timestamp = Timestamp::from_secs(UPGRADED_AT.cast_signed());

pub(super) const RESTORE_OVER_STORE: &[&str] = &["restore", "--replace", BACKUP_FILE];

/// Returns all values in the portal's store, ordered by key.
async fn contents(portal: &Installation) -> Vec<StoredValue> {
    let store = portal.process.store().await;
    let mut scan = store.scan(Scope::Everything, NOW).await.expect("a store");
    let mut values = Vec::new();
    while let Some(page) = scan.next().await.expect("a store") {
        values.extend(page);
    }

    values.sort_by(|a, b| a.key.cmp(&b.key));
    values.dedup();
    values
}

pub(super) async fn put(portal: &Installation, key: Key, value: &str) {
    let store = portal.process.store().await;
    store.put(key, value.into(), None, NOW).await.expect("a store");
}

pub(super) async fn redis_with_store_of(folder: &Path, store: StoreKind) -> Installation {
    let portal = Installation::empty(folder, store).await;
    let records = contents(&Installation::with_store_of(folder).await).await;
    portal.process.store().await.import(records, NOW).await.expect("a store");
    portal
}

fn backup_dir(portal: &Installation) -> PathBuf {
    let backups = portal.process.data_dir().join("backups");
    fs::create_dir_all(&backups).expect("a writable directory");
    backups.join("before-upgrade")
}

pub(super) async fn assert_refused_unchanged(portal: &Installation, args: &[&str], reason: &str) {
    let before = contents(portal).await;

    let output = portal.process.command(args).output().expect("the binary is built");

    let message = String::from_utf8_lossy(&output.stderr);
    assert!(!output.status.success() && message.contains(reason), "{args:?}: {message}");
    assert_eq!(contents(portal).await, before);
}

#[tokio::test(flavor = "multi_thread")]
async fn serve_makes_one_backup_in_the_old_version_even_if_it_is_interrupted() {
    let mut portal = Installation::with_store_of(&fixture("0.6.0")).await;
    fs::create_dir(backup_dir(&portal)).expect("a writable directory");
    fs::write(backup_dir(&portal).join("postern-killed.backup.part"), "").expect("a writable directory");

    portal.process.start_again();
    portal.process.kill();
    put(&portal, version_key(), "upgrading 11").await;
    portal.process.start_again();
    portal.process.kill();

    let files = fs::read_dir(backup_dir(&portal)).expect("a directory");
    let headers = files.map(|file| Backup::open(&file.expect("an entry").path()).expect("a backup").header);
    assert_eq!(headers.map(|header| header.store_version).collect::<Vec<_>>(), [11]);
    assert!(
        String::from_utf8_lossy(&portal.run(&["restore", "--check", "backups/before-upgrade"]))
            .contains("Accounts: 8.")
    );
    assert_eq!(portal.run_json(&["upgrade"])["upgraded"], false);
}

#[tokio::test(flavor = "multi_thread")]
async fn access_review_is_complete_after_an_upgrade_that_did_not_rebuild_the_indexes() {
    let portal = Installation::with_store_of(&fixture("0.6.0")).await;
    let store = portal.process.config().store().open().await.expect("a store");
    let upgraded = postern_cli::upgrade_store(&portal.process.config(), &store, NOW).await;
    assert!(upgraded.expect("an upgrade").is_some());
    drop(store);

    let review = portal.run(&["apps", "access"]);

    assert!(String::from_utf8_lossy(&review).contains("# End of the access review"));
}

#[tokio::test(flavor = "multi_thread")]
async fn backup_before_an_upgrade_is_readable_with_the_short_lived_records_of_every_release() {
    for folder in RELEASES.map(fixture) {
        let portal = Installation::with_store_of(&folder).await;
        portal.process.set_clock(CREATED_AT);

        let is_upgraded = portal.run_json(&["upgrade"])["upgraded"] == true;
        if !is_upgraded && folder == fixture(RELEASES[RELEASES.len() - 1]) {
            continue;
        }

        let report = portal.run(&["restore", "--check", "backups/before-upgrade"]);
        assert!(String::from_utf8_lossy(&report).contains("Accounts: 8."), "{}", folder.display());
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn store_is_not_upgraded_without_a_backup_or_with_the_wrong_key() {
    let mut portal = Installation::with_store_of(&fixture("0.6.0")).await;

    fs::write(backup_dir(&portal), "not a directory").expect("a writable directory");
    assert_refused_unchanged(&portal, &["serve"], "cannot be backed up").await;

    portal.process.set("POSTERN_MASTER_KEY", "q3Zl0m1T8vXc5RkJ7aYb2NwE9uHs4DfG6pLiOxVtCzM=");
    assert_refused_unchanged(&portal, &["serve"], "master_key does not decrypt").await;
}

#[tokio::test(flavor = "multi_thread")]
async fn check_config_accepts_an_embedded_store_that_the_start_upgrades() {
    let portal = Installation::with_store_of(&fixture("0.6.0")).await;
    let before = contents(&portal).await;

    let output = portal.process.command(&["check-config", "--connect"]).output().expect("the binary is built");

    assert!(String::from_utf8_lossy(&output.stdout).contains("the next start upgrades it"), "{output:?}");
    assert_eq!(contents(&portal).await, before);
}

#[tokio::test(flavor = "multi_thread")]
async fn check_config_fails_if_the_upgrade_cannot_write_its_files() {
    let mut portal = Installation::with_store_of(&fixture("0.6.0")).await;
    let check = |portal: &Installation| {
        let output = portal.process.command(&["check-config", "--connect"]).output().expect("the binary is built");
        assert!(!output.status.success(), "{output:?}");
        String::from_utf8_lossy(&output.stdout).into_owned()
    };

    std::os::unix::fs::symlink("unmounted", backup_dir(&portal)).expect("a writable directory");
    assert!(check(&portal).contains("the upgrade cannot write its backup"));

    portal.process.set("TMPDIR", "/nonexistent");
    assert!(check(&portal).contains("cannot create a temporary file"));
}

#[tokio::test(flavor = "multi_thread")]
async fn restore_merges_with_a_store_only_after_its_upgrade() {
    let portal = Installation::with_store_of(&fixture("0.6.0")).await;
    portal.unpack(&fixture("0.6.0"), BACKUP_FILE);
    assert_refused_unchanged(&portal, RESTORE_OVER_STORE, "run `postern upgrade`").await;

    assert!(String::from_utf8_lossy(&portal.run(&["upgrade"])).contains("CHANGELOG.md"));

    assert!(String::from_utf8_lossy(&portal.run(RESTORE_OVER_STORE)).contains("in the newer store: 8"));
}

#[tokio::test(flavor = "multi_thread")]
async fn access_review_works_between_the_upgrade_and_the_first_start() {
    let portal = Installation::with_store_of(&fixture("0.6.0")).await;

    portal.run(&["upgrade"]);

    assert!(String::from_utf8_lossy(&portal.run(&["apps", "access"])).contains("@example."));
}

mod slow {
    use super::*;

    #[tokio::test(flavor = "multi_thread")]
    async fn store_of_every_release_signs_in_with_every_factor_on_redis() {
        for folder in RELEASES.map(fixture) {
            let portal = redis_with_store_of(&folder, StoreKind::Redis).await;
            portal.run(&["upgrade"]);
            verify(portal, &folder, Source::Store).await;
        }
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn store_of_every_release_signs_in_with_every_factor_on_redis_cluster() {
        for folder in RELEASES.map(fixture) {
            let portal = redis_with_store_of(&folder, StoreKind::RedisCluster).await;
            portal.run(&["upgrade"]);
            verify(portal, &folder, Source::Store).await;
        }
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn redis_is_upgraded_only_by_the_command_and_without_instances() {
        let portal = redis_with_store_of(&fixture("0.6.0"), StoreKind::Redis).await;
        let store = portal.process.store().await;
        assert_refused_unchanged(&portal, &["serve"], "run `postern upgrade`").await;

        let lease = Key::new("0123456789abcdef", "instance");
        put(&portal, lease.clone(), "").await;
        assert_refused_unchanged(&portal, &["upgrade"], "stop the portal on all machines").await;

        store.remove(&lease, NOW).await.expect("a store");
        assert_eq!(portal.run_json(&["upgrade"])["upgraded"], true);
    }
}
