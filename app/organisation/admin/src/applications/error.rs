//! The refusals of the use cases for applications.

use postern_identity::applications::{HostProblem, IconImage, InvalidField, InvalidIcon};
use postern_web::api::problem_kind::BAD_SETTING;
use postern_web::api::{Problem, ToProblem};
use serde::{Deserialize, Serialize};

use crate::error::{AdminError, RequestRefusal, invalid_because, wraps};
use crate::groups::GroupRefusal;
use crate::problems::{
    APPLICATION_CHANGED, APPLICATION_NAME_TAKEN, APPLICATION_READ_ONLY, CHANGED_SINCE_PREVIEW, HTTPS_REQUIRED,
    NO_APPLICATION, NO_PREVIOUS_SECRET, NO_SECRET, PREVIOUS_SECRET_EXISTS, TOO_MANY_APPLICATIONS,
};

/// The maximum number of applications in the store. Every instance keeps them in memory.
pub(super) const MAX_APPLICATIONS: usize = 1_000;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ApplicationRefusal {
    Request(RequestRefusal),
    /// The group of its administrators cannot be created or joined.
    Group(GroupRefusal),
    /// Administrators were chosen, but no recipe names their role.
    NoAdminRole,
    NotFound,
    /// The application is defined in a configuration file.
    ReadOnly,
    NameTaken,
    TooMany,
    Invalid(InvalidField),
    InvalidIcon(InvalidIcon),
    /// No account has this address, which is an entry of `who`.
    UnknownAddress(String),
    InvalidHost {
        host: String,
        problem: HostProblem,
    },
    /// The application of this name has the same range of RADIUS clients.
    RadiusClientTaken {
        client: String,
        name: String,
    },
    /// Browsers would not send the gate's cookie.
    GateNeedsHttps,
    /// The application is a public client, or behind a proxy.
    NoSecret,
    /// An application has at most two secrets.
    PreviousSecretExists,
    NoPreviousSecret,
    /// The application has changed since the form was shown.
    ChangedMeanwhile,
    /// A change would no longer do what its preview has shown.
    ChangedSincePreview,
}

wraps!(ApplicationRefusal, Group(GroupRefusal));

pub(super) type Result<T, E = AdminError<ApplicationRefusal>> = std::result::Result<T, E>;

impl ApplicationRefusal {
    /// Returns the problem type, with an explanation in the current language.
    pub(crate) fn problem(&self) -> Problem {
        match self {
            Self::Request(refusal) => refusal.to_problem(),
            Self::Group(refusal) => refusal.problem(),
            Self::NoAdminRole => {
                Problem::new(BAD_SETTING, invalid_because("admin", &t!("admin-refusal-no-admin-role")))
            }
            Self::NotFound => Problem::new(NO_APPLICATION, t!("admin-refusal-no-application")),
            Self::ReadOnly => Problem::new(APPLICATION_READ_ONLY, t!("admin-application-read-only")),
            Self::NameTaken => Problem::new(APPLICATION_NAME_TAKEN, t!("admin-refusal-application-name")),
            Self::TooMany => {
                Problem::new(TOO_MANY_APPLICATIONS, t!("admin-refusal-too-many-applications", count = MAX_APPLICATIONS))
            }
            Self::Invalid(field) => Problem::new(BAD_SETTING, invalid_because(field.name(), &field.expectation())),
            Self::InvalidIcon(InvalidIcon::Format) => Problem::new(BAD_SETTING, t!("admin-refusal-icon-format")),
            Self::InvalidIcon(InvalidIcon::FileSize) => {
                Problem::new(BAD_SETTING, t!("admin-refusal-icon-file-size", size = IconImage::MAX_KIB))
            }
            Self::InvalidIcon(InvalidIcon::Dimensions) => {
                Problem::new(BAD_SETTING, t!("admin-refusal-icon-dimensions", pixels = IconImage::MAX_PIXELS))
            }
            Self::UnknownAddress(address) => {
                let reason = t!("admin-refusal-unknown-address", address = address);
                Problem::new(BAD_SETTING, invalid_because("who", &reason))
            }
            Self::InvalidHost { host, problem } => {
                Problem::new(BAD_SETTING, invalid_because("hosts", &problem.describe(host)))
            }
            Self::RadiusClientTaken { client, name } => {
                let reason = t!("application-radius-client-taken", client = client, name = name);
                Problem::new(BAD_SETTING, invalid_because("radius_clients", &reason))
            }
            Self::GateNeedsHttps => Problem::new(HTTPS_REQUIRED, t!("admin-refusal-gate-needs-https")),
            Self::NoSecret => Problem::new(NO_SECRET, t!("admin-refusal-no-secret")),
            Self::PreviousSecretExists => Problem::new(PREVIOUS_SECRET_EXISTS, t!("admin-refusal-previous-secret")),
            Self::NoPreviousSecret => Problem::new(NO_PREVIOUS_SECRET, t!("admin-refusal-no-previous-secret")),
            Self::ChangedMeanwhile => Problem::new(APPLICATION_CHANGED, t!("admin-refusal-application-changed")),
            Self::ChangedSincePreview => Problem::new(CHANGED_SINCE_PREVIEW, t!("admin-refusal-changed-since-preview")),
        }
    }
}
