//! The changes for which neither a fresh session cookie nor an admin token is enough.

use postern_admin::{AccountAction, AccountOperation, AdminRefusal};
use postern_core::model::{Language, Permission, Role};
use postern_identity::admission::Invitee;
use strum::VariantArray as _;

use super::roles::with_scopes;
use crate::harness::accounts::BOB;
use crate::harness::{ADA, ResultExt, TestApp, address, sign_in_admin};

const EVE: &str = "eve@elsewhere.test";

#[tokio::test]
async fn every_change_to_an_account_with_a_role_needs_an_assertion() {
    let app = TestApp::open().await;
    let (ada, _) = sign_in_admin(&app, ADA, Role::Administrator).await;
    let bob = sign_in_admin(&app, BOB, Role::Administrator).await.0.context.session.user;
    app.portal.admin.groups().add_member(&ADA, &"staff".parse().expect("a group")).await.done();
    let by_cookie = ada.as_admin().await.expect("an admin");
    let by_passkey = ada.as_admin_with_assertion().await;

    for (action, value) in [
        (AccountAction::Unblock, ""),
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
async fn account_without_a_role_needs_an_assertion_only_for_its_address() {
    let app = TestApp::open().await;
    let by_cookie = sign_in_admin(&app, ADA, Role::Administrator).await.0.as_admin().await.expect("an admin");
    app.account(BOB).await;

    assert!(by_cookie.accounts().set_address(&BOB, &address(EVE)).await.refusal().is_step_up());
    by_cookie.accounts().disable(&BOB).await.done();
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
        (AccountAction::Unblock, ""),
        (AccountAction::OpenEnrolment, ""),
        (AccountAction::SetName, "Eve"),
        (AccountAction::SetEndDate, "2099-03-31"),
        (AccountAction::AddGroup, "staff"),
        (AccountAction::Enable, ""),
        (AccountAction::Delete, ""),
    ] {
        let outcome = by_token.apply(&BOB, &AccountOperation::new(action, value)).await;
        assert_eq!(outcome.map(drop).refusal(), AdminRefusal::NotWithToken, "{action:?}");
    }
    by_token.accounts().disable(&BOB).await.done();
}

#[tokio::test]
async fn import_skips_an_invited_person_with_a_role() {
    let app = TestApp::open().await;
    let by_cookie = sign_in_admin(&app, ADA, Role::Administrator).await.0.as_admin().await.expect("an admin");
    let invitee = |text| Invitee::new(address(text), Language::English);
    app.portal.admin.invitations().invite(invitee(BOB)).await.done();
    app.portal.admin.accounts().grant_role(&BOB, Role::Auditor, None).await.done();

    let report = by_cookie.invitations().invite_all(vec![invitee(BOB), invitee(EVE)]).await.done();

    assert_eq!(report.skipped.len(), 1);
    app.portal.admin.inspection().account(&EVE).await.done();
}
