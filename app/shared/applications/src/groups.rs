//! All groups, by id and by name.

use std::collections::{BTreeMap, HashMap, HashSet};

use itertools::Itertools as _;
use postern_core::engine::InternalError;
use postern_core::model::{Group, GroupId, GroupName};

/// An index of the groups in memory.
#[derive(Clone, Debug, Default)]
pub struct Groups {
    by_id: HashMap<GroupId, Group>,
    by_name: BTreeMap<GroupName, GroupId>,
    /// The groups whose records are corrupt.
    unreadable: HashSet<GroupId>,
}

impl Groups {
    /// Adds a group. It does not remove a former name of the same group.
    pub fn insert(&mut self, group: Group) {
        self.by_name.insert(group.name.clone(), group.id);
        self.by_id.insert(group.id, group);
    }

    pub(super) fn insert_unreadable(&mut self, id: GroupId) {
        self.unreadable.insert(id);
    }

    /// Fails if one of these groups is corrupt. To leave it out could open something, because a rule may ask more of
    /// its members than of others.
    pub(super) fn check_readable(&self, ids: &[GroupId]) -> Result<(), InternalError> {
        match ids.iter().find(|id| self.unreadable.contains(id)) {
            Some(id) => Err(InternalError::Unreadable { name: "group".into(), reason: format!("{id} is corrupt") }),
            None => Ok(()),
        }
    }

    /// Returns whether the group no longer exists. One whose record is corrupt still does.
    pub fn is_deleted(&self, id: GroupId) -> bool {
        !self.by_id.contains_key(&id) && !self.unreadable.contains(&id)
    }

    /// Returns the group that has this name, in any case.
    pub fn find(&self, name: &GroupName) -> Option<&Group> {
        self.by_id.get(self.by_name.get(name)?)
    }

    /// Returns `None` for a group that was deleted.
    pub fn name(&self, id: GroupId) -> Option<&GroupName> {
        self.by_id.get(&id).map(|group| &group.name)
    }

    /// Returns the sorted names of those groups that still exist.
    pub fn names(&self, ids: &[GroupId]) -> Vec<GroupName> {
        ids.iter().filter_map(|id| self.name(*id).cloned()).sorted().collect()
    }

    /// Returns the groups in the order of their names.
    pub fn iter(&self) -> impl Iterator<Item = &Group> {
        self.by_name.values().filter_map(|id| self.by_id.get(id))
    }

    /// Returns the number of readable groups.
    pub fn count(&self) -> usize {
        self.by_id.len()
    }
}
