//! The service behind the list of people and its bulk actions.

use crate::management::Management;
use postern_admin::Admin;

/// Lists people with the actions that are available for each, and applies an action to several people at once.
#[derive(Clone)]
pub struct PeopleService {
    pub(super) admin: Admin,
    pub(super) management: Management,
}

impl Management {
    /// Returns the use cases for the list of people.
    pub fn people(&self) -> PeopleService {
        PeopleService { admin: self.admin.clone(), management: self.clone() }
    }
}
