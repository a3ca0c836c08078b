//! TOTP replay protection and clock skew.

use std::time::Duration;

use postern_core::model::{Refusal, Timestamp};

use crate::harness::{ExpectAnswer, TestApp};

const STEP: Duration = Duration::from_secs(30);

/// Returns the time of the next usable code from a replay refusal.
fn fresh_at(refusal: Refusal) -> Timestamp {
    match refusal {
        Refusal::Replayed { fresh_at: Some(at), .. } => at,
        other => panic!("no replay: {other:?}"),
    }
}

#[tokio::test]
async fn older_step_after_a_newer_one_is_a_replay() {
    let app = TestApp::open().await;
    let ada = app.visitor().await;
    let phone = ada.enrol_totp().await;
    app.advance(STEP * 2);
    let (older, newer) = (phone.code(app.now()), phone.code_steps_away(1, app.now()));
    ada.submit_totp(&newer).await.done();
    let step_ends = Timestamp::from_secs(1_000_000_020) + STEP * 3;
    assert_eq!(fresh_at(ada.submit_totp(&older).await.refusal()), step_ends + STEP);
    app.advance(STEP * 2);
    ada.pass_totp(&phone).await.done();
}

#[tokio::test]
async fn confirmation_consumes_current_and_previous_step() {
    let app = TestApp::open().await;
    let ada = app.visitor().await;
    let phone = ada.start_totp().await;
    let (before, confirming) = (phone.code_steps_away(-1, app.now()), phone.code(app.now()));
    ada.submit_totp(&confirming).await.done();
    for consumed in [confirming, before] {
        fresh_at(ada.submit_totp(&consumed).await.refusal());
    }
    let next = phone.code_steps_away(1, app.now());
    ada.submit_totp(&next).await.done();
}

#[tokio::test]
async fn one_step_before_and_after_passes_and_two_do_not() {
    let app = TestApp::open().await;
    let ada = app.visitor().await;
    let phone = ada.enrol_totp().await;
    app.advance(STEP * 4);
    for (steps, passes) in [(-2, false), (2, false), (-1, true), (0, true), (1, true)] {
        let code = phone.code_steps_away(steps, app.now());
        assert_eq!(ada.submit_totp(&code).await.is_ok(), passes, "{steps}");
    }
}

#[tokio::test]
async fn without_skew_only_the_present_step_passes() {
    let app = TestApp::with_skew(0).await;
    let ada = app.visitor().await;
    let phone = ada.enrol_totp().await;
    app.advance(STEP * 4);
    for (steps, passes) in [(-1, false), (1, false), (0, true)] {
        let code = phone.code_steps_away(steps, app.now());
        assert_eq!(ada.submit_totp(&code).await.is_ok(), passes, "{steps}");
    }
    assert_eq!(fresh_at(ada.pass_totp(&phone).await.refusal()), Timestamp::from_secs(1_000_000_020) + STEP * 5);
}
