//! Idempotent form submissions: a duplicate receives the original response.

use std::net::IpAddr;
use std::time::Duration;

use postern_core::model::{Network, Timestamp};
use postern_core::rules::limits::CLOCK_SKEW;
use postern_web::session::{
    Lease, MAX_OUTCOME_BYTES, OUTCOME_TTL, Submission, SubmissionState, SubmissionToken, Submitter, TOKEN_TTL,
};

use crate::harness::accounts::{MILLISECOND, MINUTE};
use crate::harness::{ResultExt, TestApp, Visitor, concurrently};

const FORM: &str = "/forms/sign-in/check";
const OUTCOME: &[u8] = b"see other: postern=a-new-session";

fn identify(visitor: &Visitor, body: &str) -> Submission {
    visitor.app.portal.submissions.identify(Submitter::Session(visitor.context.session.handle), FORM, body.as_bytes())
}

/// Returns a form body with a new submission token.
fn form(app: &TestApp) -> String {
    format!("submission={}&code=123456", app.portal.submissions.new_token().as_str())
}

async fn begin_submission(visitor: &Visitor, body: &str) -> SubmissionState {
    visitor.app.portal.submissions.begin(&identify(visitor, body)).await.done()
}

async fn acquire_lease(visitor: &Visitor, body: &str) -> Lease {
    match begin_submission(visitor, body).await {
        SubmissionState::First(lease) => lease,
        other => panic!("not the first: {other:?}"),
    }
}

async fn finish(visitor: &Visitor, body: &str, lease: Lease) {
    visitor.app.portal.submissions.finish(&identify(visitor, body), lease, Some(OUTCOME)).await.expect("stored");
}

#[tokio::test]
async fn concurrent_duplicates_run_once_and_share_outcome() {
    for count in [2, 20] {
        let app = TestApp::open().await;
        let first = app.visitor().await;
        let other = app.second_instance().await;
        let body = form(&app);
        let state = concurrently((0..count).map(|number| {
            let app = if number % 2 == 0 { app.clone() } else { other.clone() };
            let visitor = first.via(&app);
            let body = body.clone();
            async move { begin_submission(&visitor, &body).await }
        }));

        let mut leased: Vec<Lease> = Vec::new();
        for state in state.await {
            match state {
                SubmissionState::First(lease) => leased.push(lease),
                SubmissionState::Running => {}
                other => panic!("{other:?}"),
            }
        }

        assert_eq!(leased.len(), 1, "of {count}");

        finish(&first, &body, leased.remove(0)).await;
        for app in [&app, &other] {
            let duplicate = begin_submission(&first.via(app), &body).await;
            assert!(matches!(&duplicate, SubmissionState::Done(Some(outcome)) if outcome == OUTCOME), "{duplicate:?}");
        }
    }
}

#[tokio::test]
async fn cached_response_expires_after_two_minutes_but_duplicate_is_still_detected() {
    let app = TestApp::open().await;
    let visitor = app.visitor().await;
    let body = form(&app);
    let lease = acquire_lease(&visitor, &body).await;
    finish(&visitor, &body, lease).await;

    app.advance_to_just_before(OUTCOME_TTL);
    assert!(matches!(begin_submission(&visitor, &body).await, SubmissionState::Done(Some(_))));

    app.advance(MILLISECOND);
    assert!(matches!(begin_submission(&visitor, &body).await, SubmissionState::Done(None)));

    app.advance_to_just_before(TOKEN_TTL.saturating_sub(OUTCOME_TTL));
    assert!(
        matches!(begin_submission(&visitor, &body).await, SubmissionState::Done(None)),
        "as long as the token is good"
    );
}

#[tokio::test]
async fn same_token_in_other_session_is_new_submission() {
    let app = TestApp::open().await;
    let visitor = app.visitor().await;
    let other = app.visitor().await;
    let body = form(&app);
    let lease = acquire_lease(&visitor, &body).await;
    finish(&visitor, &body, lease).await;
    acquire_lease(&other, &body).await;
}

#[tokio::test]
async fn different_body_or_token_is_new_submission() {
    let app = TestApp::open().await;
    let visitor = app.visitor().await;
    let body = form(&app);
    let lease = acquire_lease(&visitor, &body).await;
    finish(&visitor, &body, lease).await;
    acquire_lease(&visitor, &body.replace("123456", "654321")).await;
    acquire_lease(&visitor, &form(&app)).await;
}

#[tokio::test]
async fn released_submission_can_be_retried() {
    let app = TestApp::open().await;
    let visitor = app.visitor().await;
    let body = form(&app);
    let lease = acquire_lease(&visitor, &body).await;
    app.portal.submissions.release(&identify(&visitor, &body), lease).await.expect("released");
    acquire_lease(&visitor, &body).await;
}

#[tokio::test]
async fn expired_lease_can_be_reacquired_and_its_late_result_is_ignored() {
    let app = TestApp::open().await;
    let visitor = app.visitor().await;
    let body = form(&app);
    let expired_lease = acquire_lease(&visitor, &body).await;

    app.advance_to_just_before(Duration::from_secs(30));
    assert!(matches!(begin_submission(&visitor, &body).await, SubmissionState::Running));

    app.advance(MILLISECOND);
    let next = acquire_lease(&visitor, &body).await;
    finish(&visitor, &body, expired_lease).await;
    assert!(matches!(begin_submission(&visitor, &body).await, SubmissionState::Running));

    finish(&visitor, &body, next).await;
    assert!(matches!(begin_submission(&visitor, &body).await, SubmissionState::Done(Some(_))));
}

