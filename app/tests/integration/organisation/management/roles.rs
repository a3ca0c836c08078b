//! When a role works, the last administrator, and admin tokens.

use postern_admin::{AccountAction, AccountOperation, AdminRefusal, AuditQuery};
use postern_core::factor::passkey;
use postern_core::model::{Network, Permission, Refusal, Role};
use postern_management::Management;
use postern_management::ManagementRefusal;
use postern_management::{Authorizer, NewAdminToken};
use postern_testing::Authenticator;
use strum::VariantArray as _;

use crate::harness::accounts::{
    BOB, HOUR, MINUTE, STEP_UP_WINDOW, link_token_in, report, report_latest, ticket, with_key,
};
use crate::harness::{ADA, ResultExt, TestApp, Visitor, sign_in_admin};

fn step_up<R: From<Refusal>>() -> R {
    Refusal::StepUp { with: vec![passkey::KIND] }.into()
}

#[tokio::test]
async fn role_works_only_with_a_key_confirmed_when_or_after_it_was_granted() {
    let app = TestApp::open().await;
    let admin = &app.portal.organisation.management;
    let (ada, mut key) = with_key(&app).await;
    let approval_code = ada.approval_code(ada.factor(&passkey::KIND).await.expect("a key")).await;
    admin.accounts().approve_passkey(&ADA, &approval_code).await.done();
    assert_eq!(ada.as_admin().await.err(), Some(AdminRefusal::Forbidden.into()));
    let ticket = app.issue_recovery_token(ADA).await;
    admin.roles().grant_role(&ADA, Role::Auditor, None).await.done();
    assert!(app.visitor().await.redeem(&ticket).await.is_err(), "the help desk may have issued the link");
    assert_eq!(ada.as_admin().await.err(), Some(ManagementRefusal::KeyNotConfirmed));
    admin.accounts().approve_passkey(&ADA, &approval_code).await.done();
    ada.step_up_with(&mut key).await;
    assert!(ada.as_admin().await.is_ok());

    // A second passkey gives level 3 at once, but does not open the admin console.
    let mut second = Authenticator::new(2);
    ada.register(&mut second).await;
    app.advance(MINUTE);
    let other = app.visitor().await.sign_in_with_passkey(&mut second).await;
    assert_eq!((other.level().await, other.as_admin().await.err()), (3, Some(step_up())));

    admin.roles().grant_role(&ADA, Role::Administrator, None).await.done();
    assert_eq!(
        ada.as_admin().await.err(),
        Some(ManagementRefusal::KeyNotConfirmed),
        "a promotion needs a new confirmation"
    );
}

#[tokio::test]
async fn confirming_an_old_key_for_a_role_does_not_let_a_link_suspend_it() {
    let app = TestApp::open().await;
    let (ada, mut key) = with_key(&app).await;
    let approval_code = ada.approval_code(ada.factor(&passkey::KIND).await.expect("a key")).await;
    app.advance(HOUR * 24 * 8);
    let emails = app.notifications_sent_by(async {
        app.visitor().await.sign_in_with_passkey(&mut key).await;
        app.portal
            .organisation
            .management
            .roles()
            .grant_role(&ADA, Role::Administrator, Some(&approval_code))
            .await
            .done();
        app.portal.admin.accounts().approve_passkey(&ADA, &approval_code).await.done();
    });
    let links: Vec<_> = emails.await.iter().filter_map(link_token_in).collect();
    assert_eq!(links.len(), 1, "only the sign-in can be reported");

    let effects = report(&app, &links[0]).await;
    assert_eq!(effects.suspended, [""; 0]);
    assert!(app.visitor().await.sign_in_with_passkey(&mut key).await.as_admin().await.is_ok());
}

#[tokio::test]
async fn changes_need_a_fresh_key_and_reading_does_not() {
    let app = TestApp::open().await;
    let (ada, mut key) = sign_in_admin(&app, ADA, Role::HelpDesk).await;
    app.visitor().await.sign_in(BOB).await;
    app.advance(STEP_UP_WINDOW + MINUTE);
    let stale = ada.as_admin().await.expect("an admin");
    stale.inspection().account(&BOB).await.done();

    assert_eq!(stale.accounts().unlock(&BOB).await.refusal(), step_up());

    ada.step_up_with(&mut key).await;
    ada.as_admin().await.expect("an admin").accounts().unlock(&BOB).await.done();
}

