//! Checks the vaults of a fixture, and the keys and users of its MFA API.

use std::collections::BTreeSet;

use postern_testing::U2fToken;
use reqwest::Method;
use serde_json::{Value, json};
use testkit::Phone;
use testkit::browser::{Browser, TestResponse};
use testkit::service::Service;
use url::Url;

use super::fixture::ORIGIN;
use super::installation::Installation;
use super::manifest::{ApiKey, ApiUsers, Organisation, TotpUser, U2fUser, Vault, VaultEntry, WebauthnUser};

pub async fn verify(portal: &Installation, organisation: &Organisation) {
    let mut http = Browser::api_client(portal.process.address, ORIGIN);
    for Vault { user_hash, entries } in &organisation.vaults {
        let request = http.request(Method::GET, "/api/v1/vault/totps").header("x-user-hash", user_hash);
        let found = http.send(request).await.expect(200)["totps"].take();
        let found: BTreeSet<VaultEntry> = serde_json::from_value(found).expect("entries");
        assert_eq!(found.iter().collect::<BTreeSet<_>>(), entries.iter().collect(), "{user_hash}");
    }

    if let Some(user_hash) = &organisation.deleted_vault {
        let request = http.request(Method::GET, "/api/v1/vault/totps").header("x-user-hash", user_hash);
        http.send(request).await.expect(404);
    }

    let Some(keys) = &organisation.api_keys else { return };
    let service = |ApiKey { key, secret }: &ApiKey| Service {
        key: key.clone(),
        secret: secret.clone(),
        ..Service::without_key(&http)
    };
    for key in [&keys.disabled, &keys.suspended, &keys.rotated].into_iter().flatten() {
        assert_eq!(service(key).post("/totp", json!({})).await.status, 401, "{}", key.key);
    }

    let mut working = service(&keys.working);
    verify_users(&mut working, &organisation.api_users, portal.now).await;
    for (name, value) in &keys.options {
        assert_eq!(&working.call(Method::GET, "/options", Value::Null).await.expect(200)[name], value, "{name}");
    }
}

async fn verify_users(service: &mut Service, users: &ApiUsers, now: u64) {
    assert!(service.is_authorized().await, "the working API key");
    for (user, status) in [(&users.totp, 200), (&users.deleted_totp, 404)] {
        let Some(TotpUser { id, uri }) = user else { continue };
        service
            .post(&format!("/totp/{id}/validate"), json!({ "code": Phone::scan(uri).code_at(now) }))
            .await
            .expect(status);
    }

    if let Some(user) = &users.webauthn {
        let options = webauthn_login(service, user, Method::POST, None).await.expect(200);
        let assertion = user.key.authenticator().get(&options, &user.origin, |_| {});
        webauthn_login(service, user, Method::PUT, Some(assertion)).await.expect(200);
    }
    if let Some(user) = &users.deleted_webauthn {
        webauthn_login(service, user, Method::POST, None).await.expect(404);
    }

    if let Some(U2fUser { id, app_id, key }) = &users.u2f {
        let route = format!("/u2f/{id}/auth");
        let origin = Url::parse(app_id).expect("a URL").origin().ascii_serialization();
        let request = service.post(&route, Value::Null).await.expect(200);
        let signed = U2fToken { key: key.authenticator() }.sign(&request, &origin, |_| {});
        service.put(&route, json!({ "signResult": signed })).await.expect(200);
    }
}

async fn webauthn_login(
    service: &mut Service,
    user: &WebauthnUser,
    method: Method,
    body: Option<Value>,
) -> TestResponse {
    let request = service.http.request(method, "/api/v1/mfa/webauthn/login");
    let request = request.header("x-mfa-apikey", &service.key).header("x-mfa-apisecret", &service.secret);
    let request = user.headers.iter().fold(request, |request, (name, value)| request.header(name, value));
    service.http.send(body.iter().fold(request, reqwest::RequestBuilder::json)).await
}
