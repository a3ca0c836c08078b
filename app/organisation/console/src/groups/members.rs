//! The page for choosing people to add to a group. It submits them to the bulk action of the people list, which asks
//! for confirmation and adds them.

use postern_admin::{AccountPage, AccountSummary};
use postern_management::GroupDetails;

use super::{parents, requested_group};
use crate::prelude::*;
use crate::query_string;

const PAGE: Page = paths::ADD_MEMBERS;

pub fn routes() -> Router<Console> {
    PAGE.router(load_page)
}

async fn load_page(admin: Management, frame: Frame) -> UiResult {
    admin.require(ManageAccounts)?;
    let details = requested_group(&admin).await?;
    let search = query("search").unwrap_or_default();
    let people = find_people(&admin, &search).await?;
    let ticked = TickedPeople::load(&admin, &query_string()).await?;
    Ok(page_reply(t!("console-group-add-people"), view(frame, details, search, people, &ticked)))
}

pub fn view(
    frame: Frame,
    GroupDetails { name, group, .. }: GroupDetails,
    search: String,
    people: AccountPage,
    ticked: &TickedPeople,
) -> AnyView {
    let obstacle = |person: &AccountSummary| {
        let reason = if person.groups.contains(&name) {
            t!("console-group-already-member")
        } else if !frame.may_change(person.role.is_some(), ManageAccounts) {
            t!("console-people-status", "has-role")
        } else {
            return None;
        };
        Some((person.id.clone(), reason))
    };
    let unavailable = people.items.iter().filter_map(obstacle).collect();
    let unlisted = ticked.unlisted(|id| people.items.iter().any(|person| person.id == id));
    let chosen = ticked.ids();
    let is_full = ticked.is_full();

    let fields = vec![
        ("id", group.id.clone()),
        ("action", "add-group".to_owned()),
        ("to", group.name.clone()),
        ("from", group.id.clone()),
    ];
    let form = view! {
        <form method="get" action=PAGE.path() class="form" novalidate=true>
            <Hidden fields />
            <Filters><PeopleSearch value=search /></Filters>
            <PersonPicker field=PERSON_FIELD legend=t!("console-people") people chosen unavailable is_full is_multiple=true />
            {unlisted}
            <div class="actions">
                <button type="submit" class=Kind::Filled.class() formaction=paths::BULK_ACTION.path()>
                    {t!("console-group-continue")}
                </button>
                {cancel_link(group_url(&group.id))}
            </div>
        </form>
    }
    .into_any();

    let parents = parents(&group);
    view! {
        <ConsolePage frame title=t!("console-group-add-people") parents>
            <Panel is_narrow=true>{form}</Panel>
        </ConsolePage>
    }
    .into_any()
}
