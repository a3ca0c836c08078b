//! What people do with their own account.

mod activity;
mod address;
mod deletion;
mod deletion_races;
mod earlier_reports;
mod from_session;
mod method_history;
mod names;
pub mod reports;
mod sessions;
mod several_apps;
mod suggestions;
mod unused;
