//! The refusals of the use cases for changes to accounts.

use postern_core::model::Timestamp;
use postern_web::api::problem_kind::BAD_SETTING;
use postern_web::api::{Problem, ToProblem};
use serde::{Deserialize, Serialize};

use crate::email::EmailRefusal;
use crate::error::{AdminError, RequestRefusal, wraps};
use crate::problems::{
    DISABLED_BY_DIRECTORY, END_DATE_PASSED, LAST_ADMINISTRATOR, NAME_FROM_DIRECTORY, OWN_ACCOUNT, STILL_IN_DIRECTORY,
    TOO_MANY_UNLOCKS,
};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum AccountRefusal {
    Request(RequestRefusal),
    Email(EmailRefusal),
    /// Only in the flash messages that Postern 0.4.0 has stored.
    OwnAccount,
    /// None of the account's keys has the approval code.
    #[serde(rename = "UnknownFingerprint")]
    UnknownApprovalCode,
    LastAdministrator,
    /// Nobody extends or removes their own end date.
    OwnEndDate,
    /// The account cannot be enabled until its end date is moved or removed.
    EndDatePassed,
    /// The directory sets the account's name.
    NameFromDirectory,
    /// Only the directory has disabled the account, and its entry is not back.
    DisabledByDirectory,
    /// The account cannot be deleted while its entry is enabled.
    StillInDirectory,
    /// The help desk has reached its daily limit for this account.
    TooManyUnlocks {
        until: Timestamp,
    },
}

wraps!(AccountRefusal, Email(EmailRefusal));

pub(super) type Result<T, E = AdminError<AccountRefusal>> = std::result::Result<T, E>;

impl AccountRefusal {
    /// Returns the problem type, with an explanation in the current language.
    pub(crate) fn problem(&self) -> Problem {
        match self {
            Self::Request(refusal) => refusal.to_problem(),
            Self::Email(refusal) => refusal.problem(),
            Self::OwnAccount => RequestRefusal::OWN_ACCOUNT.to_problem(),
            Self::UnknownApprovalCode => Problem::new(BAD_SETTING, t!("admin-refusal-unknown-approval-code")),
            Self::OwnEndDate => Problem::new(OWN_ACCOUNT, t!("admin-refusal-end-date", "own")),
            Self::EndDatePassed => Problem::new(END_DATE_PASSED, t!("admin-refusal-end-date", "passed")),
            Self::LastAdministrator => Problem::new(LAST_ADMINISTRATOR, t!("admin-refusal-last-administrator")),
            Self::NameFromDirectory => Problem::new(NAME_FROM_DIRECTORY, t!("admin-refusal-name-from-directory")),
            Self::DisabledByDirectory => Problem::new(DISABLED_BY_DIRECTORY, t!("admin-refusal-disabled-by-directory")),
            Self::StillInDirectory => Problem::new(STILL_IN_DIRECTORY, t!("admin-refusal-still-in-directory")),
            Self::TooManyUnlocks { until } => {
                let message =
                    t!("admin-refusal-too-many-unlocks", time = postern_identity::i18n::time::day_and_time(*until));
                Problem::new(TOO_MANY_UNLOCKS, message).retry_at(*until)
            }
        }
    }
}
