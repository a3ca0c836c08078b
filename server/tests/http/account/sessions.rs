//! Expiry and revocation of account sessions.

use reqwest::Method;
use serde_json::Value;
use testkit::account::{ADA, GRACE, Owner, forms, is_signed_in, session_count, signed_in};
use testkit::app::TestApp;
use testkit::browser::Browser;
use testkit::on_each_store;

/// Asserts that account pages, forms and API routes return 401 and set no cookie.
async fn assert_signed_out(browser: &mut Browser) {
    let cookies = browser.cookies.clone();
    for path in ["/account", "/account/address", "/step-up"] {
        for method in [Method::HEAD, Method::GET] {
            let response = browser.send(browser.request(method.clone(), path)).await;
            assert_eq!(response.status, 401, "{path}: {response:?}");
            assert!(response.cookies().is_empty(), "{path}: {:?}", response.cookies());
            if method == Method::GET {
                response.page(401, "You are signed out");
                assert!(!response.body.contains(ADA));
            }
        }
    }
    for (method, path) in
        [(Method::GET, "/session"), (Method::DELETE, "/session"), (Method::POST, "/totp"), (Method::DELETE, "/totp")]
    {
        let response = browser.api(method, path, Value::Null).await;
        response.problem(401, "no-session");
        assert!(response.cookies().is_empty());
    }
    for form in [forms::RENAME, forms::NEW_CODES, forms::EXPORT, forms::DELETE] {
        let response = browser.post_form(form, &[]).await;
        response.page(401, "You are signed out");
        assert!(response.cookies().is_empty());
    }
    assert_eq!(browser.cookies, cookies);
    let page = browser.get("/account").await;
    let restarted = browser.submit(&page, "/forms/session/begin", &[]).await;
    restarted.page(200, "Sign in");
    assert_eq!(restarted.path, "/sign-in");
    assert!(!is_signed_in(browser, browser.session_id()).await);
}

on_each_store! {
    async fn session_expires_after_sixty_idle_minutes(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = signed_in(&app, ADA).await;

        for _ in 0..3 {
            app.advance(3599);
            browser.get("/account").await.page(200, "Your applications");
        }

        app.advance(3599);
        browser.api_get("/session").await.expect(200);
        app.advance(3600);
        assert_signed_out(&mut browser).await;
    }

    async fn revoked_session_is_rejected_on_next_request(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        let mut other = owner.sign_in_again(&app, ADA).await;
        let third = owner.sign_in_again(&app, ADA).await;
        assert_eq!(session_count(&mut owner.browser).await, 3);

        let page = other.open("/account/security").await;
        let handle = page.attribute(&format!("form[action='{}'] input[name='device']", forms::SIGN_OUT_DEVICE), "value");
        let ended = other.post_form(forms::SIGN_OUT_DEVICE, &[("device", &handle.expect("a handle"))]).await;
        assert_eq!(ended.location().as_deref(), Some("/account/security"));
        assert_eq!(session_count(&mut other).await, 2);
        let third_is_valid = is_signed_in(&third, third.session_id()).await;
        let (mut revoked, mut remaining) = if third_is_valid { (owner.browser, third) } else { (third, owner.browser) };
        assert_signed_out(&mut revoked).await;

        let page = other.open("/account/sessions").await;
        other.submit(&page, forms::END_OTHERS, &[]).await.page(200, "Security");
        assert_signed_out(&mut remaining).await;
        assert_eq!(session_count(&mut other).await, 1);
    }

    async fn removing_factor_revokes_other_sessions_that_used_it(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        let mut other = owner.sign_in_again(&app, ADA).await;

        let id = testkit::account::factor_id(&mut owner.browser, "totp").await;
        let page = owner.browser.open(&format!("/account/remove?factor={id}")).await;
        owner.browser.submit(&page, forms::REMOVE, &[]).await.page(200, "Security");
        assert_signed_out(&mut other).await;

        let page = owner.browser.open("/account/security").await;
        assert!(page.text().contains("with an email code only"), "the level drops: {}", page.text());
    }

    async fn deleting_account_revokes_all_its_sessions(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        let mut other = owner.sign_in_again(&app, ADA).await;
        let mut stranger = signed_in(&app, GRACE).await;
        let before = owner.browser.session_id().to_owned();

        let deleted = owner.browser.post_form(forms::DELETE, &[("address", ADA), ("release", "yes")]).await;
        let deleted = owner.browser.follow(deleted).await;
        deleted.page(200, "Sign in");
        assert!(deleted.flash_message().expect("a message").contains("Your account has been deleted."));
        assert!(!is_signed_in(&owner.browser, &before).await);
        assert_signed_out(&mut other).await;
        assert_eq!(session_count(&mut stranger).await, 1);

        // The email address can be reused for a new account, which inherits no factors.
        app.advance(721);
        let mut new_browser = signed_in(&app, ADA).await;
        assert_eq!(testkit::account::factors(&mut new_browser).await.len(), 1);
    }

    async fn api_sign_out_ends_only_the_current_session(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        let mut other = owner.sign_in_again(&app, ADA).await;

        let ended = other.api(Method::DELETE, "/session", Value::Null).await;
        ended.expect(204);

        assert_eq!(other.session_id(), "");
        assert_eq!(session_count(&mut owner.browser).await, 1);
        assert_eq!(testkit::account::factors(&mut owner.browser).await.len(), 2);
    }
}

#[tokio::test]
async fn session_cookie_and_texts_follow_configured_timeouts() {
    const HOUR: u64 = 3600;
    let settings = [("POSTERN_SESSION_IDLE_TIMEOUT", "20h"), ("POSTERN_SESSION_MAX_LIFETIME", "2d")];
    let app = TestApp::with(testkit::app::Backend::Embedded, &settings).await;

    let cookies = app.browser().get("/sign-in").await.cookies();
    assert!(cookies[0].contains(&format!("Max-Age={}", 49 * HOUR)), "{cookies:?}");

    let mut active = signed_in(&app, ADA).await;
    let mut idle = signed_in(&app, GRACE).await;
    app.advance(20 * HOUR - 1);
    active.get("/account/security").await.page(200, "Security");

    app.advance(1);
    let text = idle.get("/account").await.text();
    assert!(text.contains("after 20 hours without activity, and after 2 days at the latest"), "{text}");

    for secs in [14 * HOUR, 14 * HOUR - 1] {
        app.advance(secs);
        active.get("/account").await.page(200, "Your applications");
    }
    app.advance(1);
    assert_signed_out(&mut active).await;
}
