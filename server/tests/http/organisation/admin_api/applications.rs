//! `/api/v1/admin/applications` and `/api/v1/admin/groups`.

use postern_core::model::Role;
use reqwest::Method;
use serde_json::{Value, json};
use tempfile::NamedTempFile;
use testkit::account::{GRACE, signed_in};
use testkit::app::{Backend, TestApp};
use testkit::browser::TestResponse;

use crate::organisation::admin_api::roles::{call, create_token, sign_in_admin};
use crate::organisation::sso::forward_auth::{app_passwords, flow};

/// A portal with a rules file, and an administrator's token.
struct Api {
    app: TestApp,
    token: String,
    _rules: NamedTempFile,
}

impl Api {
    async fn open() -> Self {
        let (app, rules) = flow::open(Backend::Embedded, &[]).await;
        let mut browser = sign_in_admin(&app, Some(Role::Administrator)).await;
        let token = create_token(&mut browser, Role::Administrator).await;
        Self { app, token, _rules: rules }
    }

    async fn get(&self, path: &str) -> TestResponse {
        call(&self.app, &self.token, &Method::GET, path, &Value::Null).await
    }

    async fn post(&self, path: &str, body: Value) -> TestResponse {
        call(&self.app, &self.token, &Method::POST, path, &body).await
    }

    async fn patch(&self, path: &str, body: Value) -> TestResponse {
        call(&self.app, &self.token, &Method::PATCH, path, &body).await
    }

    async fn delete(&self, path: &str) -> TestResponse {
        call(&self.app, &self.token, &Method::DELETE, path, &Value::Null).await
    }
}

fn notes() -> Value {
    json!({ "name": "Notes", "hosts": ["notes.example.org"], "who": ["@example.org"], "level": 1 })
}

fn forge() -> Value {
    json!({ "name": "Forge", "redirect_uris": ["https://forge.example.org/callback"] })
}

fn ssh() -> Value {
    json!({ "name": "SSH", "radius_clients": ["192.0.2.7"], "who": ["everyone"] })
}

#[track_caller]
fn assert_names(response: &TestResponse, status: u16, code: &str, part: &str) {
    let problem = response.problem(status, code);
    assert!(problem["detail"].as_str().is_some_and(|detail| detail.contains(part)), "{part} is not in {problem}");
}

#[tokio::test]
async fn security_page_names_the_application_of_an_app_password_or_else_its_host() {
    let api = Api::open().await;
    api.post("/applications", notes()).await.expect(201);
    let mut grace = signed_in(&api.app, GRACE).await;

    for host in ["notes.example.org", "wiki.example.org"] {
        app_passwords::create(&mut grace, host).await.page(200, "App password for Calendar");
    }

    let page = grace.open("/account/security").await;
    assert_eq!(page.texts("#sessions .item-applications > span > span:last-child"), ["Notes", "wiki.example.org"]);
}

#[tokio::test]
async fn application_is_added_listed_previewed_changed_and_removed() {
    let api = Api::open().await;
    signed_in(&api.app, GRACE).await;
    let added = api.post("/applications", notes()).await.expect(201);
    assert!(added["client_id"].is_null() && added["client_secret"].is_null(), "{added}");
    let list = api.get("/applications").await.expect(200);
    let listed = list["items"].as_array().expect("a list").iter().find(|it| it["id"] == added["id"]).expect("listed");
    assert_eq!(listed["connection"], "reverse-proxy");
    assert_eq!(listed["settings"]["hosts"], json!(["notes.example.org"]));

    for (query, saved, level) in [("?dry_run=true", false, 1), ("", true, 2)] {
        let change = api.patch(&format!("/applications/Notes{query}"), json!({ "level": 2 })).await.expect(200);
        assert_eq!(change["saved"], saved);
        assert_eq!(change["impact"]["need_factor"]["total"], 1);
        assert_eq!(change["impact"]["need_factor"]["items"][0]["address"], GRACE);
        let shown = api.get("/applications/Notes").await.expect(200);
        assert_eq!(shown["level"], level);
        assert_eq!(shown["settings"]["who"], json!(["@example.org"]), "what a change leaves out stays");
    }

    api.delete(&format!("/applications/{}", added["id"].as_str().expect("an id"))).await.expect(204);
    api.get("/applications/Notes").await.problem(404, "no-application");
}

#[tokio::test]
async fn radius_application_gets_a_secret_that_is_shown_once() {
    let api = Api::open().await;
    let added = api.post("/applications", ssh()).await.expect(201);
    assert!(added["client_id"].is_null() && added["client_secret"].is_null(), "{added}");
    let replaced = api.post("/applications/SSH/secrets", Value::Null).await.expect(201);
    assert_ne!(added["secret"], replaced["secret"]);

    api.patch("/applications/SSH", json!({ "require_message_authenticator": false })).await.expect(200);
    let shown = api.get("/applications/SSH").await.expect(200);
    assert_eq!(shown["connection"], "radius");
    assert_eq!(shown["settings"]["radius_clients"], json!(["192.0.2.7/32"]));
    assert_eq!(shown["settings"]["require_message_authenticator"], false);
    for credentials in [added, replaced] {
        assert!(!shown.to_string().contains(credentials["secret"].as_str().expect("a secret")), "{shown}");
    }
}

