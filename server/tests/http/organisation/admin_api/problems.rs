//! Each cause of a refusal has its own problem type.

use postern_core::model::Role;
use reqwest::Method;
use serde_json::{Value, json};
use testkit::account::ADA;
use testkit::app::{Backend, TestApp};

use super::roles::{call, create_token, sign_in_admin};

const INVITED: &str = "bob@example.org";

/// Returns a portal whose only account is Ada, its administrator, and her token.
async fn portal_with_token() -> (TestApp, String) {
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = sign_in_admin(&app, Some(Role::Administrator)).await;
    let token = create_token(&mut browser, Role::Administrator).await;
    (app, token)
}

#[tokio::test]
async fn eleventh_invitation_to_a_mailbox_returns_429_with_retry_after() {
    let (app, token) = portal_with_token().await;
    let invitee = json!({ "address": INVITED });
    for _ in 0..10 {
        call(&app, &token, &Method::POST, "/invitations", &invitee).await.expect(200);
    }

    let refused = call(&app, &token, &Method::POST, "/invitations", &invitee).await;

    refused.problem(429, "too-many-emails");
    assert_eq!(refused.retry_after().div_ceil(3_600), 24);
}

#[tokio::test]
async fn misspelt_end_date_or_unsupported_dry_run_changes_nothing() {
    let (app, token) = portal_with_token().await;
    let post = async |path: &str, body: Value| call(&app, &token, &Method::POST, path, &body).await;
    let actions = format!("/accounts/{INVITED}/actions");

    let problem =
        post("/invitations", json!({ "address": INVITED, "until": "2099-01-01" })).await.problem(400, "malformed");
    assert!(problem["detail"].to_string().contains("The member until is unknown"), "{problem}");
    post("/invitations?dry_run=true", json!({ "address": INVITED })).await.problem(400, "malformed");
    for path in ["/invitations/import", "/hardware-tokens/import"] {
        post(path, json!({ "file": INVITED, "dry_run": true })).await.problem(400, "malformed");
    }
    post(&actions, json!({ "action": "disable" })).await.problem(404, "no-account");

    post("/invitations", json!({ "address": INVITED })).await.expect(200);
    post(&actions, json!({ "action": "delete", "dry_run": true })).await.problem(400, "malformed");
    post(&format!("{actions}?dry_run=true"), json!({ "action": "delete" })).await.problem(400, "malformed");
    for name in ["value", "fingerprint"] {
        let problem =
            post(&actions, json!({ "action": "delete", name: "2099-01-01" })).await.problem(400, "bad-setting");
        assert_eq!(problem["detail"], format!("{name} must be left out if action is delete."));
    }
    call(&app, &token, &Method::GET, &format!("/accounts/{INVITED}"), &Value::Null).await.expect(200);
}

#[tokio::test]
async fn problem_type_names_the_cause_of_a_refusal() {
    let (app, token) = portal_with_token().await;
    let post = async |path: &str, body: Value| call(&app, &token, &Method::POST, path, &body).await;
    let delete = async |path: &str| call(&app, &token, &Method::DELETE, path, &Value::Null).await;
    post("/invitations", json!({ "address": INVITED, "username": "bob" })).await.expect(200);

    for (account, action, value, status, code) in [
        (ADA, "disable", "", 409, "last-administrator"),
        (ADA, "revoke-role", "", 403, "not-with-token"),
        (ADA, "delete", "", 403, "own-account"),
        (INVITED, "set-address", ADA, 409, "address-taken"),
        (INVITED, "grant-role", "auditor", 403, "not-with-token"),
        (INVITED, "add-group", "staff", 404, "no-group"),
        (INVITED, "assign-token", "TK1", 404, "no-hardware-token"),
        (INVITED, "revoke-invitation", "", 400, "malformed"),
        ("nobody", "unblock", "", 404, "no-account"),
    ] {
        let response = post(&format!("/accounts/{account}/actions"), json!({ "action": action, "value": value })).await;
        response.problem(status, code);
    }

    post("/invitations", json!({ "address": ADA })).await.problem(409, "address-taken");
    let namesake = json!({ "address": "robert@example.org", "username": "bob" });
    post("/invitations", namesake).await.problem(409, "user-name-taken");
    post("/directory/runs", json!({ "action": "sync" })).await.problem(404, "no-directory");
    delete("/invitations/nobody@example.org").await.problem(404, "no-invitation");
    delete("/reserved-addresses/nobody@example.org").await.problem(409, "address-not-reserved");

    post("/accounts/bob/actions", json!({ "action": "disable" })).await.expect(204);
    post("/invitations", json!({ "address": INVITED })).await.problem(409, "account-disabled");
}
