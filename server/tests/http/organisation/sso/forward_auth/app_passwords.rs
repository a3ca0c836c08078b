//! App passwords: forward-auth credentials for non-browser clients.

use postern_testing::Authenticator;
use reqwest::RequestBuilder;
use testkit::account::{ADA, Owner, signed_in, wait_for_emails};
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};
use testkit::on_each_store;

use crate::organisation::sso::forward_auth::flow::{FAMILIES, ProxyFamily, assert_allowed, auth_request, open, send};
use crate::sign_in::step_up::add_key;

const CREATE: &str = "/forms/account/app-password";
const REMOVE: &str = "/forms/account/remove-app-password";
const WIKI: &str = "https://wiki.example.org/dav/";

#[track_caller]
pub fn read_password(page: &TestResponse) -> String {
    page.page(200, "App password for Calendar");
    let password = page.texts("#app-password").concat();
    assert!(password.starts_with("postern_") && password.len() == 72, "{password}");
    password
}

pub async fn create(browser: &mut Browser, host: &str) -> TestResponse {
    let page = browser.open("/account/app-password").await;
    let token = page.attribute(&format!("form[action='{CREATE}'] input[name=submission]"), "value").expect("a token");
    let fields = [("submission", &*token), ("name", "Calendar"), ("host", host), ("lifetime", "30")];
    browser.post_form(CREATE, &fields).await
}

/// Builds a proxy's auth request without cookies.
fn cookieless_request(app: &TestApp, family: ProxyFamily, method: &str, address: &str) -> RequestBuilder {
    auth_request(app, &app.browser(), family, method, address)
}

#[track_caller]
fn assert_asks_for_password(response: &TestResponse, code: &str) {
    response.problem(401, code);
    assert_eq!(response.header("www-authenticate"), Some("Basic realm=\"wiki.example.org\", charset=\"UTF-8\""));
    assert!(response.location().is_none(), "{response:?}");
}

