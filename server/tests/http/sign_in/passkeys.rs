//! Passkey sign-in through the page and the API, and the well-known URLs for password managers.

use postern_core::model::Network;
use postern_testing::Authenticator;
use reqwest::Method;
use serde_json::{Value, json};
use testkit::account::{ADA, GRACE, Owner, PASSKEY_OFFER, forms, new_recovery_codes, pending_sign_in};
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};
use testkit::on_each_store;
use testkit::visit::level;

use crate::sign_in::step_up::add_key;

const AUTHENTICATION: &str = "/passkeys/authentication";
const CREATE: &str = "/forms/account/passkey";
const FORM: &str = "/forms/sign-in/passkey";
const REMOVED_PASSKEY: &str = "template[data-removed-passkey]";

async fn get_assertion(browser: &mut Browser, key: &mut Authenticator) -> Value {
    let options = browser.api_post(AUTHENTICATION, json!({})).await.expect(200);
    key.get(&options, &browser.origin, |_| {})
}

async fn put(browser: &mut Browser, response: Value) -> TestResponse {
    browser.api(Method::PUT, AUTHENTICATION, response).await
}

on_each_store! {
    async fn api_client_without_session_signs_in_with_passkey(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        let mut key = Authenticator::new(1);
        add_key(&mut owner.browser, &mut key).await;
        let mut browser = app.browser();
        let response = get_assertion(&mut browser, &mut key).await;
        let before = browser.session_id().to_owned();

        put(&mut app.browser(), response.clone()).await.problem(401, "no-session");

        let passed = put(&mut browser, response.clone()).await;
        let body = passed.expect(200);
        assert_eq!((&body["status"], body["id"].as_str().map(str::len)), (&json!(true), Some(22)));
        assert_eq!(passed.cookies().len(), 3, "the session, the device and the accounts");
        assert_ne!(browser.session_id(), before);
        assert_eq!(level(&mut browser).await, 3);

        put(&mut browser, response).await.problem(409, "signed-in");
        browser.api_post(AUTHENTICATION, json!({})).await.problem(409, "signed-in");
    }

    async fn sign_in_page_accepts_registered_passkey_and_rejects_unknown_passkey(backend: Backend) {
        let app = TestApp::with(backend, &[("POSTERN_SUPPORT_CONTACT", "it@example.org")]).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        let mut key = Authenticator::new(1);

        let page = owner.browser.open("/account/security").await;
        assert_eq!(page.attribute("template[data-removed-passkeys]", "data-removed-passkeys").as_deref(), Some(""));

        add_key(&mut owner.browser, &mut key).await;
        for path in ["/account/security", "/passkeys"] {
            let page = owner.browser.open(path).await;
            assert_eq!(page.attribute("template[data-removed-passkeys]", "data-name").as_deref(), Some(ADA), "{path}");
        }

        let mut browser = app.browser();
        let page = browser.open("/sign-in").await;
        assert_eq!(page.attribute("#address", "autocomplete").as_deref(), Some("username webauthn"));

        let unknown = Authenticator { user_handle: Some("AAAA".to_owned()), ..Authenticator::new(2) };
        let response = get_assertion(&mut browser, &mut unknown.clone()).await.to_string();
        let rejected = browser.submit(&page, FORM, &[("answer", &response)]).await;
        assert!(rejected.text().contains("No account has this passkey."), "{}", rejected.text());
        assert!(rejected.text().contains("don’t delete it, and contact it@example.org."), "{}", rejected.text());
        assert!(rejected.text().contains("A passkey from the walkthrough"), "{}", rejected.text());
        assert!(rejected.texts(REMOVED_PASSKEY).is_empty());

        let rejected = browser.submit(&rejected, FORM, &[("answer", "")]).await;
        assert!(rejected.flash_message().is_some() && rejected.texts(REMOVED_PASSKEY).is_empty());

        let response = get_assertion(&mut browser, &mut key).await.to_string();
        browser.submit(&rejected, FORM, &[("answer", &response)]).await.page(200, "Your applications");
    }

    async fn sign_in_and_security_pages_tell_the_browser_which_passkey_was_removed(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        let mut key = Authenticator::new(1);
        let path = add_key(&mut owner.browser, &mut key).await;
        assert_eq!(owner.browser.api_delete(&path).await.status, 204);

        let mut browser = app.browser();
        let page = browser.open("/sign-in").await;
        let response = get_assertion(&mut browser, &mut key).await;
        let rejected = browser.submit(&page, FORM, &[("answer", &response.to_string())]).await;
        assert!(rejected.text().contains("This passkey was removed"), "{}", rejected.text());
        let id = response["id"].as_str();
        assert_eq!(rejected.attribute(REMOVED_PASSKEY, "data-removed-passkey").as_deref(), id);

        let account = owner.browser.open("/account/security").await;
        assert_eq!(account.attribute("template[data-removed-passkeys]", "data-removed-passkeys").as_deref(), id);
    }
}

/// Returns a portal whose network may start no more sessions, and Ada's passkey.
async fn flooded_portal() -> (TestApp, Authenticator) {
    let app = TestApp::open(Backend::Embedded).await;
    let mut key = Authenticator::new(1);
    add_key(&mut Owner::sign_up(&app, ADA).await.browser, &mut key).await;
    while app.services().identity.sessions.begin(Network::LOCAL, &[]).await.is_ok() {}
    (app, key)
}

