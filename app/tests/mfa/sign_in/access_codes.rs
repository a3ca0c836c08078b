//! The temporary access code of a recovery link. The state machine test covers the code's invalidation.

use postern_core::model::Refusal;
use postern_identity::Settings;
use postern_testing::Authenticator;

use crate::harness::accounts::{
    BOB, HOUR, MINUTE, WRONG_ACCESS_CODE, email_account, link_token_sent_to, with_key, with_totp,
};
use crate::harness::{ADA, ResultExt, TestApp, Visitor, address};

async fn issue_code(app: &TestApp, account: &str) -> String {
    app.portal.admin.accounts().issue_recovery_link(&account).await.done().code.expose().clone()
}

/// Returns a browser that has entered Ada's email code, and has then used up its attempts with wrong access codes.
async fn guess_until_throttled(app: &TestApp) -> Visitor {
    let guesser = app.visitor().await.begin_sign_in(ADA).await;
    for _ in 0..10 {
        assert!(matches!(guesser.submit_access_code(WRONG_ACCESS_CODE).await.refusal(), Refusal::Wrong { .. }));
    }
    guesser
}

/// The access code is accepted only after an email code. After the recovery, the owner can register a new passkey.
#[tokio::test]
async fn admin_issued_code_for_account_recovery_is_single_use() {
    let app = TestApp::open().await;
    let (lost_device, _) = with_key(&app).await;
    let code = issue_code(&app, ADA).await;
    let ada = app.visitor().await;
    assert_eq!(ada.submit_access_code(&code).await.refusal(), Refusal::NoSignIn);

    let ada = ada.begin_sign_in(ADA).await;
    let ada = ada.with_session(ada.submit_access_code(&code).await.done());
    ada.register(&mut Authenticator::new(2)).await;

    assert_eq!(ada.level().await, 3);
    assert!(!lost_device.has_valid_session().await);
    let listener = app.visitor().await.begin_sign_in(ADA).await;
    assert!(matches!(listener.submit_access_code(&code).await.refusal(), Refusal::Wrong { .. }));
}

/// The correct access code still works afterwards.
#[tokio::test]
async fn guessing_admin_issued_access_codes_throttles_the_network_for_five_minutes() {
    let app = TestApp::open().await;
    with_totp(&app).await;
    let code = issue_code(&app, ADA).await;
    let mut neighbour = app.visitor().await.begin_sign_in(ADA).await;
    neighbour.context.network = guess_until_throttled(&app).await.context.network;

    let until = app.now() + MINUTE * 5;
    assert_eq!(neighbour.submit_access_code(&code).await.refusal(), Refusal::Throttled { until });

    app.clock.set(until);
    neighbour.submit_access_code(&code).await.done();
}

#[tokio::test]
async fn guessing_admin_issued_access_codes_throttles_only_the_guessers_network() {
    let app = TestApp::open().await;
    with_totp(&app).await;
    let code = issue_code(&app, ADA).await;
    guess_until_throttled(&app).await;

    app.visitor().await.begin_sign_in(ADA).await.submit_access_code(&code).await.done();
}

/// The owner uses a browser that has signed in before.
#[tokio::test]
async fn stranger_guessing_codes_on_the_same_network_cannot_block_account_recovery() {
    let app = TestApp::open().await;
    let (ada, _) = with_totp(&app).await;
    let code = issue_code(&app, ADA).await;
    let mut ada = ada.new_session().await.begin_sign_in(ADA).await;
    ada.context.network = guess_until_throttled(&app).await.context.network;

    ada.submit_access_code(&code).await.done();
}

/// The owner uses another browser that has signed in before.
#[tokio::test]
async fn thief_guessing_codes_on_a_stolen_device_cannot_block_account_recovery() {
    let app = TestApp::open().await;
    let laptop = email_account(&app).await;
    let lost_device = app.visitor().await.sign_in(ADA).await;
    lost_device.enrol_totp().await;
    let code = issue_code(&app, ADA).await;

    let thief = lost_device.new_session().await.begin_sign_in(ADA).await;
    for _ in 0..10 {
        assert!(matches!(thief.submit_access_code(WRONG_ACCESS_CODE).await.refusal(), Refusal::Wrong { .. }));
    }

    laptop.new_session().await.begin_sign_in(ADA).await.submit_access_code(&code).await.done();
}

#[tokio::test]
async fn admin_issued_access_code_cannot_be_used_to_restore_a_former_email_address() {
    let app = TestApp::open().await;
    let (ada, _) = with_totp(&app).await;
    ada.change_address(BOB).await;
    let ticket = link_token_sent_to(&app, &address(ADA).to_string()).await;
    let code = issue_code(&app, BOB).await;

    let mut reader = app.visitor().await;
    let pending = app.portal.reports.begin_address_restore(&reader.context, &ticket).await.done();
    reader.context.session = pending.expect("a pending sign-in");

    assert!(matches!(reader.submit_access_code(&code).await.refusal(), Refusal::Wrong { .. }));
}

#[tokio::test]
async fn user_who_missed_the_mfa_deadline_can_enrol_with_a_code_from_an_admin() {
    let app = TestApp::with(Settings { require_second_factor: true, ..Settings::default() }).await;
    email_account(&app).await;
    app.advance(HOUR * 24 * 8);
    let code = issue_code(&app, ADA).await;

    let ada = app.visitor().await.begin_sign_in(ADA).await;
    let ada = ada.with_session(ada.submit_access_code(&code).await.done());
    ada.enrol_totp().await;

    assert_eq!(ada.level().await, 2);
}
