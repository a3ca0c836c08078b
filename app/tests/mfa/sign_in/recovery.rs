//! Recovery codes, and the setting that requires a second factor.

use std::sync::Arc;

use postern_app::Services;
use postern_core::engine::InternalError;
use postern_core::factor::{hotp as token, recovery_codes, totp as app};
use postern_core::model::{NextAttempt, Refusal};
use postern_core::port::WorkError;
use postern_identity::Settings;
use postern_sign_in::SignInOutcome;
use postern_testing::BusyQueue;

use crate::harness::accounts::{
    BOB, HOUR, MINUTE, email_account, plain_codes, recovery, totp, with_recovery_codes, with_totp,
};
use crate::harness::{ADA, Options, ResultExt, TestApp, Visitor};

async fn codes_left(ada: &Visitor) -> Option<usize> {
    let state = ada.app.portal.identity.sessions.load_state(&ada.context).await.done();
    state.recovery_codes_left().expect("a readable set")
}

#[tokio::test]
async fn generating_recovery_codes_requires_a_second_factor() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    assert_eq!(app.portal.recovery_codes.generate(&ada.signed_in()).await.refusal(), Refusal::SecondFactorNeeded);
}

#[tokio::test]
async fn recovery_code_is_single_use_and_lowers_remaining_count() {
    let app = TestApp::open().await;
    let (ada, _, codes) = with_recovery_codes(&app).await;

    assert_eq!((codes.len(), codes_left(&ada).await), (10, Some(10)));

    let input = codes[0].to_ascii_uppercase().replace('-', " ");
    app.portal.sign_in.step_up(&ada.context, &recovery(&input)).await.done();
    assert_eq!(codes_left(&ada).await, Some(9));

    let again = app.portal.sign_in.step_up(&ada.context, &recovery(&codes[0])).await.refusal();
    assert!(matches!(again, Refusal::Replayed { fresh_at: None, .. }));

    app.portal.sign_in.step_up(&ada.context, &recovery(&codes[9])).await.done();
    assert_eq!(codes_left(&ada).await, Some(8));
}

#[tokio::test]
async fn old_recovery_codes_stay_valid_until_the_new_ones_are_activated() {
    let app = TestApp::open().await;
    let (ada, _, old) = with_recovery_codes(&app).await;

    let emails = app.notifications_sent_by(async {
        let new = plain_codes(&app.portal.recovery_codes.generate(&ada.signed_in()).await.done());
        let step_up = async |code: &String| app.portal.sign_in.step_up(&ada.context, &recovery(code)).await;
        assert!(matches!(step_up(&new[0]).await.refusal(), Refusal::Wrong { .. }));
        step_up(&old[0]).await.done();
    });

    assert_eq!(emails.await.len(), 1, "a code was used, and nothing else happened");
    assert_eq!(codes_left(&ada).await, Some(9));
}

/// New recovery codes can be activated only once, and only within an hour.
#[tokio::test]
async fn new_recovery_codes_can_be_activated_only_by_the_session_that_generated_them() {
    let app = TestApp::open().await;
    let (ada, phone, old) = with_recovery_codes(&app).await;
    let other = app.visitor().await.sign_in_with_totp(&phone).await;
    let portal = &app.portal;
    let renew = async || app.portal.recovery_codes.generate(&ada.signed_in()).await.done();
    let first = renew().await.pending_set.expect("a pending set");
    let second = renew().await.pending_set.expect("a pending set");

    for (context, set) in [(&other.context, second), (&ada.context, first)] {
        assert_eq!(
            portal.recovery_codes.activate(&context.require_account().expect("signed in"), set).await.refusal(),
            Refusal::NotConfirmed
        );
    }

    let emails = app
        .notifications_sent_by(async { portal.recovery_codes.activate(&ada.signed_in(), second).await.done() })
        .await;
    assert_eq!(emails.len(), 1);
    assert_eq!(portal.recovery_codes.activate(&ada.signed_in(), second).await.refusal(), Refusal::NotConfirmed);

    let late = renew().await;
    for _ in 0..2 {
        app.advance(MINUTE * 30);
        assert!(ada.has_valid_session().await);
    }
    let set = late.pending_set.expect("a pending set");
    assert_eq!(portal.recovery_codes.activate(&ada.signed_in(), set).await.refusal(), Refusal::NotConfirmed);
    assert_eq!((codes_left(&ada).await, old.len()), (Some(10), 10));
}

