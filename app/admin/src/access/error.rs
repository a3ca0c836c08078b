//! Why a session or an admin token is not authorised.

use postern_core::model::Timestamp;
use postern_web::api::problem_kind::TOO_MANY_REFUSALS;
use postern_web::api::{Problem, ToProblem};
use serde::{Deserialize, Serialize};

use super::problems::KEY_NOT_CONFIRMED;
use crate::error::{AdminError, RequestRefusal, wraps};
use crate::problems::INVALID_TOKEN;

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
    /// Explains the refusal in the current language.
    pub fn message(&self) -> String {
        match self {
            Self::Request(refusal) => refusal.message(),
            Self::KeyNotConfirmed => t!("admin-refusal-key-not-confirmed"),
            Self::InvalidToken | Self::TooManyInvalidTokens { .. } => t!("admin-refusal-invalid-token"),
        }
    }
}

impl ToProblem for AccessRefusal {
    fn to_problem(&self) -> Problem {
        let kind = match self {
            Self::Request(refusal) => return refusal.to_problem(),
            Self::TooManyInvalidTokens { until } => return Problem::from(TOO_MANY_REFUSALS).retry_at(*until),
            Self::KeyNotConfirmed => KEY_NOT_CONFIRMED,
            Self::InvalidToken => INVALID_TOKEN,
        };
        Problem::new(kind, self.message())
    }
}
