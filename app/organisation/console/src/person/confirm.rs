//! The page that asks an admin to confirm a change to a person's account, and lists the consequences.

use postern_admin::{AccountAction, Ending};
use postern_applications::LinkStatus;

use super::actions::{button_kind, is_offered, label, question};
use super::change::{self, ChangePerson};
use super::consequences::{Question, lost_vaults};
use super::context::{PersonContext, Subpage};
use crate::api_keys::stopping_services;
use crate::prelude::*;

const PAGE: Page = paths::PERSON_CONFIRM;

pub fn routes() -> Router<Console> {
    PAGE.router(load_page)
}

async fn load_page(admin: Management, frame: Frame) -> UiResult {
    let action = query("action").as_deref().and_then(change::parse_action);
    let action = action.ok_or(AdminRefusal::Invalid(Field::Action))?;
    let mut context = PersonContext::load_with_permission(&admin, frame, action.permission()).await?;
    if let Some(ending) = Ending::of(action) {
        context.load_departure(&admin, ending).await?;
    }

    Ok(match view(&context, action, &query("item").unwrap_or_default()) {
        Some(subpage) => subpage.into_reply(),
        None => Reply::redirect_to(&context.back()),
    })
}

/// Renders the confirmation page. Returns `None` if there is nothing to confirm, for example because the factor has
/// already been removed.
pub fn view(context: &PersonContext, action: AccountAction, item: &str) -> Option<Subpage> {
    if action == AccountAction::Delete && context.link().is_some_and(|link| link.status == LinkStatus::Enabled) {
        return Some(deletion_obstacle(context));
    }

    let Question { title, warning, consequences } =
        question(action, context, item).filter(|_| is_offered(action, context))?;
    let warning = warning.map(warning_banner);
    let vaults = lost_vaults(context.account().factors.iter().filter(|factor| action.removes_factor(item, &factor.id)));
    let items = consequences.into_iter().flatten().collect();
    let services = stopping_services(&context.frame, &context.departure.working_api_keys());

    let hidden = change::fields(action, context, item);
    let label = label(action);
    let kind = button_kind(action);
    let cancel = context.back();

    let content = view! {
        <Form action=ChangePerson::PATH hidden label kind cancel>
            {warning}
            {vaults}
            <Bullets items />
            {services}
        </Form>
    };
    Some(context.subpage(title, content.into_any()))
}

fn deletion_obstacle(context: &PersonContext) -> Subpage {
    let disable = change::link(AccountAction::Disable, context);
    let disable = disable.map(|link| view! { <ButtonLink label=link.label href=link.href kind=Kind::Danger /> });
    let href = context.back();
    let content = view! {
        <Panel is_narrow=true>
            {warning_banner(AdminRefusal::StillInDirectory.message())}
            <div class="actions">{disable}{cancel_link(href)}</div>
        </Panel>
    };
    context.subpage(t!("console-person-delete", "impossible", name = context.name()), content.into_any())
}
