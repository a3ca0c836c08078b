//! A sign-in that still needs its second factor has no access to the account through any route.

use reqwest::Method;
use serde_json::json;
use testkit::account::{
    ADA, GRACE, Owner, factor_id, factors, forms, is_signed_in, issued_session_id, pending_sign_in,
    request_sign_in_code, session_count,
};
use testkit::app::TestApp;
use testkit::browser::{Browser, TestResponse};
use testkit::on_each_store;
use testkit::portal::{OIDC_PAGES, UNKNOWN_ID, route_table};
use testkit::visit::{enrol_totp, visitor};

/// Account data that must not leak.
struct OwnerData {
    secrets: Vec<String>,
    /// Factor names, which may appear only on the second-factor page.
    names: Vec<String>,
    factor: String,
    device: String,
}

const FACTOR_NAME: &str = "Violet telephone";

/// Creates an account with two sessions and a renamed factor.
async fn create_owner(app: &TestApp) -> (Owner, OwnerData) {
    let mut owner = Owner::sign_up(app, ADA).await;
    let renamed = owner.browser.post_form("/forms/totp/rename", &[("name", FACTOR_NAME)]).await;
    assert_eq!(renamed.status, 303);
    let mut other = owner.sign_in_again(app, ADA).await;
    let mut secrets = vec![owner.phone.secret().to_owned()];
    let mut device = String::new();
    for browser in [&mut owner.browser, &mut other] {
        let page = browser.open("/account/security").await;
        device = page.attribute("input[name='device']", "value").expect("a handle");
        secrets.extend([device.clone(), browser.session_id().to_owned()]);
        secrets.push(browser.device().expect("a device cookie").to_owned());
    }
    for factor in factors(&mut owner.browser).await {
        secrets.push(factor["id"].as_str().expect("an id").to_owned());
    }
    let factor = factor_id(&mut owner.browser, "totp").await;
    (owner, OwnerData { secrets, names: vec![FACTOR_NAME.to_owned()], factor, device })
}

fn body(path: &str, data: &OwnerData) -> String {
    let factor = &data.factor;
    let device = &data.device;
    match path {
        "/api/v1/otp" => json!({ "email": GRACE }).to_string(),
        path if path.starts_with("/api/") => {
            json!({ "otp": "123456", "next_otp": "234567", "name": "Mine", "factor": factor }).to_string()
        }
        path if path.ends_with("/send") => format!("address={GRACE}"),
        // These forms echo their fields `id` and `key`, so sending the factor id would look like a leak.
        path if path.contains("/api-keys/") || path.starts_with("/quorum") => {
            format!("id={UNKNOWN_ID}&key=Mine&old_key=Mine&secret=Mine&code=123456")
        }
        // The OpenID pages copy the form's fields into the query of a redirect.
        path if OIDC_PAGES.contains(&path) => "client_id=unknown".to_owned(),
        path if path.contains("delete") => format!("address={ADA}"),
        path if path.ends_with("/keep") => format!("keep%5B%5D={factor}"),
        _ => format!("code=123456&factor={factor}&device={device}&name=Mine&key={factor}&entry={factor}"),
    }
}

async fn send_request(browser: &mut Browser, method: &Method, path: &str, data: &OwnerData) -> TestResponse {
    let kind = if path.starts_with("/api/") { "application/json" } else { "application/x-www-form-urlencoded" };
    let request = browser.request(method.clone(), path);
    let request = if method.is_safe() { request } else { request.header("content-type", kind).body(body(path, data)) };
    browser.send(browser.with_browser_headers(request, "/sign-in")).await
}

#[track_caller]
fn assert_no_leak(response: &TestResponse, data: &OwnerData, context: &str) {
    let dump = format!("{:?} {}", response.headers, response.body);
    for secret in &data.secrets {
        assert!(!dump.contains(secret.as_str()), "{context} leaks {secret}: {dump}");
    }
    for name in &data.names {
        assert!(response.path == "/sign-in" || !dump.contains(name.as_str()), "{context} leaks {name}: {dump}");
    }
    assert!(!response.cookies().iter().any(|cookie| cookie.contains("device")), "{context}: {dump}");
}

