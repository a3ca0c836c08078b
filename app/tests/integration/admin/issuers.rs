//! Invited accounts, and which of the things that an admin has issued stop working when that admin loses access.

use std::sync::Arc;

use postern_admin::{AdminRefusal, AuditQuery, Reason};
use postern_core::factor::passkey;
use postern_core::model::{Language, Network, Permission, Refusal, Role, Secret};
use postern_identity::Settings;
use postern_identity::admission::Invitee;
use postern_identity::people::{AccountStatus, LifecycleState};
use postern_management::Management;
use postern_testing::{Authenticator, MemoryStore};

use crate::harness::accounts::{BOB, HOUR, MINUTE, link_token_sent_to, report, with_totp};
use crate::harness::restore::{back_up, restore_over};
use crate::harness::{ADA, ResultExt, TestApp, sign_in_admin};
use crate::organisation::management::roles::with_scopes;

const GRACE: &str = "grace@example.org";
const PERSONNEL: &[Permission] = &[Permission::SupportAccounts, Permission::ManageAccounts];
const ROGUE: &str = "mallory@example.org";

fn staff(address: &str) -> Invitee {
    let groups = vec!["staff".parse().expect("a group")];
    let invitee = Invitee::new(address.parse().expect("an address"), Language::English);
    Invitee { display_name: Some("Grace Hopper".to_owned()), groups, ..invitee }
}

async fn is_admitted(app: &TestApp, address: &str) -> bool {
    app.advance(MINUTE);
    match app.visitor().await.try_sign_in(address).await {
        Ok(_) => true,
        refused => {
            assert_eq!(refused.refusal(), Refusal::InvitationExpired);
            false
        }
    }
}

async fn administrator(app: &TestApp) -> Management {
    sign_in_admin(app, ROGUE, Role::Administrator).await.0.as_admin_with_assertion().await
}

#[tokio::test]
async fn expired_invitation_admits_nobody_even_where_sign_up_is_open_and_keeps_name_and_groups() {
    let app = TestApp::open().await;
    let admin = &app.portal.organisation.management;
    admin.invitations().invite(staff(GRACE)).await.done();
    let invited = admin.inspection().account(&GRACE).await.done();
    assert_eq!((invited.state, invited.user_name.as_str()), (LifecycleState::Invited, "grace"));
    app.advance(HOUR * 24 * 8);
    assert!(!is_admitted(&app, GRACE).await);
    assert_eq!(admin.diagnosis().diagnose(&GRACE, None, None).await.done().reasons[0], Reason::InvitationExpired);

    admin.invitations().resend(&GRACE.parse().expect("an address")).await.done();
    assert!(is_admitted(&app, GRACE).await);
    let active = admin.inspection().account(&GRACE).await.done();
    assert_eq!((active.state, &active.id, &active.groups), (LifecycleState::Active, &invited.id, &invited.groups));
    assert_eq!(active.display_name, invited.display_name);
}

#[tokio::test]
async fn revoked_invitation_loses_its_groups_and_cannot_be_resent() {
    let app = TestApp::open().await;
    let admin = &app.portal.organisation.management;
    let address = GRACE.parse().expect("an address");
    admin.invitations().invite(staff(GRACE)).await.done();

    admin.invitations().revoke(&address).await.done();
    assert!(!is_admitted(&app, GRACE).await);
    assert_eq!(admin.inspection().account(&GRACE).await.done().groups, []);
    assert_eq!(admin.invitations().resend(&address).await.refusal(), AdminRefusal::NoInvitation);

    admin.invitations().invite(staff(GRACE)).await.done();
    assert!(is_admitted(&app, GRACE).await);
}

