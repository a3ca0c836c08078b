//! OPTIONS on health routes, trailing slashes, and field names in errors.

use reqwest::Method;
use serde_json::json;
use testkit::app::TestApp;
use testkit::browser::Browser;
use testkit::mfa_api::service;
use testkit::on_each_store;
use testkit::visit::visitor;

use crate::web::headers::assert_headers;

async fn detail(browser: &mut Browser, path: &str, body: &str) -> String {
    let request = browser.request(Method::POST, &format!("/api/v1{path}")).header("content-type", "application/json");
    let request = browser.with_browser_headers(request.body(body.to_owned()), "/");
    let problem = browser.send(request).await.problem(400, "malformed");
    problem["detail"].as_str().expect("a string").to_owned()
}

on_each_store! {
    async fn options_request_to_health_route_lists_methods_for_any_host(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = app.browser();
        "http://10.0.0.7:3000".clone_into(&mut browser.origin);

        for path in ["/healthz", "/readyz"] {
            let response = browser.send(browser.request(Method::OPTIONS, path)).await;

            assert_eq!((response.status, response.body.as_str()), (204, ""), "{response:?}");
            assert_eq!(response.header("allow"), Some("GET, HEAD, OPTIONS"));
            assert_headers(&response, path);
            assert!(response.cookies().is_empty());

            let rejected = browser.send(browser.request(Method::POST, path)).await;
            assert_eq!((rejected.status, rejected.header("allow").is_some()), (405, true), "{rejected:?}");
        }
    }

    async fn trailing_slash_is_removed_by_308_redirect(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;

        for (path, target) in [
            ("/totp/", "/totp"),
            ("/totp//?a=b", "/totp?a=b"),
            ("/account/address/", "/account/address"),
            ("/healthz/", "/healthz"),
            ("/api/v1/session/", "/api/v1/session"),
            ("/nowhere/", "/nowhere"),
        ] {
            for method in [Method::GET, Method::HEAD, Method::POST, Method::DELETE] {
                let request = browser.with_browser_headers(browser.request(method.clone(), path), "/");
                let response = browser.send(request).await;
                assert_eq!((response.status, response.location().as_deref()), (308, Some(target)), "{method} {path}");
                assert_headers(&response, path);
                assert!(response.cookies().is_empty(), "{method} {path}");
            }
        }

        browser.open("/totp/").await.page(200, "app");
        for external in ["//evil.example/", "///evil.example/", "//"] {
            let response = browser.get(external).await;
            assert_eq!((response.status, response.location()), (404, None), "{external}");
        }

        // The cross-site check comes before the redirect.
        let request = browser.request(Method::POST, "/api/v1/otp/").header("sec-fetch-site", "cross-site");
        assert_eq!(browser.send(request).await.status, 403);
    }

    async fn error_detail_identifies_invalid_field(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;
        for (path, body, prefix) in [
            ("/otp/verify", "{}", "The member otp is missing"),
            ("/otp/verify", "{\"otp\":482913}", "The member otp is of the wrong type"),
            ("/otp/verify", "{\"otp\":\"1\",\"otp\":\"2\"}", "The member otp is repeated"),
            ("/totp", "{\"digits\":\"six\"}", "The member digits is of the wrong type"),
            ("/totp", "{\"interval\":true}", "The member interval is of the wrong type"),
            ("/otp", "null", "The body is of the wrong type"),
            ("/otp", "{", "The body is not valid JSON"),
        ] {
            let message = detail(&mut browser, path, body).await;
            assert!(message.starts_with(prefix), "{body}: {message}");
            assert!(!message.contains("482913") && !message.contains("six"), "{message}");
        }
        let interval = browser.api_post("/totp", json!({ "interval": 29 })).await.problem(400, "bad-setting");
        assert!(interval["detail"].as_str().expect("a string").starts_with("interval "), "{interval}");
        let account = browser.api_post("/totp", json!({ "account": "a:b" })).await.problem(400, "bad-setting");
        assert!(account["detail"].as_str().expect("a string").starts_with("account "), "{account}");

        let mut service = service(&app).await;
        for (body, prefix) in [
            (json!({ "period": 29 }), "period must be 30 to 60 seconds."),
            (json!({ "digits": 7 }), "digits must be 6 or 8."),
            (json!({ "algorithm": "MD5" }), "algorithm"),
            (json!({ "issuer": "Shop: the big one" }), "issuer"),
            (json!({ "label": "shop:ada" }), "label"),
            (json!({ "label": "ada\u{202e}" }), "label"),
        ] {
            let problem = service.post("/totp", body).await.problem(400, "bad-setting");
            assert!(problem["detail"].as_str().expect("a string").starts_with(prefix), "{problem}");
        }
    }
}
