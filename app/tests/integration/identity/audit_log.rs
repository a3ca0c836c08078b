//! The audit log: what it records, that a crash loses no events, and that tampering is detected.

use std::sync::Arc;

use futures::TryStreamExt as _;
use postern_admin::{AuditQuery, ExportFormat};
use postern_core::model::GroupName;
use postern_core::port::{Key, Store as _, StoreMemory};
use postern_identity::Settings;
use postern_identity::audit::{Action, Actor, AuditEvent, AuditRecord};
use postern_testing::MemoryStore;

use crate::harness::accounts::{BOB, HOUR, MINUTE, email_account, totp, with_totp};
use crate::harness::restore::{Backup, back_up, restore_over};
use crate::harness::{ADA, Interleaved, Options, ResultExt, TestApp, after};
use crate::organisation::sso::app_passwords::{CALENDAR, WIKI, send};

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
        let page = app.portal.admin.audit().events(query, cursor).await.done();
        all.extend(page.items);
        let Some(next) = page.next else { return all.into_iter().rev().collect() };
        cursor = Some(next);
    }
}

async fn actions(app: &TestApp, query: &AuditQuery) -> Vec<String> {
    events(app, query).await.into_iter().map(|event| event.action).collect()
}

async fn problems(app: &TestApp) -> Vec<String> {
    app.portal.admin.audit().verify().await.done().problems
}

/// Records `count` admin actions on Ada's account.
async fn rename(app: &TestApp, count: usize) {
    for number in 0..count {
        app.portal.admin.accounts().set_display_name(&ADA, &format!("Ada {number}")).await.done();
    }
    chain(app).await;
}

async fn chain(app: &TestApp) {
    app.portal.audit.chain_pending().await.expect("a store");
}

async fn prune(app: &TestApp) {
    let audit = &app.portal.audit;
    audit.prune(audit.usage().await.expect("a store").limit(None)).await.expect("a store");
}

/// Returns new events, a second apart.
fn new_events(app: &TestApp, action: Action, count: usize) -> Vec<AuditEvent> {
    let event = |_| {
        app.advance(MINUTE / 60);
        app.portal.audit.event(action, Actor::ANONYMOUS, None).detail("x".repeat(60))
    };
    (0..count).map(event).collect()
}

/// Records `count` events, and adds them to the audit log's hash chain.
async fn add(app: &TestApp, action: Action, count: usize) {
    app.portal.audit.record_all(new_events(app, action, count)).await.expect("a store");
    chain(app).await;
}

async fn ids(app: &TestApp) -> Vec<String> {
    events(app, &AuditQuery::default()).await.into_iter().map(|event| event.id).collect()
}

/// Returns the keys of the records whose names begin with `prefix`, sorted.
fn keys(app: &TestApp, prefix: &str) -> Vec<Key> {
    app.store.keys(app.now()).into_iter().filter(|key| key.name().starts_with(prefix)).collect()
}

async fn delete(app: &TestApp, key: &Key) {
    assert!(app.store.remove(key, app.now()).await.expect("a store"));
}

/// Restores a backup into an empty store.
async fn restored(app: &TestApp, backup: &Backup) -> TestApp {
    let store = Arc::new(MemoryStore::default());
    restore_over(&*store, backup, app.now()).await.expect("a restore");
    app.over(store).await
}

