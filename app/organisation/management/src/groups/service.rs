//! Creating, renaming and deleting groups.

use std::collections::BTreeMap;

use crate::error::{ManagementRefusal, Result};
use postern_admin::groups::check_available;
use postern_applications::rules::{Requirement, Rule};
use postern_applications::{Application, Catalog, Groups, Source};
use postern_core::model::Permission::{ManageAccounts, ReadAccounts};
use postern_core::model::{Group, GroupId, GroupName};
use postern_core::rules::limits::MAX_GROUPS;
use postern_directory::DirectorySync;
use postern_identity::audit::{Action, detail};

use super::views::{GroupApplication, GroupDetails, GroupFields, GroupView};
use crate::management::Management;
use postern_admin::Admin;
use postern_admin::AdminRefusal;
use postern_admin::Field;

/// Manages groups and their members.
#[derive(Clone)]
pub struct GroupService {
    pub(super) admin: Admin,
    sync: DirectorySync,
}

impl Management {
    /// Returns the use cases for groups.
    pub fn groups(&self) -> GroupService {
        GroupService { admin: self.admin.clone(), sync: self.sync.clone() }
    }
}

impl GroupService {
    /// Returns all groups, ordered by name.
    ///
    /// # Errors
    /// Fails if the admin may not read accounts.
    pub async fn list(&self) -> Result<Vec<GroupView>> {
        self.admin.require(ReadAccounts)?;
        let catalog = self.admin.registry.refresh().await?;
        let members = self.admin.people.group_sizes().await?;
        let applications = applications_by_group(&catalog);

        let view = |group: &Group| {
            self.describe_group(group, members.get(&group.id).copied().unwrap_or_default(), &applications)
        };
        Ok(catalog.groups().iter().map(view).collect())
    }

    /// Returns the names of all groups, in order. Unlike [`Self::list`], it counts no members.
    ///
    /// # Errors
    /// Fails if the admin may not read accounts.
    pub async fn names(&self) -> Result<Vec<String>> {
        self.admin.require(ReadAccounts)?;
        let catalog = self.admin.registry.current().await?;
        Ok(catalog.groups().iter().map(|group| group.name.to_string()).collect())
    }

    /// Returns the group with this id.
    ///
    /// # Errors
    /// Fails if the admin may not read accounts, or there is no such group.
    pub async fn get(&self, id: &str) -> Result<GroupDetails> {
        self.admin.require(ReadAccounts)?;
        let catalog = self.admin.registry.refresh().await?;
        let id = id.parse::<GroupId>().ok();
        let group =
            catalog.groups().iter().find(|group| Some(group.id) == id).ok_or(ManagementRefusal::UnknownGroupId)?;
        let applications = applications_by_group(&catalog).remove(&group.name).unwrap_or_default();
        let applications = applications.into_iter().map(|it| GroupApplication::new(it, &group.name)).collect();
        Ok(GroupDetails {
            name: group.name.clone(),
            group: self.group_view(&catalog, group).await?,
            applications,
            is_in_file: self.check_not_in_file(&catalog, &group.name).is_err(),
        })
    }

    /// Creates a group without members.
    ///
    /// # Errors
    /// Fails if the admin may not manage accounts, a field is invalid, or the name is taken.
    pub async fn create(&self, fields: &GroupFields) -> Result<GroupView> {
        self.admin.require(ManageAccounts)?;
        let name = fields.name()?.ok_or(AdminRefusal::Invalid(Field::Name))?;
        let group = Group { id: self.admin.backend.entropy.id(), name, description: fields.description(None)? };

        self.admin
            .transact(async |tx| {
                self.admin.authorise_again(tx).await?;
                let catalog = self.admin.registry.read(tx).await?;
                self.admin.new_groups().stage_new_group(tx, catalog.groups(), &group)?;
                Ok(self.describe_group(&group, 0, &applications_by_group(&catalog)))
            })
            .await
    }

