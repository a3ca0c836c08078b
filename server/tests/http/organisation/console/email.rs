//! Diagnosing email in the console, with a real SMTP server.

use postern_admin::{EmailStatus, LastEmail};
use postern_core::model::{Language, Role};
use postern_identity::admission::Invitee;
use testkit::account::{ADA, GRACE, wait_for_emails};
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};
use testkit::smtp::SmtpBehavior;
use testkit::wait;

use crate::organisation::admin_api::roles::sign_in_admin;
use crate::organisation::sample_company;

const SETTINGS: &str = "/admin/settings";
const TEST_ADDRESS: &str = "/forms/admin/settings/test-email";
const TEST_PERSON: &str = "/forms/admin/people/test-email";

/// The test server's reply, without the address that it quotes.
const REJECTION: &str = "550 5.1.1 not wanted";

/// Invites Grace, and returns the URL of her page.
async fn invite_grace(app: &TestApp) -> String {
    let admin = &app.services().organisation.management;
    admin
        .invitations()
        .invite(Invitee::new(GRACE.parse().expect("an address"), Language::English))
        .await
        .expect("an invitation");
    format!("/admin/people/person?id={}", admin.inspection().account(&GRACE).await.expect("an account").id)
}

async fn wait_for_last_email(app: &TestApp, condition: impl Fn(LastEmail) -> bool) {
    let last_email = async || app.services().admin.inspection().account(&GRACE).await.expect("an account").last_email;
    wait::until("the result of the last email", async || last_email().await.is_some_and(&condition)).await;
}

async fn send_test(browser: &mut Browser, address: &str) -> TestResponse {
    let page = browser.open(SETTINGS).await;
    browser.submit(&page, TEST_ADDRESS, &[("address", address)]).await
}

#[tokio::test]
async fn invitation_rejected_with_550_shows_the_reply_until_it_is_sent_again() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = sign_in_admin(&app, Some(Role::Auditor)).await;
    app.mail.set_behavior(SmtpBehavior::RejectsRecipient(550));
    let person = invite_grace(&app).await;
    wait_for_last_email(&app, |email| email.status == EmailStatus::Rejected).await;

    let rows = browser.open("/admin/people?status=rejected").await.texts("tbody tr");
    assert!(matches!(&rows[..], [row] if row.contains(GRACE) && row.contains(REJECTION)), "{rows:?}");
    assert_eq!(browser.open(&person).await.texts(".last-email samp"), [REJECTION]);

    app.mail.set_behavior(SmtpBehavior::Accepts);
    app.services().admin.invitations().resend(&GRACE.parse().expect("an address")).await.expect("an invitation");
    wait_for_last_email(&app, |email| email.status == EmailStatus::Sent).await;
    assert!(browser.open("/admin/people?status=rejected").await.texts("tbody tr").is_empty());
    assert!(browser.open(&person).await.text().contains("Accepted by the mail server"));
}

#[tokio::test]
async fn refused_sender_is_shown_for_the_person_and_in_the_settings_until_a_test_passes() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = sign_in_admin(&app, Some(Role::HelpDesk)).await;
    // Wait for Ada's emails first. If one of them were refused, the mail worker would pause, and the invitation would
    // have to wait.
    wait_for_emails(&app, ADA, "Welcome", 1).await;
    wait_for_emails(&app, ADA, "role", 1).await;

    app.mail.set_behavior(SmtpBehavior::RejectsSender(553, "5.7.1 not owned by user"));
    let person = invite_grace(&app).await;
    wait_for_last_email(&app, |email| email.reply.is_some()).await;
    app.wait_for_mail_outage().await;
    for (path, state) in [(person.as_str(), "Not sent yet, trying again"), (SETTINGS, "Emails cannot be sent")] {
        let text = browser.open(path).await.text();
        assert!(text.contains(state) && text.contains("553 5.7.1 not owned by user"), "{text}");
    }

    app.mail.set_behavior(SmtpBehavior::Accepts);
    let text = send_test(&mut browser, ADA).await.text();
    assert!(text.contains("Test passed") && !text.contains("Emails cannot be sent"), "{text}");
}

