//! Adds a shared account, and shows its code to the admin who has just saved its secret. The other site asks for a code
//! to finish the set-up, and that admin may not be among the people who are admitted.

use postern_applications::{ApplicationFields, SharedCode};
use postern_core::model::Secret;
use postern_management::{ApplicationView, ConnectionKind};

use super::access::{initial_shared_account_fields, parse_initial_fields};
use super::fields::Fields;
use super::new::{form_view, register, show_connection};
use crate::prelude::*;
use crate::trial::tried_form;

const PAGE: Page = paths::NEW_SHARED_ACCOUNT;

pub fn routes() -> Router<Console> {
    PAGE.router(load_form).merge(tried_form::<AddSharedAccount>(PAGE))
}

async fn load_form(admin: Management, frame: Frame) -> UiResult {
    admin.require(ManageApplications)?;
    let empty = ApplicationFields::default();
    let fields = Fields::new(AddSharedAccount::PATH, &empty);
    let access = initial_shared_account_fields(AddSharedAccount::PATH, admin.groups().list().await?);
    let (field, hint) = (field!(AddSharedAccount.name), t!("console-app-name-hint"));
    let name = view! { <TextField field label=t!("console-name") hint maxlength=40 autocomplete="off" /> }.into_any();
    let fields = vec![name, fields.site(), fields.totp_secret(), access];

    // A refused form comes back without its secret, so the browser checks the other fields before it submits them.
    let (label, cancel) = (t!("console-app-add"), paths::APPLICATIONS.path());
    let form =
        view! { <Form action=AddSharedAccount::PATH label cancel validated_by=ValidatedBy::Browser>{fields}</Form> };
    let page = form_view(frame, t!("console-shared-account"), form.into_any());
    Ok(page_reply(t!("console-app-add"), page))
}

#[server(prefix = "/forms", endpoint = "admin/applications/add-shared-account", protocol = HtmlForm<Console>)]
async fn add_shared_account(
    name: Text,
    url: Text,
    totp_secret: SecretText,
    level: Text,
    enrol: Text,
    everyone: Text,
    #[server(default)] group: Vec<String>,
) -> UiResult {
    let admin: Management = AddSharedAccount::extract().await?;
    let secret = Secret::new(totp_secret.text().to_owned());
    let fields = ApplicationFields {
        name: Some(name.text().to_owned()),
        url: Some(url.text().to_owned()),
        totp_secret: Some(secret.clone()),
        ..parse_initial_fields(&everyone, &group, &level)?
    };
    let (credentials, note) = register(&admin, &fields, None, enrol.is_checked()).await?;
    show_set_up_code(&credentials.id, &secret, t!("console-shared-account", "added", name = name.text().trim()), note)
        .await
}

fn note_key(id: &str) -> String {
    format!("{PAGE}/{id}")
}

/// Leads to the Connection tab, which shows the code to this session for as long as a note lasts.
pub async fn show_set_up_code(id: &str, entered: &Secret<String>, outcome: String, note: Option<String>) -> UiResult {
    let Visitor { site, context, .. } = extract().await?;
    site.notes.put(&context, note_key(id), entered).await?;
    Ok(show_connection(id, outcome, note))
}

/// Renders the panel with the code, if this session has just saved the secret of `application`.
pub async fn set_up_code(
    visitor: &Visitor,
    admin: &Management,
    application: &ApplicationView,
) -> UiResult<Option<AnyView>> {
    if application.connection == ConnectionKind::SharedAccount
        && let Some(entered) = visitor.site.notes.get(&visitor.context, note_key(&application.id)).await?
        && let Some(code) = admin.applications().set_up_code(&application.id, &entered).await?
    {
        return Ok(Some(code_panel(code)));
    }
    Ok(None)
}

fn code_panel(SharedCode { digits, left, period, .. }: SharedCode) -> AnyView {
    view! {
        <Panel title=t!("console-shared-account-code") is_padded=true>
            {hint_line(t!("console-shared-account-code", "hint"))}
            <CodePanel code=digits.expose().clone() left period />
        </Panel>
    }
    .into_any()
}
