//! Creates and revokes the admin tokens of the operator.

mod error;
pub(crate) mod problems;
mod service;

pub use error::AdminTokenRefusal;
pub use service::{AdminTokenService, NewAdminToken};
