//! The reasons for which an admin operation is refused.

use postern_core::engine::{self, ProductRefusal};
use postern_core::model::{GroupName, Refusal, Timestamp};
use serde::{Deserialize, Serialize};

use super::problems;
use crate::api::{Problem, ToProblem, problem_kind};
use crate::applications::{HostProblem, InvalidField};
use crate::import::FileProblem;
use crate::ui::FlashRefusal;

/// The maximum number of applications in the store. Every instance keeps them in memory.
pub(super) const MAX_APPLICATIONS: usize = 1_000;

/// The maximum number of groups, for the same reason.
pub(super) const MAX_GROUPS: usize = 5_000;

/// How many problems of a file are reported.
const MAX_PROBLEMS: usize = 40;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum AdminRefusal {
    Shared(Refusal),
    /// The operator has no role, or lacks the permission.
    Forbidden,
    /// The account has a role, but none of its usable keys is confirmed for it.
    KeyNotConfirmed,
    /// The admin token is malformed, unknown or expired, or has ended with its role or key.
    InvalidToken,
    TooManyInvalidTokens {
        until: Timestamp,
    },
    /// An admin token tried to grant a role, confirm a key for one, or enable an account that has one.
    NotWithToken,
    /// Operators change their own factors and address on their own account pages, which ask for the right proof.
    OwnAccount,
    NoAccount,
    /// Several accounts have or had the address.
    Ambiguous,
    /// No account has the address now, and the change is not one for which a former address finds an account.
    FormerAddress,
    NoInvitation,
    /// The person is only invited.
    NeverSignedIn,
    /// The person has the factor that a reminder would ask for.
    NoReminderNeeded,
    /// An action on several people needs a group.
    NoGroupChosen,
    /// The operator may send this invitation again, but not change or revoke it.
    AdministratorsInvitation,
    /// Another account has or had the user name.
    UserNameTaken,
    /// None of the account's keys has the fingerprint.
    UnknownFingerprint,
    NoHardwareToken,
    /// Somebody has the hardware token.
    HardwareTokenAssigned,
    /// The account that was to give the hardware token back does not have it.
    NotTokenAssignee,
    NoAdminToken,
    /// A form that needs a person was submitted without one.
    NobodyChosen,
    NoApplication,
    /// The application is defined in a configuration file.
    ApplicationReadOnly,
    ApplicationNameTaken,
    TooManyApplications,
    InvalidApplication(InvalidField),
    InvalidHost {
        host: String,
        problem: HostProblem,
    },
    /// Browsers would not send the gate's cookie.
    GateNeedsHttps,
    /// The application is a public client, or behind a proxy.
    NoSecret,
    /// The application of this name has the same range of RADIUS clients.
    RadiusClientTaken {
        client: String,
        name: String,
    },
    /// An application has at most two secrets.
    PreviousSecretExists,
    NoPreviousSecret,
    /// The group to change does not exist.
    NoGroup(GroupName),
    NoGroupWithId,
    /// A setting names a group that does not exist.
    UnknownGroup {
        field: String,
        name: GroupName,
    },
    /// The application has changed since the form was shown.
    ApplicationChangedMeanwhile,
    /// A change would no longer do what its preview has shown.
    ChangedSincePreview,
    GroupNameTaken(GroupName),
    /// These applications, and perhaps more, admit the group.
    GroupInUse(Vec<String>),
    /// A configuration file has this name.
    GroupInFile(GroupName),
    TooManyGroups,
    LastAdministrator,
    /// `ldap.url` is not set.
    NoDirectory,
    /// Another directory run is in progress.
    DirectoryBusy,
    /// The account does not follow the directory.
    NotLinked,
    /// The directory sets the account's name.
    NameFromDirectory,
    /// The directory gives the account this group.
    GroupFromDirectory(GroupName),
    /// Only the directory has disabled the account, so no operator can enable it.
    DisabledByDirectory,
    /// The account cannot be deleted while its entry is enabled.
    StillInDirectory,
    /// The mail server did not accept a test email. `reply` is its reply, or why there was none.
    TestEmailFailed {
        reply: String,
    },
    TooManyTestEmails {
        until: Timestamp,
    },
    /// The recipient's mailbox has reached its limit of invitations and reminders.
    TooManyEmails {
        until: Timestamp,
    },
    /// The field of this name is missing or invalid.
    Invalid(String),
    /// This text in a list of groups is not a group name.
    InvalidGroup(String),
    /// The account has the maximum number of groups, hardware tokens or admin tokens.
    TooMany,
    /// Verification has found these problems.
    AuditLogModified(Vec<String>),
    /// Nothing was imported. `more` counts the problems that are not listed.
    InvalidFile {
        problems: Vec<FileProblem>,
        more: usize,
    },
}

pub type UseCaseError = engine::UseCaseError<AdminRefusal>;

pub type Result<T, E = UseCaseError> = std::result::Result<T, E>;

