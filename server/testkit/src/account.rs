//! Signs people up and in through the pages, and reads their emails.

use postern_testing::Authenticator;
use serde_json::{Value, json};

use crate::Phone;
use crate::app::TestApp;
use crate::browser::{Browser, TestResponse};
use crate::visit::enrol_totp;

pub const ADA: &str = "ada.byron@example.org";
pub const GRACE: &str = "grace.hopper@example.org";

pub const SECURITY: &str = "/account/security";
pub const PASSKEY_OFFER: &str = "/account/passkey";

pub mod forms {
    pub const SEND: &str = "/forms/sign-in/send";
    pub const CHECK: &str = "/forms/sign-in/check";
    pub const RESEND: &str = "/forms/sign-in/resend";
    pub const SWITCH_EMAIL: &str = "/forms/sign-in/another";
    pub const TOTP: &str = "/forms/sign-in/totp";
    pub const RECOVERY: &str = "/forms/sign-in/recovery";
    pub const SIGN_OUT: &str = "/forms/sign-out";
    pub const STEP_UP: &str = "/forms/step-up/totp";
    pub const STEP_UP_SEND: &str = "/forms/step-up/email/send";
    pub const STEP_UP_CHECK: &str = "/forms/step-up/email";
    pub const KEEP: &str = "/forms/account/keep";
    pub const RENAME: &str = "/forms/account/rename";
    pub const REMOVE: &str = "/forms/account/remove";
    pub const SIGN_OUT_DEVICE: &str = "/forms/account/sign-out-device";
    pub const END_OTHERS: &str = "/forms/account/end-others";
    pub const NEW_CODES: &str = "/forms/account/recovery-codes";
    pub const KEEP_CODES: &str = "/forms/account/keep-codes";
    pub const EXPORT: &str = "/forms/account/export";
    pub const ADDRESS_SEND: &str = "/forms/account/address/send";
    pub const ADDRESS_CHECK: &str = "/forms/account/address/check";
    pub const DELETE: &str = "/forms/account/delete";
}

/// Returns the codes emailed to `address` so far, oldest first.
pub fn codes_sent_to(app: &TestApp, address: &str) -> Vec<String> {
    let code_in_subject = |subject: &str| {
        let is_code = |word: &&str| word.len() >= 6 && word.bytes().all(|b| b.is_ascii_digit());
        subject.split_whitespace().find(is_code).map(str::to_owned)
    };
    let emails = app.mail.received().into_iter().filter(|email| email.raw.contains(address));
    emails.filter_map(|email| code_in_subject(&email.subject)).collect()
}

/// Waits for the next code emailed to `address`, skipping the first `before` codes.
pub async fn wait_for_code(app: &TestApp, address: &str, before: usize) -> String {
    loop {
        let emails = app.mail.received().len();
        if let Some(code) = codes_sent_to(app, address).into_iter().nth(before) {
            return code;
        }
        app.mail.wait_for(emails + 1).await;
    }
}

/// Waits until `address` has received `times` emails whose subject contains `subject`.
pub async fn wait_for_emails(app: &TestApp, address: &str, subject: &str, times: usize) {
    loop {
        let emails = app.mail.received();
        let is_match =
            |email: &&crate::smtp::ReceivedEmail| email.raw.contains(address) && email.subject.contains(subject);
        if emails.iter().filter(is_match).count() >= times {
            return;
        }
        app.mail.wait_for(emails.len() + 1).await;
    }
}

/// Waits for an email with this subject, and returns the path of its last link to the portal.
pub async fn emailed_link(app: &TestApp, address: &str, subject: &str) -> String {
    wait_for_emails(app, address, subject, 1).await;
    let email = app.mail.received().into_iter().find(|email| email.to == [address] && email.subject.contains(subject));
    let text = email.expect("an email").text;
    text.lines().rev().find_map(|line| line.strip_prefix(&app.origin)).expect("a link").to_owned()
}

