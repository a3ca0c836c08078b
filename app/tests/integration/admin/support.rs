//! Admin use cases: inspecting accounts and helping locked-out users.

use std::time::Duration;

use postern_admin::{AccountQuery, AccountSummary, AdminRefusal, Reason};
use postern_core::model::{BrowserName, Language, NextAttempt, Refusal, SendLimit};
use postern_core::rules::SignUp;
use postern_identity::Settings;
use postern_identity::admission::Invitee;
use postern_sign_in::SignInOutcome;

use crate::harness::accounts::with_totp;
use crate::harness::{ADA, Phone, ResultExt, TestApp, Visitor, address};

const CLIENT_IP: &str = "192.0.2.7";
const EVE: &str = "eve@example.net";

pub async fn accounts(app: &TestApp) -> Vec<AccountSummary> {
    app.portal.admin.inspection().accounts(&AccountQuery::default(), None).await.expect("a list").items
}

impl TestApp {
    pub async fn diagnose(&self, text: &str) -> Vec<Reason> {
        self.portal.admin.diagnosis().diagnose(&address(text), None, None).await.done().reasons
    }
}

/// Starts a session in Firefox at [`CLIENT_IP`].
async fn firefox(app: &TestApp) -> Visitor {
    let mut browser = app.visitor_from(CLIENT_IP.parse().expect("an address")).await;
    browser.context.browser.name = BrowserName { browser: Some("Firefox".into()), system: Some("Linux".into()) };
    browser
}

/// Creates Ada's account with an authenticator app, and discards the emails about it.
async fn enrolled(app: &TestApp) -> (Visitor, Phone) {
    let enrolled = with_totp(app).await;
    app.take_emails().await;
    enrolled
}

async fn guess(ada: &Visitor, phone: &Phone) -> Refusal {
    ada.submit_totp(&phone.wrong_code(ada.app.now())).await.refusal()
}

#[tokio::test]
async fn account_list_excludes_visitors() {
    let app = TestApp::open().await;
    app.account("zoe@example.org").await;
    let ada = app.account("Ada@Example.org").await;
    ada.enrol_totp().await;
    let visitor = app.visitor().await;
    visitor.start_totp().await;

    let mut accounts = accounts(&app).await;

    accounts.sort_by(|one, other| one.address.address.cmp(&other.address.address));
    let shown: Vec<_> = accounts
        .iter()
        .map(|summary| (summary.address.address.as_str(), summary.factors.join(","), summary.sessions))
        .collect();
    assert_eq!(shown, [("Ada@Example.org", "totp".to_owned(), 1), ("zoe@example.org", String::new(), 1)]);
    assert_eq!(accounts[0].created_at.to_string(), "2001-09-09T01:46:40Z");
}

#[tokio::test]
async fn account_is_shown_with_factors_sessions_and_activity_but_no_secret() {
    let app = TestApp::open().await;
    let phone = firefox(&app).await.sign_in(ADA).await.enrol_totp().await;
    app.advance(Duration::from_mins(5));
    let view = app.portal.admin.inspection().account(&address(&ADA.to_uppercase())).await.expect("an account");

    assert_eq!(view.address.address, ADA);
    assert_eq!(view.factors.iter().map(|factor| factor.kind.as_str()).collect::<Vec<_>>(), ["totp"]);
    assert_eq!((view.sessions[0].browser.as_str(), view.sessions[0].network.as_str()), ("Firefox on Linux", CLIENT_IP));
    assert_eq!(view.activity.iter().map(|event| event.what.as_str()).collect::<Vec<_>>(), ["Enrolled", "AccountMade"]);
    let key = data_encoding::BASE32_NOPAD.encode(&phone.key);
    assert!(!format!("{view:?}").contains(&key));

    app.advance(Duration::from_hours(1));
    let view = app.portal.admin.inspection().account(&address(ADA)).await.expect("an account");
    assert!(view.sessions.is_empty(), "expired sessions are hidden: {view:?}");
    assert_eq!(app.portal.admin.inspection().account(&address(EVE)).await.refusal(), AdminRefusal::NoAccount);
}

