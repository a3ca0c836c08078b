//! Email codes of the MFA API: isolation between API keys, rate limits, resending and delivery status.

use std::time::Duration;

use futures::future::join;
use postern_core::model::{Code, EmailAddress, Language, Refusal, Role, SendLimit, SubjectId, Timestamp};
use postern_identity::Settings;
use postern_identity::email::DeliveryStatus;
use postern_mfa_api::{Initiator, MfaApiRefusal, Recipient, Result};
use tokio::task::yield_now;

use super::setup::{ADA, MINUTE, SharedRefusal, TestApiKey, handle};
use crate::harness::accounts::BOB;
use crate::harness::restore::{back_up, restore_over};
use crate::harness::{ResultExt, TestApp, address, code, concurrently, network, sign_in_admin};

const BYRON: &str = "byron@example.org";

#[derive(Debug)]
struct Sent {
    id: SubjectId,
    code: String,
}

impl Sent {
    fn with_wrong_code(&self) -> Self {
        Self { id: self.id, code: "00000000".to_owned() }
    }
}

/// Returns a recipient who uses a new browser at the IP address `192.0.2.host`.
fn user(email: &str, host: u8) -> Recipient {
    Recipient {
        address: address(email),
        language: Language::English,
        network: Some(network(host)),
        is_known_browser: false,
    }
}

fn known_user(email: &str) -> Recipient {
    Recipient { is_known_browser: true, ..user(email, 1) }
}

async fn open_shop(app: &TestApp, per_day: u32) -> TestApiKey {
    let shop = app.service(ADA).await;
    shop.allow(per_day).await;
    shop
}

impl TestApiKey {
    async fn allow(&self, per_day: u32) {
        self.app.portal.admin.api_keys().allow_email(&handle(self), "Shop", per_day, false).await.done();
    }

    async fn allow_returning(&self, per_day: u32) {
        self.app.portal.admin.api_keys().allow_email(&handle(self), "Shop", per_day, true).await.done();
    }

    /// Asks for a code that the service delivers itself.
    async fn fetch(&self, to: Recipient) -> Result<Sent> {
        let returned = self.app.portal.mfa_api.email_codes(&self.authenticated().await).create(&to).await?;
        Ok(Sent { id: returned.id, code: returned.code.expose().clone() })
    }

    async fn request(&self, to: Recipient) -> Result<SubjectId> {
        let id = self.app.portal.backend.entropy.id();
        self.request_with(id, to).await.map(|_| id)
    }

    /// Requests a code for the user with this ID, and returns when the code expires.
    async fn request_with(&self, id: SubjectId, to: Recipient) -> Result<Timestamp> {
        Ok(self.app.portal.mfa_api.email_codes(&self.authenticated().await).send(&id, &to).await?.expires_at)
    }

    async fn send(&self, to: Recipient) -> Sent {
        self.send_with(self.app.portal.backend.entropy.id(), to).await
    }

    async fn send_with(&self, id: SubjectId, to: Recipient) -> Sent {
        self.app.take_emails().await;
        self.request_with(id, to).await.done();
        let email = self.app.take_email().await;
        let code = email.text.expose().lines().find(|line| line.parse::<Code>().is_ok()).expect("a code").to_owned();
        Sent { id, code }
    }

    async fn validate(&self, sent: &Sent) -> Result<EmailAddress> {
        self.app.portal.mfa_api.email_codes(&self.authenticated().await).validate(&sent.id, &code(&sent.code)).await
    }

    async fn is_void(&self, sent: &Sent) -> bool {
        self.validate(sent).await.refusal() == MfaApiRefusal::UnknownCode
    }

    async fn reached_limit(&self, to: Recipient) -> SendLimit {
        match self.request(to).await.shared_refusal() {
            Refusal::TooManySends { limit, .. } => limit,
            other => panic!("{other:?}"),
        }
    }

