//! Choosing people to add to a group. The bulk action of the list of people then confirms and adds them.

use postern_admin::{AccountPage, AccountSummary, Administration, GroupDetails, Result};
use postern_core::model::Permission::ManageAccounts;
use postern_web::ui::prelude::*;

use super::{parents, requested_group};
use crate::components::{ConsolePage, Filters, Hidden, Panel, PersonPicker, SCRIPTS, Search, find_people, group_url};
use crate::{Frame, load, paths};

const PAGE: Page = paths::ADD_MEMBERS;

pub fn routes() -> Routes {
    Routes::new().page(PAGE, || load(PAGE, load_page))
}

async fn load_page(admin: Administration, frame: Frame) -> Result<Reply> {
    admin.operator().require(ManageAccounts)?;
    let details = requested_group(&admin).await?;
    let search = query("search").unwrap_or_default();
    let people = find_people(&admin, &search).await?;
    Ok(Reply::page(t!("console-group-add-people"), SCRIPTS, view(frame, details, search, people)))
}

pub fn view(
    frame: Frame,
    GroupDetails { name, group, .. }: GroupDetails,
    search: String,
    people: AccountPage,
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

    let fields = vec![("action", "add-group".to_owned()), ("to", group.name.clone()), ("from", group.id.clone())];
    let form = view! {
        <form method="get" action=paths::BULK_ACTION.path() class="form" novalidate=true>
            <Hidden fields />
            <PersonPicker name="person" legend=t!("console-people") people unavailable is_multiple=true />
            <div class="actions">
                <Submit label=t!("console-group-continue") />
                <ButtonLink label=t!("console-cancel") href=group_url(&group.id) kind=Kind::Outlined />
            </div>
        </form>
    }
    .into_any();

    let parents = parents(&group);
    let hidden = vec![("id", group.id)];
    view! {
        <ConsolePage frame title=t!("console-group-add-people") parents>
            <Panel is_narrow=true is_padded=true>
                <Filters><Search page=PAGE label=t!("console-search-people") value=search hidden /></Filters>
                {form}
            </Panel>
        </ConsolePage>
    }
    .into_any()
}
