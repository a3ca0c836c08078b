//! Emails that are ready to send.

use serde::{Deserialize, Serialize};

use super::{ApiKeyId, EmailAddress, Secret, SessionHandle, SubjectId, Timestamp};

/// An email, rendered and ready to send.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Email {
    /// What the email is for.
    pub kind: EmailKind,
    /// The recipient.
    pub to: EmailAddress,
    /// Where replies go, if not to the sender.
    pub reply_to: Option<EmailAddress>,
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
    /// When the session in `requested_by` expires, if known. The demo deletes the email from its inbox by that time.
    pub session_expires_at: Option<Timestamp>,
    /// The call of the MFA API that triggered the email, if any.
    pub service_request: Option<Box<ServiceRequest>>,
}

/// Identifies a service's request for an email code, in the log and in the store.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ServiceRequest {
    /// The API key that made the request.
    pub api_key: ApiKeyId,
    /// The API key's [email scope](super::ApiKeyRecord::email_scope), which is the id under which its emails are
    /// counted.
    pub scope: ApiKeyId,
    /// The uuid of the code.
    pub uuid: SubjectId,
    /// The number of this email among those sent for the same uuid, starting at 1.
    pub number: u32,
    /// The `X-Request-Id` of the response.
    pub request_id: Option<String>,
}

/// What an email is for. Unlike the subject, which can contain a code, this may be shown to administrators.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum EmailKind {
    /// A one-time code.
    Code,
    /// An invitation.
    Invitation,
    /// A request to add a factor.
    Reminder,
    /// News about an account.
    #[default]
    Notification,
    /// A new API key.
    ApiKey,
    /// A test of the delivery.
    Test,
    /// A code that a service sends to one of its own users through the MFA API. The recipient is unrelated to any
    /// Postern account.
    ServiceCode,
}
