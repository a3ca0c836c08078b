//! Manages an organisation: its applications, groups, roles, hardware tokens and directory. The console (`/admin`), the
//! admin API (`/api/v1/admin`) and the command line call the same use cases.
//!
//! Each area has a service. Services come from a [`Management`], which wraps an `Admin` of `postern-admin`. Routes and pages get one only from the [`Authorizer`].
//!
//! All use cases fail with a [`ManagementError`]. An unavailable store is one, which the `# Errors` sections do not repeat.
//!
//! May use `postern-admin`, `postern-sso`, `postern-directory` and the crates in `app/shared`.
//!
//! | module | service | contents |
//! |---|---|---|
//! | `authorizer` | [`Authorizer`] | authenticating sessions and admin tokens |
//! | `api` | | the routes that take an admin token |
//! | `actions` | [`Management::apply`] | taking any action on an account |
//! | `access_review` | [`AccessReviewService`] | exporting who can open what |
//! | `admin_tokens` | [`AdminTokenService`] | admin tokens |
//! | `applications` | [`ApplicationService`] | applications |
//! | `directory` | [`DirectoryService`] | the directory |
//! | `email` | [`EmailService`] | test emails and reminders |
//! | `groups` | [`GroupService`] | groups |
//! | `hardware_tokens` | [`HardwareTokenService`] | hardware tokens |
//! | `overview` | [`OverviewService`] | the overview |
//! | `people` | [`PeopleService`] | the list of people |
//! | [`recipes`] | | how particular applications connect |
//! | `roles` | [`RoleService`] | granting and revoking roles |
//!
//! Tests are beside the code, and in `app/tests/integration/organisation` and `server/tests/http/organisation`.

#[macro_use]
extern crate postern_identity;

mod access_review;
mod actions;
mod admin_tokens;
mod api;
mod applications;
mod authorizer;
mod directory;
mod email;
mod error;
mod groups;
mod hardware_tokens;
mod management;
mod overview;
mod people;
mod problems;
pub mod recipes;
mod roles;

pub use access_review::{AccessReview, AccessReviewService, ReviewFormat};
pub use actions::Skip;
pub use admin_tokens::{AdminTokenService, NewAdminToken};
pub use api::{ExportQuery, export_response, routes};
pub use applications::{
    AdmittedPeople, AdmittedPerson, AffectedPeople, AffectedPerson, ApplicationAdmins, ApplicationChange,
    ApplicationCredentials, ApplicationDetails, ApplicationProfile, ApplicationService, ApplicationView, ChangeReport,
    ConnectionKind, ConnectionSettings, Impact, LevelCoverage, LevelStart, PortalAddress, RadiusServer, RefusalView,
    ReviewedChange,
};
pub use authorizer::Authorizer;
pub use directory::{DirectoryDetails, DirectoryRequest, DirectoryRun, DirectoryService, RunResult};
pub use email::{EmailService, MailStatus, Reminder};
pub use error::{ManagementError, ManagementRefusal, Result};
pub use groups::{GroupApplication, GroupDetails, GroupFields, GroupService, GroupView};
pub use hardware_tokens::{
    HardwareTokenService, HardwareTokenView, InventoryToken, SeedEncoding, SeedFields, SeedFile, TokenAssignee,
    TokenFilter, TokenImportReport,
};
pub use management::Management;
pub use overview::{Administrators, Overview, OverviewService, Totals};
pub use people::{BulkEntry, BulkPreview, BulkResults, ListedPerson, MAX_BULK, PeopleList, PeopleService, Selection};
pub use roles::RoleService;

translations!();
