//! A sign-in ends in the application, whichever method is used and however long it takes.

use postern_applications::ApplicationFields;
use postern_testing::Authenticator;
use serde_json::json;
use testkit::account::{ADA, Owner, codes_sent_to, forms, pass_email_step_on, pass_totp_step, wait_for_code};
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};
use testkit::redis::RedisServer;
use testkit::wait::until;

use super::client::{
    AUTHORIZE, CONFIRM, Client, LOGOUT, MINUTE, PKCE, SIGNED_OUT, click, destination, navigate, portal, portal_on,
    settings, url,
};
use crate::sign_in::step_up::add_key;

const LOGIN: (&str, &str) = ("prompt", "login");
const START_PAGE: &str = "https://wiki.example.org/";

/// Submits a form that sends a code to Ada. Returns the next page and the code.
async fn request_code(app: &TestApp, browser: &mut Browser, page: &TestResponse, form: &str) -> (TestResponse, String) {
    let before = codes_sent_to(app, ADA).len();
    let inputs: &[_] = if form == forms::SEND { &[("address", ADA)] } else { &[] };
    let page = browser.submit(page, form, inputs).await;
    (page, wait_for_code(app, ADA, before).await)
}

/// Returns the URL of a sign-in page, as the browser's history has it.
fn address_of(page: &TestResponse) -> String {
    page.attribute("form.languages [name=page]", "value").expect("the URL of the page")
}

#[tokio::test]
async fn each_application_finds_the_waiting_code_of_a_sign_in_or_step_up() {
    let (app, wiki, _) = portal().await;
    let notes = Client::register(&app, settings("Notes")).await;
    let mut browser = app.browser();
    for (send, check) in [(forms::SEND, forms::CHECK), (forms::STEP_UP_SEND, forms::STEP_UP_CHECK)] {
        app.advance(MINUTE);
        let page = wiki.authorize(&mut browser, &[LOGIN]).await;
        let (_, code) = request_code(&app, &mut browser, &page, send).await;

        let wiki_tab = wiki.authorize(&mut browser, &[LOGIN]).await;
        let notes_tab = notes.authorize(&mut browser, &[LOGIN]).await;
        app.advance(MINUTE);
        wiki.finish(&browser.submit(&wiki_tab, check, &[("code", &code)]).await).await;
        notes.finish(&browser.submit(&notes_tab, check, &[("code", &code)]).await).await;
    }
}

#[tokio::test]
async fn tab_that_is_restored_after_11_minutes_offers_a_new_code_and_keeps_the_application() {
    let (app, client, _) = portal().await;
    let mut browser = app.browser();
    for (send, resend, check) in
        [(forms::SEND, forms::RESEND, forms::CHECK), (forms::STEP_UP_SEND, forms::STEP_UP_SEND, forms::STEP_UP_CHECK)]
    {
        app.advance(MINUTE);
        let page = client.authorize(&mut browser, &[LOGIN]).await;
        let (page, _) = request_code(&app, &mut browser, &page, send).await;

        app.advance(11 * MINUTE);
        let restored = browser.open(&address_of(&page)).await;
        let (page, code) = request_code(&app, &mut browser, &restored, resend).await;
        client.finish(&browser.submit(&page, check, &[("code", &code)]).await).await;
    }
}

#[tokio::test]
async fn email_code_that_another_tab_has_passed_leads_to_the_second_factor_without_an_error() {
    let app = TestApp::open(Backend::Embedded).await;
    let client = Client::register(&app, settings("Wiki")).await;
    let owner = Owner::sign_up(&app, ADA).await;
    let mut browser = app.browser();
    let page = client.authorize(&mut browser, &[]).await;
    let (first_tab, code) = request_code(&app, &mut browser, &page, forms::SEND).await;
    let second_tab = client.authorize(&mut browser, &[]).await;
    let second_step = browser.submit(&second_tab, forms::CHECK, &[("code", &code)]).await;

    let page = browser.submit(&first_tab, forms::CHECK, &[("code", &code)]).await;
    assert_eq!(page.text(), second_step.text());
    client.finish(&pass_totp_step(&mut browser, &page, &owner.next_code(&app)).await).await;
}

