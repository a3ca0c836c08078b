//! Changes a person's groups.

use itertools::Itertools;
use postern_core::model::GroupName;
use postern_management::GroupView;

use super::context::{PersonContext, Subpage, changed};
use crate::prelude::*;
use crate::trial::tried_form;

const PAGE: Page = paths::PERSON_GROUPS;

pub fn routes() -> Router<Console> {
    PAGE.router(load_page).merge(tried_form::<SetGroups>(PAGE))
}

async fn load_page(admin: Management, frame: Frame) -> UiResult {
    let context = PersonContext::load_with_permission(&admin, frame, ManageAccounts).await?;
    let groups = admin.groups().list().await?;
    Ok(view(&context, groups).into_reply())
}

pub fn view(context: &PersonContext, groups: Vec<GroupView>) -> Subpage {
    let chosen: Vec<_> = context.account().admin_groups().map(ToString::to_string).collect();
    let shown = field!(SetGroups.shown).submitted().unwrap_or_else(|| chosen.clone());
    let fixed: Vec<_> = context.link().into_iter().flat_map(|link| &link.groups).map(ToString::to_string).collect();

    let hidden = shown.into_iter().map(|name| (field!(SetGroups.shown), name)).collect();
    let hint = if fixed.is_empty() {
        t!("console-person-set-groups", "hint")
    } else {
        t!("console-person-set-groups", "directory-hint")
    };
    let fields = view! {
        <Hidden fields=hidden />
        <GroupPicker field=field!(SetGroups.group) legend=t!("console-groups") hint groups chosen fixed />
    };
    context.subpage(t!("console-person-set-groups"), context.form(SetGroups::PATH, t!("console-save"), fields))
}

/// Changes a person's groups. `shown` are the groups that were checked when the page was loaded, and `group` those that
/// are checked now. Only the difference is applied, which keeps any changes that another admin has made meanwhile.
#[server(prefix = "/forms", endpoint = "admin/person/groups", protocol = HtmlForm<Console>)]
async fn set_groups(
    id: Text,
    #[server(default)] group: Vec<String>,
    #[server(default)] shown: Vec<String>,
) -> UiResult {
    let admin: Management = SetGroups::extract().await?;
    admin.require(ManageAccounts)?;
    let account = admin.inspection().account(&id.text()).await?;

    let join = difference(&group, &shown)?;
    let leave = difference(&shown, &group)?;
    admin.groups().change_memberships(&id.text(), &join, &leave).await?;

    let name = account.name();
    let report = match (join.is_empty(), leave.is_empty()) {
        (true, true) => t!("console-person-set-groups", "unchanged", name = name),
        (false, true) => t!("console-person-set-groups", "joined", name = name, joined = list(&join)),
        (true, false) => t!("console-person-set-groups", "left", name = name, left = list(&leave)),
        (false, false) => {
            t!("console-person-set-groups", "both", name = name, joined = list(&join), left = list(&leave))
        }
    };
    Ok(changed(&account, report))
}

/// Returns the groups that are not among `others`.
fn difference(names: &[String], others: &[String]) -> Result<Vec<GroupName>, AdminRefusal> {
    names.iter().filter(|name| !others.contains(name)).map(|name| parse(name, Field::Group)).collect()
}

fn list(groups: &[GroupName]) -> String {
    groups.iter().map(GroupName::as_str).join(", ")
}
