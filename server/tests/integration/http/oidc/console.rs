//! Applications in the admin console, in "My applications", in the audit log and in the demo.

use postern_app::admin::AuditQuery;
use postern_app::applications::ApplicationFields;
use postern_core::model::Role;
use postern_core::testing::Authenticator;
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};

use super::client::{
    ALL_SCOPES, CALLBACK, Client, DISCOVERY, LEVELS, PKCE, SILENT, VERIFIER, assert_error, assert_error_page, click,
    create_group, declare, destination, navigate, portal, settings, url,
};
use crate::http::accounts::{ADA, GRACE, forms, signed_in};
use crate::http::accounts_step_up::add_key;
use crate::http::admin_console::operator;
use crate::http::helpers::{ADDRESS, enrol_totp};

const LIST: &str = "/admin/applications";
const REGISTER: &str = "/forms/admin/applications/register";
const CHANGE: &str = "/forms/admin/applications/change";
const REPLACE_SECRET: &str = "/forms/admin/applications/replace-secret";
const REMOVE_PREVIOUS_SECRET: &str = "/forms/admin/applications/remove-previous-secret";
const REMOVE: &str = "/forms/admin/applications/remove";

async fn console() -> (TestApp, Browser) {
    let app = TestApp::open(Backend::Embedded).await;
    let browser = operator(&app, Some(Role::Administrator)).await;
    (app, browser)
}

async fn details(browser: &mut Browser, client_id: &str, account: &str) -> TestResponse {
    browser.open(&url("/admin/application", &[("id", client_id), ("account", account)])).await
}

/// Returns a client with the values that a page shows for pasting.
fn pasted(app: &TestApp, page: &TestResponse) -> Client {
    page.page(200, "Values for the application");
    let [issuer, discovery, id, secret] =
        ["#issuer", "#discovery", "#client-id", "#secret"].map(|selector| page.texts(selector).concat());
    assert_eq!((&issuer, discovery), (&app.origin, format!("{issuer}{DISCOVERY}")));
    Client::new(app.api_client(), &id, &secret)
}

#[track_caller]
fn assert_shows(page: &TestResponse, expected: &str) {
    assert!(page.text().contains(expected), "{expected:?} is not in {}", page.text());
}

#[tokio::test]
async fn application_is_registered_changed_and_removed_with_audit_events() {
    let (app, mut browser) = console().await;
    let list = browser.open(LIST).await;
    assert_shows(&list, "There is no application yet.");
    let fields = [("name", "Wiki"), ("redirect_uris", CALLBACK), ("admits", "everyone")];
    let values = browser.post(&list, REGISTER, &fields).await;
    let old = pasted(&app, &values);
    assert!(old.secret.len() == 64 && old.secret.bytes().all(|byte| byte.is_ascii_alphanumeric()));
    assert_eq!(old.error(&mut signed_in(&app, GRACE).await, &[SILENT]).await, "interaction_required", "level 2");
    // A second sign-in of the same session is not audited.
    old.code(&mut browser, &[]).await;
    let tokens = old.sign_in(&mut browser, &[ALL_SCOPES]).await;
    let page = click(&mut browser, &values, ".next-step a").await;
    assert!(page.body.contains(&old.id) && !page.body.contains(&old.secret));

    app.advance(1);
    let page = browser.submit(&page, CHANGE, &[("algorithm", "ES256"), ("level", "3")]).await;
    assert_shows(&page, "The settings were saved.");
    let tokens = old.renew(&tokens).await;
    assert_eq!(tokens.header["alg"], "ES256");

    app.advance(1);
    let new = pasted(&app, &browser.post(&page, REPLACE_SECRET, &[]).await);
    old.renew(&tokens).await;
    let page = details(&mut browser, &new.id, "").await;
    assert_shows(&browser.submit(&page, REMOVE_PREVIOUS_SECRET, &[]).await, "The previous secret was removed.");
    assert_error(&old.refresh(&tokens.refresh).await, 401, "invalid_client");
    let tokens = new.renew(&tokens).await;

    app.advance(1);
    assert_shows(&browser.submit(&page, REMOVE, &[]).await, "The application was removed.");
    assert_error(&new.userinfo(&tokens.access).await, 401, "invalid_token");
    assert_error(&new.refresh(&tokens.refresh).await, 401, "invalid_client");
    assert_error_page(&new.authorize(&mut browser, &[]).await);

    let query = AuditQuery { application: Some("Wiki".into()), ..AuditQuery::default() };
    let events = app.services().admin.audit_events(&query, None).await.expect("a store").items;
    assert!(events.iter().all(|event| event.actor.as_deref() == Some("ada.byron")), "{events:?}");
    let mut actions: Vec<_> = events.iter().map(|event| event.action.trim_start_matches("application.")).collect();
    actions.sort_unstable();
    assert_eq!(actions, ["changed", "opened", "registered", "removed", "secret_removed", "secret_replaced"]);
}

