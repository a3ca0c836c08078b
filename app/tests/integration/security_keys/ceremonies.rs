//! Ceremonies are single-use, bound to their session, and expire after five minutes.

use std::time::Duration;

use postern_core::engine::UseCaseError;
use postern_core::model::{KeyResponseError, Refusal};
use postern_core::testing::Authenticator;

use crate::security_keys::setup::{ORIGIN, TestApp, Visitor, done, key_error, refusal};

/// Spawns all futures and returns their results in order.
async fn concurrently<T: Send + 'static>(futures: Vec<impl Future<Output = T> + Send + 'static>) -> Vec<T> {
    let tasks: Vec<_> = futures.into_iter().map(tokio::spawn).collect();
    let mut answers = Vec::new();
    for task in tasks {
        answers.push(task.await.expect("no panic"));
    }
    answers
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn concurrent_copies_of_assertion_succeed_once() {
    // Without a sign count, only the single-use ceremony prevents replay.
    for counts in [true, false] {
        let visitor = Visitor::start().await;
        let mut key = Authenticator { increments_counter: counts, ..Authenticator::new(1) };
        visitor.register(&mut key).await;
        let options = visitor.start_sign_in().await;
        let answer = key.get(&options, ORIGIN, |_| {});
        let sent = (0..50).map(|_| {
            let (visitor, answer) = (visitor.clone(), answer.clone());
            async move { visitor.submit_assertion(&answer).await }
        });
        let answers = concurrently(sent.collect()).await;
        assert_eq!(answers.iter().filter(|answer| answer.is_ok()).count(), 1);
        for refused in answers.into_iter().filter(Result::is_err) {
            let reason = refusal(refused);
            assert!(
                matches!(reason, Refusal::BadAssertion(KeyResponseError::NoCeremony) | Refusal::Throttled { .. }),
                "{reason:?}"
            );
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn concurrent_copies_of_registration_succeed_once() {
    let visitor = Visitor::start().await;
    let options = visitor.start_registration().await;
    let answer = Authenticator::new(1).create(&options, ORIGIN, |_| {});
    let sent = (0..50).map(|_| {
        let (visitor, answer) = (visitor.clone(), answer.clone());
        async move { visitor.submit_registration(&answer).await }
    });
    let answers = concurrently(sent.collect()).await;
    assert_eq!(answers.iter().filter(|answer| answer.is_ok()).count(), 1);
    assert_eq!(visitor.keys().await.len(), 1);
}

#[tokio::test]
async fn overlapping_ceremonies_in_two_tabs_both_succeed() {
    let one = Visitor::start().await;
    let other = one.clone();
    let (mut first, mut second) = (Authenticator::new(1), Authenticator::new(2));
    let (here, there) = (one.start_registration().await, other.start_registration().await);
    done(other.submit_registration(&second.create(&there, ORIGIN, |_| {})).await);
    done(one.submit_registration(&first.create(&here, ORIGIN, |_| {})).await);
    let (here, there) = (one.start_sign_in().await, other.start_sign_in().await);
    done(other.submit_assertion(&second.get(&there, ORIGIN, |_| {})).await);
    done(one.submit_assertion(&first.get(&here, ORIGIN, |_| {})).await);
    let handles: Vec<_> = one.keys().await.into_iter().map(|key| key.state.user_handle).collect();
    assert_eq!(handles[0], handles[1]);
}

#[tokio::test]
async fn refused_response_consumes_ceremony() {
    let visitor = Visitor::start().await;
    let mut key = Authenticator::new(1);
    visitor.register(&mut key).await;
    let options = visitor.start_sign_in().await;
    let broken = key.get(&options, ORIGIN, |draft| draft.flags = 0);
    assert_eq!(key_error(visitor.submit_assertion(&broken).await), KeyResponseError::UserNotPresent);
    let right = key.get(&options, ORIGIN, |_| {});
    assert_eq!(key_error(visitor.submit_assertion(&right).await), KeyResponseError::NoCeremony);

    let options = visitor.start_registration().await;
    let mut new = Authenticator::new(2);
    let broken = new.create(&options, ORIGIN, |draft| draft.flags &= !1);
    assert_eq!(key_error(visitor.submit_registration(&broken).await), KeyResponseError::UserNotPresent);
    let right = new.create(&options, ORIGIN, |_| {});
    assert_eq!(key_error(visitor.submit_registration(&right).await), KeyResponseError::NoCeremony);
}

#[tokio::test]
async fn challenge_lives_five_minutes() {
    for (millis, passes) in [(299_999, true), (300_000, false)] {
        let delay = Duration::from_millis(millis);
        let visitor = Visitor::start().await;
        let mut key = Authenticator::new(1);
        let options = visitor.start_registration().await;
        visitor.app.clock.advance(delay);
        let answer = visitor.submit_registration(&key.create(&options, ORIGIN, |_| {})).await;
        if !passes {
            assert_eq!(key_error(answer), KeyResponseError::NoCeremony);
            visitor.register(&mut key).await;
        }
        let options = visitor.start_sign_in().await;
        visitor.app.clock.advance(delay);
        let answer = visitor.submit_assertion(&key.get(&options, ORIGIN, |_| {})).await;
        assert_eq!(answer.is_ok(), passes);
    }
}

#[tokio::test]
async fn ceremony_belongs_to_the_session_that_began_it() {
    let app = TestApp::open().await;
    let (ada, eve) = (app.visitor().await, app.visitor().await);
    let mut key = Authenticator::new(1);
    let options = ada.start_registration().await;
    let answer = key.create(&options, ORIGIN, |_| {});
    assert_eq!(key_error(eve.submit_registration(&answer).await), KeyResponseError::NoCeremony);
    assert!(eve.keys().await.is_empty());
    done(ada.submit_registration(&answer).await);

    eve.register(&mut Authenticator::new(2)).await;
    let options = ada.start_sign_in().await;
    let answer = key.get(&options, ORIGIN, |_| {});
    assert_eq!(key_error(eve.submit_assertion(&answer).await), KeyResponseError::NoCeremony);
    done(ada.submit_assertion(&answer).await);
}

#[tokio::test]
async fn registration_challenge_is_rejected_for_authentication() {
    let visitor = Visitor::start().await;
    let mut key = Authenticator::new(1);
    visitor.register(&mut key).await;
    let mut options = visitor.start_registration().await;
    options["publicKey"]["rpId"] = options["publicKey"]["rp"]["id"].clone();
    let answer = key.get(&options, ORIGIN, |_| {});
    assert_eq!(key_error(visitor.submit_assertion(&answer).await), KeyResponseError::NoCeremony);
}

#[tokio::test]
async fn challenges_are_rate_limited_but_not_counted_as_failures() {
    let visitor = Visitor::start().await;
    let mut key = Authenticator::new(1);
    visitor.register(&mut key).await;
    for _ in 0..50 {
        visitor.start_sign_in().await;
    }
    visitor.sign_in(&mut key).await;
    let until = loop {
        match visitor.app.portal.security_keys.begin_authentication(&visitor.visit).await {
            Ok(_) => {}
            Err(UseCaseError::Refused(Refusal::TooManyChallenges { until })) => break until,
            Err(other) => panic!("{other:?}"),
        }
    };
    visitor.app.clock.set(until);
    visitor.sign_in(&mut key).await;
}

#[tokio::test]
async fn five_invalid_assertions_trigger_back_off() {
    let visitor = Visitor::start().await;
    let mut key = Authenticator::new(1);
    visitor.register(&mut key).await;
    for _ in 0..5 {
        assert_eq!(
            key_error(visitor.try_sign_in(&mut key, |draft| draft.flags = 0).await),
            KeyResponseError::UserNotPresent
        );
    }
    let throttled = refusal(visitor.try_sign_in(&mut key, |_| {}).await);
    let Refusal::Throttled { until } = throttled else { panic!("{throttled:?}") };
    visitor.app.clock.set(until);
    visitor.sign_in(&mut key).await;
    visitor.sign_in(&mut key).await;
}
