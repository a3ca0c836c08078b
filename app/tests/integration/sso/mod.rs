//! Signing in to applications: forward auth, OpenID Connect and RADIUS.

pub mod app_passwords;
pub mod gate;
mod grants;
mod radius;
