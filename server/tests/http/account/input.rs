//! Invalid input to account forms is rejected, changes nothing and causes no open redirect.

use reqwest::Method;
use reqwest::header::{CONTENT_TYPE, REFERER};
use serde_json::{Value, json};
use testkit::account::{ADA, GRACE, Owner, factor_id, factors, forms, is_signed_in, pending_sign_in, session_count};
use testkit::app::TestApp;
use testkit::browser::{Browser, TestResponse};
use testkit::on_each_store;
use testkit::portal::UNKNOWN_ID;
use testkit::visit::visitor;

const FORM: &str = "application/x-www-form-urlencoded";

const XSS_PAYLOAD: &str = "<script>alert(1)</script>";

/// Account forms and their fields.
const FORM_FIELDS: [(&str, &[&str]); 21] = [
    (forms::SEND, &["address"]),
    (forms::CHECK, &["code"]),
    (forms::TOTP, &["code"]),
    ("/forms/sign-in/hotp", &["code"]),
    (forms::RECOVERY, &["code"]),
    ("/forms/sign-in/security-key", &["answer"]),
    (forms::STEP_UP, &["code"]),
    ("/forms/step-up/hotp", &["code"]),
    ("/forms/step-up/recovery", &["code"]),
    ("/forms/step-up/security-key", &["answer"]),
    (forms::STEP_UP_CHECK, &["code"]),
    (forms::RENAME, &["factor", "name"]),
    (forms::REMOVE, &["factor"]),
    (forms::SIGN_OUT_DEVICE, &["device"]),
    (forms::ADDRESS_SEND, &["address"]),
    (forms::ADDRESS_CHECK, &["code"]),
    (forms::DELETE, &["address"]),
    (forms::KEEP, &["keep"]),
    ("/forms/step-up/switch", &["kind"]),
    ("/forms/not-me", &["ticket"]),
    ("/forms/session/begin", &["sign-in"]),
];

const FIELDLESS_FORMS: [&str; 8] = [
    forms::RESEND,
    forms::SWITCH_EMAIL,
    forms::SIGN_OUT,
    "/forms/step-up/cancel",
    forms::STEP_UP_SEND,
    forms::END_OTHERS,
    "/forms/account/address/resend",
    "/forms/account/address/another",
];

async fn send(browser: &mut Browser, path: &str, content_type: &str, body: impl Into<reqwest::Body>) -> TestResponse {
    let request = browser.request(Method::POST, path).header(CONTENT_TYPE, content_type.as_bytes()).body(body);
    let request = browser.with_browser_headers(request, "/account");
    browser.send(request).await
}

#[track_caller]
fn assert_rejected(response: &TestResponse, context: &str) {
    assert!((400..500).contains(&response.status), "{context}: {response:?}");
    assert_eq!(response.header("content-type"), Some("text/html; charset=utf-8"), "{context}");
    assert!(response.texts("h1").len() == 1 && !response.body.contains(XSS_PAYLOAD), "{context}: {}", response.body);
    assert!(response.location().is_none() && response.cookies().is_empty(), "{context}: {response:?}");
}

/// Returns the account's factors, session count and details.
async fn account_state(browser: &mut Browser) -> (Vec<Value>, usize, String) {
    let factors = factors(browser).await;
    let page = browser.open("/account/profile").await;
    (factors, session_count(browser).await, page.texts(".item-words").concat())
}

