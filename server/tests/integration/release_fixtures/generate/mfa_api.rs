//! Adds the keys and users of the MFA API.

use std::collections::BTreeMap;

use postern_testing::{Authenticator, U2fToken};
use reqwest::Method;
use serde_json::{Value, json};
use testkit::browser::Browser;
use testkit::mfa_api::{begin_totp, validate_path};
use testkit::service::{SHOP, Service, headers};

use super::factors::describe_key;
use super::{History, address};
use crate::release_fixtures::fixture::{CREATED_AT, ORIGIN};
use crate::release_fixtures::installation::text;

impl History {
    /// The key `suspended` stops working when its owner's account is disabled.
    pub async fn add_api_keys(&mut self) {
        for (role, owner) in [("rotated", "totp"), ("working", "totp"), ("disabled", "shop"), ("suspended", "disabled")]
        {
            self.organisation["api_keys"][role] = self.portal.run_json(&["api-keys", "create", &address(owner)]);
        }
        let [mut rotated, mut working, mut suspended] = ["rotated", "working", "suspended"].map(|it| self.service(it));

        let totp = add_totp_user(&mut rotated).await;
        rotated.rotate_to(&working).await.expect(200);
        add_totp_user(&mut suspended).await;
        self.organisation["api_users"] = json!({
            "totp": totp,
            "deleted_totp": add_totp_user(&mut working).await,
            "webauthn": add_webauthn_user(&mut working, 6).await,
            "deleted_webauthn": add_webauthn_user(&mut working, 7).await,
            "u2f": add_u2f_user(&mut working, 8).await,
        });

        let options = json!({ "enrolmentHours": 168 });
        working.put("/options", options.clone()).await.expect(200);
        self.organisation["api_keys"]["options"] = options;
    }

    pub async fn revoke_api_key_and_users(&self) {
        let (mut working, users) = (self.service("working"), &self.organisation["api_users"]);
        working.delete(&format!("/totp/{}", text(&users["deleted_totp"]["id"]))).await.expect(204);
        let headers = headers(SHOP, users["deleted_webauthn"]["headers"]["x-mfa-UserUUID"].as_str());
        working.call_with_headers(Method::DELETE, "/webauthn/user", Value::Null, &headers).await.expect(204);

        let Service { key, secret, .. } = self.service("disabled");
        let mut browser = self.portal.browser();
        let page = browser.open("/api-keys/disable-by-secret").await;
        browser.submit(&page, "/forms/api-keys/disable-by-secret", &[("key", &key), ("secret", &secret)]).await;
    }

    /// Returns a service with one of the manifest's API keys.
    fn service(&self, role: &str) -> Service {
        let credentials = &self.organisation["api_keys"][role];
        let service = Service::without_key(&Browser::api_client(self.portal.process.address, ORIGIN));
        Service { key: text(&credentials["key"]), secret: text(&credentials["secret"]), ..service }
    }
}

async fn add_totp_user(service: &mut Service) -> Value {
    let (id, phone) = begin_totp(service, json!({ "issuer": "Shop", "label": "ada" })).await;
    service.post(&validate_path(&id), json!({ "code": phone.code_at(CREATED_AT) })).await.expect(200);
    json!({ "id": id, "uri": format!("otpauth://totp/Shop:ada?secret={}", phone.secret()) })
}

async fn add_webauthn_user(service: &mut Service, seed: u8) -> Value {
    let mut call = async |method: Method, route: &str, body: Value, user: Option<&str>| {
        service.call_with_headers(method, route, body, &headers(SHOP, user)).await.expect(200)
    };
    let mut key = Authenticator::new(seed);

    let options = call(Method::POST, "/webauthn/register", Value::Null, None).await;
    let user = options["uuid"].as_str();
    call(Method::PUT, "/webauthn/register", key.create(&options, SHOP, |_| {}), user).await;
    let challenge = call(Method::POST, "/webauthn/login", Value::Null, user).await;
    call(Method::PUT, "/webauthn/login", key.get(&challenge, SHOP, |_| {}), user).await;

    let headers: BTreeMap<_, _> = headers(SHOP, user).into_iter().collect();
    json!({ "headers": headers, "origin": SHOP, "key": describe_key(&key) })
}

async fn add_u2f_user(service: &mut Service, seed: u8) -> Value {
    let (token, app_id) = (U2fToken::new(seed), format!("{SHOP}/app-id.json"));
    let user = service.post("/u2f", json!({ "appId": app_id })).await.expect(200);
    let (id, registration) = (text(&user["uuid"]), token.register(&user["challenge"], SHOP, |_| {}));
    service.put(&format!("/u2f/{id}"), json!({ "signResult": registration })).await.expect(204);
    json!({ "id": id, "app_id": app_id, "key": describe_key(&token.key) })
}
