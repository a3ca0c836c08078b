//! Several authenticator apps of one account, each with a name.

use postern_app::factors::totp::TotpEnrolment;
use postern_core::engine::Answer;
use postern_core::factor::totp::{KIND, Setting};
use postern_core::model::{Hint, Refusal};

use crate::accounts::setup::{MINUTE, with_totp};
use crate::harness::{ExpectAnswer, Phone, TestApp, Visitor};

impl Visitor {
    async fn begins_another_totp(&self, name: &str) -> Answer<TotpEnrolment> {
        self.app.portal.totp.begin_named_enrolment(&self.visit, Setting::default(), None, Some(name)).await
    }

    async fn enrols_another_totp(&self, name: &str) -> Phone {
        let phone = Phone::scans(&self.begins_another_totp(name).await.done());
        assert!(self.passes_totp(&phone).await.done().confirmed_now);
        self.app.advance(MINUTE);
        phone
    }

    async fn apps(&self) -> Vec<String> {
        let state = self.app.portal.holders.load_visit_state(&self.visit).await.done();
        state.enrolled().filter(|factor| factor.kind == KIND).map(|factor| factor.name.clone()).collect()
    }
}

#[tokio::test]
async fn each_of_five_apps_signs_in_until_it_is_removed() {
    let app = TestApp::open().await;
    let (ada, first) = with_totp(&app).await;
    assert_eq!(ada.tries_to_begin_totp(Setting::default()).await.refusal(), Refusal::AlreadyEnrolled);
    let second = ada.enrols_another_totp("Spare phone").await;
    for name in ["Tablet", "Watch", "Safe"] {
        ada.enrols_another_totp(name).await;
    }
    assert_eq!(ada.apps().await, ["Authenticator app", "Spare phone", "Tablet", "Watch", "Safe"]);
    assert_eq!(ada.begins_another_totp("Sixth").await.refusal(), Refusal::AlreadyEnrolled);
    for phone in [&first, &second] {
        ada.again().await.signs_in_with_phone(phone).await;
        app.advance(MINUTE);
    }

    let state = app.portal.holders.load_visit_state(&ada.visit).await.done();
    let spare = state.enrolled().find(|factor| factor.name == "Spare phone").expect("an app").id;
    app.portal.holders.remove_factor(&ada.visit, spare).await.done();
    let refusal = ada.passes_totp(&second).await.refusal();
    assert!(matches!(refusal, Refusal::Wrong { hint: None, .. }), "{refusal:?}");
    ada.passes_totp(&first).await.done();
    app.portal.totp.remove(&ada.visit).await.done();
    assert_eq!(ada.apps().await, ["Authenticator app", "Tablet", "Watch"], "the newest is removed");
}

#[tokio::test]
async fn codes_of_other_apps_pass_once_while_a_new_one_waits_for_its_first() {
    let app = TestApp::open().await;
    let (ada, first) = with_totp(&app).await;
    let second = Phone::scans(&ada.begins_another_totp("Spare phone").await.done());
    assert!(!ada.passes_totp(&first).await.done().confirmed_now);
    let refusal = ada.passes_totp(&first).await.refusal();
    assert!(matches!(refusal, Refusal::Replayed { .. }), "the other app finds it wrong: {refusal:?}");
    let early = ada.answers_totp(&second.code_steps_away(4, app.now())).await.refusal();
    assert!(matches!(early, Refusal::Wrong { hint: Some(Hint::Clock { .. }), .. }), "{early:?}");
    assert_eq!(ada.apps().await, ["Authenticator app"]);
    assert!(ada.passes_totp(&second).await.done().confirmed_now);
    assert_eq!(ada.apps().await, ["Authenticator app", "Spare phone"]);
}

#[tokio::test]
async fn visitor_has_one_app() {
    let app = TestApp::open().await;
    let visitor = app.visitor().await;
    visitor.enrols_totp().await;
    assert_eq!(visitor.begins_another_totp("Spare phone").await.refusal(), Refusal::AlreadyEnrolled);
}
