//! `/admin/groups`: groups, their members, and the applications that they open.

mod delete;
mod details;
mod edit;
mod list;
mod members;

use postern_admin::{AccountPage, AccountQuery};
use postern_core::model::GroupName;
use postern_identity::people::AccountOrder;
use postern_management::{GroupApplication, GroupDetails, GroupView};

use super::components::{Item, Items, NavLink, application_link, group_url};
use crate::prelude::*;

pub fn routes() -> Router<Console> {
    Router::new()
        .merge(list::routes())
        .merge(details::routes())
        .merge(edit::routes())
        .merge(members::routes())
        .merge(delete::routes())
}

/// Returns the group that the URL of the page names.
async fn requested_group(admin: &Management) -> Result<GroupDetails> {
    admin.groups().get(&requested_id()).await
}

/// Returns a page of a group's members, sorted by name.
async fn members_of(
    admin: &Management,
    group: &GroupName,
    search: &str,
    cursor: Option<String>,
) -> postern_admin::Result<AccountPage> {
    let filter = AccountQuery {
        search: Some(search.to_owned()),
        group: Some(group.to_string()),
        sort: Some(AccountOrder::Name.name().to_owned()),
        ..AccountQuery::default()
    };
    admin.inspection().accounts(&filter, cursor).await
}

/// Returns the breadcrumb of a page that changes a group.
fn parents(group: &GroupView) -> Vec<NavLink> {
    vec![NavLink::new(&group.name, group_url(&group.id))]
}

/// Returns the message that a group cannot be renamed or deleted because the configuration refers to it.
fn explain_in_file(group: &GroupView) -> String {
    if group.directory_dn.is_some() { t!("console-group-mapped", "fixed") } else { t!("console-group-in-file") }
}

fn application_list(applications: Vec<GroupApplication>) -> AnyView {
    let item = |GroupApplication { id, name, admits, level }| {
        let title = application_link(&id, name);
        let access = match level {
            Some(level) => level_name(level),
            None if admits => t!("console-group-some-paths"),
            None => t!("console-group-only-sent"),
        };
        view! { <Item title><span class="hint">{access}</span></Item> }
    };
    let items = applications.into_iter().map(item).collect_view();
    view! { <div class="group-applications"><Items>{items}</Items></div> }.into_any()
}
