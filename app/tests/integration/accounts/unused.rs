//! Optional expiry of unused accounts.

use std::time::Duration;

use postern_app::backend::Settings;

use crate::accounts::setup::{HOUR, MINUTE, email_account, with_totp};
use crate::harness::{ADA, ExpectAnswer, TestApp, Visitor};

const MONTH: Duration = Duration::from_hours(30 * 24);

fn monthly_expiry() -> Settings {
    Settings { unused_account_ttl: Some(MONTH), ..Settings::default() }
}

fn is_same(one: &Visitor, other: &Visitor) -> bool {
    one.visit.session.holder == other.visit.session.holder
}

#[tokio::test]
async fn unused_account_expires_and_its_address_can_be_released() {
    let app = TestApp::with(monthly_expiry()).await;
    let (ada, phone) = with_totp(&app).await;
    app.advance(MONTH);
    app.portal.admin.release_address(&ADA.parse().expect("an address")).await.done();
    let recreated = app.visitor().await.sign_in(ADA).await;
    assert!(!is_same(&recreated, &ada));
    assert_eq!((recreated.level().await, recreated.enrolled().await.len()), (1, 1));
    assert!(recreated.pass_totp(&phone).await.is_err());
}

#[tokio::test]
async fn unused_account_exists_until_expiry() {
    let app = TestApp::with(monthly_expiry()).await;
    let ada = email_account(&app).await;
    app.advance_almost(MONTH);
    assert!(is_same(&app.visitor().await.sign_in(ADA).await, &ada));
}

#[tokio::test]
async fn sign_in_extends_account_expiry() {
    let app = TestApp::with(monthly_expiry()).await;
    let (ada, phone) = with_totp(&app).await;
    for _ in 0..6 {
        app.clock.set(app.now() + MONTH - MINUTE);
        assert!(is_same(&app.visitor().await.sign_in_with_totp(&phone).await, &ada));
    }
}

#[tokio::test]
async fn session_activity_extends_account_expiry() {
    let app = TestApp::with(monthly_expiry()).await;
    let ada = email_account(&app).await;
    for _ in 0..11 {
        app.advance_almost(HOUR);
        assert!(ada.is_admitted().await);
    }
    app.advance_almost(MONTH);
    assert!(is_same(&app.visitor().await.sign_in(ADA).await, &ada));
}

#[tokio::test]
async fn pending_sign_in_does_not_extend_account_expiry() {
    let app = TestApp::with(monthly_expiry()).await;
    let (ada, phone) = with_totp(&app).await;
    app.clock.set(app.now() + MONTH - MINUTE);
    let visitor = app.visitor().await;
    let visitor = visitor.begin_sign_in(ADA).await;
    app.advance(MINUTE);
    let right = crate::accounts::setup::totp(&phone.code(app.now()));
    assert!(visitor.submit_factor(&right).await.is_err());
    app.portal.admin.release_address(&ADA.parse().expect("an address")).await.done();
    assert!(!is_same(&app.visitor().await.sign_in(ADA).await, &ada));
}

#[tokio::test]
async fn report_extends_expiry_of_account_and_address_index() {
    let app = TestApp::with(monthly_expiry()).await;
    let ada = email_account(&app).await;
    let notifications = app.notifications().await;
    let link = notifications[0].text.expose().lines().find_map(|line| line.split_once("ticket=")).expect("a link").1;
    app.advance_almost(HOUR * 72);
    app.portal.reports.report(&app.visitor().await.visit, link).await.done();
    app.advance_almost(MONTH);
    assert!(is_same(&app.visitor().await.sign_in(ADA).await, &ada));
}

#[tokio::test]
async fn account_used_after_expiry_is_disabled_never_expires() {
    let month = TestApp::with(monthly_expiry()).await;
    let ada = email_account(&month).await;
    let app = month.restarted(Settings::default()).await;
    email_account(&app).await;
    app.advance(MONTH * 12);
    assert!(is_same(&app.visitor().await.sign_in(ADA).await, &ada));
}

#[tokio::test]
async fn newly_enabled_expiry_applies_from_next_use() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    let month = app.restarted(monthly_expiry()).await;
    month.advance(MONTH * 12);
    assert!(is_same(&month.visitor().await.sign_in(ADA).await, &ada), "expiry was off at its last use");
    month.advance(MONTH);
    assert!(!is_same(&month.visitor().await.sign_in(ADA).await, &ada));
}

#[tokio::test]
async fn account_created_from_visit_expires_when_unused() {
    let app = TestApp::with(monthly_expiry()).await;
    let visitor = app.visitor().await;
    visitor.verify_address(ADA).await;
    app.portal.accounts.create_from_visit(&visitor.visit, &[]).await.done();
    app.advance_almost(MONTH);
    assert!(is_same(&app.visitor().await.sign_in(ADA).await, &visitor));
    app.advance(MONTH);
    assert!(!is_same(&app.visitor().await.sign_in(ADA).await, &visitor));
}
