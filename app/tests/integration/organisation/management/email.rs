//! The last email to each person, and test emails.

use std::sync::Mutex;
use std::time::Duration;

use async_trait::async_trait;
use postern_admin::{AuditQuery, EmailStatus, LastEmail};
use postern_core::model::{Email, EmailKind, Language};
use postern_core::port::{DeliveryError, Mailer, Store};
use postern_identity::accounts::tables;
use postern_identity::admission::Invitee;
use postern_identity::email::CodeForm;
use postern_management::MailStatus;
use postern_management::ManagementRefusal;

use crate::harness::{ADA, ResultExt, TestApp, address};

const NO_MAILBOX: &str = "550 5.1.1 no such user";

fn rejection() -> DeliveryError {
    DeliveryError::Permanent(NO_MAILBOX.to_owned())
}

/// Keeps the emails that it gets, and fails with `error` if there is one.
#[derive(Default)]
struct RecordingMailer {
    error: Option<fn() -> DeliveryError>,
    emails: Mutex<Vec<Email>>,
}

#[async_trait]
impl Mailer for RecordingMailer {
    async fn deliver(&self, email: &Email, _id: &str) -> Result<(), DeliveryError> {
        self.emails.lock().expect("a lock").push(email.clone());
        self.error.map_or(Ok(()), |error| Err(error()))
    }
}

async fn invite(app: &TestApp, to: &str) -> Email {
    app.portal.admin.invitations().invite(Invitee::new(address(to), Language::German)).await.expect("an invitation");
    app.take_email().await
}

async fn code_email(app: &TestApp, to: &str) -> Email {
    app.portal.email_codes.send(&app.visitor().await.context, CodeForm::SignIn, to).await.expect("a code");
    app.take_email().await
}

async fn record(app: &TestApp, email: &Email, result: Result<(), &DeliveryError>) {
    app.portal.identity.editor.record_delivery(email, result).await.expect("a store");
}

async fn last_email(app: &TestApp, account: &str) -> Option<LastEmail> {
    app.portal.admin.inspection().account(&account).await.expect("an account").last_email
}

async fn outcome(app: &TestApp) -> (EmailKind, EmailStatus) {
    let last_email = last_email(app, ADA).await.expect("an email");
    (last_email.kind, last_email.status)
}

async fn rejected_count(app: &TestApp) -> usize {
    app.portal.organisation.management.overview().load().await.expect("an overview").rejected_invitations.total
}

/// Returns the number of records with this name.
async fn record_count(app: &TestApp, name: &str) -> usize {
    app.store.slots(name, app.now()).await.expect("a store").len()
}

#[tokio::test]
async fn recipient_has_an_account_only_in_its_own_spelling() {
    let app = TestApp::open().await;
    let invitation = invite(&app, ADA).await;
    for (to, has_account) in [(ADA, true), (ADA.to_uppercase().as_str(), false), ("nobody@example.org", false)] {
        let email = Email { to: to.parse().expect("an address"), ..invitation.clone() };
        let account = app.portal.repository.recipient_account(&email).await.expect("a store");
        assert_eq!(account.is_some(), has_account, "{to}");
    }
}

#[tokio::test]
async fn rejected_invitation_is_listed_with_the_reply_until_it_is_sent_again() {
    let app = TestApp::open().await;
    let invitation = invite(&app, ADA).await;
    assert_eq!(outcome(&app).await, (EmailKind::Invitation, EmailStatus::Waiting));
    record(&app, &invite(&app, "bob@example.org").await, Ok(())).await;
    record(&app, &invitation, Err(&rejection())).await;
    let rejected =
        app.portal.organisation.management.overview().load().await.expect("an overview").rejected_invitations;
    assert_eq!((rejected.total, rejected.first[0].address.address.as_str()), (1, ADA));
    assert_eq!(rejected.first[0].last_email.as_ref().and_then(|it| it.reply.as_deref()), Some(NO_MAILBOX));

    record(&app, &code_email(&app, ADA).await, Ok(())).await;
    assert_eq!(outcome(&app).await, (EmailKind::Invitation, EmailStatus::Rejected), "a code does not hide it");

    app.portal.admin.invitations().resend(&address(ADA)).await.expect("an invitation");
    assert_eq!(rejected_count(&app).await, 0);
    assert_eq!(outcome(&app).await, (EmailKind::Invitation, EmailStatus::Waiting));
}

#[tokio::test]
async fn rejected_invitation_is_not_listed_once_it_is_accepted_revoked_or_disabled() {
    let app = TestApp::open().await;

    for to in [ADA, "bob@example.org", "eve@example.org"] {
        record(&app, &invite(&app, to).await, Err(&rejection())).await;
    }
    assert_eq!(rejected_count(&app).await, 3);

    app.account(ADA).await;
    app.portal.admin.invitations().revoke(&address("bob@example.org")).await.expect("revoked");
    app.portal.admin.accounts().disable(&"eve@example.org").await.expect("disabled");
    assert_eq!(rejected_count(&app).await, 0);
}

