//! Lists the health checks of an installation. `postern doctor`, the console and the alerts all report the results of
//! these checks.
//!
//! The running server performs the [monitored](Check::is_monitored) checks, in `postern-checks`. Only `doctor` performs
//! the others. `docs/operate/monitor.md` describes the monitored checks.

use std::cmp::Reverse;

use serde::{Deserialize, Serialize};
use strum::{Display, VariantArray};

/// A check for something that can be wrong with an installation. The checks are listed with the most urgent first.
/// Scripts and alerts rely on their names.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, Display, VariantArray)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
pub enum Check {
    /// A portal answers on `operator.sock`, and reports the results of its checks.
    Portal,
    Store,
    DataLoss,
    Records,
    Clock,
    Mail,
    Certificate,
    Passkeys,
    /// The LDAP directory can be read, `ldap.url` is set if accounts are linked, and login names are unique.
    Directory,
    #[serde(rename = "directory runs")]
    #[strum(serialize = "directory runs")]
    DirectoryRuns,
    Applications,
    Backup,
    BackupUpload,
    #[serde(rename = "audit log")]
    #[strum(serialize = "audit log")]
    AuditLog,
    /// With `--from-proxy`, a request to the public origin arrives with its `Host` header and the client's address.
    Proxy,
    /// Redis is fast, has the right time, and is configured like the example in `deploy/redis`.
    Redis,
    /// Other machines can reach the portal's address.
    PublicOrigin,
    /// There is only one master key, and it is not stored next to the data that it protects.
    MasterKey,
    /// People without an account or an invitation cannot create anything, such as an account or a vault.
    Strangers,
    #[serde(rename = "require_second_factor")]
    #[strum(serialize = "require_second_factor")]
    SecondFactor,
    #[serde(rename = "level 3")]
    #[strum(serialize = "level 3")]
    Level3,
    /// The connection to the directory has to be encrypted.
    #[serde(rename = "ldap.allow_plaintext")]
    #[strum(serialize = "ldap.allow_plaintext")]
    PlaintextLdap,
    /// No hosts share a gate cookie, with which each of them could open the others as its visitors.
    #[serde(rename = "gate.cookie_domains")]
    #[strum(serialize = "gate.cookie_domains")]
    SharedGateCookie,
    /// Other users of the machine cannot access secret files, or write to `data_dir`.
    Files,
    /// This release is less than 180 days old.
    Version,
}

impl Check {
    /// Returns whether the running server performs this check itself. The other checks review the configuration or
    /// probe the installation from outside, and only `doctor` runs them.
    pub const fn is_monitored(self) -> bool {
        !matches!(
            self,
            Self::Portal
                | Self::Directory
                | Self::Proxy
                | Self::Redis
                | Self::PublicOrigin
                | Self::MasterKey
                | Self::Strangers
                | Self::PlaintextLdap
                | Self::SharedGateCookie
                | Self::Files
                | Self::Version
        )
    }

    /// Returns a finding of this check.
    pub fn finding(self, severity: Severity, text: impl Into<String>) -> Finding {
        Finding { check: self, severity, text: text.into() }
    }
}

/// How serious the result of a check is. The numbers are the values that the check's metric reports.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Severity {
    #[serde(rename = "ok")]
    Good = 0,
    /// Works, but should be changed.
    Advice = 1,
    Problem = 2,
}

/// One result of a check.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Finding {
    #[serde(rename = "subject")]
    pub check: Check,
    pub severity: Severity,
    /// What was found and what to do, in English. It may name files and hosts, so only `doctor` shows it.
    pub text: String,
}

/// The findings of all checks, in the order of the checks. A check that passed has exactly one finding, which is
/// `Good`. Any other check has one finding for each thing that needs attention.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct CheckReport(Vec<Finding>);

impl CheckReport {
    pub fn findings(&self) -> &[Finding] {
        &self.0
    }

    /// Returns the worst severity among the findings of one check. Returns `Good` if the check has no findings.
    pub fn severity(&self, check: Check) -> Severity {
        let findings = self.0.iter().filter(|finding| finding.check == check);
        findings.map(|finding| finding.severity).max().unwrap_or(Severity::Good)
    }

    pub fn has_problem(&self, check: Check) -> bool {
        self.severity(check) == Severity::Problem
    }
}

impl FromIterator<Finding> for CheckReport {
    fn from_iter<I: IntoIterator<Item = Finding>>(findings: I) -> Self {
        let mut sorted: Vec<_> = findings.into_iter().collect();
        sorted.sort_by_key(|finding| (finding.check, Reverse(finding.severity)));

        let mut kept = Vec::<Finding>::new();
        for finding in sorted {
            let is_redundant = match finding.severity {
                Severity::Good => kept.last().is_some_and(|last| last.check == finding.check),
                Severity::Advice | Severity::Problem => kept.contains(&finding),
            };
            if !is_redundant {
                kept.push(finding);
            }
        }
        Self(kept)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn check_with_a_problem_is_not_also_reported_as_good() {
        let responds = Check::Store.finding(Severity::Good, "responds");
        let connects = Check::Mail.finding(Severity::Good, "connects");
        let rejects = Check::Mail.finding(Severity::Problem, "rejects the sender");

        let report = CheckReport::from_iter([connects, rejects.clone(), responds.clone(), rejects.clone()]);
        assert_eq!(report.findings(), [responds, rejects]);
    }

    #[test]
    fn check_has_the_same_name_in_json_and_in_text() {
        for check in Check::VARIANTS {
            assert_eq!(serde_json::json!(check), check.to_string());
        }
    }
}
