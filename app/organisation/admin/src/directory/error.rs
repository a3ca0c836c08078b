//! The refusals of the use cases for the directory.

use postern_web::api::{Problem, ToProblem};
use serde::{Deserialize, Serialize};

use crate::error::{AdminError, RequestRefusal, wraps};
use crate::problems::{DIRECTORY_BUSY, NO_DIRECTORY, NOT_LINKED};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum DirectoryRefusal {
    Request(RequestRefusal),
    /// `ldap.url` is not set.
    NotConfigured,
    /// Another directory run is in progress.
    Busy,
    /// The account does not follow the directory.
    NotLinked,
}

wraps!(DirectoryRefusal);

pub(super) type Result<T, E = AdminError<DirectoryRefusal>> = std::result::Result<T, E>;

impl DirectoryRefusal {
    /// Returns the problem type, with an explanation in the current language.
    pub(crate) fn problem(&self) -> Problem {
        match self {
            Self::Request(refusal) => refusal.to_problem(),
            Self::NotConfigured => Problem::new(NO_DIRECTORY, t!("admin-refusal-no-directory")),
            Self::Busy => Problem::new(DIRECTORY_BUSY, t!("admin-refusal-directory-busy")),
            Self::NotLinked => Problem::new(NOT_LINKED, t!("admin-refusal-not-linked")),
        }
    }
}