#[tokio::test]
async fn last_administrator_cannot_be_removed_even_by_two_at_once() {
    let app = TestApp::open().await;
    let admin = sign_in_admin(&app, ADA, Role::Administrator).await.0.as_admin_with_assertion().await;

    for result in [
        admin.roles().revoke_role(&ADA).await,
        admin.roles().grant_role(&ADA, Role::Auditor, None).await,
        admin.accounts().disable(&ADA).await.map_err(Into::into),
    ] {
        assert_eq!(result.refusal(), AdminRefusal::LastAdministrator.into());
    }

    sign_in_admin(&app, BOB, Role::Administrator).await;
    let accounts = admin.accounts();
    let roles = admin.roles();
    let (first, second) = tokio::join!(roles.revoke_role(&ADA), accounts.disable(&BOB));
    assert!(first.is_ok() != second.is_ok(), "{first:?}, {second:?}");
}

#[tokio::test]
async fn command_line_can_disable_the_last_administrator() {
    let app = TestApp::open().await;
    let (ada, _) = sign_in_admin(&app, ADA, Role::Administrator).await;
    app.portal.admin.accounts().disable(&ADA).await.done();
    assert!(!ada.has_valid_session().await);
}

#[tokio::test]
async fn admin_token_is_limited_by_its_scopes_its_lifetime_and_the_current_role() {
    let app = TestApp::open().await;
    let admin = &app.portal.organisation.management;
    let authorizer = Authorizer::new(&app.portal.organisation.management);
    sign_in_admin(&app, BOB, Role::Administrator).await;
    let ada = sign_in_admin(&app, ADA, Role::Administrator).await.0.as_admin_with_assertion().await;
    let scopes = [Permission::ReadAccounts, Permission::ManageAccounts];
    let new = |days| NewAdminToken { name: "Personnel", scopes: &scopes, days };

    let short = ada.admin_tokens().create(new(1)).await.done();
    let long = ada.admin_tokens().create(new(30)).await.done();
    assert!(!app.store.contains_bytes(long.expose().as_bytes()));

    let permissions = async |token: &str| {
        let service = authorizer.for_token(token, Network::LOCAL).await.ok()?;
        assert_eq!(service.admin_tokens().create(new(1)).await.refusal(), AdminRefusal::Forbidden.into());
        let permissions = Permission::VARIANTS.iter().copied();
        Some(permissions.filter(|permission| service.has(*permission)).collect::<Vec<_>>())
    };
    assert_eq!(permissions(short.expose()).await, Some(scopes.to_vec()));

    app.advance(HOUR * 24);
    assert_eq!(permissions(short.expose()).await, None);

    admin.roles().grant_role(&ADA, Role::Auditor, None).await.done();
    assert_eq!(permissions(long.expose()).await, Some(vec![Permission::ReadAccounts]));

    admin.accounts().disable(&ADA).await.done();
    admin.accounts().enable(&ADA).await.done();
    assert_eq!(permissions(long.expose()).await, None);
}

/// Creates an admin token that is valid for a day, and returns the use cases with its permissions.
pub async fn with_scopes(browser: &Visitor, scopes: &[Permission]) -> Management {
    let new = NewAdminToken { name: "Personnel", scopes, days: 1 };
    let token = browser.as_admin_with_assertion().await.admin_tokens().create(new).await.done();
    with_token(&browser.app, token.expose()).await.expect("a valid token")
}

/// Creates an admin token with all scopes.
async fn create_token(browser: &Visitor) -> String {
    let new = NewAdminToken { name: "Personnel", scopes: Permission::VARIANTS, days: 30 };
    browser.as_admin_with_assertion().await.admin_tokens().create(new).await.done().expose().clone()
}

async fn with_token(app: &TestApp, token: &str) -> Option<Management> {
    Authorizer::new(&app.portal.organisation.management).for_token(token, Network::LOCAL).await.ok()
}

