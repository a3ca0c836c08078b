//! Changing an account's email address.

use postern_core::factor::email_code::KIND as EMAIL;
use postern_core::model::Refusal;

use crate::harness::accounts::{BOB, MILLISECOND, MINUTE, STEP_UP_WINDOW, email_account, with_totp};
use crate::harness::{ADA, ResultExt, TestApp, code, concurrently};

const NEW: &str = "new@example.net";

#[tokio::test]
async fn address_conflict_is_revealed_only_after_correct_code() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    let bob = app.visitor().await.sign_in(BOB).await;
    app.advance(MINUTE);
    app.portal.accounts.begin_address_change(&ada.signed_in(), BOB).await.done();

    let wrong = code(&ada.wrong_emailed_code().await);
    assert!(matches!(
        app.portal.accounts.finish_address_change(&ada.signed_in(), &wrong).await.refusal(),
        Refusal::Wrong { .. }
    ));

    let correct_code = code(&ada.emailed_code().await);
    assert_eq!(
        app.portal.accounts.finish_address_change(&ada.signed_in(), &correct_code).await.refusal(),
        Refusal::AddressTaken
    );

    for (owner, address) in [(ada, ADA), (bob, BOB)] {
        assert!(owner.has_valid_session().await);
        assert_eq!(app.visitor().await.sign_in(address).await.context.session.user, owner.context.session.user);
    }
}

#[tokio::test]
async fn concurrent_changes_to_same_address_have_one_winner() {
    let app = TestApp::open().await;
    let accounts = [email_account(&app).await, app.visitor().await.sign_in(BOB).await];
    app.advance(MINUTE);
    let mut attempts = Vec::new();
    for account in &accounts {
        app.portal.accounts.begin_address_change(&account.signed_in(), NEW).await.done();
        attempts.push((account.clone(), code(&account.emailed_code().await)));
    }

    let results = concurrently(attempts.into_iter().map(|(account, digits)| async move {
        account.app.portal.accounts.finish_address_change(&account.signed_in(), &digits).await.is_ok()
    }))
    .await;
    assert_eq!(results.iter().filter(|succeeded| **succeeded).count(), 1, "{results:?}");

    let returning = app.visitor().await.sign_in(NEW).await;
    let owner = &accounts[usize::from(results[1])];
    assert_eq!(returning.context.session.user, owner.context.session.user);
}

#[tokio::test]
async fn address_change_code_is_not_consumed_when_step_up_is_required() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    app.advance_to_just_before(STEP_UP_WINDOW);
    app.portal.accounts.begin_address_change(&ada.signed_in(), NEW).await.done();
    let digits = code(&ada.emailed_code().await);

    app.advance(MILLISECOND * 2);
    assert_eq!(
        app.portal.accounts.finish_address_change(&ada.signed_in(), &digits).await.refusal(),
        Refusal::StepUp { with: vec![EMAIL] }
    );

    app.advance(MINUTE);
    ada.verify_address(ADA).await;
    app.portal.accounts.finish_address_change(&ada.signed_in(), &digits).await.done();
}

#[tokio::test]
async fn address_change_keeps_factors_and_current_session() {
    let app = TestApp::open().await;
    let (ada, phone) = with_totp(&app).await;

    ada.change_address(NEW).await;
    assert_eq!((ada.level().await, ada.enrolled().await.len()), (2, 2));
    assert!(ada.has_valid_session().await);

    let visitor = app.visitor().await;
    let visitor = visitor.begin_sign_in(NEW).await;
    app.advance(MINUTE);
    let correct_code = crate::harness::accounts::totp(&phone.code(app.now()));
    assert_eq!(visitor.with_session(visitor.submit_factor(&correct_code).await.done()).level().await, 2);
}

#[tokio::test]
async fn signed_in_user_cannot_verify_a_different_email_address() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;

    app.advance(MINUTE);
    assert_eq!(ada.request_code(BOB).await.refusal(), Refusal::AddressOfAccount);

    ada.verify_address("ada.byron@example.org").await;
    // A code requested for a different email address before sign-in is also rejected.
    let visitor = app.visitor().await;
    visitor.request_code(BOB).await.done();
    let digits = visitor.emailed_code().await;
    app.advance(MINUTE);
    let browser = visitor.sign_in(ADA).await;
    assert_eq!(browser.submit_email_code(&digits).await.refusal(), Refusal::AddressOfAccount);
}
