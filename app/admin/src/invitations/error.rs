//! The refusals of the use cases for invitations.

use postern_identity::import::FileProblem;
use postern_web::api::problem_kind::BAD_SETTING;
use postern_web::api::{Problem, ToProblem};
use serde::{Deserialize, Serialize};

use super::problems::{ADMINISTRATORS_INVITATION, NO_INVITATION, OUTSIDE_ADDRESS, USER_NAME_TAKEN};
use crate::email::EmailRefusal;
use crate::error::{AdminError, RequestRefusal, wraps};
use crate::groups::GroupRefusal;
use crate::import_report::FileProblems;
use crate::problems::{CHANGED_SINCE_PREVIEW, NAME_FROM_DIRECTORY};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum InvitationRefusal {
    Request(RequestRefusal),
    Email(EmailRefusal),
    Group(GroupRefusal),
    NotFound,
    /// The operator may send this invitation again, but not change or revoke it.
    FromAdministrator,
    /// The operator may invite only at the organisation's domains.
    OutsideAddress,
    /// Another account has or had the user name.
    UserNameTaken,
    /// The directory sets the account's name.
    NameFromDirectory,
    /// The end date of an account with a role needs checks that an invitation does not make.
    EndDateWithRole,
    /// A change would no longer do what its preview has shown.
    ChangedSincePreview,
    /// Nothing was imported.
    InvalidFile(FileProblems),
}

wraps!(InvitationRefusal, Email(EmailRefusal), Group(GroupRefusal));

pub(super) type Result<T, E = AdminError<InvitationRefusal>> = std::result::Result<T, E>;

impl InvitationRefusal {
    /// Explains the refusal in the current language.
    pub fn message(&self) -> String {
        match self {
            Self::Request(refusal) => refusal.message(),
            Self::Email(refusal) => refusal.message(),
            Self::Group(refusal) => refusal.message(),
            Self::NotFound => t!("admin-refusal-no-invitation"),
            Self::FromAdministrator => t!("admin-refusal-administrators-invitation"),
            Self::OutsideAddress => t!("admin-refusal-outside-address"),
            Self::UserNameTaken => t!("import-name-taken"),
            Self::NameFromDirectory => t!("admin-refusal-name-from-directory"),
            Self::EndDateWithRole => t!("admin-refusal-end-date", "role"),
            Self::ChangedSincePreview => t!("admin-refusal-changed-since-preview"),
            Self::InvalidFile(_) => t!("admin-refusal-invalid-file"),
        }
    }

    /// Returns one line for each problem of a file.
    pub fn details(&self) -> Vec<String> {
        if let Self::InvalidFile(problems) = self { problems.lines() } else { Vec::new() }
    }
}

impl ToProblem for InvitationRefusal {
    fn to_problem(&self) -> Problem {
        let kind = match self {
            Self::Request(refusal) => return refusal.to_problem(),
            Self::Email(refusal) => return refusal.to_problem(),
            Self::Group(refusal) => return refusal.to_problem(),
            Self::NotFound => NO_INVITATION,
            Self::FromAdministrator => ADMINISTRATORS_INVITATION,
            Self::OutsideAddress => OUTSIDE_ADDRESS,
            Self::UserNameTaken => USER_NAME_TAKEN,
            Self::NameFromDirectory => NAME_FROM_DIRECTORY,
            Self::ChangedSincePreview => CHANGED_SINCE_PREVIEW,
            Self::EndDateWithRole | Self::InvalidFile(_) => BAD_SETTING,
        };
        Problem::new(kind, [vec![self.message()], self.details()].concat().join(" "))
    }
}

impl From<Vec<FileProblem>> for InvitationRefusal {
    fn from(problems: Vec<FileProblem>) -> Self {
        Self::InvalidFile(FileProblems::new(problems))
    }
}