#[tokio::test]
async fn refused_form_keeps_a_long_list_and_marks_the_field() {
    let (app, mut browser) = console().await;
    Client::register(&app, settings("Wiki")).await;
    let who: Vec<_> = (0..50).map(|n| format!("member.of.staff.{n}@example.org")).collect();
    let who = who.join("\r\n");
    let mut page = browser.open(LIST).await;
    let first = [("name", "App"), ("redirect_uris", "https://*.example.org/"), ("who", &who), ("kind", "public")];
    for (changes, field, message) in [
        (&first[..], "redirect_uris", "without wildcard"),
        (&[("redirect_uris", CALLBACK), ("name", "WIKI")], "name", "Another application has this name."),
    ] {
        page = browser.submit(&page, REGISTER, changes).await;
        assert_shows(&page, message);
        assert_eq!(page.attributes("[aria-invalid='true']", "name"), [field]);
    }
    let client = pasted(&app, &browser.post(&page, REGISTER, &[("name", "App")]).await);
    let saved = app.services().admin.application("App").await.expect("an application").application;
    assert_eq!((saved.settings.public, &*client.secret), (Some(true), ""));
    assert_eq!(saved.settings.who.as_ref().map(|who| who.join("\r\n")), Some(who));

    let page = details(&mut browser, &client.id, "").await;
    assert!(!page.has_form(REPLACE_SECRET));
    let page = browser.submit(&page, CHANGE, &[("fresh", "soon")]).await;
    assert_eq!(page.attributes("[aria-invalid='true']", "name"), ["fresh"]);
    assert_shows(&browser.submit(&page, CHANGE, &[("fresh", "10m")]).await, "The settings were saved.");
    let changed = app.services().admin.application("App").await.expect("an application").application;
    assert_eq!((changed.settings.fresh, changed.settings.who), (Some(600), saved.settings.who));
}

#[tokio::test]
async fn page_shows_refusals_with_their_reasons_and_a_preview_of_claims() {
    let (app, mut browser) = console().await;
    let client = Client::register(&app, ApplicationFields { who: Some(vec![ADA.into()]), ..settings("Wiki") }).await;
    assert_shows(&details(&mut browser, &client.id, "").await, "No request was refused");
    let uri = "https://wiki.example.org/<img>";
    client.authorize(&mut app.browser(), &[("redirect_uri", uri)]).await;
    app.advance(1);
    client.authorize(&mut signed_in(&app, GRACE).await, &[]).await;
    app.advance(1);
    Client { secret: "mistyped".into(), ..client.clone() }.redeem("code", &[]).await;
    client.redeem(&client.code(&mut browser, &PKCE).await, &[(VERIFIER.0, "short")]).await;
    let page = details(&mut browser, &client.id, "").await;
    let rows = page.texts("tbody tr");
    let expected = [
        ["invalid_grant", "code_verifier"],
        ["invalid_client", "the client secret is wrong"],
        ["not_allowed", "grace.hopper"],
        ["redirect_uri is not registered", uri],
    ];
    assert_eq!(rows.len(), expected.len(), "{rows:?}");
    for (row, parts) in rows.iter().zip(expected) {
        assert!(parts.iter().all(|part| row.contains(part)), "{row}");
    }
    assert!(!page.body.contains("mistyped") && !page.body.contains("<img>"));

    for (account, address, verdict) in [("ada.byron", ADA, "Allowed at level"), (GRACE, GRACE, "Denied")] {
        let page = details(&mut browser, &client.id, account).await;
        assert_shows(&page, verdict);
        assert_shows(&page, &format!("email \"{address}\""));
    }
    assert!(details(&mut browser, &client.id, "nobody").await.flash_message().is_some());
}

