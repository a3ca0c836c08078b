//! The audit log: what it records, and that crashes and tampering show or lose nothing.

use std::sync::Arc;

use futures::TryStreamExt as _;
use postern_app::admin::{AuditQuery, ExportFormat};
use postern_app::audit::AuditRecord;
use postern_app::backend::Settings;
use postern_core::model::GroupName;
use postern_core::port::{Expect, Key, Store as _, Write};
use postern_core::testing::MemoryStore;

use super::app_passwords::{CALENDAR, WIKI, send};
use super::setup::{BOB, HOUR, MINUTE, email_account, totp, with_totp};
use crate::harness::restore::{back_up, restore_over};
use crate::harness::{ADA, ResultExt, TestApp};

fn about(account: &str) -> AuditQuery {
    AuditQuery { account: Some(account.to_owned()), ..AuditQuery::default() }
}

fn action(name: &str) -> AuditQuery {
    AuditQuery { action: Some(name.to_owned()), ..AuditQuery::default() }
}

/// Returns the matching events, oldest first.
async fn events(app: &TestApp, query: &AuditQuery) -> Vec<AuditRecord> {
    let mut all = Vec::new();
    let mut cursor = None;
    loop {
        let page = app.portal.admin.audit_events(query, cursor).await.done();
        all.extend(page.items);
        let Some(next) = page.next else { return all.into_iter().rev().collect() };
        cursor = Some(next);
    }
}

async fn actions(app: &TestApp, query: &AuditQuery) -> Vec<String> {
    events(app, query).await.into_iter().map(|event| event.action).collect()
}

async fn problems(app: &TestApp) -> Vec<String> {
    app.portal.admin.verify_audit_log().await.done().problems
}

/// Records `count` operator actions on Ada's account.
async fn rename(app: &TestApp, count: usize) {
    for number in 0..count {
        app.portal.admin.set_display_name(&ADA, &format!("Ada {number}")).await.done();
    }
    app.portal.users.indexer.catch_up().await.expect("a store");
}

#[tokio::test]
async fn history_of_an_account_is_complete_sealed_and_survives_its_deletion() {
    let app = TestApp::open().await;
    let (ada, phone) = with_totp(&app).await;
    app.visitor().await.sign_in(BOB).await;
    let password = ada.try_create_password(CALENDAR, &["wiki.example.org"]).await.done();
    for _ in 0..3 {
        send(&app, WIKI, &password).await.expect("access");
    }
    app.advance(MINUTE);
    app.visitor().await.sign_in_with_totp(&phone).await;
    app.portal.admin.for_command("root").delete_account(&ADA).await.done();

    let history = events(&app, &about("ada.byron")).await;
    assert_eq!(
        history.iter().map(|event| event.action.as_str()).collect::<Vec<_>>(),
        [
            "account.created",
            "factor.added",
            "app_password.created",
            "application.opened",
            "session.signed_in",
            "account.deleted"
        ]
    );
    let [.., opened, signed_in, deleted] = &history[..] else { unreachable!() };
    assert_eq!((signed_in.factor.as_deref(), signed_in.level), (Some("totp"), Some(2)));
    assert!(signed_in.network.is_some());
    assert_eq!((&*deleted.actor_type, deleted.actor.as_deref()), ("command_line", Some("root")));
    let wiki = AuditQuery { application: Some("Wiki.example.org".to_owned()), ..AuditQuery::default() };
    assert_eq!(events(&app, &wiki).await, std::slice::from_ref(opened));
    assert!(!app.store.contains_bytes(b"ada.byron") && !app.store.contains_bytes(b"wiki.example"));
}

#[tokio::test]
async fn change_has_exactly_one_event_wherever_the_process_dies() {
    let staff: GroupName = "staff".parse().expect("a group");
    for calls in 0.. {
        let app = TestApp::open().await;
        email_account(&app).await;
        app.store.fail_after(calls);
        let changed = app.portal.admin.set_group(&ADA, &staff, true).await;
        let has_survived = app.portal.users.indexer.catch_up().await.is_ok() && changed.is_ok();
        app.store.set_down(false);

        let successor = app.second_instance().await;
        successor.portal.users.indexer.recover().await.expect("a store");
        let groups = successor.portal.admin.account(&ADA).await.done().groups;
        assert_eq!(events(&successor, &action("group")).await.len(), groups.len(), "after {calls} calls");
        assert_eq!(problems(&successor).await, [""; 0]);
        if has_survived {
            break;
        }
    }
}

