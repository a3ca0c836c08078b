//! The refusals of the use cases for hardware tokens.

use postern_identity::import::FileProblem;
use postern_web::api::problem_kind::BAD_SETTING;
use postern_web::api::{Problem, ToProblem};
use serde::{Deserialize, Serialize};

use crate::error::{AdminError, RequestRefusal, wraps};
use crate::import_report::FileProblems;
use crate::problems::{HARDWARE_TOKEN_ASSIGNED, NO_HARDWARE_TOKEN, NOT_THE_ASSIGNEE, TOO_MANY_HARDWARE_TOKENS};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum HardwareTokenRefusal {
    Request(RequestRefusal),
    NotFound,
    /// Somebody has the hardware token.
    Assigned,
    /// The account that was to give the hardware token back does not have it.
    NotAssignee,
    /// A form that needs a person was submitted without one.
    NobodyChosen,
    /// The account has the maximum number of hardware tokens.
    TooMany,
    /// Nothing was imported.
    InvalidFile(FileProblems),
}

wraps!(HardwareTokenRefusal);

pub(super) type Result<T, E = AdminError<HardwareTokenRefusal>> = std::result::Result<T, E>;

impl HardwareTokenRefusal {
    /// Returns the problem type, with an explanation in the current language.
    pub(crate) fn problem(&self) -> Problem {
        match self {
            Self::Request(refusal) => refusal.to_problem(),
            Self::NotFound => Problem::new(NO_HARDWARE_TOKEN, t!("admin-refusal-no-hardware-token")),
            Self::Assigned => Problem::new(HARDWARE_TOKEN_ASSIGNED, t!("admin-refusal-token-assigned")),
            Self::NotAssignee => Problem::new(NOT_THE_ASSIGNEE, t!("admin-refusal-not-token-assignee")),
            Self::NobodyChosen => Problem::new(BAD_SETTING, t!("admin-refusal-choose-person")),
            Self::TooMany => Problem::new(TOO_MANY_HARDWARE_TOKENS, t!("admin-refusal-too-many")),
            Self::InvalidFile(_) => Problem::new(BAD_SETTING, t!("admin-refusal-invalid-file")),
        }
    }

    /// Returns one line for each problem of a file.
    pub fn details(&self) -> Vec<String> {
        if let Self::InvalidFile(problems) = self { problems.lines() } else { Vec::new() }
    }
}

impl From<Vec<FileProblem>> for HardwareTokenRefusal {
    fn from(problems: Vec<FileProblem>) -> Self {
        Self::InvalidFile(FileProblems::new(problems))
    }
}
