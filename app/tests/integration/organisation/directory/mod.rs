//! Accounts that follow a directory.

mod adoption;
mod holds;
mod joiners;
mod leavers;
mod linked;
mod owners;
mod races;
mod runs;
mod settings;
mod views;

use postern_admin::{AccountQuery, AccountView};
use postern_directory::{ChangeKind, DirectoryStatus, EntryProblemKind, PlannedChange, Report};
use postern_identity::people::LifecycleState;
use postern_management::DirectoryRequest;

use crate::harness::accounts::BOB;
use crate::harness::{ADA, FakeDirectory, ResultExt, TestApp};

/// The groups that are mapped.
const GROUPS: [&str; 3] = ["staff", "finance", "research"];

/// Connects an empty directory.
fn connect(app: &TestApp) -> FakeDirectory {
    let directory = FakeDirectory::default();
    directory.serve(&app.portal.organisation.directory, FakeDirectory::settings(&GROUPS));
    directory
}

/// Connects a directory with the entries `ada` and `bob` in the group `staff`, and confirms the first run. If Ada or
/// Bob already has an account, the run links it to their entry, unless there is a conflict.
async fn follow_ada_and_bob(app: &TestApp) -> FakeDirectory {
    let directory = connect(app);
    directory.add(FakeDirectory::entry("ada", ADA, &["staff"]));
    directory.add(FakeDirectory::entry("bob", BOB, &["staff"]));
    app.confirm_directory().await;
    directory
}

/// Returns the stable ID of the test person with this number. The ID is also their user name.
fn person(number: usize) -> String {
    format!("person{number}")
}

/// Adds the entries of this many [people](person) in `staff`.
fn add_people(directory: &FakeDirectory, count: usize) {
    for id in (0..count).map(person) {
        directory.add(FakeDirectory::entry(&id, &format!("{id}@example.org"), &["staff"]));
    }
}

fn link(entry: &str, address: &str) -> DirectoryRequest {
    DirectoryRequest::Link { entry: entry.to_owned(), address: address.parse().expect("an address") }
}

async fn account(app: &TestApp, name: &str) -> AccountView {
    app.portal.admin.inspection().account(&name).await.done()
}

async fn groups_of(app: &TestApp, name: &str) -> Vec<String> {
    account(app, name).await.groups.iter().map(ToString::to_string).collect()
}

async fn is_disabled(app: &TestApp, name: &str) -> bool {
    account(app, name).await.state == LifecycleState::Disabled
}

async fn count_accounts(app: &TestApp) -> usize {
    app.portal.admin.inspection().accounts(&AccountQuery::default(), None).await.done().total
}

async fn count_disabled(app: &TestApp) -> usize {
    let query = AccountQuery { status: Some("disabled".to_owned()), ..AccountQuery::default() };
    app.portal.admin.inspection().accounts(&query, None).await.done().total
}

async fn status(app: &TestApp) -> DirectoryStatus {
    app.portal.organisation.management.directory().status().await.done().expect("a directory")
}

/// Returns the kind of each change, with the stable id of its entry.
fn kinds(changes: &[PlannedChange]) -> Vec<(ChangeKind, &str)> {
    changes.iter().map(|change| (change.kind, change.person.entry.as_str())).collect()
}

/// Returns the kind of each problem, with the stable id of its entry.
fn problems(report: &Report) -> Vec<(EntryProblemKind, &str)> {
    report.problems.iter().map(|problem| (problem.kind, problem.person.entry.as_str())).collect()
}
