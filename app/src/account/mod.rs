//! Accounts and their sessions.

pub mod api;
