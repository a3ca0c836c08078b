//! The refusals of the use cases for admin tokens.

use postern_web::api::{Problem, ToProblem};
use serde::{Deserialize, Serialize};

use crate::error::{AdminError, RequestRefusal, wraps};
use crate::problems::{NO_ADMIN_TOKEN, TOO_MANY_ADMIN_TOKENS};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum AdminTokenRefusal {
    Request(RequestRefusal),
    NotFound,
    /// The account has the maximum number of admin tokens.
    TooMany,
}

wraps!(AdminTokenRefusal);

pub(super) type Result<T, E = AdminError<AdminTokenRefusal>> = std::result::Result<T, E>;

impl AdminTokenRefusal {
    /// Returns the problem type, with an explanation in the current language.
    pub(crate) fn problem(&self) -> Problem {
        match self {
            Self::Request(refusal) => refusal.to_problem(),
            Self::NotFound => Problem::new(NO_ADMIN_TOKEN, t!("admin-refusal-no-admin-token")),
            Self::TooMany => Problem::new(TOO_MANY_ADMIN_TOKENS, t!("admin-refusal-too-many")),
        }
    }
}
