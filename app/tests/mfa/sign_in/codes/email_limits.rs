//! Email rate limits and code length.

use std::net::IpAddr;
use std::time::Duration;

use postern_core::model::{ApiKeyId, Refusal, SendLimit, ServiceRequest, SubjectId, Timestamp};
use postern_core::port::{Lane, Store};
use postern_identity::Settings;
use postern_identity::email::ServiceLimits;

use crate::harness::{ADA, ResultExt, TestApp, Visitor};

const RESEND_INTERVAL: Duration = Duration::from_secs(30);
const HOUR: Duration = Duration::from_hours(1);

fn network(n: u8) -> IpAddr {
    IpAddr::from([192, 0, 2, n])
}

/// Requests one email from each of `sessions` new sessions. Returns how many were sent.
async fn emails_from(app: &TestApp, network: IpAddr, address: impl Fn(u32) -> String, sessions: u32) -> u32 {
    let mut sent = 0;
    for n in 0..sessions {
        match app.visitor_from(network).await.request_code(&address(n)).await {
            Ok(_) => sent += 1,
            rejected => assert!(matches!(rejected.refusal(), Refusal::TooManySends { .. })),
        }
    }
    sent
}

#[tokio::test]
async fn session_is_limited_to_one_email_per_30_seconds() {
    let app = TestApp::open().await;
    let ada = app.visitor().await;

    let sent = ada.request_code(ADA).await.done();
    let until = app.now() + RESEND_INTERVAL;
    assert_eq!(sent.resend_at, until);

    app.advance(Duration::from_millis(29_999));
    assert_eq!(ada.request_code(ADA).await.refusal(), Refusal::SendTooSoon { until });
    assert_eq!(ada.request_code("other@example.org").await.refusal(), Refusal::SendTooSoon { until });

    app.advance(Duration::from_millis(1));
    ada.request_code(ADA).await.done();
    assert_eq!(app.emails().await.len(), 2);
}

/// The letter case of the recipient's address makes no difference.
#[tokio::test]
async fn one_network_can_request_five_emails_per_hour_for_one_recipient() {
    let app = TestApp::open().await;
    let start = app.now();
    let spelling = |n: u32| if n.is_multiple_of(2) { ADA.to_owned() } else { ADA.to_ascii_uppercase() };

    assert_eq!(emails_from(&app, network(1), spelling, 8).await, 5);
    let refusal = app.visitor_from(network(1)).await.request_code(ADA).await.refusal();
    assert_eq!(refusal, Refusal::TooManySends { until: start + HOUR, limit: SendLimit::AddressAndNetwork });

    app.visitor_from(network(1)).await.request_code("other@example.org").await.done();
    app.visitor_from(network(2)).await.request_code(ADA).await.done();

    app.advance(HOUR);
    app.visitor_from(network(1)).await.request_code(ADA).await.done();
}

#[tokio::test]
async fn one_recipient_gets_at_most_20_emails_per_hour_from_all_networks_together() {
    let app = TestApp::open().await;
    let mut sent = 0;
    for n in 1..=6 {
        sent += emails_from(&app, network(n), |_| ADA.to_owned(), 4).await;
    }
    assert_eq!(sent, 20);
}

/// A network is an IPv4 address or an IPv6 /64 prefix.
#[tokio::test]
async fn one_network_can_request_20_emails_per_hour() {
    let app = TestApp::open().await;
    let to = |n: u32| format!("reader{n}@example.org");

    assert_eq!(emails_from(&app, network(1), to, 25).await, 20);

    let mut sent = 0;
    for host in 0..25_u16 {
        let from = IpAddr::from([0x2001, 0xdb8, 1, 2, host, 0, 0, host]);
        sent += emails_from(&app, from, |_| format!("host{host}@example.org"), 1).await;
    }
    assert_eq!(sent, 20);
}

#[tokio::test]
async fn rejected_code_requests_do_not_count_against_the_recipients_email_limit() {
    let app = TestApp::open().await;
    let elsewhere = |n: u32| format!("reader{n}@example.org");

    emails_from(&app, network(1), elsewhere, 20).await;
    assert_eq!(emails_from(&app, network(1), |_| ADA.to_owned(), 30).await, 0, "this network is used up");

    let mut sent = 0;
    for n in 2..=5 {
        sent += emails_from(&app, network(n), |_| ADA.to_owned(), 5).await;
    }
    assert_eq!(sent, 20);
}

