//! WebAuthn through the MFA API, with caller-supplied relying parties.

use futures::future::join;
use postern_core::factor::passkey::{AuthenticatorSelection, Requirement};
use postern_core::model::{PasskeyError, Refusal, SubjectId};
use postern_mfa_api::{CeremonyParams, LoginParams};
use postern_testing::Authenticator;
use serde_json::json;
use tokio::task::yield_now;

use crate::harness::{ResultExt, TestApp};
use crate::mfa_api::setup::{ADA, BANK, MINUTE, SHOP, SharedRefusal, TestApiKey, passkey_alone, user};

#[tokio::test]
async fn passkey_works_only_for_its_own_relying_party() {
    let service = TestApiKey::start().await;
    let mut first_key = Authenticator::new(1);
    let mut second_key = Authenticator::new(2);
    let id = service.register(SHOP, None, &mut first_key).await.done();
    assert_eq!(service.register(BANK, Some(id), &mut second_key).await.done(), id);

    service.log_in(SHOP, &id, &mut first_key).await.done();
    service.log_in(BANK, &id, &mut second_key).await.done();

    let options = service.start_login(SHOP, &id).await.done();
    assert_eq!(options["publicKey"]["allowCredentials"].as_array().map(Vec::len), Some(1));
    assert_eq!(
        service.submit_login(SHOP, &id, &second_key.get(&options, SHOP, |_| {})).await.passkey_error(),
        PasskeyError::UnknownKey
    );
    assert_eq!(service.usage().await, (0, 1, 1));
}

#[tokio::test]
async fn passkey_registration_for_another_relying_party_is_rejected() {
    let service = TestApiKey::start().await;
    let mut key = Authenticator::new(1);
    let (id, options) = service.start_registration(SHOP, None).await.done();
    let response = key.create(&options, SHOP, |_| {});
    assert_eq!(service.submit_registration(BANK, &id, &response).await.passkey_error(), PasskeyError::RpIdMismatch);
    // The failed attempt consumed the challenge.
    assert_eq!(service.submit_registration(SHOP, &id, &response).await.passkey_error(), PasskeyError::NoCeremony);
}

#[tokio::test]
async fn sign_in_challenge_works_only_once_and_only_for_its_user() {
    let service = TestApiKey::start().await;
    let mut key = Authenticator::new(1);
    let id = service.register(SHOP, None, &mut key).await.done();
    let other = service.register(SHOP, None, &mut Authenticator::new(2)).await.done();
    let response = key.get(&service.start_login(SHOP, &id).await.done(), SHOP, |_| {});

    assert_eq!(service.submit_login(SHOP, &other, &response).await.passkey_error(), PasskeyError::NoCeremony);

    service.submit_login(SHOP, &id, &response).await.done();
    assert_eq!(service.submit_login(SHOP, &id, &response).await.passkey_error(), PasskeyError::NoCeremony);
}

#[tokio::test]
async fn passkey_can_be_registered_only_once_per_api_key_and_relying_party() {
    let service = TestApiKey::start().await;
    let other = service.app.service(ADA).await;
    let mut key = Authenticator::new(1);
    let id = service.register(SHOP, None, &mut key).await.done();

    assert_eq!(service.register(SHOP, None, &mut key.clone()).await.shared_refusal(), Refusal::AlreadyEnrolled);
    assert_eq!(service.register(SHOP, Some(id), &mut key.clone()).await.shared_refusal(), Refusal::AlreadyEnrolled);

    service.register(BANK, None, &mut key.clone()).await.done();
    other.register(SHOP, None, &mut key.clone()).await.done();
}

