//! What an account keeps of its entry in a directory.

use serde::{Deserialize, Serialize};

use crate::model::{EmailAddress, GroupId, Timestamp};

/// Ties an account to an entry of the directory, which it then follows.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct DirectoryLink {
    /// The entry as it was last applied.
    pub entry: SourceEntry,
    /// When the directory disabled the account. An admin's mark is separate, and the directory never lifts it. An
    /// admin can lift this one only while the entry is enabled.
    pub disabled_at: Option<Timestamp>,
    /// The entry's user name in ASCII lower case, unless it has none or an administrator has yet to confirm it.
    #[serde(default)]
    pub login_name: Option<String>,
    /// Likewise the entry's `userPrincipalName`, [normalised](normalized_login_name). Only this name has an `@`.
    #[serde(default)]
    pub principal_name: Option<String>,
}

impl DirectoryLink {
    /// Returns the login names that the directory gives.
    pub fn login_names(&self) -> Vec<String> {
        self.login_name.iter().chain(&self.principal_name).cloned().collect()
    }

    /// Gives the account a login name, in place of any earlier one of the same kind.
    pub fn give_login_name(&mut self, name: &str) {
        if name.contains('@') {
            self.principal_name = Some(name.to_owned());
        } else {
            self.login_name = Some(name.to_owned());
        }
    }

    /// Takes a login name from the account, if it has it.
    pub fn drop_login_name(&mut self, name: &str) {
        self.login_name.take_if(|held| held.as_str() == name);
        self.principal_name.take_if(|held| held.as_str() == name);
    }
}

/// Returns the form in which login names are compared. All spellings of an address are one name, so that none of them
/// can go to another account.
pub fn normalized_login_name(name: &str) -> String {
    match EmailAddress::parse_existing(name) {
        Ok(address) => address.normalized(),
        Err(_) => name.to_ascii_lowercase(),
    }
}

/// What the directory says about a person. `G` names a group: by its id when stored, and by its name in a plan.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SourceEntry<G = GroupId> {
    /// The stable id, by which alone the account and the entry are matched.
    pub id: String,
    /// The distinguished name.
    pub dn: String,
    /// If there is one, it is the account's name too.
    pub display_name: Option<String>,
    /// If it differs from the account's address, it is only a proposal.
    pub address: Option<EmailAddress>,
    /// Whether the person may have access.
    pub status: EntryStatus,
    /// Those of the account's groups that the directory gives, sorted.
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
    /// Returns a copy with other groups.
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

    /// Returns the directory's address if it is not the account's. `current` is normalised.
    pub fn proposed_address(&self, current: &str) -> Option<&EmailAddress> {
        self.address.as_ref().filter(|address| self.is_enabled() && address.normalized() != current)
    }
}
