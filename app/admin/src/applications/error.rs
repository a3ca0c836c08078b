//! The refusals of the use cases for applications.

use postern_identity::applications::{HostProblem, IconImage, InvalidField, InvalidIcon};
use postern_web::api::problem_kind::BAD_SETTING;
use postern_web::api::{Problem, ToProblem};
use serde::{Deserialize, Serialize};

use super::problems::{
    APPLICATION_CHANGED, APPLICATION_NAME_TAKEN, APPLICATION_READ_ONLY, HTTPS_REQUIRED, NO_APPLICATION,
    NO_PREVIOUS_SECRET, NO_SECRET, PREVIOUS_SECRET_EXISTS, TOO_MANY_APPLICATIONS,
};
use crate::error::{AdminError, RequestRefusal, invalid_because, wraps};
use crate::groups::GroupRefusal;
use crate::problems::CHANGED_SINCE_PREVIEW;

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
    /// Explains the refusal in the current language.
    pub fn message(&self) -> String {
        match self {
            Self::Request(refusal) => refusal.message(),
            Self::Group(refusal) => refusal.message(),
            Self::NoAdminRole => invalid_because("admin", &t!("admin-refusal-no-admin-role")),
            Self::NotFound => t!("admin-refusal-no-application"),
            Self::ReadOnly => t!("admin-application-read-only"),
            Self::NameTaken => t!("admin-refusal-application-name"),
            Self::TooMany => t!("admin-refusal-too-many-applications", count = MAX_APPLICATIONS),
            Self::Invalid(field) => invalid_because(field.name(), &field.expectation()),
            Self::InvalidIcon(InvalidIcon::Format) => t!("admin-refusal-icon-format"),
            Self::InvalidIcon(InvalidIcon::FileSize) => t!("admin-refusal-icon-file-size", size = IconImage::MAX_KIB),
            Self::InvalidIcon(InvalidIcon::Dimensions) => {
                t!("admin-refusal-icon-dimensions", pixels = IconImage::MAX_PIXELS)
            }
            Self::UnknownAddress(address) => {
                invalid_because("who", &t!("admin-refusal-unknown-address", address = address))
            }
            Self::InvalidHost { host, problem } => invalid_because("hosts", &problem.describe(host)),
            Self::RadiusClientTaken { client, name } => {
                invalid_because("radius_clients", &t!("application-radius-client-taken", client = client, name = name))
            }
            Self::GateNeedsHttps => t!("admin-refusal-gate-needs-https"),
            Self::NoSecret => t!("admin-refusal-no-secret"),
            Self::PreviousSecretExists => t!("admin-refusal-previous-secret"),
            Self::NoPreviousSecret => t!("admin-refusal-no-previous-secret"),
            Self::ChangedMeanwhile => t!("admin-refusal-application-changed"),
            Self::ChangedSincePreview => t!("admin-refusal-changed-since-preview"),
        }
    }
}

impl ToProblem for ApplicationRefusal {
    fn to_problem(&self) -> Problem {
        let kind = match self {
            Self::Request(refusal) => return refusal.to_problem(),
            Self::Group(refusal) => return refusal.to_problem(),
            Self::NotFound => NO_APPLICATION,
            Self::ReadOnly => APPLICATION_READ_ONLY,
            Self::NameTaken => APPLICATION_NAME_TAKEN,
            Self::TooMany => TOO_MANY_APPLICATIONS,
            Self::Invalid(_)
            | Self::NoAdminRole
            | Self::InvalidIcon(_)
            | Self::UnknownAddress(_)
            | Self::InvalidHost { .. }
            | Self::RadiusClientTaken { .. } => BAD_SETTING,
            Self::GateNeedsHttps => HTTPS_REQUIRED,
            Self::NoSecret => NO_SECRET,
            Self::PreviousSecretExists => PREVIOUS_SECRET_EXISTS,
            Self::NoPreviousSecret => NO_PREVIOUS_SECRET,
            Self::ChangedMeanwhile => APPLICATION_CHANGED,
            Self::ChangedSincePreview => CHANGED_SINCE_PREVIEW,
        };
        Problem::new(kind, self.message())
    }
}
