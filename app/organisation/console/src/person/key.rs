//! Approves a person's passkey by its approval code. No page of the console shows that code, so the admin has to get it
//! from the passkey's owner.

use postern_admin::AccountAction;

use super::context::{PersonContext, Subpage, changed, is_key};
use crate::prelude::*;
use crate::trial::tried_form;

const PAGE: Page = paths::PERSON_KEY;

pub fn routes() -> Router<Console> {
    PAGE.router(load_page).merge(tried_form::<ApprovePersonKey>(PAGE))
}

/// Returns whether to offer the form that approves a passkey. The admin must be allowed to approve, and the person must
/// have a passkey that needs it: a passkey that is waiting for approval, a suspended passkey or, if the person has a
/// role, a passkey that is not a console passkey yet.
pub fn offers_approval(context: &PersonContext) -> bool {
    let has_role = context.account().role.is_some();
    let mut keys = context.account().factors.iter().filter(|factor| is_key(factor));
    context.may_take(AccountAction::ApproveKey)
        && keys.any(|key| key.needs_approval || key.suspended || (has_role && !key.confirmed_for_role))
}

async fn load_page(admin: Management, frame: Frame) -> UiResult {
    let context = PersonContext::load_with_permission(&admin, frame, SupportAccounts).await?;
    Ok(view(&context).into_reply())
}

pub fn view(context: &PersonContext) -> Subpage {
    let field = field!(ApprovePersonKey.approval_code);

    let text = match context.account().role {
        Some(_) => t!("console-person-approve-key", "with-role"),
        None => t!("console-person-approve-key", "text"),
    };
    let hint = t!("console-person-approve-key", "hint", name = context.name());
    let is_reported = context.account().factors.iter().any(|factor| factor.suspended && is_key(factor));
    let warning = is_reported.then(|| view! { <p><strong>{t!("console-person-approve-key", "reported")}</strong></p> });
    let fields = view! {
        <p>{text}</p>
        {warning}
        <TextField field label=t!("admin-approval-code") hint mono=true autocomplete="off" />
    };
    let form = context.form(ApprovePersonKey::PATH, t!("console-person-approve-key"), fields);
    context.subpage(t!("console-person-approve-key"), form)
}

#[server(prefix = "/forms", endpoint = "admin/person/approve-key", protocol = HtmlForm<Console>)]
async fn approve_person_key(id: Text, approval_code: Text) -> UiResult {
    let admin: Management = ApprovePersonKey::extract().await?;
    let account = admin.inspection().account(&id.text()).await?;
    admin.accounts().approve_passkey(&id.text(), approval_code.text().trim()).await?;
    Ok(changed(&account, t!("console-person-approve-key", "done", name = account.name())))
}
