//! Manages groups and their members.

pub(crate) mod api;
mod memberships;
mod service;
mod views;

pub use service::GroupService;
pub use views::{GroupApplication, GroupDetails, GroupFields, GroupView};
