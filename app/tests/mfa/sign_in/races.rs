//! Sign-ins that race with each other or with account changes.

use postern_core::engine::{Result, UseCaseError};
use postern_core::factor::totp::KIND;
use postern_core::model::Refusal;
use postern_identity::sessions::CompletedSignIn;
use postern_sign_in::SignInOutcome;

use crate::harness::accounts::{BOB, MINUTE, email_account, recovery, totp, with_recovery_codes, with_totp};
use crate::harness::{ADA, ResultExt, TestApp, Visitor, after, code, concurrently};

const CONCURRENT_REQUESTS: usize = 50;

/// Counts the successes and asserts that there was no internal error.
fn count_accepted(results: &[Result<CompletedSignIn>]) -> usize {
    assert!(
        !results.iter().any(|answer| matches!(answer, Err(UseCaseError::InternalError(_)))),
        "internal error in {results:?}"
    );
    results.iter().filter(|answer| answer.is_ok()).count()
}

/// Returns browsers with a pending sign-in.
async fn pending_sign_ins(app: &TestApp, browsers: usize) -> Vec<Visitor> {
    let mut pending_browser = Vec::new();
    for _ in 0..browsers {
        let visitor = app.visitor().await;
        let visitor = visitor.begin_sign_in(ADA).await;
        pending_browser.push(visitor);
    }
    pending_browser
}

/// Submits one code concurrently from 50 tabs of ten browsers, across two instances.
async fn race(app: &TestApp, input: &str, is_recovery_code: bool) -> Vec<Result<CompletedSignIn>> {
    let browsers = pending_sign_ins(app, 10).await;
    let instances = [app.clone(), app.second_instance().await];
    concurrently((0..CONCURRENT_REQUESTS).map(|task_index| {
        let tab = browsers[task_index % browsers.len()].via(&instances[task_index / 25]);
        let answer = if is_recovery_code { recovery(input) } else { totp(input) };
        async move { tab.submit_factor(&answer).await }
    }))
    .await
}

#[tokio::test]
async fn concurrent_sign_ins_with_the_same_totp_code_create_only_one_session() {
    let app = TestApp::open().await;
    let (ada, phone) = with_totp(&app).await;
    let results = race(&app, &phone.code(app.now()), false).await;
    assert_eq!(count_accepted(&results), 1);
    assert_eq!(ada.sessions().await, 2);
    let replayed =
        |answer: &&Result<CompletedSignIn>| matches!(answer, Err(UseCaseError::Refused(Refusal::Replayed { .. })));
    assert!(results.iter().filter(replayed).count() >= 4, "the race was not run: {results:?}");
}

#[tokio::test]
async fn concurrent_sign_ins_with_the_same_recovery_code_create_only_one_session() {
    let app = TestApp::open().await;
    let (ada, _, codes) = with_recovery_codes(&app).await;
    let results = race(&app, &codes[0], true).await;
    assert_eq!(count_accepted(&results), 1);
    assert_eq!(ada.sessions().await, 2);
    let state = app.portal.identity.sessions.load_state(&ada.context).await.done();
    assert_eq!(state.recovery_codes_left().expect("a readable set"), Some(9));
}

#[tokio::test]
async fn concurrent_sign_ins_with_the_same_email_code_create_only_one_session() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    let visitor = app.visitor().await;
    visitor.request_sign_in(ADA).await.done();
    let digits = visitor.emailed_code().await;
    let instances = [app.clone(), app.second_instance().await];

    let results = concurrently((0..CONCURRENT_REQUESTS).map(|task_index| {
        let tab = visitor.via(&instances[task_index % 2]);
        let digits = digits.clone();
        async move { tab.submit_sign_in_code(&digits).await }
    }))
    .await;

    assert_eq!(results.iter().filter(|answer| matches!(answer, Ok(SignInOutcome::SignedIn(_)))).count(), 1);
    assert!(!results.iter().any(|answer| matches!(answer, Err(UseCaseError::InternalError(_)))));
    assert_eq!(ada.sessions().await, 2);
}

/// Races a sign-in against `change` at various offsets and asserts that no session survives. Returns how many sign-ins
/// were accepted and rejected.
async fn race_sign_in<F: Future<Output = bool> + Send + 'static>(change: impl Fn(Visitor) -> F) -> (usize, usize) {
    let mut successes = 0;
    let mut refusals = 0;
    for (sign_in_delay, change_delay) in
        [0, 2, 5].map(|calls| (0, calls)).into_iter().chain((1..54).step_by(3).map(|calls| (calls, 0)))
    {
        let app = TestApp::open().await;
        let (ada, phone) = with_totp(&app).await;
        app.advance(MINUTE);
        let visitor = app.visitor().await;
        let visitor = visitor.begin_sign_in(ADA).await;
        let correct_code = totp(&phone.code(app.now()));
        let browser = visitor.clone();
        let change = change(ada);
        let sign_in_task =
            tokio::spawn(after(sign_in_delay, async move { browser.submit_factor(&correct_code).await }));
        let change_task = tokio::spawn(after(change_delay, change));
        let signed_in = sign_in_task.await.expect("no panic");
        let changed = change_task.await.expect("no panic");
        assert!(changed, "the change must succeed");
        match signed_in {
            Ok(signed_in) => {
                successes += 1;
                assert!(
                    !visitor.with_session(signed_in).has_valid_session().await,
                    "both, after {sign_in_delay} or {change_delay} calls"
                );
            }
            rejected => {
                refusals += 1;
                let refusal = rejected.refusal();
                assert!(matches!(refusal, Refusal::NotEnrolled | Refusal::NoSignIn), "{refusal:?}");
            }
        }
    }
    (successes, refusals)
}

#[tokio::test]
async fn removing_a_factor_invalidates_a_concurrent_sign_in() {
    let (successes, refusals) = race_sign_in(|ada| async move { ada.remove(&KIND).await.is_ok() }).await;
    assert!(successes > 0 && refusals > 0, "{successes} {refusals}");
}

#[tokio::test]
async fn changing_the_email_address_invalidates_a_concurrent_sign_in() {
    let change = |ada: Visitor| async move {
        ada.app.portal.accounts.begin_address_change(&ada.signed_in(), BOB).await.done();
        let digits = code(&ada.emailed_code().await);
        ada.app.portal.accounts.finish_address_change(&ada.signed_in(), &digits).await.is_ok()
    };
    let (successes, refusals) = race_sign_in(change).await;
    assert!(successes > 0 && refusals > 0, "{successes} {refusals}");
}

#[tokio::test]
async fn deleting_the_account_invalidates_a_concurrent_sign_in() {
    let change =
        |ada: Visitor| async move { ada.app.portal.accounts.delete(&ada.signed_in(), ADA, true).await.is_ok() };
    let (successes, refusals) = race_sign_in(change).await;
    assert!(successes > 0 && refusals > 0, "{successes} {refusals}");
}
