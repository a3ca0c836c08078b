//! Store call budgets per request. Each call is a Redis round trip. Lower the budget after optimising a route.

use std::sync::Arc;
use std::time::Duration;

use postern_testing::{Authenticator, MemoryStore};
use reqwest::Method;
use serde_json::json;
use testkit::Phone;
use testkit::account::{ADA, GRACE, PASSKEY_OFFER, forms};
use testkit::portal::TestPortal;
use testkit::returning::ReturningBrowser;
use testkit::service::Service;
use testkit::visit::{begin_totp, verify_totp};

use crate::sign_in::step_up::add_key;

/// Expected store calls per request, including session loads and saves.
const BUDGET: [(&str, u64); 12] = [
    ("GET / first visit", 3),
    ("GET /totp of a visitor", 3),
    ("POST /api/v1/totp/verify, wrong", 2),
    ("POST /api/v1/totp/verify, right", 3),
    ("PUT /api/v1/security-keys/authentication", 4),
    ("first account by a code by mail", 16),
    ("GET /account", 2),
    ("GET /totp of an account", 3),
    ("sign-in by TOTP", 8),
    ("POST /api/v1/mfa/totp/{uuid}/validate, wrong", 3),
    ("POST /api/v1/mfa/totp/{uuid}/validate, right", 3),
    ("POST /api/v1/mfa/totp/{uuid}/validate, throttled", 2),
];

/// Expected store calls for a complete sign-in from a returning browser, including the calls that take an email from
/// its queue.
const SIGN_IN_BUDGET: [(&str, u64); 2] = [("email code and TOTP", 45), ("passkey", 19)];

/// Counts store calls per step.
struct Meter {
    store: Arc<MemoryStore>,
    last_total: u64,
    counts: Vec<(&'static str, u64)>,
}

impl Meter {
    /// Records the store calls since the last checkpoint under the label `step`.
    fn record(&mut self, step: &'static str) {
        let calls = self.store.calls();
        self.counts.push((step, calls - self.last_total));
        self.last_total = calls;
    }

    /// Starts a new checkpoint without recording the store calls made so far.
    fn skip(&mut self) {
        self.last_total = self.store.calls();
    }
}

#[tokio::test]
async fn store_calls_per_route_match_budget() {
    let store = Arc::new(MemoryStore::default());
    let portal = TestPortal::new(store.clone(), false).await;
    let mut meter = Meter { store, last_total: 0, counts: Vec::new() };

    let mut visitor = portal.browser().await;
    meter.skip();
    visitor.open("/").await;
    meter.record("GET / first visit");
    let phone = begin_totp(&mut visitor).await;
    meter.skip();
    visitor.open("/totp").await;
    meter.record("GET /totp of a visitor");
    verify_totp(&mut visitor, &phone.wrong_code_at(portal.now())).await.expect(200);
    meter.record("POST /api/v1/totp/verify, wrong");
    verify_totp(&mut visitor, &phone.code_at(portal.now())).await.expect(200);
    meter.record("POST /api/v1/totp/verify, right");
    let mut key = Authenticator::new(1);
    add_key(&mut visitor, &mut key).await;
    let options = visitor.api_post("/security-keys/authentication", json!({})).await.expect(200);
    let response = key.get(&options, &visitor.origin, |_| {});
    meter.skip();
    visitor.api(Method::PUT, "/security-keys/authentication", response).await.expect(200);
    meter.record("PUT /api/v1/security-keys/authentication");

    let mut owner = portal.browser().await;
    owner.open("/sign-in").await;
    owner.post_form(forms::SEND, &[("address", ADA)]).await;
    let code = portal.next_code().await;
    meter.skip();
    let response = owner.post_form(forms::CHECK, &[("code", &code)]).await;
    assert_eq!(response.location().as_deref(), Some("/account"));
    meter.record("first account by a code by mail");
    owner.open("/account").await;
    meter.skip();
    owner.open("/account").await;
    meter.record("GET /account");
    let phone = begin_totp(&mut owner).await;
    verify_totp(&mut owner, &phone.code_at(portal.now())).await.expect(200);
    meter.skip();
    owner.open("/totp").await;
    meter.record("GET /totp of an account");

    portal.clock.advance(Duration::from_secs(721));
    let mut second_browser = portal.browser().await;
    second_browser.open("/sign-in").await;
    second_browser.post_form(forms::SEND, &[("address", ADA)]).await;
    let code = portal.next_code().await;
    second_browser.post_form(forms::CHECK, &[("code", &code)]).await;
    meter.skip();
    let response = second_browser.post_form(forms::TOTP, &[("code", &phone.code_at(portal.now()))]).await;
    assert_eq!(response.location().as_deref(), Some(PASSKEY_OFFER));
    meter.record("sign-in by TOTP");

    let (key, secret) = portal.api_key().await;
    let mut service = Service { http: portal.browser().await, key, secret, network: None };
    let enrolment = service.post("/totp", json!({})).await.expect(200);
    let phone = Phone::scan(enrolment["otpAuthUrl"].as_str().expect("a link"));
    let validate = format!("/totp/{}/validate", enrolment["uuid"].as_str().expect("an id"));
    let wrong = json!({ "code": phone.wrong_code_at(portal.now()) });
    // Warm-up: an API key's first request makes an extra store call to update its last-used time.
    service.post(&validate, json!({ "code": phone.code_at(portal.now()) })).await.expect(200);
    portal.clock.advance(Duration::from_secs(30));
    meter.skip();
    service.post(&validate, wrong.clone()).await.problem(401, "wrong");
    meter.record("POST /api/v1/mfa/totp/{uuid}/validate, wrong");
    service.post(&validate, json!({ "code": phone.code_at(portal.now()) })).await.expect(200);
    meter.record("POST /api/v1/mfa/totp/{uuid}/validate, right");
    for _ in 0..5 {
        service.post(&validate, wrong.clone()).await;
    }
    meter.skip();
    service.post(&validate, wrong).await.problem(429, "throttled");
    meter.record("POST /api/v1/mfa/totp/{uuid}/validate, throttled");
    assert_eq!(meter.counts, BUDGET);
}

#[tokio::test]
async fn store_calls_per_sign_in_match_budget() {
    let store = Arc::new(MemoryStore::default());
    let portal = TestPortal::new(store.clone(), false).await;
    let mut meter = Meter { store, last_total: 0, counts: Vec::new() };

    let mut ada = ReturningBrowser::sign_up(&portal, portal.browser().await, ADA).await;
    let phone = ada.enrol_totp().await;
    meter.skip();
    ada.sign_in_with_codes(&phone).await;
    meter.record("email code and TOTP");

    let mut grace = ReturningBrowser::sign_up(&portal, portal.browser().await, GRACE).await;
    let mut passkey = grace.register_passkey().await;
    meter.skip();
    grace.sign_in_with_passkey(&mut passkey).await;
    meter.record("passkey");

    assert_eq!(meter.counts, SIGN_IN_BUDGET);
}
