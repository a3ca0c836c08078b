//! Stored applications behind a reverse proxy: whom they admit, and which hosts they can have.

use postern_applications::rules::Unmatched;
use postern_applications::{HostProblem, InvalidField};
use postern_management::ManagementRefusal;
use postern_sso::forward_auth::{CookieState, ForwardAuthRefusal};
use serde_json::json;

use super::setup::{
    ADMITTED, CAROL, NEEDS_LEVEL_2, NOT_LISTED, Outcome, WIKI, add, change_wiki, check, fields, gate_cookie, group,
    member, open, outcome, portal, with_file,
};
use crate::harness::accounts::{BOB, MINUTE};
use crate::harness::{ResultExt, TestApp};

const NO_RULE: Outcome = Err(ForwardAuthRefusal::Unmatched(Unmatched::NoRule));
const NEEDS_SIGN_IN: Outcome = Err(ForwardAuthRefusal::SignIn(CookieState::Missing));

fn wiki(path: &str) -> String {
    format!("https://wiki.example.org{path}")
}

async fn request_as_stranger(app: &TestApp, method: &str, path: &str) -> Outcome {
    outcome(check(app, method, &wiki(path), &[]).await)
}

#[tokio::test]
async fn application_admits_its_people_at_its_level_on_its_hosts_until_it_is_removed() {
    let app = portal().await;
    let carol = member(&app, CAROL, &["staff"]).await;
    let bob = member(&app, BOB, &[]).await;

    let hosts = ["wiki.example.org", "files.example.org"];
    add(&app, json!({ "hosts": hosts, "who": ["group:staff"], "level": 2 })).await.done();
    assert_eq!(request_as_stranger(&app, "GET", "/").await, NEEDS_SIGN_IN);
    assert_eq!(open(&bob, WIKI).await, NOT_LISTED);
    assert_eq!(open(&carol, WIKI).await, NEEDS_LEVEL_2);

    carol.enrol_totp().await;
    assert_eq!(open(&carol, WIKI).await, ADMITTED);
    assert_eq!(open(&carol, "https://files.example.org/a").await, ADMITTED);
    assert_eq!(open(&carol, "https://old.wiki.example.org/").await, NO_RULE);

    app.portal.organisation.management.applications().remove("Wiki").await.done();
    assert_eq!(open(&carol, WIKI).await, NO_RULE);
}

#[tokio::test]
async fn leaving_the_group_ends_access_with_the_next_request() {
    let app = portal().await;
    let carol = member(&app, CAROL, &["staff"]).await;
    add(&app, json!({ "who": ["group:staff"] })).await.done();
    let gate_cookie = gate_cookie(&carol, WIKI).await.expect("a gate cookie");
    app.portal.organisation.management.groups().remove_member(&CAROL, &group("staff")).await.done();
    assert_eq!(outcome(check(&app, "GET", WIKI, &[&gate_cookie]).await), NOT_LISTED);
}

#[tokio::test]
async fn remote_user_is_the_account_id_unless_the_application_chooses() {
    let app = portal().await;
    let carol = member(&app, CAROL, &[]).await;
    let state = app.portal.identity.sessions.load_state(&carol.context).await.done();
    let id = state.session.user.to_string();
    let user_name = state.account().expect("an account").user_name.to_string();
    add(&app, json!({})).await.done();
    let gate_cookie = gate_cookie(&carol, WIKI).await.expect("a gate cookie");

    for (change, expected) in [
        (json!({ "description": "Has no choice yet" }), id.as_str()),
        (json!({ "remote_user": "username" }), user_name.as_str()),
        (json!({ "description": "Keeps its choice" }), user_name.as_str()),
        (json!({ "remote_user": "email" }), CAROL),
        (json!({ "remote_user": "" }), id.as_str()),
    ] {
        change_wiki(&app, change.clone()).await.done();

        let identity = check(&app, "GET", WIKI, &[&gate_cookie]).await.expect("admitted");
        assert_eq!(identity.user, expected, "{change}");
    }
}