on_each_store! {
    async fn app_password_grants_access_until_removed(backend: Backend) {
        let (app, _rules) = open(backend, &[]).await;
        let mut ada = signed_in(&app, ADA).await;
        let page = ada.open("/account/security").await;
        assert!(!page.has_form(REMOVE), "{}", page.text());
        let password = read_password(&create(&mut ada, "wiki.example.org").await);
        wait_for_emails(&app, ADA, "app password", 1).await;
        let page = ada.open("/account/security").await;
        assert!(page.text().contains("Calendar") && !page.body.contains(&password[40..]), "{}", page.text());

        for family in FAMILIES {
            for method in ["GET", "PROPFIND", "REPORT", "PUT"] {
                let request = || cookieless_request(&app, family, method, WIKI);
                for request in [
                    request().basic_auth("whoever", Some(&password)),
                    request().bearer_auth(&password),
                    request().basic_auth("", Some(&password)).header("accept", "text/html"),
                    // The app password takes precedence over the cookie.
                    request().bearer_auth(&password).header("cookie", "__Secure-postern-gate=junk; a=1"),
                ] {
                    let response = send(request).await;
                    assert_allowed(&response, ADA, "1");
                    assert_eq!(response.header("authorization"), Some(""), "the application does not get it");
                }
            }
            let wrong_host = cookieless_request(&app, family, "GET", "https://code.example.org/").bearer_auth(&password);
            send(wrong_host.header("accept", "text/html")).await.problem(401, "app-password");
        }

        let page = ada.open("/account/security").await;
        let page = ada.submit(&page, REMOVE, &[]).await;
        assert!(page.flash_message().expect("a message").contains("The app password has been removed."), "{}", page.text());
        let request = cookieless_request(&app, ProxyFamily::Forwarded, "GET", WIKI).basic_auth("ada", Some(&password));
        assert_asks_for_password(&send(request.header("accept", "text/html")).await, "app-password");
    }

    async fn app_password_creation_requires_step_up_and_is_idempotent(backend: Backend) {
        let (app, _rules) = open(backend, &[]).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        app.advance(601);
        let rejected = create(&mut owner.browser, "code.example.org").await;

        let page = owner.browser.follow(rejected).await;
        // This host's access rule requires a recent verification, so it does not allow app passwords.
        page.page(200, "Create an app password");

        let rejected = create(&mut owner.browser, "wiki.example.org").await;
        owner.browser.follow(rejected).await.page(200, "Confirm it");

        let page = owner.browser.open("/step-up?with=totp").await;
        let code = owner.next_code(&app);
        assert!(page.text().contains("Calendar"), "{}", page.text());

        let first = owner.browser.post(&page, "/forms/step-up/totp", &[("code", &code)]).await;
        let password = read_password(&first);
        // Retries are idempotent for two minutes and return 409 afterwards.
        assert_eq!(read_password(&owner.browser.post(&page, "/forms/step-up/totp", &[("code", &code)]).await), password);

        app.advance(121);
        let late = owner.browser.post(&page, "/forms/step-up/totp", &[("code", &code)]).await;
        assert!(late.status == 409 && !late.body.contains("postern_"), "{late:?}");

        let page = owner.browser.open("/account/security").await;
        assert_eq!(page.attributes(&format!("form[action='{REMOVE}']"), "action").len(), 1);
    }

    async fn form_selections_are_preserved_after_validation_error(backend: Backend) {
        let (app, _rules) = open(backend, &[]).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        add_key(&mut owner.browser, &mut Authenticator::new(1)).await;

        let page = owner.browser.open("/account/app-password").await;
        let hosts = page.attributes("input[name=host]", "value");
        assert_eq!(hosts, ["wiki.example.org", "shop.example.net", "intranet.example.org"], "no other account's, and none of level 3");

        let inputs = [("name", ""), ("host", &*hosts[0]), ("host", &hosts[1]), ("lifetime", "30")];
        let rejected = owner.browser.post_form(CREATE, &inputs).await;
        let page = owner.browser.follow(rejected).await;
        assert!(page.flash_message().is_some() && page.attribute("input[name=name]", "aria-invalid").is_some(), "{}", page.text());
        assert_eq!(page.attributes("input[name=host][checked]", "value"), hosts[..2]);
        assert_eq!(page.attributes("input[name=lifetime][checked]", "value"), ["30"]);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn basic_auth_challenge_is_sent_only_to_non_browsers() {
    let (app, _rules) = open(Backend::Embedded, &[]).await;

    for family in FAMILIES {
        let request = |method| cookieless_request(&app, family, method, WIKI);

        assert_asks_for_password(&send(request("PROPFIND")).await, "sign-in-needed");
        assert_asks_for_password(&send(request("GET").header("accept", "*/*")).await, "sign-in-needed");

        // The application's own credentials are not treated as an app password.
        let app_credentials = request("GET").basic_auth("ada", Some("the password of the wiki"));
        assert_asks_for_password(&send(app_credentials).await, "sign-in-needed");

        for request in [
            request("GET").header("sec-fetch-site", "same-origin"),
            request("GET").header("x-requested-with", "XMLHttpRequest"),
            request("PUT").header("accept", "text/html"),
            request("GET").header("cookie", "__Secure-postern-gate=expired"),
        ] {
            let response = send(request).await;
            response.problem(401, "sign-in-needed");
            assert_eq!(response.header("www-authenticate"), None, "{response:?}");
        }
    }

    let public = cookieless_request(&app, ProxyFamily::Forwarded, "GET", "https://wiki.example.org/public/")
        .bearer_auth("a.b.c");
    assert_eq!(send(public).await.header("authorization"), Some("Bearer a.b.c"));
}

#[tokio::test(flavor = "multi_thread")]
async fn app_password_rate_limit_returns_403_or_429_depending_on_proxy() {
    let (app, _rules) = open(Backend::Embedded, &[]).await;
    let guess = |family| send(cookieless_request(&app, family, "GET", WIKI).bearer_auth("postern_guess"));
    for _ in 0..20 {
        guess(ProxyFamily::Original).await.problem(401, "app-password");
    }
    guess(ProxyFamily::Original).await.problem(403, "gate-closed");
    guess(ProxyFamily::Forwarded).await.problem(429, "too-many-refusals");
}
