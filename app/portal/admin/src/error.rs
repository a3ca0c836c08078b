//! Why a use case refuses an admin, and how that is explained.

use std::str::FromStr;

use postern_applications::{HostProblem, IconImage, InvalidField, InvalidIcon};
use postern_core::engine::{ProductRefusal, UseCaseError};
use postern_core::metrics::best_effort;
use postern_core::model::{EmailPermission, EmailPermissionError, GroupName, Refusal, Timestamp};
use postern_core::rules::limits::MAX_APPS;
use postern_identity::i18n::time::day_and_time;
use postern_identity::import::{FileProblem, invalid, non_blank};
use postern_web::api::problem_kind::{
    ADDRESS_TAKEN, BAD_SETTING, Kind, SECOND_FACTOR_NEEDED, STORE_UNAVAILABLE, TOO_MANY_REFUSALS,
};
use postern_web::api::{InternalErrorKind, Problem, ToProblem};
use postern_web::ui::FlashRefusal;
use serde::{Deserialize, Serialize};

use crate::field::Field;
use crate::import_report::{FileProblems, MAX_PROBLEMS, first_entries};
use crate::limits::{MAX_APPLICATIONS, MAX_GROUPS};
use crate::problems;

/// The error of every use case for admins.
pub type AdminError = UseCaseError<AdminRefusal>;

pub type Result<T, E = AdminError> = std::result::Result<T, E>;

