//! Fault injection at every store call: errors must be reported, and success implies that the change was stored.

use std::io;
use std::sync::{Arc, Mutex, Once, PoisonError};

use postern_core::model::Network;
use postern_edge::proxy_report;
use postern_web::api::REFERENCE;
use reqwest::Method;
use serde_json::json;
use testkit::browser::{Browser, TestResponse};
use testkit::faulty_store::{FailureMode, FaultyStore};
use testkit::portal::{OAUTH_ENDPOINTS, OIDC_PAGES, TestPortal, needs_api_key, route_table};
use testkit::visit::{begin_totp, forms, verify_totp};
use tracing_subscriber::fmt::MakeWriter;

use crate::vault::api::with_user_hash;

/// Upper bound on the number of store calls per request.
const MAX_CALLS: usize = 32;

/// Captures this process's `error`-level log output.
#[derive(Clone, Copy)]
struct ErrorLog;

static ERRORS: Mutex<Vec<u8>> = Mutex::new(Vec::new());

impl ErrorLog {
    fn install() {
        static INSTALLED: Once = Once::new();
        INSTALLED.call_once(|| {
            let log = tracing_subscriber::fmt()
                .with_max_level(tracing::Level::ERROR)
                .with_writer(Self)
                .with_ansi(false)
                .with_thread_ids(true);
            tracing::subscriber::set_global_default(log.finish()).expect("no other subscriber is set");
        });
    }

    fn contains(text: &str) -> bool {
        Self::count(|line| line.contains(text)) > 0
    }

    fn count(matches: impl Fn(&str) -> bool) -> usize {
        let log = ERRORS.lock().unwrap_or_else(PoisonError::into_inner);
        String::from_utf8_lossy(&log).lines().filter(|line| matches(line)).count()
    }

    /// Counts the post-commit errors that this test's thread has logged. These do not fail the request.
    fn post_commit_errors() -> usize {
        let thread = format!("{:0>2?}", std::thread::current().id());
        Self::count(|line| line.contains("post-commit step failed") && line.contains(&thread))
    }
}

impl io::Write for ErrorLog {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        ERRORS.lock().unwrap_or_else(PoisonError::into_inner).extend_from_slice(bytes);
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

impl<'a> MakeWriter<'a> for ErrorLog {
    type Writer = Self;

