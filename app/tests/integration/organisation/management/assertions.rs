//! Admin changes that must be confirmed with a passkey, because neither a fresh session cookie nor an admin token is
//! enough.

use postern_admin::{AccountAction, AccountOperation, AdminRefusal};
use postern_core::model::{Language, Permission, Role};
use postern_identity::admission::Invitee;
use strum::VariantArray as _;

use super::roles::with_scopes;
use crate::harness::accounts::BOB;
use crate::harness::{ADA, ResultExt, TestApp, address, sign_in_admin};
use crate::identity::user_names::portal_with_domains;

const COLLEAGUE: &str = "carol@example.org";
const EVE: &str = "eve@elsewhere.test";

#[tokio::test]
async fn every_change_to_an_account_with_a_role_needs_an_assertion() {
    let app = TestApp::open().await;
    let (ada, _) = sign_in_admin(&app, ADA, Role::Administrator).await;
    let bob = sign_in_admin(&app, BOB, Role::Administrator).await.0.context.session.user;
    app.portal.organisation.management.groups().add_member(&ADA, &"staff".parse().expect("a group")).await.done();
    let by_cookie = ada.as_admin().await.expect("an admin");
    let by_passkey = ada.as_admin_with_assertion().await;

    for (action, value) in [
        (AccountAction::Unlock, ""),
        (AccountAction::EndSessions, ""),
        (AccountAction::ResetFactors, ""),
        (AccountAction::OpenEnrolment, ""),
        (AccountAction::RecoveryLink, ""),
        (AccountAction::SetName, "Eve"),
        (AccountAction::SetAddress, EVE),
        (AccountAction::SetEndDate, "2099-03-31"),
        (AccountAction::AddGroup, "staff"),
        (AccountAction::RemoveGroup, "staff"),
        (AccountAction::RevokeRole, ""),
        (AccountAction::GrantRole, "auditor"),
        (AccountAction::Disable, ""),
        (AccountAction::Delete, ""),
    ] {
        let operation = AccountOperation::new(action, value);
        assert!(by_cookie.apply(&bob, &operation).await.map(drop).refusal().is_step_up(), "{action:?}");
        by_passkey.apply(&bob, &operation).await.done();
    }
}

#[tokio::test]
async fn invitation_needs_an_assertion_if_the_help_desk_could_not_send_it() {
    let app = portal_with_domains(&["example.org"]).await;
    let (ada, _) = sign_in_admin(&app, ADA, Role::Administrator).await;
    let by_cookie = async || ada.as_admin().await.expect("an admin").invitations();
    let invitee = |text| Invitee::new(address(text), Language::English);

    let in_group = Invitee { groups: vec!["finance".parse().expect("a group")], ..invitee(COLLEAGUE) };
    let with_user_name = Invitee { user_name: "cfo".parse().ok(), ..invitee(COLLEAGUE) };
    for invitee in [invitee(EVE), in_group, with_user_name] {
        assert!(by_cookie().await.invite(invitee).await.map(drop).refusal().is_step_up());
    }

    // The whole list needs a step-up, although the first address alone would not.
    assert!(
        by_cookie().await.invite_all(vec![invitee(COLLEAGUE), invitee(EVE)]).await.map(drop).refusal().is_step_up()
    );
    assert_eq!(app.portal.admin.inspection().account(&COLLEAGUE).await.map(drop).refusal(), AdminRefusal::NoAccount);

    by_cookie().await.invite(invitee(COLLEAGUE)).await.done();
    let (help_desk, _) = sign_in_admin(&app, "help@example.org", Role::HelpDesk).await;
    help_desk.as_admin().await.expect("an admin").invitations().revoke(&address(COLLEAGUE)).await.done();

    // Revoking an invitation needs a step-up too if only an administrator could have sent that invitation.
    ada.as_admin_with_assertion().await.invitations().invite(invitee(EVE)).await.done();
    assert!(by_cookie().await.revoke(&address(EVE)).await.refusal().is_step_up());
}

#[tokio::test]
async fn cookie_of_an_administrator_unlocks_an_account_no_more_often_than_the_help_desk() {
    let app = TestApp::open().await;
    let (ada, _) = sign_in_admin(&app, ADA, Role::Administrator).await;
    let by_cookie = ada.as_admin().await.expect("an admin").accounts();
    app.account(BOB).await;

    let mut results = Vec::new();
    for _ in 0..20 {
        results
            .push(by_cookie.unlock(&BOB).await.map_err(|error| error.into_refusal().expect("a refusal").is_step_up()));
    }
    results.dedup();
    assert_eq!(results, [Ok(()), Err(true)]);

    ada.as_admin_with_assertion().await.accounts().unlock(&BOB).await.done();
}

#[tokio::test]
async fn token_can_disable_an_account_with_a_role_and_do_nothing_else_to_it() {
    let app = TestApp::open().await;
    let (ada, _) = sign_in_admin(&app, ADA, Role::Administrator).await;
    sign_in_admin(&app, BOB, Role::Administrator).await;
    let by_token = with_scopes(&ada, Permission::VARIANTS).await;

    for (action, value) in [
        (AccountAction::RevokeRole, ""),
        (AccountAction::GrantRole, "auditor"),
        (AccountAction::SetAddress, EVE),
        (AccountAction::RecoveryLink, ""),
        (AccountAction::ResetFactors, ""),
        (AccountAction::EndSessions, ""),
        (AccountAction::Unlock, ""),
        (AccountAction::OpenEnrolment, ""),
        (AccountAction::SetName, "Eve"),
        (AccountAction::SetEndDate, "2099-03-31"),
        (AccountAction::AddGroup, "staff"),
        (AccountAction::Enable, ""),
        (AccountAction::Delete, ""),
    ] {
        let outcome = by_token.apply(&BOB, &AccountOperation::new(action, value)).await;
        assert_eq!(outcome.map(drop).refusal(), AdminRefusal::NotWithToken.into(), "{action:?}");
    }
    by_token.accounts().disable(&BOB).await.done();
}

#[tokio::test]
async fn import_by_a_token_skips_an_invited_person_with_a_role() {
    let app = TestApp::open().await;
    let by_token = with_scopes(&sign_in_admin(&app, ADA, Role::Administrator).await.0, Permission::VARIANTS).await;
    let invitee = |text| Invitee::new(address(text), Language::English);
    app.portal.admin.invitations().invite(invitee(BOB)).await.done();
    app.portal.organisation.management.roles().grant_role(&BOB, Role::Auditor, None).await.done();

    let report = by_token.invitations().invite_all(vec![invitee(BOB), invitee(EVE)]).await.done();

    assert_eq!(report.skipped.len(), 1);
    app.portal.admin.inspection().account(&EVE).await.done();
}
