//! Sets and removes the date on which a person's access ends.
//!
//! Removing the date has its own form, rather than being done with an empty field. Browsers submit an incomplete date
//! as an empty value, so a typing mistake would otherwise remove the date.

use postern_admin::parse_end_date;
use postern_identity::i18n::time;
use postern_identity::people::LifecycleState;

use super::context::{PersonContext, Subpage, changed};
use crate::end_date::{end_date_field, last_moment};
use crate::prelude::*;
use crate::trial::tried_form;

const PAGE: Page = paths::PERSON_END_DATE;

pub fn routes() -> Router<Console> {
    PAGE.router(load_page).merge(tried_form::<SetEndDate>(PAGE)).merge(tried_form::<RemoveEndDate>(PAGE))
}

async fn load_page(admin: Management, frame: Frame) -> UiResult {
    let context = PersonContext::load_with_permission(&admin, frame, SupportAccounts).await?;
    Ok(view(&context).into_reply())
}

pub fn title(context: &PersonContext) -> String {
    match context.account().ends_at {
        Some(_) => t!("console-end-date", "change"),
        None => t!("console-end-date", "set"),
    }
}

/// Returns whether the admin may extend the person's access, by postponing or removing the end date.
pub fn may_extend(context: &PersonContext) -> bool {
    let person = &context.person;
    let may_grant = person.permissions_to_enable.iter().all(|permission| context.may(*permission));
    context.may(SupportAccounts) && may_grant && !person.is_own_account
}

pub fn view(context: &PersonContext) -> Subpage {
    let current = last_moment(context.account().ends_at);
    let day = current.map_or_default(|at| i18n::time_zone().iso_day(at));
    let field = end_date_field(field!(SetEndDate.end_date), day, Presence::Required);

    let effect = match current {
        Some(_) if !may_extend(context) => t!("console-end-date", "only-earlier"),
        Some(at) if at < context.frame.now => t!("console-end-date", "stays-disabled"),
        _ => t!("console-end-date", "effect"),
    };
    let removal = (current.is_some() && may_extend(context)).then(|| removal_form(context));

    let form = context.form(SetEndDate::PATH, t!("console-end-date", "save"), view! { {field}<p>{effect}</p> });
    context.subpage(title(context), (form, removal).into_any())
}

fn removal_form(context: &PersonContext) -> AnyView {
    let hidden = context.id_field();
    view! {
        <Form action=RemoveEndDate::PATH hidden label=t!("console-end-date", "remove") kind=Kind::Outlined>
            <p>{t!("console-end-date", "without")}</p>
        </Form>
    }
    .into_any()
}

#[server(prefix = "/forms", endpoint = "admin/person/end-date", protocol = HtmlForm<Console>)]
async fn set_end_date(id: Text, end_date: Text) -> UiResult {
    let admin: Management = SetEndDate::extract().await?;
    admin.require(SupportAccounts)?;
    let ends_at = parse_end_date(end_date.text(), admin.time_zone())?;
    save(&admin, id.text(), Some(ends_at)).await
}

#[server(prefix = "/forms", endpoint = "admin/person/remove-end-date", protocol = HtmlForm<Console>)]
async fn remove_end_date(id: Text) -> UiResult {
    let admin: Management = RemoveEndDate::extract().await?;
    admin.require(SupportAccounts)?;
    save(&admin, id.text(), None).await
}

async fn save(admin: &Management, id: &str, ends_at: Option<Timestamp>) -> UiResult {
    let account = admin.inspection().account(&id).await?;
    let state = admin.accounts().set_end_date(&id, ends_at).await?;

    let mut lines = vec![match ends_at {
        Some(at) => t!("console-end-date", "saved", name = account.name(), day = time::day(at.just_before())),
        None => t!("console-end-date", "removed", name = account.name()),
    }];
    if state == LifecycleState::Disabled {
        lines.push(t!("console-end-date", "stays-disabled"));
    }
    Ok(changed(&account, lines.join("\n")))
}
