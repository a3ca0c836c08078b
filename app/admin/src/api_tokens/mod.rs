//! Creates and revokes the admin tokens of the operator.

mod error;
pub(crate) mod problems;
mod service;

pub use error::ApiTokenRefusal;
pub use service::{ApiTokenService, NewAdminToken};
