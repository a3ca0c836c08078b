//! Taking a token back from its assignee, and deleting one from the inventory.

use postern_management::TokenAssignee;

use crate::prelude::*;
use crate::require_to_change;
use crate::trial::tried_form;

const LIST: Page = paths::HARDWARE_TOKENS;
const TAKE_BACK: Page = paths::TAKE_BACK_TOKEN;
const DELETE: Page = paths::DELETE_TOKEN;

pub fn routes() -> Router<Console> {
    TAKE_BACK
        .router(load_take_back)
        .merge(DELETE.router(load_delete))
        .merge(tried_form::<TakeBack>(LIST))
        .merge(tried_form::<DeleteToken>(LIST))
}

async fn load_take_back(admin: Management, frame: Frame) -> UiResult {
    admin.require(SupportAccounts)?;
    let token = admin.hardware_tokens().get(&requested_id()).await?;
    let Some(assignee) = token.assignee else { return Ok(show_in_list(&token.serial)) };
    require_to_change(&admin, assignee.has_role, SupportAccounts)?;
    Ok(page_reply(t!("console-take-back-token", "submit"), take_back_view(frame, token.serial, assignee)))
}

async fn load_delete(admin: Management, frame: Frame) -> UiResult {
    admin.require(ManageAccounts)?;
    let token = admin.hardware_tokens().get(&requested_id()).await?;
    if token.assignee.is_some() {
        return Ok(show_in_list(&token.serial));
    }
    Ok(page_reply(t!("console-delete-token"), delete_view(frame, token.serial, token.was_used)))
}

/// Redirects to the token's row in the list. Use it when the requested action no longer applies, because the token was
/// assigned or taken back after the admin loaded the list.
fn show_in_list(serial: &str) -> Reply {
    Reply::redirect_to(&url(LIST, &[("search", serial)]))
}

/// Takes a token back from `account`, who is the assignee that the confirmation page showed.
#[server(prefix = "/forms", endpoint = "admin/hardware-tokens/unassign", protocol = HtmlForm<Console>)]
async fn take_back(serial: Text, account: Text) -> UiResult {
    let admin: Management = TakeBack::extract().await?;
    admin.require(SupportAccounts)?;
    let person = admin.inspection().account(&account.text()).await?;
    admin.hardware_tokens().take_back(serial.text(), &person.id).await?;
    let name = person.name();
    Ok(done(LIST, t!("console-take-back-token", "done", serial = serial.text(), name = name)))
}

#[server(prefix = "/forms", endpoint = "admin/hardware-tokens/delete", protocol = HtmlForm<Console>)]
async fn delete_token(serial: Text) -> UiResult {
    let admin: Management = DeleteToken::extract().await?;
    admin.hardware_tokens().delete(serial.text()).await?;
    Ok(done(LIST, t!("console-delete-token", "done", serial = serial.text())))
}

pub fn take_back_view(frame: Frame, serial: String, assignee: TokenAssignee) -> AnyView {
    let TokenAssignee { person, has_confirmed, has_other_factor, .. } = assignee;
    let title = t!("console-take-back-token", "question", serial = serial.as_str());

    let effect = if has_confirmed {
        t!("console-take-back-token", "confirmed")
    } else {
        t!("console-take-back-token", "unconfirmed")
    };
    let warning = (has_confirmed && !has_other_factor).then(|| warning_banner(t!("console-take-back-token", "only")));

    let hidden = vec![(field!(TakeBack.serial), serial), (field!(TakeBack.account), person.id.to_string())];
    let label = t!("console-take-back-token", "submit");
    let link = person_link(&person);
    let user_name = quiet_suffix(person.user_name);

    view! {
        <ConsolePage frame title>
            <Form action=TakeBack::PATH hidden label kind=Kind::Danger cancel=LIST.path()>
                <p>{link}{user_name}</p>
                <p>{effect}</p>
                {warning}
            </Form>
        </ConsolePage>
    }
    .into_any()
}

pub fn delete_view(frame: Frame, serial: String, was_used: bool) -> AnyView {
    let title = t!("console-delete-token", "question", serial = serial.as_str());
    let warning = was_used.then(|| warning_banner(t!("console-delete-token", "used")));
    let hidden = vec![(field!(DeleteToken.serial), serial)];
    view! {
        <ConsolePage frame title>
            <Form action=DeleteToken::PATH hidden label=t!("console-delete-token") kind=Kind::Danger cancel=LIST.path()>
                <p>{t!("console-delete-token", "text")}</p>
                {warning}
            </Form>
        </ConsolePage>
    }
    .into_any()
}
