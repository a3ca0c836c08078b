//! The error pages. Those in `notice` need nothing from the portal, so they also work on an application's host.

pub(super) mod notice;
pub(super) mod page;
