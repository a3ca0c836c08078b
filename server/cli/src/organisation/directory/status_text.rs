//! Formats the state of the directory runs, for `directory status`.

use postern_directory::{Failure, Outcome, Progress, Report, Run, RunKind};
use postern_management::DirectoryDetails;
use postern_organisation::checks::directory::health_text;

use super::report_text::change_counts;
use crate::text::{lines, or_never, sanitize, table};

pub(super) fn status(DirectoryDetails { status, report }: &DirectoryDetails) -> String {
    let failure = status.runs.iter().find(|run| run.kind.applies_changes()).and_then(|run| run.failure.as_ref());
    let report = report.as_ref();
    let fields = [
        ("directory", Some(status.url.clone())),
        ("state", Some(health_text(status))),
        ("last error", failure.map(Failure::message)),
        ("running", status.running.as_ref().map(progress)),
        ("last success", Some(or_never(status.last_success_at))),
        ("next run", Some(status.next_run_at.to_string())),
        ("invitations", Some(if status.invites { "emailed" } else { "not emailed" }.to_owned())),
        ("waiting", report.and_then(waiting)),
        ("to review", report.and_then(to_review)),
    ];
    let fields = lines(fields.into_iter().filter_map(|(label, value)| Some(format!("{label:12}  {}", value?))));

    if status.runs.is_empty() {
        return fields;
    }
    let runs = table(["STARTED", "KIND", "BY", "DURATION", "OUTCOME", "CHANGES"], status.runs.iter().map(run));
    format!("{fields}\n{runs}")
}

fn progress(Progress { kind, started_at, done, total }: &Progress) -> String {
    let step = total.map_or_else(|| "reading".to_owned(), |total| format!("{done} of {total} changes applied"));
    format!("{} since {started_at}: {step}", kind_name(*kind))
}

fn waiting(report: &Report) -> Option<String> {
    report.digest.as_ref().map(|digest| format!("{} (digest {digest})", change_counts(report.counts.waiting)))
}

fn to_review(Report { counts, .. }: &Report) -> Option<String> {
    let items = [
        ("waiting changes", counts.waiting.total()),
        ("conflicts", counts.conflicts),
        ("problems", counts.problems),
        ("proposed addresses", counts.proposals),
    ];
    let items = items.into_iter().filter(|(_, count)| *count > 0);
    let items: Vec<_> = items.map(|(name, count)| format!("{name} ({count})")).collect();
    (!items.is_empty()).then(|| format!("{}; `postern directory sync --dry-run` lists them", items.join(", ")))
}

fn run(run: &Run) -> [String; 6] {
    let outcome = match run.outcome {
        Outcome::Completed => "completed",
        Outcome::Held => "held",
        Outcome::ChangedSincePreview => "changed since preview",
        Outcome::Failed => "failed",
        Outcome::Interrupted => "interrupted",
    };
    let times = u64::from(run.repetitions) + 1;
    [
        run.started_at.to_string(),
        kind_name(run.kind).to_owned(),
        sanitize(run.started_by.as_deref().unwrap_or("-")),
        format!("{} ms", run.duration_ms),
        if times > 1 { format!("{outcome}, {times} times") } else { outcome.to_owned() },
        if run.kind.applies_changes() { change_counts(run.counts.changes) } else { "-".to_owned() },
    ]
}

const fn kind_name(kind: RunKind) -> &'static str {
    match kind {
        RunKind::Test => "test",
        RunKind::Preview => "dry run",
        RunKind::Scheduled => "scheduled",
        RunKind::Manual => "manual",
        RunKind::Confirmation => "confirmation",
        RunKind::Link => "link",
    }
}
