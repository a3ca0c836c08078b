//! "Stay signed in", as applications see it: a working month, and what a copy of the cookie is worth.

use postern_applications::ApplicationFields;
use postern_core::model::Role;
use postern_testing::Authenticator;
use serde_json::json;
use testkit::account::{
    ADA, Owner, SECURITY, codes_sent_to, emailed_link, factor_id, forms, is_signed_in, open_report, wait_for_code,
};
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};
use testkit::on_each_store;
use testkit::visit::level;

use super::forward_auth::flow::{self, ask_forward_auth, fetch_gate_cookie};
use super::oidc::client::{Client, LEVELS, SILENT, settings};
use super::oidc::levels::verify_key;
use crate::organisation::admin_api::roles::sign_in_admin_with_key;
use crate::sign_in::step_up::add_key;

const HOUR: u64 = 3_600;
const DAY: u64 = 24 * HOUR;
const WIKI: &str = "https://wiki.example.org/";
const FRESH: &str = "https://code.example.org/";
const SHOP: &str = "https://shop.example.net/";
const LEVEL_3: &str = "https://root.example.org/";

async fn application(app: &TestApp, name: &str, level: u8) -> Client {
    Client::register(app, ApplicationFields { level: Some(level), ..settings(name) }).await
}

/// Signs in with a passkey on the page. Returns the browser and the response that sets its session cookie.
pub async fn sign_in_with_passkey(app: &TestApp, key: &mut Authenticator, stay: &str) -> (Browser, TestResponse) {
    let mut browser = app.browser();
    let page = browser.open("/sign-in").await;
    let options = browser.api_post("/passkeys/authentication", json!({})).await.expect(200);
    let answer = key.get(&options, &browser.origin, |_| {}).to_string();
    let response = browser.post(&page, "/forms/sign-in/passkey", &[("answer", &answer), ("stay", stay)]).await;
    (browser, response)
}

