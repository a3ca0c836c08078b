//! The state of the mail server, and test emails.

use std::time::Duration;

use crate::error::{ManagementRefusal, Result};
use data_encoding::HEXLOWER;
use postern_core::engine::InternalError;
use postern_core::metrics;
use postern_core::model::Permission::{ReadAccounts, SupportAccounts};
use postern_core::model::{Email, EmailAddress, Session, Timestamp};
use postern_core::port::{Mailer, Window};
use postern_identity::accounts::address_of;
use postern_identity::audit::{Action, AuditEvent, AuditSubject};
use postern_identity::i18n;

use super::tables;
use crate::management::Management;
use postern_admin::Admin;

/// The rate limit on the test emails of one admin.
const TEST_EMAILS: Window = Window::new(10, Duration::from_mins(10));

/// How many bytes of the mail server's reply the audit log keeps.
const MAX_AUDITED_REPLY: usize = 200;

/// The mail server's status as recorded in the store, and therefore shared by all instances.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct MailStatus {
    /// When the mail server last accepted an email, to the minute. `None` if it has accepted none in the last 24 hours.
    pub last_sent_at: Option<Timestamp>,
    /// When the mail server last accepted a test email from the console. `None` if it never has.
    pub tested_at: Option<Timestamp>,
}

/// Sends test emails and reminders.
#[derive(Clone)]
pub struct EmailService {
    pub(super) admin: Admin,
}

impl Management {
    /// Returns the use cases for test emails and reminders.
    pub fn email(&self) -> EmailService {
        EmailService { admin: self.admin.clone() }
    }
}

impl EmailService {
    /// Returns when the mail server last accepted any email, and when it last accepted a test email.
    ///
    /// # Errors
    ///
    /// Fails if the admin may not read accounts.
    pub async fn status(&self) -> Result<MailStatus> {
        self.admin.require(ReadAccounts)?;
        let tested_at = InternalError::skip_unreadable(self.admin.backend.get(&tables::email_tested()).await)?;
        Ok(MailStatus { last_sent_at: self.admin.emails.last_sent_at().await?, tested_at })
    }

    /// Sends a test email without going through the queue, and waits for the mail server's reply. If an account has the
    /// address, the email is written in that account's language and is recorded as the last email to the account. In a
    /// demo, the email is shown to `session`.
    ///
    /// # Errors
    ///
    /// Fails with `TestEmailFailed`, which holds the server's reply, and with `TooManyTestEmails` after 10 test emails
    /// in 10 minutes. Also fails if the admin lacks `accounts:support`.
    pub async fn send_test(&self, mailer: &dyn Mailer, to: &EmailAddress, session: Option<&Session>) -> Result<()> {
        self.admin.require(SupportAccounts)?;
        let now = self.admin.now();
        let counter = tables::test_emails(self.admin.actor().id);
        let count = self.admin.backend.count(&counter, &TEST_EMAILS, now).await?;
        count.or_refuse(|until| ManagementRefusal::TooManyTestEmails { until })?;
        let found = self.admin.repository.find_by_address(to, now).await?;
        let stored_spelling = found.as_ref().and_then(|found| address_of(&found.user).ok().flatten());
        let to = stored_spelling.as_ref().unwrap_or(to);
        let subject = found.as_ref().and_then(|found| AuditSubject::new(found.id, &found.user));
        self.admin.transact(async |tx| self.admin.authorise_again(tx).await).await?;

        let language = found.and_then(|found| found.user.account).map_or_else(i18n::current, |it| it.language);
        let email = i18n::with_language(language, || {
            postern_identity::email::test(self.admin.emails.sender(), to.clone(), now)
        });
        let (requested_by, session_expires_at) = session.map(|session| (session.handle, session.expires_at)).unzip();
        // The email expires at once, because a test email is never retried.
        let email = Email { requested_by, session_expires_at, expires_at: now, ..email };
        let id = HEXLOWER.encode(&self.admin.backend.entropy.id::<[u8; 16]>());
        let result = mailer.deliver(&email, &id).await;
        let event = match &result {
            Ok(()) => self.admin.event(Action::TestEmailSent),
            Err(error) => {
                let reply = error.reason();
                self.admin.event(Action::TestEmailFailed).detail(&reply[..reply.floor_char_boundary(MAX_AUDITED_REPLY)])
            }
        };
        // Ignore a failure to record the delivery, so that the admin still sees the result of the test.
        metrics::best_effort(
            "audit event",
            self.admin.audit_log.record(AuditEvent { subject, ..event.address(to) }).await,
        );
        metrics::best_effort("last email", self.admin.editor.record_delivery(&email, result.as_ref().copied()).await);
        result.map_err(|error| ManagementRefusal::TestEmailFailed { reply: error.reason().to_owned() })?;
        metrics::best_effort("passed test email", self.record_passed_test(now).await);
        Ok(())
    }

    async fn record_passed_test(&self, now: Timestamp) -> Result<(), InternalError> {
        self.admin.backend.put(&tables::email_tested(), &now, None).await?;
        self.admin.emails.record_sent().await
    }
}
