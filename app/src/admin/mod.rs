//! What operators can do: `inspect` and change (`service`) accounts through the command line, and use `/api/v1/admin`
//! (`api`), for which `auth` checks their password.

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
