//! Accounts and their sessions.

pub mod api;
mod export;
mod from_visit;
mod reports;
mod service;

pub use export::Export;
pub use from_visit::ClaimableFactor;
pub use reports::{Reports, RestoreRequirement, TicketDetails};
pub use service::Accounts;
