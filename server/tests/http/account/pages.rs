//! Content and headers of account and sign-in pages, for GET and HEAD.

use reqwest::Method;
use testkit::account::{
    ADA, Owner, emailed_link, factor_id, forms, pass_email_step, pending_sign_in, request_sign_in_code,
};
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};
use testkit::on_each_store;

use crate::web::headers::assert_headers;

/// Loads a page and checks its heading, its security headers and that HEAD matches GET.
pub async fn assert_page(browser: &mut Browser, path: &str, heading: &str) -> TestResponse {
    let head = browser.send(browser.request(Method::HEAD, path)).await;
    assert_eq!((head.status, head.body.as_str()), (200, ""), "{path}");
    assert_headers(&head, path);
    let page = browser.get(path).await;
    page.page(200, heading);
    assert_headers(&page, path);
    for name in ["content-type", "cache-control", "content-security-policy"] {
        assert_eq!(head.header(name), page.header(name), "{path}");
    }
    assert!(page.cookies().is_empty() && head.cookies().is_empty(), "{path}");
    assert!(
        !page.body.contains("<style") && !page.body.contains(" style=") && !page.body.contains(" onclick="),
        "{path}"
    );
    assert!(page.attributes("script", "src").len() == page.texts("script").len(), "{path}: no script is inline");
    assert_eq!(page.texts("title").len(), 1, "{path}");
    page
}

async fn assert_redirects(browser: &mut Browser, path: &str, target: &str) {
    for method in [Method::HEAD, Method::GET] {
        let response = browser.send(browser.request(method, path)).await;
        let location = response.location().unwrap_or_default();
        assert_eq!(
            (response.status, location.split("?return=").next(), response.body.as_str()),
            (303, Some(target), ""),
            "{path}"
        );
        assert_headers(&response, path);
    }
}

on_each_store! {
    async fn account_pages_have_security_headers(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        let id = factor_id(&mut owner.browser, "totp").await;
        let browser = &mut owner.browser;

        assert_page(browser, "/account", "Your applications").await;
        assert_page(browser, &format!("/account/remove?factor={id}"), "Remove").await;
        assert_page(browser, "/account/sessions", "Sign out all other devices").await;
        assert_page(browser, "/account/security", "Security").await;
        assert_page(browser, "/account/activity", "Activity").await;
        assert_page(browser, "/account/profile", "Profile").await;
        assert_page(browser, "/account/release-address", "Release a former email address").await;

        let fields = browser.open("/account/profile").await.attributes("input:not([type=hidden])", "name");
        assert_eq!(fields, ["display_name"], "a second form would drop what was typed into the first");

        assert_page(browser, "/account/lost", "Lost a phone or passkey?").await;
        assert_page(browser, &format!("/account/rename?factor={id}"), "Rename").await;
        assert_page(browser, "/account/address", "Change your email address").await;
        assert_page(browser, "/account/delete", "Delete your account?").await;
        assert_page(browser, "/account/app-password", "Create an app password").await;
        assert_page(browser, "/step-up", "Confirm it’s you").await;
        assert_page(browser, "/not-me", "Open your link").await;
        for path in ["/", "/email-code", "/totp", "/hotp", "/passkeys"] {
            assert_page(browser, path, "").await;
        }

        assert_redirects(browser, "/sign-in", "/account").await;
        assert_redirects(browser, "/account/keep", "/account").await;
        assert_redirects(browser, "/account/remove", "/account/security").await;
        assert_redirects(browser, "/account/remove?factor=x", "/account/security").await;

        for form in [forms::NEW_CODES, forms::EXPORT] {
            let response = browser.post_form(form, &[]).await;
            assert_eq!(response.status, 200);
            assert_headers(&response, form);
        }
    }

    async fn sign_in_pages_have_security_headers(backend: Backend) {
        let app = TestApp::open(backend).await;
        Owner::sign_up(&app, ADA).await;
        app.advance(721);
        let mut browser = app.browser();

        browser.get("/").await;
        assert_page(&mut browser, "/sign-in", "Sign in").await;
        assert_page(&mut browser, "/account/keep", "Save to an account").await;
        for path in ["/account", "/account/security", "/account/activity", "/account/profile", "/account/release-address", "/account/lost", "/account/rename", "/account/remove", "/account/sessions", "/account/address", "/account/delete", "/account/app-password", "/step-up"] {
            assert_redirects(&mut browser, path, "/sign-in").await;
        }

        request_sign_in_code(&app, &mut browser, ADA).await;
        assert_page(&mut browser, "/sign-in", "mail").await;

        let mut pending_browser = pending_sign_in(&app, ADA).await;
        assert_page(&mut pending_browser, "/sign-in", "Confirm with a second method").await;
        for kind in ["totp", "recovery", "security-key", "nonsense"] {
            assert_page(&mut pending_browser, &format!("/sign-in?with={kind}"), "Confirm with a second method").await;
        }
        assert_redirects(&mut pending_browser, "/account", "/sign-in").await;
    }

    async fn not_me_link_suspends_factor_after_confirmation(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        let path = emailed_link(&app, ADA, "Welcome").await;
        let mut reader = app.browser();
        reader.get("/").await;

        let page = reader.open(&path).await;
        page.page(200, "Was this you?");
        assert!(page.text().contains("You will have no usable second factor. To sign in again, you will need a recovery link from your administrator."), "{}", page.text());
        owner.browser.get("/account").await.page(200, "Your applications");

        let result_page = reader.submit(&page, "/forms/not-me", &[]).await;
        assert!(result_page.text().contains("One session was ended, and any unfinished sign-ins"), "{}", result_page.text());
        owner.browser.get("/account").await.page(401, "You are signed out");
        reader.open(&format!("{}x", &path[..path.len() - 4])).await.page(200, "This link no longer works");
        reader.open(&path).await.page(200, "This link has already been used");
        pass_email_step(&app, &mut reader, ADA).await.page(200, "Enter your access code");
    }

    async fn sign_in_page_mentions_sign_up_only_when_enabled(backend: Backend) {
        let app = TestApp::open(backend).await;
        let page = app.browser().open("/sign-in").await;
        assert!(page.text().contains("Sign in or sign up"), "{}", page.text());
        let closed = TestApp::with(Backend::Embedded, &[("POSTERN_SIGN_UP", "closed")]).await;
        let page = closed.browser().open("/sign-in").await;
        assert!(!page.text().contains("Sign in or sign up"), "{}", page.text());
    }

    async fn code_page_shows_full_address_and_allows_changing_it(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = app.browser();
        let (page, _) = request_sign_in_code(&app, &mut browser, ADA).await;
        assert!(page.text().contains(ADA) && page.text().contains("Change"), "{}", page.text());
        let page = browser.submit(&page, forms::SWITCH_EMAIL, &[]).await;
        assert!(page.has_form(forms::SEND) && !page.text().contains(ADA), "{}", page.text());
    }
}
