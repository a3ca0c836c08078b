//! What an account keeps of its entry in a directory.

use serde::{Deserialize, Serialize};

use super::{EmailAddress, GroupId, Timestamp};

/// Ties an account to an entry of the directory, which it then follows.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct DirectoryLink {
    /// The entry as it was last applied.
    pub entry: SourceEntry,
    /// When the directory disabled the account. An operator's mark is separate, and the directory never lifts it. An
    /// operator can lift this one only while the entry is enabled.
    pub disabled_at: Option<Timestamp>,
    /// The entry's user name in ASCII lower case, unless it has none or an administrator has yet to confirm it.
    #[serde(default)]
    pub login_name: Option<String>,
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
