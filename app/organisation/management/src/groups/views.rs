//! Groups, as admins see and enter them.

use postern_applications::rules::Requirement;
use postern_applications::{Application, checked_description};
use postern_core::model::GroupName;
use postern_identity::import::quoted;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use postern_admin::AdminRefusal;
use postern_admin::Field;

/// A group.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[schema(as = Group)]
pub struct GroupView {
    /// The id, which never changes.
    pub id: String,
    /// The group's name, as it is sent to applications.
    pub name: String,
    /// What the group is for.
    pub description: Option<String>,
    /// The number of accounts in the group, including invited and disabled ones.
    pub members: usize,
    /// The names of the applications that admit the group, or have it in `send_groups`.
    pub applications: Vec<String>,
    /// The distinguished name of the directory group that supplies this group's members. Null if `ldap.groups` does not
    /// map this group.
    pub directory_dn: Option<String>,
}

/// A group, together with the applications that use it and whether a configuration file names it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GroupDetails {
    /// The name by which the other use cases find the group.
    pub name: GroupName,
    pub group: GroupView,
    /// The applications that use the group, by name.
    pub applications: Vec<GroupApplication>,
    /// Whether a configuration file names the group, so that it can be neither renamed nor deleted.
    pub is_in_file: bool,
}

/// An application that admits a group, or that is sent the group's name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GroupApplication {
    pub id: String,
    pub name: String,
    /// Whether the application or one of its path rules admits the group.
    pub admits: bool,
    /// The level that the group's members need in order to open the application. It is `None` if the application's own
    /// `who` list does not name the group, for example if only a path rule does.
    pub level: Option<u8>,
}

impl GroupApplication {
    pub(super) fn new(application: &Application, group: &GroupName) -> Self {
        let names_group = |it: &&Requirement| it.members.iter().any(|member| member.group() == Some(group));
        let level = application.requirement.alternatives().find(names_group).map(|requirement| requirement.level);
        Self {
            id: application.id.clone(),
            name: application.name.clone(),
            admits: application.admits_group(group),
            level,
        }
    }
}

/// The settings of a group. When you change a group, a field that is missing or null keeps its current value.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[schema(as = GroupSettings)]
pub struct GroupFields {
    /// The name: up to 32 letters, digits, dots, dashes and underscores. Applications receive this name, so if you
    /// rename the group you may have to update their settings too.
    #[schema(example = "staff")]
    pub name: Option<String>,
    /// The description, of up to 200 characters. An empty string removes the description.
    #[schema(example = "All employees")]
    pub description: Option<String>,
}

impl GroupFields {
    pub(super) fn name(&self) -> Result<Option<GroupName>, AdminRefusal> {
        let parse = |name: &str| name.trim().parse().map_err(|_| AdminRefusal::InvalidGroup(quoted(name)));
        self.name.as_deref().map(parse).transpose()
    }

    /// Returns the description, or `current` if none is given.
    pub(super) fn description(&self, current: Option<String>) -> Result<Option<String>, AdminRefusal> {
        match self.description.as_deref().map(str::trim) {
            None => Ok(current),
            Some("") => Ok(None),
            Some(text) => checked_description(text).map(Some).ok_or(AdminRefusal::Invalid(Field::Description)),
        }
    }
}
