//! Creating and resetting the demo's sample company, and keeping the company out of production stores.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use futures::TryStreamExt as _;
use postern_admin::{AccountQuery, AuditQuery, ExportFormat};
use postern_applications::ApplicationFields;
use postern_core::factor::passkey::AuthenticationResponse;
use postern_core::model::{Language, TimeZone, Timestamp};
use postern_identity::Settings;
use postern_identity::admission::Invitee;
use postern_maintenance::{NotReady, OpenError, Purpose};
use postern_management::{ConnectionKind, GroupFields, TokenFilter};
use postern_sample_company::{CompanyRefusal, UseCaseError};
use postern_testing::MemoryStore;
use postern_walkthrough::devices::demo_key::DemoKey;
use serde_json::Value;

use crate::harness::restore::{back_up, restore_over};
use crate::harness::{ADA, Options, ResultExt as _, TestApp, after};

const ZOE: &str = "zoe@alder-finch.example";
const PEOPLE: usize = 43;
const DAY: Duration = Duration::from_hours(24);

/// The number of store calls after which only part of the company exists: the groups, the applications and some of the
/// people.
const CALLS_OF_A_PART: u64 = 1_000;

fn demo_settings() -> Settings {
    Settings { is_demo: true, ..Settings::default() }
}

async fn company() -> TestApp {
    let app = TestApp::with(demo_settings()).await;
    create(&app).await;
    app
}

async fn create(app: &TestApp) {
    app.portal.organisation.sample_company.create().await.expect("a company");
}

async fn reset(app: &TestApp) {
    app.portal.organisation.sample_company.reset().await.expect("a company");
}

async fn count_people(app: &TestApp, status: Option<&str>) -> usize {
    let query = AccountQuery { status: status.map(str::to_owned), ..AccountQuery::default() };
    app.portal.admin.inspection().accounts(&query, None).await.done().total
}

async fn group_names(app: &TestApp) -> Vec<String> {
    app.portal.organisation.management.groups().list().await.done().into_iter().map(|group| group.name).collect()
}

async fn application_names(app: &TestApp) -> Vec<String> {
    app.portal
        .organisation
        .management
        .applications()
        .list()
        .await
        .done()
        .into_iter()
        .map(|application| application.name)
        .collect()
}

async fn count_tokens(app: &TestApp, is_assigned: bool) -> usize {
    let filter = TokenFilter { is_assigned: Some(is_assigned), ..TokenFilter::default() };
    app.portal.organisation.management.hardware_tokens().find(&filter, None).await.done().items.len()
}

/// Returns the events that match, oldest first.
async fn events(app: &TestApp, query: &AuditQuery) -> Vec<Value> {
    let export = app.portal.admin.audit().export(query, ExportFormat::Jsonl).await.done();
    let lines: String = export.try_collect().await.expect("an export");
    lines.lines().map(|line| serde_json::from_str(line).expect("an event")).collect()
}

async fn count_events(app: &TestApp, action: &str) -> usize {
    events(app, &AuditQuery { action: Some(action.to_owned()), ..AuditQuery::default() }).await.len()
}

async fn assert_log_verifies(app: &TestApp) {
    app.portal.audit.chain_pending().await.expect("a store");
    assert_eq!(app.portal.admin.audit().verify().await.done().problems, Vec::<String>::new());
}

/// Asserts that the store has exactly one company, under its usual names.
async fn assert_one_company(app: &TestApp) {
    assert_eq!(count_people(app, None).await, PEOPLE);
    assert_eq!(group_names(app).await, ["engineering", "finance", "it", "sales", "staff", "support"]);
    assert_eq!(application_names(app).await.len(), 13);
    assert_eq!((count_tokens(app, true).await, count_tokens(app, false).await), (3, 3));
    assert_eq!(app.portal.admin.inspection().account(&ZOE).await.done().user_name, "zoe");
    assert_eq!(count_events(app, "invitation.sent").await, PEOPLE);
    assert_log_verifies(app).await;
}

async fn invite(app: &TestApp, address: &str, groups: &[&str]) -> String {
    let groups = groups.iter().map(|name| name.parse().expect("a name")).collect();
    let invitee = Invitee { groups, ..Invitee::new(address.parse().expect("an address"), Language::English) };
    app.portal.admin.invitations().invite(invitee).await.done();
    app.portal.admin.inspection().account(&address).await.done().id
}

