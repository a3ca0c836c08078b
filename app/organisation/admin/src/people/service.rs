//! What the list of people and its actions depend on.

use postern_identity::accounts::UserRepository;
use postern_identity::applications::Registry;

use crate::admin::Admin;
use crate::administration::Administration;
use crate::inspection::InspectionService;

/// Lists people with the actions that apply to them, and applies one to several.
#[derive(Clone)]
pub struct PeopleService {
    pub(super) admin: Admin,
    pub(super) administration: Administration,
    pub(super) inspection: InspectionService,
    pub(super) repository: UserRepository,
    pub(super) registry: Registry,
}

impl Administration {
    /// Returns the use cases for the list of people.
    pub fn people(&self) -> PeopleService {
        PeopleService {
            admin: self.caller().clone(),
            administration: self.clone(),
            inspection: self.inspection(),
            repository: self.dependencies.repository.clone(),
            registry: self.dependencies.registry.clone(),
        }
    }
}
