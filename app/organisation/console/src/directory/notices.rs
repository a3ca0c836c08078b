//! The notices at the top of the directory page: the directory's health, the outcome of the last run, and the progress
//! of the current run.

use postern_directory::{DirectoryStatus, Health, Hold, Outcome, Progress, Run, RunKind};
use postern_web::ui::prelude::*;

use super::Directory;
use super::history::{kind_name, recently_requested};
use crate::components::{Banner, Panel};

pub fn health_badge(health: Health) -> AnyView {
    let (tone, text) = match health {
        Health::Ok => (Tone::Positive, t!("console-health-up")),
        Health::NotConfirmed => (Tone::Warning, t!("console-directory-health")),
        Health::Held => (Tone::Negative, t!("console-directory-outcome", "held")),
        Health::Failing => (Tone::Negative, t!("console-directory-health", "failing")),
        Health::Overdue => (Tone::Negative, t!("console-directory-health", "overdue")),
    };
    view! { <Badge text tone /> }.into_any()
}

/// Says why accounts are not being kept in sync with the directory, and what to do about it. Returns `None` if all is
/// well.
pub fn health_problem(status: &DirectoryStatus) -> Option<(Tone, Message)> {
    match status.health {
        Health::Ok => None,
        Health::NotConfirmed => Some((Tone::Warning, message!("console-directory-not-confirmed"))),
        Health::Held => Some((Tone::Negative, hold_reason(status.hold?))),
        Health::Failing => Some((Tone::Negative, message!("console-directory-failing"))),
        Health::Overdue => Some((Tone::Negative, message!("console-directory-overdue"))),
    }
}

pub fn hold_reason(hold: Hold) -> Message {
    match hold {
        Hold::FirstRun => message!("console-directory-first-run"),
        Hold::Empty => message!("console-directory-empty"),
        Hold::NewSettings => message!("console-directory-new-settings"),
        Hold::MassChange => message!("console-directory-mass-change"),
        Hold::MassReturn => message!("console-directory-mass-return"),
    }
}

pub fn banners(directory: &Directory, now: Timestamp) -> Vec<AnyView> {
    let status = &directory.status;
    let is_explained_by_panel =
        directory.has_waiting_changes() && matches!(status.health, Health::NotConfirmed | Health::Held);
    let notices = [
        status.running.as_ref().map(|_| (Tone::Neutral, message!("console-directory-scheduled-run"))),
        recently_requested(status, now).and_then(outdated_decision),
        health_problem(status).filter(|_| !is_explained_by_panel),
        status.runs.first().and_then(failure),
    ];
    notices.into_iter().flatten().map(banner).collect()
}

pub fn banner((tone, Message { title, text }): (Tone, Message)) -> AnyView {
    view! { <Banner tone><p><strong>{title}</strong></p><p>{text}</p></Banner> }.into_any()
}

fn outdated_decision(run: &Run) -> Option<(Tone, Message)> {
    let message = match run.kind {
        RunKind::Link => message!("console-directory-link-outdated"),
        _ => message!("console-directory-outdated"),
    };
    (run.outcome == Outcome::ChangedSincePreview).then_some((Tone::Warning, message))
}

fn failure(run: &Run) -> Option<(Tone, Message)> {
    if run.outcome == Outcome::Interrupted {
        return Some((Tone::Warning, message!("console-directory-interrupted")));
    }
    let title = match run.kind {
        RunKind::Test => t!("console-directory-failed", "test"),
        RunKind::Preview => t!("console-directory-failed", "preview"),
        _ => t!("console-directory-failed"),
    };
    Some((Tone::Negative, Message::new(title, run.failure.as_ref()?.message())))
}

/// Shows the progress of a run. The bar is indeterminate while the run reads the directory, because the number of
/// entries is not known in advance.
pub fn progress_panel(run: &Progress) -> AnyView {
    let total = run.total.filter(|total| *total > 0);
    let text = match total {
        Some(total) => {
            t!("console-directory-progress", "applied", done = i18n::number(run.done), total = i18n::number(total))
        }
        None => t!("console-directory-progress", "reading"),
    };

    let value = total.map(|_| run.done);
    let note = kind_name(run.kind).into_any();

    view! {
        <Panel title=t!("console-directory-progress") note is_padded=true>
            <label for="progress">{text}</label>
            <progress id="progress" max=total value=value></progress>
        </Panel>
    }
    .into_any()
}
