//! Pages of accounts as they are served: each at every stage with every header, by GET and by HEAD alike.

use reqwest::Method;
use testkit::app::{Backend, TestApp};
use testkit::browser::{Answer, Browser};
use testkit::on_each_store;

use crate::http::accounts::{ADA, GRACE, Owner, ask, emailed_link, enter, factor, forms, pending};
use crate::http::headers::assert_headers;

/// A page by GET, and that HEAD says the same of it.
pub async fn shown(browser: &mut Browser, path: &str, heading: &str) -> Answer {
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

/// A page that is not for this browser, and where it leads.
async fn led(browser: &mut Browser, path: &str, to: &str) {
    for method in [Method::HEAD, Method::GET] {
        let answer = browser.send(browser.request(method, path)).await;
        assert_eq!((answer.status, answer.location().as_deref(), answer.body.as_str()), (303, Some(to), ""), "{path}");
        assert_headers(&answer, path);
    }
}

on_each_store! {
    async fn every_page_of_the_account_is_served_with_every_header(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut owner = Owner::of(&app, ADA).await;
        let id = factor(&mut owner.browser, "totp").await;
        let browser = &mut owner.browser;
        shown(browser, "/account", "Your account").await;
        shown(browser, &format!("/account/remove?factor={id}"), "Remove").await;
        shown(browser, "/account/sessions", "End all other sessions").await;
        shown(browser, "/account/address", "Change your email address").await;
        shown(browser, "/account/delete", "Delete your account?").await;
        shown(browser, "/account/app-password", "Create an app password").await;
        shown(browser, "/step-up", "Confirm it’s you").await;
        shown(browser, "/not-me", "This link no longer works").await;
        for path in ["/", "/email-code", "/totp", "/hotp", "/security-keys"] {
            shown(browser, path, "").await;
        }
        led(browser, "/sign-in", "/account").await;
        led(browser, "/account/keep", "/account").await;
        led(browser, "/account/remove", "/account").await;
        led(browser, "/account/remove?factor=x", "/account").await;
        for form in [forms::NEW_CODES, forms::EXPORT] {
            let answer = browser.post_form(form, &[]).await;
            assert_eq!(answer.status, 200);
            assert_headers(&answer, form);
        }
    }

    async fn every_stage_of_a_sign_in_is_served_with_every_header(backend: Backend) {
        let app = TestApp::open(backend).await;
        Owner::of(&app, ADA).await;
        app.advance(721);
        let mut browser = app.browser();
        browser.get("/").await;
        shown(&mut browser, "/sign-in", "Sign in").await;
        shown(&mut browser, "/account/keep", "Save to an account").await;
        for path in ["/account", "/account/remove", "/account/sessions", "/account/address", "/account/delete", "/account/app-password", "/step-up"] {
            led(&mut browser, path, "/sign-in").await;
        }
        ask(&app, &mut browser, ADA).await;
        shown(&mut browser, "/sign-in", "mail").await;
        let mut waiting = pending(&app, ADA).await;
        shown(&mut waiting, "/sign-in", "Confirm your second factor").await;
        for kind in ["totp", "recovery", "security-key", "nonsense"] {
            shown(&mut waiting, &format!("/sign-in?with={kind}"), "Confirm your second factor").await;
        }
        led(&mut waiting, "/account", "/sign-in").await;
    }

    async fn report_link_asks_first_and_then_suspends_the_factor(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut owner = Owner::of(&app, ADA).await;
        let path = emailed_link(&app, ADA, "A factor was added").await;
        let mut reader = app.browser();
        reader.get("/").await;
        let page = shown(&mut reader, &path, "Was this you?").await;
        assert!(page.text().contains("You will have no usable second factor. To sign in again, you will need a recovery link from the operator of this portal."), "{}", page.text());
        owner.browser.get("/account").await.page(200, "Your account");
        let done = reader.submit(&page, "/forms/not-me", &[]).await;
        assert!(done.text().contains("One session and all sign-ins in progress were ended."), "{}", done.text());
        owner.browser.get("/account").await.page(401, "You are signed out");
        shown(&mut reader, &format!("{}x", &path[..path.len() - 4]), "This link no longer works").await;
        shown(&mut reader, &path, "This link has already been used").await;
        enter(&app, &mut reader, ADA).await.page(200, "You need a recovery link");
    }

    async fn sign_in_says_that_it_creates_accounts_only_where_anybody_may_have_one(backend: Backend) {
        let app = TestApp::open(backend).await;
        let page = app.browser().open("/sign-in").await;
        assert!(page.text().contains("No account yet? Signing in creates one."), "{}", page.text());
        let closed = TestApp::with(Backend::Embedded, &[("POSTERN_SIGN_UP", "closed")]).await;
        let page = closed.browser().open("/sign-in").await;
        assert!(!page.text().contains("No account yet? Signing in creates one."), "{}", page.text());
    }

    async fn whoever_typed_an_address_sees_it_whole_and_can_change_it(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = app.browser();
        let (page, _) = ask(&app, &mut browser, ADA).await;
        assert!(page.text().contains(ADA) && page.text().contains("Wrong address? Change it"), "{}", page.text());
        let page = browser.submit(&page, forms::ANOTHER, &[]).await;
        assert!(page.has_form(forms::SEND) && !page.text().contains(ADA), "{}", page.text());
    }

    async fn where_nobody_makes_accounts_by_themselves_that_is_told_once_the_mail_was_read(backend: Backend) {
        let app = TestApp::with(backend, &[("POSTERN_SIGN_UP", "closed")]).await;
        let mut browser = app.browser();
        let (page, code) = ask(&app, &mut browser, GRACE).await;
        let page = browser.submit(&page, forms::CHECK, &[("code", &code)]).await;
        page.page(200, "There is no account for this email address");
        assert_headers(&page, "/sign-in");
        assert_eq!(browser.get("/account").await.location().as_deref(), Some("/sign-in"));
    }
}
