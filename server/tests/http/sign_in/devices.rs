//! The device cookie: it is set at sign-in, suppresses the new-browser email and grants no access.

use testkit::account::{
    ADA, GRACE, Owner, factors, forms, is_signed_in, pass_email_step, pass_totp_step, pending_sign_in,
    request_sign_in_code, signed_in,
};
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};
use testkit::on_each_store;

/// A well-formed device id that was never issued.
const UNKNOWN_BROWSER_ID: &str = "AAAAAAAAAAAAAAAAAAAAAA";

const MAX_AGE_ONE_YEAR: &str = "Max-Age=31536000";

fn device_cookie(response: &TestResponse) -> Option<(String, Vec<String>)> {
    let cookie = response.cookies().into_iter().find(|cookie| cookie.contains("-device="))?;
    let mut parts = cookie.split("; ").map(str::to_owned);
    let name = parts.next()?.split('=').next()?.to_owned();
    let mut attributes: Vec<String> = parts.collect();
    attributes.sort();
    Some((name, attributes))
}

const NEW_BROWSER_SUBJECT: &str = "signed in from a new browser";

fn notification_count(app: &TestApp) -> usize {
    app.mail.received().iter().filter(|email| email.subject.contains(NEW_BROWSER_SUBJECT)).count()
}

on_each_store! {
    async fn device_cookie_is_set_only_after_sign_in(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = app.browser();
        for path in ["/", "/sign-in", "/totp"] {
            assert!(device_cookie(&browser.get(path).await).is_none(), "{path}");
        }
        let (page, code) = request_sign_in_code(&app, &mut browser, ADA).await;
        assert_eq!(browser.device(), None);
        let response = browser.post(&page, forms::CHECK, &[("code", &code)]).await;
        let (name, attributes) = device_cookie(&response).expect("a device cookie");
        assert_eq!(name, "postern-device");
        assert_eq!(attributes, ["HttpOnly", MAX_AGE_ONE_YEAR, "Path=/", "SameSite=Lax"]);
        let device = browser.device().expect("a device cookie").to_owned();
        let owner = { let phone = testkit::visit::enrol_totp(&app, &mut browser).await; Owner { browser, phone } };

        let mut pending_browser = app.browser();
        pass_email_step(&app, &mut pending_browser, ADA).await.page(200, "Confirm with a second method");
        assert_eq!(pending_browser.device(), None, "not before the second factor");
        let code = owner.next_code(&app);
        let response = pending_browser.post_form(forms::TOTP, &[("code", &code)]).await;
        assert!(device_cookie(&response).is_some());
        assert_ne!(pending_browser.device(), Some(device.as_str()), "each browser has its own");
    }

    async fn device_cookie_is_secure_and_host_prefixed_over_https(backend: Backend) {
        let app = TestApp::https(backend).await;
        let mut browser = app.browser();
        browser.set_browser_id("x");
        browser.cookies.insert("postern-device".to_owned(), UNKNOWN_BROWSER_ID.to_owned());

        let (page, code) = request_sign_in_code(&app, &mut browser, ADA).await;
        let response = browser.post(&page, forms::CHECK, &[("code", &code)]).await;

        let (name, attributes) = device_cookie(&response).expect("a device cookie");
        assert_eq!(name, "__Host-postern-device");
        assert_eq!(attributes, ["HttpOnly", MAX_AGE_ONE_YEAR, "Path=/", "SameSite=Lax", "Secure"]);
        assert_ne!(browser.device(), Some(UNKNOWN_BROWSER_ID), "the unprefixed cookie is ignored");
        assert!(is_signed_in(&browser, browser.session_id()).await);
    }

    async fn only_sign_in_from_new_browser_sends_notification(backend: Backend) {
        let app = TestApp::open(backend).await;
        let owner = Owner::sign_up(&app, ADA).await;
        let initial_count = notification_count(&app);
        let mut other = owner.sign_in_again(&app, ADA).await;
        testkit::account::wait_for_emails(&app, ADA, NEW_BROWSER_SUBJECT, initial_count + 1).await;
        let device = other.device().expect("a device cookie").to_owned();

        app.advance(721);
        let page = other.open("/account").await;
        other.submit(&page, forms::SIGN_OUT, &[]).await;
        assert_eq!(other.device(), Some(device.as_str()), "signing out does not forget the browser");
        pass_email_step(&app, &mut other, ADA).await.page(200, "Confirm with a second method");
        let code = owner.next_code(&app);
        let page = other.open("/sign-in").await;
        pass_totp_step(&mut other, &page, &code).await.page(200, "Your applications");
        assert_ne!(other.device(), Some(device.as_str()), "it is renewed at each sign-in");
        // Emails are sent in order, so receiving the next notification proves that the last sign-in sent none.
        app.advance(721);
        let third = owner.sign_in_again(&app, ADA).await;
        testkit::account::wait_for_emails(&app, ADA, NEW_BROWSER_SUBJECT, initial_count + 2).await;
        assert_eq!(notification_count(&app), initial_count + 2);
        assert_ne!(third.device(), Some(device.as_str()));
    }

    async fn forged_or_malformed_device_cookie_is_ignored(backend: Backend) {
        let app = TestApp::open(backend).await;
        let owner = Owner::sign_up(&app, ADA).await;
        let initial_count = notification_count(&app);
        let browser_id = owner.browser.device().expect("a device cookie").to_owned();

        let mut sign_in_count = 0;
        for forged in [UNKNOWN_BROWSER_ID, "", "x", "not a device", "%00", &format!("{browser_id}="), &browser_id[1..], &browser_id.to_lowercase()] {
            app.advance(721);
            let mut browser = app.browser();

            browser.set_browser_id(forged);
            let page = browser.get("/").await;
            page.page(200, "Four ways to prove it’s you");
            assert!(device_cookie(&page).is_none(), "{forged:?} is neither replaced nor taken back");
            assert_eq!(browser.get("/account").await.location().as_deref(), Some("/sign-in"), "{forged:?} opens nothing");
            pass_email_step(&app, &mut browser, ADA).await.page(200, "Confirm with a second method");

            let code = owner.next_code(&app);
            let page = browser.open("/sign-in").await;
            pass_totp_step(&mut browser, &page, &code).await.page(200, "Your applications");

            sign_in_count += 1;
            testkit::account::wait_for_emails(&app, ADA, NEW_BROWSER_SUBJECT, initial_count + sign_in_count).await;
        }
    }

    async fn stolen_device_cookie_grants_no_access(backend: Backend) {
        let app = TestApp::open(backend).await;
        let ada = Owner::sign_up(&app, ADA).await;
        let grace = signed_in(&app, GRACE).await;

        let mut attacker = app.browser();
        attacker.set_browser_id(ada.browser.device().expect("a device cookie"));
        attacker.get("/").await.page(200, "Four ways to prove it’s you");
        assert!(!is_signed_in(&attacker, attacker.session_id()).await);

        app.advance(721);
        let mut pending_browser = pending_sign_in(&app, ADA).await;
        pending_browser.set_browser_id(ada.browser.device().expect("a device cookie"));
        assert!(!is_signed_in(&pending_browser, pending_browser.session_id()).await, "the device cookie replaces no factor");
        pending_browser.get("/sign-in").await.page(200, "Confirm with a second method");

        let mut grace = grace;
        assert_eq!(factors(&mut grace).await.len(), 1);
    }

    async fn browser_that_signed_in_before_gets_a_code_despite_the_email_rate_limit(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        let page = owner.browser.open("/account").await;
        owner.browser.submit(&page, forms::SIGN_OUT, &[]).await;

        for _ in 0..6 {
            let mut other = app.browser();
            other.get("/sign-in").await;
            other.post_form(forms::SEND, &[("address", ADA)]).await;
        }
        testkit::account::wait_for_code(&app, ADA, 4).await;

        let mut other = app.browser();
        other.get("/sign-in").await;
        let rejected = other.post_form(forms::SEND, &[("address", ADA)]).await;
        let page = other.follow(rejected).await;
        assert!(page.has_form(forms::SEND) && page.flash_message().is_some(), "the network is rate limited");

        other.set_browser_id(UNKNOWN_BROWSER_ID);
        app.advance(30);
        let rejected = other.post_form(forms::SEND, &[("address", ADA)]).await;
        assert!(other.follow(rejected).await.has_form(forms::SEND), "a forged device cookie is not exempt");

        pass_email_step(&app, &mut owner.browser, ADA).await.page(200, "Confirm with a second method");
    }
}

