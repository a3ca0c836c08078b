//! TOTP enrolment, confirmation and removal.

use std::time::Duration;

use postern_core::factor::setup_key::SetupKey;
use postern_core::factor::totp::{KIND, Setting};
use postern_core::model::{Refusal, RequestField};
use postern_core::rules::SessionTimeouts;
use postern_identity::Settings;

use crate::harness::accounts::{HOUR, MINUTE, with_key};
use crate::harness::{ADA, Phone, ResultExt, TestApp};

async fn with_idle_timeout(idle: Duration) -> TestApp {
    let session_timeouts = SessionTimeouts { idle, ..SessionTimeouts::default() };
    TestApp::with(Settings { session_timeouts, ..Settings::default() }).await
}

#[tokio::test]
async fn factor_is_enrolled_only_after_correct_code() {
    let app = TestApp::open().await;
    let ada = app.visitor().await;
    ada.verify_address(ADA).await;
    let phone = ada.start_totp().await;
    assert!(!ada.enrolled().await.contains(&KIND));

    ada.fail_totp(&phone).await;
    assert!(!ada.enrolled().await.contains(&KIND));
    assert_eq!(ada.level().await, 1);

    let passed = ada.submit_current_totp(&phone).await.done();
    assert!(passed.confirmed_now && passed.elevated);
    assert!(ada.enrolled().await.contains(&KIND));
    assert_eq!(ada.level().await, 2);

    app.advance(Duration::from_secs(30));
    let again = ada.submit_current_totp(&phone).await.done();
    assert!(!again.confirmed_now && !again.elevated);
}

#[tokio::test]
async fn totp_counts_as_a_second_factor_only_after_the_email_address_is_verified() {
    let app = TestApp::open().await;
    let ada = app.visitor().await;
    ada.enrol_totp().await;
    assert_eq!(ada.level().await, 0);
    assert!(ada.verify_address(ADA).await.elevated);
    assert_eq!(ada.level().await, 2);
}

#[tokio::test]
async fn visitor_can_finish_totp_enrolment_until_the_session_expires() {
    let app = TestApp::open().await;
    let ada = app.visitor().await;
    app.advance(MINUTE * 5);
    let enrolment = ada.try_start_totp(Setting::default()).await.done();
    assert_eq!(enrolment.expires_at, ada.context.session.expires_at);

    app.advance(MINUTE * 54);
    ada.submit_current_totp(&Phone::scan(enrolment.provisioning.uri.expose())).await.done();
}

#[tokio::test]
async fn unfinished_totp_enrolment_is_deleted_after_its_session_ends() {
    let app = with_idle_timeout(MINUTE * 15).await;
    let id = app.account(ADA).await.try_start_totp(Setting::default()).await.done().id;
    app.advance(MINUTE * 20);

    let ada = app.visitor().await.sign_in(ADA).await;
    let state = app.portal.identity.sessions.load_state(&ada.context).await.done();
    assert!(state.user().factors.iter().all(|factor| factor.id != id));
}

#[tokio::test]
async fn pending_enrolment_expires_after_an_hour() {
    let app = with_idle_timeout(HOUR * 2).await;
    let ada = app.account(ADA).await;
    let enrolment = ada.try_start_totp(Setting::default()).await.done();
    assert_eq!(enrolment.expires_at, app.now() + HOUR);
    let phone = Phone::scan(enrolment.provisioning.uri.expose());

    app.clock.set(enrolment.expires_at - Duration::from_millis(1));
    ada.fail_totp(&phone).await;

    app.clock.set(enrolment.expires_at);
    assert_eq!(ada.submit_current_totp(&phone).await.refusal(), Refusal::NotEnrolled);
    let state = app.portal.identity.sessions.load_state(&ada.context).await.done();
    assert!(state.has_expired_enrolment(&KIND));
}