#[tokio::test]
async fn page_that_was_open_for_an_hour_ends_at_the_start_page_of_the_application() {
    let (app, client, _) = portal().await;

    for is_reloaded in [false, true] {
        let mut browser = app.browser();
        let mut page = client.authorize(&mut browser, &[]).await;
        app.advance(62 * MINUTE);
        if is_reloaded {
            page = browser.open(&address_of(&page)).await;
        }

        let last = pass_email_step_on(&app, &mut browser, &page, ADA).await;

        assert_eq!(destination(&last).as_deref(), Some(START_PAGE));
        client.sign_in(&mut browser, &[]).await;
    }
}

#[tokio::test]
async fn native_application_gets_its_response_after_an_hour() {
    let (app, _, _) = portal().await;

    for (name, uri) in [("Photos", "app.photos:/callback"), ("Terminal", "http://127.0.0.1/callback")] {
        let fields = ApplicationFields { redirect_uris: Some(vec![uri.to_owned()]), ..settings(name) };
        let client = Client::register_public(&app, fields).await;
        let mut browser = app.browser();
        let page = client.authorize(&mut browser, &PKCE).await;

        app.advance(62 * MINUTE);
        let question = pass_email_step_on(&app, &mut browser, &page, ADA).await;
        client.code_in(&browser.post(&question, CONFIRM, &[]).await);
    }
}

#[tokio::test]
async fn double_click_on_an_old_page_sends_one_code() {
    let (app, client, _) = portal().await;
    let mut browser = app.browser();
    let page = client.authorize(&mut browser, &[]).await;
    app.advance(62 * MINUTE);

    // The browser discards the response to the first click.
    let (_, code) = request_code(&app, &mut browser.clone(), &page, forms::SEND).await;
    let page = browser.submit(&page, forms::SEND, &[("address", ADA)]).await;
    let last = browser.submit(&page, forms::CHECK, &[("code", &code)]).await;

    assert_eq!(destination(&last).as_deref(), Some(START_PAGE));
}

#[tokio::test]
async fn code_and_second_factor_get_their_full_time_at_the_end_of_a_session() {
    let app = TestApp::open(Backend::Embedded).await;
    let client = Client::register(&app, settings("Wiki")).await;
    let owner = Owner::sign_up(&app, ADA).await;

    for is_resent in [false, true] {
        let mut browser = app.browser();
        browser.open("/").await;
        app.advance(40 * MINUTE);
        let mut page = client.authorize(&mut browser, &[]).await;
        if is_resent {
            (page, _) = request_code(&app, &mut browser, &page, forms::SEND).await;
        }
        app.advance(19 * MINUTE + 30);
        let form = if is_resent { forms::RESEND } else { forms::SEND };
        let (page, code) = request_code(&app, &mut browser, &page, form).await;
        app.advance(5 * MINUTE - 1);
        let page = browser.submit(&page, forms::CHECK, &[("code", &code)]).await;

        app.advance(10 * MINUTE - 1);
        client.finish(&pass_totp_step(&mut browser, &page, &owner.phone.code_at(app.unix_time())).await).await;
    }
}

#[tokio::test]
async fn later_steps_of_an_old_page_start_again_with_the_application() {
    let app = TestApp::open(Backend::Embedded).await;
    let client = Client::register(&app, settings("Wiki")).await;
    Owner::sign_up(&app, ADA).await;
    let mut browser = app.browser();
    let page = client.authorize(&mut browser, &[]).await;
    let (code_page, code) = request_code(&app, &mut browser, &page, forms::SEND).await;
    let factor_page = browser.submit(&code_page, forms::CHECK, &[("code", &code)]).await;
    app.advance(62 * MINUTE);
    let code = [("code", "123456")];

    for (page, form, inputs) in [
        (&code_page, forms::CHECK, &code[..]),
        (&code_page, forms::RESEND, &[]),
        (&factor_page, forms::TOTP, &code),
        (&factor_page, forms::SWITCH_EMAIL, &[]),
    ] {
        let page = browser.clone().submit(page, form, inputs).await;
        assert!(page.has_form(forms::SEND) && page.text().contains("Sign in to Wiki"), "{form}: {}", page.text());
    }
}