/// A removed passkey can be registered again.
#[tokio::test]
async fn removing_the_last_passkey_deletes_the_user() {
    let service = TestApiKey::start().await;
    let mut first_key = Authenticator::new(1);
    let mut second_key = Authenticator::new(2);
    let id = service.register(SHOP, None, &mut first_key).await.done();
    service.register(SHOP, Some(id), &mut second_key).await.done();
    let hash = service.log_in(SHOP, &id, &mut first_key).await.done().hash();
    let authenticated = service.authenticated().await;

    assert_eq!(authenticated.passkeys().remove_credential(&id, "nothing").await.shared_refusal(), Refusal::NotEnrolled);
    authenticated.passkeys().remove_credential(&id, &hash).await.done();
    assert_eq!(authenticated.passkeys().remove_credential(&id, &hash).await.shared_refusal(), Refusal::NotEnrolled);

    service.register(SHOP, Some(id), &mut first_key).await.done();
    authenticated.passkeys().remove_credential(&id, &hash).await.done();
    let last = service.log_in(SHOP, &id, &mut second_key).await.done().hash();
    authenticated.passkeys().remove_credential(&id, &last).await.done();
    assert_eq!(service.start_login(SHOP, &id).await.shared_refusal(), Refusal::NotEnrolled);
    assert_eq!(service.usage().await.1, 0);

    service.register(SHOP, None, &mut second_key).await.done();
    authenticated.passkeys().remove_user(&id).await.done();
}

/// A second security key may be registered between the removal's read and its write.
#[tokio::test]
async fn removing_a_users_last_passkey_does_not_delete_one_that_is_being_registered() {
    let mut registered_count = 0;

    for seed in 0..60 {
        let app = TestApp::with_seed(seed).await;
        let service = app.service(ADA).await;
        let mut last = Authenticator::new(1);
        let mut new = Authenticator::new(2);
        let id = service.register(SHOP, None, &mut last).await.done();
        let hash = service.log_in(SHOP, &id, &mut last).await.done().hash();
        let (_, options) = service.start_registration(SHOP, Some(id)).await.done();
        let response = new.create(&options, SHOP, |_| {});
        let authenticated = service.authenticated().await;
        let removal = async {
            for _ in 0..seed {
                yield_now().await;
            }
            authenticated.passkeys().remove_credential(&id, &hash).await
        };
        let (removed, registered) = join(removal, service.submit_registration(SHOP, &id, &response)).await;
        removed.done();

        if registered.is_ok() {
            registered_count += 1;
            service.log_in(SHOP, &id, &mut new).await.done();
        }
    }

    assert!((1..60).contains(&registered_count), "only one order was tried: {registered_count} of 60");
}

/// Fails each store call in turn and asserts that the result matches the stored state.
async fn assert_removal_result_matches_state(is_single_key: bool) {
    for calls in 0..50 {
        let service = TestApiKey::start().await;
        let id = service.register(SHOP, None, &mut Authenticator::new(1)).await.done();
        let mut key = Authenticator::new(2);
        service.register(SHOP, Some(id), &mut key).await.done();
        let hash = service.log_in(SHOP, &id, &mut key).await.done().hash();
        let app = &service.app;
        let authenticated = service.authenticated().await;
        let before = app.store.calls();
        app.store.fail_after(calls);
        let removed = if is_single_key {
            authenticated.passkeys().remove_credential(&id, &hash).await
        } else {
            authenticated.passkeys().remove_user(&id).await
        };
        let ran_without_failure = app.store.calls() - before <= calls;
        app.store.set_down(false);
        let key_still_works = service.log_in(SHOP, &id, &mut key).await.is_ok();
        assert_eq!(removed.is_ok(), !key_still_works, "failure after {calls} store calls");
        if ran_without_failure {
            return;
        }
    }
    panic!("a removal of more than fifty calls");
}

/// The store fails at each step of the removal in turn.
#[tokio::test]
async fn passkey_removal_reports_success_only_if_the_passkey_was_really_removed() {
    assert_removal_result_matches_state(true).await;
    assert_removal_result_matches_state(false).await;
}

#[tokio::test]
async fn user_of_other_api_key_is_not_found() {
    let service = TestApiKey::start().await;
    let other = service.app.service(ADA).await;
    let mut key = Authenticator::new(1);
    let id = service.register(SHOP, None, &mut key).await.done();

    for id in [id, SubjectId::from([7; 16])] {
        assert_eq!(other.start_login(SHOP, &id).await.shared_refusal(), Refusal::NotEnrolled);
        // User IDs are scoped to the API key, so this creates a separate user.
        other.start_registration(SHOP, Some(id)).await.done();
        assert_eq!(other.start_login(SHOP, &id).await.shared_refusal(), Refusal::NotEnrolled);
        other.authenticated().await.passkeys().remove_user(&id).await.done();
    }

    service.log_in(SHOP, &id, &mut key).await.done();
}