/// Opens a "This wasn't me" link, and answers that the earlier methods are the owner's. Returns the confirmation.
pub async fn open_report(browser: &mut Browser, link: &str) -> TestResponse {
    const START: &str = "/forms/not-me/start";

    let page = browser.open(link).await;
    let [(name, ticket)] = page.form(START).try_into().expect("only the ticket is filled in");
    let response = browser.post_form(START, &[(&name, &ticket), ("start", "none")]).await;
    browser.follow(response).await
}

/// Submits the sign-in form. Returns the next page and the emailed code.
pub async fn request_sign_in_code(app: &TestApp, browser: &mut Browser, address: &str) -> (TestResponse, String) {
    let before = codes_sent_to(app, address).len();
    let page = browser.open("/sign-in").await;
    let page = browser.submit(&page, forms::SEND, &[("address", address)]).await;
    page.page(200, "Check your email");
    (page, wait_for_code(app, address, before).await)
}

/// Completes the email step of a sign-in and returns the next page.
pub async fn pass_email_step(app: &TestApp, browser: &mut Browser, address: &str) -> TestResponse {
    let (page, code) = request_sign_in_code(app, browser, address).await;
    browser.submit(&page, forms::CHECK, &[("code", &code)]).await
}

/// Like [`pass_email_step`], on a sign-in page that is already open.
pub async fn pass_email_step_on(
    app: &TestApp,
    browser: &mut Browser,
    page: &TestResponse,
    address: &str,
) -> TestResponse {
    let before = codes_sent_to(app, address).len();
    let page = browser.submit(page, forms::SEND, &[("address", address)]).await;
    let code = wait_for_code(app, address, before).await;
    browser.submit(&page, forms::CHECK, &[("code", &code)]).await
}

/// Submits a TOTP code as the second step of a sign-in, and declines the passkey if one is offered.
pub async fn pass_totp_step(browser: &mut Browser, page: &TestResponse, code: &str) -> TestResponse {
    let next = browser.submit(page, forms::TOTP, &[("code", code)]).await;
    if next.path == PASSKEY_OFFER { decline_passkey(browser, &next).await } else { next }
}

/// Returns whether a response redirects to a page that follows a completed sign-in.
pub fn completes_sign_in(response: &TestResponse) -> bool {
    matches!(response.location().as_deref(), Some("/account" | "/account/lost" | PASSKEY_OFFER))
}

pub async fn decline_passkey(browser: &mut Browser, offer: &TestResponse) -> TestResponse {
    offer.page(200, "Sign in faster with a passkey");
    browser.open(&offer.attribute("main .links a", "href").expect("a link")).await
}

/// Returns a new browser signed in with only an email code, creating the account if necessary.
pub async fn signed_in(app: &TestApp, address: &str) -> Browser {
    let mut browser = app.browser();
    pass_email_step(app, &mut browser, address).await.page(200, "Your applications");
    browser
}

/// A signed-in test user with TOTP enrolled.
pub struct Owner {
    pub browser: Browser,
    pub phone: Phone,
}

impl Owner {
    pub async fn sign_up(app: &TestApp, address: &str) -> Self {
        let mut browser = signed_in(app, address).await;
        let phone = enrol_totp(app, &mut browser).await;
        Self { browser, phone }
    }

    /// Advances the clock by one TOTP step and returns the new code.
    pub fn next_code(&self, app: &TestApp) -> String {
        app.advance(30);
        self.phone.code_at(app.unix_time())
    }

    /// Signs in with a new browser.
    pub async fn sign_in_again(&self, app: &TestApp, address: &str) -> Browser {
        let mut browser = pending_sign_in(app, address).await;
        let page = browser.open("/sign-in?with=totp").await;
        let code = self.next_code(app);
        pass_totp_step(&mut browser, &page, &code).await.page(200, "Your applications");
        browser
    }

    /// Signs in with a new browser, and ticks "Stay signed in".
    pub async fn sign_in_and_stay(&self, app: &TestApp, address: &str) -> Browser {
        let mut browser = pending_sign_in_that_stays(app, address).await;
        assert!(completes_sign_in(&browser.post_form(forms::TOTP, &[("code", &self.next_code(app))]).await));
        browser
    }

