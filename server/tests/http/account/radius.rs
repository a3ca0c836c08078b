//! What the account pages show of an application that uses RADIUS: the tile, how to connect, refusals and lockouts.

use postern_applications::ApplicationFields;
use postern_applications::lockout;
use postern_core::model::FAILURES_FOR_LOCKOUT;
use postern_testing::Authenticator;
use reqwest::Method;
use serde_json::json;
use testkit::Phone;
use testkit::account::{
    ADA, GRACE, Owner, codes_sent_to, emailed_link, forms, new_recovery_codes, signed_in, wait_for_code,
};
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};
use testkit::radius::{Outcome, RadiusClient};
use testkit::visit::enrol_totp;

use crate::sign_in::step_up::{STALE_SECS, add_key};

const UNLOCK: &str = "/forms/account/unlock-application";
const HEADING: &str = "Connect to VPN";

/// Returns a portal with the application "VPN", and a client of it.
async fn portal() -> (TestApp, RadiusClient) {
    let app = TestApp::with(Backend::Embedded, &[("POSTERN_RADIUS_ADDRESS", "127.0.0.1:0")]).await;
    let fields = ApplicationFields {
        name: Some("VPN".into()),
        who: Some(vec!["everyone".into()]),
        radius_clients: Some(vec!["127.0.0.1".into()]),
        ..ApplicationFields::default()
    };
    let credentials =
        app.services().organisation.management.applications().register(&fields).await.expect("an application");
    let secret = credentials.secret.expect("a shared secret");
    let client = RadiusClient::connect(app.radius.expect("a listener"), secret.expose()).await;
    (app, client)
}

/// Follows the only tile, which must have this caption.
async fn open_tile(browser: &mut Browser, caption: &str) -> TestResponse {
    let home = browser.open("/account").await;
    assert_eq!(home.texts(".tile-small"), [caption]);
    let page = browser.open(&home.attribute(".tile", "href").expect("a tile")).await;
    page.page(200, HEADING);
    page
}

async fn follow_remedy(browser: &mut Browser, page: &TestResponse) -> TestResponse {
    browser.open(&page.attribute("main .actions a", "href").expect("a link")).await
}

/// Sends wrong codes, each after the longest back-off.
async fn guess(app: &TestApp, client: &RadiusClient, owner: &Owner, times: usize) {
    for _ in 0..times {
        app.advance(lockout::BACK_OFF.max_wait.as_secs());
        assert_eq!(client.log_in(ADA, &owner.phone.wrong_code_at(app.unix_time())).await, Outcome::Reject);
    }
}

#[tokio::test]
async fn tile_says_how_to_connect_only_to_those_who_are_admitted() {
    let (app, client) = portal().await;
    let mut ada = Owner::sign_up(&app, ADA).await;
    let only_ada = ApplicationFields { who: Some(vec![ADA.into()]), ..ApplicationFields::default() };
    app.services().organisation.management.applications().change("VPN", &only_ada).await.expect("a change");

    let page = open_tile(&mut ada.browser, "How to connect").await;
    assert!(page.text().contains("enter a new code") && !page.has_form(UNLOCK), "{}", page.text());
    let user_name = &page.texts("main dd code")[0];
    assert_eq!(client.log_in(user_name, &ada.next_code(&app)).await, Outcome::Accept);

    let url = ada.browser.open("/account").await.attribute(".tile", "href").expect("a tile");
    let page = signed_in(&app, GRACE).await.open(&url).await;
    page.page(200, "Your applications");
    assert!(!page.text().contains("VPN"), "{}", page.text());
}

#[tokio::test]
async fn tile_leads_a_passkey_user_to_an_authenticator_app_and_back() {
    let (app, _) = portal().await;
    let mut browser = signed_in(&app, ADA).await;
    add_key(&mut browser, &mut Authenticator::new(1)).await;
    new_recovery_codes(&mut browser).await;

    let page = open_tile(&mut browser, "Needs an authenticator app").await;
    let start = follow_remedy(&mut browser, &page).await;
    let scan = browser.submit(&start, "/forms/account/totp/begin", &[]).await;
    let phone = Phone::scan(&scan.attribute("a[href^='otpauth:']", "href").expect("a link"));
    let page = browser.submit(&scan, "/forms/account/totp/check", &[("code", &phone.code_at(app.unix_time()))]).await;
    page.page(200, HEADING);
    open_tile(&mut browser, "How to connect").await;
}