#[tokio::test]
async fn passkey_works_on_an_old_page() {
    let (app, client, mut ada) = portal().await;
    let mut key = Authenticator::new(1);
    add_key(&mut ada, &mut key).await;
    let mut browser = app.browser();
    let page = client.authorize(&mut browser, &[]).await;

    app.advance(62 * MINUTE);
    let options = browser.api_post("/passkeys/authentication", json!({})).await.expect(200);
    let answer = key.get(&options, &browser.origin, |_| {}).to_string();
    let last = browser.submit(&page, "/forms/sign-in/passkey", &[("answer", &answer)]).await;

    assert_eq!(destination(&last).as_deref(), Some(START_PAGE), "{}", last.text());
}

#[tokio::test]
async fn late_form_does_not_replace_the_cookie_of_a_completed_sign_in() {
    let (app, client, _) = portal().await;
    let mut browser = app.browser();
    let page = client.authorize(&mut browser, &[]).await;
    let (page, code) = request_code(&app, &mut browser, &page, forms::SEND).await;
    let mut in_flight = browser.clone();
    browser.submit(&page, forms::CHECK, &[("code", &code)]).await;

    let late = in_flight.post_form(forms::RESEND, &[]).await;

    assert_eq!(late.status, 303);
    assert!(late.cookies().iter().all(|cookie| cookie.starts_with("postern-message=")), "{late:?}");
}

#[tokio::test]
async fn going_back_after_a_sign_in_links_to_the_application_without_a_new_code() {
    let (app, client, _) = portal().await;
    let mut browser = app.browser();
    let page = client.authorize(&mut browser, &[]).await;
    pass_email_step_on(&app, &mut browser, &page, ADA).await;
    // Until the application has redeemed a code, it still waits for one.
    client.finish(&browser.open(&address_of(&page)).await).await;

    let back = browser.open(&address_of(&page)).await;
    back.page(200, "You are signed in");
    assert_eq!((destination(&back), back.attribute("main > a", "href").as_deref()), (None, Some(START_PAGE)));
    client.sign_in(&mut browser, &[]).await;
}

#[tokio::test]
async fn help_page_keeps_the_application() {
    let (app, client, _) = portal().await;
    let mut browser = app.browser();
    let page = client.authorize(&mut browser, &[]).await;
    let help = click(&mut browser, &page, "main .links a").await;
    help.page(200, "Help with signing in");
    let page = click(&mut browser, &help, "main a.button.filled").await;
    client.finish(&pass_email_step_on(&app, &mut browser, &page, ADA).await).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn trying_again_after_an_outage_keeps_the_application() {
    let (mut app, client, _) = portal_on(Backend::Redis(RedisServer::start_durable())).await;
    let mut browser = app.browser();
    let page = client.authorize(&mut browser, &[]).await;
    let mut tabs = [browser.clone(), browser.clone(), browser.clone()];
    let [first, second, third] = &mut tabs;
    let request = url(AUTHORIZE, &client.parameters(&[]));
    let address = address_of(&page);

    app.redis().stop();
    let errors =
        tokio::join!(first.get(&request), second.get(&address), third.post(&page, forms::SEND, &[("address", ADA)]));
    app.redis().start_again();
    until("the store is back", async || browser.clone().get("/sign-in").await.status == 200).await;

    for error in <[TestResponse; 3]>::from(errors) {
        error.page(503, "temporarily unavailable");
        let page = click(&mut browser, &error, "main a.button").await;
        assert!(
            page.has_form(forms::SEND) && page.text().contains("Sign in to Wiki"),
            "{}: {}",
            error.path,
            page.text()
        );
    }
}

#[tokio::test]
async fn logout_that_is_confirmed_after_the_session_ended_returns_to_the_application() {
    let (app, client, mut browser) = portal().await;
    let request = url(LOGOUT, &[("client_id", &client.id), ("post_logout_redirect_uri", SIGNED_OUT)]);
    let page = navigate(&mut browser, &request).await;
    app.advance(62 * MINUTE);
    assert_eq!(destination(&browser.post(&page, "/forms/oidc/logout", &[]).await).as_deref(), Some(SIGNED_OUT));
}