async fn register(app: &TestApp, name: &str, who: &str) -> String {
    let fields = ApplicationFields {
        name: Some(name.to_owned()),
        who: Some(vec![who.to_owned()]),
        redirect_uris: Some(vec!["https://own.example.org/callback".to_owned()]),
        ..ApplicationFields::default()
    };
    app.portal.organisation.management.applications().register(&fields).await.done().id
}

async fn is_refused_as_real_portal(store: &Arc<MemoryStore>) -> bool {
    match TestApp::try_start(Options { store: Arc::clone(store), seed: 3, ..Options::default() }).await {
        Ok(_) => false,
        Err(OpenError::UsedByDemo) => true,
        Err(error) => panic!("{error}"),
    }
}

#[tokio::test]
async fn sample_company_has_accounts_in_every_state_and_applications_of_every_level() {
    let app = company().await;

    assert_one_company(&app).await;
    for (status, expected) in [("invited", 3), ("disabled", 1), ("not-enrolled", 3), ("has-role", 4), ("rejected", 0)] {
        assert_eq!(count_people(&app, Some(status)).await, expected, "{status}");
    }

    let applications = app.portal.organisation.management.applications().list().await.done();
    assert_eq!(applications.iter().map(|it| it.level).collect::<BTreeSet<_>>(), BTreeSet::from([1, 2, 3]));
    let unused =
        applications.iter().filter(|it| it.last_request_at.is_none() && it.connection != ConnectionKind::SharedAccount);
    let unused: Vec<_> = unused.map(|it| (it.connection, it.warnings.len())).collect();
    assert_eq!(unused, [(ConnectionKind::ReverseProxy, 0), (ConnectionKind::Radius, 0)]);
    assert!(!app.portal.organisation.management.applications().get("Banking").await.done().refusals.is_empty());
    assert!(app.emails().await.is_empty(), "no email is queued");
}

#[tokio::test]
async fn sample_audit_events_cover_a_month_and_are_sorted_by_time_with_real_events() {
    let app = TestApp::with(demo_settings()).await;
    invite(&app, ADA, &[]).await;
    assert_log_verifies(&app).await;
    create(&app).await;

    let all = events(&app, &AuditQuery::default()).await;
    let time = |event: &Value| event["time"].as_str().expect("a time").parse().expect("a time");
    let times: Vec<Timestamp> = all.iter().map(time).collect();
    assert!(times.is_sorted() && times.iter().all(|at| *at <= app.now()));
    assert!(times.iter().map(|at| TimeZone::UTC.iso_day(*at)).collect::<BTreeSet<_>>().len() > 22);
    let methods: BTreeSet<_> = all.iter().filter_map(|event| event["factor"].as_str()).collect();
    assert_eq!(methods.len(), 4, "{methods:?}");

    let since = app.now() - 14 * DAY;
    let until = app.now() - 7 * DAY;
    let week = AuditQuery { since: Some(since.to_string()), until: Some(until.to_string()), ..AuditQuery::default() };
    let expected = times.iter().filter(|at| (since..until).contains(at)).count();
    assert!(expected > 50);
    assert_eq!(events(&app, &week).await.len(), expected);
    assert_log_verifies(&app).await;
}

#[tokio::test]
async fn concurrent_creations_produce_one_sample_company() {
    let app = TestApp::with(demo_settings()).await;
    tokio::join!(create(&app), create(&app));
    assert_one_company(&app).await;
}

#[tokio::test]
async fn second_instance_is_refused_while_the_first_creates_the_sample_company() {
    let app = TestApp::with(Settings { is_store_shared: true, ..demo_settings() }).await;
    let other = app.second_instance().await;
    let ((), second) = tokio::join!(create(&app), after(100, other.portal.organisation.sample_company.create()));
    assert!(matches!(second, Err(UseCaseError::Refused(CompanyRefusal::Busy))), "{second:?}");
    create(&other).await;
    assert_one_company(&other).await;
}

