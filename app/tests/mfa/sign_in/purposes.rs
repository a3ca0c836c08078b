//! Codes are bound to their purpose and session, and are single-use across all entry points.

use postern_core::engine::Result;
use postern_core::factor::totp::KIND;
use postern_core::model::Refusal;

use crate::harness::accounts::{
    BOB, MINUTE, email_account, hotp, recovery, totp, with_hotp, with_recovery_codes, with_totp,
};
use crate::harness::{ADA, ResultExt, TestApp, code};

#[tokio::test]
async fn email_verification_code_is_rejected_for_sign_in() {
    let app = TestApp::open().await;
    let visitor = app.visitor().await;
    visitor.request_code(ADA).await.done();
    let digits = visitor.emailed_code().await;

    assert_eq!(visitor.submit_sign_in_code(&digits).await.refusal(), Refusal::NoPendingCode);

    app.advance(MINUTE);
    visitor.request_sign_in(ADA).await.done();
    assert!(matches!(visitor.submit_sign_in_code(&digits).await.refusal(), Refusal::Wrong { .. }));
    visitor.submit_email_code(&digits).await.done();
}

#[tokio::test]
async fn sign_in_code_is_rejected_for_email_verification() {
    let app = TestApp::open().await;
    let visitor = app.visitor().await;
    visitor.request_sign_in(ADA).await.done();
    let digits = visitor.emailed_code().await;
    assert_eq!(visitor.submit_email_code(&digits).await.refusal(), Refusal::NoPendingCode);
    visitor.submit_sign_in_code(&digits).await.done();
}

#[tokio::test]
async fn code_for_changing_the_email_address_cannot_be_used_for_anything_else() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    app.advance(MINUTE);
    app.portal.accounts.begin_address_change(&ada.signed_in(), BOB).await.done();
    let digits = ada.emailed_code().await;

    assert_eq!(ada.submit_email_code(&digits).await.refusal(), Refusal::NoPendingCode);
    assert_eq!(ada.submit_sign_in_code(&digits).await.refusal(), Refusal::NoPendingCode);
    app.portal.accounts.finish_address_change(&ada.signed_in(), &code(&digits)).await.done();
}

#[tokio::test]
async fn code_requested_in_one_browser_is_rejected_in_another() {
    let app = TestApp::open().await;
    let ada = app.visitor().await;
    let eve = app.visitor().await;
    ada.request_sign_in(ADA).await.done();
    let digits = ada.emailed_code().await;

    assert_eq!(eve.submit_sign_in_code(&digits).await.refusal(), Refusal::NoPendingCode);

    eve.request_sign_in(ADA).await.done();
    assert!(matches!(eve.submit_sign_in_code(&digits).await.refusal(), Refusal::Wrong { .. }));
    ada.submit_sign_in_code(&digits).await.done();
}

fn is_replayed<T>(result: Result<T>) -> bool {
    matches!(result.refusal(), Refusal::Replayed { .. })
}

#[tokio::test]
async fn totp_code_used_at_sign_in_cannot_be_reused_anywhere() {
    let app = TestApp::open().await;
    let (ada, phone) = with_totp(&app).await;
    let digits = phone.code(app.now());
    let pending_browser = app.visitor().await;
    let pending_browser = pending_browser.begin_sign_in(ADA).await;

    let browser = app.visitor().await.sign_in_with(ADA, &totp(&digits)).await;

    assert!(is_replayed(app.portal.sign_in.step_up(&browser.context, &totp(&digits)).await));
    assert!(is_replayed(ada.submit_totp(&digits).await));
    assert!(is_replayed(pending_browser.submit_factor(&totp(&digits)).await));

    let restarted = app.second_instance().await;
    assert!(is_replayed(pending_browser.via(&restarted).submit_factor(&totp(&digits)).await));
}

#[tokio::test]
async fn totp_code_used_at_step_up_is_rejected_at_sign_in() {
    let app = TestApp::open().await;
    let (ada, phone) = with_totp(&app).await;
    let digits = totp(&phone.code(app.now()));
    app.portal.sign_in.step_up(&ada.context, &digits).await.done();
    let visitor = app.visitor().await;
    let visitor = visitor.begin_sign_in(ADA).await;
    assert!(is_replayed(visitor.submit_factor(&digits).await));
}

#[tokio::test]
async fn totp_code_used_at_enrolment_cannot_be_reused_to_sign_in() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    let phone = ada.start_totp().await;
    let digits = phone.code(app.now());
    ada.submit_totp(&digits).await.done();

    let visitor = app.visitor().await;
    let visitor = visitor.begin_sign_in(ADA).await;
    assert!(is_replayed(visitor.submit_factor(&totp(&digits)).await));
}

#[tokio::test]
async fn hotp_code_used_at_sign_in_cannot_be_reused() {
    let app = TestApp::open().await;
    let (ada, mut token) = with_hotp(&app).await;
    let hotp_code = token.press();
    app.visitor().await.sign_in_with(ADA, &hotp(&hotp_code)).await;
    assert!(is_replayed(ada.submit_hotp(&hotp_code).await));
    assert!(is_replayed(app.portal.sign_in.step_up(&ada.context, &hotp(&hotp_code)).await));
    ada.submit_hotp(&token.press()).await.done();
}

#[tokio::test]
async fn recovery_code_used_at_sign_in_is_rejected_afterwards() {
    let app = TestApp::open().await;
    let (ada, _, codes) = with_recovery_codes(&app).await;
    app.visitor().await.sign_in_with(ADA, &recovery(&codes[0])).await;
    assert!(is_replayed(app.portal.sign_in.step_up(&ada.context, &recovery(&codes[0])).await));
    let visitor = app.visitor().await;
    let visitor = visitor.begin_sign_in(ADA).await;
    assert!(is_replayed(visitor.submit_factor(&recovery(&codes[0])).await));
}

#[tokio::test]
async fn totp_code_of_other_account_is_rejected() {
    let app = TestApp::open().await;
    let (_, phone) = with_totp(&app).await;
    let bob = app.visitor().await.sign_in(BOB).await;
    let bob_phone = bob.enrol_totp().await;
    let visitor = app.visitor().await;
    let visitor = visitor.begin_sign_in(ADA).await;

    let result = visitor.submit_factor(&totp(&bob_phone.code(app.now()))).await;
    assert!(matches!(result.refusal(), Refusal::Wrong { hint: None, .. }));

    visitor.submit_factor(&totp(&phone.code(app.now()))).await.done();
    assert!(bob.factor(&KIND).await.is_some());
}
