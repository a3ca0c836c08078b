//! What scheduled jobs and the list of people read from the store.

use std::cell::Cell;
use std::future::pending;
use std::sync::Arc;

use futures::FutureExt as _;
use postern_core::model::Timestamp;
use postern_core::port::{IndexRange, LoadedRecord, Store, StoreDecorator, StoreError};
use postern_identity::schedule::Schedule;
use postern_testing::MemoryStore;

use crate::harness::accounts::{HOUR, MINUTE};
use crate::harness::{ADA, Options, ResultExt, TestApp, masters};

thread_local! {
    static RANGES: Cell<usize> = const { Cell::new(0) };
}

struct CountingRanges(Arc<MemoryStore>);

impl StoreDecorator for CountingRanges {
    fn inner(&self) -> &dyn Store {
        &*self.0
    }

    async fn range(&self, range: &IndexRange, now: Timestamp) -> Result<Vec<(String, LoadedRecord)>, StoreError> {
        RANGES.set(RANGES.get() + 1);
        self.inner().range(range, now).await
    }
}

async fn counting_peer(app: &TestApp) -> TestApp {
    TestApp::start(Options { decorate: |store, _| Arc::new(CountingRanges(store)), ..app.peer() }).await
}

/// Returns the schedule of a process that has just started.
fn started(app: &TestApp) -> Schedule {
    Schedule::new(app.portal.backend.clone(), "test")
}

async fn runs(schedule: &mut Schedule) -> bool {
    let mut has_run = false;
    let job = async {
        has_run = true;
        true
    };
    schedule.run_if_due(HOUR, "", job).await;
    has_run
}

#[tokio::test]
async fn job_runs_on_one_instance_in_each_interval() {
    let app = TestApp::open().await;
    let mut first = started(&app);
    let mut second = started(&app);

    for _ in 0..2 {
        let (on_first, on_second) = tokio::join!(runs(&mut first), runs(&mut second));
        assert_ne!(on_first, on_second);

        app.advance(MINUTE * 59);
        let before = app.store.calls();
        assert!(!runs(&mut started(&app)).await);
        assert_eq!(app.store.calls() - before, 1);
        app.advance(MINUTE);
    }
}

#[tokio::test]
async fn job_of_a_dead_instance_is_repeated_after_its_lease() {
    let app = TestApp::open().await;
    let dying = counting_peer(&app).await;
    assert!(started(&dying).run_if_due(HOUR, "", pending()).now_or_never().is_none());
    assert!(!runs(&mut started(&app)).await);

    app.advance(MINUTE * 5);
    assert!(runs(&mut started(&app)).await);
}

#[tokio::test]
async fn run_on_a_clock_that_was_ahead_delays_nothing() {
    let app = TestApp::open().await;
    let now = app.now();
    app.clock.set(now + HOUR * 100);
    assert!(runs(&mut started(&app)).await);

    app.clock.set(now);
    assert!(runs(&mut started(&app)).await);
}

#[tokio::test]
async fn job_runs_once_on_a_full_store() {
    let app = TestApp::open().await;
    let mut schedule = started(&app);
    app.store.set_full(true);

    assert!(runs(&mut schedule).await);
    assert!(!runs(&mut schedule).await);
}

#[tokio::test]
async fn new_master_key_makes_a_job_due_once() {
    let app = TestApp::open().await;
    let mut old = started(&app);
    assert!(runs(&mut old).await);

    let mut new = started(&TestApp::start(Options { masters: masters(&[1, 2]), ..app.peer() }).await);
    assert!(runs(&mut new).await);
    assert!(!runs(&mut old).await && !runs(&mut new).await);
}

#[tokio::test]
async fn first_sign_in_of_a_day_reloads_no_bucket() {
    let app = TestApp::open().await;
    app.account(ADA).await;
    let people = counting_peer(&app).await.portal.upkeep.admin.people.clone();
    let first_day = app.now();
    assert_eq!(people.absent_since(first_day).await.expect("a store").len(), 1);

    app.advance(HOUR * 24);
    app.account(ADA).await;

    RANGES.set(0);
    assert!(people.absent_since(first_day).await.expect("a store").is_empty());
    assert_eq!(people.total().await.expect("a store"), 1);
    assert_eq!(RANGES.get(), 0);
}

#[tokio::test]
async fn bucket_is_reloaded_after_its_log_has_overflowed() {
    let app = TestApp::open().await;
    app.account(ADA).await;
    let people = counting_peer(&app).await.portal.upkeep.admin.people.clone();
    people.total().await.expect("a store");

    for hours in 1..=65 {
        app.portal.admin.accounts().set_end_date(&ADA, Some(app.now() + HOUR * hours)).await.done();
    }

    RANGES.set(0);
    people.follow_changes().await.expect("a store");
    assert_eq!(RANGES.get(), 1);
}

#[tokio::test]
async fn end_dates_are_found_without_the_list() {
    let app = TestApp::open().await;
    app.account(ADA).await;
    for ends_at in [app.now() + MINUTE, app.now() + HOUR] {
        app.portal.admin.accounts().set_end_date(&ADA, Some(ends_at)).await.done();
    }
    let people = counting_peer(&app).await.portal.upkeep.admin.people.clone();

    let before = app.store.calls();
    people.follow_changes().await.expect("a store");
    assert!(people.ended_by(app.now() + MINUTE).await.expect("a store").is_empty());
    assert_eq!(people.ended_by(app.now() + HOUR).await.expect("a store").len(), 1);
    assert_eq!(app.store.calls() - before, 2);
}
