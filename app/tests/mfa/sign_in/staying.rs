//! "Stay signed in": a session that outlives the ordinary timeouts, and counts for less afterwards.

use std::time::Duration;

use postern_core::engine::Result;
use postern_core::factor::{email_code, passkey, totp as kind};
use postern_core::model::{Refusal, Role};
use postern_core::rules::SessionTimeouts;
use postern_identity::Passed;
use postern_identity::factor_method::FactorAnswer;
use postern_identity::settings::Settings;
use postern_testing::Authenticator;
use serde_json::json;

use crate::harness::accounts::{HOUR, MINUTE, email_account, recovery, with_key, with_recovery_codes, with_totp};
use crate::harness::{ADA, ORIGIN, ResultExt, TestApp, Visitor, sign_in_admin};

const DAY: Duration = Duration::from_hours(24);

#[tokio::test]
async fn session_ends_30_days_after_the_sign_in_despite_use_and_step_ups() {
    let app = TestApp::open().await;
    let (ordinary, phone) = with_totp(&app).await;
    let ada = app.visitor().await.staying().sign_in_with_totp(&phone).await;
    let ends_at = ada.context.session.started_at + DAY * 30;

    for _ in 0..29 {
        app.advance(DAY);
        assert_eq!(ada.level().await, 2);
        ada.submit_current_totp(&phone).await.done();
    }
    assert!(!ordinary.has_valid_session().await);

    app.clock.set(ends_at - Duration::from_secs(1));
    assert!(ada.has_valid_session().await);
    app.clock.set(ends_at);
    assert!(!ada.has_valid_session().await);
}

#[tokio::test]
async fn remembered_passkey_counts_for_level_2_until_it_is_verified_again() {
    let app = TestApp::open().await;
    let (_, mut key) = with_key(&app).await;
    let ada = app.visitor().await.staying().sign_in_with_passkey(&mut key).await;
    assert_eq!(ada.level().await, 3);

    app.advance(HOUR + MINUTE);
    for _ in 0..2 {
        assert!(ada.has_valid_session().await);
        assert_eq!(ada.level().await, 2, "a request does not undo the timeout");
        app.advance(2 * MINUTE);
    }

    ada.step_up_with(&mut key).await;
    // Constant use keeps level 3 for the longest ordinary session, and no longer.
    for half_hours in 1..=24 {
        app.advance(HOUR / 2);
        assert!(ada.has_valid_session().await);
        assert_eq!(ada.level().await, if half_hours < 24 { 3 } else { 2 }, "after {half_hours} half hours");
    }
}

#[tokio::test]
async fn remembered_email_code_stays_at_level_1() {
    let app = TestApp::open().await;
    email_account(&app).await;
    app.advance(MINUTE);
    let ada = app.visitor().await.staying().sign_in(ADA).await;

    app.advance(DAY);

    assert_eq!(ada.level().await, 1);
}

#[tokio::test]
async fn remembered_session_is_not_fresh_even_with_an_idle_timeout_of_5_minutes() {
    let session_timeouts = SessionTimeouts { idle: 5 * MINUTE, ..SessionTimeouts::default() };
    let app = TestApp::with(Settings { session_timeouts, ..Settings::default() }).await;
    let (_, phone) = with_totp(&app).await;
    let ada = app.visitor().await.staying().sign_in_with_totp(&phone).await;

    app.advance(6 * MINUTE);

    let refusal = app.portal.recovery_codes.generate(&ada.signed_in()).await.refusal();
    assert_eq!(refusal, Refusal::StepUp { with: vec![kind::KIND] });
}

#[tokio::test]
async fn remembered_session_does_not_open_the_console() {
    let app = TestApp::open().await;
    let (_, mut key) = sign_in_admin(&app, ADA, Role::Administrator).await;
    let ada = app.visitor().await.staying().sign_in_with_passkey(&mut key).await;
    assert!(ada.as_admin().await.is_ok());

    app.advance(HOUR + MINUTE);
    assert!(ada.as_admin().await.is_err());

    ada.step_up_with(&mut key).await;
    assert!(ada.as_admin().await.is_ok());
}

