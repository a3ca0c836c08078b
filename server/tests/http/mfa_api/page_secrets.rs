//! Forms that take or show an API secret. The secret must not reach a redirect, a flash message, the store or the log.

use reqwest::Method;
use reqwest::header::CONTENT_TYPE;
use serde_json::{Value, json};
use testkit::Phone;
use testkit::account::ADA;
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};
use testkit::on_each_store;
use testkit::process::Process;
use testkit::smtp::SmtpServer;
use testkit::visit::visitor;

use crate::account::pages::assert_page;
use crate::mfa_api::page::{activate_new_key, assert_no_secret, call, contains_text, forms, verified_visitor};
use crate::telemetry::logs::contains_secret;

const FORM: &str = "application/x-www-form-urlencoded";

type Credentials = (String, String);

fn rotation_fields<'a>(old: &'a Credentials, new: &'a Credentials) -> [(&'static str, &'a str); 4] {
    [("old_key", &old.0), ("old_secret", &old.1), ("new_key", &new.0), ("new_secret", &new.1)]
}

async fn rotate(browser: &mut Browser, old: &Credentials, new: &Credentials) -> TestResponse {
    let page = browser.open("/api-keys/rotate").await;
    browser.post(&page, forms::ROTATE, &rotation_fields(old, new)).await
}

/// Posts to the MFA API with these credentials.
async fn api_post(app: &TestApp, (key, secret): &Credentials, path: &str, body: Value) -> TestResponse {
    let mut client = app.api_client();
    let request = client.request(Method::POST, &format!("/api/v1/mfa{path}")).json(&body);
    client.send(request.header("x-mfa-apikey", key).header("x-mfa-apisecret", secret)).await
}

