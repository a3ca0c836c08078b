//! API key authentication: uniform errors and rate limits.

use std::time::Duration;

use postern_identity::audit::Actor;
use postern_mfa_api::MfaApiRefusal;

use crate::harness::{ResultExt, TestApp, network};
use crate::mfa_api::setup::{ADA, TestApiKey};

#[tokio::test]
async fn all_invalid_credentials_return_same_error() {
    let app = TestApp::open().await;
    let api_key = app.service(ADA).await;
    let other = app.service(ADA).await;
    let unactivated_key = app.emailed_api_key(ADA).await;
    let unknown = "0".repeat(40);
    let zeros = data_encoding::BASE64.encode(&[0; 32]);

    for (index, (key, secret)) in [
        (&api_key.key, &other.secret),
        (&unknown, &api_key.secret),
        (&unactivated_key, &api_key.secret),
        (&unactivated_key, &zeros),
        (&api_key.key, &String::new()),
        (&String::new(), &api_key.secret),
        (&api_key.key, &"x".repeat(5000)),
    ]
    .into_iter()
    .enumerate()
    {
        let refusal = app.portal.mfa_api.authenticate(network(1), key, secret).await.map(drop).refusal();
        assert_eq!(refusal, MfaApiRefusal::InvalidCredentials, "case {index}");
    }

    api_key.authenticate().await.map(drop).done();
}

#[tokio::test]
async fn disabled_api_key_is_rejected_like_unknown_api_key() {
    let service = TestApiKey::start().await;
    service
        .app
        .portal
        .mfa_api
        .disable_by_secret(network(1), &service.key, &service.secret, &Actor::ANONYMOUS)
        .await
        .done();
    assert_eq!(service.authenticate().await.map(drop).refusal(), MfaApiRefusal::InvalidCredentials);
    assert_eq!(
        service
            .app
            .portal
            .mfa_api
            .disable_by_secret(network(1), &service.key, &service.secret, &Actor::ANONYMOUS)
            .await
            .refusal(),
        MfaApiRefusal::InvalidCredentials
    );
}

/// Wrong secrets are throttled per API key and network.
#[tokio::test]
async fn correct_api_secret_is_accepted_even_after_too_many_wrong_ones() {
    let service = TestApiKey::start().await;
    let mfa_api = &service.app.portal.mfa_api;
    let wrong = data_encoding::BASE64.encode(&[9; 32]);

    for _ in 0..20 {
        assert_eq!(
            mfa_api.authenticate(network(7), &service.key, &wrong).await.map(drop).refusal(),
            MfaApiRefusal::InvalidCredentials
        );
    }
    let until = match mfa_api.authenticate(network(7), &service.key, &wrong).await.map(drop).refusal() {
        MfaApiRefusal::TooManyRefusals { until } => until,
        other => panic!("{other:?}"),
    };
    assert_eq!(until, service.app.now() + Duration::from_mins(10));

    assert_eq!(
        mfa_api.authenticate(network(8), &service.key, &wrong).await.map(drop).refusal(),
        MfaApiRefusal::InvalidCredentials
    );
    mfa_api.authenticate(network(7), &service.key, &service.secret).await.map(drop).done();
}

/// Throttled guesses add no records to the store.
#[tokio::test]
async fn guessing_api_keys_is_throttled_per_network() {
    let app = TestApp::open().await;
    let before = app.store.keys(app.now()).len();

    let mut throttled = 0;
    for number in 0..1_000 {
        let key = format!("{number:040x}");
        let refusal = app.portal.mfa_api.authenticate(network(7), &key, "wrong").await.map(drop).refusal();
        throttled += usize::from(matches!(refusal, MfaApiRefusal::TooManyRefusals { .. }));
    }

    assert_eq!(throttled, 800);
    assert!(app.store.keys(app.now()).len() <= before + 201);
}

#[tokio::test]
async fn last_use_of_an_api_key_is_recorded_at_most_once_per_minute() {
    let service = TestApiKey::start().await;
    let last_used = || async {
        let owned = service.app.portal.mfa_api.list_owned(&ADA.parse().expect("an address")).await.expect("a store");
        owned[0].api_key.last_used_at
    };

    assert_eq!(last_used().await, None);

    service.authenticated().await;
    let first = last_used().await.expect("a use");
    service.app.advance(Duration::from_secs(59));
    service.authenticated().await;
    assert_eq!(last_used().await, Some(first));

    service.app.advance(Duration::from_secs(1));
    service.authenticated().await;
    assert_eq!(last_used().await, Some(first + Duration::from_mins(1)));
}
