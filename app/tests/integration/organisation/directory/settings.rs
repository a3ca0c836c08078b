//! A mistake in the settings must give nobody access, so the first grants after a change wait for a confirmation.

use postern_directory::{DirectorySettings, Health, Hold};
use postern_management::DirectoryRequest;

use super::{GROUPS, count_accounts, follow_ada_and_bob, groups_of, status};
use crate::harness::{FakeDirectory, TestApp};

/// Starts the portal again, with the settings of [`follow_ada_and_bob`] as `change` has edited them.
async fn restart(app: &TestApp, directory: &FakeDirectory, change: fn(&mut DirectorySettings)) -> TestApp {
    let mut settings = FakeDirectory::settings(&GROUPS);
    change(&mut settings);
    let restarted = app.second_instance().await;
    directory.serve(&restarted.portal.organisation.directory, settings);
    restarted
}

fn map_finance_to_staff(settings: &mut DirectorySettings) {
    settings.groups[1].dn = settings.groups[0].dn.clone();
}

fn widen_filter(settings: &mut DirectorySettings) {
    settings.search = vec!["(objectClass=*)".to_owned()];
}

fn add_joiner(directory: &FakeDirectory, id: &str) {
    directory.add(FakeDirectory::entry(id, &format!("{id}@example.org"), &[]));
}

#[tokio::test]
async fn group_from_a_changed_mapping_is_held_at_every_run_until_it_is_confirmed() {
    let app = TestApp::open().await;
    let directory = follow_ada_and_bob(&app).await;
    let app = restart(&app, &directory, map_finance_to_staff).await;
    directory.edit("bob", |entry| entry.groups.push("finance".parse().expect("a group name")));

    for _ in 0..2 {
        assert_eq!(app.sync_directory().await.hold, Some(Hold::NewSettings));
    }
    assert_eq!(groups_of(&app, "bob").await, ["staff"]);
    assert_eq!(status(&app).await.health, Health::Held);

    app.confirm_directory().await;
    assert_eq!(groups_of(&app, "bob").await.len(), 2);
    add_joiner(&directory, "carol");
    assert_eq!((app.sync_directory().await.hold, count_accounts(&app).await), (None, 3));
}

#[tokio::test]
async fn only_a_real_run_that_holds_nothing_accepts_new_settings() {
    let app = TestApp::open().await;
    let directory = follow_ada_and_bob(&app).await;
    let app = restart(&app, &directory, widen_filter).await;
    app.run_directory(DirectoryRequest::Preview).await;
    directory.set_unreachable(true);
    app.run_directory(DirectoryRequest::Sync).await;
    directory.set_unreachable(false);

    add_joiner(&directory, "carol");
    assert_eq!((app.sync_directory().await.hold, count_accounts(&app).await), (Some(Hold::NewSettings), 2));

    directory.remove("carol");
    assert_eq!(app.sync_directory().await.hold, None);
    add_joiner(&directory, "dave");
    assert_eq!((app.sync_directory().await.hold, count_accounts(&app).await), (None, 3));
}

#[tokio::test]
async fn hold_ends_when_the_settings_are_changed_back_whatever_the_server_and_the_order_of_the_groups() {
    let app = TestApp::open().await;
    let directory = follow_ada_and_bob(&app).await;
    add_joiner(&directory, "carol");
    let app = restart(&app, &directory, widen_filter).await;
    assert_eq!(app.sync_directory().await.hold, Some(Hold::NewSettings));

    let app = restart(&app, &directory, |settings| {
        settings.url = "ldaps://replica.example.com".to_owned();
        settings.groups.reverse();
    })
    .await;

    assert_eq!((app.sync_directory().await.hold, count_accounts(&app).await), (None, 3));
}
