//! The refusals that only an organisation has, and how they are explained.

use postern_admin::error::{invalid_because, no_group};
use postern_admin::{AdminError, AdminRefusal};
use postern_applications::{HostProblem, IconImage, InvalidField, InvalidIcon};
use postern_core::engine::InternalError;
use postern_core::model::{GroupName, Refusal, Timestamp};
use postern_core::rules::limits::{MAX_APPLICATIONS, MAX_APPS};
use postern_identity::i18n::time::day_and_time;
use postern_web::api::problem_kind::{BAD_SETTING, Kind, SECOND_FACTOR_NEEDED, TOO_MANY_REFUSALS};
use postern_web::api::{Problem, ToProblem};
use postern_web::ui::{FlashRefusal, UiError};
use serde::{Deserialize, Serialize};

use crate::problems;

pub type Result<T, E = ManagementError> = std::result::Result<T, E>;

/// The error of every use case of an organisation. It mirrors `UseCaseError`, for which the orphan rule would forbid
/// the conversion from an [`AdminError`].
#[derive(Debug)]
pub enum ManagementError {
    Refused(ManagementRefusal),
    InternalError(InternalError),
}

/// Why an admin's request was refused.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, strum::VariantNames)]
pub enum ManagementRefusal {
    // Authentication
    /// The account has a role, but no usable console passkey.
    KeyNotConfirmed,
    /// The admin token is malformed, unknown or expired, or its owner has lost their role or the console passkey with
    /// which it was created.
    InvalidToken,
    TooManyInvalidTokens {
        until: Timestamp,
    },

    // Admin tokens
    NoAdminToken,
    /// The account has the maximum number of admin tokens.
    TooManyAdminTokens,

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
    /// The group cannot be deleted, because the listed applications use it. The list may be incomplete.
    GroupInUse(Vec<String>),
    /// A configuration file refers to the group by this name.
    GroupInFile(GroupName),
    /// The account's membership of this group comes from the directory.
    GroupFromDirectory(GroupName),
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

    /// A refusal that every portal has. It is untagged, so that a page reads a stored `AdminRefusal` as this type too.
    #[serde(untagged)]
    Admin(AdminRefusal),
}

impl ManagementRefusal {
    /// Returns whether the admin has to verify their passkey again.
    pub const fn is_step_up(&self) -> bool {
        matches!(self, Self::Admin(refusal) if refusal.is_step_up())
    }

    /// Explains the refusal in the current language.
    pub fn message(&self) -> String {
        self.describe().map_or_else(AdminRefusal::message, |(_, message)| message)
    }

    /// Returns the lines that follow the message.
    pub fn details(&self) -> Vec<String> {
        match self {
            Self::Admin(refusal) => refusal.details(),
            Self::AuditLogModified(problems) => problems.clone(),
            _ => Vec::new(),
        }
    }

