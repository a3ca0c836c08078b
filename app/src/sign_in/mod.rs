//! Signing in to an account.

pub mod api;