#[tokio::test]
async fn diagnosis_of_healthy_account_is_empty() {
    let app = TestApp::open().await;
    app.account(ADA).await.enrol_totp().await;
    assert_eq!(app.diagnose(ADA).await, []);
}

#[tokio::test]
async fn throttled_factor_is_diagnosed_and_can_be_unblocked() {
    let app = TestApp::open().await;
    let (ada, phone) = enrolled(&app).await;
    for _ in 0..5 {
        guess(&ada, &phone).await;
    }

    let until = (app.now() + Duration::from_secs(30)).rfc3339();
    assert_eq!(app.diagnose(ADA).await, [Reason::FactorWaits { factor: "totp".to_owned(), until }]);
    assert!(matches!(guess(&ada, &phone).await, Refusal::Throttled { .. }));
    assert!(app.take_email().await.subject.expose().contains("Five failed attempts to sign in to your account"));

    app.portal.admin.accounts().unlock(&address(ADA)).await.expect("done");
    assert_eq!(app.diagnose(ADA).await, []);
    assert!(matches!(guess(&ada, &phone).await, Refusal::Wrong { next: NextAttempt::Left(4), .. }));
    assert!(app.take_email().await.subject.expose().contains("Your account was unlocked"));
    assert!(ada.has_valid_session().await, "sessions go on");
}

#[tokio::test]
async fn locked_factor_is_diagnosed_and_can_be_unblocked() {
    let app = TestApp::open().await;
    let (ada, phone) = enrolled(&app).await;

    for _ in 0..50 {
        let Refusal::Wrong { next, .. } = guess(&ada, &phone).await else { panic!("expected `Wrong`") };
        if let NextAttempt::At(until) = next {
            app.clock.set(until);
        }
        assert!(ada.has_valid_session().await, "the session stays active");
    }

    assert_eq!(guess(&ada, &phone).await, Refusal::Blocked);
    assert_eq!(app.diagnose(ADA).await, [Reason::FactorBlocked { factor: "totp".to_owned() }]);

    app.portal.admin.accounts().unlock(&address(ADA)).await.expect("done");
    assert_eq!(app.diagnose(ADA).await, []);
    assert!(matches!(guess(&ada, &phone).await, Refusal::Wrong { .. }));
}

#[tokio::test]
async fn email_code_guessing_is_diagnosed_and_can_be_reset() {
    let app = TestApp::open().await;
    app.account(ADA).await;

    for _ in 0..2 {
        let eve = app.visitor().await;
        eve.request_sign_in(ADA).await.done();
        let wrong = eve.wrong_emailed_code().await;
        for _ in 0..5 {
            eve.submit_sign_in_code(&wrong).await.refusal();
        }
    }

    assert_eq!(app.diagnose(ADA).await, [Reason::LongerCodes]);

    app.portal.admin.accounts().unlock(&address(ADA)).await.expect("done");
    assert_eq!(app.diagnose(ADA).await, []);

    let ada = app.visitor().await;
    ada.request_sign_in(ADA).await.done();
    assert_eq!(ada.emailed_code().await.len(), 6);
}

#[tokio::test]
async fn diagnosis_reports_email_rate_limit_without_consuming_quota() {
    let app = TestApp::open().await;
    for _ in 0..5 {
        app.diagnose(ADA).await;
        app.portal
            .admin
            .diagnosis()
            .diagnose(&address(ADA), Some(CLIENT_IP.parse().expect("an address")), None)
            .await
            .expect("a valid response");
        firefox(&app).await.request_sign_in(ADA).await.expect("an email");
    }

    let until = (app.now() + Duration::from_hours(1)).rfc3339();
    let diagnosis = app
        .portal
        .admin
        .diagnosis()
        .diagnose(&address(ADA), Some(CLIENT_IP.parse().expect("an address")), None)
        .await
        .expect("a valid response");

    let limit = SendLimit::AddressAndNetwork;
    assert_eq!(diagnosis.reasons, [Reason::NoAccount, Reason::SendsUsedUp { limit, until }]);
    assert_eq!(app.diagnose(ADA).await, [Reason::NoAccount], "other networks are not limited");
}

