//! Accounts that follow a directory. A directory can take access away and grant mapped groups, but never takes over an
//! account. The use cases that apply a plan are those of [`AdminService`](crate::admin::AdminService).
//!
//! | file | contents |
//! |---|---|
//! | `reader`, `read_error` | what a directory delivers, whatever its protocol |
//! | `plan` | a pure function from entries and accounts to changes |
//! | `report`, `runs` | what operators see of a plan, and of the last runs |
//! | `text` | makes text from a directory safe to print |

pub(crate) mod plan;
mod read_error;
mod reader;
mod report;
mod runs;
mod text;

pub use read_error::{ReadError, ReadErrorKind};
pub use reader::{DirectoryReader, Entry};
pub use report::{
    ChangeCounts, ChangeKind, Conflict, ConflictKind, Counts, EntryProblem, EntryProblemKind, Hold, Person,
    PlannedChange, Proposal, Report,
};
pub use runs::{DirectoryStatus, Failure, Health, Outcome, Progress, ReadSummary, Run, RunKind};
