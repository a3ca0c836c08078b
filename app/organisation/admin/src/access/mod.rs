//! Authenticates admins, and binds the use cases to their permissions.

mod authorizer;
mod error;

pub use authorizer::Authorizer;
pub use error::AccessRefusal;
