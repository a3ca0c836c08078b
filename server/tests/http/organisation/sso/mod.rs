//! Signing in to applications: forward auth, OpenID Connect and RADIUS.

pub mod forward_auth;
pub mod oidc;
mod radius;
pub mod staying;
