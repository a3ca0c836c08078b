//! The routes of `/api/v1/admin` that take an admin token, with one file for each area.

mod accounts;
mod actions;
mod applications;
mod audit;
mod diagnosis;
mod directory;
mod groups;
mod hardware_tokens;
mod inspection;
mod invitations;

use std::sync::Arc;

use crate::problems;
use postern_admin::api::{PREFIX, describe_authentication};
use postern_admin::status_api::Process;
use postern_web::api::prelude::*;
use postern_web::ui::Site;
use utoipa::openapi::OpenApi;
use utoipa::openapi::security::HttpAuthScheme;

pub use self::audit::{ExportQuery, export_response};
use crate::authorizer::Authorizer;
use crate::management::Management;

/// Returns the routes of the API that take an admin token.
pub fn routes(management: &Management, process: Arc<dyn Process>) -> ApiRouter<Site> {
    api_routes(process).with_state(Authorizer::new(management))
}

fn api_routes(process: Arc<dyn Process>) -> ApiRouter<Authorizer> {
    let accounts =
        inspection::routes().merge(diagnosis::routes(process)).merge(actions::routes()).merge(accounts::routes());
    let accounts = ApiRouter::tagged(ACCOUNTS_TAG, accounts);

    ApiRouter::new()
        .problems(postern_admin::problems::ALL)
        .problems(problems::ALL)
        .merge(accounts)
        .merge(ApiRouter::tagged(INVITATIONS_TAG, invitations::routes()))
        .merge(ApiRouter::tagged(INVENTORY_TAG, hardware_tokens::routes()))
        .merge(ApiRouter::tagged(AUDIT_LOG_TAG, audit::routes()))
        .merge(ApiRouter::tagged(APPLICATIONS_TAG, applications::routes()))
        .merge(ApiRouter::tagged(GROUPS_TAG, groups::routes()))
        .merge(ApiRouter::tagged(DIRECTORY_TAG, directory::routes()))
        .with_prefix(PREFIX)
        .describe(description)
}

/// Declares an area of the admin API. A macro, because `concat!` takes only literals.
macro_rules! tag {
    ($position:literal, $name:literal, $description:literal) => {
        Tag {
            name: $name,
            description: concat!(
                $description,
                "\n\nThese routes take an admin token, which a person with a role creates at `/admin/tokens`. A token \
                 can use one of its scopes only while the role of its creator still includes that scope."
            ),
            group: TagGroup::AdminApi,
            position: $position,
        }
    };
}

const ACCOUNTS_TAG: Tag =
    tag!(10, "Accounts", "Find accounts, see why somebody cannot sign in, and change an account.");
const INVITATIONS_TAG: Tag = tag!(20, "Invitations", "Invite people, one at a time or from a file.");
const GROUPS_TAG: Tag = tag!(
    30,
    "Groups",
    "Groups decide who may use an application. To add or remove a member, use the route that \
        changes an account."
);
const APPLICATIONS_TAG: Tag =
    tag!(40, "Applications", "The applications that people sign in to, and their client secrets.");
const INVENTORY_TAG: Tag = tag!(
    50,
    "Token inventory",
    "The organisation's hardware tokens. To assign a token to somebody, use the route that changes an account."
);
const DIRECTORY_TAG: Tag = tag!(60, "Directory", "Synchronise accounts and groups with an LDAP directory.");
const AUDIT_LOG_TAG: Tag = tag!(70, "Audit log", "Search, export and verify the audit log.");

fn description() -> OpenApi {
    let text = "An admin token from `/admin/tokens`. Each route names the scope that it needs.";
    describe_authentication("adminToken", HttpAuthScheme::Bearer, text)
}

#[derive(Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
struct Cursor {
    /// The value of `next` from the previous page.
    pub cursor: Option<String>,
}

#[derive(Deserialize, IntoParams)]
struct AccountPath {
    /// The account's id, user name or email address. A former address can be used only to show, disable or delete the
    /// account.
    #[param(example = "ada@example.org")]
    pub account: String,
}

#[derive(Deserialize, IntoParams)]
struct AddressPath {
    /// An email address.
    #[param(example = "ada@example.org")]
    pub address: String,
}
