//! Pages and the API share their state, so a flow can switch between them.

use reqwest::Method;
use serde_json::json;
use testkit::Phone;
use testkit::app::TestApp;
use testkit::on_each_store;
use testkit::visit::{ADDRESS, begin_totp, forms, level, request_email_code, verify_totp, visitor};

on_each_store! {
    async fn email_and_totp_codes_can_be_verified_through_html_forms(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;
        let page = browser.open("/email-code").await;
        let page = browser.submit(&page, forms::SEND, &[("address", ADDRESS)]).await;
        page.page(200, "Check your email");
        assert!(page.text().contains(ADDRESS), "{}", page.text());
        let code = app.wait_for_email_code(1).await;
        let page = browser.submit(&page, forms::CHECK, &[("code", &code)]).await;
        assert!(page.text().contains(ADDRESS), "{}", page.text());

        let page = browser.open("/totp").await;
        let page = browser.submit(&page, forms::BEGIN_TOTP, &[]).await;
        let phone = Phone::scan(&page.attribute("a[href^='otpauth:']", "href").expect("an otpauth link"));
        let shown_key = page.texts("#key").concat().replace(' ', "");
        assert_eq!(shown_key, phone.secret(), "the key shown is the key in the link");
        let page = browser.submit(&page, forms::CHECK_TOTP, &[("code", &phone.code_at(app.unix_time()))]).await;
        page.page(200, "Your authenticator app works");
        assert_eq!(level(&mut browser).await, 2);

        app.advance(30);
        let code = phone.code_at(app.unix_time());
        let page = browser.submit(&page, forms::CHECK_TOTP, &[("code", &code)]).await;
        assert!(page.flash_message().expect("a message").contains("Code accepted."));
        let page = browser.submit(&page, forms::CHECK_TOTP, &[("code", &code)]).await;
        assert!(page.flash_message().expect("a message").contains("That code has already been used."));
    }

    async fn api_rejects_the_email_code_after_the_user_switches_address_on_the_page(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;
        let code = request_email_code(&app, &mut browser, 1).await;

        let page = browser.open("/email-code").await;
        let page = browser.submit(&page, forms::SWITCH_EMAIL, &[]).await;
        assert!(page.has_form(forms::SEND));
        browser.api_post("/otp/verify", json!({ "otp": code })).await.problem(404, "no-code");

        app.advance(30);
        let page = browser.submit(&page, forms::SEND, &[("address", "grace@example.org")]).await;
        let code = app.wait_for_email_code(2).await;
        let page = browser.submit(&page, forms::CHECK, &[("code", &code)]).await;
        assert!(page.text().contains("grace@example.org"), "{}", page.text());
        assert_eq!(browser.api_get("/session").await.expect(200)["factors"][0]["name"], "grace@example.org");
    }

    async fn enrolment_started_on_page_completes_through_api(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;
        let page = browser.open("/email-code").await;
        browser.submit(&page, forms::SEND, &[("address", ADDRESS)]).await;
        let code = app.wait_for_email_code(1).await;
        assert_eq!(browser.api_post("/otp/verify", json!({ "otp": code })).await.expect(200)["status"], true);
        let page = browser.open("/email-code").await;
        page.page(200, "Your email address is confirmed");

        let page = browser.open("/totp").await;
        let page = browser.submit(&page, forms::BEGIN_TOTP, &[]).await;
        let phone = Phone::scan(&page.attribute("a[href^='otpauth:']", "href").expect("an otpauth link"));
        let code = phone.code_at(app.unix_time());
        assert_eq!(verify_totp(&mut browser, &code).await.expect(200)["status"], true);
        browser.open("/totp").await.page(200, "Your authenticator app works");
        let rejected = browser.post_form(forms::CHECK_TOTP, &[("code", &code)]).await;
        let page = browser.follow(rejected).await;
        assert!(page.flash_message().expect("a message").contains("That code has already been used."), "consumed through the API");
    }

    async fn enrolment_started_through_api_completes_on_page(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;
        let code = request_email_code(&app, &mut browser, 1).await;
        let page = browser.open("/email-code").await;
        let page = browser.submit(&page, forms::CHECK, &[("code", &code)]).await;
        page.page(200, "Your email address is confirmed");
        browser.api_post("/otp/verify", json!({ "otp": code })).await.problem(404, "no-code");

        let phone = begin_totp(&mut browser).await;
        let page = browser.open("/totp").await;
        assert_eq!(page.texts("#key").concat().replace(' ', ""), phone.secret());
        let code = phone.code_at(app.unix_time());
        browser.submit(&page, forms::CHECK_TOTP, &[("code", &code)]).await.page(200, "Your authenticator app works");
        assert_eq!(verify_totp(&mut browser, &code).await.expect(200)["status"], false);
        assert_eq!(level(&mut browser).await, 2);
    }

    async fn pages_and_api_share_the_attempt_limit(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;
        let phone = begin_totp(&mut browser).await;
        let wrong = phone.wrong_code_at(app.unix_time());

        for n in 0..5 {
            if n % 2 == 0 {
                verify_totp(&mut browser, &wrong).await.expect(200);
            } else {
                let page = browser.open("/totp").await;
                browser.submit(&page, forms::CHECK_TOTP, &[("code", &wrong)]).await;
            }
        }

        let right = phone.code_at(app.unix_time());
        verify_totp(&mut browser, &right).await.problem(429, "throttled");

        let page = browser.open("/totp").await;
        let page = browser.submit(&page, forms::CHECK_TOTP, &[("code", &right)]).await;
        assert!(page.flash_message().expect("a message").contains("Too many wrong codes."), "{:?}", page.flash_message());
        assert_eq!(level(&mut browser).await, 0);
    }

    async fn factor_renamed_on_the_page_has_its_new_name_in_the_api(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;
        let phone = begin_totp(&mut browser).await;
        verify_totp(&mut browser, &phone.code_at(app.unix_time())).await.expect(200);

        let page = browser.open("/totp").await;
        let page = browser.submit(&page, forms::RENAME_TOTP, &[("name", " Old <phone> ")]).await;
        assert!(page.text().contains("Old <phone>") && !page.body.contains("<phone>"));

        let session = browser.api_get("/session").await.expect(200);
        assert_eq!(session["factors"][0]["name"], "Old <phone>");

        let removed = browser.submit(&page, forms::REMOVE_TOTP, &[]).await;
        assert!(removed.flash_message().expect("a message").contains("Authenticator app removed."));
        browser.api(Method::DELETE, "/totp", serde_json::Value::Null).await.problem(404, "not-enrolled");
    }

    async fn server_remembers_used_and_unused_codes_after_a_restart(backend: Backend) {
        let mut app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;
        let code = request_email_code(&app, &mut browser, 1).await;
        let phone = begin_totp(&mut browser).await;
        let totp = phone.code_at(app.unix_time());
        assert_eq!(verify_totp(&mut browser, &totp).await.expect(200)["status"], true);

        app.restart().await;
        let mut browser = browser.at(app.address);

        assert_eq!(verify_totp(&mut browser, &totp).await.expect(200)["status"], false, "consumed before the restart");
        assert_eq!(browser.api_post("/otp/verify", json!({ "otp": code })).await.expect(200)["status"], true);
        assert_eq!(level(&mut browser).await, 2);
    }
}
