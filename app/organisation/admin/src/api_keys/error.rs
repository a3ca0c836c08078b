//! The refusals of the use cases for API keys.

use postern_core::model::{EmailPermission, EmailPermissionError};
use postern_web::api::problem_kind::BAD_SETTING;
use postern_web::api::{Problem, ToProblem};
use serde::{Deserialize, Serialize};

use crate::error::{AdminError, RequestRefusal, wraps};
use crate::problems::{API_KEY_ENDED, API_KEY_ROTATING, TARGET_DISABLED, UNKNOWN_API_KEY, UNSUITABLE_OWNER};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ApiKeyRefusal {
    Request(RequestRefusal),
    NotFound,
    /// The key was disabled or replaced. That is permanent, unlike a suspension.
    Ended,
    /// The key is the source or the target of an unfinished rotation.
    Rotating,
    /// The account that has or reserves the key's address is disabled.
    OwnerDisabled,
    /// The new owner is not an active account that has proved its address.
    InactiveRecipient,
    /// The account owns the key already.
    SameOwner,
    /// The new owner has the maximum number of keys.
    TooMany,
    EmailPermission(EmailPermissionError),
}

wraps!(ApiKeyRefusal);

pub(super) type Result<T, E = AdminError<ApiKeyRefusal>> = std::result::Result<T, E>;

impl ApiKeyRefusal {
    /// Returns the problem type, with an explanation in the current language.
    pub(crate) fn problem(&self) -> Problem {
        match self {
            Self::Request(refusal) => refusal.to_problem(),
            Self::NotFound => Problem::new(UNKNOWN_API_KEY, t!("admin-refusal-no-api-key")),
            Self::Ended => Problem::new(API_KEY_ENDED, t!("admin-refusal-api-key-ended")),
            Self::Rotating => Problem::new(API_KEY_ROTATING, t!("admin-refusal-api-key-rotating")),
            Self::OwnerDisabled => Problem::new(TARGET_DISABLED, t!("admin-refusal-api-key-owner-disabled")),
            Self::InactiveRecipient => Problem::new(UNSUITABLE_OWNER, t!("admin-refusal-api-key-recipient")),
            Self::SameOwner => Problem::new(UNSUITABLE_OWNER, t!("admin-refusal-api-key-same-owner")),
            Self::TooMany => Problem::new(UNSUITABLE_OWNER, t!("admin-refusal-too-many-api-keys")),
            Self::EmailPermission(EmailPermissionError::Name) => {
                Problem::new(BAD_SETTING, t!("admin-refusal-service-name", max = EmailPermission::MAX_NAME_CHARS))
            }
            Self::EmailPermission(EmailPermissionError::PerDay) => {
                Problem::new(BAD_SETTING, t!("admin-refusal-daily-limit", max = EmailPermission::MAX_PER_DAY))
            }
        }
    }
}