    fn make_writer(&'a self) -> Self {
        *self
    }
}

/// Returns `true` if the route reports errors as `application/problem+json` rather than HTML.
fn expects_problem(response: &TestResponse) -> bool {
    let is_problem = response.header("content-type") == Some("application/problem+json");
    response.path.starts_with("/api/") || (response.path.ends_with("/key-options") && is_problem)
}

#[track_caller]
fn assert_unavailable(response: &TestResponse, context: &str) {
    if expects_problem(response) {
        response.problem(503, "store-away");
    } else if OAUTH_ENDPOINTS.contains(&response.path.as_str()) {
        assert_eq!(response.expect(503)["error"], "temporarily_unavailable", "{context}");
    } else {
        assert_eq!(response.texts("h1"), ["The service is temporarily unavailable"], "{context}: {response:?}");
        response.page(503, "The service is temporarily unavailable");
    }
    assert_eq!(response.retry_after(), 5, "{context}");
    assert!(response.cookies().is_empty() && response.location().is_none(), "{context}: {response:?}");
    assert_eq!(response.header("cache-control"), Some("no-store"));
    assert!(!response.body.contains("the store is down"), "{context}: the cause is not exposed");
}

/// Asserts a 500 whose error reference is in the log.
#[track_caller]
fn assert_internal_error(response: &TestResponse, context: &str) {
    let reference = if expects_problem(response) {
        let problem = response.problem(500, "fault");
        problem["detail"]
            .as_str()
            .and_then(|detail| detail.split_whitespace().last())
            .expect("a string")
            .trim_matches('.')
            .to_owned()
    } else if OAUTH_ENDPOINTS.contains(&response.path.as_str()) {
        assert_eq!(response.expect(500)["error"], "server_error", "{context}");
        response.header(REFERENCE.as_str()).unwrap_or_default().to_owned()
    } else {
        assert_eq!(response.texts("h1"), ["Something went wrong"], "{context}: {response:?}");
        response.page(500, "Something went wrong");
        response.texts(".reference").concat()
    };
    assert!(reference.len() == 9 && reference.as_bytes()[4] == b'-', "{context}: {reference:?}: {}", response.body);
    assert!(ErrorLog::contains(&reference), "{context}: {reference} is not in the log");
    assert!(!response.body.contains("a bug in the store"), "{context}: the cause is not exposed");
    assert!(
        response.header("content-security-policy").is_some() && response.header("cache-control") == Some("no-store")
    );
}

/// Returns the method, path and a sample body for every route that uses the store.
async fn requests() -> Vec<(Method, String, &'static str)> {
    let body = |method: &Method, path: &str| match path {
        path if path.starts_with("/api/") && *method == Method::GET => "",
        "/api/v1/vault/totps" if *method == Method::PATCH => r#"{"add":[{"enc_secret":"A"}]}"#,
        "/api/v1/vault/totps" if *method == Method::PUT => r#"{"replaces":"A","enc_secret":"B"}"#,
        "/api/v1/vault/totps" => r#"{"totps":[{"enc_secret":"A"}]}"#,
        "/api/v1/otp" | "/api/v1/mfa/api-key" => r#"{"email":"ada@example.org"}"#,
        "/api/v1/mfa/api-key/activate" => r#"{"email":"ada@example.org","apiKey":"00"}"#,
        "/api/v1/mfa/api-key/rotate" => r#"{"oldKeyId":"0","oldKeySecret":"0","newKeyId":"1","newKeySecret":"1"}"#,
        "/api/v1/quorum/shares" => r#"{"secret_key":"GEZDGNBVGY3TQOJQ","shares":3,"threshold":2}"#,
        "/api/v1/quorum/sessions" => r#"{"first_share":"A"}"#,
        "/api/v1/quorum/drills" => r#"{"prefix":"A","threshold":2,"custodians":[]}"#,
        path if path.starts_with("/api/") && path.ends_with("/answers") => r#"{"public_key":"A","signature":"A"}"#,
        path if path.starts_with("/api/") && path.ends_with("/restart") => "",
        path if path.starts_with("/api/v1/quorum/drills/") => r#"{"signature":"A"}"#,
        path if path.starts_with("/api/v1/quorum/") && path.ends_with("/shares") => r#"{"share":"A"}"#,
        path if path.starts_with("/api/v1/quorum/") => r#"{"private":"A"}"#,
        "/api/v1/mfa/u2f" => r#"{"appId":"https://shop.example"}"#,
        path if path.ends_with("/validate") => r#"{"code":"123456"}"#,
        path if path.contains("security-keys") && *method == Method::PATCH => r#"{"name":"Key"}"#,
        path if path.starts_with("/api/") && path.ends_with("/verify") => r#"{"otp":"123456"}"#,
        path if path.starts_with("/api/") => "",
        "/quorum/split" => "key=GEZDGNBVGY3TQOJQ&size=3&threshold=2",
        path if path.starts_with("/quorum/") => "share=A&lifetime=600",
        "/forms/email-code/send" => "address=ada@example.org",
        "/forms/totp/rename" => "name=Phone",
        "/forms/language" => "language=de&page=/",
        "/forms/totp/begin" => "",
        "/oidc/token" | "/oidc/introspect" | "/oidc/revoke" => "client_id=wiki",
        _ => "code=123456&entry=AAAAAAAAAAAAAAAAAAAAAA",
    };
    let table = route_table(true).await.into_iter();
    let pairs = table.flat_map(|(path, methods)| methods.into_iter().map(move |method| (method, path.clone())));
    let stateless_paths = [
        "/healthz",
        "/readyz",
        "/session-ended",
        "/sign-in/help",
        "/api/openapi.json",
        "/api/v1/mfa/status",
        "/api/v1/forward-auth",
        "/api/v1/auth-request",
        "/robots.txt",
        "/.well-known/passkey-endpoints",
        "/.well-known/change-password",
        "/vault/offline",
        "/vault/markup",
        "/vault/dialogs",
        "/vault/age-worker.js",
        "/vault-worker.js",
        "/vault.webmanifest",
        // The demo always has an application, so this route does not need to look for one in the store.
        "/.well-known/openid-configuration",
        // A token that the portal has not issued is refused without the store.
        "/oidc/userinfo",
        proxy_report::PATH,
    ];
    let stateless = |path: &str| {
        (path.starts_with("/assets/") && !path.starts_with("/assets/icons/"))
            || path.starts_with("/api/docs")
            || stateless_paths.contains(&path)
            || path.trim_end_matches('/') == "/api/v1/vault"
    };
    let is_form_get = |method: &Method, path: &str| {
        let form_suffixes =
            ["/decline", "/shares", "/end", "/redeal", "/answers", "/drills", "/sample", "/remove", "/delete"];
        let is_quorum_form = form_suffixes.iter().any(|form| path.starts_with("/quorum/") && path.ends_with(form));
        *method == Method::GET && (path.starts_with("/forms/") || is_quorum_form)
    };
    let only_redirects = |method: &Method, path: &str| *method == Method::POST && OIDC_PAGES.contains(&path);
    pairs
        .filter(|(method, path)| ![Method::HEAD, Method::OPTIONS].contains(method) && !stateless(path))
        .filter(|(method, path)| !is_form_get(method, path) && !only_redirects(method, path))
        .map(|(method, path)| (method.clone(), path.clone(), body(&method, &path)))
        .collect()
}

/// Sends a same-origin request, with an API key and secret if given.
async fn send(
    browser: &mut Browser,
    method: &Method,
    path: &str,
    body: &'static str,
    api_key: Option<&(String, String)>,
) -> TestResponse {
    let content_type = if path.starts_with("/api/") { "application/json" } else { "application/x-www-form-urlencoded" };
    let mut request =
        with_user_hash(browser.request(method.clone(), path), path).header("content-type", content_type).body(body);
    if let Some((key, secret)) = api_key {
        for (name, value) in [
            ("apikey", key.as_str()),
            ("apisecret", secret),
            ("RPDisplayName", "Shop"),
            ("RPID", "shop.example"),
            ("RPOrigin", "https://shop.example"),
            ("Username", "byron"),
            ("UserDisplayName", "Byron"),
        ] {
            request = request.header(format!("x-mfa-{name}"), value);
        }
        if path.contains("login") || *method == Method::DELETE {
            request = request.header("x-mfa-UserUUID", "6f5a36bb-2f4b-4c1b-8f7e-5d3a1f1c2b0a");
        }
    }
    let request = browser.with_browser_headers(request, "/");
    browser.send(request).await
}

/// Repeats every request with a failure injected at each of its store calls.
async fn fail_every_store_call(mode: FailureMode, assert: fn(&TestResponse, &str)) {
    ErrorLog::install();
    let mut failures = 0;
    let mut all_requests = requests().await;
    // Without a token, these are refused before they reach the store.
    all_requests.retain(|(_, path, _)| !path.starts_with("/api/v1/admin/"));
    // These forms create the sample company, which takes thousands of store calls. The sample company's own tests cover
    // failures among those calls.
    all_requests.retain(|(_, path, _)| !path.starts_with("/forms/sample-company/"));
    assert!(all_requests.len() > 20);
    let store = Arc::new(FaultyStore::default());
    let portal = TestPortal::new(store.clone(), true).await;
    let mut visitor = portal.browser().await;
    visitor.get("/").await.page(200, "Four ways to prove it’s you");
    begin_totp(&mut visitor).await;
    visitor.post_form(forms::CHECK, &[("code", "1")]).await;
    let api_key = portal.api_key().await;
    // The first use records its time, which may fail without failing the request.
    portal.portal.mfa_api.authenticate(Network::LOCAL, &api_key.0, &api_key.1).await.expect("valid credentials");
    // Generates the signing keys, which is too slow to repeat for every call.
    visitor.get("/oidc/jwks").await.expect(200);
    let before = store.inner.snapshot();
    for (method, path, body) in all_requests {
        let api_key = needs_api_key(&path).then_some(&api_key);
        for call in 0..MAX_CALLS {
            store.inner.restore_snapshot(&before);
            let mut browser = visitor.clone();
            store.fail_at(call, mode);
            let post_commit_errors = ErrorLog::post_commit_errors();
            let response = send(&mut browser, &method, &path, body, api_key).await;
            if !store.disarm() {
                assert!(response.status < 500, "{method} {path}: {response:?}");
                assert!(call > 0, "{method} {path} does without the store");
                break;
            }
            if response.status < 400 && ErrorLog::post_commit_errors() > post_commit_errors {
                continue;
            }
            // Corruption affects only calls that return a record. A corrupt session counts as a store failure.
            assert!(
                response.status != 500 || mode != FailureMode::Corrupt,
                "{method} {path}, call {call}: {response:?}"
            );
            if response.status >= 500 || mode != FailureMode::Corrupt {
                failures += 1;
                assert(&response, &format!("{method} {path}, call {call}"));
            }
            assert!(call < MAX_CALLS - 1, "{method} {path} makes more calls");
        }
    }
    assert!(failures > 50, "{failures}");
}

#[tokio::test]
async fn session_survives_store_failure_during_id_rotation() {
    ErrorLog::install();

    for mode in [FailureMode::Unavailable, FailureMode::Panic] {
        for call in 0..MAX_CALLS {
            let store = Arc::new(FaultyStore::default());
            let portal = TestPortal::new(store.clone(), true).await;
            let mut browser = portal.browser().await;

            browser.get("/").await.page(200, "Four ways to prove it’s you");

            let code = begin_totp(&mut browser).await.code_at(portal.now());

            store.fail_at(call, mode);
            let post_commit_errors = ErrorLog::post_commit_errors();
            let first = browser.post_form(forms::CHECK_TOTP, &[("code", &code)]).await;
            let triggered = store.disarm();
            let committed = !triggered || ErrorLog::post_commit_errors() > post_commit_errors;
            assert_eq!(first.status == 303, committed, "call {call}: {first:?}");
            browser.get("/totp").await.page(200, "");
            assert!(call < MAX_CALLS - 1, "MAX_CALLS is too low");

            if !triggered {
                break;
            }
        }
    }
}

#[tokio::test]
async fn code_is_accepted_at_most_once_despite_store_failure() {
    ErrorLog::install();

    for mode in [FailureMode::Unavailable, FailureMode::ReplyLost, FailureMode::Panic, FailureMode::Corrupt] {
        for call in 0..MAX_CALLS {
            let store = Arc::new(FaultyStore::default());
            let portal = TestPortal::new(store.clone(), true).await;
            let mut browser = portal.browser().await;

            browser.get("/").await.page(200, "Four ways to prove it’s you");

            let code = begin_totp(&mut browser).await.code_at(portal.now());

            store.fail_at(call, mode);
            let first = verify_totp(&mut browser, &code).await;
            let triggered = store.disarm();
            let count_accepted =
                |response: &TestResponse| usize::from(response.status == 200 && response.json()["status"] == true);
            let mut accepted = count_accepted(&first);
            for _ in 0..3 {
                accepted += count_accepted(&verify_totp(&mut browser, &code).await);
            }
            assert!(accepted <= 1, "{mode:?} at {call}");

            if !triggered {
                assert_eq!((accepted, count_accepted(&first)), (1, 1), "{mode:?} at {call}");
                break;
            }
        }
    }
}

#[tokio::test]
async fn store_outage_fails_readyz_but_not_healthz() {
    let store = Arc::new(FaultyStore::default());
    let portal = TestPortal::new(store.clone(), true).await;
    let mut browser = portal.browser().await;

    browser.set_session_id("not an id");
    let probe = async |browser: &mut Browser, path: &str| {
        let response = browser.get(path).await;
        assert!(response.cookies().is_empty());
        assert_eq!(response.header("content-type"), Some("application/json"));
        (response.status, response.json())
    };

    assert_eq!(probe(&mut browser, "/healthz").await, (200, json!({ "status": "up" })));
    assert_eq!(probe(&mut browser, "/readyz").await, (200, json!({ "store": "up", "mail": "up", "draining": false })));

    store.fail_at(0, FailureMode::Unavailable);
    assert_eq!(probe(&mut browser, "/healthz").await, (200, json!({ "status": "up" })));
    assert_eq!(
        probe(&mut browser, "/readyz").await,
        (503, json!({ "store": "down", "mail": "up", "draining": false, "reason": "the store is down" }))
    );
    assert_eq!(probe(&mut browser, "/readyz").await, (200, json!({ "store": "up", "mail": "up", "draining": false })));
    assert_eq!(browser.send(browser.request(Method::HEAD, "/readyz")).await.status, 200);
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn store_outage_at_any_call_returns_503() {
        fail_every_store_call(FailureMode::Unavailable, assert_unavailable).await;
    }

    #[tokio::test]
    async fn lost_store_reply_at_any_call_returns_503() {
        fail_every_store_call(FailureMode::ReplyLost, assert_unavailable).await;
    }

    #[tokio::test]
    async fn store_panic_returns_500_with_logged_error_reference() {
        fail_every_store_call(FailureMode::Panic, assert_internal_error).await;
    }

    #[tokio::test]
    async fn corrupt_record_returns_503_and_logs_record_type() {
        fail_every_store_call(FailureMode::Corrupt, assert_unavailable).await;
        assert!(ErrorLog::contains("a record at user cannot be read"));
    }
}
