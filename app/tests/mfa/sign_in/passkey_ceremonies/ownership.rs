//! A security key can be registered to at most one account (WebAuthn Level 3 §7.1, step 26).

use postern_core::factor::passkey::KIND;
use postern_core::model::Refusal;
use postern_testing::Authenticator;

use crate::harness::accounts::{BOB, MINUTE, STEP_UP_WINDOW, with_key};
use crate::harness::{ADA, ResultExt, TestApp};

/// Returns an authenticator with the same credential as Ada's.
fn cloned_key() -> Authenticator {
    Authenticator::new(1)
}

#[tokio::test]
async fn security_key_can_belong_to_only_one_account_at_a_time() {
    let app = TestApp::open().await;
    let (ada, mut key) = with_key(&app).await;
    app.advance(MINUTE);
    let bob = app.visitor().await.sign_in(BOB).await;

    let taken = bob.try_register(&mut cloned_key()).await;
    assert_eq!(taken.refusal(), Refusal::AlreadyEnrolled);

    ada.step_up_with(&mut key).await;
    let id = ada.factor(&KIND).await.expect("a key");
    app.portal.identity.factor_editor.remove_factor(&ada.context, id).await.done();
    bob.try_register(&mut cloned_key()).await.done();
}

#[tokio::test]
async fn security_key_of_a_deleted_account_can_be_registered_by_another_account() {
    let app = TestApp::open().await;
    let (ada, _) = with_key(&app).await;
    app.portal.accounts.delete(&ada.signed_in(), ADA, true).await.done();
    app.advance(MINUTE);
    let bob = app.visitor().await.sign_in(BOB).await;
    bob.try_register(&mut cloned_key()).await.done();
}

#[tokio::test]
async fn key_still_works_after_a_rejected_attempt_to_register_it_again() {
    let app = TestApp::open().await;
    let (ada, mut key) = with_key(&app).await;
    assert_eq!(ada.try_register(&mut cloned_key()).await.refusal(), Refusal::AlreadyEnrolled);
    app.advance(STEP_UP_WINDOW);
    ada.step_up_with(&mut key).await;
}

/// The session that registered the key rises to level 3.
#[tokio::test]
async fn registering_the_first_security_key_ends_the_accounts_other_sessions() {
    let app = TestApp::open().await;
    let ada = app.visitor().await.sign_in(ADA).await;
    let other_session = app.visitor().await;
    app.advance(MINUTE);
    let other_session = other_session.sign_in(ADA).await;
    ada.verify_address(ADA).await;

    ada.try_register(&mut cloned_key()).await.done();

    assert_eq!(ada.level().await, 3);
    app.portal.identity.sessions.touch(&ada.context).await.done();
    // Email-only sessions are revoked.
    assert_eq!(app.portal.identity.sessions.touch(&other_session.context).await.refusal(), Refusal::NoSession);
}
