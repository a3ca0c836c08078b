//! Administration: account operations for the CLI, and the password-protected `/api/v1/admin` routes.

pub mod api;
mod auth;
mod inspect;
mod log_filter;
mod service;
mod views;

pub use auth::{Admin, AdminAuthenticator, Login};
pub use log_filter::LogFilter;
pub use service::AdminService;
pub use views::{
    AccountSummary, AccountView, Diagnosis, EventView, FactorView, Invitation, IssuedRecoveryLink, Reason, SessionView,
};
