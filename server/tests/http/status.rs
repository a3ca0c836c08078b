//! `/api/v1/admin`: status, log level and Basic authentication.

use std::net::SocketAddr;

use data_encoding::BASE64;
use postern_admin::AuditQuery;
use reqwest::Method;
use serde_json::{Value, json};
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};
use testkit::on_each_store;
use testkit::process::Process;
use testkit::prometheus::Scrape;

const USER: &str = "root";
const PASSWORD: &str = "correct horse";
const HASH: &str = "$argon2id$v=19$m=19456,t=2,p=1$c2FsdHNhbHRzYWx0c2FsdA$AdweBLwcflnNX2HVW8i1Mtu7frrn4Ki7h/rYSGuU7Is";
const SETTINGS: [(&str, &str); 4] = [
    ("POSTERN_ADMIN_USER", USER),
    ("POSTERN_ADMIN_PASSWORD_HASH", HASH),
    ("POSTERN_METRICS_ADDRESS", "127.0.0.1:0"),
    ("POSTERN_TRUSTED_PROXIES", "127.0.0.1"),
];
const ROUTES: [(Method, &str); 4] =
    [(Method::GET, "/server"), (Method::GET, "/database"), (Method::GET, "/logging"), (Method::PUT, "/logging")];

async fn app_with_admin(backend: Backend) -> TestApp {
    TestApp::with(backend, &SETTINGS).await
}

/// A client of the admin API.
struct Operator {
    http: Browser,
    password: &'static str,
    ip: &'static str,
}

impl Operator {
    fn new(app: &TestApp) -> Self {
        Self::at(app, app.address)
    }

    fn at(app: &TestApp, address: SocketAddr) -> Self {
        Self { http: Browser::api_client(address, &app.origin), password: PASSWORD, ip: "192.0.2.7" }
    }

    fn with_password(self, password: &'static str) -> Self {
        Self { password, ..self }
    }

    fn with_ip(self, ip: &'static str) -> Self {
        Self { ip, ..self }
    }

    /// Sends a request and asserts that the response matches OpenAPI, sets no cookie and is not cacheable.
    async fn call(&mut self, method: Method, path: &str, body: &Value) -> TestResponse {
        let path = format!("/api/v1/admin{path}");
        let request = self.http.request(method.clone(), &path).basic_auth(USER, Some(self.password));
        let request = request.header("x-forwarded-for", self.ip);
        let request = if body.is_null() { request } else { request.json(body) };
        let response = self.http.send(request).await;
        self.http.assert_documented(&method, &path, &response).await;
        assert!(response.cookies().is_empty(), "{response:?}");
        assert_eq!(response.header("cache-control"), Some("no-store"));
        response
    }

    async fn get(&mut self, path: &str) -> TestResponse {
        self.call(Method::GET, path, &Value::Null).await
    }

    async fn set_log_level(&mut self, level: &str) -> TestResponse {
        self.call(Method::PUT, "/logging", &json!({ "level": level })).await
    }
}

#[track_caller]
fn assert_unauthorized(response: &TestResponse) {
    response.problem(401, "not-admitted");
    assert_eq!(response.header("www-authenticate"), Some("Basic realm=\"Postern operators\", charset=\"UTF-8\""));
}

