//! The refusals of the use cases for invitations.

use postern_identity::import::FileProblem;
use postern_web::api::problem_kind::BAD_SETTING;
use postern_web::api::{Problem, ToProblem};
use serde::{Deserialize, Serialize};

use crate::email::EmailRefusal;
use crate::error::{AdminError, RequestRefusal, wraps};
use crate::groups::GroupRefusal;
use crate::import_report::FileProblems;
use crate::problems::{
    ADMINISTRATORS_INVITATION, CHANGED_SINCE_PREVIEW, NAME_FROM_DIRECTORY, NO_INVITATION, OUTSIDE_ADDRESS,
    USER_NAME_TAKEN,
};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum InvitationRefusal {
    Request(RequestRefusal),
    Email(EmailRefusal),
    Group(GroupRefusal),
    NotFound,
    /// The admin may send this invitation again, but not change or revoke it.
    FromAdministrator,
    /// The admin may invite only at the organisation's domains.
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
    pub(super) fn message(&self) -> String {
        if let Self::Request(refusal) = self { refusal.message() } else { self.problem().detail }
    }

    /// Returns the problem type, with an explanation in the current language.
    pub(crate) fn problem(&self) -> Problem {
        match self {
            Self::Request(refusal) => refusal.to_problem(),
            Self::Email(refusal) => refusal.problem(),
            Self::Group(refusal) => refusal.problem(),
            Self::NotFound => Problem::new(NO_INVITATION, t!("admin-refusal-no-invitation")),
            Self::FromAdministrator => {
                Problem::new(ADMINISTRATORS_INVITATION, t!("admin-refusal-administrators-invitation"))
            }
            Self::OutsideAddress => Problem::new(OUTSIDE_ADDRESS, t!("admin-refusal-outside-address")),
            Self::UserNameTaken => Problem::new(USER_NAME_TAKEN, t!("import-name-taken")),
            Self::NameFromDirectory => Problem::new(NAME_FROM_DIRECTORY, t!("admin-refusal-name-from-directory")),
            Self::EndDateWithRole => Problem::new(BAD_SETTING, t!("admin-refusal-end-date", "role")),
            Self::ChangedSincePreview => Problem::new(CHANGED_SINCE_PREVIEW, t!("admin-refusal-changed-since-preview")),
            Self::InvalidFile(_) => Problem::new(BAD_SETTING, t!("admin-refusal-invalid-file")),
        }
    }

    /// Returns one line for each problem of a file.
    pub fn details(&self) -> Vec<String> {
        if let Self::InvalidFile(problems) = self { problems.lines() } else { Vec::new() }
    }
}

impl From<Vec<FileProblem>> for InvitationRefusal {
    fn from(problems: Vec<FileProblem>) -> Self {
        Self::InvalidFile(FileProblems::new(problems))
    }
}
