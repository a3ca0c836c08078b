//! Status codes and response bodies of `/api/v1/hotp`.

use serde_json::{Value, json};
use testkit::Phone;
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};
use testkit::on_each_store;
use testkit::visit::{count_accepted, forms, level, verify_address, visitor};

use crate::sign_in::factors::races::{assert_five_were_verified, post_concurrently};

pub async fn begin(browser: &mut Browser, settings: Value) -> Phone {
    let enrolment = browser.api_post("/hotp", settings).await.expect(201);
    assert_eq!(enrolment["confirmed"], false);
    let phone = Phone::scan(enrolment["uri"].as_str().expect("a link"));
    assert_eq!(enrolment["secret"], phone.secret());
    assert_eq!(enrolment["counter"], phone.counter(), "the link has the counter");
    phone
}

pub async fn verify(browser: &mut Browser, code: &str) -> TestResponse {
    browser.api_post("/hotp/verify", json!({ "otp": code })).await
}

async fn resync(browser: &mut Browser, first: &str, second: &str) -> TestResponse {
    browser.api_post("/hotp/resync", json!({ "otp": first, "next_otp": second })).await
}

/// Builds the expected response body. `counter` is the next expected counter.
fn verify_result(status: bool, counter: u64) -> Value {
    json!({ "status": status, "counter": counter })
}

