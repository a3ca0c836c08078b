//! Account changes require a recent verification (step-up).

use postern_core::factor::email_code::KIND as EMAIL;
use postern_core::factor::totp::{KIND as TOTP, Setting};
use postern_core::factor::{hotp, passkey};
use postern_core::model::{FactorKind, Refusal};
use postern_sign_in::factors::totp::TotpStatus;
use postern_testing::Authenticator;

use crate::harness::accounts::{BOB, MILLISECOND, MINUTE, STEP_UP_WINDOW, email_account, totp, with_key, with_totp};
use crate::harness::{ADA, Phone, ResultExt, TestApp, Visitor, code};

fn step_up_refusal(with: &[FactorKind]) -> Refusal {
    Refusal::StepUp { with: with.to_vec() }
}

/// Returns the account's second factors, or email if it has none.
async fn step_up_kinds(ada: &Visitor) -> Vec<FactorKind> {
    let mut kinds = ada.enrolled().await;
    if kinds.len() > 1 {
        kinds.retain(|kind| *kind != EMAIL);
    }
    kinds
}

/// Asserts that every account change requires step-up.
async fn assert_needs_step_up(ada: &Visitor) {
    let portal = &ada.app.portal;
    let context = &ada.context;
    let step_up = step_up_refusal(&step_up_kinds(ada).await);
    if ada.factor(&TOTP).await.is_none() {
        assert_eq!(portal.totp.begin_enrolment(context, Setting::default(), None).await.refusal(), step_up);
    }
    assert_eq!(portal.hotp.begin_enrolment(context, hotp::Setting::default(), None).await.refusal(), step_up);
    assert_eq!(portal.passkeys.begin_registration(context, None).await.refusal(), step_up);
    for kind in ada.enrolled().await.into_iter().filter(|kind| *kind != EMAIL) {
        let id = ada.factor(&kind).await.expect("a factor");
        assert_eq!(portal.identity.factor_editor.rename_factor(context, id, "Mine").await.refusal(), step_up);
        assert_eq!(portal.identity.factor_editor.remove_factor(context, id).await.refusal(), step_up);
    }
    assert_eq!(portal.recovery_codes.generate(&context.require_account().expect("signed in")).await.refusal(), step_up);
    assert_eq!(
        portal.accounts.begin_address_change(&context.require_account().expect("signed in"), BOB).await.refusal(),
        step_up
    );
    assert_eq!(
        portal
            .accounts
            .finish_address_change(&context.require_account().expect("signed in"), &code("123456"))
            .await
            .refusal(),
        step_up
    );
    assert_eq!(
        portal.accounts.end_other_sessions(&context.require_account().expect("signed in")).await.refusal(),
        step_up
    );
    assert_eq!(portal.accounts.export(&context.require_account().expect("signed in")).await.refusal(), step_up);
    assert_eq!(
        portal.accounts.delete(&context.require_account().expect("signed in"), ADA, true).await.refusal(),
        step_up
    );
}

async fn step_up_by_email(ada: &Visitor) {
    ada.app.advance(MINUTE);
    ada.verify_address(ADA).await;
}

/// Advances the clock and completes step-up with an unused TOTP code.
async fn step_up_by_totp(ada: &Visitor, phone: &Phone) {
    ada.app.advance(MINUTE);
    let correct_code = totp(&phone.code(ada.app.now()));
    ada.app.portal.sign_in.step_up(&ada.context, &correct_code).await.done();
}

#[tokio::test]
async fn account_changes_require_authentication_within_the_last_ten_minutes() {
    let app = TestApp::open().await;
    let (ada, phone) = with_totp(&app).await;
    step_up_by_totp(&ada, &phone).await;

    app.advance(STEP_UP_WINDOW);
    app.portal.accounts.export(&ada.signed_in()).await.done();

    app.advance(MILLISECOND);
    assert_needs_step_up(&ada).await;

    step_up_by_totp(&ada, &phone).await;
    app.portal.accounts.export(&ada.signed_in()).await.done();
}

#[tokio::test]
async fn email_code_does_not_satisfy_step_up_if_account_has_second_factor() {
    let app = TestApp::open().await;
    let (ada, phone) = with_totp(&app).await;
    app.advance(STEP_UP_WINDOW + MILLISECOND);
    step_up_by_email(&ada).await;
    assert_needs_step_up(&ada).await;
    step_up_by_totp(&ada, &phone).await;
    ada.start_hotp().await;
}

#[tokio::test]
async fn email_code_satisfies_step_up_if_the_account_has_no_second_factor() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    app.advance(STEP_UP_WINDOW + MILLISECOND);
    assert_needs_step_up(&ada).await;
    step_up_by_email(&ada).await;
    ada.start_totp().await;
    app.portal.accounts.export(&ada.signed_in()).await.done();
}

#[tokio::test]
async fn step_up_offers_email_only_if_account_has_no_second_factor() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    let offered_kinds = async || {
        let choices = app
            .portal
            .sign_in
            .step_up_choices(&ada.context, &app.portal.identity.sessions.load_state(&ada.context).await.done(), false)
            .await
            .done();
        choices.into_iter().map(|choice| choice.kind).collect::<Vec<_>>()
    };

    assert_eq!(offered_kinds().await, [EMAIL]);

    ada.enrol_totp().await;
    assert_eq!(offered_kinds().await, [TOTP]);
}

