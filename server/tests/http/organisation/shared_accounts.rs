//! Shared accounts: adding one, getting its codes, and losing them.

use postern_admin::AuditQuery;
use postern_applications::ApplicationFields;
use postern_core::model::Role;
use postern_core::port::Scope;
use postern_testing::Authenticator;
use reqwest::Method;
use serde_json::{Value, json};
use testkit::account::{ADA, GRACE, Owner, forms, pass_email_step_on};
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};
use testkit::visit::assert_shows;
use testkit::{Phone, on_each_store};

use super::admin_api::roles::{call, create_token, sign_in_admin, sign_in_admin_with_key, submit_with_key};
use crate::sign_in::step_up::add_key;

const SECRET: &str = "GEZDGNBVGY3TQOJQMFRGGZDFMZTWQ2LK";
const OTHER_SECRET: &str = "MFRGGZDFMZTWQ2LKGEZDGNBVGY3TQOJQ";
const NEW: &str = "/admin/applications/new/shared-account";
const ADD: &str = "/forms/admin/applications/add-shared-account";

fn code_at(secret: &str, unix_secs: u64) -> String {
    Phone::scan(&format!("otpauth://totp/a?secret={secret}&algorithm=SHA1&digits=6&period=30")).code_at(unix_secs)
}

/// Returns the codes on a page.
fn codes(page: &TestResponse) -> Vec<String> {
    page.texts(".digits").iter().map(|text| text.chars().filter(char::is_ascii_digit).collect()).collect()
}

/// Adds the shared account Registrar for Grace, and moves the clock to the start of a code. Returns its page's URL.
async fn add_registrar(app: &TestApp, level: Option<u8>) -> String {
    let fields = ApplicationFields {
        name: Some("Registrar".to_owned()),
        url: Some("https://registrar.example.com/login".to_owned()),
        totp_secret: Some(SECRET.to_owned().into()),
        who: Some(vec![GRACE.to_owned()]),
        level,
        ..ApplicationFields::default()
    };
    let added = app.services().organisation.management.applications().register(&fields).await.expect("valid settings");
    app.advance(30 - app.unix_time() % 30);
    format!("/account/code?id={}", added.id)
}

async fn events(app: &TestApp, action: &str) -> Vec<Value> {
    let query = AuditQuery { action: Some(action.to_owned()), ..AuditQuery::default() };
    let events = app.services().admin.audit().events(&query, None).await.expect("events").items;
    events.iter().map(|event| json!(event)).collect()
}

async fn open_tile(browser: &mut Browser) -> TestResponse {
    let home = browser.open("/account").await;
    browser.open(&home.attribute("a.tile", "href").expect("a tile")).await
}

#[tokio::test]
async fn browser_checks_the_other_fields_before_the_secret_is_sent() {
    let app = TestApp::open(Backend::Embedded).await;
    let (mut ada, _) = sign_in_admin_with_key(&app, Some(Role::Administrator)).await;

    let page = ada.open(NEW).await;

    let checked = "form:not([novalidate]) :is([required][maxlength='40'], [type=url])";
    assert_eq!(page.attributes(checked, "name"), ["name", "url"]);
    assert!(page.attribute(".guide-link a", "href").is_some_and(|url| url.ends_with("#shared-accounts")));
}

on_each_store! {
    async fn trial_of_the_form_does_not_store_the_secret(backend: Backend) {
        let app = TestApp::open(backend).await;
        let (mut ada, _) = sign_in_admin_with_key(&app, Some(Role::Administrator)).await;
        let page = ada.open(NEW).await;

        let step_up = ada.submit(&page, ADD, &[("name", "Registrar"), ("totp_secret", SECRET)]).await;

        assert!(step_up.path == "/step-up" && step_up.text().contains("Registrar"), "{}", step_up.text());
        let backend = &app.services().backend;
        let mut scan = backend.store.scan(Scope::Everything, backend.now()).await.expect("a store");
        while let Some(values) = scan.next().await.expect("a store") {
            for value in values {
                let secret = backend.records.decrypt_scanned::<String>(&value).expect("a store");
                assert_ne!(secret.as_deref(), Some(SECRET), "{:?}", value.key);
            }
        }
    }

    async fn tile_shows_the_current_code_and_the_log_names_who_looked_once_a_minute(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut grace = Owner::sign_up(&app, GRACE).await.browser;
        add_registrar(&app, Some(2)).await;

        for (wait, looks) in [(0, 1), (30, 1), (30, 2)] {
            app.advance(wait);
            let page = open_tile(&mut grace).await;
            page.page(200, "Registrar");
            assert_eq!(codes(&page), [code_at(SECRET, app.unix_time())]);
            assert!(page.body.contains("https://registrar.example.com/login") && !page.body.contains(SECRET));
            assert_eq!(events(&app, "application.code_shown").await.len(), looks);
        }
        assert!(events(&app, "application.code_shown").await[0].to_string().contains("grace"));

        app.advance(26);
        let expected = [0, 30].map(|ahead| code_at(SECRET, app.unix_time() + ahead));
        assert_eq!(codes(&open_tile(&mut grace).await), expected);
    }

    async fn open_tab_gets_no_further_code_once_the_person_is_disabled_or_no_longer_admitted(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut grace = Owner::sign_up(&app, GRACE).await.browser;
        let url = format!("{}&since={}", add_registrar(&app, Some(2)).await, app.unix_time());
        let management = &app.services().organisation.management;
        let admit = async |who: Vec<String>| {
            let fields = ApplicationFields { who: Some(who), ..ApplicationFields::default() };
            management.applications().change("Registrar", &fields).await.expect("a change");
        };

        admit(Vec::new()).await;
        let refused = grace.open(&url).await;
        assert_eq!((refused.status, codes(&refused).len()), (403, 0));
        assert_eq!(management.applications().get("Registrar").await.expect("details").refusals.len(), 1);

        admit(vec![GRACE.to_owned()]).await;
        assert_eq!(codes(&grace.open(&url).await).len(), 1);

        management.accounts().disable(&GRACE).await.expect("disabled");
        assert!(codes(&grace.open(&url).await).is_empty());
    }
}

