//! Creates and revokes the caller's admin tokens.

mod service;

pub use service::{AdminTokenService, NewAdminToken};
