//! MFA API requests that run concurrently with each other or with an API key rotation.

use futures::future::join;
use postern_core::model::{NextAttempt, Refusal, SubjectId};
use postern_testing::Authenticator;

use super::setup::{ADA, SHOP, SharedRefusal, TestApiKey};
use crate::harness::{ResultExt, TestApp};

#[tokio::test]
async fn two_concurrent_passkey_registrations_for_one_new_user_both_succeed() {
    for seed in 0..10 {
        let service = TestApp::with_seed(seed).await.service(ADA).await;
        let id = SubjectId::from([7; 16]);
        let register = async |seed| service.register(SHOP, Some(id), &mut Authenticator::new(seed)).await.done();

        join(register(1), register(2)).await;

        assert_eq!(service.authenticated().await.passkeys().list(&id).await.done().len(), 2);
    }
}

#[tokio::test]
async fn user_removed_during_api_key_rotation_can_register_again() {
    let old = TestApiKey::start().await;
    let new = old.app.service(ADA).await;
    let id = old.register(SHOP, None, &mut Authenticator::new(1)).await.done();
    old.rotate_without_finishing(&new).await;

    new.authenticated().await.passkeys().remove_user(&id).await.done();
    new.register(SHOP, Some(id), &mut Authenticator::new(2)).await.done();
    old.rotate_to(&new).await.done();

    assert_eq!(new.authenticated().await.passkeys().list(&id).await.done().len(), 1);
}

#[tokio::test]
async fn webauthn_user_handle_stays_the_same_after_api_key_rotation() {
    let old = TestApiKey::start().await;
    let new = old.app.service(ADA).await;
    let [mut first, mut second] = [1, 2].map(Authenticator::new);

    let id = old.register(SHOP, None, &mut first).await.done();
    old.rotate_to(&new).await.done();
    new.register(SHOP, Some(id), &mut second).await.done();

    assert_eq!(first.user_handle, second.user_handle);
}

#[tokio::test]
async fn concurrent_api_key_rotations_do_not_double_a_users_failed_attempt_count() {
    for seed in 0..10 {
        let app = TestApp::with_seed(seed).await;
        let old = app.service(ADA).await;
        let new = app.service(ADA).await;
        let phone = old.totp_user().await;
        let wrong = phone.wrong_code(app.now());
        for _ in 0..3 {
            old.verify(&phone.id, &wrong).await.refusal();
        }

        let rotate = async || old.rotate_to(&new).await.done();
        Box::pin(join(rotate(), rotate())).await;

        let refusal = new.verify(&phone.id, &wrong).await.shared_refusal();
        assert_eq!(refusal, Refusal::Wrong { next: NextAttempt::Left(1), hint: None });
    }
}
