//! Forward auth: the return address of each tab, interrupted forms, refusals and the sign-out page.

use postern_testing::Authenticator;
use testkit::account::{ADA, Owner, decline_passkey, forms, new_recovery_codes, pass_email_step_on, signed_in};
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};

use crate::organisation::sso::forward_auth::flow::{
    FAMILIES, ProxyFamily, assert_allowed, assert_returns_to, auth_request, navigate, open, portal_path, send,
};
use crate::sign_in::step_up::add_key;

const WIKI: &str = "https://wiki.example.org/one";

/// Opens an application in a new tab, and follows the redirects to the portal.
async fn open_tab(app: &TestApp, browser: &mut Browser, address: &str) -> TestResponse {
    let redirect = navigate(app, browser, address).await;
    browser.open(&portal_path(&redirect)).await
}

/// Follows a link to the portal.
async fn click(browser: &mut Browser, page: &TestResponse, selector: &str) -> TestResponse {
    let href = page.attribute(selector, "href").unwrap_or_else(|| panic!("no {selector}: {}", page.body));
    browser.open(href.trim_start_matches("https://door.example.org")).await
}

/// Sends the auth subrequest for a form that the page `referer` posts to the wiki.
async fn post_form(app: &TestApp, browser: &Browser, path: &str, referer: &str, site: &str) -> TestResponse {
    let request =
        auth_request(app, browser, ProxyFamily::Forwarded, "POST", &format!("https://wiki.example.org{path}"));
    let headers =
        [("accept", "text/html"), ("sec-fetch-mode", "navigate"), ("sec-fetch-site", site), ("referer", referer)];
    send(headers.into_iter().fold(request, |request, (name, value)| request.header(name, value))).await
}

/// Starts a portal where Ada has an account, and returns a browser that is not signed in.
async fn signed_out() -> (TestApp, tempfile::NamedTempFile, Browser) {
    let (app, rules) = open(Backend::Embedded, &[]).await;
    signed_in(&app, ADA).await;
    app.advance(60);
    let browser = app.browser();
    (app, rules, browser)
}

#[tokio::test(flavor = "multi_thread")]
async fn each_tab_returns_to_its_own_url() {
    let (app, _rules, mut browser) = signed_out().await;
    let urls = [WIKI, "https://wiki.example.org/two", "https://wiki.example.org/three"];
    let first = open_tab(&app, &mut browser, urls[0]).await;
    let second = open_tab(&app, &mut browser, urls[1]).await;
    let third = open_tab(&app, &mut browser, urls[2]).await;
    let portal_tab = browser.open("/sign-in").await;
    assert!(first.text().contains("wiki.example.org") && !portal_tab.text().contains("wiki.example.org"));

    assert_returns_to(&pass_email_step_on(&app, &mut browser, &first, ADA).await, urls[0]);
    let second_url = second.attribute("form.languages [name=page]", "value").expect("the URL of the page");
    assert_returns_to(&browser.open(&second_url).await, urls[1]);
    assert_returns_to(&browser.submit(&third, forms::SEND, &[("address", ADA)]).await, urls[2]);
    browser.open("/sign-in").await.page(200, "Your applications");
}

#[tokio::test(flavor = "multi_thread")]
async fn return_address_survives_errors_and_choice_of_factor() {
    let (app, _rules) = open(Backend::Embedded, &[]).await;
    let mut owner = Owner::sign_up(&app, ADA).await;
    add_key(&mut owner.browser, &mut Authenticator::new(1)).await;
    let mut browser = app.browser();
    let page = open_tab(&app, &mut browser, WIKI).await;
    app.advance(7_200);
    let page = browser.submit(&page, forms::SEND, &[("address", "ada@")]).await;
    browser.cookies.clear();

    let page = pass_email_step_on(&app, &mut browser, &page, ADA).await;
    let page = click(&mut browser, &page, "a[href*='with=totp']").await;
    let page = browser.submit(&page, forms::TOTP, &[("code", "1")]).await;
    assert_returns_to(&browser.submit(&page, forms::TOTP, &[("code", &owner.next_code(&app))]).await, WIKI);
}

#[tokio::test(flavor = "multi_thread")]
async fn steps_for_a_lost_device_end_in_the_application() {
    const GUIDE: &str = "Lost a phone or passkey?";
    let (app, _rules) = open(Backend::Embedded, &[]).await;
    let mut owner = Owner::sign_up(&app, ADA).await;
    let codes = new_recovery_codes(&mut owner.browser).await;
    let mut browser = app.browser();
    let page = open_tab(&app, &mut browser, WIKI).await;
    let page = pass_email_step_on(&app, &mut browser, &page, ADA).await;
    let page = click(&mut browser, &page, "a[href*='with=recovery']").await;
    let page = browser.submit(&page, forms::RECOVERY, &[("code", &codes[0])]).await;
    page.page(200, GUIDE);

    let page = browser.submit(&page, forms::SIGN_OUT_DEVICE, &[]).await;
    page.page(200, GUIDE);
    let page = click(&mut browser, &page, "#add a[href^='/account/add']").await;
    page.page(200, "Add a sign-in method");
    let page = click(&mut browser, &page, "main a[href^='/account/lost']").await;
    page.page(200, GUIDE);
    assert_returns_to(&click(&mut browser, &page, "main .actions a").await, WIKI);
}

