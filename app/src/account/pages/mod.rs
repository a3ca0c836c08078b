//! The account pages, one file each with its loader, components and forms.

mod activity;
pub(super) mod change_address;
pub(super) mod delete;
pub(super) mod end_sessions;
mod flash;
pub(super) mod language;
pub(super) mod overview;
pub(super) mod remove_factor;
pub(super) mod report;
#[cfg(test)]
pub(super) mod samples;
pub(super) mod save_session;
