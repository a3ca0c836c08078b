//! Adding, connecting, inspecting and deleting applications.

use postern_admin::AuditQuery;
use postern_applications::ApplicationFields;
use postern_core::model::Role;
use serde_json::json;
use testkit::account::{ADA, GRACE, signed_in};
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};
use testkit::visit::assert_shows;

use crate::organisation::admin_api::roles::{sign_in_admin, sign_in_admin_with_key};
use crate::organisation::sso::forward_auth::flow;
use crate::organisation::sso::oidc::client::{
    ALL_SCOPES, CALLBACK, Client, DISCOVERY, PKCE, SILENT, VERIFIER, assert_error, assert_error_page, click, declare,
    settings, url,
};
use crate::sign_in::step_up::STALE_SECS;

const LIST: &str = "/admin/applications";
const NEW_OPENID: &str = "/admin/applications/new/openid-connect";
const NEW_PROXY: &str = "/admin/applications/new/reverse-proxy";
const ADD_FROM_RECIPE: &str = "/forms/admin/applications/add-from-recipe";
const ADD_OPENID: &str = "/forms/admin/applications/add-openid";
const ADD_PROXY: &str = "/forms/admin/applications/add-proxy";
const CHANGE: &str = "/forms/admin/applications/change";
const SEND_GROUPS: &str = "/forms/admin/applications/groups";
const REPLACE_SECRET: &str = "/forms/admin/applications/replace-secret";
const REMOVE_PREVIOUS_SECRET: &str = "/forms/admin/applications/remove-previous-secret";
const REMOVE: &str = "/forms/admin/applications/remove";

async fn console() -> (TestApp, Browser) {
    let app = TestApp::open(Backend::Embedded).await;
    let browser = sign_in_admin(&app, Some(Role::Administrator)).await;
    (app, browser)
}

/// Opens a page below the list of applications.
async fn open(browser: &mut Browser, page: &str, parameters: &[(&str, &str)]) -> TestResponse {
    browser.open(&url(&format!("{LIST}/{page}"), parameters)).await
}

/// Adds Grafana with its recipe, and returns the page with its secret.
async fn add_grafana(browser: &mut Browser, address: &str) -> TestResponse {
    let form = open(browser, "new/recipe", &[("id", "grafana")]).await;
    browser.post(&form, ADD_FROM_RECIPE, &[("url", address)]).await
}

/// Follows the link to a page below the list of applications.
async fn follow(browser: &mut Browser, from: &TestResponse, page: &str) -> TestResponse {
    click(browser, from, &link_to(page)).await
}

fn link_to(page: &str) -> String {
    format!("main a[href^='{LIST}/{page}']")
}

/// Returns a client with the values that a page shows for pasting.
fn pasted(app: &TestApp, page: &TestResponse) -> Client {
    let [issuer, discovery, id, secret] =
        ["#issuer", "#discovery", "#client-id", "#secret"].map(|selector| page.texts(selector).concat());
    assert_eq!((&issuer, discovery), (&app.origin, format!("{issuer}{DISCOVERY}")));
    Client::new(app.api_client(), &id, &secret)
}

fn behind_proxy(name: &str, host: &str, level: u8) -> ApplicationFields {
    ApplicationFields {
        name: Some(name.into()),
        hosts: Some(vec![host.into()]),
        who: Some(vec!["everyone".into()]),
        level: Some(level),
        ..ApplicationFields::default()
    }
}

