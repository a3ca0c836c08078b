//! `/api/v1/mfa/api-key`: issuing, activating, authenticating and rotating API keys.

use reqwest::Method;
use serde_json::{Value, json};
use testkit::app::{Backend, TestApp};
use testkit::browser::raw;
use testkit::mfa_api::{service, service_for, totp_user, validate_path};
use testkit::on_each_store;
use testkit::service::{ADA, Service};
use tokio::task::JoinSet;

on_each_store! {
    async fn emailed_api_key_can_be_activated_only_once(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut service = Service::without_key(&app.api_client());
        service.key = service.request_key_by_email(&app.mail, ADA).await;
        assert!(!app.mail.received()[0].subject.contains(&service.key), "a subject is shown on lock screens");
        assert!(!service.is_authorized().await);

        let activated = service.activate(ADA).await.expect(200);
        assert_eq!(activated.as_object().map(serde_json::Map::len), Some(1), "{activated}");
        activated["apiSecret"].as_str().expect("text").clone_into(&mut service.secret);
        assert_eq!(data_encoding::BASE64.decode(service.secret.as_bytes()).expect("base64").len(), 32);
        assert!(service.is_authorized().await);
        service.activate(ADA).await.problem(401, "already-activated");
        assert!(service.is_authorized().await);
    }

    // The key can be in the field `apiKey` or `apiKeyValue`.
    async fn activating_an_api_key_requires_the_email_address_it_was_sent_to(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut service = Service::without_key(&app.api_client());
        service.key = service.request_key_by_email(&app.mail, ADA).await;
        let key = service.key.clone();

        for (address, key) in [("bob@example.org", key.as_str()), (ADA, &"0".repeat(40)), (ADA, "nonsense"), (ADA, "")] {
            let body = json!({ "email": address, "apiKey": key });
            service.call_unauthenticated(Method::POST, "/api-key/activate", body).await.problem(404, "no-api-key");
        }

        for body in [json!({ "email": ADA }), json!({ "apiKey": service.key }), json!({ "email": ADA, "apiKey": 7 })] {
            service.call_unauthenticated(Method::POST, "/api-key/activate", body).await.problem(400, "malformed");
        }

        let body = json!({ "email": "nobody", "apiKey": service.key });
        service.call_unauthenticated(Method::POST, "/api-key/activate", body).await.problem(400, "not-an-address");

        let body = json!({ "email": "Ada@Example.org", "apiKeyValue": service.key.to_uppercase() });
        service.call_unauthenticated(Method::POST, "/api-key/activate", body).await.expect(200);
    }

    async fn api_key_emails_are_rate_limited(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut service = Service::without_key(&app.api_client());
        service.request_key_by_email(&app.mail, ADA).await;

        let repeated = service.call_unauthenticated(Method::POST, "/api-key", json!({ "email": "ADA@example.org" })).await;
        repeated.problem(429, "too-many-sends");
        assert_eq!(repeated.retry_after(), 30);

        app.advance(30);
        service.request_key_by_email(&app.mail, ADA).await;

        for address in ["", "ada", "ada@", "a\nb@example.org"] {
            let rejected = service.call_unauthenticated(Method::POST, "/api-key", json!({ "email": address })).await;
            rejected.problem(400, "not-an-address");
        }
        service.call_unauthenticated(Method::POST, "/api-key", json!({})).await.problem(400, "malformed");
    }

    async fn requesting_an_api_key_requires_the_api_gateways_secret_if_one_is_configured(backend: Backend) {
        let app = TestApp::with(backend, &[("POSTERN_MFA_API_GATEWAY_KEY", "hunter2hunter2hunter2")]).await;
        let mut service = Service::without_key(&app.api_client());
        let body = json!({ "email": ADA });

        for wrong in [None, Some(""), Some("hunter2hunter2hunter3"), Some("hunter2"), Some("\u{e9}")] {
            let header: Vec<_> = wrong.iter().map(|key| ("x-api-key", (*key).to_owned())).collect();
            let rejected = service.call_with_headers(Method::POST, "/api-key", body.clone(), &header).await;
            rejected.problem(403, "gateway");
        }

        let valid = [("X-API-Key", "hunter2hunter2hunter2".to_owned())];
        assert_eq!(service.call_with_headers(Method::POST, "/api-key", body, &valid).await.status, 204);
        assert_eq!(app.mail.wait_for(1).await.len(), 1);

        service.key = "0".repeat(40);
        service.activate(ADA).await.problem(403, "gateway");
    }

    async fn all_invalid_credentials_get_the_same_response(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut valid = service(&app).await;
        let other = service(&app).await;
        let mut unactivated = Service::without_key(&app.api_client());
        app.advance(31);
        unactivated.key = unactivated.request_key_by_email(&app.mail, ADA).await;

        let mut bodies = Vec::new();
        for (key, secret) in [
            (valid.key.clone(), other.secret.clone()),
            ("0".repeat(40), valid.secret.clone()),
            (unactivated.key.clone(), valid.secret.clone()),
            (valid.key.clone(), String::new()),
            (String::new(), valid.secret.clone()),
            (valid.key.clone(), "\u{e9}".to_owned()),
        ] {
            let mut service = Service { key, secret, ..valid.clone() };
            let rejected = service.post("/totp", json!({})).await;
            rejected.problem(401, "no-client");
            bodies.push(rejected.body);
        }

        // An unauthenticated caller gets no validation errors.
        let anonymous = valid.call_unauthenticated(Method::POST, "/webauthn/register", Value::Null).await;
        anonymous.problem(401, "no-client");
        bodies.push(anonymous.body);

        assert!(bodies.iter().all(|body| *body == bodies[0]), "{bodies:?}");
        assert!(valid.is_authorized().await);
    }

    // A header that is sent twice is rejected.
    async fn names_of_credential_headers_are_case_insensitive(backend: Backend) {
        let app = TestApp::open(backend).await;
        let service = service(&app).await;
        let host = app.origin.split_once("://").expect("an origin").1.to_owned();

        for (names, status) in [
            (&["x-mfa-apikey", "x-mfa-apisecret"][..], "404"),
            (&["X-MFA-ApiKey", "X-MFA-ApiSecret"], "404"),
            (&["X-MFA-APIKEY", "X-MFA-APISECRET"], "404"),
            (&["x-mfa-apikey", "x-mfa-apisecret", "X-Mfa-Apikey"], "401"),
        ] {
            let values = [&service.key, &service.secret].into_iter().cycle();
            let header_lines: Vec<_> = names.iter().zip(values).map(|(name, value)| format!("{name}: {value}\r\n")).collect();
            let header_lines = header_lines.concat();

            let path = "/api/v1/mfa/totp/00000000-0000-4000-8000-000000000000";
            let request = format!("DELETE {path} HTTP/1.1\r\nHost: {host}\r\n{header_lines}Connection: close\r\n\r\n");
            let response = raw(app.address, request.as_bytes()).await;

            assert!(response.starts_with(&format!("HTTP/1.1 {status}")), "{names:?}: {response}");
        }
    }

    // The correct secret still works from that network.
    async fn wrong_api_secrets_are_rate_limited_per_network(backend: Backend) {
        let app = TestApp::with(backend, &[("POSTERN_TRUSTED_PROXIES", "127.0.0.1/32")]).await;
        let mut service = service(&app).await;
        service.network = Some("192.0.2.7".to_owned());
        let mut with_wrong_secret = service.with_wrong_secret();

        for _ in 0..20 {
            assert!(!with_wrong_secret.is_authorized().await);
        }
        let throttled = with_wrong_secret.post("/totp", json!({})).await;
        throttled.problem(429, "too-many-refusals");
        assert!((1..=600).contains(&throttled.retry_after()), "{throttled:?}");
        assert!(service.is_authorized().await, "failed attempts cannot lock out the real client");

        with_wrong_secret.network = Some("192.0.2.8".to_owned());
        assert!(!with_wrong_secret.is_authorized().await);

        app.advance(throttled.retry_after());
        with_wrong_secret.network = Some("192.0.2.7".to_owned());
        assert!(!with_wrong_secret.is_authorized().await);
    }

    async fn mfa_api_ignores_session_cookie(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = app.browser();
        browser.open("/").await.page(200, "Four ways to prove it’s you");
        let mut service = service(&app).await;
        service.http.cookies.clone_from(&browser.cookies);

        totp_user(&app, &mut service).await;

        // `Service` itself asserts that no response sets a cookie.
        let session = browser.api_get("/session").await.expect(200);
        assert_eq!(session["factors"], json!([]));
    }

    async fn api_key_rotation_migrates_users_and_revokes_old_credentials(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut old = service(&app).await;
        let mut new = service(&app).await;
        let mut users = Vec::new();
        for _ in 0..3 {
            users.push(totp_user(&app, &mut old).await);
        }

        let counts = json!({ "totpComplete": 3, "totpIncomplete": 0, "webauthnComplete": 0, "webauthnIncomplete": 0 });
        assert_eq!(old.rotate_to(&new).await.expect(200), counts);
        assert!(!old.is_authorized().await);

        for (user, phone) in users {
            let used = phone.code_at(app.unix_time());
            new.post(&validate_path(&user), json!({ "code": used })).await.problem(401, "wrong");
            let next = phone.code_at(app.unix_time() + 30);
            new.post(&validate_path(&user), json!({ "code": next })).await.expect(200);
        }

        let zero_counts = json!({ "totpComplete": 0, "totpIncomplete": 0, "webauthnComplete": 0, "webauthnIncomplete": 0 });
        assert_eq!(old.rotate_to(&new).await.expect(200), zero_counts, "called again there is nothing left to do");
    }

    async fn api_key_rotation_requires_old_and_new_secret_and_is_irreversible(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut old = service(&app).await;
        let mut new = service(&app).await;
        let mut third = service_for(&app, "bob@example.org").await;

        old.with_wrong_secret().rotate_to(&new).await.problem(401, "no-client");
        old.rotate_to(&new.with_wrong_secret()).await.problem(401, "no-client");
        let same = old.clone();
        old.rotate_to(&same).await.problem(409, "rotated-elsewhere");
        old.call_unauthenticated(Method::POST, "/api-key/rotate", json!({ "oldKeyId": old.key })).await.problem(400, "malformed");
        assert!(old.is_authorized().await && new.is_authorized().await && third.is_authorized().await);

        old.rotate_to(&new).await.expect(200);
        old.rotate_to(&third).await.problem(409, "rotated-elsewhere");
        new.rotate_to(&old).await.problem(409, "rotated-elsewhere");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn mfa_api_creates_no_session() {
    let mut app = TestApp::open(Backend::redis()).await;
    let mut service = service(&app).await;

    totp_user(&app, &mut service).await;
    service.call_unauthenticated(Method::POST, "/totp", Value::Null).await.problem(401, "no-client");

    // Session keys are the only Redis keys without a colon.
    let mut session_count = || app.redis().cli(&["--scan"]).lines().filter(|key| !key.contains(':')).count();
    assert_eq!(session_count(), 0);

    service.http.get("/").await.page(200, "Four ways to prove it’s you");
    assert_ne!(session_count(), 0, "the scan finds sessions");
}

#[tokio::test(flavor = "multi_thread")]
async fn api_key_activated_concurrently_on_two_processes_gets_only_one_secret() {
    let mut app = TestApp::open(Backend::redis()).await;
    let second = app.spawn_process();
    let mut service = Service::without_key(&app.api_client());
    service.key = service.request_key_by_email(&app.mail, ADA).await;
    let services = [service.clone(), service.at(second)];

    let mut tasks = JoinSet::new();
    for service in services.iter().cycle().take(50) {
        let mut service = service.clone();
        tasks.spawn(async move { service.activate(ADA).await });
    }
    let responses = tasks.join_all().await;

    let (accepted, rejected): (Vec<_>, Vec<_>) = responses.into_iter().partition(|response| response.status == 200);
    assert_eq!(accepted.len(), 1);
    for response in rejected {
        assert!(matches!(response.status, 401 | 429), "{response:?}");
    }

    accepted[0].json()["apiSecret"].as_str().expect("a secret").clone_into(&mut service.secret);
    assert!(service.is_authorized().await && service.at(second).is_authorized().await);
}

#[tokio::test(flavor = "multi_thread")]
async fn suspended_api_key_is_rejected_immediately_by_every_process() {
    let mut app = TestApp::open(Backend::redis()).await;
    let second = app.spawn_process();
    let mut service = service(&app).await;
    let mut second_client = service.at(second);
    assert!(service.is_authorized().await && second_client.is_authorized().await);

    let keys = postern::open::open_for_command(&app.config()).await.expect("a portal").0.admin.api_keys();
    keys.suspend(&keys.handle(&service.key.parse().expect("a key"))).await.expect("it is suspended");

    assert!(!service.is_authorized().await && !second_client.is_authorized().await);
}

#[tokio::test(flavor = "multi_thread")]
async fn rotated_credentials_are_rejected_immediately_by_every_process() {
    let mut app = TestApp::open(Backend::redis()).await;
    let second = app.spawn_process();
    let mut old = service(&app).await;
    let new = service(&app).await;
    let (user, phone) = totp_user(&app, &mut old).await;
    assert!(old.at(second).is_authorized().await);

    old.rotate_to(&new).await.expect(200);

    assert!(!old.is_authorized().await && !old.at(second).is_authorized().await);
    let next = phone.code_at(app.unix_time() + 30);
    new.at(second).post(&validate_path(&user), json!({ "code": next })).await.expect(200);
}
