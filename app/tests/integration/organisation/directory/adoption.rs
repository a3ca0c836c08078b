//! Directory entries that have the address of an existing account, and who may decide whether the account is linked to
//! the entry.

use postern_admin::AdminRefusal;
use postern_core::model::{Network, Permission, Refusal, Role};
use postern_directory::{ChangeKind, ConflictKind, Entry, Outcome, Report};
use postern_management::Management;
use postern_management::{Authorizer, DirectoryRequest, NewAdminToken};
use strum::VariantArray as _;

use super::{account, connect, count_accounts, follow_ada_and_bob, groups_of, is_disabled, kinds, link};
use crate::harness::accounts::{BOB, MINUTE, email_account, with_totp};
use crate::harness::{ADA, FakeDirectory, ResultExt, TestApp, sign_in_admin};

const CAROL: &str = "carol@example.org";

fn conflicts(report: &Report) -> Vec<(ConflictKind, &str)> {
    report.conflicts.iter().map(|conflict| (conflict.kind, conflict.person.entry.as_str())).collect()
}

async fn with_token(administrator: &Management, scopes: &[Permission]) -> Management {
    let token = administrator.admin_tokens().create(NewAdminToken { name: "Personnel", scopes, days: 1 }).await.done();
    Authorizer::new(administrator).for_token(token.expose(), Network::LOCAL).await.expect("a valid token")
}

#[tokio::test]
async fn entry_adopts_an_account_only_after_a_confirmation_and_leaves_it_its_names() {
    let app = TestApp::open().await;
    let directory = follow_ada_and_bob(&app).await;
    let carol = app.visitor().await.sign_in(CAROL).await;
    let before = account(&app, CAROL).await;
    directory.add(FakeDirectory::entry("cshaw", "Carol@Example.org", &["finance"]));
    let report = app.sync_directory().await;
    assert_eq!(kinds(&report.waiting), [(ChangeKind::Adopt, "cshaw")]);
    assert_eq!(account(&app, CAROL).await, before);

    app.run_directory(DirectoryRequest::Confirm(report.digest.expect("a digest"))).await;
    let after = account(&app, CAROL).await;
    assert_eq!((after.id, after.user_name, after.address), (before.id, before.user_name, before.address));
    assert_eq!(groups_of(&app, CAROL).await, ["finance"]);
    assert!(carol.has_valid_session().await);
}

#[tokio::test]
async fn account_with_an_unverified_address_is_linked_only_singly() {
    let app = TestApp::open().await;
    app.visitor().await.sign_in(CAROL).await;
    app.portal.admin.accounts().set_address(&CAROL, &ADA.parse().expect("an address")).await.done();
    follow_ada_and_bob(&app).await;
    assert_eq!(conflicts(&app.confirm_directory().await), [(ConflictKind::UnverifiedAddress, "ada")]);
    app.run_directory(link("ada", ADA)).await;
    assert_eq!(groups_of(&app, ADA).await, ["staff"]);
}

#[tokio::test]
async fn of_two_entries_with_one_address_only_the_chosen_one_gets_the_account() {
    let app = TestApp::open().await;
    email_account(&app).await;
    let directory = connect(&app);
    directory.add(FakeDirectory::entry("ada", ADA, &["staff"]));
    directory.add(FakeDirectory::entry("eve", ADA, &["finance"]));
    let shared = [(ConflictKind::SharedAddress, "ada"), (ConflictKind::SharedAddress, "eve")];
    assert_eq!(conflicts(&app.confirm_directory().await), shared);

    app.run_directory(link("ada", ADA)).await;
    let refused = app.run_directory(link("eve", ADA)).await;
    assert_eq!(refused.run.outcome, Outcome::ChangedSincePreview);
    assert_eq!(conflicts(&refused.report.expect("a report")), [(ConflictKind::AddressTaken, "eve")]);
    assert_eq!(groups_of(&app, ADA).await, ["staff"]);
}

