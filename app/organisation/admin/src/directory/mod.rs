//! Shows the state of the directory, starts its runs and unlinks accounts.

pub(crate) mod api;
mod apply;
mod run;
mod service;

pub use run::{DirectoryRequest, DirectoryRun, RunResult};
pub use service::{DirectoryDetails, DirectoryService};