#[tokio::test]
async fn tile_leads_to_an_email_code_if_the_address_is_not_proved() {
    let (app, client) = portal().await;
    let mut key = Authenticator::new(1);
    let mut browser = signed_in(&app, ADA).await;
    add_key(&mut browser, &mut key).await;
    let phone = enrol_totp(&app, &mut browser).await;
    app.services()
        .admin
        .accounts()
        .set_address(&ADA, &GRACE.parse().expect("an address"))
        .await
        .expect("the address is set");
    app.advance(60);
    let mut browser = app.browser();
    let options = browser.api_post("/passkeys/authentication", json!({})).await.expect(200);
    let assertion = key.get(&options, &browser.origin, |_| {});
    browser.api(Method::PUT, "/passkeys/authentication", assertion).await.expect(200);

    let page = open_tile(&mut browser, "Needs an email code").await;
    let step_up = follow_remedy(&mut browser, &page).await;
    let before = codes_sent_to(&app, GRACE).len();
    let sent = browser.submit(&step_up, forms::STEP_UP_SEND, &[]).await;
    let code = wait_for_code(&app, GRACE, before).await;
    browser.submit(&sent, forms::STEP_UP_CHECK, &[("code", &code)]).await.page(200, HEADING);
    assert_eq!(client.log_in(GRACE, &phone.code_at(app.unix_time())).await, Outcome::Accept);
}

#[tokio::test]
async fn owner_unlocks_an_application_after_a_step_up() {
    let (app, client) = portal().await;
    let mut ada = Owner::sign_up(&app, ADA).await;
    guess(&app, &client, &ada, FAILURES_FOR_LOCKOUT).await;
    assert_eq!(emailed_link(&app, ADA, "An application is locked").await, "/account");
    ada.browser = ada.sign_in_again(&app, ADA).await;
    let export = ada.browser.post_form(forms::EXPORT, &[]).await.json();
    assert_eq!(export["locked_applications"], json!(["VPN"]));

    app.advance(STALE_SECS);
    let page = open_tile(&mut ada.browser, "Locked after wrong codes").await;
    let step_up = ada.browser.submit(&page, UNLOCK, &[]).await;
    step_up.page(200, "Confirm it’s you");
    assert_eq!(step_up.texts("main dd")[1..], ["VPN"]);
    assert_eq!(client.log_in(ADA, &ada.next_code(&app)).await, Outcome::Reject);

    let code = ada.next_code(&app);
    let page = ada.browser.submit(&step_up, forms::STEP_UP, &[("code", &code)]).await;
    page.page(200, HEADING);
    assert!(page.text().contains("VPN is unlocked.") && !page.has_form(UNLOCK), "{}", page.text());
    assert_eq!(client.log_in(ADA, &ada.next_code(&app)).await, Outcome::Accept);

    let activity = ada.browser.open("/account/activity").await.text();
    for event in ["Locked after too many wrong codes: VPN", "Unlocked: VPN", "Account created"] {
        assert!(activity.contains(event), "refusals do not hide “{event}”: {activity}");
    }
}

#[tokio::test]
async fn activity_and_export_say_why_an_attempt_was_refused() {
    let (app, client) = portal().await;
    let mut ada = Owner::sign_up(&app, ADA).await;
    let code = ada.next_code(&app);
    assert_eq!(client.log_in(ADA, &code).await, Outcome::Accept);
    assert_eq!(client.log_in(ADA, &code).await, Outcome::Reject);

    let activity = ada.browser.open("/account/activity").await.text();
    for event in ["Code accepted for VPN", "Refused for VPN: the code was used before"] {
        assert!(activity.contains(event), "{activity}");
    }
    let export = ada.browser.post_form(forms::EXPORT, &[]).await.json();
    let refused = export["activity"].as_array().expect("a list").iter().find(|it| it["what"] == "RadiusRefused");
    let refused = refused.expect("a refusal");
    assert_eq!((&refused["application"], &refused["reason"]), (&json!("VPN"), &json!("replayed_code")));
}
