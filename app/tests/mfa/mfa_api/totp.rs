//! TOTP enrolment and verification through the MFA API.

use std::time::Duration;

use futures::future::join_all;
use postern_core::factor::totp::Setting;
use postern_core::model::{NextAttempt, Refusal, RequestField, SubjectId};
use postern_mfa_api::UseCaseError;

use crate::harness::{ResultExt, TestApp};
use crate::mfa_api::setup::{ADA, MINUTE, SharedRefusal, TestApiKey, TotpUser};

const STEP: Duration = Duration::from_secs(30);

#[tokio::test]
async fn first_totp_code_confirms_enrolment_and_is_single_use() {
    let service = TestApiKey::start().await;
    let phone = TotpUser::scan(&service.start_totp().await);
    let code = phone.code(service.app.now());

    service.verify(&phone.id, &code).await.done();
    assert!(matches!(service.verify(&phone.id, &code).await.shared_refusal(), Refusal::Replayed { .. }));

    service.app.advance(STEP);
    service.verify(&phone.id, &phone.code(service.app.now())).await.done();
    assert_eq!(service.usage().await, (1, 0, 1));
}

#[tokio::test]
async fn totp_verification_works_when_usage_statistics_cannot_be_updated() {
    let service = TestApiKey::start().await;
    let phone = TotpUser::scan(&service.start_totp().await);
    service.app.store.set_tallies_down(true);

    let wrong = phone.wrong_code(service.app.now());
    assert!(matches!(service.verify(&phone.id, &wrong).await.shared_refusal(), Refusal::Wrong { .. }));
    service.verify(&phone.id, &phone.code(service.app.now())).await.done();

    service.app.store.set_tallies_down(false);
    assert_eq!(service.usage().await, (0, 0, 0));
}

#[tokio::test]
async fn only_one_of_many_concurrent_requests_with_the_same_totp_code_succeeds() {
    let service = TestApiKey::start().await;
    let phone = service.totp_user().await;
    service.app.advance(STEP);
    let code = phone.code(service.app.now());
    let results = join_all((0..50).map(|_| service.verify(&phone.id, &code))).await;
    assert_eq!(results.into_iter().flatten().count(), 1);
}

#[tokio::test]
async fn totp_secret_expires_after_a_day_unless_confirmed() {
    let service = TestApiKey::start().await;
    let left = TotpUser::scan(&service.start_totp().await);
    let confirmed = service.totp_user().await;
    let late = TotpUser::scan(&service.start_totp().await);

    service.app.advance(Duration::from_mins(24 * 60 - 1));
    service.verify(&late.id, &late.code(service.app.now())).await.done();

    service.app.advance(MINUTE);
    let code = left.code(service.app.now());
    assert_eq!(service.verify(&left.id, &code).await.shared_refusal(), Refusal::NotEnrolled);

    service.app.advance(Duration::from_hours(24 * 365));
    service.verify(&confirmed.id, &confirmed.code(service.app.now())).await.done();
}

#[tokio::test]
async fn five_wrong_codes_temporarily_block_even_the_correct_code() {
    let service = TestApiKey::start().await;
    let phone = service.totp_user().await;
    service.app.advance(STEP);
    let wrong = phone.wrong_code(service.app.now());

    for left in [4, 3, 2, 1] {
        let expected = Refusal::Wrong { next: NextAttempt::Left(left), hint: None };
        assert_eq!(service.verify(&phone.id, &wrong).await.shared_refusal(), expected);
    }
    service.verify(&phone.id, &wrong).await.refusal();
    let code = phone.code(service.app.now());
    assert!(matches!(service.verify(&phone.id, &code).await.shared_refusal(), Refusal::Throttled { .. }));

    service.app.advance(STEP);
    service.verify(&phone.id, &phone.code(service.app.now())).await.done();
}

