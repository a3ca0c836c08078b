//! Changes a person's name and email address.

use postern_admin::{AccountRefusal, Administration, Result, parse};
use postern_core::model::Permission::{ManageAccounts, SupportAccounts};
use postern_identity::users::AccountState;
use postern_web::ui::prelude::*;

use super::context::{PersonContext, Subpage, changed, summarize};
use crate::components::{FormPanel, Panel};
use crate::{Frame, authorize, load, paths};

const PAGE: Page = paths::PERSON_DETAILS;

pub fn routes() -> Routes {
    Routes::new()
        .page(PAGE, || load(PAGE, load_page))
        .form::<SetName>(PAGE, &[field!(SetName.id), field!(SetName.name)])
        .with_summary(summarize_name)
        .form::<SetAddress>(PAGE, &[field!(SetAddress.id), field!(SetAddress.address)])
        .with_summary(summarize_address)
}

async fn load_page(admin: Administration, frame: Frame) -> Result<Reply> {
    let context = PersonContext::load_to_change(&admin, frame, SupportAccounts).await?;
    Ok(view(&context).into_reply())
}

pub fn view(context: &PersonContext) -> Subpage {
    let address = context.may(ManageAccounts).then(|| address_form(context));
    let is_synced = context.link().is_some_and(|link| link.sets_name);
    let name = if is_synced { synced_name(context) } else { name_form(context) };
    context.subpage(t!("console-person-edit"), (name, address).into_any())
}

fn synced_name(context: &PersonContext) -> AnyView {
    let name = context.name().to_owned();
    view! {
        <Panel is_narrow=true is_padded=true>
            <Facts><Fact name=t!("console-name")><bdi>{name}</bdi></Fact></Facts>
            <p class="hint">{AccountRefusal::NameFromDirectory.message()}</p>
        </Panel>
    }
    .into_any()
}

fn name_form(context: &PersonContext) -> AnyView {
    let name = field!(SetName.name);
    let value =
        context.frame.entered(SetName::PATH, name, context.account().display_name.as_deref().unwrap_or_default());
    let refused = context.is_refused(SetName::PATH);
    let hidden = context.id_field();
    let cancel = context.back();
    let label = t!("console-name");
    let hint = t!("console-person-set-name", "hint");
    view! {
        <FormPanel action=SetName::PATH hidden label=t!("console-person-set-name") cancel>
            <TextField name label value hint refused presence=Presence::Optional autocomplete="off" />
        </FormPanel>
    }
    .into_any()
}

fn address_form(context: &PersonContext) -> AnyView {
    let name = field!(SetAddress.address);
    let value = context.frame.entered(SetAddress::PATH, name, "");
    let refused = context.is_refused(SetAddress::PATH);
    let hidden = context.id_field();
    let label = t!("console-person-set-address", "label");
    let hint = match context.account().state {
        AccountState::Invited => t!("console-person-set-address", "invited"),
        _ => t!("console-person-set-address", "hint", name = context.name()),
    };
    view! {
        <FormPanel action=SetAddress::PATH hidden label=t!("console-person-set-address") kind=Kind::Danger>
            <TextField name label value hint refused inputmode="email" autocomplete="off" />
        </FormPanel>
    }
    .into_any()
}

#[server(prefix = "/forms", endpoint = "admin/person/name", protocol = HtmlForm)]
async fn set_name(id: Input, name: Input) -> UiResult {
    let admin = authorize().await?;
    let before = admin.inspection().account(&id.text()).await?;
    admin.accounts().set_display_name(&id.text(), name.text().trim()).await?;
    let report = match name.optional() {
        Some(name) => t!("console-person-set-name", "done", name = name),
        None => t!("console-person-set-name", "removed"),
    };
    Ok(changed(&before, report))
}

async fn summarize_name(form: SetName) -> UiResult<ActionSummary> {
    let (summary, _) = summarize(&form.id, t!("console-person-set-name")).await?;
    Ok(summary.detail(t!("console-name"), form.name.text()))
}

#[server(prefix = "/forms", endpoint = "admin/person/address", protocol = HtmlForm)]
async fn set_address(id: Input, address: Input) -> UiResult {
    let admin = authorize().await?;
    admin.operator().require(ManageAccounts)?;
    let before = admin.inspection().account(&id.text()).await?;
    admin.accounts().set_address(&id.text(), &parse(address.text(), "address")?).await?;
    let report = t!("console-person-set-address", "done", name = before.name(), address = address.text().trim());
    Ok(changed(&before, report))
}

async fn summarize_address(form: SetAddress) -> UiResult<ActionSummary> {
    let (summary, _) = summarize(&form.id, t!("console-person-set-address")).await?;
    Ok(summary.detail(t!("console-person-set-address", "label"), form.address.text()).destructive())
}