    fn describe(&self) -> Result<(&'static Kind, String), &AdminRefusal> {
        Ok(match self {
            Self::Admin(refusal) => return Err(refusal),

            Self::KeyNotConfirmed => (problems::KEY_NOT_CONFIRMED, t!("admin-refusal-key-not-confirmed")),
            Self::InvalidToken => (problems::INVALID_TOKEN, t!("admin-refusal-invalid-token")),
            Self::TooManyInvalidTokens { .. } => (TOO_MANY_REFUSALS, TOO_MANY_REFUSALS.meaning.to_owned()),

            Self::NoAdminToken => (problems::NO_ADMIN_TOKEN, t!("admin-refusal-no-admin-token")),
            Self::TooManyAdminTokens => (problems::TOO_MANY_ADMIN_TOKENS, t!("admin-refusal-too-many-admin-tokens")),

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

            Self::NoGroup(name) => (problems::NO_GROUP, no_group(name)),
            Self::UnknownGroupId => (problems::NO_GROUP, t!("admin-refusal-group-deleted")),
            Self::GroupInUse(applications) => {
                (problems::GROUP_IN_USE, t!("admin-refusal-group-in-use", applications = applications.join(", ")))
            }
            Self::GroupInFile(name) => {
                (problems::GROUP_IN_FILE, t!("admin-refusal-group-in-file", name = name.as_str()))
            }
            Self::GroupFromDirectory(name) => {
                (problems::GROUP_FROM_DIRECTORY, t!("admin-refusal-group-from-directory", name = name.as_str()))
            }
            Self::NoGroupChosen => (BAD_SETTING, t!("admin-refusal-no-group-chosen")),

            Self::NoHardwareToken => (problems::NO_HARDWARE_TOKEN, t!("admin-refusal-no-hardware-token")),
            Self::HardwareTokenAssigned => (problems::HARDWARE_TOKEN_ASSIGNED, t!("admin-refusal-token-assigned")),
            Self::NotAssignee => (problems::NOT_THE_ASSIGNEE, t!("admin-refusal-not-token-assignee")),
            Self::NobodyChosen => (BAD_SETTING, t!("admin-refusal-choose-person")),
            Self::TooManyHardwareTokens => {
                (problems::TOO_MANY_HARDWARE_TOKENS, t!("admin-refusal-too-many-hardware-tokens"))
            }
            Self::NoRoomForToken => {
                (problems::TOO_MANY_HARDWARE_TOKENS, t!("admin-refusal-no-room-for-token", count = MAX_APPS))
            }
        })
    }
}

impl ToProblem for ManagementRefusal {
    fn to_problem(&self) -> Problem {
        let own = |(kind, message)| Problem::new(kind, [vec![message], self.details()].concat().join(" "));
        let problem = self.describe().map_or_else(AdminRefusal::to_problem, own);
        match self {
            Self::TooManyInvalidTokens { until } | Self::TooManyTestEmails { until } => problem.retry_at(*until),
            _ => problem,
        }
    }
}

impl FlashRefusal for ManagementRefusal {
    fn shared(&self) -> Option<&Refusal> {
        if let Self::Admin(refusal) = self { refusal.shared() } else { None }
    }

    fn fields(&self) -> Vec<String> {
        let name = match self {
            Self::Admin(refusal) => return refusal.fields(),
            Self::ApplicationNameTaken | Self::GroupInFile(_) => "name",
            Self::InvalidApplication(InvalidField::LevelFrom) => "date",
            Self::InvalidApplication(InvalidField::RecipeUrl) => "url",
            Self::InvalidApplication(field) => field.name(),
            Self::InvalidHost { .. } => "hosts",
            Self::RadiusClientTaken { .. } => "radius_clients",
            Self::NoHardwareToken | Self::HardwareTokenAssigned => "serial",
            _ => return Vec::new(),
        };
        vec![name.to_owned()]
    }
}

impl<R: Into<AdminRefusal>> From<R> for ManagementRefusal {
    fn from(refusal: R) -> Self {
        Self::Admin(refusal.into())
    }
}

impl From<ManagementRefusal> for ManagementError {
    fn from(refusal: ManagementRefusal) -> Self {
        Self::Refused(refusal)
    }
}

impl<E: Into<AdminError>> From<E> for ManagementError {
    fn from(error: E) -> Self {
        error.into().into_refusal().map_or_else(Self::InternalError, |refusal| Self::Refused(refusal.into()))
    }
}

impl ManagementError {
    /// Returns the refusal, or else the internal error, which the caller can pass on with `?`.
    pub fn into_refusal(self) -> Result<ManagementRefusal, InternalError> {
        match self {
            Self::Refused(refusal) => Ok(refusal),
            Self::InternalError(error) => Err(error),
        }
    }
}

impl From<ManagementError> for UiError {
    fn from(error: ManagementError) -> Self {
        error.into_refusal().map_or_else(Self::from, Self::from)
    }
}

impl ToProblem for ManagementError {
    fn to_problem(&self) -> Problem {
        match self {
            Self::Refused(refusal) => refusal.to_problem(),
            Self::InternalError(error) => error.to_problem(),
        }
    }
}