#[tokio::test]
async fn recreated_entry_gets_no_new_account_and_can_be_linked_to_the_old_one_with_its_factors() {
    let app = TestApp::open().await;
    let (ada, phone) = with_totp(&app).await;
    let directory = follow_ada_and_bob(&app).await;
    directory.add(Entry { id: Some("recreated".to_owned()), ..directory.remove("ada") });
    assert_eq!(conflicts(&app.confirm_directory().await), [(ConflictKind::Recreated, "recreated")]);
    assert_eq!(count_accounts(&app).await, 2);
    app.advance(MINUTE);
    assert_eq!(app.visitor().await.try_sign_in(ADA).await.refusal(), Refusal::AccountDisabled);

    app.run_directory(link("recreated", ADA)).await;
    app.advance(MINUTE);
    assert_eq!(app.visitor().await.sign_in_with_totp(&phone).await.context.session.user, ada.context.session.user);
}

#[tokio::test]
async fn reserved_address_gets_no_account_until_it_is_released() {
    let app = TestApp::open().await;
    with_totp(&app).await;
    app.portal.admin.accounts().delete(&ADA).await.done();
    follow_ada_and_bob(&app).await;
    let report = app.run_directory(link("ada", ADA)).await.report.expect("a report");
    assert_eq!(conflicts(&report), [(ConflictKind::AddressReserved, "ada")]);
    assert_eq!(count_accounts(&app).await, 1);

    app.portal.admin.accounts().release_address(&ADA.parse().expect("an address")).await.done();
    assert_eq!(kinds(&app.sync_directory().await.changes), [(ChangeKind::Create, "ada")]);
}

#[tokio::test]
async fn resolution_does_not_follow_an_entry_to_another_address() {
    let app = TestApp::open().await;
    sign_in_admin(&app, ADA, Role::Auditor).await;
    sign_in_admin(&app, CAROL, Role::Administrator).await;
    let directory = follow_ada_and_bob(&app).await;
    directory.edit("ada", |entry| entry.addresses = vec![CAROL.to_owned()]);
    assert_eq!(app.run_directory(link("ada", ADA)).await.run.outcome, Outcome::ChangedSincePreview);
    assert_eq!(account(&app, CAROL).await.groups, []);
}

#[tokio::test]
async fn account_with_a_role_is_linked_only_singly_and_by_a_person() {
    let app = TestApp::open().await;
    sign_in_admin(&app, ADA, Role::Auditor).await;
    let administrator = sign_in_admin(&app, CAROL, Role::Administrator).await.0.as_admin_with_assertion().await;
    follow_ada_and_bob(&app).await;
    assert_eq!(conflicts(&app.confirm_directory().await), [(ConflictKind::HasRole, "ada")]);
    let without_roles = with_token(&administrator, &[Permission::ManageAccounts]).await;
    assert_eq!(without_roles.directory().run(link("ada", ADA)).await.refusal(), AdminRefusal::Forbidden.into());
    let with_roles = with_token(&administrator, Permission::VARIANTS).await;
    assert_eq!(with_roles.directory().run(link("ada", ADA)).await.refusal(), AdminRefusal::NotWithToken.into());
    assert_eq!(account(&app, ADA).await.groups, []);

    administrator.directory().run(link("ada", ADA)).await.done();
    assert_eq!(groups_of(&app, ADA).await, ["staff"]);
    assert_eq!(account(&app, ADA).await.role, Some(Role::Auditor));
    assert_eq!(without_roles.directory().unlink(&ADA).await.refusal(), AdminRefusal::Forbidden.into());
}

#[tokio::test]
async fn help_desk_reads_the_status_but_neither_runs_nor_unlinks() {
    let app = TestApp::open().await;
    let help_desk = sign_in_admin(&app, CAROL, Role::HelpDesk).await.0.as_admin().await.expect("an admin");

    follow_ada_and_bob(&app).await;

    assert!(help_desk.directory().status().await.done().is_some());
    for request in [DirectoryRequest::Test, DirectoryRequest::Sync, DirectoryRequest::ConfirmPrinted, link("bob", BOB)]
    {
        assert_eq!(help_desk.directory().run(request).await.refusal(), AdminRefusal::Forbidden.into());
    }
    assert_eq!(help_desk.directory().unlink(&BOB).await.refusal(), AdminRefusal::Forbidden.into());
}

