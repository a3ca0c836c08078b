//! Suspending a key, and resuming it.

use postern_admin::{ApiKeyStatus, ApiKeyView};
use postern_core::model::Permission::ManageApplications;
use postern_core::model::SuspensionCause::{Deletion, ForgottenAddress, Report};

use super::description::{key_summary, summarize_change};
use crate::components::{Form, warning_banner};
use crate::prelude::*;

const LIST: Page = paths::API_KEYS;
const SUSPEND: Page = paths::SUSPEND_API_KEY;
const RESUME: Page = paths::RESUME_API_KEY;

pub fn routes() -> Router<Console> {
    Router::new()
        .route(SUSPEND.path(), get(load_suspend))
        .route(RESUME.path(), get(load_resume))
        .merge(form::<SuspendKey>(LIST).summary(summarize_suspend))
        .merge(form::<ResumeKey>(LIST).summary(summarize_resume))
}

async fn load_suspend(admin: Administration, frame: Frame) -> UiResult {
    admin.caller().require(ManageApplications)?;
    let key = admin.api_keys().get(&requested_id()).await?;
    Ok(page_reply(t!("console-suspend-key", "question"), suspend_view(frame, key)))
}

async fn load_resume(admin: Administration, frame: Frame) -> UiResult {
    admin.caller().require(ManageApplications)?;
    let key = admin.api_keys().get(&requested_id()).await?;
    Ok(page_reply(t!("console-resume-key", "question"), resume_view(frame, key)))
}

#[server(prefix = "/forms", endpoint = "admin/api-keys/suspend", protocol = HtmlForm<Console>)]
async fn suspend_key(id: Text) -> UiResult {
    let admin: Administration = extract_with_state(&SuspendKey::state()).await?;
    let keys = admin.api_keys();
    keys.suspend(id.text()).await?;

    let name = keys.get(id.text()).await?.label();
    Ok(done(LIST, t!("console-suspend-key", "done", name = name)))
}

async fn summarize_suspend(admin: Administration, form: SuspendKey) -> UiResult<ActionSummary> {
    Ok(summarize_change(&admin, &form.id, t!("console-suspend-key")).await?.destructive())
}

#[server(prefix = "/forms", endpoint = "admin/api-keys/resume", protocol = HtmlForm<Console>)]
async fn resume_key(id: Text) -> UiResult {
    let admin: Administration = extract_with_state(&ResumeKey::state()).await?;
    let keys = admin.api_keys();
    keys.resume(id.text()).await?;

    let name = keys.get(id.text()).await?.label();
    Ok(done(LIST, t!("console-resume-key", "done", name = name)))
}

async fn summarize_resume(admin: Administration, form: ResumeKey) -> UiResult<ActionSummary> {
    summarize_change(&admin, &form.id, t!("console-resume-key")).await
}

pub fn suspend_view(frame: Frame, key: ApiKeyView) -> AnyView {
    let summary = key_summary(&key, frame.now);
    let hidden = vec![(field!(SuspendKey.id), key.handle)];

    view! {
        <ConsolePage frame title=t!("console-suspend-key", "question")>
            <Form action=SuspendKey::PATH hidden label=t!("console-suspend-key") kind=Kind::Danger cancel=LIST.path()>
                {summary}
                <p>{t!("console-suspend-key", "text")}</p>
            </Form>
        </ConsolePage>
    }
    .into_any()
}

pub fn resume_view(frame: Frame, key: ApiKeyView) -> AnyView {
    let warning = if key.status == ApiKeyStatus::Suspended(ForgottenAddress) {
        Some(t!("console-resume-key", "former-address"))
    } else if key.is_handed_over || key.status == ApiKeyStatus::Suspended(Deletion) {
        Some(t!("console-resume-key", "former-owner"))
    } else {
        (key.status == ApiKeyStatus::Suspended(Report)).then(|| t!("console-resume-key", "reported"))
    };
    let warning = warning.map(warning_banner);
    let summary = key_summary(&key, frame.now);
    let hidden = vec![(field!(ResumeKey.id), key.handle)];
    let label = t!("console-resume-key");

    view! {
        <ConsolePage frame title=t!("console-resume-key", "question")>
            <Form action=ResumeKey::PATH hidden label cancel=LIST.path()>
                {summary}
                <p>{t!("console-resume-key", "text")}</p>
                {warning}
            </Form>
        </ConsolePage>
    }
    .into_any()
}
