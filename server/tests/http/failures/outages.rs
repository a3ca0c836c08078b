//! Redis and SMTP outages during a session, and recovery from them.

use std::sync::Arc;

use postern_core::port::WorkError;
use postern_testing::{BusyQueue, MemoryStore};
use serde_json::json;
use testkit::app::{Backend, TestApp};
use testkit::browser::Browser;
use testkit::on_each_store;
use testkit::portal::TestPortal;
use testkit::redis::RedisServer;
use testkit::visit::{ADDRESS, begin_totp, forms, level, request_email_code, verify_totp, visitor};
use testkit::wait::until;

/// Checks the response to each kind of request during a store outage.
async fn assert_unavailable(browser: &mut Browser, totp: &str, mail: &str) {
    browser.get("/").await.page(503, "The service is temporarily unavailable");
    browser.get("/totp").await.page(503, "The service is temporarily unavailable");
    browser.post_form(forms::CHECK_TOTP, &[("code", totp)]).await.page(503, "The service is temporarily unavailable");
    browser.post_form(forms::BEGIN, &[]).await.page(503, "The service is temporarily unavailable");
    browser.api_get("/session").await.problem(503, "store-away");
    browser.api_post("/otp", json!({ "email": ADDRESS })).await.problem(503, "store-away");
    browser.api_post("/otp/verify", json!({ "otp": mail })).await.problem(503, "store-away");
    browser.api_delete("/session").await.problem(503, "store-away");
    let verified = verify_totp(browser, totp).await;
    verified.problem(503, "store-away");
    assert!(verified.retry_after() > 0);
    let mut stranger = browser.clone();
    stranger.cookies.clear();
    let page = stranger.get("/").await;
    page.page(503, "The service is temporarily unavailable");
    assert!(page.cookies().is_empty());
    for path in page.attributes("link[href]", "href") {
        assert_eq!(browser.get(&path).await.status, 200, "assets are still served");
    }
    assert_eq!(browser.get("/healthz").await.status, 200);
    assert_eq!(browser.get("/readyz").await.expect(503)["store"], "down");
}

async fn wait_for_recovery(browser: &mut Browser) {
    until("the store is back", async || browser.get("/readyz").await.status == 200).await;
    until("pages are back", async || browser.get("/totp").await.status == 200).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn redis_outage_returns_503_and_recovers_without_data_loss() {
    let mut app = TestApp::open(Backend::Redis(RedisServer::start_durable())).await;
    let mut browser = visitor(&app).await;
    let mail = request_email_code(&app, &mut browser, 1).await;
    let totp = begin_totp(&mut browser).await.code_at(app.unix_time());

    app.redis().stop();
    assert_unavailable(&mut browser, &totp, &mail).await;

    app.redis().start_again();
    wait_for_recovery(&mut browser).await;
    assert_eq!(level(&mut browser).await, 0, "nothing was accepted meanwhile");
    assert_eq!(verify_totp(&mut browser, &totp).await.expect(200)["status"], true, "the code was not consumed");
    assert_eq!(browser.api_post("/otp/verify", json!({ "otp": mail })).await.expect(200)["status"], true);
    assert_eq!(level(&mut browser).await, 2);
    assert_eq!(app.mail.received().len(), 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn unresponsive_redis_returns_503() {
    let mut app = TestApp::open(Backend::redis()).await;
    let mut browser = visitor(&app).await;
    app.redis().pause();

    browser.get("/").await.page(503, "The service is temporarily unavailable");
    browser.api_get("/session").await.problem(503, "store-away");
    assert_eq!(browser.get("/healthz").await.status, 200);

    app.redis().resume();
    wait_for_recovery(&mut browser).await;
}

on_each_store! {
    async fn smtp_outage_does_not_change_responses(backend: Backend) {
        let mut app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;
        app.mail.stop().await;

        let sent = browser.api_post("/otp", json!({ "email": ADDRESS })).await.expect(202);
        assert_eq!(sent, json!({ "sent_to": "a…@example.org", "expires_in": 300, "retry_after": 30 }));

        let page = browser.open("/email-code").await;
        assert!(page.text().contains(ADDRESS));

        app.wait_for_mail_outage().await;
        let ready = browser.get("/readyz").await.expect(200);
        assert_eq!((&ready["store"], &ready["mail"]), (&json!("up"), &json!("down")));

        app.mail.start_again().await;
        app.advance(20);
        let code = app.wait_for_email_code(1).await;
        assert_eq!(browser.api_post("/otp/verify", json!({ "otp": code })).await.expect(200)["status"], true);
    }
}

#[tokio::test]
async fn full_blocking_pool_is_reported_as_busy() {
    let secret = "JBSWY3DPEHPK3PXPJBSWY3DPEHPK3PXP";

    for (error, status, kind, heading) in [
        (WorkError::QueueFull, 503, "overloaded", "The service is busy"),
        (WorkError::ShareExceeded, 429, "busy", "Too many requests"),
    ] {
        let portal =
            TestPortal::with_pool(Arc::new(MemoryStore::default()), true, Arc::new(BusyQueue::new(error))).await;
        let mut browser = portal.browser().await;

        let split_body = json!({ "secret_key": secret, "shares": 3, "threshold": 2 });
        browser.api_post("/quorum/shares", split_body).await.problem(status, kind);

        let form = browser.get("/quorum/split").await;
        let page = browser.post(&form, "/quorum/split", &[("key", secret), ("size", "3"), ("threshold", "2")]).await;
        page.page(status, heading);
        assert!(page.retry_after() > 0);
        assert!(page.text().contains("Try again in 5 seconds"), "{}", page.text());
    }
}
