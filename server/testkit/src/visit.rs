//! Enrols and verifies factors in a session without an account.

use serde_json::json;

use crate::Phone;
use crate::app::TestApp;
use crate::browser::{Browser, TestResponse};

pub const ADDRESS: &str = "ada.byron@example.org";

pub mod forms {
    pub const SEND: &str = "/forms/email-code/send";
    pub const CHECK: &str = "/forms/email-code/check";
    pub const RESEND: &str = "/forms/email-code/resend";
    pub const SWITCH_EMAIL: &str = "/forms/email-code/another";
    pub const BEGIN_TOTP: &str = "/forms/totp/begin";
    pub const CHECK_TOTP: &str = "/forms/totp/check";
    pub const RENAME_TOTP: &str = "/forms/totp/rename";
    pub const REMOVE_TOTP: &str = "/forms/totp/remove";
    pub const BEGIN_HOTP: &str = "/forms/hotp/begin";
    pub const CHECK_HOTP: &str = "/forms/hotp/check";
    pub const RESYNC_HOTP: &str = "/forms/hotp/resync";
    pub const REMOVE_HOTP: &str = "/forms/hotp/remove";
    pub const END: &str = "/forms/session/end";
    pub const START_OVER: &str = "/forms/session/start-over";
    pub const BEGIN: &str = "/forms/session/begin";
}

#[track_caller]
pub fn assert_shows(page: &TestResponse, expected: &str) {
    assert!(page.text().contains(expected), "{expected:?} is not in {}", page.text());
}

/// Requests an email code through the API and reads it from the `email_number`th email (1-based).
pub async fn request_email_code(app: &TestApp, browser: &mut Browser, email_number: usize) -> String {
    browser.api_post("/otp", json!({ "email": ADDRESS })).await.expect(202);
    app.wait_for_email_code(email_number).await
}

/// Verifies [`ADDRESS`] through the API, using the code from the `email_number`th email (1-based).
pub async fn verify_address(app: &TestApp, browser: &mut Browser, email_number: usize) {
    let code = request_email_code(app, browser, email_number).await;
    assert_eq!(browser.api_post("/otp/verify", json!({ "otp": code })).await.expect(200), json!({ "status": true }));
}

/// Begins a TOTP enrolment through the API, without confirming it.
pub async fn begin_totp(browser: &mut Browser) -> Phone {
    let enrolment = browser.api_post("/totp", json!({})).await.expect(201);
    Phone::scan(enrolment["uri"].as_str().expect("a link"))
}

/// Enrols TOTP through the API. The code for the current time step is consumed.
pub async fn enrol_totp(app: &TestApp, browser: &mut Browser) -> Phone {
    let phone = begin_totp(browser).await;
    let verified = verify_totp(browser, &phone.code_at(app.unix_time())).await;
    assert_eq!(verified.expect(200), json!({ "status": true }));
    phone
}

pub async fn verify_totp(browser: &mut Browser, code: &str) -> TestResponse {
    browser.api_post("/totp/verify", json!({ "otp": code })).await
}

/// Returns a browser with a new visitor session.
pub async fn visitor(app: &TestApp) -> Browser {
    let mut browser = app.browser();
    browser.open("/").await.page(200, "Four ways to prove it’s you");
    browser
}

/// Returns the session's assurance level.
pub async fn level(browser: &mut Browser) -> u64 {
    browser.api_get("/session").await.expect(200)["level"].as_u64().expect("a number")
}

/// Counts the successful verifications.
pub fn count_accepted(responses: &[TestResponse]) -> usize {
    responses.iter().filter(|response| response.status == 200 && response.json()["status"] == true).count()
}