#[tokio::test]
async fn admin_token_is_announced_listed_and_named_in_its_events() {
    let app = TestApp::open().await;
    let (ada, _) = sign_in_admin(&app, ADA, Role::Administrator).await;
    app.visitor().await.sign_in(BOB).await;
    let token = create_token(&ada).await;
    let email = app.notifications().await.pop().expect("a notification");
    assert!(email.to.to_string() == ADA && email.text.expose().contains("Personnel"), "{email:?}");
    let listed = app.portal.admin.inspection().account(&ADA).await.done().admin_tokens.pop().expect("a token");

    let service = with_token(&app, &token).await.expect("a valid token");
    service.accounts().set_display_name(&BOB, "Bob").await.done();
    let query = AuditQuery { action: Some("account.renamed".to_owned()), ..AuditQuery::default() };
    let event = service.audit().events(&query, None).await.done().items.pop().expect("an event");
    assert_eq!((event.actor_token.as_deref(), event.actor_token_id), (Some("Personnel"), Some(listed.id)));

    let effects = report_latest(&app).await;
    assert_eq!((effects.admin_tokens, effects.suspended.len()), (1, 0));
    assert!(with_token(&app, &token).await.is_none());
}

#[tokio::test]
async fn ending_sessions_revokes_admin_tokens() {
    let app = TestApp::open().await;
    let (ada, _) = sign_in_admin(&app, ADA, Role::Administrator).await;
    let token = create_token(&ada).await;
    app.portal.accounts.end_other_sessions(&ada.signed_in()).await.done();
    assert!(with_token(&app, &token).await.is_none());

    let token = create_token(&ada).await;
    app.portal.admin.accounts().end_all_sessions(&ADA).await.done();
    assert!(with_token(&app, &token).await.is_none());
}

#[tokio::test]
async fn admin_token_cannot_make_a_role_work() {
    let app = TestApp::open().await;
    let (ada, _) = sign_in_admin(&app, ADA, Role::Administrator).await;
    let (bob, _) = sign_in_admin(&app, BOB, Role::Auditor).await;
    let approval_code = bob.approval_code(bob.register(&mut Authenticator::new(2)).await).await;
    let service = with_token(&app, &create_token(&ada).await).await.expect("a valid token");

    assert_eq!(
        service.roles().grant_role(&BOB, Role::Administrator, None).await.refusal(),
        AdminRefusal::NotWithToken.into()
    );
    assert_eq!(service.accounts().approve_passkey(&BOB, &approval_code).await.refusal(), AdminRefusal::NotWithToken);
    service.accounts().disable(&BOB).await.done();
    assert_eq!(service.accounts().enable(&BOB).await.refusal(), AdminRefusal::NotWithToken);
    app.portal.organisation.management.roles().revoke_role(&BOB).await.done();
    service.accounts().enable(&BOB).await.done();
    service.accounts().approve_passkey(&BOB, &approval_code).await.done();
}

#[tokio::test]
async fn copied_cookie_cannot_use_the_role_to_outlast_a_report() {
    let app = TestApp::open().await;
    let (ada, _) = sign_in_admin(&app, ADA, Role::Administrator).await;
    let owners_key = ada.factor(&passkey::KIND).await.expect("a key").to_string();

    let thief = ada.with_copied_cookie();
    let approval_code = thief.approval_code(thief.register(&mut Authenticator::new(2)).await).await;
    let link = ticket(&app).await;

    let admin = thief.as_admin().await.expect("an administrator");
    for (action, value) in [
        (AccountAction::SetAddress, ADA),
        (AccountAction::ConfirmAddress, BOB),
        (AccountAction::RemoveFactor, &owners_key),
        (AccountAction::ResetFactors, ""),
        (AccountAction::ApproveKey, &approval_code),
        (AccountAction::RecoveryLink, ""),
        (AccountAction::Unlink, ""),
        (AccountAction::Delete, ""),
    ] {
        let result = Box::pin(admin.apply(&ADA, &AccountOperation::new(action, value))).await;
        assert_eq!(result.refusal(), AdminRefusal::OwnAccount.into(), "{action:?}");
    }

    assert_eq!(report(&app, &link).await.suspended.len(), 1);
}

#[tokio::test]
async fn administrator_cannot_release_their_own_former_address() {
    let app = TestApp::open().await;
    let (thief, _) = sign_in_admin(&app, ADA, Role::Administrator).await;
    thief.change_address(BOB).await;

    let accounts = thief.as_admin().await.expect("an administrator").accounts();
    let refusal = accounts.release_address(&ADA.parse().expect("an address")).await.refusal();
    assert_eq!(refusal, AdminRefusal::OwnAccount);
}
