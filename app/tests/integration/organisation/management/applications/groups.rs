//! Groups: their names, their members, and what keeps them from being renamed or deleted.

#![expect(clippy::disallowed_methods, reason = "tests build store keys")]

use std::collections::BTreeSet;

use postern_admin::{AdminRefusal, Field};
use postern_core::port::{Key, Store as _};
use postern_identity::accounts::tables;
use postern_management::ManagementRefusal;
use postern_sso::forward_auth::UseCaseError;
use serde_json::json;

use super::setup::{
    ADMITTED, CAROL, NOT_LISTED, SECOND, WIKI, add, audited, change_wiki, check, gate_cookie, group, member, named,
    open, portal, with_file,
};
use crate::harness::accounts::BOB;
use crate::harness::oidc::{Client, register};
use crate::harness::restore::{back_up, restore_over};
use crate::harness::{ResultExt, TestApp, after};

/// Returns each group's name and its number of members.
async fn groups(app: &TestApp) -> Vec<(String, usize)> {
    app.portal
        .organisation
        .management
        .groups()
        .list()
        .await
        .done()
        .into_iter()
        .map(|group| (group.name, group.members))
        .collect()
}

#[tokio::test]
async fn name_keeps_its_case_and_is_unique_without_it() {
    let app = portal().await;
    let admin = &app.portal.organisation.management;

    admin.groups().create(&named("GrafanaAdmin")).await.done();
    admin.groups().create(&named("staff")).await.done();
    let taken = AdminRefusal::GroupNameTaken(group("GrafanaAdmin"));
    assert_eq!(admin.groups().create(&named("grafanaadmin")).await.refusal(), taken.clone().into());
    assert_eq!(admin.groups().change(&group("staff"), &named("GRAFANAADMIN")).await.refusal(), taken.clone().into());

    member(&app, CAROL, &["grafanaadmin"]).await;
    admin.groups().change(&group("staff"), &named("Staff")).await.done();
    assert_eq!(groups(&app).await, [("GrafanaAdmin".to_owned(), 1), ("Staff".to_owned(), 0)]);
}

#[tokio::test]
async fn adding_a_member_reports_that_it_created_the_group_and_removing_one_creates_none() {
    let app = portal().await;
    let admin = &app.portal.organisation.management;

    member(&app, CAROL, &[]).await;

    assert!(admin.groups().add_member(&CAROL, &group("staff")).await.done());
    assert!(!admin.groups().add_member(&CAROL, &group("staff")).await.done());
    assert_eq!(
        admin.groups().remove_member(&CAROL, &group("staf")).await.refusal(),
        ManagementRefusal::NoGroup(group("staf"))
    );
    assert_eq!(
        admin.groups().add_member(&"nobody@example.org", &group("it")).await.refusal(),
        AdminRefusal::NoAccount.into()
    );
    assert_eq!(groups(&app).await, [("staff".to_owned(), 1)]);
}

#[tokio::test]
async fn application_cannot_name_an_unknown_group() {
    let app = portal().await;
    let unknown = AdminRefusal::UnknownGroup { field: Field::Who, name: group("staf") };
    assert_eq!(add(&app, json!({ "who": ["group:staf"] })).await.refusal(), unknown.clone().into());
    add(&app, json!({})).await.done();
    let in_path = json!({ "paths": [{ "path": "/admin", "who": ["group:staf"] }] });
    assert_eq!(change_wiki(&app, in_path).await.refusal(), unknown.clone().into());
    assert!(groups(&app).await.is_empty());
}

#[tokio::test]
async fn group_cannot_be_deleted_while_an_application_or_a_path_rule_uses_it() {
    let app = portal().await;
    let admin = &app.portal.organisation.management;
    member(&app, CAROL, &["staff", "it"]).await;
    add(&app, json!({ "who": ["group:staff"], "paths": [{ "path": "/admin", "who": ["group:it"] }] })).await.done();

    for name in ["staff", "it"] {
        assert_eq!(
            admin.groups().delete(&group(name)).await.refusal(),
            ManagementRefusal::GroupInUse(vec!["Wiki".to_owned()])
        );
    }

    change_wiki(&app, json!({ "paths": [] })).await.done();
    admin.groups().delete(&group("it")).await.done();
    admin.applications().remove("Wiki").await.done();
    admin.groups().delete(&group("staff")).await.done();
    assert!(groups(&app).await.is_empty());
}

#[tokio::test]
async fn name_in_a_rules_file_is_neither_given_up_nor_given_by_a_rename() {
    let app = with_file(TestApp::open().await, &[("a.example.org", "group:staff"), ("b.example.org", "group:finance")]);
    let admin = &app.portal.organisation.management;
    member(&app, CAROL, &["staff", "interns"]).await;
    let in_file = |name| ManagementRefusal::GroupInFile(group(name));
    assert_eq!(admin.groups().delete(&group("staff")).await.refusal(), in_file("staff"));
    assert_eq!(admin.groups().change(&group("staff"), &named("employees")).await.refusal(), in_file("staff"));
    assert_eq!(admin.groups().change(&group("interns"), &named("Finance")).await.refusal(), in_file("finance"));
}

