//! What an account has that not every operator can grant. Enabling an account grants all of it again.

use std::collections::HashSet;

use postern_core::model::Permission::{self, ManageAccounts, ManageApplications, ManageRoles};
use postern_core::model::{EmailAddress, User, UserId};
use postern_core::rules::gate::{Member, Requirement};
use postern_core::rules::sign_up::{AllowListEntry, SignUp};
use postern_identity::applications::{Application, Catalog, Groups};
use postern_identity::backend::Backend;
use postern_identity::users::records::PersonRow;
use postern_identity::users::user_names::is_at_own_domain;

/// Returns whether an address is outside the organisation, so that whoever has it would keep the account after leaving.
/// A portal that is open to all and names no domain has no outside.
pub(crate) fn is_outside(backend: &Backend, address: &EmailAddress) -> bool {
    let is_public = matches!(backend.settings.sign_up, SignUp::Open) && backend.settings.domains.is_empty();
    !is_public && !is_at_own_domain(backend, address)
}

/// Knows the groups that exist, and the accounts that access rules name.
pub(crate) struct Privileges<'a> {
    groups: &'a Groups,
    named_ids: HashSet<UserId>,
    /// Normalised.
    named_addresses: HashSet<String>,
}

impl<'a> Privileges<'a> {
    pub fn new(catalog: &'a Catalog) -> Self {
        let requirements: Vec<_> = catalog.applications().flat_map(Application::requirements).collect();
        let mut named_ids = HashSet::new();
        let mut named_addresses = HashSet::new();
        for member in requirements.iter().flat_map(Requirement::alternatives).flat_map(|it| &it.members) {
            match member {
                Member::Account(id) => {
                    named_ids.insert(*id);
                }
                Member::Listed(AllowListEntry::Address(address)) => {
                    named_addresses.insert(address.clone());
                }
                Member::Everyone | Member::Group(_) | Member::Listed(AllowListEntry::Domain(_)) => {}
            }
        }

        Self { groups: catalog.groups(), named_ids, named_addresses }
    }

    /// Returns the permissions to grant what an account has, which an operator needs to enable it.
    pub fn permissions_to_enable(&self, backend: &Backend, id: UserId, user: &User) -> Vec<Permission> {
        let Some(row) = PersonRow::of(user) else { return Vec::new() };
        let has_group = row.groups.iter().any(|group| !self.groups.is_deleted(*group));
        let is_colleague = row.address.parse().is_ok_and(|address: EmailAddress| !is_outside(backend, &address));

        let mut permissions = Vec::new();
        permissions.extend((has_group || !is_colleague).then_some(ManageAccounts));
        permissions.extend(self.is_named(id, &row).then_some(ManageApplications));
        permissions.extend(row.has_role.then_some(ManageRoles));
        permissions
    }

    /// Returns whether an account has something that the directory cannot grant: a role, a group from an operator, or a
    /// rule that names it.
    pub fn exceed_directory(&self, id: UserId, row: &PersonRow) -> bool {
        let is_from_directory = |group| row.entry.as_ref().is_some_and(|entry| entry.groups.contains(group));
        let has_other_group = row.groups.iter().any(|it| !is_from_directory(it) && !self.groups.is_deleted(*it));
        row.has_role || has_other_group || self.is_named(id, row)
    }

    fn is_named(&self, id: UserId, row: &PersonRow) -> bool {
        self.named_ids.contains(&id) || row.addresses.first().is_some_and(|it| self.named_addresses.contains(it))
    }
}