#[tokio::test]
async fn factor_reset_requires_recovery_link_and_notifies_owner() {
    let app = TestApp::open().await;
    let (ada, phone) = enrolled(&app).await;
    app.portal.recovery_codes.generate(&ada.signed_in()).await.expect("codes");
    for _ in 0..5 {
        guess(&ada, &phone).await;
    }
    let pending = app.visitor().await;
    assert!(matches!(pending.try_sign_in(ADA).await, Ok(SignInOutcome::SecondFactorRequired(_))));
    app.take_emails().await;
    app.advance(Duration::from_secs(1));

    app.portal.admin.accounts().reset_factors(&address(ADA)).await.expect("done");

    let email = app.take_email().await;
    assert!(email.subject.expose().contains("The second factors of your account were removed"));
    assert!(email.text.expose().contains("an administrator or the help desk"));
    assert!(!ada.has_valid_session().await);

    let view = app.portal.admin.inspection().account(&address(ADA)).await.expect("an account");
    assert!(view.factors.is_empty() && view.sessions.is_empty());
    assert_eq!(view.activity[0].what, "Reset");
    assert_eq!(app.diagnose(ADA).await, [Reason::RecoveryLinkNeeded]);
    assert!(email.text.expose().contains("recovery link") && !email.text.expose().contains("ticket="));
    assert!(matches!(app.visitor().await.try_sign_in(ADA).await, Ok(SignInOutcome::SecondFactorRequired(_))));
}

#[tokio::test]
async fn ending_all_sessions_keeps_factors() {
    let app = TestApp::open().await;
    let (ada, _) = enrolled(&app).await;
    app.portal.admin.accounts().end_all_sessions(&address(ADA)).await.expect("done");
    assert!(!ada.has_valid_session().await);
    assert!(app.take_email().await.subject.expose().contains("Sessions of your account were ended"));
    assert_eq!(app.portal.admin.inspection().account(&address(ADA)).await.expect("an account").factors.len(), 1);
}

#[tokio::test]
async fn deleted_account_keeps_its_email_address_reserved() {
    let app = TestApp::open().await;
    let (ada, _) = enrolled(&app).await;

    app.portal.admin.accounts().delete(&address(ADA)).await.expect("done");
    assert!(app.take_email().await.subject.expose().contains("Your account was deleted"));
    assert!(accounts(&app).await.is_empty());
    assert!(!ada.has_valid_session().await);
    assert_eq!(app.diagnose(ADA).await, [Reason::AddressReserved]);

    app.portal.admin.accounts().release_address(&address(ADA)).await.expect("released");
    assert_eq!(app.diagnose(ADA).await, [Reason::NoAccount]);

    let again = app.account(ADA).await;
    assert!(again.has_valid_session().await);
    assert!(app.portal.admin.inspection().account(&address(ADA)).await.expect("an account").factors.is_empty());
}

#[tokio::test]
async fn deletion_by_admin_notifies_current_and_recent_email_addresses() {
    let app = TestApp::open().await;
    let ada = app.account(ADA).await;
    ada.change_address("new@example.net").await;

    app.portal.admin.accounts().delete(&address("new@example.net")).await.expect("done");

    let notifications = app.take_emails().await;
    let notifications =
        notifications.iter().filter(|email| email.subject.expose().contains("Your account was deleted"));
    assert_eq!(notifications.map(|email| email.to.to_string()).collect::<Vec<_>>(), ["new@example.net", ADA]);
}

#[tokio::test]
async fn changes_to_unknown_account_are_rejected() {
    let app = TestApp::open().await;
    let portal = &app.portal;
    let eve = address(EVE);

    assert_eq!(portal.admin.accounts().unlock(&eve).await.refusal(), AdminRefusal::NoAccount);
    assert_eq!(portal.admin.accounts().reset_factors(&eve).await.refusal(), AdminRefusal::NoAccount);
    assert_eq!(portal.admin.accounts().end_all_sessions(&eve).await.refusal(), AdminRefusal::NoAccount);
    assert_eq!(portal.admin.accounts().delete(&eve).await.refusal(), AdminRefusal::NoAccount);
    assert!(app.take_emails().await.is_empty());
}

