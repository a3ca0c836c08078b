//! The overview's list of what needs attention, with the most urgent first. Each item has at most one action, which
//! depends on the admin's role.

use std::time::Duration;

use postern_admin::AccountSummary;
use postern_admin::checks::{Check, Severity};
use postern_core::model::Permission;
use postern_directory::EntryProblemKind;
use postern_identity::people::{StatusFilter, StatusMatches};
use postern_management::{Administrators, Overview};
use strum::VariantArray as _;

use super::Report;
use super::figures::{add_administrator_url, people_url};
use crate::applications::signing_keys;
use crate::directory::health_problem;
use crate::prelude::*;

/// Once the demo's sample history is this old, the chart has a noticeable gap, so the overview suggests resetting it.
const OLD_SAMPLE_HISTORY: Duration = Duration::from_hours(7 * 24);

const MAX_NAMED_ENTRIES: usize = 3;

struct Problem {
    icon: IconName,
    tone: Tone,
    message: Message,
    action: Option<NavLink>,
}

pub fn panel(frame: &Frame, report: &Report) -> AnyView {
    let checks_with = |severity: Severity| {
        let checks = Check::VARIANTS.iter().filter(move |check| report.health.checks.severity(**check) == severity);
        checks.flat_map(move |check| describe_check(frame, report, *check))
    };

    let last_run = report.directory.as_ref().and_then(|directory| directory.report.as_ref());
    let tasks = [
        old_sample_history(frame, &report.overview),
        waiting_keys(&report.overview.waiting_keys),
        coming_end_dates(&report.overview.ending_soon),
        rejected_invitations(frame, &report.overview.rejected_invitations),
        last_run.and_then(returned_leavers),
        last_run.and_then(waiting_adoptions),
        last_run.and_then(waiting_login_names),
        last_run.and_then(directory_conflicts),
        not_enrolled(frame, &report.overview),
        expired_invitations(frame, &report.overview.expired_invitations),
        previous_secrets(&report.overview.previous_secrets),
    ];

    let problems =
        checks_with(Severity::Problem).chain(checks_with(Severity::Advice)).chain(tasks.into_iter().flatten());
    let mut items: Vec<_> = problems.map(item).collect();
    items.extend(report.overview.old_signing_keys_since.map(|since| old_signing_keys(frame, since)));
    items.extend(single_administrator(frame, &report.overview.administrators).map(item));

    let title = t!("console-attention");
    if items.is_empty() {
        return view! { <Panel title>{empty_state(IconName::Check, t!("console-attention", "none"))}</Panel> }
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

/// Turns the result of a health check into items for the "needs attention" list. Problems are always listed. Mere
/// advice is left out if another page already shows it.
fn describe_check(frame: &Frame, report: &Report, check: Check) -> Vec<Problem> {
    let tone = report.health.tone(check);
    let problem = |icon, message, action| vec![Problem { icon, tone, message, action }];
    let guide = |name| Some(NavLink::new(t!("console-read-guide"), guide_url(name)));
    let see_doctor = |icon, title: String| {
        problem(icon, Message::new(title, t!("console-problem-check", "text")), guide("operate/monitor"))
    };

    match check {
        Check::DirectoryRuns => directory_runs(report, tone),
        Check::AuditLog => vec![full_audit_log(frame, report, tone)],
        Check::Backup if report.backups.is_some() => see_doctor(IconName::Database, backup_title(report)),
        _ if !report.health.checks.has_problem(check) => Vec::new(),
        Check::Store => problem(IconName::Database, message!("console-problem-store"), guide("operate/emergencies")),
        Check::DataLoss => see_doctor(IconName::Database, t!("console-problem-check", "data-loss")),
        Check::Records => see_doctor(IconName::Database, t!("console-problem-check", "records")),
        Check::Clock => see_doctor(IconName::Clock, t!("console-problem-check", "clock")),
        Check::Mail => {
            let action = NavLink::new(t!("console-check-mail-server"), paths::SETTINGS.path());
            problem(IconName::Mail, message!("console-problem-mail"), Some(action))
        }
        Check::Certificate => see_doctor(IconName::Key, t!("console-problem-check", "certificate")),
        Check::Applications => see_doctor(tone.icon(), t!("console-problem-check", "applications")),
        Check::BackupUpload => see_doctor(IconName::Database, t!("console-problem-check", "backup-upload")),
        _ => see_doctor(tone.icon(), t!("console-problem-check")),
    }
}

fn directory_problem(tone: Tone, message: Message) -> Problem {
    let action = NavLink::new(t!("console-directory-attention"), paths::DIRECTORY.path());
    Problem { icon: IconName::BookUser, tone, message, action: Some(action) }
}

fn directory_runs(report: &Report, tone: Tone) -> Vec<Problem> {
    let Some(directory) = &report.directory else { return Vec::new() };
    let health = health_problem(&directory.status).map(|(_, message)| message);
    let leaver = directory.report.as_ref().and_then(postern_directory::Report::departed_administrator);
    let leaver =
        leaver.map(|it| Message::new(t!("console-directory-attention", "last-administrator"), it.kind.message()));

    health.into_iter().chain(leaver).map(|message| directory_problem(tone, message)).collect()
}

/// Returns an item about existing accounts that wait for an admin to confirm their link to a directory entry. Returns
/// `None` if the whole run waits for confirmation, because the overview already has an item for that run.
fn waiting_adoptions(report: &postern_directory::Report) -> Option<Problem> {
    let count = report.counts.waiting.adopt;
    let title = t_count!("console-directory-attention", "adoptions", count = count);
    let message = Message::new(title, t!("console-directory-attention", "unlinked"));
    (count > 0 && report.hold.is_none()).then(|| directory_problem(Tone::Warning, message))
}

fn returned_leavers(report: &postern_directory::Report) -> Option<Problem> {
    let returns: Vec<_> = report.problems.iter().filter(|it| it.kind == EntryProblemKind::AwaitsEnabling).collect();
    let count = returns.len();
    let title = t_count!("console-directory-attention", "returns", count = count);
    let addresses: Vec<_> = returns.iter().filter_map(|it| it.person.address.clone()).take(MAX_NAMED_ENTRIES).collect();
    (count > 0).then(|| directory_problem(Tone::Warning, Message::new(title, names_in_sentence(&addresses, count))))
}

fn waiting_login_names(report: &postern_directory::Report) -> Option<Problem> {
    let is_waiting = report.counts.waiting.login_name > 0 && report.hold.is_none();
    is_waiting.then(|| directory_problem(Tone::Warning, message!("console-directory-login-names")))
}

fn directory_conflicts(report: &postern_directory::Report) -> Option<Problem> {
    let count = report.counts.conflicts;
    let title = t_count!("console-directory-attention", "conflicts", count = count);
    let first = report.conflicts.iter().filter_map(|conflict| conflict.person.address.clone());
    let addresses: Vec<_> = first.take(MAX_NAMED_ENTRIES).collect();
    (count > 0).then(|| directory_problem(Tone::Warning, Message::new(title, names_in_sentence(&addresses, count))))
}

fn old_sample_history(frame: &Frame, overview: &Overview) -> Option<Problem> {
    let last_day = overview.last_sample_day?;
    (frame.now >= last_day + OLD_SAMPLE_HISTORY).then(|| Problem {
        icon: IconName::Users,
        tone: Tone::Warning,
        message: message!("console-problem-sample-history", day = i18n::time::day(last_day)),
        action: Some(NavLink::new(t!("console-reset-sample-company"), Page::SAMPLE_RESET.path())),
    })
}

/// Returns a warning about `count` people or applications, of which `names` are the first few. Returns `None` if
/// `count` is 0.
fn warning_about(icon: IconName, title: String, names: &[String], count: usize, action: NavLink) -> Option<Problem> {
    let message = Message::new(title, names_in_sentence(names, count));
    (count > 0).then_some(Problem { icon, tone: Tone::Warning, message, action: Some(action) })
}

fn show_people(status: StatusFilter) -> NavLink {
    NavLink::new(t!("console-overview-show-people"), people_url(status))
}

fn waiting_keys(waiting: &StatusMatches<String>) -> Option<Problem> {
    let count = waiting.total;
    let title = t_count!("console-problem-waiting-keys", count = count);
    warning_about(IconName::Key, title, &waiting.first, count, show_people(StatusFilter::KeyWaiting))
}

fn coming_end_dates(ending: &StatusMatches<String>) -> Option<Problem> {
    let count = ending.total;
    let title = t_count!("console-problem-end-dates", count = count);
    warning_about(IconName::Clock, title, &ending.first, count, show_people(StatusFilter::EndingSoon))
}

fn rejected_invitations(frame: &Frame, rejected: &StatusMatches<AccountSummary>) -> Option<Problem> {
    let first = rejected.first.first()?;
    let action = match rejected.total {
        1 if frame.has(Permission::ManageAccounts) => {
            NavLink::new(t!("console-problem-rejected", "correct"), person_url(&first.id))
        }
        1 => NavLink::new(t!("console-problem-rejected", "reply"), person_url(&first.id)),
        _ => show_people(StatusFilter::Rejected),
    };

    let count = rejected.total;
    let addresses: Vec<_> = rejected.first.iter().map(|person| person.address.ascii_address.clone()).collect();

    Some(Problem {
        icon: IconName::Mail,
        tone: Tone::Negative,
        message: Message::new(
            t_count!("console-problem-rejected", count = count),
            names_in_sentence(&addresses, count),
        ),
        action: Some(action),
    })
}

fn not_enrolled(frame: &Frame, overview: &Overview) -> Option<Problem> {
    let count = overview.coverage.not_enrolled;
    let status = StatusFilter::NotEnrolled;
    let action = if overview.can_remind && frame.has(Permission::SupportAccounts) {
        let href = url(paths::BULK_ACTION, &[("action", "remind"), ("status", status.name()), ("all", "yes")]);
        NavLink::new(t!("console-problem-not-enrolled", "action"), href)
    } else {
        show_people(status)
    };
    let title = t_count!("console-problem-not-enrolled", count = count);
    warning_about(IconName::User, title, &overview.not_enrolled, count, action)
}

fn expired_invitations(frame: &Frame, expired: &StatusMatches<String>) -> Option<Problem> {
    let status = StatusFilter::INVITATION_EXPIRED;
    let action = if frame.has(Permission::SupportAccounts) {
        let href = url(paths::PEOPLE, &[("status", status.name()), ("select", "all")]);
        NavLink::new(t!("console-problem-expired", "action"), href)
    } else {
        show_people(status)
    };

    let count = expired.total;
    let title = t_count!("console-problem-expired", count = count);
    warning_about(IconName::Mail, title, &expired.first, count, action)
}

/// Warns about applications whose previous secret still works. It links only to the first, because the admin has to
/// decide about each application separately.
fn previous_secrets(applications: &[(String, String)]) -> Option<Problem> {
    let (id, name) = applications.first()?;
    let action = NavLink::new(t!("console-problem-previous-secret", "show", name = name.as_str()), application_url(id));

    let count = applications.len();
    let names: Vec<_> = applications.iter().take(MAX_NAMED_ENTRIES).map(|(_, name)| name.clone()).collect();
    let title = t_count!("console-problem-previous-secret", count = count);
    warning_about(IconName::Key, title, &names, count, action)
}

/// Warns that the signing keys are old. This item has a button instead of a link, because there is no page for the
/// keys.
fn old_signing_keys(frame: &Frame, since: Timestamp) -> AnyView {
    let title = t!("console-problem-signing-keys").into_any();
    let text = t!("console-problem-signing-keys", "text", day = i18n::time::day(since));
    let button = frame.has(Permission::ManageApplications).then(signing_keys::rotate_button);
    let facts = view! { <p>{text}</p>{button} }.into_any();
    view! { <Item icon=IconName::Key tone=Tone::Warning title facts /> }.into_any()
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

fn backup_title(report: &Report) -> String {
    if !report.health.checks.has_problem(Check::Backup) {
        return t!("console-problem-backup");
    }

    match report.backups.and_then(|backups| backups.age).map(|age| age.as_secs() / 86_400) {
        Some(days @ 2..) => t!("console-problem-backup", "days", count = days),
        _ => t!("console-problem-backup", "failing"),
    }
}

fn full_audit_log(frame: &Frame, report: &Report, tone: Tone) -> Problem {
    let usage = report.overview.audit_usage;
    let text = if usage.is_limited_by_store(report.store_memory) {
        t!("console-problem-audit-log", "redis")
    } else {
        t!("console-problem-audit-log", "text")
    };
    let action = NavLink::new(t!("console-problem-audit-log", "action"), paths::AUDIT.path());
    Problem {
        icon: IconName::FileText,
        tone,
        message: Message::new(t!("console-problem-audit-log"), text),
        action: frame.has(Permission::ReadAuditLog).then_some(action),
    }
}