#[tokio::test]
async fn open_tab_stops_asking_after_two_minutes() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut grace = Owner::sign_up(&app, GRACE).await.browser;
    let url = add_registrar(&app, Some(2)).await;
    let watched = grace.get(&url).await.location().expect("a redirect");

    app.advance(90);
    assert!(grace.open(&watched).await.attribute("[data-reload]", "data-left").is_some());

    app.advance(31);
    let paused = grace.open(&watched).await;
    assert!(codes(&paused).is_empty() && paused.attribute("[data-reload]", "data-left").is_none());
    let again = grace.open(&paused.attribute(".shared-code a", "href").expect("a link")).await;
    assert_eq!(codes(&again).len(), 1);
}

#[tokio::test]
async fn bookmark_leads_through_the_sign_in_and_the_passkey_to_the_code() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut grace = Owner::sign_up(&app, GRACE).await;
    let mut key = Authenticator::new(1);
    add_key(&mut grace.browser, &mut key).await;
    let url = add_registrar(&app, None).await;

    let mut browser = app.browser();
    let page = browser.open(&url).await;
    let page = pass_email_step_on(&app, &mut browser, &page, GRACE).await;
    let page = browser.open(&page.attribute("a[href*='with=totp']", "href").expect("a link")).await;
    let step_up = browser.post(&page, forms::TOTP, &[("code", &grace.next_code(&app))]).await;
    let step_up = browser.get(&step_up.location().expect("a redirect")).await;
    assert!(events(&app, "application.code_shown").await.is_empty(), "level 2 got a code");

    let page = browser.follow(step_up).await;
    assert_shows(&page, "Registrar");
    browser.submit(&page, "/forms/step-up/cancel", &[]).await.page(200, "Your applications");
    let page = browser.open(&url).await;
    let options = browser.api_post("/security-keys/authentication", json!({})).await.expect(200);
    let answer = key.get(&options, &browser.origin, |_| {}).to_string();
    let shown = browser.post(&page, "/forms/step-up/security-key", &[("answer", &answer)]).await;
    assert_eq!(codes(&browser.follow(shown).await), [code_at(SECRET, app.unix_time())]);
}

#[tokio::test]
async fn only_the_session_that_saved_the_secret_gets_its_code_in_the_console() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut ada = sign_in_admin(&app, Some(Role::Administrator)).await;
    let tab = "/admin/applications/application?id=Registrar&tab=connection";
    let form = ada.open(NEW).await;
    assert_eq!(form.attributes("input[name=level]", "value"), ["2", "3"]);

    let saved = submit_with_key(&mut ada, &form, ADD, &[("name", "Registrar"), ("totp_secret", SECRET)]).await;
    let saved = ada.follow(saved).await;
    assert_eq!(codes(&saved), [code_at(SECRET, app.unix_time())]);
    assert_shows(&saved, "Nobody is allowed to open this application.");
    assert_eq!(ada.open("/account/code?id=Registrar").await.status, 403);

    let settings = ada.open("/admin/applications/settings?id=Registrar").await;
    let change = "/forms/admin/applications/change";
    let settings = ada.submit(&settings, change, &[("description", "Domains")]).await;
    assert_eq!(codes(&ada.open(tab).await), [code_at(SECRET, app.unix_time())], "an empty field keeps the secret");
    let replaced = ada.submit(&settings, change, &[("totp_secret", OTHER_SECRET)]).await;
    assert_eq!(codes(&replaced), [code_at(OTHER_SECRET, app.unix_time())]);
    assert!([&saved, &settings, &replaced].iter().all(|page| !page.body.contains("GEZDGNBV")));

    app.advance(601);
    assert!(codes(&ada.open(tab).await).is_empty());
}

