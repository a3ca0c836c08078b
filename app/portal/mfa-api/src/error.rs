//! Errors of the MFA API, and their problem details.
#![warn(clippy::wildcard_enum_match_arm)]

use postern_core::engine::{self, ProductRefusal};
use postern_core::model::{Refusal, Timestamp};
use postern_web::api::{Problem, ToProblem, problem_kind};
use serde::{Deserialize, Serialize};

use super::problems;

/// Why an operation of the MFA API was rejected.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum MfaApiRefusal {
    /// The API key or secret is wrong. Disabled, suspended and rotated keys get the same error, so that a caller cannot
    /// find out the state of a key.
    #[error("the API key or the API secret is wrong, or the key is not active")]
    InvalidCredentials,
    /// The API key does not exist, has expired, or belongs to another address.
    #[error("this API key was not sent to this email address, or it has expired")]
    UnknownApiKey,
    /// The API key already has a secret, and no further secret can be issued.
    #[error("this API key is already activated. Its secret can't be shown again. Request another key")]
    AlreadyActivated,
    /// This API secret has been revoked. Several secrets were issued for the same API key, and the owner has saved or
    /// used a different one.
    #[error("another secret of this API key is already in use")]
    SecretReplaced,
    /// Postern is configured to issue API keys only through an API gateway, and the request lacks the gateway's secret.
    #[error("API keys can only be requested and activated through a gateway")]
    GatewayRequired,
    /// The owner already has the maximum of 50 API keys.
    #[error("this email address has reached the limit of API keys")]
    TooManyApiKeys,
    /// The requested key rotation is impossible. Either the old and new API keys are the same, or one of them has
    /// already been replaced by another key.
    #[error("one of the API keys is already being replaced by another one, or both are the same")]
    RotatedElsewhere,
    /// A key rotation is still moving users to this API key. Until it finishes, the key cannot be deleted, exported or
    /// rotated.
    #[error(
        "one of the API keys is still replacing a third one. Finish that rotation first: send the rotation request \
         again, with that third key as the old key, until no records are left to move"
    )]
    RotationUnfinished,
    /// The API key cannot be deleted yet, because it has received another key's users in a rotation. If that rotation
    /// turns out to be an attacker's work, an administrator needs this key to get the users back.
    #[error("users have moved to this API key from the key {prefix}…")]
    NeededForRecovery {
        /// The first eight characters of the API key that the users came from.
        prefix: String,
    },
    /// Users may have been imported into this API key before, and the operator has not asked to import again.
    #[error(
        "users may already have been imported into this API key, and importing them again would bring back those who \
         have been deleted since. To import anyway, add --again"
    )]
    AlreadyImported,
    /// An administrator has handed the API key over to a new owner, but the former owner still knows its secret.
    /// Knowing the secret is therefore not enough to disable the key, or to rotate it to someone else's key.
    #[error(
        "an API key that was handed over to a new owner cannot replace another key, and can only be replaced by a \
        key of that new owner"
    )]
    HandedOver,
    /// The email address belongs to an account, so the owner must sign in to that account to manage the address's API
    /// keys.
    #[error("verify the email address first, or sign in to its account")]
    AddressHasAccount,
    /// The API key's owner must verify their email address first. An owner who has no account can disable a key only
    /// within 10 minutes of verifying the address.
    #[error("verify the email address first, or sign in to its account")]
    AddressNotProved,
    /// The caller's IP network is rate limited, because it has sent wrong API keys or secrets too often.
    #[error("too many failed requests")]
    TooManyRefusals {
        /// When the rate limit allows the next request.
        until: Timestamp,
    },
    /// No administrator has allowed this API key to send email codes.
    #[error(
        "this API key may not send email codes. An administrator can allow that in the console, or with \
         `postern api-keys allow-email`"
    )]
    EmailNotAllowed,
    /// No administrator has allowed this API key to ask for codes with `"deliver": false`.
    #[error(
        "this API key may not ask for codes with \"deliver\": false. An administrator can allow that in the console, \
         or with `postern api-keys allow-email --return-codes`"
    )]
    ReturningNotAllowed,
    /// The portal has no mail server and cannot send emails, so a service has to deliver its own codes.
    #[error("this portal has no mail server. Ask for the code with \"deliver\": false, and email it yourself")]
    NoMailServer,
    /// The API key has used up today's quota of emails.
    #[error("this API key has reached its daily limit of emails")]
    DailyLimit {
        /// When the quota is reset: the next midnight UTC.
        until: Timestamp,
    },
    /// The mail server is unavailable. No email was queued, and the request does not count against any email limit.
    #[error("the mail server is unavailable")]
    MailOutage,
    /// The email code does not exist, has expired, was already used, or was invalidated.
    #[error("this code is unknown, has expired, was already used or was cancelled. Request a new one")]
    UnknownCode,
    /// The API key has sent no email with this UUID in the last 24 hours.
    #[error("no email was requested with this uuid in the last 24 hours")]
    UnknownEmail,
    /// An email with this UUID went to a different address in the last 24 hours.
    #[error("this uuid was already used for another address. Give each sign-in its own uuid")]
    UuidInUse,
    /// The code with this UUID was returned to the service in the last 24 hours, so Postern does not email it.
    #[error("the code with this uuid was returned to you, so it cannot be emailed. Ask for a new code")]
    CodeWasReturned,
    /// An error that is not specific to the MFA API, such as a wrong code or an email rate limit.
    #[error("refused: {}", .0.code())]
    #[serde(untagged)]
    Shared(Refusal),
}

