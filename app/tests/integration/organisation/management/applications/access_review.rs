//! The access review: who can open what, why, with which method, and when they last did.

use std::time::Duration;

use futures::StreamExt as _;
use postern_core::model::Language;
use postern_core::port::Store as _;
use postern_core::rules::SessionTimeouts;
use postern_identity::Settings;
use postern_identity::admission::Invitee;
use postern_identity::people::tables::rebuild_marker;
use postern_management::ReviewFormat;
use serde_json::{Value, json};

use super::setup::{
    ADMITTED, CAROL, WIKI, add, audited, change_wiki, check, fields, gate_cookie, member, open, outcome, portal,
    with_file,
};
use crate::harness::accounts::{BOB, HOUR, MINUTE, with_key};
use crate::harness::oidc::{Client, register};
use crate::harness::{ADA, ResultExt, TestApp};

const DAY: Duration = Duration::from_hours(24);

#[tokio::test]
async fn review_gives_reasons_and_methods_and_leaves_out_who_is_not_admitted() {
    let app = portal().await;
    let admin = &app.portal.organisation.management;
    with_key(&app).await;
    member(&app, BOB, &["it"]).await.enrol_totp().await;
    member(&app, CAROL, &["it"]).await;
    member(&app, "dan@example.org", &["it"]).await;
    admin.accounts().disable(&"dan@example.org").await.done();
    member(&app, "eve@elsewhere.example", &[]).await;
    let ida = Invitee::new("ida@example.org".parse().expect("an address"), Language::default());
    admin.invitations().invite(ida).await.done();
    add(&app, json!({ "who": [ADA, "group:it", "@example.org"], "level": 2 })).await.done();

    let expected = [
        "allowed [named,domain:example.org] security-key 3",
        "allowed [group:it] totp 2",
        "level-too-low [group:it,domain:example.org] email 1",
        "invited [domain:example.org] null null",
    ];
    assert_eq!(app.access_review(&["access", "admitted_by", "strongest_method", "level"]).await, expected);
    assert_eq!(audited(&app, "audit").await, ["audit.access_review_exported "]);
}

#[tokio::test]
async fn review_agrees_with_the_gate_on_every_path() {
    let app = portal().await;
    let carol = member(&app, CAROL, &["staff"]).await;
    let dan = member(&app, "dan@example.org", &["guests"]).await;
    let paths = json!([
        { "path": "/assets", "public": true },
        { "path": "/admin", "level": 2 },
        { "path": "/guests", "methods": ["POST"], "who": ["group:staff"] },
        { "path": "/guests", "who": ["group:guests"] },
    ]);
    add(&app, json!({ "who": ["group:staff"], "paths": paths })).await.done();

    let rows = app.access_review(&["email", "path", "access", "closed_paths"]).await;
    let expected = [
        "null /assets public []",
        "carol@example.org / allowed [/guests]",
        "carol@example.org /admin level-too-low [/guests]",
        "carol@example.org POST /guests allowed [/guests]",
        "dan@example.org /guests allowed [/,/admin,POST /guests]",
    ];
    assert_eq!(rows, expected);

    for (browser, address, start) in [(&carol, CAROL, ""), (&dan, "dan@example.org", "guests")] {
        let gate_cookie = gate_cookie(browser, &format!("{WIKI}{start}")).await.expect("a gate cookie");
        for section in ["/", "/admin", "/guests", "POST /guests"] {
            let (method, path) = section.split_once(' ').unwrap_or(("GET", section));
            let decision = check(&app, method, &format!("https://wiki.example.org{path}"), &[&gate_cookie]).await;
            let row = format!("{address} {section} allowed");
            assert_eq!(rows.iter().any(|it| it.starts_with(&row)), outcome(decision) == ADMITTED, "{row}");
        }
    }
}

#[tokio::test]
async fn wildcard_of_a_file_is_reviewed_and_a_contested_host_admits_nobody() {
    let app = portal().await;
    add(&app, json!({})).await.done();
    let app = with_file(app, &[("*.example.org", "everyone")]);
    let carol = member(&app, CAROL, &[]).await;

    assert_ne!(open(&carol, WIKI).await, ADMITTED);
    assert_eq!(open(&carol, "https://notes.example.org/").await, ADMITTED);
    let expected = format!("*.example.org allowed {}", app.now().rfc3339());
    assert_eq!(app.access_review(&["application", "access", "last_used_at"]).await, [expected]);
}

#[tokio::test]
async fn start_of_a_level_and_end_of_an_account_are_announced_and_then_applied() {
    let app = portal().await;
    let id = member(&app, CAROL, &[]).await.context.session.user;
    let starts_at = (app.now() + MINUTE).rfc3339();
    let ends_at = app.now() + MINUTE * 2;
    add(&app, json!({ "paths": [{ "path": "/help", "level": 1 }] })).await.done();
    change_wiki(&app, json!({ "level": 2, "level_from": starts_at })).await.done();
    let update = app.portal.identity.editor.update_account(id, |user, _| {
        user.account.as_mut().expect("an account").ends_at = Some(ends_at);
        Ok(())
    });
    update.await.done();

    let columns = ["path", "access", "needs_factor_by"];
    assert_eq!(app.access_review(&columns).await, [format!("/ allowed {starts_at}").as_str(), "/help allowed null"]);
    assert_eq!(app.access_review(&["account_ends_at"]).await[0], ends_at.to_string());

    app.advance(MINUTE);
    assert_eq!(app.access_review(&columns).await, ["/ level-too-low null", "/help allowed null"]);

    app.advance(MINUTE);
    assert!(app.access_review(&columns).await.is_empty());
    assert_eq!(app.portal.organisation.management.applications().profile("Wiki").await.done().coverage.total(), 0);
}

