//! Manages groups and their members.

pub(crate) mod api;
mod error;
mod memberships;
pub(crate) mod problems;
mod service;
mod views;

pub use error::GroupRefusal;
pub(crate) use error::MAX_GROUPS;
pub(crate) use problems::{MembershipUpdate, TOO_MANY_GROUPS, TOO_MANY_MEMBERSHIPS};
pub use service::GroupService;
pub use views::{GroupApplication, GroupDetails, GroupFields, GroupView};
