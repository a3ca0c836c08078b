//! The refusals of the use cases for the audit log.

use postern_web::api::{Problem, ToProblem};
use serde::{Deserialize, Serialize};

use crate::error::{AdminError, RequestRefusal, wraps};
use crate::problems::AUDIT_LOG_MODIFIED;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum AuditRefusal {
    Request(RequestRefusal),
    /// Verification has found these problems.
    Modified(Vec<String>),
}

wraps!(AuditRefusal);

pub(super) type Result<T, E = AdminError<AuditRefusal>> = std::result::Result<T, E>;

impl AuditRefusal {
    /// Returns the problem type, with an explanation in the current language.
    pub(crate) fn problem(&self) -> Problem {
        match self {
            Self::Request(refusal) => refusal.to_problem(),
            Self::Modified(_) => Problem::new(AUDIT_LOG_MODIFIED, t!("admin-refusal-audit-log")),
        }
    }

    /// Returns one line for each problem of the log.
    pub fn details(&self) -> Vec<String> {
        if let Self::Modified(problems) = self { problems.clone() } else { Vec::new() }
    }
}
