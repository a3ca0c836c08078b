//! Creating a group, and changing its name or description.

use postern_management::{GroupDetails, GroupFields};

use super::{explain_in_file, parents, requested_group};
use crate::prelude::*;
use crate::trial::tried_form;

const NEW: Page = paths::NEW_GROUP;
const EDIT: Page = paths::EDIT_GROUP;

pub fn routes() -> Router<Console> {
    NEW.router(load_new)
        .merge(EDIT.router(load_edit_page))
        .merge(tried_form::<CreateGroup>(NEW))
        .merge(tried_form::<ChangeGroup>(EDIT))
}

async fn load_new(admin: Management, frame: Frame) -> UiResult {
    admin.require(ManageAccounts)?;
    Ok(page_reply(t!("console-create-group"), new_view(frame)))
}

async fn load_edit_page(admin: Management, frame: Frame) -> UiResult {
    admin.require(ManageAccounts)?;
    Ok(page_reply(t!("console-edit-group"), edit_view(frame, requested_group(&admin).await?)))
}

#[server(prefix = "/forms", endpoint = "admin/groups/create", protocol = HtmlForm<Console>)]
async fn create_group(name: Text, description: Text) -> UiResult {
    let admin: Management = CreateGroup::extract().await?;
    let group = admin.groups().create(&fields(&name, &description)).await?;
    Ok(done(paths::GROUP, t!("console-group-created", name = group.name)).for_id(&group.id))
}

#[server(prefix = "/forms", endpoint = "admin/groups/change", protocol = HtmlForm<Console>)]
async fn change_group(id: Text, name: Text, description: Text) -> UiResult {
    let admin: Management = ChangeGroup::extract().await?;
    admin.require(ManageAccounts)?;
    let old = admin.groups().get(id.text()).await?.name;
    let group = admin.groups().change(&old, &fields(&name, &description)).await?;
    let outcome = if group.name == old.as_str() {
        t!("console-group-saved", name = group.name)
    } else {
        t!("console-group-renamed", old = old.as_str(), name = group.name)
    };
    Ok(done(paths::GROUP, outcome).for_id(&group.id))
}

fn fields(name: &Text, description: &Text) -> GroupFields {
    GroupFields { name: Some(name.text().to_owned()), description: Some(description.text().to_owned()) }
}

pub fn new_view(frame: Frame) -> AnyView {
    let fields = (name_field(field!(CreateGroup.name), ""), description_field(field!(CreateGroup.description), ""));
    view! {
        <ConsolePage frame title=t!("console-create-group")>
            <Form action=CreateGroup::PATH label=t!("console-create-group") cancel=paths::GROUPS.path()>
                {fields}
            </Form>
        </ConsolePage>
    }
    .into_any()
}

pub fn edit_view(frame: Frame, GroupDetails { group, is_in_file, .. }: GroupDetails) -> AnyView {
    let mut hidden = vec![(field!(ChangeGroup.id), group.id.clone())];
    let name = if is_in_file {
        hidden.push((field!(ChangeGroup.name), group.name.clone()));
        let reason = explain_in_file(&group);
        text_banner(Tone::Neutral, reason)
    } else {
        let warning = warning_banner(t!("console-group-rename-warning"));
        (name_field(field!(ChangeGroup.name), &group.name), warning).into_any()
    };

    let description =
        description_field(field!(ChangeGroup.description), group.description.as_deref().unwrap_or_default());
    let cancel = group_url(&group.id);
    let parents = parents(&group);

    view! {
        <ConsolePage frame title=t!("console-edit-group") parents>
            <Form action=ChangeGroup::PATH hidden label=t!("console-save") cancel>{name}{description}</Form>
        </ConsolePage>
    }
    .into_any()
}

fn name_field(field: FormField, value: &str) -> AnyView {
    let hint = t!("console-group-name-hint");
    view! { <TextField field label=t!("console-name") value hint autocomplete="off" /> }.into_any()
}

fn description_field(field: FormField, value: &str) -> AnyView {
    let label = t!("console-group-description", "optional");
    view! { <TextField field label value maxlength=200 autocomplete="off" presence=Presence::Optional /> }.into_any()
}
