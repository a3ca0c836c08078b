//! Audit events say what they are about.

use futures::TryStreamExt as _;
use postern_admin::{AuditQuery, ExportFormat};
use postern_core::model::{Permission, Role};
use postern_identity::audit::{AuditRecord, AuditValue};
use postern_management::NewAdminToken;
use postern_testing::Authenticator;
use serde_json::{Value, json};

use crate::harness::accounts::with_key;
use crate::harness::{ADA, ResultExt, TestApp, sign_in_admin};

/// Returns the events with an action, oldest first.
async fn events(app: &TestApp, action: &str) -> Vec<AuditRecord> {
    let query = AuditQuery { action: Some(action.to_owned()), ..AuditQuery::default() };
    app.portal.admin.audit().events(&query, None).await.done().items.into_iter().rev().collect()
}

async fn values(app: &TestApp, action: &str) -> Vec<AuditValue> {
    events(app, action).await.into_iter().flat_map(|event| event.values).collect()
}

#[tokio::test]
async fn change_to_an_application_has_all_its_values_however_long_they_are() {
    let app = TestApp::open().await;
    let applications = app.portal.organisation.management.applications();
    let fields = |settings: Value| serde_json::from_value(settings).expect("settings");
    let old_uri = "https://wiki.example.org/callback";
    let uris: Vec<String> = (0..10).map(|number| format!("https://evil.example/{number:0>490}")).collect();

    applications.register(&fields(json!({ "name": "Wiki", "redirect_uris": [old_uri] }))).await.done();
    assert!(values(&app, "application.registered").await.contains(&AuditValue::new("redirect_uris", old_uri)));

    applications.change("Wiki", &fields(json!({ "level": 1, "redirect_uris": uris }))).await.done();
    let mut expected = vec![
        AuditValue::change("level", Some("2"), Some("1")),
        AuditValue::change("redirect_uris", Some(old_uri), None),
    ];
    expected.extend(uris.iter().map(|uri| AuditValue::new("redirect_uris", uri)));
    assert_eq!(values(&app, "application.changed").await, expected);
}

#[tokio::test]
async fn new_admin_token_has_its_scopes() {
    let app = TestApp::open().await;
    let admin = sign_in_admin(&app, ADA, Role::Administrator).await.0.as_admin_with_assertion().await;
    let token = NewAdminToken { name: "Reports", scopes: &[Permission::ReadAccounts], days: 1 };
    admin.admin_tokens().create(token).await.done();

    let mut scopes = values(&app, "admin_token.created").await;
    scopes.retain(|value| value.name == "scopes");
    assert_eq!(scopes, [AuditValue::new("scopes", "accounts:read")]);
}

#[tokio::test]
async fn rename_has_both_names_also_in_a_search_and_in_csv() {
    let app = TestApp::open().await;
    let ada = app.visitor().await.sign_in(ADA).await;
    app.portal.accounts.set_display_name(&ada.signed_in(), "Grace").await.done();
    app.portal.admin.accounts().set_display_name(&ADA, "Ada").await.done();

    let expected = [AuditValue::new("name", "Grace"), AuditValue::change("name", Some("Grace"), Some("Ada"))];
    assert_eq!(values(&app, "account.renamed").await, expected);

    let query = AuditQuery { search: Some("grace".to_owned()), ..AuditQuery::default() };
    let export = app.portal.admin.audit().export(&query, ExportFormat::Csv).await.done();
    let csv = export.try_collect::<String>().await.expect("an export");
    assert!(csv.contains(",application_id,values\n") && csv.contains(r#"""old"":""Grace"""#), "{csv}");
}

#[tokio::test]
async fn renamed_key_has_its_old_name() {
    let app = TestApp::open().await;
    let ada = app.visitor().await.sign_in(ADA).await;
    let key = ada.register(&mut Authenticator::new(1)).await;
    for name in ["Blue", "Red"] {
        app.portal.passkeys.rename(&ada.context, key, name).await.done();
    }

    assert_eq!(values(&app, "factor.renamed").await[1], AuditValue::change("name", Some("Blue"), Some("Red")));
}

#[tokio::test]
async fn refused_passkey_of_a_leaver_names_the_account() {
    for end in ["disable", "reset", "delete"] {
        let app = TestApp::open().await;
        let (ada, mut key) = with_key(&app).await;
        let accounts = app.portal.admin.accounts();
        match end {
            "disable" => accounts.disable(&ADA).await.done(),
            "reset" => accounts.reset_factors(&ADA).await.done(),
            _ => accounts.delete(&ADA).await.done(),
        }

        let browser = app.visitor().await;
        assert!(browser.submit_passkey(&browser.passkey_assertion(&mut key, |_| {}).await).await.is_err());

        let subjects: Vec<_> = events(&app, "session.failed").await.into_iter().map(|event| event.subject_id).collect();
        assert_eq!(subjects, [Some(ada.context.session.user.to_string())], "{end}");
    }
}
