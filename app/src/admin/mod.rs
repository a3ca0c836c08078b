//! Administration. The console (`/admin`), the API (`/api/v1/admin`) and the command line call the same use cases of
//! [`AdminService`], which checks the permissions of its operator.
//!
//! | file | contents |
//! |---|---|
//! | `operator`, `access` | who the operator is: the command line, a session with a role, or an admin token |
//! | `service`, `roles`, `operation` | changing accounts and their roles |
//! | `inspect`, `person`, `views` | listing and showing accounts |
//! | `diagnosis` | whether somebody can sign in, and why not |
//! | `applications`, `impact`, `groups` | changing who may open what, and whom that affects |
//! | `digest`, `reviewed_change` | tying a confirmation to its preview, and saving a reviewed change |
//! | `invitations`, `hardware_tokens`, `audit` | the other use cases |
//! | `directory` | directory runs, and applying their plans |
//! | `overview` | the figures and the checklist of the console's first page |
//! | `email`, `last_email` | the last email to each person, and test emails |
//! | `application_profile` | what the console shows about an application |
//! | `people`, `bulk`, `reminders` | the console's list of people, and actions on several of them |
//! | `invitees` | reading the people to invite from forms and files |
//! | `console`, `api`, `api_applications`, `api_directory` | pages and JSON routes |
//! | `status_api`, `auth`, `log_filter` | the status routes for monitoring, which take a password and no role |
//! | `tables` | what the status routes, test emails and the checklist store |

mod access;
mod api;
mod api_applications;
mod api_directory;
mod application_profile;
mod applications;
mod audit;
mod auth;
mod bulk;
mod console;
mod diagnosis;
mod digest;
mod directory;
mod email;
mod error;
mod groups;
mod hardware_tokens;
mod impact;
mod inspect;
mod invitations;
mod invitees;
mod last_email;
mod log_filter;
mod operation;
mod operator;
mod overview;
mod people;
mod person;
mod problems;
mod reminders;
mod reviewed_change;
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
pub use audit::{AuditEntry, AuditQuery, ExportFormat, NamedApplication};
pub use auth::{Admin, AdminAuthenticator, Login};
pub use bulk::{BulkAction, BulkEntry, BulkPreview, BulkResults, MAX_BULK, Selection, Skip};
#[cfg(test)]
pub(crate) use console::samples::samples;
pub use directory::{DirectoryDetails, DirectoryRequest, DirectoryRun, RunResult};
pub use email::{MailStatus, RejectedInvitations};
pub use error::{AdminRefusal, Result, UseCaseError};
pub use groups::{GroupApplication, GroupDetails, GroupFields, GroupView};
pub use hardware_tokens::{InventoryToken, TokenAssignee, TokenFilter};
pub use impact::{AffectedPeople, AffectedPerson, Impact, LevelCoverage};
pub use inspect::AccountQuery;
pub use invitations::{ImportPreview, PlannedInvitation};
pub use last_email::{EmailStatus, LastEmail};
pub use operation::{AccountOperation, OperationKind};
pub(crate) use operator::Operator;
pub use people::{ListedPerson, PeopleList};
pub use reminders::Reminder;
pub use service::{AccountRef, AdminService};
pub use tables::LogFilter;
pub use views::{
    AccountPage, AccountSummary, AccountView, AdminTokenView, Diagnosis, DisabledBy, EventView, FactorView,
    HardwareTokenView, Invitation, InvitationReport, IssuedRecoveryLink, NamedPerson, Reason, SessionView,
    SignInMethod, TokenImportReport,
};

use crate::ui::Routes;

/// Returns the console and the routes of the API that take an admin token.
pub fn routes(admin: &AdminService, process: Arc<dyn status_api::Process>) -> Routes {
    let authorizer = Authorizer::new(admin);
    console::routes(&authorizer).provide(Arc::clone(&process)).api(
        api::routes(process).merge(api_applications::routes()).merge(api_directory::routes()).with_state(authorizer),
    )
}
