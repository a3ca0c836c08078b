//! `postern upgrade`, and restores that meet a store or a journal of version 0.1.0.

use std::collections::BTreeMap;
use std::fs;
use std::io::{BufRead as _, BufReader};
use std::path::PathBuf;
use std::process::{Output, Stdio};
use std::sync::Arc;

use postern_app::maintenance::{Converter, OpenError, Upgrade, UpgradeError, UpgradeStage, check};
use postern_core::model::Timestamp;
use postern_core::port::{Content, Expect, Key, Lane, NewJob, PORTAL_SLOT, Revision, Scope, Store, StoredValue, Write};
use postern_core::seal::MasterBytes;
use postern_core::testing::{MemoryStore, SeededEntropy};
use serde_json::json;

use super::organisation::audit_events;
use super::{CREATED_AT, Portal, Source, StoreKind, UPGRADED_AT, releases, text, verify};

/// The backup from before the revocations.
const EARLIER_BACKUP: &str = "earlier.backup";

/// When the fixtures were finished, so that none of their counters and jobs has expired.
const FINISHED_AT: u64 = CREATED_AT + 61;

fn embedded() -> PathBuf {
    releases().join("0.1.0-embedded")
}

fn both_stores() -> [PathBuf; 2] {
    [embedded(), releases().join("0.1.0-redis")]
}

const fn time(unix_secs: u64) -> Timestamp {
    Timestamp::from_secs(unix_secs.cast_signed())
}

/// Returns all values, ordered by key and without their revisions.
async fn contents(store: &dyn Store, now: Timestamp) -> Vec<StoredValue> {
    let mut values = Vec::new();
    let mut scan = store.scan(Scope::Everything, now).await.expect("a store");
    while let Some(page) = scan.next().await.expect("a store") {
        values.extend(page);
    }
    for value in &mut values {
        if let Content::Record(record, _) = &mut value.content {
            record.revision = Revision(0);
        }
    }
    values.sort_by(|a, b| a.key.cmp(&b.key));
    values.dedup();
    values
}

/// Runs a command that must fail, and returns its message.
fn failure(portal: &Portal, args: &[&str]) -> String {
    let output = portal.process.command(args).output().expect("the binary is built");
    assert!(!output.status.success(), "{args:?}");
    String::from_utf8_lossy(&output.stderr).into_owned()
}

#[tokio::test(flavor = "multi_thread")]
async fn old_store_is_refused_unchanged_with_the_name_of_the_command() {
    for folder in both_stores() {
        let portal = Portal::with_store_of(&folder).await;
        let before = contents(&*portal.process.store().await, time(UPGRADED_AT)).await;
        for args in [&["serve"][..], &["accounts", "list"]] {
            let message = failure(&portal, args);
            assert!(message.contains("`postern upgrade`"), "{message}");
        }
        assert_eq!(contents(&*portal.process.store().await, time(UPGRADED_AT)).await, before);
    }
}

/// Runs a command without the portal's origin and mail server, so with the settings of a demo.
fn run_as_demo(portal: &Portal, args: &[&str]) -> Output {
    let mut command = portal.process.command(args);
    for name in ["POSTERN_PUBLIC_ORIGIN", "POSTERN_SMTP_URL", "POSTERN_MAIL_FROM", "POSTERN_RADIUS_ADDRESS"] {
        command.env_remove(name);
    }
    command.output().expect("the binary is built")
}

