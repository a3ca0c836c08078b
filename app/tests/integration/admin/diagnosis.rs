//! The diagnosis that tells an admin whether somebody can sign in, and if not, why. The cases of back-off, lockout,
//! longer codes, closed sign-up and reserved addresses are tested in `support.rs`.

use std::time::Duration;

use postern_admin::SignInMethod::{EmailCode, Invitation, Passkey, RecoveryCode, RecoveryLink, SecondFactor};
use postern_admin::{Reason, SignInMethod};
use postern_core::factor::{passkey, totp};
use postern_core::model::{FactorKind, Language, Refusal, Role, SendLimit};
use postern_core::port::DeliveryError;
use postern_core::rules::{AllowListEntry, SignUp};
use postern_identity::Settings;
use postern_identity::admission::Invitee;
use postern_testing::Authenticator;

use crate::harness::accounts::{
    BOB, HOUR, MINUTE, email_account, recovery, report_latest, with_key, with_recovery_codes, with_totp,
};
use crate::harness::{ADA, ORIGIN, Options, ResultExt, TestApp, Visitor, sign_in_admin};

async fn diagnose(app: &TestApp, address: &str) -> (Vec<SignInMethod>, Vec<Reason>) {
    let diagnosis = app.portal.admin.diagnosis().diagnose(&address, None, None).await.done();
    (diagnosis.sign_in_methods, diagnosis.reasons)
}

async fn remove_as_admin(ada: &Visitor, kind: &FactorKind) {
    ada.app.portal.admin.accounts().remove_factor(&ADA, ada.factor(kind).await.expect("a factor")).await.done();
}

/// Records the result of delivering the newest email, as the mail worker does.
async fn deliver_last_email(app: &TestApp, result: Result<(), &DeliveryError>) {
    let email = app.emails().await.pop().expect("an email");
    app.portal.identity.editor.record_delivery(&email, result).await.done();
}

async fn request_code(app: &TestApp) {
    app.advance(MINUTE);
    app.visitor().await.request_sign_in(ADA).await.done();
}

fn invitee(address: &str) -> Invitee {
    Invitee::new(address.parse().expect("an address"), Language::English)
}

#[tokio::test]
async fn methods_follow_the_factors_of_the_account() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;

    assert_eq!(diagnose(&app, ADA).await, (vec![EmailCode], vec![]));

    ada.enrol_totp().await;
    app.portal.recovery_codes.generate(&ada.signed_in()).await.done();
    assert_eq!(diagnose(&app, ADA).await, (vec![SecondFactor, RecoveryCode], vec![]));

    ada.register(&mut Authenticator { verifies_user: false, ..Authenticator::new(1) }).await;
    assert_eq!(diagnose(&app, ADA).await.0, [SecondFactor, RecoveryCode], "a key without a PIN is no passkey");

    ada.register(&mut Authenticator::new(2)).await;
    assert_eq!(diagnose(&app, ADA).await.0, [Passkey, SecondFactor, RecoveryCode]);
}

#[tokio::test]
async fn rejected_or_delayed_email_prevents_sign_in_until_an_email_is_sent() {
    let app = TestApp::open().await;
    with_totp(&app).await;
    let reply = || "no such user".to_owned();

    for (error, reason) in [
        (DeliveryError::Permanent(reply()), Reason::EmailRejected { reply: reply() }),
        (DeliveryError::Transient(reply()), Reason::EmailDelayed { reply: reply() }),
    ] {
        request_code(&app).await;
        deliver_last_email(&app, Err(&error)).await;
        assert_eq!(diagnose(&app, ADA).await, (vec![], vec![reason]));
    }

    app.advance(HOUR);
    assert_eq!(diagnose(&app, ADA).await, (vec![SecondFactor], vec![Reason::EmailExpired]));

    request_code(&app).await;
    deliver_last_email(&app, Ok(())).await;
    assert_eq!(diagnose(&app, ADA).await, (vec![SecondFactor], vec![]));
}

#[tokio::test]
async fn passkey_works_while_email_is_rejected() {
    let app = TestApp::open().await;
    let (_, mut key) = with_key(&app).await;
    request_code(&app).await;
    deliver_last_email(&app, Err(&DeliveryError::Permanent("550".to_owned()))).await;
    assert_eq!(diagnose(&app, ADA).await.0, [Passkey]);
    app.visitor().await.sign_in_with_passkey(&mut key).await;
}

