//! Suspending a key, and resuming it.

use postern_admin::{ApiKeyStatus, ApiKeyView};
use postern_core::model::SuspensionCause::{Deletion, ForgottenAddress, Report};

use crate::prelude::*;
use crate::trial::{describe_trial, tried_form};

const LIST: Page = paths::API_KEYS;

pub fn routes() -> Router<Console> {
    Router::new().merge(tried_form::<SuspendKey>(LIST)).merge(form::<ResumeKey>(LIST).trial().summary(summarize_resume))
}

pub fn suspend_button(key: &ApiKeyView) -> AnyView {
    button(SuspendKey::PATH, (field!(SuspendKey.id), key.handle.clone()), t!("console-suspend-key"), key)
}

pub fn resume_button(key: &ApiKeyView) -> AnyView {
    button(ResumeKey::PATH, (field!(ResumeKey.id), key.handle.clone()), t!("console-resume-key"), key)
}

fn button(action: &'static str, id: (FormField, String), label: String, key: &ApiKeyView) -> AnyView {
    let described = t!("console-action-on", action = label.as_str(), name = key.label());
    view! { <ButtonForm action hidden=vec![id] label described kind=Kind::Quiet /> }.into_any()
}

#[server(prefix = "/forms", endpoint = "admin/api-keys/suspend", protocol = HtmlForm<Console>)]
async fn suspend_key(id: Text) -> UiResult {
    let admin: Management = SuspendKey::extract().await?;
    let keys = admin.api_keys();
    keys.suspend(id.text()).await?;

    let name = keys.get(id.text()).await?.label();
    Ok(done(LIST, t!("console-suspend-key", "done", name = name)))
}

#[server(prefix = "/forms", endpoint = "admin/api-keys/resume", protocol = HtmlForm<Console>)]
async fn resume_key(id: Text) -> UiResult {
    let admin: Management = ResumeKey::extract().await?;
    let keys = admin.api_keys();
    keys.resume(id.text()).await?;

    let name = keys.get(id.text()).await?.label();
    Ok(done(LIST, t!("console-resume-key", "done", name = name)))
}

async fn summarize_resume(admin: Management, form: ResumeKey) -> UiResult<ActionSummary> {
    let key = admin.api_keys().get(form.id.text()).await?;
    let warning = if key.status == ApiKeyStatus::Suspended(ForgottenAddress) {
        Some(t!("console-resume-key", "former-address"))
    } else if key.is_handed_over || key.status == ApiKeyStatus::Suspended(Deletion) {
        Some(t!("console-resume-key", "former-owner"))
    } else {
        (key.status == ApiKeyStatus::Suspended(Report)).then(|| t!("console-resume-key", "reported"))
    };

    Ok(warning.into_iter().fold(describe_trial(&admin).await?, ActionSummary::consequence))
}
