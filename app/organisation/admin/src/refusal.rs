//! A refusal of any area, for callers that use several: the console, the command line and the demo.

use postern_core::model::Refusal;
use postern_web::api::{Problem, ToProblem};
use postern_web::ui::{FlashRefusal, UiError};
use serde::{Deserialize, Serialize};

use super::access::AccessRefusal;
use super::accounts::AccountRefusal;
use super::admin_tokens::AdminTokenRefusal;
use super::api_keys::ApiKeyRefusal;
use super::applications::ApplicationRefusal;
use super::audit::AuditRefusal;
use super::directory::DirectoryRefusal;
use super::email::EmailRefusal;
use super::error::{AdminError, RequestRefusal, wraps};
use super::groups::GroupRefusal;
use super::hardware_tokens::HardwareTokenRefusal;
use super::invitations::InvitationRefusal;

/// Declares [`AdminRefusal`] with one variant for each area.
macro_rules! areas {
    ($($area:ident($refusal:ident),)*) => {
        /// A refusal of any area. Flash messages hold this type, because a page shows the refusals of all its forms.
        #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
        pub enum AdminRefusal {
            Request(RequestRefusal),
            $($area($refusal),)*
        }

        wraps!(AdminRefusal $(, $area($refusal))*);

        impl AdminRefusal {
            /// Returns the problem without the [details](Self::details).
            fn problem(&self) -> Problem {
                match self {
                    Self::Request(refusal) => refusal.to_problem(),
                    $(Self::$area(refusal) => refusal.problem(),)*
                }
            }
        }

        $(impl From<$refusal> for UiError {
            fn from(refusal: $refusal) -> Self {
                AdminRefusal::from(refusal).into()
            }
        })*
    };
}

areas! {
    Access(AccessRefusal),
    Account(AccountRefusal),
    ApiKey(ApiKeyRefusal),
    ApiToken(AdminTokenRefusal),
    Application(ApplicationRefusal),
    Audit(AuditRefusal),
    Directory(DirectoryRefusal),
    Email(EmailRefusal),
    Group(GroupRefusal),
    HardwareToken(HardwareTokenRefusal),
    Invitation(InvitationRefusal),
}

/// The result of a function that calls several areas.
pub type Result<T, E = AdminError<AdminRefusal>> = std::result::Result<T, E>;

impl AdminRefusal {
    /// Explains the refusal in the current language.
    pub fn message(&self) -> String {
        match self {
            // For some of these, the problem has the API's English text.
            Self::Request(refusal) => refusal.message(),
            _ => self.problem().detail,
        }
    }

    /// Returns one line for each problem of a file or of the audit log.
    pub fn details(&self) -> Vec<String> {
        match self {
            Self::Audit(refusal) => refusal.details(),
            Self::HardwareToken(refusal) => refusal.details(),
            Self::Invitation(refusal) => refusal.details(),
            _ => Vec::new(),
        }
    }

    /// Returns whether the admin has to verify their key again.
    pub fn is_step_up(&self) -> bool {
        matches!(self.shared(), Some(Refusal::StepUp { .. }))
    }
}

impl ToProblem for AdminRefusal {
    fn to_problem(&self) -> Problem {
        let mut problem = self.problem();
        problem.detail = [vec![problem.detail], self.details()].concat().join(" ");
        problem
    }
}

impl<R: Clone + Into<AdminRefusal>> ToProblem for AdminError<R> {
    fn to_problem(&self) -> Problem {
        match self {
            Self::Refused(refusal) => refusal.clone().into().to_problem(),
            Self::InternalError(error) => error.to_problem(),
        }
    }
}

impl FlashRefusal for AdminRefusal {
    fn shared(&self) -> Option<&Refusal> {
        if let Self::Request(RequestRefusal::Shared(refusal)) = self { Some(refusal) } else { None }
    }
}

impl From<RequestRefusal> for UiError {
    fn from(refusal: RequestRefusal) -> Self {
        AdminRefusal::from(refusal).into()
    }
}

impl<R: Into<AdminRefusal>> From<AdminError<R>> for UiError {
    fn from(error: AdminError<R>) -> Self {
        match error.map_refusal(R::into) {
            AdminError::Refused(refusal) => refusal.into(),
            AdminError::InternalError(error) => error.into(),
        }
    }
}
