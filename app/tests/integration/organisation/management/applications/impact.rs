//! Whom a change to an application affects, as a dry run says before it is made.

use postern_admin::{AdminRefusal, Field};
use postern_core::model::Language;
use postern_core::rules::limits::INVITATION_LIFETIME;
use postern_identity::admission::Invitee;
use postern_management::ManagementRefusal;
use postern_management::{AffectedPeople, Impact};
use postern_testing::Authenticator;
use serde_json::{Value, json};

use super::setup::{CAROL, add, change_wiki, fields, group, member, portal};
use crate::harness::accounts::{BOB, with_key};
use crate::harness::{ResultExt, TestApp};

/// Returns a portal whose wiki admits everyone at level 1. Ada has a security key, Bob an authenticator app, and Carol
/// only her mailbox. Dan is disabled, and Ida is invited. Bob and Carol are in the group `it`.
async fn organisation() -> TestApp {
    let app = portal().await;
    let admin = &app.portal.organisation.management;
    with_key(&app).await;
    member(&app, BOB, &["it"]).await.enrol_totp().await;
    member(&app, CAROL, &["it"]).await;
    member(&app, "dan@example.org", &[]).await;
    admin.accounts().disable(&"dan@example.org").await.done();
    admin
        .invitations()
        .invite(Invitee::new("ida@example.org".parse().expect("an address"), Language::default()))
        .await
        .done();
    add(&app, json!({})).await.done();
    app
}

async fn preview(app: &TestApp, settings: Value) -> Impact {
    app.portal.organisation.management.applications().preview_change("Wiki", &fields(settings)).await.done().impact
}

/// Returns three lists of people: those who lose access, those who have to add a factor, and those who gain access.
/// Each person is named by the part of their address before the `@`.
fn affected(impact: &Impact) -> [String; 3] {
    [&impact.lose_access, &impact.need_factor, &impact.gain_access].map(|AffectedPeople { total, items }| {
        assert_eq!(*total, items.len());
        items.iter().filter_map(|person| person.address.split('@').next()).collect::<Vec<_>>().join(" ")
    })
}

#[tokio::test]
async fn people_who_differ_only_in_what_admits_them_are_told_apart() {
    let app = portal().await;
    for address in ["a@example.org", "b+x@example.org", "c@example.com", "d@example.com", "e@example.org"] {
        member(&app, address, &[]).await;
    }
    member(&app, "f@example.com", &["it"]).await;
    member(&app, "g@example.com", &["sales"]).await;
    add(&app, json!({})).await.done();

    let impact = preview(&app, json!({ "who": ["@example.org", "c@example.com", "e@example.org", "group:it"] })).await;
    assert_eq!(affected(&impact), ["b+x d g", "", ""]);
    assert_eq!((impact.ready, impact.may_need_email_code.total), (4, 1));
}

#[tokio::test]
async fn change_of_who_lists_those_who_lose_and_gain_access() {
    let app = organisation().await;
    let impact = preview(&app, json!({ "who": ["group:it"] })).await;
    assert_eq!(affected(&impact), ["ada.byron ida", "", ""]);
    assert_eq!(change_wiki(&app, json!({ "who": ["group:it"] })).await.done().impact, impact);
    assert_eq!(affected(&preview(&app, json!({ "who": ["@example.org"] })).await), ["bob", "", "ada.byron ida"]);
}

#[tokio::test]
async fn passkey_does_not_make_anybody_ready_for_radius() {
    let app = organisation().await;
    let dora = member(&app, "dora@example.org", &[]).await;
    dora.enrol_totp().await;
    dora.register(&mut Authenticator::new(2)).await;
    let applications = app.portal.organisation.management.applications();
    let ssh = json!({ "name": "SSH", "radius_clients": ["192.0.2.1"], "who": [BOB] });
    applications.register(&fields(ssh)).await.done();

    let impact = applications.preview_change("SSH", &fields(json!({ "who": ["everyone"] }))).await.done().impact;

    assert_eq!(affected(&impact)[1], "ada.byron carol");
    assert_eq!(impact.ready, 2, "Bob and Dora");
}

#[tokio::test]
async fn stricter_level_lists_those_who_have_to_add_a_factor() {
    let app = organisation().await;

    assert_eq!(affected(&preview(&app, json!({ "level": 2 })).await), ["", "carol", ""]);
    assert_eq!(affected(&preview(&app, json!({ "level": 3 })).await), ["", "bob carol", ""]);
    assert_eq!(
        affected(&preview(&app, json!({ "level": 3, "level_from": "2002-01-01" })).await),
        ["", "bob carol", ""]
    );
    assert_eq!(affected(&preview(&app, json!({ "level": 3, "who": [BOB] })).await), ["ada.byron carol ida", "bob", ""]);
}