#[tokio::test]
async fn application_of_the_configuration_file_cannot_be_changed() {
    let (app, mut browser) = console().await;
    declare(&app, "wiki", None, settings("Wiki"));
    let page = details(&mut browser, "wiki", "").await;
    assert_shows(&page, "cannot be changed here");
    assert!(!page.has_form(CHANGE) && !page.has_form(REMOVE));
    let refused = browser.post_form(REMOVE, &[("id", "wiki")]).await;
    assert!(browser.follow(refused).await.flash_message().is_some_and(|text| text.contains("cannot be changed here")));
    Client::new(app.api_client(), "wiki", "").code(&mut browser, &PKCE).await;
}

#[tokio::test]
async fn my_applications_lists_those_with_a_start_page_that_admit_the_account() {
    let (app, _, mut browser) = portal().await;
    create_group(&app, "payroll").await;
    for fields in [
        ApplicationFields { url: Some("https://code.example.org/login".into()), level: Some(3), ..settings("Code") },
        ApplicationFields { who: Some(vec!["group:payroll".into()]), ..settings("Payroll") },
        ApplicationFields { redirect_uris: Some(vec!["app.immich:///callback".into()]), ..settings("Photos") },
    ] {
        Client::register(&app, fields).await;
    }
    let page = browser.open("/account").await;
    assert_eq!(page.texts(".tile-name"), ["Code", "Wiki"]);
    assert_eq!(page.attributes(".tile", "href"), ["/account/add/passkey", "https://wiki.example.org/"]);
    add_key(&mut browser, &mut Authenticator::new(1)).await;
    let page = browser.open("/account").await;
    assert_eq!(page.attributes(".tile", "href"), ["https://code.example.org/login", "https://wiki.example.org/"]);
}

#[tokio::test]
async fn sample_application_of_the_demo_shows_sign_in_step_up_and_sign_out() {
    let app = TestApp::demo(Backend::Embedded).await;
    let mut browser = app.browser();
    let go_back = async |browser: &mut Browser, response: &TestResponse| {
        navigate(browser, &destination(response).unwrap_or_else(|| panic!("{}", response.text()))).await
    };
    let front = browser.open("/").await;
    let start = click(&mut browser, &front, "a[href='/sample-application']").await;
    let page = click(&mut browser, &start, ".next-step a").await;
    let page = browser.submit(&page, forms::SEND, &[("address", ADDRESS)]).await;
    let code = page.texts(".demo-panel .digits").concat().replace(|c: char| !c.is_ascii_digit(), "");
    let back = browser.submit(&page, forms::CHECK, &[("code", &code)]).await;
    let page = go_back(&mut browser, &back).await;
    assert_shows(&page, LEVELS[0]);
    assert_shows(&page, ADDRESS);

    let level_2 = "a[href$='level%3A2']";
    click(&mut browser, &page, level_2).await.page(200, "Add a passkey");
    enrol_totp(&app, &mut browser).await;
    let back = click(&mut browser, &page, level_2).await;
    let page = go_back(&mut browser, &back).await;
    assert_shows(&page, LEVELS[1]);
    assert_shows(&page, r#"["mfa","otp"]"#);

    let back = click(&mut browser, &page, "a[href^='/oidc/logout']").await;
    assert_shows(&go_back(&mut browser, &back).await, "Sign in with OpenID Connect");
    assert_eq!(browser.open("/account").await.path, "/sign-in");
}

#[tokio::test]
async fn form_that_was_opened_before_another_change_does_not_undo_it() {
    let (app, mut browser) = console().await;
    let admin = &app.services().admin;
    let client = Client::register(&app, settings("Wiki")).await;
    let old_page = details(&mut browser, &client.id, "").await;
    let stricter = ApplicationFields { level: Some(3), ..ApplicationFields::default() };
    admin.change_application("Wiki", &stricter).await.expect("a change");
    let page = browser.submit(&old_page, CHANGE, &[]).await;
    assert_shows(&page, "Nothing was saved");
    assert_shows(&browser.submit(&page, CHANGE, &[]).await, "The settings were saved.");
    assert_eq!(admin.application("Wiki").await.expect("an application").application.level, 3);
}

#[tokio::test]
async fn form_says_when_a_stricter_level_starts() {
    let (app, mut browser) = console().await;
    let client = Client::register(&app, settings("Wiki")).await;
    let later =
        ApplicationFields { level: Some(3), level_from: Some("2099-03-22".into()), ..ApplicationFields::default() };
    app.services().admin.change_application("Wiki", &later).await.expect("a change");
    assert_shows(&details(&mut browser, &client.id, "").await, "Until then, level 1 applies.");
}
