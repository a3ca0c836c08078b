//! Every route of the admin API against every role, and what the forms of the console have in common.

use std::collections::BTreeSet;

use Role::{Administrator, Auditor, HelpDesk};
use futures::future::join_all;
use postern_applications::ApplicationFields;
use postern_core::model::{Permission, Role};
use postern_testing::Authenticator;
use reqwest::Method;
use serde_json::{Value, json};
use testkit::account::{ADA, GRACE, Owner, signed_in, verify_key, wait_for_emails};
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};
use testkit::visit::{ADDRESS, enrol_totp};

use crate::organisation::sample_company;
use crate::sign_in::step_up::{STALE_SECS, add_key};
use crate::walkthrough::devices::verify_email;

pub type Fields<'a> = &'a [(&'a str, &'a str)];

pub const ALL: &[Role] = &[Administrator, HelpDesk, Auditor];
pub const SUPPORT: &[Role] = &[Administrator, HelpDesk];
pub const MANAGE: &[Role] = &[Administrator];
pub const AUDIT: &[Role] = &[Administrator, Auditor];

const SEED: &str = "3132333435363738393031323334353637383930";
pub const REDIRECT_URI: &str = "https://wiki.example.org/callback";
const FORBIDDEN: &str = "You do not have permission";

const GRANT_ROLE: &str = "/forms/admin/person/role";

/// Returns a portal with the account `grace.hopper`, and a browser in which Ada has verified her passkey.
async fn portal_with_admin(role: Option<Role>) -> (TestApp, Browser) {
    let app = TestApp::open(Backend::Embedded).await;
    signed_in(&app, GRACE).await;
    let browser = sign_in_admin(&app, role).await;
    (app, browser)
}

/// Returns Ada's console passkey. Like a synced passkey it has no counter, so every copy of it works.
pub fn admin_key() -> Authenticator {
    Authenticator { increments_counter: false, ..Authenticator::new(1) }
}

/// Creates Ada's account with a role, and returns a browser in which she has verified her console passkey. The browser
/// verifies the passkey again whenever a form asks for it.
pub async fn sign_in_admin(app: &TestApp, role: Option<Role>) -> Browser {
    let (mut browser, key) = sign_in_admin_with_key(app, role).await;
    browser.console_passkey = Some(key);
    browser
}

/// Like [`sign_in_admin`], for a test that answers the step-up page itself.
pub async fn sign_in_admin_with_key(app: &TestApp, role: Option<Role>) -> (Browser, Authenticator) {
    let mut browser = signed_in(app, ADA).await;
    let mut key = admin_key();
    add_key(&mut browser, &mut key).await;
    let admin = &app.services().organisation.management;
    let factors = admin.inspection().account(&ADA).await.expect("an account").factors;
    if let Some(role) = role {
        let approval_code = factors.iter().find_map(|factor| factor.approval_code.as_deref());
        admin.roles().grant_role(&ADA, role, approval_code).await.expect("a role");
    }
    let options = browser.api_post("/security-keys/authentication", json!({})).await.expect(200);
    let assertion = key.get(&options, &browser.origin, |_| {});
    browser.api(Method::PUT, "/security-keys/authentication", assertion).await.expect(200);
    (browser, key)
}

pub fn application_fields(name: &str) -> ApplicationFields {
    ApplicationFields {
        name: Some(name.into()),
        redirect_uris: Some(vec![REDIRECT_URI.into()]),
        who: Some(vec!["everyone".into()]),
        ..ApplicationFields::default()
    }
}

/// Registers an OpenID Connect application and returns its client id.
pub async fn register_application(app: &TestApp, name: &str, is_public: bool) -> String {
    let fields = ApplicationFields { public: Some(is_public), ..application_fields(name) };
    app.services().organisation.management.applications().register(&fields).await.expect("an application").id
}

/// Submits a form that needs Ada's console passkey each time, and returns the page after that.
pub async fn submit_with_key(
    browser: &mut Browser,
    page: &TestResponse,
    action: &str,
    inputs: Fields<'_>,
) -> TestResponse {
    let passkey = browser.console_passkey.take();
    let interrupted = browser.post(page, action, inputs).await;
    browser.console_passkey = passkey;
    verify_key(browser, &mut admin_key(), interrupted).await
}

/// Creates an admin token with all scopes of the admin's role.
pub async fn create_token(browser: &mut Browser, role: Role) -> String {
    let mut fields = vec![("name", "Everything"), ("days", "30")];
    fields.extend(role.permissions().iter().copied().map(Permission::scope).map(|scope| ("scope", scope)));

    browser.console_passkey = Some(admin_key());
    browser.post_form("/forms/admin/tokens/create", &fields).await.texts("#secret").pop().expect("a token")
}

