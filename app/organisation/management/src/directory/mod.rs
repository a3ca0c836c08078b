//! Shows the state of the directory, starts its runs and unlinks accounts.

mod apply;
mod run;
mod service;

pub use run::{DirectoryRequest, DirectoryRun, RunResult};
pub use service::{DirectoryDetails, DirectoryService};
