//! When directory runs are scheduled, how their health is reported, and how much they read and write.

use std::collections::BTreeMap;

use postern_core::port::Key;
use postern_directory::{Entry, EntryProblemKind, Failure, Health, Outcome};
use postern_identity::accounts::tables;
use postern_management::DirectoryRequest;
use postern_management::ManagementRefusal;

use super::{
    BOB, GROUPS, account, add_people, connect, count_accounts, follow_ada_and_bob, is_disabled, problems, status,
};
use crate::harness::accounts::{MILLISECOND, email_account};
use crate::harness::restore::{back_up, restore_over};
use crate::harness::{ADA, FakeDirectory, ResultExt, TestApp, concurrently};

/// Returns whether a scheduled run was due.
async fn run_if_due(app: &TestApp) -> bool {
    Box::pin(app.portal.organisation.management.directory().run_if_due()).await.expect("a store").is_some()
}

#[tokio::test]
async fn portal_without_a_directory_has_no_runs() {
    let app = TestApp::open().await;
    let admin = &app.portal.organisation.management;
    assert_eq!(admin.directory().status().await.done(), None);
    assert_eq!(admin.directory().run(DirectoryRequest::Test).await.refusal(), ManagementRefusal::NoDirectory);
    assert!(!run_if_due(&app).await);
}

#[tokio::test]
async fn connection_test_counts_entries_and_members_and_makes_no_plan() {
    let app = TestApp::open().await;
    let directory = connect(&app);
    add_people(&directory, 3);
    directory.edit("person0", |entry| entry.is_disabled = true);

    let result = app.run_directory(DirectoryRequest::Test).await;

    let read = result.run.read.expect("a summary");
    assert_eq!((read.entries, read.disabled, read.members["staff"], read.members["finance"]), (3, 1, 3, 0));
    assert_eq!(result.report, None);
}

#[tokio::test]
async fn instances_share_the_schedule_and_previews_do_not_put_it_off() {
    let app = TestApp::open().await;
    let other = app.second_instance().await;
    follow_ada_and_bob(&app).await.serve(&other.portal.organisation.directory, FakeDirectory::settings(&GROUPS));

    app.advance_to_just_before(FakeDirectory::EVERY);
    app.run_directory(DirectoryRequest::Preview).await;
    assert!(!run_if_due(&other).await);

    app.advance(MILLISECOND);
    let runs = concurrently([app, other].map(|instance| async move { run_if_due(&instance).await })).await;
    assert_eq!(runs.into_iter().filter(|has_run| *has_run).count(), 1);
}

#[tokio::test]
async fn third_failure_in_a_row_needs_an_admin_until_a_run_succeeds() {
    let app = TestApp::open().await;
    let directory = follow_ada_and_bob(&app).await;
    let health_after_run = async || {
        app.advance(FakeDirectory::EVERY);
        assert!(run_if_due(&app).await);
        status(&app).await.health
    };

    directory.set_unreachable(true);
    for expected in [Health::Ok, Health::Ok, Health::Failing] {
        assert_eq!(health_after_run().await, expected);
    }

    directory.set_unreachable(false);
    app.run_directory(DirectoryRequest::Preview).await;
    assert_eq!(status(&app).await.health, Health::Failing, "a preview has disabled no leaver");
    assert_eq!(health_after_run().await, Health::Ok);
}

#[tokio::test]
async fn runs_are_overdue_after_three_intervals_without_one() {
    let app = TestApp::open().await;
    follow_ada_and_bob(&app).await;
    app.advance(FakeDirectory::EVERY * 3);
    assert_eq!(status(&app).await.health, Health::Ok);
    app.advance(MILLISECOND);
    assert_eq!(status(&app).await.health, Health::Overdue);
}

/// Returns all records except those about directory runs. A record that is rewritten with the same content still
/// differs, because it is encrypted with a new nonce.
fn other_records(app: &TestApp) -> BTreeMap<Key, Vec<u8>> {
    app.store.records().into_iter().filter(|(key, _)| !key.name().starts_with("directory-")).collect()
}

#[tokio::test]
async fn run_without_changes_writes_only_its_own_records() {
    let app = TestApp::open().await;
    email_account(&app).await;
    let directory = connect(&app);
    directory.add(Entry { display_name: Some("Ada Lovelace".to_owned()), ..FakeDirectory::entry("ada", ADA, &GROUPS) });
    add_people(&directory, 4);
    app.confirm_directory().await;
    directory.remove("person0");
    directory.edit("person1", |entry| entry.is_disabled = true);
    directory.edit("person2", |entry| entry.addresses = vec!["Proposed@Example.org".to_owned()]);
    directory.edit("person3", |entry| entry.addresses.clear());
    assert_eq!(app.sync_directory().await.changes.len(), 4);

    let before = other_records(&app);
    app.advance(FakeDirectory::EVERY);
    assert_eq!(app.sync_directory().await.changes, []);
    let after = other_records(&app);
    let written: Vec<_> = after.keys().filter(|key| after.get(key) != before.get(key)).collect();
    assert!(written.is_empty(), "{written:?}");
}

#[tokio::test]
async fn run_fails_while_the_list_of_people_is_rebuilt_after_a_restore() {
    let app = TestApp::open().await;
    let directory = follow_ada_and_bob(&app).await;
    restore_over(&*app.store, &back_up(&app.portal, app.now()).await, app.now()).await.expect("a restore");
    add_people(&directory, 1);
    let run = app.run_directory(DirectoryRequest::Sync).await.run;
    assert_eq!((run.outcome, run.failure), (Outcome::Failed, Some(Failure::Store)));

    app.portal.maintenance.rebuild_if_needed().await.done();
    app.sync_directory().await;
    assert_eq!(count_accounts(&app).await, 3);
}

#[tokio::test]
async fn run_that_cannot_disable_a_leaver_fails_and_disables_the_others() {
    let app = TestApp::open().await;
    let directory = follow_ada_and_bob(&app).await;
    let key = tables::user(account(&app, ADA).await.id.parse().expect("an id")).untyped();
    app.portal.backend.store.put(key, b"damaged".to_vec(), None, app.now()).await.expect("a store");
    for id in ["ada", "bob"] {
        directory.edit(id, |entry| entry.is_disabled = true);
    }

    let result = app.run_directory(DirectoryRequest::Sync).await;

    assert_eq!((result.run.outcome, result.run.failure), (Outcome::Failed, Some(Failure::AccessNotEnded)));
    assert_eq!(problems(&result.report.expect("a report")), [(EntryProblemKind::NotApplied, "ada")]);
    assert_eq!(status(&app).await.consecutive_failures, 1);
    assert!(is_disabled(&app, BOB).await);
}
