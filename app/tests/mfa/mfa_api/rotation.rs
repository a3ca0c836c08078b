//! Credential rotation: interruptions lose no data, and nothing stays encrypted with the old secret.

use std::collections::BTreeSet;

use postern_core::model::{Refusal, SubjectId};
use postern_mfa_api::{MfaApiRefusal, Rotation, UseCaseError};
use postern_testing::Authenticator;

use crate::harness::{ResultExt, TestApp, network};
use crate::mfa_api::setup::{ADA, MINUTE, SHOP, SharedRefusal, TestApiKey, TotpUser};

/// Returns the IDs of the encryption keys used by user and credential records.
pub fn key_ids(app: &TestApp) -> BTreeSet<Vec<u8>> {
    let is_user_record = |name: &str| ["totp/", "keys/", "credential/"].iter().any(|kind| name.starts_with(kind));
    let records = app.store.records().into_iter().filter(|(key, _)| is_user_record(key.name()));
    records.map(|(_, value)| value[1..5].to_vec()).collect()
}

/// Returns an API key with three users, a rotation target, and the users' authenticators.
pub async fn fixture() -> (TestApiKey, TestApiKey, Vec<TotpUser>, (SubjectId, Authenticator)) {
    let old = TestApiKey::start().await;
    let new = old.app.service(ADA).await;
    let phones = vec![old.totp_user().await, old.totp_user().await];
    let mut key = Authenticator::new(1);
    let id = old.register(SHOP, None, &mut key).await.done();
    (old, new, phones, (id, key))
}

pub async fn assert_users_work(service: &TestApiKey, phones: &[TotpUser], (id, key): (SubjectId, &mut Authenticator)) {
    service.app.advance(MINUTE);
    for phone in phones {
        service.verify(&phone.id, &phone.code(service.app.now())).await.done();
    }
    service.log_in(SHOP, &id, key).await.done();
}

#[tokio::test]
async fn rotation_moves_all_users_to_the_new_api_key_and_revokes_the_old_one() {
    let (old, new, phones, (id, mut key)) = fixture().await;
    let before = key_ids(&old.app);
    let used = phones[0].code(old.app.now());

    let rotation = old.rotate_to(&new).await.done();

    assert_eq!(rotation, Rotation { totp_complete: 2, keys_complete: 1, ..Rotation::default() });
    assert_eq!(old.authenticate().await.map(drop).refusal(), MfaApiRefusal::InvalidCredentials);

    // Replay protection survives the rotation.
    assert!(matches!(new.verify(&phones[0].id, &used).await.shared_refusal(), Refusal::Replayed { .. }));
    assert_users_work(&new, &phones, (id, &mut key)).await;
    assert!(key_ids(&old.app).is_disjoint(&before), "something is still sealed under the old secret");
    assert_eq!((new.usage().await.0, new.usage().await.1), (2, 1));

    // The credential index also survives the rotation.
    assert_eq!(new.register(SHOP, None, &mut key).await.shared_refusal(), Refusal::AlreadyEnrolled);
    // Repeating the rotation is a no-op.
    assert_eq!(old.rotate_to(&new).await.done(), Rotation::default());
}

#[tokio::test]
async fn interrupted_api_key_rotation_is_completed_by_a_retry() {
    let mut interruptions = 0;

    for calls in 0.. {
        let (old, new, phones, (id, mut key)) = fixture().await;
        let before = key_ids(&old.app);

        old.app.store.fail_after(calls);
        let first = old.rotate_to(&new).await;
        let finished = matches!(&first, Ok(Rotation { totp_incomplete: 0, keys_incomplete: 0, .. }));
        assert!(!matches!(first, Err(UseCaseError::Refused(_))), "after {calls} calls");

        old.app.store.set_down(false);
        old.rotate_to(&new).await.done();
        assert_users_work(&new, &phones, (id, &mut key)).await;
        assert!(key_ids(&old.app).is_disjoint(&before), "after {calls} calls");
        assert_eq!(old.authenticate().await.map(drop).refusal(), MfaApiRefusal::InvalidCredentials);

        if finished {
            break;
        }
        interruptions += 1;
    }

    assert!(interruptions > 20, "broke off at {interruptions} calls only");
}

