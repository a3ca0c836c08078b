//! Invited accounts, and what ends with the operator who issued it (rule 16 of the account policy).

use postern_app::admin::{AdminRefusal, AdminService, AuditQuery, Reason};
use postern_app::backend::Settings;
use postern_app::users::{AccountState, Invitee};
use postern_core::model::{Language, Network, Refusal, Role, Secret};

use super::roles::operator;
use crate::harness::accounts::{BOB, HOUR, MINUTE, link_token_sent_to, with_totp};
use crate::harness::{ADA, ResultExt, TestApp};

const GRACE: &str = "grace@example.org";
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

async fn administrator(app: &TestApp) -> AdminService {
    operator(app, ROGUE, Role::Administrator).await.0.as_operator().await.expect("a role")
}

#[tokio::test]
async fn expired_invitation_admits_nobody_even_where_sign_up_is_open_and_keeps_name_and_groups() {
    let app = TestApp::open().await;
    let admin = &app.portal.admin;
    admin.invite(staff(GRACE)).await.done();
    let invited = admin.account(&GRACE).await.done();
    assert_eq!((invited.state, invited.user_name.as_str()), (AccountState::Invited, "grace"));
    app.advance(HOUR * 24 * 8);
    assert!(!is_admitted(&app, GRACE).await);
    assert_eq!(admin.diagnose(&GRACE, None, None).await.done().reasons[0], Reason::InvitationExpired);

    admin.resend_invitation(&GRACE.parse().expect("an address")).await.done();
    assert!(is_admitted(&app, GRACE).await);
    let active = admin.account(&GRACE).await.done();
    assert_eq!((active.state, &active.id, &active.groups), (AccountState::Active, &invited.id, &invited.groups));
    assert_eq!(active.display_name, invited.display_name);
}

#[tokio::test]
async fn revoked_invitation_loses_its_groups_and_cannot_be_resent() {
    let app = TestApp::open().await;
    let admin = &app.portal.admin;
    let address = GRACE.parse().expect("an address");
    admin.invite(staff(GRACE)).await.done();
    admin.revoke_invitation(&address).await.done();
    assert!(!is_admitted(&app, GRACE).await);
    assert_eq!(admin.account(&GRACE).await.done().groups, []);
    assert_eq!(admin.resend_invitation(&address).await.refusal(), AdminRefusal::NoInvitation);
    admin.invite(staff(GRACE)).await.done();
    assert!(is_admitted(&app, GRACE).await);
}

#[tokio::test]
async fn invited_person_can_be_grouped_given_a_token_and_disabled_without_getting_emails() {
    let app = TestApp::open().await;
    let admin = &app.portal.admin;
    admin.invite(staff(GRACE)).await.done();
    let file = "serial,seed,type\nTK1,3132333435363738393031323334353637383930,totp\n";
    admin.import_tokens(Secret::new(file.to_owned()), Secret::new(String::new())).await.done();
    admin.assign_token("TK1", Some(&GRACE)).await.done();
    admin.add_to_group(&"grace", &"navy".parse().expect("a group")).await.done();
    admin.disable(&GRACE).await.done();
    assert_eq!(app.emails().await.len(), 1, "only the invitation");
    assert_eq!(app.visitor().await.try_sign_in(GRACE).await.refusal(), Refusal::AccountDisabled);

    admin.enable(&GRACE).await.done();
    assert!(!is_admitted(&app, GRACE).await, "enabling revives nothing");
    let account = admin.account(&GRACE).await.done();
    assert_eq!((account.groups.len(), account.unconfirmed_tokens.len()), (2, 1));
    assert_eq!(account.last_used_at, None);
}

#[tokio::test]
async fn invitations_and_recovery_links_end_with_the_role_of_their_issuer() {
    for end in ["disable", "delete", "revoke role", "demote"] {
        let app = TestApp::open().await;
        let admin = &app.portal.admin;
        with_totp(&app).await;
        let rogue = administrator(&app).await;
        rogue.invite(staff(GRACE)).await.done();
        let link = rogue.issue_recovery_link(&ADA).await.done();
        let ticket = link.url.expose().split_once("ticket=").expect("a ticket").1;
        admin.invite(staff(BOB)).await.done();
        assert!(app.portal.sign_in.read_recovery_link(ticket).await.is_ok());

        match end {
            "disable" => {
                admin.disable(&ROGUE).await.done();
                admin.enable(&ROGUE).await.done();
            }
            "delete" => admin.delete_account(&ROGUE).await.done(),
            "revoke role" => admin.revoke_role(&ROGUE).await.done(),
            _ => admin.grant_role(&ROGUE, Role::Auditor, None).await.done(),
        }
        assert_eq!(app.portal.sign_in.read_recovery_link(ticket).await.refusal(), Refusal::LinkExpired, "{end}");
        assert!(!is_admitted(&app, GRACE).await, "{end}");
        let resent = admin.resend_invitation(&GRACE.parse().expect("an address")).await;
        assert_eq!(resent.refusal(), AdminRefusal::NoInvitation, "{end}");
        assert_eq!(rogue.invite(staff("eve@example.org")).await.refusal(), AdminRefusal::Forbidden, "{end}");

        app.portal.upkeep.catch_up().await.expect("a store");
        assert_eq!(admin.account(&GRACE).await.done().groups, [], "{end}");
        assert!(is_admitted(&app, BOB).await, "{end}");
    }
}

