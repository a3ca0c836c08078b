//! The link between an account and its entry, as admins and the account's owner are shown it.

use crate::groups::Groups;
use postern_core::model::{DisplayAddress, EmailAddress, EntryStatus, GroupName, User};
use postern_identity::accounts::address_of;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The entry of the directory that an account follows, as the last run has applied it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = DirectoryLink)]
pub struct LinkView {
    /// The stable id of the entry.
    pub entry_id: String,
    /// The distinguished name of the entry.
    pub dn: String,
    /// Whether the entry is enabled, is disabled or expired, or is missing from the directory.
    pub status: LinkStatus,
    /// Whether the directory sets the account's name, so that it is read-only.
    pub sets_name: bool,
    /// The name to which the account answers over RADIUS. Null if the entry has none, or it has yet to be confirmed.
    pub login_name: Option<String>,
    /// Those of the account's groups that the directory gives, sorted. Administrators cannot remove them.
    #[schema(value_type = Vec<String>)]
    pub groups: Vec<GroupName>,
    /// The entry's `address` and `ascii_address`, or null if the account has that address. It applies only after the
    /// owner or an administrator has confirmed it.
    #[schema(value_type = Option<Object>)]
    pub proposed_address: Option<DisplayAddress>,
}

/// What the directory says about the person whose account follows an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "lowercase")]
#[schema(as = DirectoryLinkStatus)]
#[expect(missing_docs, reason = "the OpenAPI document describes them with the field")]
pub enum LinkStatus {
    Enabled,
    Disabled,
    Missing,
}

impl LinkView {
    /// Returns `None` unless the user is an account that follows the directory.
    pub fn of(user: &User, groups: &Groups) -> Option<Self> {
        let account = user.account.as_ref()?;
        let entry = account.organisation.source_entry()?;
        let status = match entry.status {
            EntryStatus::Enabled => LinkStatus::Enabled,
            EntryStatus::Disabled => LinkStatus::Disabled,
            EntryStatus::Missing => LinkStatus::Missing,
        };
        Some(Self {
            entry_id: entry.id.clone(),
            dn: entry.dn.clone(),
            status,
            sets_name: account.organisation.has_name_from_directory(),
            login_name: account.organisation.directory_login_name().map(str::to_owned),
            groups: groups.names(&entry.groups),
            proposed_address: proposed_address(user).map(DisplayAddress::from),
        })
    }
}

/// Returns the address that the directory has for an account, if the account has another.
pub fn proposed_address(user: &User) -> Option<&EmailAddress> {
    let entry = user.account.as_ref()?.organisation.source_entry()?;
    let current = address_of(user).ok()??;
    entry.proposed_address(&current.normalized())
}
