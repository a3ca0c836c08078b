//! Authenticates admins, and binds the use cases to their permissions.

mod authorizer;
mod error;
pub(crate) mod problems;

pub use authorizer::Authorizer;
pub use error::AccessRefusal;
