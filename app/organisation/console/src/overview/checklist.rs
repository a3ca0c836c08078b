//! The steps of setting up a portal.

use postern_core::model::Permission;

use super::Report;
use super::figures::add_administrator_url;
use crate::prelude::*;

struct Step {
    label: String,
    is_done: bool,
    /// The page on which the admin does this step, or which explains how.
    href: String,
}

pub fn routes() -> Router<Console> {
    Router::new().merge(
        form::<HideChecklist>(Page::ADMIN)
            .summary(async |_: SignedIn, _: HideChecklist| Ok(ActionSummary::new(t!("console-hide-checklist")))),
    )
}

#[server(prefix = "/forms", endpoint = "admin/hide-checklist", protocol = HtmlForm<Console>)]
async fn hide_checklist() -> UiResult {
    let admin: Management = HideChecklist::extract().await?;
    admin.overview().hide_checklist().await?;
    Ok(done(Page::ADMIN, t!("console-checklist-hidden")))
}

fn steps(frame: &Frame, report: &Report) -> Vec<Step> {
    let step = |label, is_done, page: Page| Step { label, is_done, href: page.path().to_owned() };
    let mut steps = Vec::new();
    if !holds_emails() {
        steps.push(step(t!("console-step-test-email"), report.health.mail.tested_at.is_some(), paths::SETTINGS));
    }
    steps.extend([
        step(t!("console-step-application"), frame.totals.applications > 0, paths::NEW_APPLICATION),
        step(t!("console-invite"), frame.totals.people > 1, paths::INVITE),
    ]);

    if frame.has(Permission::ManageRoles) {
        steps.push(Step {
            label: t!("console-step-administrator"),
            is_done: report.overview.administrators.with_key > 1,
            href: add_administrator_url(),
        });
    }

    let href = format!("{}#backups", paths::SETTINGS.path());
    steps.push(Step { label: t!("console-step-backups"), is_done: report.backups.is_some(), href });
    steps
}

/// Renders the checklist for administrators, until it is done or hidden.
pub fn view(frame: &Frame, report: &Report) -> Option<AnyView> {
    if report.overview.is_checklist_hidden || !frame.has(Permission::ManageAccounts) {
        return None;
    }

    let steps = steps(frame, report);
    let current = steps.iter().position(|step| !step.is_done)?;
    let done = steps.iter().filter(|step| step.is_done).count();
    let progress = t!("console-steps-done", done = done, total = steps.len());
    let items = steps.into_iter().enumerate().map(|(index, step)| item(step, index + 1, index == current));

    let checklist = view! {
        <section class="checklist">
            <div class="section-header">
                <h2>{t!("console-finish-setting-up")}</h2>
                <span class="quiet">{progress}</span>
                <PostForm repeatable=true action=HideChecklist::PATH class="actions">
                    <button type="submit" class="icon-button" aria-label=t!("console-hide-checklist")>
                        <Icon name=IconName::Close />
                    </button>
                </PostForm>
            </div>
            <ol>{items.collect_view()}</ol>
        </section>
    };
    Some(checklist.into_any())
}

fn item(Step { label, is_done, href }: Step, number: usize, is_current: bool) -> AnyView {
    let mark = if is_done {
        view! { <span class="step-mark" role="img" aria-label=t!("admin-done")><Icon name=IconName::Check /></span> }
            .into_any()
    } else {
        view! { <span class="step-mark" aria-hidden="true">{number}</span> }.into_any()
    };
    let label = linked((!is_done).then_some(href), label);
    view! { <li class:complete=is_done aria-current=is_current.then_some("step")>{mark}{label}</li> }.into_any()
}
