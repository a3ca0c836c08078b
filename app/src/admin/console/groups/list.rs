//! The list of groups.

use postern_core::model::Permission::ManageAccounts;

use crate::admin::console::components::{
    Choice, Column, ConsolePage, Empty, Filters, Pager, Place, SCRIPTS, Search, Table, group_url, url,
};
use crate::admin::console::{Frame, load};
use crate::admin::{AdminService, GroupView, Result};
use crate::ui::prelude::*;

const PAGE: Page = Page::AdminGroups;

/// The number of groups on a page.
const PAGE_SIZE: usize = 50;

/// How many applications a row names.
const MAX_NAMED: usize = 4;

pub fn routes() -> Routes {
    Routes::new().page(PAGE, || load(PAGE, load_page))
}

async fn load_page(admin: AdminService, frame: Frame) -> Result<Reply> {
    let search = query("search").unwrap_or_default();
    let skip = query("skip").and_then(|skip| skip.parse().ok()).unwrap_or_default();
    Ok(Reply::page(t!("console-groups"), SCRIPTS, view(frame, admin.groups().await?, &search, skip)))
}

/// Shows the groups that match `search`, without the first `skip` of them.
pub fn view(frame: Frame, groups: Vec<GroupView>, search: &str, skip: usize) -> AnyView {
    let create = frame.has(ManageAccounts).then(|| {
        view! { <ButtonLink label=t!("console-new-group") href=Page::AdminNewGroup.path() icon=IconName::Plus /> }
    });
    let content = if groups.is_empty() {
        view! { <Empty icon=IconName::Users title=t!("console-no-groups") text=t!("console-groups-intro") /> }
            .into_any()
    } else {
        let value = search.to_owned();
        let filters = view! { <Filters><Search page=PAGE label=t!("console-search-groups") value /></Filters> };
        (filters, results(groups, search, skip)).into_any()
    };
    view! { <ConsolePage frame title=t!("console-groups") actions=create.into_any()>{content}</ConsolePage> }.into_any()
}

fn results(mut groups: Vec<GroupView>, search: &str, skip: usize) -> AnyView {
    let wanted = search.trim().to_lowercase();
    groups.retain(|group| group.description.iter().chain([&group.name]).any(|it| it.to_lowercase().contains(&wanted)));
    let total = groups.len();
    if total == 0 {
        return view! { <Empty icon=IconName::Search title=t!("console-no-matching-groups") /> }.into_any();
    }
    let skip = if skip < total { skip } else { 0 };
    let end = total.min(skip + PAGE_SIZE);
    let rows = groups.drain(skip..end).map(row).collect();
    let columns = vec![
        Column::new(t!("console-name"), Place::FirstLine),
        Column::new(t!("console-group-description"), Place::WideOnly),
        Column::new(t!("console-group-members"), Place::End),
        Column::new(t!("console-applications"), Place::SecondLine),
    ];
    let first = (skip > 0).then(|| url(PAGE, &[("search", search)]));
    let next = url(PAGE, &[("search", search), ("skip", &end.to_string())]);
    let next = (end < total).then(|| Choice::new(t!("console-next"), next));
    view! { <Table columns rows /><Pager summary=t!("console-group-count", count = total) first next /> }.into_any()
}

fn row(GroupView { id, name, description, members, mut applications }: GroupView) -> Vec<AnyView> {
    let omitted = applications.len().saturating_sub(MAX_NAMED);
    applications.truncate(MAX_NAMED);
    let applications = match (applications.join(", "), omitted) {
        (names, _) if names.is_empty() => t!("console-group-no-applications"),
        (names, 0) => names,
        (names, _) => format!("{names} +{omitted}"),
    };
    vec![
        view! { <a class="named" href=group_url(&id)><bdi>{name}</bdi></a> }.into_any(),
        description.map(|text| view! { <bdi class="long-text">{text}</bdi> }).into_any(),
        view! { <span class="one-line">{t!("console-group-member-count", count = members)}</span> }.into_any(),
        applications.into_any(),
    ]
}
