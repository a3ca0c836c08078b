//! Warnings about settings that are valid, but may not be meant.

use postern_applications::Warning;
use postern_core::rules::SignUp;
use postern_identity::Settings;
use serde_json::json;

use super::setup::{ADMITTED, CAROL, NOT_LISTED, WIKI, add, group, member, named, open, with_file};
use crate::harness::{ResultExt, TestApp};

async fn warnings(app: &TestApp, application: &str) -> Vec<Warning> {
    app.portal.organisation.management.applications().get(application).await.done().application.warnings
}

#[tokio::test]
async fn application_behind_a_proxy_warns_while_no_proxy_is_trusted() {
    let settings = Settings { sign_up: SignUp::Closed, lacks_trusted_proxy: true, ..Settings::default() };
    let app = with_file(TestApp::with(settings).await, &[]);

    assert_eq!(add(&app, json!({})).await.done().warnings, [Warning::NoTrustedProxy]);
}

#[tokio::test]
async fn warnings_depend_on_who_is_admitted_and_who_can_sign_up() {
    let guests = json!([{ "path": "/guests", "who": ["everyone"] }]);

    for (sign_up, settings, expected) in [
        (SignUp::Open, json!({ "who": ["@gmail.com"] }), Some(Warning::AdmitsStrangers)),
        (SignUp::Open, json!({ "who": ["everyone"] }), Some(Warning::AdmitsStrangers)),
        (SignUp::Open, json!({ "who": ["group:staff"], "paths": guests }), Some(Warning::AdmitsStrangers)),
        (SignUp::Open, json!({ "who": [] }), Some(Warning::AdmitsNobody)),
        (SignUp::Open, json!({ "who": ["@example.org"], "level": 3 }), Some(Warning::Level3WithoutGroups)),
        (SignUp::Open, json!({ "who": ["group:staff"], "level": 3 }), None),
        (SignUp::Closed, json!({ "who": ["everyone"], "level": 3 }), None),
    ] {
        let app = with_file(TestApp::with(Settings { sign_up, ..Settings::default() }).await, &[]);
        app.portal.organisation.management.groups().create(&named("staff")).await.done();
        let expected = Vec::from_iter(expected);
        assert_eq!(add(&app, settings.clone()).await.done().warnings, expected, "{settings}");
        assert_eq!(warnings(&app, "Wiki").await, expected, "{settings}");
    }
}

#[tokio::test]
async fn file_that_admits_every_account_gets_the_same_warning() {
    let app = with_file(TestApp::open().await, &[("wiki.example.org", "everyone")]);
    assert_eq!(warnings(&app, "wiki.example.org").await, [Warning::AdmitsStrangers]);
}

#[tokio::test]
async fn unknown_group_in_a_file_is_a_warning_until_it_is_created() {
    let app = with_file(TestApp::open().await, &[("wiki.example.org", "group:staff")]);
    let carol = member(&app, CAROL, &[]).await;
    assert_eq!(warnings(&app, "wiki.example.org").await, [Warning::UnknownGroup { group: group("staff") }]);
    assert_eq!(open(&carol, WIKI).await, NOT_LISTED);
    app.portal.organisation.management.groups().add_member(&CAROL, &group("Staff")).await.done();
    assert!(warnings(&app, "wiki.example.org").await.is_empty());
    assert_eq!(open(&carol, WIKI).await, ADMITTED);
}
