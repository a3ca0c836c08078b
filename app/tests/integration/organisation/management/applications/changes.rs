//! Changes to stored applications: who may make them, their audit events, and how they reach other instances.

use postern_admin::{AdminRefusal, AuditQuery};
use postern_applications::InvalidField;
use postern_core::model::{Permission, Role};
use postern_management::ManagementRefusal;
use postern_sso::forward_auth::UseCaseError;
use serde_json::json;

use super::setup::{
    ADMITTED, CAROL, NOT_LISTED, SECOND, WIKI, add, audited, change_wiki, check, fields, gate_cookie, group, member,
    named, open, outcome, portal, with_file,
};
use crate::harness::{ADA, ResultExt, sign_in_admin};
use crate::organisation::management::roles::with_scopes;

#[tokio::test]
async fn token_changes_applications_only_with_their_own_scope() {
    let app = portal().await;
    let (ada, _) = sign_in_admin(&app, ADA, Role::Administrator).await;
    let forge = fields(json!({ "name": "Forge", "redirect_uris": ["https://forge.example.org/callback"] }));
    let redirect = fields(json!({ "redirect_uris": ["https://elsewhere.test/callback"] }));

    for (scope, expected) in
        [(Permission::ManageAccounts, Some(AdminRefusal::Forbidden.into())), (Permission::ManageApplications, None)]
    {
        let applications = with_scopes(&ada, &[scope]).await.applications();
        assert_eq!(applications.register(&forge).await.or_refusal().err(), expected);
        assert_eq!(applications.change("Forge", &redirect).await.or_refusal().err(), expected);
        assert_eq!(applications.replace_secret("Forge").await.or_refusal().err(), expected);
        assert_eq!(applications.remove_previous_secret("Forge").await.or_refusal().err(), expected);
        assert_eq!(applications.remove("Forge").await.or_refusal().err(), expected);
    }
}

#[tokio::test]
async fn every_role_reads_and_previews_and_only_administrators_change() {
    for role in [Role::Administrator, Role::HelpDesk, Role::Auditor] {
        let app = portal().await;
        member(&app, CAROL, &[]).await;
        app.portal.organisation.management.groups().create(&named("staff")).await.done();
        add(&app, json!({})).await.done();
        let admin = sign_in_admin(&app, ADA, role).await.0.as_admin_with_assertion().await;
        let stricter = fields(json!({ "level": 2 }));
        admin.groups().list().await.done();
        admin.applications().list().await.done();
        admin.applications().get("Wiki").await.done();
        admin.applications().preview_change("Wiki", &stricter).await.done();

        let forge = fields(json!({ "name": "Forge", "redirect_uris": ["https://forge.example.org/callback"] }));
        let staff = group("staff");
        let refusals = [
            admin.groups().create(&named("it")).await.or_refusal().err(),
            admin.groups().change(&staff, &named("Staff")).await.or_refusal().err(),
            admin.groups().add_member(&CAROL, &staff).await.or_refusal().err(),
            admin.groups().remove_member(&CAROL, &staff).await.or_refusal().err(),
            admin.groups().delete(&staff).await.or_refusal().err(),
            admin.applications().register(&forge).await.or_refusal().err(),
            admin.applications().replace_secret("Forge").await.or_refusal().err(),
            admin.applications().remove_previous_secret("Forge").await.or_refusal().err(),
            admin.applications().change("Wiki", &stricter).await.or_refusal().err(),
            admin.applications().remove("Wiki").await.or_refusal().err(),
        ];
        let expected = (role != Role::Administrator).then_some(AdminRefusal::Forbidden.into());
        for (index, refusal) in refusals.into_iter().enumerate() {
            assert_eq!(refusal, expected, "{role:?}, change {index}");
        }
    }
}

#[tokio::test]
async fn only_the_command_line_names_a_local_logout_uri() {
    let app = portal().await;
    let admin = sign_in_admin(&app, ADA, Role::Administrator).await.0.as_admin_with_assertion().await;
    let forge = |uri: &str| {
        fields(json!({ "name": "Forge", "redirect_uris": ["https://example.org/"], "backchannel_logout_uri": uri }))
    };
    let local = forge("http://localhost:3000/logout");
    let refused = ManagementRefusal::InvalidApplication(InvalidField::LocalBackchannelLogoutUri);

    assert_eq!(admin.applications().register(&local).await.refusal(), refused);
    app.portal.organisation.management.applications().register(&local).await.done();

    assert_eq!(admin.applications().change("Forge", &forge("http://localhost:2019/stop")).await.refusal(), refused);
    admin.applications().change("Forge", &fields(json!({ "level": 1 }))).await.done();
    admin.applications().change("Forge", &forge("http://10.0.0.7/logout")).await.done();
}