#[tokio::test]
async fn user_who_never_finishes_registering_a_passkey_expires_after_a_day() {
    let service = TestApiKey::start().await;
    let (id, _) = service.start_registration(SHOP, None).await.done();
    service.app.advance(MINUTE * 60 * 23);
    service.start_registration(SHOP, Some(id)).await.done();
    service.app.advance(MINUTE * 60 * 23);
    service.start_registration(SHOP, Some(id)).await.done();

    service.app.advance(MINUTE * 60 * 24);
    let removed = service.authenticated().await.passkeys().remove_all(&id).await;

    assert_eq!(removed.shared_refusal(), Refusal::NotEnrolled);
}

#[tokio::test]
async fn non_increasing_sign_count_is_rejected() {
    let service = TestApiKey::start().await;
    let mut key = Authenticator::new(1);
    let id = service.register(SHOP, None, &mut key).await.done();
    let mut copy = key.clone();
    service.log_in(SHOP, &id, &mut key).await.done();
    assert!(matches!(service.log_in(SHOP, &id, &mut copy).await.shared_refusal(), Refusal::Cloned { .. }));
}

#[tokio::test]
async fn webauthn_registration_options_include_the_callers_resident_key_preference() {
    let service = TestApiKey::start().await;

    for (resident_key, expected) in [
        (Requirement::Preferred, "preferred"),
        (Requirement::Discouraged, "discouraged"),
        (Requirement::Required, "required"),
    ] {
        let user = CeremonyParams {
            selection: AuthenticatorSelection { resident_key, ..AuthenticatorSelection::default() },
            ..user(SHOP)
        };

        let enrolment = service.authenticated().await.passkeys().begin_registration(&user, None).await.done();

        let options = serde_json::to_value(enrolment.1).expect("JSON");
        assert_eq!(options["publicKey"]["authenticatorSelection"]["residentKey"], expected);
    }
}

/// The caller requires user verification and a resident key.
#[tokio::test]
async fn registration_rejects_a_passkey_that_does_not_meet_the_callers_requirements() {
    let service = TestApiKey::start().await;
    let params = CeremonyParams { selection: AuthenticatorSelection::PASSKEY, ..user(SHOP) };
    let register = async |verifies_user, is_discoverable: bool| {
        let (id, options) = service.authenticated().await.passkeys().begin_registration(&params, None).await.done();
        let mut response =
            Authenticator { verifies_user, ..Authenticator::new(1) }.create(&json!(options), SHOP, |_| {});
        response["clientExtensionResults"] = json!({ "credProps": { "rk": is_discoverable } });
        service.submit_registration(SHOP, &id, &response).await
    };

    assert_eq!(register(false, true).await.passkey_error(), PasskeyError::UserNotVerified);
    assert_eq!(register(true, false).await.passkey_error(), PasskeyError::NotDiscoverable);
    register(true, true).await.done();
}

#[tokio::test]
async fn sign_in_needs_user_verification_only_if_the_challenge_requires_it() {
    let service = TestApiKey::start().await;
    let mut key = Authenticator::new(1);
    let id = service.register(SHOP, None, &mut key).await.done();
    let mut log_in = async |user_verification, verifies_user| {
        key.verifies_user = verifies_user;
        let params = LoginParams { user: Some(id), user_verification, ..passkey_alone(SHOP) };
        let options = service.request_challenge(params).await.done();
        service.submit_login(SHOP, &id, &key.get(&options, SHOP, |_| {})).await
    };

    assert_eq!(log_in(Requirement::Required, false).await.passkey_error(), PasskeyError::UserNotVerified);
    log_in(Requirement::Required, true).await.done();
    log_in(Requirement::Preferred, false).await.done();
    log_in(Requirement::Discouraged, false).await.done();
}

#[tokio::test]
async fn forged_passkey_signatures_do_not_lock_out_the_real_user() {
    let service = TestApiKey::start().await;
    let mut key = Authenticator::new(1);
    let id = service.register(SHOP, None, &mut key).await.done();
    let mut forger = Authenticator { secret: [2; 32], ..key.clone() };

    for _ in 0..6 {
        assert_eq!(service.log_in(SHOP, &id, &mut forger).await.passkey_error(), PasskeyError::Signature);
    }

    service.log_in(SHOP, &id, &mut key).await.done();
}