/// The limit of a /48 prefix is ten times that of a /64 prefix.
#[tokio::test]
async fn ipv6_addresses_in_one_48_bit_prefix_share_a_limit_of_200_emails_per_hour() {
    let app = TestApp::open().await;

    let mut sent = 0;
    for network in 0..300_u16 {
        let from = IpAddr::from([0x2001, 0xdb8, 7, network, 0, 0, 0, 1]);
        let to = format!("reader{network}@example.org");
        match app.visitor_from(from).await.request_code(&to).await {
            Ok(_) => sent += 1,
            rejected => assert_eq!(limit_of(rejected.refusal()), SendLimit::Site),
        }
    }
    assert_eq!(sent, 200);

    let elsewhere = IpAddr::from([0x2001, 0xdb8, 8, 0, 0, 0, 0, 1]);
    assert_eq!(emails_from(&app, elsewhere, |_| "other@example.org".to_owned(), 1).await, 1);
}

#[tokio::test]
async fn adding_a_plus_tag_to_an_email_address_does_not_bypass_its_rate_limit() {
    let app = TestApp::open().await;

    let mut sent = 0;
    for n in 1..=25 {
        sent += emails_from(&app, network(n), |n| format!("Ada.Byron+{n}@example.org"), 1).await;
    }
    assert_eq!(sent, 20);

    let rejected = app.visitor().await.request_code("ada.byron@example.org").await.refusal();
    assert_eq!(limit_of(rejected), SendLimit::Address);
    assert_eq!(emails_from(&app, network(30), |_| "ada@example.org".to_owned(), 1).await, 1, "another mailbox");

    // Plus addresses also share the limit of five emails per address and network.
    assert_eq!(emails_from(&app, network(31), |n| format!("bob+{n}@example.org"), 9).await, 5);
}

#[tokio::test]
async fn network_and_global_email_limits_are_configurable() {
    let settings = Settings { emails_per_network: 3, emails_per_hour: Some(8), ..Settings::default() };
    let app = TestApp::with(settings).await;
    let to = |n: u32| format!("reader{n}@example.org");

    assert_eq!(emails_from(&app, network(1), to, 5).await, 3);
    let rejected = app.visitor_from(network(1)).await.request_code("other@example.org").await.refusal();
    assert_eq!(limit_of(rejected), SendLimit::Network);

    assert_eq!(emails_from(&app, network(2), |n| format!("second{n}@example.org"), 3).await, 3);
    assert_eq!(emails_from(&app, network(3), |n| format!("third{n}@example.org"), 3).await, 2);
    let rejected = app.visitor_from(network(4)).await.request_code("other@example.org").await.refusal();
    assert_eq!(rejected, Refusal::TooManySends { until: app.now() + HOUR, limit: SendLimit::Portal });
    for lane in [Lane::Notification, Lane::Invitation] {
        assert_eq!(app.portal.emails.next_delivery_at(lane).await.expect("a store"), None, "codes hold up no {lane:?}");
    }

    app.advance(HOUR);
    app.visitor_from(network(4)).await.request_code("other@example.org").await.done();
}

#[tokio::test]
async fn bulk_emails_wait_at_half_of_the_global_limit_and_leave_all_of_it_to_codes() {
    let app = TestApp::with(Settings { emails_per_hour: Some(4), ..Settings::default() }).await;
    let emails = &app.portal.emails;
    let next_delivery_at = async |lane| emails.next_delivery_at(lane).await.expect("a store");

    for _ in 0..2 {
        emails.count_delivery(Lane::Notification).await.expect("a store");
        assert_eq!(next_delivery_at(Lane::Invitation).await, None);
        emails.count_delivery(Lane::Invitation).await.expect("a store");
    }

    assert_eq!(next_delivery_at(Lane::Invitation).await, Some(app.now() + HOUR));
    assert_eq!(next_delivery_at(Lane::Notification).await, None);
    assert_eq!(emails_from(&app, network(1), |n| format!("reader{n}@example.org"), 5).await, 4);

    app.advance(HOUR);
    assert_eq!(next_delivery_at(Lane::Invitation).await, None);
}

