//! Creating, renaming and deleting groups, and changing their members.

use std::collections::{BTreeMap, HashMap};
use std::slice;
use std::sync::Arc;

use postern_core::engine::Transaction;
use postern_core::model::Permission::{ManageAccounts, ReadAccounts};
use postern_core::model::{Account, Group, GroupId, GroupName, MAX_MEMBERSHIPS};
use postern_core::rules::gate::{Requirement, Rule};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::error::{AdminRefusal, MAX_GROUPS, Result};
use super::service::{AccountRef, AdminService, account_mut, record_change};
use crate::applications::{Application, Catalog, Groups, checked_description};
use crate::audit::{Action, detail};
use crate::import::quoted;

/// A group.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[schema(as = Group)]
pub struct GroupView {
    /// The id, which never changes.
    pub id: String,
    /// The name, as applications get it.
    pub name: String,
    /// What the group is for.
    pub description: Option<String>,
    /// The number of accounts in the group, including invited and disabled ones.
    pub members: usize,
    /// The names of the applications that admit the group.
    pub applications: Vec<String>,
    /// The distinguished name of the directory's group whose members it gets, or null unless `ldap.groups` maps it.
    pub directory_dn: Option<String>,
}

/// A group, with what depends on it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GroupDetails {
    /// The name by which the other use cases find the group.
    pub name: GroupName,
    pub group: GroupView,
    /// The applications that admit the group, by name.
    pub applications: Vec<GroupApplication>,
    /// Whether a configuration file names the group, so that it can be neither renamed nor deleted.
    pub is_in_file: bool,
}

/// An application that admits a group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GroupApplication {
    pub id: String,
    pub name: String,
    /// The level that the application requires of the group. `None` if only path rules name the group.
    pub level: Option<u8>,
}

impl GroupApplication {
    fn new(application: &Application, group: &GroupName) -> Self {
        let names_group = |it: &&Requirement| it.members.iter().any(|member| member.group() == Some(group));
        let level = application.requirement.alternatives().find(names_group).map(|requirement| requirement.level);
        Self { id: application.id.clone(), name: application.name.clone(), level }
    }
}

/// The settings of a group. In a change, a member that is missing or null stays as it is.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = GroupSettings)]
pub struct GroupFields {
    /// Up to 32 letters, digits, dots, dashes and underscores. Applications see it, so a new one may need a change there.
    #[schema(example = "staff")]
    pub name: Option<String>,
    /// Up to 200 characters. An empty one removes it.
    #[schema(example = "All employees")]
    pub description: Option<String>,
}

impl GroupFields {
    fn name(&self) -> Result<Option<GroupName>, AdminRefusal> {
        let parse = |name: &str| name.trim().parse().map_err(|_| AdminRefusal::InvalidGroup(quoted(name)));
        self.name.as_deref().map(parse).transpose()
    }

    /// Returns the description, or `current` if none is given.
    fn description(&self, current: Option<String>) -> Result<Option<String>, AdminRefusal> {
        match self.description.as_deref().map(str::trim) {
            None => Ok(current),
            Some("") => Ok(None),
            Some(text) => checked_description(text).map(Some).ok_or_else(|| AdminRefusal::invalid("description")),
        }
    }
}

/// The groups that a transaction gives to an account.
pub(super) struct StagedGroups {
    /// Sorted.
    pub ids: Vec<GroupId>,
    /// Those that the transaction creates.
    pub created: Vec<GroupName>,
    /// All groups, as they are after the commit.
    pub all: Arc<Groups>,
}

impl AdminService {
    /// Returns all groups, ordered by name.
    ///
    /// # Errors
    /// Fails if the operator may not read accounts.
    pub async fn groups(&self) -> Result<Vec<GroupView>> {
        self.require(ReadAccounts)?;
        let catalog = self.registry.refresh().await?;
        self.group_views(&catalog, catalog.groups().iter().collect()).await
    }

