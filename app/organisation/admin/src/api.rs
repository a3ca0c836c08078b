//! What the routes of `/api/v1/admin` that take an admin token share.

use postern_web::api::prelude::*;
use utoipa::openapi::security::{HttpAuthScheme, HttpBuilder, SecurityScheme};
use utoipa::openapi::{ComponentsBuilder, OpenApi, OpenApiBuilder};

pub(crate) const PREFIX: &str = "/api/v1/admin";

/// Declares an area of the admin API. A macro, because `concat!` takes only literals.
macro_rules! tag {
    ($position:literal, $name:literal, $description:literal) => {
        Tag {
            name: $name,
            description: concat!(
                $description,
                "\n\nThese routes take an admin token, which a person with a role creates at `/admin/api-tokens`. \
                 A token has those of its scopes that its creator's role has now."
            ),
            group: TagGroup::AdminApi,
            position: $position,
        }
    };
}

pub(crate) const ACCOUNTS_TAG: Tag =
    tag!(10, "Accounts", "Find accounts, see why somebody cannot sign in, and change an account.");
pub(crate) const INVITATIONS_TAG: Tag = tag!(20, "Invitations", "Invite people, one at a time or from a file.");
pub(crate) const GROUPS_TAG: Tag =
    tag!(30, "Groups", "The groups that applications admit. To add or remove a member, change the account.");
pub(crate) const APPLICATIONS_TAG: Tag =
    tag!(40, "Applications", "The applications that people sign in to, and their client secrets.");
pub(crate) const INVENTORY_TAG: Tag =
    tag!(50, "Token inventory", "The hardware tokens of the organisation. To assign one, change the account.");
pub(crate) const DIRECTORY_TAG: Tag = tag!(60, "Directory", "Synchronise accounts and groups with an LDAP directory.");
pub(crate) const AUDIT_LOG_TAG: Tag = tag!(70, "Audit log", "Search, export and verify the audit log.");

pub(crate) fn description() -> OpenApi {
    let text = "An admin token from `/admin/api-tokens`. Each route names the scope that it needs.";
    describe_authentication("adminToken", HttpAuthScheme::Bearer, text)
}

/// Returns the part of the OpenAPI document that declares the security scheme `name`.
pub(crate) fn describe_authentication(name: &str, scheme: HttpAuthScheme, text: &str) -> OpenApi {
    let http = HttpBuilder::new().scheme(scheme).description(Some(text)).build();
    let components = ComponentsBuilder::new().security_scheme(name, SecurityScheme::Http(http)).build();
    OpenApiBuilder::new().components(Some(components)).build()
}

#[derive(Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub(crate) struct Cursor {
    /// The `next` of the previous page.
    pub cursor: Option<String>,
}

#[derive(Deserialize, IntoParams)]
pub(crate) struct AccountPath {
    /// An id, a user name or an address. A former address works only to show, disable or delete the account.
    #[param(example = "ada@example.org")]
    pub account: String,
}

#[derive(Deserialize, IntoParams)]
pub(crate) struct AddressPath {
    /// An email address.
    #[param(example = "ada@example.org")]
    pub address: String,
}

/// Refuses every query parameter, so that `dry_run` is not ignored by a route that has no dry run.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct NoParameters {}