#[tokio::test]
async fn administrator_who_loses_the_role_during_a_run_confirms_nothing() {
    let app = TestApp::open().await;
    let administrator = sign_in_admin(&app, CAROL, Role::Administrator).await.0.as_admin_with_assertion().await;
    connect(&app).add(FakeDirectory::entry("ada", ADA, &[]));
    let digest = app.sync_directory().await.digest.expect("a digest");
    let run = administrator.directory().begin_run(DirectoryRequest::Confirm(digest)).await.done();

    app.portal.organisation.management.roles().revoke_role(&CAROL).await.done();

    assert_eq!(run.finish().await.expect("a store").run.outcome, Outcome::ChangedSincePreview);
    assert_eq!(count_accounts(&app).await, 1);
}

#[tokio::test]
async fn disabled_entry_disables_the_account_that_it_adopts() {
    let app = TestApp::open().await;
    let directory = follow_ada_and_bob(&app).await;
    let carol = app.visitor().await.sign_in(CAROL).await;
    directory.add(Entry { is_disabled: true, ..FakeDirectory::entry("carol", CAROL, &[]) });

    app.sync_directory().await;
    assert!(carol.has_valid_session().await);

    app.confirm_directory().await;
    assert!(is_disabled(&app, CAROL).await && !carol.has_valid_session().await);
}

#[tokio::test]
async fn linking_a_disabled_entry_disables_even_the_last_administrator() {
    let app = TestApp::open().await;
    sign_in_admin(&app, CAROL, Role::Administrator).await;
    let directory = follow_ada_and_bob(&app).await;
    directory.add(Entry { is_disabled: true, ..FakeDirectory::entry("carol", CAROL, &[]) });
    assert_eq!(app.run_directory(link("carol", CAROL)).await.run.outcome, Outcome::Completed);
    assert!(is_disabled(&app, CAROL).await);
}

#[tokio::test]
async fn first_run_with_nothing_but_a_conflict_is_confirmed_by_resolving_it() {
    let app = TestApp::open().await;
    sign_in_admin(&app, CAROL, Role::Administrator).await;
    let directory = connect(&app);
    directory.add(FakeDirectory::entry("carol", CAROL, &[]));
    assert_eq!(app.run_directory(link("carol", CAROL)).await.run.outcome, Outcome::Completed);
    directory.add(FakeDirectory::entry("ada", ADA, &[]));
    assert_eq!(kinds(&app.sync_directory().await.changes), [(ChangeKind::Create, "ada")]);
}

#[tokio::test]
async fn plan_that_was_confirmed_in_the_console_must_be_printed_again_when_it_recurs() {
    let app = TestApp::open().await;
    let administrator = sign_in_admin(&app, CAROL, Role::Administrator).await.0.as_admin_with_assertion().await;
    let directory = follow_ada_and_bob(&app).await;
    let entries = [directory.remove("ada"), directory.remove("bob")];
    let digest = app.sync_directory().await.digest.expect("a digest");
    administrator.directory().run(DirectoryRequest::Confirm(digest)).await.done();
    for entry in entries {
        directory.add(entry);
    }
    administrator.directory().run(DirectoryRequest::Sync).await.done();

    directory.remove("ada");
    directory.remove("bob");

    assert_eq!(app.run_directory(DirectoryRequest::ConfirmPrinted).await.run.outcome, Outcome::ChangedSincePreview);
}

#[tokio::test]
async fn unlinking_an_account_with_a_role_needs_an_assertion_and_alerts_administrators() {
    let app = TestApp::open().await;
    sign_in_admin(&app, ADA, Role::Auditor).await;
    let (carol, _) = sign_in_admin(&app, CAROL, Role::Administrator).await;
    follow_ada_and_bob(&app).await;
    app.run_directory(link("ada", ADA)).await;

    let by_cookie = carol.as_admin().await.expect("an administrator");
    assert!(by_cookie.directory().unlink(&ADA).await.refusal().is_step_up());
    let by_token = with_token(&carol.as_admin_with_assertion().await, Permission::VARIANTS).await;
    assert_eq!(by_token.directory().unlink(&ADA).await.refusal(), AdminRefusal::NotWithToken.into());

    let directory = carol.as_admin_with_assertion().await.directory();
    let emails = app.notifications_sent_by(async { directory.unlink(&ADA).await.done() }).await;
    assert_eq!(emails[0].to.to_string(), CAROL);
    assert!(emails[0].text.expose().contains("was unlinked from the directory"));
}