on_each_store! {
    async fn api_key_rotation_page_shows_how_many_users_moved_to_the_new_key(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = verified_visitor(&app, ADA).await;
        let old = activate_new_key(&app, &mut browser, ADA).await;
        let new = activate_new_key(&app, &mut browser, ADA).await;
        let user = api_post(&app, &old, "/totp", json!({})).await.expect(200);
        let phone = Phone::scan(user["otpAuthUrl"].as_str().expect("a link"));
        let validate = format!("/totp/{}/validate", user["uuid"].as_str().expect("an id"));
        api_post(&app, &old, &validate, json!({ "code": phone.code_at(app.unix_time()) })).await.expect(200);

        let link = browser.open("/api-keys").await.attribute("a[href^='/api-keys/rotate?']", "href").expect("a link");
        assert_eq!(browser.open(&link).await.attribute("#old_key", "value").as_ref(), Some(&old.0));

        let mut stranger = visitor(&app).await;
        assert_no_secret(&stranger.open(&link).await, &old.0);
        let page = assert_page(&mut stranger, "/api-keys", "MFA API keys").await;
        assert!(page.attributes("a", "href").iter().any(|href| href == "/api-keys/rotate"), "no address is needed");
        assert_page(&mut stranger, "/api-keys/rotate", "Rotate an API key").await;
        let response = rotate(&mut stranger, &old, &new).await;
        response.page(200, "Your key was rotated");
        assert!(response.text().contains("1 user moved, none left") && response.text().contains("0 users moved, none left"), "{}", response.text());
        for (_, secret) in [&old, &new] {
            assert_no_secret(&response, secret);
            assert!(!contains_text(&app.dump_store(), secret));
        }
        app.advance(30);
        let code = phone.code_at(app.unix_time());
        api_post(&app, &old, &validate, json!({ "code": code })).await.problem(401, "no-client");
        api_post(&app, &new, &validate, json!({ "code": code })).await.expect(200);
        let badges = browser.open("/api-keys").await.texts(".pill");
        assert_eq!(badges, ["Rotated"]);
        rotate(&mut stranger, &old, &new).await.page(200, "Your key was rotated");
    }

    async fn api_secret_can_be_regenerated_until_the_owner_confirms_saving_it(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = verified_visitor(&app, ADA).await;
        let (key, first) = activate_new_key(&app, &mut browser, ADA).await;
        let page = browser.open("/api-keys").await;
        assert_eq!(page.texts(".pill"), ["Secret not saved"]);
        let result_page = browser.post(&page, forms::ACTIVATE, &[("key", &key)]).await;
        result_page.page(200, "Your new API key");
        let second = result_page.texts("#api-secret").concat();
        assert_ne!(first, second);

        let page = browser.submit(&result_page, forms::SAVED, &[]).await;
        assert!(page.flash_message().expect("a message").contains("Your API key is ready."), "{}", page.text());
        assert!(page.texts(".pill").is_empty());
        call(&app, &key, &first).await.problem(401, "no-client");
        call(&app, &key, &second).await.expect(200);
        let page = browser.submit(&page, forms::ACTIVATE, &[("key", &key)]).await;
        assert!(page.flash_message().expect("a message").contains("This key is already active."), "{}", page.text());
    }

    async fn regenerated_api_secret_is_rejected_if_the_original_secret_is_used_first(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = verified_visitor(&app, ADA).await;
        let (key, first) = activate_new_key(&app, &mut browser, ADA).await;
        let page = browser.open("/api-keys").await;
        let result_page = browser.post(&page, forms::ACTIVATE, &[("key", &key)]).await;
        call(&app, &key, &first).await.expect(200);

        let page = browser.submit(&result_page, forms::SAVED, &[]).await;

        assert!(page.flash_message().expect("a message").contains("This secret doesn’t work."), "{}", page.text());
        call(&app, &key, &result_page.texts("#api-secret").concat()).await.problem(401, "no-client");
        call(&app, &key, &first).await.expect(200);
    }

    // After the rejected rotation, both API keys keep working.
    async fn rejected_api_key_rotation_does_not_show_the_submitted_secrets(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = verified_visitor(&app, ADA).await;
        let old = activate_new_key(&app, &mut browser, ADA).await;
        let new = activate_new_key(&app, &mut browser, ADA).await;
        let mismatched = (old.0.clone(), new.1.clone());
        let empty = (new.0.clone(), String::new());

        for (from, to, message) in [
            (&mismatched, &new, "One of the keys or secrets is wrong."),
            (&old, &mismatched, "One of the keys or secrets is wrong."),
            (&old, &old, "You can’t rotate the old key to this new key."),
            (&old, &empty, "Fill in all fields."),
        ] {
            let response = rotate(&mut browser, from, to).await;
            assert_eq!((response.status, response.location().as_deref()), (303, Some("/api-keys/rotate")), "{message}");
            assert_no_secret(&response, &from.1);
            for secret in [&old.1, &new.1] {
                assert!(!contains_text(&app.dump_store(), secret), "{message}");
            }
            let page = browser.follow(response).await;
            assert!(page.flash_message().expect("a message").contains(message), "{message}: {:?}", page.flash_message());
            for secret in [&old.1, &new.1] {
                assert_no_secret(&page, secret);
            }
            assert_eq!(page.attribute("#old_key", "value").as_deref(), Some(from.0.as_str()));
            assert_eq!(page.attributes("input[type='password']", "autocomplete"), ["off", "off"]);
            assert!(page.attributes("input[type='password']", "value").iter().all(String::is_empty));
        }

        for (key, secret) in [&old, &new] {
            call(&app, key, secret).await.expect(200);
        }
    }

    async fn api_key_can_be_disabled_using_only_its_secret(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = verified_visitor(&app, ADA).await;
        let (key, secret) = activate_new_key(&app, &mut browser, ADA).await;
        let mut stranger = visitor(&app).await;
        let page = assert_page(&mut stranger, "/api-keys/disable-by-secret", "Disable a key with its secret").await;

        let wrong = secret.replacen(secret.chars().next().expect("a character"), if secret.starts_with('A') { "B" } else { "A" }, 1);
        for (input, message) in [(wrong.as_str(), "The key or the secret is wrong."), ("", "Fill in all fields."), ("not base64", "The key or the secret is wrong.")] {
            let response = stranger.post(&page, forms::BY_SECRET, &[("key", &key), ("secret", input)]).await;
            assert_eq!(response.location().as_deref(), Some("/api-keys/disable-by-secret"));
            let page = stranger.follow(response).await;
            assert!(page.flash_message().expect("a message").contains(message), "{message}: {:?}", page.flash_message());
            assert!(input.is_empty() || !page.body.contains(input), "{input}");
            assert_eq!(page.attribute("#key", "value").as_deref(), Some(key.as_str()));
        }
        call(&app, &key, &secret).await.expect(200);

        let response = stranger.post(&page, forms::BY_SECRET, &[("key", &key), ("secret", &secret)]).await;
        assert_eq!(response.location().as_deref(), Some("/api-keys"));
        assert_no_secret(&response, &secret);

        let page = stranger.follow(response).await;
        assert!(page.flash_message().expect("a message").contains("The key was disabled."), "{}", page.text());
        assert_no_secret(&page, &secret);
        assert!(!contains_text(&app.dump_store(), &secret));
        call(&app, &key, &secret).await.problem(401, "no-client");
    }

    async fn correct_api_secret_is_accepted_even_after_too_many_wrong_ones(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = verified_visitor(&app, ADA).await;
        let (key, secret) = activate_new_key(&app, &mut browser, ADA).await;

        let wrong = "A".repeat(43) + "=";
        let mut message = String::new();
        for _ in 0..21 {
            let page = browser.post_form(forms::BY_SECRET, &[("key", &key), ("secret", &wrong)]).await;
            message = browser.follow(page).await.flash_message().expect("a message");
        }
        assert!(message.contains("Too many failed attempts from your network."), "{message}");

        let response = browser.post_form(forms::BY_SECRET, &[("key", &key), ("secret", &secret)]).await;
        assert_eq!(response.location().as_deref(), Some("/api-keys"));
        assert_eq!(call(&app, &key, &secret).await.status, 429, "a disabled key counts as a wrong secret");
    }

    async fn invalid_api_key_is_redisplayed_with_error(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = verified_visitor(&app, ADA).await;

        for (input, message) in [
            ("", "Enter a key."),
            ("   ", "Enter a key."),
            ("ab", "This key isn’t valid for your email address."),
            ("<script>alert(1)</script>", "This key isn’t valid for your email address."),
            (&"ab".repeat(20), "This key isn’t valid for your email address."),
        ] {
            let page = browser.open("/api-keys").await;

            let response = browser.post(&page, forms::ACTIVATE, &[("key", input)]).await;
            assert_eq!((response.status, response.location().as_deref()), (303, Some("/api-keys")), "{input}");

            let page = browser.follow(response).await;
            assert!(page.flash_message().expect("a message").contains(message), "{input}: {:?}", page.flash_message());
            assert_eq!(page.attribute("#key", "value").as_deref(), Some(input), "{input}");
            assert!(!page.body.contains("<script>alert"), "{input}");
        }
    }

    async fn api_key_forms_reject_cross_site_and_malformed_requests(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = verified_visitor(&app, ADA).await;

        for form in [forms::ACTIVATE, forms::ROTATE] {
            let cross = browser.request(Method::POST, form).header("sec-fetch-site", "cross-site").form(&[("key", "x")]);

            browser.send(cross).await.page(403, "This request did not come from this portal");
            for method in [Method::PUT, Method::DELETE] {
                let request = browser.with_browser_headers(browser.request(method.clone(), form), "/api-keys");
                assert_eq!(browser.send(request).await.status, 405, "{method} {form}");
            }

            for (kind, body, status) in [
                ("application/json", "{\"key\":\"x\"}", 415),
                ("text/plain", "key=x", 415),
                (FORM, "key=x&key=y&old_key=x&old_key=y", 400),
                (FORM, "", 303),
                (FORM, "key=%00&old_key=%00", 303),
                (FORM, "key=%ff", 400),
            ] {
                let request = browser.request(Method::POST, form).header(CONTENT_TYPE, kind).body(body);
                let response = browser.send(browser.with_browser_headers(request, "/api-keys")).await;
                assert_eq!(response.status, status, "{form} {kind} {body}: {}", response.text());
            }

            let large = browser.request(Method::POST, form).header(CONTENT_TYPE, FORM).body("key=".to_owned() + &"x".repeat(1_000_000));
            browser.send(browser.with_browser_headers(large, "/api-keys")).await.page(413, "The form contains too much data");
            app.browser().post_form(form, &[("key", "x")]).await.page(401, "");
        }
    }
}