#[tokio::test]
async fn every_change_is_audited_unless_it_changes_nothing() {
    let app = portal().await;
    add(&app, json!({})).await.done();
    for _ in 0..2 {
        app.advance(SECOND);
        change_wiki(&app, json!({ "level": 2 })).await.done();
    }

    app.portal.organisation.management.applications().remove("Wiki").await.done();

    let expected = ["application.registered wiki", "application.changed wiki", "application.removed wiki"];
    assert_eq!(audited(&app, "application").await, expected);
}

#[tokio::test]
async fn change_applies_at_once_on_its_instance_and_within_2_seconds_on_another() {
    let app = portal().await;
    let other = with_file(app.second_instance().await, &[]);
    let carol = member(&app, CAROL, &[]).await;
    add(&app, json!({})).await.done();
    let gate_cookie = gate_cookie(&carol, WIKI).await.expect("a gate cookie");
    app.advance(SECOND * 2);
    assert_eq!(outcome(check(&other, "GET", WIKI, &[&gate_cookie]).await), ADMITTED);

    change_wiki(&app, json!({ "who": [] })).await.done();
    assert_eq!(outcome(check(&app, "GET", WIKI, &[&gate_cookie]).await), NOT_LISTED);
    app.advance(SECOND * 2);
    assert_eq!(outcome(check(&other, "GET", WIKI, &[&gate_cookie]).await), NOT_LISTED);
}

#[tokio::test]
async fn request_for_a_stored_application_takes_one_store_call() {
    let app = portal().await;
    let carol = member(&app, CAROL, &["staff"]).await;
    add(&app, json!({ "who": ["group:staff"] })).await.done();
    let gate_cookie = gate_cookie(&carol, WIKI).await.expect("a gate cookie");
    // The first request is audited.
    check(&app, "GET", WIKI, &[&gate_cookie]).await.expect("admitted");

    for _ in 0..5 {
        // The server looks for changes every second.
        app.portal.applications.refresh().await.expect("a store");
        app.advance(SECOND);
        let before = app.store.calls();
        check(&app, "GET", WIKI, &[&gate_cookie]).await.expect("admitted");
        assert_eq!(app.store.calls() - before, 1);
    }
}

#[tokio::test]
async fn instance_that_cannot_learn_of_changes_admits_nobody() {
    let app = portal().await;
    let assets = "https://wiki.example.org/assets";
    let carol = member(&app, CAROL, &[]).await;
    add(&app, json!({ "paths": [{ "path": "/assets", "public": true }] })).await.done();
    let gate_cookie = gate_cookie(&carol, WIKI).await.expect("a gate cookie");

    app.store.set_down(true);
    app.advance(SECOND * 2);
    for url in [WIKI, assets] {
        let result = check(&app, "GET", url, &[&gate_cookie]).await;
        assert!(matches!(result, Err(UseCaseError::InternalError(_))), "{url}: {result:?}");
    }

    app.store.set_down(false);
    assert_eq!(outcome(check(&app, "GET", WIKI, &[&gate_cookie]).await), ADMITTED);
}

#[tokio::test]
async fn audit_log_finds_a_stored_application_by_its_name_and_by_its_host() {
    let app = portal().await;
    add(&app, json!({})).await.done();
    for (text, count) in [("Wiki", 1), ("wiki.example.org", 1), ("notes.example.org", 0)] {
        let query = AuditQuery { application: Some(text.to_owned()), ..AuditQuery::default() };
        assert_eq!(app.portal.admin.audit().events(&query, None).await.done().items.len(), count, "{text}");
    }
}

#[tokio::test]
async fn audit_log_follows_an_application_through_a_rename_and_tells_it_from_the_heir_of_its_name() {
    let app = portal().await;
    let old = add(&app, json!({})).await.done().id;

    let carol = member(&app, CAROL, &[]).await;
    assert_eq!(open(&carol, WIKI).await, ADMITTED);

    change_wiki(&app, json!({ "name": "Archive", "hosts": ["wiki.example.org", "old.example.org"] })).await.done();
    let new = add(&app, json!({ "hosts": ["new.example.org"] })).await.done().id;
    let opened = AuditQuery { action: Some("application.opened".to_owned()), ..AuditQuery::default() };
    let count = async |query| app.portal.admin.audit().events(&query, None).await.done().items.len();
    for (text, expected) in [(&*old, 1), ("archive", 1), ("old.example.org", 1), (&*new, 0), ("new.example.org", 0)] {
        assert_eq!(
            count(AuditQuery { application: Some(text.to_owned()), ..opened.clone() }).await,
            expected,
            "{text}"
        );
    }

    for (text, expected) in [("ARCH", 1), ("old.ex", 1), ("new.ex", 0)] {
        assert_eq!(count(AuditQuery { search: Some(text.to_owned()), ..opened.clone() }).await, expected, "{text}");
    }

    app.portal.organisation.management.applications().remove(&old).await.done();
    assert_eq!(count(AuditQuery { application: Some(old), ..opened }).await, 1);
}