#[tokio::test]
async fn report_revokes_only_the_invitations_since_the_reported_change() {
    let app = TestApp::open().await;
    let (browser, _) = operator(&app, ROGUE, Role::Administrator).await;
    let admin = browser.as_operator().await.expect("a role");
    admin.invite(staff(BOB)).await.done();
    app.portal.accounts.export(&browser.context).await.done();
    let link = link_token_sent_to(&app, ROGUE).await;
    admin.invite(staff(GRACE)).await.done();

    app.portal.reports.report(&app.visitor().await.context, &link).await.done();
    assert!(!is_admitted(&app, GRACE).await);
    assert!(is_admitted(&app, BOB).await);
}

#[tokio::test]
async fn wrong_email_code_and_refused_operator_and_confirmed_key_are_audited_with_their_accounts() {
    let app = TestApp::open().await;
    let (browser, _) = operator(&app, ADA, Role::Auditor).await;
    let auditor = browser.as_operator().await.expect("a role");
    assert_eq!(auditor.disable(&ADA).await.refusal(), AdminRefusal::Forbidden);
    for address in [ADA, BOB] {
        let stranger = app.visitor().await;
        stranger.request_sign_in(address).await.done();
        assert!(stranger.submit_sign_in_code(&stranger.wrong_emailed_code().await).await.is_err());
    }

    let query = AuditQuery { account: Some(ADA.to_owned()), ..AuditQuery::default() };
    let events = app.portal.admin.audit_events(&query, None).await.done().items;
    for action in ["session.failed", "operator.refused", "role.key_confirmed"] {
        assert_eq!(events.iter().filter(|event| event.action == action).count(), 1, "{action}: {events:?}");
    }
    let all = app.portal.admin.audit_events(&AuditQuery::default(), None).await.done().items;
    assert!(all.iter().all(|event| event.address.as_deref() != Some(BOB)), "a stranger's address is not kept");
}

#[tokio::test]
async fn invitation_that_an_operator_has_resent_or_redirected_expires_with_their_role_and_keeps_its_groups() {
    for address in [GRACE, BOB] {
        let app = TestApp::open().await;
        let admin = &app.portal.admin;
        admin.invite(staff(GRACE)).await.done();
        let rogue = administrator(&app).await;
        if address == GRACE {
            rogue.resend_invitation(&GRACE.parse().expect("an address")).await.done();
        } else {
            rogue.set_address(&GRACE, &BOB.parse().expect("an address")).await.done();
        }
        assert_eq!(app.emails().await.pop().expect("an invitation").to.to_string(), address);

        admin.disable(&ROGUE).await.done();
        assert!(!is_admitted(&app, address).await, "{address}");
        app.portal.upkeep.catch_up().await.expect("a store");
        admin.resend_invitation(&address.parse().expect("an address")).await.done();
        assert!(is_admitted(&app, address).await, "{address}");
        assert_eq!(admin.account(&"grace").await.done().groups.len(), 1, "{address}");
    }
}

#[tokio::test]
async fn help_desk_neither_takes_over_nor_revives_an_invitation_of_an_administrator() {
    let app = TestApp::open().await;
    let admin = &app.portal.admin;
    let help_desk = operator(&app, ROGUE, Role::HelpDesk).await.0.as_operator().await.expect("a role");
    let plain = |address: &str| Invitee::new(address.parse().expect("an address"), Language::English);
    admin.invite(staff(BOB)).await.done();
    admin.disable(&BOB).await.done();
    help_desk.enable(&BOB).await.done();
    assert_eq!(help_desk.invite(plain(BOB)).await.refusal(), AdminRefusal::AdministratorsInvitation);
    assert_eq!(admin.invite(plain(BOB)).await.done().groups.len(), 1, "inviting again keeps the groups");

    admin.invite(staff(GRACE)).await.done();
    help_desk.invite(plain(GRACE)).await.done();
    admin.revoke_role(&ROGUE).await.done();
    app.portal.upkeep.catch_up().await.expect("a store");
    assert_eq!(admin.account(&"grace").await.done().groups.len(), 1);
}

#[tokio::test]
async fn administrator_whose_factors_were_just_reset_cannot_do_the_same_to_the_other() {
    let app = TestApp::open().await;
    let ada = operator(&app, ADA, Role::Administrator).await.0.as_operator().await.expect("a role");
    let mallory = administrator(&app).await;
    ada.reset_factors(&ROGUE).await.done();
    assert_eq!(mallory.reset_factors(&ADA).await.refusal(), AdminRefusal::Forbidden);
}

#[tokio::test]
async fn revoked_invitee_is_not_deleted_as_unused_and_so_cannot_sign_up() {
    let app = TestApp::with(Settings { unused_account_ttl: Some(HOUR * 24), ..Settings::default() }).await;
    app.portal.admin.invite(staff(GRACE)).await.done();
    app.portal.admin.revoke_invitation(&GRACE.parse().expect("an address")).await.done();
    for _ in 0..2 {
        app.portal.upkeep.delete_unused_accounts().await.expect("a store");
        app.advance(HOUR * 24 * 30);
    }
    assert!(!is_admitted(&app, GRACE).await);
}

#[tokio::test]
async fn deleting_a_mistaken_invitation_leaves_the_api_keys_of_its_address_alone() {
    let app = TestApp::open().await;
    let admin = &app.portal.admin;
    let clients = &app.portal.clients;
    let address = BOB.parse().expect("an address");
    let (key, secret) = clients.create_for_operator(&address, admin.actor()).await.expect("an API key");
    admin.invite(staff(BOB)).await.done();
    admin.delete_account(&BOB).await.done();
    assert!(clients.authenticate(Network::LOCAL, key.as_str(), secret.to_text().expose()).await.is_ok());
}
