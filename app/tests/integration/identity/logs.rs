//! Logs record authentication events and contain no secrets.

use std::time::Duration;

use data_encoding::BASE64;
use postern_core::factor::email_code::Purpose;
use postern_core::factor::totp::KIND;
use postern_core::port::{Expect, Store, Write};
use postern_core::seal::Sealer;
use postern_identity::accounts::tables;
use postern_identity::audit::{Action, Actor};
use postern_testing::{Log, SeededEntropy};

use crate::harness::{ADA, ResultExt, TestApp, masters};

/// Returns the `result` field of each authentication event logged since the previous call.
fn new_events(log: &Log, seen: &mut usize) -> Vec<String> {
    let text = log.text();
    let new: Vec<_> = text.lines().filter(|line| line.contains("postern::auth")).skip(*seen).collect();
    *seen += new.len();
    let result = |line: &&str| line.split("result=").nth(1).unwrap_or_default().replace('"', "");
    new.iter().map(result).collect()
}

#[test]
fn capture_has_a_line_that_another_thread_logged_first() {
    let write = || tracing::info!("shared line");
    let (log, _guard) = Log::capture();

    std::thread::spawn(write).join().expect("no panic");
    write();

    assert_eq!(log.text().matches("shared line").count(), 1);
}

#[tokio::test]
async fn authentication_events_are_logged_once_without_codes_secrets_or_full_addresses() {
    let (log, _guard) = Log::capture();
    let mut seen = 0;
    let mut expect = |result: &str| {
        let events = new_events(&log, &mut seen);
        assert_eq!(events.len(), 1, "{result}: {events:?}");
        assert!(events[0].contains(result), "{result}: {events:?}");
    };
    let app = TestApp::open().await;
    let ada = app.visitor().await;

    ada.request_code(ADA).await.done();
    expect("asked");
    let mailed = ada.emailed_code().await;
    let mistyped = ada.wrong_emailed_code().await;
    ada.submit_email_code(&mistyped).await.refusal();
    expect("problem=wrong");
    ada.submit_email_code(&mailed).await.done();
    expect("passed");
    ada.submit_email_code(&mailed).await.refusal();
    expect("problem=no-code");
    ada.submit_totp(&mistyped).await.refusal();
    expect("problem=not-enrolled");

    let phone = ada.start_totp().await;
    let totp_code = phone.code(app.now());
    ada.hint_for(&phone.code(app.now() + Duration::from_mins(2))).await;
    expect("problem=wrong");
    ada.submit_totp(&totp_code).await.done();
    expect("passed");
    ada.submit_totp(&totp_code).await.refusal();
    expect("replayed problem=wrong");
    for _ in 0..4 {
        ada.fail_totp(&phone).await;
        expect("problem=wrong");
    }
    ada.submit_totp(&totp_code).await.refusal();
    expect("problem=throttled");
    app.portal.totp.remove(&ada.context).await.done();
    expect("removed");
    app.portal.identity.sessions.end(&ada.context).await.done();

    let text = log.text();
    let lower = text.to_ascii_lowercase();
    for sensitive in [
        mailed,
        mistyped,
        totp_code,
        phone.code(app.now() + Duration::from_mins(2)),
        BASE64.encode(&phone.key),
        format!("{:?}", phone.key),
        phone.uri.split_once("secret=").expect("a key").1[..32].to_ascii_lowercase(),
        ADA.to_ascii_lowercase(),
        "byron".to_owned(),
        "otpauth".to_owned(),
    ] {
        assert!(!lower.contains(&sensitive), "{sensitive} is in the log:\n{text}");
    }
    let reported = [ada.context.session.user.to_string(), ada.context.network.to_string(), KIND.to_string()];
    for line in text.lines().filter(|line| line.contains(KIND.as_str())) {
        assert!(reported.iter().all(|part| line.contains(part)), "who, which factor, where from: {line}");
    }
}

#[tokio::test]
async fn rate_limited_email_is_logged() {
    let (log, _guard) = Log::capture();
    let mut seen = 0;
    let app = TestApp::open().await;
    let ada = app.visitor().await;
    ada.request_code(ADA).await.done();

    ada.request_code(ADA).await.refusal();

    let events = new_events(&log, &mut seen);
    assert_eq!(events.len(), 2, "{events:?}");
    assert!(events[1].starts_with("refused problem=too-many-sends"), "{events:?}");
}

#[tokio::test]
async fn unreadable_record_error_omits_its_content() {
    let app = TestApp::open().await;
    let ada = app.visitor().await;
    let key = tables::user(ada.context.session.user).untyped();

    let record = rmp_serde::to_vec(&("an older form", ADA)).expect("bytes");
    let sealed = Sealer::new(&masters(&[1])).expect("a key").seal(&key, &record, &SeededEntropy::new(7));
    assert!(
        app.store.write(Write::new(key, Expect::Absent, sealed, None), app.now()).await.expect("a store").is_done()
    );

    let reported = app.portal.identity.sessions.load_state(&ada.context).await.internal_error().to_string();
    assert!(
        reported.contains("at user") && !reported.contains("older form") && !reported.contains("yron"),
        "{reported}"
    );
}

#[tokio::test]
async fn debug_output_redacts_secrets_and_addresses() {
    let app = TestApp::open().await;
    let ada = app.visitor().await;
    let sent = ada.request_code(ADA).await.done();
    let enrolment = ada.try_start_totp(postern_core::factor::totp::Setting::default()).await.done();
    let pending_code = app.portal.email_codes.pending(&ada.context, Purpose::Prove).await.done();
    let codes = app.portal.demo.authenticator.codes(&ada.context, None).await.done();
    let state = app.portal.identity.sessions.load_state(&ada.context).await.done();
    let email = ada.email().await;
    let code = ada.emailed_code().await;
    let input = crate::harness::code(&code);

    let printed = format!("{sent:?} {enrolment:?} {pending_code:?} {codes:?} {state:?} {email:?} {input:?}");

    let demo_code = codes[0].code().expose().clone();
    let sensitive = [ADA, "yron", &code, enrolment.provisioning.key.expose(), &demo_code, "otpauth:"];
    for sensitive in sensitive {
        assert!(!printed.contains(sensitive), "{sensitive} in {printed}");
    }
}

#[tokio::test]
async fn audit_event_is_logged_wherever_the_process_that_chains_it_dies() {
    for calls in 0.. {
        let (log, _guard) = Log::capture();
        let app = TestApp::open().await;
        let event = app.portal.audit.event(Action::AccountDisabled, Actor::SYSTEM, None);
        let id = event.id.clone();
        app.portal.audit.record(event).await.expect("a store");
        app.store.fail_after(calls);
        let has_survived = app.portal.audit.chain_pending().await.is_ok();
        app.store.set_down(false);

        app.advance(Duration::from_mins(1));
        let successor = app.second_instance().await;
        successor.portal.audit.chain_pending().await.expect("a store");
        successor.portal.audit.log_abandoned().await.expect("a store");
        let lines = log.text().matches(&id).count();
        assert!(lines >= 1, "after {calls} calls");
        if has_survived {
            assert_eq!(lines, 1);
            break;
        }
    }
}
