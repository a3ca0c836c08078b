//! The list of people.

use postern_admin::EmailStatus;
use postern_core::model::Permission::ManageRoles;
use postern_identity::i18n::time;
use postern_identity::people::{AccountOrder, AccountSort, LifecycleState};
use postern_management::{GroupView, ListedPerson, PeopleList};
use postern_web::ui::path::parameter;

use super::export;
use super::filters::{filters, sort_bar};
use super::list_query::ListQuery;
use super::selection::{self, Preselection};
use crate::email::last_email_status;
use crate::end_date::last_moment;
use crate::person::actions::label;
use crate::prelude::*;
use crate::query_string;

const PAGE: Page = paths::PEOPLE;

/// A row shows a person's first group, and further groups as long as they fit into this many characters.
const MAX_GROUPS_WIDTH: usize = 16;

pub fn routes() -> Router<Console> {
    PAGE.router(load_page)
}

async fn load_page(admin: Management, mut frame: Frame) -> UiResult {
    let submitted = query_string();
    let requested = query(VIEW_FIELD).unwrap_or_else(|| submitted.clone());
    let list_query = ListQuery::parse(&requested);
    let list = admin.people().list(&list_query.to_account_query(), parameter(&requested, "cursor")).await;
    let list = frame.or_show(list)?.unwrap_or_default();
    let groups = admin.groups().list().await?;

    // "Select all" stays in effect when the admin turns the page or changes the order. It ends when the filters change,
    // because it would then select different people.
    let is_same_list = query(VIEW_FIELD).is_some() && ListQuery::parse(&submitted).filters() == list_query.filters();
    let selects_all = parameter(&requested, "select").is_some() || (query("all").is_some() && is_same_list);
    let ticked = TickedPeople::load(&admin, &submitted).await?;
    let selected = if selects_all { Preselection::all(&list, ticked) } else { Preselection::People(ticked) };

    let view = view(frame, &list_query, &list, &groups, &selected);
    Ok(page_reply(t!("console-people"), view))
}

pub fn view(
    frame: Frame,
    query: &ListQuery,
    list: &PeopleList,
    groups: &[GroupView],
    selected: &Preselection,
) -> AnyView {
    let actions = header_actions(&frame, query);
    let help = (query.help == "role" && frame.has(ManageRoles))
        .then(|| text_banner(Tone::Neutral, t!("console-people-add-administrator")));
    let is_unused = frame.totals.people == 0 && !query.is_filtered();
    let content = if is_unused {
        empty_state(IconName::User, t!("console-people-none"))
    } else {
        let actions = selection::actions(&frame, &list.people, selected);
        let checkboxes = (!actions.is_empty()).then_some(selected);
        let rows = if list.people.is_empty() { no_match() } else { people(&frame, query, list, checkboxes) };
        selection::form(query, list, &actions, selected, filters(query, &list.counts, groups), rows)
    };
    view! { <ConsolePage frame title=t!("console-people") actions>{help}{content}</ConsolePage> }.into_any()
}

fn header_actions(frame: &Frame, query: &ListQuery) -> AnyView {
    let link =
        |label: String, href: String, icon| view! { <ButtonLink label href icon kind=Kind::Outlined /> }.into_any();
    let export = link(t!("console-export"), query.url(export::PATH, &[]), IconName::Download);
    let import = link(t!("console-import"), paths::IMPORT.to_string(), IconName::Upload);
    let invite = add_link(t!("console-invite"), paths::INVITE);
    let may_invite = frame.has(SupportAccounts);
    view! { <div class="when-wide">{export}{may_invite.then_some(import)}</div>{may_invite.then_some(invite)} }
        .into_any()
}

fn no_match() -> AnyView {
    let everybody = NavLink::new(t!("console-people-no-match", "button"), PAGE.path()).keep_selection();
    let link = everybody.link(Some(Kind::Quiet.class()));
    view! { <EmptyState icon=IconName::Search title=t!("console-people-no-match")>{link}</EmptyState> }.into_any()
}

/// Renders the table of people. `selected` is `None` if the admin may not act on anybody, which leaves out the
/// checkboxes and menus.
fn people(frame: &Frame, query: &ListQuery, list: &PeopleList, selected: Option<&Preselection>) -> AnyView {
    let row = |person: &ListedPerson| {
        let mut cells = cells(person, frame.now);
        if let Some(selected) = selected {
            cells.insert(0, selection::checkbox(&person.account.id, person.account.name(), selected));
            cells.push(row_menu(query, person));
        }
        cells
    };
    let rows = list.people.iter().map(row).collect();

    let mut columns = columns(query);
    if selected.is_some() {
        columns.insert(0, Column::new(t!("console-people-selection"), Place::Select));
        columns.push(Column::actions());
    }

    view! { {sort_bar(query, list.total)}<Table columns rows />{pager(query, list)} }.into_any()
}