#[tokio::test]
async fn result_for_a_former_address_is_neither_shown_nor_recorded() {
    let app = TestApp::open().await;
    let invitation = invite(&app, "aad@example.org").await;
    record(&app, &invitation, Err(&rejection())).await;
    // An expired invitation is not sent to the new address.
    app.advance(Duration::from_hours(8 * 24));
    app.portal.admin.accounts().set_address(&"aad@example.org", &address(ADA)).await.expect("an address");
    assert_eq!((last_email(&app, ADA).await, rejected_count(&app).await), (None, 0));

    record(&app, &code_email(&app, ADA).await, Ok(())).await;
    record(&app, &invitation, Err(&rejection())).await;
    assert_eq!(outcome(&app).await, (EmailKind::Code, EmailStatus::Sent));
}

#[tokio::test]
async fn deferred_email_waits_with_its_reply_until_it_expires() {
    let app = TestApp::open().await;
    app.account(ADA).await;
    let email = code_email(&app, ADA).await;
    let deferral = DeliveryError::RecipientDeferred("450 greylisted".to_owned());
    record(&app, &email, Err(&deferral)).await;
    let waiting = last_email(&app, ADA).await.expect("an email");
    assert_eq!((waiting.status, waiting.reply.as_deref()), (EmailStatus::Waiting, Some("450 greylisted")));

    app.advance(Duration::from_mins(1));
    record(&app, &email, Err(&deferral)).await;
    assert_eq!(last_email(&app, ADA).await.as_ref(), Some(&waiting), "a retry writes nothing");

    app.clock.set(email.expires_at);
    let expired = LastEmail { status: EmailStatus::Expired, at: app.now().rfc3339(), ..waiting };
    assert_eq!(last_email(&app, ADA).await, Some(expired));
}

#[tokio::test]
async fn late_result_of_an_older_email_is_ignored() {
    let app = TestApp::open().await;
    let older = invite(&app, ADA).await;
    app.advance(Duration::from_secs(1));
    record(&app, &invite(&app, ADA).await, Ok(())).await;
    record(&app, &older, Err(&rejection())).await;
    assert_eq!(outcome(&app).await, (EmailKind::Invitation, EmailStatus::Sent));
    assert_eq!(rejected_count(&app).await, 0);
}

#[tokio::test]
async fn late_rejection_of_an_invitation_replaces_a_newer_code() {
    let app = TestApp::open().await;
    let invitation = invite(&app, ADA).await;
    app.advance(Duration::from_secs(1));
    record(&app, &code_email(&app, ADA).await, Ok(())).await;
    record(&app, &invitation, Err(&rejection())).await;
    assert_eq!(outcome(&app).await, (EmailKind::Invitation, EmailStatus::Rejected));
    assert_eq!(rejected_count(&app).await, 1);
}

#[tokio::test]
async fn code_requested_by_a_stranger_leaves_the_account_unchanged_and_adds_at_most_one_record() {
    let app = TestApp::open().await;
    let key = tables::user(app.account(ADA).await.context.session.user);
    let before = app.store.load(&key, app.now()).await.expect("a store");

    for to in [ADA, ADA, "nobody@example.org"] {
        app.advance(Duration::from_secs(1));
        record(&app, &code_email(&app, to).await, Err(&rejection())).await;
    }

    assert_eq!(app.store.load(&key, app.now()).await.expect("a store"), before);
    assert_eq!(record_count(&app, "last-email").await, 1);
}

#[tokio::test]
async fn test_email_is_audited_as_sent_only_if_the_mail_server_took_it() {
    let app = TestApp::open().await;
    let admin = &app.portal.organisation.management;
    let mailer = RecordingMailer { error: Some(rejection), ..Default::default() };

    admin.email().send_test(&mailer, &address(ADA), None).await.refusal();

    let query = AuditQuery { action: Some("email".to_owned()), ..AuditQuery::default() };
    let events = admin.audit().events(&query, None).await.done().items;
    let events: Vec<_> = events.iter().map(|event| (event.action.clone(), event.detail.as_deref())).collect();
    assert_eq!(events, [("email.test_failed".to_owned(), Some(NO_MAILBOX))]);
}

#[tokio::test]
async fn test_email_goes_to_the_stored_spelling_of_an_address() {
    let app = TestApp::open().await;
    app.account(ADA).await;
    let mailer = RecordingMailer::default();

    app.portal
        .organisation
        .management
        .email()
        .send_test(&mailer, &address(&ADA.to_uppercase()), None)
        .await
        .expect("accepted");

    assert_eq!(mailer.emails.lock().expect("a lock")[0].to.to_string(), ADA);
}