#[tokio::test]
async fn security_key_satisfies_step_up() {
    let app = TestApp::open().await;
    let (ada, mut key) = with_key(&app).await;
    app.advance(STEP_UP_WINDOW + MILLISECOND);
    assert_needs_step_up(&ada).await;
    ada.step_up_with(&mut key).await;
    ada.remove(&passkey::KIND).await.done();
}

#[tokio::test]
async fn user_must_have_authenticated_recently_to_finish_registering_a_passkey() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    let time_to_finish = std::time::Duration::from_mins(2);
    app.advance(STEP_UP_WINDOW.saturating_sub(time_to_finish));
    let options = app.portal.passkeys.begin_registration(&ada.context, None).await.done();
    let options = serde_json::to_value(options).expect("JSON");
    let response = Authenticator::new(1).create(&options, crate::harness::ORIGIN, |_| {}).to_string();
    let response = passkey::RegistrationResponse::parse(&response).expect("a valid response");

    app.advance(time_to_finish + MILLISECOND);
    let late = app.portal.passkeys.finish_registration(&ada.context, &response, None).await;

    assert_eq!(late.refusal(), step_up_refusal(&[EMAIL]));
    assert_eq!(ada.enrolled().await, [EMAIL]);
}

#[tokio::test]
async fn totp_enrolment_started_in_one_session_cannot_be_confirmed_in_another() {
    let app = TestApp::open().await;
    let stale = email_account(&app).await;
    app.advance(STEP_UP_WINDOW + MILLISECOND);
    let fresh = email_account(&app).await;
    let phone = fresh.start_totp().await;

    assert_eq!(stale.submit_current_totp(&phone).await.refusal(), Refusal::NotEnrolled);
    let as_step_up = totp(&phone.code(app.now()));
    assert_eq!(app.portal.sign_in.step_up(&stale.context, &as_step_up).await.refusal(), Refusal::NotEnrolled);
    assert!(fresh.submit_current_totp(&phone).await.done().confirmed_now);
}

#[tokio::test]
async fn step_up_in_one_session_does_not_count_for_another() {
    let app = TestApp::open().await;
    let (ada, phone) = with_totp(&app).await;
    let other = app.visitor().await.sign_in_with_totp(&phone).await;
    app.advance(STEP_UP_WINDOW + MILLISECOND);
    step_up_by_totp(&ada, &phone).await;
    assert_needs_step_up(&other).await;
    app.portal.accounts.export(&ada.signed_in()).await.done();
}

#[tokio::test]
async fn visitor_without_an_account_can_change_factors_without_step_up() {
    let app = TestApp::open().await;
    let visitor = app.visitor().await;
    visitor.verify_address(ADA).await;

    app.advance(STEP_UP_WINDOW + MILLISECOND);
    visitor.enrol_totp().await;

    app.advance(STEP_UP_WINDOW + MILLISECOND);
    visitor.enrol_hotp().await;
    visitor.remove(&TOTP).await.done();
    visitor.register(&mut Authenticator::new(1)).await;
}

#[tokio::test]
async fn step_up_invalidates_a_copied_session_cookie() {
    // With the shorter delay, the earlier verification is still recent. The step-up then gains the session nothing, but
    // must still invalidate the copied cookie.
    for age in [STEP_UP_WINDOW * 2, STEP_UP_WINDOW / 2] {
        let app = TestApp::open().await;
        let (ada, mut key) = with_key(&app).await;
        let thief = ada.with_copied_cookie();
        app.advance(age);
        assert!(thief.has_valid_session().await);

        ada.step_up_with(&mut key).await;
        assert_eq!(thief.try_register(&mut Authenticator::new(2)).await.refusal(), Refusal::NoSession);
        assert!(ada.with_copied_cookie().has_valid_session().await, "the new cookie works");
    }
}

#[tokio::test]
async fn signing_in_again_invalidates_a_copied_session_cookie() {
    let app = TestApp::open().await;
    let (ada, mut key) = with_key(&app).await;
    let thief = ada.with_copied_cookie();
    app.advance(STEP_UP_WINDOW * 2);
    let ada = ada.sign_in_with_passkey(&mut key).await;
    assert!(ada.has_valid_session().await && !thief.has_valid_session().await);
}

#[tokio::test]
async fn user_must_have_authenticated_recently_to_see_the_totp_secret_during_enrolment() {
    let app = TestApp::open().await;
    let (ada, mut key) = with_key(&app).await;
    let shows_secret = async || {
        let state = app.portal.identity.sessions.load_state(&ada.context).await.done();
        matches!(app.portal.totp.status(&state).done(), TotpStatus::Pending(_))
    };

    app.advance(MINUTE * 9);
    ada.start_totp().await;
    assert!(shows_secret().await);

    app.advance(MINUTE * 2);
    assert!(!shows_secret().await);

    ada.step_up_with(&mut key).await;
    assert!(shows_secret().await);
}
