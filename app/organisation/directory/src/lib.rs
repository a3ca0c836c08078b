//! Accounts that follow a directory. A directory can take access away and grant mapped groups, but never takes over an
//! account. `DirectoryService` in `postern-management` applies a plan.
//!
//! Whatever uses the store fails if it is unavailable, which the `# Errors` sections do not repeat.
//!
//! May use `postern-core` and `postern-identity`.
//!
//! | file | contents |
//! |---|---|
//! | `reader`, `read_error` | what a directory delivers, whatever its protocol |
//! | `plan` | a pure function from entries and accounts to changes |
//! | `report`, `runs` | what admins see of a plan, and of the last runs |
//! | `service`, `connection` | connecting a directory, beginning runs, and their status |
//! | `active_run` | a run in progress, and the lease that admits one at a time |
//! | `records`, `tables` | what is stored, and under which keys |
//! | `text` | makes text from a directory safe to print |
//!
//! Tests are beside the code, and in `app/tests/integration/organisation/directory`,
//! `server/tests/system/organisation/directory` and `end2end/tests/directory`.

#[macro_use]
extern crate postern_identity;

mod active_run;
mod connection;
pub mod plan;
mod read_error;
mod reader;
mod records;
mod report;
mod runs;
mod service;
mod tables;
mod text;

pub use active_run::ActiveRun;
pub use connection::{DirectorySettings, GroupMapping};
pub use read_error::{ReadError, ReadErrorKind};
pub use reader::{DirectoryReader, Entry, qualified_id};
pub use report::{
    ChangeCounts, ChangeKind, Conflict, ConflictKind, Counts, EntryProblem, EntryProblemKind, Hold, Person,
    PlannedChange, Proposal, Report,
};
pub use runs::{DirectoryStatus, Failure, Health, Outcome, Progress, ReadSummary, Run, RunKind};
pub use service::DirectorySync;

translations!();
