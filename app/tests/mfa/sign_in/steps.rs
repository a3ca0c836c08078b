//! Signing in to an existing account: email code, then second factor.

use std::time::Duration;

use postern_core::factor;
use postern_core::factor::email_code::Purpose;
use postern_core::factor::totp::Setting;
use postern_core::model::{NextAttempt, Refusal};
use postern_core::port::Store;
use postern_identity::factor_method::FactorAnswer;

use crate::harness::accounts::{
    BOB, MILLISECOND, MINUTE, STEP_UP_WINDOW, email_account, hotp, recovery, totp, with_hotp, with_key,
    with_recovery_codes, with_totp,
};
use crate::harness::{ADA, ResultExt, TestApp};

#[tokio::test]
async fn totp_code_counts_as_a_second_factor_at_sign_in() {
    let app = TestApp::open().await;
    let (ada, phone) = with_totp(&app).await;
    let returning = app.visitor().await.sign_in_with_totp(&phone).await;
    assert_eq!(returning.context.session.user, ada.context.session.user);
    assert_eq!(returning.level().await, 2);
    assert!(returning.has_valid_session().await);
}

#[tokio::test]
async fn hotp_code_counts_as_a_second_factor_at_sign_in() {
    let app = TestApp::open().await;
    let (_, mut token) = with_hotp(&app).await;
    let returning = app.visitor().await.sign_in_with(ADA, &hotp(&token.press())).await;
    assert_eq!(returning.level().await, 2);
}

#[tokio::test]
async fn security_key_sign_in_grants_the_highest_assurance_level() {
    let app = TestApp::open().await;
    let (_, mut key) = with_key(&app).await;
    let visitor = app.visitor().await;
    let visitor = visitor.begin_sign_in(ADA).await;
    let assertion = visitor.key_assertion(&mut key).await;
    let returning = visitor.with_session(visitor.submit_factor(&assertion).await.done());
    assert_eq!(returning.level().await, 3);
}

#[tokio::test]
async fn recovery_code_counts_as_a_second_factor_at_sign_in() {
    let app = TestApp::open().await;
    let (_, _, codes) = with_recovery_codes(&app).await;
    let returning = app.visitor().await.sign_in_with(ADA, &recovery(&codes[3])).await;
    assert_eq!(returning.level().await, 2);
}

#[tokio::test]
async fn strongest_factor_is_offered_first_and_recovery_codes_last() {
    let app = TestApp::open().await;
    let (ada, _, _) = with_recovery_codes(&app).await;
    ada.register(&mut postern_testing::Authenticator::new(1)).await;

    let visitor = app.visitor().await;
    let visitor = visitor.begin_sign_in(ADA).await;
    let pending = app.portal.sign_in.pending(&visitor.context).await.done().expect("a pending sign-in");

    let kinds: Vec<_> = pending.choices.into_iter().map(|choice| choice.kind).collect();
    assert_eq!(kinds, [factor::passkey::KIND, factor::totp::KIND, factor::recovery_codes::KIND]);
    assert_eq!(pending.expires_at, app.now() + STEP_UP_WINDOW);
}

#[tokio::test]
async fn sign_in_grants_no_access_before_the_second_factor() {
    let app = TestApp::open().await;
    let (ada, _) = with_totp(&app).await;

    let visitor = app.visitor().await;
    let visitor = visitor.begin_sign_in(ADA).await;

    let state = app.portal.identity.sessions.load_state(&visitor.context).await.done();
    assert_eq!((state.level.number(), state.factors().count(), state.account().is_none()), (0, 0, true));
    assert_eq!(state.address().expect("readable"), None);
    assert!(app.portal.accounts.activity(&visitor.context).await.done().is_empty());
    assert_eq!(visitor.context.require_account().err(), Some(Refusal::NoSession));
    assert_eq!(ada.sessions().await, 1);
}

