//! Changes accounts: their factors, sessions, names, addresses, roles and state.

pub(crate) mod api;
mod lifecycle;
mod roles;
mod service;

pub(crate) use lifecycle::require_other_administrator;
pub use service::{AccountService, IssuedRecoveryLink};
