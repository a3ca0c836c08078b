//! Creates the groups that an invitation names. All other use cases for groups are in `postern-management`.

use std::sync::Arc;

use postern_applications::Groups;
use postern_core::engine::Transaction;
use postern_core::model::{Group, GroupId, GroupName};
use postern_core::rules::limits::MAX_GROUPS;
use postern_identity::audit::Action;

use crate::error::{AdminRefusal, Result};

use crate::admin::Admin;

/// A new group takes a record and an audit event, and a commit has room for 1,000 of those.
const GROUPS_PER_COMMIT: usize = 450;

/// The groups that an account will have once a pending transaction is committed.
pub struct StagedGroups {
    /// The ids of the account's groups, sorted.
    pub ids: Vec<GroupId>,
    /// The names of the groups that the transaction creates.
    pub created: Vec<GroupName>,
    /// All groups, as they are after the commit.
    pub all: Arc<Groups>,
}

/// Creates groups on behalf of an admin. It checks no permission.
#[derive(Clone, Copy)]
pub struct NewGroups<'a> {
    admin: &'a Admin,
}

impl Admin {
    /// Returns the ways to create groups.
    pub const fn new_groups(&self) -> NewGroups<'_> {
        NewGroups { admin: self }
    }
}

impl NewGroups<'_> {
    /// Looks up the groups with these names. Any that do not exist yet are created in the transaction.
    pub async fn stage_groups(self, tx: &mut Transaction<'_>, names: &[GroupName]) -> Result<StagedGroups> {
        let all = Arc::clone(self.admin.registry.read(tx).await?.groups());
        let mut staged = StagedGroups { ids: Vec::new(), created: Vec::new(), all };
        self.stage_next_groups(tx, &mut staged, names)?;
        Ok(staged)
    }

    /// Like [`Self::stage_groups`], for a further account in the same transaction. `staged` then describes that account.
    pub(crate) fn stage_next_groups(
        self,
        tx: &mut Transaction<'_>,
        staged: &mut StagedGroups,
        names: &[GroupName],
    ) -> Result<()> {
        staged.ids.clear();
        staged.created.clear();
        for name in names {
            if let Some(group) = staged.all.find(name) {
                staged.ids.push(group.id);
                continue;
            }

            let group = Group { id: self.admin.backend.entropy.id(), name: name.clone(), description: None };
            self.stage_new_group(tx, &staged.all, &group)?;
            staged.ids.push(group.id);
            staged.created.push(name.clone());
            Arc::make_mut(&mut staged.all).insert(group);
        }

        staged.ids.sort();
        staged.ids.dedup();
        Ok(())
    }

    /// Creates those of the groups that do not exist, and returns their names. Every instance reloads all groups after
    /// each commit that creates one, so this makes as few commits as possible.
    pub async fn create_groups(self, names: &[GroupName]) -> Result<Vec<GroupName>> {
        let mut created = Vec::new();
        for names in names.chunks(GROUPS_PER_COMMIT) {
            let staged: Result<_> = self
                .admin
                .transact(async |tx| {
                    self.admin.authorise_again(tx).await?;
                    self.stage_groups(tx, names).await
                })
                .await;
            created.extend(staged?.created);
        }
        Ok(created)
    }

    /// Adds a new group to the transaction. `others` are the existing groups. Fails if there are too many of them, or
    /// if one has the same name.
    pub fn stage_new_group(self, tx: &mut Transaction<'_>, others: &Groups, group: &Group) -> Result<()> {
        check_available(others, &group.name)?;
        if others.count() >= MAX_GROUPS {
            return Err(AdminRefusal::TooManyGroups.into());
        }
        self.admin.registry.put_group(tx, group)?;
        let event = self.admin.event(Action::GroupCreated).detail(&group.name);
        Ok(self.admin.audit_log.stage(tx, event.change("description", None, group.description.as_deref()))?)
    }
}

/// Fails with `GroupNameTaken` if an existing group already has this name.
pub fn check_available(groups: &Groups, name: &GroupName) -> Result<(), AdminRefusal> {
    groups.find(name).map_or(Ok(()), |other| Err(AdminRefusal::GroupNameTaken(other.name.clone())))
}
