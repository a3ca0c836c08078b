//! Why a use case refuses an admin, and how that is explained.

use std::ops::Range;
use std::str::FromStr;

use derive_more::From;
use postern_core::engine::{ProductRefusal, UseCaseError};
use postern_core::metrics::best_effort;
use postern_core::model::{EmailPermission, EmailPermissionError, GroupName, Refusal, Timestamp};
use postern_core::rules::limits::MAX_GROUPS;
use postern_identity::i18n::{self, time::day_and_time};
use postern_identity::import::{FileProblem, invalid, non_blank};
use postern_web::api::problem_kind::{ADDRESS_TAKEN, BAD_SETTING, Kind, STORE_UNAVAILABLE};
use postern_web::api::{InternalErrorKind, Problem, ToProblem};
use postern_web::ui::FlashRefusal;
use serde::{Deserialize, Serialize};

use crate::field::Field;
use crate::import_report::{FileProblems, MAX_PROBLEMS, first_entries};
use crate::problems;

/// The error of every use case for admins.
pub type AdminError = UseCaseError<AdminRefusal>;

pub type Result<T, E = AdminError> = std::result::Result<T, E>;

/// Why an admin's request was refused. Unlike an internal error, a refusal is something that the admin can act on.
///
/// A refusal is stored only in flash messages, as JSON and for two minutes. A page ignores a stored refusal that it
/// cannot parse.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, From)]
pub enum AdminRefusal {
    #[from]
    Shared(Refusal),
    /// The admin has no role, or lacks the permission.
    Forbidden,
    /// An admin token tried to grant a role, or to change an account that has a role. The only change that a token may
    /// make to such an account is to disable it.
    NotWithToken,
    /// The account is the admin's own, and only another admin may make this change.
    OwnAccount,
    NoAccount,
    /// Several accounts have or had the address.
    AmbiguousAccount,
    /// The address is only a former address of an account, and this change needs the account's current address, id or
    /// user name.
    FormerAddress,
    /// The field is missing or invalid.
    Invalid(Field),
    /// This text is not a valid group name.
    InvalidGroup(String),
    /// A list of groups contains this text, which is not a valid group name.
    InvalidGroupInList(String),
    /// This text is not an end date.
    InvalidEndDate(String),
    EndDateInPast,
    /// A setting names a group that does not exist.
    UnknownGroup {
        field: Field,
        name: GroupName,
    },
    /// An imported file has these problems, so nothing was imported.
    InvalidFile(FileProblems),
    /// Only a part of a list was stored.
    Interrupted(Box<Interruption>),
    /// The data has changed since the admin saw the preview (or the plan of a directory run), so confirming would now
    /// have a different result.
    ChangedSincePreview,

    // Accounts
    /// None of the account's passkeys has the approval code that the admin entered.
    UnknownApprovalCode,
    LastAdministrator,
    /// Admins cannot extend or remove their own end date.
    OwnEndDate,
    /// The account cannot be enabled until its end date is moved or removed.
    EndDatePassed,
    /// The directory sets the account's name.
    NameFromDirectory,
    /// The account was disabled by the directory and not by an admin, and its entry is still disabled or missing.
    DisabledByDirectory,
    /// The account cannot be deleted while its entry in the LDAP directory is enabled.
    StillInDirectory,
    /// The help desk has unlocked this account as often as it may in one day.
    TooManyUnlocks {
        until: Timestamp,
    },

    // MFA API keys
    NoApiKey,
    /// The key was disabled or replaced. That is permanent, unlike a suspension.
    ApiKeyEnded,
    /// The key is the old or the new key of an unfinished rotation.
    ApiKeyRotating,
    /// The API key's owner is disabled. The owner is the account that has the key's email address, or reserves it as a
    /// former address.
    OwnerDisabled,
    /// The new owner is not an active account that has proved its address.
    InactiveRecipient,
    /// The account owns the key already.
    SameOwner,
    /// The new owner has the maximum number of keys.
    TooManyApiKeys,
    EmailPermission(EmailPermissionError),

    // Email
    /// The recipient's mailbox has reached its limit of invitations and reminders.
    TooManyEmails {
        until: Timestamp,
    },

    // Groups
    GroupNameTaken(GroupName),
    TooManyGroups,
    /// The account has the maximum number of groups.
    TooManyMemberships,