#[tokio::test]
async fn application_is_added_changed_and_deleted_with_audit_events() {
    let (app, mut browser) = console().await;
    assert_shows(&browser.open(LIST).await, "No applications yet");
    let fields = [("name", "Wiki"), ("redirect_uris", CALLBACK), ("everyone", "true"), ("level", "2")];
    let values = browser.post_form(ADD_OPENID, &fields).await;
    let old = pasted(&app, &values);
    assert!(old.secret.len() == 64 && old.secret.bytes().all(|byte| byte.is_ascii_alphanumeric()));
    assert_eq!(old.error(&mut signed_in(&app, GRACE).await, &[SILENT]).await, "interaction_required", "level 2");
    // A second sign-in of the same session is not audited.
    old.code(&mut browser, &[]).await;
    let tokens = old.sign_in(&mut browser, &[ALL_SCOPES]).await;
    let page = follow(&mut browser, &values, "application").await;
    assert!(page.body.contains(&old.id) && !page.body.contains(&old.secret));

    app.advance(1);
    let form = follow(&mut browser, &page, "settings").await;
    assert_shows(&browser.submit(&form, CHANGE, &[("algorithm", "ES256")]).await, "The settings were saved.");
    let tokens = old.renew(&tokens).await;
    assert_eq!(tokens.header["alg"], "ES256");

    app.advance(1);
    let values = browser.post(&page, REPLACE_SECRET, &[]).await;
    let new = pasted(&app, &values);
    old.renew(&tokens).await;
    let page = follow(&mut browser, &values, "application").await;
    assert!(!page.has_form(REPLACE_SECRET), "an application has at most two secrets");
    assert_shows(&browser.submit(&page, REMOVE_PREVIOUS_SECRET, &[]).await, "The previous secret was removed.");
    assert_error(&old.refresh(&tokens.refresh).await, 401, "invalid_client");
    let tokens = new.renew(&tokens).await;

    app.advance(1);
    let question = follow(&mut browser, &page, "delete").await;
    assert_shows(&question, "2 people lose access");
    assert_eq!(question.texts(".tags li"), [ADA, GRACE]);
    assert_shows(&browser.submit(&question, REMOVE, &[]).await, "Wiki was deleted.");
    assert_error(&new.userinfo(&tokens.access).await, 401, "invalid_token");
    assert_error(&new.refresh(&tokens.refresh).await, 401, "invalid_client");
    assert_error_page(&new.authorize(&mut browser, &[]).await);

    let query = AuditQuery { application: Some("Wiki".into()), ..AuditQuery::default() };
    let events = app.services().admin.audit().events(&query, None).await.expect("a store").items;
    assert!(events.iter().all(|event| event.actor.as_deref() == Some("ada.byron")), "{events:?}");
    let mut actions: Vec<_> = events.iter().map(|event| event.action.trim_start_matches("application.")).collect();
    actions.sort_unstable();
    assert_eq!(actions, ["changed", "opened", "registered", "removed", "secret_removed", "secret_replaced"]);
}

#[tokio::test]
async fn refused_form_keeps_its_values_and_marks_the_field() {
    let (app, mut browser) = console().await;
    Client::register(&app, settings("Wiki")).await;
    let mut page = browser.open(NEW_OPENID).await;
    let first = [("name", "App"), ("redirect_uris", "https://*.example.org/"), ("kind", "public"), ("level", "3")];

    for (changes, field, message) in [
        (&first[..], "redirect_uris", "Check “Redirect URIs”."),
        (&[("redirect_uris", CALLBACK), ("name", "WIKI")], "name", "Another application has this name."),
    ] {
        page = browser.submit(&page, ADD_OPENID, changes).await;
        assert_shows(&page, message);
        assert_eq!(page.attributes("[aria-invalid='true']", "name"), [field]);
    }

    let page = browser.submit(&page, ADD_OPENID, &[("name", "App")]).await;
    assert_eq!(pasted(&app, &page).secret, "");
    assert!(!page.has_form(REPLACE_SECRET));
    assert_shows(&page, "Nobody is allowed to open this application.");

    let saved =
        app.services().organisation.management.applications().get("App").await.expect("an application").application;
    assert_eq!((saved.settings.public, saved.level), (Some(true), 3));
}

#[tokio::test]
async fn application_behind_the_proxy_is_added_with_the_tested_configuration() {
    let (app, _rules) = flow::open(Backend::Embedded, &[]).await;
    let mut browser = sign_in_admin(&app, Some(Role::Administrator)).await;
    let form = browser.open(NEW_PROXY).await;
    let form = browser.submit(&form, ADD_PROXY, &[("name", "Notes"), ("hosts", "wiki.example.org")]).await;
    assert_shows(&form, "gate.rules_file");
    assert_eq!(form.attributes("[aria-invalid='true']", "name"), ["hosts"]);
    let page = browser.submit(&form, ADD_PROXY, &[("hosts", "notes.example.org\r\nnotes.example.net")]).await;
    assert_shows(&page, "Notes was added.");
    assert_shows(&page, "proxy_pass http://notes.example.org.postern/api/v1/auth-request;");
    let page = click(&mut browser, &page, "a[href$='proxy=haproxy']").await;
    assert_shows(&page, "-i notes.example.org notes.example.net }");

    let form = follow(&mut browser, &page, "settings").await;
    let saved = browser.submit(&form, CHANGE, &[("hosts", "notes.example.org")]).await;
    assert_eq!(saved.texts("main .points li"), ["Postern now refuses every request to notes.example.net."]);
}

