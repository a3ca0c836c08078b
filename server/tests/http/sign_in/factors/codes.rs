//! Status codes and response bodies of `/api/v1/otp` and `/api/v1/totp`.

use serde_json::json;
use testkit::Phone;
use testkit::app::TestApp;
use testkit::on_each_store;
use testkit::visit::{ADDRESS, begin_totp, enrol_totp, level, request_email_code, verify_totp, visitor};

on_each_store! {
    async fn email_code_verifies_address_and_is_single_use(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;
        let sent = browser.api_post("/otp", json!({ "email": ADDRESS })).await.expect(202);
        assert_eq!(sent, json!({ "sent_to": "a…@example.org", "expires_in": 300, "retry_after": 30 }));
        let code = app.wait_for_email_code(1).await;

        let wrong = if code == "000000" { "000001" } else { "000000" };
        let rejected = browser.api_post("/otp/verify", json!({ "otp": wrong })).await;
        assert_eq!(rejected.expect(200), json!({ "status": false }));
        assert!(rejected.cookies().is_empty());
        let spaced = format!(" {}-{} ", &code[..3], &code[3..]);
        let accepted = browser.api_post("/otp/verify", json!({ "otp": spaced })).await;
        assert_eq!(accepted.expect(200), json!({ "status": true }));
        browser.api_post("/otp/verify", json!({ "otp": code })).await.problem(404, "no-code");
        assert_eq!(level(&mut browser).await, 1);
    }

    async fn resend_within_thirty_seconds_returns_429(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;
        request_email_code(&app, &mut browser, 1).await;

        app.advance(1);
        let early = browser.api_post("/otp", json!({ "email": ADDRESS })).await;
        early.problem(429, "too-many-sends");
        assert_eq!(early.retry_after(), 29);

        app.advance(29);
        request_email_code(&app, &mut browser, 2).await;
    }

    async fn email_code_is_invalidated_after_five_failed_attempts(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;
        let code = request_email_code(&app, &mut browser, 1).await;

        let wrong = if code == "000000" { "000001" } else { "000000" };
        for _ in 0..5 {
            let rejected = browser.api_post("/otp/verify", json!({ "otp": wrong })).await;
            assert_eq!(rejected.expect(200), json!({ "status": false }));
        }

        app.advance(10);
        let invalidated = browser.api_post("/otp/verify", json!({ "otp": code })).await;
        invalidated.problem(429, "code-void");
        assert_eq!(invalidated.retry_after(), 20, "until a resend is allowed");

        app.advance(20);
        browser.api_post("/otp/verify", json!({ "otp": code })).await.problem(404, "no-code");

        let new_code = request_email_code(&app, &mut browser, 2).await;
        assert_eq!(browser.api_post("/otp/verify", json!({ "otp": new_code })).await.expect(200)["status"], true);
    }

    async fn first_valid_code_confirms_totp_enrolment(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;
        let settings = json!({ "algorithm": "SHA256", "digits": 8, "interval": 60, "account": "Ada Byron" });
        let enrolment = browser.api_post("/totp", settings).await.expect(201);
        assert_eq!(enrolment["confirmed"], false);
        let uri = enrolment["uri"].as_str().expect("a link");
        let secret = enrolment["secret"].as_str().expect("a key");
        let svg = enrolment["qr_svg"].as_str().expect("a picture");
        assert!(svg.starts_with("<svg") && !svg.contains("<script") && !svg.contains("style="), "{svg}");
        assert!(uri.starts_with("otpauth://totp/Postern:Ada%20Byron?"), "{uri}");
        let phone = Phone::scan(uri);
        assert_eq!(phone.secret(), secret);
        assert_eq!(secret.len(), 52, "32 bytes for SHA256");

        let code = phone.code_at(app.unix_time());
        assert_eq!(code.len(), 8);
        assert_eq!(verify_totp(&mut browser, &code).await.expect(200), json!({ "status": true }));
        assert_eq!(verify_totp(&mut browser, &code).await.expect(200), json!({ "status": false }), "the code is consumed");
        app.advance(60);
        let next = phone.code_at(app.unix_time());
        assert_eq!(verify_totp(&mut browser, &next).await.expect(200), json!({ "status": true }));
    }

    async fn totp_enrolment_can_be_restarted_only_until_it_is_confirmed(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;

        let first = begin_totp(&mut browser).await;
        let phone = enrol_totp(&app, &mut browser).await;
        assert_ne!(first.secret(), phone.secret());

        browser.api_post("/totp", json!({})).await.problem(409, "already-enrolled");
        app.advance(30);
        assert_eq!(verify_totp(&mut browser, &phone.code_at(app.unix_time())).await.expect(200)["status"], true);
    }

    async fn verifying_a_code_returns_404_after_totp_is_removed(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;

        browser.api_delete("/totp").await.problem(404, "not-enrolled");
        verify_totp(&mut browser, "123456").await.problem(404, "not-enrolled");

        let phone = enrol_totp(&app, &mut browser).await;
        let removed = browser.api_delete("/totp").await;
        assert_eq!((removed.status, removed.body.as_str()), (204, ""));

        app.advance(30);
        verify_totp(&mut browser, &phone.code_at(app.unix_time())).await.problem(404, "not-enrolled");
        enrol_totp(&app, &mut browser).await;
    }
}
