//! Lifetime and cleanup of visitor sessions.

#![expect(clippy::disallowed_methods, reason = "tests build store keys")]

use std::collections::HashSet;
use std::net::IpAddr;
use std::time::Duration;

use postern_core::factor::totp::Setting;
use postern_core::model::{BrowserId, Refusal};
use postern_core::port::{Key, Store};
use postern_identity::accounts::tables;

use crate::harness::{ADA, ResultExt, TestApp, Visitor};

const HOUR: Duration = Duration::from_hours(1);

/// Returns a visitor with factors, a pending code and demo data.
async fn populated_visitor(app: &TestApp) -> Visitor {
    let ada = app.visitor().await;
    ada.verify_address(ADA).await;
    ada.try_start_totp(Setting::default()).await.done();
    let code = app.portal.demo.authenticator.codes(&ada.context, None).await.done().remove(0).code();
    ada.submit_totp(code.expose()).await.done();
    app.advance(Duration::from_secs(30));
    ada.request_code(ADA).await.done();
    app.portal.demo.outbox.deliver(&ada.email().await).await.expect("a store");
    ada
}

/// Returns the store keys that still exist for this visitor session.
async fn remaining_keys(visitor: &Visitor) -> Vec<String> {
    let handle = visitor.context.session.handle;
    let user = visitor.context.session.user;
    let store = &visitor.app.store;
    let now = visitor.app.now();
    let mut found = Vec::new();
    for key in [tables::user(user).untyped(), Key::new(handle, "mail-code/prove")] {
        if store.load(&key, now).await.expect("a store").is_some() {
            found.push(key.to_string());
        }
    }
    for log in [Key::new(tables::slot(user), "activity"), Key::new(handle, "outbox")] {
        if !store.recent(&log, 100, now).await.expect("a store").is_empty() {
            found.push(log.to_string());
        }
    }
    for count in [Key::new(tables::slot(user), "tries/totp"), Key::new(handle, "tries/mail-code/prove")] {
        if store.throttle_state(&count, now).await.expect("a store").count > 0 {
            found.push(count.to_string());
        }
    }
    found
}

#[tokio::test]
async fn active_visitor_session_has_records_in_store() {
    let app = TestApp::open().await;
    let ada = populated_visitor(&app).await;
    ada.fail_email_code().await;
    ada.submit_totp("00000000").await.refusal();
    assert_eq!(remaining_keys(&ada).await.len(), 6, "all records should exist");
}

#[tokio::test]
async fn visitor_session_data_expires_after_60_minutes() {
    let app = TestApp::open().await;

    let ada = populated_visitor(&app).await;
    assert_eq!(ada.context.session.expires_at, ada.context.session.started_at + HOUR);

    ada.submit_totp("00000000").await.refusal();
    app.clock.set(ada.context.session.expires_at - Duration::from_millis(1));
    assert_eq!(ada.level().await, 2);

    app.clock.set(ada.context.session.expires_at);
    assert_eq!(app.portal.identity.sessions.load_state(&ada.context).await.refusal(), Refusal::NoSession);

    app.advance(Duration::from_mins(1));
    assert_eq!(remaining_keys(&ada).await, Vec::<String>::new());
}

#[tokio::test]
async fn demo_email_from_the_last_minute_expires_with_its_session() {
    let app = TestApp::open().await;
    let ada = app.visitor().await;
    let outbox = &app.portal.demo.outbox;
    let session = &ada.context.session;
    app.advance(Duration::from_mins(59));
    ada.request_code(ADA).await.done();
    outbox.deliver(&ada.email().await).await.expect("a store");
    assert_eq!(outbox.emails(session.handle).await.expect("a store").len(), 1);

    app.clock.set(session.expires_at);

    assert!(outbox.emails(session.handle).await.expect("a store").is_empty());
}

#[tokio::test]
async fn expired_session_cannot_enrol_factors_or_send_emails() {
    let app = TestApp::open().await;
    let ada = populated_visitor(&app).await;
    let emails = app.emails().await.len();
    app.advance(HOUR);
    assert_eq!(ada.request_code(ADA).await.refusal(), Refusal::NoSession);
    assert_eq!(ada.try_start_totp(Setting::default()).await.refusal(), Refusal::NoSession);
    assert_eq!(app.emails().await.len(), emails);
}

#[tokio::test]
async fn ending_visitor_session_deletes_its_data() {
    let app = TestApp::open().await;
    let ada = populated_visitor(&app).await;
    ada.fail_email_code().await;
    ada.submit_totp("00000000").await.refusal();
    app.portal.identity.sessions.end(&ada.context).await.done();
    assert_eq!(remaining_keys(&ada).await, Vec::<String>::new());
    assert_eq!(ada.level().await, 0);
}

#[tokio::test]
async fn ending_visitor_session_does_not_affect_other_sessions() {
    let app = TestApp::open().await;
    let ada = populated_visitor(&app).await;
    let eve = populated_visitor(&app).await;
    app.portal.identity.sessions.end(&eve.context).await.done();
    assert_eq!(ada.level().await, 2);
}

#[tokio::test]
async fn returning_browser_has_sessions_of_its_own_in_a_network_that_is_over_its_limit() {
    let app = TestApp::open().await;
    let ada = app.visitor().await.sign_in("ada@example.org").await;
    let eve = app.visitor().await.sign_in("eve@example.org").await;
    let office = IpAddr::from([192, 0, 2, 7]).into();
    let may_begin = async |device: BrowserId| app.portal.identity.sessions.begin(office, &[device]).await.is_ok();

    for _ in 0..120 + 20 {
        assert!(may_begin(eve.context.browser.devices[0]).await);
    }
    let eve = eve.new_session().await.sign_in("eve@example.org").await;
    assert!(!may_begin(eve.context.browser.devices[0]).await, "a new id has no new budget");

    let mut forged = *ada.context.browser.devices[0].as_bytes();
    forged[0] ^= 1;
    assert!(!may_begin(forged.into()).await);
    assert!(may_begin(ada.context.browser.devices[0]).await);
}

#[tokio::test]
async fn network_is_limited_to_120_new_sessions_per_minute() {
    let app = TestApp::open().await;
    let client_ip: IpAddr = "2001:db8:0:1::1".parse().expect("an address");
    let neighbour: IpAddr = "2001:db8:0:1:ffff::2".parse().expect("an address");
    for n in 0..120 {
        app.visitor_from(if n % 2 == 0 { client_ip } else { neighbour }).await;
    }
    let until = app.now() + Duration::from_mins(1);

    for from in [client_ip, neighbour] {
        assert_eq!(
            app.portal.identity.sessions.begin(from.into(), &[]).await.refusal(),
            Refusal::TooManySessions { until }
        );
    }

    app.visitor_from("2001:db8:0:2::1".parse().expect("an address")).await;
    app.clock.set(until);
    app.visitor_from(client_ip).await;
}

#[tokio::test]
async fn user_ids_and_session_handles_are_unique() {
    let app = TestApp::open().await;
    let mut seen = HashSet::new();
    for _ in 0..100 {
        let session = app.visitor().await.context.session;
        assert!(seen.insert(*session.handle.as_bytes()) && seen.insert(*session.user.as_bytes()));
    }
}