    async fn emails_today(&self) -> u32 {
        self.app.portal.admin.api_keys().get(&handle(self)).await.done().emails_today
    }
}

#[tokio::test]
async fn api_key_needs_permission_to_send_email_codes_except_in_demo_mode() {
    let shop = TestApiKey::start().await;
    assert_eq!(shop.request(user(BYRON, 1)).await.refusal(), MfaApiRefusal::EmailNotAllowed);

    let demo = TestApp::with(Settings { is_demo: true, ..Settings::default() }).await;
    demo.service(ADA).await.request(user(BYRON, 1)).await.done();
}

#[tokio::test]
async fn email_code_is_valid_only_for_the_api_key_that_sent_it() {
    let app = TestApp::open().await;
    app.account(BYRON).await;
    let shop = open_shop(&app, 9).await;
    let other = open_shop(&app, 9).await;
    let sent = shop.send(user("BYRON@example.org", 1)).await;
    let browser = app.visitor().await;
    browser.request_sign_in(BYRON).await.done();
    let of_portal = Sent { id: sent.id, code: browser.emailed_code().await };

    let keys = app.store.keys(app.now());
    assert!(other.is_void(&sent).await);
    assert_eq!(app.store.keys(app.now()), keys, "an unknown id leaves nothing behind");

    assert!(matches!(browser.submit_sign_in_code(&sent.code).await.refusal(), Refusal::Wrong { .. }));
    assert!(matches!(shop.validate(&of_portal).await.shared_refusal(), Refusal::Wrong { .. }));
    assert_eq!(shop.validate(&sent).await.done().to_string(), "BYRON@example.org");
}

/// When codes grow longer, the pending codes for that address stop working. Other API keys and the portal's own codes
/// are not affected.
#[tokio::test]
async fn email_codes_grow_from_6_to_8_digits_after_ten_wrong_guesses() {
    let app = TestApp::open().await;
    let shop = open_shop(&app, 9).await;
    let other = open_shop(&app, 9).await;
    let spare = shop.send(user(BYRON, 1)).await;

    for sent in [shop.send(user(BYRON, 2)).await, shop.send(user("Byron@example.org", 3)).await] {
        let guesses = (0..20).map(|_| (shop.clone(), sent.with_wrong_code()));
        let refusals = concurrently(guesses.map(|(shop, guess)| async move { shop.is_void(&guess).await })).await;
        assert_eq!(refusals.into_iter().filter(|is_void| !is_void).count(), 5);
        assert!(shop.is_void(&sent).await);
    }
    assert!(shop.is_void(&spare).await);

    // Another API key neither shares nor resets the count of wrong guesses.
    let unrelated = other.send(user(BYRON, 1)).await;
    assert_eq!(unrelated.code.len(), 6);
    other.validate(&unrelated).await.done();
    assert_eq!(shop.send(user(BYRON, 4)).await.code.len(), 8);

    let browser = app.visitor().await;
    browser.request_code(BYRON).await.done();
    assert_eq!(browser.emailed_code().await.len(), 6);
}

/// Returning browsers, other API keys and the portal's own codes have separate limits.
#[tokio::test]
async fn api_key_is_rate_limited_after_20_emails_to_one_address() {
    let app = TestApp::open().await;
    let shop = open_shop(&app, 99).await;
    let first = shop.send(user(BYRON, 1)).await;
    for host in 2..=20 {
        shop.send(user(&format!("byron+{host}@example.org"), host)).await;
    }

    let keys = app.store.keys(app.now());
    assert_eq!(shop.reached_limit(user(BYRON, 21)).await, SendLimit::Address);
    assert_eq!((app.store.keys(app.now()), shop.emails_today().await), (keys, 20));
    shop.validate(&first).await.done();

    let known = || Recipient { is_known_browser: true, ..user(BYRON, 1) };
    for _ in 0..5 {
        shop.send(known()).await;
        app.advance(MINUTE);
    }
    assert_eq!(shop.reached_limit(known()).await, SendLimit::AddressAndDevice);

    open_shop(&app, 1).await.send(user(BYRON, 1)).await;
    app.visitor().await.request_code(BYRON).await.done();
}

