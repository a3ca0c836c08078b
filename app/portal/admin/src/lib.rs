//! Administers the portal: its accounts, invitations, MFA API keys and audit log. The command line calls these use
//! cases, and so do the console and the admin API, which reach them through `postern-management`.
//!
//! Each area is a module with its service. Services come from an [`Admin`], which is the only handle that they hold.
//!
//! All use cases fail with an [`AdminError`]. An unavailable store is one, which the `# Errors` sections do not repeat.
//!
//! May use `postern-core`, `postern-identity`, `postern-applications` and `postern-web`.
//!
//! | module | service | contents |
//! |---|---|---|
//! | `accounts` | [`AccountService`] | changes to accounts |
//! | `actions` | [`AccountActions`] | taking an [`AccountAction`] |
//! | `api_keys` | [`ApiKeyService`] | the keys of the MFA API |
//! | `audit` | [`AuditService`] | the audit log |
//! | `departures` | [`Departures`] | what it ends when somebody leaves |
//! | `diagnosis` | [`DiagnosisService`] | diagnosing sign-ins |
//! | `inspection` | [`InspectionService`] | listing and showing accounts |
//! | `invitations` | [`InvitationService`] | invitations |
//! | `status_api` | [`LogFilters`] | the status routes, which take a password and no role |
//! | [`upkeep`] | [`Upkeep`](upkeep::Upkeep) | background work on accounts: follow-ups, summarised failures, unused accounts |
//!
//! The areas share [`admin`], which checks permissions, [`targets`], which finds accounts, [`changes`], which saves
//! them, and [`error`]. These and the other small modules are public, because the areas of `postern-management` are
//! built from them too. [`checks`] lists what can be wrong with an installation.
//!
//! Tests are beside the code, and in `app/tests/integration/admin` and `server/tests/integration/cli`.

#[macro_use]
extern crate postern_identity;

mod account_action;
mod accounts;
mod actions;
pub mod admin;
pub mod api;
mod api_keys;
mod attempt;
mod audit;
pub mod batches;
pub mod changes;
pub mod checks;
mod departures;
mod diagnosis;
pub mod digest;
mod end_date;
pub mod error;
mod field;
pub mod groups;
pub mod import_report;
mod inspection;
mod invitations;
pub mod privileges;
pub mod problems;
pub mod spreadsheet;
pub mod status_api;
pub mod targets;
pub mod upkeep;
pub mod views;

pub use account_action::AccountAction;
pub use accounts::{AccountService, IssuedRecoveryLink, require_other_administrator};
pub use actions::{AccountActions, AccountOperation, ActionOutcome};
pub use admin::Admin;
pub use api_keys::{ApiKeyFilter, ApiKeyService, ApiKeyStatus, ApiKeyView};
pub use attempt::Attempt;
pub use audit::{AuditChoices, AuditEntry, AuditQuery, AuditService, ExportFormat, NamedApplication};
pub use departures::{Departure, Departures, Ending};
pub use diagnosis::{Diagnosis, DiagnosisService, Findings, Person, Reason, SignInMethod};
pub use end_date::{parse_end_date, parse_end_date_or_never};
pub use error::{AdminError, AdminRefusal, Interruption, Result, parse};
pub use field::Field;
pub use import_report::{FileProblems, first_entries};
pub use inspection::{
    AccountPage, AccountQuery, AccountSummary, AccountView, AdminTokenView, DisabledBy, EmailStatus, EventView,
    FactorView, InspectionService, LastEmail, SessionView, Summaries,
};
pub use invitations::{
    ImportPreview, Invitation, InvitationReport, InvitationService, InviteeFields, InviteeList, PlannedInvitation,
    has_administrators_grants, parse_groups,
};
pub use status_api::{AdminAuthenticator, LogFilter, LogFilters, Login, StatusCredentials};
pub use targets::{AccountRef, has_console_passkey};
pub use views::{NamedPerson, PAGE_SIZE};

translations!();