    /// Returns the group with this id.
    ///
    /// # Errors
    /// Fails if the operator may not read accounts, or there is no such group.
    pub async fn group(&self, id: &str) -> Result<GroupDetails> {
        self.require(ReadAccounts)?;
        let catalog = self.registry.refresh().await?;
        let id = id.parse::<GroupId>().ok();
        let group = catalog.groups().iter().find(|group| Some(group.id) == id).ok_or(AdminRefusal::NoGroupWithId)?;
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
    /// Fails if the operator may not manage accounts, a field is invalid, or the name is taken.
    pub async fn create_group(&self, fields: &GroupFields) -> Result<GroupView> {
        self.require(ManageAccounts)?;
        let name = fields.name()?.ok_or_else(|| AdminRefusal::invalid("name"))?;
        let group = Group { id: self.backend.entropy.id(), name, description: fields.description(None)? };
        let mut tx = self.backend.begin();
        loop {
            self.authorise_again(&mut tx).await?;
            let catalog = self.registry.read(&mut tx).await?;
            self.stage_new_group(&mut tx, catalog.groups(), &group)?;
            if tx.commit().await?.is_done() {
                return Ok(self.describe_group(&group, 0, &applications_by_group(&catalog)));
            }
        }
    }

    /// Renames a group, or changes its description. Members and stored applications keep it.
    ///
    /// # Errors
    /// Fails as [`Self::create_group`] does, if there is no such group, or if a file has the old or the new name.
    pub async fn change_group(&self, group: &GroupName, fields: &GroupFields) -> Result<GroupView> {
        self.require(ManageAccounts)?;
        let mut tx = self.backend.begin();
        loop {
            self.authorise_again(&mut tx).await?;
            let catalog = self.registry.read(&mut tx).await?;
            let current = find_group(catalog.groups(), group)?;
            let name = fields.name()?.unwrap_or_else(|| current.name.clone());
            // A file still matches a name whose case has changed.
            if name != current.name {
                check_available(catalog.groups(), &name)?;
                self.check_not_in_file(&catalog, &current.name)?;
                self.check_not_in_file(&catalog, &name)?;
            }
            let is_renamed = name.as_str() != current.name.as_str();
            let detail = if is_renamed { detail::renaming(&current.name, &name) } else { name.to_string() };
            let changed = Group { id: current.id, name, description: fields.description(current.description.clone())? };
            let before = self.group_view(&catalog, current).await?;
            self.registry.put_group(&mut tx, &changed)?;
            self.audit.stage(&mut tx, self.event(Action::GroupChanged).detail(detail))?;
            if tx.commit().await?.is_done() {
                return Ok(GroupView { name: changed.name.into(), description: changed.description, ..before });
            }
        }
    }

    /// Deletes a group, which takes it from all its members. Returns what it was.
    ///
    /// # Errors
    /// Fails if the operator may not manage accounts, there is no such group, or an application uses it.
    pub async fn delete_group(&self, group: &GroupName) -> Result<GroupView> {
        self.require(ManageAccounts)?;
        let mut tx = self.backend.begin();
        loop {
            self.authorise_again(&mut tx).await?;
            let catalog = self.registry.read(&mut tx).await?;
            let group = find_group(catalog.groups(), group)?;
            let view = self.group_view(&catalog, group).await?;
            self.check_not_in_file(&catalog, &group.name)?;
            if !view.applications.is_empty() {
                return Err(AdminRefusal::GroupInUse(view.applications.into_iter().take(10).collect()).into());
            }
            self.registry.delete_group(&mut tx, group.id)?;
            self.audit.stage(&mut tx, self.event(Action::GroupDeleted).detail(&group.name))?;
            if tx.commit().await?.is_done() {
                return Ok(view);
            }
        }
    }

    /// Adds an account to a group. Returns whether that has created the group, which the caller must announce.
    ///
    /// # Errors
    /// See [`Self::apply`].
    pub async fn add_to_group(&self, account: AccountRef<'_>, group: &GroupName) -> Result<bool> {
        let group = slice::from_ref(group);
        self.commit_memberships(account, MembershipChange { create: group, join: group, leave: &[] }).await
    }

    /// Removes an account from a group.
    ///
    /// # Errors
    /// As [`Self::change_groups`].
    pub async fn remove_from_group(&self, account: AccountRef<'_>, group: &GroupName) -> Result<()> {
        self.change_groups(account, &[], slice::from_ref(group)).await
    }

    /// Adds an account to some groups and removes it from others, in one commit. Its other groups stay.
    ///
    /// # Errors
    /// `NoGroup` unless all these groups exist, `GroupFromDirectory` for leaving one that the directory gives, and `TooMany`
    /// if the account would be in more than 32. Otherwise see [`Self::apply`].
    pub async fn change_groups(&self, account: AccountRef<'_>, join: &[GroupName], leave: &[GroupName]) -> Result<()> {
        self.commit_memberships(account, MembershipChange { create: &[], join, leave }).await.map(drop)
    }

    /// Returns whether a group was created.
    async fn commit_memberships(&self, account: AccountRef<'_>, change: MembershipChange<'_>) -> Result<bool> {
        let id = self.find_target(ManageAccounts, account).await?.id;
        let mut tx = self.backend.begin();
        loop {
            let mut edit = self.edit(&mut tx, id).await?;
            let StagedGroups { created, all, .. } = self.stage_groups(&mut tx, change.create).await?;
            let changes = change.apply(account_mut(&mut edit.user)?, &all)?;
            if changes.is_empty() {
                return Ok(false);
            }
            for (action, group) in changes {
                record_change(&mut edit, self.event(action).detail(&group.name).into())?;
            }
            self.users.save(&mut tx, edit).await?;
            if tx.commit().await?.is_done() {
                return Ok(!created.is_empty());
            }
        }
    }

    /// Looks up the groups of these names, and creates those that do not exist in the transaction.
    pub(super) async fn stage_groups(&self, tx: &mut Transaction<'_>, names: &[GroupName]) -> Result<StagedGroups> {
        let all = Arc::clone(self.registry.read(tx).await?.groups());
        let mut staged = StagedGroups { ids: Vec::new(), created: Vec::new(), all };
        for name in names {
            if let Some(group) = staged.all.find(name) {
                staged.ids.push(group.id);
                continue;
            }
            let group = Group { id: self.backend.entropy.id(), name: name.clone(), description: None };
            self.stage_new_group(tx, &staged.all, &group)?;
            staged.ids.push(group.id);
            staged.created.push(name.clone());
            Arc::make_mut(&mut staged.all).insert(group);
        }
        staged.ids.sort();
        staged.ids.dedup();
        Ok(staged)
    }

    fn stage_new_group(&self, tx: &mut Transaction<'_>, others: &Groups, group: &Group) -> Result<()> {
        check_available(others, &group.name)?;
        if others.count() >= MAX_GROUPS {
            return Err(AdminRefusal::TooManyGroups.into());
        }
        self.registry.put_group(tx, group)?;
        Ok(self.audit.stage(tx, self.event(Action::GroupCreated).detail(&group.name))?)
    }

    /// Files name groups, so a change of name would change whom they admit, or which group the directory fills.
    fn check_not_in_file(&self, catalog: &Catalog, name: &GroupName) -> Result<(), AdminRefusal> {
        let in_rules = catalog.gate().rules.iter().filter_map(Rule::requirement);
        let in_apps = catalog.declarations().applications.iter().map(|application| &application.requirement);
        let is_named = in_rules.chain(in_apps).flat_map(Requirement::groups).any(|group| group == name);
        let is_mapped = self.directory.mapping(name).is_some();
        if is_named || is_mapped { Err(AdminRefusal::GroupInFile(name.clone())) } else { Ok(()) }
    }

    async fn group_view(&self, catalog: &Catalog, group: &Group) -> Result<GroupView> {
        Ok(self.group_views(catalog, vec![group]).await?.remove(0))
    }

    async fn group_views(&self, catalog: &Catalog, groups: Vec<&Group>) -> Result<Vec<GroupView>> {
        let mut members = HashMap::<GroupId, usize>::new();
        self.people.for_each(|_, row| row.groups.iter().for_each(|id| *members.entry(*id).or_default() += 1)).await?;
        let applications = applications_by_group(catalog);
        let view = |group: &Group| {
            self.describe_group(group, members.get(&group.id).copied().unwrap_or_default(), &applications)
        };
        Ok(groups.into_iter().map(view).collect())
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
            directory_dn: self.directory.mapping(&group.name).map(|mapping| mapping.dn.clone()),
        }
    }
}

