//! `/api/v1/mfa/totp`: interoperability and status codes.

use reqwest::Method;
use serde_json::{Value, json};
use testkit::Phone;
use testkit::app::TestApp;
use testkit::mfa_api::{begin_totp, service, service_for, totp_user, validate_path};
use testkit::on_each_store;
use testkit::service::ADA;

use crate::mfa_api::page::verified_visitor;

fn is_uuid(text: &str) -> bool {
    let lengths: Vec<usize> = text.split('-').map(str::len).collect();
    let hex = text.bytes().all(|byte| byte == b'-' || byte.is_ascii_digit() || (b'a'..=b'f').contains(&byte));
    lengths == [8, 4, 4, 4, 12] && hex
}

on_each_store! {
    async fn enrolment_uri_yields_valid_codes(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut service = service(&app).await;
        let enrolment = service.post("/totp", json!({ "issuer": "Shöp & Co", "label": "byron@shop.example" })).await;
        let enrolment = enrolment.expect(200);
        let names: Vec<&String> = enrolment.as_object().expect("an object").keys().collect();
        assert_eq!(names, ["imageUrl", "otpAuthUrl", "totpKey", "uuid"]);
        let text = |name: &str| enrolment[name].as_str().expect("text");
        assert!(is_uuid(text("uuid")), "{enrolment}");
        assert!(text("imageUrl").starts_with("data:image/png;base64,"), "a system test scans it");
        let phone = Phone::scan(text("otpAuthUrl"));
        assert_eq!(phone.secret(), text("totpKey"));
        assert_eq!(phone.label, "Sh%C3%B6p%20%26%20Co:byron@shop.example");

        let code = phone.code_at(app.unix_time());
        let valid = service.post(&validate_path(text("uuid")), json!({ "code": code })).await.expect(200);
        assert_eq!(valid, json!({ "message": "Valid", "status": 200 }));
    }

    async fn supported_totp_settings_work_and_others_are_rejected(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut service = service(&app).await;

        for (algorithm, digits, period) in [("SHA1", 8, 30), ("SHA256", 6, 60), ("SHA512", 8, 45)] {
            let settings = json!({ "algorithm": algorithm, "digits": digits, "period": period });
            let (user, phone) = begin_totp(&mut service, settings).await;
            let code = phone.code_at(app.unix_time());
            assert_eq!(code.len(), digits);
            let spaced = format!(" {}-{} ", &code[..3], &code[3..]);
            service.post(&validate_path(&user), json!({ "code": spaced })).await.expect(200);
        }

        for (bad, field) in [
            (json!({ "algorithm": "MD5" }), "algorithm"),
            (json!({ "digits": 7 }), "digits"),
            (json!({ "period": 0 }), "interval"),
            (json!({ "period": 61 }), "interval"),
            (json!({ "issuer": "" }), "issuer"),
            (json!({ "label": "a\nb" }), "label"),
            (json!({ "label": "x".repeat(129) }), "label"),
        ] {
            let rejected = service.post("/totp", bad.clone()).await.problem(400, "bad-setting");
            let detail = rejected["detail"].as_str().expect("text");
            assert!(detail.contains(field) || field == "interval" && detail.contains("period"), "{bad}: {rejected}");
        }

        for bad in [json!([]), json!("x"), json!({ "digits": "6" }), json!({ "issuer": 7 })] {
            service.post("/totp", bad).await.problem(400, "malformed");
        }
    }

    async fn replayed_and_wrong_codes_are_rejected(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut service = service(&app).await;
        let (user, phone) = totp_user(&app, &mut service).await;
        let path = validate_path(&user);

        let used = phone.code_at(app.unix_time());
        service.post(&path, json!({ "code": used })).await.problem(401, "wrong");

        app.advance(30);
        let wrong = phone.wrong_code_at(app.unix_time());
        service.post(&path, json!({ "code": wrong })).await.problem(401, "wrong");

        let code = phone.code_at(app.unix_time());
        service.post(&path, json!({ "code": code })).await.expect(200);
        service.post(&path, json!({ "code": code })).await.problem(401, "wrong");
    }

    async fn malformed_code_returns_400_without_counting_an_attempt(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut service = service(&app).await;
        let (user, phone) = totp_user(&app, &mut service).await;
        app.advance(30);

        for _ in 0..3 {
            for bad in ["", " ", "12345", "1234567", "12345a", "\u{2460}23456"] {
                let rejected = service.post(&validate_path(&user), json!({ "code": bad })).await;
                assert_eq!(rejected.status, 400, "{bad:?}: {rejected:?}");
            }
        }

        for bad in [json!({}), json!({ "code": null }), json!({ "code": 123_456 }), json!([]), json!("123456")] {
            service.post(&validate_path(&user), bad).await.problem(400, "malformed");
        }
        service.call(Method::POST, &validate_path(&user), Value::Null).await.problem(400, "malformed");

        let code = phone.code_at(app.unix_time());
        service.post(&validate_path(&user), json!({ "code": code })).await.expect(200);
    }

    async fn valid_code_is_rate_limited_after_five_wrong_ones(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut service = service(&app).await;
        let (user, phone) = totp_user(&app, &mut service).await;
        app.advance(30);

        let wrong = phone.wrong_code_at(app.unix_time());
        for _ in 0..5 {
            service.post(&validate_path(&user), json!({ "code": wrong })).await.problem(401, "wrong");
        }

        let code = phone.code_at(app.unix_time());
        let throttled = service.post(&validate_path(&user), json!({ "code": code })).await;
        throttled.problem(429, "throttled");
        assert_eq!(throttled.retry_after(), 30);

        let (other, other_phone) = totp_user(&app, &mut service).await;
        let next = other_phone.code_at(app.unix_time() + 30);
        service.post(&validate_path(&other), json!({ "code": next })).await.expect(200);

        app.advance(30);
        let code = phone.code_at(app.unix_time());
        service.post(&validate_path(&user), json!({ "code": code })).await.expect(200);
    }

    async fn api_key_can_unblock_only_its_own_users(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut service = service(&app).await;
        let mut other = service_for(&app, "bob@example.org").await;
        let (user, phone) = totp_user(&app, &mut service).await;
        let unblock = format!("/totp/{user}/unblock");
        app.advance(30);
        let wrong = phone.wrong_code_at(app.unix_time());
        for _ in 0..5 {
            service.post(&validate_path(&user), json!({ "code": wrong })).await.problem(401, "wrong");
        }
        let code = phone.code_at(app.unix_time());
        service.post(&validate_path(&user), json!({ "code": code })).await.problem(429, "throttled");

        other.call(Method::POST, &unblock, Value::Null).await.problem(404, "not-enrolled");
        service.call(Method::POST, "/totp/nobody/unblock", Value::Null).await.problem(404, "not-enrolled");
        service.post(&validate_path(&user), json!({ "code": code })).await.problem(429, "throttled");

        service.call(Method::POST, &unblock, Value::Null).await.expect(204);
        service.post(&validate_path(&user), json!({ "code": code })).await.expect(200);
    }

    async fn user_is_listed_as_locked_out_after_fifty_wrong_codes(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut service = service(&app).await;
        let mut other = service_for(&app, "bob@example.org").await;
        let (user, phone) = totp_user(&app, &mut service).await;
        let (second, _) = totp_user(&app, &mut service).await;
        let empty_list = json!({ "users": [] });

        for n in 1..=50 {
            assert_eq!(service.call(Method::GET, "/totp/waiting", Value::Null).await.expect(200), empty_list, "{n}");
            app.advance(15 * 60);
            let wrong = phone.wrong_code_at(app.unix_time());
            service.post(&validate_path(&user), json!({ "code": wrong })).await.problem(401, "wrong");
        }

        let until = postern_core::model::Timestamp::from_secs(app.unix_time().cast_signed() + 30 * 60).to_string();
        let locked_out = json!({ "users": [{ "uuid": user, "wrongCodes": 50, "waitsUntil": until }] });
        assert_eq!(service.call(Method::GET, "/totp/waiting", Value::Null).await.expect(200), locked_out);
        assert_eq!(other.call(Method::GET, "/totp/waiting", Value::Null).await.expect(200), empty_list);

        let page = verified_visitor(&app, ADA).await.open("/api-keys").await;
        assert!(page.text().contains("1 user is temporarily blocked"), "{}", page.text());

        service.call(Method::POST, &format!("/totp/{second}/unblock"), Value::Null).await.expect(204);
        assert_eq!(service.call(Method::GET, "/totp/waiting", Value::Null).await.expect(200), locked_out);

        service.call(Method::POST, &format!("/totp/{user}/unblock"), Value::Null).await.expect(204);
        assert_eq!(service.call(Method::GET, "/totp/waiting", Value::Null).await.expect(200), empty_list);
    }

    async fn request_returns_404_if_the_user_is_unknown_deleted_or_belongs_to_another_api_key(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut service = service(&app).await;
        let mut other = service_for(&app, "bob@example.org").await;
        let (user, phone) = totp_user(&app, &mut service).await;
        let code = phone.code_at(app.unix_time() + 30);

        for (service, user) in [
            (&mut other, user.as_str()),
            (&mut service.clone(), "00000000-0000-4000-8000-000000000000"),
            (&mut service.clone(), "nonsense"),
            (&mut service.clone(), "%F0%9F%94%91"),
            (&mut service.clone(), "%00"),
        ] {
            service.post(&validate_path(user), json!({ "code": code })).await.problem(404, "not-enrolled");
            service.delete(&format!("/totp/{user}")).await.problem(404, "not-enrolled");
        }

        service.post(&validate_path(&user.to_uppercase()), json!({ "code": code })).await.expect(200);
        service.delete(&format!("/totp/{user}")).await.expect(204);
        service.delete(&format!("/totp/{user}")).await.problem(404, "not-enrolled");
        service.post(&validate_path(&user), json!({ "code": code })).await.problem(404, "not-enrolled");
    }
}

/// Both the MFA API and the session API refuse a secret from the caller.
#[tokio::test(flavor = "multi_thread")]
async fn enrolment_returns_400_if_the_caller_supplies_its_own_secret() {
    let app = TestApp::open(testkit::app::Backend::Embedded).await;
    let mut service = service(&app).await;
    let mut browser = testkit::visit::visitor(&app).await;
    let body = json!({ "secret": "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ" });

    for response in [
        service.post("/totp", body.clone()).await,
        browser.api_post("/totp", body.clone()).await,
        browser.api_post("/hotp", body.clone()).await,
    ] {
        let problem = response.expect(400);
        assert!(
            problem["detail"].as_str().is_some_and(|detail| detail == "The member secret is unknown."),
            "{problem}"
        );
    }
}