async fn prefilled_address(browser: &mut Browser) -> String {
    let page = browser.open("/sign-in").await;
    page.page(200, "Sign in");
    page.attribute("#address", "value").unwrap_or_default()
}

/// The button for using a different address clears the field.
#[tokio::test]
async fn sign_in_page_prefills_the_last_used_email_address() {
    let app = TestApp::https(Backend::Embedded).await;
    let mut browser = signed_in(&app, ADA).await;
    assert!(!browser.cookies["__Host-postern-address"].contains("ada.byron"));

    app.advance(13 * 3600);
    assert_eq!(prefilled_address(&mut browser).await, ADA);

    pass_email_step(&app, &mut browser, GRACE).await.page(200, "Your applications");
    browser.post_form(forms::SIGN_OUT, &[]).await;
    assert_eq!(prefilled_address(&mut browser).await, GRACE);

    let page = browser.open("/sign-in").await;
    browser.submit(&page, forms::SWITCH_EMAIL, &[]).await;
    assert_eq!(prefilled_address(&mut browser).await, "");
}

#[tokio::test]
async fn ending_other_sessions_clears_the_prefilled_email_address_in_those_browsers() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut owner = Owner::sign_up(&app, ADA).await;
    let mut other = owner.sign_in_again(&app, ADA).await;
    other.post_form(forms::SIGN_OUT, &[]).await;
    assert_eq!(prefilled_address(&mut other).await, ADA);
    assert!(owner.browser.open("/account/security").await.attribute("a[href='/account/sessions']", "href").is_some());

    let page = owner.browser.open("/account/sessions").await;
    owner.browser.submit(&page, forms::END_OTHERS, &[]).await;

    assert_eq!(prefilled_address(&mut other).await, "");
}

#[tokio::test]
async fn deleting_the_account_removes_the_cookie_that_remembers_the_email_address() {
    let app = TestApp::https(Backend::Embedded).await;
    let mut browser = signed_in(&app, ADA).await;
    let page = browser.open("/account/delete").await;
    browser.submit(&page, "/forms/account/delete", &[("address", ADA)]).await;
    assert!(!browser.cookies.contains_key("__Host-postern-address"));
}
