//! Passkey-only sign-in.

use postern_app::factors::webauthn::PasskeyDetails;
use postern_app::holders::SignedIn;
use postern_core::engine::Result;
use postern_core::factor::security_key::{AuthenticationResponse, KIND};
use postern_core::model::{KeyResponseError, Refusal};
use postern_core::testing::{AssertionDraft, Authenticator, VERIFIED};

use crate::accounts::setup::{MILLISECOND, STEP_UP_WINDOW, with_key, with_totp};
use crate::harness::{ORIGIN, ResultExt, TestApp, Visitor};

impl Visitor {
    pub async fn passkey_assertion(
        &self,
        key: &mut Authenticator,
        change: impl FnOnce(&mut AssertionDraft),
    ) -> AuthenticationResponse {
        let options = self.app.portal.security_keys.begin_passkey_sign_in(&self.visit).await.done();
        let options = serde_json::to_value(options).expect("JSON");
        assert_eq!(options["publicKey"]["allowCredentials"], serde_json::json!([]));
        assert_eq!(options["publicKey"]["userVerification"], "required");
        AuthenticationResponse::parse(&key.get(&options, ORIGIN, change).to_string()).expect("a valid response")
    }

    pub async fn submit_passkey(&self, assertion: &AuthenticationResponse) -> Result<SignedIn> {
        self.app.portal.security_keys.sign_in_with_passkey(&self.visit, assertion).await.map(|(_, signed_in)| signed_in)
    }

    pub async fn sign_in_with_passkey(&self, key: &mut Authenticator) -> Self {
        let assertion = self.passkey_assertion(key, |_| {}).await;
        self.with_session(self.submit_passkey(&assertion).await.done())
    }

    pub async fn passkeys(&self) -> PasskeyDetails {
        let state = self.app.portal.holders.load_visit_state(&self.visit).await.done();
        self.app.portal.security_keys.passkey_details(&state).expect("readable keys").expect("an account")
    }
}

fn bad_assertion(key_error: KeyResponseError) -> Refusal {
    Refusal::BadAssertion(key_error)
}

#[tokio::test]
async fn passkey_sign_in_grants_level_3_and_allows_account_changes() {
    let app = TestApp::open().await;
    let (_, mut key) = with_key(&app).await;
    app.advance(STEP_UP_WINDOW);
    let ada = app.visitor().await.sign_in_with_passkey(&mut key).await;
    assert!(ada.has_valid_session().await);
    assert_eq!(ada.level().await, 3);
    app.portal.recovery_codes.generate(&ada.visit).await.done();
    app.advance(STEP_UP_WINDOW + MILLISECOND);
    assert!(matches!(app.portal.recovery_codes.generate(&ada.visit).await.refusal(), Refusal::StepUp { .. }));

    // Step-up needs only user presence, and the session keeps its level.
    key.verifies_user = false;
    ada.step_up_with(&mut key).await;
    app.portal.recovery_codes.generate(&ada.visit).await.done();
    assert_eq!(ada.level().await, 3);
}

#[tokio::test]
async fn passkey_requires_user_verification_and_matching_user_handle() {
    let app = TestApp::open().await;
    let (_, mut key) = with_key(&app).await;
    let eve = app.visitor().await;
    let assertion = eve.passkey_assertion(&mut key, |draft| draft.flags &= !VERIFIED).await;
    assert_eq!(eve.submit_passkey(&assertion).await.refusal(), bad_assertion(KeyResponseError::UserNotVerified));
    for (handle, key_error) in [
        (None, KeyResponseError::NoUser),
        (Some(""), KeyResponseError::NoUser),
        (Some("AAAA"), KeyResponseError::UserHandleMismatch),
    ] {
        let set_user_handle = |draft: &mut AssertionDraft| draft.envelope["response"]["userHandle"] = handle.into();
        let assertion = eve.passkey_assertion(&mut key, set_user_handle).await;
        assert_eq!(eve.submit_passkey(&assertion).await.refusal(), bad_assertion(key_error), "{handle:?}");
    }
    let mut unknown = Authenticator { user_handle: Some("AAAA".to_owned()), ..Authenticator::new(2) };
    let assertion = eve.passkey_assertion(&mut unknown, |_| {}).await;
    assert_eq!(eve.submit_passkey(&assertion).await.refusal(), bad_assertion(KeyResponseError::UnknownKey));
    assert!(!eve.visit.is_signed_in());
}

#[tokio::test]
async fn passkey_assertion_is_single_use_and_bound_to_session() {
    let app = TestApp::open().await;
    let (_, mut key) = with_key(&app).await;
    let (ada, eve) = (app.visitor().await, app.visitor().await);
    let assertion = ada.passkey_assertion(&mut key, |_| {}).await;
    assert_eq!(eve.submit_passkey(&assertion).await.refusal(), bad_assertion(KeyResponseError::NoCeremony));
    ada.submit_passkey(&assertion).await.done();
    assert_eq!(ada.submit_passkey(&assertion).await.refusal(), bad_assertion(KeyResponseError::NoCeremony));
}

#[tokio::test]
async fn passkey_sign_in_fails_if_key_was_removed_or_has_no_account() {
    let app = TestApp::open().await;
    let (ada, _) = with_totp(&app).await;
    let mut key = Authenticator::new(1);
    ada.register(&mut key).await;
    assert_eq!(ada.passkeys().await.credentials.len(), 1);
    ada.remove(&KIND).await.done();
    let details = ada.passkeys().await;
    assert_eq!((details.credentials.len(), details.name), (0, crate::harness::ADA.to_owned()));
    let eve = app.visitor().await;
    let assertion = eve.passkey_assertion(&mut key, |_| {}).await;
    assert_eq!(eve.submit_passkey(&assertion).await.refusal(), bad_assertion(KeyResponseError::UnknownKey));

    let mut visitor_key = Authenticator::new(3);
    eve.register(&mut visitor_key).await;
    let assertion = eve.passkey_assertion(&mut visitor_key, |_| {}).await;
    assert_eq!(eve.submit_passkey(&assertion).await.refusal(), bad_assertion(KeyResponseError::UnknownKey));
}
