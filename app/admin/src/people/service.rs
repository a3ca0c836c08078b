//! What the list of people and its actions depend on.

use std::sync::Arc;

use postern_identity::accounts::UserRepository;
use postern_identity::applications::Registry;
use postern_identity::backend::Backend;

use crate::accounts::AccountService;
use crate::administration::Administration;
use crate::email::EmailService;
use crate::groups::GroupService;
use crate::inspection::InspectionService;
use crate::invitations::InvitationService;
use crate::operator::Operator;

/// Lists people with the actions that apply to them, and applies one to several.
#[derive(Clone)]
pub struct PeopleService {
    pub(super) operator: Operator,
    pub(super) backend: Arc<Backend>,
    pub(super) groups: GroupService,
    pub(super) accounts: AccountService,
    pub(super) invitations: InvitationService,
    pub(super) email_service: EmailService,
    pub(super) inspection: InspectionService,
    pub(super) repository: UserRepository,
    pub(super) registry: Registry,
}

impl Administration {
    /// Returns the use cases for the list of people.
    pub fn people(&self) -> PeopleService {
        PeopleService {
            operator: self.operator().clone(),
            backend: self.dependencies.backend.clone(),
            groups: self.groups(),
            accounts: self.accounts(),
            invitations: self.invitations(),
            email_service: self.email(),
            inspection: self.inspection(),
            repository: self.dependencies.repository.clone(),
            registry: self.dependencies.registry.clone(),
        }
    }
}