/// Waits for `count` emails and returns the first word in the latest email that matches `predicate`.
async fn find_in_email(mail: &SmtpServer, count: usize, predicate: fn(&str) -> bool) -> String {
    let emails = mail.wait_for(count).await;
    let email = emails.last().expect("an email");
    email.text.split_whitespace().find(|word| predicate(word)).expect("the value exists").to_owned()
}

#[tokio::test(flavor = "multi_thread")]
async fn trace_log_contains_no_api_key_or_secret() {
    let mail = SmtpServer::start().await;
    let mut process = Process::start(&[
        ("POSTERN_LOG", "trace"),
        ("POSTERN_SMTP_URL", &mail.url()),
        ("POSTERN_MAIL_FROM", "mfa@example.org"),
    ]);
    let mut browser = Browser::new(process.address, &process.origin());
    let page = browser.open("/api-keys").await;
    let page = browser.submit(&page, forms::SEND, &[("address", ADA)]).await;
    let is_code = |word: &str| word.len() == 6 && word.bytes().all(|b| b.is_ascii_digit());
    let subject = mail.wait_for(1).await.remove(0).subject;
    let code = subject.split(' ').find(|word| is_code(word)).expect("a code").to_owned();
    let page = browser.submit(&page, forms::CHECK, &[("code", &code)]).await;
    let page = browser.submit(&page, forms::REQUEST_KEY, &[]).await;
    let key = find_in_email(&mail, 2, |word| word.len() == 40 && word.bytes().all(|b| b.is_ascii_hexdigit())).await;
    let result_page = browser.post(&page, forms::ACTIVATE, &[("key", &key)]).await;
    let secret = result_page.texts("#api-secret").concat();
    assert_eq!(secret.len(), 44, "{}", result_page.text());
    let pair = (key.clone(), secret.clone());
    assert_eq!(rotate(&mut browser, &pair, &pair).await.status, 303);
    let disabled = browser.post_form(forms::BY_SECRET, &[("key", &key), ("secret", &secret)]).await;
    assert_eq!(disabled.location().as_deref(), Some("/api-keys"));
    let encoded: String = url::form_urlencoded::byte_serialize(secret.as_bytes()).collect();

    let log = process.stop();
    assert!(log.iter().filter(|line| line.contains("postern::auth")).count() >= 4, "{log:?}");
    for line in &log {
        for secret in [&key, &secret, &encoded, &code, &ADA.to_owned()] {
            assert!(!contains_secret(line, secret), "{secret} appears in the log: {line}");
        }
    }
}

