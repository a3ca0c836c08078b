//! The list of people.

use postern_core::model::Permission::{ManageRoles, SupportAccounts};
use postern_core::model::{GroupName, Timestamp};

use super::filters::{filters, sort_bar, status_label};
use super::list_query::ListQuery;
use super::selection::{self, Selected};
use super::{bulk_texts, export};
use crate::admin::console::components::{
    Choice, Column, ConsolePage, Direction, Empty, Level, Menu, Pager, PersonLink, Place, SCRIPTS, Status, Table,
    Trigger, person_url, url,
};
use crate::admin::console::email::LastEmailStatus;
use crate::admin::console::{Frame, load, query_string};
use crate::admin::{AccountState, AdminService, BulkAction, EmailStatus, GroupView, ListedPerson, PeopleList, Result};
use crate::i18n::{self, time};
use crate::ui::prelude::*;
use crate::users::{AccountOrder, AccountSort, AccountStatus};

const PAGE: Page = Page::AdminPeople;

/// A row names a person's first group, and further ones while they fit into this many characters.
const MAX_GROUPS_WIDTH: usize = 16;

pub fn routes() -> Routes {
    Routes::new().page(PAGE, || load(PAGE, load_page))
}

async fn load_page(admin: AdminService, mut frame: Frame) -> Result<Reply> {
    let list_query = ListQuery::parse(&query_string());
    let list = admin.list_people(&list_query.to_account_query(), query("cursor")).await;
    let list = frame.or_show(list)?.unwrap_or_default();
    let groups = admin.groups().await?;
    let view = view(frame, &list_query, &list, &groups, query("select").is_some());
    Ok(Reply::page(t!("console-people"), SCRIPTS, view))
}

pub fn view(frame: Frame, query: &ListQuery, list: &PeopleList, groups: &[GroupView], selects_all: bool) -> AnyView {
    let actions = header_actions(&frame, query);
    let is_unused = frame.totals.people == 0 && !query.is_filtered();
    let filters = (!is_unused).then(|| filters(query, &list.counts, groups));
    let content = if is_unused {
        view! { <Empty icon=IconName::User title=t!("console-people-none") text=t!("console-people-none", "text") /> }
            .into_any()
    } else if list.people.is_empty() {
        no_match()
    } else {
        people(&frame, query, list, selects_all)
    };
    view! { <ConsolePage frame title=t!("console-people") actions>{filters}{content}</ConsolePage> }.into_any()
}

fn header_actions(frame: &Frame, query: &ListQuery) -> AnyView {
    let link = |label: String, href: String, icon, kind| view! { <ButtonLink label href icon kind /> }.into_any();
    let export = link(t!("console-people-export"), query.url(export::PATH, &[]), IconName::Download, Kind::Outlined);
    let import = link(t!("console-import"), Page::AdminImport.to_string(), IconName::Upload, Kind::Outlined);
    let invite = link(t!("console-invite"), Page::AdminInvite.to_string(), IconName::Plus, Kind::Filled);
    let may_invite = frame.has(SupportAccounts);
    view! { <div class="when-wide">{export}{may_invite.then_some(import)}</div>{may_invite.then_some(invite)} }
        .into_any()
}

fn no_match() -> AnyView {
    view! {
        <Empty icon=IconName::Search title=t!("console-people-no-match")>
            <ButtonLink label=t!("console-people-no-match", "button") href=PAGE.path() kind=Kind::Quiet />
        </Empty>
    }
    .into_any()
}

fn people(frame: &Frame, query: &ListQuery, list: &PeopleList, selects_all: bool) -> AnyView {
    let actions = selection::actions(frame);
    let selected = match (selects_all, list.people.len() == list.total) {
        (false, _) => Selected::Nobody,
        (true, true) => Selected::Page,
        (true, false) => Selected::AllPages,
    };
    let may_act = !actions.is_empty();
    let row = |person: &ListedPerson| {
        let mut cells = cells(person, frame.now);
        if may_act {
            cells.insert(0, selection::checkbox(&person.account.id, name(person), selected));
            cells.push(row_menu(frame, query, person, &actions));
        }
        cells
    };
    let rows = list.people.iter().map(row).collect();
    let mut columns = columns(query);
    if may_act {
        columns.insert(0, Column::new(t!("console-people-selection"), Place::Select));
        columns.push(Column::new(t!("console-actions"), Place::Actions));
    }
    let table = view! { {sort_bar(query, list.total)}<Table columns rows />{pager(query, list)} }.into_any();
    if may_act {
        selection::form(query, &actions, selected, list.total, table)
    } else {
        view! { <div class="people">{table}</div> }.into_any()
    }
}

fn columns(query: &ListQuery) -> Vec<Column> {
    let current = query.order();
    let sortable = |label, place, order| {
        let is_current = current.order == order;
        let next = AccountSort { order, is_reversed: is_current && !current.is_reversed };
        // Sign-ins are listed from the latest.
        let is_descending = current.is_reversed != (order == AccountOrder::LastSignIn);
        let direction = if is_descending { Direction::Descending } else { Direction::Ascending };
        Column::new(label, place).sortable(query.with("sort", &next.to_string()), is_current.then_some(direction))
    };
    vec![
        sortable(t!("console-name"), Place::FirstLine, AccountOrder::Name),
        sortable(t!("console-people-email"), Place::SecondLine, AccountOrder::Address),
        sortable(t!("console-people-status"), Place::End, AccountOrder::Status),
        sortable(t!("console-people-level-or-invitation"), Place::End, AccountOrder::Level),
        Column::new(t!("console-groups"), Place::WideOnly),
        sortable(t!("console-people-last-sign-in"), Place::WideOnly, AccountOrder::LastSignIn),
    ]
}

