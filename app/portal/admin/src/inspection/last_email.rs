//! The delivery status of the last email to a person, for admins to see.

use postern_core::model::{EmailKind, Rfc3339, Timestamp};
use postern_identity::accounts::records::{EmailOutcome, EmailRecord};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The last email to a person's current address.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct LastEmail {
    /// `code`, `invitation`, `reminder`, `notification`, `api-key` or `test`.
    #[schema(value_type = String, example = "invitation")]
    pub kind: EmailKind,
    /// Whether the email was sent, is still waiting or has failed.
    pub status: EmailStatus,
    /// When the email reached this status.
    #[schema(value_type = String)]
    pub at: Rfc3339,
    /// The mail server's reply, without addresses, codes and links, or why the server could not be reached. Null unless
    /// an attempt has failed.
    #[schema(example = "550 5.1.1 no such user")]
    pub reply: Option<String>,
}

/// What happened to an email.
///
/// - `sent`: the mail server accepted it.
/// - `waiting`: it is queued, or will be tried again.
/// - `rejected`: the mail server refused it permanently.
/// - `expired`: no attempt succeeded in time.
/// - `held`: the portal has no mail server, and the operator can read the email with `postern mail show`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "lowercase")]
pub enum EmailStatus {
    Sent,
    Waiting,
    Rejected,
    Expired,
    Held,
}

impl LastEmail {
    pub(crate) fn new(EmailRecord { kind, expires_at, outcome, at, .. }: EmailRecord, now: Timestamp) -> Self {
        let (status, at, reply) = match outcome {
            EmailOutcome::Sent => (EmailStatus::Sent, at, None),
            EmailOutcome::Held => (EmailStatus::Held, at, None),
            EmailOutcome::Rejected(reply) => (EmailStatus::Rejected, at, Some(reply)),
            EmailOutcome::Waiting(reply) if now < expires_at => (EmailStatus::Waiting, at, reply),
            EmailOutcome::Waiting(reply) => (EmailStatus::Expired, expires_at, reply),
        };
        Self { kind, status, at: at.rfc3339(), reply }
    }
}
