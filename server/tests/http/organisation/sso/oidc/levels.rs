//! What an application and its request demand of a session, and what the ID token says about it.

use postern_applications::ApplicationFields;
use postern_testing::Authenticator;
use reqwest::Method;
use serde_json::{Value, json};
use testkit::Phone;
use testkit::account::{
    ADA, GRACE, Owner, codes_sent_to, forms, pass_email_step_on, pass_totp_step, pending_sign_in, signed_in,
    wait_for_code,
};
use testkit::app::{Backend, TestApp};
use testkit::browser::Browser;

use super::client::{ALL_SCOPES, Client, LEVELS, SILENT, Tokens, assert_error, create_group, portal, settings};
use crate::sign_in::step_up::add_key;

/// The flags "backup eligible" and "backed up" of the authenticator data.
const SYNCED: u8 = 0x18;

fn authentication(tokens: &Tokens) -> Value {
    json!(["acr", "amr", "auth_time"].map(|name| &tokens.claims[name]))
}

/// Verifies a key through the API at `path`.
pub async fn verify_key(browser: &mut Browser, path: &str, key: &mut Authenticator) {
    let options = browser.api_post(path, json!({})).await.expect(200);
    let assertion = key.get(&options, &browser.origin, |_| {});
    browser.api(Method::PUT, path, assertion).await.expect(200);
}

#[tokio::test]
async fn default_minimum_level_leads_to_enrolment_whatever_the_request_says() {
    let (app, _, mut browser) = portal().await;
    let client = Client::register(&app, ApplicationFields { level: None, ..settings("Notes") }).await;

    for acr_values in ["", LEVELS[0], "urn:postern:level:0", "unknown"] {
        assert_eq!(client.error(&mut browser, &[SILENT, ("acr_values", acr_values)]).await, "interaction_required");
    }

    let card = client.authorize(&mut browser, &[("acr_values", LEVELS[0])]).await;
    assert!(card.text().contains("To open Notes, you need a passkey or an authenticator app."), "{}", card.text());

    let scan = browser.submit(&card, "/forms/account/totp/begin", &[]).await;
    let uri = scan.attribute("a[href^='otpauth:']", "href").expect("a link");
    let code = Phone::scan(&uri).code_at(app.unix_time());
    let codes = browser.post(&scan, "/forms/account/totp/check", &[("code", &code)]).await;
    codes.page(200, "Save your recovery codes");

    let restored = browser.get(&scan.form_url("/forms/account/totp/check").expect("a form")).await;
    let saved = browser.post(&codes, testkit::account::forms::KEEP_CODES, &[]).await;
    assert_eq!(restored.location(), saved.location(), "a discarded tab continues there too");

    let tokens = client.finish(&browser.follow(saved).await).await;
    assert_eq!(authentication(&tokens), json!([LEVELS[0], ["mfa", "otp"], app.unix_time()]));
}

#[tokio::test]
async fn acr_values_lead_to_step_up_and_acr_names_the_requested_level() {
    let app = TestApp::open(Backend::Embedded).await;
    let client = Client::register(&app, settings("Wiki")).await;
    let mut owner = Owner::sign_up(&app, ADA).await;
    let mut browser = owner.sign_in_again(&app, ADA).await;
    let mut key = Authenticator::new(1);
    let tokens = client.sign_in(&mut browser, &[]).await;
    assert_eq!(authentication(&tokens), json!([LEVELS[1], ["mfa", "otp"], app.unix_time()]));
    let level_3 = ("acr_values", LEVELS[2]);
    client.authorize(&mut browser, &[level_3]).await.page(200, "Add a passkey");

    add_key(&mut owner.browser, &mut key).await;
    assert_eq!(client.error(&mut browser, &[level_3, SILENT]).await, "interaction_required");
    let page = client.authorize(&mut browser, &[level_3]).await;
    assert!(
        page.text().contains("open Wiki, you need to confirm it’s you") && !page.has_form(forms::STEP_UP),
        "{page:?}"
    );
    app.advance(20);
    let options = browser.api_post("/security-keys/authentication", json!({})).await.expect(200);
    let answer = key.get(&options, &browser.origin, |_| {}).to_string();
    let back = browser.submit(&page, "/forms/step-up/security-key", &[("answer", &answer)]).await;
    assert_eq!(authentication(&client.finish(&back).await), json!([LEVELS[2], ["hwk", "mfa", "otp"], app.unix_time()]));

    let [one, two, three] = LEVELS;
    for (acr_values, acr) in [("", three), (one, one), (two, two), (&format!("unknown {two} {three}"), two)] {
        assert_eq!(client.sign_in(&mut browser, &[("acr_values", acr_values)]).await.claims["acr"], acr);
    }
}

