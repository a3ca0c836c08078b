//! Allowing a key to send email codes.

use postern_admin::ApiKeyView;
use postern_core::model::EmailPermissionError::PerDay;

use super::description::key_summary;
use crate::prelude::*;
use crate::trial::tried_form;

const PAGE: Page = paths::API_KEY_EMAIL_CODES;

pub fn routes() -> Router<Console> {
    PAGE.router(load_page).merge(tried_form::<AllowEmail>(PAGE))
}

async fn load_page(admin: Management, frame: Frame) -> UiResult {
    admin.require(ManageApplications)?;
    let key = admin.api_keys().get(&requested_id()).await?;
    Ok(page_reply(t!("console-key-email"), view(frame, key)))
}

#[server(prefix = "/forms", endpoint = "admin/api-keys/email-codes", protocol = HtmlForm<Console>)]
async fn allow_email(id: Text, name: Text, per_day: Text, return_codes: Text) -> UiResult {
    let admin: Management = AllowEmail::extract().await?;
    let keys = admin.api_keys();
    let per_day = per_day.text().trim().parse().map_err(|_| AdminRefusal::EmailPermission(PerDay))?;
    keys.allow_email(id.text(), name.text(), per_day, return_codes.is_checked()).await?;

    let name = keys.get(id.text()).await?.label();
    Ok(done(paths::API_KEYS, t!("console-key-email", "done", name = name)))
}

pub fn view(frame: Frame, key: ApiKeyView) -> AnyView {
    let summary = key_summary(&key, frame.now);
    let hidden = vec![(field!(AllowEmail.id), key.handle)];
    let is_demo = use_context::<Site>().is_some_and(|site| site.demo);
    let text = if is_demo { t!("console-key-email", "demo") } else { t!("console-key-email", "text") };

    let returns_codes = key.email_permission.as_ref().is_some_and(|permission| permission.returns_codes);

    // The form does not suggest the key's own name as the service name in emails, because the key's owner chose that
    // name and an admin has not checked it.
    let (name, per_day) = key.email_permission.map_or_default(|it| (it.service, it.per_day.to_string()));

    view! {
        <ConsolePage frame title=t!("console-key-email")>
            <Form action=AllowEmail::PATH hidden label=t!("console-key-email", "save") cancel=paths::API_KEYS.path()>
                {summary}
                <p>{text}</p>
                <TextField
                    field=field!(AllowEmail.name)
                    label=t!("console-key-email", "name")
                    hint=t!("console-key-email", "name-hint")
                    value=name
                    autocomplete="off"
                />
                <TextField
                    field=field!(AllowEmail.per_day)
                    label=t!("console-key-email", "limit")
                    hint=t!("console-key-email", "limit-hint")
                    value=per_day
                    inputmode="numeric"
                />
                <Checkbox field=field!(AllowEmail.return_codes) label=t!("console-key-email", "return") checked=returns_codes />
                <p class="hint">{t!("console-key-email", "return-hint")}</p>
            </Form>
        </ConsolePage>
    }
    .into_any()
}
