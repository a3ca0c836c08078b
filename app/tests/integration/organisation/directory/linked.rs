//! Which properties of a linked account the directory controls, and which it does not.

use postern_admin::{AdminRefusal, AuditQuery};
use postern_core::model::{GroupName, Refusal};
use postern_identity::Settings;
use postern_management::GroupFields;
use postern_management::ManagementRefusal;

use super::{account, count_accounts, follow_ada_and_bob, groups_of, is_disabled};
use crate::harness::accounts::{BOB, HOUR, MINUTE, email_account};
use crate::harness::oidc::{Client, has_access, register};
use crate::harness::{ADA, ResultExt, TestApp};

const NEW_ADDRESS: &str = "countess@example.org";

fn group(name: &str) -> GroupName {
    name.parse().expect("a group")
}

#[tokio::test]
async fn mover_changes_applications_and_keeps_the_session_and_the_groups_from_admins() {
    let app = TestApp::open().await;
    let intranet = Client { id: "intranet", level: 1, who: Some("group:staff") };
    let ledger = Client { id: "ledger", level: 1, who: Some("group:finance") };
    register(&app, &[intranet, ledger]).await;
    let ada = email_account(&app).await;
    let directory = follow_ada_and_bob(&app).await;
    app.portal.organisation.management.groups().add_member(&ADA, &group("research")).await.done();
    let tokens = intranet.redeem(&app, &intranet.authorize(&ada).await.expect("a code")).await.expect("tokens");
    assert!(ledger.authorize(&ada).await.is_none());

    directory.edit("ada", |entry| entry.groups = vec![group("finance")]);
    app.sync_directory().await;
    assert_eq!(groups_of(&app, ADA).await, ["finance", "research"]);
    assert!(!has_access(&app, &tokens).await);
    assert!(ledger.authorize(&ada).await.is_some());
}

#[tokio::test]
async fn new_address_is_only_proposed_even_to_an_invited_account() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    let directory = follow_ada_and_bob(&app).await;
    let emails = app.emails().await.len();
    directory.edit("ada", |entry| entry.addresses = vec![NEW_ADDRESS.to_owned()]);
    directory.edit("bob", |entry| entry.addresses = vec!["robert@example.net".to_owned()]);

    let report = app.confirm_directory().await;

    let proposed: Vec<_> = report.proposals.iter().map(|proposal| proposal.address.as_str()).collect();
    assert_eq!(proposed, [NEW_ADDRESS, "robert@example.net"]);
    assert_eq!(app.emails().await.len(), emails);
    for address in [ADA, BOB] {
        assert_eq!(account(&app, address).await.address.address, address);
    }
    assert_ne!(app.visitor().await.sign_in(NEW_ADDRESS).await.context.session.user, ada.context.session.user);
}

#[tokio::test]
async fn proposal_ends_when_an_administrator_sets_the_address() {
    let app = TestApp::open().await;
    let directory = follow_ada_and_bob(&app).await;
    directory.edit("ada", |entry| entry.addresses = vec![NEW_ADDRESS.to_owned()]);
    assert_eq!(app.sync_directory().await.proposals.len(), 1);
    app.portal.admin.accounts().set_address(&ADA, &NEW_ADDRESS.parse().expect("an address")).await.done();
    assert_eq!(app.sync_directory().await.proposals, []);
}

#[tokio::test]
async fn name_is_read_only_while_the_entry_has_one() {
    let app = TestApp::open().await;
    let admin = &app.portal.organisation.management;
    let ada = email_account(&app).await;
    let directory = follow_ada_and_bob(&app).await;
    admin.accounts().set_display_name(&ADA, "Ada").await.done();
    directory.edit("ada", |entry| entry.display_name = Some("Ada Lovelace".to_owned()));

    app.sync_directory().await;

    assert_eq!(admin.accounts().set_display_name(&ADA, "Ada").await.refusal(), AdminRefusal::NameFromDirectory);
    assert_eq!(app.portal.accounts.set_display_name(&ada.signed_in(), "Ada").await.refusal(), Refusal::AdminOnly);
    assert_eq!(account(&app, ADA).await.display_name.as_deref(), Some("Ada Lovelace"));
}

