//! Selects people in the list for a bulk action.
//!
//! The filters, the table and the bar of actions are one form, and each action leads to a confirmation page. No script
//! is needed: the stylesheet shows the bar when somebody is ticked, and counts the ticked checkboxes.

use postern_admin::{AccountAction, AccountSummary};
use postern_identity::people::StatusFilter;
use postern_management::{ListedPerson, PeopleList};

use super::list_query::ListQuery;
use crate::person::actions::label;
use crate::prelude::*;

/// How many actions have a button of their own on a wide screen.
const PROMINENT_ACTIONS: usize = 3;

const BAR_ID: &str = "bulk-actions";

/// Who is selected when the page loads.
pub enum Preselection {
    People(TickedPeople),
    /// Everybody who matches the filters, when there are too many to tick one by one.
    AllPages,
}

impl Preselection {
    /// Selects everybody in a list. If the list fits on one page, its people are added to `ticked`, so that the admin
    /// can still deselect individuals.
    pub fn all(list: &PeopleList, mut ticked: TickedPeople) -> Self {
        if list.people.len() < list.total || ticked.is_full() {
            return Self::AllPages;
        }

        for ListedPerson { account, .. } in &list.people {
            if !ticked.contains(&account.id) {
                ticked.0.push(account.clone());
            }
        }
        Self::People(ticked)
    }

    fn people(&self) -> &[AccountSummary] {
        match self {
            Self::People(ticked) => &ticked.0,
            Self::AllPages => &[],
        }
    }
}

/// Returns the bulk actions to offer for a list of people. Actions that the admin has no permission for are left out.
/// "Send invitation" is offered only if somebody comes from the directory or has an unsent invitation.
pub fn actions(frame: &Frame, people: &[ListedPerson], selected: &Preselection) -> Vec<AccountAction> {
    let mut accounts = people.iter().map(|person| &person.account).chain(selected.people());
    let has_joiners = accounts.any(|account| account.directory.is_some() || account.has_unsent_invitation);
    let is_useful = |action: &AccountAction| match action {
        AccountAction::SendInvitation => has_joiners,
        AccountAction::Remind => !holds_emails(),
        _ => true,
    };
    AccountAction::BULK.into_iter().filter(|action| frame.has(action.permission())).filter(is_useful).collect()
}

pub fn checkbox(id: &str, name: &str, selected: &Preselection) -> AnyView {
    let (checked, disabled) = match selected {
        Preselection::People(ticked) if ticked.contains(id) => (true, false),
        Preselection::People(ticked) => (false, ticked.is_full()),
        Preselection::AllPages => (true, true),
    };
    view! {
        <label>
            <input
                type="checkbox"
                name=PERSON_FIELD
                value=id.to_owned()
                aria-label=t!("console-people-select", name = name)
                checked=checked
                disabled=disabled
            />
        </label>
        {skip_link()}
    }
    .into_any()
}

/// Renders a link with which keyboard users can skip the remaining rows and reach the bar of actions. The bar cannot
/// come before the rows, because its CSS counter only counts the checkboxes that precede it.
fn skip_link() -> AnyView {
    let href = format!("#{BAR_ID}");
    view! { <a class="skip-rows" href=href>{t!("console-people-skip-to-actions")}</a> }.into_any()
}

/// Wraps the filters and the rows of `list` in the form, and adds the bar of actions.
pub fn form(
    query: &ListQuery,
    list: &PeopleList,
    actions: &[AccountAction],
    selected: &Preselection,
    filters: AnyView,
    rows: AnyView,
) -> AnyView {
    let mut fields = query.fields();
    fields.retain(|(name, _)| *name != "search");
    let unlisted = match selected {
        Preselection::People(ticked) => ticked.unlisted(|id| list.people.iter().any(|it| it.account.id == id)),
        Preselection::AllPages => {
            fields.push(("all", "yes".to_owned()));
            None
        }
    };

    let bar = (!actions.is_empty()).then(|| bar(query, list, actions, selected));
    let skip = bar.is_some().then(skip_link);
    view! {
        <form method="get" action=paths::PEOPLE.path() class="people" novalidate=true>
            <Hidden fields />
            <div>{filters}{skip}</div>
            {unlisted}
            {rows}
            {bar}
        </form>
    }
    .into_any()
}

fn bar(query: &ListQuery, list: &PeopleList, actions: &[AccountAction], selected: &Preselection) -> AnyView {
    let mut actions = actions.to_vec();
    if query.status == StatusFilter::INVITATION_EXPIRED.name() {
        actions
            .sort_by_key(|action| !matches!(action, AccountAction::ResendInvitation | AccountAction::RevokeInvitation));
    }

    view! {
        <div class="bulk-bar" id=BAR_ID tabindex="-1" role="group" aria-label=t!("console-people-selection")>
            {count(selected, list.total)}
            {select_all(query, list, selected)}
            {buttons(&actions)}
            {clear_button(query, selected)}
        </div>
    }
    .into_any()
}

fn select_all(query: &ListQuery, list: &PeopleList, selected: &Preselection) -> Option<AnyView> {
    let Preselection::People(ticked) = selected else { return None };
    if list.people.iter().filter(|person| ticked.contains(&person.account.id)).count() == list.total {
        return None;
    }

    let label = t!("console-people-select-all", count = i18n::number(list.total));
    let link = NavLink::new(label, query.with("select", "all"));
    // The "select all" link keeps the ticks only if the page was loaded with people already ticked, because those
    // people may be outside this list. Anybody ticked on this page is included in "all" anyway.
    Some(NavLink { keeps_selection: !ticked.0.is_empty(), ..link }.link(None))
}

fn count(selected: &Preselection, total: usize) -> AnyView {
    if matches!(selected, Preselection::AllPages) {
        return view! { <p>{t!("console-people-selected", count = i18n::number(total))}</p> }.into_any();
    }
    let [before, after] = i18n::split_at_slot(&t!("console-people-selected", count = SLOT));
    view! { <p>{before}<span class="selected-count"></span>{after}</p> }.into_any()
}

fn buttons(actions: &[AccountAction]) -> AnyView {
    let buttons = |actions: &[AccountAction]| {
        let button = |action: &AccountAction| {
            let label = label(*action);
            view! { <button type="submit" formaction=paths::BULK_ACTION.path() name="action" value=action.name()>{label}</button> }
        };
        actions.iter().map(button).collect_view().into_any()
    };

    let (prominent, others) = actions.split_at(actions.len().min(PROMINENT_ACTIONS));
    let prominent = buttons(prominent);
    let others = buttons(others);
    let all = buttons(actions);

    view! {
        <div class="when-wide">{prominent}<Menu id="more-actions" label=t!("console-more")>{others}</Menu></div>
        <div class="when-narrow"><Menu id="actions" label=t!("console-actions")>{all}</Menu></div>
    }
    .into_any()
}

fn clear_button(query: &ListQuery, selected: &Preselection) -> AnyView {
    let label = t!("console-people-clear-selection");
    let icon = view! { <Icon name=IconName::Close /> };
    if matches!(selected, Preselection::People(ticked) if ticked.0.is_empty()) {
        view! { <button type="reset" class="icon-button" aria-label=label>{icon}</button> }.into_any()
    } else {
        view! { <a class="icon-button" href=query.with("select", "") aria-label=label>{icon}</a> }.into_any()
    }
}
