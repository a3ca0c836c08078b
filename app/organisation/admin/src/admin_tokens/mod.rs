//! Creates and revokes the admin tokens of the admin.

mod error;
pub(crate) mod problems;
mod service;

pub use error::AdminTokenRefusal;
pub use service::{AdminTokenService, NewAdminToken};
