//! `/metrics`: counter values, the separate listener and bounded label cardinality.

use std::collections::BTreeSet;
use std::net::SocketAddr;

use reqwest::Method;
use serde_json::json;
use testkit::app::{Backend, TestApp};
use testkit::browser::Browser;
use testkit::on_each_store;
use testkit::process::Process;
use testkit::prometheus::Scrape;
use testkit::visit::{ADDRESS, begin_totp, forms, verify_address, verify_totp, visitor};

const REQUESTS: &str = "postern_http_requests_total";
const DURATIONS: &str = "postern_http_request_duration_seconds_count";
const ATTEMPTS: &str = "postern_attempts_total";
const EMAILS: &str = "postern_emails_total";
const STORE: &str = "postern_store_duration_seconds_count";

async fn app_with_metrics(backend: Backend) -> TestApp {
    TestApp::with(backend, &[("POSTERN_METRICS_ADDRESS", "127.0.0.1:0")]).await
}

fn address(app: &TestApp) -> SocketAddr {
    app.metrics.expect("metrics are served")
}

on_each_store! {
    async fn metrics_match_the_requests_made(backend: Backend) {
        testkit::own_process!();
        let app = app_with_metrics(backend).await;
        let mut ada = app.api_client();
        ada.api_get("/session").await.expect(200);
        verify_address(&app, &mut ada, 1).await;
        let phone = begin_totp(&mut ada).await;
        let right = phone.code_at(app.unix_time());
        let wrong = phone.wrong_code_at(app.unix_time());
        assert_eq!(verify_totp(&mut ada, &wrong).await.expect(200)["status"], false);
        assert_eq!(verify_totp(&mut ada, &right).await.expect(200)["status"], true);
        assert_eq!(verify_totp(&mut ada, &right).await.expect(200)["status"], false);
        ada.api_get("/totp").await.problem(405, "method");
        ada.api_delete("/session").await.expect(204);

        let mut scrape = Scrape::fetch(address(&app)).await;
        // Poll, because the email counter is incremented only after delivery.
        while scrape.sum(EMAILS, &[]) < 1 {
            scrape = Scrape::fetch(address(&app)).await;
        }
        let sum = |name, labels: &[(&str, &str)]| scrape.sum(name, labels);
        for (method, route, status, count) in [
            ("GET", "/api/v1/session", "200", 1),
            ("DELETE", "/api/v1/session", "204", 1),
            ("POST", "/api/v1/otp", "202", 1),
            ("POST", "/api/v1/totp/verify", "200", 3),
            ("GET", "/api/v1/totp", "405", 1),
        ] {
            let labels = [("method", method), ("route", route), ("status", status)];
            assert_eq!(sum(REQUESTS, &labels), count, "{labels:?}");
        }
        // The total includes the request for the OpenAPI document.
        assert_eq!((sum(REQUESTS, &[]), sum(DURATIONS, &[])), (10, 10));
        assert_eq!(sum(DURATIONS, &[("route", "/api/v1/totp/verify")]), 3);
        let attempts = |factor, result| sum(ATTEMPTS, &[("factor", factor), ("result", result)]);
        assert_eq!((attempts("email", "passed"), attempts("totp", "passed")), (1, 1));
        assert_eq!((attempts("totp", "wrong"), attempts("totp", "replayed")), (1, 1));
        assert_eq!(sum(ATTEMPTS, &[]), 4, "asking for a code is no attempt");
        assert_eq!((sum(EMAILS, &[("result", "delivered")]), sum(EMAILS, &[])), (1, 1));
        for metric in ["postern_sessions_created_total", "postern_sessions_ended_total"] {
            assert_eq!((sum(metric, &[("kind", "visitor")]), sum(metric, &[])), (1, 1), "{metric}");
        }
        assert!(sum(STORE, &[("operation", "attempt")]) >= 4);
        let session_loads = if matches!(app.backend, Backend::Redis(_)) { "session_load" } else { "load" };
        assert!(sum(STORE, &[("operation", session_loads)]) >= 6);
        assert_eq!(sum("postern_store_errors_total", &[]), 0);
        assert_eq!(sum("postern_mail_up", &[]), 1);
        assert_eq!(sum("postern_build_info", &[("version", env!("CARGO_PKG_VERSION"))]), 1);
        assert_eq!(sum("process_start_time_seconds", &[]), 1_000_000_000);
        assert_eq!(scrape.kind("postern_http_request_duration_seconds"), "histogram");
    }

    async fn pages_update_the_same_metrics_as_the_api(backend: Backend) {
        testkit::own_process!();
        let app = app_with_metrics(backend).await;
        let mut ada = visitor(&app).await;

        let page = ada.open("/email-code").await;
        let page = ada.submit(&page, forms::SEND, &[("address", ADDRESS)]).await;
        let code = app.wait_for_email_code(1).await;
        ada.submit(&page, forms::CHECK, &[("code", &code)]).await.page(200, "Your email address is confirmed");

        let scrape = Scrape::fetch(address(&app)).await;
        assert_eq!(scrape.sum(ATTEMPTS, &[("factor", "email"), ("result", "passed")]), 1);
        assert_eq!(scrape.sum("postern_sessions_created_total", &[("kind", "visitor")]), 1);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn arbitrary_paths_and_methods_create_no_new_series() {
    testkit::own_process!();
    let app = app_with_metrics(Backend::Embedded).await;
    let mut stranger = app.api_client();
    let random_request = |n: u32| {
        let mut chars = std::iter::repeat_with(fastrand::alphanumeric);
        let name: String = chars.by_ref().take(12).collect();
        match n % 4 {
            0 => (Method::GET, format!("/{name}")),
            1 => (Method::from_bytes(name.to_uppercase().as_bytes()).expect("a token"), "/healthz".to_owned()),
            2 => (Method::DELETE, format!("/api/v1/security-keys/{name}")),
            _ => (Method::GET, format!("/assets/{name}.css?{name}={name}")),
        }
    };

    let mut series = Vec::new();
    for round in 0..3 {
        for n in 0..100 {
            let (method, path) = random_request(n);
            let request = stranger.request(method, &path);
            let response = stranger.send(request).await;
            assert!(matches!(response.status, 401 | 403..=405), "{path}: {}", response.status);
        }
        let scrape = Scrape::fetch(address(&app)).await;
        assert_eq!(scrape.sum(REQUESTS, &[]), (round + 1) * 100);
        assert!(scrape.values("method").is_subset(&["GET", "DELETE", "other"].into()), "{:?}", scrape.values("method"));
        for route in scrape.values("route") {
            let known = ["none", "/healthz", "/api/v1/security-keys/{id}"];
            assert!(known.contains(&route) || route.starts_with("/assets/"), "{route}");
        }
        series.push(scrape.len());
    }

    assert!(series.iter().all(|count| *count == series[0]), "{series:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn metrics_and_portal_use_separate_listeners() {
    let app = app_with_metrics(Backend::Embedded).await;

    app.browser().get("/metrics").await.page(404, "Page not found");

    let mut scraper = Browser::api_client(address(&app), &app.origin);
    for path in ["/", "/healthz", "/api/v1/session", "/metrics/"] {
        let response = scraper.get(path).await;
        assert_eq!((response.status, response.cookies().len()), (404, 0), "{path}");
    }

    let posted = scraper.send(scraper.request(Method::POST, "/metrics")).await;
    assert_eq!((posted.status, posted.cookies().len()), (405, 0));
    assert!(TestApp::open(Backend::Embedded).await.metrics.is_none(), "off unless asked for");
}

#[tokio::test(flavor = "multi_thread")]
async fn store_outage_appears_in_metrics() {
    testkit::own_process!();
    let mut app = app_with_metrics(Backend::redis()).await;
    let error_count = async |address| Scrape::fetch(address).await.sum("postern_store_errors_total", &[]);
    let metrics = address(&app);
    assert_eq!(error_count(metrics).await, 0);

    app.redis().stop();
    app.api_client().api_get("/session").await.problem(503, "store-away");

    assert!(error_count(metrics).await >= 1);
    let scrape = Scrape::fetch(metrics).await;
    assert_eq!(scrape.sum(REQUESTS, &[("route", "/api/v1/session"), ("status", "503")]), 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn smtp_outage_appears_in_metrics() {
    testkit::own_process!();
    let app = TestApp::with(
        Backend::Embedded,
        &[
            ("POSTERN_METRICS_ADDRESS", "127.0.0.1:0"),
            // Nothing listens on port 1, so delivery fails.
            ("POSTERN_SMTP_URL", "smtp://127.0.0.1:1"),
        ],
    )
    .await;
    let mut ada = app.api_client();
    ada.api_get("/session").await.expect(200);

    ada.api_post("/otp", json!({ "email": ADDRESS })).await.expect(202);

    let mut scrape = Scrape::fetch(address(&app)).await;
    while scrape.sum("postern_mail_up", &[]) > 0 {
        scrape = Scrape::fetch(address(&app)).await;
    }
    while scrape.sum(EMAILS, &[("result", "deferred")]) < 1 {
        scrape = Scrape::fetch(address(&app)).await;
    }
    assert_eq!(scrape.sum(EMAILS, &[("result", "delivered")]), 0);
}

#[tokio::test(flavor = "multi_thread")]
async fn process_serves_metrics_at_the_logged_address() {
    let process = Process::start(&[("POSTERN_METRICS_ADDRESS", "127.0.0.1:0")]);
    assert_eq!(Scrape::fetch(process.metrics()).await.sum("postern_build_info", &[]), 1);
}

#[test]
fn metrics_in_docs_alerts_and_dashboard_match_registered_metrics() {
    let is_metric = |word: &&str| {
        (word.starts_with("postern_") || word.starts_with("process_"))
            && word.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'_')
            && !word.ends_with('_')
    };
    let sources = [
        include_str!("../../../platform/src/telemetry/metrics.rs"),
        include_str!("../../../../app/shared/core/src/metrics.rs"),
        include_str!("../../../../app/organisation/sso/src/radius/service.rs"),
    ]
    .concat();
    let registered: BTreeSet<&str> = sources.split('"').filter(is_metric).collect();

    let texts = [
        include_str!("../../../../docs/operate/back-up.md"),
        include_str!("../../../../docs/operate/capacity.md"),
        include_str!("../../../../docs/operate/email.md"),
        include_str!("../../../../docs/operate/emergencies.md"),
        include_str!("../../../../docs/operate/https.md"),
        include_str!("../../../../docs/operate/master-key.md"),
        include_str!("../../../../docs/operate/monitor.md"),
        include_str!("../../../../docs/operate/stores.md"),
        include_str!("../../../../docs/reference/limits.md"),
        include_str!("../../../../deploy/monitoring/alerts.yaml"),
        include_str!("../../../../deploy/monitoring/dashboard.json"),
    ]
    .join("\n");
    let words = texts.split(|c: char| !c.is_ascii_lowercase() && c != '_').filter(is_metric);
    let names = words.map(|word| word.trim_end_matches("_bucket").trim_end_matches("_count"));
    let unknown: Vec<_> = names.filter(|name| !registered.contains(name)).collect();
    assert_eq!(unknown, [""; 0]);
}
