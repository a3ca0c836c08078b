//! Tests for attempt counting, replay protection, and the handling of store errors and write conflicts.

mod ceremonies;
mod fixture;
mod records;
mod transactions;

use std::time::Duration;

use postern_core::engine::*;
use postern_core::factor::Submission;
use postern_core::factor::passkey::KIND as KEY;
use postern_core::model::{NextAttempt, Refusal};
use postern_core::port::Store;
use postern_core::rules::limits::ENROLMENT_LIFETIME;
use postern_testing::Log;

use self::fixture::*;

const MILLISECOND: Duration = Duration::from_millis(1);

fn wrong(next: NextAttempt) -> Refusal {
    Refusal::Wrong { next, hint: None }
}

#[tokio::test]
async fn correct_code_resets_failures_logs_event_and_updates_user() {
    let context = Context::new(&[code(1), code(2), code(3)]).await;
    let later = NOW + BACKOFF;
    refusal(submit(&context, 0, NOW).await);

    let verified = submit(&context, 2, later).await.expect("a success");
    assert_eq!((verified.id, verified.kind, verified.confirmed_now), (id(2), CODE, false));
    assert_eq!(context.failures(&CODE).await, 0);
    assert_eq!(context.store.recent(&context.log, 10, later).await.expect("a log"), [b"factor 2"]);

    let user = context.user(NOW + USER_TTL).await.expect("a renewed user");
    assert_eq!((user.factors[1].confirmed_at, user.factors[1].last_used_at), (Some(NOW), Some(later)));
    assert!(context.user(later + USER_TTL).await.is_none());
}

#[tokio::test]
async fn replay_is_detected_when_user_has_multiple_factors() {
    let context = Context::new(&[code(1), code(2), code(3)]).await;
    submit(&context, 2, NOW).await.expect("a success");
    assert_eq!(
        refusal(submit(&context, 2, NOW).await),
        Refusal::Replayed { fresh_at: None, next: NextAttempt::Left(2) }
    );
    assert_eq!(context.failures(&CODE).await, 1);
}

#[tokio::test]
async fn wrong_codes_trigger_backoff_then_lockout_per_factor_kind() {
    let context = Context::new(&[code(1)]).await;
    let until = NOW + BACKOFF;

    for next in [NextAttempt::Left(2), NextAttempt::Left(1), NextAttempt::At(until)] {
        assert_eq!(refusal(submit(&context, 0, NOW).await), wrong(next));
    }
    assert_eq!(refusal(submit(&context, 1, until - MILLISECOND).await), Refusal::Throttled { until });
    assert_eq!(refusal(submit(&context, 0, until).await), wrong(NextAttempt::Never));
    assert_eq!(refusal(submit(&context, 1, until + BACKOFF * 10).await), Refusal::Blocked);
    assert_eq!((context.failures(&CODE).await, context.failures(&KEY).await), (4, 0));
}

#[tokio::test]
async fn code_is_accepted_if_the_context_lifts_the_lockout() {
    let context = HookedContext::new(&[code(1)]).await;
    assert_eq!(refusal(submit(&context, 0, NOW).await), wrong(NextAttempt::Never));
    submit(&context, 1, NOW).await.expect("a success");
}

#[tokio::test]
async fn wrong_code_returns_hint_only_while_enrolment_is_pending() {
    let context = Context::new(&[code(1), unconfirmed(code(2))]).await;

    assert_eq!(
        refusal(submit(&context, 0, NOW).await),
        Refusal::Wrong { next: NextAttempt::Left(2), hint: Some(HINT) }
    );
    let just_before_expiry = NOW + ENROLMENT_LIFETIME - MILLISECOND;
    assert!(submit(&context, 2, just_before_expiry).await.expect("a success").confirmed_now);
    assert_eq!(refusal(submit(&context, 0, just_before_expiry).await), wrong(NextAttempt::Left(2)));
}

#[tokio::test]
async fn code_without_a_usable_factor_is_rejected_and_not_counted() {
    for (record, now) in [(key(1), NOW), (unconfirmed(code(1)), NOW + ENROLMENT_LIFETIME), (code(1), NOW + USER_TTL)] {
        let context = Context::new(&[record]).await;
        assert_eq!(refusal(submit(&context, 1, now).await), Refusal::NotEnrolled);
        assert_eq!(context.failures(&CODE).await, 0);
    }
}

#[tokio::test]
async fn unauthorized_attempt_is_rejected_without_consuming_code() {
    let mut context = Context::new(&[code(1)]).await;
    context.admission = Err(Refusal::NoSession);
    assert_eq!(refusal(submit(&context, 1, NOW).await), Refusal::NoSession);
    context.admission = Ok(());
    submit(&context, 1, NOW).await.expect("a success");
}

