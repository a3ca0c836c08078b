//! What the list of people and its actions depend on.

use postern_identity::accounts::UserRepository;
use postern_identity::applications::Registry;

use crate::administration::Administration;
use crate::inspection::InspectionService;
use crate::operator::Operator;

/// Lists people with the actions that apply to them, and applies one to several.
#[derive(Clone)]
pub struct PeopleService {
    pub(super) operator: Operator,
    pub(super) admin: Administration,
    pub(super) inspection: InspectionService,
    pub(super) repository: UserRepository,
    pub(super) registry: Registry,
}

impl Administration {
    /// Returns the use cases for the list of people.
    pub fn people(&self) -> PeopleService {
        PeopleService {
            operator: self.operator().clone(),
            admin: self.clone(),
            inspection: self.inspection(),
            repository: self.dependencies.repository.clone(),
            registry: self.dependencies.registry.clone(),
        }
    }
}