#[tokio::test]
async fn group_of_an_application_in_the_configuration_file_cannot_be_renamed() {
    let app = TestApp::open().await;
    register(&app, &[Client { id: "forge", level: 1, who: Some("group:staff") }]).await;
    app.portal.organisation.management.groups().create(&named("staff")).await.done();
    let renamed = app.portal.organisation.management.groups().change(&group("staff"), &named("employees")).await;
    assert_eq!(renamed.refusal(), ManagementRefusal::GroupInFile(group("staff")));
}

#[tokio::test]
async fn renamed_group_keeps_its_members_and_applications() {
    let app = portal().await;
    let admin = &app.portal.organisation.management;
    let carol = member(&app, CAROL, &["staff"]).await;
    add(&app, json!({ "who": ["group:staff"] })).await.done();
    let gate_cookie = gate_cookie(&carol, WIKI).await.expect("a gate cookie");
    admin.groups().change(&group("staff"), &named("Employees")).await.done();

    let identity = check(&app, "GET", WIKI, &[&gate_cookie]).await.expect("admitted");
    assert_eq!(identity.groups, ["Employees"]);
    assert_eq!(
        admin.applications().get("Wiki").await.done().application.settings.who.expect("a list"),
        ["group:Employees"]
    );
    let dan = member(&app, "dan@example.org", &["staff"]).await;
    assert_eq!(open(&dan, WIKI).await, NOT_LISTED, "the old name now belongs to another group");
}

#[tokio::test]
async fn group_that_is_deleted_and_created_again_has_no_members() {
    let app = portal().await;
    let admin = &app.portal.organisation.management;
    let carol = member(&app, CAROL, &["staff"]).await;
    admin.groups().delete(&group("staff")).await.done();
    admin.groups().create(&named("staff")).await.done();

    add(&app, json!({ "who": ["group:staff"] })).await.done();
    assert_eq!(groups(&app).await, [("staff".to_owned(), 0)]);
    assert!(admin.inspection().account(&CAROL).await.done().groups.is_empty());
    assert_eq!(open(&carol, WIKI).await, NOT_LISTED);

    admin.groups().add_member(&CAROL, &group("staff")).await.done();
    assert_eq!(open(&carol, WIKI).await, ADMITTED);
}

#[tokio::test]
async fn deleting_a_group_and_using_it_at_once_never_both_succeed() {
    let mut outcomes = BTreeSet::new();

    for delay in 0..=40 {
        let app = portal().await;
        let other = with_file(app.second_instance().await, &[]);
        let staff = group("staff");
        app.portal.organisation.management.groups().create(&named("staff")).await.done();

        let (deleted, used) = tokio::join!(
            after(delay, async { app.portal.organisation.management.groups().delete(&staff).await }),
            after(40 - delay, add(&other, json!({ "who": ["group:staff"] }))),
        );

        outcomes.insert((deleted.is_ok(), used.is_ok()));
    }

    assert_eq!(outcomes, BTreeSet::from([(true, false), (false, true)]));
}

#[tokio::test]
async fn every_change_to_a_group_is_audited_unless_it_changes_nothing() {
    let app = portal().await;
    let admin = &app.portal.organisation.management;
    member(&app, CAROL, &[]).await;

    admin.groups().create(&named("staff")).await.done();
    app.advance(SECOND);
    admin.groups().remove_member(&CAROL, &group("staff")).await.done();
    for _ in 0..2 {
        admin.groups().add_member(&CAROL, &group("staff")).await.done();
    }
    app.advance(SECOND);
    admin.groups().change(&group("staff"), &named("all")).await.done();
    app.advance(SECOND);
    admin.groups().remove_member(&CAROL, &group("all")).await.done();
    app.advance(SECOND);
    admin.groups().delete(&group("all")).await.done();

    let expected = [
        "group.created staff",
        "group.joined staff",
        "group.changed staff to all",
        "group.left all",
        "group.deleted all",
    ];
    assert_eq!(audited(&app, "group").await, expected);
}

#[tokio::test]
async fn restore_over_a_store_that_has_lost_data_does_not_revive_a_deleted_group() {
    let app = portal().await;
    member(&app, CAROL, &["staff"]).await;
    let bob = member(&app, BOB, &[]).await;
    let backup = back_up(&app.portal, app.now()).await;
    app.portal.organisation.management.groups().delete(&group("staff")).await.done();

    // Simulate data loss by removing an account. After such a loss, a restore no longer assumes that a missing record
    // was deleted on purpose.
    app.store.remove(&tables::user(bob.context.session.user).untyped(), app.now()).await.expect("a store");
    restore_over(&*app.store, &backup, app.now()).await.expect("a restore");
    let restored = app.second_instance().await;

    assert_eq!(groups(&restored).await, []);
}

#[tokio::test]
async fn member_of_a_corrupt_group_is_admitted_nowhere_and_stays_a_member() {
    let app = portal().await;
    let carol = member(&app, CAROL, &["contractors"]).await;
    let bob = member(&app, BOB, &[]).await;
    let id = app.portal.organisation.management.groups().list().await.done().remove(0).id;
    let key = Key::ordered(Key::identity_slot("applications"), "group", &id);
    app.store.put(key, b"corrupt".to_vec(), None, app.now()).await.expect("a store");
    add(&app, json!({})).await.done();
    app.portal.organisation.management.groups().add_member(&CAROL, &group("staff")).await.done();

    let result = gate_cookie(&carol, WIKI).await;

    assert!(matches!(result, Err(UseCaseError::InternalError(_))), "{result:?}");
    assert_eq!(open(&bob, WIKI).await, ADMITTED);
}
