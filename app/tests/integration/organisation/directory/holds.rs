//! A mistake in the directory must never lock the company out, so suspicious changes are held until an administrator
//! confirms them.

use std::time::Duration;

use postern_core::model::Role;
use postern_directory::{ChangeKind, Failure, Health, Hold, Outcome};
use postern_management::DirectoryRequest;

use super::{add_people, connect, count_disabled, follow_ada_and_bob, groups_of, kinds, person, status};
use crate::harness::{ADA, FakeDirectory, ResultExt, TestApp, sign_in_admin};

const DAY: Duration = Duration::from_hours(24);

/// Starts a portal with ten accounts that are linked to the directory, and then removes the entries of the first six.
async fn with_six_missing() -> (TestApp, FakeDirectory) {
    let app = TestApp::open().await;
    let directory = connect(&app);
    add_people(&directory, 10);
    app.confirm_directory().await;
    for number in 0..6 {
        directory.remove(&person(number));
    }
    (app, directory)
}

#[tokio::test]
async fn mass_change_is_held_until_an_administrator_confirms_it() {
    let (app, _) = with_six_missing().await;
    let report = app.sync_directory().await;
    assert_eq!((report.hold, report.waiting.len()), (Some(Hold::MassChange), 6));
    assert_eq!((count_disabled(&app).await, status(&app).await.health), (0, Health::Held));

    let result = app.run_directory(DirectoryRequest::Confirm(report.digest.expect("a digest"))).await;
    assert_eq!(result.run.outcome, Outcome::Completed);
    assert_eq!((count_disabled(&app).await, status(&app).await.health), (6, Health::Ok));
}

#[tokio::test]
async fn hold_ends_by_itself_when_the_entries_are_back() {
    let (app, directory) = with_six_missing().await;
    app.sync_directory().await;
    add_people(&directory, 6);
    assert_eq!(app.sync_directory().await.changes, []);
    assert_eq!(status(&app).await.health, Health::Ok);
}

#[tokio::test]
async fn joiners_and_entries_that_say_they_are_disabled_do_not_wait_behind_a_hold() {
    let (app, directory) = with_six_missing().await;
    directory.edit("person9", |entry| entry.is_disabled = true);
    directory.edit("person8", |entry| entry.groups.clear());
    directory.add(FakeDirectory::entry("carol", "carol@example.org", &[]));

    let report = app.sync_directory().await;

    assert_eq!(kinds(&report.changes), [(ChangeKind::Disable, "person9"), (ChangeKind::Create, "carol")]);
    assert_eq!(count_disabled(&app).await, 1);
    assert_eq!(groups_of(&app, "person8").await, ["staff"]);
}

#[tokio::test]
async fn confirmation_of_a_plan_that_has_changed_applies_none_of_it() {
    let (app, directory) = with_six_missing().await;
    let digest = app.sync_directory().await.digest.expect("a digest");
    directory.remove("person6");
    let result = app.run_directory(DirectoryRequest::Confirm(digest)).await;
    assert_eq!(result.run.outcome, Outcome::ChangedSincePreview);
    assert_eq!((count_disabled(&app).await, status(&app).await.health), (0, Health::Held));
}

#[tokio::test]
async fn command_line_confirms_only_a_plan_that_it_has_printed() {
    let (app, directory) = with_six_missing().await;
    app.run_directory(DirectoryRequest::Preview).await;
    directory.remove("person6");
    app.advance(FakeDirectory::EVERY);
    app.portal.organisation.management.directory().run_if_due().await.expect("a store").expect("a run");
    let refused = app.run_directory(DirectoryRequest::ConfirmPrinted).await;
    assert_eq!((refused.run.outcome, count_disabled(&app).await), (Outcome::ChangedSincePreview, 0));

    // The refused run has printed the new plan, so this confirmation applies that plan.
    app.run_directory(DirectoryRequest::ConfirmPrinted).await;
    assert_eq!(count_disabled(&app).await, 7);
}

#[tokio::test]
async fn empty_result_is_held_however_few_people_there_are() {
    let app = TestApp::open().await;
    let directory = follow_ada_and_bob(&app).await;
    directory.remove("ada");
    directory.remove("bob");
    assert_eq!(app.sync_directory().await.hold, Some(Hold::Empty));
    assert_eq!((count_disabled(&app).await, status(&app).await.health), (0, Health::Held));

    assert_eq!(app.run_directory(DirectoryRequest::ConfirmPrinted).await.run.outcome, Outcome::Completed);
    assert_eq!((count_disabled(&app).await, status(&app).await.health), (2, Health::Held));
}