#[tokio::test]
async fn activating_new_recovery_codes_invalidates_old_codes() {
    let app = TestApp::open().await;
    let (ada, _, old) = with_recovery_codes(&app).await;

    let generated = app.portal.recovery_codes.generate(&ada.signed_in()).await.done();
    app.portal.recovery_codes.activate(&ada.signed_in(), generated.pending_set.expect("a pending set")).await.done();

    let new = plain_codes(&generated);
    let visitor = app.visitor().await;
    let visitor = visitor.begin_sign_in(ADA).await;
    assert!(matches!(visitor.submit_factor(&recovery(&old[0])).await.refusal(), Refusal::Wrong { .. }));
    visitor.submit_factor(&recovery(&new[0])).await.done();
    assert_eq!(codes_left(&ada).await, Some(9));
}

#[tokio::test]
async fn recovery_codes_are_removed_with_last_second_factor() {
    let app = TestApp::open().await;
    let (ada, _, _) = with_recovery_codes(&app).await;
    ada.enrol_hotp().await;

    ada.remove(&app::KIND).await.done();
    assert_eq!(codes_left(&ada).await, Some(10));

    ada.remove(&token::KIND).await.done();
    assert_eq!(codes_left(&ada).await, None);
    assert!(matches!(app.visitor().await.try_sign_in(ADA).await.done(), SignInOutcome::SignedIn(_)));
}

#[tokio::test]
async fn removing_recovery_codes_leaves_totp_working() {
    let app = TestApp::open().await;
    let (ada, phone, codes) = with_recovery_codes(&app).await;
    ada.remove(&recovery_codes::KIND).await.done();
    let visitor = app.visitor().await;
    let visitor = visitor.begin_sign_in(ADA).await;
    assert_eq!(visitor.submit_factor(&recovery(&codes[0])).await.refusal(), Refusal::NotEnrolled);
    visitor.submit_factor(&totp(&phone.code(app.now()))).await.done();
}

#[tokio::test]
async fn five_wrong_recovery_codes_temporarily_block_even_a_correct_one() {
    let app = TestApp::open().await;
    let (_, phone, codes) = with_recovery_codes(&app).await;
    let visitor = app.visitor().await;
    let visitor = visitor.begin_sign_in(ADA).await;
    let wrong = format!("{}{}", &codes[0][..4], "-0000-0000-0000-0000");

    for left in [4, 3, 2, 1] {
        let next = NextAttempt::Left(left);
        assert_eq!(visitor.submit_factor(&recovery(&wrong)).await.refusal(), Refusal::Wrong { next, hint: None });
    }
    visitor.submit_factor(&recovery(&wrong)).await.refusal();
    assert!(matches!(visitor.submit_factor(&recovery(&codes[0])).await.refusal(), Refusal::Throttled { .. }));

    // TOTP is throttled separately.
    visitor.submit_factor(&totp(&phone.code(app.now()))).await.done();
}

#[tokio::test]
async fn recovery_code_unlocks_locked_totp_factor() {
    let app = TestApp::open().await;
    let (_, phone, codes) = with_recovery_codes(&app).await;
    for _ in 0..50 {
        let eve = app.visitor().await;
        let eve = eve.begin_sign_in(ADA).await;
        eve.submit_factor(&totp(&phone.wrong_code(app.now()))).await.refusal();
        app.advance(HOUR / 4);
    }

    let ada = app.visitor().await;
    let ada = ada.begin_sign_in(ADA).await;
    let correct_code = totp(&phone.code(app.now()));
    assert_eq!(ada.submit_factor(&correct_code).await.refusal(), Refusal::Blocked);

    let ada = ada.with_session(ada.submit_factor(&recovery(&codes[0])).await.done());
    app.advance(MINUTE);
    app.portal.sign_in.step_up(&ada.context, &totp(&phone.code(app.now()))).await.done();
    app.advance(MINUTE);
    app.visitor().await.sign_in_with_totp(&phone).await;
}