#[tokio::test]
async fn invitation_bypasses_closed_sign_up_once_and_expires_after_seven_days() {
    let app = TestApp::with(Settings { sign_up: SignUp::Closed, ..Settings::default() }).await;
    assert_eq!(app.diagnose(ADA).await, [Reason::SignUpClosed]);
    assert!(!app.visitor().await.gets_sign_in_code(ADA).await);
    app.take_emails().await;
    let invited =
        app.portal.admin.invitations().invite(Invitee::new(address(ADA), Language::English)).await.expect("done");
    assert_eq!(invited.until, (app.now() + Duration::from_hours(7 * 24)).rfc3339());
    let email = app.take_email().await;
    assert_eq!(email.to, address(ADA));
    assert!(email.text.expose().contains("https://door.example.org/invitation#ticket="));
    assert_eq!(app.diagnose(ADA).await, [Reason::Invited { until: invited.until }]);
    app.account(ADA).await;
    assert_eq!(
        app.portal.admin.invitations().invite(Invitee::new(address(ADA), Language::English)).await.refusal(),
        Refusal::AddressTaken.into()
    );
    assert!(!app.visitor().await.gets_sign_in_code(EVE).await);
    app.portal.admin.accounts().delete(&address(ADA)).await.expect("done");
    assert_eq!(app.diagnose(ADA).await, [Reason::SignUpClosed], "an invitation is single-use");

    app.portal.admin.invitations().invite(Invitee::new(address(EVE), Language::English)).await.expect("done");
    app.advance(Duration::from_hours(7 * 24));
    assert_eq!(app.diagnose(EVE).await, [Reason::InvitationExpired, Reason::EmailExpired], "no worker has sent it");
}

#[tokio::test]
async fn missing_required_second_factor_is_diagnosed() {
    let app = TestApp::with(Settings { require_second_factor: true, ..Settings::default() }).await;
    let ada = app.account(ADA).await;
    assert_eq!(app.diagnose(ADA).await, [Reason::SecondFactorNeeded]);
    ada.enrol_totp().await;
    assert_eq!(app.diagnose(ADA).await, []);
}

#[tokio::test]
async fn invitation_email_uses_requested_language() {
    let app = TestApp::with(Settings { sign_up: SignUp::Closed, ..Settings::default() }).await;
    for (language, subject) in [(Language::German, "eingeladen"), (Language::English, "invited")] {
        app.portal.admin.invitations().invite(Invitee::new(address(ADA), language)).await.expect("done");
        let email = app.take_email().await;
        assert!(email.subject.expose().contains(subject), "{}", email.subject.expose());
    }
}

#[tokio::test]
async fn import_keeps_the_language_of_an_invited_person_unless_the_row_gives_one() {
    let app = TestApp::with(Settings { sign_up: SignUp::Closed, ..Settings::default() }).await;
    app.portal.admin.invitations().invite(Invitee::new(address(ADA), Language::German)).await.expect("done");
    app.take_email().await;

    for (row, subject) in [("vpn,", "eingeladen"), ("vpn,en", "invited")] {
        let file = format!("address,groups,language\n{ADA},{row}\n");
        app.portal.admin.invitations().import(&file, &[], Language::French, None).await.expect("done");
        let email = app.take_email().await;
        assert!(email.subject.expose().contains(subject), "{}", email.subject.expose());
    }
}

#[tokio::test]
async fn invited_email_address_is_not_stored_in_plaintext() {
    let app = TestApp::open().await;
    app.portal.admin.invitations().invite(Invitee::new(address(ADA), Language::English)).await.expect("done");
    for part in ["Ada.Byron@", "ada.byron@", "xample.org"] {
        assert!(!app.store.contains_bytes(part.as_bytes()), "{part}");
    }
}