#[tokio::test]
async fn secret_that_was_entered_but_never_confirmed_gives_no_code() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut thief = sign_in_admin(&app, Some(Role::Administrator)).await;
    thief.console_passkey = None;
    Owner::sign_up(&app, GRACE).await;
    add_registrar(&app, None).await;

    let settings = thief.open("/admin/applications/settings?id=Registrar").await;
    let step_up = thief.submit(&settings, "/forms/admin/applications/change", &[("totp_secret", OTHER_SECRET)]).await;
    assert_shows(&step_up, "The secret that you entered");

    assert!(codes(&thief.open("/admin/applications/application?id=Registrar&tab=connection").await).is_empty());
}

#[tokio::test]
async fn unusable_secret_is_refused_with_the_reason_and_never_shown_again() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut ada = sign_in_admin(&app, Some(Role::Administrator)).await;

    for (secret, reason) in [
        ("123456", "only the letters A to Z"),
        ("GEZDGNBV", "16 to 205 characters"),
        (&format!("otpauth://hotp/a?secret={SECRET}&counter=1"), "HOTP"),
        (&format!("otpauth://totp/a?secret={SECRET}&encoder=steam"), "Steam"),
    ] {
        let form = ada.open(NEW).await;
        let page = ada.submit(&form, ADD, &[("name", "Registrar"), ("totp_secret", secret)]).await;
        assert_shows(&page, reason);
        assert!(!page.body.contains("GEZDGNBV"));
    }
    assert!(app.services().organisation.management.applications().list().await.expect("a list").is_empty());
}

#[tokio::test]
async fn admin_api_takes_a_secret_but_gives_neither_it_nor_a_code() {
    let app = TestApp::open(Backend::Embedded).await;
    let token = create_token(&mut sign_in_admin(&app, Some(Role::Administrator)).await, Role::Administrator).await;
    let send = async |method: Method, path: &str, body: Value| call(&app, &token, &method, path, &body).await;

    let added = send(Method::POST, "/applications", json!({ "name": "Registrar", "totp_secret": SECRET })).await;
    assert_eq!(added.expect(201)["client_secret"], Value::Null);
    let changed = send(Method::PATCH, "/applications/Registrar", json!({ "totp_secret": OTHER_SECRET })).await;
    let shown = send(Method::GET, "/applications/Registrar", Value::Null).await;
    assert_eq!([&shown.json()["level"], &shown.json()["settings"]["who"]], [&json!(3), &json!([])]);

    let log = json!([events(&app, "application.registered").await, events(&app, "application.changed").await]);
    assert_eq!(log.to_string().matches("(hidden)").count(), 2);
    assert!(![added.body, changed.body, shown.body, log.to_string()].concat().contains("GEZDGNBV"));

    for refused in [json!({ "level": 1 }), json!({ "totp_secret": "" }), json!({ "hosts": ["a.example.org"] })] {
        assert_eq!(send(Method::PATCH, "/applications/Registrar", refused).await.status, 400);
    }
    let mut program = app.api_client();
    let request = program.request(Method::GET, "/account/code?id=Registrar").bearer_auth(&token);
    assert!(program.send(request).await.location().is_some_and(|url| url.starts_with("/sign-in")));
}

#[tokio::test]
async fn leavers_shared_accounts_are_named_before_and_after_they_are_disabled() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut ada = sign_in_admin(&app, Some(Role::Administrator)).await;
    Owner::sign_up(&app, GRACE).await;
    add_registrar(&app, Some(2)).await;

    let person = ada.open(&format!("/admin/people/person?id={GRACE}")).await;
    let page = ada.open(&person.attribute("a[href*='action=disable']", "href").expect("a link")).await;

    assert_shows(&page, "may know their passwords, so change those: Registrar.");
    app.services().admin.accounts().disable(&GRACE).await.expect("disabled");
    assert_shows(&ada.open(&format!("/admin/people/person?id={GRACE}")).await, "so change those: Registrar.");
}

#[tokio::test]
async fn leavers_shared_account_is_named_although_it_no_longer_admits_them() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut ada = sign_in_admin(&app, Some(Role::Administrator)).await;
    let mut grace = Owner::sign_up(&app, GRACE).await.browser;
    add_registrar(&app, Some(2)).await;
    open_tile(&mut grace).await.page(200, "Registrar");

    let fields = ApplicationFields { who: Some(vec![ADA.to_owned()]), ..ApplicationFields::default() };
    app.services().organisation.management.applications().change("Registrar", &fields).await.expect("valid settings");
    app.services().admin.accounts().disable(&GRACE).await.expect("disabled");

    assert_shows(&ada.open(&format!("/admin/people/person?id={GRACE}")).await, "so change those: Registrar.");
}