#[tokio::test]
async fn invitation_works_unless_it_was_rejected_or_revoked() {
    let app = TestApp::open().await;

    let until = app.portal.admin.invitations().invite(invitee(BOB)).await.done().until;
    assert_eq!(diagnose(&app, BOB).await, (vec![Invitation], vec![Reason::Invited { until }]));

    deliver_last_email(&app, Err(&DeliveryError::Permanent("550".to_owned()))).await;
    let (methods, reasons) = diagnose(&app, BOB).await;
    assert_eq!((methods, reasons.last()), (vec![], Some(&Reason::EmailRejected { reply: "550".to_owned() })));

    app.portal.admin.invitations().revoke(&BOB.parse().expect("an address")).await.done();
    assert_eq!(diagnose(&app, BOB).await.1[0], Reason::InvitationRevoked);
}

#[tokio::test]
async fn invitation_and_recovery_link_end_with_the_role_of_their_issuer() {
    let app = TestApp::open().await;
    let (ada, _) = with_totp(&app).await;

    remove_as_admin(&ada, &totp::KIND).await;
    assert_eq!(diagnose(&app, ADA).await, (vec![], vec![Reason::RecoveryLinkNeeded]));

    let help_desk = sign_in_admin(&app, "help@example.org", Role::HelpDesk).await.0.as_admin().await.expect("a role");
    let until = help_desk.accounts().issue_recovery_link(&ADA).await.done().expires_at;
    help_desk.invitations().invite(invitee("grace@example.org")).await.done();
    assert_eq!(diagnose(&app, ADA).await, (vec![RecoveryLink], vec![Reason::RecoveryLinkIssued { until }]));

    app.portal.organisation.management.roles().revoke_role(&"help@example.org").await.done();
    assert_eq!(diagnose(&app, ADA).await, (vec![], vec![Reason::RecoveryLinkNeeded]));
    assert_eq!(diagnose(&app, "grace@example.org").await, (vec![], vec![Reason::InvitationRevoked]));
}

#[tokio::test]
async fn recovery_codes_are_a_way_in_until_the_last_is_used() {
    let app = TestApp::open().await;
    let (ada, _, codes) = with_recovery_codes(&app).await;
    remove_as_admin(&ada, &totp::KIND).await;

    for code in codes {
        app.advance(HOUR);
        assert_eq!(diagnose(&app, ADA).await, (vec![RecoveryCode], vec![]));
        app.visitor().await.sign_in_with(ADA, &recovery(&code)).await;
    }
    assert_eq!(diagnose(&app, ADA).await, (vec![], vec![Reason::NoRecoveryCodeLeft, Reason::RecoveryLinkNeeded]));
}

#[tokio::test]
async fn factor_in_back_off_leaves_no_way_to_sign_in() {
    let app = TestApp::open().await;
    let (ada, phone) = with_totp(&app).await;
    app.advance(MINUTE);
    for _ in 0..5 {
        ada.fail_totp(&phone).await;
    }

    let waits = Reason::FactorWaits { factor: "totp".to_owned(), until: (app.now() + MINUTE / 2).rfc3339() };
    assert_eq!(diagnose(&app, ADA).await, (vec![], vec![waits]));
}

#[tokio::test]
async fn report_that_suspends_the_only_factor_prevents_sign_in() {
    let app = TestApp::open().await;
    with_totp(&app).await;
    report_latest(&app).await;
    assert_eq!(diagnose(&app, ADA).await, (vec![], vec![Reason::RecoveryLinkNeeded, Reason::FactorsSuspended]));
}

#[tokio::test]
async fn rate_limits_prevent_sign_in_once_new_and_returning_browsers_have_reached_theirs() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    app.advance(HOUR);
    let until = (app.now() + HOUR).rfc3339();
    let used_up = |limit| Reason::SendsUsedUp { limit, until };

    while ada.new_session().await.request_sign_in(ADA).await.is_ok() {}
    assert_eq!(diagnose(&app, ADA).await, (vec![EmailCode], vec![used_up(SendLimit::AddressAndDevice)]));

    while app.visitor().await.request_sign_in(ADA).await.is_ok() {}
    let reasons = vec![used_up(SendLimit::Address), used_up(SendLimit::AddressAndDevice)];
    assert_eq!(diagnose(&app, ADA).await, (vec![], reasons));
}

#[tokio::test]
async fn limit_of_the_portal_is_reported_and_leaves_a_returning_browser() {
    let app = TestApp::with(Settings { emails_per_hour: Some(1), ..Settings::default() }).await;
    let until = (app.now() + HOUR).rfc3339();
    email_account(&app).await;
    let used_up = Reason::SendsUsedUp { limit: SendLimit::Portal, until };
    assert_eq!(diagnose(&app, ADA).await, (vec![EmailCode], vec![used_up.clone()]));
    assert_eq!(diagnose(&app, BOB).await, (vec![], vec![Reason::NoAccount, used_up]));
}