/// Submits a form, and returns whether it got past authorisation.
pub async fn may_submit(browser: &mut Browser, path: &str, fields: Fields<'_>) -> bool {
    let response = browser.post_form(&format!("/forms/admin/{path}"), fields).await;
    let page = browser.follow(response).await;
    assert!(matches!(page.status, 200 | 403), "{path} {fields:?}: {}", page.status);
    page.status == 200 && ![FORBIDDEN, "Only an administrator can give"].iter().any(|text| page.text().contains(text))
}

pub async fn call(app: &TestApp, token: &str, method: &Method, path: &str, body: &Value) -> TestResponse {
    let mut client = app.api_client();
    let path = format!("/api/v1/admin{path}");
    let request = client.request(method.clone(), &path).bearer_auth(token);
    let response = client.send(if body.is_null() { request } else { request.json(body) }).await;
    client.assert_documented(method, path.split('?').next().unwrap_or_default(), &response).await;
    response
}

#[tokio::test]
async fn api_routes_allow_exactly_their_roles() {
    let get = &Method::GET;
    let post = &Method::POST;
    let patch = &Method::PATCH;
    let delete = &Method::DELETE;
    let none = Value::Null;
    let routes = [
        (get, "/accounts", "?search=gra", none.clone(), ALL, 200),
        (get, "/accounts/{account}", "", none.clone(), ALL, 200),
        (get, "/accounts/{account}/diagnosis", "", none.clone(), ALL, 200),
        (get, "/accounts/{account}/access", "?url=wiki.example.org", none.clone(), ALL, 200),
        (post, "/accounts/{account}/actions", "", json!({ "action": "recovery-link" }), SUPPORT, 200),
        (post, "/invitations", "", json!({ "address": "new@example.org" }), SUPPORT, 200),
        (post, "/invitations/import", "", json!({ "file": "next@example.org", "groups": "staff" }), MANAGE, 200),
        (get, "/invitations", "", none.clone(), ALL, 200),
        (delete, "/invitations/{address}", "", none.clone(), SUPPORT, 204),
        (delete, "/reserved-addresses/{address}", "", none.clone(), MANAGE, 409),
        (post, "/hardware-tokens/import", "", json!({ "file": format!("TK1,{SEED}") }), MANAGE, 200),
        (get, "/hardware-tokens", "", none.clone(), ALL, 200),
        (delete, "/hardware-tokens/{serial}/holder", "", none.clone(), SUPPORT, 404),
        (get, "/applications", "", none.clone(), ALL, 200),
        (post, "/applications", "", json!({ "name": "Chat", "redirect_uris": [REDIRECT_URI] }), MANAGE, 201),
        (get, "/applications/{application}", "", none.clone(), ALL, 200),
        (patch, "/applications/{application}", "?dry_run=true", json!({ "level": 3 }), ALL, 200),
        (patch, "/applications/{application}", "", json!({ "level": 3 }), MANAGE, 200),
        (post, "/applications/{application}/secrets", "", none.clone(), MANAGE, 201),
        (delete, "/applications/{application}/secrets/previous", "", none.clone(), MANAGE, 204),
        (delete, "/applications/{application}", "", none.clone(), MANAGE, 204),
        (get, "/groups", "", none.clone(), ALL, 200),
        (post, "/groups", "", json!({ "name": "interns" }), MANAGE, 201),
        (patch, "/groups/{group}", "", json!({ "description": "Interns" }), MANAGE, 200),
        (delete, "/groups/{group}", "", none.clone(), MANAGE, 204),
        (get, "/directory", "", none.clone(), ALL, 404),
        (post, "/directory/runs", "", json!({ "action": "preview" }), MANAGE, 404),
        (delete, "/accounts/{account}/directory-link", "", none.clone(), MANAGE, 409),
        (get, "/audit/events", "?account=grace.hopper", none.clone(), AUDIT, 200),
        (get, "/audit/export", "?format=csv", none.clone(), AUDIT, 200),
        (get, "/audit/verification", "", none.clone(), AUDIT, 200),
    ];
    for &role in ALL {
        let (app, mut browser) = portal_with_admin(Some(role)).await;
        let token = create_token(&mut browser, role).await;
        register_application(&app, "Wiki", false).await;
        for (method, route, query, body, roles, status) in &routes {
            let path = route.replace("{account}", "grace.hopper").replace("{address}", "new@example.org");
            let path = path.replace("{application}", "Wiki").replace("{group}", "interns");
            let path = path.replace("{serial}", "TK9") + query;
            let response = call(&app, &token, method, &path, body).await;
            assert_eq!(response.status, if roles.contains(&role) { *status } else { 403 }, "{role:?} {method} {path}");
            // Invalid tokens are rate limited.
            app.advance(60);
            assert_eq!(call(&app, &token[..token.len() - 1], method, &path, body).await.status, 401, "{path}");
        }

        let document = browser.openapi_document().await;
        let paths = document.document["paths"].as_object().expect("paths");
        let operations = paths.iter().flat_map(|(path, item)| {
            let operations = item.as_object().into_iter().flatten();
            let with_token =
                operations.filter(|(_, operation)| operation["security"].to_string().contains("adminToken"));
            with_token.map(move |(method, _)| format!("{} {path}", method.to_uppercase()))
        });
        let tested = routes.iter().map(|(method, route, ..)| format!("{method} /api/v1/admin{route}"));
        assert_eq!(operations.collect::<BTreeSet<_>>(), tested.collect());
    }
}