#[tokio::test]
async fn failed_read_disables_nobody_even_with_a_confirmation() {
    let (app, directory) = with_six_missing().await;
    let digest = app.sync_directory().await.digest.expect("a digest");

    directory.set_unreachable(true);
    for request in [DirectoryRequest::Sync, DirectoryRequest::Confirm(digest)] {
        let result = app.run_directory(request).await;
        assert!(matches!(result.run.failure, Some(Failure::Read(_))), "{result:?}");
    }
    assert_eq!((count_disabled(&app).await, status(&app).await.health), (0, Health::Held));
}

#[tokio::test]
async fn run_is_a_first_run_again_once_all_accounts_are_unlinked() {
    let app = TestApp::open().await;
    let directory = follow_ada_and_bob(&app).await;
    for name in ["ada", "bob"] {
        app.portal.organisation.management.directory().unlink(&name).await.done();
    }
    add_people(&directory, 1);

    let report = app.sync_directory().await;

    assert_eq!((report.hold, report.changes.len()), (Some(Hold::FirstRun), 0));
    assert_eq!(status(&app).await.health, Health::NotConfirmed);
}

#[tokio::test]
async fn entries_that_expire_together_are_held_only_while_the_clock_may_be_wrong() {
    let app = TestApp::open().await;
    let directory = connect(&app);
    add_people(&directory, 40);
    let expiry = app.now() + DAY;
    for number in 0..6 {
        directory.edit(&person(number), |entry| entry.expires_at = Some(expiry));
    }
    app.confirm_directory().await;

    let report = app.with_wrong_clock(expiry, app.sync_directory()).await;
    assert_eq!((report.hold, count_disabled(&app).await), (Some(Hold::MassChange), 0));

    app.advance(DAY);
    app.portal.backend.store.settled_time().set(app.now());
    assert_eq!((app.sync_directory().await.hold, count_disabled(&app).await), (None, 6));
}

/// Lets `pause` pass, carries out a scheduled run, and counts the emails to Ada that lead to the directory's page.
async fn alerts_of_next_run(app: &TestApp, pause: Duration) -> usize {
    app.advance(pause);
    Box::pin(app.portal.organisation.management.directory().run_if_due()).await.expect("a store").expect("a run");
    let emails = app.take_emails().await;
    emails
        .iter()
        .filter(|email| email.to.normalized() == ADA.to_lowercase() && email.text.expose().contains("/admin/directory"))
        .count()
}

#[tokio::test]
async fn administrators_are_emailed_once_a_day_about_a_hold_even_if_it_comes_and_goes() {
    let (app, directory) = with_six_missing().await;
    sign_in_admin(&app, ADA, Role::Administrator).await;
    app.take_emails().await;
    app.run_directory(DirectoryRequest::Preview).await;
    assert!(app.take_emails().await.is_empty());

    assert_eq!(alerts_of_next_run(&app, FakeDirectory::EVERY).await, 1);
    assert_eq!(alerts_of_next_run(&app, FakeDirectory::EVERY).await, 0);

    add_people(&directory, 6);
    assert_eq!(alerts_of_next_run(&app, FakeDirectory::EVERY).await, 0);
    for number in 0..6 {
        directory.remove(&person(number));
    }
    assert_eq!(alerts_of_next_run(&app, FakeDirectory::EVERY).await, 0);
    assert_eq!(alerts_of_next_run(&app, DAY).await, 1);
}

#[tokio::test]
async fn hold_that_follows_a_confirmed_one_is_announced_at_once() {
    let (app, directory) = with_six_missing().await;
    sign_in_admin(&app, ADA, Role::Administrator).await;
    assert_eq!(alerts_of_next_run(&app, FakeDirectory::EVERY).await, 1);
    app.confirm_directory().await;
    add_people(&directory, 6);
    app.confirm_directory().await;

    for number in 0..6 {
        directory.remove(&person(number));
    }

    assert_eq!(alerts_of_next_run(&app, FakeDirectory::EVERY).await, 1);
}
