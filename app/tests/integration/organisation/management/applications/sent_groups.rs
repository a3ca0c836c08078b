//! The groups that an application receives.

use postern_admin::{AdminRefusal, Field};
use postern_applications::rules::HostPattern;
use postern_applications::{SentGroups, Warning};
use postern_management::ManagementRefusal;
use serde_json::json;

use super::setup::{CAROL, WIKI, add, change_wiki, check, fields, file, gate_cookie, group, member, named, portal};
use crate::harness::oidc::{Client, REDIRECT_URI, claims_of, register};
use crate::harness::{ResultExt, Visitor};

/// Returns the `Remote-Groups` that the wiki gets.
async fn received(browser: &Visitor) -> String {
    let gate_cookie = gate_cookie(browser, WIKI).await.expect("a gate cookie");
    check(&browser.app, "GET", WIKI, &[&gate_cookie]).await.expect("admitted").groups.join(",")
}

#[tokio::test]
async fn list_selects_and_renames_and_adds_no_group_that_gives_access() {
    let app = portal().await;
    let carol = member(&app, CAROL, &["staff", "it", "hr", "union"]).await;
    app.portal.organisation.management.groups().create(&named("board")).await.done();
    add(&app, json!({ "who": ["group:staff"], "paths": [{ "path": "/hr", "who": ["group:hr"] }] })).await.done();

    for (list, expected) in [
        (json!(["it=admin", "board=owner"]), "admin"),
        (json!(["staff=user", "hr=user", "it", "it=admin"]), "user,it,admin"),
        (json!(["*=reader"]), "reader"),
        (json!(["*="]), "no-groups"),
        (json!([]), "hr,it,staff,union"),
    ] {
        change_wiki(&app, json!({ "send_groups": list })).await.done();
        assert_eq!(received(&carol).await, expected, "{list}");
    }
}

#[tokio::test]
async fn former_administrator_is_never_sent_without_groups_even_if_the_scope_is_left_out() {
    let app = portal().await;
    let admin = &app.portal.organisation.management;
    let client = Client { id: "Chat", level: 1, who: None };
    register(&app, &[]).await;
    client.store(&app, REDIRECT_URI).await;
    let carol = member(&app, CAROL, &["it", "union"]).await;
    let settings = fields(json!({ "send_groups": ["it=admin"] }));
    admin.applications().change("Chat", &settings).await.done();

    let code = client.authorize(&carol).await.expect("a code");
    let tokens = client.redeem(&app, &code).await.expect("tokens");
    assert_eq!(claims_of(&tokens.id_token)["groups"], json!(["admin"]));

    admin.groups().remove_member(&CAROL, &group("it")).await.done();
    let claims = app.portal.organisation.oidc.userinfo(tokens.access_token.expose()).await.expect("claims");
    assert_eq!(claims["groups"], json!(["no-groups"]));
    assert_eq!(admin.applications().preview_claims("Chat", &CAROL).await.done().1["groups"], claims["groups"]);
}

#[tokio::test]
async fn renaming_a_group_neither_changes_nor_takes_a_name_of_the_list() {
    let app = portal().await;
    let groups = app.portal.organisation.management.groups();
    let carol = member(&app, CAROL, &["staff", "hr"]).await;
    groups.create(&named("it")).await.done();
    add(&app, json!({ "who": ["group:staff"], "send_groups": ["it=admin", "hr"] })).await.done();

    groups.change(&group("staff"), &named("readwrite")).await.done();
    groups.change(&group("hr"), &named("owner")).await.done();

    assert_eq!(received(&carol).await, "hr");
}

#[tokio::test]
async fn listed_group_must_exist_and_cannot_be_deleted() {
    let app = portal().await;
    let groups = app.portal.organisation.management.groups();
    let settings = json!({ "send_groups": ["it=admin"] });
    let unknown = AdminRefusal::UnknownGroup { field: Field::SendGroups, name: group("it") };
    assert_eq!(add(&app, settings.clone()).await.refusal(), unknown.into());

    groups.create(&named("it")).await.done();
    add(&app, settings).await.done();
    change_wiki(&app, json!({ "description": "Keeps the list" })).await.done();

    assert_eq!(groups.delete(&group("it")).await.refusal(), ManagementRefusal::GroupInUse(vec!["Wiki".to_owned()]));
}

#[tokio::test]
async fn list_of_a_rules_file_covers_the_hosts_of_its_wildcard_and_reserves_its_groups() {
    let app = portal().await;
    let mut declarations = file(&[("wiki.example.org", "everyone"), ("*.example.org", "everyone")]);
    let list = SentGroups::parse(&["it=admin".to_owned(), "board=owner".to_owned()]).expect("a list");
    declarations.gate.sent_groups.push((HostPattern::parse("*.example.org").expect("a wildcard"), list));
    app.portal.applications.declare(declarations);
    let carol = member(&app, CAROL, &["it", "union"]).await;

    assert_eq!(received(&carol).await, "admin");
    let renamed = app.portal.organisation.management.groups().change(&group("union"), &named("board")).await;
    assert_eq!(renamed.refusal(), ManagementRefusal::GroupInFile(group("board")));
}

#[tokio::test]
async fn file_is_warned_of_a_group_that_it_admits_but_does_not_send() {
    let app = portal().await;
    app.portal.organisation.management.groups().create(&named("staff")).await.done();

    for (entry, is_warned) in [("*=user", true), ("staff=user", false)] {
        let mut declarations = file(&[("wiki.example.org", "group:staff")]);
        let list = SentGroups::parse(&[entry.to_owned()]).expect("a list");
        declarations.gate.sent_groups.push((HostPattern::parse("wiki.example.org").expect("a host"), list));
        app.portal.applications.declare(declarations);

        let warnings = app.portal.organisation.management.applications().list().await.done().remove(0).warnings;
        assert_eq!(warnings.contains(&Warning::UnsentGroup { group: group("staff") }), is_warned, "{entry}");
    }
}
