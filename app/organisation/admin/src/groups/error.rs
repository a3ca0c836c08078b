//! The refusals of the use cases for groups.

use postern_core::model::GroupName;
use postern_web::api::problem_kind::BAD_SETTING;
use postern_web::api::{Problem, ToProblem};
use serde::{Deserialize, Serialize};

use crate::error::{AdminError, RequestRefusal, wraps};
use crate::problems::{
    GROUP_FROM_DIRECTORY, GROUP_IN_FILE, GROUP_IN_USE, GROUP_NAME_TAKEN, NO_GROUP, TOO_MANY_GROUPS,
    TOO_MANY_MEMBERSHIPS,
};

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
    /// Returns the problem type, with an explanation in the current language.
    pub(crate) fn problem(&self) -> Problem {
        match self {
            Self::Request(refusal) => refusal.to_problem(),
            Self::NotFound(name) => Problem::new(NO_GROUP, t!("admin-refusal-no-group", name = name.as_str())),
            Self::UnknownId => Problem::new(NO_GROUP, t!("admin-refusal-group-deleted")),
            Self::NameTaken(name) => {
                Problem::new(GROUP_NAME_TAKEN, t!("admin-refusal-group-name", name = name.as_str()))
            }
            Self::InUse(applications) => {
                Problem::new(GROUP_IN_USE, t!("admin-refusal-group-in-use", applications = applications.join(", ")))
            }
            Self::InFile(name) => Problem::new(GROUP_IN_FILE, t!("admin-refusal-group-in-file", name = name.as_str())),
            Self::TooMany => Problem::new(TOO_MANY_GROUPS, t!("admin-refusal-too-many-groups", count = MAX_GROUPS)),
            Self::FromDirectory(name) => {
                Problem::new(GROUP_FROM_DIRECTORY, t!("admin-refusal-group-from-directory", name = name.as_str()))
            }
            Self::TooManyMemberships => Problem::new(TOO_MANY_MEMBERSHIPS, t!("admin-refusal-too-many")),
            Self::NoneChosen => Problem::new(BAD_SETTING, t!("admin-refusal-no-group-chosen")),
        }
    }
}