#[tokio::test]
async fn stricter_level_counts_the_active_people_who_are_ready() {
    let app = organisation().await;

    let coverage = app.portal.organisation.management.applications().profile("Wiki").await.done().coverage;
    assert_eq!((coverage.active, coverage.by_level), (3, [3, 2, 1]));

    for level in [2, 3] {
        let impact = preview(&app, json!({ "level": level })).await;
        assert_eq!((impact.ready, impact.needed_level), (coverage.meeting(level), level));
    }

    change_wiki(&app, json!({ "who": ["group:it"] })).await.done();
    assert_eq!(
        app.portal.organisation.management.applications().profile("Wiki").await.done().coverage.by_level,
        [2, 1, 0]
    );
}

#[tokio::test]
async fn invited_people_are_counted_separately_if_they_are_admitted() {
    let app = organisation().await;
    assert_eq!(app.portal.organisation.management.applications().profile("Wiki").await.done().coverage.invited, 1);
    assert_eq!(preview(&app, json!({ "level": 3 })).await.invited, 1);
    assert_eq!(preview(&app, json!({ "level": 3, "who": ["group:it"] })).await.invited, 0);

    app.advance(INVITATION_LIFETIME * 2);
    let coverage = app.portal.organisation.management.applications().profile("Wiki").await.done().coverage;
    assert_eq!((coverage.invited, coverage.lapsed, coverage.total()), (0, 1, 4));
}

#[tokio::test]
async fn second_change_to_the_same_version_is_refused() {
    let app = organisation().await;
    let admin = &app.portal.organisation.management;
    let version = admin.applications().get("Wiki").await.done().application.settings.version();
    admin.applications().change_version("Wiki", &version, &fields(json!({ "level": 3 }))).await.done();
    let second = admin.applications().change_version("Wiki", &version, &fields(json!({ "level": 1 }))).await;
    assert_eq!(second.refusal(), ManagementRefusal::ApplicationChanged);
    assert_eq!(admin.applications().get("Wiki").await.done().application.level, 3);
}

#[tokio::test]
async fn new_path_rule_lists_those_whom_it_affects_with_its_url() {
    let app = organisation().await;
    let impact = preview(&app, json!({ "paths": [{ "path": "/admin", "who": ["group:it"], "level": 2 }] })).await;
    assert_eq!(affected(&impact), ["ada.byron ida", "carol", ""]);
    assert_eq!(impact.need_factor.items[0].urls, ["https://wiki.example.org/admin"]);
    let for_one_method = json!({ "paths": [{ "path": "/pages", "methods": ["DELETE"], "who": ["group:it"] }] });
    assert_eq!(affected(&preview(&app, for_one_method).await), ["ada.byron ida", "", ""]);
}

#[tokio::test]
async fn change_to_an_openid_application_lists_the_same_people() {
    let app = organisation().await;
    let admin = &app.portal.organisation.management;
    let uri = "https://forge.example.org/callback";
    let forge = json!({ "name": "Forge", "redirect_uris": [uri], "who": ["everyone"], "level": 1 });
    admin.applications().register(&fields(forge)).await.done();

    let change =
        admin.applications().preview_change("Forge", &fields(json!({ "who": ["group:it"], "level": 2 }))).await.done();

    assert_eq!(affected(&change.impact), ["ada.byron ida", "carol", ""]);
}

#[tokio::test]
async fn change_of_the_name_affects_nobody() {
    let app = organisation().await;
    assert_eq!(preview(&app, json!({ "name": "Handbook" })).await, Impact::default());
}

#[tokio::test]
async fn dry_run_writes_nothing_and_refuses_what_the_change_would() {
    let app = organisation().await;
    let admin = &app.portal.organisation.management;
    let before = app.store.records();

    let change = admin.applications().preview_change("Wiki", &fields(json!({ "who": [], "level": 3 }))).await.done();
    assert_eq!((change.saved, change.application.level), (false, 3));

    let misspelt = admin.applications().preview_change("Wiki", &fields(json!({ "who": ["group:staf"] }))).await;
    assert_eq!(misspelt.refusal(), AdminRefusal::UnknownGroup { field: Field::Who, name: group("staf") }.into());
    assert_eq!(app.store.records(), before);
    assert_eq!(admin.applications().get("Wiki").await.done().application.level, 1);
}

#[tokio::test]
async fn change_that_only_affects_methods_without_a_rule_is_listed() {
    let app = organisation().await;
    change_wiki(&app, json!({ "paths": [{ "path": "/", "methods": ["GET", "POST"], "who": ["everyone"] }] }))
        .await
        .done();
    assert_eq!(affected(&preview(&app, json!({ "who": ["group:it"] })).await), ["ada.byron ida", "", ""]);
}