/// A change to the groups of one account.
#[derive(Clone, Copy)]
struct MembershipChange<'a> {
    /// The groups to create first, unless they exist.
    create: &'a [GroupName],
    join: &'a [GroupName],
    leave: &'a [GroupName],
}

impl MembershipChange<'_> {
    /// Changes an account's groups, and returns those that it has left and joined.
    fn apply<'g>(self, account: &mut Account, groups: &'g Groups) -> Result<Vec<(Action, &'g Group)>, AdminRefusal> {
        let mut leaving = self.leave.iter().filter_map(|name| groups.find(name));
        if let Some(group) = leaving.find(|group| account.has_group_from_directory(group.id)) {
            return Err(AdminRefusal::GroupFromDirectory(group.name.clone()));
        }
        let ids = &mut account.groups;
        let mut changes = Vec::new();
        ids.retain(|id| !groups.is_deleted(*id));
        for name in self.leave {
            let group = find_group(groups, name)?;
            if ids.contains(&group.id) {
                ids.retain(|id| *id != group.id);
                changes.push((Action::GroupLeft, group));
            }
        }
        for name in self.join {
            let group = find_group(groups, name)?;
            if ids.contains(&group.id) {
                continue;
            }
            if ids.len() >= MAX_MEMBERSHIPS {
                return Err(AdminRefusal::TooMany);
            }
            ids.push(group.id);
            changes.push((Action::GroupJoined, group));
        }
        ids.sort();
        Ok(changes)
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

fn find_group<'g>(groups: &'g Groups, name: &GroupName) -> Result<&'g Group, AdminRefusal> {
    groups.find(name).ok_or_else(|| AdminRefusal::NoGroup(name.clone()))
}

fn check_available(groups: &Groups, name: &GroupName) -> Result<(), AdminRefusal> {
    groups.find(name).map_or(Ok(()), |other| Err(AdminRefusal::GroupNameTaken(other.name.clone())))
}
