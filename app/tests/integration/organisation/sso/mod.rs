//! Signing in to applications: forward auth, OpenID Connect and RADIUS.

pub mod app_passwords;
pub mod forward_auth;
mod grants;
mod radius;
mod shared_accounts;
