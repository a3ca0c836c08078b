//! The state of the store, the mail server, the audit log and the backups.

use postern_core::model::Timestamp;

use super::super::components::{Panel, Status};
use super::Report;
use crate::admin::status_api::BackupStatus;
use crate::i18n::time;
use crate::ui::prelude::*;

pub fn panel(report: &Report, now: Timestamp) -> AnyView {
    let rows = [
        (t!("console-health-storage"), storage(report)),
        (t!("console-health-email"), email(report, now)),
        (t!("console-audit-log"), audit_log(report)),
        (t!("console-health-backups"), backups(report.backups, now)),
    ];
    let rows = rows.into_iter().map(|(name, (tone, text))| {
        let icon = match tone {
            Tone::Positive => IconName::Check,
            Tone::Neutral => IconName::Alert,
            Tone::Warning => IconName::Warning,
            Tone::Negative => IconName::Ban,
        };
        view! { <Fact name><Status tone icon text /></Fact> }
    });
    let rows = rows.collect_view();
    view! { <Panel title=t!("console-health")><dl class="health">{rows}</dl></Panel> }.into_any()
}

fn storage(report: &Report) -> (Tone, String) {
    if report.is_store_up { (Tone::Positive, t!("console-health-up")) } else { down() }
}

fn email(report: &Report, now: Timestamp) -> (Tone, String) {
    match report.mail.last_sent_at {
        _ if !report.is_mail_up => down(),
        Some(at) => (Tone::Positive, t!("console-health-email", "sent", when = when(at, now))),
        None => (Tone::Neutral, t!("console-health-email", "none")),
    }
}

fn audit_log(report: &Report) -> (Tone, String) {
    let usage = report.overview.audit_usage;
    let tone = if usage.warning(report.store_memory).is_some() { Tone::Warning } else { Tone::Positive };
    (tone, t!("console-health-audit-log", percent = usage.percent_used(report.store_memory)))
}

fn backups(status: Option<BackupStatus>, now: Timestamp) -> (Tone, String) {
    let Some(status) = status else { return (Tone::Neutral, t!("console-health-backups", "unscheduled")) };
    let Some(age) = status.age else { return (Tone::Warning, t!("console-health-backups", "none")) };
    let tone = if status.is_overdue() { Tone::Warning } else { Tone::Positive };
    (tone, t!("console-health-backups", "made", when = when(now - age, now)))
}

fn down() -> (Tone, String) {
    (Tone::Negative, t!("console-health-down"))
}

/// Returns the end of a sentence, as in `4 minutes ago` or `on 8 March 2027`.
fn when(at: Timestamp, now: Timestamp) -> String {
    time::ago(at, now).unwrap_or_else(|| t!("console-health-on-day", day = time::day(at)))
}