#[tokio::test]
async fn retrying_an_api_key_rotation_does_not_restore_a_deleted_user() {
    for calls in 0.. {
        let (old, new, phones, _) = fixture().await;
        old.app.store.fail_after(calls);
        let finished = matches!(old.rotate_to(&new).await, Ok(Rotation { totp_incomplete: 0, keys_incomplete: 0, .. }));
        old.app.store.set_down(false);

        let mut deleted = Vec::new();
        for phone in &phones {
            if new.authenticated().await.totp().remove(&phone.id).await.is_ok() {
                deleted.push(phone.id);
            }
        }
        if old.app.portal.mfa_api.authenticate(network(1), &old.key, &old.secret).await.is_err() {
            old.rotate_to(&new).await.done();
        }

        for id in deleted {
            assert_eq!(new.verify(&id, "000000").await.shared_refusal(), Refusal::NotEnrolled, "after {calls} calls");
        }

        if finished {
            break;
        }
    }
}

#[tokio::test]
async fn old_api_key_is_rejected_as_soon_as_its_rotation_starts() {
    let (old, new, phones, _) = fixture().await;
    let authenticated = old.authenticated().await;
    old.app.advance(MINUTE);

    // Fails the store just after both API keys are marked as rotating.
    old.app.store.fail_after(6);
    let _ = old.rotate_to(&new).await;
    old.app.store.set_down(false);
    assert_eq!(old.authenticate().await.map(drop).refusal(), MfaApiRefusal::InvalidCredentials);

    drop(authenticated);
    old.rotate_to(&new).await.done();
    new.verify(&phones[0].id, &phones[0].code(new.app.now())).await.done();
}

#[tokio::test]
async fn request_in_flight_with_the_old_api_key_cannot_access_users_after_rotation() {
    let (old, new, phones, _) = fixture().await;
    let authenticated = old.authenticated().await;
    old.rotate_to(&new).await.done();
    old.app.advance(MINUTE);
    let code = phones[0].code(old.app.now()).parse().expect("a code");
    assert_eq!(authenticated.totp().verify(&phones[0].id, &code).await.shared_refusal(), Refusal::NotEnrolled);
    new.verify(&phones[0].id, code.digits()).await.done();
}

/// An API key also cannot be rotated to itself, or back to the key that it replaced.
#[tokio::test]
async fn api_key_can_be_rotated_to_only_one_new_key() {
    let (old, new, _, _) = fixture().await;
    let third = old.app.service(ADA).await;
    assert_eq!(old.rotate_to(&old).await.refusal(), MfaApiRefusal::RotatedElsewhere);
    old.rotate_to(&new).await.done();
    assert_eq!(old.rotate_to(&third).await.refusal(), MfaApiRefusal::RotatedElsewhere);
    assert_eq!(new.rotate_to(&old).await.refusal(), MfaApiRefusal::RotatedElsewhere);
    new.rotate_to(&third).await.done();
}

#[tokio::test]
async fn rotation_requires_the_secrets_of_both_the_old_and_the_new_api_key() {
    let (old, new, phones, _) = fixture().await;
    let wrong = TestApiKey { secret: new.secret.clone(), ..old.clone() };
    assert_eq!(wrong.rotate_to(&new).await.refusal(), MfaApiRefusal::InvalidCredentials);
    let wrong = TestApiKey { secret: old.secret.clone(), ..new.clone() };
    assert_eq!(old.rotate_to(&wrong).await.refusal(), MfaApiRefusal::InvalidCredentials);
    old.app.advance(MINUTE);
    old.verify(&phones[0].id, &phones[0].code(old.app.now())).await.done();
}

#[tokio::test]
async fn users_still_sign_in_after_two_api_key_rotations_in_a_row() {
    let (old, new, phones, (id, mut key)) = fixture().await;
    let third = old.app.service(ADA).await;
    old.rotate_to(&new).await.done();
    let rotation = new.rotate_to(&third).await.done();
    assert_eq!(rotation, Rotation { totp_complete: 2, keys_complete: 1, ..Rotation::default() });
    assert_users_work(&third, &phones, (id, &mut key)).await;
}
