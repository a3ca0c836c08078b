//! Step-up authentication: after ten minutes, account changes require re-verification and are then resumed.

use postern_testing::Authenticator;
use reqwest::Method;
use serde_json::{Value, json};
use testkit::Phone;
use testkit::account::{
    ADA, GRACE, Owner, codes_sent_to, factor_id, factors, forms, open_rename_page, session_count, signed_in,
    wait_for_code, wait_for_emails,
};
use testkit::app::TestApp;
use testkit::browser::{Browser, TestResponse};
use testkit::on_each_store;

/// One second past the step-up window.
pub const STALE_SECS: u64 = 601;

/// Follows the redirect to `/step-up`, which must name `action`.
async fn open_step_up(owner: &mut Owner, rejected: TestResponse, action: &str) -> TestResponse {
    assert_eq!((rejected.status, rejected.location().as_deref()), (303, Some("/step-up")), "{rejected:?}");
    let page = owner.browser.follow(rejected).await;
    page.page(200, "Confirm it’s you");
    assert_eq!(page.texts(".action-summary strong"), [action]);
    page
}

/// Verifies a TOTP code on a step-up page, and returns the next page.
async fn pass_step_up(app: &TestApp, owner: &mut Owner, page: &TestResponse) -> TestResponse {
    let code = owner.next_code(app);
    owner.browser.submit(page, forms::STEP_UP, &[("code", &code)]).await
}

/// Adds a security key and returns its API path.
pub async fn add_key(browser: &mut Browser, key: &mut Authenticator) -> String {
    let options = browser.api_post("/security-keys/registration", json!({})).await.expect(200);
    let response = key.create(&options, &browser.origin, |_| {});
    let added = browser.api(Method::PUT, "/security-keys/registration", response).await.expect(201);
    format!("/security-keys/{}", added["id"].as_str().expect("an id"))
}