/// Both kinds of user cause the same error and the same number of store calls.
#[tokio::test]
async fn user_of_another_api_key_is_indistinguishable_from_an_unknown_user() {
    let service = TestApiKey::start().await;
    let other = service.app.service(ADA).await;
    let phone = service.totp_user().await;
    other.authenticated().await;

    let code = phone.wrong_code(service.app.now());
    let mut costs = Vec::new();
    for id in [phone.id, SubjectId::from([7; 16])] {
        let before = service.app.store.calls();
        assert_eq!(other.verify(&id, &code).await.shared_refusal(), Refusal::NotEnrolled);
        costs.push(service.app.store.calls() - before);
    }

    assert_eq!(costs[0], costs[1]);
    assert_eq!(other.authenticated().await.totp().remove(&phone.id).await.shared_refusal(), Refusal::NotEnrolled);

    service.app.advance(STEP);
    service.verify(&phone.id, &phone.code(service.app.now())).await.done();
}

#[tokio::test]
async fn removing_a_totp_user_leaves_none_of_their_data_in_the_store() {
    let service = TestApiKey::start().await;
    let before = service.app.store.keys(service.app.now());
    let phone = service.totp_user().await;
    service.verify(&phone.id, &phone.wrong_code(service.app.now())).await.refusal();

    service.authenticated().await.totp().remove(&phone.id).await.done();

    let code = phone.code(service.app.now());
    assert_eq!(service.verify(&phone.id, &code).await.shared_refusal(), Refusal::NotEnrolled);
    assert_eq!(service.usage().await.0, 0);
    let after = service.app.store.keys(service.app.now());
    let left: Vec<_> = after.difference(&before).map(|key| key.name().to_owned()).collect();
    assert_eq!(left, [""; 0]);
}

#[tokio::test]
async fn issuer_and_label_for_the_otpauth_uri_are_validated() {
    let service = TestApiKey::start().await;
    let authenticated = service.authenticated().await;

    let enrolment = authenticated.totp().begin(Setting::default(), Some("Shop 1"), Some("a b")).await.done();
    assert!(enrolment.provisioning.uri.expose().starts_with("otpauth://totp/Shop%201:a%20b?"), "{enrolment:?}");

    for bad in ["", " ", "a\nb", "a:b", "a\u{202e}b", &"x".repeat(129)] {
        for (issuer, label, field) in [(Some(bad), None, RequestField::Issuer), (None, Some(bad), RequestField::Label)]
        {
            let rejected = authenticated.totp().begin(Setting::default(), issuer, label).await.map(drop);
            assert_eq!(rejected.shared_refusal(), Refusal::BadSetting(field), "{bad:?}");
        }
    }
}

#[tokio::test]
async fn default_totp_labels_differ_between_users() {
    let service = TestApiKey::start().await;
    let authenticated = service.authenticated().await;

    let mut labels = Vec::new();
    for _ in 0..2 {
        let enrolment = authenticated.totp().begin(Setting::default(), None, None).await.done();
        let (label, _) = enrolment.provisioning.uri.expose().split_once('?').expect("a query");
        labels.push(label.to_owned());
    }

    assert_ne!(labels[0], labels[1]);
}

/// Submits wrong codes, waiting out each backoff. Returns the last backoff.
async fn submit_wrong_codes(service: &TestApiKey, phone: &TotpUser, count: u32) -> Duration {
    let mut wait = Duration::ZERO;
    for _ in 0..count {
        let wrong = phone.wrong_code(service.app.now());
        wait = match service.verify(&phone.id, &wrong).await.shared_refusal() {
            Refusal::Wrong { next: NextAttempt::At(until), .. } => service.app.now().until(until),
            Refusal::Wrong { next: NextAttempt::Left(_), .. } => Duration::ZERO,
            other => panic!("{other:?}"),
        };
        service.app.advance(wait);
    }
    wait
}

#[tokio::test]
async fn wait_after_wrong_codes_grows_to_at_most_one_day() {
    let service = TestApiKey::start().await;
    let phone = service.totp_user().await;
    service.app.advance(STEP);

    let mut waits = vec![submit_wrong_codes(&service, &phone, 49).await];
    for _ in 50..=58 {
        waits.push(submit_wrong_codes(&service, &phone, 1).await);
    }

    let minutes: Vec<u64> = waits.iter().map(|wait| wait.as_secs() / 60).collect();
    assert_eq!(minutes, [15, 30, 60, 120, 240, 480, 960, 1_440, 1_440, 1_440]);
    service.verify(&phone.id, &phone.code(service.app.now())).await.done();
}

