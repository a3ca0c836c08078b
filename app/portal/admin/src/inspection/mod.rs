//! Lists and shows accounts, and changes nothing.

mod last_email;
mod service;
mod summaries;
mod views;

pub use last_email::{EmailStatus, LastEmail};
pub use service::{AccountQuery, InspectionService};
pub use summaries::Summaries;
pub use views::{
    AccountPage, AccountSummary, AccountView, AdminTokenView, DisabledBy, EventView, FactorView, SessionView,
};
