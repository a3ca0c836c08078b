//! A stricter level that starts at a later time.

use postern_applications::InvalidField;
use postern_core::model::Timestamp;
use postern_management::ManagementRefusal;
use postern_testing::Authenticator;
use serde_json::json;

use super::setup::{
    ADMITTED, CAROL, NEEDS_LEVEL_2, Outcome, WIKI, add, change_wiki, check, gate_cookie, member, open, outcome, portal,
};
use crate::harness::accounts::{BOB, DECADE, MILLISECOND, MINUTE, report_latest, with_totp};
use crate::harness::{ResultExt, TestApp};

/// Stores the wiki with level 1, and with level 2 from 10 minutes on. Returns that time.
async fn add_wiki_with_upcoming_level(app: &TestApp) -> Timestamp {
    let from = app.now() + MINUTE * 10;
    add(app, json!({ "paths": [{ "path": "/guests", "who": ["everyone"] }] })).await.done();
    change_wiki(app, json!({ "level": 2, "level_from": from.rfc3339() })).await.done();
    from
}

#[tokio::test]
async fn old_level_applies_until_the_start_and_the_new_one_from_then_on() {
    let app = portal().await;
    let carol = member(&app, CAROL, &[]).await;
    add_wiki_with_upcoming_level(&app).await;
    let gate_cookie = gate_cookie(&carol, WIKI).await.expect("a gate cookie");
    let assert_outcome = async |expected: Outcome, level: u8| {
        for url in [WIKI, "https://wiki.example.org/guests"] {
            assert_eq!(outcome(check(&app, "GET", url, &[&gate_cookie]).await), expected, "{url}");
        }
        assert_eq!(app.portal.organisation.management.applications().get("Wiki").await.done().application.level, level);
    };

    app.advance_to_just_before(MINUTE * 10);
    assert_outcome(ADMITTED, 1).await;

    app.advance(MILLISECOND);
    assert_outcome(NEEDS_LEVEL_2, 2).await;
}

#[tokio::test]
async fn only_those_who_could_not_meet_the_new_level_are_asked_for_a_factor() {
    let app = portal().await;
    member(&app, CAROL, &[]).await;
    member(&app, BOB, &[]).await.enrol_totp().await;
    let from = add_wiki_with_upcoming_level(&app).await;

    for (address, expected) in [(CAROL, Some(from.rfc3339())), (BOB, None)] {
        let wiki = app.portal.admin.diagnosis().diagnose(&address, None, None).await.done().applications.remove(0);
        assert!(wiki.access.is_allowed(), "{wiki:?}");
        assert_eq!(wiki.needs_factor_by, expected, "{address}");
    }
}

#[tokio::test]
async fn somebody_whose_key_awaits_approval_is_not_asked_for_another() {
    let app = portal().await;
    let (ada, phone) = with_totp(&app).await;
    ada.register(&mut Authenticator::new(1)).await;
    report_latest(&app).await;
    add(&app, json!({})).await.done();
    change_wiki(&app, json!({ "level": 3, "level_from": (app.now() + MINUTE * 10).rfc3339() })).await.done();
    let ada = app.visitor().await.sign_in_with_totp(&phone).await;
    let upcoming_levels = async || {
        let state = app.portal.identity.sessions.load_state(&ada.context).await.done();
        app.portal.accounts.upcoming_levels(&state).await.done().len()
    };

    assert_eq!(upcoming_levels().await, 1);

    ada.register(&mut Authenticator::new(2)).await;
    assert_eq!(upcoming_levels().await, 0);
}

#[tokio::test]
async fn other_changes_neither_move_the_start_nor_undo_it() {
    let app = portal().await;
    let carol = member(&app, CAROL, &[]).await;
    add_wiki_with_upcoming_level(&app).await;

    change_wiki(&app, json!({ "description": "Before" })).await.done();
    assert_eq!(open(&carol, WIKI).await, ADMITTED);

    app.advance(MINUTE * 10);
    assert_eq!(open(&carol, WIKI).await, NEEDS_LEVEL_2);

    change_wiki(&app, json!({ "description": "After" })).await.done();
    assert_eq!(open(&carol, WIKI).await, NEEDS_LEVEL_2);
}

#[tokio::test]
async fn level_without_a_start_replaces_the_upcoming_one() {
    let app = portal().await;
    let carol = member(&app, CAROL, &[]).await;
    add_wiki_with_upcoming_level(&app).await;
    change_wiki(&app, json!({ "level": 1 })).await.done();
    app.advance(MINUTE * 10);
    assert_eq!(open(&carol, WIKI).await, ADMITTED);
}

#[tokio::test]
async fn start_needs_a_stricter_level_and_a_time_in_the_future() {
    let app = portal().await;
    add(&app, json!({ "level": 2 })).await.done();
    for (level, from) in [(1, "2002-01-01"), (2, "2002-01-01"), (3, "2001-01-01"), (3, "next week")] {
        let refusal = change_wiki(&app, json!({ "level": level, "level_from": from })).await.refusal();
        assert_eq!(
            refusal,
            ManagementRefusal::InvalidApplication(InvalidField::LevelFrom),
            "level {level} from {from}"
        );
    }
}

#[tokio::test]
async fn removing_the_start_cancels_the_upcoming_level() {
    let app = portal().await;
    let carol = member(&app, CAROL, &[]).await;
    add_wiki_with_upcoming_level(&app).await;
    change_wiki(&app, json!({ "level_from": "" })).await.done();
    app.advance(MINUTE * 10);
    assert_eq!(open(&carol, WIKI).await, ADMITTED);
}

#[tokio::test]
async fn wrong_clock_neither_starts_a_level_for_good_nor_takes_it_back() {
    let app = portal().await;
    let from = add_wiki_with_upcoming_level(&app).await;
    let level = async || app.portal.organisation.management.applications().get("Wiki").await.done().application.level;

    assert_eq!(app.with_wrong_clock(from + DECADE, level()).await, 2);
    assert_eq!(level().await, 1);

    app.clock.set(from);
    assert_eq!(app.with_wrong_clock(from - DECADE, level()).await, 2);
}