#[tokio::test]
async fn test_email_reports_the_reply_and_is_audited() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = sign_in_admin(&app, Some(Role::Administrator)).await;
    let mut inbox = app.mail.inbox("postmaster@example.net");
    let text = send_test(&mut browser, "postmaster@example.net").await.text();
    assert!(text.contains("The mail server accepted a test email"), "{text}");
    assert!(inbox.next().await.subject.to_lowercase().contains("test"));

    app.mail.set_behavior(SmtpBehavior::RejectsRecipient(550));
    let text = send_test(&mut browser, "nobody@example.net").await.text();
    assert!(text.contains("The test email was not sent") && text.contains(REJECTION), "{text}");
    assert!(send_test(&mut browser, "nobody").await.text().contains("That did not work"));

    let log = browser.open("/admin/audit").await.text();
    assert!(log.contains("sent a test email to postmaster@example.net"), "{log}");
    assert!(log.contains("could not send a test email to nobody@example.net"), "{log}");
}

#[tokio::test]
async fn failed_test_email_to_a_person_returns_to_their_page_with_the_reason() {
    let mut app = TestApp::open(Backend::Embedded).await;
    let mut browser = sign_in_admin(&app, Some(Role::HelpDesk)).await;
    let person = invite_grace(&app).await;
    wait_for_last_email(&app, |email| email.status == EmailStatus::Sent).await;
    app.mail.stop().await;

    let page = browser.open(&person).await;
    let text = browser.submit(&page, TEST_PERSON, &[]).await.text();

    assert!(text.contains(GRACE) && text.contains("The test email was not sent"), "{text}");
    assert!(text.contains("Could not be sent") && text.contains("(smtp.url)"), "{text}");
}

#[tokio::test]
async fn auditor_can_neither_see_nor_submit_the_test_forms() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = sign_in_admin(&app, Some(Role::Auditor)).await;
    let person = invite_grace(&app).await;
    let (_, id) = person.split_once('=').expect("an id");

    for (path, form, field) in [(SETTINGS, TEST_ADDRESS, ("address", GRACE)), (&person, TEST_PERSON, ("id", id))] {
        let page = browser.open(path).await;
        assert!(page.status == 200 && !page.has_form(form), "{path}");
        let response = browser.post_form(form, &[field]).await;
        assert!(browser.follow(response).await.text().contains("You do not have permission"), "{form}");
    }
    assert_eq!(app.services().organisation.management.email().status().await.expect("a status").tested_at, None);
}

#[tokio::test]
async fn settings_page_shows_the_values_in_effect_under_their_names() {
    let app = TestApp::with(Backend::Embedded, &[("POSTERN_SESSION_IDLE_TIMEOUT", "45m")]).await;
    let mut browser = sign_in_admin(&app, Some(Role::Auditor)).await;

    let page = browser.open(SETTINGS).await;

    let rows = page.texts(".setting-list > div");
    let value = |name: &str| rows.iter().find(|row| row.ends_with(name)).expect("a row");
    assert!(value("session.idle_timeout").contains("45"), "{rows:?}");
    assert!(value("smtp.url").contains(&app.mail.address.port().to_string()), "{rows:?}");
    for name in page.texts(".setting-list code") {
        assert!(postern_config::SETTINGS.iter().any(|setting| setting.name == name), "{name} is no setting");
    }
}

#[tokio::test]
async fn test_email_of_the_demo_is_shown_in_its_outbox() {
    let app = TestApp::demo(Backend::Embedded).await;
    let mut browser = app.browser();
    let page = browser.open("/admin").await;
    browser.submit(&page, sample_company::CONSOLE, &[]).await;
    assert!(send_test(&mut browser, GRACE).await.text().contains("The test email is in the demo"));
    assert!(browser.open("/outbox").await.text().contains(GRACE));
}