/// The limit does not apply to requests without a client IP address.
#[tokio::test]
async fn one_network_gets_150_codes_and_refused_requests_do_not_count() {
    let app = TestApp::open().await;
    let shop = open_shop(&app, 999).await;
    for _ in 0..5 {
        shop.send(user(BYRON, 1)).await;
        assert!(shop.request(user(BYRON, 1)).await.is_err());
        app.advance(Duration::from_secs(30));
    }
    assert_eq!(shop.reached_limit(user(BYRON, 1)).await, SendLimit::AddressAndNetwork);
    // An office behind one address gets 150 codes, although the portal's own limit is 20.
    for customer in 5..150 {
        shop.request(user(&format!("customer{customer}@example.org"), 1)).await.done();
    }
    assert_eq!(shop.reached_limit(user(ADA, 1)).await, SendLimit::Network);

    let from_anywhere = || Recipient { network: None, ..user(BYRON, 1) };
    for _ in 0..7 {
        shop.send(from_anywhere()).await;
        assert!(matches!(shop.request(from_anywhere()).await.shared_refusal(), Refusal::SendTooSoon { .. }));
        app.advance(Duration::from_secs(30));
    }
}

#[tokio::test]
async fn daily_email_limit_holds_under_concurrency_and_resets_at_midnight() {
    let app = TestApp::open().await;
    let shop = open_shop(&app, 3).await;
    let requests = (1..=9).map(|host| (shop.clone(), user(BYRON, host)));
    let results = concurrently(requests.map(|(shop, to)| async move { shop.request(to).await })).await;
    assert_eq!(results.iter().flatten().count(), 3);

    let MfaApiRefusal::DailyLimit { until } = shop.request(user(BOB, 1)).await.refusal() else {
        panic!("another limit")
    };
    assert!(until.to_string().contains("T00:00:00"));
    shop.allow(4).await;
    shop.send(user(BOB, 1)).await;

    app.advance(app.now().until(until));
    shop.send(user(BOB, 1)).await;
    assert_eq!(shop.emails_today().await, 1);
}

/// The API key's owner and the admins get one alert when four fifths of the quota are used, and another when all of it
/// is.
#[tokio::test]
async fn part_of_the_daily_email_quota_is_kept_for_browsers_that_have_signed_in_before() {
    let app = TestApp::open().await;
    sign_in_admin(&app, BOB, Role::Administrator).await;
    let shop = open_shop(&app, 5).await;
    let assert_refused_with_alert = async |to: fn() -> Recipient, text: &str| {
        for _ in 0..2 {
            assert!(matches!(shop.request(to()).await.refusal(), MfaApiRefusal::DailyLimit { .. }));
        }

        let alerts = app.take_emails().await;
        assert_eq!(alerts.iter().map(|email| email.to.to_string()).collect::<Vec<_>>(), [ADA, BOB]);
        assert!(alerts.iter().all(|email| email.text.expose().contains(text)));
    };

    for _day in 0..2 {
        for host in 1..=4 {
            shop.send(user(BYRON, host)).await;
        }
        assert_refused_with_alert(|| user(BYRON, 5), "80% of the email codes").await;

        shop.send(known_user(BYRON)).await;
        assert_refused_with_alert(|| known_user(BOB), "nobody can get a code").await;
        app.advance(Duration::from_hours(24));
    }
}

/// Codes for returning browsers are exempt.
#[tokio::test]
async fn all_api_keys_together_can_use_only_half_of_the_portals_hourly_email_limit() {
    let app = TestApp::with(Settings { emails_per_hour: Some(4), ..Settings::default() }).await;
    let shop = open_shop(&app, 99).await;
    let other = open_shop(&app, 99).await;
    shop.send(user(BYRON, 1)).await;
    other.send(user(BYRON, 1)).await;

    assert_eq!(shop.reached_limit(user(BOB, 2)).await, SendLimit::Portal);

    shop.send(known_user(BOB)).await;
    app.visitor().await.request_code(BYRON).await.done();
}

