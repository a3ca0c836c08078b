//! The refusals of the use cases for the directory.

use postern_web::api::{Problem, ToProblem};
use serde::{Deserialize, Serialize};

use super::problems::{DIRECTORY_BUSY, NO_DIRECTORY, NOT_LINKED};
use crate::error::{AdminError, RequestRefusal, wraps};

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
    /// Explains the refusal in the current language.
    pub fn message(&self) -> String {
        match self {
            Self::Request(refusal) => refusal.message(),
            Self::NotConfigured => t!("admin-refusal-no-directory"),
            Self::Busy => t!("admin-refusal-directory-busy"),
            Self::NotLinked => t!("admin-refusal-not-linked"),
        }
    }
}

impl ToProblem for DirectoryRefusal {
    fn to_problem(&self) -> Problem {
        let kind = match self {
            Self::Request(refusal) => return refusal.to_problem(),
            Self::NotConfigured => NO_DIRECTORY,
            Self::Busy => DIRECTORY_BUSY,
            Self::NotLinked => NOT_LINKED,
        };
        Problem::new(kind, self.message())
    }
}
