//! What the help desk cannot grant.

use postern_admin::{AdminRefusal, Reason};
use postern_applications::ApplicationFields;
use postern_core::model::Permission::{ManageAccounts, ManageApplications, SupportAccounts};
use postern_core::model::{Language, Role};
use postern_identity::admission::Invitee;
use postern_management::Management;
use postern_web::api::ToProblem as _;

use super::roles::with_scopes;
use crate::harness::accounts::{BOB, HOUR};
use crate::harness::oidc::store_damaged_application;
use crate::harness::{ADA, ResultExt, TestApp, sign_in_admin};

const OUTSIDER: &str = "mallory@elsewhere.test";

async fn help_desk(app: &TestApp) -> Management {
    sign_in_admin(app, "help@example.org", Role::HelpDesk).await.0.as_admin().await.expect("a role")
}

fn invitee(address: &str) -> Invitee {
    Invitee::new(address.parse().expect("an address"), Language::English)
}

#[tokio::test]
async fn help_desk_invites_only_at_the_organisations_domains() {
    let app = TestApp::open().await;
    let invitations = help_desk(&app).await.invitations();

    for address in [OUTSIDER, "help+x@example.org", "help@sub.example.org"] {
        assert_eq!(invitations.invite(invitee(address)).await.refusal(), AdminRefusal::OutsideAddress);
        let imported = invitations.import(&format!("email\n{address}\n"), &[], Language::English, None).await;
        assert!(imported.refusal().details().concat().contains("Ask an administrator"), "{address}");
    }
    invitations.invite(invitee(ADA)).await.done();

    app.portal.admin.invitations().invite(invitee(OUTSIDER)).await.done();
    invitations.resend(&invitee(OUTSIDER).address).await.done();
    app.portal.admin.invitations().revoke(&invitee(OUTSIDER).address).await.done();
    assert_eq!(invitations.invite_again(&OUTSIDER).await.refusal(), AdminRefusal::OutsideAddress);
}

#[tokio::test]
async fn help_desk_is_told_which_columns_of_a_file_need_an_administrator() {
    let app = TestApp::open().await;
    let file = format!("email,groups\n{ADA},staff");

    let refusal = help_desk(&app).await.invitations().preview_import(&file, &[], Language::English).await.refusal();

    assert!(refusal.message().contains("“groups” and “username”"), "{}", refusal.message());
    assert_eq!(refusal.to_problem().code(), AdminRefusal::Forbidden.to_problem().code());
}

#[tokio::test]
async fn help_desk_unlocks_an_account_three_times_a_day_and_an_administrator_always() {
    let app = TestApp::open().await;
    app.account(ADA).await;
    app.account(BOB).await;
    let accounts = help_desk(&app).await.accounts();
    let (colleague, mut key) = sign_in_admin(&app, "desk@example.org", Role::HelpDesk).await;
    let until = app.now() + HOUR * 24;

    for _ in 0..3 {
        accounts.unlock(&ADA).await.done();
    }
    let refused = colleague.as_admin().await.expect("a role").accounts().unlock(&ADA).await;
    assert_eq!(refused.refusal(), AdminRefusal::TooManyUnlocks { until });
    accounts.unlock(&BOB).await.done();
    app.portal.admin.accounts().unlock(&ADA).await.done();

    app.advance(HOUR * 24);
    let colleague = app.visitor().await.sign_in_with_passkey(&mut key).await;
    colleague.as_admin().await.expect("a role").accounts().unlock(&ADA).await.done();
}

#[tokio::test]
async fn help_desk_has_no_other_way_to_make_email_codes_short_again() {
    let app = TestApp::open().await;
    app.account(ADA).await;
    let accounts = help_desk(&app).await.accounts();
    for _ in 0..3 {
        accounts.unlock(&ADA).await.done();
    }
    for _ in 0..2 {
        let guesser = app.visitor().await;
        guesser.request_sign_in(ADA).await.done();
        let wrong = guesser.wrong_emailed_code().await;
        for _ in 0..5 {
            guesser.submit_sign_in_code(&wrong).await.refusal();
        }
    }

    accounts.unlock(&ADA).await.refusal();
    accounts.reset_factors(&ADA).await.done();
    accounts.issue_recovery_link(&ADA).await.done();

    let reasons = app.portal.admin.diagnosis().diagnose(&ADA, None, None).await.done().reasons;
    assert!(reasons.contains(&Reason::LongerCodes), "{reasons:?}");
}

#[tokio::test]
async fn enabling_needs_the_permission_to_grant_what_comes_back() {
    let app = TestApp::open().await;
    let admin = &app.portal.organisation.management;
    let member = "member@example.org";
    let named = "named@example.org";
    for address in [ADA, OUTSIDER, member, named] {
        app.account(address).await;
    }
    admin.groups().add_member(&member, &"finance".parse().expect("a group")).await.done();
    let payroll = ApplicationFields {
        name: Some("Payroll".to_owned()),
        redirect_uris: Some(vec!["https://payroll.example.org/callback".to_owned()]),
        who: Some(vec![named.to_owned()]),
        ..ApplicationFields::default()
    };
    admin.applications().register(&payroll).await.done();
    let help_desk = help_desk(&app).await.accounts();
    let (boss, _) = sign_in_admin(&app, "boss@example.org", Role::Administrator).await;

    for (address, scope) in [(OUTSIDER, ManageAccounts), (member, ManageAccounts), (named, ManageApplications)] {
        help_desk.disable(&address).await.done();
        assert_eq!(help_desk.enable(&address).await.refusal(), AdminRefusal::Forbidden, "{address}");
        with_scopes(&boss, &[SupportAccounts, scope]).await.accounts().enable(&address).await.done();
    }
    help_desk.disable(&ADA).await.done();
    help_desk.enable(&ADA).await.done();
}

#[tokio::test]
async fn help_desk_enables_nobody_while_an_application_is_damaged() {
    let app = TestApp::open().await;
    app.account(ADA).await;
    let help_desk = help_desk(&app).await.accounts();
    help_desk.disable(&ADA).await.done();

    store_damaged_application(&app).await;

    assert_eq!(help_desk.enable(&ADA).await.refusal(), AdminRefusal::Forbidden);
    app.portal.admin.accounts().enable(&ADA).await.done();
}
