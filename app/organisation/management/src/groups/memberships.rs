//! Changes the groups of an account.

use std::slice;
use std::sync::Arc;

use crate::error::{ManagementRefusal, Result};
use postern_admin::groups::StagedGroups;
use postern_applications::Groups;
use postern_core::engine::Transaction;
use postern_core::model::{Account, Group, GroupName, MAX_MEMBERSHIPS, UserId};
use postern_identity::accounts::UserEdit;
use postern_identity::audit::Action;

use super::service::{GroupService, find_group};
use postern_admin::AccountAction;
use postern_admin::AccountRef;
use postern_admin::AdminRefusal;
use postern_admin::changes::record_change;
use postern_admin::targets::account_mut;

impl GroupService {
    /// Adds an account to a group, and creates the group if it does not exist. Returns whether the group was created,
    /// in which case the caller must tell the admin.
    ///
    /// # Errors
    /// `TooManyGroups` if the group cannot be created, or `TooManyMemberships`. Also fails if the account is not found,
    /// or the admin may not change it.
    pub async fn add_member(&self, account: AccountRef<'_>, group: &GroupName) -> Result<bool> {
        let group = slice::from_ref(group);
        self.commit_memberships(account, MembershipChange { create: group, join: group, leave: &[] }).await
    }

    /// Removes an account from a group.
    ///
    /// # Errors
    /// As [`Self::change_memberships`].
    pub async fn remove_member(&self, account: AccountRef<'_>, group: &GroupName) -> Result<()> {
        self.change_memberships(account, &[], slice::from_ref(group)).await
    }

    /// Adds an account to the groups in `join` and removes it from those in `leave`, in one commit. The account keeps
    /// its other groups.
    ///
    /// # Errors
    /// Fails with `NoGroup` if one of the groups does not exist, with `GroupFromDirectory` if a membership in `leave`
    /// comes from the directory, and with `TooManyMemberships` if the account would be in more than 32 groups. Also
    /// fails if the account is not found, or the admin may not change it.
    pub async fn change_memberships(
        &self,
        account: AccountRef<'_>,
        join: &[GroupName],
        leave: &[GroupName],
    ) -> Result<()> {
        self.commit_memberships(account, MembershipChange { create: &[], join, leave }).await.map(drop)
    }

    /// Applies `change` to the account in one commit, and returns whether a group was created.
    async fn commit_memberships(&self, account: AccountRef<'_>, change: MembershipChange<'_>) -> Result<bool> {
        let action = if change.join.is_empty() { AccountAction::RemoveGroup } else { AccountAction::AddGroup };
        let id = self.admin.targets().find_for(action, account).await?.id;

        self.admin
            .transact(async |tx| {
                let StagedGroups { created, all, .. } = self.admin.new_groups().stage_groups(tx, change.create).await?;
                let Some(edit) = self.edit_memberships(tx, id, change, &all).await? else {
                    return tx.rollback_with(false);
                };
                self.admin.changes().save(tx, edit).await?;
                Ok(!created.is_empty())
            })
            .await
    }

    /// Adds an account to a group like [`Self::add_member`], but within the transaction that adds an application.
    /// Returns all groups as they will be after the commit.
    pub(crate) async fn stage_member(
        &self,
        tx: &mut Transaction<'_>,
        account: AccountRef<'_>,
        group: &GroupName,
    ) -> Result<Arc<Groups>> {
        let id = self.admin.targets().find_for(AccountAction::AddGroup, account).await?.id;
        let group = slice::from_ref(group);
        let staged = self.admin.new_groups().stage_groups(tx, group).await?;

        let change = MembershipChange { create: group, join: group, leave: &[] };
        let Some(edit) = self.edit_memberships(tx, id, change, &staged.all).await? else { return Ok(staged.all) };

        self.admin.changes().save(tx, edit).await?;
        Ok(staged.all)
    }

    /// Returns an edit of the account with `change` applied, or `None` if the account's groups would not change.
    async fn edit_memberships(
        &self,
        tx: &mut Transaction<'_>,
        id: UserId,
        change: MembershipChange<'_>,
        groups: &Groups,
    ) -> Result<Option<UserEdit<'_>>> {
        let mut edit = self.admin.changes().edit(tx, id).await?;
        let changes = change.apply(account_mut(&mut edit.user)?, groups)?;
        if changes.is_empty() {
            return Ok(None);
        }

        for (action, group) in changes {
            record_change(&mut edit, self.admin.event(action).detail(&group.name).into())?;
        }
        Ok(Some(edit))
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
    fn apply<'g>(
        self,
        account: &mut Account,
        groups: &'g Groups,
    ) -> Result<Vec<(Action, &'g Group)>, ManagementRefusal> {
        let mut leaving = self.leave.iter().filter_map(|name| groups.find(name));
        if let Some(group) = leaving.find(|group| account.organisation.has_group_from_directory(group.id)) {
            return Err(ManagementRefusal::GroupFromDirectory(group.name.clone()));
        }

        let ids = &mut account.organisation.groups;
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
                return Err(AdminRefusal::TooManyMemberships.into());
            }
            ids.push(group.id);
            changes.push((Action::GroupJoined, group));
        }

        ids.sort();
        Ok(changes)
    }
}