#[tokio::test]
async fn only_somebody_with_a_role_can_upload_a_large_file() {
    let padding = "\n".repeat(100_000);
    for (role, status) in [(None, 413), (Some(HelpDesk), 200)] {
        let (_app, mut browser) = portal_with_admin(role).await;
        let fields = [("file", &*format!("new@example.org{padding}"))];
        assert_eq!(browser.post_form("/forms/admin/invitations/import", &fields).await.status, status);
    }
}

#[tokio::test]
async fn api_imports_accept_a_large_file() {
    let (app, mut browser) = portal_with_admin(Some(Administrator)).await;
    let token = create_token(&mut browser, Administrator).await;
    let padding = "\n".repeat(100_000);

    for (path, file) in [
        ("/invitations/import", format!("new@example.org{padding}")),
        ("/hardware-tokens/import", format!("TK1,{SEED}{padding}")),
    ] {
        let response = call(&app, &token, &Method::POST, path, &json!({ "file": file })).await;
        assert_eq!(response.status, 200, "{path}: {response:?}");
    }
}

#[tokio::test]
async fn upload_and_api_refuse_a_file_that_is_not_utf_8_and_list_what_an_import_did() {
    const ANSI: &[u8] = b"email;name\r\njuergen@example.org;J\xfcrgen";
    const PEOPLE: &str = "email,groups,status,office\nnew@example.org,staff,active,1\nold@example.org,,suspended,2";
    let (app, mut browser) = portal_with_admin(Some(Administrator)).await;
    let mut upload = async |file: &[u8]| {
        let head = b"--b\r\nContent-Disposition: form-data; name=\"file\"; filename=\"a.csv\"\r\n\r\n";
        let request = browser.request(Method::POST, "/forms/admin/invitations/preview");
        let request = request.header("content-type", "multipart/form-data; boundary=b");
        let request = request.body([&head[..], file, b"\r\n--b--\r\n"].concat());
        let response = browser.send(browser.with_browser_headers(request, "/admin/people/import")).await;
        let mut page = browser.follow(response).await;
        if page.has_form("/forms/admin/invitations/import") {
            page = browser.submit(&page, "/forms/admin/invitations/import", &[]).await;
        }
        page.texts("main .points li")
    };
    assert!(upload(ANSI).await[0].starts_with("Line 2: The text is not UTF-8"));
    let summary = upload(PEOPLE.as_bytes()).await;
    assert_eq!(
        summary[..3],
        [
            "The invited people are in these groups: staff (1)",
            "New groups, which were created: staff",
            "Ignored columns: office"
        ]
    );
    assert!(summary[3].starts_with("old@example.org: Skipped"), "{summary:?}");

    let token = create_token(&mut browser, Administrator).await;
    let import = async |file: &str| {
        call(&app, &token, &Method::POST, "/invitations/import", &json!({ "file": file, "groups": "all" })).await
    };
    // Tools such as jq replace bytes that are not valid UTF-8, so send the file as it would look after that.
    let refused = import(&String::from_utf8_lossy(ANSI)).await;
    assert!(refused.status >= 400 && refused.body.contains("Line 2: The text is not UTF-8"), "{refused:?}");
    let report = import(PEOPLE).await.expect(200);
    assert_eq!(report["groups"], json!({ "all": 1, "staff": 1 }));
    assert_eq!(report["ignored_columns"], json!(["office"]));
    assert_eq!(report["skipped"][0]["place"], "old@example.org");
}