#[tokio::test]
async fn nobody_stays_signed_in_if_the_operator_has_turned_that_off() {
    let session_timeouts = SessionTimeouts { stay: None, ..SessionTimeouts::default() };
    let app = TestApp::with(Settings { session_timeouts, ..Settings::default() }).await;
    let (_, phone) = with_totp(&app).await;
    let ada = app.visitor().await.staying().sign_in_with_totp(&phone).await;

    app.advance(HOUR + MINUTE);

    assert!(!ada.has_valid_session().await);
}

#[tokio::test]
async fn owner_is_told_that_a_browser_stays_after_a_sign_in_with_a_recovery_code() {
    let app = TestApp::open().await;
    let (_, _, codes) = with_recovery_codes(&app).await;
    let (thief, code) = (app.visitor().await.staying(), recovery(&codes[0]));

    let emails = app.notifications_sent_by(thief.sign_in_with(ADA, &code)).await;

    assert!(emails.iter().any(|email| email.text.expose().contains("stays signed in until")));
}

async fn touch(browser: &Visitor, key: &mut Authenticator) -> Result<Passed> {
    let mut touched = Authenticator { verifies_user: false, ..key.clone() };
    let passkeys = &browser.app.portal.passkeys;
    let options = json!(passkeys.begin_authentication(&browser.context).await.done());
    let answer = FactorAnswer::new(passkey::KIND, touched.get(&options, ORIGIN, |_| {}).to_string());
    key.count = touched.count;
    browser.app.portal.sign_in.step_up(&browser.context, &answer).await
}

#[tokio::test]
async fn touches_without_a_pin_do_not_prolong_the_period_that_the_pin_began() {
    let app = TestApp::open().await;
    let (_, mut key) = with_key(&app).await;
    let ada = app.visitor().await.staying().sign_in_with_passkey(&mut key).await;

    for _ in 1..24 {
        app.advance(HOUR / 2);
        touch(&ada, &mut key).await.done();
    }
    app.advance(HOUR / 2);

    assert_eq!(ada.level().await, 2);
    assert_eq!(touch(&ada, &mut key).await.refusal(), Refusal::StepUp { with: vec![email_code::KIND] });
}

#[tokio::test]
async fn neither_a_code_nor_the_thiefs_own_passkey_makes_a_touch_count() {
    let app = TestApp::open().await;
    let (ada, mut key) = with_key(&app).await;
    let phone = ada.enrol_totp().await;
    let thief = app.visitor().await.staying().sign_in_with_passkey(&mut key).await;
    app.advance(DAY);

    thief.submit_current_totp(&phone).await.done();
    let mut own_key = Authenticator::new(2);
    thief.register(&mut own_key).await;
    thief.step_up_with(&mut own_key).await;

    assert_eq!(touch(&thief, &mut key).await.refusal(), Refusal::StepUp { with: vec![email_code::KIND] });
    assert_eq!(thief.level().await, 2);
}

#[tokio::test]
async fn pin_that_a_thief_sets_on_a_key_without_one_does_not_count() {
    let app = TestApp::open().await;
    let mut key = Authenticator { verifies_user: false, ..Authenticator::new(1) };
    email_account(&app).await.register(&mut key).await;
    app.advance(MINUTE);
    let pending = app.visitor().await.staying().begin_sign_in(ADA).await;
    let thief = pending.with_session(pending.submit_factor(&pending.key_assertion(&mut key).await).await.done());
    app.advance(DAY);

    key.verifies_user = true;
    let options = json!(app.portal.passkeys.begin_authentication(&thief.context).await.done());
    let answer = FactorAnswer::new(passkey::KIND, key.get(&options, ORIGIN, |_| {}).to_string());

    let refusal = app.portal.sign_in.step_up(&thief.context, &answer).await.refusal();
    assert_eq!(refusal, Refusal::StepUp { with: vec![email_code::KIND] });
}
