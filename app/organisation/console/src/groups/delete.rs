//! Deleting a group.

use postern_admin::AccountSummary;
use postern_management::{GroupDetails, GroupView};

use super::{application_list, explain_in_file, members_of, parents, requested_group};
use crate::prelude::*;
use crate::trial::tried_form;

const PAGE: Page = paths::DELETE_GROUP;

pub fn routes() -> Router<Console> {
    PAGE.router(load_page).merge(tried_form::<DeleteGroup>(paths::GROUPS))
}

async fn load_page(admin: Management, frame: Frame) -> UiResult {
    admin.require(ManageAccounts)?;
    let details = requested_group(&admin).await?;
    let members = members_of(&admin, &details.name, "", None).await?.items;
    Ok(page_reply(t!("console-delete-group"), view(frame, details, members)))
}

#[server(prefix = "/forms", endpoint = "admin/groups/delete", protocol = HtmlForm<Console>)]
async fn delete_group(group: Text) -> UiResult {
    let admin: Management = DeleteGroup::extract().await?;
    admin.require(ManageAccounts)?;
    let name = admin.groups().get(group.text()).await?.name;
    let deleted = admin.groups().delete(&name).await?;
    Ok(done(paths::GROUPS, t!("console-group-deleted", name = deleted.name)))
}

/// Renders the page that asks whether to delete a group, or explains why the group cannot be deleted. `members` is the
/// first page of its members.
pub fn view(frame: Frame, details: GroupDetails, members: Vec<AccountSummary>) -> AnyView {
    let parents = parents(&details.group);
    let name = details.group.name.clone();
    let (title, content) = if details.is_in_file || !details.applications.is_empty() {
        (t!("console-delete-group", "impossible", name = name), obstacles(details))
    } else {
        (t!("console-delete-group", "question", name = name), confirmation(details.group, members))
    };
    view! { <ConsolePage frame title parents>{content}</ConsolePage> }.into_any()
}

fn obstacles(GroupDetails { group, applications, is_in_file, .. }: GroupDetails) -> AnyView {
    let reason = if is_in_file { explain_in_file(&group) } else { t!("console-group-in-use") };
    let applications = (!applications.is_empty()).then(|| view! { <Panel>{application_list(applications)}</Panel> });
    let href = group_url(&group.id);
    view! {
        <Panel is_narrow=true>
            {warning_banner(reason)}
            {applications}
            <div class="actions"><ButtonLink label=t!("console-group-back") href kind=Kind::Outlined /></div>
        </Panel>
    }
    .into_any()
}

fn confirmation(group: GroupView, members: Vec<AccountSummary>) -> AnyView {
    let omitted = group.members.saturating_sub(members.len());
    let others = (omitted > 0).then(|| {
        let href = url(paths::PEOPLE, &[("group", &group.name)]);
        view! { <li><a href=href>{t_count!("console-group-more-members", count = omitted)}</a></li> }
    });

    let member = |person: AccountSummary| {
        let link = account_link(&person);
        view! { <li>{link}{quiet_suffix(person.user_name)}</li> }
    };

    let effects = if members.is_empty() {
        view! { <p>{t!("console-delete-group", "unused")}</p> }.into_any()
    } else {
        view! {
            <p class="strong">{t_count!("console-delete-group", "members", count = group.members)}</p>
            <ul class="name-list">{members.into_iter().map(member).collect_view()}{others}</ul>
            <p>{t!("console-delete-group", "effect")}</p>
        }
        .into_any()
    };

    let cancel = group_url(&group.id);
    let hidden = vec![(field!(DeleteGroup.group), group.id)];
    view! {
        <Form action=DeleteGroup::PATH hidden label=t!("console-delete-group") kind=Kind::Danger cancel>{effects}</Form>
    }
    .into_any()
}
