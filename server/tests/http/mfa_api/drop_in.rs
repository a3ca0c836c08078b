//! Compatibility with clients of serverless-mfa-api and its successor in Go.

use data_encoding::{BASE64, BASE64URL_NOPAD};
use postern_testing::Authenticator;
use reqwest::Method;
use serde_json::{Value, json};
use testkit::Phone;
use testkit::app::{Backend, TestApp};
use testkit::browser::raw;
use testkit::mfa_api::{begin_totp, service, validate_path};
use testkit::service::{ADA, SHOP, Service, headers};

use crate::mfa_api::webauthn::{begin, finish};

const REGISTER: &str = "/webauthn/register";
const LOGIN: &str = "/webauthn/login";
const CHOSEN_USER_ID: &str = "1b4e28ba-2fa1-41d2-883f-0016d3cca427";

async fn send_wrong_code(service: &mut Service, user: &str, phone: &Phone, now: u64) {
    let code = phone.code_at(now + 86_400);
    service.post(&validate_path(user), json!({ "code": code })).await.problem(401, "wrong");
}

#[tokio::test(flavor = "multi_thread")]
async fn hostnames_configured_as_internal_serve_the_mfa_api_but_no_pages() {
    let app = TestApp::with(Backend::Embedded, &[("POSTERN_INTERNAL_HOSTS", "mfa-api, 10.0.0.5")]).await;
    let status = async |method: &str, path: &str, host: &str| {
        let request =
            format!("{method} {path} HTTP/1.1\r\nHost: {host}\r\nContent-Length: 0\r\nConnection: close\r\n\r\n");
        raw(app.address, request.as_bytes()).await.split(' ').nth(1).expect("a status").to_owned()
    };

    for host in ["mfa-api", "MFA-API:8080", "10.0.0.5:3000", "127.0.0.1:39417", "[::1]"] {
        assert_eq!(status("POST", "/api/v1/mfa/totp", host).await, "401", "{host}");
        assert_eq!(status("GET", "/api/v1/mfa/status", host).await, "204", "{host}");
        assert_eq!(status("GET", "/api/v1/vault/totps", host).await, "400", "{host}");
    }

    for path in ["/", "/api/v1/session", "/api/v1/mfa-other", "/api-keys"] {
        assert_eq!(status("POST", path, "mfa-api").await, "421", "{path}");
    }
    assert_eq!(status("POST", "/api/v1/mfa/totp", "other").await, "421");
}

#[tokio::test(flavor = "multi_thread")]
async fn http_status_after_too_many_wrong_codes_is_configurable_per_api_key() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut service = service(&app).await;
    let (user, phone) = begin_totp(&mut service, json!({})).await;
    for _ in 0..5 {
        send_wrong_code(&mut service, &user, &phone, app.unix_time()).await;
    }
    let valid_body = json!({ "code": phone.code_at(app.unix_time()) });

    service.post(&validate_path(&user), valid_body.clone()).await.problem(429, "throttled");
    service.post(&validate_path(&user), json!({ "code": "12345" })).await.problem(400, "not-a-code");

    for bad in [json!({ "throttledStatus": 403 }), json!({ "enrolmentHours": 169 })] {
        service.put("/options", bad).await.problem(400, "bad-setting");
    }

    let options = service.put("/options", json!({ "throttledStatus": 401 })).await.expect(200);
    assert_eq!(options, json!({ "throttledStatus": 401, "enrolmentHours": 24 }));
    let rejected = service.post(&validate_path(&user), valid_body).await;
    assert_eq!(rejected.header("retry-after"), Some("30"));
    let problem = rejected.problem(401, "throttled");
    assert_eq!(problem["error"], problem["message"]);
    service.post(&validate_path(&user), json!({ "code": "12345" })).await.problem(401, "not-a-code");
}

#[tokio::test(flavor = "multi_thread")]
async fn time_limit_to_confirm_a_totp_enrolment_is_configurable_per_api_key() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut service = service(&app).await;
    let (expired_user, _) = begin_totp(&mut service, json!({})).await;
    service.put("/options", json!({ "enrolmentHours": 72 })).await.expect(200);
    let (user, phone) = begin_totp(&mut service, json!({})).await;

    app.advance(71 * 3600);

    service.post(&validate_path(&expired_user), json!({ "code": "123456" })).await.problem(404, "not-enrolled");
    let code = phone.code_at(app.unix_time());
    service.post(&validate_path(&user), json!({ "code": code })).await.expect(200);
}

/// Creates, activates and rotates a key as the clients of serverless-mfa-api-go v3 do.
#[tokio::test(flavor = "multi_thread")]
async fn api_key_management_is_compatible_with_version_3_of_serverless_mfa_api() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut old = service(&app).await;
    let (user, _) = begin_totp(&mut old, json!({})).await;
    let email_count = app.mail.received().len();
    app.advance(31);
    let created = old.post("/api-key", json!({ "email": ADA })).await.expect(200);
    assert_eq!(created["email"], ADA);
    let key = created["apiKeyValue"].as_str().expect("a key");
    assert_eq!(app.mail.received().len(), email_count, "the client has it already");
    old.post("/api-key", json!({ "email": "eve@example.org" })).await.expect(204);

    let activated = old.post("/api-key/activate", json!({ "email": ADA, "apiKeyValue": key })).await.expect(200);
    assert_eq!((&activated["apiKeyValue"], &activated["createdAt"]), (&created["apiKeyValue"], &created["createdAt"]));
    let secret = activated["apiSecret"].as_str().expect("a secret").to_owned();
    let rotation = json!({ "newKeyId": key, "newKeySecret": secret });
    old.call_unauthenticated(Method::POST, "/api-key/rotate", rotation.clone()).await.problem(400, "malformed");
    let half = json!({ "oldKeySecret": "other", "newKeyId": key, "newKeySecret": secret });
    let problem = old.post("/api-key/rotate", half).await.problem(400, "malformed");
    assert_eq!(problem["detail"], "The member oldKeyId is missing.");
    let rotated = old.post("/api-key/rotate", rotation).await.expect(200);
    let counts = json!({ "totp": { "complete": 1, "incomplete": 0 }, "webauthn": { "complete": 0, "incomplete": 0 } });
    assert_eq!(rotated, counts);
    let mut new = Service { key: key.to_owned(), secret, ..old };
    new.post(&validate_path(&user), json!({ "code": "123456" })).await.problem(401, "wrong");
}

