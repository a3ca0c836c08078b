//! Signing in with a passkey alone.

use postern_app::factors::webauthn::PasskeyDetails;
use postern_app::holders::SignedIn;
use postern_core::engine::Answer;
use postern_core::factor::security_key::{AssertionAnswer, KIND};
use postern_core::model::{KeyFlaw, Refusal};
use postern_core::testing::{AssertionDraft, Authenticator, VERIFIED};

use crate::accounts::setup::{FRESH, MOMENT, with_key, with_totp};
use crate::harness::{ExpectAnswer, ORIGIN, TestApp, Visitor};

impl Visitor {
    pub async fn answers_with_passkey(
        &self,
        key: &mut Authenticator,
        change: impl FnOnce(&mut AssertionDraft),
    ) -> AssertionAnswer {
        let options = self.app.portal.security_keys.begin_passkey_sign_in(&self.visit).await.done();
        let options = serde_json::to_value(options).expect("JSON");
        assert_eq!(options["publicKey"]["allowCredentials"], serde_json::json!([]));
        assert_eq!(options["publicKey"]["userVerification"], "required");
        AssertionAnswer::read(&key.get(&options, ORIGIN, change).to_string()).expect("an answer")
    }

    pub async fn tries_passkey(&self, answer: &AssertionAnswer) -> Answer<SignedIn> {
        self.app.portal.security_keys.sign_in_with_passkey(&self.visit, answer).await.map(|(_, signed_in)| signed_in)
    }

    pub async fn signs_in_with_passkey(&self, key: &mut Authenticator) -> Self {
        let answer = self.answers_with_passkey(key, |_| {}).await;
        self.inside(self.tries_passkey(&answer).await.done())
    }

    pub async fn passkeys(&self) -> PasskeyDetails {
        let state = self.app.portal.holders.load_visit_state(&self.visit).await.done();
        self.app.portal.security_keys.passkey_details(&state).expect("readable keys").expect("an account")
    }
}

fn refused(flaw: KeyFlaw) -> Refusal {
    Refusal::BadAssertion(flaw)
}

#[tokio::test]
async fn passkey_opens_a_session_of_level_3_that_can_change_the_account() {
    let app = TestApp::open().await;
    let (_, mut key) = with_key(&app).await;
    app.advance(FRESH);
    let ada = app.visitor().await.signs_in_with_passkey(&mut key).await;
    assert!(ada.is_admitted().await);
    assert_eq!(ada.level().await, 3);
    app.portal.recovery_codes.generate(&ada.visit).await.done();
    app.advance(FRESH + MOMENT);
    assert!(matches!(app.portal.recovery_codes.generate(&ada.visit).await.refusal(), Refusal::StepUp { .. }));

    // Touching the key is enough for the step-up, and the session keeps what its beginning proved.
    key.verifies = false;
    ada.steps_up_with(&mut key).await;
    app.portal.recovery_codes.generate(&ada.visit).await.done();
    assert_eq!(ada.level().await, 3);
}

#[tokio::test]
async fn passkey_must_verify_its_user_and_name_the_account() {
    let app = TestApp::open().await;
    let (_, mut key) = with_key(&app).await;
    let eve = app.visitor().await;
    let answer = eve.answers_with_passkey(&mut key, |draft| draft.flags &= !VERIFIED).await;
    assert_eq!(eve.tries_passkey(&answer).await.refusal(), refused(KeyFlaw::Unverified));
    for (handle, flaw) in [(None, KeyFlaw::NoUser), (Some(""), KeyFlaw::NoUser), (Some("AAAA"), KeyFlaw::OtherUser)] {
        let named = |draft: &mut AssertionDraft| draft.outer["response"]["userHandle"] = handle.into();
        let answer = eve.answers_with_passkey(&mut key, named).await;
        assert_eq!(eve.tries_passkey(&answer).await.refusal(), refused(flaw), "{handle:?}");
    }
    let mut unknown = Authenticator { user_handle: Some("AAAA".to_owned()), ..Authenticator::new(2) };
    let answer = eve.answers_with_passkey(&mut unknown, |_| {}).await;
    assert_eq!(eve.tries_passkey(&answer).await.refusal(), refused(KeyFlaw::UnknownKey));
    assert!(!eve.visit.is_signed_in());
}

#[tokio::test]
async fn answer_of_a_passkey_is_accepted_once_and_in_its_own_session() {
    let app = TestApp::open().await;
    let (_, mut key) = with_key(&app).await;
    let (ada, eve) = (app.visitor().await, app.visitor().await);
    let answer = ada.answers_with_passkey(&mut key, |_| {}).await;
    assert_eq!(eve.tries_passkey(&answer).await.refusal(), refused(KeyFlaw::NoCeremony));
    ada.tries_passkey(&answer).await.done();
    assert_eq!(ada.tries_passkey(&answer).await.refusal(), refused(KeyFlaw::NoCeremony));
}

#[tokio::test]
async fn removed_passkey_is_unknown_and_one_of_a_visitor_opens_no_account() {
    let app = TestApp::open().await;
    let (ada, _) = with_totp(&app).await;
    let mut key = Authenticator::new(1);
    ada.registers(&mut key).await;
    assert_eq!(ada.passkeys().await.credentials.len(), 1);
    ada.removes(&KIND).await.done();
    let details = ada.passkeys().await;
    assert_eq!((details.credentials.len(), details.name), (0, crate::harness::ADA.to_owned()));
    let eve = app.visitor().await;
    let answer = eve.answers_with_passkey(&mut key, |_| {}).await;
    assert_eq!(eve.tries_passkey(&answer).await.refusal(), refused(KeyFlaw::UnknownKey));

    let mut own = Authenticator::new(3);
    eve.registers(&mut own).await;
    let answer = eve.answers_with_passkey(&mut own, |_| {}).await;
    assert_eq!(eve.tries_passkey(&answer).await.refusal(), refused(KeyFlaw::UnknownKey));
}