#[tokio::test]
async fn sample_company_reset_undoes_changes_without_duplicating_audit_events() {
    let app = company().await;
    let admin = &app.portal.organisation.management;
    let sign_ins = count_events(&app, "session.signed_in").await;
    assert!(sign_ins > 150, "{sign_ins}");
    admin.accounts().delete(&ZOE).await.done();
    admin.accounts().set_address(&"bruno@alder-finch.example", &ADA.parse().expect("an address")).await.done();
    admin.applications().remove("Wiki").await.done();
    let renamed = GroupFields { name: Some("money".to_owned()), description: None };
    admin.groups().change(&"finance".parse().expect("a name"), &renamed).await.done();

    reset(&app).await;
    assert_one_company(&app).await;
    assert_eq!(count_events(&app, "session.signed_in").await, sign_ins);
    assert_eq!(count_events(&app, "account.deleted").await, 1, "what the visitor did stays");
    assert_eq!(count_events(&app, "audit.events_dropped").await, 1);
    invite(&app, ADA, &[]).await;
}

#[tokio::test]
async fn sample_employee_can_still_sign_in_and_use_the_demo_passkey_after_a_month() {
    let app = TestApp::with(Settings { require_second_factor: true, ..demo_settings() }).await;
    let company = &app.portal.organisation.sample_company;
    let employee = company.employee(&[]).await.expect("an employee");
    app.advance(31 * DAY);
    let mut visitor = app.visitor().await;
    visitor.context.session = company.sign_in(&visitor.context, &employee).await.expect("a session").session;
    assert_eq!(visitor.context.session.user, employee.id);
    assert_eq!(visitor.level().await, 2);

    // Several browsers share the employee's passkey, so its assertions may be verified out of order.
    let key = DemoKey::new(&app.portal.identity);
    let overtaken = key.answer(&visitor.context).await.done();
    key.verify(&visitor.context).await.done();
    assert_eq!(visitor.level().await, 3);

    let overtaken = AuthenticationResponse::parse(&overtaken).expect("an assertion");
    app.portal.passkeys.finish_authentication(&visitor.context, &overtaken).await.done();
}

#[tokio::test]
async fn production_portal_refuses_a_store_with_the_sample_company_even_after_a_restore() {
    let app = TestApp::with(demo_settings()).await;
    app.visitor().await.start_totp().await;
    invite(&app, ADA, &[]).await;
    assert!(!is_refused_as_real_portal(&app.store).await);
    let before = back_up(&app.portal, app.now()).await;
    create(&app).await;
    assert!(is_refused_as_real_portal(&app.store).await);

    let with_company = back_up(&app.portal, app.now()).await;
    let empty = Arc::new(MemoryStore::default());
    restore_over(&*empty, &with_company, app.now()).await.expect("a restore");
    assert!(is_refused_as_real_portal(&empty).await);
    restore_over(&*app.store, &before, app.now()).await.expect("a restore");
    assert!(is_refused_as_real_portal(&app.store).await);
}

#[tokio::test]
async fn demo_creates_no_sample_company_in_a_store_that_a_production_portal_uses() {
    let demo = TestApp::with(demo_settings()).await;
    demo.portal.maintenance.claim_store(Purpose::Serve).await.expect("an unmarked store");
    let real = demo.restarted(Settings::default()).await;
    real.portal.maintenance.claim_store(Purpose::Serve).await.expect("an unmarked store");

    let created = demo.portal.organisation.sample_company.create().await;
    assert!(matches!(created, Err(UseCaseError::Refused(CompanyRefusal::NotCreated))), "{created:?}");
    assert!(!is_refused_as_real_portal(&demo.store).await);
    assert_eq!(demo.portal.maintenance.check_store().await, Err(NotReady::UsedByPortal));
    assert_eq!(real.portal.maintenance.check_store().await, Ok(()));
}