    // Invitations
    NoInvitation,
    /// This admin may resend the invitation, but not change or revoke it, because it grants something that only an
    /// administrator may grant.
    AdministratorsInvitation,
    /// The address is outside the organisation's domains, and this admin may invite only people within them.
    OutsideAddress,
    /// A file gives people groups or user names, and this admin may give neither.
    ForbiddenColumns,
    /// Another account has or had the user name.
    UserNameTaken,
    /// An invitation cannot set the end date of an account with a role, because that change needs additional checks.
    EndDateWithRole,
}

impl AdminRefusal {
    /// Returns the refusal for an imported file that has problems. The refusal lists the first problems, and only
    /// counts the rest.
    pub fn invalid_file(problems: Vec<FileProblem>) -> Self {
        Self::InvalidFile(FileProblems::new(problems))
    }

    /// Returns whether the admin has to verify their passkey again.
    pub const fn is_step_up(&self) -> bool {
        matches!(self, Self::Shared(Refusal::StepUp { .. }))
    }

    /// Explains the refusal in the current language.
    pub fn message(&self) -> String {
        match self.describe() {
            Ok((_, message)) => message,
            Err(shared) => t!("admin-refusal-other", code = shared.code()),
        }
    }

    /// Returns the details of an `InvalidFile` or `Interrupted` refusal, one per line. Other refusals have none.
    pub fn details(&self) -> Vec<String> {
        match self {
            Self::InvalidFile(problems) => problems.lines(),
            Self::Interrupted(interruption) => interruption.lines(),
            _ => Vec::new(),
        }
    }