#[tokio::test]
async fn unknown_choice_of_remote_user_is_refused() {
    let app = portal().await;

    let refusal = add(&app, json!({ "remote_user": "name" })).await.refusal();

    assert_eq!(refusal, ManagementRefusal::InvalidApplication(InvalidField::RemoteUser));
}

#[tokio::test]
async fn empty_or_missing_who_admits_nobody() {
    let app = portal().await;
    let carol = member(&app, CAROL, &[]).await;
    add(&app, json!({ "who": [] })).await.done();
    let without_who = fields(json!({ "name": "Files", "hosts": ["files.example.org"], "level": 1 }));
    app.portal.organisation.management.applications().register(&without_who).await.done();
    assert_eq!(open(&carol, WIKI).await, NOT_LISTED);
    assert_eq!(open(&carol, "https://files.example.org/").await, NOT_LISTED);
}

#[tokio::test]
async fn path_rule_follows_the_application_in_what_it_leaves_out() {
    let app = portal().await;
    let carol = member(&app, CAROL, &["staff"]).await;
    let bob = member(&app, BOB, &[]).await;
    let paths = json!([{ "path": "/admin", "level": 2 }, { "path": "/guests", "who": ["everyone"] }]);
    add(&app, json!({ "who": ["group:staff"], "paths": paths })).await.done();
    let outcomes = async |path: &str| [open(&carol, &wiki(path)).await, open(&bob, &wiki(path)).await];
    assert_eq!(outcomes("/administrators").await, [ADMITTED, NOT_LISTED]);
    assert_eq!(outcomes("/admin/users").await, [NEEDS_LEVEL_2, NOT_LISTED]);
    assert_eq!(outcomes("/guests").await, [ADMITTED, ADMITTED]);

    change_wiki(&app, json!({ "who": [BOB], "level": 2 })).await.done();
    assert_eq!(outcomes("/admin/users").await, [NOT_LISTED, NEEDS_LEVEL_2]);
    assert_eq!(outcomes("/guests").await, [NEEDS_LEVEL_2, NEEDS_LEVEL_2]);
}

#[tokio::test]
async fn path_rule_can_need_a_fresh_factor() {
    let app = portal().await;
    let carol = member(&app, CAROL, &[]).await;
    add(&app, json!({ "paths": [{ "path": "/admin", "fresh": 60 }] })).await.done();
    assert_eq!(open(&carol, &wiki("/admin")).await, ADMITTED);
    app.advance(MINUTE * 2);
    assert_eq!(open(&carol, &wiki("/admin")).await.map_err(ForwardAuthRefusal::name), Err("factor too old"));
    assert_eq!(open(&carol, WIKI).await, ADMITTED);
}

#[tokio::test]
async fn public_path_needs_no_sign_in_for_its_methods() {
    let app = portal().await;
    add(&app, json!({ "paths": [{ "path": "/assets", "public": true, "methods": ["GET"] }] })).await.done();
    assert_eq!(request_as_stranger(&app, "GET", "/assets/logo.png").await, ADMITTED);
    for (method, path) in [("POST", "/assets/logo.png"), ("GET", "/assets-old"), ("GET", "/assets/../admin")] {
        assert_eq!(request_as_stranger(&app, method, path).await, NEEDS_SIGN_IN, "{method} {path}");
    }
}

#[tokio::test]
async fn application_can_be_public_except_for_some_paths_but_not_as_a_whole() {
    let app = portal().await;
    let root = json!({ "path": "/", "public": true });

    let refusal = add(&app, json!({ "paths": [root] })).await.refusal();
    assert_eq!(refusal, ManagementRefusal::InvalidApplication(InvalidField::RuleForAllPaths));

    let carol = member(&app, CAROL, &[]).await;
    add(&app, json!({ "who": [CAROL], "paths": [{ "path": "/admin" }, root] })).await.done();
    assert_eq!(request_as_stranger(&app, "GET", "/news").await, ADMITTED);
    assert_eq!(request_as_stranger(&app, "GET", "/news/../admin").await, NEEDS_SIGN_IN);
    assert_eq!(open(&member(&app, BOB, &[]).await, &wiki("/admin")).await, NOT_LISTED);
    assert_eq!(open(&carol, &wiki("/admin")).await, ADMITTED);
}