/// Why an admin's request was refused. Unlike an internal error, a refusal is something that the admin can act on.
///
/// A refusal is stored only in flash messages, as JSON and for two minutes. A page ignores a stored refusal that it
/// cannot parse.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum AdminRefusal {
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
    /// A list of groups contains this text, which is not a valid group name.
    InvalidGroup(String),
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

    // Authentication
    /// The account has a role, but no usable console passkey.
    KeyNotConfirmed,
    /// The admin token is malformed, unknown or expired, or its owner has lost their role or the console passkey with
    /// which it was created.
    InvalidToken,
    TooManyInvalidTokens {
        until: Timestamp,
    },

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

    // Admin tokens
    NoAdminToken,
    /// The account has the maximum number of admin tokens.
    TooManyAdminTokens,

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

    // Applications
    /// The admin chose administrators for a new application, but the application has no recipe (setup instructions for
    /// a known product) that says what its admin role is called.
    NoAdminRole,
    NoApplication,
    /// The application is defined in a configuration file.
    ApplicationReadOnly,
    ApplicationNameTaken,
    TooManyApplications,
    InvalidApplication(InvalidField),
    InvalidIcon(InvalidIcon),
    /// The field `who` lists this email address, but no account has it.
    UnknownAddress(String),
    InvalidHost {
        host: String,
        problem: HostProblem,
    },
    /// Another application, called `name`, already has this range of RADIUS clients.
    RadiusClientTaken {
        client: String,
        name: String,
    },
    /// Forward auth needs a portal with HTTPS, because browsers would not send the gate cookie otherwise.
    ForwardAuthNeedsHttps,
    /// The application has no secret, because it is a public client or is behind a proxy.
    NoSecret,
    /// The application still has a previous secret, and can have at most two secrets at a time.
    PreviousSecretExists,
    NoPreviousSecret,
    /// The application has changed since the form was shown.
    ApplicationChanged,

    // The audit log
    /// The integrity check of the audit log has found the listed problems.
    AuditLogModified(Vec<String>),

    // The directory
    /// `ldap.url` is not set.
    NoDirectory,
    /// Another directory run is in progress.
    DirectoryBusy,
    /// The account is not linked to a directory entry.
    NotLinked,

    // Email
    /// The recipient's mailbox has reached its limit of invitations and reminders.
    TooManyEmails {
        until: Timestamp,
    },
    TooManyTestEmails {
        until: Timestamp,
    },
    /// The mail server did not accept a test email. `reply` is its reply, or why there was none.
    TestEmailFailed {
        reply: String,
    },
    /// The person has been invited, but has never signed in.
    NeverSignedIn,
    /// There is no need for a reminder, because the person already has the factor that it would ask for.
    NoReminderNeeded,
    /// The portal holds its emails, so a reminder would reach nobody.
    EmailsHeld,
    /// The person has not added a required second factor in time, and cannot sign in to add one.
    EnrolmentMissed,

    // Groups
    /// The group to change does not exist.
    NoGroup(GroupName),
    UnknownGroupId,
    GroupNameTaken(GroupName),
    /// The group cannot be deleted, because the listed applications use it. The list may be incomplete.
    GroupInUse(Vec<String>),
    /// A configuration file refers to the group by this name.
    GroupInFile(GroupName),
    TooManyGroups,
    /// The account's membership of this group comes from the directory.
    GroupFromDirectory(GroupName),
    /// The account has the maximum number of groups.
    TooManyMemberships,
    /// The admin chose an action on several people that needs a group, but chose no group.
    NoGroupChosen,

    // Hardware tokens
    NoHardwareToken,
    /// The hardware token is already assigned to somebody.
    HardwareTokenAssigned,
    /// The admin tried to take a hardware token back from an account to which it is not assigned.
    NotAssignee,
    /// The admin submitted a form without choosing the person to whom it applies.
    NobodyChosen,
    /// The account has the maximum number of hardware tokens.
    TooManyHardwareTokens,
    /// The account has as many factors of the token's kind as it can use, so its owner could not confirm the token.
    NoRoomForToken,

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

    /// Returns the details of an `InvalidFile`, `Interrupted` or `AuditLogModified` refusal, one per line. Other
    /// refusals have none.
    pub fn details(&self) -> Vec<String> {
        match self {
            Self::InvalidFile(problems) => problems.lines(),
            Self::Interrupted(interruption) => interruption.lines(),
            Self::AuditLogModified(problems) => problems.clone(),
            _ => Vec::new(),
        }
    }

    /// Returns the API's problem type and the message for this refusal. Some `Shared` refusals have no message written
    /// for admins, and those are returned as `Err`.
    #[expect(clippy::too_many_lines, reason = "one arm for each refusal")]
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
            Self::InvalidEndDate(text) if text.is_empty() => (BAD_SETTING, t!("admin-refusal-end-date", "missing")),
            Self::InvalidEndDate(text) => (BAD_SETTING, t!("admin-refusal-end-date", value = text.as_str())),
            Self::EndDateInPast => (BAD_SETTING, t!("admin-refusal-end-date", "in-past")),
            Self::UnknownGroup { field, name } => {
                (BAD_SETTING, invalid_because(field.name(), &t!("admin-refusal-no-group", name = name.as_str())))
            }
            Self::InvalidFile(_) => (BAD_SETTING, t!("admin-refusal-invalid-file")),
            Self::Interrupted(interruption) => {
                let cause = interruption.refusal.as_ref().and_then(|refusal| refusal.describe().ok());
                let message = t!("admin-refusal-interrupted", entry = interruption.stopped_at.as_str());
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

            Self::KeyNotConfirmed => (problems::KEY_NOT_CONFIRMED, t!("admin-refusal-key-not-confirmed")),
            Self::InvalidToken => (problems::INVALID_TOKEN, t!("admin-refusal-invalid-token")),
            Self::TooManyInvalidTokens { .. } => (TOO_MANY_REFUSALS, TOO_MANY_REFUSALS.meaning.to_owned()),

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

            Self::NoAdminToken => (problems::NO_ADMIN_TOKEN, t!("admin-refusal-no-admin-token")),
            Self::TooManyAdminTokens => (problems::TOO_MANY_ADMIN_TOKENS, t!("admin-refusal-too-many")),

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

            Self::NoAdminRole => (BAD_SETTING, invalid_because("admin", &t!("admin-refusal-no-admin-role"))),
            Self::NoApplication => (problems::NO_APPLICATION, t!("admin-refusal-no-application")),
            Self::ApplicationReadOnly => (problems::APPLICATION_READ_ONLY, t!("admin-application-read-only")),
            Self::ApplicationNameTaken => (problems::APPLICATION_NAME_TAKEN, t!("admin-refusal-application-name")),
            Self::TooManyApplications => {
                (problems::TOO_MANY_APPLICATIONS, t!("admin-refusal-too-many-applications", count = MAX_APPLICATIONS))
            }
            Self::InvalidApplication(field) => (BAD_SETTING, invalid_because(field.name(), &field.expectation())),
            Self::InvalidIcon(InvalidIcon::Format) => (BAD_SETTING, t!("admin-refusal-icon-format")),
            Self::InvalidIcon(InvalidIcon::FileSize) => {
                (BAD_SETTING, t!("admin-refusal-icon-file-size", size = IconImage::MAX_KIB))
            }
            Self::InvalidIcon(InvalidIcon::Dimensions) => {
                (BAD_SETTING, t!("admin-refusal-icon-dimensions", pixels = IconImage::MAX_PIXELS))
            }
            Self::UnknownAddress(address) => {
                let reason = t!("admin-refusal-unknown-address", address = address);
                (BAD_SETTING, invalid_because("who", &reason))
            }
            Self::InvalidHost { host, problem } => (BAD_SETTING, invalid_because("hosts", &problem.describe(host))),
            Self::RadiusClientTaken { client, name } => {
                let reason = t!("application-radius-client-taken", client = client, name = name);
                (BAD_SETTING, invalid_because("radius_clients", &reason))
            }
            Self::ForwardAuthNeedsHttps => (problems::HTTPS_REQUIRED, t!("admin-refusal-gate-needs-https")),
            Self::NoSecret => (problems::NO_SECRET, t!("admin-refusal-no-secret")),
            Self::PreviousSecretExists => (problems::PREVIOUS_SECRET_EXISTS, t!("admin-refusal-previous-secret")),
            Self::NoPreviousSecret => (problems::NO_PREVIOUS_SECRET, t!("admin-refusal-no-previous-secret")),
            Self::ApplicationChanged => (problems::APPLICATION_CHANGED, t!("admin-refusal-application-changed")),

            Self::AuditLogModified(_) => (problems::AUDIT_LOG_MODIFIED, t!("admin-refusal-audit-log")),

            Self::NoDirectory => (problems::NO_DIRECTORY, t!("admin-refusal-no-directory")),
            Self::DirectoryBusy => (problems::DIRECTORY_BUSY, t!("admin-refusal-directory-busy")),
            Self::NotLinked => (problems::NOT_LINKED, t!("admin-refusal-not-linked")),

            Self::TooManyEmails { until } => {
                (problems::TOO_MANY_EMAILS, t!("admin-refusal-too-many-emails", time = day_and_time(*until)))
            }
            Self::TooManyTestEmails { until } => {
                (problems::TOO_MANY_TEST_EMAILS, t!("admin-refusal-too-many-test-emails", time = day_and_time(*until)))
            }
            Self::TestEmailFailed { reply } => {
                (problems::TEST_EMAIL_FAILED, t!("admin-refusal-test-email-failed", reply = reply))
            }
            Self::NeverSignedIn => (problems::NEVER_SIGNED_IN, t!("admin-refusal-never-signed-in")),
            Self::NoReminderNeeded => (problems::NO_REMINDER_NEEDED, t!("admin-refusal-no-reminder-needed")),
            Self::EmailsHeld => (BAD_SETTING, t!("admin-refusal-emails-held")),
            Self::EnrolmentMissed => (SECOND_FACTOR_NEEDED, t!("admin-refusal-enrolment-missed")),

            Self::NoGroup(name) => (problems::NO_GROUP, t!("admin-refusal-no-group", name = name.as_str())),
            Self::UnknownGroupId => (problems::NO_GROUP, t!("admin-refusal-group-deleted")),
            Self::GroupNameTaken(name) => {
                (problems::GROUP_NAME_TAKEN, t!("admin-refusal-group-name", name = name.as_str()))
            }
            Self::GroupInUse(applications) => {
                (problems::GROUP_IN_USE, t!("admin-refusal-group-in-use", applications = applications.join(", ")))
            }
            Self::GroupInFile(name) => {
                (problems::GROUP_IN_FILE, t!("admin-refusal-group-in-file", name = name.as_str()))
            }
            Self::TooManyGroups => (problems::TOO_MANY_GROUPS, t!("admin-refusal-too-many-groups", count = MAX_GROUPS)),
            Self::GroupFromDirectory(name) => {
                (problems::GROUP_FROM_DIRECTORY, t!("admin-refusal-group-from-directory", name = name.as_str()))
            }
            Self::TooManyMemberships => (problems::TOO_MANY_MEMBERSHIPS, t!("admin-refusal-too-many")),
            Self::NoGroupChosen => (BAD_SETTING, t!("admin-refusal-no-group-chosen")),

            Self::NoHardwareToken => (problems::NO_HARDWARE_TOKEN, t!("admin-refusal-no-hardware-token")),
            Self::HardwareTokenAssigned => (problems::HARDWARE_TOKEN_ASSIGNED, t!("admin-refusal-token-assigned")),
            Self::NotAssignee => (problems::NOT_THE_ASSIGNEE, t!("admin-refusal-not-token-assignee")),
            Self::NobodyChosen => (BAD_SETTING, t!("admin-refusal-choose-person")),
            Self::TooManyHardwareTokens => (problems::TOO_MANY_HARDWARE_TOKENS, t!("admin-refusal-too-many")),
            Self::NoRoomForToken => {
                (problems::TOO_MANY_HARDWARE_TOKENS, t!("admin-refusal-no-room-for-token", count = MAX_APPS))
            }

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

/// How far a list got before an outage or a concurrent change stopped it. Its entries are stored in order, each in a
/// commit of its own.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Interruption {
    done: Vec<String>,
    stopped_at: String,
    not_done: Vec<String>,
    /// Why the entry `stopped_at` was refused. `None` after an outage, which leaves it open whether that entry was
    /// stored.
    pub refusal: Option<AdminRefusal>,
}