#[tokio::test]
async fn email_code_and_passkey_are_reported_as_what_they_are() {
    let (app, client, mut ada) = portal().await;

    assert_eq!(authentication(&client.sign_in(&mut ada, &[]).await), json!([LEVELS[0], ["otp"], app.unix_time()]));

    let synced = Authenticator { backup: SYNCED, ..Authenticator::new(2) };
    for (mut owner, mut key, amr) in
        [(ada, Authenticator::new(1), ["hwk", "mfa"]), (signed_in(&app, GRACE).await, synced, ["mfa", "swk"])]
    {
        add_key(&mut owner, &mut key).await;
        app.advance(60);
        let mut browser = app.browser();
        verify_key(&mut browser, "/passkeys/authentication", &mut key).await;
        assert_eq!(authentication(&client.sign_in(&mut browser, &[]).await), json!([LEVELS[2], amr, app.unix_time()]));
    }
}

#[tokio::test]
async fn key_that_is_not_approved_is_not_reported_as_a_key() {
    let app = TestApp::open(Backend::Embedded).await;
    let client = Client::register(&app, settings("Wiki")).await;
    let mut owner = Owner::sign_up(&app, ADA).await;
    add_key(&mut owner.browser, &mut Authenticator::new(1)).await;
    let mut phisher = owner.sign_in_again(&app, ADA).await;

    for mut key in [Authenticator::new(2), Authenticator { backup: SYNCED, ..Authenticator::new(3) }] {
        add_key(&mut phisher, &mut key).await;
        assert_eq!(client.sign_in(&mut phisher, &[]).await.claims["amr"], json!(["mfa", "otp"]));
        let mut browser = app.browser();
        verify_key(&mut browser, "/passkeys/authentication", &mut key).await;
        let tokens = client.sign_in(&mut browser, &[]).await;
        assert_eq!(authentication(&tokens), json!([LEVELS[1], ["mfa"], app.unix_time()]));
    }
}

#[tokio::test]
async fn remembered_session_reports_its_real_sign_in_and_is_not_fresh() {
    let app = TestApp::open(Backend::Embedded).await;
    let client = Client::register(&app, ApplicationFields { level: Some(2), ..settings("Wiki") }).await;
    let owner = Owner::sign_up(&app, ADA).await;
    let mut browser = owner.sign_in_and_stay(&app, ADA).await;
    let signed_in = json!([LEVELS[1], ["mfa", "otp"], app.unix_time()]);
    app.advance(24 * 3_600);

    for request in [&[SILENT][..], &[("max_age", "172800")]] {
        assert_eq!(authentication(&client.sign_in(&mut browser, request).await), signed_in);
    }
    assert!(client.authorize(&mut browser, &[("prompt", "login")]).await.has_form(forms::STEP_UP));

    let page = client.authorize(&mut browser, &[("max_age", "600")]).await;
    let back = browser.submit(&page, forms::STEP_UP, &[("code", &owner.next_code(&app))]).await;
    assert_eq!(authentication(&client.finish(&back).await), json!([LEVELS[1], ["mfa", "otp"], app.unix_time()]));
}

