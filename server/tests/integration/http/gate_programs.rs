//! Programs behind the gate: an app password from the page that shows it once to the request that is let through, and
//! what programs and browsers are told without one.

use postern_core::testing::Authenticator;
use reqwest::RequestBuilder;
use testkit::app::{Backend, TestApp};
use testkit::browser::{Answer, Browser};
use testkit::on_each_store;

use crate::http::accounts::{ADA, Owner, signed_in, told};
use crate::http::accounts_step_up::add_key;
use crate::http::gate::{FAMILIES, Family, asked, assert_lets_in, open, send};

const CREATE: &str = "/forms/account/app-password";
const REMOVE: &str = "/forms/account/remove-app-password";
const WIKI: &str = "https://wiki.example.org/dav/";

/// The app password on the page that shows it.
#[track_caller]
fn shown(page: &Answer) -> String {
    page.page(200, "App password for Calendar");
    let password = page.texts("#app-password").concat();
    assert!(password.starts_with("postern_") && password.len() == 72, "{password}");
    password
}

async fn create(browser: &mut Browser, host: &str) -> Answer {
    let page = browser.open("/account/app-password").await;
    let token = page.attribute(&format!("form[action='{CREATE}'] input[name=submission]"), "value").expect("a token");
    let fields = [("submission", &*token), ("name", "Calendar"), ("host", host), ("lasts", "30")];
    browser.post_form(CREATE, &fields).await
}

/// What a proxy asks about a request of a program.
fn program(app: &TestApp, family: Family, method: &str, address: &str) -> RequestBuilder {
    asked(app, &app.browser(), family, method, address)
}

#[track_caller]
fn assert_asks_for_password(answer: &Answer, code: &str) {
    answer.problem(401, code);
    assert_eq!(answer.header("www-authenticate"), Some("Basic realm=\"wiki.example.org\", charset=\"UTF-8\""));
    assert!(answer.location().is_none(), "{answer:?}");
}

