//! Tests for WebAuthn and U2F ceremony storage and security key attempts.

use postern_core::engine::ceremony::CeremonyKind::{Authentication, Registration, U2fAuthentication, U2fRegistration};
use postern_core::engine::ceremony::{PasskeyAttempt, begin_passkey_attempt, store, take};
use postern_core::model::PasskeyError;
use postern_core::rules::limits::CEREMONY_LIFETIME;

use super::*;

/// Begins an attempt for which only security key 1 is eligible.
async fn begin(context: &Context) -> Result<PasskeyAttempt<u8>> {
    let counted = count_attempt(context, &KEY, NOW).await?;
    begin_passkey_attempt(context, counted, ("ada", Authentication), "hash", |key| key.credential_id == [1], NOW).await
}

#[tokio::test]
async fn ceremony_is_single_use_and_bound_to_user_kind_and_challenge() {
    let records = Context::new(&[]).await.records;
    let kinds = [Registration, Authentication, U2fRegistration, U2fAuthentication];
    for (number, kind) in (0_u8..).zip(kinds) {
        store(&records, ("ada", kind), "hash", &number, NOW).await.expect("a write");
    }

    for (number, kind) in (0_u8..).zip(kinds) {
        for (slot, hash, expected) in
            [("bob", "hash", None), ("ada", "other", None), ("ada", "hash", Some(number)), ("ada", "hash", None)]
        {
            assert_eq!(take(&records, (slot, kind), hash, NOW).await.expect("a read"), expected, "{kind:?}");
        }
    }
}

#[tokio::test]
async fn expired_ceremony_is_not_found() {
    let records = Context::new(&[]).await.records;
    let expires_at = NOW + CEREMONY_LIFETIME;

    for (now, expected) in [(expires_at - MILLISECOND, Some(7_u8)), (expires_at, None)] {
        store(&records, ("ada", Registration), "hash", &7_u8, NOW).await.expect("a write");
        assert_eq!(take(&records, ("ada", Registration), "hash", now).await.expect("a read"), expected);
    }
}

#[tokio::test]
async fn challenges_are_rate_limited_per_user() {
    let records = Context::new(&[]).await.records;
    let request = |slot| store(&records, (slot, Registration), "hash", &7_u8, NOW);
    for _ in 0..60 {
        request("ada").await.expect("a write");
    }
    assert_eq!(refusal(request("ada").await), Refusal::TooManyChallenges { until: NOW + Duration::from_mins(5) });
    request("bob").await.expect("a write");
}

#[tokio::test]
async fn key_attempt_is_counted_and_consumes_its_ceremony() {
    let context = Context::new(&[key(1), key(2), code(3)]).await;
    store(&context.records, ("ada", Authentication), "hash", &7_u8, NOW).await.expect("a write");
    let attempt = begin(&context).await.expect("an attempt");
    assert_eq!((attempt.keys.len(), attempt.ceremony), (1, 7));
    assert_eq!(refusal(begin(&context).await), Refusal::BadAssertion(PasskeyError::NoCeremony));
    assert_eq!(context.failures(&KEY).await, 2);
}

#[tokio::test]
async fn key_attempt_without_an_eligible_key_is_not_counted() {
    let context = Context::new(&[key(2)]).await;
    assert_eq!(refusal(begin(&context).await), Refusal::NotEnrolled);
    assert_eq!(context.failures(&KEY).await, 0);
}

#[tokio::test]
async fn key_attempt_is_refunded_if_its_ceremony_cannot_be_loaded() {
    let context = Context::new(&[key(1)]).await;
    context.store.inject("take", 1);
    assert!(matches!(internal_error(begin(&context).await), InternalError::Store(_)));
    assert_eq!(context.failures(&KEY).await, 0);
}