#[tokio::test]
async fn disabling_by_secret_is_confirmed_to_somebody_who_cannot_list_keys() {
    let mut app = TestApp::open(Backend::Embedded).await;
    let (key, secret) = activate_new_key(&app, &mut verified_visitor(&app, ADA).await, ADA).await;
    app.restart_with("POSTERN_FEATURES_MFA_API", "accounts").await;

    let mut stranger = app.browser();
    let page = stranger.open("/api-keys/disable-by-secret").await;
    let page = stranger.submit(&page, forms::BY_SECRET, &[("key", &key), ("secret", &secret)]).await;

    page.page(200, "The key was disabled.");
    assert!(!page.has_form(forms::BY_SECRET));
}

#[tokio::test]
async fn disabled_key_is_not_offered_for_disabling_again() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut owner = verified_visitor(&app, ADA).await;
    let (key, secret) = activate_new_key(&app, &mut owner, ADA).await;
    let link = owner.open("/api-keys").await.attribute("a[href^='/api-keys/disable?']", "href").expect("a link");
    visitor(&app).await.post_form(forms::BY_SECRET, &[("key", &key), ("secret", &secret)]).await;

    let page = owner.open(&link).await;

    assert!(!page.has_form(forms::DISABLE));
    assert!(page.flash_message().expect("a message").contains("The key was disabled."));
}
