//! Administration. The console (`/admin`), the API (`/api/v1/admin`) and the command line call the same use cases.
//!
//! Each area is a folder with its service and, where it has any, its routes. Services come from an [`Administration`],
//! which is bound to one [`Admin`]. Routes get that only from the [`Authorizer`].
//!
//! All use cases fail with an [`AdminError`]. An unavailable store is one, which the `# Errors` sections do not repeat.
//!
//! May use `postern-core`, `postern-identity`, `postern-web`, `postern-sso` and `postern-directory`.
//!
//! | folder | service | contents |
//! |---|---|---|
//! | `access` | [`Authorizer`] | authenticating sessions and admin tokens |
//! | `access_review` | [`AccessReviewService`] | exporting who can open what |
//! | `accounts` | [`AccountService`] | changes to accounts |
//! | `actions` | [`Administration::apply`] | taking an [`AccountAction`] |
//! | `admin_tokens` | [`AdminTokenService`] | admin tokens |
//! | `api_keys` | [`ApiKeyService`] | the keys of the MFA API |
//! | `applications` | [`ApplicationService`] | applications |
//! | `audit` | [`AuditService`] | the audit log |
//! | `diagnosis` | [`DiagnosisService`] | diagnosing sign-ins |
//! | `directory` | [`DirectoryService`] | the directory |
//! | `email` | [`EmailService`] | test emails and reminders |
//! | `groups` | [`GroupService`] | groups |
//! | `hardware_tokens` | [`HardwareTokenService`] | hardware tokens |
//! | `inspection` | [`InspectionService`] | listing and showing accounts |
//! | `invitations` | [`InvitationService`] | invitations |
//! | `overview` | [`OverviewService`] | the overview |
//! | `people` | [`PeopleService`] | the list of people |
//! | [`recipes`] | | how particular applications connect |
//! | `status_api` | [`LogFilters`] | the status routes, which take a password and no role |
//! | [`upkeep`] | [`Upkeep`](upkeep::Upkeep) | background work on accounts: follow-ups, summarised failures, unused accounts |
//!
//! The areas share `admin`, which checks permissions, `targets`, which finds and saves accounts, and `error`.
//! [`checks`] lists what can be wrong with an installation.
//!
//! Tests are beside the code, and in `app/tests/integration/admin` and `server/tests/http/admin`.

#[macro_use]
extern crate postern_identity;

mod access;
mod access_review;
mod account_action;
mod accounts;
mod actions;
mod admin;
mod admin_tokens;
mod administration;
mod api;
mod api_keys;
mod applications;
mod attempt;
mod audit;
pub mod checks;
mod diagnosis;
mod digest;
mod directory;
mod email;
mod end_date;
mod error;
mod field;
mod groups;
mod hardware_tokens;
mod import_report;
mod inspection;
mod invitations;
mod limits;
mod overview;
mod people;
mod privileges;
mod problems;
pub mod recipes;
mod spreadsheet;
pub mod status_api;
mod targets;
pub mod upkeep;
mod views;

use std::sync::Arc;

pub use access::Authorizer;
pub use access_review::{AccessReview, AccessReviewService, ReviewFormat};
pub use account_action::AccountAction;
pub use accounts::{AccountService, IssuedRecoveryLink};
pub use actions::{AccountOperation, ActionOutcome, Skip};
pub use admin::Admin;
pub use admin_tokens::{AdminTokenService, NewAdminToken};
pub use administration::{Administration, Dependencies};
pub use api_keys::{ApiKeyFilter, ApiKeyService, ApiKeyStatus, ApiKeyView};
pub use applications::{
    AdmittedPeople, AdmittedPerson, AffectedPeople, AffectedPerson, ApplicationAdmins, ApplicationChange,
    ApplicationCredentials, ApplicationDetails, ApplicationProfile, ApplicationService, ApplicationView, ChangeReport,
    ConnectionKind, ConnectionSettings, Impact, LevelCoverage, LevelStart, PortalAddress, RadiusServer, RefusalView,
    ReviewedChange,
};
pub use audit::{
    AuditChoices, AuditEntry, AuditQuery, AuditService, ExportFormat, ExportQuery, NamedApplication, export_response,
};
pub use diagnosis::{Diagnosis, DiagnosisService, Findings, Person, Reason, SignInMethod};
pub use directory::{DirectoryDetails, DirectoryRequest, DirectoryRun, DirectoryService, RunResult};
pub use email::{EmailService, MailStatus, Reminder};
pub use end_date::{parse_end_date, parse_end_date_or_never};
pub use error::{AdminError, AdminRefusal, Result, parse};
pub use field::Field;
pub use groups::{GroupApplication, GroupDetails, GroupFields, GroupService, GroupView};
pub use hardware_tokens::{
    HardwareTokenService, HardwareTokenView, InventoryToken, TokenAssignee, TokenFilter, TokenImportReport,
};
pub use import_report::{FileProblems, first_entries};
pub use inspection::{
    AccountPage, AccountQuery, AccountSummary, AccountView, AdminTokenView, DisabledBy, EmailStatus, EventView,
    FactorView, InspectionService, LastEmail, SessionView,
};
pub use invitations::{
    ImportPreview, Invitation, InvitationReport, InvitationService, InviteeFields, PlannedInvitation, parse_groups,
};
pub use overview::{Administrators, Overview, OverviewService, Totals};
pub use people::{BulkEntry, BulkPreview, BulkResults, ListedPerson, MAX_BULK, PeopleList, PeopleService, Selection};
pub use status_api::{AdminAuthenticator, LogFilter, LogFilters, Login, StatusCredentials};
pub use targets::{AccountRef, has_console_passkey};
pub use views::{NamedPerson, PAGE_SIZE};

use postern_web::api::ApiRouter;
use postern_web::ui::Site;

translations!();

/// Returns the routes of the API that take an admin token.
pub fn routes(admin: &Administration, process: Arc<dyn status_api::Process>) -> ApiRouter<Site> {
    api_routes(process).with_state(Authorizer::new(admin))
}

fn api_routes(process: Arc<dyn status_api::Process>) -> ApiRouter<Authorizer> {
    let accounts = inspection::api::routes()
        .merge(diagnosis::api::routes(process))
        .merge(actions::api::routes())
        .merge(accounts::api::routes());
    let accounts = ApiRouter::tagged(api::ACCOUNTS_TAG, accounts);

    ApiRouter::new()
        .problems(problems::ALL)
        .merge(accounts)
        .merge(ApiRouter::tagged(api::INVITATIONS_TAG, invitations::api::routes()))
        .merge(ApiRouter::tagged(api::INVENTORY_TAG, hardware_tokens::api::routes()))
        .merge(ApiRouter::tagged(api::AUDIT_LOG_TAG, audit::api::routes()))
        .merge(ApiRouter::tagged(api::APPLICATIONS_TAG, applications::api::routes()))
        .merge(ApiRouter::tagged(api::GROUPS_TAG, groups::api::routes()))
        .merge(ApiRouter::tagged(api::DIRECTORY_TAG, directory::api::routes()))
        .with_prefix(api::PREFIX)
        .describe(api::description)
}