on_each_store! {
    async fn working_month_takes_one_sign_in_and_one_email_code(backend: Backend) {
        let (app, _rules) = flow::open(backend, &[("POSTERN_GATE_COOKIE_DOMAINS", "example.net")]).await;
        let notes = application(&app, "Notes", 2).await;
        let owner = Owner::sign_up(&app, ADA).await;
        let codes = codes_sent_to(&app, ADA).len();
        let mut browser = owner.sign_in_and_stay(&app, ADA).await;

        for day in 0..28 {
            // A working day has three breaks that are longer than the idle timeout.
            for hours in [2, 2, 2, 18] {
                if day % 7 < 5 {
                    let gate_cookie = fetch_gate_cookie(&app, &mut browser, WIKI).await;
                    assert_eq!(ask_forward_auth(&app, WIKI, &gate_cookie).await.header("remote-level"), Some("2"));
                    assert_eq!(notes.sign_in(&mut browser, &[SILENT]).await.claims["acr"], LEVELS[1]);
                }
                app.advance(hours * HOUR);
            }
        }

        assert_eq!(codes_sent_to(&app, ADA).len(), codes + 1);
        assert!(browser.open("/account/security").await.text().contains("Stays signed in until"));
        app.advance(2 * DAY);
        assert_eq!(notes.error(&mut browser, &[SILENT]).await, "login_required");
    }

    async fn open_tab_keeps_working_at_level_2_without_counting_as_use(backend: Backend) {
        let (app, _rules) = flow::open(backend, &[("POSTERN_GATE_COOKIE_DOMAINS", "example.com")]).await;
        let mut key = Authenticator::new(1);
        add_key(&mut Owner::sign_up(&app, ADA).await.browser, &mut key).await;
        let (mut ada, _) = sign_in_with_passkey(&app, &mut key, "yes").await;
        let mut cookies = Vec::new();
        for url in [WIKI, LEVEL_3, FRESH] {
            cookies.push((url, fetch_gate_cookie(&app, &mut ada, url).await));
        }
        let levels = async || {
            let mut levels = String::new();
            for (url, cookie) in &cookies {
                levels += ask_forward_auth(&app, url, cookie).await.header("remote-level").unwrap_or("-");
            }
            levels
        };
        assert_eq!(levels().await, "333");

        app.advance(62 * 60);
        assert_eq!(levels().await, "2--");
        verify_key(&mut ada, "/security-keys/authentication", &mut key).await;
        assert_eq!(levels().await, "2--", "the cookies gain nothing from a step-up");

        for _ in 0..3 {
            app.advance(HOUR / 2);
            assert_eq!(levels().await, "2--");
        }
        assert_eq!(level(&mut ada).await, 2, "the tab has not kept the step-up alive");

        app.advance(29 * DAY);
        assert_eq!(levels().await, "2--");
        app.advance(DAY);
        assert_eq!(levels().await, "---");
    }

    async fn tab_in_constant_use_outlasts_12_hours_unless_its_cookie_is_shared(backend: Backend) {
        let (app, _rules) = flow::open(backend, &[("POSTERN_GATE_COOKIE_DOMAINS", "example.net")]).await;
        let mut ada = Owner::sign_up(&app, ADA).await.sign_in_and_stay(&app, ADA).await;
        let own = fetch_gate_cookie(&app, &mut ada, WIKI).await;
        let shared = fetch_gate_cookie(&app, &mut ada, SHOP).await;

        for half_hours in 1..=26 {
            app.advance(HOUR / 2);
            assert_eq!(ask_forward_auth(&app, WIKI, &own).await.status, 200);
            assert!(half_hours < 24 || ask_forward_auth(&app, SHOP, &shared).await.status != 200);
        }

        let shared = fetch_gate_cookie(&app, &mut ada, SHOP).await;
        assert_eq!(ask_forward_auth(&app, SHOP, &shared).await.status, 200);
        app.advance(2 * HOUR);
        assert_ne!(ask_forward_auth(&app, SHOP, &shared).await.status, 200);
    }

    async fn touch_without_a_pin_counts_only_after_an_email_code(backend: Backend) {
        let app = TestApp::open(backend).await;
        let (_, mut key) = sign_in_admin_with_key(&app, Some(Role::Administrator)).await;
        let (mut laptop, _) = sign_in_with_passkey(&app, &mut key, "yes").await;
        app.advance(20 * DAY);
        key.verifies_user = false;
        assert_eq!(laptop.open("/admin").await.path, "/step-up");

        let touched = laptop.answer_step_up(&mut key).await;

        let page = laptop.follow(touched).await;
        assert_eq!(level(&mut laptop).await, 2);
        assert!(page.text().contains("a passkey without a PIN or fingerprint is not enough"), "{}", page.text());

        let before = codes_sent_to(&app, ADA).len();
        let page = laptop.submit(&page, forms::STEP_UP_SEND, &[]).await;
        let code = wait_for_code(&app, ADA, before).await;
        let page = laptop.submit(&page, forms::STEP_UP_CHECK, &[("code", &code)]).await;
        assert!(page.has_form("/forms/step-up/security-key"), "{}", page.text());
        assert_eq!(level(&mut laptop).await, 2, "the email code alone changes nothing");

        let touched = laptop.answer_step_up(&mut key).await;
        assert_eq!(laptop.follow(touched).await.path, "/admin");

        app.advance(DAY);
        assert!(laptop.open("/admin").await.has_form(forms::STEP_UP_SEND), "the key is known to ask for no PIN");
    }

    async fn copied_cookie_opens_only_level_2_and_only_for_30_days(backend: Backend) {
        let (app, _rules) = flow::open(backend, &[]).await;
        let (notes, payroll) = (application(&app, "Notes", 2).await, application(&app, "Payroll", 3).await);
        let mut key = Authenticator::new(1);
        add_key(&mut Owner::sign_up(&app, ADA).await.browser, &mut key).await;
        let (mut thief, _) = sign_in_with_passkey(&app, &mut key, "yes").await;

        for days in [1, 27] {
            app.advance(days * DAY);
            assert_eq!(notes.sign_in(&mut thief, &[SILENT]).await.claims["acr"], LEVELS[1]);
            assert_eq!(payroll.error(&mut thief, &[SILENT]).await, "interaction_required");
            assert_eq!(thief.api_delete("/totp").await.status, 403);
        }

        app.advance(2 * DAY);
        assert!(!is_signed_in(&thief, thief.session_id()).await);
    }
}

