//! The refusals of the use cases for admin tokens.

use postern_web::api::{Problem, ToProblem};
use serde::{Deserialize, Serialize};

use super::problems::{NO_ADMIN_TOKEN, TOO_MANY_ADMIN_TOKENS};
use crate::error::{AdminError, RequestRefusal, wraps};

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
    /// Explains the refusal in the current language.
    pub fn message(&self) -> String {
        match self {
            Self::Request(refusal) => refusal.message(),
            Self::NotFound => t!("admin-refusal-no-admin-token"),
            Self::TooMany => t!("admin-refusal-too-many"),
        }
    }
}

impl ToProblem for AdminTokenRefusal {
    fn to_problem(&self) -> Problem {
        let kind = match self {
            Self::Request(refusal) => return refusal.to_problem(),
            Self::NotFound => NO_ADMIN_TOKEN,
            Self::TooMany => TOO_MANY_ADMIN_TOKENS,
        };
        Problem::new(kind, self.message())
    }
}