#[tokio::test]
async fn invited_person_can_be_grouped_given_a_token_and_disabled_without_getting_emails() {
    let app = TestApp::open().await;
    let admin = &app.portal.organisation.management;
    admin.invitations().invite(staff(GRACE)).await.done();
    let file = "serial,seed,type\nTK1,3132333435363738393031323334353637383930,totp\n";
    admin.hardware_tokens().import(Secret::new(file.to_owned()), Secret::new(String::new())).await.done();
    admin.hardware_tokens().assign("TK1", Some(&GRACE)).await.done();
    admin.groups().add_member(&"grace", &"navy".parse().expect("a group")).await.done();
    admin.accounts().disable(&GRACE).await.done();
    assert_eq!(app.emails().await.len(), 1, "only the invitation");
    assert_eq!(app.visitor().await.try_sign_in(GRACE).await.refusal(), Refusal::AccountDisabled);

    admin.accounts().enable(&GRACE).await.done();
    assert!(!is_admitted(&app, GRACE).await, "enabling revives nothing");
    let account = admin.inspection().account(&GRACE).await.done();
    assert_eq!((account.groups.len(), account.unconfirmed_tokens.len()), (2, 1));
    assert_eq!(account.last_used_at, None);
}

#[tokio::test]
async fn invitations_and_recovery_links_end_with_the_role_of_their_issuer() {
    for end in ["disable", "delete", "revoke role", "demote"] {
        let app = TestApp::open().await;
        let admin = &app.portal.organisation.management;
        with_totp(&app).await;
        let rogue = administrator(&app).await;
        rogue.invitations().invite(staff(GRACE)).await.done();
        let link = rogue.accounts().issue_recovery_link(&ADA).await.done();
        let ticket = link.url.expose().split_once("ticket=").expect("a ticket").1;
        admin.invitations().invite(staff(BOB)).await.done();
        assert!(app.portal.sign_in.read_recovery_link(ticket).await.is_ok());

        match end {
            "disable" => {
                admin.accounts().disable(&ROGUE).await.done();
                admin.accounts().enable(&ROGUE).await.done();
            }
            "delete" => admin.accounts().delete(&ROGUE).await.done(),
            "revoke role" => admin.roles().revoke_role(&ROGUE).await.done(),
            _ => admin.roles().grant_role(&ROGUE, Role::Auditor, None).await.done(),
        }
        assert_eq!(app.portal.sign_in.read_recovery_link(ticket).await.refusal(), Refusal::LinkExpired, "{end}");
        assert!(!is_admitted(&app, GRACE).await, "{end}");
        let resent = admin.invitations().resend(&GRACE.parse().expect("an address")).await;
        assert_eq!(resent.refusal(), AdminRefusal::NoInvitation, "{end}");
        assert_eq!(
            rogue.invitations().invite(staff("eve@example.org")).await.refusal(),
            AdminRefusal::Forbidden,
            "{end}"
        );

        app.portal.upkeep.catch_up().await.expect("a store");
        let grace = admin.inspection().account(&GRACE).await.done();
        assert_eq!((grace.status, grace.groups.len()), (AccountStatus::InvitationRevoked, 1), "{end}");
        assert!(is_admitted(&app, BOB).await, "{end}");
    }
}

#[tokio::test]
async fn invitee_of_a_leaver_keeps_name_and_groups_which_only_an_administrator_gives_again() {
    for groups in [staff(GRACE).groups, Vec::new()] {
        let app = TestApp::open().await;
        let admin = &app.portal.admin;
        let user_name = Some("hopper".parse().expect("a name"));
        let invitee = Invitee { user_name, groups: groups.clone(), ..staff(GRACE) };
        administrator(&app).await.invitations().invite(invitee).await.done();
        let help_desk = sign_in_admin(&app, ADA, Role::HelpDesk).await.0.as_admin().await.expect("a role");

        admin.accounts().disable(&ROGUE).await.done();
        app.portal.upkeep.catch_up().await.expect("a store");

        let refusal = help_desk.invitations().invite_again(&GRACE).await.refusal();
        assert_eq!(refusal, AdminRefusal::AdministratorsInvitation);
        assert!(!is_admitted(&app, GRACE).await);

        let invitation = admin.invitations().invite_again(&GRACE).await.done();
        assert_eq!((invitation.user_name.as_str(), invitation.groups), ("hopper", groups));
        assert!(is_admitted(&app, GRACE).await);
    }
}

