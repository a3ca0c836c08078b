//! One-time codes sent by email.

pub mod api;
mod service;

pub use service::{EmailCode, EmailCodes, Sent};