/// Either an [`MfaApiRefusal`] to report to the caller, or an internal error such as a store failure.
pub type UseCaseError = engine::UseCaseError<MfaApiRefusal>;

/// A result whose error type defaults to [`UseCaseError`].
pub type Result<T, E = engine::UseCaseError<MfaApiRefusal>> = std::result::Result<T, E>;

impl ProductRefusal for MfaApiRefusal {}

impl postern_web::ui::FlashRefusal for MfaApiRefusal {
    fn shared(&self) -> Option<&Refusal> {
        if let Self::Shared(refusal) = self { Some(refusal) } else { None }
    }

    fn fields(&self) -> Vec<String> {
        let credentials = ["key", "secret", "old_key", "old_secret", "new_key", "new_secret"];
        let is_about_them = matches!(self, Self::InvalidCredentials | Self::UnknownApiKey | Self::AlreadyActivated);
        if is_about_them { credentials.map(str::to_owned).into() } else { Vec::new() }
    }
}

impl From<Refusal> for MfaApiRefusal {
    fn from(refusal: Refusal) -> Self {
        Self::Shared(refusal)
    }
}

impl From<MfaApiRefusal> for UseCaseError {
    fn from(refusal: MfaApiRefusal) -> Self {
        Self::Refused(refusal)
    }
}

impl ToProblem for MfaApiRefusal {
    fn to_problem(&self) -> Problem {
        let kind = match self {
            Self::Shared(refusal) => return refusal.to_problem(),
            Self::InvalidCredentials | Self::HandedOver => problems::WRONG_API_CREDENTIALS,
            Self::UnknownApiKey => problems::NO_API_KEY,
            Self::AlreadyActivated | Self::SecretReplaced | Self::AlreadyImported => problems::ALREADY_ACTIVATED,
            Self::GatewayRequired => problems::GATEWAY,
            Self::TooManyApiKeys => problems::TOO_MANY_API_KEYS,
            Self::RotatedElsewhere | Self::RotationUnfinished | Self::NeededForRecovery { .. } => {
                problems::ROTATED_ELSEWHERE
            }
            Self::AddressHasAccount | Self::AddressNotProved => problems::NOT_THE_OWNER,
            Self::EmailNotAllowed | Self::ReturningNotAllowed | Self::NoMailServer => problems::EMAIL_NOT_ALLOWED,
            Self::UnknownCode | Self::UnknownEmail => problem_kind::NO_CODE,
            Self::UuidInUse | Self::CodeWasReturned => problems::UUID_IN_USE,
            Self::DailyLimit { until } => return Problem::from_error(problems::DAILY_LIMIT, self).retry_at(*until),
            Self::MailOutage => return Problem::from_error(problems::MAIL_OUTAGE, self).retry_after(15),
            Self::TooManyRefusals { until } => {
                return Problem::from_error(problem_kind::TOO_MANY_REFUSALS, self).retry_at(*until);
            }
        };
        Problem::from_error(kind, self)
    }
}

impl MfaApiRefusal {
    /// Returns the code of the problem type, such as `no-api-key`, for logs and command output.
    pub fn code(&self) -> &'static str {
        self.to_problem().code()
    }
}

/// Returns the inner refusal if `result` failed with [`MfaApiRefusal::Shared`].
pub const fn shared_refusal<T>(result: &Result<T>) -> Option<&Refusal> {
    if let Err(UseCaseError::Refused(MfaApiRefusal::Shared(refusal))) = result { Some(refusal) } else { None }
}