#[tokio::test]
async fn restore_repeats_the_withdrawal_of_a_former_admin() {
    let app = TestApp::open().await;
    administrator(&app).await.invitations().invite(staff(GRACE)).await.done();
    app.portal.organisation.management.roles().revoke_role(&ROGUE).await.done();
    let backup = back_up(&app.portal, app.now()).await;

    let store = Arc::new(MemoryStore::default());
    let report = restore_over(&*store, &backup, app.now()).await.expect("a restore");
    let restored = app.over(store).await;
    restored.portal.backups.complete_restore(&report, backup.as_of, |_, _| ()).await.expect("a store");
    let status = async || restored.portal.admin.inspection().account(&GRACE).await.done().status;
    assert_eq!(status().await, AccountStatus::Invited);

    restored.portal.upkeep.catch_up().await.expect("a store");
    assert_eq!(status().await, AccountStatus::InvitationRevoked);
}

#[tokio::test]
async fn invitations_and_recovery_links_end_with_the_token_that_issued_them() {
    for end in ["revoke", "end sessions", "remove key"] {
        let app = TestApp::open().await;
        let admin = &app.portal.organisation.management;
        with_totp(&app).await;
        let (browser, _) = sign_in_admin(&app, ROGUE, Role::Administrator).await;
        let owner = browser.as_admin_with_assertion().await;
        let thief = with_scopes(&browser, PERSONNEL).await;
        let token = thief.actor().token.as_ref().expect("a token").id;
        let key = browser.factor(&passkey::KIND).await.expect("a key");

        thief.invitations().invite(staff(GRACE)).await.done();
        owner.invitations().invite(staff(BOB)).await.done();
        let link = thief.accounts().issue_recovery_link(&ADA).await.done();
        let ticket = link.url.expose().split_once("ticket=").expect("a ticket").1;
        assert!(app.portal.sign_in.read_recovery_link(ticket).await.is_ok());

        match end {
            "revoke" => owner.admin_tokens().revoke(token).await.done(),
            "end sessions" => admin.accounts().end_all_sessions(&ROGUE).await.done(),
            _ => admin.accounts().remove_factor(&ROGUE, key).await.done(),
        }
        assert_eq!(app.portal.sign_in.read_recovery_link(ticket).await.refusal(), Refusal::LinkExpired, "{end}");
        assert!(!is_admitted(&app, GRACE).await, "{end}");

        app.portal.upkeep.catch_up().await.expect("a store");
        let grace = admin.inspection().account(&GRACE).await.done();
        assert_eq!((grace.status, grace.groups.len()), (AccountStatus::InvitationRevoked, 1), "{end}");
        assert!(is_admitted(&app, BOB).await, "{end}");
    }
}

#[tokio::test]
async fn accepted_invitation_goes_with_its_token_until_a_factor_exists() {
    let app = TestApp::open().await;
    let admin = &app.portal.organisation.management;
    let thief = with_scopes(&sign_in_admin(&app, ROGUE, Role::Administrator).await.0, PERSONNEL).await;
    thief.invitations().invite(staff(GRACE)).await.done();
    thief.invitations().invite(staff(ADA)).await.done();
    let (ada, _) = with_totp(&app).await;
    let grace = app.visitor().await.sign_in(GRACE).await;
    let mut token = grace.start_hotp().await;

    admin.accounts().end_all_sessions(&ROGUE).await.done();
    assert_eq!(grace.submit_hotp(&token.press()).await.refusal(), Refusal::NoSession);

    app.portal.upkeep.catch_up().await.expect("a store");
    assert_eq!(admin.inspection().account(&GRACE).await.done().state, LifecycleState::Disabled);
    assert!(!grace.has_valid_session().await && ada.has_valid_session().await);

    admin.accounts().enable(&GRACE).await.done();
    app.advance(MINUTE);
    app.visitor().await.sign_in(GRACE).await.enrol_totp().await;
}

#[tokio::test]
async fn account_that_needs_no_factor_outlasts_its_inviter_after_a_week() {
    let app = TestApp::open().await;
    administrator(&app).await.invitations().invite(staff(GRACE)).await.done();
    assert!(is_admitted(&app, GRACE).await);
    app.advance(HOUR * 24 * 8);

    app.portal.admin.accounts().disable(&ROGUE).await.done();
    app.portal.upkeep.catch_up().await.expect("a store");

    app.visitor().await.sign_in(GRACE).await.enrol_totp().await;
}

