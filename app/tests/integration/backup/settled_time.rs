//! How the settled time behaves across restarts and instances. The settled time decides when data is deleted. It
//! catches up with a clock that has jumped only slowly, so that a wrong clock does not delete anything.

use std::time::Duration;

use postern_maintenance::Timekeeper;

use crate::harness::TestApp;
use crate::harness::accounts::{DECADE, HOUR, MINUTE, email_account};

async fn start(app: &TestApp) -> Timekeeper {
    let mut timekeeper = Timekeeper::load(app.portal.backend.clone(), &app.portal.audit).await;
    timekeeper.advance(Duration::ZERO).await;
    timekeeper
}

async fn run_for(app: &TestApp, duration: Duration) {
    let mut timekeeper = start(app).await;
    app.advance(duration);
    timekeeper.advance(duration).await;
}

#[tokio::test]
async fn clock_that_is_years_ahead_for_days_deletes_no_audit_event() {
    let app = TestApp::open().await;
    let audit = &app.portal.audit;
    email_account(&app).await;
    audit.chain_pending().await.expect("a store");
    let before = audit.usage().await.expect("a store");
    run_for(&app, MINUTE).await;

    app.advance(HOUR * 24 * 730);
    let mut timekeeper = start(&app).await;
    for hour in 1..=72 {
        app.advance(HOUR);
        timekeeper.advance(HOUR).await;
        audit.prune(before.limit(None)).await.expect("a store");
        assert_eq!(audit.usage().await.expect("a store").bytes, before.bytes, "hour {hour}");
    }
}

#[tokio::test]
async fn short_runs_add_up_until_downtime_is_made_up_for() {
    let app = TestApp::open().await;
    run_for(&app, MINUTE).await;
    app.advance(HOUR * 10);

    for hours in (1..=10).rev() {
        assert_eq!(app.portal.backend.time_bounds().earliest, app.now() - HOUR * hours);
        run_for(&app, HOUR).await;
    }
    assert_eq!(app.portal.backend.time_bounds().earliest, app.now());
}

#[tokio::test]
async fn several_instances_catch_up_no_faster_than_one() {
    let app = TestApp::open().await;
    run_for(&app, MINUTE).await;
    let right = app.now();
    app.advance(DECADE);

    let mut instances = [start(&app).await, start(&app).await, start(&app).await];
    for _ in 0..180 {
        app.advance(MINUTE);
        for instance in &mut instances {
            instance.advance(MINUTE).await;
        }
    }

    start(&app).await;
    assert_eq!(app.portal.backend.time_bounds().earliest, right + HOUR * 6);
}

#[tokio::test]
async fn settled_time_keeps_advancing_under_a_clock_that_is_behind() {
    let app = TestApp::open().await;
    run_for(&app, MINUTE).await;
    let right = app.now();
    app.clock.set(right - DECADE);

    run_for(&app, HOUR * 10).await;
    assert_eq!(app.portal.backend.time_bounds().latest, right + HOUR * 5);
}

#[tokio::test]
async fn accepted_clock_reaches_a_running_instance_and_survives_a_restart() {
    for is_ahead in [true, false] {
        let app = TestApp::open().await;
        run_for(&app, MINUTE).await;
        let mut running = start(&app).await;
        app.clock.set(if is_ahead { app.now() + DECADE } else { app.now() - DECADE });

        app.portal.maintenance.accept_clock().await.expect("a store");
        running.advance(MINUTE).await;
        assert_eq!(app.portal.backend.time_bounds(), app.now().into());
        start(&app).await;
        assert_eq!(app.portal.backend.time_bounds(), app.now().into());
    }
}

#[tokio::test]
async fn store_without_a_settled_time_takes_it_once_from_the_audit_log() {
    let app = TestApp::open().await;
    let right = app.now();

    for _ in 0..2 {
        email_account(&app).await;
        app.portal.audit.chain_pending().await.expect("a store");
        app.advance(DECADE);
        start(&app).await;
        assert!(app.portal.backend.time_bounds().earliest.abs_diff(right) <= MINUTE);
    }
}

#[tokio::test]
async fn first_start_on_a_clock_that_is_ahead_is_forgotten() {
    let app = TestApp::open().await;
    let right = app.now();
    app.advance(DECADE);
    let mut timekeeper = start(&app).await;

    app.clock.set(right);
    timekeeper.advance(MINUTE).await;
    assert_eq!(app.portal.backend.time_bounds().latest, right);
}
