//! API keys: delivery by email and one-time activation.

use std::time::Duration;

use futures::future::join_all;
use postern_core::model::Refusal;
use postern_identity::Settings;
use postern_identity::audit::Actor;
use postern_mfa_api::MfaApiRefusal;

use crate::harness::{ResultExt, TestApp, network};
use crate::mfa_api::setup::{ADA, MINUTE, SharedRefusal};

const DAY: Duration = Duration::from_hours(24);

/// A Redis primary that refuses writes may be partitioned, and so may not know that the API key was disabled.
/// The embedded store cannot be partitioned, so there the API key still works.
#[tokio::test]
async fn api_keys_are_rejected_while_redis_refuses_writes() {
    for is_store_shared in [false, true] {
        let app = TestApp::with(Settings { is_store_shared, ..Settings::default() }).await;
        let service = app.service(ADA).await;
        app.advance(MINUTE);
        app.store.set_full(true);
        assert_eq!(service.authenticate().await.is_err(), is_store_shared);
    }
}

#[tokio::test]
async fn emailed_api_key_can_be_activated_only_once() {
    let app = TestApp::open().await;
    let key = app.emailed_api_key(ADA).await;
    let secret = app.portal.mfa_api.activate(network(1), ADA, &key).await.done();
    assert!(app.portal.mfa_api.authenticate(network(1), &key, secret.to_text().expose()).await.is_ok());
    assert_eq!(app.portal.mfa_api.activate(network(1), ADA, &key).await.refusal(), MfaApiRefusal::AlreadyActivated);
}

#[tokio::test]
async fn if_an_api_key_was_issued_several_secrets_only_the_first_one_used_stays_valid() {
    let app = TestApp::open().await;
    let key = app.emailed_api_key(ADA).await;
    let owner = ADA.parse().expect("an address");
    let mut secrets = Vec::new();
    for _ in 0..5 {
        secrets.push(app.portal.mfa_api.show_secret(network(1), &owner, &key, &Actor::ANONYMOUS).await.done());
    }

    let sixth = app.portal.mfa_api.show_secret(network(1), &owner, &key, &Actor::ANONYMOUS).await;
    assert_eq!(sixth.refusal(), MfaApiRefusal::AlreadyActivated);

    let texts: Vec<_> = secrets.iter().map(|shown| shown.secret.to_text()).collect();
    let results =
        join_all(texts.iter().map(|text| app.portal.mfa_api.authenticate(network(1), &key, text.expose()))).await;
    let valid: Vec<_> = results.iter().map(Result::is_ok).collect();
    assert_eq!(valid.iter().filter(|is_valid| **is_valid).count(), 1, "{valid:?}");

    for (shown, is_valid) in secrets.iter().zip(valid) {
        let saved = app.portal.mfa_api.confirm_saved(&owner, &key, &shown.fingerprint).await;
        assert_eq!(saved.is_ok(), is_valid);
        let text = shown.secret.to_text();
        assert_eq!(app.portal.mfa_api.authenticate(network(1), &key, text.expose()).await.is_ok(), is_valid);
    }
}

#[tokio::test]
async fn web_page_issues_no_second_secret_for_a_key_that_was_activated_through_the_api() {
    let app = TestApp::open().await;
    let key = app.emailed_api_key(ADA).await;
    let owner = ADA.parse().expect("an address");
    app.portal.mfa_api.activate(network(1), ADA, &key).await.done();
    let shown = app.portal.mfa_api.show_secret(network(1), &owner, &key, &Actor::ANONYMOUS).await;
    assert_eq!(shown.refusal(), MfaApiRefusal::AlreadyActivated);
}

/// The address is compared without regard to letter case.
#[tokio::test]
async fn activating_an_api_key_requires_the_email_address_it_was_sent_to() {
    let app = TestApp::open().await;
    let key = app.emailed_api_key(ADA).await;

    for address in ["bob@example.org", "ada@example.net"] {
        assert_eq!(
            app.portal.mfa_api.activate(network(1), address, &key).await.refusal(),
            MfaApiRefusal::UnknownApiKey,
            "{address}"
        );
    }

    let other = "0".repeat(40);
    assert_eq!(app.portal.mfa_api.activate(network(1), ADA, &other).await.refusal(), MfaApiRefusal::UnknownApiKey);
    app.portal.mfa_api.activate(network(1), "ADA@Example.org", &key.to_uppercase()).await.done();
}