/// The former owner asks for a key in the new owner's name. The response does not contain that key.
#[tokio::test(flavor = "multi_thread")]
async fn former_owner_of_an_api_key_cannot_use_it_to_obtain_more_keys() {
    use testkit::account::{GRACE, signed_in};
    let app = TestApp::open(Backend::Embedded).await;
    let mut leaver = service(&app).await;
    signed_in(&app, GRACE).await;
    let keys = app.services().admin.api_keys();
    let handle =
        postern_identity::ApiKeys::handle(&*app.services().mfa_api.ownership, &leaver.key.parse().expect("a key"));
    keys.hand_over(&handle, &GRACE).await.expect("a new owner");

    app.advance(31);
    leaver.post("/api-key", json!({ "email": GRACE })).await.expect(204);
}

/// The gateway identifies itself with a configured secret.
#[tokio::test(flavor = "multi_thread")]
async fn api_key_activation_can_be_restricted_to_requests_from_an_api_gateway() {
    let gateway = "0123456789abcdef";
    let app = TestApp::with(Backend::Embedded, &[("POSTERN_MFA_API_GATEWAY_KEY", gateway)]).await;
    let mut service = Service::without_key(&app.api_client());

    service.activate(ADA).await.problem(403, "gateway");

    let gateway_header = [("x-api-key", gateway.to_owned())];
    let activation = json!({ "email": ADA, "apiKey": "ab".repeat(20) });
    let path = "/api/v1/mfa/api-key/activate";
    let request =
        service.http.request(Method::POST, path).json(&activation).header(gateway_header[0].0, &gateway_header[0].1);
    service.http.send(request).await.problem(404, "no-api-key");
}

/// Recursively re-encodes base64url strings as padded base64.
fn as_base64(response: &Value) -> Value {
    match response {
        Value::Object(members) => members.iter().map(|(name, value)| (name.clone(), as_base64(value))).collect(),
        Value::String(text) if text.len() > 12 => match BASE64URL_NOPAD.decode(text.as_bytes()) {
            Ok(bytes) => BASE64.encode(&bytes).into(),
            Err(_) => response.clone(),
        },
        _ => response.clone(),
    }
}

/// These clients choose the user ID themselves, use padded base64, and send JSON as `text/plain`.
#[tokio::test(flavor = "multi_thread")]
async fn webauthn_accepts_the_request_formats_of_serverless_mfa_api_clients() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut service = service(&app).await;
    let mut key = Authenticator::new(1);
    let mut preferences = headers(SHOP, Some(CHOSEN_USER_ID));
    preferences.extend(["x-mfa-ResidentKey", "x-mfa-UserVerification"].map(|name| (name, "discouraged".to_owned())));
    let creation_options =
        service.call_with_headers(Method::POST, REGISTER, Value::Null, &preferences).await.expect(200);
    assert_eq!(creation_options["uuid"], CHOSEN_USER_ID);
    let selection = &creation_options["publicKey"]["authenticatorSelection"];
    assert_eq!([&selection["residentKey"], &selection["userVerification"]], ["discouraged"; 2]);
    let response = as_base64(&key.create(&creation_options, SHOP, |_| {}));
    assert_ne!(response["rawId"], creation_options["publicKey"]["user"]["id"]);
    finish(&mut service, REGISTER, SHOP, CHOSEN_USER_ID, response).await.expect(200);

    let request_options = service.call_with_headers(Method::POST, LOGIN, Value::Null, &preferences).await.expect(200);
    assert_eq!(request_options["publicKey"]["userVerification"], "discouraged");
    let response = key.get(&request_options, SHOP, |_| {}).to_string();
    let request = service.http.request(Method::PUT, "/api/v1/mfa/webauthn/login").body(response);
    let mut all_headers = headers(SHOP, Some(CHOSEN_USER_ID));
    all_headers.extend([("x-mfa-apikey", service.key.clone()), ("x-mfa-apisecret", service.secret.clone())]);
    let request = all_headers
        .into_iter()
        .fold(request.header("content-type", "text/plain;charset=UTF-8"), |request, (name, value)| {
            request.header(name, value)
        });
    service.http.send(request).await.expect(200);

    // The PHP client sends `[]` to every route that takes no body.
    service.call_with_headers(Method::POST, LOGIN, json!([]), &preferences).await.expect(200);
    let removal = "/webauthn/credential/u2f";
    service
        .call_with_headers(Method::DELETE, removal, json!([]), &headers(SHOP, Some(CHOSEN_USER_ID)))
        .await
        .problem(404, "not-enrolled");
    begin(&mut service, LOGIN, SHOP, Some(CHOSEN_USER_ID)).await.expect(200);
}
