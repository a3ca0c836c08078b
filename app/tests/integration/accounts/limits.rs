//! Email rate limits must not let strangers lock an owner out.

use postern_app::backend::Settings;
use postern_core::model::{DeviceId, Refusal, SendLimit};

use crate::accounts::setup::{BOB, HOUR, MINUTE, email_account, with_totp};
use crate::harness::{ADA, ResultExt, TestApp};

/// Requests sign-in codes for Ada until her address is rate limited.
async fn flood_address(app: &TestApp) {
    let mut sent = 0;
    while app.visitor().await.request_sign_in(ADA).await.is_ok() {
        sent += 1;
        assert!(sent <= 20, "no rate limit");
    }
    app.emails().await;
}

#[tokio::test]
async fn known_browser_bypasses_per_address_email_limit() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    flood_address(&app).await;
    let stranger = app.visitor().await.request_sign_in(ADA).await;
    assert!(matches!(stranger.refusal(), Refusal::TooManySends { .. }));
    let returning = ada.new_session().await.sign_in(ADA).await;
    assert_eq!(returning.visit.session.holder, ada.visit.session.holder);
}

#[tokio::test]
async fn known_browser_bypasses_per_network_email_limit() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    for number in 0..20 {
        let mut neighbour = app.visitor().await;
        neighbour.visit.network = ada.visit.network;
        neighbour.request_sign_in(&format!("neighbour{number}@example.org")).await.ok();
    }
    let mut returning = ada.new_session().await;
    returning.visit.network = ada.visit.network;
    returning.sign_in(ADA).await;
    returning = app.visitor().await;
    returning.visit.network = ada.visit.network;
    assert!(matches!(returning.request_sign_in(ADA).await.refusal(), Refusal::TooManySends { .. }));
}

#[tokio::test]
async fn known_browser_bypasses_global_email_limit() {
    let app = TestApp::with(Settings { emails_per_hour: Some(4), ..Settings::default() }).await;
    let ada = email_account(&app).await;
    for number in 0..3 {
        app.visitor().await.request_sign_in(&format!("stranger{number}@example.org")).await.done();
    }
    let rejected = app.visitor().await.request_sign_in(ADA).await.refusal();
    assert!(matches!(rejected, Refusal::TooManySends { limit: SendLimit::Portal, .. }), "{rejected:?}");
    ada.new_session().await.sign_in(ADA).await;
}

#[tokio::test]
async fn known_browser_is_limited_to_five_emails_per_hour() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    flood_address(&app).await;
    for _ in 0..5 {
        ada.new_session().await.request_sign_in(ADA).await.done();
    }
    let sixth = ada.new_session().await.request_sign_in(ADA).await;
    assert_eq!(sixth.refusal(), Refusal::TooManySends { until: app.now() + HOUR, limit: SendLimit::AddressAndDevice });
    // The 30-second resend interval still applies.
    app.advance(HOUR);
    let browser = ada.new_session().await;
    browser.request_sign_in(ADA).await.done();
    assert!(matches!(browser.request_sign_in(ADA).await.refusal(), Refusal::SendTooSoon { .. }));
}

#[tokio::test]
async fn foreign_or_unknown_device_id_does_not_bypass_limit() {
    let app = TestApp::open().await;
    email_account(&app).await;
    let bob = app.visitor().await.sign_in(BOB).await;
    flood_address(&app).await;
    let result = bob.new_session().await.request_sign_in(ADA).await;
    assert!(matches!(result.refusal(), Refusal::TooManySends { .. }));
    let mut attacker = app.visitor().await;
    attacker.visit.browser.devices = vec![DeviceId::from([7; 16])];
    assert!(matches!(attacker.request_sign_in(ADA).await.refusal(), Refusal::TooManySends { .. }));
}

#[tokio::test]
async fn pending_sign_in_does_not_bypass_limit() {
    let app = TestApp::open().await;
    with_totp(&app).await;
    let eve = app.visitor().await;
    let eve = eve.begin_sign_in(ADA).await;
    flood_address(&app).await;
    app.advance(MINUTE);
    assert!(matches!(eve.request_sign_in(ADA).await.refusal(), Refusal::TooManySends { .. }));
}

#[tokio::test]
async fn known_browser_bypasses_limit_only_for_sign_in() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    flood_address(&app).await;
    assert!(matches!(ada.new_session().await.request_code(ADA).await.refusal(), Refusal::TooManySends { .. }));
}

#[tokio::test]
async fn sign_in_email_flood_does_not_block_step_up_emails() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    flood_address(&app).await;
    app.advance(MINUTE);
    ada.request_code(ADA).await.done();
}