#[tokio::test]
async fn alert_says_that_the_browser_stays_and_its_report_ends_the_session() {
    let app = TestApp::open(Backend::Embedded).await;
    let thief = Owner::sign_up(&app, ADA).await.sign_in_and_stay(&app, ADA).await;
    let link = emailed_link(&app, ADA, "Someone signed in").await;
    assert!(app.mail.received().iter().any(|email| email.text.contains("stays signed in until")));
    app.advance(DAY);
    assert!(is_signed_in(&thief, thief.session_id()).await);

    let mut ada = app.browser();
    let page = open_report(&mut ada, &link).await;
    assert!(page.text().contains("Someone signed in from a new browser"), "{}", page.text());
    ada.submit(&page, "/forms/not-me", &[]).await.page(200, "Everyone has been signed out");

    assert!(!is_signed_in(&thief, thief.session_id()).await);
}

#[tokio::test]
async fn step_up_revives_neither_a_copied_session_cookie_nor_a_gate_cookie() {
    let (app, _rules) = flow::open(Backend::Embedded, &[]).await;
    let mut key = Authenticator::new(1);
    add_key(&mut Owner::sign_up(&app, ADA).await.browser, &mut key).await;
    let (mut ada, _) = sign_in_with_passkey(&app, &mut key, "yes").await;
    let gate_cookie = fetch_gate_cookie(&app, &mut ada, LEVEL_3).await;
    let thief = ada.clone();
    app.advance(2 * HOUR);
    assert_eq!(level(&mut ada).await, 2);

    verify_key(&mut ada, "/security-keys/authentication", &mut key).await;

    assert_eq!(level(&mut ada).await, 3);
    assert_ne!(ask_forward_auth(&app, LEVEL_3, &gate_cookie).await.status, 200);
    app.advance(60);
    assert!(!is_signed_in(&thief, thief.session_id()).await);
    let gate_cookie = fetch_gate_cookie(&app, &mut ada, LEVEL_3).await;
    assert_eq!(ask_forward_auth(&app, LEVEL_3, &gate_cookie).await.status, 200);
}

#[tokio::test]
async fn session_cookie_ends_with_the_browser_unless_the_box_is_ticked() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut key = Authenticator::new(1);
    add_key(&mut Owner::sign_up(&app, ADA).await.browser, &mut key).await;

    for (stay, expected_days) in [("", None), ("yes", Some(30))] {
        let (browser, response) = sign_in_with_passkey(&app, &mut key, stay).await;
        let cookies = response.cookies();
        let cookie = cookies.iter().find(|cookie| cookie.contains(browser.session_id())).expect("a session cookie");
        let max_age = cookie.split("; ").find_map(|part| part.strip_prefix("Max-Age="));
        assert_eq!(max_age.map(|age| age.parse::<u64>().expect("seconds") / DAY), expected_days, "{cookie}");
    }
}

#[tokio::test]
async fn box_is_empty_for_whoever_begins_again() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = app.browser();
    let is_ticked = |page: &TestResponse| page.attribute("input[name=stay][checked]", "name").is_some();
    let page = browser.open("/sign-in").await;
    assert!(!is_ticked(&page));

    let page = browser.submit(&page, forms::SEND, &[("address", "aad@example.org"), ("stay", "yes")]).await;

    assert!(!is_ticked(&browser.submit(&page, forms::SWITCH_EMAIL, &[]).await));
}

#[tokio::test]
async fn pages_name_the_methods_that_this_browser_has_used() {
    const SIGNS_OUT: &str = "you may have to sign in again";
    let app = TestApp::open(Backend::Embedded).await;
    let mut owner = Owner::sign_up(&app, ADA).await;
    let mut key = Authenticator::new(1);
    add_key(&mut owner.browser, &mut key).await;
    let removal = format!("/account/remove?factor={}", factor_id(&mut owner.browser, "security-key").await);

    let (mut browser, _) = sign_in_with_passkey(&app, &mut key, "yes").await;
    assert!(browser.open(&removal).await.text().contains(SIGNS_OUT));
    assert!(!owner.browser.open(&removal).await.text().contains(SIGNS_OUT));

    app.advance(DAY);
    browser.post_form(forms::STEP_UP, &[("code", &owner.next_code(&app))]).await;
    let text = browser.open(SECURITY).await.text();
    assert!(text.contains("You signed in with a passkey, and last confirmed it’s you with a code."), "{text}");
    // A code counts only together with an email code, which this browser has never entered.
    assert!(browser.open(&removal).await.text().contains(SIGNS_OUT));
}
