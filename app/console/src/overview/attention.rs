//! What needs attention, the most urgent first. A problem has at most one action, which depends on the role.

use std::time::Duration;

use postern_admin::status_api::BackupStatus;
use postern_admin::{Administrators, Overview, RejectedInvitations};
use postern_core::model::Permission;
use postern_identity::i18n::{self, Message};
use postern_identity::users::StatusFilter;
use postern_web::ui::prelude::*;

use super::Report;
use super::figures::{add_administrator_url, people_url};
use crate::components::{EmptyState, Item, Items, NavLink, Panel, names_in_sentence, person_url, url};
use crate::directory::{Directory, health_problem};
use crate::{Frame, paths};

/// From this age on, the chart of a demo has a noticeable gap.
const OLD_SAMPLE_HISTORY: Duration = Duration::from_hours(7 * 24);

const MAX_NAMED_CONFLICTS: usize = 3;

struct Problem {
    icon: IconName,
    tone: Tone,
    message: Message,
    action: Option<NavLink>,
}

pub fn panel(frame: &Frame, report: &Report) -> AnyView {
    let directory = report.directory.as_ref();
    let last_run = directory.and_then(|directory| directory.report.as_ref());
    let problems = [
        store(report),
        mail_server(report),
        directory.and_then(directory_health),
        last_run.and_then(leaver_with_access),
        old_sample_history(frame, &report.overview),
        rejected_invitations(frame, &report.rejected),
        last_run.and_then(waiting_adoptions),
        last_run.and_then(directory_conflicts),
        not_enrolled(frame, &report.overview),
        single_administrator(frame, &report.overview.administrators),
        report.backups.and_then(old_backup),
        full_audit_log(frame, report),
    ];
    let items: Vec<_> = problems.into_iter().flatten().map(item).collect();

    let title = t!("console-attention");
    if items.is_empty() {
        return view! { <Panel title><EmptyState icon=IconName::Check title=t!("console-attention", "none") /></Panel> }
            .into_any();
    }
    let note = view! { <Badge text=items.len().to_string() tone=Tone::Warning /> }.into_any();
    view! { <Panel title note><Items>{items}</Items></Panel> }.into_any()
}

fn item(Problem { icon, tone, message: Message { title, text }, action }: Problem) -> AnyView {
    let title = title.into_any();
    let action = action.map(|NavLink { label, href, .. }| view! { <a href=href>{label}</a> });
    let facts = view! { <p>{text}</p>{action} }.into_any();
    view! { <Item icon tone title facts /> }.into_any()
}

fn store(report: &Report) -> Option<Problem> {
    (!report.health.store.is_up).then(|| Problem {
        icon: IconName::Database,
        tone: Tone::Negative,
        message: message!("console-problem-store"),
        action: None,
    })
}

fn mail_server(report: &Report) -> Option<Problem> {
    report.health.mail_failure.is_some().then(|| Problem {
        icon: IconName::Mail,
        tone: Tone::Negative,
        message: message!("console-problem-mail"),
        action: Some(NavLink::new(t!("console-check-mail-server"), paths::SETTINGS.path())),
    })
}

fn directory_problem(tone: Tone, message: Message) -> Problem {
    let action = NavLink::new(t!("console-directory-attention"), paths::DIRECTORY.path());
    Problem { icon: IconName::BookUser, tone, message, action: Some(action) }
}

fn directory_health(directory: &Directory) -> Option<Problem> {
    health_problem(&directory.status).map(|(tone, message)| directory_problem(tone, message))
}

fn leaver_with_access(report: &postern_directory::Report) -> Option<Problem> {
    let problem = report.enabled_leaver()?;
    let message = Message::new(t!("console-directory-attention", "last-administrator"), problem.kind.message());
    Some(directory_problem(Tone::Negative, message))
}

/// A held run includes the adoptions, and is listed already.
fn waiting_adoptions(report: &postern_directory::Report) -> Option<Problem> {
    let count = report.counts.waiting.adopt;
    let title = t_count!("console-directory-attention", "adoptions", count = count);
    let message = Message::new(title, t!("console-directory-attention", "unlinked"));
    (count > 0 && report.hold.is_none()).then(|| directory_problem(Tone::Warning, message))
}

fn directory_conflicts(report: &postern_directory::Report) -> Option<Problem> {
    let count = report.counts.conflicts;
    let title = t_count!("console-directory-attention", "conflicts", count = count);
    let first = report.conflicts.iter().filter_map(|conflict| conflict.person.address.clone());
    let addresses: Vec<_> = first.take(MAX_NAMED_CONFLICTS).collect();
    (count > 0).then(|| directory_problem(Tone::Warning, Message::new(title, names_in_sentence(&addresses, count))))
}

