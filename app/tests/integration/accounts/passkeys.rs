//! Signing in with a passkey alone.

use postern_app::factors::webauthn::PasskeyDetails;
use postern_app::holders::SignedIn;
use postern_core::engine::Result;
use postern_core::factor::security_key::{AuthenticationResponse, KIND};
use postern_core::model::{KeyResponseError, Refusal};
use postern_core::testing::{AssertionDraft, Authenticator, VERIFIED};

use crate::accounts::setup::{FRESH, MILLISECOND, with_key, with_totp};
use crate::harness::{ExpectAnswer, ORIGIN, TestApp, Visitor};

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
        AuthenticationResponse::parse(&key.get(&options, ORIGIN, change).to_string()).expect("an answer")
    }

    pub async fn submit_passkey(&self, answer: &AuthenticationResponse) -> Result<SignedIn> {
        self.app.portal.security_keys.sign_in_with_passkey(&self.visit, answer).await.map(|(_, signed_in)| signed_in)
    }

    pub async fn sign_in_with_passkey(&self, key: &mut Authenticator) -> Self {
        let answer = self.passkey_assertion(key, |_| {}).await;
        self.with_session(self.submit_passkey(&answer).await.done())
    }

    pub async fn passkeys(&self) -> PasskeyDetails {
        let state = self.app.portal.holders.load_visit_state(&self.visit).await.done();
        self.app.portal.security_keys.passkey_details(&state).expect("readable keys").expect("an account")
    }
}

fn refused(key_error: KeyResponseError) -> Refusal {
    Refusal::BadAssertion(key_error)
}

#[tokio::test]
async fn passkey_opens_a_session_of_level_3_that_can_change_the_account() {
    let app = TestApp::open().await;
    let (_, mut key) = with_key(&app).await;
    app.advance(FRESH);
    let ada = app.visitor().await.sign_in_with_passkey(&mut key).await;
    assert!(ada.is_admitted().await);
    assert_eq!(ada.level().await, 3);
    app.portal.recovery_codes.generate(&ada.visit).await.done();
    app.advance(FRESH + MILLISECOND);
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
    let answer = eve.passkey_assertion(&mut key, |draft| draft.flags &= !VERIFIED).await;
    assert_eq!(eve.submit_passkey(&answer).await.refusal(), refused(KeyResponseError::UserNotVerified));
    for (handle, key_error) in [
        (None, KeyResponseError::NoUser),
        (Some(""), KeyResponseError::NoUser),
        (Some("AAAA"), KeyResponseError::UserHandleMismatch),
    ] {
        let named = |draft: &mut AssertionDraft| draft.envelope["response"]["userHandle"] = handle.into();
        let answer = eve.passkey_assertion(&mut key, named).await;
        assert_eq!(eve.submit_passkey(&answer).await.refusal(), refused(key_error), "{handle:?}");
    }
    let mut unknown = Authenticator { user_handle: Some("AAAA".to_owned()), ..Authenticator::new(2) };
    let answer = eve.passkey_assertion(&mut unknown, |_| {}).await;
    assert_eq!(eve.submit_passkey(&answer).await.refusal(), refused(KeyResponseError::UnknownKey));
    assert!(!eve.visit.is_signed_in());
}

#[tokio::test]
async fn passkey_assertion_is_single_use_and_bound_to_session() {
    let app = TestApp::open().await;
    let (_, mut key) = with_key(&app).await;
    let (ada, eve) = (app.visitor().await, app.visitor().await);
    let answer = ada.passkey_assertion(&mut key, |_| {}).await;
    assert_eq!(eve.submit_passkey(&answer).await.refusal(), refused(KeyResponseError::NoCeremony));
    ada.submit_passkey(&answer).await.done();
    assert_eq!(ada.submit_passkey(&answer).await.refusal(), refused(KeyResponseError::NoCeremony));
}

#[tokio::test]
async fn removed_and_visitor_passkeys_cannot_sign_in() {
    let app = TestApp::open().await;
    let (ada, _) = with_totp(&app).await;
    let mut key = Authenticator::new(1);
    ada.register(&mut key).await;
    assert_eq!(ada.passkeys().await.credentials.len(), 1);
    ada.remove(&KIND).await.done();
    let details = ada.passkeys().await;
    assert_eq!((details.credentials.len(), details.name), (0, crate::harness::ADA.to_owned()));
    let eve = app.visitor().await;
    let answer = eve.passkey_assertion(&mut key, |_| {}).await;
    assert_eq!(eve.submit_passkey(&answer).await.refusal(), refused(KeyResponseError::UnknownKey));

    let mut own = Authenticator::new(3);
    eve.register(&mut own).await;
    let answer = eve.passkey_assertion(&mut own, |_| {}).await;
    assert_eq!(eve.submit_passkey(&answer).await.refusal(), refused(KeyResponseError::UnknownKey));
}
