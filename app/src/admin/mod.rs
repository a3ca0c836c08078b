//! Administration. The console (`/admin`), the API (`/api/v1/admin`) and the command line call the same use cases of
//! [`AdminService`], which checks the permissions of its operator.
//!
//! | file | contents |
//! |---|---|
//! | `operator`, `access` | who the operator is: the command line, a session with a role, or an admin token |
//! | `service`, `roles`, `operation` | changing accounts and their roles |
//! | `inspect`, `views` | listing and diagnosing accounts |
//! | `applications`, `impact`, `groups` | changing who may open what, and whom that affects |
//! | `invitations`, `hardware_tokens`, `audit` | the other use cases |
//! | `invitees` | reading the people to invite from forms and files |
//! | `console`, `api`, `api_applications` | pages and JSON routes |
//! | `status_api`, `auth`, `log_filter` | the status routes for monitoring, which take a password and no role |
//! | `tables` | what the status routes store |

mod access;
mod api;
mod api_applications;
mod applications;
mod audit;
mod auth;
mod console;
mod error;
mod groups;
mod hardware_tokens;
mod impact;
mod inspect;
mod invitations;
mod invitees;
mod log_filter;
mod operation;
mod operator;
mod roles;
mod service;
pub mod status_api;
mod tables;
mod views;

use std::sync::Arc;

pub use access::{Authorizer, NewAdminToken};
pub use applications::{
    ApplicationChange, ApplicationCredentials, ApplicationDetails, ApplicationView, ConnectionKind, RefusalView,
};
pub use audit::{AuditQuery, ExportFormat};
pub use auth::{Admin, AdminAuthenticator, Login};
#[cfg(test)]
pub(crate) use console::samples::samples;
pub use error::{AdminRefusal, Result, UseCaseError};
pub use groups::{GroupFields, GroupView};
pub use impact::{AffectedPeople, AffectedPerson, Impact};
pub use inspect::AccountQuery;
pub use operation::{AccountOperation, OperationKind};
pub(crate) use operator::Operator;
pub use service::{AccountRef, AdminService};
pub use tables::LogFilter;
pub use views::{
    AccountPage, AccountState, AccountSummary, AccountView, AdminTokenView, Diagnosis, EventView, FactorView,
    HardwareTokenView, Invitation, InvitationReport, IssuedRecoveryLink, Reason, SessionView, TokenImportReport,
};

use crate::ui::Routes;

/// Returns the console and the routes of the API that take an admin token.
pub fn routes(admin: &AdminService, process: Arc<dyn status_api::Process>) -> Routes {
    let authorizer = Authorizer::new(admin);
    console::routes(&authorizer)
        .provide(process)
        .api(api::routes().merge(api_applications::routes()).with_state(authorizer))
}
