//! Changes a person's groups.

use postern_core::model::GroupName;
use postern_core::model::Permission::ManageAccounts;

use super::subject::{Subject, changed, name_of};
use crate::admin::console::components::{Form, GroupPicker, Panel};
use crate::admin::console::{Frame, authorize, load};
use crate::admin::operation::parse;
use crate::admin::{AdminRefusal, AdminService, GroupView, Result};
use crate::ui::prelude::*;

const PAGE: Page = Page::AdminPersonGroups;

pub fn routes() -> Routes {
    Routes::new().page(PAGE, || load(PAGE, load_page)).form::<SetGroups>(PAGE, &[field!(SetGroups.id)])
}

async fn load_page(admin: AdminService, frame: Frame) -> Result<Reply> {
    let subject = Subject::load_to_change(&admin, frame, ManageAccounts).await?;
    let groups = admin.groups().await?;
    Ok(subject.reply(view(&subject, groups)))
}

pub fn view(subject: &Subject, groups: Vec<GroupView>) -> AnyView {
    let chosen: Vec<_> = subject.account().groups.iter().map(ToString::to_string).collect();
    let mut hidden = subject.id_field();
    hidden.extend(chosen.iter().map(|name| (field!(SetGroups.shown), name.clone())));
    let cancel = subject.back();
    let hint = t!("console-person-set-groups", "hint");
    let content = view! {
        <Panel is_narrow=true is_padded=true>
            <Form action=SetGroups::PATH hidden label=t!("console-save") cancel>
                <GroupPicker name=field!(SetGroups.group) legend=t!("console-groups") hint groups chosen />
            </Form>
        </Panel>
    };
    subject.subpage(t!("console-person-set-groups"), content.into_any())
}

/// `shown` are the groups that were checked when the page was loaded. Only the difference is applied, so that what
/// another operator has changed meanwhile stays.
#[server(prefix = "/forms", endpoint = "admin/person/groups", protocol = HtmlForm)]
async fn set_groups(
    id: Input,
    #[server(default)] group: Vec<String>,
    #[server(default)] shown: Vec<String>,
) -> UiResult {
    let admin = authorize().await?;
    admin.require(ManageAccounts)?;
    let account = admin.account(&id.text()).await?;
    let join = difference(&group, &shown)?;
    let leave = difference(&shown, &group)?;
    admin.change_groups(&id.text(), &join, &leave).await?;
    let name = name_of(&account);
    let list = |groups: &[GroupName]| groups.iter().map(GroupName::as_str).collect::<Vec<_>>().join(", ");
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

fn difference(names: &[String], others: &[String]) -> Result<Vec<GroupName>, AdminRefusal> {
    names.iter().filter(|name| !others.contains(name)).map(|name| parse(name, "group")).collect()
}
