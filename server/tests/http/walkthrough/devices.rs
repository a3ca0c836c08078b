//! The demo's inbox and authenticator beside the forms, and the walkthrough's explanation of codes.

use testkit::Phone;
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};
use testkit::visit::{ADDRESS, forms, visitor};

/// Returns the code in the demo panel.
pub fn shown_code(page: &TestResponse) -> Option<String> {
    let digits = page.texts(".demo-panel .digits").pop()?;
    Some(digits.replace(|c: char| !c.is_ascii_digit(), ""))
}

/// Requests an email code with the forms under `/forms{path}`, and submits the code from the demo inbox.
pub async fn verify_email(browser: &mut Browser, path: &str) -> TestResponse {
    let page = browser.open(path).await;
    let page = browser.submit(&page, &format!("/forms{path}/send"), &[("address", ADDRESS)]).await;
    assert!(!page.text().contains("spam"), "{}", page.text());
    let code = shown_code(&page).expect("the email is on the first page after the form");
    browser.submit(&page, &format!("/forms{path}/check"), &[("code", &code)]).await
}

/// Enrols the factor at `path` with the code from the demo authenticator, and returns the response to that code.
pub async fn enrol(browser: &mut Browser, path: &str) -> TestResponse {
    let page = browser.open(path).await;
    let page = browser.submit(&page, &format!("/forms{path}/begin"), &[]).await;
    let code = shown_code(&page).expect("a code for the pending enrolment");
    let response = browser.post(&page, &format!("/forms{path}/check"), &[("code", &code)]).await;
    browser.follow(response).await
}

#[tokio::test(flavor = "multi_thread")]
async fn visitor_cannot_see_another_visitors_demo_inbox_or_authenticator() {
    let app = TestApp::demo(Backend::Embedded).await;
    let mut browser = visitor(&app).await;
    verify_email(&mut browser, "/email-code").await.page(200, "Your email address is confirmed");
    enrol(&mut browser, "/totp").await.page(200, "Your authenticator app works");
    assert_eq!(browser.api_get("/session").await.expect(200)["level"], 2);

    let mut other = visitor(&app).await;
    assert!(other.open("/outbox").await.texts("article").is_empty());
    assert!(other.open("/phone").await.texts(".digits").is_empty());
}

/// Only the browser that enrolled the authenticator sees the codes.
#[tokio::test(flavor = "multi_thread")]
async fn demo_authenticator_still_shows_codes_after_sign_out() {
    let app = TestApp::demo(Backend::Embedded).await;
    let mut owner = visitor(&app).await;
    verify_email(&mut owner, "/sign-in").await;
    enrol(&mut owner, "/totp").await;
    let account = owner.open("/account").await;
    owner.submit(&account, "/forms/sign-out", &[]).await;
    app.advance(2 * 3600);
    assert_eq!(owner.open("/phone").await.texts(".digits").len(), 1);

    let mut stranger = visitor(&app).await;
    let challenge = verify_email(&mut stranger, "/sign-in").await;
    assert!(challenge.text().contains("Code from the app"), "{}", challenge.text());
    assert_eq!(shown_code(&challenge), None);
    assert!(stranger.open("/phone").await.texts(".digits").is_empty());

    let challenge = verify_email(&mut owner, "/sign-in").await;
    let code = shown_code(&challenge).expect("the entry is still there");
    owner.submit(&challenge, "/forms/sign-in/totp", &[("code", &code)]).await;
    assert_eq!(owner.api_get("/session").await.expect(200)["level"], 2);
}

#[tokio::test(flavor = "multi_thread")]
async fn demo_authenticator_does_not_offer_a_used_code() {
    const BUTTON: &str = ".demo-panel button:not([disabled])";
    let app = TestApp::demo(Backend::Embedded).await;
    let mut browser = visitor(&app).await;

    let page = enrol(&mut browser, "/totp").await;
    assert_eq!(page.attribute(BUTTON, "value"), None);
    assert_eq!(browser.open("/phone").await.texts(".entry .pill"), ["Used"]);

    app.advance(30);
    let page = browser.open("/totp").await;
    let code = page.attribute(BUTTON, "value").expect("the next code");
    let page = browser.submit(&page, forms::CHECK_TOTP, &[("code", &code)]).await;
    assert!(page.flash_message().expect("a message").contains("Code accepted."));
}

#[tokio::test(flavor = "multi_thread")]
async fn ending_a_visitor_session_empties_the_demo_authenticator() {
    let app = TestApp::demo(Backend::Embedded).await;
    let mut browser = visitor(&app).await;
    let page = enrol(&mut browser, "/hotp").await;
    browser.submit(&page, forms::END, &[]).await;
    assert!(browser.open("/phone").await.texts(".digits").is_empty());
}

/// Runs outside demo mode, because the demo authenticator would show the next code.
#[tokio::test(flavor = "multi_thread")]
async fn walkthrough_reveals_no_secret_or_future_code_after_hotp_enrolment() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = visitor(&app).await;

    let page = browser.open("/hotp").await;
    let page = browser.submit(&page, forms::BEGIN_HOTP, &[]).await;
    assert!(page.texts(".findings, .demo-panel").is_empty());

    let token = Phone::scan(&page.attribute("a[href^='otpauth:']", "href").expect("an otpauth link"));
    let page = browser.submit(&page, forms::CHECK_HOTP, &[("code", &token.hotp_code(3))]).await;
    let values = page.texts(".found-value");
    assert_eq!(values[0], "3");
    assert_eq!(values[3], token.hotp_code(3));
    assert!(!page.body.contains(token.secret()));
    assert!(page.texts(".demo-panel").is_empty() && !page.text().contains(&token.hotp_code(4)));
}

#[tokio::test(flavor = "multi_thread")]
async fn signed_in_user_sees_no_walkthrough_diagram_or_attacks() {
    let app = TestApp::demo(Backend::Embedded).await;
    let mut browser = visitor(&app).await;
    verify_email(&mut browser, "/sign-in").await;
    enrol(&mut browser, "/totp").await;
    let page = browser.open("/totp").await;
    page.page(200, "Your authenticator app works");
    assert!(page.texts(".drawing, .findings, .attack").is_empty());
}

/// Without JavaScript, the button keeps the code that was current when the page was loaded.
#[tokio::test(flavor = "multi_thread")]
async fn outdated_code_of_the_demo_authenticator_is_not_blamed_on_a_clock() {
    let app = TestApp::demo(Backend::Embedded).await;
    let mut browser = visitor(&app).await;
    let page = browser.open("/totp").await;
    let page = browser.submit(&page, forms::BEGIN_TOTP, &[]).await;
    app.advance(100);

    let refused = browser.post_form(forms::CHECK_TOTP, &[("answer", &shown_code(&page).expect("a code"))]).await;
    let page = browser.follow(refused).await;

    assert_eq!(page.texts("[role=alert] .note-title"), ["That code is not correct."]);
}
