//! The refusals of the use cases for the list of people.

use postern_web::api::problem_kind::BAD_SETTING;
use postern_web::api::{Problem, ToProblem};
use serde::{Deserialize, Serialize};

use crate::accounts::AccountRefusal;
use crate::email::EmailRefusal;
use crate::error::{AdminError, RequestRefusal, wraps};
use crate::groups::GroupRefusal;
use crate::invitations::InvitationRefusal;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum BulkRefusal {
    Request(RequestRefusal),
    Account(AccountRefusal),
    Email(EmailRefusal),
    Group(GroupRefusal),
    Invitation(InvitationRefusal),
    /// An action on several people needs a group.
    NoGroupChosen,
}

wraps!(BulkRefusal, Account(AccountRefusal), Email(EmailRefusal), Group(GroupRefusal), Invitation(InvitationRefusal));

pub(super) type Result<T, E = AdminError<BulkRefusal>> = std::result::Result<T, E>;

impl BulkRefusal {
    /// Explains the refusal in the current language.
    pub fn message(&self) -> String {
        match self {
            Self::Request(refusal) => refusal.message(),
            Self::Account(refusal) => refusal.message(),
            Self::Email(refusal) => refusal.message(),
            Self::Group(refusal) => refusal.message(),
            Self::Invitation(refusal) => refusal.message(),
            Self::NoGroupChosen => t!("admin-refusal-no-group-chosen"),
        }
    }
}

impl ToProblem for BulkRefusal {
    fn to_problem(&self) -> Problem {
        let kind = match self {
            Self::Request(refusal) => return refusal.to_problem(),
            Self::Account(refusal) => return refusal.to_problem(),
            Self::Email(refusal) => return refusal.to_problem(),
            Self::Group(refusal) => return refusal.to_problem(),
            Self::Invitation(refusal) => return refusal.to_problem(),
            Self::NoGroupChosen => BAD_SETTING,
        };
        Problem::new(kind, self.message())
    }
}
