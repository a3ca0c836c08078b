//! Applications that are added with a recipe.

use postern_admin::AdminRefusal;
use postern_applications::{ApplicationFields, InvalidField};
use postern_core::model::Permission::ManageApplications;
use postern_core::model::Role;
use postern_management::Management;
use postern_management::ManagementRefusal;
use postern_management::recipes::{Recipe, RecipeStep, RegisteredClient};
use postern_management::{ApplicationAdmins, ApplicationCredentials};
use serde_json::{Value, json};

use super::setup::{fields, named, portal, with_file};
use crate::harness::accounts::BOB;
use crate::harness::{ADA, ResultExt, TestApp, sign_in_admin};
use crate::organisation::management::roles::with_scopes;

async fn add(app: &TestApp, settings: Value) -> Result<ApplicationCredentials, postern_management::ManagementError> {
    app.portal.organisation.management.applications().register(&fields(settings)).await
}

async fn saved(app: &TestApp, name: &str) -> ApplicationFields {
    app.portal.organisation.management.applications().get(name).await.expect("an application").application.settings
}

fn nextcloud(url: &str) -> Value {
    json!({ "recipe": { "id": "nextcloud", "url": url } })
}

#[tokio::test]
async fn every_recipe_registers_and_hands_over_its_secret_outside_the_shell_history() {
    let app = portal().await;
    assert!(Recipe::all().len() >= 20);

    for Recipe { id, example_url, .. } in Recipe::all() {
        let credentials = add(&app, json!({ "recipe": { "id": id, "url": example_url } })).await.expect(id);
        let steps = &credentials.setup.as_ref().unwrap_or_else(|| panic!("{id} has an unknown placeholder")).steps;

        assert!(json!(steps).to_string().contains(&credentials.id), "{id}");
        let takes_secret = steps.iter().any(|step| step.has_secret() || step.asks_for_secret());
        assert_eq!(takes_secret, credentials.client_secret.is_some(), "{id}");
        assert!(!steps.iter().filter(|step| step.syntax.as_deref() == Some("sh")).any(RecipeStep::has_secret), "{id}");
        assert!(credentials.client_secret.iter().all(|it| !format!("{steps:?}").contains(it.expose())), "{id}");
    }
}

#[tokio::test]
async fn recipe_fills_in_only_what_is_left_out() {
    let app = portal().await;
    let mut settings = nextcloud("Example.org/cloud/");
    settings["backchannel_logout_uri"] = json!("http://nextcloud/logout");
    add(&app, settings).await.expect("an application");

    let saved = saved(&app, "Nextcloud").await;
    assert!(saved.redirect_uris.expect("URIs").contains(&"https://example.org/cloud/apps/user_oidc/code".to_owned()));
    assert_eq!(saved.url.as_deref(), Some("https://example.org/cloud/"));
    assert_eq!(saved.backchannel_logout_uri.as_deref(), Some("http://nextcloud/logout"));
}

#[tokio::test]
async fn unknown_recipe_and_missing_or_unsafe_address_are_refused() {
    let app = portal().await;

    for (settings, field) in [
        (json!({ "recipe": { "id": "owncloud" } }), InvalidField::Recipe),
        (json!({ "recipe": { "id": "nextcloud" } }), InvalidField::RecipeUrl),
        (nextcloud("https://example.org/$(reboot)"), InvalidField::RecipeUrl),
        (nextcloud("http://192.168.1.5"), InvalidField::RecipeUrl),
    ] {
        assert_eq!(add(&app, settings).await.refusal(), ManagementRefusal::InvalidApplication(field));
    }
}

#[tokio::test]
async fn recipe_sets_no_local_logout_uri_for_an_admin_who_may_not() {
    let app = portal().await;
    let (ada, _) = sign_in_admin(&app, ADA, Role::Administrator).await;
    let token = with_scopes(&ada, &[ManageApplications]).await;
    token.applications().register(&fields(nextcloud("http://localhost:8080"))).await.expect("an application");

    assert_eq!(saved(&app, "Nextcloud").await.backchannel_logout_uri, None);
}

#[tokio::test]
async fn recipe_cannot_be_changed_and_stays_until_the_application_moves() {
    let app = portal().await;
    let applications = app.portal.organisation.management.applications();
    add(&app, nextcloud("https://example.org")).await.expect("an application");

    let refusal = applications.change("Nextcloud", &fields(nextcloud("https://example.com"))).await.refusal();
    assert_eq!(refusal, ManagementRefusal::InvalidApplication(InvalidField::Recipe));

    for (uri, has_recipe) in [("https://example.org/other", true), ("https://example.org.uk/other", false)] {
        let settings = ApplicationFields { redirect_uris: Some(vec![uri.into()]), ..saved(&app, "Nextcloud").await };
        applications.change("Nextcloud", &settings).await.expect("a change");
        assert_eq!(saved(&app, "Nextcloud").await.recipe.is_some(), has_recipe, "{uri}");
    }
}