#[tokio::test]
async fn dry_run_names_every_path_that_becomes_public() {
    let app = organisation().await;
    let paths = json!([{ "path": "/admin", "public": true }, { "path": "/news", "public": true }]);
    let impact = preview(&app, json!({ "paths": paths })).await;
    assert_eq!(impact.public_urls, ["https://wiki.example.org/admin", "https://wiki.example.org/news"]);
}

#[tokio::test]
async fn dry_run_says_whether_app_passwords_and_tokens_can_stop_working() {
    let app = organisation().await;
    for (change, expected) in
        [(json!({ "fresh": 600 }), true), (json!({ "level": 2 }), true), (json!({ "who": ["group:it"] }), false)]
    {
        assert_eq!(preview(&app, change.clone()).await.needs_stronger_proof, expected, "{change}");
    }
}

#[tokio::test]
async fn dry_run_lists_those_whom_only_their_domain_will_admit() {
    let app = organisation().await;
    change_wiki(&app, json!({ "who": ["group:it"] })).await.done();
    let people = preview(&app, json!({ "who": ["@example.org", BOB] })).await.may_need_email_code;
    assert_eq!(people.items.iter().map(|person| &*person.address).collect::<Vec<_>>(), [CAROL]);
}

#[tokio::test]
async fn upcoming_level_is_not_reported_again_by_another_change() {
    let app = organisation().await;
    change_wiki(&app, json!({ "level": 3, "level_from": "2002-01-01" })).await.done();
    assert_eq!(preview(&app, json!({ "description": "Pages" })).await, Impact::default());
}

#[tokio::test]
async fn stricter_level_for_some_is_noticed_although_others_have_it_already() {
    let app = organisation().await;
    let paths = |level| json!({ "paths": [{ "path": "/x", "who": ["group:it"], "level": 3 }, { "path": "/x", "level": level }] });
    change_wiki(&app, paths(2)).await.done();
    assert!(preview(&app, paths(3)).await.needs_stronger_proof);
}

#[tokio::test]
async fn lower_level_lists_those_whose_factors_now_reach_it() {
    let app = organisation().await;
    change_wiki(&app, json!({ "who": ["group:it"], "level": 3 })).await.done();
    assert_eq!(affected(&preview(&app, json!({ "level": 2 })).await), ["", "carol", "bob"]);
    assert_eq!(affected(&preview(&app, json!({ "level": 1 })).await), ["", "", "bob carol"]);
}

#[tokio::test]
async fn dry_run_says_whether_a_weaker_or_older_sign_in_will_be_enough() {
    let app = organisation().await;
    change_wiki(&app, json!({ "level": 2, "fresh": 600 })).await.done();

    for (change, expected) in [
        (json!({ "level": 1 }), true),
        (json!({ "fresh": 3600 }), true),
        (json!({ "fresh": 0 }), true),
        (json!({ "level": 3, "fresh": 300 }), false),
        (json!({ "who": ["group:it"] }), false),
    ] {
        assert_eq!(preview(&app, change.clone()).await.accepts_weaker_proof, expected, "{change}");
    }
}

#[tokio::test]
async fn removing_a_stricter_rule_is_reported_although_its_level_is_announced_for_all_paths() {
    let app = organisation().await;
    change_wiki(&app, json!({ "who": ["group:it"], "paths": [{ "path": "/admin", "level": 3 }] })).await.done();
    change_wiki(&app, json!({ "level": 3, "level_from": "2002-01-01" })).await.done();
    let impact = preview(&app, json!({ "paths": [] })).await;
    assert_eq!(affected(&impact), ["", "", "bob carol"]);
    assert!(impact.accepts_weaker_proof);
}

#[tokio::test]
async fn raised_level_names_the_paths_that_keep_a_weaker_rule() {
    let app = portal().await;
    let paths = json!([
        { "path": "/assets", "public": true },
        { "path": "/feed", "level": 1 },
        { "path": "/admin", "level": 3 },
        { "path": "/edit", "fresh": 600 },
    ]);
    add(&app, json!({ "paths": paths })).await.done();

    for change in [json!({ "level": 3 }), json!({ "level": 3, "level_from": "2002-01-01" })] {
        assert_eq!(preview(&app, change).await.weaker_paths, ["/assets", "/feed"]);
    }
    assert!(preview(&app, json!({ "description": "Notes" })).await.weaker_paths.is_empty());
}

#[tokio::test]
async fn preview_names_the_redirect_uris_whose_tokens_end() {
    let app = portal().await;
    let applications = app.portal.organisation.management.applications();
    let uris = ["https://chat.example.org/old", "https://chat.example.org/new"];
    applications.register(&fields(json!({ "name": "Chat", "redirect_uris": uris }))).await.done();

    let change = applications.preview_change("Chat", &fields(json!({ "redirect_uris": uris[1..] }))).await.done();

    assert_eq!(change.impact.removed_redirect_uris, uris[..1]);
}