#[tokio::test]
async fn api_key_can_lift_a_totp_lockout_only_for_its_own_users() {
    let service = TestApiKey::start().await;
    let other = service.app.service(ADA).await;
    let phone = service.totp_user().await;
    service.app.advance(STEP);
    submit_wrong_codes(&service, &phone, 50).await;
    let wrong = phone.wrong_code(service.app.now());
    service.verify(&phone.id, &wrong).await.refusal();
    let code = phone.code(service.app.now());
    assert!(matches!(service.verify(&phone.id, &code).await.shared_refusal(), Refusal::Throttled { .. }));

    let foreign = other.authenticated().await.totp().unlock(&phone.id).await;
    assert_eq!(foreign.shared_refusal(), Refusal::NotEnrolled);
    assert!(matches!(service.verify(&phone.id, &code).await.shared_refusal(), Refusal::Throttled { .. }));

    service.authenticated().await.totp().unlock(&phone.id).await.done();
    service.authenticated().await.totp().unlock(&phone.id).await.done();
    service.verify(&phone.id, &code).await.done();
}

#[tokio::test]
async fn throttled_verification_costs_at_most_three_store_calls() {
    let app = TestApp::with_seed(7).await;
    let service = app.service(ADA).await;
    let phone = service.totp_user().await;
    app.advance(STEP);
    submit_wrong_codes(&service, &phone, 5).await;
    let wrong = phone.wrong_code(app.now());
    service.verify(&phone.id, &wrong).await.refusal();
    app.advance(Duration::from_secs(5));
    let before = app.store.calls();
    let records = app.store.records();

    let results = join_all((0..160).map(|_| service.verify(&phone.id, &wrong))).await;

    for rejected in results {
        assert!(matches!(rejected.shared_refusal(), Refusal::Throttled { .. }));
    }

    let calls = app.store.calls() - before;
    println!("{calls} store calls for 160 throttled validations");
    assert!(calls <= 160 * 3, "{calls} store calls");
    assert_eq!(app.store.records(), records, "something was written");
}

/// Counting a wrong code takes one store call.
#[tokio::test]
async fn concurrent_wrong_codes_are_all_counted_in_the_usage_statistics() {
    let app = TestApp::with_seed(7).await;
    let service = app.service(ADA).await;
    let mut phones = Vec::new();
    for _ in 0..40 {
        phones.push(service.totp_user().await);
    }
    app.advance(STEP);
    let before = app.store.calls();

    let wrong: Vec<String> = phones.iter().map(|phone| phone.wrong_code(app.now())).collect();
    join_all(phones.iter().zip(&wrong).map(|(phone, wrong)| service.verify(&phone.id, wrong))).await;

    let calls = app.store.calls() - before;
    assert!(calls <= 40 * 4, "{calls} store calls");
    assert_eq!(service.usage().await, (40, 0, 40));
}

#[tokio::test]
async fn correct_code_is_not_counted_as_a_failed_attempt_when_the_store_is_full() {
    let service = TestApiKey::start().await;
    let phone = service.totp_user().await;
    service.app.advance(MINUTE);
    let authenticated = service.authenticated().await;
    let verify = async |code: String| authenticated.totp().verify(&phone.id, &code.parse().expect("a code")).await;

    service.app.store.set_full(true);
    for _ in 0..20 {
        let error = verify(phone.code(service.app.now())).await;
        assert!(matches!(error, Err(UseCaseError::InternalError(_))), "{error:?}");
    }
    let expected = Refusal::Wrong { next: NextAttempt::Left(4), hint: None };
    assert_eq!(verify(phone.wrong_code(service.app.now())).await.shared_refusal(), expected);

    for _ in 0..20 {
        verify(phone.code(service.app.now())).await.expect_err("no room");
    }
    // The store errors did not reset the count.
    let expected = Refusal::Wrong { next: NextAttempt::Left(3), hint: None };
    assert_eq!(verify(phone.wrong_code(service.app.now())).await.shared_refusal(), expected);

    service.app.store.set_full(false);
    verify(phone.code(service.app.now())).await.done();
}