#[tokio::test]
async fn connection_tab_warns_only_while_no_proxy_is_trusted() {
    for (proxies, warns) in [("", true), ("192.0.2.1", false)] {
        let (app, _rules) = flow::open(Backend::Embedded, &[("POSTERN_TRUSTED_PROXIES", proxies)]).await;
        let mut browser = sign_in_admin(&app, Some(Role::Administrator)).await;

        let form = browser.open(NEW_PROXY).await;
        let page = browser.submit(&form, ADD_PROXY, &[("name", "Notes"), ("hosts", "notes.example.org")]).await;

        assert_shows(&page, "Notes was added.");
        assert_eq!(page.text().contains("Postern trusts no proxy yet"), warns, "{proxies:?}");
    }
}

#[tokio::test]
async fn portal_without_https_says_what_a_proxy_needs_instead_of_a_form() {
    let (_app, mut browser) = console().await;
    let page = browser.open(NEW_PROXY).await;
    assert_shows(&page, "needs an https address. Change the setting public_origin");
    assert!(!page.has_form(ADD_PROXY));
}

#[tokio::test]
async fn settings_allow_app_passwords_at_level_3_and_withdraw_that() {
    let (app, _rules) = flow::open(Backend::Embedded, &[]).await;
    let mut browser = sign_in_admin(&app, Some(Role::Administrator)).await;
    let applications = app.services().organisation.management.applications();
    applications.register(&behind_proxy("Git", "git.example.org", 3)).await.expect("an application");

    for (value, expected) in [("yes", true), ("", false)] {
        let page = open(&mut browser, "settings", &[("id", "Git")]).await;
        let fields = [("name", "Git"), ("hosts", "git.example.org"), ("allow_app_passwords", value)];
        browser.submit(&page, CHANGE, &fields).await;

        let saved = applications.get("Git").await.expect("an application").application.settings;
        assert_eq!(saved.allow_app_passwords, Some(expected));
    }
}

#[tokio::test]
async fn settings_save_and_show_the_choice_of_remote_user() {
    let (app, _rules) = flow::open(Backend::Embedded, &[]).await;
    let mut browser = sign_in_admin(&app, Some(Role::Administrator)).await;
    let applications = app.services().organisation.management.applications();
    applications.register(&behind_proxy("Git", "git.example.org", 2)).await.expect("an application");
    let page = open(&mut browser, "settings", &[("id", "Git")]).await;

    let fields = [("name", "Git"), ("hosts", "git.example.org"), ("remote_user", "username")];
    let saved = browser.submit(&page, CHANGE, &fields).await;

    assert_eq!(saved.attribute("#remote_user option[selected]", "value").as_deref(), Some("username"));
}

#[tokio::test]
async fn deleting_an_application_behind_a_proxy_warns_that_app_passwords_end() {
    let (app, _rules) = flow::open(Backend::Embedded, &[]).await;
    let mut browser = sign_in_admin(&app, Some(Role::Administrator)).await;
    let fields = behind_proxy("Notes", "notes.example.org", 2);
    app.services().organisation.management.applications().register(&fields).await.expect("an application");
    Client::register(&app, settings("Forge")).await;

    for (name, warns) in [("Notes", true), ("Forge", false)] {
        let page = open(&mut browser, "delete", &[("id", name)]).await;
        assert!(page.has_form(REMOVE), "{name}");
        assert_eq!(page.text().contains("App passwords for this application stop working"), warns, "{name}");
    }
}

#[tokio::test]
async fn list_has_stored_and_declared_applications_and_filters_them() {
    let (app, _rules) = flow::open(Backend::Embedded, &[]).await;
    let mut browser = sign_in_admin(&app, Some(Role::Auditor)).await;
    Client::register(&app, settings("Forge")).await;
    for number in 10..60 {
        let fields = behind_proxy(&format!("Tool {number}"), &format!("tool{number}.example.org"), 2);
        app.services().organisation.management.applications().register(&fields).await.expect("an application");
    }

    let mut names = async |query: &str| browser.open(&format!("{LIST}?{query}")).await.texts("tbody .named");
    assert_eq!(names("search=WIKI").await, ["Forge", "wiki.example.org"], "by redirect URI and by name");
    assert_eq!(names("search=wiki&show=reverse-proxy").await, ["wiki.example.org"]);
    assert_eq!(names("show=openid-connect").await, ["Forge"]);

    let first = browser.open(LIST).await;
    assert_eq!(first.texts("tbody tr").len(), 50);
    assert!(first.texts(&link_to("new")).is_empty());

    let second = click(&mut browser, &first, "a[rel='next']").await;
    assert_shows(&second, "51 to 58 of 58");
    assert_shows(&second, "Rules file");

    let past_the_end = browser.open(&format!("{LIST}?offset=58")).await;
    assert_shows(&past_the_end, "1 to 50 of 58");
}

