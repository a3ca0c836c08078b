//! The directory that the server has connected, and its settings.

use std::sync::Arc;
use std::time::Duration;

use postern_core::model::GroupName;

use super::reader::DirectoryReader;

/// The settings that do not depend on the protocol.
#[derive(Clone, Debug)]
pub struct DirectorySettings {
    /// For display. It has no credentials.
    pub url: String,
    /// The time between scheduled runs.
    pub every: Duration,
    /// Whether joiners are emailed an invitation.
    pub invites: bool,
    /// The groups that follow the directory.
    pub groups: Vec<GroupMapping>,
}

/// A group of the directory whose members get a group of Postern.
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
