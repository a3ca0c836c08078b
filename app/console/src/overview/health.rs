//! The state of the store, the mail server, the audit log and the backups.

use postern_admin::status_api::BackupStatus;
use postern_core::model::Timestamp;
use postern_identity::i18n::time;
use postern_web::ui::prelude::*;

use super::Report;
use crate::components::Panel;
use crate::email::describe_sent;
use crate::health::{Health, status};

pub fn panel(report: &Report, now: Timestamp) -> AnyView {
    let rows = [
        (t!("console-health-storage"), report.health.store_status()),
        (t!("console-health-email"), email(&report.health, now)),
        (t!("console-audit-log"), audit_log(report)),
        (t!("console-health-backups"), backups(report.backups, now)),
    ];
    let rows = rows.into_iter().map(|(name, status)| view! { <Fact name>{status}</Fact> }).collect_view();
    view! { <Panel title=t!("console-health")><dl class="health">{rows}</dl></Panel> }.into_any()
}

fn email(health: &Health, now: Timestamp) -> AnyView {
    match health.mail.last_sent_at {
        Some(at) if health.mail_failure.is_none() => status(Tone::Positive, describe_sent(at, now)),
        _ => health.mail_status(),
    }
}

fn audit_log(report: &Report) -> AnyView {
    let usage = report.overview.audit_usage;
    let tone = if usage.warning(report.store_memory).is_some() { Tone::Warning } else { Tone::Positive };
    status(tone, t!("console-health-audit-log", percent = usage.percent_used(report.store_memory)))
}

fn backups(backups: Option<BackupStatus>, now: Timestamp) -> AnyView {
    let Some(backups) = backups else { return status(Tone::Neutral, t!("console-health-backups", "unscheduled")) };
    let Some(age) = backups.age else { return status(Tone::Warning, t!("console-health-backups", "none")) };
    let tone = if backups.is_overdue() { Tone::Warning } else { Tone::Positive };
    let text = match time::ago(now - age, now) {
        Some(ago) => t!("console-health-backups", "made-ago", ago = ago),
        None => t!("console-health-backups", "made-on", day = time::day(now - age)),
    };
    status(tone, text)
}
