//! One-time codes sent by email.

pub mod api;
pub mod cards;
mod forms;
mod service;

pub use forms::{code_forms, forms};
pub use service::{EmailCode, EmailCodes, Sent};