on_each_store! {
    async fn program_opens_an_application_until_its_app_password_is_removed(backend: Backend) {
        let (app, _rules) = open(backend, &[]).await;
        let mut ada = signed_in(&app, ADA).await;
        let page = ada.open("/account").await;
        assert!(page.text().contains("You have no app passwords."), "{}", page.text());
        let password = shown(&create(&mut ada, "wiki.example.org").await);
        told(&app, ADA, "app password", 1).await;
        let page = ada.open("/account").await;
        assert!(page.text().contains("Calendar") && !page.body.contains(&password[40..]), "{}", page.text());

        for family in FAMILIES {
            for method in ["GET", "PROPFIND", "REPORT", "PUT"] {
                let request = || program(&app, family, method, WIKI);
                for request in [
                    request().basic_auth("whoever", Some(&password)),
                    request().bearer_auth(&password),
                    request().basic_auth("", Some(&password)).header("accept", "text/html"),
                    // It alone decides.
                    request().bearer_auth(&password).header("cookie", "__Secure-postern-gate=junk; a=1"),
                ] {
                    let answer = send(request).await;
                    assert_lets_in(&answer, ADA, "1");
                    assert_eq!(answer.header("authorization"), Some(""), "the application does not get it");
                }
            }
            let elsewhere = program(&app, family, "GET", "https://code.example.org/").bearer_auth(&password);
            send(elsewhere.header("accept", "text/html")).await.problem(401, "app-password");
        }

        let page = ada.open("/account").await;
        let page = ada.submit(&page, REMOVE, &[]).await;
        assert!(page.note().expect("a note").contains("The app password has been removed."), "{}", page.text());
        let request = program(&app, Family::Forwarded, "GET", WIKI).basic_auth("ada", Some(&password));
        assert_asks_for_password(&send(request.header("accept", "text/html")).await, "app-password");
    }

    async fn app_password_is_created_by_one_press_after_the_step_up_and_once(backend: Backend) {
        let (app, _rules) = open(backend, &[]).await;
        let mut owner = Owner::of(&app, ADA).await;
        app.advance(601);
        let refused = create(&mut owner.browser, "code.example.org").await;
        let page = owner.browser.follow(refused).await;
        // Rules that need a fresh factor are not for programs.
        page.page(200, "Create an app password");
        let refused = create(&mut owner.browser, "wiki.example.org").await;
        owner.browser.follow(refused).await.page(200, "Confirm it");
        let page = owner.browser.open("/step-up?with=totp").await;
        let code = owner.next_code(&app);
        let page = owner.browser.submit(&page, "/forms/step-up/totp", &[("code", &code)]).await;
        assert!(page.text().contains("Calendar"), "{}", page.text());
        let first = owner.browser.post(&page, CREATE, &[]).await;
        let password = shown(&first);
        // A form that is sent again within two minutes gets the first answer, and later none.
        assert_eq!(shown(&owner.browser.post(&page, CREATE, &[]).await), password);
        app.advance(121);
        let late = owner.browser.post(&page, CREATE, &[]).await;
        assert!(late.status == 409 && !late.body.contains("postern_"), "{late:?}");
        let page = owner.browser.open("/account").await;
        assert_eq!(page.attributes(&format!("form[action='{REMOVE}']"), "action").len(), 1);
    }

    async fn choices_are_shown_again_after_a_refusal(backend: Backend) {
        let (app, _rules) = open(backend, &[]).await;
        let mut owner = Owner::of(&app, ADA).await;
        add_key(&mut owner.browser, &mut Authenticator::new(1)).await;
        let page = owner.browser.open("/account/app-password").await;
        let hosts = page.attributes("input[name=host]", "value");
        assert_eq!(hosts, ["wiki.example.org", "root.example.org", "shop.example.net"], "and no other account's");
        let typed = [("name", ""), ("host", &*hosts[0]), ("host", &hosts[1]), ("lasts", "30")];
        let refused = owner.browser.post_form(CREATE, &typed).await;
        let page = owner.browser.follow(refused).await;
        assert!(page.note().is_some() && page.attribute("input[name=name]", "aria-invalid").is_some(), "{}", page.text());
        assert_eq!(page.attributes("input[name=host][checked]", "value"), hosts[..2]);
        assert_eq!(page.attributes("input[name=lasts][checked]", "value"), ["30"]);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn programs_are_asked_for_a_password_and_browsers_are_not() {
    let (app, _rules) = open(Backend::Embedded, &[]).await;
    for family in FAMILIES {
        let request = |method| program(&app, family, method, WIKI);
        assert_asks_for_password(&send(request("PROPFIND")).await, "sign-in-needed");
        assert_asks_for_password(&send(request("GET").header("accept", "*/*")).await, "sign-in-needed");
        // The sign-in of the application itself is none of ours.
        let own = request("GET").basic_auth("ada", Some("the password of the wiki"));
        assert_asks_for_password(&send(own).await, "sign-in-needed");
        for request in [
            request("GET").header("sec-fetch-site", "same-origin"),
            request("GET").header("x-requested-with", "XMLHttpRequest"),
            request("POST").header("accept", "text/html"),
            request("GET").header("cookie", "__Secure-postern-gate=expired"),
        ] {
            let answer = send(request).await;
            answer.problem(401, "sign-in-needed");
            assert_eq!(answer.header("www-authenticate"), None, "{answer:?}");
        }
    }
    let public = program(&app, Family::Forwarded, "GET", "https://wiki.example.org/public/").bearer_auth("a.b.c");
    assert_eq!(send(public).await.header("authorization"), Some("Bearer a.b.c"));
}

#[tokio::test(flavor = "multi_thread")]
async fn too_many_wrong_app_passwords_are_told_in_a_status_that_the_proxy_passes_on() {
    let (app, _rules) = open(Backend::Embedded, &[]).await;
    let guess = |family| send(program(&app, family, "GET", WIKI).bearer_auth("postern_guess"));
    for _ in 0..20 {
        guess(Family::Original).await.problem(401, "app-password");
    }
    guess(Family::Original).await.problem(403, "gate-closed");
    guess(Family::Forwarded).await.problem(429, "too-many-refusals");
}