#[tokio::test]
async fn last_use_follows_a_long_session_daily_and_outlives_the_audit_log_and_a_new_name() {
    let session_timeouts = SessionTimeouts { idle: DAY, max_lifetime: DAY * 7, stay: None, earlier: None };
    let app = with_file(TestApp::with(Settings { session_timeouts, ..Settings::default() }).await, &[]);
    add(&app, json!({})).await.done();
    let carol = member(&app, CAROL, &[]).await;
    let start = app.now();
    assert_eq!(app.access_review(&["last_used_at", "recorded_since"]).await, [format!("null {}", start.rfc3339())]);

    for _ in 0..30 {
        assert_eq!(open(&carol, WIKI).await, ADMITTED);
        app.advance(HOUR);
    }
    assert_eq!(audited(&app, "application.opened").await.len(), 1);

    change_wiki(&app, json!({ "name": "Handbook" })).await.done();
    app.advance(app.portal.backend.settings.audit_retention);
    assert_eq!(app.access_review(&["last_used_at"]).await, [(start + DAY).to_string()]);
}

#[tokio::test]
async fn refreshing_a_token_counts_as_use() {
    let app = TestApp::open().await;
    let notes = Client { id: "notes", level: 1, who: None };
    register(&app, &[notes]).await;
    let code = notes.authorize(&member(&app, CAROL, &[]).await).await.expect("a code");
    let tokens = notes.redeem(&app, &code).await.expect("tokens");
    assert_eq!(app.access_review(&["access", "last_used_at"]).await, [format!("allowed {}", app.now().rfc3339())]);

    app.advance(DAY * 5);
    notes.refresh(&app, &tokens).await.expect("tokens");
    assert_eq!(app.access_review(&["last_used_at"]).await, [app.now().to_string()]);
}

#[tokio::test]
async fn csv_of_one_application_has_the_fields_of_json_escapes_formulas_and_counts_its_rows() {
    let app = portal().await;
    member(&app, CAROL, &[]).await;
    app.portal.admin.accounts().set_display_name(&CAROL, "=1+1").await.done();
    add(&app, json!({})).await.done();
    add(&app, json!({ "name": "Notes", "hosts": ["notes.example.org"] })).await.done();

    let csv = app.access_review_text(Some("wiki"), ReviewFormat::Csv).await;
    let json: Value =
        serde_json::from_str(&app.access_review_text(Some("wiki"), ReviewFormat::Json).await).expect("JSON");
    let lines: Vec<Vec<&str>> = csv.lines().map(|line| line.split(',').collect()).collect();
    let columns = json[0].as_object().expect("a row").len();
    assert_eq!(lines.iter().map(Vec::len).collect::<Vec<_>>(), [columns; 3]);
    assert!(lines[2][0].ends_with("Rows: 1"), "{csv}");

    for (&column, &cell) in lines[0].iter().zip(&lines[1]) {
        match (column, json[0].get(column).expect(column)) {
            ("name", _) => assert_eq!(cell, "'=1+1"),
            ("last_used_at", _) => assert_eq!(cell, "no record"),
            (_, Value::Null) => assert_eq!(cell, "", "{column}"),
            (_, value) => assert_eq!(cell, value.to_string().trim_matches(['"', '[', ']']), "{column}"),
        }
    }
}

#[tokio::test]
async fn outage_ends_the_review_with_an_error_and_without_its_ending() {
    let app = portal().await;
    member(&app, CAROL, &[]).await;
    add(&app, json!({})).await.done();

    for (format, ending) in [(ReviewFormat::Csv, "# End"), (ReviewFormat::Json, "]")] {
        let review = app.portal.organisation.management.access_review().export(None, format).await.expect("a review");
        app.store.set_down(true);
        let chunks: Vec<_> = review.collect().await;
        app.store.set_down(false);

        assert!(chunks.last().is_some_and(Result::is_err));
        assert!(chunks.iter().flatten().all(|chunk| !chunk.contains(ending)));
    }
}

#[tokio::test]
async fn damaged_or_unfinished_list_of_people_hides_nobody() {
    let app = portal().await;
    add(&app, json!({})).await.done();
    member(&app, CAROL, &[]).await;
    let (row, _) = app.store.records().into_iter().find(|(key, _)| key.name().starts_with("person/")).expect("a row");
    app.store.put(row, vec![0; 64], None, app.now()).await.expect("a store");
    assert_eq!(app.access_review(&["email"]).await, [CAROL]);

    app.store.put(rebuild_marker(), vec![1], None, app.now()).await.expect("a store");
    assert!(app.portal.organisation.management.access_review().export(None, ReviewFormat::Csv).await.is_err());
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn review_has_everybody_once_and_a_preview_the_first_thousand() {
        let app = portal().await;
        let admin = &app.portal.organisation.management;
        add(&app, json!({})).await.done();
        let addresses: Vec<String> = (0..1_100).map(|number| format!("p{number:04}@example.org")).collect();
        for address in &addresses {
            let invitee = Invitee::new(address.parse().expect("an address"), Language::default());
            admin.invitations().invite(invitee).await.done();
        }
        assert_eq!(app.access_review(&["email"]).await, addresses);

        let change = admin.applications().preview_change("Wiki", &fields(json!({ "who": [] }))).await.done();
        let lost = change.impact.lose_access;
        assert_eq!(lost.total, addresses.len());
        assert!(lost.items.iter().map(|person| &person.address).eq(&addresses[..1_000]));
    }
}
