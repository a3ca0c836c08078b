//! The forms that start a directory run: a connection test, a preview, a manual run, or the confirmation of waiting
//! changes.

use postern_directory::{Health, Hold, Outcome, Report, Run, RunKind};
use postern_management::DirectoryRequest;
use strum::{EnumIter, EnumString, IntoEnumIterator as _, IntoStaticStr};

use super::counts::counts_in_words;
use super::{Directory, PAGE};
use crate::prelude::*;

pub fn routes() -> Router<Console> {
    Router::new()
        .merge(form::<StartRun>(PAGE).summary(summarize_run))
        .merge(form::<ConfirmChanges>(PAGE).summary(summarize_confirmation))
}

/// A button in the header of the page.
#[derive(Clone, Copy, PartialEq, Eq, EnumIter, EnumString, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
enum Action {
    Test,
    Preview,
    Sync,
}

impl Action {
    fn parse(name: &str) -> Result<Self, AdminRefusal> {
        name.parse().map_err(|_| AdminRefusal::Invalid(Field::Action))
    }

    fn name(self) -> &'static str {
        self.into()
    }

    fn label(self) -> String {
        match self {
            Self::Test => t!("console-directory-action", "test"),
            Self::Preview => t!("console-directory-action", "preview"),
            Self::Sync => t!("console-directory-action"),
        }
    }

    const fn request(self) -> DirectoryRequest {
        match self {
            Self::Test => DirectoryRequest::Test,
            Self::Preview => DirectoryRequest::Preview,
            Self::Sync => DirectoryRequest::Sync,
        }
    }
}

#[server(prefix = "/forms", endpoint = "admin/directory/run", protocol = HtmlForm<Console>)]
async fn start_run(action: Text) -> UiResult {
    let admin: Management = StartRun::extract().await?;
    start(&admin, Action::parse(action.text())?.request()).await
}

async fn summarize_run(admin: Management, form: StartRun) -> UiResult<ActionSummary> {
    directory_summary(&admin, Action::parse(form.action.text())?.label())
}

#[server(prefix = "/forms", endpoint = "admin/directory/confirm", protocol = HtmlForm<Console>)]
async fn confirm_changes(digest: Text) -> UiResult {
    let admin: Management = ConfirmChanges::extract().await?;
    start(&admin, DirectoryRequest::Confirm(digest.text().to_owned())).await
}

/// Summarises the waiting changes for the step-up page. Fails if the form's digest does not match the latest report,
/// because earlier reports are not kept.
async fn summarize_confirmation(admin: Management, form: ConfirmChanges) -> UiResult<ActionSummary> {
    let report =
        admin.directory().report().await?.filter(|report| report.digest.as_deref() == Some(form.digest.text()));
    let report = report.ok_or(AdminRefusal::ChangedSincePreview)?;
    let summary = directory_summary(&admin, confirmation_label(&report))?
        .detail(t!("console-directory-changes"), counts_in_words(report.counts.waiting));
    Ok(if takes_access_away(&report) { summary.destructive() } else { summary })
}

fn directory_summary(admin: &Management, action: String) -> UiResult<ActionSummary> {
    let directory = admin.directory();
    let settings = directory.settings().ok_or(ManagementRefusal::NoDirectory)?;
    Ok(ActionSummary::new(action).detail(t!("console-directory"), &settings.url))
}

/// Starts a run, and redirects to the directory page. The page shows the result if the run was quick, and otherwise its
/// progress.
pub async fn start(admin: &Management, request: DirectoryRequest) -> UiResult {
    let result = admin.directory().begin_run(request).await?.finish_in_background().await?;
    Ok(match result.and_then(|result| success_message(&result.run)) {
        Some(message) => done(PAGE, message),
        None => Reply::redirect(PAGE),
    })
}

/// Returns the success message to show after a directory run. Returns `None` for tests, failed runs and runs whose
/// changes wait for confirmation, because the page describes those in more detail.
fn success_message(run: &Run) -> Option<String> {
    let changes = run.counts.changes.total();
    match (run.kind, run.outcome) {
        (RunKind::Test, _) | (_, Outcome::Failed | Outcome::Interrupted | Outcome::ChangedSincePreview) => None,
        (RunKind::Preview, _) => Some(t!("console-directory-done", "preview")),
        (_, Outcome::Held) => None,
        _ if changes > 0 => Some(t_count!("console-directory-done", "changes", count = changes)),
        (_, Outcome::Completed) => Some(t!("console-directory-done")),
    }
}

/// Renders the buttons that start a directory run, for the page's header. Returns `None` if the admin may not start a
/// run.
pub fn buttons(frame: &Frame, directory: &Directory) -> Option<AnyView> {
    let primary = match directory.status.health {
        _ if directory.has_waiting_changes() => None,
        Health::NotConfirmed => Some(Action::Preview),
        Health::Failing | Health::Held => Some(Action::Test),
        Health::Ok | Health::Overdue => Some(Action::Sync),
    };
    let button = |action: Action| {
        let kind = if primary == Some(action) { Kind::Filled } else { Kind::Outlined };
        let hidden = vec![(field!(StartRun.action), action.name().to_owned())];
        view! { <ButtonForm action=StartRun::PATH label=action.label() kind hidden /> }
    };
    frame.has(ManageAccounts).then(|| Action::iter().map(button).collect_view().into_any())
}

/// Renders the button that applies the waiting changes of `report`. It submits their `digest`, so that only the changes
/// which the admin has seen are applied.
pub fn confirmation_button(report: &Report, digest: &str) -> AnyView {
    let label = confirmation_label(report);
    let kind = if takes_access_away(report) { Kind::Danger } else { Kind::Filled };
    let hidden = vec![(field!(ConfirmChanges.digest), digest.to_owned())];
    view! { <ButtonForm action=ConfirmChanges::PATH label kind hidden /> }.into_any()
}

const fn takes_access_away(report: &Report) -> bool {
    report.counts.waiting.disable > 0 || matches!(report.hold, Some(Hold::Empty | Hold::MassChange))
}

fn confirmation_label(report: &Report) -> String {
    let waiting = report.counts.waiting;
    let total = waiting.total();
    if waiting.disable == total {
        t_count!("console-directory-confirm", "disable", count = total)
    } else if waiting.disable > 0 {
        t_count!("console-directory-confirm", "disable-and-more", count = waiting.disable)
    } else if takes_access_away(report) {
        t_count!("console-directory-confirm", "groups", count = total)
    } else if waiting.adopt == total {
        t_count!("console-directory-confirm", "adopt", count = total)
    } else {
        t_count!("console-directory-confirm", count = total)
    }
}