#[tokio::test]
async fn lease_from_a_clock_within_the_tolerated_skew_is_respected() {
    let app = TestApp::open().await;
    let visitor = app.visitor().await;
    let now = app.now();

    for skew in [MILLISECOND, CLOCK_SKEW] {
        let body = form(&app);
        app.clock.set(now + skew);
        acquire_lease(&visitor, &body).await;
        app.clock.set(now);
        let duplicate = begin_submission(&visitor, &body).await;
        assert!(matches!(duplicate, SubmissionState::Running), "{skew:?}: {duplicate:?}");
    }
}

#[tokio::test]
async fn lease_from_the_future_is_ignored() {
    let app = TestApp::open().await;
    let visitor = app.visitor().await;
    let now = app.now();
    let body = form(&app);
    app.clock.set(now + Duration::from_hours(365 * 24));
    acquire_lease(&visitor, &body).await;

    app.clock.set(now);
    acquire_lease(&visitor, &body).await;
}

#[tokio::test]
async fn oversized_outcome_is_not_stored() {
    let app = TestApp::open().await;
    let visitor = app.visitor().await;

    for (size, is_stored) in [(MAX_OUTCOME_BYTES, true), (MAX_OUTCOME_BYTES + 1, false)] {
        let body = form(&app);
        let submission = identify(&visitor, &body);
        let lease = acquire_lease(&visitor, &body).await;
        app.portal.submissions.finish(&submission, lease, Some(&vec![b'x'; size])).await.expect("done");

        let duplicate = begin_submission(&visitor, &body).await;

        assert!(matches!(duplicate, SubmissionState::Done(outcome) if outcome.is_some() == is_stored), "{size}");
    }
}

#[tokio::test]
async fn tracked_submissions_are_limited_per_session_and_network() {
    let app = TestApp::open().await;
    let visitor = app.visitor().await;
    for _ in 0..60 {
        acquire_lease(&visitor, &form(&app)).await;
    }
    assert!(matches!(begin_submission(&visitor, &form(&app)).await, SubmissionState::Unprotected));
    app.advance(MINUTE * 10);
    acquire_lease(&visitor, &form(&app)).await;

    let submitter = Submitter::Network(Network::LOCAL);
    let begin = async |body: String| {
        let submission = app.portal.submissions.identify(submitter, "/quorum", body.as_bytes());
        app.portal.submissions.begin(&submission).await.done()
    };
    for _ in 0..60 {
        assert!(matches!(begin(form(&app)).await, SubmissionState::First(_)));
    }
    assert!(matches!(begin(form(&app)).await, SubmissionState::Unprotected));
}

#[tokio::test]
async fn submission_limit_per_ipv6_48_is_ten_times_the_network_limit() {
    let app = TestApp::open().await;
    let begin = async |address: String| {
        let submitter = Submitter::Network(Network::from(address.parse::<IpAddr>().expect("an address")));
        let submission = app.portal.submissions.identify(submitter, "/quorum", form(&app).as_bytes());
        app.portal.submissions.begin(&submission).await.done()
    };

    for number in 0..600 {
        let state = begin(format!("2001:db8:7:{:x}::1", number % 20)).await;
        assert!(matches!(state, SubmissionState::First(_)), "{number}: {state:?}");
    }

    assert!(matches!(begin("2001:db8:7:ffff::1".to_owned()).await, SubmissionState::Unprotected));
    assert!(matches!(begin("2001:db8:8::1".to_owned()).await, SubmissionState::First(_)), "another site");
}

#[tokio::test]
async fn cached_response_is_encrypted_in_store() {
    let app = TestApp::open().await;
    let visitor = app.visitor().await;
    let body = form(&app);

    let lease = acquire_lease(&visitor, &body).await;
    finish(&visitor, &body, lease).await;

    for text in [OUTCOME, body.as_bytes(), b"a-new-session"] {
        assert!(!app.store.contains_bytes(text));
    }
}

#[test]
fn token_parses_only_when_well_formed_and_expires_after_ttl() {
    for bad in
        ["", "-", "1000000000-", "x-AAAAAAAAAAAAAAAAAAAAAA", "1000000000-AAAA", "1000000000AAAAAAAAAAAAAAAAAAAAAA"]
    {
        assert!(SubmissionToken::parse(bad).is_none(), "{bad}");
    }

    let token = SubmissionToken::parse("1000000000-AAAAAAAAAAAAAAAAAAAAAA").expect("a token");
    let issued_at = Timestamp::from_secs(1_000_000_000);
    assert!(!token.is_too_old(issued_at + TOKEN_TTL - MILLISECOND) && token.is_too_old(issued_at + TOKEN_TTL));
}

#[test]
fn form_path_constants_match_registered_server_functions() {
    use postern_web::ui::path::*;
    for path in [
        BEGIN_SESSION,
        END_SESSION,
        SIGN_OUT,
        SWITCH_ACCOUNT,
        CHOOSE_LANGUAGE,
        OPEN_LINK,
        NEW_RECOVERY_CODES,
        OPEN_DEMO_CONSOLE,
    ] {
        assert!(leptos::server_fn::axum::server_fn_paths().any(|(declared, _)| declared == path), "{path}");
    }
}
