//! The list of groups.

use postern_identity::search::fold;
use postern_management::GroupView;

use crate::prelude::*;

const PAGE: Page = paths::GROUPS;

/// How many characters of application names a row shows before it counts the rest. The first name is always shown in
/// full.
const MAX_APPLICATIONS_WIDTH: usize = 48;

pub fn routes() -> Router<Console> {
    PAGE.router(load_page)
}

async fn load_page(admin: Management, frame: Frame) -> UiResult {
    let search = query("search").unwrap_or_default();
    let offset = requested_offset();
    Ok(page_reply(t!("console-groups"), view(frame, admin.groups().list().await?, &search, offset)))
}

/// Shows the groups that match `search`, without the first `offset` of them.
pub fn view(frame: Frame, groups: Vec<GroupView>, search: &str, offset: usize) -> AnyView {
    let create = frame.has(ManageAccounts).then(|| add_link(t!("console-create-group"), paths::NEW_GROUP));
    let content = if groups.is_empty() {
        empty_state(IconName::Users, t!("console-no-groups"))
    } else {
        let value = search.to_owned();
        let filters = view! { <Filters><Search page=PAGE label=t!("console-search-groups") value /></Filters> };
        (filters, results(groups, search, offset)).into_any()
    };
    view! { <ConsolePage frame title=t!("console-groups") actions=create.into_any()>{content}</ConsolePage> }.into_any()
}

fn results(mut groups: Vec<GroupView>, search: &str, offset: usize) -> AnyView {
    let wanted = fold(search.trim());
    groups.retain(|group| group.description.iter().chain([&group.name]).any(|it| fold(it).contains(&*wanted)));
    if groups.is_empty() {
        return no_results(t!("console-no-matching-groups"));
    }
    let columns = vec![
        Column::new(t!("console-name"), Place::FirstLine),
        Column::new(t!("console-description"), Place::WideOnly),
        Column::new(t!("console-group-members"), Place::End),
        Column::new(t!("console-applications"), Place::SecondLine),
    ];
    paged_table(columns, groups, offset, row, |offset| url(PAGE, &[("search", search), ("offset", offset)]))
}

fn row(GroupView { id, name, description, members, applications, directory_dn }: GroupView) -> Vec<AnyView> {
    let applications = if applications.is_empty() {
        t!("console-group-no-applications")
    } else {
        names_in_cell(&applications, MAX_APPLICATIONS_WIDTH)
    };
    let origin = directory_dn.map(|_| (" ", directory_badge()));
    vec![
        view! { <a class="named" href=group_url(&id)><bdi>{name}</bdi></a>{origin} }.into_any(),
        description.map(|text| view! { <bdi class="long-text">{text}</bdi> }).into_any(),
        view! { <span class="one-line">{t_count!("console-group-member-count", count = members)}</span> }.into_any(),
        applications.into_any(),
    ]
}
