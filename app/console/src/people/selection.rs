//! Choosing people in the list. The table and the bar of actions are one form, which leads to a confirmation. The
//! stylesheet shows the bar and counts the checkboxes.

use postern_admin::{BulkAction, ListedPerson};
use postern_identity::i18n::{self, SLOT};
use postern_web::ui::prelude::*;
use strum::IntoEnumIterator as _;

use super::bulk_texts;
use super::list_query::ListQuery;
use crate::components::{Hidden, Menu};
use crate::{Frame, paths};

/// How many actions have a button of their own on a wide screen.
const PROMINENT_ACTIONS: usize = 3;

/// Who is selected when the page loads.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Preselection {
    Nobody,
    /// Everybody in a list that fits on one page. Single people can be deselected.
    Page,
    /// Everybody in a longer list.
    AllPages,
}

/// Returns the actions that the operator may use on a list that shows these people.
pub fn actions(frame: &Frame, people: &[ListedPerson]) -> Vec<BulkAction> {
    let has_joiners = people.iter().any(|it| it.account.directory.is_some() || it.account.has_unsent_invitation);
    let is_useful = |action: &BulkAction| *action != BulkAction::SendInvitation || has_joiners;
    BulkAction::iter().filter(|action| frame.has(action.permission())).filter(is_useful).collect()
}

pub fn checkbox(id: &str, name: &str, selected: Preselection) -> AnyView {
    view! {
        <label>
            <input
                type="checkbox"
                name="person"
                value=id.to_owned()
                aria-label=t!("console-people-select", name = name)
                checked={selected != Preselection::Nobody}
                disabled={selected == Preselection::AllPages}
            />
        </label>
    }
    .into_any()
}

/// Puts `list`, which has `total` people on all its pages, into the form.
pub fn form(query: &ListQuery, actions: &[BulkAction], selected: Preselection, total: usize, list: AnyView) -> AnyView {
    let mut fields = query.fields();
    fields.extend((selected == Preselection::AllPages).then(|| ("all", "yes".to_owned())));
    let select_all = (selected == Preselection::Nobody).then(|| {
        view! { <a href=query.with("select", "all")>{t!("console-people-select-all", count = i18n::number(total))}</a> }
    });
    view! {
        <form method="get" action=paths::BULK_ACTION.path() class="people" novalidate=true>
            <Hidden fields />
            {list}
            <div class="bulk-bar" role="group" aria-label=t!("console-people-selection")>
                {count(selected, total)}
                {select_all}
                {buttons(actions)}
                {clear_button(query, selected)}
            </div>
        </form>
    }
    .into_any()
}

fn count(selected: Preselection, total: usize) -> AnyView {
    if selected == Preselection::AllPages {
        return view! { <p>{t!("console-people-selected", count = i18n::number(total))}</p> }.into_any();
    }
    let [before, after] = i18n::split_at_slot(&t!("console-people-selected", count = SLOT));
    view! { <p>{before}<span class="selected-count"></span>{after}</p> }.into_any()
}

fn buttons(actions: &[BulkAction]) -> AnyView {
    let buttons = |actions: &[BulkAction]| {
        let button = |action: &BulkAction| {
            view! { <button type="submit" name="action" value=action.name()>{bulk_texts::label(*action)}</button> }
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

fn clear_button(query: &ListQuery, selected: Preselection) -> AnyView {
    let label = t!("console-people-clear-selection");
    let icon = view! { <Icon name=IconName::Close /> };
    if selected == Preselection::Nobody {
        view! { <button type="reset" class="icon-button" aria-label=label>{icon}</button> }.into_any()
    } else {
        view! { <a class="icon-button" href=query.with("select", "") aria-label=label>{icon}</a> }.into_any()
    }
}