on_each_store! {
    async fn hotp_counter_moves_forward_with_each_accepted_code(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;
        verify_address(&app, &mut browser, 1).await;
        let phone = begin(&mut browser, json!({ "digits": 8, "initial_count": 36, "resync_threshold": 5 })).await;

        assert_eq!(verify(&mut browser, &phone.hotp_code(36)).await.expect(200), verify_result(true, 37));
        assert_eq!(level(&mut browser).await, 2);
        assert_eq!(verify(&mut browser, &phone.hotp_code(36)).await.expect(200), verify_result(false, 37), "the code is consumed");

        assert_eq!(verify(&mut browser, &phone.hotp_code(43)).await.expect(200), verify_result(false, 37), "one too far");
        assert_eq!(verify(&mut browser, &phone.hotp_code(42)).await.expect(200), verify_result(true, 43));
        for used_counter in [37, 41, 42] {
            assert_eq!(verify(&mut browser, &phone.hotp_code(used_counter)).await.expect(200), verify_result(false, 43));
        }
        assert_eq!(verify(&mut browser, &phone.hotp_code(43)).await.expect(200), verify_result(true, 44));

        browser.api_post("/hotp", json!({})).await.problem(409, "already-enrolled");
    }

    async fn two_consecutive_codes_resynchronize_counter(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;

        resync(&mut browser, "123456", "654321").await.problem(404, "not-enrolled");

        let phone = begin(&mut browser, json!({})).await;
        verify(&mut browser, &phone.hotp_code(0)).await.expect(200);
        let code = |counter| phone.hotp_code(counter);

        assert_eq!(resync(&mut browser, &code(50), &code(52)).await.expect(200), verify_result(false, 1));
        assert_eq!(resync(&mut browser, &code(101), &code(102)).await.expect(200), verify_result(false, 1));
        assert_eq!(resync(&mut browser, &code(99), &code(100)).await.expect(200), verify_result(true, 101));
        assert_eq!(resync(&mut browser, &code(99), &code(100)).await.expect(200), verify_result(false, 101));

        resync(&mut browser, "x", &code(101)).await.problem(400, "not-a-code");
        browser.api_post("/hotp/resync", json!({ "otp": code(101) })).await.problem(400, "malformed");
    }

    async fn hotp_counters_too_large_for_a_float_are_not_rounded(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;

        for first in [(1_u64 << 31) - 1, (1 << 32) - 1, (1 << 53) - 1, (1 << 53) + 1] {
            let phone = begin(&mut browser, json!({ "initial_count": first })).await;
            for counter in first..first + 3 {
                let verified = verify(&mut browser, &phone.hotp_code(counter)).await;
                assert_eq!(verified.expect(200), verify_result(true, counter + 1));
            }
            let removed = browser.api_delete("/hotp").await;
            assert_eq!((removed.status, removed.body.as_str()), (204, ""));
        }

        browser.api_delete("/hotp").await.problem(404, "not-enrolled");
        verify(&mut browser, "123456").await.problem(404, "not-enrolled");
    }

    async fn invalid_hotp_parameters_are_rejected_without_side_effects(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;
        let phone = begin(&mut browser, json!({})).await;

        for bad in [
            json!({ "algorithm": "MD5" }),
            json!({ "digits": 7 }),
            json!({ "initial_count": u64::MAX }),
            json!({ "initial_count": 1_u64 << 63 }),
            json!({ "resync_threshold": 4 }),
            json!({ "resync_threshold": 11 }),
            json!({ "account": "a\nb" }),
        ] {
            browser.api_post("/hotp", bad).await.problem(400, "bad-setting");
        }

        for bad in [json!({ "initial_count": -1 }), json!({ "initial_count": 1.5 }), json!({ "initial_count": "1" })] {
            browser.api_post("/hotp", bad).await.problem(400, "malformed");
        }
        assert_eq!(verify(&mut browser, &phone.hotp_code(0)).await.expect(200), verify_result(true, 1));
    }

    async fn hotp_token_can_be_enrolled_and_resynchronized_through_html_forms(backend: Backend) {
        let app = TestApp::demo(backend).await;
        let mut browser = visitor(&app).await;
        let page = browser.open("/hotp").await;
        let page = browser.submit(&page, forms::BEGIN_HOTP, &[("look_ahead", "11")]).await;
        assert!(page.flash_message().expect("a message").contains("Those settings are not possible."));
        let page = browser.submit(&page, forms::BEGIN_HOTP, &[("counter", "44"), ("look_ahead", "5")]).await;
        let token = Phone::scan(&page.attribute("a[href^='otpauth:']", "href").expect("an otpauth link"));
        assert_eq!(token.counter(), 44);

        let phone = browser.open("/phone").await;
        let displayed_code = |phone: &TestResponse| phone.texts(".digits").concat().replace(|c: char| !c.is_ascii_digit(), "");
        assert_eq!(displayed_code(&phone), token.hotp_code(44));
        let page = browser.submit(&page, forms::CHECK_HOTP, &[("code", &displayed_code(&phone))]).await;
        page.page(200, "Your hardware token works");
        assert!(page.text().contains("Next counter 45"), "{}", page.text());

        let mut phone = browser.open("/phone").await;
        for _ in 45..60 {
            phone = browser.submit(&phone, "/forms/phone/press", &[]).await;
        }
        let first = displayed_code(&phone);
        assert_eq!(first, token.hotp_code(60));
        let page = browser.submit(&page, forms::CHECK_HOTP, &[("code", &first)]).await;
        assert!(page.flash_message().expect("a message").contains("Enter the newest code. If you created many codes without entering them, synchronise your token below."), "counter drift is not revealed");
        phone = browser.submit(&phone, "/forms/phone/press", &[]).await;
        let pair = [("code", first.as_str()), ("next_code", &displayed_code(&phone))];
        let page = browser.submit(&page, forms::RESYNC_HOTP, &pair).await;
        assert!(page.flash_message().expect("a message").contains("Your token is synchronised."));
        assert!(page.text().contains("Next counter 62"), "{}", page.text());
        let page = browser.submit(&page, forms::RESYNC_HOTP, &pair).await;
        assert!(page.flash_message().expect("a message").contains("That code has already been used, or you have since used a newer one."));
        let page = browser.submit(&page, forms::REMOVE_HOTP, &[]).await;
        assert!(page.flash_message().expect("a message").contains("Hardware token removed."));
        assert!(page.texts("h1").concat().contains("Set up a hardware token"), "one may begin anew");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn hotp_code_is_single_use_across_processes() {
    let mut app = TestApp::open(Backend::redis()).await;
    let mut browser = visitor(&app).await;
    let second = app.spawn_process();
    let phone = begin(&mut browser, json!({})).await;
    let browsers = [browser.clone(), browser.at(second)];

    for counter in 0..2 {
        let responses =
            post_concurrently(&browsers, 50, "/hotp/verify", json!({ "otp": phone.hotp_code(counter) })).await;
        assert_eq!(count_accepted(&responses), 1);
        app.advance(900);
    }

    let first = phone.hotp_code(40);
    let next = phone.hotp_code(41);
    let pair = json!({ "otp": first, "next_otp": next });
    let responses = post_concurrently(&browsers, 50, "/hotp/resync", pair).await;
    assert_eq!(count_accepted(&responses), 1);

    app.advance(900);
    assert_eq!(verify(&mut browser.at(second), &phone.hotp_code(42)).await.expect(200), verify_result(true, 43));
}

mod slow {
    use super::*;

    on_each_store! {
        async fn concurrent_wrong_hotp_codes_are_rate_limited_after_five(backend: Backend) {
            let app = TestApp::open(backend).await;
            let mut browser = visitor(&app).await;
            let phone = begin(&mut browser, json!({})).await;
            verify(&mut browser, &phone.hotp_code(0)).await.expect(200);
            let valid_codes: Vec<String> = (0..12).map(|counter| phone.hotp_code(counter)).collect();
            let mut candidates = (271_828..271_900).map(|n| format!("{n:06}"));
            let wrong = candidates.find(|code| !valid_codes.contains(code)).expect("a code");

            let responses = post_concurrently(&[browser.clone()], 200, "/hotp/verify", json!({ "otp": wrong })).await;
            assert_five_were_verified(&responses);
            verify(&mut browser, &phone.hotp_code(1)).await.problem(429, "throttled");

            app.advance(30);
            assert_eq!(verify(&mut browser, &phone.hotp_code(1)).await.expect(200), verify_result(true, 2));
        }
    }
}
