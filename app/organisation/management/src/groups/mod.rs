//! Manages groups and their members.

mod memberships;
mod service;
mod views;

pub use service::GroupService;
pub use views::{GroupApplication, GroupDetails, GroupFields, GroupView};