#[tokio::test]
async fn correct_code_is_rejected_if_the_context_excludes_its_factor() {
    let context = HookedContext::new(&[code(2), code(9)]).await;
    assert_eq!(refusal(submit(&context, 9, NOW).await), wrong(NextAttempt::Never));
    submit(&context, 2, NOW).await.expect("a success");
}

#[tokio::test]
async fn concurrent_attempts_with_one_code_succeed_once() {
    let context = Context::new(&[code(1)]).await;
    let first = count_attempt(&context, &CODE, NOW).await.expect("an attempt");
    let second = count_attempt(&context, &CODE, NOW).await.expect("an attempt");
    assert_eq!((first.attempt(), second.attempt()), (1, 2));
    let submission = Submission::Code(&"000001".parse().expect("a code"));
    verify(&context, &CODE, &submission, first, NOW).await.expect("a success");
    assert!(matches!(refusal(verify(&context, &CODE, &submission, second, NOW).await), Refusal::Replayed { .. }));
}

#[tokio::test]
async fn conflicting_write_is_retried_up_to_the_limit() {
    let context = Context::new(&[code(1)]).await;
    context.store.inject("conflict", MAX_WRITE_ATTEMPTS);
    assert!(matches!(internal_error(submit(&context, 1, NOW).await), InternalError::Contended));
    assert_eq!(context.failures(&CODE).await, 0);
    context.store.inject("conflict", MAX_WRITE_ATTEMPTS - 1);
    submit(&context, 1, NOW).await.expect("a success");
}

#[tokio::test]
async fn store_error_refunds_only_its_own_attempt() {
    for faults in [&["attempt"][..], &["commit"], &["conflict", "load"]] {
        let context = Context::new(&[code(1)]).await;
        refusal(submit(&context, 0, NOW).await);

        for fault in faults {
            context.store.inject(fault, 1);
        }

        assert!(matches!(internal_error(submit(&context, 1, NOW).await), InternalError::Store(_)), "{faults:?}");
        assert_eq!(context.failures(&CODE).await, 1, "{faults:?}");
        submit(&context, 1, NOW).await.expect("an unused code");
    }
}

#[tokio::test]
async fn failed_attempt_refund_is_retried_twice() {
    for (faults, failures) in [(2, 0), (3, 1)] {
        let context = Context::new(&[code(1)]).await;
        context.store.inject("commit", 1);
        context.store.inject(stringify!(refund_attempt), faults);
        assert_eq!(internal_error(submit(&context, 1, NOW).await).to_string(), "store: commit");
        assert_eq!(context.failures(&CODE).await, failures);
    }
}

#[tokio::test]
async fn cloned_key_counts_as_failure_even_if_notification_fails() {
    let context = HookedContext::new(&[key(1), key(2), key(3)]).await;
    assert_eq!(refusal(submit_assertion(&context, 2, 5, false).await), Refusal::Cloned { factor: id(2) });
    assert_eq!(*context.notifications.lock().expect("a lock"), ["factor 2 cloned"]);
    context.inner.store.inject("ping", 1);
    internal_error(submit_assertion(&context, 2, 5, false).await);
    assert_eq!(context.inner.failures(&KEY).await, 1);
}

#[tokio::test]
async fn assertion_is_accepted_even_if_notification_fails() {
    let context = HookedContext::new(&[key(1)]).await;
    context.inner.store.inject("ping", 1);
    submit_assertion(&context, 1, 6, true).await.expect("a success");
    assert_eq!(*context.notifications.lock().expect("a lock"), ["factor 1 became synced"]);
}

#[tokio::test]
async fn default_on_notice_hook_writes_to_auth_log() {
    let (log, _guard) = Log::capture();
    submit_assertion(&Context::new(&[key(1)]).await, 1, 6, true).await.expect("a success");
    let log = log.text();
    assert!(log.contains("postern::auth") && log.contains(KEY.as_str()), "{log}");
}

#[test]
fn only_unreadable_records_are_skipped_and_only_outages_are_retryable() {
    for (error, is_outage, is_skipped) in [
        (InternalError::Unreadable { name: String::new(), reason: String::new() }, true, true),
        (InternalError::Contended, true, false),
        (InternalError::MissingSession, false, false),
    ] {
        assert_eq!(error.is_outage(), is_outage, "{error}");
        assert_eq!(InternalError::skip_unreadable::<Option<u8>>(Err(error)).ok(), is_skipped.then_some(None));
    }

    assert_eq!(InternalError::skip_unreadable(Ok(Some(7))).ok(), Some(Some(7)));
}
