//! The store keys of applications and groups.
//!
//! These records are kept with the identity data, like accounts and the audit log. That allows one transaction to save
//! a change together with its audit event, or a new group together with its first member.

#![expect(clippy::disallowed_methods, reason = "defines store keys")]

use std::collections::BTreeMap;

use postern_core::engine::{KIB, RecordKey};
use postern_core::model::{Group, GroupId, Timestamp, UserId};
use postern_core::port::{IndexRange, Key, Order};
use postern_identity::accounts;
use serde::{Deserialize, Serialize};

use crate::application::Application;
use crate::icon::IconImage;

const APPLICATIONS: &str = "application";
const GROUPS: &str = "group";

/// A refused request or a failed back-channel logout, as it is shown to administrators.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RefusedRequest {
    /// When the request was refused or the logout failed.
    pub at: Timestamp,
    /// The user name of the account that was refused. `None` if the request itself was at fault.
    pub account: Option<String>,
    /// A machine-readable code for the reason. For OpenID Connect, this is the OAuth error code.
    pub error: String,
    /// The reason, in English.
    pub description: String,
    /// The level that the account did not reach, if that is the reason.
    pub level: Option<u8>,
    /// The value that was refused, such as a path or a redirect URI. This is untrusted input.
    pub value: Option<String>,
}

/// The applications in the configuration files, by id, as they were when their changes were last written to the audit
/// log.
pub(super) type DeclaredApplications = BTreeMap<String, DeclaredApplication>;

#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct DeclaredApplication {
    /// The name in the audit log.
    pub name: String,
    /// A keyed hash of all settings.
    pub hash: String,
    /// See [`Catalog::registration`](crate::Catalog::registration).
    pub registration: u64,
}

fn slot() -> String {
    Key::identity_slot("applications")
}

fn first_page(index: &str) -> IndexRange {
    IndexRange { slot: slot(), index: index.to_owned(), order: Order::Ascending, after: None, limit: 500 }
}

/// A stored application.
pub fn application(id: &str) -> RecordKey<Application<GroupId>> {
    // The size limit has room for 50 members of 254 bytes each, plus either 20 path rules with 50 members each, or 16
    // restrictions with 50 members and 10 redirect URIs each and 50 custom claims.
    RecordKey::ordered(slot(), APPLICATIONS, id, 448 * KIB)
}

/// The query for the first page of stored applications.
pub(super) fn applications() -> IndexRange {
    first_page(APPLICATIONS)
}

/// The icon of the stored application with this id. It is a separate record, so that loading the catalog does not load
/// every icon.
pub fn icon(id: &str) -> RecordKey<IconImage> {
    RecordKey::new(slot(), format_args!("application-icon/{id}"), (IconImage::MAX_KIB + 1) * KIB)
}

/// A group, or `None` as the tombstone of a deleted one.
pub fn group(id: GroupId) -> RecordKey<Option<Group>> {
    // Room for a name, and a description of 200 characters.
    RecordKey::ordered(slot(), GROUPS, id, 2 * KIB)
}

/// The query for the first page of groups.
pub(super) fn groups() -> IndexRange {
    first_page(GROUPS)
}

/// The marker, which is a record that is overwritten with every change to an application or a group. Instances compare
/// its revision to find out whether anything has changed.
pub fn marker() -> RecordKey<()> {
    RecordKey::new(slot(), "catalog-changed", KIB)
}

/// The key of a summary of the applications in the configuration files. Postern compares the files with this summary to
/// find changes that it still has to audit, and to tell a changed application from a new one with the same id.
pub(super) fn declared_applications() -> RecordKey<DeclaredApplications> {
    RecordKey::new(slot(), "declared-applications", 1024 * KIB)
}

/// When an application last reached the portal.
pub(super) fn last_request(id: &str) -> RecordKey<Timestamp> {
    RecordKey::new(slot(), format_args!("application-used/{id}"), KIB)
}

/// The key of an application's log of recent refusals in which the account was known.
pub(super) fn refused_accounts(id: &str) -> RecordKey<RefusedRequest> {
    RecordKey::new(slot(), format_args!("application-refusal/account/{id}"), 2 * KIB)
}

/// The key of an application's log of recent refusals in which no account was known. Anybody can cause these refusals,
/// so they have a separate log and cannot push out the entries about accounts.
pub(crate) fn refused_requests(id: &str) -> RecordKey<RefusedRequest> {
    RecordKey::new(slot(), format_args!("application-refusal/request/{id}"), 2 * KIB)
}

/// The key of the counter that makes an account wait after failed RADIUS attempts at one application. Lockouts are
/// stored in the account's record instead.
pub fn radius_attempts(account: UserId, application: &str) -> Key {
    Key::new(accounts::tables::slot(account), format_args!("tries/radius/{application}"))
}

/// When the audit log last recorded that a person got a code of a shared account. The command line has no `person`.
pub(super) fn code_shown(application: &str, person: Option<UserId>) -> RecordKey<Timestamp> {
    let person = person.map_or_default(String::from);
    RecordKey::new(slot(), format_args!("code-shown/{application}/{person}"), KIB)
}