#[tokio::test]
async fn demo_refuses_the_restored_backup_of_a_production_portal() {
    let real = TestApp::with(Settings::default()).await;
    real.portal.maintenance.claim_store(Purpose::Serve).await.expect("an unmarked store");
    let store = Arc::new(MemoryStore::default());
    restore_over(&*store, &back_up(&real.portal, real.now()).await, real.now()).await.expect("a restore");

    let demo = TestApp::try_start(Options { store, settings: demo_settings(), seed: 3, ..Options::default() })
        .await
        .expect("commands open the store");

    assert!(matches!(demo.portal.maintenance.claim_store(Purpose::Serve).await, Err(OpenError::UsedByPortal)));
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn instance_stops_creating_the_sample_company_when_its_lease_expires() {
        let app = TestApp::with(Settings { is_store_shared: true, ..demo_settings() }).await;
        let other = app.second_instance().await;

        let take_over = async {
            app.advance(Duration::from_mins(2));
            create(&other).await;
        };
        let (first, ()) = tokio::join!(app.portal.organisation.sample_company.create(), after(100, take_over));

        assert!(first.is_err());
        assert_one_company(&other).await;
    }

    #[tokio::test]
    async fn interrupted_sample_company_creation_is_redone_after_a_restart() {
        let app = TestApp::with(demo_settings()).await;
        app.store.fail_after(CALLS_OF_A_PART);
        app.portal.organisation.sample_company.create().await.expect_err("an outage");
        app.store.set_down(false);
        assert!(count_people(&app, None).await > 0);
        assert!(is_refused_as_real_portal(&app.store).await);

        let restarted = app.second_instance().await;
        create(&restarted).await;
        assert_one_company(&restarted).await;
    }

    #[tokio::test]
    async fn sample_company_reset_keeps_accounts_applications_and_groups_that_users_added() {
        let app = TestApp::with(demo_settings()).await;
        let own_zoe = invite(&app, ZOE, &["finance"]).await;
        let own_wiki = register(&app, "Wiki", "group:finance").await;
        create(&app).await;
        let member = invite(&app, "new@alder-finch.example", &["sales"]).await;
        app.portal.organisation.management.hardware_tokens().assign_free("AF-1004", &member).await.done();
        let own_forge = register(&app, "Forge", "group:engineering").await;
        let groups = group_names(&app).await;
        assert_eq!(groups, ["engineering", "finance", "finance-2", "it", "sales", "staff", "support"]);

        reset(&app).await;
        let admin = &app.portal.organisation.management;
        assert_eq!(group_names(&app).await, groups);
        assert_eq!(count_people(&app, None).await, PEOPLE + 2);
        assert_eq!((count_tokens(&app, true).await, count_tokens(&app, false).await), (4, 3));
        for (id, group) in [(own_zoe, "finance"), (member, "sales")] {
            assert_eq!(admin.inspection().account(&id).await.done().groups, [group.parse().expect("a name")]);
        }
        assert_eq!(admin.applications().get("Wiki").await.done().application.id, own_wiki);
        assert!(application_names(&app).await.contains(&"Wiki 2".to_owned()));
        let who = admin.applications().get(&own_forge).await.done().application.settings.who;
        assert_eq!(who, Some(vec!["group:engineering".to_owned()]));
        let employee = app.portal.organisation.sample_company.employee(&[]).await.expect("an employee");
        assert_eq!(employee.address.to_string(), "zoe2@alder-finch.example");

        let added = app.portal.organisation.sample_company.employee(&[]).await.expect("an employee");
        let groups = admin.inspection().account(&added.address).await.done().groups;
        assert!(groups.contains(&"finance-2".parse().expect("a name")), "{groups:?}");
    }

    #[tokio::test]
    async fn first_60_visitors_get_separate_sample_employees_and_a_reset_removes_them() {
        let app = company().await;
        let mut employees = Vec::new();
        for _ in 0..61 {
            employees.push(app.portal.organisation.sample_company.employee(&[]).await.expect("an employee").id);
        }
        assert_eq!(employees.iter().collect::<BTreeSet<_>>().len(), 60);
        assert_eq!(employees[60], employees[0]);

        reset(&app).await;
        assert_one_company(&app).await;
    }

    #[tokio::test]
    async fn production_portal_refuses_its_store_if_the_sample_company_is_created_during_startup() {
        let demo = TestApp::with(demo_settings()).await;
        let real = demo.restarted(Settings::default()).await;
        create(&demo).await;
        assert!(matches!(real.portal.maintenance.claim_store(Purpose::Serve).await, Err(OpenError::UsedByDemo)));
        demo.portal.maintenance.claim_store(Purpose::Serve).await.expect("the demo keeps its store");
    }

    #[tokio::test]
    async fn restore_after_a_sample_company_reset_does_not_duplicate_audit_events() {
        let app = company().await;
        let backup = back_up(&app.portal, app.now()).await;
        reset(&app).await;
        let report = restore_over(&*app.store, &backup, app.now()).await.expect("a restore");
        let restarted = app.second_instance().await;
        restarted.portal.backups.complete_restore(&report, app.now(), |_, _| ()).await.done();
        assert_one_company(&restarted).await;
    }
}
