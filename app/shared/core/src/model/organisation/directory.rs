//! The data that an account stores about its entry in the LDAP directory.

use serde::{Deserialize, Serialize};

use crate::model::{EmailAddress, GroupId, Timestamp};

/// The link between an account and its entry in the directory. The account follows changes to the entry.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct DirectoryLink {
    /// The entry as of the last directory run that was applied to the account.
    pub entry: SourceEntry,
    /// When the directory disabled the account. An administrator can clear this only while the entry is enabled.
    ///
    /// Disabling by an administrator is recorded separately, and the directory never undoes that.
    pub disabled_at: Option<Timestamp>,
    /// The entry's user name in ASCII lower case. `None` if the entry has none, or if an administrator has yet to
    /// confirm it.
    pub login_name: Option<String>,
    /// The entry's `userPrincipalName`, [normalised](normalized_login_name), which is a second login name. It contains
    /// an `@`, which `login_name` never does. `None` in the same cases as `login_name`.
    pub principal_name: Option<String>,
}

impl DirectoryLink {
    /// Returns the account's login names from the directory: its user name and its principal name, if it has them.
    pub fn login_names(&self) -> Vec<String> {
        self.login_name.iter().chain(&self.principal_name).cloned().collect()
    }

    /// Gives the account a login name, replacing the previous one. A name with an `@` is stored as the principal name.
    pub fn give_login_name(&mut self, name: &str) {
        if name.contains('@') {
            self.principal_name = Some(name.to_owned());
        } else {
            self.login_name = Some(name.to_owned());
        }
    }

    /// Removes a login name from the account, if the account has that name.
    pub fn drop_login_name(&mut self, name: &str) {
        self.login_name.take_if(|held| held.as_str() == name);
        self.principal_name.take_if(|held| held.as_str() == name);
    }
}

/// Normalises a login name for comparison. A name that looks like an email address is normalised as an address, so that
/// another account cannot claim a different spelling of it.
pub fn normalized_login_name(name: &str) -> String {
    match EmailAddress::parse_existing(name) {
        Ok(address) => address.normalized(),
        Err(_) => name.to_ascii_lowercase(),
    }
}

/// What the directory says about a person. `G` is the type that identifies a group: its id when the entry is stored,
/// and its name while a directory run is planned.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SourceEntry<G = GroupId> {
    /// The stable id of the entry. Accounts and entries are matched by this id alone.
    pub id: String,
    /// The distinguished name.
    pub dn: String,
    /// The person's name. If the entry has one, it becomes the account's display name.
    pub display_name: Option<String>,
    /// The person's email address. If it differs from the account's address, it is only proposed, and takes effect once
    /// somebody confirms it.
    pub address: Option<EmailAddress>,
    /// Whether the person may have access.
    pub status: EntryStatus,
    /// The groups that the account has because of the directory, in sorted order.
    pub groups: Vec<G>,
}

/// Whether the directory lets a person have access.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum EntryStatus {
    /// The entry is neither disabled nor expired.
    Enabled,
    /// The entry says that it is disabled, or has expired.
    Disabled,
    /// A complete search did not return the entry.
    Missing,
}

impl<G> SourceEntry<G> {
    /// Returns a copy of the entry with its groups replaced by `groups`.
    pub fn with_groups<H>(&self, groups: Vec<H>) -> SourceEntry<H> {
        SourceEntry {
            id: self.id.clone(),
            dn: self.dn.clone(),
            display_name: self.display_name.clone(),
            address: self.address.clone(),
            status: self.status,
            groups,
        }
    }

    /// Returns whether the directory lets the person have access.
    pub fn is_enabled(&self) -> bool {
        self.status == EntryStatus::Enabled
    }

    /// Returns the address in the directory if the entry is enabled and the address differs from `current`, the
    /// account's normalised address.
    pub fn proposed_address(&self, current: &str) -> Option<&EmailAddress> {
        self.address.as_ref().filter(|address| self.is_enabled() && address.normalized() != current)
    }
}
