//! At `trace` level, the server binary logs requests and auth events but no secrets.

use postern_core::port::Clock as _;
use postern_platform::SystemClock;
use reqwest::Method;
use serde_json::{Value, json};
use testkit::browser::Browser;
use testkit::on_each_store;
use testkit::process::Process;
use testkit::smtp::SmtpServer;
use testkit::visit::{ADDRESS, begin_totp, forms, verify_totp};

use crate::vault::api::{BLOB, HASH, VaultClient};

fn now() -> u64 {
    SystemClock.now().unix_secs()
}

/// A browser and the secrets that must not appear in the log.
struct SecretTracker {
    browser: Browser,
    secrets: Vec<String>,
}

impl SecretTracker {
    fn add_secret(&mut self, secret: &str) {
        assert!(secret.len() >= 6, "{secret:?} would be found by chance");
        self.secrets.push(secret.to_owned());
    }

    fn add_session_id(&mut self) {
        let id = self.browser.session_id().to_owned();
        self.add_secret(&id);
    }
}

on_each_store! {
    async fn trace_log_contains_no_secrets(backend: Backend) {
        let mail = SmtpServer::start().await;
        let url = mail.url();
        let redis = backend.redis_url();
        let mut process = Process::start(&[
            ("POSTERN_LOG", "trace"),
            ("POSTERN_SMTP_URL", &url),
            ("POSTERN_MAIL_FROM", "mfa@example.org"),
            ("POSTERN_REDIS_URL", &redis),
        ]);
        let mut tracker = SecretTracker { browser: Browser::new(process.address, &process.origin()), secrets: Vec::new() };

        let page = tracker.browser.open("/email-code").await;
        tracker.add_session_id();
        tracker.add_secret(ADDRESS);
        let page = tracker.browser.submit(&page, forms::SEND, &[("address", ADDRESS)]).await;
        let subject = mail.wait_for(1).await.remove(0).subject;
        let code = subject.split(' ').find(|word| word.bytes().all(|b| b.is_ascii_digit())).expect("a code");
        tracker.add_secret(code);
        tracker.add_secret("271828");
        tracker.browser.submit(&page, forms::CHECK, &[("code", "271828")]).await;
        tracker.browser.api_post("/otp/verify", json!({ "otp": [code] })).await.problem(400, "malformed");
        tracker.browser.api_post("/otp/verify", json!({ "otp": format!("{code}x") })).await.problem(400, "not-a-code");
        tracker.browser.submit(&page, forms::CHECK, &[("code", code)]).await.page(200, "Your email address is confirmed");
        tracker.add_session_id();

        let phone = begin_totp(&mut tracker.browser).await;
        tracker.add_secret(phone.secret());
        let wrong = phone.wrong_code_at(now());
        tracker.add_secret(&wrong);
        verify_totp(&mut tracker.browser, &wrong).await.expect(200);
        let valid_code = phone.code_at(now());
        tracker.add_secret(&valid_code);
        assert_eq!(verify_totp(&mut tracker.browser, &valid_code).await.expect(200)["status"], true);
        tracker.add_session_id();
        assert_eq!(verify_totp(&mut tracker.browser, &valid_code).await.expect(200)["status"], false);
        let duplicate_fields = [("code", valid_code.as_str()), ("code", valid_code.as_str())];
        tracker.browser.post_form(forms::CHECK_TOTP, &duplicate_fields).await.page(400, "We could not read this form");
        tracker.browser.get(&format!("/totp?code={valid_code}&address={ADDRESS}")).await.page(200, "Your authenticator app works");

        let mut stranger = tracker.browser.clone();
        stranger.set_session_id("c2Vzc2lvbi1vZi1vdGhlcnM");
        tracker.add_secret("c2Vzc2lvbi1vZi1vdGhlcnM");
        assert_eq!(stranger.get("/account").await.status, 401);
        stranger.set_session_id("malformed-session-cookie");
        tracker.add_secret("malformed-session-cookie");
        assert_eq!(stranger.get("/account").await.status, 401);
        let cross_origin = tracker.browser.request(Method::POST, forms::CHECK_TOTP).header("origin", "https://evil.example");
        stranger.send(cross_origin.form(&[("code", &valid_code)])).await.page(403, "This request did not come from this portal");
        tracker.browser.api(Method::DELETE, "/session", Value::Null).await.expect(204);

        let mut client = VaultClient { http: Browser::api_client(process.address, &process.origin()), hash: HASH.to_owned() };
        client.add(json!([{ "enc_secret": BLOB, "name": "Shop of Ada" }])).await.expect(200);
        client.replace(BLOB, "5fXrK1w4kD2mYdB3aPzQ7c").await.expect(200);
        client.replace(BLOB, "3vQB7B6MrGQZaxCuFg4oh").await.problem(409, "entry-gone");
        client.list().await.expect(200);
        client.add(json!([{ "enc_secret": format!("{BLOB} ") }])).await.problem(400, "bad-setting");
        client.remove(json!([{ "enc_secret": "5fXrK1w4kD2mYdB3aPzQ7c" }])).await.expect(200);
        client.list().await.problem(404, "no-vault");
        for vault_value in [HASH, BLOB, "Shop of Ada", "5fXrK1w4kD2mYdB3aPzQ7c", "3vQB7B6MrGQZaxCuFg4oh"] {
            tracker.add_secret(vault_value);
        }

        tracker.add_secret("dGlja2V0LW9mLUFkYQ");
        assert_eq!(tracker.browser.get("/invitation%23ticket=dGlja2V0LW9mLUFkYQ").await.status, 303);

        let probe = tracker.browser.get(&format!("/quorum/AAAAAAAAAAAAAAAAAAAAAA?{}", "x".repeat(7_000))).await;
        let request_id = probe.header("x-request-id").expect("an id").to_owned();
        let spoofed = tracker.browser.request(Method::GET, "/healthz").header("x-request-id", "0000000000000000");
        assert_ne!(tracker.browser.send(spoofed).await.header("x-request-id"), Some("0000000000000000"));

        let log = process.stop();
        assert_requests_are_logged(&log, &request_id);
        let events: Vec<&String> = log.iter().filter(|line| line.contains("postern::auth")).collect();
        assert!(events.len() >= 6, "events are logged: {events:#?}");
        assert!(log.iter().filter(|line| line.contains("postern::http")).count() > 15);
        for line in &log {
            serde_json::from_str::<Value>(line).unwrap_or_else(|error| panic!("{error}: {line}"));
            let lower = line.to_ascii_lowercase();
            for secret in &tracker.secrets {
                assert!(!contains_secret(&lower, &secret.to_ascii_lowercase()), "{secret:?} appears in the log: {line}");
            }
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn email_limit_of_a_network_is_logged_once_with_its_setting() {
    let mail = SmtpServer::start().await;
    let url = mail.url();
    let mut process = Process::start(&[
        ("POSTERN_SMTP_URL", &url),
        ("POSTERN_MAIL_FROM", "mfa@example.org"),
        ("POSTERN_LIMITS_EMAILS_PER_NETWORK", "1"),
    ]);

    for _ in 0..3 {
        let mut browser = Browser::new(process.address, &process.origin());
        let page = browser.open("/email-code").await;
        browser.submit(&page, "/forms/email-code/send", &[("address", ADDRESS)]).await;
    }

    let log = process.stop();
    let warnings = log.iter().filter(|line| line.contains(r#""setting":"limits.emails_per_network""#));
    assert_eq!(warnings.count(), 1, "{log:?}");
}

/// Asserts that each request is logged once, with its route template and the same request id as its auth events.
fn assert_requests_are_logged(log: &[String], request_id: &str) {
    let lines: Vec<Value> = log.iter().map(|line| serde_json::from_str(line).expect("JSON")).collect();
    let with_target = |target: &str| lines.iter().filter(move |line| line["target"] == target).collect::<Vec<_>>();
    let id = |line: &Value| line["span"]["request_id"].as_str().map(str::to_owned);
    let requests = with_target("postern::http");
    for line in &requests {
        assert!(id(line).is_some_and(|id| id.len() == 16), "{line}");
        assert!(line["duration_ms"].is_f64() && line["status"].is_u64() && line["network"] == "127.0.0.1", "{line}");
        assert!(line["route"].is_string() && line["method"].is_string() && line.get("path").is_none(), "{line}");
    }
    let probe: Vec<_> = requests.iter().filter(|line| id(line).as_deref() == Some(request_id)).collect();
    assert_eq!(probe.len(), 1, "one line a request");
    assert_eq!(probe[0]["route"], "/quorum/{id}");
    for event in with_target("postern::auth") {
        let request_lines = requests.iter().filter(|line| id(line).is_some() && id(line) == id(event)).count();
        assert_eq!(request_lines, 1, "{event}");
        assert!(!event["result"].as_str().is_some_and(|result| result.contains('{')), "{event}");
    }
    let rejected =
        with_target("postern::auth").into_iter().find(|event| event["result"] == "replayed").expect("a refusal");
    assert_eq!(rejected["problem"], "wrong");
    assert!(log.iter().filter(|line| line.contains("postern")).all(|line| line.len() < 1_000));
}

/// Whether the line contains the secret. Ignores digits within a timestamp, a longer number or a hexadecimal id.
pub fn contains_secret(line: &str, secret: &str) -> bool {
    let is_code = secret.bytes().all(|b| b.is_ascii_digit());
    line.match_indices(secret).any(|(index, _)| {
        let adjacent_bytes = [line[..index].bytes().next_back(), line[index + secret.len()..].bytes().next()];
        !is_code
            || adjacent_bytes.into_iter().flatten().all(|b| !b.is_ascii_hexdigit() && b != b'.' && b != b':')
            || line[..index].ends_with("code=")
    })
}

#[test]
fn secret_search_ignores_timestamps_and_longer_numbers() {
    assert!(
        contains_secret("the code 482913 is wrong", "482913")
            && contains_secret("?code=482913&x", "482913")
            && contains_secret("[482913]", "482913")
    );
    assert!(
        !contains_secret("10:00:00.482913z", "482913")
            && !contains_secret("1482913", "482913")
            && !contains_secret("4829134", "482913")
            && !contains_secret("07c482913e5b61fa", "482913")
    );
    assert!(contains_secret("id=abcdefgh1", "abcdefgh"));
}
