//! Decrypts the emails of queued jobs.

use std::sync::Arc;

use async_trait::async_trait;
use postern_app::Services;
use postern_core::engine::InternalError;
use postern_core::model::{Letter, Timestamp};
use postern_core::port::{Lane, LeasedJob};

/// The source of the emails of queued jobs.
#[async_trait]
pub trait LetterSource: Send + Sync + 'static {
    /// Decrypts the email of a queued job. Returns `None` if the email is obsolete.
    async fn open(&self, job: &LeasedJob) -> Result<Option<Letter>, LetterError>;

    /// Called after each delivered email.
    async fn sent(&self, job: &LeasedJob);
}

/// Error returned when a job has no email that can be sent now.
#[derive(Debug, thiserror::Error)]
pub enum LetterError {
    /// A temporary error: a later attempt may succeed.
    #[error("{0}")]
    NotNow(String),
    /// The hourly limit of emails is reached. The email waits until this time.
    #[error("the portal's ceiling for letters is reached")]
    NotBefore(Timestamp),
    /// The job was not encrypted by this portal, or is damaged.
    #[error("{0}")]
    Unreadable(String),
}

impl From<InternalError> for LetterError {
    fn from(fault: InternalError) -> Self {
        match fault {
            InternalError::Unreadable { .. } => Self::Unreadable(fault.to_string()),
            fault => Self::NotNow(fault.to_string()),
        }
    }
}

/// Decrypts the emails of a portal.
pub struct PortalLetters(pub Arc<Services>);

#[async_trait]
impl LetterSource for PortalLetters {
    async fn open(&self, job: &LeasedJob) -> Result<Option<Letter>, LetterError> {
        if job.id.lane == Lane::Bulk
            && let Some(until) = self.0.emails.next_bulk_email_at().await?
        {
            return Err(LetterError::NotBefore(until));
        }
        Ok(self.0.emails.open_job(job).await?)
    }

    async fn sent(&self, job: &LeasedJob) {
        if job.id.lane == Lane::Bulk
            && let Err(fault) = self.0.emails.count_bulk().await
        {
            tracing::warn!(%fault, "a delivered email could not be counted");
        }
    }
}