#[tokio::test]
async fn sign_in_gives_no_code_before_the_second_factor_and_meets_prompt_login() {
    let app = TestApp::open(Backend::Embedded).await;
    let client = Client::register(&app, settings("Wiki")).await;
    let owner = Owner::sign_up(&app, ADA).await;

    assert_eq!(client.error(&mut pending_sign_in(&app, ADA).await, &[SILENT]).await, "login_required");

    app.advance(721);
    let mut browser = app.browser();
    let page = client.authorize(&mut browser, &[("prompt", "login")]).await;
    let page = pass_email_step_on(&app, &mut browser, &page, ADA).await;
    let back = pass_totp_step(&mut browser, &page, &owner.next_code(&app)).await;
    assert_eq!(authentication(&client.finish(&back).await), json!([LEVELS[1], ["mfa", "otp"], app.unix_time()]));
}

#[tokio::test]
async fn prompt_login_takes_an_email_code_if_there_is_no_second_factor() {
    let (app, client, mut browser) = portal().await;
    app.advance(60);
    let page = client.authorize(&mut browser, &[("prompt", "login")]).await;
    let before = codes_sent_to(&app, ADA).len();
    let page = browser.submit(&page, forms::STEP_UP_SEND, &[]).await;

    app.advance(20);
    let back = browser.submit(&page, forms::STEP_UP_CHECK, &[("code", &wait_for_code(&app, ADA, before).await)]).await;
    assert_eq!(authentication(&client.finish(&back).await), json!([LEVELS[0], ["otp"], app.unix_time()]));
}

#[tokio::test]
async fn freshness_cannot_be_relaxed_by_max_age_or_bypassed_by_refresh() {
    let app = TestApp::open(Backend::Embedded).await;
    let client = Client::register(&app, settings("Wiki")).await;
    let mut owner = Owner::sign_up(&app, ADA).await;
    let earlier = client.sign_in(&mut owner.browser, &[ALL_SCOPES]).await;

    let fresh = ApplicationFields { fresh: Some(600), ..settings("Wiki") };
    app.services().organisation.management.applications().change("Wiki", &fresh).await.expect("valid settings");
    assert_error(&client.refresh(&earlier.refresh).await, 400, "invalid_grant");

    app.advance(600);
    let tokens = client.sign_in(&mut owner.browser, &[ALL_SCOPES]).await;
    assert_eq!((&*tokens.refresh, &tokens.body["scope"]), ("", &json!("openid profile email groups")));
    assert_eq!(client.error(&mut owner.browser, &[SILENT, ("max_age", "599")]).await, "login_required");

    app.advance(1);
    for max_age in ["", "10000", "18446744073709551615"] {
        assert_eq!(client.error(&mut owner.browser, &[SILENT, ("max_age", max_age)]).await, "login_required");
    }

    let page = client.authorize(&mut owner.browser, &[]).await;
    let code = owner.next_code(&app);
    let back = owner.browser.submit(&page, forms::STEP_UP, &[("code", &code)]).await;
    assert_eq!(client.finish(&back).await.claims["auth_time"], app.unix_time());
}

#[tokio::test]
async fn who_admits_addresses_domains_and_groups() {
    let (app, client, mut browser) = portal().await;
    let admin = &app.services().organisation.management;
    admin.groups().add_member(&ADA, &"staff".parse().expect("a group name")).await.expect("an account");
    create_group(&app, "payroll").await;
    signed_in(&app, GRACE).await;

    for (who, is_admitted) in [
        (ADA, true),
        ("@example.org", true),
        ("group:staff", true),
        (GRACE, false),
        ("@example.net", false),
        ("group:payroll", false),
    ] {
        let fields = ApplicationFields { who: Some(vec![who.into()]), ..settings("Wiki") };
        admin.applications().change("Wiki", &fields).await.expect("valid settings");

        if is_admitted {
            client.code(&mut browser, &[]).await;
        } else {
            client.authorize(&mut browser, &[]).await.page(403, "You do not have access to Wiki");
            assert_eq!(client.error(&mut browser, &[SILENT]).await, "access_denied", "{who}");
        }
    }
}