#[tokio::test(flavor = "multi_thread")]
async fn demo_refuses_an_old_store_even_if_it_was_upgraded_or_restored_without_a_mail_server() {
    for folder in both_stores() {
        let upgraded = Portal::with_store_of(&folder).await;
        let restored = Portal::empty(&folder, StoreKind::Embedded).await;
        restored.unpack(&folder, EARLIER_BACKUP);
        for (portal, args) in [(upgraded, &["upgrade"][..]), (restored, &["restore", EARLIER_BACKUP])] {
            let converted = run_as_demo(&portal, args);
            assert!(converted.status.success(), "{converted:?}");
            let checked = run_as_demo(&portal, &["check-config", "--connect"]);
            let output = String::from_utf8([checked.stdout, checked.stderr].concat()).expect("text");
            assert!(!checked.status.success() && output.contains("that of a real portal"), "{args:?}: {output}");
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn upgrade_is_refused_while_an_instance_serves() {
    for folder in both_stores() {
        let portal = Portal::with_store_of(&folder).await;
        let now = time(UPGRADED_AT);
        // An instance holds the lock of the embedded store, and a lease in Redis.
        let store = portal.process.store().await;
        if portal.redis.is_some() {
            let lease =
                Write::new(Key::new("00", "instance"), Expect::Absent, Vec::new(), Some(time(UPGRADED_AT + 30)));
            store.write(lease, now).await.expect("a store");
        }
        let before = contents(&*store, now).await;
        let message = failure(&portal, &["upgrade"]);
        assert!(message.contains("it is in use") || message.contains("another process has it open"), "{message}");
        assert_eq!(contents(&*store, now).await, before);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn upgrade_leaves_a_full_redis_unchanged() {
    let portal = Portal::with_store_of(&releases().join("0.1.0-redis")).await;
    let redis = portal.redis.as_ref().expect("a Redis");
    let before = contents(&*portal.process.store().await, time(UPGRADED_AT)).await;
    assert_eq!(redis.cli(&["config", "set", "maxmemory", "100000"]), "OK");
    let message = failure(&portal, &["upgrade"]);
    assert!(message.contains("the store was not upgraded"), "{message}");
    assert_eq!(redis.cli(&["config", "set", "maxmemory", "0"]), "OK");
    assert_eq!(contents(&*portal.process.store().await, time(UPGRADED_AT)).await, before);
}

#[tokio::test(flavor = "multi_thread")]
async fn upgrade_lists_excluded_accounts_and_keeps_queued_emails_and_then_does_nothing() {
    for folder in both_stores() {
        let mut portal = Portal::with_store_of(&folder).await;
        portal.process.set_clock(FINISHED_AT);
        portal.process.set("POSTERN_SIGN_UP", "example.org");
        let report = portal.run_json(&["upgrade"]);
        assert_eq!(report["problems"], json!([]));
        let subaddress = json!({
            "address": "email-code+tag@example.org",
            "has_unproved_address": false,
            "no_longer_matches": ["Intranet", "sign_up"],
        });
        let unproved =
            json!({ "address": "unproved@example.org", "has_unproved_address": true, "no_longer_matches": [] });
        assert_eq!(report["excluded"], json!([subaddress, unproved]));

        let before = contents(&*portal.process.store().await, time(FINISHED_AT)).await;
        assert_eq!(portal.run(&["upgrade"]), b"The store needs no upgrade.\n");
        assert_eq!(contents(&*portal.process.store().await, time(FINISHED_AT)).await, before);

        let mut inbox = portal.mail.inbox("queued@example.org");
        portal.process.start_again();
        assert!(inbox.next().await.text.contains("https://mfa.example.org"));
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn backup_that_the_upgrade_writes_can_be_restored() {
    for folder in both_stores() {
        let upgraded = Portal::with_store_of(&folder).await;
        let backup = text(&upgraded.run_json(&["upgrade"])["backup"]);
        let portal = Portal::empty(&folder, StoreKind::Embedded).await;
        portal.run(&["restore", &backup]);
        verify(portal, &folder, Source::Backup).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn old_journal_is_replayed() {
    let folder = embedded();
    let portal = Portal::empty(&folder, StoreKind::Embedded).await;
    fs::create_dir(portal.process.data_dir().join("backups")).expect("a writable directory");
    for entry in fs::read_dir(folder.join("backups")).expect("a directory") {
        let name = entry.expect("an entry").file_name();
        portal.unpack(&folder, &format!("backups/{}", name.to_string_lossy().trim_end_matches(".gz")));
    }
    portal.run(&["restore", "backups"]);
    verify(portal, &folder, Source::Backup).await;
}

async fn restore_earlier_backup(is_upgraded: bool) {
    for folder in both_stores() {
        let portal = Portal::with_store_of(&folder).await;
        if is_upgraded {
            portal.run(&["upgrade"]);
        }
        portal.unpack(&folder, EARLIER_BACKUP);
        portal.run(&["restore", "--replace", EARLIER_BACKUP]);
        verify(portal, &folder, Source::UpgradedStore).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn old_backup_undoes_no_revocation_of_an_old_store() {
    restore_earlier_backup(false).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn old_backup_undoes_no_revocation_of_an_upgraded_store() {
    restore_earlier_backup(true).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn undoing_the_move_of_an_old_store_leaves_it_old() {
    let portal = Portal::with_store_of(&embedded()).await;
    let stamp = Write::new(Key::new(PORTAL_SLOT, "version"), Expect::Anything, b"moved".to_vec(), None);
    portal.process.store().await.write(stamp, time(UPGRADED_AT)).await.expect("a store");
    portal.run(&["restore", "--undo-move"]);
    assert_eq!(portal.run_json(&["upgrade"])["upgraded"], true);
}

#[tokio::test(flavor = "multi_thread")]
async fn tampering_with_the_old_audit_log_is_reported_and_recorded() {
    let deletions = [
        (Key::ordered("audit-8", "audit", "000000000000"), "follows a gap"),
        (Key::ordered("audit-8", "audit", "000000000009"), "does not end where its head says"),
        (Key::new("audit-8", "audit-head"), "is missing"),
    ];
    for (key, finding) in deletions {
        let portal = Portal::with_store_of(&embedded()).await;
        assert!(portal.process.store().await.delete(&key, Expect::Anything, time(UPGRADED_AT)).await.expect("a store"));
        let report = portal.run_json(&["upgrade"]);
        assert!(text(&report["problems"][0]).contains(finding), "{report}");
        let events = audit_events(&portal);
        let upgrade = events.iter().find(|event| event["action"] == "store.upgraded").expect("an event");
        assert!(text(&upgrade["detail"]).contains("not intact"), "{upgrade}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn killed_upgrade_is_completed_by_repeating_it() {
    for folder in both_stores() {
        let portal = Portal::with_store_of(&folder).await;
        for progress in ["is backed up", "are converted"] {
            let mut command = portal.process.command(&["upgrade"]);
            let mut child = command.stdout(Stdio::null()).stderr(Stdio::piped()).spawn().expect("the binary is built");
            let mut lines = BufReader::new(child.stderr.take().expect("piped output")).lines().map_while(Result::ok);
            // The first run may get so far that the second has nothing to say.
            assert!(lines.any(|line| line.contains(progress)) || progress == "are converted");
            child.kill().expect("a process");
            child.wait().expect("an exit status");
        }
        portal.run(&["upgrade"]);
        verify(portal, &folder, Source::UpgradedStore).await;
    }
}

/// Returns the embedded fixture in memory, with its master keys. Leaves out the indexes, which are only deleted.
async fn fixture_in_memory(now: Timestamp) -> (Arc<MemoryStore>, Vec<MasterBytes>) {
    let portal = Portal::with_store_of(&embedded()).await;
    let file = portal.process.store().await;
    let store = Arc::new(MemoryStore::default());
    let mut values = contents(&*file, now).await;
    values.retain(|value| !value.key.name().starts_with("audit-index/") && !value.key.slot().starts_with("directory-"));
    store.import(values, now).await.expect("a store");
    while let Some(job) = file.lease(Lane::Bulk, time(FINISHED_AT + 1), now).await.expect("a store") {
        let job = NewJob { lane: Lane::Bulk, value: job.value, due: now, expires_at: job.expires_at };
        store.enqueue(job, now).await.expect("a store");
    }
    (store, portal.process.config().existing_master_keys().expect("readable keys").expect("a key"))
}

/// Upgrades a store with the same random numbers every time, so that results can be compared.
async fn upgrade(store: &Arc<MemoryStore>, keys: &[MasterBytes], now: Timestamp) -> Result<(), UpgradeError> {
    let converter = Converter::new(keys, Arc::new(SeededEntropy::new(1)), Vec::new()).expect("a key");
    let upgrade = Upgrade::new(&converter, store.clone(), None, now).await?;
    upgrade.begin().await?;
    upgrade.complete(&**store).await.map(drop)
}

/// Returns how often each length occurs among the due emails. Their ciphertexts differ in the nonce.
async fn due_emails(store: &dyn Store, now: Timestamp) -> BTreeMap<usize, u32> {
    let mut lengths = BTreeMap::new();
    while let Some(job) = store.lease(Lane::Bulk, time(FINISHED_AT + 1), now).await.expect("a store") {
        *lengths.entry(job.value.len()).or_default() += 1;
    }
    lengths
}

#[tokio::test(flavor = "multi_thread")]
async fn fault_at_any_store_call_is_completed_by_repeating_the_upgrade() {
    let now = time(FINISHED_AT);
    let (store, keys) = fixture_in_memory(now).await;
    let old = store.snapshot();
    let old_contents = contents(&*store, now).await;
    let calls_before = store.calls();
    upgrade(&store, &keys, now).await.expect("an upgrade");
    let calls = store.calls() - calls_before;
    let expected = contents(&*store, now).await;
    let expected_emails = due_emails(&*store, now).await;
    assert!(!expected_emails.is_empty());
    let is_throttled = |value: &StoredValue| value.key.name() == "tries/totp" && value.key.identity_owner().is_some();
    assert!(expected.iter().any(is_throttled));

    for successful_calls in 0..calls {
        store.restore_snapshot(&old);
        store.fail_after(successful_calls);
        assert!(upgrade(&store, &keys, now).await.is_err(), "after {successful_calls} calls");
        store.set_down(false);
        match check(&*store, &keys, None, now).await {
            Err(OpenError::NeedsUpgrade) => assert_eq!(contents(&*store, now).await, old_contents),
            Err(OpenError::UpgradeUnfinished) => {}
            other => panic!("after {successful_calls} calls: {other:?}"),
        }
        upgrade(&store, &keys, now).await.expect("an upgrade");
        assert_eq!(UpgradeStage::of(&*store, now).await.expect("a store"), UpgradeStage::Rebuilding);
        assert_eq!(contents(&*store, now).await, expected, "after {successful_calls} calls");
        // Only the job that was being converted may be sent twice.
        let emails = due_emails(&*store, now).await;
        assert!(emails.keys().eq(expected_emails.keys()), "after {successful_calls} calls");
        assert!(emails.values().sum::<u32>() <= expected_emails.values().sum::<u32>() + 1);
    }
}