fn name(person: &ListedPerson) -> &str {
    person.account.display_name.as_ref().unwrap_or(&person.account.user_name)
}

fn cells(person: &ListedPerson, now: Timestamp) -> Vec<AnyView> {
    let account = &person.account;
    let is_invited = account.state == AccountState::Invited;
    let role = account.role.map(|role| view! { " "<span class="role">{i18n::role(role)}</span> });
    let level = match person.level {
        _ if is_invited => invitation(person, now),
        Some(level) => view! { <Level level /> }.into_any(),
        None => ().into_any(),
    };
    vec![
        view! { <PersonLink id=account.id.clone() name=name(person).to_owned() is_invited />{role} }.into_any(),
        view! { <bdi>{account.address.address.clone()}</bdi> }.into_any(),
        state(account.state),
        level,
        group_names(&account.groups).into_any(),
        last_sign_in(person.last_sign_in, now),
    ]
}

fn state(state: AccountState) -> AnyView {
    let badge = |status, tone| view! { <Badge text=status_label(status) tone /> }.into_any();
    match state {
        AccountState::Invited => badge(AccountStatus::Invited, Tone::Warning),
        AccountState::Disabled => badge(AccountStatus::Disabled, Tone::Neutral),
        AccountState::Active => {
            view! { <Status tone=Tone::Positive text=status_label(AccountStatus::Active) /> }.into_any()
        }
    }
}

fn invitation(person: &ListedPerson, now: Timestamp) -> AnyView {
    let status = |tone, icon, text: String| view! { <Status tone icon text /> }.into_any();
    let Some(expires_at) = person.invitation_expires_at else {
        return status(Tone::Warning, IconName::Ban, t!("console-people-invitation-revoked"));
    };
    let day = time::day(expires_at);
    match person.account.last_email.clone() {
        // Sending it again would not help, so a rejection matters more than the expiry.
        Some(last_email) if now < expires_at || last_email.status == EmailStatus::Rejected => {
            view! { <LastEmailStatus last_email now /> }.into_any()
        }
        None if now < expires_at => status(Tone::Neutral, IconName::Mail, t!("console-people-valid-until", day = day)),
        _ => status(Tone::Warning, IconName::Clock, t!("console-people-expired-on", day = day)),
    }
}

fn group_names(groups: &[GroupName]) -> String {
    let mut text = String::new();
    for (index, group) in groups.iter().enumerate() {
        let longer = if index == 0 { group.to_string() } else { format!("{text}, {group}") };
        if index > 0 && longer.len() > MAX_GROUPS_WIDTH {
            return format!("{text}\u{a0}+{}", groups.len() - index);
        }
        text = longer;
    }
    text
}

fn last_sign_in(at: Option<Timestamp>, now: Timestamp) -> AnyView {
    match at {
        Some(at) if time::ago(at, now).is_some() => view! { <RelativeTime at now /> }.into_any(),
        Some(at) => view! { <Day at /> }.into_any(),
        None => t!("console-never").into_any(),
    }
}

/// Offers those of the `actions` that apply to a person.
fn row_menu(frame: &Frame, query: &ListQuery, person: &ListedPerson, actions: &[BulkAction]) -> AnyView {
    let account = &person.account;
    let is_invited = account.state == AccountState::Invited;
    let has_invitation = is_invited && person.invitation_expires_at.is_some();
    let applies = |action: &&BulkAction| match action {
        BulkAction::AddToGroup => true,
        BulkAction::RemoveFromGroup => !account.groups.is_empty(),
        BulkAction::ResendInvitation | BulkAction::RevokeInvitation => has_invitation,
        BulkAction::Remind => account.state == AccountState::Active && person.level == Some(1),
        BulkAction::Disable => account.state != AccountState::Disabled,
    };
    let mut links = vec![Choice::new(t!("console-people-open"), person_url(&account.id))];
    if account.role.is_none() || frame.has(ManageRoles) {
        if is_invited && !has_invitation {
            links.push(Choice::new(t!("console-invite-again"), url(Page::AdminInvite, &[("person", &account.id)])));
        }
        links.extend(actions.iter().filter(applies).map(|action| {
            let href = query.url(Page::AdminBulkAction, &[("action", action.name()), ("person", &account.id)]);
            Choice::new(bulk_texts::label(*action), href)
        }));
    }
    let label = t!("console-people-actions-for", name = name(person));
    view! { <Menu id=format!("actions-{}", account.id) label trigger=Trigger::Dots links /> }.into_any()
}

fn pager(query: &ListQuery, list: &PeopleList) -> AnyView {
    let summary = if list.people.len() == list.total {
        t!("console-people-total", count = list.total)
    } else {
        t!("console-people-range", first = list.offset + 1, last = list.offset + list.people.len(), count = list.total)
    };
    let first = (list.offset > 0).then(|| query.with("cursor", ""));
    let next = list.next.as_ref().map(|cursor| Choice::new(t!("console-next"), query.with("cursor", cursor)));
    view! { <Pager summary first next /> }.into_any()
}
