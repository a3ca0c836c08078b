//! A store or a backup of version 0.1.0 is left unchanged, and the operator is told to go through version 0.2.0.

use std::fs;

use postern_core::model::Timestamp;
use postern_core::port::{Key, PORTAL_SLOT, Scope, StoredValue};

use super::{BACKUP_FILE, Portal, StoreKind, UPGRADED_AT, fixture};

pub(super) const NOW: Timestamp = Timestamp::from_secs(UPGRADED_AT.cast_signed());

pub(super) const RESTORE_OVER_STORE: &[&str] = &["restore", "--replace", BACKUP_FILE];

/// Returns all values in the portal's store, ordered by key.
pub(super) async fn contents(portal: &Portal) -> Vec<StoredValue> {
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

pub(super) async fn put(portal: &Portal, key: Key, value: &str) {
    let store = portal.process.store().await;
    store.put(key, value.into(), None, NOW).await.expect("a store");
}

fn assert_refused(portal: &Portal, args: &[&str]) {
    let output = portal.process.command(args).output().expect("the binary is built");
    let message = String::from_utf8_lossy(&output.stderr);

    assert!(!output.status.success(), "{args:?}");
    assert!(message.contains("is from Postern 0.1.0") && message.contains("Postern 0.2.0"), "{args:?}: {message}");
}

async fn assert_refused_unchanged(portal: &Portal, commands: &[&[&str]]) {
    let before = contents(portal).await;
    for args in commands {
        assert_refused(portal, args);
    }
    assert_eq!(contents(portal).await, before);
}

#[tokio::test(flavor = "multi_thread")]
async fn old_store_is_refused_unchanged() {
    let embedded = Portal::with_store_of(&fixture("0.1.0")).await;
    let redis = Portal::empty(&fixture("0.1.0"), StoreKind::Redis).await;
    redis.process.store().await.import(contents(&embedded).await, NOW).await.expect("a store");

    for portal in [embedded, redis] {
        portal.unpack(&fixture("0.2.0"), BACKUP_FILE);
        assert_refused_unchanged(&portal, &[&["upgrade"], &["accounts", "list"], RESTORE_OVER_STORE, &["serve"]]).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn old_store_that_is_closed_or_half_converted_is_refused_unchanged() {
    let portal = Portal::with_store_of(&fixture("0.1.0")).await;
    portal.unpack(&fixture("0.2.0"), BACKUP_FILE);

    for stamp in ["moved", "restoring", "upgrading", "upgrading: cleanup"] {
        put(&portal, Key::new(PORTAL_SLOT, "version"), stamp).await;
        assert_refused_unchanged(&portal, &[&["upgrade"], &["restore", "--undo-move"], RESTORE_OVER_STORE]).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn store_whose_audit_log_is_not_converted_yet_is_refused_unchanged() {
    let portal = Portal::with_store_of(&fixture("0.2.0")).await;
    put(&portal, Key::ordered(Key::identity_slot("upgrade"), "old-audit-events", 0), "events").await;

    assert_refused_unchanged(&portal, &[&["accounts", "list"]]).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn old_backup_is_refused_and_nothing_is_written() {
    let portal = Portal::empty(&fixture("0.1.0"), StoreKind::Embedded).await;
    portal.unpack(&fixture("0.1.0"), BACKUP_FILE);
    let dir = portal.process.data_dir();
    let backup = fs::read(dir.join(BACKUP_FILE)).expect("a backup");

    assert_refused(&portal, &["restore", "--check", BACKUP_FILE]);
    assert_refused(&portal, &["restore", BACKUP_FILE]);

    assert_eq!(fs::read(dir.join(BACKUP_FILE)).expect("a backup"), backup);
    assert_eq!(fs::read_dir(dir).expect("a directory").count(), 1);
}
