//! Sets up the administrators of a new application. The application's recipe says what its admin role is called, and
//! Postern sends a group to the application under that name.

use std::sync::Arc;

use crate::error::{ManagementRefusal, Result};
use postern_applications::rules::Member;
use postern_applications::{ApplicationFields, Catalog, Groups, InvalidField, SentGroup, SentGroups};
use postern_core::engine::Transaction;
use postern_core::model::GroupName;

use crate::groups::GroupService;

/// Who administers an application that is added with a recipe. They get no role in the portal.
#[derive(Clone, Debug)]
pub enum ApplicationAdmins {
    /// The account with this id, user name or address. It becomes the only member of a new group.
    Account(String),
    /// The members of an existing group.
    Group(GroupName),
}

impl ApplicationAdmins {
    /// Changes a new application's `fields` so that its administrators can open it, and so that their group is sent to
    /// it under the name of its admin role. If a new group is needed, this creates it in `tx`.
    ///
    /// Returns the name of the administrators' group, and all groups as they will be after the commit.
    pub(super) async fn stage(
        &self,
        tx: &mut Transaction<'_>,
        groups: &GroupService,
        catalog: &Catalog,
        fields: &mut ApplicationFields,
    ) -> Result<(GroupName, Arc<Groups>)> {
        let recipe = fields.recipe.as_ref().ok_or(ManagementRefusal::NoAdminRole)?;
        let role = recipe.admin_role.clone().ok_or(ManagementRefusal::NoAdminRole)?;

        let (group, all) = match self {
            Self::Group(group) => (group.clone(), Arc::clone(catalog.groups())),
            Self::Account(account) => {
                let group = groups.unused_name(catalog, &format!("{}-admins", recipe.id))?;
                let all = groups.stage_member(tx, account, &group).await?;
                (group, all)
            }
        };

        send_as(fields, &group, role).map_err(ManagementRefusal::InvalidApplication)?;
        admit(fields, &group);
        Ok((group, all))
    }
}

/// Makes the application receive `group` under the name `role`. Fails if `fields` sends all groups, because a group can
/// be sent under another name only in an explicit list.
fn send_as(fields: &mut ApplicationFields, group: &GroupName, role: String) -> Result<(), InvalidField> {
    let Some(SentGroups::Listed(mut entries)) = fields.send_groups.as_deref().and_then(SentGroups::parse) else {
        return Err(InvalidField::SendGroups);
    };

    entries.insert(0, SentGroup { group: Some(group.clone()), name: role });
    fields.send_groups = Some(SentGroups::Listed(entries).to_texts());
    Ok(())
}

fn admit(fields: &mut ApplicationFields, group: &GroupName) {
    let member = Member::Group(group.clone());
    let who = fields.who.get_or_insert_default();

    let mut admitted = who.iter().filter_map(|entry| entry.parse::<Member>().ok());
    if !admitted.any(|other| other == Member::Everyone || other == member) {
        who.push(member.to_string());
    }
}
