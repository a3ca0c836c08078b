//! Applications that are declared in the configuration files, and how they coexist with applications in the store.

use postern_applications::{Declarations, HostProblem, ReloadError, Source, Warning};
use postern_management::ConnectionKind;
use postern_management::ManagementRefusal;
use serde_json::json;

use super::setup::{ADMITTED, CAROL, SECOND, WIKI, add, audited, fields, file, member, open, portal, with_file};
use crate::harness::oidc::{Client, declare, deliver_logouts, has_access, register};
use crate::harness::{ResultExt, TestApp};

#[tokio::test]
async fn applications_of_files_are_in_the_same_list_and_read_only() {
    let app = TestApp::open().await;
    let admin = &app.portal.organisation.management;
    declare(&app, file(&[("notes.example.org", "everyone")]).gate, &[Client { id: "forge", level: 1, who: None }])
        .await;
    add(&app, json!({})).await.done();

    let list = admin.applications().list().await.done();
    let list: Vec<_> = list.iter().map(|it| (it.name.as_str(), it.connection, it.source)).collect();
    let expected = [
        ("forge", ConnectionKind::OpenId, Source::ConfigFile),
        ("notes.example.org", ConnectionKind::ReverseProxy, Source::RulesFile),
        ("Wiki", ConnectionKind::ReverseProxy, Source::Store),
    ];
    assert_eq!(list, expected);

    for name in ["forge", "notes.example.org"] {
        let changed = admin.applications().change(name, &fields(json!({ "level": 2 }))).await;
        assert_eq!(changed.refusal(), ManagementRefusal::ApplicationReadOnly);
        assert_eq!(admin.applications().remove(name).await.refusal(), ManagementRefusal::ApplicationReadOnly);
    }
}

#[tokio::test]
async fn reload_that_would_close_a_stored_host_is_rejected_as_a_whole() {
    let app = portal().await;
    let other = with_file(app.second_instance().await, &[]);
    let carol = member(&app, CAROL, &[]).await;
    add(&other, json!({})).await.done();
    let covering = |host: &str| file(&[("notes.example.org", "everyone"), (host, "everyone")]);

    for declarations in [covering("wiki.example.org"), covering("*.example.org")] {
        let result = app.portal.applications.reload(declarations).await;
        assert!(matches!(&result, Err(ReloadError { application, .. }) if application == "Wiki"), "{result:?}");
    }

    assert_eq!(audited(&app, "application").await, ["application.registered wiki"]);
    assert_eq!(open(&carol, WIKI).await, ADMITTED);
    assert!(open(&carol, "https://notes.example.org/").await.is_err());
}

#[tokio::test]
async fn stored_host_that_a_file_covers_at_a_start_admits_nobody() {
    let app = portal().await;
    let carol = member(&app, CAROL, &[]).await;
    add(&app, json!({ "who": [CAROL], "paths": [{ "path": "/assets", "public": true }] })).await.done();
    let restarted = with_file(app.second_instance().await, &[("*.example.org", "everyone")]);
    let admin = &restarted.portal.organisation.management;
    let carol = carol.via(&restarted);
    assert!(open(&carol, WIKI).await.is_err());
    assert!(open(&carol, "https://wiki.example.org/assets").await.is_err());
    assert_eq!(open(&carol, "https://notes.example.org/").await, ADMITTED);
    let warning = Warning::Host { host: "wiki.example.org".to_owned(), problem: HostProblem::InRulesFile };
    assert_eq!(admin.applications().get("Wiki").await.done().application.warnings, [warning]);

    admin.applications().remove("Wiki").await.done();
    assert_eq!(open(&carol, WIKI).await, ADMITTED);
}

#[tokio::test]
async fn change_to_a_file_is_audited_once_by_all_instances_together() {
    let app = portal().await;
    let other = with_file(app.second_instance().await, &[]);

    for declarations in [file(&[("notes.example.org", "everyone")]), file(&[("notes.example.org", CAROL)]), file(&[])] {
        let (first, second) = tokio::join!(
            app.portal.applications.reload(declarations.clone()),
            other.portal.applications.reload(declarations.clone()),
        );
        first.and(second).expect("a reload");
        // The next start finds nothing new.
        let registry = &app.portal.applications;
        registry.audit_declarations().await;
        app.advance(SECOND);
    }

    let expected = ["registered", "changed", "removed"].map(|action| format!("application.{action} notes.example.org"));
    assert_eq!(audited(&app, "application").await, expected);
}

