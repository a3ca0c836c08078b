//! Emails that are ready to send.

use serde::{Deserialize, Serialize};

use super::{EmailAddress, Secret, SessionHandle, Timestamp};

/// An email, rendered and ready to send.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Email {
    /// The recipient.
    pub to: EmailAddress,
    /// The subject line. Secret because it can contain a code.
    pub subject: Secret<String>,
    /// The plain text body.
    pub text: Secret<String>,
    /// The HTML body.
    pub html: Secret<String>,
    /// When the email was rendered.
    pub created_at: Timestamp,
    /// When the email expires. If it is still in the queue at that time, it is dropped.
    pub expires_at: Timestamp,
    /// The session that triggered the email, if any.
    pub requested_by: Option<SessionHandle>,
}
