//! What the portal replies to `postern directory` and to `doctor`.

use postern_directory::{EntryProblem, Progress};
use postern_management::RunResult;
use serde::{Deserialize, Serialize};

/// A directory run that has ended.
#[derive(Debug, Serialize, Deserialize)]
pub struct FinishedRun {
    pub result: RunResult,
    /// Whether the process that did the run emails joiners.
    pub invites: bool,
}

/// What `doctor` needs to know about the directory.
#[derive(Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct DirectorySummary {
    /// Whether the process that has the store has a directory.
    pub is_connected: bool,
    pub linked_accounts: usize,
    /// The principal names that are also another account's address, each with the address of its holder.
    pub contested_names: Vec<(String, String)>,
    /// What the latest run has found.
    pub problems: Vec<EntryProblem>,
}

/// A message that the portal sends to the command while a directory run is in progress.
#[derive(Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum RunMessage {
    Progress(Progress),
    /// The result, which the command formats.
    Finished(Box<FinishedRun>),
}
