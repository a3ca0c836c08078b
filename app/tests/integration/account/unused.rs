//! Optional expiry of unused accounts.

use std::time::Duration;

use postern_core::rules::SessionTimeouts;
use postern_identity::Settings;

use crate::harness::accounts::{HOUR, MINUTE, email_account, report, with_totp};
use crate::harness::{ADA, ResultExt, TestApp, Visitor};

const MONTH: Duration = Duration::from_hours(30 * 24);

fn monthly_expiry() -> Settings {
    Settings { delete_unused_after: Some(MONTH), ..Settings::default() }
}

/// Starts a portal, which looks for unused accounts at once.
async fn start(settings: Settings) -> TestApp {
    let app = TestApp::with(settings).await;
    delete_unused(&app).await;
    app
}

async fn delete_unused(app: &TestApp) {
    app.portal.upkeep.delete_unused_accounts().await.expect("a store");
}

async fn sign_in(app: &TestApp) -> Visitor {
    delete_unused(app).await;
    app.visitor().await.sign_in(ADA).await
}

fn is_same_account(first: &Visitor, other: &Visitor) -> bool {
    first.context.session.user == other.context.session.user
}

#[tokio::test]
async fn unused_account_expires_and_its_address_can_be_released() {
    let app = start(monthly_expiry()).await;
    let (ada, phone) = with_totp(&app).await;
    app.advance(MONTH);
    delete_unused(&app).await;
    app.portal.admin.accounts().release_address(&ADA.parse().expect("an address")).await.done();
    let recreated = app.visitor().await.sign_in(ADA).await;

    assert!(!is_same_account(&recreated, &ada));
    assert_eq!((recreated.level().await, recreated.enrolled().await.len()), (1, 1));
    assert!(recreated.submit_current_totp(&phone).await.is_err());
}

#[tokio::test]
async fn unused_account_exists_until_expiry() {
    let app = start(monthly_expiry()).await;
    let ada = email_account(&app).await;
    app.advance_to_just_before(MONTH);
    assert!(is_same_account(&sign_in(&app).await, &ada));
}

#[tokio::test]
async fn sign_in_extends_account_expiry() {
    let app = start(monthly_expiry()).await;
    let (ada, phone) = with_totp(&app).await;
    for _ in 0..6 {
        app.clock.set(app.now() + MONTH - MINUTE);
        delete_unused(&app).await;
        assert!(is_same_account(&app.visitor().await.sign_in_with_totp(&phone).await, &ada));
    }
}

#[tokio::test]
async fn session_activity_extends_account_expiry() {
    let app = start(monthly_expiry()).await;
    let ada = email_account(&app).await;

    for _ in 0..11 {
        app.advance_to_just_before(HOUR);
        assert!(ada.has_valid_session().await);
    }

    app.advance_to_just_before(MONTH);
    assert!(is_same_account(&sign_in(&app).await, &ada));
}

#[tokio::test]
async fn account_is_found_by_address_after_long_session_extended_its_expiry() {
    let session_timeouts = SessionTimeouts { idle: MONTH, max_lifetime: MONTH, stay: None, earlier: None };
    let app = start(Settings { session_timeouts, ..monthly_expiry() }).await;
    let ada = email_account(&app).await;
    app.advance_to_just_before(MONTH);
    assert!(ada.has_valid_session().await);
    app.advance_to_just_before(MONTH);
    assert!(is_same_account(&sign_in(&app).await, &ada));
}

#[tokio::test]
async fn pending_sign_in_does_not_extend_account_expiry() {
    let app = start(monthly_expiry()).await;
    let (ada, phone) = with_totp(&app).await;
    app.clock.set(app.now() + MONTH - MINUTE);
    let visitor = app.visitor().await;
    let visitor = visitor.begin_sign_in(ADA).await;

    app.advance(MINUTE);
    delete_unused(&app).await;
    let correct_code = crate::harness::accounts::totp(&phone.code(app.now()));
    assert!(visitor.submit_factor(&correct_code).await.is_err());

    app.portal.admin.accounts().release_address(&ADA.parse().expect("an address")).await.done();
    assert!(!is_same_account(&sign_in(&app).await, &ada));
}

#[tokio::test]
async fn not_me_link_extends_expiry_of_account() {
    let app = start(monthly_expiry()).await;
    let ada = email_account(&app).await;
    let notifications = app.notifications().await;
    let link = notifications[0].text.expose().lines().find_map(|line| line.split_once("ticket=")).expect("a link").1;
    app.advance_to_just_before(HOUR * 72);
    report(&app, link).await;

    app.advance_to_just_before(MONTH);
    assert!(is_same_account(&sign_in(&app).await, &ada));
}

#[tokio::test]
async fn no_account_is_deleted_once_expiry_is_switched_off() {
    let expiring_app = start(monthly_expiry()).await;
    let ada = email_account(&expiring_app).await;
    let app = expiring_app.restarted(Settings::default()).await;
    email_account(&app).await;
    app.advance(MONTH * 12);
    assert!(is_same_account(&sign_in(&app).await, &ada));
}

#[tokio::test]
async fn switching_expiry_on_deletes_nobody_at_once() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    let expiring_app = app.restarted(monthly_expiry()).await;
    expiring_app.advance(MONTH * 12);
    assert!(is_same_account(&sign_in(&expiring_app).await, &ada), "the period has only just begun");
    expiring_app.advance(MONTH);
    assert!(!is_same_account(&sign_in(&expiring_app).await, &ada));
}

#[tokio::test]
async fn account_created_from_visitor_session_expires_when_unused() {
    let app = start(monthly_expiry()).await;
    let visitor = app.visitor().await;
    visitor.verify_address(ADA).await;
    app.portal.accounts.create_from_session(&visitor.context, ADA, &[], &[]).await.done();

    app.advance_to_just_before(MONTH);
    assert!(is_same_account(&sign_in(&app).await, &visitor));

    app.advance(MONTH);
    assert!(!is_same_account(&sign_in(&app).await, &visitor));
}

#[tokio::test]
async fn shortening_the_period_starts_the_count_again_and_lengthening_it_does_not() {
    let months = |count| Settings { delete_unused_after: Some(MONTH * count), ..Settings::default() };
    let app = start(months(12)).await;
    email_account(&app).await;
    app.advance(MONTH * 6);
    let exists = async |app: &TestApp| {
        delete_unused(app).await;
        app.portal.admin.inspection().account(&ADA).await.is_ok()
    };

    let app = app.restarted(months(1)).await;
    assert!(exists(&app).await);
    app.advance_to_just_before(MONTH);
    assert!(exists(&app).await);

    let app = app.restarted(months(2)).await;
    assert!(exists(&app).await);
    app.advance(MONTH + MINUTE);
    assert!(!exists(&app).await);
}
