//! Entries that get a new account.

use postern_admin::AdminRefusal;
use postern_core::model::Refusal;
use postern_directory::{ChangeKind, DirectorySettings, Entry, EntryProblemKind, Health, Hold, Outcome};
use postern_identity::people::LifecycleState;
use postern_management::DirectoryRequest;

use super::{account, connect, count_accounts, follow_ada_and_bob, groups_of, kinds, problems, status};
use crate::harness::accounts::{BOB, MINUTE, invitation_token};
use crate::harness::{ADA, FakeDirectory, ResultExt, TestApp};

#[tokio::test]
async fn nothing_is_applied_or_emailed_until_the_first_run_is_confirmed() {
    let app = TestApp::open().await;
    let admin = &app.portal.organisation.management;
    connect(&app).add(FakeDirectory::entry("ada", ADA, &["staff"]));
    let scheduled = admin.directory().run_if_due().await.expect("a store").expect("a run");
    assert_eq!(scheduled.run.outcome, Outcome::Held);
    let report = app.sync_directory().await;
    assert_eq!((report.hold, kinds(&report.waiting)), (Some(Hold::FirstRun), vec![(ChangeKind::Create, "ada")]));
    assert_eq!((count_accounts(&app).await, app.emails().await.len()), (0, 0));
    assert_eq!(admin.groups().list().await.done(), []);
    assert_eq!(status(&app).await.health, Health::NotConfirmed);

    app.run_directory(DirectoryRequest::Confirm(report.digest.expect("a digest"))).await;
    assert_eq!((count_accounts(&app).await, app.emails().await.len()), (1, 1));
    assert_eq!(admin.groups().list().await.done().len(), 3, "empty groups are created too");
    assert_eq!(status(&app).await.health, Health::Ok);
}

#[tokio::test]
async fn later_preview_applies_and_emails_nothing() {
    let app = TestApp::open().await;
    let directory = follow_ada_and_bob(&app).await;
    directory.add(FakeDirectory::entry("carol", "carol@example.org", &[]));
    let report = app.run_directory(DirectoryRequest::Preview).await.report.expect("a report");
    assert_eq!((report.is_preview, kinds(&report.changes)), (true, vec![(ChangeKind::Create, "carol")]));
    assert_eq!((count_accounts(&app).await, app.emails().await.len()), (2, 2));
}

#[tokio::test]
async fn joiner_is_invited_once_and_has_the_name_and_the_groups_of_the_entry() {
    let app = TestApp::open().await;
    let directory = follow_ada_and_bob(&app).await;
    let entry = FakeDirectory::entry("cshaw", "carol@example.org", &["staff", "finance"]);
    directory.add(Entry { display_name: Some("Carol Shaw".to_owned()), ..entry });
    app.sync_directory().await;
    app.sync_directory().await;
    let emails = app.emails().await;
    assert_eq!(emails.iter().filter(|email| email.to.to_string() == "carol@example.org").count(), 1);
    let invited = account(&app, "cshaw").await;
    assert_eq!((invited.state, invited.display_name.as_deref()), (LifecycleState::Invited, Some("Carol Shaw")));

    let signed_in = app.visitor().await.accept_invitation(&invitation_token(&app).await).await.done();
    assert_eq!(signed_in.session.user.to_string(), invited.id);
    assert_eq!(groups_of(&app, "cshaw").await, ["finance", "staff"]);
}

#[tokio::test]
async fn joiner_cannot_sign_in_until_an_invitation_is_sent_although_sign_up_is_open() {
    let app = TestApp::open().await;
    let directory = FakeDirectory::default();
    directory.serve(
        &app.portal.organisation.directory,
        DirectorySettings { invites: false, ..FakeDirectory::settings(&["staff"]) },
    );
    directory.add(FakeDirectory::entry("ada", ADA, &["staff"]));
    app.confirm_directory().await;
    assert!(app.emails().await.is_empty());
    app.visitor().await.sign_in(BOB).await;
    assert_eq!(app.visitor().await.try_sign_in(ADA).await.refusal(), Refusal::InvitationExpired);

    app.portal.admin.invitations().resend(&ADA.parse().expect("an address")).await.done();
    app.advance(MINUTE);
    app.visitor().await.sign_in(ADA).await;
    assert_eq!(groups_of(&app, "ada").await, ["staff"]);
}

#[tokio::test]
async fn user_name_is_derived_if_that_of_the_entry_does_not_fit() {
    let app = TestApp::open().await;
    let directory = connect(&app);
    directory.add(FakeDirectory::entry("O'Brien", ADA, &[]));
    directory.add(Entry { user_name: None, ..FakeDirectory::entry("bob", BOB, &[]) });
    app.confirm_directory().await;
    assert_eq!(account(&app, ADA).await.user_name, "o.brien");
    assert!(!account(&app, BOB).await.user_name.starts_with("bob"), "it is never taken from the address");
}

#[tokio::test]
async fn user_name_is_taken_once_and_never_given_to_another_entry() {
    let app = TestApp::open().await;
    let directory = follow_ada_and_bob(&app).await;
    app.visitor().await.sign_in(BOB).await;
    directory.edit("ada", |entry| entry.user_name = Some("countess".to_owned()));
    directory.remove("bob");
    app.sync_directory().await;
    assert_eq!(account(&app, ADA).await.user_name, "ada");

    app.portal.admin.accounts().delete(&BOB).await.done();
    for (id, name) in [("adams", "ada"), ("bobson", "bob")] {
        let address = format!("{id}@example.org");
        directory.add(Entry { user_name: Some(name.to_owned()), ..FakeDirectory::entry(id, &address, &[]) });
        app.sync_directory().await;
        assert_eq!(account(&app, &address).await.user_name, format!("{name}2"));
    }
}

#[tokio::test]
async fn bad_entry_is_reported_and_keeps_no_other_from_joining() {
    let app = TestApp::open().await;
    let directory = follow_ada_and_bob(&app).await;
    directory.add(FakeDirectory::entry("printer", "no address", &[]));
    directory.add(FakeDirectory::entry("zoe", "zoe@example.org", &[]));

    let report = app.sync_directory().await;

    assert_eq!(problems(&report), [(EntryProblemKind::NoAddress, "printer")]);
    assert_eq!(kinds(&report.changes), [(ChangeKind::Create, "zoe")]);
    assert_eq!(app.portal.admin.inspection().account(&"printer").await.refusal(), AdminRefusal::NoAccount);
}

#[tokio::test]
async fn revoking_the_invitation_keeps_the_user_name_and_the_groups_from_the_directory() {
    let app = TestApp::open().await;
    let admin = &app.portal.organisation.management;
    follow_ada_and_bob(&app).await;
    admin.groups().add_member(&ADA, &"board".parse().expect("a group")).await.done();

    admin.invitations().revoke(&ADA.parse().expect("an address")).await.done();
    assert_eq!(groups_of(&app, "ada").await, ["staff"]);

    app.sync_directory().await;
    assert_eq!(app.visitor().await.try_sign_in(ADA).await.refusal(), Refusal::InvitationExpired);
}
