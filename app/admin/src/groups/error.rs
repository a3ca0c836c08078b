//! The refusals of the use cases for groups.

use postern_core::model::GroupName;
use postern_web::api::problem_kind::BAD_SETTING;
use postern_web::api::{Problem, ToProblem};
use serde::{Deserialize, Serialize};

use super::problems::{
    GROUP_FROM_DIRECTORY, GROUP_IN_FILE, GROUP_IN_USE, GROUP_NAME_TAKEN, NO_GROUP, TOO_MANY_GROUPS,
    TOO_MANY_MEMBERSHIPS,
};
use crate::error::{AdminError, RequestRefusal, wraps};

/// The maximum number of groups. Every instance keeps them in memory.
pub(crate) const MAX_GROUPS: usize = 5_000;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum GroupRefusal {
    Request(RequestRefusal),
    /// The group to change does not exist.
    NotFound(GroupName),
    UnknownId,
    NameTaken(GroupName),
    /// These applications, and perhaps more, admit the group.
    InUse(Vec<String>),
    /// A configuration file has this name.
    InFile(GroupName),
    TooMany,
    /// The directory gives the account this group.
    FromDirectory(GroupName),
    /// The account has the maximum number of groups.
    TooManyMemberships,
    /// An action on several people needs a group.
    NoneChosen,
}

wraps!(GroupRefusal);

pub(super) type Result<T, E = AdminError<GroupRefusal>> = std::result::Result<T, E>;

impl GroupRefusal {
    /// Explains the refusal in the current language.
    pub fn message(&self) -> String {
        match self {
            Self::Request(refusal) => refusal.message(),
            Self::NotFound(name) => t!("admin-refusal-no-group", name = name.as_str()),
            Self::UnknownId => t!("admin-refusal-group-deleted"),
            Self::NameTaken(name) => t!("admin-refusal-group-name", name = name.as_str()),
            Self::InUse(applications) => t!("admin-refusal-group-in-use", applications = applications.join(", ")),
            Self::InFile(name) => t!("admin-refusal-group-in-file", name = name.as_str()),
            Self::TooMany => t!("admin-refusal-too-many-groups", count = MAX_GROUPS),
            Self::FromDirectory(name) => t!("admin-refusal-group-from-directory", name = name.as_str()),
            Self::TooManyMemberships => t!("admin-refusal-too-many"),
            Self::NoneChosen => t!("admin-refusal-no-group-chosen"),
        }
    }
}

impl ToProblem for GroupRefusal {
    fn to_problem(&self) -> Problem {
        let kind = match self {
            Self::Request(refusal) => return refusal.to_problem(),
            Self::NotFound(_) | Self::UnknownId => NO_GROUP,
            Self::NameTaken(_) => GROUP_NAME_TAKEN,
            Self::InUse(_) => GROUP_IN_USE,
            Self::InFile(_) => GROUP_IN_FILE,
            Self::TooMany => TOO_MANY_GROUPS,
            Self::FromDirectory(_) => GROUP_FROM_DIRECTORY,
            Self::TooManyMemberships => TOO_MANY_MEMBERSHIPS,
            Self::NoneChosen => BAD_SETTING,
        };
        Problem::new(kind, self.message())
    }
}