on_each_store! {
    async fn admin_api_reports_server_and_store_status(backend: Backend) {
        let app = app_with_admin(backend).await;
        let mut operator = Operator::new(&app);

        app.advance(90);
        assert_eq!(operator.get("/server").await.expect(200), json!({
            "status": "up",
            "version": env!("CARGO_PKG_VERSION"),
            "datetime": "2001-09-09T01:48:10Z",
            "uptime": 90,
        }));

        let database = operator.get("/database").await.expect(200);
        let kind = if matches!(app.backend, Backend::Redis(_)) { "redis" } else { "embedded" };
        assert_eq!((&database["status"], &database["kind"]), (&json!("up"), &json!(kind)));
        assert_eq!(database["datetime"], "2001-09-09T01:48:10Z");
        let version_parts: Vec<_> = database["version"].as_str().expect("a version").split('.').collect();
        assert!(version_parts.len() == 3 && version_parts.iter().all(|number| number.parse::<u32>().is_ok()), "{database}");
        assert_eq!(operator.get("/logging").await.expect(200), json!({ "level": "info" }));
    }

    async fn wrong_password_is_rejected_and_rate_limited_after_five_attempts(backend: Backend) {
        testkit::own_process!();
        let app = app_with_admin(backend).await;
        let mut attacker = Operator::new(&app).with_password("battery staple");
        for (method, path) in ROUTES {
            let body = if method == Method::PUT { json!({ "level": "off" }) } else { Value::Null };
            assert_unauthorized(&attacker.call(method, path, &body).await);
        }
        assert_unauthorized(&attacker.get("/server").await);
        let throttled = attacker.get("/server").await;
        throttled.problem(429, "throttled");
        assert_eq!(throttled.retry_after(), 30);
        Operator::new(&app).get("/server").await.problem(429, "throttled");
        let mut operator = Operator::new(&app).with_ip("198.51.100.7");
        assert_eq!(operator.get("/logging").await.expect(200)["level"], "info", "nothing was changed");
        app.advance(30);
        Operator::new(&app).get("/server").await.expect(200);

        let attempts = Scrape::fetch(app.metrics.expect("metrics")).await;
        let count = |result| attempts.sum("postern_attempts_total", &[("factor", "admin"), ("result", result)]);
        // The last request used cached credentials and is not counted.
        assert_eq!((count("passed"), count("wrong"), count("throttled")), (1, 5, 2));
    }

    async fn admin_api_returns_404_without_configured_password(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut operator = Operator::new(&app);
        for (method, path) in ROUTES {
            operator.call(method, path, &json!({ "level": "off" })).await.problem(404, "not-found");
        }
        let description = operator.http.openapi_document().await;
        assert!(!description.document.to_string().contains("/admin/logging"), "OpenAPI omits the status routes");
    }

    async fn valid_log_filter_is_applied_and_invalid_one_rejected(backend: Backend) {
        let app = app_with_admin(backend).await;
        let mut operator = Operator::new(&app);

        assert_eq!(operator.set_log_level("postern=debug,warn").await.expect(200), json!({ "level": "postern=debug,warn" }));

        let long = "a=info,".repeat(200);
        for bad in ["inof", "postern=loud", "postern=[{", "info,postern=", "postern[request]=debug", "", long.as_str()] {
            operator.set_log_level(bad).await.problem(400, "bad-setting");
        }

        for body in [json!({}), json!({ "level": 3 }), json!({ "level": ["info"] }), json!(["info"])] {
            operator.call(Method::PUT, "/logging", &body).await.problem(400, "malformed");
        }
        assert_eq!(operator.get("/logging").await.expect(200)["level"], "postern=debug,warn");

        let query = AuditQuery { action: Some("log_level".into()), ..AuditQuery::default() };
        let events = app.services().admin.audit().events(&query, None).await.expect("a store").items;
        let changes: Vec<_> = events.iter().map(|event| (event.actor.as_deref(), event.detail.as_deref())).collect();
        assert_eq!(changes, [(Some(USER), Some("postern=debug,warn"))]);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn two_processes_share_the_password_rate_limit() {
    let mut app = app_with_admin(Backend::redis()).await;
    let other = app.spawn_process();

    for address in [app.address, other, app.address, other, app.address] {
        assert_unauthorized(&Operator::at(&app, address).with_password("battery staple").get("/server").await);
    }

    for address in [app.address, other] {
        Operator::at(&app, address).get("/server").await.problem(429, "throttled");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn admin_api_stays_available_and_reports_store_outage() {
    let mut app = app_with_admin(Backend::redis()).await;
    let mut operator = Operator::new(&app);

    // Caches the OpenAPI document before the outage.
    operator.get("/database").await.expect(200);
    app.advance(120);
    app.redis().stop();

    let down = json!({ "status": "down", "kind": "redis", "version": null, "datetime": "2001-09-09T01:48:40Z" });
    assert_eq!(operator.get("/database").await.expect(200), down);

    operator.get("/server").await.expect(200);
    let mut attacker = Operator { http: operator.http.clone(), password: "battery staple", ip: "192.0.2.8" };
    assert_unauthorized(&attacker.get("/server").await);

    app.redis().start_again();
    while operator.get("/database").await.expect(200)["status"] != "up" {}
}

#[tokio::test(flavor = "multi_thread")]
async fn malformed_authorization_is_rejected_without_counting_an_attempt() {
    let app = app_with_admin(Backend::Embedded).await;
    let mut http = app.api_client();
    let credentials = BASE64.encode(format!("{USER}:{PASSWORD}").as_bytes());
    let bearer = format!("Bearer {credentials}");
    let broken = format!("Basic {credentials}\u{e4}");

    for header in ["", "Basic", "Basic !", "Basic cm9vdA==", bearer.as_str(), broken.as_str()].repeat(2) {
        let request = http.request(Method::GET, "/api/v1/admin/server").header("authorization", header.as_bytes());
        assert_unauthorized(&http.send(request).await);
    }

    let request =
        http.request(Method::GET, "/api/v1/admin/server").header("authorization", format!("basic {credentials}"));
    http.send(request).await.expect(200);
    let cross_origin = http.request(Method::PUT, "/api/v1/admin/logging").basic_auth(USER, Some(PASSWORD));
    let cross_origin = cross_origin.header("origin", "https://evil.example").json(&json!({ "level": "off" }));
    http.send(cross_origin).await.problem(403, "origin");
    http.get("/api/v1/admin").await.problem(404, "not-found");

    let request = http.request(Method::DELETE, "/api/v1/admin/logging").basic_auth(USER, Some(PASSWORD));
    http.send(request).await.problem(405, "method");
}

#[tokio::test(flavor = "multi_thread")]
async fn enabled_admin_routes_appear_in_openapi_document() {
    let app = app_with_admin(Backend::Embedded).await;
    let description = app.api_client().openapi_document().await;

    let mut routes: Vec<_> = description
        .operations()
        .filter_map(|(method, path, operation)| Some((method, path.strip_prefix("/api/v1/admin")?, operation)))
        .filter(|(.., operation)| operation["security"][0]["adminToken"].is_null())
        .collect();
    routes.sort_by_key(|(method, path, _)| {
        (ROUTES.iter().position(|route| (&route.0, route.1) == (method, path)), path.len())
    });
    assert_eq!(routes.iter().map(|(method, path, _)| (method.clone(), *path)).collect::<Vec<_>>(), ROUTES);

    for (_, path, operation) in routes {
        assert_eq!(
            (&operation["security"], &operation["tags"]),
            (&json!([{ "operator": [] }]), &json!(["Operators"])),
            "{path}"
        );
    }

    assert_eq!(description.document["components"]["securitySchemes"]["operator"]["scheme"], "basic");
    assert!(description.document["tags"].as_array().expect("tags").iter().any(|tag| tag["name"] == "Operators"));
}

#[tokio::test(flavor = "multi_thread")]
async fn log_level_change_takes_effect_and_password_is_never_logged() {
    let settings = [&SETTINGS[..], &[("POSTERN_LOG", "error,postern::serve=info")]].concat();
    let mut process = Process::start_behind_proxy(&settings);
    let mut operator =
        Operator { http: Browser::api_client(process.address, &process.origin()), password: PASSWORD, ip: "192.0.2.7" };
    operator.http.get("/healthz").await;
    operator.set_log_level("trace").await.expect(200);
    operator.http.get("/healthz").await;
    operator.set_log_level("error").await.expect(200);

    operator.http.get("/readyz").await;
    let lines = process.stop();
    let count_lines = |path: &str| lines.iter().filter(|line| line.contains(&format!("\"route\":\"{path}\""))).count();
    assert_eq!((count_lines("/healthz"), count_lines("/readyz")), (1, 0), "{lines:#?}");

    let basic = BASE64.encode(format!("{USER}:{PASSWORD}").as_bytes());
    for secret in [PASSWORD, &HASH[40..], basic.as_str()] {
        assert!(lines.iter().all(|line| !line.contains(secret)), "{secret} in {lines:#?}");
    }
}
