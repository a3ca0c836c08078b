//! One-time codes sent by email.

pub mod api;
