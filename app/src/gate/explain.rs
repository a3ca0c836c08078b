//! Explains what the access rules mean for an account, without a session.

use postern_core::assurance;
use postern_core::model::{FactorStrength, Timestamp, User};
use postern_core::rules::gate::{HostPattern, Member, Method, Requirement, Shortfall, Target};
use postern_core::rules::level::Level;
use serde::{Deserialize, Serialize};

use super::error::{GateRefusal, UseCaseError};
use super::service::{Gate, check_account};
use crate::users::{Users, address_of};

/// Whether an account can open a URL, if it signs in with its strongest factor.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "verdict", rename_all = "kebab-case")]
pub enum AccessVerdict {
    /// Anybody can.
    Public,
    /// The account can, in a session of this level.
    Allowed { level: u8 },
    /// No rule covers the URL.
    NoRule,
    /// The account is disabled.
    Disabled,
    /// The rule does not list the account. It would with one of these groups.
    NotListed { groups: Vec<String> },
    /// The rule needs a level that the account's factors do not reach.
    LevelTooLow { level: u8, reachable: u8 },
    /// The account has not proved its address, or the rule lists its email domain and no email code was verified for 90
    /// days. The gate asks for one.
    MailboxNotVerified,
}

impl AccessVerdict {
    pub const fn is_allowed(&self) -> bool {
        matches!(self, Self::Public | Self::Allowed { .. })
    }

    /// Explains the verdict in the current language.
    pub fn describe(&self) -> String {
        match self {
            Self::Public => t!("access-public"),
            Self::Allowed { level } => t!("access-allowed", level = level),
            Self::NoRule => t!("access-no-rule"),
            Self::Disabled => t!("access-disabled"),
            Self::NotListed { groups } if groups.is_empty() => t!("access-not-listed"),
            Self::NotListed { groups } => t!("access-not-in-group", groups = groups.join(", ")),
            Self::LevelTooLow { level, reachable } => t!("access-level-too-low", level = level, reachable = reachable),
            Self::MailboxNotVerified => t!("access-mailbox"),
        }
    }

    /// Returns whether the account is meant to have access, even if it needs another factor first.
    pub const fn is_entitled(&self) -> bool {
        !matches!(self, Self::NoRule | Self::Disabled | Self::NotListed { .. })
    }
}

/// An application, and whether an account can open it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ApplicationVerdict {
    /// The name to show, such as `wiki.example.org`.
    pub name: String,
    /// The URL at which it starts.
    pub url: String,
    /// The verdict for that URL.
    pub access: AccessVerdict,
}

impl Gate {
    /// Evaluates the rules for a `GET` request to `target`.
    pub(crate) fn explain(&self, user: &User, target: &Target) -> AccessVerdict {
        let settings = self.settings();
        let requirements = match self.requirements(&settings, target, &Method::get()) {
            Ok(Some((requirements, _))) => requirements,
            Ok(None) => return AccessVerdict::Public,
            Err(_) => return AccessVerdict::NoRule,
        };
        let now = self.backend.now();
        let verdicts =
            requirements.into_iter().map(|requirement| explain_requirement(&self.users, user, requirement, now));
        verdicts.min_by_key(|verdict| (verdict.is_entitled(), verdict.is_allowed())).unwrap_or(AccessVerdict::NoRule)
    }

    /// Returns each host that a rule restricts by name, with the verdict for its shortest path that the account is
    /// entitled to.
    pub fn applications(&self, user: &User) -> Vec<ApplicationVerdict> {
        let settings = self.settings();
        let mut applications = Vec::new();
        for rule in settings.rules.iter().filter(|rule| rule.requirement().is_some()) {
            for host in rule.hosts.iter().filter(|host| matches!(host, HostPattern::Exact(_))).map(HostPattern::name) {
                for path in std::iter::once("/".to_owned()).chain(rule.paths.iter().map(ToString::to_string)) {
                    let Ok(target) = Target::new("https", host, &path) else { continue };
                    let access = self.explain(user, &target);
                    applications.push(ApplicationVerdict { name: host.to_owned(), url: target.to_string(), access });
                }
            }
        }
        applications.sort_by_key(|it| {
            (it.name.clone(), !it.access.is_entitled(), it.access == AccessVerdict::NoRule, it.url.len())
        });
        applications.dedup_by(|a, b| a.name == b.name);
        applications
    }
}

/// Evaluates a requirement for an account that signs in with its strongest factor.
pub(crate) fn explain_requirement(
    users: &Users,
    user: &User,
    requirement: &Requirement,
    now: Timestamp,
) -> AccessVerdict {
    let (Some(account), Ok(Some(address)), false) = (&user.account, address_of(user), user.is_disabled()) else {
        return AccessVerdict::Disabled;
    };
    let Some(rule) = requirement.for_account(&address, &account.groups) else {
        let members = requirement.alternatives().flat_map(|rule| &rule.members);
        return AccessVerdict::NotListed {
            groups: members.filter_map(Member::group).map(ToString::to_string).collect(),
        };
    };
    let lowest = if users.lacks_second_factor(user) { FactorStrength::Code } else { FactorStrength::Mail };
    let lowest = lowest.max(assurance::required_strength(user).min(FactorStrength::Code));
    let is_usable = |strength: &FactorStrength| !assurance::kinds_with_strength(user, *strength).is_empty();
    let reachable = [FactorStrength::Key, FactorStrength::Code].into_iter().find(is_usable).unwrap_or_default().level();
    // Whoever reaches the level can also verify a factor again, so freshness is no obstacle.
    let rule = Requirement { level: rule.level.max(lowest.level()), max_age: None, ..rule.clone() };
    match check_account(&rule, user, Level::for_app_password(reachable), &[], now) {
        Ok(_) => AccessVerdict::Allowed { level: rule.level },
        Err(UseCaseError::Refused(GateRefusal::Session(Shortfall::Mailbox))) => AccessVerdict::MailboxNotVerified,
        Err(_) => AccessVerdict::LevelTooLow { level: rule.level, reachable },
    }
}
