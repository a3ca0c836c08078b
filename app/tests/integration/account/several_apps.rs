//! Accounts with multiple named authenticator apps.

use postern_core::engine::Result;
use postern_core::factor::totp::{KIND, Setting};
use postern_core::model::{Hint, Refusal};
use postern_sign_in::factors::totp::TotpEnrolment;

use crate::harness::accounts::{MINUTE, with_totp};
use crate::harness::{Phone, ResultExt, TestApp, Visitor};

impl Visitor {
    async fn start_named_totp(&self, name: &str) -> Result<TotpEnrolment> {
        self.app.portal.totp.begin_named_enrolment(&self.context, Setting::default(), None, Some(name)).await
    }

    async fn enrol_named_totp(&self, name: &str) -> Phone {
        let phone = Phone::scan(self.start_named_totp(name).await.done().provisioning.uri.expose());
        assert!(self.submit_current_totp(&phone).await.done().confirmed_now);
        self.app.advance(MINUTE);
        phone
    }

    async fn apps(&self) -> Vec<String> {
        let state = self.app.portal.identity.sessions.load_state(&self.context).await.done();
        state.enrolled().filter(|factor| factor.kind == KIND).map(|factor| factor.name.clone()).collect()
    }
}

#[tokio::test]
async fn account_can_use_up_to_five_totp_apps_and_remove_them_individually() {
    let app = TestApp::open().await;
    let (ada, first) = with_totp(&app).await;
    assert_eq!(ada.try_start_totp(Setting::default()).await.refusal(), Refusal::AlreadyEnrolled);
    let second = ada.enrol_named_totp("Spare phone").await;
    for name in ["Tablet", "Watch", "Safe"] {
        ada.enrol_named_totp(name).await;
    }
    assert_eq!(ada.apps().await, ["Authenticator app", "Spare phone", "Tablet", "Watch", "Safe"]);
    assert_eq!(ada.start_named_totp("Sixth").await.refusal(), Refusal::AlreadyEnrolled);
    for phone in [&first, &second] {
        app.visitor().await.sign_in_with_totp(phone).await;
        app.advance(MINUTE);
    }

    let state = app.portal.identity.sessions.load_state(&ada.context).await.done();
    let spare = state.enrolled().find(|factor| factor.name == "Spare phone").expect("an app").id;
    app.portal.identity.factor_editor.remove_factor(&ada.context, spare).await.done();
    let refusal = ada.submit_current_totp(&second).await.refusal();
    assert!(matches!(refusal, Refusal::Wrong { hint: None, .. }), "{refusal:?}");
    ada.submit_current_totp(&first).await.done();
    app.portal.totp.remove(&ada.context).await.done();
    assert_eq!(ada.apps().await, ["Authenticator app", "Tablet", "Watch"], "the newest is removed");
}

#[tokio::test]
async fn existing_app_works_while_another_enrolment_is_pending() {
    let app = TestApp::open().await;
    let (ada, first) = with_totp(&app).await;
    let second = Phone::scan(ada.start_named_totp("Spare phone").await.done().provisioning.uri.expose());

    assert!(!ada.submit_current_totp(&first).await.done().confirmed_now);

    let refusal = ada.submit_current_totp(&first).await.refusal();
    assert!(matches!(refusal, Refusal::Replayed { .. }), "the other app finds it wrong: {refusal:?}");

    let early = ada.submit_totp(&second.code_steps_away(4, app.now())).await.refusal();
    assert!(matches!(early, Refusal::Wrong { hint: Some(Hint::Clock { .. }), .. }), "{early:?}");
    assert_eq!(ada.apps().await, ["Authenticator app"]);
    assert!(ada.submit_current_totp(&second).await.done().confirmed_now);
    assert_eq!(ada.apps().await, ["Authenticator app", "Spare phone"]);
}

#[tokio::test]
async fn visitor_is_limited_to_one_totp_app() {
    let app = TestApp::open().await;
    let visitor = app.visitor().await;
    visitor.enrol_totp().await;
    assert_eq!(visitor.start_named_totp("Spare phone").await.refusal(), Refusal::AlreadyEnrolled);
}
