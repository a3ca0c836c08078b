//! Somebody who leaves the vault to sign in or to add a passkey ends up in the vault again.

use postern_testing::Authenticator;
use serde_json::json;
use testkit::account::{ADA, Owner, forms, pass_email_step_on, pass_totp_step, signed_in};
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};

const ADD_PASSKEY: &str = "/account/add/passkey";
const CREATE_PASSKEY: &str = "/forms/account/add/passkey";
const DAY_SECS: u64 = 86_400;

/// Returns `path` with a return address that leads to the vault. The address was issued to another browser, because the
/// vault's page can stay open for longer than the session that loaded it.
async fn link_from_vault(app: &TestApp, path: &str) -> String {
    let vault = app.browser().open("/vault").await;
    let link = vault.attribute("a[href^='/sign-in?return=']", "href").expect("a link");
    link.replacen("/sign-in", path, 1)
}

async fn create_passkey(browser: &mut Browser, page: &TestResponse) -> TestResponse {
    let options = browser.api_post("/security-keys/registration", json!({})).await.expect(200);
    let answer = Authenticator::new(1).create(&options, &browser.origin, |_| {}).to_string();
    let response = browser.post(page, CREATE_PASSKEY, &[("answer", &answer)]).await;
    browser.follow(response).await
}

#[tokio::test]
async fn month_old_sign_in_link_returns_to_the_vault() {
    let app = TestApp::open(Backend::Embedded).await;
    let owner = Owner::sign_up(&app, ADA).await;
    let link = link_from_vault(&app, "/sign-in").await;
    app.advance(30 * DAY_SECS);

    let mut browser = app.browser();
    let page = browser.open(&link).await;
    let page = pass_email_step_on(&app, &mut browser, &page, ADA).await;

    assert_eq!(pass_totp_step(&mut browser, &page, &owner.next_code(&app)).await.path, "/vault");
    assert_eq!(browser.open(&link).await.path, "/vault", "the browser is already signed in");
}

#[tokio::test]
async fn adding_a_first_passkey_returns_to_the_vault_after_the_recovery_codes() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = signed_in(&app, ADA).await;
    let page = browser.open(&link_from_vault(&app, ADD_PASSKEY).await).await;
    assert_eq!(page.attributes("main .links a", "href").last().expect("a link to cancel"), "/vault");

    let codes = create_passkey(&mut browser, &page).await;

    assert_eq!(browser.submit(&codes, forms::KEEP_CODES, &[]).await.path, "/vault");
}

#[tokio::test]
async fn adding_a_passkey_returns_to_the_vault_after_a_step_up() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut owner = Owner::sign_up(&app, ADA).await;
    testkit::account::new_recovery_codes(&mut owner.browser).await;
    app.advance(601);
    let page = owner.browser.open(&link_from_vault(&app, ADD_PASSKEY).await).await;

    let step_up = owner.browser.submit(&page, CREATE_PASSKEY, &[]).await;
    step_up.page(200, "Confirm it’s you");
    let code = owner.next_code(&app);
    let page = owner.browser.submit(&step_up, forms::STEP_UP, &[("code", &code)]).await;
    assert_eq!(page.path, ADD_PASSKEY);

    assert_eq!(create_passkey(&mut owner.browser, &page).await.path, "/vault");
}
