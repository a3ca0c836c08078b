//! The checks of the directory. Reading it here is no run: it takes no lease, and is not recorded.

use postern_admin::checks::Severity::{Advice, Good, Problem};
use postern_admin::checks::{Check, Finding};
use postern_config::{Config, LdapSettings};
use postern_core::port::Clock as _;
use postern_directory::{DirectoryReader as _, ReadSummary};
use postern_ldap::{LdapReader, ReadLimits};
use postern_platform::SystemClock;

use crate::operator::directory::{DirectorySummary, read_problem, read_summary};
use crate::operator::{self, Request};
use crate::portal::Portal;
use crate::service;

/// Returns nothing if the portal has no directory, and no account is linked to one.
pub(super) async fn check(portal: &dyn Portal, config: &Config) -> Vec<Finding> {
    let mut findings = Vec::new();
    if let Some(ldap) = &config.ldap {
        findings.push(check_read(ldap).await);
        findings.extend(check_plaintext(ldap));
    }
    // The store check reports a store that cannot be read.
    if let Ok(summary) = operator::fetch(portal, config, Request::DirectorySummary).await {
        findings.extend(check_connected(&summary, config.ldap.is_some()));
    }
    findings
}

async fn check_read(ldap: &LdapSettings) -> Finding {
    let entries = match LdapReader::new(ldap.clone(), ReadLimits::default()).read().await {
        Ok(entries) => entries,
        Err(error) => return Check::Directory.finding(Problem, error.message()),
    };
    let read = ReadSummary::of(&entries, SystemClock.now());
    match read_problem(&read) {
        Some(problem) => Check::Directory.finding(Problem, problem),
        None => Check::Directory.finding(Good, format!("{} has {}", ldap.url, read_summary(&read))),
    }
}

fn check_plaintext(ldap: &LdapSettings) -> Option<Finding> {
    let text = if ldap.is_plaintext() {
        "anyone on the network can read ldap.bind_password, and forge people and groups; use ldaps://"
    } else {
        "is set, but ldap.url does not need it; remove it"
    };
    ldap.allow_plaintext.then(|| Check::PlaintextLdap.finding(Advice, text))
}

fn check_connected(summary: &DirectorySummary, is_configured: bool) -> Option<Finding> {
    if summary.is_connected {
        return None;
    }
    if is_configured {
        return Some(Check::Directory.finding(Problem, "the portal was started without ldap.url; restart it"));
    }

    let program = service::operator_program();
    let text = format!(
        "ldap.url is not set, so linked accounts ({}) follow no directory, and their names and groups stay read-only; \
         set it, or run `{program} directory unlink` for each",
        summary.linked_accounts
    );
    (summary.linked_accounts > 0).then(|| Check::Directory.finding(Advice, text))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn portal_without_a_directory_is_mentioned_only_if_it_should_have_one() {
        let severity = |linked_accounts, is_configured| {
            check_connected(&DirectorySummary { is_connected: false, linked_accounts }, is_configured)
                .map(|finding| finding.severity)
        };
        assert_eq!([severity(0, false), severity(2, false), severity(0, true)], [None, Some(Advice), Some(Problem)]);
    }
}