impl AdminRefusal {
    pub(super) fn invalid(field: &str) -> Self {
        Self::Invalid(field.to_owned())
    }

    /// Explains the refusal in the current language.
    pub fn message(&self) -> String {
        match self {
            Self::Forbidden => t!("admin-refusal-forbidden"),
            Self::KeyNotConfirmed => t!("admin-refusal-key-not-confirmed"),
            Self::InvalidToken | Self::TooManyInvalidTokens { .. } => t!("admin-refusal-invalid-token"),
            Self::NotWithToken => t!("admin-refusal-not-with-token"),
            Self::OwnAccount => t!("admin-refusal-own-account"),
            Self::NoAccount | Self::Shared(Refusal::NotEnrolled) => t!("admin-refusal-no-account"),
            Self::Ambiguous => t!("admin-refusal-ambiguous"),
            Self::FormerAddress => t!("admin-refusal-former-address"),
            Self::NoInvitation => t!("admin-refusal-no-invitation"),
            Self::NoGroupChosen => t!("admin-refusal-no-group-chosen"),
            Self::NeverSignedIn => t!("admin-refusal-never-signed-in"),
            Self::NoReminderNeeded => t!("admin-refusal-no-reminder-needed"),
            Self::AdministratorsInvitation => t!("admin-refusal-administrators-invitation"),
            Self::UserNameTaken => t!("import-name-taken"),
            Self::UnknownFingerprint => t!("admin-refusal-unknown-fingerprint"),
            Self::NoHardwareToken => t!("admin-refusal-no-hardware-token"),
            Self::HardwareTokenAssigned => t!("admin-refusal-token-assigned"),
            Self::NotTokenAssignee => t!("admin-refusal-not-token-assignee"),
            Self::NoAdminToken => t!("admin-refusal-no-admin-token"),
            Self::NobodyChosen => t!("admin-refusal-choose-person"),
            Self::NoGroupWithId => t!("admin-refusal-group-deleted"),
            Self::NoApplication => t!("admin-refusal-no-application"),
            Self::ApplicationReadOnly => t!("admin-application-read-only"),
            Self::ApplicationNameTaken => t!("admin-refusal-application-name"),
            Self::TooManyApplications => t!("admin-refusal-too-many-applications", count = MAX_APPLICATIONS),
            Self::InvalidApplication(field) => invalid_because(field.name(), &field.expectation()),
            Self::InvalidHost { host, problem } => invalid_because("hosts", &problem.describe(host)),
            Self::GateNeedsHttps => t!("admin-refusal-gate-needs-https"),
            Self::RadiusClientTaken { client, name } => {
                invalid_because("radius_clients", &t!("application-radius-client-taken", client = client, name = name))
            }
            Self::NoSecret => t!("admin-refusal-no-secret"),
            Self::PreviousSecretExists => t!("admin-refusal-previous-secret"),
            Self::NoPreviousSecret => t!("admin-refusal-no-previous-secret"),
            Self::NoGroup(name) => t!("admin-refusal-no-group", name = name.as_str()),
            Self::ApplicationChangedMeanwhile => t!("admin-refusal-application-changed"),
            Self::ChangedSincePreview => t!("admin-refusal-changed-since-preview"),
            Self::UnknownGroup { field, name } => {
                invalid_because(field, &t!("admin-refusal-no-group", name = name.as_str()))
            }
            Self::GroupNameTaken(name) => t!("admin-refusal-group-name", name = name.as_str()),
            Self::GroupInUse(applications) => t!("admin-refusal-group-in-use", applications = applications.join(", ")),
            Self::GroupInFile(name) => t!("admin-refusal-group-in-file", name = name.as_str()),
            Self::TooManyGroups => t!("admin-refusal-too-many-groups", count = MAX_GROUPS),
            Self::TestEmailFailed { reply } => t!("admin-refusal-test-email-failed", reply = reply),
            Self::TooManyTestEmails { until } => {
                t!("admin-refusal-too-many-test-emails", time = crate::i18n::time::day_and_time(*until))
            }
            Self::TooManyEmails { until } => {
                t!("admin-refusal-too-many-emails", time = crate::i18n::time::day_and_time(*until))
            }
            Self::LastAdministrator => t!("admin-refusal-last-administrator"),
            Self::NoDirectory => t!("admin-refusal-no-directory"),
            Self::DirectoryBusy => t!("admin-refusal-directory-busy"),
            Self::NotLinked => t!("admin-refusal-not-linked"),
            Self::NameFromDirectory => t!("admin-refusal-name-from-directory"),
            Self::GroupFromDirectory(name) => t!("admin-refusal-group-from-directory", name = name.as_str()),
            Self::DisabledByDirectory => t!("admin-refusal-disabled-by-directory"),
            Self::StillInDirectory => t!("admin-refusal-still-in-directory"),
            Self::Invalid(field) | Self::Shared(Refusal::BadSetting(field)) => crate::import::invalid(field),
            Self::InvalidGroup(name) => t!("import-invalid-group", name = name),
            Self::TooMany => t!("admin-refusal-too-many"),
            Self::AuditLogModified(_) => t!("admin-refusal-audit-log"),
            Self::InvalidFile { .. } => t!("admin-refusal-invalid-file"),
            Self::Shared(Refusal::AddressTaken) => t!("admin-refusal-address-taken"),
            Self::Shared(Refusal::AddressReserved | Refusal::AddressReplaced { .. }) => t!("import-address-reserved"),
            Self::Shared(Refusal::AddressNotReserved) => t!("admin-refusal-address-not-reserved"),
            Self::Shared(Refusal::AccountDisabled) => t!("admin-reason-disabled"),
            Self::Shared(other) => t!("admin-refusal-other", code = other.code()),
        }
    }

