//! Changing an account's email address.

use postern_core::factor::email_code::KIND as EMAIL;
use postern_core::model::Refusal;

use crate::accounts::setup::{BOB, FRESH, MILLISECOND, MINUTE, email_account, with_totp};
use crate::harness::{ADA, ExpectAnswer, TestApp, code, concurrently};

const NEW: &str = "new@example.net";

#[tokio::test]
async fn address_conflict_is_revealed_only_after_correct_code() {
    let app = TestApp::open().await;
    let (ada, bob) = (email_account(&app).await, app.visitor().await.sign_in(BOB).await);
    app.advance(MINUTE);
    app.portal.accounts.begin_address_change(&ada.visit, BOB).await.done();
    let wrong = code(&ada.wrong_mailed_code().await);
    assert!(matches!(
        app.portal.accounts.finish_address_change(&ada.visit, &wrong).await.refusal(),
        Refusal::Wrong { .. }
    ));
    let right = code(&ada.mailed_code().await);
    assert_eq!(app.portal.accounts.finish_address_change(&ada.visit, &right).await.refusal(), Refusal::AddressTaken);
    for (owner, address) in [(ada, ADA), (bob, BOB)] {
        assert!(owner.is_admitted().await);
        assert_eq!(app.visitor().await.sign_in(address).await.visit.session.holder, owner.visit.session.holder);
    }
}

#[tokio::test]
async fn concurrent_changes_to_same_address_have_one_winner() {
    let app = TestApp::open().await;
    let accounts = [email_account(&app).await, app.visitor().await.sign_in(BOB).await];
    app.advance(MINUTE);
    let mut attempts = Vec::new();
    for account in &accounts {
        app.portal.accounts.begin_address_change(&account.visit, NEW).await.done();
        attempts.push((account.clone(), code(&account.mailed_code().await)));
    }
    let answers = concurrently(attempts.into_iter().map(|(account, digits)| async move {
        account.app.portal.accounts.finish_address_change(&account.visit, &digits).await.is_ok()
    }))
    .await;
    assert_eq!(answers.iter().filter(|succeeded| **succeeded).count(), 1, "{answers:?}");
    let returning = app.visitor().await.sign_in(NEW).await;
    let owner = &accounts[usize::from(answers[1])];
    assert_eq!(returning.visit.session.holder, owner.visit.session.holder);
}

#[tokio::test]
async fn step_up_refusal_does_not_consume_address_change_code() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    app.advance_almost(FRESH);
    app.portal.accounts.begin_address_change(&ada.visit, NEW).await.done();
    let digits = code(&ada.mailed_code().await);
    app.advance(MILLISECOND * 2);
    assert_eq!(
        app.portal.accounts.finish_address_change(&ada.visit, &digits).await.refusal(),
        Refusal::StepUp { with: vec![EMAIL] }
    );
    app.advance(MINUTE);
    ada.verify_address(ADA).await;
    app.portal.accounts.finish_address_change(&ada.visit, &digits).await.done();
}

#[tokio::test]
async fn address_change_keeps_factors_and_current_session() {
    let app = TestApp::open().await;
    let (ada, phone) = with_totp(&app).await;
    ada.change_address(NEW).await;
    assert_eq!((ada.level().await, ada.enrolled().await.len()), (2, 2));
    assert!(ada.is_admitted().await);
    let visitor = app.visitor().await;
    let visitor = visitor.begin_sign_in(NEW).await;
    app.advance(MINUTE);
    let right = crate::accounts::setup::totp(&phone.code(app.now()));
    assert_eq!(visitor.with_session(visitor.submit_factor(&right).await.done()).level().await, 2);
}

#[tokio::test]
async fn account_cannot_verify_other_address() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    app.advance(MINUTE);
    assert_eq!(ada.request_code(BOB).await.refusal(), Refusal::AddressOfAccount);
    ada.verify_address("ada.byron@example.org").await;
    // This also applies to a code requested before sign-in.
    let visitor = app.visitor().await;
    visitor.request_code(BOB).await.done();
    let digits = visitor.mailed_code().await;
    app.advance(MINUTE);
    let browser = visitor.sign_in(ADA).await;
    assert_eq!(browser.submit_email_code(&digits).await.refusal(), Refusal::AddressOfAccount);
}