#[tokio::test]
async fn unfinished_sign_in_expires_after_ten_minutes() {
    let app = TestApp::open().await;
    let (_, phone) = with_totp(&app).await;

    for is_in_time in [true, false] {
        let visitor = app.visitor().await;
        let visitor = visitor.begin_sign_in(ADA).await;
        app.advance_to_just_before(STEP_UP_WINDOW);
        app.advance(if is_in_time { Duration::ZERO } else { MILLISECOND });
        let answer = visitor.submit_factor(&totp(&phone.code(app.now()))).await;

        if is_in_time {
            answer.done();
        } else {
            assert_eq!(answer.refusal(), Refusal::NoSignIn);
            assert!(app.portal.sign_in.pending(&visitor.context).await.done().is_none());
        }
        app.advance(MINUTE);
    }
}

#[tokio::test]
async fn unfinished_sign_in_outlasts_the_visitors_hour() {
    let app = TestApp::open().await;
    let (_, phone) = with_totp(&app).await;
    let visitor = app.visitor().await;
    app.clock.set(visitor.context.session.expires_at - MINUTE);
    let visitor = visitor.begin_sign_in(ADA).await;

    app.advance(MINUTE);
    visitor.submit_factor(&totp(&phone.code(app.now()))).await.done();
}

#[tokio::test]
async fn cancelled_sign_in_cannot_be_completed() {
    let app = TestApp::open().await;
    let (_, phone) = with_totp(&app).await;
    let visitor = app.visitor().await;
    let visitor = visitor.begin_sign_in(ADA).await;
    let mut visitor = visitor;

    visitor.context.session = app.portal.sign_in.cancel(&visitor.context).await.done();

    let correct_code = totp(&phone.code(app.now()));
    assert_eq!(visitor.submit_factor(&correct_code).await.refusal(), Refusal::NoSignIn);
}

#[tokio::test]
async fn attacker_without_the_email_code_cannot_lock_an_account_by_guessing_totp_codes() {
    let app = TestApp::open().await;
    let (_, phone) = with_totp(&app).await;
    let eve = app.visitor().await;
    eve.request_sign_in(ADA).await.done();

    for _ in 0..20 {
        let wrong = totp(&phone.wrong_code(app.now()));
        assert_eq!(eve.submit_factor(&wrong).await.refusal(), Refusal::NoSignIn);
    }

    app.visitor().await.sign_in_with_totp(&phone).await;
}

#[tokio::test]
async fn failed_attempts_are_counted_per_account_across_sessions() {
    let app = TestApp::open().await;
    let (_, phone) = with_totp(&app).await;

    let wrong = totp(&phone.wrong_code(app.now()));
    for tries in 1..=5 {
        let eve = app.visitor().await;
        let eve = eve.begin_sign_in(ADA).await;
        match eve.submit_factor(&wrong).await.refusal() {
            Refusal::Wrong { next: NextAttempt::Left(left), .. } => assert_eq!(left, 5 - tries),
            Refusal::Wrong { next: NextAttempt::At(_), hint } => assert_eq!((tries, hint), (5, None)),
            other => panic!("{other:?}"),
        }
    }

    let visitor = app.visitor().await;
    let visitor = visitor.begin_sign_in(ADA).await;
    let correct_code = totp(&phone.code(app.now()));
    assert!(matches!(visitor.submit_factor(&correct_code).await.refusal(), Refusal::Throttled { .. }));

    app.advance(MINUTE / 2);
    visitor.submit_factor(&totp(&phone.code(app.now()))).await.done();
}

#[tokio::test]
async fn sign_in_ignores_a_factor_whose_enrolment_is_unfinished() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    let unconfirmed = ada.start_totp().await;

    let returning = app.visitor().await.sign_in(ADA).await;
    assert_eq!(returning.level().await, 1);

    // The unconfirmed factor is still rejected after another factor is confirmed.
    let mut token = ada.enrol_hotp().await;
    let visitor = app.visitor().await;
    let visitor = visitor.begin_sign_in(ADA).await;
    let code = totp(&unconfirmed.code(app.now()));
    assert_eq!(visitor.submit_factor(&code).await.refusal(), Refusal::NotEnrolled);
    visitor.submit_factor(&hotp(&token.press())).await.done();
}