#[tokio::test]
async fn demo_administrator_needs_no_account_and_cannot_grant_roles() {
    let app = TestApp::demo(Backend::Embedded).await;
    let mut browser = app.browser();

    let page = browser.open("/admin").await;
    assert!(browser.submit(&page, sample_company::CONSOLE, &[]).await.text().contains("Daily sign-ins"));

    verify_email(&mut app.browser(), "/sign-in").await;
    let id = &app.services().admin.inspection().account(&ADDRESS).await.expect("an account").id;
    assert!(may_submit(&mut browser, "person/details", &[("id", id), ("name", "Ada")]).await);
    assert!(!may_submit(&mut browser, "person/role", &[("id", id), ("role", "administrator")]).await);
}

/// Posts the form that makes Grace an administrator.
async fn post_grant_role(browser: &mut Browser) -> TestResponse {
    browser.post_form(GRANT_ROLE, &[("id", GRACE), ("role", "administrator")]).await
}

#[tokio::test]
async fn step_up_resumes_and_names_only_the_form_of_its_own_browser() {
    // In the second case, the thief posts more forms than a session can keep waiting for a step-up.
    for (thief_posts_before, resumes) in [(0, true), (40, false)] {
        let app = TestApp::open(Backend::Embedded).await;
        signed_in(&app, GRACE).await;
        let (mut ada, mut key) = sign_in_admin_with_key(&app, Some(Administrator)).await;
        app.advance(STALE_SECS);
        let mut thief = ada.clone();
        for _ in 0..thief_posts_before {
            post_grant_role(&mut thief).await;
        }
        let interrupted = ada.post_form(GRANT_ROLE, &[("id", GRACE), ("role", "auditor")]).await;
        thief.cookies = ada.cookies.clone();
        assert_eq!(post_grant_role(&mut thief).await.location().as_deref(), Some("/step-up"));

        let challenge = ada.follow(interrupted).await;
        let options = ada.api_post("/security-keys/authentication", json!({})).await.expect(200);
        let answer = key.get(&options, &ada.origin, |_| {}).to_string();
        ada.submit(&challenge, "/forms/step-up/security-key", &[("answer", &answer)]).await;
        if resumes {
            let sentence = "ada.byron granted grace.hopper@example.org (grace.hopper) the role Auditor.";
            assert_eq!(challenge.texts("main dd"), [sentence]);
            assert!(ada.open("/step-up").await.texts("main dd").is_empty(), "the form waits no longer");
        }
        let grace = app.services().admin.inspection().account(&GRACE).await.expect("an account");
        assert_eq!(grace.role, resumes.then_some(Auditor));
        assert_eq!(post_grant_role(&mut thief).await.status, 401);
    }
}

#[tokio::test]
async fn each_use_of_a_role_is_granted_by_its_own_assertion_and_emailed_to_administrators() {
    let app = TestApp::open(Backend::Embedded).await;
    let admin = &app.services().organisation.management;
    add_key(&mut signed_in(&app, GRACE).await, &mut Authenticator::new(2)).await;
    let grace = async || admin.inspection().account(&GRACE).await.expect("an account");
    let approval_code = grace().await.factors.into_iter().find_map(|factor| factor.approval_code).expect("a key");
    admin.accounts().set_end_date(&GRACE, "2098-01-01T00:00:00Z".parse().ok()).await.expect("an end date");
    let (mut ada, mut key) = sign_in_admin_with_key(&app, Some(Administrator)).await;

    let changes = [
        ("role", Some(("role", "auditor"))),
        ("approve-key", Some(("approval_code", approval_code.as_str()))),
        ("end-date", Some(("end_date", "2099-03-31"))),
        ("remove-end-date", None),
        ("change", Some(("action", "enable"))),
    ];
    for (count, (form, field)) in (1..).zip(changes) {
        if form == "change" {
            admin.accounts().disable(&GRACE).await.expect("an account");
        }
        let path = format!("/forms/admin/person/{form}");
        let fields: Vec<_> = [("id", GRACE)].into_iter().chain(field).collect();

        let before = json!(grace().await);
        let interrupted = ada.post_form(&path, &fields).await;
        assert_eq!(json!(grace().await), before, "{form}");

        verify_key(&mut ada, &mut key, interrupted).await;
        assert_ne!(json!(grace().await), before, "{form}");
        wait_for_emails(&app, ADA, "Access to the admin console has changed", count).await;
    }
}

