//! The claims that an administrator adds to an application.

use postern_applications::ApplicationFields;
use postern_core::model::Role;
use postern_management::GroupFields;
use serde_json::{Value, json};
use testkit::account::{ADA, GRACE, signed_in};
use testkit::app::{Backend, TestApp};
use testkit::visit::assert_shows;

use super::client::{ALL_SCOPES, Client, SILENT, create_group, settings};
use crate::organisation::admin_api::roles::sign_in_admin;

const CHANGE: &str = "/forms/admin/applications/change";
const SETTINGS: &str = "/admin/applications/settings?id=Photos";

async fn photos(app: &TestApp, rows: &[&str]) -> Client {
    create_group(app, "staff").await;
    let claims = Some(rows.iter().map(ToString::to_string).collect());
    Client::register(app, ApplicationFields { claims, ..settings("Photos") }).await
}

async fn saved_rows(app: &TestApp) -> Value {
    let details = app.services().organisation.management.applications().get("Photos").await.expect("an application");
    json!(details.application.settings.claims)
}

#[tokio::test]
async fn id_token_and_userinfo_have_the_first_row_that_fits_now() {
    let app = TestApp::open(Backend::Embedded).await;
    let client = photos(&app, &["staff:quota=100", "quota=5", r#"staff:rights={"upload":true}"#]).await;
    let mut ada = signed_in(&app, ADA).await;
    let custom = |claims: &Value| json!([claims.get("quota"), claims.get("rights")]);

    let tokens = client.sign_in(&mut ada, &[("scope", "openid")]).await;
    assert_eq!(custom(&tokens.claims), json!([5, null]));

    let tokens = client.sign_in(&mut ada, &[ALL_SCOPES]).await;
    let groups = app.services().organisation.management.groups();
    groups.add_member(&ADA, &"staff".parse().expect("a name")).await.expect("a member");
    let expected = json!([100, { "upload": true }]);
    assert_eq!(custom(&client.userinfo(&tokens.access).await.expect(200)), expected);
    assert_eq!(custom(&client.renew(&tokens).await.claims), expected);
}

#[tokio::test]
async fn id_token_with_the_largest_claims_still_works_as_a_hint() {
    let app = TestApp::open(Backend::Embedded).await;
    let rows = ["a", "b"].map(|name| format!(r#"{name}="{}""#, "x".repeat(747)));
    let client = photos(&app, &[&rows[0], &rows[1]]).await;
    let mut ada = signed_in(&app, ADA).await;

    let tokens = client.sign_in(&mut ada, &[ALL_SCOPES]).await;

    client.sign_in(&mut ada, &[SILENT, ALL_SCOPES, ("id_token_hint", &tokens.id_token)]).await;
}

#[tokio::test]
async fn row_follows_its_group_through_a_rename_and_keeps_it_from_being_deleted() {
    let app = TestApp::open(Backend::Embedded).await;
    photos(&app, &["staff:quota=100"]).await;
    let groups = app.services().organisation.management.groups();

    let renamed = GroupFields { name: Some("team".to_owned()), description: None };
    groups.change(&"staff".parse().expect("a name"), &renamed).await.expect("renamed");

    assert_eq!(saved_rows(&app).await, json!(["team:quota=100"]));
    assert!(groups.delete(&"team".parse().expect("a name")).await.is_err());
}

#[tokio::test]
async fn console_saves_rows_and_shows_what_a_person_would_get() {
    let app = TestApp::open(Backend::Embedded).await;
    photos(&app, &[]).await;
    signed_in(&app, GRACE).await;
    let mut admin = sign_in_admin(&app, Some(Role::Administrator)).await;

    for (rows, reason) in [("Email=1", "reserved"), ("tier=gold", "is not JSON"), ("nobody:quota=1", "nobody")] {
        let page = admin.open(SETTINGS).await;
        let page = admin.submit(&page, CHANGE, &[("claims", rows)]).await;
        assert!(page.flash_message().is_some_and(|text| text.contains(reason)), "{rows}: {}", page.text());
        assert_eq!(page.texts("textarea[name=claims]"), [rows]);
    }

    let page = admin.open(SETTINGS).await;
    admin.submit(&page, CHANGE, &[("claims", "staff:tier=\"a b\"\r\n\r\ntier = \"<basic>\"\r\n")]).await;
    assert_eq!(saved_rows(&app).await, json!(["staff:tier=\"a b\"", "tier=\"<basic>\""]));
    assert_shows(&admin.open(&format!("/admin/applications/check?id=Photos&person={GRACE}")).await, "\"<basic>\"");
}

#[tokio::test]
async fn saving_says_which_rows_somebody_does_not_get() {
    let app = TestApp::open(Backend::Embedded).await;
    photos(&app, &[]).await;
    signed_in(&app, GRACE).await;
    create_group(&app, "guests").await;
    let groups = app.services().organisation.management.groups();
    for group in ["staff", "billing"] {
        groups.add_member(&GRACE, &group.parse().expect("a name")).await.expect("a member");
    }
    let mut admin = sign_in_admin(&app, Some(Role::Administrator)).await;
    let page = admin.open(SETTINGS).await;

    let page = admin.submit(&page, CHANGE, &[("claims", "staff:a=1\nbilling:a=2\nguests:a=3\nb=4\nstaff:b=5")]).await;

    let notes = page.texts("main .points li");
    assert!(notes[0].contains("staff:b=5 never applies"), "{notes:?}");
    assert_eq!(
        notes[1..],
        ["Members of both groups (1) do not get the custom claim billing:a=2, because staff:a=1 comes first."]
    );
}

#[tokio::test]
async fn passkey_page_shows_a_change_of_only_the_order() {
    let app = TestApp::open(Backend::Embedded).await;
    photos(&app, &["quota=5", "staff:quota=100"]).await;
    let mut admin = sign_in_admin(&app, Some(Role::Administrator)).await;
    admin.console_passkey = None;

    let page = admin.open(SETTINGS).await;
    let page = admin.submit(&page, CHANGE, &[("claims", "staff:quota=100\nquota=5")]).await;

    assert_shows(&page, "Custom claim 1");
    assert_shows(&page, "staff:quota=100");
    assert_eq!(saved_rows(&app).await, json!(["quota=5", "staff:quota=100"]));
}
