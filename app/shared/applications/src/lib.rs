//! The applications that Postern protects, and the groups by which they admit people.
//!
//! The protocols and the admin console are in `app/organisation`. This crate is a layer below them, because other parts
//! need it too: an account's pages list its applications, and an invitation can add a person to groups. On a portal
//! without applications, the [`Catalog`] is simply empty.
//!
//! Every function that uses the store fails if the store is unavailable or a record is unreadable. The `# Errors`
//! sections do not repeat these two cases.
//!
//! This crate may depend on `postern-core` and `postern-identity`.
//!
//! | file | contents |
//! |---|---|
//! | [`rules`] | which requests a rule matches, and who may send them |
//! | `application` | the settings that all applications have |
//! | `openid`, `scope`, `algorithm`, `proxy`, `radius` | the connections: OpenID Connect, a reverse proxy or RADIUS |
//! | `previous_secret` | when a secret that was replaced stops working |
//! | `shared_code` | the codes of shared accounts |
//! | `icon` | the uploaded icon of an application |
//! | `recipe` | the recipe with which an application was added |
//! | `restriction` | the stricter settings that older OpenID grants must still meet |
//! | `sent_groups`, `custom_claims` | the groups and further claims that an application receives |
//! | `fields`, `lists`, `invalid_field` | an application's settings as administrators enter them, and their validation |
//! | `declarations` | the applications and rules that the configuration declares |
//! | `groups` | the groups, by id and by name |
//! | `catalog`, `registry` | a snapshot of all applications and groups, and keeping it current on every instance |
//! | `rule_index` | the rules that need level 3, and the accounts that rules name |
//! | `access` | whether an account can open an application, and why |
//! | `level_3` | which accounts and groups need a passkey |
//! | `app_passwords` | the applications that an app password is for |
//! | [`lockout`] | an account's back-off and lockout at an application that uses RADIUS |
//! | `directory_link` | what is shown of the directory entry that an account is linked to |
//! | `warnings` | settings that work, but may be a mistake |
//! | `monitor` | each application's most recent request and refused requests |
//! | `tables` | the records in the store |
//!
//! Tests are beside the code, and in `app/tests/integration/organisation`.

#![deny(missing_docs)]

#[macro_use]
extern crate postern_identity;

mod access;
mod algorithm;
mod app_passwords;
mod application;
mod catalog;
mod custom_claims;
mod declarations;
mod directory_link;
mod fields;
mod groups;
mod icon;
mod invalid_field;
mod level_3;
mod lists;
pub mod lockout;
mod monitor;
mod openid;
mod previous_secret;
mod proxy;
mod radius;
mod recipe;
mod registry;
mod restriction;
mod rule_index;
pub mod rules;
mod scope;
mod sent_groups;
mod shared_code;
pub mod tables;
mod warnings;

pub use access::{AccessVerdict, ApplicationAccess, ApplicationVerdict, Principal, code_kinds};
pub use algorithm::Algorithm;
pub use application::{Application, Connection, OpenIdApplication, Source, UpcomingLevel};
pub use catalog::{Catalog, HostProblem};
pub use custom_claims::{CustomClaim, InvalidClaim};
pub use declarations::{Declarations, GateSettings};
pub use directory_link::{LinkStatus, LinkView, proposed_address};
pub use fields::{
    ApplicationFields, DEFAULT_LEVEL, MAX_ENTRIES, MAX_MEMBERS, PathRuleFields, changed_values, checked_description,
};
pub use groups::Groups;
pub use icon::{IconImage, InvalidIcon};
pub use invalid_field::InvalidField;
pub use monitor::Monitor;
pub use openid::{MAX_URI_LEN, OpenIdConnection, SecretHash, is_local_address, is_local_url, is_redirect_uri};
pub use proxy::{PathAccess, PathRule, ProxyConnection, RemoteUser};
pub use radius::{GroupAttribute, RADIUS_LEVEL, RadiusConnection};
pub use recipe::RecipeChoice;
pub use registry::{Registry, ReloadError};
pub use restriction::Restriction;
pub use scope::{Scope, Scopes};
pub use sent_groups::{SentGroup, SentGroups};
pub use shared_code::SharedCode;
pub use tables::RefusedRequest;
pub use warnings::Warning;

translations!();
