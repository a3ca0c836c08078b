//! Changes accounts: their factors, sessions, names, addresses, roles and state.

pub(crate) mod api;
mod error;
mod lifecycle;
mod roles;
mod service;

pub use error::AccountRefusal;
pub(crate) use lifecycle::require_other_administrator;
pub use service::{AccountService, IssuedRecoveryLink};
