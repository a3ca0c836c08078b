//! Ceremonies are single-use, bound to their session, and expire after five minutes.

use std::time::Duration;

use postern_core::engine::UseCaseError;
use postern_core::model::{PasskeyError, Refusal};
use postern_testing::Authenticator;

use crate::harness::accounts::with_key;
use crate::harness::{ORIGIN, ResultExt, TestApp, Visitor};
use crate::sign_in::passkey_ceremonies::setup::passkey_error;

/// Spawns all futures and returns their results in order.
async fn concurrently<T: Send + 'static>(futures: Vec<impl Future<Output = T> + Send + 'static>) -> Vec<T> {
    let tasks: Vec<_> = futures.into_iter().map(tokio::spawn).collect();
    let mut results = Vec::new();
    for task in tasks {
        results.push(task.await.expect("no panic"));
    }
    results
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn assertion_sent_in_concurrent_requests_is_accepted_only_once() {
    // Without a sign count, only the single-use ceremony prevents replay.
    for has_sign_count in [true, false] {
        let visitor = Visitor::start().await;
        let mut key = Authenticator { increments_counter: has_sign_count, ..Authenticator::new(1) };
        visitor.register(&mut key).await;
        let options = visitor.start_authentication().await;
        let response = key.get(&options, ORIGIN, |_| {});

        let requests = (0..50).map(|_| {
            let visitor = visitor.clone();
            let response = response.clone();
            async move { visitor.submit_assertion(&response).await }
        });
        let results = concurrently(requests.collect()).await;

        assert_eq!(results.iter().filter(|response| response.is_ok()).count(), 1);
        for rejected in results.into_iter().filter(Result::is_err) {
            let reason = rejected.refusal();
            assert!(
                matches!(reason, Refusal::BadAssertion(PasskeyError::NoCeremony) | Refusal::Throttled { .. }),
                "{reason:?}"
            );
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn registration_response_sent_in_concurrent_requests_is_accepted_only_once() {
    let visitor = Visitor::start().await;
    let options = visitor.start_registration().await;
    let response = Authenticator::new(1).create(&options, ORIGIN, |_| {});

    let requests = (0..50).map(|_| {
        let visitor = visitor.clone();
        let response = response.clone();
        async move { visitor.submit_registration(&response).await }
    });
    let results = concurrently(requests.collect()).await;

    assert_eq!(results.iter().filter(|response| response.is_ok()).count(), 1);
    assert_eq!(visitor.keys().await.len(), 1);
}

#[tokio::test]
async fn two_tabs_can_register_and_use_security_keys_at_the_same_time() {
    let first_tab = Visitor::start().await;
    let other = first_tab.clone();
    let mut first = Authenticator::new(1);
    let mut second = Authenticator::new(2);

    let first_options = first_tab.start_registration().await;
    let second_options = other.start_registration().await;
    other.submit_registration(&second.create(&second_options, ORIGIN, |_| {})).await.done();
    first_tab.submit_registration(&first.create(&first_options, ORIGIN, |_| {})).await.done();

    let first_options = first_tab.start_authentication().await;
    let second_options = other.start_authentication().await;
    other.submit_assertion(&second.get(&second_options, ORIGIN, |_| {})).await.done();
    first_tab.submit_assertion(&first.get(&first_options, ORIGIN, |_| {})).await.done();

    let handles: Vec<_> = first_tab.keys().await.into_iter().map(|key| key.state.user_handle).collect();
    assert_eq!(handles[0], handles[1]);
}

#[tokio::test]
async fn challenge_cannot_be_answered_again_after_an_invalid_response() {
    let visitor = Visitor::start().await;
    let mut key = Authenticator::new(1);
    visitor.register(&mut key).await;
    let options = visitor.start_authentication().await;
    let broken = key.get(&options, ORIGIN, |draft| draft.flags = 0);
    assert_eq!(passkey_error(visitor.submit_assertion(&broken).await), PasskeyError::UserNotPresent);
    let valid = key.get(&options, ORIGIN, |_| {});
    assert_eq!(passkey_error(visitor.submit_assertion(&valid).await), PasskeyError::NoCeremony);

    let options = visitor.start_registration().await;
    let mut new = Authenticator::new(2);
    let broken = new.create(&options, ORIGIN, |draft| draft.flags &= !1);
    assert_eq!(passkey_error(visitor.submit_registration(&broken).await), PasskeyError::UserNotPresent);
    let valid = new.create(&options, ORIGIN, |_| {});
    assert_eq!(passkey_error(visitor.submit_registration(&valid).await), PasskeyError::NoCeremony);
}

#[tokio::test]
async fn challenge_expires_after_five_minutes() {
    for (millis, is_accepted) in [(299_999, true), (300_000, false)] {
        let delay = Duration::from_millis(millis);
        let visitor = Visitor::start().await;
        let mut key = Authenticator::new(1);

        let options = visitor.start_registration().await;
        visitor.app.clock.advance(delay);
        let response = visitor.submit_registration(&key.create(&options, ORIGIN, |_| {})).await;
        if !is_accepted {
            assert_eq!(passkey_error(response), PasskeyError::NoCeremony);
            visitor.register(&mut key).await;
        }

        let options = visitor.start_authentication().await;
        visitor.app.clock.advance(delay);
        let response = visitor.submit_assertion(&key.get(&options, ORIGIN, |_| {})).await;
        assert_eq!(response.is_ok(), is_accepted);
    }
}

#[tokio::test]
async fn challenge_can_be_answered_only_by_the_session_that_requested_it() {
    let app = TestApp::open().await;
    let ada = app.visitor().await;
    let eve = app.visitor().await;
    let mut key = Authenticator::new(1);
    let options = ada.start_registration().await;
    let response = key.create(&options, ORIGIN, |_| {});
    assert_eq!(passkey_error(eve.submit_registration(&response).await), PasskeyError::NoCeremony);
    assert!(eve.keys().await.is_empty());
    ada.submit_registration(&response).await.done();

    eve.register(&mut Authenticator::new(2)).await;
    let options = ada.start_authentication().await;
    let response = key.get(&options, ORIGIN, |_| {});
    assert_eq!(passkey_error(eve.submit_assertion(&response).await), PasskeyError::NoCeremony);
    ada.submit_assertion(&response).await.done();
}

#[tokio::test]
async fn registration_challenge_is_rejected_for_authentication() {
    let visitor = Visitor::start().await;
    let mut key = Authenticator::new(1);
    visitor.register(&mut key).await;
    let mut options = visitor.start_registration().await;
    options["publicKey"]["rpId"] = options["publicKey"]["rp"]["id"].clone();
    let response = key.get(&options, ORIGIN, |_| {});
    assert_eq!(passkey_error(visitor.submit_assertion(&response).await), PasskeyError::NoCeremony);
}

/// Requests for challenges have their own rate limit.
#[tokio::test]
async fn unanswered_challenges_do_not_count_as_failed_attempts() {
    let visitor = Visitor::start().await;
    let mut key = Authenticator::new(1);
    visitor.register(&mut key).await;

    for _ in 0..50 {
        visitor.start_authentication().await;
    }
    visitor.authenticate(&mut key).await;

    let until = loop {
        match visitor.app.portal.passkeys.begin_authentication(&visitor.context).await {
            Ok(_) => {}
            Err(UseCaseError::Refused(Refusal::TooManyChallenges { until })) => break until,
            Err(other) => panic!("{other:?}"),
        }
    };

    visitor.app.clock.set(until);
    visitor.authenticate(&mut key).await;
}

#[tokio::test]
async fn invalid_assertions_from_a_stolen_session_do_not_block_the_owners_key() {
    let app = TestApp::open().await;
    let (ada, mut key) = with_key(&app).await;

    let thief = ada.with_copied_cookie();
    for _ in 0..6 {
        let forged = Authenticator::new(9).get(&thief.start_authentication().await, ORIGIN, |_| {});
        assert_eq!(passkey_error(thief.submit_assertion(&forged).await), PasskeyError::UnknownKey);
    }

    ada.authenticate(&mut key).await;
}

#[tokio::test]
async fn visitor_is_throttled_after_five_invalid_assertions() {
    let visitor = Visitor::start().await;
    let mut key = Authenticator::new(1);
    visitor.register(&mut key).await;

    for _ in 0..5 {
        assert_eq!(
            passkey_error(visitor.try_authenticate(&mut key, |draft| draft.flags = 0).await),
            PasskeyError::UserNotPresent
        );
    }
    let throttled = visitor.try_authenticate(&mut key, |_| {}).await.refusal();
    let Refusal::Throttled { until } = throttled else { panic!("{throttled:?}") };

    visitor.app.clock.set(until);
    visitor.authenticate(&mut key).await;
    visitor.authenticate(&mut key).await;
}
