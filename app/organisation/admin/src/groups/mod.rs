//! Manages groups and their members.

pub(crate) mod api;
mod error;
mod memberships;
mod service;
mod views;

pub use error::GroupRefusal;
pub(crate) use error::MAX_GROUPS;
pub use service::GroupService;
pub use views::{GroupApplication, GroupDetails, GroupFields, GroupView};