/// The request fails with status 503.
#[tokio::test]
async fn code_request_during_a_mail_outage_does_not_use_up_the_daily_email_quota() {
    let shop = open_shop(&TestApp::open().await, 1).await;
    shop.app.portal.emails.set_outage(true);
    let refusal = shop.request(user(BYRON, 1)).await.refusal();
    assert_eq!(postern_web::api::Problem::from(refusal).status(), 503);

    shop.app.portal.emails.set_outage(false);
    shop.send(user(BYRON, 1)).await;
}

/// The new API key inherits the count of emails sent today under the same condition.
#[tokio::test]
async fn replacement_api_key_inherits_permission_to_send_email_only_if_it_has_the_same_owner() {
    let app = TestApp::open().await;
    let old = open_shop(&app, 9).await;
    let new = app.service(ADA).await;
    let foreign = app.service(BOB).await;
    let sent = old.send(user(BYRON, 1)).await;

    old.rotate_to(&new).await.done();
    assert!(new.is_void(&sent).await);
    assert!(matches!(new.request(user(BYRON, 1)).await.shared_refusal(), Refusal::SendTooSoon { .. }));
    new.send(user(BYRON, 2)).await;
    assert_eq!(new.emails_today().await, 2);

    new.rotate_to(&foreign).await.done();
    assert_eq!(foreign.request(user(BYRON, 3)).await.refusal(), MfaApiRefusal::EmailNotAllowed);
    assert_eq!(foreign.emails_today().await, 0);
}

#[tokio::test]
async fn replacement_for_a_suspended_api_key_does_not_inherit_permission_to_send_email() {
    for has_begun in [false, true] {
        let app = TestApp::open().await;
        let ada = app.account(ADA).await;
        let old = open_shop(&app, 9).await;
        let new = app.service(ADA).await;
        if has_begun {
            old.rotate_without_finishing(&new).await;
        }
        app.portal.admin.api_keys().suspend(&handle(&old)).await.done();

        old.rotate_as(Initiator::Session(&ada.context), &new).await.done();

        assert_eq!(new.request(user(BYRON, 1)).await.refusal(), MfaApiRefusal::EmailNotAllowed);
    }
}

#[tokio::test]
async fn permission_to_send_email_is_kept_when_a_key_rotation_is_restarted_with_another_key() {
    let app = TestApp::open().await;
    let old = open_shop(&app, 9).await;
    let abandoned = app.service(ADA).await;
    let new = app.service(ADA).await;
    old.rotate_without_finishing(&abandoned).await;
    abandoned.disable().await;

    old.rotate_to(&new).await.done();

    new.send(user(BYRON, 1)).await;
}

/// Suspending the old API key, however, invalidates the codes that were sent so far.
#[tokio::test]
async fn email_code_sent_during_an_api_key_rotation_still_works_afterwards() {
    let app = TestApp::open().await;
    let old = open_shop(&app, 9).await;
    let new = app.service(ADA).await;
    old.rotate_without_finishing(&new).await;

    let before = new.send(user(BYRON, 1)).await;
    app.portal.admin.api_keys().suspend(&handle(&old)).await.done();
    app.portal.admin.api_keys().resume(&handle(&old)).await.done();
    let after = new.send(user(BYRON, 2)).await;
    old.rotate_to(&new).await.done();

    assert!(new.is_void(&before).await);
    new.validate(&after).await.done();
}