/// Returns settings under which the log holds about 500 events of [`new_events`].
fn small_log() -> Settings {
    Settings { audit_max_bytes: Some(64 << 10), ..Settings::default() }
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
    app.portal.admin.for_command("root").accounts().delete(&ADA).await.done();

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
async fn daily_counts_have_an_event_once_while_it_is_being_chained() {
    for delay in 0..8 {
        let options = Options { decorate: |store, _| Arc::new(Interleaved::in_lockstep(store)), ..Options::default() };
        let app = TestApp::start(options).await;
        let audit = &app.portal.audit;
        app.account(ADA).await;
        let expected = audit.daily_counts().await.expect("a store");

        let (chained, counts) = tokio::join!(audit.chain_pending(), after(delay, audit.daily_counts()));

        chained.expect("a store");
        assert_eq!(counts.expect("a store"), expected, "after {delay} calls");
    }
}

#[tokio::test]
async fn change_has_exactly_one_event_wherever_the_process_dies() {
    let staff: GroupName = "staff".parse().expect("a group");
    for calls in 0.. {
        let app = TestApp::open().await;
        email_account(&app).await;
        app.store.fail_after(calls);
        let changed = app.portal.organisation.management.groups().add_member(&ADA, &staff).await;
        let has_survived = app.portal.audit.chain_pending().await.is_ok() && changed.is_ok();
        app.store.set_down(false);

        let successor = app.second_instance().await;
        chain(&successor).await;
        let groups = successor.portal.admin.inspection().account(&ADA).await.done().groups;
        for name in ["group.created", "group.joined"] {
            assert_eq!(events(&successor, &action(name)).await.len(), groups.len(), "{name} after {calls} calls");
        }
        assert_eq!(problems(&successor).await, [""; 0]);
        if has_survived {
            break;
        }
    }
}

#[tokio::test]
async fn failures_are_summarised_and_successes_are_not() {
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

    for number in 0..3 {
        app.portal.accounts.set_display_name(&ada.signed_in(), &format!("Ada {number}")).await.done();
    }
    assert_eq!(actions(&app, &action("account.renamed")).await.len(), 3);
}

#[tokio::test]
async fn guesses_for_invented_addresses_are_one_event() {
    let app = TestApp::open().await;
    for number in 0..10 {
        let stranger = app.visitor_from([192, 0, 2, 7].into()).await;
        stranger.request_sign_in(&format!("nobody{number}@example.org")).await.done();
        stranger.submit_sign_in_code(&stranger.wrong_emailed_code().await).await.refusal();
    }

    let failures = events(&app, &action("session.failed")).await;
    assert_eq!(failures.iter().map(|event| event.count).collect::<Vec<_>>(), [10]);
}

#[tokio::test]
async fn late_and_pending_events_are_read_once_and_in_order_while_they_are_chained() {
    let app = TestApp::open().await;
    let audit = &app.portal.audit;
    let mut all = new_events(&app, Action::SignedIn, 1_800);
    all.extend(new_events(&app, Action::AccountDisabled, 1_800));
    let expected: Vec<String> = all.iter().map(|event| event.id.clone()).collect();
    // Record the events in three batches, so that later batches arrive after newer events were added to the hash chain.
    // The last batch is not chained at all.
    for third in 0..3 {
        chain(&app).await;
        audit.record_all(all.iter().skip(third).step_by(3).cloned().collect()).await.expect("a store");
    }
    assert_eq!(ids(&app).await, expected);
    let query = action("session");
    let export = app.portal.admin.audit().export(&query, ExportFormat::Jsonl).await.done();
    let lines = export.try_collect::<String>().await.expect("an export");
    let exported = lines.lines().map(|line| serde_json::from_str::<AuditRecord>(line).expect("an event").id);
    assert_eq!(exported.collect::<Vec<_>>(), expected[..1_800]);

    let first = app.portal.admin.audit().events(&query, None).await.done();
    chain(&app).await;
    let second = app.portal.admin.audit().events(&query, first.next).await.done();
    let listed: Vec<String> = first.items.into_iter().chain(second.items).map(|event| event.id).rev().collect();
    assert!(listed.len() >= 50 && expected[..1_800].ends_with(&listed));
    assert_eq!(problems(&app).await, [""; 0]);
}

#[tokio::test]
async fn verification_finds_every_changed_or_removed_record() {
    let app = TestApp::open().await;
    add(&app, Action::SignedIn, 200).await;
    add(&app, Action::AccountDisabled, 3).await;
    let intact = app.store.snapshot();
    let now = app.now();

    let verification = app.portal.admin.audit().verify().await.done();

    assert_eq!((verification.events, verification.pending, verification.problems.len()), (203, 0, 0));
    for (key, mut value) in app.store.records().into_iter().filter(|(key, _)| key.name().starts_with("audit")) {
        *value.last_mut().expect("a value") ^= 1;
        app.store.put(key.clone(), value, None, now).await.expect("a store");
        assert!(!problems(&app).await.is_empty(), "changed: {key:?}");
        delete(&app, &key).await;
        assert!(!problems(&app).await.is_empty(), "removed: {key:?}");
        app.store.restore_snapshot(&intact);
    }
}

#[tokio::test]
async fn deleted_log_goes_on_and_stays_a_failure() {
    let app = TestApp::open().await;
    assert_eq!(problems(&app).await, [""; 0]);

    add(&app, Action::SignedIn, 100).await;
    for key in keys(&app, "audit") {
        delete(&app, &key).await;
    }
    assert_eq!(problems(&app).await.len(), 1);

    add(&app, Action::SignedIn, 1).await;
    assert_eq!((ids(&app).await.len(), problems(&app).await.len()), (1, 1));
}

#[tokio::test]
async fn earlier_head_is_reported_as_a_rollback() {
    let app = TestApp::open().await;
    add(&app, Action::SignedIn, 1).await;
    let (key, head) = app.store.records().into_iter().find(|(key, _)| key.name() == "audit-chains").expect("a head");
    add(&app, Action::SignedIn, 1).await;
    app.store.put(key, head, None, app.now()).await.expect("a store");
    assert_eq!(problems(&app).await, ["activity-0: entry 2 is after the head, which was rolled back"]);
}

#[tokio::test]
async fn events_are_deleted_after_the_retention_period_and_the_rest_stays_verifiable() {
    let app = TestApp::with(Settings { audit_retention: HOUR * 48, ..Settings::default() }).await;
    add(&app, Action::SignedIn, 200).await;
    app.advance(HOUR * 25);
    add(&app, Action::SignedIn, 5).await;

    app.advance(HOUR * 25);
    prune(&app).await;
    assert_eq!(keys(&app, "audit-segment").len(), 1);
    assert_eq!(actions(&app, &action("session")).await.len(), 5);

    let dropped = events(&app, &action("audit.events_dropped")).await;
    assert_eq!(dropped[0].detail.as_deref(), Some("200 events of activity: retention"));
    assert_eq!(problems(&app).await, [""; 0]);
}

#[tokio::test]
async fn sign_ins_beyond_the_size_limit_push_out_no_change() {
    let app = TestApp::with(small_log()).await;
    add(&app, Action::AccountDisabled, 100).await;
    add(&app, Action::SignedIn, 6_000).await;
    prune(&app).await;

    let usage = app.portal.audit.usage().await.expect("a store");

    assert!((usage.max_bytes / 2..=usage.max_bytes).contains(&usage.bytes), "{usage:?}");
    assert_eq!(actions(&app, &action("account")).await.len(), 100);
    assert!(!actions(&app, &action("audit.events_dropped")).await.is_empty());
    assert_eq!(problems(&app).await, [""; 0]);
}

#[tokio::test]
async fn strangers_push_out_nothing_of_members_even_from_a_full_log() {
    let app = TestApp::with(small_log()).await;
    add(&app, Action::ApplicationOpened, 600).await;
    prune(&app).await;
    let opened = actions(&app, &action("application.opened")).await.len();
    assert!((1..600).contains(&opened), "{opened}");

    for flood in [Action::SignInFailed, Action::AdminRefused, Action::QuorumRequested, Action::ApiKeyActivated] {
        add(&app, flood, 200).await;
        prune(&app).await;
    }

    assert_eq!(actions(&app, &action("application.opened")).await.len(), opened);
    assert!(actions(&app, &action("session.failed")).await.is_empty());
    assert_eq!(problems(&app).await, [""; 0]);
}

#[tokio::test]
async fn flood_of_a_member_pushes_out_neither_others_nor_what_it_has_opened() {
    let app = TestApp::with(small_log()).await;
    let open = async |account: u8, application: &str, count: usize| {
        let mut events = new_events(&app, Action::ApplicationOpened, count);
        for event in &mut events {
            event.actor.id = Some([account; 16].into());
            event.application = Some(application.to_owned());
            event.detail = None;
        }
        let first = events[0].id.clone();
        app.portal.audit.record_all(events).await.expect("a store");
        chain(&app).await;
        first
    };

    let of_another = open(1, "payroll", 1).await;
    open(2, "wiki", 300).await;
    let amid_flood = open(2, "payroll", 1).await;
    let repetition = open(2, "wiki", 1).await;
    assert!(ids(&app).await.contains(&repetition));
    app.advance(HOUR);
    let an_hour_later = open(2, "wiki", 1_500).await;
    prune(&app).await;

    let kept = ids(&app).await;
    assert_eq!([of_another, amid_flood, an_hour_later].map(|id| kept.contains(&id)), [true; 3]);
    assert!(!kept.contains(&repetition));
    assert_eq!(problems(&app).await, [""; 0]);
}

#[tokio::test]
async fn members_push_out_nothing_of_admins() {
    let app = TestApp::with(small_log()).await;
    add(&app, Action::RoleGranted, 1).await;

    for number in 0..3 {
        let member = app.visitor().await.sign_in(&format!("member{number}@example.org")).await;
        for number in 0..80 {
            app.portal.accounts.set_display_name(&member.signed_in(), &format!("Name {number}")).await.done();
        }
    }
    chain(&app).await;
    prune(&app).await;

    assert!(actions(&app, &action("account.renamed")).await.len() < 240);
    assert_eq!(actions(&app, &action("role.granted")).await.len(), 1);
}

#[tokio::test]
async fn dropping_does_not_cover_up_removed_segments() {
    let app = TestApp::with(small_log()).await;
    add(&app, Action::SignedIn, 600).await;
    for key in &keys(&app, "audit-segment")[..5] {
        delete(&app, key).await;
    }
    prune(&app).await;
    assert_eq!(problems(&app).await.len(), 1);
}

#[tokio::test]
async fn store_that_something_else_has_filled_keeps_its_log() {
    let app = TestApp::open().await;
    add(&app, Action::SignedIn, 600).await;
    let usage = app.portal.audit.usage().await.expect("a store");
    let memory = StoreMemory { used: 10 * usage.bytes, max: 2 * usage.bytes };
    app.portal.audit.prune(usage.limit(Some(memory))).await.expect("a store");
    assert_eq!(ids(&app).await.len(), 600);
}

#[tokio::test]
async fn backup_includes_chained_and_pending_events() {
    let app = TestApp::open().await;
    email_account(&app).await;
    rename(&app, 60).await;
    app.portal.admin.accounts().set_display_name(&ADA, "Ada").await.done();
    let restored = restored(&app, &back_up(&app.portal, app.now()).await).await;
    assert_eq!(ids(&restored).await, ids(&app).await);
    assert_eq!(problems(&restored).await, [""; 0]);
}

#[tokio::test]
async fn restore_over_a_newer_store_brings_back_only_what_it_has_lost() {
    for lost in [None, Some("audit-chains"), Some("audit-segment/changes")] {
        let app = TestApp::with(small_log()).await;
        add(&app, Action::AccountDisabled, 3).await;
        add(&app, Action::SignedIn, 1_000).await;
        app.portal.audit.record_all(new_events(&app, Action::SignedIn, 5)).await.expect("a store");
        let backup = back_up(&app.portal, app.now()).await;
        add(&app, Action::SignedIn, 100).await;

        if let Some(prefix) = lost {
            let intact = ids(&app).await;
            delete(&app, &keys(&app, prefix)[0]).await;
            restore_over(&*app.store, &backup, app.now()).await.expect("a restore");
            assert_eq!(ids(&app).await, intact, "{prefix}");
        } else {
            prune(&app).await;
            let intact = keys(&app, "audit");
            restore_over(&*app.store, &backup, app.now()).await.expect("a restore");
            assert_eq!(keys(&app, "audit"), intact);
        }

        chain(&app).await;
        let verification = app.portal.admin.audit().verify().await.done();
        assert_eq!(verification.problems, [""; 0]);
        assert_eq!(verification.events, ids(&app).await.len() as u64, "no event is stored twice");
    }
}

#[tokio::test]
async fn export_selects_a_period_and_defuses_spreadsheet_formulas() {
    let app = TestApp::open().await;
    email_account(&app).await;
    app.advance(HOUR * 24);
    let since = Some(app.now().to_string()[..10].to_owned());
    app.portal.admin.accounts().set_address(&ADA, &"=cmd@example.org".parse().expect("an address")).await.done();
    let query = AuditQuery { since: since.clone(), until: since, ..about(ADA) };
    let export = async |format| {
        let batches = app.portal.admin.audit().export(&query, format).await.done();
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
    let (ada, _) = crate::harness::accounts::with_totp(&app).await;
    let key = ada.register(&mut postern_testing::Authenticator::new(1)).await;
    app.portal.identity.factor_editor.rename_factor(&ada.context, key, "a;=1+1;").await.done();
    let batches = app.portal.admin.audit().export(&about(ADA), ExportFormat::Csv).await.done();
    let csv = batches.try_collect::<String>().await.expect("an export");
    assert!(csv.contains("a;'=1+1;") && !csv.contains(";="), "{csv}");
}

#[tokio::test]
async fn csv_export_without_events_has_its_header() {
    let app = TestApp::open().await;
    let batches = app.portal.admin.audit().export(&action("quorum"), ExportFormat::Csv).await.done();
    let csv = batches.try_collect::<String>().await.expect("an export");
    assert!(csv.starts_with("id,time,action,") && csv.lines().count() == 1, "{csv}");
}

#[tokio::test]
async fn last_day_of_a_period_includes_its_last_millisecond() {
    let app = TestApp::open().await;
    let day = app.now().to_string()[..10].to_owned();

    app.advance(app.now().until(format!("{day}T23:59:59.999Z").parse().expect("a time")));
    for _ in 0..2 {
        app.portal.audit.record(app.portal.admin.event(Action::CommandRun)).await.expect("a store");
        app.advance(MINUTE / 60_000);
    }

    assert_eq!(events(&app, &AuditQuery { until: Some(day), ..action("command") }).await.len(), 1);
}

#[tokio::test]
async fn search_finds_earlier_events_by_the_current_name_of_a_person() {
    let app = TestApp::open().await;
    email_account(&app).await;
    app.portal.admin.accounts().set_display_name(&ADA, "Countess Lovelace").await.done();
    let search = |text: &str| AuditQuery { search: Some(text.to_owned()), ..action("account.created,group") };
    assert_eq!(actions(&app, &search("ess LOVE")).await, ["account.created"]);
    assert!(actions(&app, &search("hopper")).await.is_empty());
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn first_page_takes_as_many_store_calls_in_a_large_log_and_an_idle_log_is_only_read() {
        let mut calls = Vec::new();
        for count in [1_000, 10_000] {
            let app = TestApp::open().await;
            add(&app, Action::SignedIn, count).await;
            let before = app.store.calls();
            assert_eq!(app.portal.admin.audit().events(&AuditQuery::default(), None).await.done().items.len(), 50);
            calls.push(app.store.calls() - before);

            let before = app.store.calls();
            chain(&app).await;
            assert_eq!(app.store.calls() - before, 1);
        }
        // Allow one extra store call, because the newest segment of the log may hold too few events to fill a page.
        assert!(calls[1] <= calls[0] + 1, "{calls:?}");
    }
}