#[tokio::test(flavor = "multi_thread")]
async fn both_answers_to_passkey_offer_lead_to_application() {
    let (app, _rules) = open(Backend::Embedded, &[]).await;
    let owner = Owner::sign_up(&app, ADA).await;
    let mut browser = app.browser();
    let page = open_tab(&app, &mut browser, WIKI).await;
    let page = pass_email_step_on(&app, &mut browser, &page, ADA).await;
    let offer = browser.submit(&page, forms::TOTP, &[("code", &owner.next_code(&app))]).await;

    assert_returns_to(&decline_passkey(&mut browser, &offer).await, WIKI);

    let options = browser.api_post("/security-keys/registration", serde_json::json!({})).await.expect(200);
    let answer = Authenticator::new(1).create(&options, &browser.origin, |_| {}).to_string();
    let codes = browser.post(&offer, "/forms/account/passkey", &[("answer", &answer)]).await;
    assert_returns_to(&browser.submit(&codes, forms::KEEP_CODES, &[]).await, WIKI);
}

#[tokio::test(flavor = "multi_thread")]
async fn each_tab_returns_to_its_own_url_after_step_up() {
    let (app, _rules) = open(Backend::Embedded, &[]).await;
    let mut owner = Owner::sign_up(&app, ADA).await;
    app.advance(601);
    let urls = ["https://code.example.org/1", "https://code.example.org/2"];
    let first = open_tab(&app, &mut owner.browser, urls[0]).await;
    let second = open_tab(&app, &mut owner.browser, urls[1]).await;

    let code = owner.next_code(&app);
    assert_returns_to(&owner.browser.submit(&first, forms::STEP_UP, &[("code", &code)]).await, urls[0]);
    let second_url = second.attribute("form.languages [name=page]", "value").expect("the URL of the page");
    assert_returns_to(&owner.browser.open(&second_url).await, urls[1]);
}

#[tokio::test(flavor = "multi_thread")]
async fn url_of_up_to_4000_bytes_arrives_whole() {
    let (app, _rules, mut browser) = signed_out().await;
    let url = |len: usize| format!("https://wiki.example.org/explore?q={}", "x".repeat(len - "/explore?q=".len()));
    let page = open_tab(&app, &mut browser, &url(4_000)).await;
    assert_returns_to(&pass_email_step_on(&app, &mut browser, &page, ADA).await, &url(4_000));

    let stranger = app.browser();
    let redirect = navigate(&app, &stranger, &url(4_001)).await;
    assert_returns_to(&browser.open(&portal_path(&redirect)).await, "https://wiki.example.org/explore");
    let action = format!("/{}", "x".repeat(399));
    let page = post_form(&app, &stranger, &action, &url(4_000), "same-origin").await;
    assert_returns_to(&click(&mut browser, &page, "main > a").await, &url(4_000));
}