#[tokio::test]
async fn redeemed_recovery_link_goes_with_its_issuer_until_it_has_added_a_factor() {
    for has_enrolled in [false, true] {
        let app = TestApp::open().await;
        with_totp(&app).await;
        let link = administrator(&app).await.accounts().issue_recovery_link(&ADA).await.done();
        let ticket = link.url.expose().split_once("ticket=").expect("a ticket").1;
        let browser = app.visitor().await;
        let browser = browser.with_session(browser.redeem(ticket).await.done());
        if has_enrolled {
            browser.enrol_hotp().await;
        }

        app.portal.admin.accounts().disable(&ROGUE).await.done();
        assert_eq!(browser.try_register(&mut Authenticator::new(77)).await.is_ok(), has_enrolled);

        app.portal.upkeep.catch_up().await.expect("a store");
        assert_eq!(browser.has_valid_session().await, has_enrolled);
    }
}

#[tokio::test]
async fn invitation_outlasts_the_expiry_of_its_token_and_the_revocation_of_another() {
    let app = TestApp::open().await;
    let (browser, mut key) = sign_in_admin(&app, ADA, Role::Administrator).await;
    with_scopes(&browser, PERSONNEL).await.invitations().invite(staff(GRACE)).await.done();
    app.advance(HOUR * 48);

    // Creating a token drops the expired one.
    with_scopes(&app.visitor().await.sign_in_with_passkey(&mut key).await, PERSONNEL).await;
    app.portal.admin.accounts().end_all_sessions(&ADA).await.done();

    assert!(is_admitted(&app, GRACE).await);
}

#[tokio::test]
async fn report_revokes_only_the_invitations_since_the_reported_change() {
    let app = TestApp::open().await;
    let (browser, _) = sign_in_admin(&app, ROGUE, Role::Administrator).await;
    let admin = browser.as_admin_with_assertion().await;
    admin.invitations().invite(staff(BOB)).await.done();
    app.portal.accounts.export(&browser.signed_in()).await.done();
    let link = link_token_sent_to(&app, ROGUE).await;
    admin.invitations().invite(staff(GRACE)).await.done();

    report(&app, &link).await;
    assert!(!is_admitted(&app, GRACE).await);
    assert!(is_admitted(&app, BOB).await);
}

#[tokio::test]
async fn wrong_email_code_and_refused_admin_and_console_passkey_are_audited_with_their_accounts() {
    let app = TestApp::open().await;
    let (browser, _) = sign_in_admin(&app, ADA, Role::Auditor).await;
    let auditor = browser.as_admin().await.expect("a role");
    assert_eq!(auditor.accounts().disable(&ADA).await.refusal(), AdminRefusal::Forbidden);
    for address in [ADA, BOB] {
        let stranger = app.visitor().await;
        stranger.request_sign_in(address).await.done();
        assert!(stranger.submit_sign_in_code(&stranger.wrong_emailed_code().await).await.is_err());
    }

    let query = AuditQuery { account: Some(ADA.to_owned()), ..AuditQuery::default() };
    let events = app.portal.admin.audit().events(&query, None).await.done().items;
    for action in ["session.failed", "operator.refused", "role.key_confirmed"] {
        assert_eq!(events.iter().filter(|event| event.action == action).count(), 1, "{action}: {events:?}");
    }
    let all = app.portal.admin.audit().events(&AuditQuery::default(), None).await.done().items;
    assert!(all.iter().all(|event| event.address.as_deref() != Some(BOB)), "a stranger's address is not kept");
}

#[tokio::test]
async fn invitation_that_an_admin_has_resent_or_redirected_expires_with_their_role_and_keeps_its_groups() {
    for address in [GRACE, BOB] {
        let app = TestApp::open().await;
        let admin = &app.portal.organisation.management;
        admin.invitations().invite(staff(GRACE)).await.done();
        let rogue = administrator(&app).await;
        if address == GRACE {
            rogue.invitations().resend(&GRACE.parse().expect("an address")).await.done();
        } else {
            rogue.accounts().set_address(&GRACE, &BOB.parse().expect("an address")).await.done();
        }
        assert_eq!(app.emails().await.pop().expect("an invitation").to.to_string(), address);

        admin.accounts().disable(&ROGUE).await.done();
        assert!(!is_admitted(&app, address).await, "{address}");
        app.portal.upkeep.catch_up().await.expect("a store");
        admin.invitations().resend(&address.parse().expect("an address")).await.done();
        assert!(is_admitted(&app, address).await, "{address}");
        assert_eq!(admin.inspection().account(&"grace").await.done().groups.len(), 1, "{address}");
    }
}