    /// Returns the API's problem type and the message for this refusal. Some `Shared` refusals have no message written
    /// for admins, and those are returned as `Err`.
    fn describe(&self) -> Result<(&'static Kind, String), &Refusal> {
        Ok(match self {
            Self::Forbidden => (problems::FORBIDDEN, t!("admin-refusal-forbidden")),
            Self::NotWithToken => (problems::NOT_WITH_TOKEN, t!("admin-refusal-not-with-token")),
            Self::OwnAccount => (problems::OWN_ACCOUNT, t!("admin-refusal-own-account")),
            Self::NoAccount | Self::Shared(Refusal::NotEnrolled) => {
                (problems::NO_ACCOUNT, t!("admin-refusal-no-account"))
            }
            Self::AmbiguousAccount => (problems::AMBIGUOUS_ACCOUNT, t!("admin-refusal-ambiguous")),
            Self::FormerAddress => (problems::FORMER_ADDRESS, t!("admin-refusal-former-address")),
            Self::Invalid(field) => (BAD_SETTING, invalid(field.name())),
            Self::InvalidGroup(name) => (BAD_SETTING, t!("import-invalid-group", name = name)),
            Self::InvalidGroupInList(name) => (BAD_SETTING, t!("import-invalid-group", "in-list", name = name)),
            Self::InvalidEndDate(text) if text.is_empty() => (BAD_SETTING, t!("admin-refusal-end-date", "missing")),
            Self::InvalidEndDate(text) => (BAD_SETTING, t!("admin-refusal-end-date", value = text.as_str())),
            Self::EndDateInPast => (BAD_SETTING, t!("admin-refusal-end-date", "in-past")),
            Self::UnknownGroup { field, name } => (BAD_SETTING, invalid_because(field.name(), &no_group(name))),
            Self::InvalidFile(_) => (BAD_SETTING, t!("admin-refusal-invalid-file")),
            Self::Interrupted(interruption) => {
                let cause = interruption.refusal.as_ref().and_then(|refusal| refusal.describe().ok());
                let message = t!(
                    "admin-refusal-interrupted",
                    entry = interruption.stopped_at.first().cloned().unwrap_or_default(),
                    done = i18n::number(interruption.done_count),
                    total = i18n::number(interruption.total)
                );
                (cause.map_or(STORE_UNAVAILABLE, |(kind, _)| kind), message)
            }
            Self::ChangedSincePreview => (problems::CHANGED_SINCE_PREVIEW, t!("admin-refusal-changed-since-preview")),

            Self::Shared(Refusal::BadSetting(field)) => (BAD_SETTING, invalid(field.name())),
            Self::Shared(Refusal::AddressTaken) => (ADDRESS_TAKEN, t!("admin-refusal-address-taken")),
            Self::Shared(Refusal::AddressReserved | Refusal::AddressReplaced { .. }) => {
                (problems::ADDRESS_RESERVED, t!("import-address-reserved"))
            }
            Self::Shared(Refusal::AddressNotReserved) => {
                (problems::ADDRESS_NOT_RESERVED, t!("admin-refusal-address-not-reserved"))
            }
            Self::Shared(Refusal::AccountDisabled) => (problems::TARGET_DISABLED, t!("admin-reason-disabled")),
            Self::Shared(other) => return Err(other),

            Self::UnknownApprovalCode => (BAD_SETTING, t!("admin-refusal-unknown-approval-code")),
            Self::OwnEndDate => (problems::OWN_ACCOUNT, t!("admin-refusal-end-date", "own")),
            Self::EndDatePassed => (problems::END_DATE_PASSED, t!("admin-refusal-end-date", "passed")),
            Self::LastAdministrator => (problems::LAST_ADMINISTRATOR, t!("admin-refusal-last-administrator")),
            Self::NameFromDirectory => (problems::NAME_FROM_DIRECTORY, t!("admin-refusal-name-from-directory")),
            Self::DisabledByDirectory => (problems::DISABLED_BY_DIRECTORY, t!("admin-refusal-disabled-by-directory")),
            Self::StillInDirectory => (problems::STILL_IN_DIRECTORY, t!("admin-refusal-still-in-directory")),
            Self::TooManyUnlocks { until } => {
                (problems::TOO_MANY_UNLOCKS, t!("admin-refusal-too-many-unlocks", time = day_and_time(*until)))
            }

            Self::NoApiKey => (problems::UNKNOWN_API_KEY, t!("admin-refusal-no-api-key")),
            Self::ApiKeyEnded => (problems::API_KEY_ENDED, t!("admin-refusal-api-key-ended")),
            Self::ApiKeyRotating => (problems::API_KEY_ROTATING, t!("admin-refusal-api-key-rotating")),
            Self::OwnerDisabled => (problems::TARGET_DISABLED, t!("admin-refusal-api-key-owner-disabled")),
            Self::InactiveRecipient => (problems::UNSUITABLE_OWNER, t!("admin-refusal-api-key-recipient")),
            Self::SameOwner => (problems::UNSUITABLE_OWNER, t!("admin-refusal-api-key-same-owner")),
            Self::TooManyApiKeys => (problems::UNSUITABLE_OWNER, t!("admin-refusal-too-many-api-keys")),
            Self::EmailPermission(EmailPermissionError::Name) => {
                (BAD_SETTING, t!("admin-refusal-service-name", max = EmailPermission::MAX_NAME_CHARS))
            }
            Self::EmailPermission(EmailPermissionError::PerDay) => {
                (BAD_SETTING, t!("admin-refusal-daily-limit", max = EmailPermission::MAX_PER_DAY))
            }

            Self::TooManyEmails { until } => {
                (problems::TOO_MANY_EMAILS, t!("admin-refusal-too-many-emails", time = day_and_time(*until)))
            }
            Self::GroupNameTaken(name) => {
                (problems::GROUP_NAME_TAKEN, t!("admin-refusal-group-name", name = name.as_str()))
            }
            Self::TooManyGroups => (problems::TOO_MANY_GROUPS, t!("admin-refusal-too-many-groups", count = MAX_GROUPS)),
            Self::TooManyMemberships => (problems::TOO_MANY_MEMBERSHIPS, t!("admin-refusal-too-many")),
            Self::NoInvitation => (problems::NO_INVITATION, t!("admin-refusal-no-invitation")),
            Self::AdministratorsInvitation => {
                (problems::ADMINISTRATORS_INVITATION, t!("admin-refusal-administrators-invitation"))
            }
            Self::OutsideAddress => (problems::OUTSIDE_ADDRESS, t!("admin-refusal-outside-address")),
            Self::ForbiddenColumns => (problems::FORBIDDEN, t!("admin-refusal-forbidden-columns")),
            Self::UserNameTaken => (problems::USER_NAME_TAKEN, t!("import-name-taken")),
            Self::EndDateWithRole => (BAD_SETTING, t!("admin-refusal-end-date", "role")),
        })
    }
}

/// How far a list got before an outage or a concurrent change stopped it. Its entries are stored in order, in
/// [batches](crate::batches).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Interruption {
    /// How many entries were stored, and how many the list has. The lists below name only the first few.
    done_count: usize,
    total: usize,
    done: Vec<String>,
    /// The batch that has failed.
    stopped_at: Vec<String>,
    not_done: Vec<String>,
    /// Why the entry in `stopped_at` was refused. `None` after an outage, which leaves it open whether that batch was
    /// stored.
    pub refusal: Option<AdminRefusal>,
}

