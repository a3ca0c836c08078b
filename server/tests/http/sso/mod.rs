//! Signing in to applications: forward auth, OpenID Connect and RADIUS.

pub mod gate;
pub mod oidc;
mod radius;
