//! Authenticates admins, and binds the use cases to their permissions.

mod authorizer;

pub use authorizer::Authorizer;