#[tokio::test]
async fn misspelt_dry_run_or_member_changes_nothing() {
    let api = Api::open().await;
    api.post("/applications", notes()).await.expect(201);

    for (query, body) in [
        ("?dryrun=true", json!({ "level": 3 })),
        ("?dry_run=yes", json!({ "level": 3 })),
        ("", json!({ "level": 3, "from": "2002-01-01" })),
    ] {
        assert_eq!(api.patch(&format!("/applications/Notes{query}"), body).await.status, 400, "{query}");
    }

    assert_eq!(api.delete("/applications/Notes?dry_run=true").await.status, 400);
    assert_eq!(api.post("/groups?dry_run=true", json!({ "name": "staff" })).await.status, 400);
    assert_eq!(api.get("/applications/Notes").await.expect(200)["level"], 1);
}

#[tokio::test]
async fn invalid_setting_is_refused_with_its_name() {
    let api = Api::open().await;

    for (mut settings, name, value) in [
        (notes(), "name", json!("")),
        (notes(), "description", json!("x".repeat(201))),
        (notes(), "url", json!("javascript:alert(1)")),
        (notes(), "who", json!(["staff"])),
        (notes(), "level", json!(4)),
        (notes(), "level_from", json!("soon")),
        (notes(), "fresh", json!(1)),
        (notes(), "hosts", json!([])),
        (notes(), "radius_clients", json!(["192.0.2.7"])),
        (forge(), "require_message_authenticator", json!(false)),
        (ssh(), "radius_clients", json!(["10.0.0.5/8"])),
        (ssh(), "level", json!(3)),
        (notes(), "paths", json!([{ "path": "/admin/*" }])),
        (notes(), "paths", json!([{ "path": "/admin", "public": true, "level": 3 }])),
        (notes(), "scopes", json!(["groups"])),
        (forge(), "paths", json!([{ "path": "/admin" }])),
        (forge(), "redirect_uris", json!(["http://192.168.1.50/callback"])),
        (forge(), "post_logout_redirect_uris", json!(["/signed-out"])),
        (forge(), "backchannel_logout_uri", json!("/logout")),
        (forge(), "algorithm", json!("none")),
        (forge(), "scopes", json!(["admin"])),
        (forge(), "allowed_scopes", json!(["admin"])),
        (notes(), "allowed_scopes", json!(["email"])),
        (forge(), "refresh_lifetime", json!(u64::MAX)),
    ] {
        settings[name] = value;
        assert_names(&api.post("/applications", settings).await, 400, "bad-setting", &format!("“{name}”"));
    }
}

#[tokio::test]
async fn application_that_conflicts_with_a_file_or_another_one_is_refused_with_the_reason() {
    let api = Api::open().await;
    api.post("/applications", notes()).await.expect(201);

    for (settings, reason) in [
        (json!({ "hosts": ["wiki.example.org"] }), "gate.rules_file"),
        (json!({ "who": ["group:staf"] }), "no group staf"),
    ] {
        assert_names(&api.patch("/applications/Notes", settings).await, 400, "bad-setting", reason);
    }

    assert_names(&api.post("/applications", notes()).await, 409, "application-name-taken", "name");
    assert_names(&api.delete("/applications/wiki.example.org").await, 409, "application-read-only", "file");
}

#[tokio::test]
async fn secret_is_shown_once_and_the_previous_one_is_a_warning_until_it_is_removed() {
    let api = Api::open().await;
    let first = api.post("/applications", forge()).await.expect(201);

    api.delete("/applications/Forge/secrets/previous").await.problem(404, "no-previous-secret");

    let second = api.post("/applications/Forge/secrets", Value::Null).await.expect(201);
    assert_eq!(second["client_id"], first["client_id"]);
    assert_ne!(second["client_secret"], first["client_secret"]);

    let shown = api.get("/applications/Forge").await.body;
    assert!(shown.contains("previous-secret"), "{shown}");
    assert!([first, second].iter().all(|it| !shown.contains(it["client_secret"].as_str().expect("a secret"))));
    api.post("/applications/Forge/secrets", Value::Null).await.problem(409, "previous-secret-exists");

    api.delete("/applications/Forge/secrets/previous").await.expect(204);
    assert!(!api.get("/applications/Forge").await.body.contains("previous-secret"));
}

#[tokio::test]
async fn group_is_created_listed_renamed_and_deleted() {
    let api = Api::open().await;
    let created = api.post("/groups", json!({ "name": "Staff", "description": "All employees" })).await.expect(201);
    api.post("/applications", notes()).await.expect(201);

    api.patch("/applications/Notes", json!({ "who": ["group:staff"] })).await.expect(200);
    api.patch("/groups/staff", json!({ "name": "Employees" })).await.expect(200);
    let expected = json!({
        "id": created["id"],
        "name": "Employees",
        "description": "All employees",
        "members": 0,
        "applications": ["Notes"],
        "directory_dn": null,
    });
    assert_eq!(api.get("/groups").await.expect(200)["items"], json!([expected]));
    assert_names(&api.delete("/groups/employees").await, 409, "group-in-use", "Notes");

    api.delete("/applications/Notes").await.expect(204);
    api.delete("/groups/employees").await.expect(204);
    api.delete("/groups/employees").await.problem(404, "no-group");
}

#[tokio::test]
async fn invalid_group_is_refused_with_the_reason() {
    let api = Api::open().await;
    api.post("/groups", json!({ "name": "staff" })).await.expect(201);

    for (settings, reason) in [
        (json!({}), "“name”"),
        (json!({ "name": "all staff" }), "not a group name"),
        (json!({ "name": "it", "description": "x".repeat(201) }), "“description”"),
    ] {
        assert_names(&api.post("/groups", settings).await, 400, "bad-setting", reason);
    }

    assert_names(&api.post("/groups", json!({ "name": "STAFF" })).await, 409, "group-name-taken", "staff");
    assert_names(
        &api.patch("/groups/staff", json!({ "name": "payroll" })).await,
        409,
        "group-in-file",
        "configuration file",
    );
}