on_each_store! {
    async fn malformed_forms_are_rejected_and_change_nothing(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        let other = owner.sign_in_again(&app, ADA).await;
        app.advance(721);
        owner.refresh(&app).await;
        let mut pending_browser = pending_sign_in(&app, ADA).await;
        let before = account_state(&mut owner.browser).await;

        for (path, fields) in FORM_FIELDS {
            let [joined_fields, field_name] = [fields.join("=x&"), fields.concat()];
            for browser in [&mut owner.browser, &mut pending_browser] {
                let long = format!("{joined_fields}={}", "1".repeat(1_000_000));
                send(browser, path, FORM, long).await.page(413, "The form contains too much data");
                for content_type in ["application/json", "text/plain", "multipart/form-data; boundary=x", ""] {
                    let response = send(browser, path, content_type, format!("{joined_fields}=x")).await;
                    assert_eq!(response.status, 415, "{path} {content_type}");
                    assert_rejected(&response, path);
                }
                for field in fields.iter().filter(|field| !["keep", "sign-in"].contains(field)) {
                    for body in [format!("{field}=1&{field}=2"), format!("{field}=%ff")] {
                        let response = send(browser, path, FORM, body.clone()).await;
                        assert_rejected(&response, &format!("{path} {body}"));
                    }
                }
                for body in [b"\xff\xfe=1".to_vec(), [field_name.as_bytes(), b"=\xff\xfe"].concat(), [field_name.as_bytes(), b"=\xed\xa0\x80"].concat()] {
                    let response = send(browser, path, FORM, body.clone()).await;
                    assert!(response.status == 303 || (400..500).contains(&response.status), "{path} {body:?}: {response:?}");
                }
            }
        }

        for path in FIELDLESS_FORMS {
            for content_type in ["application/json", "text/plain", ""] {
                let response = send(&mut owner.browser, path, content_type, "x=1").await;
                assert_eq!(response.status, 415, "{path} {content_type}");
                assert_rejected(&response, path);
            }
            assert_rejected(&send(&mut owner.browser, path, FORM, "x".repeat(1_000_000)).await, path);
        }

        assert_eq!(account_state(&mut owner.browser).await, before);
        assert!(is_signed_in(&other, other.session_id()).await);
        pending_browser.get("/sign-in").await.page(200, "Confirm with a second method");
    }

    async fn invalid_field_values_change_nothing(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        let id = factor_id(&mut owner.browser, "totp").await;
        let before = account_state(&mut owner.browser).await;
        let long = "x".repeat(60_000);

        for wrong in ["", " ", "\u{0}", "a\u{0}b", "a\r\nb: c", "①②③④⑤⑥", XSS_PAYLOAD, "' OR 1=1", "../../etc/passwd", "null", "[]", "{}", &long] {
            for (path, fields) in FORM_FIELDS.into_iter().filter(|(path, _)| *path != "/forms/session/begin") {
                // Some of these values are valid factor names.
                let is_valid_name = path == forms::RENAME && !wrong.trim().is_empty() && wrong.len() <= 40 && !wrong.contains(char::is_control);
                let inputs: Vec<(&str, &str)> = fields
                    .iter()
                    .filter(|_| !is_valid_name)
                    .map(|field| (*field, if *field == "factor" && path == forms::RENAME { id.as_str() } else { wrong }))
                    .collect();
                let response = owner.browser.post_form(path, &inputs).await;
                assert_eq!(response.status, 303, "{path} {wrong:?}: {response:?}");
                assert!(response.cookies().iter().all(|it| it.starts_with("postern-message=")), "{path} {wrong:?}");
                let page = owner.browser.follow(response).await;
                assert!(page.status == 200 && !page.body.contains(XSS_PAYLOAD), "{path} {wrong:?}: {}", page.body);
            }
        }

        assert_eq!(account_state(&mut owner.browser).await, before);
        assert_eq!(app.mail.received().iter().filter(|email| email.subject.contains("renamed")).count(), 0);
    }

    async fn ids_of_other_account_are_treated_as_unknown(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut ada = Owner::sign_up(&app, ADA).await;
        let other = ada.sign_in_again(&app, ADA).await;
        let page = ada.browser.open("/account/security").await;
        let handle = page.attribute("input[name='device']", "value").expect("a handle");
        let id = factor_id(&mut ada.browser, "totp").await;
        let mut grace = Owner::sign_up(&app, GRACE).await;
        let before = account_state(&mut ada.browser).await;

        let mut outcomes = Vec::new();
        for (factor, session) in [(UNKNOWN_ID, UNKNOWN_ID), (id.as_str(), handle.as_str())] {
            let mut outcome = Vec::new();
            let rename = [("factor", factor), ("name", "Mine")];
            for (path, fields) in [(forms::RENAME, rename.as_slice()), (forms::REMOVE, &rename[..1]), (forms::SIGN_OUT_DEVICE, &[("device", session)])] {
                let response = grace.browser.post_form(path, fields).await;
                let location = response.location().map(|url| url.replace(factor, ""));
                let page = grace.browser.follow(response).await;
                outcome.push((location, page.status, page.flash_message(), page.text().replace(factor, "")));
            }
            let removal = grace.browser.get(&format!("/account/remove?factor={factor}")).await;
            outcome.push((removal.location(), removal.status, None, removal.text()));
            let key = format!("/security-keys/{factor}");
            for (method, body) in [(Method::PATCH, json!({ "name": "Mine" })), (Method::DELETE, Value::Null)] {
                let response = grace.browser.api(method, &key, body).await;
                response.problem(404, "not-enrolled");
                outcome.push((None, response.status, None, response.body));
            }
            outcomes.push(outcome);
        }

        assert_eq!(outcomes[0], outcomes[1]);
        assert_eq!(account_state(&mut ada.browser).await, before);
        assert!(is_signed_in(&other, other.session_id()).await);
    }

    async fn account_forms_have_no_open_redirect(backend: Backend) {
        let app = TestApp::open(backend).await;
        let targets = ["https://evil.example/", "//evil.example", "/\\evil.example", "javascript:alert(1)"];
        let owner = Owner::sign_up(&app, ADA).await;

        for target in targets {
            let mut browsers = [app.browser(), owner.browser.clone(), visitor(&app).await];
            browsers[0].get("/sign-in").await;

            for browser in &mut browsers {
                for path in [forms::SEND, forms::CHECK, forms::TOTP, forms::SWITCH_EMAIL, forms::STEP_UP, forms::RENAME, forms::DELETE, forms::KEEP, forms::NEW_CODES] {
                    let body = format!("next={target}&return={target}&then={target}&address=x&sign-in={target}");
                    let path = format!("{path}?next={target}&__path={target}");
                    let request = browser.request(Method::POST, &path).header(CONTENT_TYPE, FORM).body(body);
                    let request = request.header("sec-fetch-site", "same-origin").header(REFERER, target.as_bytes());
                    let response = browser.send(request).await;
                    let location = response.location();
                    assert!(location.as_deref().is_none_or(|location| location.starts_with('/') && !location.contains("evil") && !location.contains("__err")), "{path}: {response:?}");
                    assert!(response.status == 303 || response.status == 200, "{path}: {response:?}");
                }
            }

            for path in ["/sign-in", "/step-up", "/account/keep", "/not-me"] {
                let response = browsers[0].get(&format!("{path}?next={target}&with={target}&ticket={target}")).await;
                assert!(!response.body.contains("evil.example") && !format!("{:?}", response.headers).contains("evil.example"), "{path}");
                assert!(!response.body.contains("alert(1)"), "{path}");
            }
        }
    }
}
