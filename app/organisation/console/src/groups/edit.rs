//! Creating a group, and changing its name or description.

use postern_management::{GroupDetails, GroupFields};

use super::{explain_in_file, parents, requested_group};
use crate::prelude::*;

const NEW: Page = paths::NEW_GROUP;
const EDIT: Page = paths::EDIT_GROUP;

pub fn routes() -> Router<Console> {
    Router::new()
        .route(NEW.path(), get(load_new))
        .route(EDIT.path(), get(load_edit_page))
        .merge(form::<CreateGroup>(NEW).summary(summarize_create))
        .merge(form::<ChangeGroup>(EDIT).summary(summarize_change))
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
    let admin: Management = extract_with_state(&CreateGroup::state()).await?;
    let group = admin.groups().create(&fields(&name, &description)).await?;
    Ok(done(paths::GROUP, t!("console-group-created", name = group.name)).for_id(&group.id))
}

async fn summarize_create(_: SignedIn, form: CreateGroup) -> UiResult<ActionSummary> {
    Ok(ActionSummary::new(t!("console-create-group"))
        .detail(t!("console-name"), form.name.text())
        .detail(t!("console-description"), form.description.text()))
}

#[server(prefix = "/forms", endpoint = "admin/groups/change", protocol = HtmlForm<Console>)]
async fn change_group(id: Text, name: Text, description: Text) -> UiResult {
    let admin: Management = extract_with_state(&ChangeGroup::state()).await?;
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

async fn summarize_change(admin: Management, form: ChangeGroup) -> UiResult<ActionSummary> {
    let current = admin.groups().get(form.id.text()).await?;
    Ok(ActionSummary::new(t!("console-edit-group"))
        .detail(t!("console-group"), current.name)
        .detail(t!("console-name"), form.name.text())
        .detail(t!("console-description"), form.description.text()))
}

fn fields(name: &Text, description: &Text) -> GroupFields {
    GroupFields { name: Some(name.text().to_owned()), description: Some(description.text().to_owned()) }
}

pub fn new_view(frame: Frame) -> AnyView {
    let fields = (name_field(&frame, CreateGroup::PATH, ""), description_field(&frame, CreateGroup::PATH, ""));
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
        (name_field(&frame, ChangeGroup::PATH, &group.name), warning).into_any()
    };

    let description = description_field(&frame, ChangeGroup::PATH, group.description.as_deref().unwrap_or_default());
    let cancel = group_url(&group.id);
    let parents = parents(&group);

    view! {
        <ConsolePage frame title=t!("console-edit-group") parents>
            <Form action=ChangeGroup::PATH hidden label=t!("console-save") cancel>{name}{description}</Form>
        </ConsolePage>
    }
    .into_any()
}

fn name_field(frame: &Frame, form: &str, current: &str) -> AnyView {
    let name = field!(ChangeGroup.name);
    let value = frame.entered(form, name, current);
    let refused = matches!(
        frame.flash.refusal_as::<AdminRefusal>(),
        Some(AdminRefusal::InvalidGroup(_) | AdminRefusal::GroupNameTaken(_) | AdminRefusal::GroupInFile(_))
    );
    let hint = t!("console-group-name-hint");
    view! { <TextField label=t!("console-name") name value hint refused autocomplete="off" /> }.into_any()
}

fn description_field(frame: &Frame, form: &str, current: &str) -> AnyView {
    let name = field!(ChangeGroup.description);
    let value = frame.entered(form, name, current);
    let refused = frame.flash.refusal_as::<AdminRefusal>() == Some(AdminRefusal::Invalid(Field::Description));
    let label = t!("console-group-description", "optional");
    view! { <TextField label name value refused maxlength=200 autocomplete="off" presence=Presence::Optional /> }
        .into_any()
}
