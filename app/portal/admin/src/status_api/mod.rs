//! The status routes for monitoring, which take a password and no role.

mod api;
mod auth;
mod guard;
mod healthy_process;
mod log_filter;
mod process;
mod tables;

pub use api::routes;
pub use auth::{AdminAuthenticator, Login, StatusCredentials};
pub use guard::{AdminState, Operators};
pub use healthy_process::HealthyProcess;
pub use log_filter::LogFilters;
pub use process::{BackupStatus, Process};
pub use tables::LogFilter;
