//! The page of one group, which lists its members and the applications that they can open through this group.

use postern_admin::{AccountPage, AccountSummary};
use postern_management::{GroupApplication, GroupDetails, GroupView};

use super::{application_list, members_of, requested_group};
use crate::prelude::*;

const PAGE: Page = paths::GROUP;

/// A page of the members that match a search.
pub struct Members {
    pub search: String,
    pub is_first_page: bool,
    pub people: AccountPage,
}

pub fn routes() -> Router<Console> {
    PAGE.router(load_page)
}

async fn load_page(admin: Management, mut frame: Frame) -> UiResult {
    let details = requested_group(&admin).await?;
    let search = query("search").unwrap_or_default();
    let cursor = query("cursor");
    let is_first_page = cursor.is_none();
    let people = frame.or_show(members_of(&admin, &details.name, &search, cursor).await)?.unwrap_or_default();
    let title = details.group.name.clone();
    Ok(page_reply(title, view(frame, details, Members { search, is_first_page, people })))
}

pub fn view(frame: Frame, GroupDetails { group, applications, .. }: GroupDetails, members: Members) -> AnyView {
    let actions = frame.has(ManageAccounts).then(|| actions(&group.id)).into_any();
    let count = t_count!("console-group-member-count", count = group.members);
    let description = group.description.clone().map(|text| view! { <bdi>{text}</bdi>" · " });
    let lede = view! { {description}<span class="one-line">{count}</span> }.into_any();
    let badge = group.directory_dn.is_some().then(directory_badge);
    let side = (group.directory_dn.as_deref().map(directory_panel), applications_panel(applications)).into_any();
    let members = if group.members == 0 {
        view! { <Panel>{empty_state(IconName::Users, t!("console-group-no-members"))}</Panel> }.into_any()
    } else {
        member_list(&frame, &group, members)
    };
    view! { <ConsolePage frame title=group.name nostrip:badge=badge lede actions><Columns side>{members}</Columns></ConsolePage> }
        .into_any()
}

fn actions(id: &str) -> AnyView {
    let href = |page: Page| id_url(page, id);
    view! {
        <ButtonLink label=t!("console-edit") href=href(paths::EDIT_GROUP) kind=Kind::Outlined />
        <ButtonLink label=t!("console-delete") href=href(paths::DELETE_GROUP) kind=Kind::Danger />
        <ButtonLink label=t!("console-group-add-people") href=href(paths::ADD_MEMBERS) icon=IconName::Plus />
    }
    .into_any()
}

fn directory_panel(dn: &str) -> AnyView {
    let dn = distinguished_name(dn);
    view! {
        <Panel title=t!("console-group-mapped") is_padded=true>
            <p>{dn}</p>
            {hint_line(t!("console-group-mapped", "text"))}
        </Panel>
    }
    .into_any()
}

fn applications_panel(applications: Vec<GroupApplication>) -> AnyView {
    let content = if applications.is_empty() {
        empty_line(t!("console-group-opens-nothing"))
    } else {
        application_list(applications)
    };
    view! { <Panel title=t!("console-group-opens")>{content}</Panel> }.into_any()
}

fn member_list(frame: &Frame, group: &GroupView, Members { search, is_first_page, people }: Members) -> AnyView {
    let href = |cursor: &str| url(PAGE, &[("id", &group.id), ("search", &search), ("cursor", cursor)]);
    let summary = t_count!("console-group-member-count", count = people.total);
    let pager =
        (!is_first_page || people.next.is_some()).then(|| cursor_pager(summary, is_first_page, people.next, href));

    let mut columns = vec![
        Column::new(t!("console-name"), Place::FirstLine),
        Column::new(t!("console-email"), Place::SecondLine),
        Column::new(t!("console-status"), Place::End),
    ];
    columns.extend(frame.has(ManageAccounts).then(Column::actions));
    let rows: Vec<_> = people.items.into_iter().map(|person| row(frame, group, person)).collect();
    let table = if rows.is_empty() {
        no_results(t!("console-picker-nobody"))
    } else {
        view! { <Table columns rows /> }.into_any()
    };

    let hidden = vec![("id", group.id.clone())];
    let in_list = url(paths::PEOPLE, &[("group", &group.name)]);
    let actions = quiet_link(t!("console-group-in-people"), in_list);
    view! {
        <Filters><Search page=PAGE label=t!("console-search-people") value=search hidden /></Filters>
        <Panel title=t!("console-group-members") actions>{table}</Panel>
        {pager}
    }
    .into_any()
}

fn row(frame: &Frame, group: &GroupView, person: AccountSummary) -> Vec<AnyView> {
    let is_synced = group.name.parse().is_ok_and(|name| person.has_group_from_directory(&name));
    let may_remove = !is_synced && frame.may_change(person.role.is_some(), ManageAccounts);
    let remove = may_remove.then(|| {
        let parameters = [("action", "remove-group"), ("to", &group.name), ("person", &person.id), ("from", &group.id)];
        let href = url(paths::BULK_ACTION, &parameters);
        let described = t!("console-group-remove", "described", name = person.name());
        view! { <ButtonLink label=t!("console-group-remove") href described kind=Kind::Quiet /> }
    });
    let status = view! { <AccountStatusBadge status=person.status is_in_list=true /> }.into_any();
    let origin = is_synced.then(|| (" ", directory_badge()));
    let mut cells = vec![(account_link(&person), origin).into_any(), isolated(person.address.address), status];
    cells.extend(frame.has(ManageAccounts).then(|| remove.into_any()));
    cells
}
