//! What accounts need to know about access rules.

use postern_core::model::{GroupId, User, UserId};

/// The level 3 rules in force. This is a trait because the applications, which have them, build on this module.
pub trait Level3Rules: Send + Sync {
    /// Returns whether one of them admits the account, or may do so.
    fn admits(&self, id: UserId, user: &User) -> bool;

    /// Returns whether one of them names the group.
    fn names_group(&self, group: GroupId) -> bool;
}
