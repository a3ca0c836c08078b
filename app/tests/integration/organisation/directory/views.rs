//! What admins are shown of accounts and groups that follow the directory, and what bulk actions do to them.

use postern_admin::{AccountAction, DisabledBy, Reason};
use postern_applications::LinkStatus;
use postern_core::model::{GroupName, UserId};
use postern_directory::DirectorySettings;
use postern_management::{Selection, Skip};

use super::{GROUPS, account, follow_ada_and_bob};
use crate::harness::accounts::{BOB, HOUR};
use crate::harness::{FakeDirectory, ResultExt, TestApp};

async fn add_bob_without_invitation(app: &TestApp) {
    let directory = FakeDirectory::default();
    directory.serve(
        &app.portal.organisation.directory,
        DirectorySettings { invites: false, ..FakeDirectory::settings(&GROUPS) },
    );
    directory.add(FakeDirectory::entry("bob", BOB, &["staff"]));
    app.confirm_directory().await;
}

async fn reasons(app: &TestApp) -> Vec<Reason> {
    app.portal.admin.diagnosis().diagnose(&BOB, None, None).await.done().reasons
}

/// Applies an action to Bob, and checks that the preview has predicted the result.
async fn apply(app: &TestApp, action: AccountAction, group: Option<&GroupName>) -> Option<Skip> {
    let admin = &app.portal.organisation.management;
    let bob: UserId = account(app, BOB).await.id.parse().expect("an id");
    let preview = admin.people().preview_bulk_action(action, group, Selection::People(vec![bob])).await.done();
    let (_, skip) = Box::pin(admin.people().apply_bulk_action(action, group, &[bob])).await.done().remove(0);
    assert_eq!(preview.entries[0].skip, skip);
    skip
}

#[tokio::test]
async fn unsent_invitation_is_not_reported_as_expired() {
    let app = TestApp::open().await;
    add_bob_without_invitation(&app).await;
    app.advance(HOUR);
    let invitation = app.portal.admin.invitations().list(None).await.done().items.remove(0);
    assert_eq!((invitation.sent, invitation.expired), (false, false));
    assert!(account(&app, BOB).await.has_unsent_invitation);
    assert_eq!(reasons(&app).await, [Reason::InvitationNotSent]);
}

#[tokio::test]
async fn only_sending_applies_to_an_unsent_invitation_and_only_once() {
    let app = TestApp::open().await;
    add_bob_without_invitation(&app).await;
    assert_eq!(apply(&app, AccountAction::ResendInvitation, None).await, Some(Skip::NotSent));
    assert_eq!(apply(&app, AccountAction::RevokeInvitation, None).await, Some(Skip::NotSent));
    assert_eq!(apply(&app, AccountAction::SendInvitation, None).await, None);
    assert_eq!(apply(&app, AccountAction::SendInvitation, None).await, Some(Skip::AlreadySent));
    assert_eq!(app.emails().await.len(), 1);
}

#[tokio::test]
async fn only_the_groups_from_the_directory_are_marked_and_skipped() {
    let app = TestApp::open().await;
    let admin = &app.portal.organisation.management;
    follow_ada_and_bob(&app).await;
    let [local, staff]: [GroupName; 2] = ["local", "staff"].map(|name| name.parse().expect("a group"));
    admin.groups().add_member(&BOB, &local).await.done();

    assert_eq!(account(&app, BOB).await.directory.expect("a link").groups, std::slice::from_ref(&staff));
    let groups = admin.groups().list().await.done();
    let dn_of = |name: &str| groups.iter().find(|group| group.name == name).expect("a group").directory_dn.as_deref();
    assert_eq!((dn_of("local"), dn_of("staff")), (None, Some("cn=staff,ou=groups,dc=example,dc=com")));
    assert_eq!(apply(&app, AccountAction::RemoveGroup, Some(&staff)).await, Some(Skip::GroupFromDirectory));
    assert_eq!(apply(&app, AccountAction::RemoveGroup, Some(&local)).await, None);
}

#[tokio::test]
async fn account_and_diagnosis_say_who_has_disabled_it() {
    let app = TestApp::open().await;
    let directory = follow_ada_and_bob(&app).await;
    directory.remove("bob");
    app.sync_directory().await;
    let bob = account(&app, BOB).await;
    assert_eq!(bob.disabled_by, [DisabledBy::Directory]);
    assert_eq!(bob.directory.expect("a link").status, LinkStatus::Missing);
    assert_eq!(reasons(&app).await, [Reason::DisabledByDirectory]);

    assert_eq!(apply(&app, AccountAction::Disable, None).await, None);
    assert_eq!(account(&app, BOB).await.disabled_by, [DisabledBy::Admin, DisabledBy::Directory]);
    assert_eq!(reasons(&app).await, [Reason::Disabled, Reason::DisabledByDirectory]);
    assert_eq!(apply(&app, AccountAction::Disable, None).await, Some(Skip::AlreadyDisabled));
}
