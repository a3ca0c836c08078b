//! Creates API keys and users of `/api/v1/mfa`.

use serde_json::{Value, json};

use crate::Phone;
use crate::app::TestApp;
use crate::service::{ADA, Service};

/// Creates an API key for [`ADA`].
pub async fn service(app: &TestApp) -> Service {
    service_for(app, ADA).await
}

/// Creates an API key for `address`, after advancing the clock past the resend interval.
pub async fn service_for(app: &TestApp, address: &str) -> Service {
    app.advance(31);
    Service::register(&app.api_client(), &app.mail, address).await
}

/// Begins a TOTP enrolment. Returns the user id and the authenticator.
pub async fn begin_totp(service: &mut Service, body: Value) -> (String, Phone) {
    let enrolment = service.post("/totp", body).await.expect(200);
    let text = |name: &str| enrolment[name].as_str().unwrap_or_else(|| panic!("no {name}: {enrolment}")).to_owned();
    (text("uuid"), Phone::scan(&text("otpAuthUrl")))
}

/// Enrols a TOTP user. The code for the current time step is consumed.
pub async fn totp_user(app: &TestApp, service: &mut Service) -> (String, Phone) {
    let (user, phone) = begin_totp(service, json!({ "label": "Byron" })).await;
    let code = phone.code_at(app.unix_time());
    service.post(&validate_path(&user), json!({ "code": code })).await.expect(200);
    (user, phone)
}

pub fn validate_path(user: &str) -> String {
    format!("/totp/{user}/validate")
}

/// Lets an API key send `per_day` email codes as "Shop".
pub async fn allow_email(app: &TestApp, service: &Service, per_day: u32) {
    let keys = app.services().admin.api_keys();
    let handle = keys.handle(&service.key.parse().expect("a key"));
    keys.allow_email(&handle, "Shop", per_day, false).await.expect("a permission");
}

/// Emails a code. Returns the route and the body that validate it.
pub async fn send_email_code(app: &TestApp, service: &mut Service, address: &str) -> (String, Value) {
    let mut inbox = app.mail.inbox(address);
    let sent = service.post("/email-code", json!({ "email": address })).await.expect(200);
    let uuid = sent["uuid"].as_str().expect("a uuid");
    (format!("/email-code/{uuid}/validate"), json!({ "code": inbox.next_code().await }))
}
