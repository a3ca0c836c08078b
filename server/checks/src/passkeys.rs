//! Finds passkeys that no longer work because they were registered for a former host name of the portal.

use postern_admin::checks::Severity::{Advice, Problem};
use postern_admin::checks::{Check, Finding};
use postern_maintenance::PasskeyHosts;

/// Returns a finding for each former host of the portal for which people still have passkeys.
///
/// While nobody has a passkey for the current host, `public_origin` may have been changed by mistake, so the findings
/// are problems. Once somebody has one, the move is evidently intended, and they are only advice.
pub(crate) fn judge(hosts: &PasskeyHosts) -> Vec<Finding> {
    let (severity, remedy) = match hosts.current {
        0 => (Problem, "set public_origin back to that host, or see"),
        _ => (Advice, "see"),
    };

    let describe = |(host, &count): (&String, &usize)| {
        let people = if count == 1 { "person" } else { "people" };
        format!(
            "the passkeys of {count} {people} work only at {host}; {remedy} \"Move to another hostname\" in the \
             guide \"Back up, restore and move\""
        )
    };
    hosts.former.iter().map(describe).map(|text| Check::Passkeys.finding(severity, text)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn move_is_a_problem_until_somebody_has_a_key_for_the_new_host() {
        for (current, severity) in [(0, Problem), (1, Advice)] {
            let hosts = PasskeyHosts { current, former: [("old.example.org".to_owned(), 40)].into() };
            assert_eq!(judge(&hosts)[0].severity, severity);
        }
    }
}
