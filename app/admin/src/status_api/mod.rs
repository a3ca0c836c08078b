//! The status routes for monitoring, which take a password and no role.

mod api;
mod auth;
mod log_filter;
mod process;
mod tables;

pub use api::{AdminState, Operators, routes};
pub use auth::{Admin, AdminAuthenticator, Login};
pub use log_filter::LogFilters;
pub use process::{BackupStatus, Process};
pub use tables::LogFilter;