async fn app_requiring_mfa() -> TestApp {
    TestApp::with(Settings { require_second_factor: true, ..Settings::default() }).await
}

#[tokio::test]
async fn user_cannot_manage_their_account_until_they_enrol_the_required_second_factor() {
    let app = app_requiring_mfa().await;
    let ada = email_account(&app).await;
    let portal = &app.portal;
    let context = &ada.context;

    assert!(portal.identity.sessions.load_state(context).await.done().must_enrol);

    let needed = Refusal::SecondFactorNeeded;
    assert_eq!(portal.accounts.export(&context.require_account().expect("signed in")).await.refusal(), needed);
    assert_eq!(
        portal.accounts.end_other_sessions(&context.require_account().expect("signed in")).await.refusal(),
        needed
    );
    assert_eq!(
        portal.accounts.begin_address_change(&context.require_account().expect("signed in"), BOB).await.refusal(),
        needed
    );
    assert_eq!(
        portal.accounts.delete(&context.require_account().expect("signed in"), ADA, true).await.refusal(),
        needed
    );
    assert_eq!(portal.recovery_codes.generate(&context.require_account().expect("signed in")).await.refusal(), needed);

    ada.enrol_totp().await;
    assert!(!portal.identity.sessions.load_state(context).await.done().must_enrol);
    portal.accounts.export(&context.require_account().expect("signed in")).await.done();
}

#[tokio::test]
async fn unconfirmed_factor_can_be_removed_when_mfa_is_required() {
    let app = app_requiring_mfa().await;
    let ada = email_account(&app).await;
    ada.start_totp().await;
    ada.remove(&app::KIND).await.done();
}

#[tokio::test]
async fn last_second_factor_cannot_be_removed_when_mfa_is_required() {
    let app = app_requiring_mfa().await;
    let (ada, _) = with_totp(&app).await;
    assert_eq!(ada.remove(&app::KIND).await.refusal(), Refusal::SecondFactorNeeded);
    ada.enrol_hotp().await;
    ada.remove(&app::KIND).await.done();
    assert_eq!(ada.remove(&token::KIND).await.refusal(), Refusal::SecondFactorNeeded);
    assert!(ada.has_valid_session().await);
}

/// Starts a second instance on the same store with the given work queue.
async fn with_queue(app: &TestApp, blocking_pool: Arc<BusyQueue>) -> Arc<Services> {
    TestApp::start(Options { blocking_pool, ..app.peer() }).await.portal
}

#[tokio::test]
async fn recovery_code_is_not_counted_as_a_failed_attempt_if_the_server_is_overloaded() {
    for error in [WorkError::QueueFull, WorkError::ShareExceeded] {
        let app = TestApp::open().await;
        let (_, _, codes) = with_recovery_codes(&app).await;
        let queue = Arc::new(BusyQueue::new(error));
        let busy = with_queue(&app, queue.clone()).await;
        let ada = app.visitor().await;
        let ada = ada.begin_sign_in(ADA).await;

        for _ in 0..10 {
            let fault = busy.sign_in.verify_second_factor(&ada.context, &recovery(&codes[0])).await.internal_error();
            assert!(matches!(fault, InternalError::Work(rejected) if rejected == error), "{fault:?}");
        }

        assert_eq!(queue.refused(), 10);
        ada.submit_factor(&recovery(&codes[0])).await.done();
    }
}

mod slow {
    use super::*;

    /// The eleventh request is rejected before any code is hashed.
    #[tokio::test]
    async fn recovery_codes_can_be_generated_at_most_ten_times_per_hour() {
        let app = TestApp::open().await;
        let (ada, _, _) = with_recovery_codes(&app).await;
        let renew = async || app.portal.recovery_codes.generate(&ada.signed_in()).await;
        // The initial set of codes counts towards the limit of ten per hour.
        for _ in 1..10 {
            renew().await.done();
        }
        let queue = Arc::new(BusyQueue::new(WorkError::QueueFull));
        let busy = with_queue(&app, queue.clone()).await;

        let refusal = busy.recovery_codes.generate(&ada.signed_in()).await.refusal();

        assert_eq!(refusal, Refusal::TooManyChanges { until: app.now() + HOUR });
        assert_eq!(queue.refused(), 0);
    }
}
