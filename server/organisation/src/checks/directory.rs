//! Turns the state of the directory sync into a finding of the health checks. A *run* is one reading of the directory,
//! with the changes to accounts that follow.

use postern_admin::checks::Severity::{Advice, Good, Problem};
use postern_admin::checks::{Check, Finding};
use postern_directory::{DirectoryStatus, EntryProblem, Health, Hold};

/// Returns the finding for the directory's `status`. `departed_administrator` is set if the latest run has found that
/// the portal's last administrator has left the organisation.
pub(crate) fn judge(status: &DirectoryStatus, departed_administrator: Option<&EntryProblem>) -> Finding {
    let severity = match status.health {
        Health::Ok => Good,
        Health::NotConfirmed => Advice,
        Health::Held | Health::Failing | Health::Overdue => Problem,
    };

    match departed_administrator {
        Some(leaver) if severity != Problem => Check::DirectoryRuns.finding(Problem, leaver_text(leaver)),
        _ => Check::DirectoryRuns.finding(severity, health_text(status)),
    }
}

/// Describes the health of the directory sync, and what the operator has to do, if anything.
pub fn health_text(status: &DirectoryStatus) -> String {
    let review = "`postern directory sync --dry-run`";
    match status.health {
        Health::Ok if status.consecutive_failures > 0 => {
            "the last run has failed; run `postern directory test`".to_owned()
        }
        Health::Ok => "accounts are synchronised with the directory".to_owned(),
        Health::NotConfirmed => {
            format!("no account is synchronised with the directory until the first run is confirmed; run {review}")
        }
        Health::Held if status.hold == Some(Hold::MassReturn) => {
            format!("a run is held until you confirm its changes. {} Run {review}", hold_text(Hold::MassReturn))
        }
        Health::Held => {
            let reason = status.hold.map_or("", hold_text);
            format!(
                "a run is held until you confirm its changes, so leavers may still have access. {reason} Run {review}"
            )
        }
        Health::Failing => format!(
            "the last {} runs have failed, so leavers may still have access; run `postern directory test`",
            status.consecutive_failures
        ),
        Health::Overdue => {
            "no run has begun for three intervals (ldap.every), so the synchronisation is overdue; check that the \
             portal runs with these settings"
                .to_owned()
        }
    }
}

/// Explains why a run is held, which means that its changes wait for an administrator's confirmation.
pub const fn hold_text(hold: Hold) -> &'static str {
    match hold {
        Hold::FirstRun => "The first run changes nothing until it is confirmed.",
        Hold::Empty => {
            "The search has found nobody with a stable id. Check ldap.base_dn, ldap.user_filter, ldap.kind, \
             ldap.id_attribute, and what ldap.bind_dn may read."
        }
        Hold::NewSettings => {
            "The settings have changed, and people would get access. Check ldap.groups, ldap.user_filter and \
             ldap.base_dn."
        }
        Hold::MassChange => "More than a tenth of the people would lose access. Check that this is intended.",
        Hold::MassReturn => {
            "Many accounts of people who had left would be enabled again. Check ldap.user_filter, and what \
             ldap.bind_dn may read."
        }
    }
}

fn leaver_text(EntryProblem { kind, person }: &EntryProblem) -> String {
    format!("{}: {}", person.address.as_ref().unwrap_or(&person.dn).escape_debug(), kind.message())
}

#[cfg(test)]
mod tests {
    use postern_core::model::Timestamp;
    use postern_directory::{EntryProblemKind, Person};

    use super::*;

    fn status(health: Health) -> DirectoryStatus {
        DirectoryStatus {
            url: String::new(),
            interval_secs: 900,
            invites: false,
            health,
            hold: None,
            consecutive_failures: 0,
            last_success_at: None,
            next_run_at: Timestamp::from_secs(0).rfc3339(),
            running: None,
            runs: Vec::new(),
        }
    }

    #[test]
    fn leaver_who_stays_enabled_as_the_last_administrator_is_a_problem() {
        let person = Person { address: Some("boss@example.org".to_owned()), ..Person::default() };
        let leaver = EntryProblem { kind: EntryProblemKind::LastAdministrator, person };
        let Finding { severity, text, .. } = judge(&status(Health::Ok), Some(&leaver));
        assert_eq!(severity, Problem);
        assert!(
            text.starts_with("boss@example.org: ") && text.contains("Make someone else an administrator"),
            "{text}"
        );
    }

    #[test]
    fn runs_that_leave_leavers_with_access_are_a_problem() {
        for (health, severity, advice) in [
            (Health::Ok, Good, "accounts are synchronised"),
            (Health::NotConfirmed, Advice, "sync --dry-run"),
            (Health::Held, Problem, "sync --dry-run"),
            (Health::Failing, Problem, "directory test"),
            (Health::Overdue, Problem, "ldap.every"),
        ] {
            let finding = judge(&status(health), None);
            assert!(finding.severity == severity && finding.text.contains(advice), "{finding:?}");
        }
    }
}