#[tokio::test]
async fn admitted_group_with_the_name_of_the_admin_role_is_sent_only_if_it_is_listed() {
    let app = portal().await;
    app.portal.organisation.management.groups().create(&named("admin")).await.done();
    let id = add(&app, nextcloud("https://example.org")).await.expect("an application").id;

    for (settings, sent) in [
        (json!({ "who": ["group:admin"] }), "no-groups"),
        (json!({ "redirect_uris": ["https://moved.example.org/callback"] }), "no-groups"),
        (json!({ "send_groups": ["admin"] }), "admin"),
    ] {
        app.portal
            .organisation
            .management
            .applications()
            .change("Nextcloud", &fields(settings))
            .await
            .expect("a change");

        let catalog = app.portal.applications.current().await.expect("a store");
        let application = catalog.find(&id).expect("an application");
        assert_eq!(application.sent_names(vec!["admin".parse().expect("a group")]), [sent]);
    }
}

async fn add_for(
    admin: &Management,
    account: &str,
    settings: Value,
) -> Result<ApplicationCredentials, postern_management::ManagementError> {
    let administrators = ApplicationAdmins::Account(account.to_owned());
    admin.applications().register_with(&fields(settings), Some(&administrators)).await
}

#[tokio::test]
async fn administrator_gets_a_new_group_whose_name_no_group_or_file_has() {
    let app = with_file(TestApp::open().await, &[("wiki.example.org", "group:immich-admins-2")]);
    let admin = &app.portal.organisation.management;
    app.account(ADA).await;
    app.account(BOB).await;
    admin.groups().add_member(&BOB, &"Immich-Admins".parse().expect("a group")).await.done();

    let settings = json!({ "recipe": { "id": "immich", "url": "example.org" }, "level": 1 });
    let credentials = add_for(admin, ADA, settings).await.expect("an application");
    assert_eq!(json!(credentials.admin_group), "immich-admins-3");
    assert_eq!(credentials.warnings, []);

    for (account, is_admitted, roles) in [(ADA, true, json!(["admin", "user"])), (BOB, false, json!(["user"]))] {
        let (verdict, claims) = admin.applications().preview_claims("Immich", &account).await.expect("claims");
        assert_eq!(verdict.is_allowed(), is_admitted, "{account}");
        assert_eq!(json!(claims)["groups"], roles, "{account}");
    }
}

#[tokio::test]
async fn refused_application_with_an_administrator_leaves_nothing_behind() {
    let app = portal().await;
    let admin = &app.portal.organisation.management;
    let (ada, _) = sign_in_admin(&app, ADA, Role::Administrator).await;
    let token = with_scopes(&ada, &[ManageApplications]).await;
    add(&app, nextcloud("example.org")).await.expect("an application");

    for (admin, account, recipe, refusal) in [
        (admin, ADA, "nextcloud", ManagementRefusal::ApplicationNameTaken),
        (admin, ADA, "outline", ManagementRefusal::NoAdminRole),
        (admin, BOB, "grafana", AdminRefusal::NoAccount.into()),
        (&token, ADA, "grafana", AdminRefusal::Forbidden.into()),
    ] {
        let settings = json!({ "recipe": { "id": recipe, "url": "example.com" } });
        assert_eq!(add_for(admin, account, settings).await.refusal(), refusal);
    }

    assert!(admin.groups().list().await.done().is_empty());
    assert_eq!(admin.applications().list().await.done().len(), 1);
}

#[tokio::test]
async fn button_has_the_portals_name_unless_a_registered_uri_has_an_earlier_one() {
    let app = portal().await;
    let client = RegisteredClient { issuer: "https://mfa.example.org", id: "id", secret: None };

    for (id, expected) in
        [("grafana", "name = Birch & Co"), ("gitea", "--name 'Postern'"), ("nextcloud", "provider 'Postern'")]
    {
        let credentials = add(&app, json!({ "recipe": { "id": id, "url": "example.org" } })).await.expect(id);
        let settings = saved(&app, &credentials.id).await;

        let setup = Recipe::find(id).expect(id).setup(&settings, "Birch & Co", client);
        assert!(json!(setup).to_string().contains(expected), "{id}");
    }
}