#[tokio::test]
async fn host_that_is_already_closed_does_not_prevent_a_reload() {
    let app = portal().await;
    let carol = member(&app, CAROL, &[]).await;
    add(&app, json!({})).await.done();
    let app = with_file(app, &[("wiki.example.org", "everyone")]);
    let with_notes = file(&[("wiki.example.org", "everyone"), ("notes.example.org", "everyone")]);
    app.portal.applications.reload(with_notes).await.expect("a reload");
    assert_eq!(open(&carol, "https://notes.example.org/").await, ADMITTED);
}

#[tokio::test]
async fn reload_during_an_outage_applies_at_once_and_is_audited_afterwards() {
    let app = with_file(TestApp::open().await, &[("notes.example.org", "everyone")]);
    let registry = &app.portal.applications;
    let carol = member(&app, CAROL, &[]).await;
    registry.audit_declarations().await;

    app.advance(SECOND);
    app.store.set_down(true);
    registry.reload(file(&[])).await.expect("a reload");
    app.store.set_down(false);
    assert!(open(&carol, "https://notes.example.org/").await.is_err());

    registry.retry_audit().await;
    let expected = ["application.registered notes.example.org", "application.removed notes.example.org"];
    assert_eq!(audited(&app, "application").await, expected);
}

#[tokio::test]
async fn logout_waits_for_an_instance_that_has_its_application_in_a_file() {
    let app = TestApp::open().await;
    let not_reloaded = app.second_instance().await;
    let forge = Client { id: "forge", level: 1, who: None };
    register(&app, &[forge]).await;
    let carol = member(&app, CAROL, &[]).await;
    forge.redeem(&app, &forge.authorize(&carol).await.expect("a code")).await.expect("tokens");

    app.portal.identity.sessions.end(&carol.context).await.done();
    assert!(deliver_logouts(&not_reloaded).await.is_empty());

    app.advance(SECOND * 10);
    assert_eq!(deliver_logouts(&app).await.len(), 1);
}

const FORGE: Client = Client { id: "forge", level: 1, who: None };

/// Returns a configuration whose only application is [`FORGE`], with this client secret.
fn with_forge(secret: &str) -> Declarations {
    Declarations { applications: vec![FORGE.application_with(secret)], ..Declarations::default() }
}

#[tokio::test]
async fn tokens_of_a_removed_application_stay_dead_when_its_client_id_is_used_again() {
    let app = TestApp::open().await;
    let registry = &app.portal.applications;
    register(&app, &[FORGE]).await;
    registry.audit_declarations().await;
    let original = registry.last_known().declarations().clone();
    let carol = member(&app, CAROL, &[]).await;

    // The first round starts from an application without a history, and the second from one that was added again.
    for _ in 0..2 {
        let tokens = FORGE.redeem(&app, &FORGE.authorize(&carol).await.expect("a code")).await.expect("tokens");
        let code = FORGE.authorize(&carol).await.expect("a code");
        assert!(has_access(&app, &tokens).await);

        registry.reload(Declarations::default()).await.expect("a reload");
        registry.reload(with_forge(&"n".repeat(32))).await.expect("a reload");
        assert!(!has_access(&app, &tokens).await);

        registry.reload(original.clone()).await.expect("a reload");
        assert!(FORGE.refresh(&app, &tokens).await.is_none());
        assert!(FORGE.redeem(&app, &code).await.is_none());
    }
}

#[tokio::test]
async fn tokens_survive_a_new_secret_a_rolling_restart_and_a_sweep() {
    let app = TestApp::open().await;
    let registry = &app.portal.applications;
    register(&app, &[FORGE]).await;
    let original = registry.last_known().declarations().clone();
    let carol = member(&app, CAROL, &[]).await;
    registry.reload(file(&[("notes.example.org", "everyone")])).await.expect("a reload");
    registry.reload(original.clone()).await.expect("a reload");
    let tokens = FORGE.redeem(&app, &FORGE.authorize(&carol).await.expect("a code")).await.expect("tokens");

    let restarted = app.second_instance().await;
    for declarations in [with_forge(&"n".repeat(32)), original] {
        restarted.portal.applications.declare(declarations);
        restarted.portal.applications.audit_declarations().await;
        app.advance(SECOND * 10);
        app.portal.organisation.oidc.end_invalid_grants().await.expect("a store");
        assert!(has_access(&app, &tokens).await && has_access(&restarted, &tokens).await);
    }
    assert!(FORGE.refresh(&restarted, &tokens).await.is_some());
}