    /// Returns one line for each problem of a file or of the audit log.
    pub fn details(&self) -> Vec<String> {
        let (problems, more) = match self {
            Self::InvalidFile { problems, more } => (problems, more),
            Self::AuditLogModified(problems) => return problems.clone(),
            _ => return Vec::new(),
        };
        let more = (*more > 0).then(|| t!("import-more-problems", count = more));
        problems.iter().map(ToString::to_string).chain(more).collect()
    }
}

fn invalid_because(field: &str, reason: &str) -> String {
    format!("{} {reason}", crate::import::invalid(field))
}

impl From<Refusal> for AdminRefusal {
    fn from(refusal: Refusal) -> Self {
        Self::Shared(refusal)
    }
}

impl From<Vec<FileProblem>> for AdminRefusal {
    fn from(mut problems: Vec<FileProblem>) -> Self {
        let more = problems.len().saturating_sub(MAX_PROBLEMS);
        problems.truncate(MAX_PROBLEMS);
        Self::InvalidFile { problems, more }
    }
}

impl From<AdminRefusal> for UseCaseError {
    fn from(refusal: AdminRefusal) -> Self {
        Self::Refused(refusal)
    }
}

impl ProductRefusal for AdminRefusal {}

impl FlashRefusal for AdminRefusal {
    fn shared(&self) -> Option<&Refusal> {
        if let Self::Shared(refusal) = self { Some(refusal) } else { None }
    }
}

impl ToProblem for AdminRefusal {
    fn to_problem(&self) -> Problem {
        let kind = match self {
            Self::TooManyInvalidTokens { until } | Self::TooManyTestEmails { until } => {
                return Problem::from(problem_kind::TOO_MANY_REFUSALS).retry_at(*until);
            }
            Self::InvalidToken => problems::INVALID_TOKEN,
            Self::Forbidden
            | Self::NotWithToken
            | Self::KeyNotConfirmed
            | Self::OwnAccount
            | Self::AdministratorsInvitation => problems::FORBIDDEN,
            Self::NoAccount
            | Self::FormerAddress
            | Self::NoInvitation
            | Self::NoHardwareToken
            | Self::NoAdminToken
            | Self::NoGroupWithId
            | Self::NoApplication
            | Self::NoGroup(_)
            | Self::NoPreviousSecret
            | Self::NoDirectory
            | Self::Shared(Refusal::NotEnrolled) => problems::NO_ADMIN_OBJECT,
            Self::Invalid(_)
            | Self::InvalidGroup(_)
            | Self::NoGroupChosen
            | Self::UnknownFingerprint
            | Self::NobodyChosen
            | Self::InvalidApplication(_)
            | Self::InvalidHost { .. }
            | Self::RadiusClientTaken { .. }
            | Self::UnknownGroup { .. }
            | Self::InvalidFile { .. }
            | Self::Shared(Refusal::BadSetting(_)) => problem_kind::BAD_SETTING,
            Self::Ambiguous
            | Self::ApplicationReadOnly
            | Self::ApplicationChangedMeanwhile
            | Self::ChangedSincePreview
            | Self::NeverSignedIn
            | Self::NoReminderNeeded
            | Self::UserNameTaken
            | Self::ApplicationNameTaken
            | Self::TooManyApplications
            | Self::GateNeedsHttps
            | Self::NoSecret
            | Self::PreviousSecretExists
            | Self::GroupNameTaken(_)
            | Self::GroupInUse(_)
            | Self::GroupInFile(_)
            | Self::TooManyGroups
            | Self::HardwareTokenAssigned
            | Self::NotTokenAssignee
            | Self::LastAdministrator
            | Self::DirectoryBusy
            | Self::NotLinked
            | Self::NameFromDirectory
            | Self::GroupFromDirectory(_)
            | Self::DisabledByDirectory
            | Self::StillInDirectory
            | Self::TestEmailFailed { .. }
            | Self::TooManyEmails { .. }
            | Self::TooMany
            | Self::AuditLogModified(_)
            | Self::Shared(_) => problems::ADMIN_CONFLICT,
        };
        Problem::new(kind, [vec![self.message()], self.details()].concat().join(" "))
    }
}