    /// Renames a group, or changes its description. Accounts and stored applications refer to the group by its id, so
    /// they are not affected.
    ///
    /// # Errors
    /// Fails in the same cases as [`Self::create`], if there is no such group, or if a configuration file uses the old
    /// or the new name.
    pub async fn change(&self, group: &GroupName, fields: &GroupFields) -> Result<GroupView> {
        self.admin.require(ManageAccounts)?;

        self.admin
            .transact(async |tx| {
                self.admin.authorise_again(tx).await?;
                let catalog = self.admin.registry.read(tx).await?;
                let current = find_group(catalog.groups(), group)?;

                let name = fields.name()?.unwrap_or_else(|| current.name.clone());
                // Names are compared without regard to case. Changing only the case needs no checks, because a
                // configuration file still matches the name.
                if name != current.name {
                    check_available(catalog.groups(), &name)?;
                    self.check_not_in_file(&catalog, &current.name)?;
                    self.check_not_in_file(&catalog, &name)?;
                }

                let is_renamed = name.as_str() != current.name.as_str();
                let detail = if is_renamed { detail::renaming(&current.name, &name) } else { name.to_string() };
                let changed =
                    Group { id: current.id, name, description: fields.description(current.description.clone())? };
                let before = self.group_view(&catalog, current).await?;

                self.admin.registry.put_group(tx, &changed)?;
                let event = self
                    .admin
                    .event(Action::GroupChanged)
                    .detail(detail)
                    .change("name", Some(current.name.as_str()), Some(changed.name.as_str()))
                    .change("description", current.description.as_deref(), changed.description.as_deref());
                self.admin.audit_log.stage(tx, event)?;
                Ok(GroupView { name: changed.name.into(), description: changed.description, ..before })
            })
            .await
    }

    /// Deletes a group, which removes all its members from it. Returns the group as it was before.
    ///
    /// # Errors
    /// Fails if the admin may not manage accounts, there is no such group, or an application uses it.
    pub async fn delete(&self, group: &GroupName) -> Result<GroupView> {
        self.admin.require(ManageAccounts)?;

        self.admin
            .transact(async |tx| {
                self.admin.authorise_again(tx).await?;
                let catalog = self.admin.registry.read(tx).await?;
                let group = find_group(catalog.groups(), group)?;

                let view = self.group_view(&catalog, group).await?;
                self.check_not_in_file(&catalog, &group.name)?;
                if !view.applications.is_empty() {
                    return Err(ManagementRefusal::GroupInUse(view.applications.into_iter().take(10).collect()).into());
                }

                self.admin.registry.delete_group(tx, group.id)?;
                self.admin.audit_log.stage(tx, self.admin.event(Action::GroupDeleted).detail(&group.name))?;
                Ok(view)
            })
            .await
    }

    /// Returns a name for a new group: `wanted`, with a number appended if an existing group or a configuration file
    /// already uses that name. Reusing such a name would bring other members or other access with it.
    pub(crate) fn unused_name(&self, catalog: &Catalog, wanted: &str) -> Result<GroupName, AdminRefusal> {
        let numbered = (2..=MAX_GROUPS).map(|number| format!("{wanted}-{number}"));
        let mut names = std::iter::once(wanted.to_owned()).chain(numbered).filter_map(|name| name.parse().ok());
        let is_unused =
            |name: &GroupName| catalog.groups().find(name).is_none() && self.check_not_in_file(catalog, name).is_ok();

        names.find(is_unused).ok_or(AdminRefusal::TooManyGroups)
    }

    /// Fails if a configuration file uses the group name. Files refer to groups by name, so renaming or deleting the
    /// group would change whom a rule admits, or which group the directory fills.
    fn check_not_in_file(&self, catalog: &Catalog, name: &GroupName) -> Result<(), ManagementRefusal> {
        let in_rules = catalog.gate().rules.iter().filter_map(Rule::requirement).flat_map(Requirement::groups);
        let declared = catalog.applications().filter(|application| application.source != Source::Store);
        let is_named = in_rules.cloned().chain(declared.flat_map(Application::groups)).any(|group| group == *name);
        let is_mapped = self.sync.mapping(name).is_some();
        if is_named || is_mapped { Err(ManagementRefusal::GroupInFile(name.clone())) } else { Ok(()) }
    }

    async fn group_view(&self, catalog: &Catalog, group: &Group) -> Result<GroupView> {
        let members = self.admin.people.group_sizes().await?.get(&group.id).copied().unwrap_or_default();
        Ok(self.describe_group(group, members, &applications_by_group(catalog)))
    }

    fn describe_group(
        &self,
        group: &Group,
        members: usize,
        applications: &BTreeMap<GroupName, Vec<&Application>>,
    ) -> GroupView {
        GroupView {
            id: group.id.to_string(),
            name: group.name.to_string(),
            description: group.description.clone(),
            members,
            applications: applications.get(&group.name).into_iter().flatten().map(|it| it.name.clone()).collect(),
            directory_dn: self.sync.mapping(&group.name).map(|mapping| mapping.dn.clone()),
        }
    }
}

fn applications_by_group(catalog: &Catalog) -> BTreeMap<GroupName, Vec<&Application>> {
    let mut applications = BTreeMap::<GroupName, Vec<&Application>>::new();
    for application in catalog.applications() {
        for group in application.groups() {
            applications.entry(group).or_default().push(application);
        }
    }
    applications
}

pub(super) fn find_group<'g>(groups: &'g Groups, name: &GroupName) -> Result<&'g Group, ManagementRefusal> {
    groups.find(name).ok_or_else(|| ManagementRefusal::NoGroup(name.clone()))
}
