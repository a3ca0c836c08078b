//! Shows the history of recent directory runs.

use std::time::Duration;

use postern_directory::{DirectoryStatus, Outcome, Run, RunKind};
use postern_identity::i18n::time;
use postern_web::ui::prelude::*;

use super::counts::counts_in_words;
use crate::components::{Column, Panel, Place, Status, Table, empty_line, quiet_suffix, time_or_never};

/// For how long the page highlights the result of a run that an admin has started. After that, the run appears only in
/// the table of runs.
const ANSWER_LIFETIME: Duration = Duration::from_mins(30);

/// Returns the last run that an admin has started, if that was a short while ago.
pub fn recently_requested(status: &DirectoryStatus, now: Timestamp) -> Option<&Run> {
    let run = status.runs.iter().find(|run| run.kind != RunKind::Scheduled)?;
    (now < run.started_at.time() + ANSWER_LIFETIME).then_some(run)
}

pub fn panel(runs: &[Run], now: Timestamp) -> AnyView {
    let title = t!("console-directory-runs");
    if runs.is_empty() {
        return view! { <Panel title>{empty_line(t!("console-directory-runs", "none"))}</Panel> }.into_any();
    }
    let columns = vec![
        Column::new(t!("console-directory-runs", "run"), Place::FirstLine),
        Column::new(t!("console-directory-runs", "started"), Place::SecondLine),
        Column::new(t!("console-directory-runs", "result"), Place::End),
        Column::new(t!("console-details"), Place::SecondLine),
        Column::new(t!("console-directory-runs", "duration"), Place::WideOnly),
    ];
    let rows = runs.iter().map(|run| row(run, now)).collect();
    view! { <Panel title><Table columns rows /></Panel> }.into_any()
}

fn row(run: &Run, now: Timestamp) -> Vec<AnyView> {
    let repetitions =
        (run.repetitions > 0).then(|| t_count!("console-directory-runs", "repeated", count = run.repetitions));
    let started_by = run.started_by.as_deref().map(|name| t!("console-directory-runs", "by", name = name));
    let remark = started_by.or(repetitions).map(quiet_suffix);
    vec![
        (kind_name(run.kind), remark).into_any(),
        time_or_never(Some(run.started_at), now),
        outcome(run.outcome),
        details(run).into_any(),
        duration(run).into_any(),
    ]
}

pub fn kind_name(kind: RunKind) -> String {
    match kind {
        RunKind::Test => t!("console-directory-test"),
        RunKind::Preview => t!("console-directory-kind", "preview"),
        RunKind::Scheduled => t!("console-directory-kind"),
        RunKind::Manual => t!("console-directory-kind", "manual"),
        RunKind::Confirmation => t!("console-directory-kind", "confirmation"),
        RunKind::Link => t!("console-directory-kind", "link"),
    }
}

fn outcome(outcome: Outcome) -> AnyView {
    let (tone, text) = match outcome {
        Outcome::Completed => (Tone::Positive, t!("console-directory-outcome")),
        Outcome::Held => (Tone::Warning, t!("console-directory-outcome", "held")),
        Outcome::ChangedSincePreview => (Tone::Warning, t!("console-directory-outcome", "outdated")),
        Outcome::Failed => (Tone::Negative, t!("console-directory-outcome", "failed")),
        Outcome::Interrupted => (Tone::Negative, t!("console-directory-outcome", "interrupted")),
    };
    view! { <Status tone text /> }.into_any()
}

/// Returns the details for a run's row in the history. A failed run shows its error, and a test shows how many entries
/// it read. Any other run shows its applied and waiting changes.
fn details(run: &Run) -> Option<String> {
    if let Some(failure) = &run.failure {
        return Some(failure.message());
    }
    let read = run.read.as_ref()?;
    if run.kind == RunKind::Test {
        return Some(t_count!("console-directory-entries", count = read.entries));
    }

    let changes = counts_in_words(run.counts.changes);
    let waiting = t_count!("console-directory-runs", "waiting", count = run.counts.waiting.total());
    Some(match (run.counts.changes.total(), run.counts.waiting.total()) {
        (0, 0) => t!("console-directory-runs", "no-changes"),
        (_, 0) => changes,
        (0, _) => waiting,
        (_, _) => format!("{changes} · {waiting}"),
    })
}

fn duration(run: &Run) -> Option<String> {
    let secs = run.duration_ms.div_ceil(1_000).max(1);
    (run.outcome != Outcome::Interrupted).then(|| time::Units::Short.format(secs))
}