fn limit_of(refusal: Refusal) -> SendLimit {
    match refusal {
        Refusal::TooManySends { limit, .. } => limit,
        other => panic!("another refusal: {other:?}"),
    }
}

/// Submits wrong codes, five per session, each session from a new network.
async fn submit_wrong_codes(app: &TestApp, address: &str, count: u32) {
    let mut guesser: Option<Visitor> = None;
    for n in 0..count {
        if n % 5 == 0 {
            let visitor = app.visitor().await;
            visitor.request_code(address).await.done();
            guesser = Some(visitor);
        }
        guesser.as_ref().expect("a guesser").fail_email_code().await;
    }
}

async fn code_length(app: &TestApp, address: &str) -> usize {
    let visitor = app.visitor().await;
    visitor.request_code(address).await.done();
    visitor.emailed_code().await.len()
}

/// A correct code resets the length to six digits.
#[tokio::test]
async fn email_codes_grow_from_six_to_eight_digits_after_ten_wrong_guesses() {
    let app = TestApp::open().await;

    submit_wrong_codes(&app, ADA, 9).await;
    assert_eq!(code_length(&app, ADA).await, 6);

    submit_wrong_codes(&app, "ada.byron@EXAMPLE.ORG", 1).await;
    let ada = app.visitor().await;
    ada.request_code(ADA).await.done();
    let long = ada.emailed_code().await;
    assert_eq!(long.len(), 8);
    assert_eq!(code_length(&app, "other@example.org").await, 6, "nobody else's are longer");

    ada.submit_email_code(&long).await.done();
    assert_eq!(code_length(&app, ADA).await, 6);
}

/// Only guesses at a pending code count towards the ten wrong guesses that raise the code length to eight digits.
#[tokio::test]
async fn guess_is_not_counted_if_no_email_code_was_requested() {
    let app = TestApp::open().await;

    submit_wrong_codes(&app, ADA, 5).await;
    let eve = app.visitor().await;
    eve.request_code(ADA).await.done();
    for _ in 0..4 {
        eve.fail_email_code().await;
    }
    for _ in 0..30 {
        eve.submit_email_code(&eve.wrong_emailed_code().await).await.refusal();
    }
    assert_eq!(code_length(&app, ADA).await, 8, "the tenth guess counted");

    submit_wrong_codes(&app, "other@example.org", 5).await;
    let other = app.visitor().await;
    for _ in 0..30 {
        other.submit_email_code("123456").await.refusal();
    }
    assert_eq!(code_length(&app, "other@example.org").await, 6);
}

#[tokio::test]
async fn queue_keeps_the_code_of_a_service_for_a_day_after_it_expires() {
    let app = TestApp::open().await;
    app.visitor().await.request_code(ADA).await.done();
    let email = app.take_emails().await.remove(0);
    let (scope, uuid) = (ApiKeyId::from([1; 16]), SubjectId::from(app.random_bytes()));
    let request = ServiceRequest { api_key: scope, scope, uuid, number: 1, request_id: None };
    let mut tx = app.portal.backend.begin();
    app.portal.emails.stage_for_service(&mut tx, request, email.clone(), &ServiceLimits::default()).expect("a job");
    tx.commit_once().await.expect("a store");

    let lease = async |now: Timestamp| app.store.lease(Lane::Service, now + HOUR, now).await.expect("a store");
    assert!(lease(email.expires_at).await.is_some(), "the worker counts an expired code");
    assert_eq!(lease(email.expires_at + HOUR * 24).await, None);
}

/// The wait between resends still applies.
#[tokio::test]
async fn demo_has_no_hourly_email_limits() {
    let app = TestApp::with(Settings { is_demo: true, ..Settings::default() }).await;

    for _ in 0..30 {
        let browser = app.visitor().await;
        browser.request_sign_in(ADA).await.done();
        assert!(matches!(browser.request_sign_in(ADA).await.refusal(), Refusal::SendTooSoon { .. }));
    }
}