on_each_store! {
    async fn session_cookie_copied_before_the_email_step_cannot_continue_the_sign_in(backend: Backend) {
        let app = TestApp::open(backend).await;
        Owner::sign_up(&app, ADA).await;
        app.advance(721);
        let mut browser = app.browser();
        let (page, code) = request_sign_in_code(&app, &mut browser, ADA).await;
        let old_session_id = browser.session_id().to_owned();

        browser.submit(&page, forms::CHECK, &[("code", &code)]).await.page(200, "Confirm with a second method");
        assert_ne!(browser.session_id(), old_session_id);

        let mut attacker = app.browser();
        attacker.set_session_id(&old_session_id);
        assert!(attacker.get("/sign-in").await.has_form(forms::SEND));
    }

    async fn no_route_gives_account_access_before_the_second_factor(backend: Backend) {
        let app = TestApp::open(backend).await;
        let (mut owner, data) = create_owner(&app).await;
        let before = factors(&mut owner.browser).await;
        app.advance(1000);
        let mut browser = pending_sign_in(&app, ADA).await;

        let mut checked = 0;
        let mut restarts = 0;
        for (path, methods) in route_table(false).await {
            // These routes echo the path parameter in a redirect or the language switch, which would look like a leak.
            let is_echoed = ["/quorum/", "/api/docs/", "/assets/icons/"].iter().any(|start| path.starts_with(start));
            let id = if is_echoed { UNKNOWN_ID } else { &data.factor };
            let path = path.replace(UNKNOWN_ID, id);
            for method in methods {
                let context = format!("{method} {path}");
                let response = send_request(&mut browser, &method, &path, &data).await;
                assert!(response.status < 500, "{context}: {response:?}");
                assert_no_leak(&response, &data, &context);
                if response.location().is_some() {
                    let next_page = browser.follow(response).await;
                    assert_no_leak(&next_page, &data, &context);
                }
                let account = browser.get("/account").await;
                assert!([303, 401].contains(&account.status), "{context} opened it: {}", account.text());
                assert_no_leak(&account, &data, &context);
                checked += 1;
                let sign_in_page = browser.get("/sign-in").await;
                if sign_in_page.status != 200 || sign_in_page.texts("h1") != ["Confirm with a second method"] {
                    restarts += 1;
                    app.advance(1000);
                    browser = pending_sign_in(&app, ADA).await;
                }
            }
        }

        assert!(checked > 80, "{checked}");
        assert!(restarts < 12, "few routes cancel the sign-in: {restarts}");

        // The account is unchanged, and its owner can still sign in.
        app.advance(1000);
        let mut new_browser = owner.sign_in_again(&app, ADA).await;
        let ids = |factors: &[serde_json::Value]| factors.iter().map(|factor| (factor["id"].clone(), factor["name"].clone())).collect::<Vec<_>>();
        assert_eq!(ids(&factors(&mut new_browser).await), ids(&before));
    }

    async fn second_factor_page_reveals_no_account_secrets(backend: Backend) {
        let app = TestApp::open(backend).await;
        let (_, data) = create_owner(&app).await;
        app.advance(721);
        let mut browser = pending_sign_in(&app, ADA).await;

        let page = browser.get("/sign-in").await;

        assert_no_leak(&page, &data, "the challenge");
        assert!(page.text().contains(ADA), "{}", page.text());
        let session = browser.api_get("/session").await.expect(200);
        assert_eq!((&session["level"], &session["factors"]), (&json!(0), &json!([])));
    }

    async fn pending_sign_in_expires_after_ten_minutes(backend: Backend) {
        let app = TestApp::open(backend).await;
        let owner = Owner::sign_up(&app, ADA).await;
        app.advance(721);
        let mut browser = pending_sign_in(&app, ADA).await;

        app.advance(569);
        assert!(browser.get("/sign-in").await.has_form(forms::TOTP));
        let code = owner.next_code(&app);
        browser.get("/sign-in").await.page(200, "Confirm with a second method");

        app.advance(1);
        let restored = browser.get("/sign-in").await;
        assert!(!restored.has_form(forms::TOTP) && restored.body.contains("This sign-in has expired."));

        let expired = browser.post_form(forms::TOTP, &[("code", &code)]).await;
        let page = browser.follow(expired).await;
        assert!(page.flash_message().expect("a message").contains("This sign-in has expired."), "{:?}", page.flash_message());
        assert!(!is_signed_in(&browser, browser.session_id()).await);
    }

    async fn sign_in_page_warns_a_visitor_to_save_the_factors_from_the_walkthrough_first(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;
        testkit::account::request_sign_in_code(&app, &mut browser, ADA).await;
        enrol_totp(&app, &mut browser).await;

        let page = browser.open("/sign-in").await;
        assert!(page.has_form(forms::CHECK) && page.body.contains("Save what you have set up first."));
    }

    async fn attacker_who_reads_the_victims_email_cannot_sign_in_with_the_attackers_totp(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        app.advance(721);
        // The attacker controls the victim's mailbox and has enrolled TOTP in an anonymous session.
        let mut attacker = visitor(&app).await;
        let phone = enrol_totp(&app, &mut attacker).await;
        testkit::account::pass_email_step(&app, &mut attacker, ADA).await.page(200, "Confirm with a second method");
        app.advance(30);
        let code = phone.code_at(app.unix_time());
        let rejected = attacker.post_form(forms::TOTP, &[("code", &code)]).await;
        assert_eq!((rejected.location().as_deref(), issued_session_id(&rejected)), (Some("/sign-in"), None));
        let step_up = attacker.post_form(forms::STEP_UP, &[("code", &code)]).await;
        assert_eq!(step_up.status, 303);
        assert!(!is_signed_in(&attacker, attacker.session_id()).await);
        assert_eq!(attacker.get("/account").await.location().as_deref(), Some("/sign-in"));

        // Saving the anonymous session as an account must not overwrite the victim's account.
        app.advance(721);
        let before = testkit::account::codes_sent_to(&app, ADA).len();
        attacker.api_post("/otp", json!({ "email": ADA })).await.expect(202);
        let code = testkit::account::wait_for_code(&app, ADA, before).await;
        assert_eq!(attacker.api_post("/otp/verify", json!({ "otp": code })).await.expect(200)["status"], true);
        let attacker_factor = factor_id(&mut attacker, "totp").await;
        for selected in [vec![("shown_address", ADA)], vec![("shown_address", ADA), ("keep", attacker_factor.as_str())]] {
            let saved = attacker.post_form(forms::KEEP, &selected).await;
            assert_eq!((saved.location().as_deref(), issued_session_id(&saved)), (Some("/account/keep"), None));
            attacker.follow(saved).await;
            assert!(!is_signed_in(&attacker, attacker.session_id()).await);
        }
        assert_eq!(session_count(&mut owner.browser).await, 1);
        assert_eq!(factors(&mut owner.browser).await.len(), 2);
    }
}