/// Revoking the key's permission to send email, or restoring a backup, invalidates the codes too.
#[tokio::test]
async fn suspending_an_api_key_invalidates_its_unused_email_codes() {
    let app = TestApp::open().await;
    let shop = open_shop(&app, 9).await;

    let sent = shop.send(user(BYRON, 1)).await;
    app.portal.admin.api_keys().suspend(&handle(&shop)).await.done();
    app.portal.admin.api_keys().resume(&handle(&shop)).await.done();
    assert!(shop.is_void(&sent).await);

    let sent = shop.send(user(BYRON, 2)).await;
    shop.allow(0).await;
    shop.allow(9).await;
    assert!(shop.is_void(&sent).await);

    let sent = shop.send(user(BYRON, 3)).await;
    let backup = back_up(&app.portal, app.now()).await;
    restore_over(&*app.store, &backup, app.now()).await.expect("a restore");
    assert!(shop.is_void(&sent).await);

    shop.validate(&shop.send(user(BYRON, 4)).await).await.done();
    assert_eq!(shop.emails_today().await, 4);
}

#[tokio::test]
async fn recipient_address_is_stored_encrypted_until_the_email_code_expires() {
    let app = TestApp::open().await;
    let shop = open_shop(&app, 9).await;
    let has_code = || app.store.keys(app.now()).iter().any(|key| key.name().starts_with("mail-code"));
    let sent = shop.send(user(BYRON, 1)).await;
    shop.request(user(BYRON, 2)).await.done();
    assert!(has_code() && !app.store.contains_bytes(b"byron"));

    app.advance(5 * MINUTE);
    assert!(!has_code() && shop.is_void(&sent).await);
}

#[tokio::test]
async fn repeating_a_code_request_within_30_seconds_sends_no_second_email() {
    let app = TestApp::open().await;
    let shop = open_shop(&app, 1).await;
    let sent = shop.send(user(BYRON, 1)).await;
    let expires_at = app.now() + 5 * MINUTE;

    app.advance_to_just_before(MINUTE / 2);
    app.portal.emails.set_outage(true);

    assert_eq!(shop.request_with(sent.id, user(BYRON, 1)).await.done(), expires_at);
    assert!(app.take_emails().await.is_empty());
    shop.validate(&sent).await.done();
}

#[tokio::test]
async fn resent_email_contains_the_same_code_for_the_first_8_minutes() {
    let app = TestApp::open().await;
    let shop = open_shop(&app, 9).await;
    let first = shop.send(user(BYRON, 1)).await;
    let created_at = app.now();

    for lifetime in [9 * MINUTE, 10 * MINUTE] {
        app.advance(4 * MINUTE);
        assert_eq!(shop.send_with(first.id, user(BYRON, 1)).await.code, first.code);
        assert_eq!(shop.request_with(first.id, user(BYRON, 1)).await.done(), created_at + lifetime);
    }

    app.advance(MINUTE / 2);
    let replacement = shop.send_with(first.id, user(BYRON, 1)).await;
    assert!(matches!(shop.validate(&first).await.shared_refusal(), Refusal::Wrong { .. }));
    shop.validate(&replacement).await.done();
    assert_eq!(shop.emails_today().await, 4);
}

/// If the code was used or has no attempts left, a new code is sent instead.
#[tokio::test]
async fn resending_an_email_code_does_not_reset_the_count_of_wrong_guesses() {
    let app = TestApp::open().await;
    let shop = open_shop(&app, 9).await;
    let first = shop.send(user(BYRON, 1)).await;
    for _ in 0..4 {
        shop.validate(&first.with_wrong_code()).await.refusal();
    }

    app.advance(3 * MINUTE);
    shop.send_with(first.id, user(BYRON, 1)).await;
    app.advance(3 * MINUTE);
    shop.validate(&first.with_wrong_code()).await.refusal();
    assert!(shop.is_void(&first).await);

    let second = shop.send_with(first.id, user(BYRON, 1)).await;
    shop.validate(&second).await.done();
    let third = shop.send_with(first.id, user(BYRON, 2)).await;
    assert!(first.code != second.code && second.code != third.code);
}

