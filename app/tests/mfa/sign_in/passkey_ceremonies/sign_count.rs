//! Clone detection by signature counter.

use postern_core::model::Refusal;
use postern_testing::Authenticator;

use crate::harness::{ORIGIN, ResultExt, Visitor};

/// The stored credential does not change, so the original key still works.
#[tokio::test]
async fn cloned_key_is_detected_by_its_outdated_signature_counter() {
    let visitor = Visitor::start().await;
    let mut key = Authenticator::new(1);
    let id = visitor.register(&mut key).await;
    let mut copy = key.clone();
    visitor.authenticate(&mut key).await;
    visitor.authenticate(&mut key).await;
    let before = visitor.keys().await.remove(0);
    assert_eq!(before.state.count, 3);
    let events = visitor.events().await;

    for _ in 0..2 {
        // The clone sends sign counts 2 and 3; neither exceeds the stored count of 3.
        assert_eq!(visitor.try_authenticate(&mut copy, |_| {}).await.refusal(), Refusal::Cloned { factor: id });
    }

    assert_eq!(visitor.events().await, events + 2, "its owner can see it");
    let after = visitor.keys().await.remove(0);
    assert_eq!((after.state, after.record.last_used_at), (before.state, before.record.last_used_at));
    visitor.authenticate(&mut key).await;
}

#[tokio::test]
async fn key_is_rejected_if_its_signature_counter_drops_to_zero() {
    let visitor = Visitor::start().await;
    let mut key = Authenticator::new(1);
    let id = visitor.register(&mut key).await;
    let zero = visitor.try_authenticate(&mut key, |draft| draft.count = 0).await;
    assert_eq!(zero.refusal(), Refusal::Cloned { factor: id });
}

#[tokio::test]
async fn key_without_sign_count_is_accepted_repeatedly() {
    let visitor = Visitor::start().await;
    let mut key = Authenticator { increments_counter: false, ..Authenticator::new(1) };
    visitor.register(&mut key).await;
    for _ in 0..3 {
        visitor.authenticate(&mut key).await;
    }
    assert_eq!(visitor.keys().await[0].state.count, 0);
}

#[tokio::test]
async fn key_is_rejected_after_its_signature_counter_has_reached_the_maximum() {
    let visitor = Visitor::start().await;
    let mut key = Authenticator::new(1);
    visitor.register(&mut key).await;
    visitor.try_authenticate(&mut key, |draft| draft.count = u32::MAX).await.done();
    let id = visitor.keys().await[0].record.id;
    let over = visitor.try_authenticate(&mut key, |draft| draft.count = u32::MAX).await;
    assert_eq!(over.refusal(), Refusal::Cloned { factor: id });
}

#[tokio::test]
async fn older_assertion_is_rejected_once_a_higher_sign_count_is_stored() {
    let visitor = Visitor::start().await;
    let mut key = Authenticator::new(1);
    let id = visitor.register(&mut key).await;
    let early = visitor.start_authentication().await;
    let late = visitor.start_authentication().await;
    let first = key.get(&early, ORIGIN, |_| {});
    let second = key.get(&late, ORIGIN, |_| {});

    visitor.submit_assertion(&second).await.done();

    assert_eq!(visitor.submit_assertion(&first).await.refusal(), Refusal::Cloned { factor: id });
}