#[tokio::test]
async fn expired_enrolment_cannot_be_renamed_or_removed() {
    let app = with_idle_timeout(HOUR * 2).await;
    let (ada, mut key) = with_key(&app).await;
    let id = ada.try_start_totp(Setting::default()).await.done().id;

    app.advance(HOUR);
    ada.step_up_with(&mut key).await;

    assert_eq!(
        app.portal.identity.factor_editor.rename_factor(&ada.context, id, "Phone").await.refusal(),
        Refusal::NotEnrolled
    );
    assert_eq!(app.portal.identity.factor_editor.remove_factor(&ada.context, id).await.refusal(), Refusal::NotEnrolled);
    assert_eq!(app.portal.totp.remove(&ada.context).await.refusal(), Refusal::NotEnrolled);
}

#[tokio::test]
async fn confirmed_enrolment_does_not_expire() {
    let app = with_idle_timeout(HOUR * 2).await;
    let ada = app.account(ADA).await;
    let phone = ada.enrol_totp().await;
    app.advance(HOUR);
    ada.submit_current_totp(&phone).await.done();
}

#[tokio::test]
async fn restarting_enrolment_replaces_unconfirmed_secret() {
    let app = TestApp::open().await;
    let ada = app.visitor().await;
    let first = ada.start_totp().await;
    let second = ada.start_totp().await;
    assert_ne!(first.key, second.key);
    assert!(matches!(ada.submit_current_totp(&first).await.refusal(), Refusal::Wrong { .. }));
    ada.submit_current_totp(&second).await.done();
}

#[tokio::test]
async fn new_enrolment_does_not_replace_confirmed_factor() {
    let app = TestApp::open().await;
    let ada = app.visitor().await;
    let phone = ada.enrol_totp().await;
    for setting in [Setting::default(), Setting::validate(Some("SHA512"), Some(8), Some(60)).expect("a setting")] {
        assert_eq!(ada.try_start_totp(setting).await.refusal(), Refusal::AlreadyEnrolled);
    }
    ada.submit_current_totp(&phone).await.done();
}

#[tokio::test]
async fn only_one_request_succeeds_if_an_enrolment_is_confirmed_and_restarted_concurrently() {
    for starts_first in [true, false] {
        let app = TestApp::open().await;
        let ada = app.visitor().await;
        let old = ada.start_totp().await;

        let starter = ada.clone();
        let confirmer = ada.clone();
        let start = async move { starter.try_start_totp(Setting::default()).await };
        let digits = old.code(app.now());
        let confirm = async move { confirmer.submit_totp(&digits).await };
        let (started, confirmed) = if starts_first {
            tokio::join!(start, confirm)
        } else {
            let (confirmed, started) = tokio::join!(confirm, start);
            (started, confirmed)
        };

        app.advance(Duration::from_secs(30));
        match (started, confirmed) {
            (Ok(enrolment), Err(_)) => {
                ada.submit_current_totp(&Phone::scan(enrolment.provisioning.uri.expose())).await.done()
            }
            (Err(_), Ok(_)) => ada.submit_current_totp(&old).await.done(),
            (started, confirmed) => panic!("{started:?} and {confirmed:?}"),
        };
    }
}

#[tokio::test]
async fn totp_secret_is_as_long_as_the_output_of_the_chosen_hash_algorithm() {
    let app = TestApp::open().await;
    for (algorithm, bytes) in [("SHA1", 20), ("SHA256", 32), ("SHA512", 64)] {
        let setting = Setting::validate(Some(algorithm), None, None).expect("a setting");
        let phone = app.visitor().await.start_totp_with(setting).await;
        assert_eq!(phone.key.len(), bytes, "{algorithm}");
        assert!(phone.key.iter().any(|byte| *byte != phone.key[0]), "random");
    }
}

/// Without a verified address, the label says "visitor".
#[tokio::test]
async fn otpauth_uri_label_defaults_to_the_verified_email_address() {
    let app = TestApp::open().await;
    let ada = app.visitor().await;

    assert!(ada.start_totp().await.uri.starts_with("otpauth://totp/Postern:visitor%20%28"));

    ada.verify_address(ADA).await;
    assert!(ada.start_totp().await.uri.starts_with("otpauth://totp/Postern:Ada.Byron@Example.org%20%28"));

    let named = app.portal.totp.begin_enrolment(&ada.context, Setting::default(), Some(" CI robot ")).await.done();
    assert!(named.provisioning.uri.expose().starts_with("otpauth://totp/Postern:CI%20robot?"));

    for bad in ["", "   ", "a\nb", &"x".repeat(129)] {
        let refusal = app.portal.totp.begin_enrolment(&ada.context, Setting::default(), Some(bad)).await.refusal();
        assert_eq!(refusal, Refusal::BadSetting(RequestField::Account), "{bad:?}");
    }
}