#[tokio::test]
async fn network_that_may_start_no_session_is_reported() {
    let app = TestApp::open().await;
    email_account(&app).await;
    let source: std::net::IpAddr = "203.0.113.9".parse().expect("an address");
    while app.portal.identity.sessions.begin(source.into(), &[]).await.is_ok() {}
    let reasons = app.portal.admin.diagnosis().diagnose(&ADA, Some(source), None).await.done().reasons;
    assert_eq!(reasons, [Reason::TooManySessions { until: (app.now() + MINUTE).rfc3339() }]);
}

#[tokio::test]
async fn key_stops_working_when_the_portal_moves_to_another_host() {
    let app = TestApp::open().await;
    with_key(&app).await;
    let name = app.portal.admin.inspection().account(&ADA).await.done().factors.remove(0).name;
    let moved = TestApp::start(Options { origin: "https://sso.example.org", ..app.peer() }).await.portal;
    let diagnosis = moved.admin.diagnosis().diagnose(&ADA, None, None).await.done();

    let host = ORIGIN.trim_start_matches("https://").to_owned();
    let reasons = vec![Reason::KeyForOtherHost { name, host }, Reason::RecoveryLinkNeeded];
    assert_eq!((diagnosis.sign_in_methods, diagnosis.reasons), (vec![], reasons));
}

#[tokio::test]
async fn key_that_was_refused_as_a_copy_is_reported_until_a_key_is_accepted() {
    let app = TestApp::open().await;
    let (_, mut key) = with_key(&app).await;
    let mut copy = key.clone();
    app.visitor().await.sign_in_with_passkey(&mut key).await;
    app.advance(MINUTE);
    let browser = app.visitor().await;

    let assertion = browser.passkey_assertion(&mut copy, |_| {}).await;
    assert!(matches!(browser.submit_passkey(&assertion).await.refusal(), Refusal::Cloned { .. }));
    assert_eq!(diagnose(&app, ADA).await.1, [Reason::KeyCloned]);

    app.advance(Duration::from_secs(1));
    app.visitor().await.sign_in_with_passkey(&mut key).await;
    assert_eq!(diagnose(&app, ADA).await.1, []);
}

#[tokio::test]
async fn admins_changes_to_key_role_and_address_are_reported() {
    let app = TestApp::open().await;
    let admin = &app.portal.organisation.management;
    let (ada, _) = with_key(&app).await;
    ada.enrol_totp().await;
    remove_as_admin(&ada, &passkey::KIND).await;
    admin.roles().grant_role(&ADA, Role::Auditor, None).await.done();
    admin.accounts().set_address(&ADA, &BOB.parse().expect("an address")).await.done();

    let reasons = vec![Reason::ApprovedKeyNeeded, Reason::AddressNotVerified, Reason::ConsolePasskeyNeeded];
    assert_eq!(diagnose(&app, BOB).await, (vec![SecondFactor], reasons));
}

#[tokio::test]
async fn disabled_account_cannot_sign_in_and_its_subaddress_cannot_sign_up() {
    let app = TestApp::open().await;
    with_key(&app).await;
    app.portal.admin.accounts().disable(&ADA).await.done();
    assert_eq!(diagnose(&app, ADA).await, (vec![], vec![Reason::Disabled]));
    let subaddress = ADA.replace('@', "+new@");
    assert_eq!(diagnose(&app, &subaddress).await, (vec![], vec![Reason::MailboxDisabled]));
    assert_eq!(app.visitor().await.try_sign_in(&subaddress).await.refusal(), Refusal::AccountDisabled);
}

#[tokio::test]
async fn sign_up_list_concerns_only_addresses_without_an_account() {
    let app = TestApp::open().await;
    email_account(&app).await;
    let sign_up = SignUp::Listed(vec![AllowListEntry::parse("@example.net").expect("a domain")]);
    let app = app.restarted(Settings { sign_up, ..Settings::default() }).await;

    assert_eq!(diagnose(&app, ADA).await, (vec![EmailCode], vec![]));

    email_account(&app).await;
    assert_eq!(diagnose(&app, BOB).await, (vec![EmailCode], vec![Reason::NoAccount]));
    assert_eq!(diagnose(&app, "bob+x@example.net").await, (vec![], vec![Reason::SignUpClosed]));
}

#[tokio::test]
async fn mail_outage_rules_out_email_codes_with_and_without_an_account() {
    let app = TestApp::open().await;
    email_account(&app).await;
    let reply = "421 try again later";

    for address in [ADA, BOB] {
        assert_eq!(diagnose(&app, address).await.0, [EmailCode]);
        let diagnosis = app.portal.admin.diagnosis().diagnose(&address, None, Some(reply.into())).await.done();
        assert_eq!(diagnosis.sign_in_methods, []);
        assert_eq!(diagnosis.reasons.last(), Some(&Reason::MailServerDown { reply: reply.into() }));
    }
}