#[tokio::test]
async fn sign_in_asks_for_a_second_factor_even_if_it_was_enrolled_after_the_sign_in_began() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    let visitor = app.visitor().await;
    visitor.request_sign_in(ADA).await.done();
    ada.try_start_totp(Setting::default()).await.done();
    ada.enrol_totp().await;

    let answer = visitor.submit_sign_in_code(&visitor.emailed_code().await).await.done();

    assert!(matches!(answer, postern_sign_in::SignInOutcome::SecondFactorRequired(_)));
}

#[tokio::test]
async fn unfinished_sign_in_fails_after_the_accounts_email_address_changes() {
    let app = TestApp::open().await;
    let (ada, mut key) = with_key(&app).await;
    let eve = app.visitor().await;
    let eve = eve.begin_sign_in(ADA).await;
    let assertion = eve.key_assertion(&mut key).await;

    ada.change_address(BOB).await;

    assert_eq!(eve.submit_factor(&assertion).await.refusal(), Refusal::NoSignIn);
    assert_eq!(app.portal.passkeys.begin_sign_in_authentication(&eve.context).await.refusal(), Refusal::NoSignIn);
    assert!(app.portal.sign_in.pending(&eve.context).await.done().is_none());
    assert_eq!(ada.sessions().await, 1);
}

#[tokio::test]
async fn unfinished_sign_in_fails_after_the_account_is_deleted() {
    let app = TestApp::open().await;
    let (ada, phone) = with_totp(&app).await;
    let eve = app.visitor().await;
    let eve = eve.begin_sign_in(ADA).await;

    app.portal.accounts.delete(&ada.signed_in(), ADA, true).await.done();
    let correct_code: FactorAnswer = totp(&phone.code(app.now()));
    assert_eq!(eve.submit_factor(&correct_code).await.refusal(), Refusal::NoSignIn);
    assert!(app.portal.sign_in.pending(&eve.context).await.done().is_none());

    // The pending sign-in stays invalid after the account is recreated with the same email address.
    app.visitor().await.sign_in(ADA).await;
    assert_eq!(eve.submit_factor(&correct_code).await.refusal(), Refusal::NoSignIn);
}

#[tokio::test]
async fn sign_in_makes_the_same_number_of_store_calls_whether_or_not_the_account_exists() {
    let app = TestApp::open().await;
    with_totp(&app).await;

    let mut costs = Vec::new();
    for address in [ADA, "nobody@example.org"] {
        for devices in [vec![], vec![postern_core::model::BrowserId::from([7; 16])]] {
            let mut visitor = app.visitor().await;
            visitor.context.browser.devices.clone_from(&devices);
            let before = app.store.calls();
            visitor.request_sign_in(address).await.done();
            let after_request = app.store.calls();
            let wrong = visitor.wrong_emailed_code().await;
            let before_submit = app.store.calls();
            visitor.submit_sign_in_code(&wrong).await.refusal();
            app.portal.email_codes.pending(&visitor.context, Purpose::SignIn).await.done();
            costs.push((devices, after_request - before, app.store.calls() - before_submit));
        }
    }

    assert_eq!(costs[..2], costs[2..]);
    assert!(app.store.ping().await.is_ok());
}

#[tokio::test]
async fn email_code_is_rejected_as_the_second_factor() {
    let app = TestApp::open().await;
    with_totp(&app).await;
    let visitor = app.visitor().await.begin_sign_in(ADA).await;
    app.advance(MINUTE);
    visitor.request_code(ADA).await.done();
    let answer = FactorAnswer::new(factor::email_code::KIND, visitor.emailed_code().await);
    assert_eq!(visitor.submit_factor(&answer).await.refusal(), Refusal::NotEnrolled);
}