impl Interruption {
    /// Returns the error for a list whose entries in `batch` have failed with `error`. `names` names all the entries.
    /// The error of the first batch is returned unchanged, because nothing has been done yet.
    pub(crate) fn error_at(batch: Range<usize>, names: &[String], error: AdminError) -> AdminError {
        if batch.start == 0 {
            return error;
        }
        let list = |names: &[String]| first_entries(names.iter().cloned(), MAX_PROBLEMS);
        let interruption = Self {
            done_count: batch.start,
            total: names.len(),
            done: list(&names[..batch.start]),
            not_done: list(&names[batch.end..]),
            stopped_at: names[batch].to_vec(),
            refusal: best_effort("rest of a list", error.into_refusal()),
        };
        AdminRefusal::Interrupted(Box::new(interruption)).into()
    }

    fn lines(&self) -> Vec<String> {
        let unknown = || t!("admin-refusal-interrupted", "outage", entries = self.stopped_at.join(", "));
        let mut lines = vec![
            self.refusal.as_ref().map_or_else(unknown, AdminRefusal::message),
            t!("admin-refusal-interrupted", "done", entries = self.done.join(", ")),
        ];
        if !self.not_done.is_empty() {
            lines.push(t!("admin-refusal-interrupted", "not-done", entries = self.not_done.join(", ")));
        }
        lines
    }
}

impl ToProblem for AdminRefusal {
    fn to_problem(&self) -> Problem {
        let problem = match self.describe() {
            Ok((kind, message)) => Problem::new(kind, [vec![message], self.details()].concat().join(" ")),
            Err(shared) => shared.to_problem(),
        };

        match self {
            Self::TooManyUnlocks { until } | Self::TooManyEmails { until } => problem.retry_at(*until),
            Self::Interrupted(it) if it.refusal.is_none() => problem.retry_after(InternalErrorKind::RETRY_AFTER),
            _ => problem,
        }
    }
}

impl ProductRefusal for AdminRefusal {}

impl FlashRefusal for AdminRefusal {
    fn shared(&self) -> Option<&Refusal> {
        if let Self::Shared(refusal) = self { Some(refusal) } else { None }
    }

    fn fields(&self) -> Vec<String> {
        let name = match self {
            Self::Invalid(Field::DisplayName)
            | Self::NameFromDirectory
            | Self::InvalidGroup(_)
            | Self::GroupNameTaken(_)
            | Self::EmailPermission(EmailPermissionError::Name) => "name",
            Self::Invalid(field) => field.name(),
            Self::InvalidEndDate(_) | Self::EndDateInPast => "end_date",
            Self::UnknownApprovalCode => "approval_code",
            Self::EmailPermission(EmailPermissionError::PerDay) => "per_day",
            Self::UserNameTaken => "username",
            Self::OutsideAddress | Self::InvalidFile(_) => "address",
            _ => return Vec::new(),
        };
        vec![name.to_owned()]
    }
}

impl From<AdminRefusal> for AdminError {
    fn from(refusal: AdminRefusal) -> Self {
        Self::Refused(refusal)
    }
}

/// Parses the value of a field.
///
/// # Errors
///
/// `Invalid` if the trimmed text is not a `T`.
pub fn parse<T: FromStr>(text: &str, field: Field) -> Result<T, AdminRefusal> {
    text.trim().parse().map_err(|_| AdminRefusal::Invalid(field))
}

/// Reads a field that may be missing or blank. Fails with `Invalid` if `read` rejects its trimmed text.
pub(crate) fn read_optional<T>(
    text: Option<&String>,
    field: Field,
    read: impl FnOnce(&str) -> Option<T>,
) -> Result<Option<T>, AdminRefusal> {
    non_blank(text).map(|text| read(text).ok_or(AdminRefusal::Invalid(field))).transpose()
}

/// Says that a field is invalid, and why.
pub fn invalid_because(field: &str, reason: &str) -> String {
    format!("{} {reason}", invalid(field))
}

/// Says that there is no group of this name.
pub fn no_group(name: &GroupName) -> String {
    t!("admin-refusal-no-group", name = name.as_str())
}
