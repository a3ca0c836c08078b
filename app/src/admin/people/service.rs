//! What the list of people and its actions depend on.

use crate::admin::accounts::AccountService;
use crate::admin::administration::Administration;
use crate::admin::email::EmailService;
use crate::admin::groups::GroupService;
use crate::admin::inspection::InspectionService;
use crate::admin::invitations::InvitationService;
use crate::admin::operator::Operator;
use crate::applications::Registry;
use crate::users::UserRepository;

/// Lists people with the actions that apply to them, and applies one to several.
#[derive(Clone)]
pub struct PeopleService {
    pub(super) operator: Operator,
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
