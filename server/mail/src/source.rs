//! The queue worker's interface to the application: it decrypts the email in each job, and records the result of each
//! delivery.

use std::sync::Arc;

use async_trait::async_trait;
use postern_core::engine::InternalError;
use postern_core::metrics::best_effort;
use postern_core::model::{Email, EmailKind, Timestamp, UserId};
use postern_core::port::{DeliveryError, LeasedJob};
use postern_identity::accounts::{AccountEditor, UserRepository};
use postern_identity::email::{DeliveryStatus, EmailQueue};

/// Decrypts queued emails.
#[async_trait]
pub trait EmailSource: Send + Sync + 'static {
    /// Decrypts the job's email. Returns `None` if the email is obsolete.
    ///
    /// # Errors
    ///
    /// Fails if the job is corrupt or rate-limited.
    async fn open(&self, job: &LeasedJob) -> Result<Option<Email>, OpenEmailError>;

    /// Returns whether this instance holds its emails instead of sending them (`mail.hold`).
    fn holds_emails(&self) -> bool {
        false
    }

    /// Returns the account that an email goes to, or `None` if the address belongs to no account and may therefore be
    /// invented.
    async fn recipient_account(&self, email: &Email) -> Option<UserId>;

    /// Called after each delivery.
    async fn on_sent(&self, job: &LeasedJob);

    /// Called after each attempt and when an email expires, before the queue is updated.
    async fn on_status(&self, _email: &Email, _status: DeliveryStatus, _error: Option<&DeliveryError>) {}

    /// Called after each attempt, once the queue has been updated.
    async fn on_attempted(&self, _email: &Email, _result: Result<(), &DeliveryError>) {}

    /// Returns when any instance last delivered an email, to the minute.
    async fn last_sent_at(&self) -> Option<Timestamp> {
        None
    }

    /// Called in each round of the worker. The argument says whether services' requests for email codes should be
    /// refused because of an outage.
    fn set_outage(&self, _has_outage: bool) {}
}

/// Error returned by [`EmailSource::open`].
#[derive(Debug)]
pub enum OpenEmailError {
    Transient(String),
    /// The hourly limit on emails has been reached. This email can be sent at the given time.
    RateLimited(Timestamp),
    /// The job is corrupt or was encrypted with another key.
    Unreadable(String),
}

impl From<InternalError> for OpenEmailError {
    fn from(error: InternalError) -> Self {
        match error {
            InternalError::Unreadable { .. } => Self::Unreadable(error.to_string()),
            error => Self::Transient(error.to_string()),
        }
    }
}

/// The `EmailSource` for the emails that the application has queued.
pub struct QueuedEmails {
    pub emails: EmailQueue,
    pub repository: UserRepository,
    pub editor: Arc<AccountEditor>,
}

#[async_trait]
impl EmailSource for QueuedEmails {
    async fn open(&self, job: &LeasedJob) -> Result<Option<Email>, OpenEmailError> {
        let email = self.emails.open_job(job).await?;
        if email.is_some()
            && let Some(until) = self.emails.next_delivery_at(job.id.lane).await?
        {
            return Err(OpenEmailError::RateLimited(until));
        }
        Ok(email)
    }

    fn holds_emails(&self) -> bool {
        self.emails.holds_emails()
    }

    async fn recipient_account(&self, email: &Email) -> Option<UserId> {
        // Ignore an error, because the store logs its own failures and the next attempt asks again.
        self.repository.recipient_account(email).await.ok().flatten()
    }

    async fn on_sent(&self, job: &LeasedJob) {
        if let Err(error) = self.emails.count_delivery(job.id.lane).await {
            tracing::warn!(target: "postern::mail", %error, "failed to count a delivered email");
        }
    }

    async fn on_status(&self, email: &Email, status: DeliveryStatus, error: Option<&DeliveryError>) {
        if let Some(request) = &email.service_request {
            let smtp_status = error.and_then(DeliveryError::reply_code);
            best_effort("delivery status", self.emails.record_status(request, status, smtp_status).await);
        }
    }

    async fn on_attempted(&self, email: &Email, result: Result<(), &DeliveryError>) {
        if email.kind != EmailKind::ServiceCode {
            best_effort("last email", self.editor.record_delivery(email, result).await);
        }
        if result.is_ok() {
            best_effort("last email", self.emails.record_sent().await);
        }
    }

    async fn last_sent_at(&self) -> Option<Timestamp> {
        self.emails.last_sent_at().await.ok().flatten()
    }

    fn set_outage(&self, has_outage: bool) {
        self.emails.set_outage(has_outage);
    }
}
