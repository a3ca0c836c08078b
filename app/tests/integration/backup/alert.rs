//! The email about scheduled backups that keep failing.

use std::time::Duration;

use futures::future::join;
use postern_backup::BackupStep;
use postern_core::model::Role;

use crate::harness::accounts::{BOB, MINUTE};
use crate::harness::{ADA, TestApp, sign_in_admin};

const DAY: Duration = Duration::from_hours(24);

async fn fail(app: &TestApp) {
    app.portal.backups.record_backup_failure(BackupStep::Write).await.expect("a store");
}

/// Returns the recipients of the alerts since the last call.
async fn alerted(app: &TestApp) -> Vec<String> {
    let alerts = app.take_emails().await.into_iter().filter(|email| email.subject.expose().contains("Backups"));
    alerts.map(|email| email.to.to_string()).collect()
}

#[tokio::test]
async fn two_instances_email_the_administrators_once_after_a_day_of_failures() {
    let app = TestApp::open().await;
    sign_in_admin(&app, ADA, Role::Administrator).await;
    sign_in_admin(&app, BOB, Role::HelpDesk).await;
    let other = app.second_instance().await;

    fail(&app).await;
    app.advance(DAY.saturating_sub(MINUTE));
    fail(&other).await;
    assert!(alerted(&app).await.is_empty());

    app.advance(MINUTE);
    join(fail(&app), fail(&other)).await;
    assert_eq!(alerted(&app).await, [ADA]);

    for _ in 0..30 {
        app.advance(DAY);
        fail(&other).await;
        assert!(alerted(&app).await.is_empty());
    }
}

#[tokio::test]
async fn success_starts_the_day_again_and_allows_another_email() {
    let app = TestApp::open().await;
    sign_in_admin(&app, ADA, Role::Administrator).await;

    for _ in 0..2 {
        fail(&app).await;
        assert!(alerted(&app).await.is_empty());

        app.advance(DAY);
        fail(&app).await;
        assert_eq!(alerted(&app).await, [ADA]);

        app.portal.backups.record_backup_success().await.expect("a store");
    }
}

#[tokio::test]
async fn first_administrator_learns_of_failures_that_began_earlier() {
    let app = TestApp::open().await;
    fail(&app).await;
    app.advance(DAY);
    fail(&app).await;

    sign_in_admin(&app, ADA, Role::Administrator).await;
    fail(&app).await;

    assert_eq!(alerted(&app).await, [ADA]);
}