#[tokio::test]
async fn failures_and_floods_of_own_changes_are_aggregated() {
    let app = TestApp::open().await;
    let (ada, phone) = with_totp(&app).await;
    app.advance(MINUTE);
    let pending = app.visitor().await.begin_sign_in(ADA).await;
    for _ in 0..4 {
        pending.submit_factor(&totp(&phone.wrong_code(app.now()))).await.refusal();
    }
    let failures = events(&app, &action("session.failed")).await;
    assert_eq!(
        failures.iter().map(|it| (it.subject.as_deref(), it.count)).collect::<Vec<_>>(),
        [(Some("ada.byron"), 4)]
    );

    for number in 0..150 {
        app.portal.accounts.set_display_name(&ada.context, &format!("Ada {number}")).await.done();
    }
    let renames = events(&app, &action("account.renamed")).await;
    assert!(renames.len() <= 101, "{}", renames.len());
    assert_eq!(renames.iter().map(|event| event.count).sum::<u32>(), 150);

    for _ in 0..2 {
        ada.try_create_password(CALENDAR, &["wiki.example.org"]).await.done();
    }
    assert_eq!(actions(&app, &action("app_password")).await.len(), 2, "the flood hides no other action");
}

#[tokio::test]
async fn verification_finds_every_changed_or_removed_record() {
    let app = TestApp::open().await;
    email_account(&app).await;
    rename(&app, 12).await;
    let intact = app.store.snapshot();
    let now = app.now();
    assert_eq!(app.portal.admin.verify_audit_log().await.done().events, 13);
    let is_audit = |(key, _): &(Key, _)| key.name().contains("audit");
    for (key, mut value) in app.store.records().into_iter().filter(is_audit) {
        *value.last_mut().expect("a value") ^= 1;
        app.store.write(Write::new(key.clone(), Expect::Anything, value, None), now).await.expect("a store");
        assert!(!problems(&app).await.is_empty(), "changed: {key:?}");
        app.store.delete(&key, Expect::Anything, now).await.expect("a store");
        assert!(!problems(&app).await.is_empty(), "removed: {key:?}");
        app.store.restore_snapshot(&intact);
    }
}

#[tokio::test]
async fn events_are_deleted_after_the_retention_period_and_the_rest_stays_verifiable() {
    let app = TestApp::with(Settings { audit_retention: HOUR * 48, ..Settings::default() }).await;
    email_account(&app).await;
    rename(&app, 30).await;
    app.advance(HOUR * 24);
    rename(&app, 5).await;
    app.advance(HOUR * 25);
    let records = app.store.records().len();
    app.portal.users.audit.prune().await.expect("a store");
    assert_eq!(records - app.store.records().len(), 31 * 3, "an entry and two index records each");
    assert_eq!(actions(&app, &about(ADA)).await, ["account.renamed"; 5]);
    assert_eq!(problems(&app).await, [""; 0]);
}

#[tokio::test]
async fn backup_includes_the_log_and_the_directory() {
    let app = TestApp::open().await;
    email_account(&app).await;
    rename(&app, 60).await;
    let store = Arc::new(MemoryStore::default());
    restore_over(&*store, &back_up(&app.portal, app.now()).await, app.now()).await.expect("a restore");
    let restored = TestApp::over(store, app.clock.clone(), &[1], 5, 1).await.expect("startup");
    assert_eq!(events(&restored, &about("ada.byron")).await, events(&app, &about(ADA)).await);
    assert_eq!(problems(&restored).await, [""; 0]);
}

#[tokio::test]
async fn export_selects_a_period_and_defuses_spreadsheet_formulas() {
    let app = TestApp::open().await;
    email_account(&app).await;
    app.advance(HOUR * 24);
    let since = Some(app.now().rfc3339()[..10].to_owned());
    app.portal.admin.set_address(&ADA, &"=cmd@example.org".parse().expect("an address")).await.done();
    let query = AuditQuery { since: since.clone(), until: since, ..about(ADA) };
    let export = async |format| {
        let batches = app.portal.admin.export_audit_log(&query, format).await.done();
        batches.try_collect::<String>().await.expect("an export")
    };
    let csv = export(ExportFormat::Csv).await;
    assert!(csv.starts_with("id,time,action,") && csv.lines().count() == 2 && csv.contains(",'=cmd@"), "{csv}");
    let event: AuditRecord = serde_json::from_str(&export(ExportFormat::Jsonl).await).expect("one line");
    assert_eq!(event.address.as_deref(), Some("=cmd@example.org"));
    assert_eq!(actions(&app, &action("audit")).await, ["audit.exported"; 2]);
}

#[tokio::test]
async fn export_has_no_formula_where_the_separator_is_a_semicolon() {
    let app = TestApp::open().await;
    let (ada, _) = crate::accounts::setup::with_totp(&app).await;
    let key = ada.register(&mut postern_core::testing::Authenticator::new(1)).await;
    app.portal.users.rename_factor(&ada.context, key, "a;=1+1;").await.done();
    let batches = app.portal.admin.export_audit_log(&about(ADA), ExportFormat::Csv).await.done();
    let csv = batches.try_collect::<String>().await.expect("an export");
    assert!(csv.contains("a;'=1+1;") && !csv.contains(";="), "{csv}");
}