on_each_store! {
    async fn step_up_resumes_the_action_that_was_started_in_the_same_tab(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        app.advance(STALE_SECS);
        let page = open_rename_page(&mut owner.browser).await;
        let rejected = owner.browser.post(&page, forms::RENAME, &[("name", "Blue telephone")]).await;
        let first_tab = open_step_up(&mut owner, rejected, "Rename method to “Blue telephone”").await;
        let rejected = owner.browser.post_form(forms::DELETE, &[("address", ADA)]).await;
        open_step_up(&mut owner, rejected, "Delete account").await;

        let first_tab = owner.browser.submit(&first_tab, forms::STEP_UP, &[("code", "12345")]).await;
        owner.browser.post_form(forms::DELETE, &[("address", ADA)]).await;
        pass_step_up(&app, &mut owner, &first_tab).await.page(200, "Security");
        assert!(factors(&mut owner.browser).await.iter().any(|factor| factor["name"] == "Blue telephone"));
    }

    async fn step_up_for_a_data_export_does_not_confirm_an_account_deletion_in_another_tab(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        add_key(&mut owner.browser, &mut Authenticator::new(1)).await;
        app.advance(STALE_SECS);
        let profile = owner.browser.open("/account/profile").await;
        let mut first_tab = owner.browser.submit(&profile, forms::EXPORT, &[]).await;

        for (form, field) in [("/forms/step-up/switch", ("kind", "totp")), (forms::STEP_UP, ("code", "12345"))] {
            owner.browser.post_form(forms::DELETE, &[("address", ADA)]).await;
            first_tab = owner.browser.submit(&first_tab, form, &[field]).await;
            assert!(first_tab.texts(".action-summary").is_empty(), "after {field:?}");
        }

        pass_step_up(&app, &mut owner, &first_tab).await.page(200, "Profile");
    }

    async fn user_who_finishes_step_up_too_late_is_told_that_the_request_expired(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        app.advance(STALE_SECS);
        let rejected = owner.browser.post_form(forms::END_OTHERS, &[]).await;
        let page = owner.browser.follow(rejected).await;
        app.advance(STALE_SECS);

        let text = pass_step_up(&app, &mut owner, &page).await.text();
        assert!(text.contains("Your request has expired."), "{text}");
    }

    async fn second_step_up_shows_no_expiry_message_for_an_already_completed_request(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        app.advance(STALE_SECS);
        let rejected = owner.browser.post_form(forms::END_OTHERS, &[]).await;
        let page = owner.browser.follow(rejected).await;
        pass_step_up(&app, &mut owner, &page).await;

        let page = owner.browser.open("/step-up").await;
        let text = pass_step_up(&app, &mut owner, &page).await.text();
        assert!(text.contains("Identity confirmed."), "{text}");
    }

    async fn step_up_opened_by_url_does_not_confirm_an_account_deletion_in_another_tab(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        app.advance(STALE_SECS);
        let first_tab = owner.browser.open("/step-up").await;
        owner.browser.post_form(forms::DELETE, &[("address", ADA)]).await;

        let code = owner.next_code(&app);
        let response = owner.browser.post(&first_tab, forms::STEP_UP, &[("code", &code)]).await;
        assert_eq!(response.path, forms::STEP_UP, "the request was not passed on to the form");
        assert!(owner.browser.follow(response).await.has_form(forms::DELETE));
    }

    async fn step_up_for_a_data_export_returns_to_the_profile_page(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        app.advance(STALE_SECS);
        let profile = owner.browser.open("/account/profile").await;
        let page = owner.browser.submit(&profile, forms::EXPORT, &[]).await;

        pass_step_up(&app, &mut owner, &page).await.page(200, "Profile");
    }

    async fn cancelling_step_up_in_one_tab_does_not_cancel_it_in_another(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        app.advance(STALE_SECS);
        let rejected = owner.browser.post_form(forms::DELETE, &[("address", ADA)]).await;
        let cancelled = open_step_up(&mut owner, rejected, "Delete account").await;
        assert!(owner.browser.submit(&cancelled, "/forms/step-up/cancel", &[]).await.has_form(forms::DELETE));
        let rejected = owner.browser.post_form(forms::END_OTHERS, &[]).await;
        let other_tab = owner.browser.follow(rejected).await;

        pass_step_up(&app, &mut owner, &cancelled).await.page(200, "Your applications");
        pass_step_up(&app, &mut owner, &other_tab).await.page(200, "Security");
    }

    async fn address_change_resumes_after_step_up(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        app.advance(STALE_SECS);

        let page = owner.browser.open("/account/address").await;
        let rejected = owner.browser.post(&page, forms::ADDRESS_SEND, &[("address", GRACE)]).await;
        let page = open_step_up(&mut owner, rejected, &format!("Send a code to {GRACE}")).await;
        assert_eq!(codes_sent_to(&app, GRACE).len(), 0, "no email before the confirmation");

        let page = pass_step_up(&app, &mut owner, &page).await;
        let code = wait_for_code(&app, GRACE, 0).await;
        app.advance(300);
        let expired = owner.browser.post(&page, forms::ADDRESS_CHECK, &[("code", &code)]).await;
        assert_eq!(expired.location().as_deref(), Some("/account/address"), "the code has expired");

        owner.refresh(&app).await;
        let page = owner.browser.open("/account/address").await;
        let page = owner.browser.submit(&page, "/forms/account/address/resend", &[]).await;
        let code = wait_for_code(&app, GRACE, 1).await;
        let result_page = owner.browser.submit(&page, forms::ADDRESS_CHECK, &[("code", &code)]).await;
        result_page.page(200, "Profile");
        assert!(result_page.text().contains(GRACE), "{}", result_page.text());

        for address in [ADA, GRACE] {
            wait_for_emails(&app, address, "address", 1).await;
        }
    }

    async fn address_change_resumes_right_after_the_email_code_of_its_step_up(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = signed_in(&app, ADA).await;
        app.advance(STALE_SECS);
        let page = browser.open("/account/address").await;
        let page = browser.submit(&page, forms::ADDRESS_SEND, &[("address", GRACE)]).await;
        let page = browser.submit(&page, forms::STEP_UP_SEND, &[]).await;

        let code = wait_for_code(&app, ADA, 1).await;
        let page = browser.submit(&page, forms::STEP_UP_CHECK, &[("code", &code)]).await;

        assert!(page.has_form(forms::ADDRESS_CHECK), "{}", page.text());
        wait_for_code(&app, GRACE, 0).await;
    }

    async fn enrolment_asks_for_the_step_up_first_if_too_little_time_is_left_to_finish(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        let tokens = app.services().organisation.management.hardware_tokens();
        tokens.import(format!("TK1,{}", "41".repeat(20)).into(), String::new().into()).await.expect("a token");
        tokens.assign_free("TK1", &ADA).await.expect("a token");
        app.advance(540);

        owner.browser.api_post("/security-keys/registration", json!({})).await.problem(403, "step-up");
        for form in ["/forms/account/add", "/forms/account/totp/begin"] {
            let response = owner.browser.post_form(form, &[]).await;
            open_step_up(&mut owner, response, "Add a sign-in method").await;
        }

        let page = owner.browser.open("/account/hardware-token?id=TK1").await;
        page.page(200, "Confirm it’s you");
        assert!(pass_step_up(&app, &mut owner, &page).await.has_form("/forms/account/hardware-token"));
    }

    async fn code_for_a_new_email_address_still_works_after_an_intervening_step_up(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        app.advance(480);
        let page = owner.browser.open("/account/address").await;
        let page = owner.browser.submit(&page, forms::ADDRESS_SEND, &[("address", GRACE)]).await;
        let code = wait_for_code(&app, GRACE, 0).await;

        app.advance(180);
        let rejected = owner.browser.post(&page, forms::ADDRESS_CHECK, &[("code", &code)]).await;
        let page = owner.browser.follow(rejected).await;
        let next_page = pass_step_up(&app, &mut owner, &page).await;
        assert_eq!(next_page.path, "/account/address", "the code is typed once more");

        let result_page = owner.browser.submit(&next_page, forms::ADDRESS_CHECK, &[("code", &code)]).await;
        result_page.page(200, "Profile");
        assert!(result_page.text().contains(GRACE));
    }

    async fn account_changes_redirect_to_a_step_up_page_that_shows_the_action(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        let mut other = owner.sign_in_again(&app, ADA).await;
        let id = factor_id(&mut owner.browser, "totp").await;
        let page = owner.browser.open("/account/security").await;
        let handle = page.attribute("input[name='device']", "value").expect("a handle");
        let removal = format!("/account/remove?factor={id}");
        let remove = "Remove “Authenticator app”";

        for (page_path, form, fields, action) in [
            (removal.as_str(), forms::REMOVE, vec![], remove),
            ("/account/sessions", forms::END_OTHERS, vec![], "End other sessions"),
            ("/account/security", forms::SIGN_OUT_DEVICE, vec![("device", handle.as_str())], "Sign out device"),
            ("/account/security", forms::NEW_CODES, vec![], "Get new recovery codes"),
            ("/hotp", "/forms/hotp/begin", vec![], "Add a sign-in method"),
            ("/account/delete", forms::DELETE, vec![("address", ADA)], "Delete account"),
        ] {
            app.advance(STALE_SECS);
            let page = owner.browser.open(page_path).await;
            let rejected = owner.browser.post(&page, form, &fields).await;
            open_step_up(&mut owner, rejected, action).await;
            assert_eq!((session_count(&mut owner.browser).await, session_count(&mut other).await), (2, 2), "{form}");
        }
        assert_eq!(factors(&mut owner.browser).await.len(), 2, "nothing was done");

        let page = owner.browser.open("/step-up").await;
        pass_step_up(&app, &mut owner, &page).await.page(200, "Sign in");
    }

    async fn step_up_falls_back_to_email_if_no_second_factor_is_enrolled(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = signed_in(&app, ADA).await;

        app.advance(STALE_SECS);
        let problem = browser.api_post("/totp", json!({})).await.problem(403, "step-up");
        assert_eq!(problem["factors"], json!(["email"]));

        let page = browser.open("/totp").await;
        let rejected = browser.post(&page, "/forms/totp/begin", &[]).await;
        assert_eq!(rejected.location().as_deref(), Some("/step-up"));

        let page = browser.follow(rejected).await;
        let page = browser.submit(&page, forms::STEP_UP_SEND, &[]).await;
        let code = wait_for_code(&app, ADA, 1).await;
        let next_page = browser.submit(&page, forms::STEP_UP_CHECK, &[("code", &code)]).await;
        assert!(next_page.body.contains("otpauth:"), "{}", next_page.text());
        browser.api_post("/totp", json!({})).await.expect(201);
    }

    async fn requested_change_is_still_made_when_step_up_succeeds_after_wrong_codes(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        app.advance(STALE_SECS);
        let page = open_rename_page(&mut owner.browser).await;
        let page = owner.browser.submit(&page, forms::RENAME, &[("name", "Blue telephone")]).await;

        for input in ["", "12345", &owner.phone.wrong_code_at(app.unix_time())] {
            let page = owner.browser.submit(&page, forms::STEP_UP, &[("code", input)]).await;
            page.page(200, "Confirm it’s you");
            let action = "Rename method to “Blue telephone”";
            assert!(page.flash_message().is_some() && page.text().contains(action), "{}", page.text());
        }

        let code = owner.next_code(&app);
        let next_page = owner.browser.submit(&page, forms::STEP_UP, &[("code", &code)]).await;
        next_page.page(200, "Security");
        assert!(next_page.body.contains("Blue telephone"));
    }

    async fn step_up_error_lists_accepted_factor_kinds(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        let path = add_key(&mut owner.browser, &mut Authenticator::new(1)).await;
        let enrolment = owner.browser.api_post("/hotp", json!({})).await.expect(201);
        let token = Phone::scan(enrolment["uri"].as_str().expect("a link"));
        let confirmed = owner.browser.api_post("/hotp/verify", json!({ "otp": token.hotp_code(token.counter()) })).await;
        assert_eq!(confirmed.expect(200)["status"], true);
        add_key(&mut owner.browser, &mut Authenticator::new(2)).await;
        let before = factors(&mut owner.browser).await;

        app.advance(STALE_SECS);
        for (method, path, body) in [
            (Method::DELETE, "/hotp", Value::Null),
            (Method::DELETE, "/totp", Value::Null),
            (Method::POST, "/security-keys/registration", json!({})),
            (Method::PATCH, path.as_str(), json!({ "name": "Red key" })),
        ] {
            let problem = owner.browser.api(method.clone(), path, body).await.problem(403, "step-up");
            assert_eq!(problem["factors"], json!(["totp", "security-key", "hotp"]), "{method} {path}");
        }
        assert_eq!(factors(&mut owner.browser).await, before);

        owner.refresh(&app).await;
        owner.browser.api(Method::DELETE, "/hotp", Value::Null).await.expect(204);
        let problem = owner.browser.api(Method::DELETE, &path, Value::Null).await.problem(403, "step-up");
        assert_eq!(problem["factors"], json!(["security-key"]));
    }
}