#[tokio::test]
async fn result_for_another_spelling_of_the_address_is_not_recorded() {
    let app = TestApp::open().await;
    app.account(ADA).await;
    let email = code_email(&app, ADA).await;
    record(&app, &email, Ok(())).await;
    record(&app, &Email { to: address(&ADA.to_uppercase()), ..email }, Err(&rejection())).await;
    assert_eq!(outcome(&app).await, (EmailKind::Code, EmailStatus::Sent));
}

#[tokio::test]
async fn rejected_invitation_prevents_sign_in_only_while_test_emails_are_rejected() {
    let app = TestApp::open().await;
    record(&app, &invite(&app, ADA).await, Err(&rejection())).await;
    let admin = &app.portal.organisation.management;
    let can_sign_in =
        async || !admin.diagnosis().diagnose(&ADA, None, None).await.expect("a diagnosis").sign_in_methods.is_empty();
    assert!(!can_sign_in().await);

    admin.email().send_test(&RecordingMailer::default(), &address(ADA), None).await.expect("accepted");
    assert!(can_sign_in().await);
    assert_eq!(rejected_count(&app).await, 1, "the invitation has still not arrived");

    let mailer = RecordingMailer { error: Some(rejection), ..Default::default() };
    assert!(admin.email().send_test(&mailer, &address(ADA), None).await.is_err());
    assert!(!can_sign_in().await);
}

#[tokio::test]
async fn long_reply_is_truncated() {
    let app = TestApp::open().await;
    record(&app, &invite(&app, ADA).await, Err(&DeliveryError::Transient("𝄞".repeat(5_000)))).await;
    assert_eq!(last_email(&app, ADA).await.and_then(|it| it.reply), Some("𝄞".repeat(300)));
}

#[tokio::test]
async fn last_email_is_deleted_with_the_account() {
    let app = TestApp::open().await;
    let invitation = invite(&app, ADA).await;
    assert_eq!(record_count(&app, "last-email").await, 1);
    app.portal.admin.accounts().delete(&ADA).await.expect("deleted");
    record(&app, &invitation, Ok(())).await;
    assert_eq!(record_count(&app, "last-email").await, 0);
}

#[tokio::test]
async fn accepted_test_email_is_in_the_recipients_language_and_is_recorded() {
    let app = TestApp::open().await;
    invite(&app, ADA).await;
    let admin = &app.portal.organisation.management;
    assert_eq!(admin.email().status().await.expect("a status"), MailStatus::default());

    let mailer = RecordingMailer::default();
    admin.email().send_test(&mailer, &address(ADA), None).await.expect("accepted");

    assert!(mailer.emails.lock().expect("a lock")[0].html.expose().contains("lang=\"de\""));
    assert_eq!(outcome(&app).await, (EmailKind::Test, EmailStatus::Sent));
    let tested_at = Some(app.now());
    assert_eq!(admin.email().status().await.expect("a status"), MailStatus { last_sent_at: tested_at, tested_at });

    app.advance(Duration::from_hours(24));
    assert_eq!(admin.email().status().await.expect("a status"), MailStatus { last_sent_at: None, tested_at });
}

#[tokio::test]
async fn failed_test_email_returns_the_reply_and_is_not_shown_as_waiting() {
    let app = TestApp::open().await;
    app.account(ADA).await;

    let mailer =
        RecordingMailer { error: Some(|| DeliveryError::Transient("timed out".to_owned())), ..Default::default() };
    let refused = app.portal.organisation.management.email().send_test(&mailer, &address(ADA), None).await.refusal();

    assert_eq!(refused, ManagementRefusal::TestEmailFailed { reply: "timed out".to_owned() });
    assert_eq!(outcome(&app).await, (EmailKind::Test, EmailStatus::Expired));
    assert_eq!(app.portal.organisation.management.email().status().await.expect("a status"), MailStatus::default());
}

#[tokio::test]
async fn eleventh_test_email_in_ten_minutes_is_refused() {
    let app = TestApp::open().await;
    let mailer = RecordingMailer::default();
    let send = async |number: u32| {
        app.portal
            .organisation
            .management
            .email()
            .send_test(&mailer, &address(&format!("{number}@example.org")), None)
            .await
    };
    for number in 0..10 {
        send(number).await.expect("accepted");
    }
    let until = app.now() + Duration::from_mins(10);

    assert_eq!(send(10).await.refusal(), ManagementRefusal::TooManyTestEmails { until });
    assert_eq!(mailer.emails.lock().expect("a lock").len(), 10);

    app.clock.set(until);
    send(10).await.expect("accepted");
}