fn old_sample_history(frame: &Frame, overview: &Overview) -> Option<Problem> {
    let last_day = overview.last_sample_day?;
    (frame.now >= last_day + OLD_SAMPLE_HISTORY).then(|| Problem {
        icon: IconName::Users,
        tone: Tone::Warning,
        message: message!("console-problem-sample-history", day = i18n::time::day(last_day)),
        action: Some(NavLink::new(t!("sample-company-reset"), Page::SAMPLE_RESET.path())),
    })
}

fn rejected_invitations(frame: &Frame, rejected: &RejectedInvitations) -> Option<Problem> {
    let first = rejected.first.first()?;
    let action = match rejected.count {
        1 if frame.has(Permission::ManageAccounts) => {
            NavLink::new(t!("console-problem-rejected", "correct"), person_url(&first.id))
        }
        1 => NavLink::new(t!("console-problem-rejected", "reply"), person_url(&first.id)),
        _ => NavLink::new(t!("console-overview-show-people"), people_url(StatusFilter::Rejected)),
    };
    let count = rejected.count;
    let addresses: Vec<_> = rejected.first.iter().map(|person| person.address.ascii_address.clone()).collect();
    Some(Problem {
        icon: IconName::Mail,
        tone: Tone::Negative,
        message: Message::new(
            t!("console-problem-rejected", count = count, number = i18n::number(count)),
            names_in_sentence(&addresses, count),
        ),
        action: Some(action),
    })
}

fn not_enrolled(frame: &Frame, overview: &Overview) -> Option<Problem> {
    let count = overview.coverage.not_enrolled;
    let status = StatusFilter::NotEnrolled;
    let action = if frame.has(Permission::SupportAccounts) {
        let href = url(paths::BULK_ACTION, &[("action", "remind"), ("status", status.name()), ("all", "yes")]);
        NavLink::new(t!("console-problem-not-enrolled", "action"), href)
    } else {
        NavLink::new(t!("console-overview-show-people"), people_url(status))
    };
    (count > 0).then(|| Problem {
        icon: IconName::User,
        tone: Tone::Warning,
        message: Message::new(
            t!("console-problem-not-enrolled", count = count, number = i18n::number(count)),
            names_in_sentence(&overview.not_enrolled, count),
        ),
        action: Some(action),
    })
}

fn single_administrator(frame: &Frame, administrators: &Administrators) -> Option<Problem> {
    let (text, action) = match &administrators.without_key {
        Some((id, name)) => (
            t!("console-problem-administrator", "unconfirmed", name = name.as_str()),
            NavLink::new(t!("console-problem-administrator", "confirm"), person_url(&id.to_string())),
        ),
        None => (
            t!("console-problem-administrator", "text"),
            NavLink::new(t!("console-problem-administrator", "choose"), add_administrator_url()),
        ),
    };
    (administrators.with_key == 1).then(|| Problem {
        icon: IconName::Key,
        tone: Tone::Warning,
        message: Message::new(t!("console-problem-administrator"), text),
        action: frame.has(Permission::ManageRoles).then_some(action),
    })
}

fn old_backup(status: BackupStatus) -> Option<Problem> {
    let title = match status.age.map(|age| age.as_secs() / 3_600) {
        Some(_) if !status.is_overdue() => return None,
        Some(hours @ ..48) => t!("console-problem-backup", "hours", count = hours),
        Some(hours) => t!("console-problem-backup", "days", count = hours / 24),
        None => t!("console-problem-backup"),
    };
    let message = Message::new(title, t!("console-problem-backup", "text"));
    Some(Problem { icon: IconName::Database, tone: Tone::Warning, message, action: None })
}

fn full_audit_log(frame: &Frame, report: &Report) -> Option<Problem> {
    let usage = report.overview.audit_usage;
    usage.warning(report.store_memory)?;
    let text = if usage.is_limited_by_store(report.store_memory) {
        t!("console-problem-audit-log", "redis")
    } else {
        t!("console-problem-audit-log", "text")
    };
    let action = NavLink::new(t!("console-problem-audit-log", "action"), paths::AUDIT.path());
    Some(Problem {
        icon: IconName::FileText,
        tone: Tone::Warning,
        message: Message::new(t!("console-problem-audit-log"), text),
        action: frame.has(Permission::ReadAuditLog).then_some(action),
    })
}