fn columns(query: &ListQuery) -> Vec<Column> {
    let current = query.order();
    let sortable = |label, place, order| {
        let is_current = current.order == order;
        let next = AccountSort { order, is_reversed: is_current && !current.is_reversed };
        // The normal order of the last sign-in is descending (latest first), unlike that of the other columns.
        let is_descending = current.is_reversed != (order == AccountOrder::LastSignIn);
        let direction = if is_descending { Direction::Descending } else { Direction::Ascending };
        Column::new(label, place).sortable(query.with("sort", &next.to_string()), is_current.then_some(direction))
    };

    vec![
        sortable(t!("console-name"), Place::FirstLine, AccountOrder::Name),
        sortable(t!("console-email"), Place::SecondLine, AccountOrder::Address),
        sortable(t!("console-status"), Place::End, AccountOrder::Status),
        sortable(t!("console-people-level-or-invitation"), Place::End, AccountOrder::Level),
        Column::new(t!("console-groups"), Place::WideOnly),
        sortable(t!("console-people-last-sign-in"), Place::WideOnly, AccountOrder::LastSignIn),
    ]
}

fn cells(person: &ListedPerson, now: Timestamp) -> Vec<AnyView> {
    let account = &person.account;
    let role = account.role.map(|role| view! { " "<span class="role">{i18n::role(role)}</span> });
    let end_date = last_moment(account.ends_at).map(|at| t!("console-end-date", "until", day = time::day(at)));
    let end_date = end_date.map(|text| view! { " "<span class="end-date">{text}</span> });

    let level = match person.level {
        _ if account.state == LifecycleState::Invited => invitation(person, now),
        Some(level) => view! { <Level level /> }.into_any(),
        None => ().into_any(),
    };

    vec![
        (account_link(account), role, end_date).into_any(),
        isolated(account.address.address.clone()),
        view! { <AccountStatusBadge status=account.status is_in_list=true /> }.into_any(),
        level,
        names_in_cell(&account.groups, MAX_GROUPS_WIDTH).into_any(),
        last_sign_in(person.last_sign_in, now),
    ]
}

fn invitation(person: &ListedPerson, now: Timestamp) -> AnyView {
    let status = |tone, icon, text: String| view! { <Status tone icon text /> }.into_any();
    if person.account.has_unsent_invitation {
        return status(Tone::Warning, IconName::Mail, t!("console-people-invitation-not-sent"));
    }

    let Some(expires_at) = person.invitation_expires_at else {
        return ().into_any();
    };
    let day = time::day(expires_at);
    match person.account.last_email.clone() {
        // Show a rejected email even after the invitation has expired. The rejection matters more, because sending the
        // invitation again would not help.
        Some(last_email) if now < expires_at || last_email.status == EmailStatus::Rejected => {
            last_email_status(last_email, now)
        }
        None if now < expires_at => status(Tone::Neutral, IconName::Mail, t!("console-people-valid-until", day = day)),
        _ => status(Tone::Warning, IconName::Clock, t!("console-people-expired-on", day = day)),
    }
}

fn last_sign_in(at: Option<Timestamp>, now: Timestamp) -> AnyView {
    match at {
        Some(at) if time::ago(at, now).is_some() => view! { <RelativeTime at now /> }.into_any(),
        Some(at) => view! { <Day at /> }.into_any(),
        None => t!("console-never").into_any(),
    }
}

fn row_menu(query: &ListQuery, person: &ListedPerson) -> AnyView {
    let account = &person.account;
    let mut links = vec![NavLink::new(t!("console-people-open"), person_url(&account.id))];
    links.extend(person.actions.iter().map(|action| {
        let href = query.url(paths::BULK_ACTION, &[("action", action.name()), ("person", &account.id)]);
        NavLink::new(label(*action), href)
    }));
    let label = t!("console-people-actions-for", name = account.name());
    view! { <Menu id=format!("actions-{}", account.id) label trigger=MenuButton::Dots links /> }.into_any()
}

fn pager(query: &ListQuery, list: &PeopleList) -> AnyView {
    let summary = if list.people.len() == list.total {
        t_count!("console-people-total", count = list.total)
    } else {
        t!(
            "console-people-range",
            first = i18n::number(list.offset + 1),
            last = i18n::number(list.offset + list.people.len()),
            count = i18n::number(list.total)
        )
    };
    let first = (list.offset > 0).then(|| query.with("cursor", ""));
    let next = list.next.as_ref().map(|cursor| NavLink::new(t!("console-next"), query.with("cursor", cursor)));
    view! { <Pager summary first next keeps_selection=true /> }.into_any()
}