#[tokio::test]
async fn api_key_expires_after_a_day_unless_activated() {
    let app = TestApp::open().await;
    let activated_key = app.emailed_api_key(ADA).await;
    let other = app.emailed_api_key(ADA).await;
    let secret = app.portal.mfa_api.activate(network(1), ADA, &activated_key).await.done();
    app.advance(DAY);
    assert_eq!(app.portal.mfa_api.activate(network(1), ADA, &other).await.refusal(), MfaApiRefusal::UnknownApiKey);
    assert!(app.portal.mfa_api.authenticate(network(1), &activated_key, secret.to_text().expose()).await.is_ok());
}

#[tokio::test]
async fn only_one_of_many_concurrent_activations_of_an_api_key_succeeds() {
    let app = TestApp::open().await;
    let key = app.emailed_api_key(ADA).await;
    let results = join_all((0..50).map(|index| app.portal.mfa_api.activate(network(index), ADA, &key))).await;
    assert_eq!(results.into_iter().flatten().count(), 1);
}

#[tokio::test]
async fn api_key_email_goes_to_the_address_as_it_is_capitalised_in_the_account() {
    let app = TestApp::open().await;
    app.account(ADA).await;

    app.portal.mfa_api.request_key(network(1), "ADA@example.org", None).await.done();

    assert_eq!(app.take_email().await.to.to_string(), ADA);
}

#[tokio::test]
async fn requests_to_email_a_new_api_key_are_rate_limited() {
    let app = TestApp::open().await;

    app.portal.mfa_api.request_key(network(1), ADA, None).await.done();
    let too_soon = app.portal.mfa_api.request_key(network(1), "Ada@EXAMPLE.org", None).await.shared_refusal();
    assert!(matches!(too_soon, Refusal::SendTooSoon { until } if until == app.now() + Duration::from_secs(30)));

    for _ in 0..4 {
        app.advance(MINUTE);
        app.portal.mfa_api.request_key(network(1), ADA, None).await.done();
    }
    app.advance(MINUTE);
    assert!(matches!(
        app.portal.mfa_api.request_key(network(1), ADA, None).await.shared_refusal(),
        Refusal::TooManySends { .. }
    ));

    app.portal.mfa_api.request_key(network(2), ADA, None).await.done();
    for index in 0..14 {
        app.advance(MINUTE);
        app.portal.mfa_api.request_key(network(100 + index), ADA, None).await.done();
    }
    assert!(matches!(
        app.portal.mfa_api.request_key(network(3), ADA, None).await.shared_refusal(),
        Refusal::TooManySends { .. }
    ));
}

#[tokio::test]
async fn email_address_is_limited_to_50_api_keys() {
    let app = TestApp::open().await;
    let mut first = None;
    for _ in 0..50 {
        app.advance(Duration::from_hours(1));
        let service = app.service(ADA).await;
        first.get_or_insert(service);
    }

    app.advance(Duration::from_hours(1));
    let key = app.emailed_api_key(ADA).await;
    assert_eq!(app.portal.mfa_api.activate(network(1), ADA, &key).await.refusal(), MfaApiRefusal::TooManyApiKeys);

    app.portal.mfa_api.delete_for_admin(&first.expect("a service").key, &Actor::ANONYMOUS).await.done();
    app.portal.mfa_api.activate(network(1), ADA, &key).await.done();
}

#[tokio::test]
async fn interrupted_api_key_activation_leaves_the_store_unchanged() {
    for calls in 0.. {
        let app = TestApp::open().await;
        let key = app.emailed_api_key(ADA).await;
        let before = app.store.records();

        app.store.fail_after(calls);
        let activated = app.portal.mfa_api.activate(network(1), ADA, &key).await;
        app.store.set_down(false);

        if activated.is_ok() {
            assert_eq!(
                app.portal.mfa_api.list_owned(&ADA.parse().expect("an address")).await.expect("a store").len(),
                1
            );
            break;
        }
        assert_eq!(app.store.records(), before, "after {calls} calls");
    }
}

#[tokio::test]
async fn list_returns_all_api_keys_oldest_first() {
    let app = TestApp::open().await;
    let mut keys = Vec::new();
    for number in 0..501 {
        let owner = format!("ops{number}@example.org").parse().expect("an address");
        keys.push(app.portal.mfa_api.create_for_admin(&owner, &Actor::ANONYMOUS).await.done().0.to_string());
        app.advance(Duration::from_secs(1));
    }

    let listed: Vec<String> =
        app.portal.mfa_api.list().await.expect("a store").into_iter().map(|api_key| api_key.key).collect();

    assert_eq!(listed, keys);
}