#[tokio::test]
async fn help_desk_neither_takes_over_nor_revives_an_invitation_of_an_administrator() {
    let app = TestApp::open().await;
    let admin = &app.portal.organisation.management;
    let help_desk = sign_in_admin(&app, ROGUE, Role::HelpDesk).await.0.as_admin().await.expect("a role");
    let plain = |address: &str| Invitee::new(address.parse().expect("an address"), Language::English);
    admin.invitations().invite(staff(BOB)).await.done();
    admin.accounts().disable(&BOB).await.done();
    admin.accounts().enable(&BOB).await.done();
    assert_eq!(help_desk.invitations().invite(plain(BOB)).await.refusal(), AdminRefusal::AdministratorsInvitation);
    assert_eq!(admin.invitations().invite(plain(BOB)).await.done().groups.len(), 1, "inviting again keeps the groups");

    admin.invitations().invite(staff(GRACE)).await.done();
    help_desk.invitations().invite(plain(GRACE)).await.done();
    admin.roles().revoke_role(&ROGUE).await.done();
    app.portal.upkeep.catch_up().await.expect("a store");
    assert_eq!(admin.inspection().account(&"grace").await.done().groups.len(), 1);
}

#[tokio::test]
async fn administrator_whose_factors_were_just_reset_cannot_do_the_same_to_the_other() {
    let app = TestApp::open().await;
    let ada = sign_in_admin(&app, ADA, Role::Administrator).await.0.as_admin_with_assertion().await;
    let mallory = administrator(&app).await;
    ada.accounts().reset_factors(&ROGUE).await.done();
    assert_eq!(mallory.accounts().reset_factors(&ADA).await.refusal(), AdminRefusal::Forbidden);
}

#[tokio::test]
async fn revoked_invitee_is_not_deleted_as_unused_and_so_cannot_sign_up() {
    let app = TestApp::with(Settings { delete_unused_after: Some(HOUR * 24), ..Settings::default() }).await;
    app.portal.admin.invitations().invite(staff(GRACE)).await.done();
    app.portal.admin.invitations().revoke(&GRACE.parse().expect("an address")).await.done();

    for _ in 0..2 {
        app.portal.upkeep.delete_unused_accounts().await.expect("a store");
        app.advance(HOUR * 24 * 30);
    }

    assert!(!is_admitted(&app, GRACE).await);
}

#[tokio::test]
async fn deleting_a_mistaken_invitation_leaves_the_api_keys_of_its_address_alone() {
    let app = TestApp::open().await;
    let admin = &app.portal.organisation.management;
    let mfa_api = &app.portal.mfa_api;
    let address = BOB.parse().expect("an address");
    let (key, secret) = mfa_api.create_for_admin(&address, admin.actor()).await.expect("an API key");
    admin.invitations().invite(staff(BOB)).await.done();

    admin.accounts().delete(&BOB).await.done();

    assert!(mfa_api.authenticate(Network::LOCAL, key.as_str(), secret.to_text().expose()).await.is_ok());
}

#[tokio::test]
async fn revoking_takes_back_the_groups_that_a_withdrawn_invitation_has_kept() {
    let app = TestApp::open().await;
    let admin = &app.portal.organisation.management;
    administrator(&app).await.invitations().invite(staff(GRACE)).await.done();
    admin.roles().revoke_role(&ROGUE).await.done();
    let address = GRACE.parse().expect("an address");
    assert_eq!(admin.invitations().resend(&address).await.refusal(), AdminRefusal::NoInvitation);

    admin.invitations().revoke(&address).await.done();

    assert_eq!(admin.invitations().revoke(&address).await.refusal(), AdminRefusal::NoInvitation);
    assert!(admin.invitations().invite_again(&GRACE).await.done().groups.is_empty());
}
