//! Fields for choosing groups and people.

use postern_admin::{AccountPage, AccountQuery, AccountSummary};
use postern_identity::people::{AccountOrder, LifecycleState};
use postern_management::GroupView;
use postern_management::Management;
use postern_web::ui::prelude::*;

use super::forms::CheckboxChip;
use super::marks::{account_status_name, person_details};
use super::text::hint_line;

/// If there are more groups than this, the unchecked groups are collapsed into a searchable section.
const MAX_VISIBLE_GROUPS: usize = 12;

/// Checkboxes whose values are the names of groups. `children` follow them in the same row.
#[component]
pub fn GroupPicker(
    #[prop(into)] field: FormField,
    #[prop(into)] legend: String,
    #[prop(optional, into)] hint: Option<String>,
    groups: Vec<GroupView>,
    /// The names of the groups that are checked.
    #[prop(optional)]
    chosen: Vec<String>,
    /// The names of the groups that are checked and read-only. The form does not post them.
    #[prop(optional)]
    fixed: Vec<String>,
    #[prop(optional)] children: Option<Children>,
) -> impl IntoView {
    let chosen = field.submitted().unwrap_or(chosen);
    let is_chosen = |group: &GroupView| chosen.iter().chain(&fixed).any(|name| name.eq_ignore_ascii_case(&group.name));

    let chip = |group: GroupView| {
        if fixed.iter().any(|name| name.eq_ignore_ascii_case(&group.name)) {
            return fixed_chip(group.name);
        }
        let checked = is_chosen(&group);
        view! { <CheckboxChip field value=group.name.clone() label=group.name count=group.members checked /> }
            .into_any()
    };

    let none = (groups.is_empty() && children.is_none()).then(|| t!("console-no-groups"));
    let shows_all = groups.len() <= MAX_VISIBLE_GROUPS;
    let (mut visible, others): (Vec<_>, Vec<_>) = groups.into_iter().partition(|group| shows_all || is_chosen(group));
    visible.sort_by_key(|group| !is_chosen(group));

    view! {
        <fieldset>
            <legend>{legend}</legend>
            {none.or(hint).map(hint_line)}
            <div class="options">{visible.into_iter().map(&chip).collect_view()}{children.map(|children| children())}</div>
            {(!others.is_empty()).then(|| more_groups(others.into_iter().map(&chip).collect()))}
        </fieldset>
    }
    .into_any()
}

fn fixed_chip(name: String) -> AnyView {
    view! {
        <label class="checkbox-chip">
            <input type="checkbox" checked=true disabled=true />
            {name}
            <Icon name=IconName::Lock />
        </label>
    }
    .into_any()
}

/// Renders the collapsed section of further groups. Its search field is hidden until `search/filter.js` runs. Without
/// scripts, the admin can use the browser's own search.
fn more_groups(chips: Vec<AnyView>) -> AnyView {
    let label = t!("console-search-groups");
    view! {
        <details class="more-options">
            <summary>{t_count!("console-choose-from-groups", count = chips.len())}</summary>
            <input class="input" type="search" hidden=true data-filter="" placeholder=label.clone() aria-label=label />
            <div class="options">{chips}</div>
        </details>
    }
    .into_any()
}

/// Returns the first page of people who match `search`, sorted by name, for a [`PersonPicker`]. A blank search matches
/// everybody.
///
/// # Errors
///
/// Fails if the admin may not read accounts.
pub async fn find_people(admin: &Management, search: &str) -> postern_admin::Result<AccountPage> {
    let sort = Some(AccountOrder::Name.name().to_owned());
    admin
        .inspection()
        .accounts(&AccountQuery { search: Some(search.to_owned()), sort, ..AccountQuery::default() }, None)
        .await
}

/// Radio buttons or checkboxes whose values are the ids of people.
///
/// It lists the result of [`find_people`]. A [`PeopleSearch`](super::PeopleSearch) goes before it.
#[component]
pub fn PersonPicker(
    #[prop(into)] field: FormField,
    #[prop(into)] legend: String,
    people: AccountPage,
    #[prop(optional)] is_multiple: bool,
    /// The ids of the people who are checked.
    #[prop(optional)]
    chosen: Vec<String>,
    /// Whether the selection has reached its limit. If so, people can be unchecked, but nobody else can be checked.
    #[prop(optional)]
    is_full: bool,
    /// The ids of people who cannot be chosen, each with the reason in a few words.
    #[prop(optional)]
    unavailable: Vec<(String, String)>,
) -> impl IntoView {
    let AccountPage { items, total, .. } = people;
    let chosen = field.submitted().unwrap_or(chosen);
    let hint = if items.is_empty() {
        Some(t!("console-picker-nobody"))
    } else {
        (total > items.len()).then(|| t!("console-picker-first", shown = items.len(), total = i18n::number(total)))
    };

    let option = |person: AccountSummary| {
        let reason = unavailable.iter().find(|(id, _)| *id == person.id).map(|(_, reason)| reason.clone());
        let kind = if is_multiple { "checkbox" } else { "radio" };
        let checked = chosen.contains(&person.id) && reason.is_none();
        let disabled = reason.is_some() || (is_full && !checked);
        let input = view! {
            <input type=kind name=field value=person.id.clone() checked=checked disabled=disabled />
        };
        person_option(input.into_any(), person, reason)
    };
    let options: Vec<_> = items.into_iter().map(option).collect();

    view! {
        <fieldset>
            <legend>{legend}</legend>
            {hint.map(hint_line)}
            {(!options.is_empty()).then(|| view! { <div class="person-options">{options}</div> })}
        </fieldset>
    }
    .into_any()
}

fn person_option(input: AnyView, person: AccountSummary, reason: Option<String>) -> AnyView {
    let name = person.name().to_owned();
    let note = reason.or_else(|| (person.state != LifecycleState::Active).then(|| account_status_name(person.status)));
    let is_invited = person.state == LifecycleState::Invited;
    view! { <label>{input}{person_details(name, is_invited, person.address.address, note)}</label> }.into_any()
}
