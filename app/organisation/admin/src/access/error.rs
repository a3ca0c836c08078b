//! Why a session or an admin token is not authorised.

use postern_core::model::Timestamp;
use postern_web::api::problem_kind::TOO_MANY_REFUSALS;
use postern_web::api::{Problem, ToProblem};
use serde::{Deserialize, Serialize};

use crate::error::{AdminError, RequestRefusal, wraps};
use crate::problems::{INVALID_TOKEN, KEY_NOT_CONFIRMED};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum AccessRefusal {
    Request(RequestRefusal),
    /// The account has a role, but none of its usable keys is confirmed for it.
    KeyNotConfirmed,
    /// The admin token is malformed, unknown or expired, or has ended with its role or key.
    InvalidToken,
    TooManyInvalidTokens {
        until: Timestamp,
    },
}

wraps!(AccessRefusal);

pub(super) type Result<T, E = AdminError<AccessRefusal>> = std::result::Result<T, E>;

impl AccessRefusal {
    /// Returns the problem type, with an explanation in the current language.
    pub(crate) fn problem(&self) -> Problem {
        match self {
            Self::Request(refusal) => refusal.to_problem(),
            Self::KeyNotConfirmed => Problem::new(KEY_NOT_CONFIRMED, t!("admin-refusal-key-not-confirmed")),
            Self::InvalidToken => Problem::new(INVALID_TOKEN, t!("admin-refusal-invalid-token")),
            Self::TooManyInvalidTokens { until } => Problem::from(TOO_MANY_REFUSALS).retry_at(*until),
        }
    }
}