#[tokio::test]
async fn path_rule_that_would_never_apply_is_refused() {
    let app = portal().await;
    let paths = json!([{ "path": "/docs", "public": true }, { "path": "/docs/internal", "level": 2 }]);
    let shadowed = InvalidField::ShadowedPath("/docs/internal".to_owned());
    assert_eq!(add(&app, json!({ "paths": paths })).await.refusal(), ManagementRefusal::InvalidApplication(shadowed));
}

#[tokio::test]
async fn host_with_a_wildcard_is_refused() {
    let app = portal().await;
    let refusal = add(&app, json!({ "hosts": ["*.example.org"] })).await.refusal();
    assert_eq!(refusal, ManagementRefusal::InvalidApplication(InvalidField::Hosts));
}

#[tokio::test]
async fn host_of_another_application_a_file_or_the_portal_is_refused() {
    let app = with_file(TestApp::open().await, &[("*.lab.example.org", "everyone")]);
    add(&app, json!({})).await.done();
    add(&app, json!({ "name": "Files", "hosts": ["files.example.org"] })).await.done();

    for (host, problem) in [
        ("FILES.example.org", HostProblem::Taken("Files".to_owned())),
        ("notes.lab.example.org", HostProblem::InRulesFile),
        ("door.example.org", HostProblem::OfPortal),
    ] {
        let expected = ManagementRefusal::InvalidHost { host: host.to_lowercase(), problem };
        assert_eq!(add(&app, json!({ "name": "Other", "hosts": [host] })).await.refusal(), expected);
        assert_eq!(change_wiki(&app, json!({ "hosts": [host] })).await.refusal(), expected);
    }
}

#[tokio::test]
async fn of_two_applications_that_claim_a_host_at_once_only_one_gets_it() {
    let app = portal().await;
    let other = with_file(app.second_instance().await, &[]);
    let (first, second) = tokio::join!(add(&app, json!({})), add(&other, json!({ "name": "Other" })));
    assert!(first.is_ok() != second.is_ok(), "{first:?}, {second:?}");
}

#[tokio::test]
async fn restricted_path_cannot_follow_a_wider_one_that_is_public_for_some_methods() {
    let app = portal().await;
    let public = |path: &str, method: &str| json!({ "path": path, "public": true, "methods": [method] });
    let refusal = add(&app, json!({ "paths": [public("/", "GET"), { "path": "/admin" }] })).await.refusal();
    assert_eq!(refusal, ManagementRefusal::InvalidApplication(InvalidField::ShadowedPath("/admin".to_owned())));
    let paths = json!([public("/", "OPTIONS"), { "path": "/admin" }, public("/api", "GET"), { "path": "/api" }]);
    add(&app, json!({ "paths": paths })).await.done();
}

#[tokio::test]
async fn change_cannot_make_a_path_stricter_than_a_wider_rule_before_it() {
    let app = portal().await;
    let reading = json!({ "path": "/", "methods": ["GET"], "who": ["@example.org"], "level": 1 });
    add(&app, json!({ "paths": [reading, { "path": "/admin" }] })).await.done();

    for change in [json!({ "who": [] }), json!({ "level": 2 }), json!({ "level": 2, "level_from": "2099-01-01" })] {
        let expected = ManagementRefusal::InvalidApplication(InvalidField::ShadowedPath("/admin".to_owned()));
        assert_eq!(change_wiki(&app, change).await.refusal(), expected);
    }
}