#[tokio::test]
async fn passkey_sign_in_still_works_during_a_flood_of_visitors() {
    let (app, mut key) = flooded_portal().await;
    let mut browser = app.browser();
    let refused = browser.open("/account").await;
    assert_eq!(refused.texts("main a[href='/sign-in']"), ["Sign in with a passkey"]);
    let page = browser.open("/sign-in").await;

    let mut unknown = Authenticator { user_handle: Some("AAAA".to_owned()), ..Authenticator::new(2) };
    let response = get_assertion(&mut browser, &mut unknown).await.to_string();
    let page = browser.post(&page, FORM, &[("answer", &response)]).await;
    assert!(page.text().contains("No account has this passkey."), "{}", page.text());
    assert!(!browser.cookies.contains_key("postern"), "a stranger gets no session");

    let response = get_assertion(&mut browser, &mut key).await.to_string();
    browser.submit(&page, FORM, &[("answer", &response)]).await.page(200, "Your applications");
}

/// While new sessions are rate limited, a cookie holds the challenge.
/// The challenge is also bound to one browser, and expires after five minutes.
#[tokio::test]
async fn challenge_for_passkey_sign_in_can_be_answered_only_once() {
    let (app, mut key) = flooded_portal().await;
    let mut browser = app.browser();
    let mut other = app.browser();
    let options = browser.api_post(AUTHENTICATION, json!({})).await.expect(200);
    // Each assertion has a higher signature counter, so clone detection rejects none of them.
    let [first, second] = [(); 2].map(|()| key.get(&options, &browser.origin, |_| {}));
    let late = get_assertion(&mut other, &mut key).await;

    put(&mut other, first.clone()).await.problem(401, "no-session");
    put(&mut browser.clone(), first).await.expect(200);
    put(&mut browser, second).await.problem(401, "key-refused");

    app.advance(300);
    put(&mut other, late).await.problem(401, "no-session");
}

#[tokio::test]
async fn well_known_urls_point_password_managers_to_the_account_pages() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = app.browser();
    let body: Value = serde_json::from_str(&browser.get("/.well-known/passkey-endpoints").await.body).expect("JSON");
    let enroll = format!("{}/account/add/passkey", browser.origin);
    let manage = format!("{}/account/security", browser.origin);
    assert_eq!(body, json!({ "enroll": enroll, "manage": manage }));
    assert_eq!(browser.get("/.well-known/change-password").await.location().as_deref(), Some("/account/security"));
}

/// Signs in with a new browser and returns it with the page that follows the second factor.
async fn sign_in_by_code(app: &TestApp, address: &str, form: &str, code: &str) -> (Browser, TestResponse) {
    let mut browser = pending_sign_in(app, address).await;
    let response = browser.post_form(form, &[("code", code)]).await;
    let page = browser.follow(response).await;
    (browser, page)
}

/// A sign-in with a recovery code does not show the offer.
#[tokio::test]
async fn user_who_signs_in_with_totp_is_prompted_only_once_to_add_a_passkey() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut owner = Owner::sign_up(&app, ADA).await;
    let codes = new_recovery_codes(&mut owner.browser).await;
    assert_eq!(sign_in_by_code(&app, ADA, forms::RECOVERY, &codes[0]).await.1.path, "/account/lost");
    for expected in [PASSKEY_OFFER, "/account"] {
        assert_eq!(sign_in_by_code(&app, ADA, forms::TOTP, &owner.next_code(&app)).await.1.path, expected);
    }
}

#[tokio::test]
async fn passkey_enrolment_is_offered_only_to_signed_in_users_without_a_passkey() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut owner = Owner::sign_up(&app, GRACE).await;
    add_key(&mut owner.browser, &mut Authenticator::new(1)).await;
    assert_eq!(sign_in_by_code(&app, GRACE, forms::TOTP, &owner.next_code(&app)).await.1.path, "/account");
    let mut pending = pending_sign_in(&app, GRACE).await;
    assert_eq!(pending.open(PASSKEY_OFFER).await.path, "/sign-in");
    assert_eq!(pending.post_form(CREATE, &[("answer", "")]).await.location().as_deref(), Some("/sign-in"));
}

#[tokio::test]
async fn user_must_authenticate_again_to_add_a_passkey_ten_minutes_after_signing_in() {
    let app = TestApp::open(Backend::Embedded).await;
    let owner = Owner::sign_up(&app, ADA).await;
    let mut key = Authenticator::new(1);
    let (mut browser, offer) = sign_in_by_code(&app, ADA, forms::TOTP, &owner.next_code(&app)).await;

    app.advance(601);
    let step_up = browser.submit(&offer, CREATE, &[]).await;
    assert_eq!(step_up.path, "/step-up");

    let offer = browser.submit(&step_up, forms::STEP_UP, &[("code", &owner.next_code(&app))]).await;
    assert_eq!(offer.path, PASSKEY_OFFER);

    let options = browser.api_post("/security-keys/registration", json!({})).await.expect(200);
    let answer = key.create(&options, &browser.origin, |_| {}).to_string();
    browser.post(&offer, CREATE, &[("answer", &answer)]).await.page(200, "Save your recovery codes");

    let mut other = app.browser();
    let response = get_assertion(&mut other, &mut key).await;
    put(&mut other, response).await.expect(200);
    assert_eq!(level(&mut other).await, 3);
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn each_passkey_is_limited_to_20_sign_ins_per_minute_during_a_flood_of_visitors() {
        let (app, mut key) = flooded_portal().await;
        for number in 1..=21 {
            let mut browser = app.browser();
            let response = get_assertion(&mut browser, &mut key).await;
            assert_eq!(put(&mut browser, response).await.status, if number <= 20 { 200 } else { 429 });
        }
    }
}
