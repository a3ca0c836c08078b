//! An application's last refusals, and when it last reached the portal.

use std::net::{IpAddr, Ipv4Addr};

use postern_core::model::Rfc3339;
use postern_management::RefusalView;
use postern_sso::oidc::Parameters;
use serde_json::json;

use super::setup::{CAROL, NEEDS_LEVEL_2, NOT_LISTED, SECOND, WIKI, add, check, member, open, portal, with_file};
use crate::harness::accounts::{HOUR, MINUTE, STEP_UP_WINDOW};
use crate::harness::oidc::{Client, register};
use crate::harness::{ResultExt, TestApp};

const BOB: &str = "bob@example.org";

async fn refusals(app: &TestApp) -> Vec<RefusalView> {
    app.portal.organisation.management.applications().get("Wiki").await.done().refusals
}

async fn last_request(app: &TestApp) -> Option<Rfc3339> {
    app.portal.organisation.management.applications().get("Wiki").await.done().application.last_request_at
}

#[tokio::test]
async fn refusals_name_the_account_the_reason_and_the_path_newest_first() {
    let app = portal().await;
    let carol = member(&app, CAROL, &[]).await;
    let bob = member(&app, BOB, &[]).await;

    add(&app, json!({ "who": [CAROL], "level": 2 })).await.done();
    assert_eq!(open(&bob, "https://wiki.example.org/salaries?token=secret").await, NOT_LISTED);

    app.advance(SECOND);
    assert_eq!(open(&carol, WIKI).await, NEEDS_LEVEL_2);

    let refusals = refusals(&app).await;
    let summary: Vec<_> = refusals.iter().map(|it| (it.account.as_deref(), &*it.error, it.value.as_deref())).collect();
    assert_eq!(summary, [(Some("carol"), "level_too_low", Some("/")), (Some("bob"), "not_allowed", Some("/salaries"))]);
    assert_eq!(refusals[0].at, app.now().rfc3339());
    assert!(refusals[0].description.contains("level 2"), "{refusals:?}");
}

#[tokio::test]
async fn being_sent_to_sign_in_or_to_step_up_is_no_refusal() {
    let app = portal().await;
    let carol = member(&app, CAROL, &[]).await;
    add(&app, json!({ "fresh": 60 })).await.done();
    app.advance(STEP_UP_WINDOW);
    assert!(check(&app, "GET", WIKI, &[]).await.is_err());
    assert!(open(&carol, WIKI).await.is_err());
    assert!(refusals(&app).await.is_empty());
}

#[tokio::test]
async fn repeated_refusal_is_kept_once_in_10_minutes_and_for_30_days() {
    let app = portal().await;
    let bob = member(&app, BOB, &[]).await;
    add(&app, json!({ "who": [] })).await.done();

    for minute in 0..=10 {
        assert_eq!(open(&bob, &format!("{WIKI}{minute}")).await, NOT_LISTED);
        app.advance(MINUTE);
    }
    assert_eq!(refusals(&app).await.len(), 2);

    app.advance(HOUR * 24 * 30);
    assert!(refusals(&app).await.is_empty());
}

#[tokio::test]
async fn upkeep_erases_old_refusals_from_a_log_in_use() {
    let app = portal().await;
    let start = app.now();
    add(&app, json!({ "who": [] })).await.done();
    for address in [BOB, CAROL] {
        assert_eq!(open(&member(&app, address, &[]).await, WIKI).await, NOT_LISTED);
        app.advance(HOUR * 24 * 20);
    }

    app.portal.upkeep.erase_expired_activity().await.expect("a store");

    // Turn the clock back to check that the old refusal was erased. If it had only been hidden, it would now show
    // again.
    app.clock.set(start + HOUR * 24 * 21);
    let accounts: Vec<_> = refusals(&app).await.into_iter().filter_map(|refusal| refusal.account).collect();
    assert_eq!(accounts, ["carol"]);
}

#[tokio::test]
async fn refusals_of_strangers_are_bounded_and_do_not_push_out_those_of_accounts() {
    let app = TestApp::open().await;
    let wiki = Client { id: "wiki", level: 1, who: Some(CAROL) };

    register(&app, &[wiki]).await;
    assert!(wiki.authorize(&member(&app, BOB, &[]).await).await.is_none());

    for number in 0..100 {
        let uri = format!("https://evil.example/{number}/{}", "x".repeat(400));
        let query = Parameters::from_iter([("client_id", "wiki"), ("redirect_uri", uri.as_str())]);
        let address = IpAddr::V4(Ipv4Addr::new(203, 0, 113, number));
        app.advance(SECOND);
        assert!(app.portal.organisation.oidc.find_callback(&query, address.into()).await.is_err());
    }

    let mut refusals = refusals(&app).await;
    let oldest = refusals.pop().expect("a refusal");
    assert_eq!((oldest.account.as_deref(), &*oldest.error), (Some("bob"), "not_allowed"));
    assert_eq!(refusals.len(), 20);
    let newest = refusals[0].value.as_deref().expect("a redirect URI");
    assert!(newest.starts_with("https://evil.example/99/") && newest.len() <= 300, "{newest}");
}

#[tokio::test]
async fn last_request_shows_at_once_and_on_other_instances_when_it_is_stored() {
    let app = portal().await;
    let other = with_file(app.second_instance().await, &[]);
    add(&app, json!({})).await.done();

    assert!(check(&app, "GET", "https://notes.example.org/", &[]).await.is_err());
    assert_eq!(last_request(&app).await, None);

    for _ in 0..2 {
        let at = Some(app.now().rfc3339());
        assert!(check(&app, "GET", WIKI, &[]).await.is_err(), "nobody is signed in");
        app.advance(MINUTE);
        assert_eq!(last_request(&app).await, at);
        app.portal.monitor.store_requests().await.expect("a store");
        assert_eq!(last_request(&other).await, at);
    }
}
