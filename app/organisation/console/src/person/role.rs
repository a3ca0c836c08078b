//! Grants a role to a person. The form also takes the approval code of their passkey, to make that a console passkey.
//! No page of the console shows the code, so the admin has to get it from the person.

use postern_admin::{AccountAction, Ending};
use postern_core::model::Permission::ManageRoles;
use postern_core::model::Role;

use super::consequences::MAX_NAMED;
use super::context::{PersonContext, Subpage, changed};
use crate::prelude::*;
use crate::trial::tried_form;

const PAGE: Page = paths::PERSON_ROLE;

pub fn routes() -> Router<Console> {
    PAGE.router(load_page).merge(tried_form::<GrantRole>(PAGE))
}

async fn load_page(admin: Management, frame: Frame) -> UiResult {
    let mut context = PersonContext::load_with_permission(&admin, frame, ManageRoles).await?;
    context.load_departure(&admin, Ending::FormerRole).await?;
    Ok(view(&context).into_reply())
}

pub fn view(context: &PersonContext) -> Subpage {
    let field = field!(GrantRole.role);
    let current = context.account().role;
    let cards = [
        (Role::HelpDesk, t!("console-person-role", "help-desk")),
        (Role::Auditor, t!("console-person-role", "auditor")),
        (Role::Administrator, t!("console-person-role", "administrator")),
    ]
    .map(|(role, hint)| {
        let checked = current == Some(role);
        view! { <RadioCard field value=role.name() label=i18n::role(role) hints=vec![hint] checked /> }.into_any()
    });
    let items = context.departure.describe_issued(MAX_NAMED);
    let replacement = current.map(|_| view! { <p>{t!("console-person-grant-role", "replaces")}</p><Bullets items /> });

    let field = field!(GrantRole.approval_code);
    let label = t!("console-person-grant-role", "key");
    let hint = t!("console-person-grant-role", "hint");
    let approval_code = context.may_take(AccountAction::ApproveKey).then(|| {
        view! { <TextField field label hint mono=true presence=Presence::Optional autocomplete="off" /> }
    });

    let roles = view! { <Fieldset legend=t!("console-person-role")>{cards}</Fieldset> };
    let form = context.form(GrantRole::PATH, t!("console-person-grant-role"), (roles, approval_code, replacement));
    context.subpage(role_label(context), form)
}

pub fn role_label(context: &PersonContext) -> String {
    match context.account().role {
        Some(_) => t!("console-person-grant-role", "change"),
        None => t!("console-person-grant-role"),
    }
}

#[server(prefix = "/forms", endpoint = "admin/person/role", protocol = HtmlForm<Console>)]
async fn grant_role(id: Text, role: Text, approval_code: Text) -> UiResult {
    let admin: Management = GrantRole::extract().await?;
    admin.require(ManageRoles)?;
    let account = admin.inspection().account(&id.text()).await?;
    let role = parse(role.text(), Field::Role)?;
    admin.roles().grant_role(&id.text(), role, approval_code.optional()).await?;
    let report = t!("console-person-grant-role", "done", name = account.name(), role = i18n::role(role));
    Ok(changed(&account, report))
}
