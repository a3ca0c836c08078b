//! Changes and crashes that happen while a directory run is applying its planned changes.

use std::time::Duration;

use futures::FutureExt as _;
use futures::future::LocalBoxFuture;
use postern_core::engine::InternalError;
use postern_core::model::Role;
use postern_directory::{EntryProblemKind, Outcome, Report};
use postern_management::ManagementRefusal;
use postern_management::{DirectoryRequest, RunResult};

use super::{GROUPS, account, add_people, connect, count_accounts, follow_ada_and_bob, is_disabled, problems, status};
use crate::harness::accounts::{BOB, MILLISECOND};
use crate::harness::{FakeDirectory, ResultExt, TestApp};

/// How long a crashed run prevents other runs from starting.
const LEASE_DURATION: Duration = Duration::from_secs(30);

const SECOND_PERSON: &str = "person1@example.org";

/// A run that has applied its first change, and goes on only when it is awaited.
struct PausedRun(LocalBoxFuture<'static, Result<RunResult, InternalError>>);

impl PausedRun {
    /// Begins a run that confirms all changes that are waiting for confirmation.
    async fn begin(app: &TestApp) -> Self {
        app.run_directory(DirectoryRequest::Preview).await;
        let run =
            app.portal.organisation.management.directory().begin_run(DirectoryRequest::ConfirmPrinted).await.done();
        let mut progress = run.progress();
        let mut rest = run.finish().boxed_local();
        tokio::select! {
            biased;
            _ = progress.wait_for(|progress| progress.done == 1) => {}
            result = &mut rest => panic!("the run has ended: {result:?}"),
        }
        Self(rest)
    }

    async fn finish(self) -> Report {
        self.0.await.expect("a store").report.expect("a report")
    }
}

/// Starts a portal whose first run is paused after it has created the first of three new accounts.
async fn during_first_run() -> (TestApp, FakeDirectory, PausedRun) {
    let app = TestApp::open().await;
    let directory = connect(&app);
    add_people(&directory, 3);
    let run = PausedRun::begin(&app).await;
    (app, directory, run)
}

/// Checks that the last run is shown as interrupted, and that the next one completes it without a confirmation.
async fn assert_next_run_completes(app: &TestApp) {
    let interrupted = status(app).await;
    assert_eq!((interrupted.running, interrupted.consecutive_failures), (None, 1));
    assert_eq!((interrupted.runs[0].outcome, count_accounts(app).await), (Outcome::Interrupted, 1));
    app.sync_directory().await;
    assert_eq!((count_accounts(app).await, app.emails().await.len()), (3, 3));
}

#[tokio::test]
async fn run_keeps_out_those_of_every_instance_until_it_ends() {
    let (app, directory, run) = during_first_run().await;
    let other = app.second_instance().await;
    directory.serve(&other.portal.organisation.directory, FakeDirectory::settings(&GROUPS));
    assert_eq!(
        other.portal.organisation.management.directory().run(DirectoryRequest::Sync).await.refusal(),
        ManagementRefusal::DirectoryBusy
    );
    let during = status(&other).await;
    assert!(during.running.is_some() && during.consecutive_failures == 0, "{during:?}");
    assert_eq!(during.runs.len(), 1, "only the preview has ended");

    run.finish().await;
    assert_eq!(other.sync_directory().await.changes, []);
}

#[tokio::test]
async fn run_that_has_crashed_is_completed_once_its_lease_has_expired() {
    let (app, _, run) = during_first_run().await;
    assert_eq!(status(&app).await.hold, None, "it was confirmed");
    drop(run);
    app.advance_to_just_before(LEASE_DURATION);
    assert_eq!(
        app.portal.organisation.management.directory().run(DirectoryRequest::Sync).await.refusal(),
        ManagementRefusal::DirectoryBusy
    );
    app.advance(MILLISECOND);
    assert_next_run_completes(&app).await;
}

#[tokio::test]
async fn run_that_has_crashed_on_a_clock_that_was_ahead_keeps_nobody_out() {
    let (app, _, run) = during_first_run().await;
    drop(run);
    app.clock.set(app.now() - Duration::from_hours(3));
    assert_next_run_completes(&app).await;
}

#[tokio::test]
async fn run_that_an_outage_of_the_store_has_stopped_is_completed_by_the_next() {
    let (app, _, run) = during_first_run().await;
    app.store.set_down(true);
    assert!(matches!(run.0.await, Err(InternalError::Store(_))));
    app.store.set_down(false);
    app.advance(LEASE_DURATION);
    assert_next_run_completes(&app).await;
}

#[tokio::test]
async fn run_that_has_lost_its_lease_repeats_nothing_and_leaves_the_history_alone() {
    let (app, _, run) = during_first_run().await;
    app.advance(LEASE_DURATION);
    assert_next_run_completes(&app).await;
    let before = status(&app).await;
    assert!(run.0.await.is_err());
    assert_eq!((count_accounts(&app).await, app.emails().await.len()), (3, 3));
    assert_eq!(status(&app).await, before);
}

#[tokio::test]
async fn joiner_who_signs_up_meanwhile_is_skipped_and_gets_no_groups() {
    let (app, _, run) = during_first_run().await;
    app.visitor().await.sign_in(SECOND_PERSON).await;
    assert_eq!(problems(&run.finish().await), [(EntryProblemKind::NotApplied, "person1")]);
    assert_eq!(account(&app, SECOND_PERSON).await.groups, []);
    assert_eq!(count_accounts(&app).await, 3);
}

/// Checks that an existing account is not linked to its directory entry if `change` happens between the administrator's
/// confirmation and the commit.
async fn assert_prevents_adoption(change: impl AsyncFnOnce(&TestApp)) {
    let app = TestApp::open().await;
    app.visitor().await.sign_in("person0@example.org").await;
    let id = app.visitor().await.sign_in(SECOND_PERSON).await.context.session.user.to_string();
    add_people(&connect(&app), 2);
    let run = PausedRun::begin(&app).await;
    change(&app).await;
    let report = run.finish().await;
    assert_eq!(problems(&report), [(EntryProblemKind::NotApplied, "person1")]);
    assert_eq!(account(&app, &id).await.groups, []);
}

#[tokio::test]
async fn account_that_gets_a_role_meanwhile_is_not_adopted() {
    assert_prevents_adoption(async |app| {
        app.portal.organisation.management.roles().grant_role(&SECOND_PERSON, Role::Auditor, None).await.done();
    })
    .await;
}

#[tokio::test]
async fn account_that_changes_its_address_meanwhile_is_not_adopted() {
    assert_prevents_adoption(async |app| {
        app.portal.admin.accounts().set_address(&SECOND_PERSON, &BOB.parse().expect("an address")).await.done();
        // This verifies the address, so that nothing else keeps the account from being adopted.
        app.visitor().await.sign_in(BOB).await;
    })
    .await;
}

#[tokio::test]
async fn account_that_is_unlinked_meanwhile_is_not_disabled() {
    let app = TestApp::open().await;
    let directory = follow_ada_and_bob(&app).await;
    for id in ["ada", "bob"] {
        directory.edit(id, |entry| entry.is_disabled = true);
    }
    let run = PausedRun::begin(&app).await;

    app.portal.organisation.management.directory().unlink(&BOB).await.done();

    assert_eq!(problems(&run.finish().await), [(EntryProblemKind::NotApplied, "bob")]);
    assert!(!is_disabled(&app, BOB).await);
}

#[tokio::test]
async fn leaver_who_gets_a_role_during_the_run_is_not_enabled() {
    let app = TestApp::open().await;
    let directory = follow_ada_and_bob(&app).await;
    directory.edit("bob", |entry| entry.is_disabled = true);
    app.sync_directory().await;
    directory.edit("ada", |entry| entry.is_disabled = true);
    directory.edit("bob", |entry| entry.is_disabled = false);

    let run = PausedRun::begin(&app).await;
    app.portal.organisation.management.roles().grant_role(&BOB, Role::Auditor, None).await.done();

    assert_eq!(problems(&run.finish().await), [(EntryProblemKind::NotApplied, "bob")]);
    assert!(is_disabled(&app, BOB).await);
}
