//! The enrolment window: the days in which a person can add their first second factor or first passkey without
//! approval. Tests when the window applies and what opens it.

use std::time::Duration;

use postern_admin::Reason;
use postern_core::model::{Language, Refusal, Role};
use postern_identity::Settings;
use postern_identity::admission::Invitee;
use postern_management::GroupFields;
use postern_testing::Authenticator;
use serde_json::{Value, json};

use crate::harness::accounts::{BOB, DECADE, MILLISECOND, invitation_token, with_totp};
use crate::harness::oidc::{Client, REDIRECT_URI, register};
use crate::harness::{ADA, Phone, ResultExt, TestApp, Visitor, sign_in_admin};

const WINDOW: Duration = Duration::from_hours(7 * 24);
const PAYROLL: Client = Client { id: "payroll", level: 3, who: Some("group:finance") };

async fn join(app: &TestApp, group: &str) {
    app.portal.organisation.management.groups().add_member(&ADA, &group.parse().expect("a group")).await.done();
}

/// Returns a portal in which Ada has only an authenticator app, needs a passkey for [`PAYROLL`], and has let her
/// enrolment window close.
async fn after_the_window() -> (TestApp, Phone) {
    let app = TestApp::open().await;
    let (_, phone) = with_totp(&app).await;
    join(&app, "finance").await;
    PAYROLL.store(&app, REDIRECT_URI).await;
    app.advance(WINDOW);
    (app, phone)
}

/// Signs in with an email code and a TOTP code, adds a passkey, and returns the level of the session.
async fn level_with_new_key(app: &TestApp, phone: &Phone) -> u8 {
    let browser = app.visitor().await.sign_in_with_totp(phone).await;
    browser.register(&mut Authenticator::new(7)).await;
    browser.level().await
}

async fn recover(app: &TestApp) -> Visitor {
    let browser = app.visitor().await;
    browser.with_session(browser.redeem(&app.issue_recovery_token(ADA).await).await.done())
}

#[tokio::test]
async fn first_key_after_the_window_waits_for_an_admin() {
    let (app, phone) = after_the_window().await;
    let admin = &app.portal.organisation.management;
    assert!(app.diagnose(ADA).await.contains(&Reason::FirstKeyNeedsApproval));

    let browser = app.visitor().await.sign_in_with_totp(&phone).await;
    let mut key = Authenticator::new(1);
    let approval_code = browser.approval_code(browser.register(&mut key).await).await;
    let own_approval = app.portal.accounts.approve_passkey(&browser.signed_in(), &approval_code).await;
    assert_eq!(own_approval.refusal(), Refusal::ApprovedKeyNeeded);

    admin.accounts().open_enrolment_window(&ADA).await.done();
    browser.step_up_with(&mut key).await;
    assert!(PAYROLL.authorize(&browser).await.is_none(), "a later window has approved the key");
    assert!(app.diagnose(ADA).await.contains(&Reason::ApprovedKeyNeeded));
    assert_eq!(admin.overview().load().await.done().waiting_keys.total, 1);

    admin.accounts().approve_passkey(&ADA, &approval_code).await.done();
    browser.step_up_with(&mut key).await;
    assert!(PAYROLL.authorize(&browser).await.is_some());
    assert_eq!(admin.overview().load().await.done().waiting_keys.total, 0);
}

#[tokio::test]
async fn first_key_waits_only_while_a_level_3_rule_in_force_admits_the_account() {
    let fields = |value: Value| serde_json::from_value(value).expect("fields");
    for (change, expected) in [
        (json!({ "level": 2 }), 3),
        (json!({ "level": 3 }), 2),
        (json!({ "level": 3, "who": ["@elsewhere.test"] }), 3),
        (json!({ "level": 3, "who": [ADA] }), 2),
        (json!({ "level": 3, "level_from": "2099-01-01" }), 3),
        (json!({ "paths": [{ "path": "/admin", "level": 3 }] }), 2),
    ] {
        let app = TestApp::open().await;
        let (_, phone) = with_totp(&app).await;
        app.advance(WINDOW);

        let applications = app.portal.organisation.management.applications();
        let notes = json!({ "name": "Notes", "hosts": ["notes.example.org"], "who": ["everyone"], "level": 1 });
        applications.register(&fields(notes)).await.done();
        applications.change("Notes", &fields(change.clone())).await.done();

        assert_eq!(level_with_new_key(&app, &phone).await, expected, "{change}");
    }
}

#[tokio::test]
async fn changing_the_address_does_not_escape_a_rule_for_its_domain() {
    let app = TestApp::open().await;
    let (_, phone) = with_totp(&app).await;
    register(&app, &[Client { who: Some("@example.org"), ..PAYROLL }]).await;
    app.advance(WINDOW);

    let eve = app.visitor().await.sign_in_with_totp(&phone).await;
    eve.change_address("eve@elsewhere.test").await;
    eve.register(&mut Authenticator::new(1)).await;

    assert_eq!(eve.level().await, 2);
}

