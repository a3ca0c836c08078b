//! The directory that the server has connected, and its settings.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use postern_core::model::GroupName;
use serde_json::json;
use sha2::{Digest as _, Sha256};

use super::reader::DirectoryReader;

/// The settings of directory synchronisation that are not specific to a protocol such as LDAP.
#[derive(Clone, Debug)]
pub struct DirectorySettings {
    /// The directory's URL, for display. It contains no credentials.
    pub url: String,
    /// The time between scheduled runs.
    pub every: Duration,
    /// Whether people who get a new account from the directory are emailed an invitation.
    pub invites: bool,
    /// The groups whose members come from the directory.
    pub groups: Vec<GroupMapping>,
    /// The values of the protocol's own settings that decide which people are found, such as a search filter.
    pub search: Vec<String>,
}

impl DirectorySettings {
    /// Returns a hash of the settings that decide who gets access.
    pub(super) fn digest(&self) -> [u8; 32] {
        let groups: BTreeMap<_, _> = self.groups.iter().map(|mapping| (mapping.name.as_str(), &mapping.dn)).collect();
        Sha256::digest(json!([self.search, groups]).to_string()).into()
    }
}

/// Maps a group in the directory to a group in Postern. Everybody in the directory's group becomes a member of
/// Postern's group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GroupMapping {
    /// The name of Postern's group.
    pub name: GroupName,
    /// The distinguished name of the directory's group.
    pub dn: String,
}

pub(super) struct Connection {
    pub reader: Arc<dyn DirectoryReader>,
    pub settings: DirectorySettings,
}
