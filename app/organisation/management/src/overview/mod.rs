//! Counts what the portal has, and keeps the set-up checklist.

mod service;
mod tables;

pub use service::{Administrators, Overview, OverviewService, Totals};
