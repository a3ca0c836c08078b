//! The types that describe the status of directory synchronisation and its recent runs to admins.

use std::collections::BTreeMap;

use postern_core::model::{Rfc3339, Timestamp};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::read_error::ReadError;
use super::reader::Entry;
use super::report::{Counts, Hold};

/// The state of directory synchronisation: its settings, its health and its recent runs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct DirectoryStatus {
    /// The directory's URL.
    pub url: String,
    /// The time between scheduled runs, in seconds.
    pub interval_secs: u64,
    /// Whether people who get a new account from the directory are emailed an invitation.
    pub invites: bool,
    /// Whether an administrator has to act.
    pub health: Health,
    /// Why the latest run's changes wait for an administrator's confirmation, if they do.
    pub hold: Option<Hold>,
    /// How many runs in a row have failed or were interrupted, not counting tests and previews.
    pub consecutive_failures: u32,
    /// The start time of the last successful run (RFC 3339). Tests and previews do not count.
    #[schema(value_type = Option<String>)]
    pub last_success_at: Option<Rfc3339>,
    /// When the next scheduled run is due (RFC 3339).
    #[schema(value_type = String)]
    pub next_run_at: Rfc3339,
    /// The run that is in progress.
    pub running: Option<Progress>,
    /// The last 20 runs that have ended, the latest first.
    pub runs: Vec<Run>,
}

/// Whether an administrator has to act. If the health is not `ok`, people who have left may still have access.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
#[schema(as = DirectoryHealth)]
pub enum Health {
    Ok,
    /// No run has been confirmed yet.
    NotConfirmed,
    /// Changes wait for an administrator, or the search finds nobody.
    Held,
    /// Three or more runs in a row have failed.
    Failing,
    /// No run has begun for three intervals, which means that no server with the directory settings is running.
    Overdue,
}

/// A run that is in progress.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = DirectoryProgress)]
pub struct Progress {
    pub kind: RunKind,
    /// When the run began (RFC 3339).
    #[schema(value_type = String)]
    pub started_at: Rfc3339,
    /// How many changes the run has applied so far.
    pub done: usize,
    /// How many changes the run will apply in total. Null while it is still reading the directory.
    pub total: Option<usize>,
}

/// Why a run was started.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
#[schema(as = DirectoryRunKind)]
pub enum RunKind {
    /// A test of the connection, which only reads the directory.
    Test,
    /// A preview, which plans the changes but applies none of them.
    Preview,
    /// The interval in `ldap.every` has passed since the previous run.
    Scheduled,
    /// An administrator has asked for an ordinary run.
    Manual,
    /// An administrator has confirmed the changes that were waiting.
    Confirmation,
    /// An administrator has resolved a conflict.
    Link,
}

impl RunKind {
    /// Returns whether a run of this kind may change accounts. Only tests and previews never do.
    pub const fn applies_changes(self) -> bool {
        !matches!(self, Self::Test | Self::Preview)
    }
}

/// A run that has ended.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = DirectoryRun)]
pub struct Run {
    pub kind: RunKind,
    /// The user name of the administrator who started the run, or the Unix user who ran the command.
    pub started_by: Option<String>,
    /// When the run began (RFC 3339).
    #[schema(value_type = String)]
    pub started_at: Rfc3339,
    pub duration_ms: u64,
    pub outcome: Outcome,
    /// Why the run failed, if it did.
    pub failure: Option<Failure>,
    /// A summary of the entries that the run read. Null if the directory could not be read.
    pub read: Option<ReadSummary>,
    /// How many changes the run applied (or would apply, in a preview), and how many waiting changes, conflicts,
    /// problems and proposed addresses remain.
    pub counts: Counts,
    /// How many scheduled runs just before this one had the same result, and are not listed.
    pub repetitions: u32,
}

impl Run {
    /// Returns the record of a run that has just begun. Its outcome is `Interrupted` until the run ends and replaces
    /// it.
    pub(super) fn begun(kind: RunKind, started_by: Option<String>, now: Timestamp) -> Self {
        Self {
            kind,
            started_by,
            started_at: now.rfc3339(),
            duration_ms: 0,
            outcome: Outcome::Interrupted,
            failure: None,
            read: None,
            counts: Counts::default(),
            repetitions: 0,
        }
    }

    pub fn fail(&mut self, failure: Failure) {
        self.outcome = Outcome::Failed;
        self.failure = Some(failure);
    }
}

/// How a run has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
#[schema(as = DirectoryRunOutcome)]
pub enum Outcome {
    Completed,
    /// Some or all of the changes wait for an administrator. For a preview, this means that a real run would hold them.
    Held,
    /// The directory has changed since the administrator saw the plan or the conflict, so their confirmation or
    /// resolution was not applied.
    ChangedSincePreview,
    Failed,
    /// The process stopped during the run. The next run applies the remaining changes.
    Interrupted,
}

/// Why a run has failed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
#[schema(as = DirectoryFailure)]
pub enum Failure {
    /// The directory could not be read completely. Nothing was changed.
    Read(ReadError),
    /// Postern's own store failed, and the log has the details. The next run applies the remaining changes.
    Store,
    /// An account could not be disabled or removed from a group. The report names the account. All other changes were
    /// applied.
    AccessNotEnded,
}

impl Failure {
    /// Returns a message in the current language that explains the failure and what to do about it.
    pub fn message(&self) -> String {
        match self {
            Self::Read(error) => error.message(),
            Self::Store => t!("directory-failure-store"),
            Self::AccessNotEnded => t!("directory-failure-access-not-ended"),
        }
    }
}

/// What a search has returned.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = DirectoryReadSummary)]
pub struct ReadSummary {
    pub entries: usize,
    /// How many entries have a stable id.
    pub with_id: usize,
    /// How many entries have an email address.
    pub with_address: usize,
    /// How many entries are disabled or have expired.
    pub disabled: usize,
    /// The number of members of each mapped group. Empty for every run except the latest test.
    pub members: BTreeMap<String, usize>,
}

impl ReadSummary {
    /// Counts entries, but not the members of groups.
    pub fn of(entries: &[Entry], now: Timestamp) -> Self {
        let count = |is_counted: &dyn Fn(&Entry) -> bool| entries.iter().filter(|entry| is_counted(entry)).count();
        Self {
            entries: entries.len(),
            with_id: count(&|entry| entry.id.is_some()),
            with_address: count(&|entry| !entry.addresses.is_empty()),
            disabled: count(&|entry| !entry.is_enabled(now)),
            members: BTreeMap::new(),
        }
    }
}