#[tokio::test(flavor = "multi_thread")]
async fn tabs_that_open_at_once_are_not_a_redirect_loop() {
    let (app, _rules) = open(Backend::Embedded, &[]).await;
    let mut browser = signed_in(&app, ADA).await;
    let without_cookie = browser.clone();

    for urls in [[1, 2, 3, 4, 5], [6; 5]] {
        for url in urls.map(|page| format!("https://wiki.example.org/{page}")) {
            let redirect = navigate(&app, &without_cookie, &url).await;
            assert_returns_to(&browser.open(&portal_path(&redirect)).await, &url);
        }
        app.advance(60);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn forged_return_address_is_ignored() {
    let (app, _rules, mut browser) = signed_out().await;
    let ticket = portal_path(&navigate(&app, &browser, WIKI).await).replace("/gate?ticket=", "");
    let mut ada = signed_in(&app, ADA).await;

    for forged in ["https://evil.example/", "//evil.example", "/api-keys", &ticket] {
        let page = browser.open(&format!("/sign-in?return={forged}")).await;
        assert!(page.attributes("form", "action").iter().all(|action| !action.contains('?')), "{forged}");
        assert_eq!(ada.get(&format!("/sign-in?return={forged}")).await.location().as_deref(), Some("/account"));
        assert_eq!(ada.get(&format!("/gate?return={forged}")).await.status, 410);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn script_that_accepts_html_gets_401_instead_of_redirect() {
    let (app, _rules) = open(Backend::Embedded, &[]).await;

    for family in FAMILIES {
        for (mode, is_redirected) in [("cors", false), ("no-cors", false), ("navigate", true), ("same-origin", true)] {
            let request = auth_request(&app, &app.browser(), family, "GET", WIKI).header("sec-fetch-mode", mode);

            let response = send(request.header("accept", "text/html, application/xhtml+xml")).await;

            assert_eq!(response.header("location").is_some(), is_redirected, "{mode}");
            if !is_redirected {
                response.problem(401, "sign-in-needed");
            }
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn form_without_session_gets_page_that_leads_back_after_sign_in() {
    let (app, _rules, mut browser) = signed_out().await;
    let page = post_form(&app, &browser, "/save", WIKI, "same-origin").await;
    page.page(401, "Your form was not sent");
    assert!(page.text().contains("reload this page") && page.header("www-authenticate").is_none(), "{page:?}");
    assert_eq!(page.attribute("main > a", "target").as_deref(), Some("_blank"));
    let sign_in = click(&mut browser, &page, "main > a").await;
    assert_returns_to(&pass_email_step_on(&app, &mut browser, &sign_in, ADA).await, WIKI);
    assert_allowed(&post_form(&app, &browser, "/save", WIKI, "same-origin").await, ADA, "1");

    for referer in ["https://evil.example/", "https://wiki.example.org:8443/", "https://wiki.example.org@evil.example/"]
    {
        let page = post_form(&app, &app.browser(), "/save", referer, "cross-site").await;
        assert!(!page.text().contains("reload"), "{}", page.text());
        assert_returns_to(&click(&mut browser, &page, "main > a").await, "https://wiki.example.org/");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn form_with_stricter_rule_than_its_page_leads_to_step_up() {
    let (app, _rules) = open(Backend::Embedded, &[]).await;
    let mut owner = Owner::sign_up(&app, ADA).await;
    open_tab(&app, &mut owner.browser, WIKI).await;

    app.advance(601);
    let page = post_form(&app, &owner.browser, "/settings", WIKI, "same-origin").await;
    page.page(401, "Your form was not sent");
    assert!(page.text().contains("confirm it’s you") && page.text().contains(ADA), "{}", page.text());

    let step_up = click(&mut owner.browser, &page, "main > a").await;
    post_form(&app, &owner.browser, "/settings", WIKI, "same-origin").await.page(401, "Your form was not sent");
    let code = owner.next_code(&app);
    assert_returns_to(&owner.browser.submit(&step_up, forms::STEP_UP, &[("code", &code)]).await, WIKI);
    assert_allowed(&post_form(&app, &owner.browser, "/settings", WIKI, "same-origin").await, ADA, "2");
}

#[tokio::test(flavor = "multi_thread")]
async fn refusal_names_the_account_and_what_is_missing() {
    let (app, _rules) = open(Backend::Embedded, &[]).await;
    let mut ada = signed_in(&app, ADA).await;
    let before_cookie = ada.clone();
    open_tab(&app, &mut ada, WIKI).await;
    for (url, on_page, in_problem) in [
        ("https://books.example.org/", "not on the access list", "not on the access list"),
        ("https://hr.example.org/", "members of the group payroll", "these groups: payroll"),
        ("https://code.example.org/", "To open code.example.org", "needs level 2"),
    ] {
        let at_portal = open_tab(&app, &mut before_cookie.clone(), url).await.text();
        let problem = send(auth_request(&app, &ada, ProxyFamily::Original, "GET", url)).await.body;
        for (text, reason) in [(at_portal, on_page), (problem, in_problem)] {
            assert!(text.contains(ADA) && text.contains(reason) && !text.contains("grace"), "{text}");
        }
    }
    assert!(!navigate(&app, &ada, "https://other.example.org/").await.body.contains(ADA));

    let refusal = navigate(&app, &ada, "https://books.example.org/a").await;
    let page = click(&mut ada, &refusal, ".account a").await;
    let signed_out = ada.post(&page, forms::SIGN_OUT, &[]).await;
    assert_eq!(signed_out.header("clear-site-data"), Some("\"storage\""));
    let page = ada.follow(signed_out).await;
    assert!(page.text().contains("Sign in to books.example.org"), "{}", page.text());
}

#[tokio::test(flavor = "multi_thread")]
async fn unusual_characters_pass_where_every_reading_meets_the_same_rule() {
    let (app, _rules) = open(Backend::Embedded, &[]).await;
    let mut ada = signed_in(&app, ADA).await;
    assert_allowed(&navigate(&app, &ada, "https://wiki.example.org/public/search?q=m\u{fc}ller").await, "", "");
    open_tab(&app, &mut ada, WIKI).await;
    assert_allowed(&navigate(&app, &ada, "https://wiki.example.org/f/50%2510.txt").await, ADA, "1");
}

#[tokio::test(flavor = "multi_thread")]
async fn sign_out_page_ends_session_only_with_its_button() {
    let (app, _rules) = open(Backend::Embedded, &[]).await;
    let mut ada = signed_in(&app, ADA).await;

    open_tab(&app, &mut ada, WIKI).await;
    let page = ada.open("/sign-out").await;
    page.page(200, "Sign out");
    assert!(page.text().contains(ADA), "{}", page.text());
    assert_allowed(&navigate(&app, &ada, WIKI).await, ADA, "1");

    ada.submit(&page, forms::SIGN_OUT, &[]).await;
    assert_eq!(navigate(&app, &ada, WIKI).await.status, 302);
    ada.open("/sign-out").await.page(200, "You are signed out");
}