#[tokio::test]
async fn totp_labels_differ_between_two_portals_with_the_same_name() {
    let mut labels = Vec::new();
    for seed in [1, 2] {
        let app = TestApp::with_seed(seed).await;
        let phone = app.account(ADA).await.start_totp().await;
        labels.push(SetupKey::parse(&phone.uri).expect("a key").account);
    }

    assert_ne!(labels[0], labels[1]);
}

#[tokio::test]
async fn long_totp_label_is_cut_to_64_bytes_by_shortening_the_issuer_first() {
    let town = "Example Town Water and Power";
    for (portal, address, start) in [
        (town, "ada@example.org", "Example Town Water and Power:ada@example.org ("),
        (town, "ada.marie.example@waterworks.example.org", "Example Town…:ada.marie.example@waterworks.example.org ("),
        (
            "Водоканал",
            "ada.marie.example@north.waterworks.example.org",
            "Водока…:ada.marie.example@north.waterworks.ex… (",
        ),
    ] {
        let app = TestApp::with(Settings { name: portal.to_owned(), ..Settings::default() }).await;
        let phone = app.account(address).await.start_totp().await;

        let key = SetupKey::parse(&phone.uri).expect("a key");
        let label = format!("{}:{}", key.issuer, key.account);
        assert!(label.starts_with(start) && label.len() <= 64, "{label}");
    }
}

#[tokio::test]
async fn factor_name_must_have_1_to_40_characters_and_no_control_characters() {
    let app = TestApp::open().await;
    let ada = app.visitor().await;
    ada.enrol_totp().await;
    let id = ada.factor(&KIND).await.expect("a factor");

    let longest = "\u{e9}".repeat(40);
    for (input, stored) in [("Phone", "Phone"), ("  My phone ", "My phone"), (&longest, &longest)] {
        app.portal.identity.factor_editor.rename_factor(&ada.context, id, input).await.done();
        let state = app.portal.identity.sessions.load_state(&ada.context).await.done();
        assert_eq!(state.factors().next().expect("a factor").name, stored);
    }

    for bad in ["", "  ", "a\r\nb", "a\0b", &"x".repeat(41)] {
        let refusal = app.portal.identity.factor_editor.rename_factor(&ada.context, id, bad).await.refusal();
        let field = if bad.trim().is_empty() { RequestField::BlankName } else { RequestField::Name };
        assert_eq!(refusal, Refusal::BadSetting(field), "{bad:?}");
    }
}

#[tokio::test]
async fn user_cannot_rename_or_remove_another_users_factor() {
    let app = TestApp::open().await;
    let ada = app.visitor().await;
    let eve = app.visitor().await;
    let phone = ada.enrol_totp().await;
    let id = ada.factor(&KIND).await.expect("a factor");

    assert_eq!(
        app.portal.identity.factor_editor.rename_factor(&eve.context, id, "mine").await.refusal(),
        Refusal::NotEnrolled
    );
    assert_eq!(app.portal.identity.factor_editor.remove_factor(&eve.context, id).await.refusal(), Refusal::NotEnrolled);
    ada.submit_current_totp(&phone).await.done();
}

#[tokio::test]
async fn removing_totp_downgrades_the_session_to_single_factor() {
    let app = TestApp::open().await;
    let ada = app.visitor().await;
    ada.verify_address(ADA).await;
    let phone = ada.enrol_totp().await;
    assert_eq!(ada.level().await, 2);

    app.portal.totp.remove(&ada.context).await.done();

    assert_eq!(ada.level().await, 1);
    assert_eq!(ada.submit_current_totp(&phone).await.refusal(), Refusal::NotEnrolled);
    assert_eq!(app.portal.totp.remove(&ada.context).await.refusal(), Refusal::NotEnrolled);

    let fresh = ada.start_totp().await;
    assert_ne!(fresh.key, phone.key);
}
