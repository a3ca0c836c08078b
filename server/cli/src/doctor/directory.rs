//! The checks of the directory. Reading it here is no run: it takes no lease, and is not recorded.

use postern_config::{Config, LdapSettings};
use postern_core::port::Clock as _;
use postern_directory::{DirectoryReader as _, EntryProblem, Health, ReadSummary};
use postern_ldap::{LdapReader, ReadLimits};
use postern_platform::SystemClock;

use super::Finding;
use super::Severity::{Advice, Good, Problem};
use crate::operator::directory::{DirectorySummary, health_text, read_problem, read_summary};
use crate::portal::Portal;
use crate::{operator, service};

/// Returns nothing if the portal has no directory, and no account is linked to one.
pub(super) async fn check(portal: &dyn Portal, config: &Config) -> Vec<(&'static str, Finding)> {
    let mut findings = Vec::new();
    if let Some(ldap) = &config.ldap {
        findings.push(("directory", check_read(ldap).await));
        findings.extend(check_plaintext(ldap).map(|finding| ("ldap.allow_plaintext", finding)));
    }
    // The store check reports a store that cannot be read.
    if let Ok(summary) = operator::directory_summary(portal, config).await {
        findings.extend(check_runs(&summary, config.ldap.is_some()).map(|finding| ("directory runs", finding)));
    }
    findings
}

async fn check_read(ldap: &LdapSettings) -> Finding {
    let entries = match LdapReader::new(ldap.clone(), ReadLimits::default()).read().await {
        Ok(entries) => entries,
        Err(error) => return (Problem, error.message()),
    };
    let read = ReadSummary::of(&entries, SystemClock.now());
    match read_problem(&read) {
        Some(problem) => (Problem, problem.to_owned()),
        None => (Good, format!("{} has {}", ldap.url, read_summary(&read))),
    }
}

fn check_plaintext(ldap: &LdapSettings) -> Option<Finding> {
    let text = if ldap.is_plaintext() {
        "anyone on the network can read ldap.bind_password, and forge people and groups; use ldaps://"
    } else {
        "is set, but ldap.url does not need it; remove it"
    };
    ldap.allow_plaintext.then(|| (Advice, text.to_owned()))
}

fn check_runs(summary: &DirectorySummary, is_configured: bool) -> Option<Finding> {
    let program = service::operator_program();
    match &summary.status {
        Some(status) => {
            let severity = match status.health {
                Health::Ok => Good,
                Health::NotConfirmed => Advice,
                Health::Held | Health::Failing | Health::Overdue => Problem,
            };
            Some(match &summary.enabled_leaver {
                Some(leaver) if severity != Problem => (Problem, leaver_text(leaver)),
                _ => (severity, health_text(status, program)),
            })
        }
        None if is_configured => Some((Problem, "the portal was started without ldap.url; restart it".to_owned())),
        None if summary.linked_accounts > 0 => {
            let text = format!(
                "ldap.url is not set, so linked accounts ({}) follow no directory, and their names and groups stay \
                 read-only; set it, or run `{program} directory unlink` for each",
                summary.linked_accounts
            );
            Some((Advice, text))
        }
        None => None,
    }
}

fn leaver_text(EntryProblem { kind, person }: &EntryProblem) -> String {
    format!("{}: {}", person.address.as_ref().unwrap_or(&person.dn).escape_debug(), kind.message())
}

#[cfg(test)]
mod tests {
    use postern_directory::{DirectoryStatus, EntryProblemKind, Person};

    use super::*;

    fn summary(health: Health) -> DirectorySummary {
        let status = DirectoryStatus {
            url: String::new(),
            interval_secs: 900,
            invites: false,
            health,
            hold: None,
            consecutive_failures: 0,
            last_success_at: None,
            next_run_at: String::new(),
            running: None,
            runs: Vec::new(),
        };
        DirectorySummary { status: Some(status), linked_accounts: 1, enabled_leaver: None }
    }

    #[test]
    fn leaver_who_stays_enabled_as_the_last_administrator_is_a_problem() {
        let person = Person { address: Some("boss@example.org".to_owned()), ..Person::default() };
        let enabled_leaver = Some(EntryProblem { kind: EntryProblemKind::LastAdministrator, person });
        let (severity, text) =
            check_runs(&DirectorySummary { enabled_leaver, ..summary(Health::Ok) }, true).expect("a finding");
        assert_eq!(severity, Problem);
        assert!(text.starts_with("boss@example.org: ") && text.contains("Grant the role"), "{text}");
    }

    #[test]
    fn runs_that_leave_leavers_with_access_are_a_problem() {
        for (health, severity, advice) in [
            (Health::Ok, Good, "follow"),
            (Health::NotConfirmed, Advice, "sync --dry-run"),
            (Health::Held, Problem, "sync --dry-run"),
            (Health::Failing, Problem, "directory test"),
            (Health::Overdue, Problem, "ldap.every"),
        ] {
            let finding = check_runs(&summary(health), true);
            assert!(finding.as_ref().is_some_and(|it| it.0 == severity && it.1.contains(advice)), "{finding:?}");
        }
    }

    #[test]
    fn portal_without_a_directory_is_mentioned_only_if_it_should_have_one() {
        let severity = |linked_accounts, is_configured| {
            check_runs(&DirectorySummary { status: None, linked_accounts, enabled_leaver: None }, is_configured)
                .map(|finding| finding.0)
        };
        assert_eq!([severity(0, false), severity(2, false), severity(0, true)], [None, Some(Advice), Some(Problem)]);
    }
}
