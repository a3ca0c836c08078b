//! Changes accounts: their factors, sessions, names, addresses and state.

mod lifecycle;
mod service;

pub use lifecycle::require_other_administrator;
pub use service::{AccountService, IssuedRecoveryLink};
