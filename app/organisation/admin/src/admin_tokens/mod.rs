//! Creates and revokes the caller's admin tokens.

mod error;
mod service;

pub use error::AdminTokenRefusal;
pub use service::{AdminTokenService, NewAdminToken};