#[tokio::test]
async fn only_joining_a_group_that_needs_level_3_opens_the_window() {
    for (group, expected) in [("board", 3), ("choir", 2), ("finance", 2)] {
        let (app, phone) = after_the_window().await;
        app.portal
            .organisation
            .management
            .groups()
            .create(&GroupFields { name: Some("board".into()), description: None })
            .await
            .done();
        Client { id: "minutes", level: 3, who: Some("group:board") }.store(&app, REDIRECT_URI).await;

        join(&app, group).await;

        assert_eq!(level_with_new_key(&app, &phone).await, expected, "{group}");
    }
}

#[tokio::test]
async fn only_administrators_open_a_window() {
    for (role, expected) in [(Role::Administrator, 3), (Role::HelpDesk, 2)] {
        let (app, phone) = after_the_window().await;
        let admin = sign_in_admin(&app, BOB, role).await.0.as_admin_with_assertion().await;

        let opened = admin.accounts().open_enrolment_window(&ADA).await;

        assert_eq!(opened.is_ok(), role == Role::Administrator);
        assert_eq!(level_with_new_key(&app, &phone).await, expected, "{role:?}");
    }
}

#[tokio::test]
async fn window_from_a_clock_that_was_ahead_is_closed() {
    let (app, phone) = after_the_window().await;

    let accounts = app.portal.admin.accounts();
    app.with_wrong_clock(app.now() + DECADE, Box::pin(accounts.open_enrolment_window(&ADA))).await.done();

    assert_eq!(level_with_new_key(&app, &phone).await, 2);
}

#[tokio::test]
async fn latest_invitation_keeps_its_expiry_until_there_is_a_second_factor() {
    let app = TestApp::with(Settings { require_second_factor: true, ..Settings::default() }).await;
    register(&app, &[Client { who: None, ..PAYROLL }]).await;
    let invitee = Invitee::new(ADA.parse().expect("an address"), Language::English);
    app.portal.admin.invitations().invite(invitee.clone()).await.done();
    app.advance(WINDOW);
    app.portal.admin.invitations().resend(&invitee.address).await.done();
    let token = invitation_token(&app).await;

    app.advance_to_just_before(WINDOW);
    let ada = app.visitor().await;
    let ada = ada.with_session(ada.accept_invitation(&token).await.done());
    let phone = ada.start_totp().await;

    app.advance(MILLISECOND);
    assert_eq!(ada.submit_current_totp(&phone).await.refusal(), Refusal::EnrolmentWindowClosed);
    assert_eq!(app.visitor().await.try_sign_in(ADA).await.refusal(), Refusal::EnrolmentWindowClosed);
    assert!(app.diagnose(ADA).await.contains(&Reason::EnrolmentMissed));

    let ada = recover(&app).await;
    ada.register(&mut Authenticator::new(1)).await;
    assert_eq!(ada.level().await, 3);
}

async fn restart(app: &TestApp, require_second_factor: bool) -> TestApp {
    let app = app.restarted(Settings { require_second_factor, ..Settings::default() }).await;
    app.portal.upkeep.phase_in_second_factor().await.expect("a store");
    app
}

#[tokio::test]
async fn requiring_a_second_factor_opens_one_window_each_time_it_is_switched_on() {
    let mut app = TestApp::open().await;
    app.visitor().await.sign_in(ADA).await;
    app.advance(WINDOW);

    for _ in 0..2 {
        app = restart(&app, true).await;
        app.advance_to_just_before(WINDOW);
        app.visitor().await.try_sign_in(ADA).await.done();
        assert!(app.portal.organisation.management.overview().load().await.done().can_remind);

        app.advance(MILLISECOND);
        app = restart(&app, true).await;
        assert!(!app.portal.organisation.management.overview().load().await.done().can_remind);
        assert!(app.diagnose(ADA).await.contains(&Reason::EnrolmentMissed));

        app = restart(&app, false).await;
    }
}

#[tokio::test]
async fn requiring_a_second_factor_opens_no_window_for_enrolled_invited_or_disabled_accounts() {
    let (app, _) = after_the_window().await;
    let admin = &app.portal.organisation.management;
    let leaver = "leaver@example.org";
    admin.invitations().invite(Invitee::new(BOB.parse().expect("an address"), Language::English)).await.done();
    app.visitor().await.sign_in(leaver).await;
    admin.accounts().disable(&leaver).await.done();
    app.advance(WINDOW);

    restart(&app, true).await;

    for address in [ADA, BOB, leaver] {
        let parsed = address.parse().expect("an address");
        let found = app.portal.upkeep.admin.repository.find_by_address(&parsed, app.now()).await.expect("a store");
        let user = found.expect("an account").user;
        assert!(user.is_enrolment_window_closed(app.now()), "{address}");
        assert_eq!(user.account.expect("an account").second_factor_required_at, None, "{address}");
    }
}

#[tokio::test]
async fn requiring_a_second_factor_gives_a_mailbox_no_way_to_level_3() {
    let app = TestApp::open().await;
    app.visitor().await.sign_in(ADA).await;
    join(&app, "finance").await;
    PAYROLL.store(&app, REDIRECT_URI).await;
    app.advance(WINDOW);

    let app = restart(&app, true).await;
    let reader = app.visitor().await.sign_in(ADA).await;
    reader.register(&mut Authenticator::new(1)).await;

    assert_eq!(reader.level().await, 2);
}