#[tokio::test]
async fn admins_cannot_take_away_rename_or_delete_a_group_from_the_directory() {
    let app = TestApp::open().await;
    let admin = &app.portal.organisation.management;
    follow_ada_and_bob(&app).await;
    let staff = group("staff");
    assert_eq!(
        admin.groups().remove_member(&ADA, &staff).await.refusal(),
        ManagementRefusal::GroupFromDirectory(group("staff"))
    );
    let renamed = GroupFields { name: Some("crew".to_owned()), description: None };
    assert_eq!(admin.groups().change(&staff, &renamed).await.refusal(), ManagementRefusal::GroupInFile(group("staff")));
    assert_eq!(admin.groups().delete(&staff).await.refusal(), ManagementRefusal::GroupInFile(group("staff")));

    admin.groups().add_member(&ADA, &group("finance")).await.done();
    admin.groups().remove_member(&ADA, &group("finance")).await.done();
}

#[tokio::test]
async fn account_can_be_deleted_only_by_an_admin_and_after_its_entry_has_gone() {
    let app = TestApp::open().await;
    let admin = &app.portal.organisation.management;
    let ada = email_account(&app).await;
    let directory = follow_ada_and_bob(&app).await;

    assert_eq!(app.portal.accounts.delete(&ada.signed_in(), ADA, false).await.refusal(), Refusal::AdminOnly);
    assert_eq!(admin.accounts().delete(&ADA).await.refusal(), AdminRefusal::StillInDirectory);

    directory.edit("ada", |entry| entry.is_disabled = true);
    app.sync_directory().await;
    admin.accounts().delete(&ADA).await.done();
    app.confirm_directory().await;
    assert_eq!(count_accounts(&app).await, 1, "a disabled entry gets no new account");
}

#[tokio::test]
async fn unlinked_account_keeps_its_groups_and_stays_disabled_until_an_admin_enables_it() {
    let app = TestApp::open().await;
    let admin = &app.portal.organisation.management;
    follow_ada_and_bob(&app).await.remove("ada");
    app.sync_directory().await;
    admin.directory().unlink(&ADA).await.done();
    assert_eq!(admin.directory().unlink(&ADA).await.refusal(), ManagementRefusal::NotLinked);
    assert!(is_disabled(&app, ADA).await);
    assert_eq!(groups_of(&app, ADA).await, ["staff"]);

    admin.accounts().enable(&ADA).await.done();
    admin.groups().remove_member(&ADA, &group("staff")).await.done();
    assert_eq!(app.sync_directory().await.changes, []);
}

#[tokio::test]
async fn account_does_not_expire_when_it_is_unused() {
    let month = HOUR * 24 * 30;
    let app = TestApp::with(Settings { delete_unused_after: Some(month), ..Settings::default() }).await;
    let upkeep = &app.portal.upkeep;
    upkeep.delete_unused_accounts().await.expect("a store");
    email_account(&app).await;
    app.visitor().await.sign_in("local@example.org").await;
    follow_ada_and_bob(&app).await;

    app.advance(month * 2);
    upkeep.delete_unused_accounts().await.expect("a store");

    assert!(app.portal.admin.inspection().account(&ADA).await.is_ok());
    assert!(app.portal.admin.inspection().account(&"local@example.org").await.is_err());
}

/// Returns the actor's type and the action of each event about an account, sorted.
async fn events_about(app: &TestApp, account: &str) -> Vec<String> {
    let query = AuditQuery { account: Some(account.to_owned()), ..AuditQuery::default() };
    let events = app.portal.admin.audit().events(&query, None).await.done().items;
    let mut events: Vec<_> = events.iter().map(|event| format!("{} {}", event.actor_type, event.action)).collect();
    events.sort();
    events
}

#[tokio::test]
async fn each_change_is_audited_once_with_the_directory_as_its_actor() {
    let app = TestApp::open().await;
    let directory = follow_ada_and_bob(&app).await;
    directory.edit("ada", |entry| {
        entry.display_name = Some("Ada Lovelace".to_owned());
        entry.addresses = vec![NEW_ADDRESS.to_owned()];
        entry.groups.clear();
    });
    for is_disabled in [false, false, true, true, false] {
        directory.edit("ada", |entry| entry.is_disabled = is_disabled);
        app.advance(MINUTE);
        app.sync_directory().await;
    }
    let expected = [
        "directory account.disabled",
        "directory account.enabled",
        "directory account.renamed",
        "directory address.proposed",
        "directory directory.account_added",
        "directory group.joined",
        "directory group.left",
        "directory invitation.sent",
    ];
    assert_eq!(events_about(&app, ADA).await, expected);

    let query = AuditQuery { action: Some("directory.confirmed".to_owned()), ..AuditQuery::default() };
    let confirmations = app.portal.admin.audit().events(&query, None).await.done().items;
    assert_eq!(confirmations.iter().map(|event| event.actor_type.as_str()).collect::<Vec<_>>(), ["command_line"]);
}