    /// Verifies a TOTP code, so that the session needs no step-up.
    pub async fn refresh(&mut self, app: &TestApp) {
        let code = self.next_code(app);
        let verified = self.browser.api_post("/totp/verify", json!({ "otp": code })).await;
        assert_eq!(verified.expect(200), json!({ "status": true }));
    }
}

/// Returns a browser that has passed the email step and still needs a second factor.
pub async fn pending_sign_in(app: &TestApp, address: &str) -> Browser {
    let mut browser = app.browser();
    pass_email_step(app, &mut browser, address).await.page(200, "Confirm with a second method");
    browser
}

/// Like [`pending_sign_in`], with "Stay signed in" ticked.
pub async fn pending_sign_in_that_stays(app: &TestApp, address: &str) -> Browser {
    let mut browser = app.browser();
    let before = codes_sent_to(app, address).len();
    let page = browser.open("/sign-in").await;
    let page = browser.submit(&page, forms::SEND, &[("address", address), ("stay", "yes")]).await;
    let code = wait_for_code(app, address, before).await;
    browser.submit(&page, forms::CHECK, &[("code", &code)]).await;
    browser
}

pub async fn session_count(browser: &mut Browser) -> usize {
    let page = browser.open(SECURITY).await;
    page.page(200, "Security");
    1 + page.attributes(&format!("form[action='{}'] input[name='device']", forms::SIGN_OUT_DEVICE), "value").len()
}

pub async fn is_signed_in(browser: &Browser, id: &str) -> bool {
    let mut browser = browser.clone();
    browser.set_session_id(id);
    let response = browser.get("/account").await;
    assert!([200, 303, 401].contains(&response.status), "{response:?}");
    response.status == 200
}

/// Returns the enrolled factors from `/api/v1/session`.
pub async fn factors(browser: &mut Browser) -> Vec<Value> {
    let session = browser.api_get("/session").await.expect(200);
    session["factors"].as_array().expect("a list").clone()
}

pub async fn factor_id(browser: &mut Browser, kind: &str) -> String {
    let factors = factors(browser).await;
    let found = factors.iter().find(|factor| factor["kind"] == kind);
    found.and_then(|factor| factor["id"].as_str()).expect("an id").to_owned()
}

/// Opens the page that renames the account's authenticator app.
pub async fn open_rename_page(browser: &mut Browser) -> TestResponse {
    let id = factor_id(browser, "totp").await;
    browser.open(&format!("/account/rename?factor={id}")).await
}

/// Returns the session id in `Set-Cookie`, if any.
pub fn issued_session_id(response: &TestResponse) -> Option<String> {
    let cookies = response.cookies();
    let mut ids = cookies.iter().filter_map(|cookie| {
        let (name, rest) = cookie.split_once('=')?;
        let is_session = ["postern", "__Host-postern"]
            .contains(&name.trim_end_matches(|c: char| c == '-' || c.is_ascii_digit()))
            && !rest.contains("Max-Age=0");
        is_session.then(|| rest.split(';').next().unwrap_or_default().to_owned())
    });
    ids.next()
}

/// Generates and activates ten new recovery codes, and returns them.
pub async fn new_recovery_codes(browser: &mut Browser) -> Vec<String> {
    let page = browser.open(SECURITY).await;
    let result_page = browser.post(&page, forms::NEW_CODES, &[]).await;
    result_page.page(200, "Save your recovery codes");
    let codes = result_page.texts("#codes code");
    assert_eq!(codes.len(), 10, "{codes:?}");
    let page = browser.submit(&result_page, forms::KEEP_CODES, &[]).await;
    if result_page.text().contains("Your old codes keep working") {
        assert!(
            page.flash_message().expect("a message").contains("Your new recovery codes are active."),
            "{}",
            page.text()
        );
    }
    codes
}

/// Verifies `key` on the step-up page that has interrupted a form, and returns the page after that.
pub async fn verify_key(browser: &mut Browser, key: &mut Authenticator, interrupted: TestResponse) -> TestResponse {
    assert_eq!(interrupted.location().as_deref(), Some("/step-up"), "{interrupted:?}");

    let response = browser.answer_step_up(key).await;
    browser.follow(response).await
}