#[tokio::test]
async fn email_code_stays_single_use_when_it_is_verified_and_resent_at_the_same_time() {
    for delay in 0..40 {
        let app = TestApp::with_seed(delay).await;
        let shop = open_shop(&app, 9).await;
        let sent = shop.send(user(BYRON, 1)).await;
        app.advance(MINUTE);

        let validation = async {
            for _ in 0..delay {
                yield_now().await;
            }
            shop.validate(&sent).await
        };
        let (validated, resent) = join(validation, shop.request_with(sent.id, user(BYRON, 1))).await;

        validated.done();
        resent.done();
        shop.validate(&sent).await.refusal();
    }
}

#[tokio::test]
async fn retry_after_a_store_failure_sends_exactly_one_email() {
    for calls in 0..50 {
        let app = TestApp::open().await;
        let shop = open_shop(&app, 1).await;
        let authenticated = shop.authenticated().await;
        let id = SubjectId::from([1; 16]);
        app.take_emails().await;

        app.store.fail_after(calls);
        let first = app.portal.mfa_api.email_codes(&authenticated).send(&id, &user(BYRON, 1)).await;
        app.store.set_down(false);
        shop.request_with(id, user(BYRON, 1)).await.done();

        assert_eq!(app.take_emails().await.len(), 1, "failure after {calls} store calls");
        if first.is_ok() {
            return;
        }
    }
    panic!("a send of more than fifty calls");
}

#[tokio::test]
async fn uuid_of_an_email_code_cannot_be_reused_for_another_recipient() {
    let app = TestApp::open().await;
    let shop = open_shop(&app, 9).await;
    let other = open_shop(&app, 9).await;
    let sent = shop.send(user(BYRON, 1)).await;

    assert_eq!(shop.request_with(sent.id, user("byron+x@example.org", 2)).await.refusal(), MfaApiRefusal::UuidInUse);
    assert_eq!(
        app.portal.mfa_api.email_codes(&other.authenticated().await).delivery(&sent.id).await.refusal(),
        MfaApiRefusal::UnknownEmail
    );
    assert_ne!(other.send_with(sent.id, user(BOB, 1)).await.code, sent.code);

    shop.validate(&sent).await.done();
    assert_eq!(shop.request_with(sent.id, user(BOB, 2)).await.refusal(), MfaApiRefusal::UuidInUse);
}

#[tokio::test]
async fn delivery_status_describes_the_latest_email_and_expires_after_a_day() {
    let app = TestApp::open().await;
    let shop = open_shop(&app, 9).await;
    app.take_emails().await;
    let id = shop.request(user(BYRON, 1)).await.done();
    let first = app.take_email().await.service_request.expect("a request");
    let status = async || {
        app.portal.mfa_api.email_codes(&shop.authenticated().await).delivery(&id).await.map(|delivery| delivery.status)
    };

    app.advance(MINUTE);
    shop.request_with(id, user(BYRON, 1)).await.done();
    app.portal.emails.record_status(&first, DeliveryStatus::Sent, None).await.expect("a store");
    assert_eq!(status().await.done(), DeliveryStatus::Queued);

    app.advance_to_just_before(Duration::from_hours(24));
    assert_eq!(status().await.done(), DeliveryStatus::Expired);
    app.advance(MINUTE);
    assert_eq!(status().await.refusal(), MfaApiRefusal::UnknownEmail);
}

/// The demo has no limit on emails.
#[tokio::test]
async fn demo_list_of_sent_emails_is_filtered_by_api_key_and_recipient() {
    let app = TestApp::with(Settings { is_demo: true, ..Settings::default() }).await;
    let shop = app.service(ADA).await;
    let other = app.service(ADA).await;
    let outbox = async |key: &TestApiKey| key.authenticated().await.outbox(&address(BYRON)).await.expect("a store");

    for _ in 0..100 {
        shop.request(user(BYRON, 1)).await.done();
    }
    let last = shop.send(user(BYRON, 1)).await;
    shop.send(user("byron+1@example.org", 1)).await;

    let emails = outbox(&shop).await.expect("a demo");
    assert_eq!((emails.len(), emails[0].uuid, emails[0].code.expose()), (100, last.id, &last.code));
    assert!(outbox(&other).await.expect("a demo").is_empty());
    assert!(outbox(&TestApiKey::start().await).await.is_none());
}