impl Interruption {
    /// Returns the error for a list whose entry number `index` has failed with `error`. `names` names all the entries.
    /// The error of the first entry is returned unchanged, because nothing has been done yet.
    pub fn error_at(index: usize, names: &[String], error: AdminError) -> AdminError {
        if index == 0 {
            return error;
        }
        let list = |names: &[String]| first_entries(names.iter().cloned(), MAX_PROBLEMS);
        let interruption = Self {
            done: list(&names[..index]),
            stopped_at: names[index].clone(),
            not_done: list(&names[index + 1..]),
            refusal: best_effort("rest of a list", error.into_refusal()),
        };
        AdminRefusal::Interrupted(Box::new(interruption)).into()
    }

    fn lines(&self) -> Vec<String> {
        let unknown = || t!("admin-refusal-interrupted", "outage", entry = self.stopped_at.as_str());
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
            Self::TooManyInvalidTokens { until }
            | Self::TooManyUnlocks { until }
            | Self::TooManyEmails { until }
            | Self::TooManyTestEmails { until } => problem.retry_at(*until),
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
            | Self::ApplicationNameTaken
            | Self::InvalidGroup(_)
            | Self::GroupNameTaken(_)
            | Self::GroupInFile(_)
            | Self::EmailPermission(EmailPermissionError::Name) => "name",
            Self::Invalid(field) => field.name(),
            Self::InvalidApplication(InvalidField::LevelFrom) => "date",
            Self::InvalidApplication(InvalidField::RecipeUrl) => "url",
            Self::InvalidApplication(field) => field.name(),
            Self::InvalidHost { .. } => "hosts",
            Self::RadiusClientTaken { .. } => "radius_clients",
            Self::InvalidEndDate(_) | Self::EndDateInPast => "end_date",
            Self::UnknownApprovalCode => "approval_code",
            Self::EmailPermission(EmailPermissionError::PerDay) => "per_day",
            Self::UserNameTaken => "username",
            Self::OutsideAddress | Self::InvalidFile(_) => "address",
            Self::NoHardwareToken | Self::HardwareTokenAssigned => "serial",
            _ => return Vec::new(),
        };
        vec![name.to_owned()]
    }
}

impl From<Refusal> for AdminRefusal {
    fn from(refusal: Refusal) -> Self {
        Self::Shared(refusal)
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

fn invalid_because(field: &str, reason: &str) -> String {
    format!("{} {reason}", invalid(field))
}