#[tokio::test]
async fn refusals_are_listed_with_their_reasons() {
    let (app, mut browser) = console().await;
    let client = Client::register(&app, ApplicationFields { who: Some(vec![ADA.into()]), ..settings("Wiki") }).await;
    let id = [("id", client.id.as_str())];
    assert_shows(&open(&mut browser, "application", &id).await, "No request was refused");

    let uri = "https://wiki.example.org/<img>";
    client.authorize(&mut app.browser(), &[("redirect_uri", uri)]).await;
    app.advance(1);
    client.authorize(&mut signed_in(&app, GRACE).await, &[]).await;
    app.advance(1);
    Client { secret: "mistyped".into(), ..client.clone() }.redeem("code", &[]).await;
    client.redeem(&client.code(&mut browser, &PKCE).await, &[(VERIFIER.0, "short")]).await;

    let page = open(&mut browser, "application", &id).await;
    let rows = page.texts(".refusal");
    let expected = [
        ["invalid_grant", "code_verifier"],
        ["invalid_client", "the client secret is wrong"],
        ["Not allowed", "grace.hopper"],
        ["redirect_uri is not registered", uri],
    ];
    assert_eq!(rows.len(), expected.len(), "{rows:?}");
    for (row, parts) in rows.iter().zip(expected) {
        assert!(parts.iter().all(|part| row.contains(part)), "{row}");
    }
    assert!(!page.body.contains("mistyped") && !page.body.contains("<img>"));

    assert_shows(&click(&mut browser, &page, ".refusal a").await, GRACE);
}

#[tokio::test]
async fn connection_counts_as_working_only_if_its_last_request_was_not_faulty() {
    let (app, mut browser) = console().await;
    let client = Client::register(&app, settings("Wiki")).await;
    let status =
        async |browser: &mut Browser| open(browser, "application", &[("id", "Wiki")]).await.texts(".box .pill");

    assert_eq!(status(&mut browser).await, ["No request yet"]);

    client.authorize(&mut browser, &[("redirect_uri", "https://wiki.example.org/mistyped")]).await;
    assert_eq!(status(&mut browser).await, ["Request refused"]);

    app.advance(1);
    client.sign_in(&mut browser, &[]).await;
    assert_eq!(status(&mut browser).await, ["Connected"]);
}

#[tokio::test]
async fn refusal_for_a_low_level_names_the_method_that_is_needed() {
    let (app, mut browser) = console().await;
    let mut grace = signed_in(&app, GRACE).await;
    for (name, level, reason) in [("Wiki", 2, "Needs a second factor"), ("Payroll", 3, "Needs a passkey")] {
        let client = Client::register(&app, ApplicationFields { level: Some(level), ..settings(name) }).await;
        client.authorize(&mut grace, &[]).await;
        assert_eq!(open(&mut browser, "application", &[("id", name)]).await.texts(".refusal p"), [reason]);
    }
}

#[tokio::test]
async fn people_tab_lists_those_who_are_admitted_and_enabled() {
    let (app, mut browser) = console().await;
    for address in [GRACE, "alan@example.org", "mallory@example.net"] {
        signed_in(&app, address).await;
    }
    app.services().admin.accounts().disable(&"alan@example.org").await.expect("an account");

    let fields = ApplicationFields { who: Some(vec!["@example.org".into()]), level: Some(3), ..settings("Wiki") };
    Client::register(&app, fields).await;
    let page = open(&mut browser, "application", &[("id", "Wiki"), ("tab", "people")]).await;
    assert_eq!(page.texts(".tabs .count"), ["2"]);
    assert_eq!(page.texts("tbody .named"), ["ada.byron", "grace.hopper"]);
    assert_eq!(page.texts("td.second-line"), ["Allowed", "Needs a passkey"]);

    let page = open(&mut browser, "application", &[("id", "Wiki"), ("tab", "people"), ("search", "gra")]).await;
    assert_shows(&click(&mut browser, &page, ".row-actions a").await, "grace.hopper cannot open it yet.");
}