#[tokio::test]
async fn code_is_returned_only_while_an_administrator_allows_it() {
    let shop = open_shop(&TestApp::open().await, 9).await;
    assert_eq!(shop.fetch(user(BYRON, 1)).await.refusal(), MfaApiRefusal::ReturningNotAllowed);

    shop.allow_returning(9).await;
    shop.app.take_emails().await;
    let used = shop.fetch(user(BYRON, 1)).await.done();
    let waiting = shop.fetch(user(BOB, 1)).await.done();
    assert!(shop.app.take_emails().await.is_empty());
    assert_eq!(shop.validate(&used).await.done().to_string(), BYRON);

    shop.allow(9).await;
    assert!(shop.is_void(&waiting).await);
    assert_eq!(shop.fetch(user(ADA, 1)).await.refusal(), MfaApiRefusal::ReturningNotAllowed);
}

#[tokio::test]
async fn returned_code_is_never_emailed_and_has_no_delivery_status() {
    let shop = TestApiKey::start().await;
    shop.allow_returning(9).await;
    let returned = shop.fetch(user(BYRON, 1)).await.done();

    for wait in [Duration::ZERO, 20 * MINUTE] {
        shop.app.advance(wait);
        assert_eq!(shop.request_with(returned.id, user(BYRON, 1)).await.refusal(), MfaApiRefusal::CodeWasReturned);
    }
    let status = shop.app.portal.mfa_api.email_codes(&shop.authenticated().await).delivery(&returned.id).await;
    assert_eq!(status.refusal(), MfaApiRefusal::UnknownEmail);
}

#[tokio::test]
async fn returned_codes_use_the_limits_of_their_key_but_nothing_of_the_mail_server() {
    let app = TestApp::with(Settings { emails_per_hour: Some(2), ..Settings::default() }).await;
    let shop = app.service(ADA).await;
    shop.allow_returning(5).await;
    app.portal.emails.set_outage(true);

    for host in 1..=4 {
        shop.fetch(user(BYRON, host)).await.done();
    }
    assert!(matches!(shop.fetch(user(BOB, 1)).await.refusal(), MfaApiRefusal::DailyLimit { .. }));
    shop.allow_returning(6).await;
    assert!(matches!(shop.fetch(user(BYRON, 1)).await.shared_refusal(), Refusal::SendTooSoon { .. }));

    app.portal.emails.set_outage(false);
    shop.send(user(BOB, 1)).await;
}

#[tokio::test]
async fn right_returned_code_neither_resets_nor_raises_the_count_of_wrong_guesses() {
    let shop = TestApiKey::start().await;
    shop.allow_returning(99).await;

    for host in 1..=10 {
        let returned = shop.fetch(user(BYRON, host)).await.done();
        assert_eq!(returned.code.len(), 6, "after {} wrong guesses", host - 1);
        shop.validate(&returned).await.done();

        let guessed = shop.fetch(Recipient { network: None, ..user(BYRON, 1) }).await.done();
        assert!(!shop.is_void(&guessed.with_wrong_code()).await);
        shop.app.advance(10 * MINUTE);
    }
    assert_eq!(shop.fetch(user(BYRON, 11)).await.done().code.len(), 8);
}

#[tokio::test]
async fn portal_without_a_mail_server_only_returns_codes() {
    let shop = TestApp::with(Settings { holds_emails: true, ..Settings::default() }).await.service(ADA).await;
    shop.allow_returning(9).await;

    assert_eq!(shop.request(user(BYRON, 1)).await.refusal(), MfaApiRefusal::NoMailServer);
    shop.fetch(user(BYRON, 1)).await.done();
}