#[tokio::test]
async fn assertion_for_a_role_covers_no_other_change_and_a_code_does_not_replace_it() {
    let app = TestApp::open(Backend::Embedded).await;
    signed_in(&app, GRACE).await;
    let (mut ada, mut key) = sign_in_admin_with_key(&app, Some(Administrator)).await;
    let phone = enrol_totp(&app, &mut ada).await;

    let interrupted = ada.post_form(GRANT_ROLE, &[("id", GRACE), ("role", "auditor")]).await;
    verify_key(&mut ada, &mut key, interrupted).await;
    let mut thief = ada.clone();
    assert_eq!(post_grant_role(&mut thief).await.location().as_deref(), Some("/step-up"));

    app.advance(60);
    let code = phone.code_at(app.unix_time());
    let nonce = thief.cookies["postern-step-up"].clone();
    let fields = [("code", code.as_str()), ("step-up", &nonce)];
    assert_eq!(thief.post_form(GRANT_ROLE, &fields).await.status, 409, "nothing was verified for this form");
    assert_eq!(thief.post_form("/forms/step-up/totp", &fields).await.status, 307, "the code is right");
    assert_eq!(thief.post_form(GRANT_ROLE, &fields).await.location().as_deref(), Some("/step-up"));
}

#[tokio::test]
async fn concurrent_copies_of_a_form_share_no_assertion() {
    let app = TestApp::open(Backend::Embedded).await;
    signed_in(&app, GRACE).await;
    let (mut ada, mut key) = sign_in_admin_with_key(&app, Some(Administrator)).await;
    post_grant_role(&mut ada).await;
    let options = ada.api_post("/security-keys/authentication", json!({})).await.expect(200);
    let answer = key.get(&options, &ada.origin, |_| {}).to_string();
    let nonce = ada.cookies["postern-step-up"].clone();
    let fields = [("answer", answer.as_str()), ("step-up", &nonce)];
    ada.post_form("/forms/step-up/security-key", &fields).await;

    let mut copies = vec![ada; 8];
    let responses = join_all(copies.iter_mut().map(|copy| copy.post_form(GRANT_ROLE, &fields))).await;

    let granted = responses.iter().filter(|response| response.status != 409);
    assert_eq!(granted.count(), 1);
}

#[tokio::test]
async fn refused_values_are_shown_only_in_the_browser_that_sent_them() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut ada = sign_in_admin(&app, Some(Administrator)).await;
    let mut thief = ada.clone();
    let fields = [("address", "eve@example.net"), ("groups", "admins"), ("username", "not valid")];
    let refused = thief.post_form("/forms/admin/invitations/invite", &fields).await;
    assert!(thief.follow(refused).await.body.contains("eve@example.net"));
    assert!(!ada.open("/admin/people/invite").await.body.contains("eve@example.net"));
}

#[tokio::test]
async fn approval_code_is_shown_only_to_a_session_that_used_the_key() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut ada = sign_in_admin(&app, Some(Administrator)).await;
    let token = create_token(&mut ada, Administrator).await;
    let mut grace = Owner::sign_up(&app, GRACE).await;
    add_key(&mut grace.browser, &mut Authenticator::new(2)).await;
    let mut phisher = grace.sign_in_again(&app, GRACE).await;
    add_key(&mut phisher, &mut Authenticator::new(3)).await;
    let factors = app.services().admin.inspection().account(&GRACE).await.expect("an account").factors;
    let approval_codes: Vec<_> = factors.into_iter().filter_map(|factor| factor.approval_code).collect();
    let shown = |response: TestResponse| -> Vec<bool> {
        assert!(response.body.contains("ecurity"), "{response:?}");
        approval_codes.iter().map(|approval_code| response.body.contains(approval_code)).collect()
    };

    assert_eq!(shown(grace.browser.open("/account/security").await), [true, false]);
    assert_eq!(shown(phisher.open("/account/security").await), [false, true]);
    assert_eq!(shown(grace.browser.open("/passkeys").await), [true, false]);
    assert_eq!(shown(phisher.open("/passkeys").await), [false, true]);
    assert_eq!(shown(ada.open("/admin/people/person?id=grace.hopper").await), [false, false]);
    assert_eq!(shown(call(&app, &token, &Method::GET, "/accounts/grace.hopper", &Value::Null).await), [false, false]);
    app.services().organisation.management.roles().grant_role(&GRACE, Auditor, None).await.expect("a role");
    assert_eq!(shown(grace.browser.open("/admin").await), [true, false]);
}