#[tokio::test]
async fn check_says_whether_a_person_has_access_and_shows_their_claims() {
    let (app, mut browser) = console().await;
    signed_in(&app, GRACE).await;
    Client::register(&app, ApplicationFields { who: Some(vec![ADA.into()]), ..settings("Wiki") }).await;

    for (person, verdict) in [(ADA, "ada.byron can open it."), (GRACE, "grace.hopper cannot open it.")] {
        let page = open(&mut browser, "check", &[("id", "Wiki"), ("person", person)]).await;
        assert_shows(&page, verdict);
        assert_shows(&page, &format!("email \"{person}\""));
    }
    assert!(open(&mut browser, "check", &[("id", "Wiki"), ("person", "nobody")]).await.flash_message().is_some());
}

#[tokio::test]
async fn check_behind_the_proxy_follows_the_path_rules() {
    let (app, _rules) = flow::open(Backend::Embedded, &[]).await;
    let mut browser = sign_in_admin(&app, Some(Role::HelpDesk)).await;
    signed_in(&app, GRACE).await;
    let paths = serde_json::from_str(r#"[{ "path": "/admin", "level": 3 }]"#).expect("a rule");
    let fields = ApplicationFields { paths, ..behind_proxy("Notes", "notes.example.org", 1) };
    app.services().organisation.management.applications().register(&fields).await.expect("an application");
    let grace = [("id", "Notes"), ("person", GRACE)];

    assert_shows(&open(&mut browser, "check", &grace).await, "grace.hopper can open it.");

    let admin_path = [grace[0], grace[1], ("url", "https://notes.example.org/admin")];
    assert_shows(&open(&mut browser, "check", &admin_path).await, "grace.hopper cannot open it yet.");
}

#[tokio::test]
async fn other_roles_get_no_controls_and_only_auditors_see_events() {
    for (role, sees_events) in [(Role::HelpDesk, false), (Role::Auditor, true)] {
        let app = TestApp::open(Backend::Embedded).await;
        let mut browser = sign_in_admin(&app, Some(role)).await;

        Client::register(&app, settings("Wiki")).await;
        let page = open(&mut browser, "application", &[("id", "Wiki")]).await;
        assert!(page.texts(&link_to("delete")).is_empty() && !page.has_form(REPLACE_SECRET));
        assert!(!follow(&mut browser, &page, "settings").await.has_form(CHANGE));

        let activity = click(&mut browser, &page, "a[href$='tab=activity']").await;
        assert_eq!(activity.text().contains("Latest events"), sees_events, "{role:?}");
    }
}

#[tokio::test]
async fn application_of_the_configuration_file_cannot_be_changed() {
    let (app, mut browser) = console().await;
    declare(&app, "wiki", None, settings("Wiki"));

    for target in ["settings", "delete"] {
        let page = open(&mut browser, target, &[("id", "wiki")]).await;
        assert_shows(&page, "cannot be changed here");
        assert!(!page.has_form(CHANGE) && !page.has_form(REMOVE));
    }

    let refused = browser.post_form(REMOVE, &[("id", "wiki")]).await;
    assert!(browser.follow(refused).await.flash_message().is_some_and(|text| text.contains("cannot be changed here")));
    Client::new(app.api_client(), "wiki", "").code(&mut browser, &PKCE).await;
}

#[tokio::test]
async fn form_that_was_opened_before_another_change_does_not_undo_it() {
    let (app, mut browser) = console().await;
    let admin = &app.services().organisation.management;
    let client = Client::register(&app, settings("Wiki")).await;
    let old_page = open(&mut browser, "settings", &[("id", &client.id)]).await;
    let described = ApplicationFields { description: Some("Handbook".into()), ..ApplicationFields::default() };
    admin.applications().change("Wiki", &described).await.expect("a change");
    let page = browser.submit(&old_page, CHANGE, &[]).await;
    assert_shows(&page, "Nothing was saved");

    let stricter = ApplicationFields { level: Some(3), ..ApplicationFields::default() };
    admin.applications().change("Wiki", &stricter).await.expect("a change");
    assert_shows(&browser.submit(&page, CHANGE, &[]).await, "The settings were saved.");
    let saved = admin.applications().get("Wiki").await.expect("an application").application;
    assert_eq!((saved.level, saved.settings.description), (3, described.description));
}

#[tokio::test]
async fn conflict_keeps_what_was_typed_and_shows_what_was_saved() {
    let (app, mut browser) = console().await;
    let applications = app.services().organisation.management.applications();
    let client = Client::register(&app, settings("Wiki")).await;
    let old_page = open(&mut browser, "settings", &[("id", &client.id)]).await;
    let scopes = Some(vec!["email".to_owned()]);
    let theirs = ApplicationFields { description: Some("Theirs".into()), scopes, ..ApplicationFields::default() };
    let theirs = applications.change("Wiki", &theirs).await.expect("a change").application.settings;

    let page = browser.submit(&old_page, CHANGE, &[("name", "Handbook"), ("description", "Mine")]).await;
    assert_eq!(page.texts(".facts dd"), ["Theirs", "email"]);

    browser.submit(&page, CHANGE, &[]).await;
    let saved = applications.get(&client.id).await.expect("an application").application.settings;
    assert_eq!(saved, ApplicationFields { name: Some("Handbook".into()), description: Some("Mine".into()), ..theirs });
}

#[tokio::test]
async fn conflict_does_not_revive_an_entry_that_somebody_else_has_removed() {
    let (app, mut browser) = console().await;
    let applications = app.services().organisation.management.applications();
    let [kept, removed, added] = ["kept", "removed", "added"].map(|path| format!("https://wiki.example.org/{path}"));
    let with_uris = |uris| ApplicationFields { redirect_uris: Some(uris), ..settings("Wiki") };
    let client = Client::register(&app, with_uris(vec![kept.clone(), removed.clone()])).await;
    let old_page = open(&mut browser, "settings", &[("id", &client.id)]).await;
    applications.change("Wiki", &with_uris(vec![kept.clone()])).await.expect("a change");

    let page = browser.submit(&old_page, CHANGE, &[("redirect_uris", &format!("{kept}\n{removed}\n{added}"))]).await;
    browser.submit(&page, CHANGE, &[]).await;

    let saved = applications.get(&client.id).await.expect("an application").application.settings;
    assert_eq!(saved.redirect_uris, Some(vec![kept, added]));
}

#[tokio::test]
async fn refused_settings_keep_the_longest_lists_that_are_valid() {
    let (app, mut browser) = console().await;
    let client = Client::register(&app, settings("Wiki")).await;
    let uris: Vec<_> = (0..10).map(|number| format!("https://wiki.example.org/{number:0>487}")).collect();
    let list = uris.join("\r\n");
    let form = open(&mut browser, "settings", &[("id", &client.id)]).await;

    let fields = [("name", ""), ("redirect_uris", &list), ("post_logout_redirect_uris", &list)];
    let page = browser.submit(&form, CHANGE, &fields).await;
    browser.submit(&page, CHANGE, &[("name", "Wiki")]).await;

    let saved = app
        .services()
        .organisation
        .management
        .applications()
        .get("Wiki")
        .await
        .expect("an application")
        .application
        .settings;
    assert_eq!(saved.redirect_uris.as_ref(), Some(&uris));
    assert_eq!(saved.post_logout_redirect_uris, Some(uris));
}

#[tokio::test]
async fn application_is_added_with_its_logout_uris() {
    let (app, mut browser) = console().await;
    let (home, logout) = ("https://wiki.example.org/", "https://wiki.example.org/logout");
    let form = browser.open(NEW_OPENID).await;
    let fields = [
        ("name", "Wiki"),
        ("redirect_uris", CALLBACK),
        ("post_logout_redirect_uris", home),
        ("backchannel_logout_uri", "/logout"),
    ];
    let refused = browser.submit(&form, ADD_OPENID, &fields).await;
    assert_eq!(refused.attributes("details[open] [aria-invalid]", "name"), ["backchannel_logout_uri"]);

    browser.post(&refused, ADD_OPENID, &[("backchannel_logout_uri", logout)]).await;
    let saved = app
        .services()
        .organisation
        .management
        .applications()
        .get("Wiki")
        .await
        .expect("an application")
        .application
        .settings;
    assert_eq!(saved.post_logout_redirect_uris.expect("a list"), [home]);
    assert_eq!(saved.backchannel_logout_uri.as_deref(), Some(logout));
}

#[tokio::test]
async fn scopes_and_refresh_lifetime_are_set_and_survive_other_changes() {
    let (app, mut browser) = console().await;
    Client::register(&app, settings("Wiki")).await;
    let applications = app.services().organisation.management.applications();
    let saved = async || applications.get("Wiki").await.expect("an application").application.settings;
    let required = [("id", "Wiki"), ("name", "Wiki"), ("redirect_uris", CALLBACK)];
    let scopes = ["profile", "email", "groups", "offline_access"];

    // Set a lifetime of 2 hours, which is not among the choices that the form offers.
    let others = [("refresh_lifetime", "7200"), ("algorithm", "ES256")];
    let [granted, allowed] = ["scope", "allowed_scope"].map(|name| scopes.map(|scope| (name, scope)));
    browser.post_form(CHANGE, &[&required[..], &granted, &allowed, &others].concat()).await;
    let before = saved().await;
    assert_eq!(before.scopes.as_deref().expect("a list"), scopes);
    assert_eq!(before.refresh_lifetime, Some(7200));

    let form = open(&mut browser, "settings", &[("id", "Wiki")]).await;
    let refused = browser.submit(&form, CHANGE, &[("url", "wiki"), ("algorithm", "RS256")]).await;
    browser.submit(&refused, CHANGE, &[("url", "")]).await;
    assert_eq!(saved().await, ApplicationFields { algorithm: Some("RS256".into()), ..before });

    browser.post_form(CHANGE, &[&required[..], &[("allowed_scope", "email")]].concat()).await;
    let after = serde_json::json!(saved().await);
    assert_eq!([&after["scopes"], &after["allowed_scopes"]].map(ToString::to_string), ["[]", r#"["email"]"#]);
    let connection = open(&mut browser, "application", &[("id", "Wiki"), ("tab", "connection")]).await;
    assert_eq!(connection.texts("#scopes"), ["openid email"]);
}

#[tokio::test]
async fn step_up_describes_a_new_application_in_words() {
    let (_app, mut browser) = console().await;
    browser.console_passkey = None;
    let form = browser.open(NEW_OPENID).await;
    let fields = [("name", "Wiki"), ("redirect_uris", CALLBACK), ("level", "2")];
    let summary = browser.submit(&form, ADD_OPENID, &fields).await.texts(".action-summary").concat();
    assert!(summary.contains("Nobody") && summary.contains("Second factor"), "{summary}");
}

#[tokio::test]
async fn application_without_a_checked_group_is_added_after_a_step_up() {
    let app = TestApp::open(Backend::Embedded).await;
    let (mut browser, mut key) = sign_in_admin_with_key(&app, Some(Role::Administrator)).await;
    app.advance(STALE_SECS);
    let fields = [("name", "Wiki"), ("redirect_uris", CALLBACK), ("level", "2"), ("everyone", "true")];
    let interrupted = browser.post_form(ADD_OPENID, &fields).await;
    let challenge = browser.follow(interrupted).await;

    let options = browser.api_post("/security-keys/authentication", json!({})).await.expect(200);
    let answer = key.get(&options, &browser.origin, |_| {}).to_string();
    browser.post(&challenge, "/forms/step-up/security-key", &[("answer", &answer)]).await;

    let added =
        app.services().organisation.management.applications().get("Wiki").await.expect("an application").application;
    assert_eq!(added.settings.who, Some(vec!["everyone".to_owned()]));
}

#[tokio::test]
async fn redirect_uri_without_a_scheme_is_refused_in_the_words_of_the_form() {
    let (_app, mut browser) = console().await;
    let form = browser.open(NEW_OPENID).await;
    let fields = [("name", "Wiki"), ("redirect_uris", "wiki.example.org/callback")];
    let message = browser.submit(&form, ADD_OPENID, &fields).await.flash_message().expect("a refusal");
    assert!(message.contains("Enter up to 10 URIs that start with https://"), "{message}");
    assert!(message.contains("“Allow http on a private network”") && !message.contains("allow_http"), "{message}");
}

#[tokio::test]
async fn new_application_gets_the_identity_scopes_until_they_are_unticked_as_the_form_says() {
    let (app, mut browser) = console().await;
    let applications = app.services().organisation.management.applications();
    let granted = async || applications.get("Wiki").await.expect("an application").application.settings.scopes;
    let required = [("name", "Wiki"), ("redirect_uris", CALLBACK)];

    let form = browser.open("/admin/applications/new/openid-connect").await;
    assert_shows(&form, "will learn the name, user name, email address and groups");
    browser.post(&form, ADD_OPENID, &required).await;
    assert_eq!(granted().await.expect("a list"), ["profile", "email", "groups"]);

    let ticked =
        [("id", "Wiki"), ("allowed_scope", "email"), ("scope", "profile"), ("scope", "email"), ("scope", "groups")];
    browser.post_form(CHANGE, &[&required[..], &ticked].concat()).await;
    assert_eq!(granted().await.expect("a list"), ["email"]);
}

#[tokio::test]
async fn values_of_a_new_application_include_the_scopes() {
    let (_app, mut browser) = console().await;
    let values = browser.post_form(ADD_OPENID, &[("name", "Wiki"), ("redirect_uris", CALLBACK), ("level", "2")]).await;
    assert!(values.texts("#scopes").concat().contains("openid"), "{}", values.text());
}

#[tokio::test]
async fn url_is_accepted_as_a_host_only_if_it_has_nothing_but_the_host() {
    let (app, _rules) = flow::open(Backend::Embedded, &[]).await;
    let mut browser = sign_in_admin(&app, Some(Role::Administrator)).await;
    let hosts = async || {
        app.services()
            .organisation
            .management
            .applications()
            .get("Notes")
            .await
            .expect("Notes")
            .application
            .settings
            .hosts
    };
    let mut form = browser.open(NEW_PROXY).await;
    for url in [
        "https://notes.example.org/admin",
        "https://notes.example.org:8443/",
        "https://notes.example.org/?page=1",
        "https://notes.example.org#top",
        "https://ada@notes.example.org/",
        "http://notes.example.org/",
    ] {
        form = browser.submit(&form, ADD_PROXY, &[("name", "Notes"), ("hosts", url)]).await;
        assert_shows(&form, "without a path, port or wildcard");
    }
    let page = browser.submit(&form, ADD_PROXY, &[("hosts", "https://notes.example.org/")]).await;
    assert_eq!(hosts().await.expect("hosts"), ["notes.example.org"]);

    let form = follow(&mut browser, &page, "settings").await;
    browser.submit(&form, CHANGE, &[("hosts", "https://notes.example.net")]).await;
    assert_eq!(hosts().await.expect("hosts"), ["notes.example.net"]);
}

#[tokio::test]
async fn steps_of_a_recipe_have_the_secret_only_while_it_is_new() {
    let (_app, mut browser) = console().await;
    let lacks_secret = |page: &TestResponse| {
        assert_shows(page, "Set up Grafana");
        page.texts(".recipe-steps var").iter().any(|value| value == "CLIENT_SECRET")
    };

    let form = open(&mut browser, "new/recipe", &[("id", "grafana")]).await;
    let form = browser.submit(&form, ADD_FROM_RECIPE, &[("url", "example.org/;id")]).await;
    assert_eq!(form.attributes("[aria-invalid]", "value"), ["example.org/;id"]);
    assert!(!lacks_secret(&browser.post(&form, ADD_FROM_RECIPE, &[("url", "example.org")]).await));

    let later = open(&mut browser, "application", &[("id", "Grafana"), ("tab", "connection")]).await;
    assert!(lacks_secret(&later));

    assert!(!lacks_secret(&browser.post(&later, REPLACE_SECRET, &[]).await));
}

#[tokio::test]
async fn saving_groups_leaves_the_page_with_a_new_secret_open() {
    let (_app, mut browser) = console().await;

    let page = add_grafana(&mut browser, "example.org").await;
    assert_eq!(page.attributes("form[target=_blank]", "action"), [SEND_GROUPS]);

    let page = browser.submit(&page, SEND_GROUPS, &[]).await;
    assert_shows(&page, "The groups were saved.");
    assert!(page.attributes("form[target]", "action").is_empty());
}

#[tokio::test]
async fn sending_everyone_as_the_administrators_group_is_pointed_out() {
    let (_app, mut browser) = console().await;
    let page = add_grafana(&mut browser, "example.org").await;

    let page = browser.submit(&page, SEND_GROUPS, &[("new_group", "*"), ("new_name", "admin")]).await;

    assert_shows(&page, "Everyone who can open Grafana administers it.");
}

#[tokio::test]
async fn recipe_leads_to_giving_access_while_nobody_could_sign_in() {
    let (_app, mut browser) = console().await;
    let form = open(&mut browser, "new/recipe", &[("id", "grafana")]).await;
    let page = browser.post(&form, ADD_FROM_RECIPE, &[("url", "example.org"), ("administrators", "")]).await;

    let page = click(&mut browser, &page, ".recipe-steps a[target]").await;

    assert_shows(&page, "Who can open it");
}

#[tokio::test]
async fn wrong_address_of_a_recipe_is_shown_with_the_way_to_correct_it() {
    let (_app, mut browser) = console().await;

    let page = add_grafana(&mut browser, "example.org/login").await;
    assert_eq!(page.texts(".recipe-settings code")[..2], ["https://example.org/login", "/login/generic_oauth"]);

    assert_shows(&open(&mut browser, "settings", &[("id", "Grafana")]).await, "add the application again");
}
