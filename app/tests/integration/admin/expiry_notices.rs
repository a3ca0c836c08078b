//! The email before an app password or an admin token expires.

use std::time::Duration;

use postern_core::model::{Network, Permission, Role};
use postern_management::{Authorizer, NewAdminToken};
use postern_sso::forward_auth::AppPasswordRequest;

use crate::harness::accounts::{BOB, email_account};
use crate::harness::restore::{back_up, restore_over};
use crate::harness::{ADA, ResultExt, TestApp, sign_in_admin};
use crate::organisation::sso::app_passwords::{CALENDAR, WIKI, send};

const DAY: Duration = Duration::from_hours(24);

/// Gives Ada an app password that expires after `days`, and uses it once.
async fn used_password(app: &TestApp, days: u32) -> String {
    let request = AppPasswordRequest { ttl: Some(DAY * days), ..CALENDAR };
    let password = email_account(app).await.try_create_password(request, &["wiki.example.org"]).await.done();
    send(app, WIKI, &password).await.expect("access");
    password
}

/// Runs the background task, and returns the texts of the notices since the last call.
async fn notices(app: &TestApp) -> Vec<String> {
    app.portal.upkeep.announce_expiries().await.expect("a store");

    let texts = app.take_emails().await.into_iter().map(|email| email.text.expose().clone());
    texts.filter(|text| text.contains("expires soon")).collect()
}

#[tokio::test]
async fn notice_is_sent_once_at_two_weeks_or_a_quarter_of_the_lifetime() {
    for (lifetime, due_after) in [(90, 76), (8, 6)] {
        let app = TestApp::open().await;
        used_password(&app, lifetime).await;

        app.advance_to_just_before(DAY * due_after);
        assert_eq!(notices(&app).await.len(), 0);

        app.advance(Duration::from_millis(1));
        assert_eq!(notices(&app).await.len(), 1);

        app.advance(DAY);
        assert_eq!(notices(&app).await.len(), 0);
    }
}

#[tokio::test]
async fn racing_instances_send_one_notice() {
    let app = TestApp::open().await;
    used_password(&app, 90).await;
    let other = app.second_instance().await;

    app.advance(DAY * 80);
    let results = tokio::join!(app.portal.upkeep.announce_expiries(), other.portal.upkeep.announce_expiries());

    assert!(results.0.is_ok() && results.1.is_ok());
    assert_eq!(notices(&app).await.len(), 1);
}

#[tokio::test]
async fn notice_is_repeated_after_a_restore_which_may_have_lost_it() {
    let app = TestApp::open().await;
    used_password(&app, 90).await;
    app.advance(DAY * 80);
    assert_eq!(notices(&app).await.len(), 1);

    let backup = back_up(&app.portal, app.now()).await;
    let report = restore_over(&*app.store, &backup, app.now()).await.expect("a restore");
    let restored = app.second_instance().await;
    restored.portal.backups.complete_restore(&report, backup.as_of, |_, _| ()).await.expect("a store");

    assert_eq!(notices(&restored).await.len(), 1);
}

#[tokio::test]
async fn notice_is_sent_on_time_while_deletion_lags_after_long_downtime() {
    let app = TestApp::open().await;
    used_password(&app, 90).await;
    app.portal.backend.store.settled_time().set(app.now());

    app.advance(DAY * 76);
    assert_eq!(notices(&app).await.len(), 1);
}

#[tokio::test]
async fn clock_that_is_years_ahead_does_not_use_up_the_notice() {
    let app = TestApp::open().await;
    used_password(&app, 90).await;
    assert_eq!(app.with_wrong_clock(app.now() + DAY * 3_650, notices(&app)).await.len(), 0);

    app.advance(DAY * 76);
    assert_eq!(notices(&app).await.len(), 1);
}

#[tokio::test]
async fn abandoned_password_is_announced_only_when_it_is_used_again() {
    let app = TestApp::open().await;
    let password = used_password(&app, 365).await;

    app.advance(DAY * 360);
    assert_eq!(notices(&app).await.len(), 0);

    send(&app, WIKI, &password).await.expect("access");
    assert_eq!(notices(&app).await.len(), 1);
}

#[tokio::test]
async fn only_the_admin_token_that_was_used_is_announced() {
    let app = TestApp::open().await;
    let (ada, _) = sign_in_admin(&app, ADA, Role::Auditor).await;
    let tokens = ada.as_admin_with_assertion().await.admin_tokens();
    let new = NewAdminToken { name: "Nightly", scopes: &[Permission::ReadAccounts], days: 90 };
    let used = tokens.create(new).await.done();
    tokens.create(NewAdminToken { name: "Spare", ..new }).await.done();
    assert!(
        Authorizer::new(&app.portal.organisation.management).for_token(used.expose(), Network::LOCAL).await.is_ok()
    );

    app.advance(DAY * 80);
    let sent = notices(&app).await;

    assert_eq!(sent.len(), 1);
    assert!(sent[0].contains("Nightly") && sent[0].contains("/admin/tokens"), "{sent:?}");
    assert_eq!(notices(&app).await.len(), 0);
}

#[tokio::test]
async fn run_without_a_due_notice_loads_no_account() {
    let app = TestApp::open().await;
    used_password(&app, 90).await;
    app.account(BOB).await;
    notices(&app).await;

    let before = app.store.calls();
    app.portal.upkeep.announce_expiries().await.expect("a store");

    assert_eq!(app.store.calls() - before, 2, "the markers and the logs of the list of people");
}
