//! Access requirements of gate rules.

use std::time::Duration;

use crate::model::{EmailAddress, Grade, GroupName, Proof, Timestamp};
use crate::rules::level::Level;
use crate::rules::sign_up::AllowListEntry;
use crate::rules::step_up;

/// The conditions that a session must meet for access.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Requirement {
    /// The minimum level: 1 to 3.
    pub level: u8,
    /// How recently the user must have verified a factor of that level. `None` means no limit.
    pub max_age: Option<Duration>,
    /// The allowed accounts. Empty allows every account.
    pub members: Vec<Member>,
}

/// An entry in a rule's list of allowed accounts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Member {
    /// An email address or a whole email domain.
    Listed(AllowListEntry),
    /// All accounts of a group.
    Group(GroupName),
}

impl Member {
    fn includes(&self, address: &str, groups: &[GroupName]) -> bool {
        match self {
            Self::Listed(entry) => entry.matches(address),
            Self::Group(name) => groups.contains(name),
        }
    }
}

/// The identity and authentication state of a session.
#[derive(Clone, Copy, Debug)]
pub struct SessionProofs<'a> {
    /// The account's address.
    pub address: &'a EmailAddress,
    /// The groups of the account.
    pub groups: &'a [GroupName],
    /// Whether the account has a second factor.
    pub has_second_factor: bool,
    /// The level of the session.
    pub level: Level,
    /// The session's factor verifications.
    pub proofs: &'a [Proof],
}

/// The reason why a session does not meet a requirement.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shortfall {
    /// The account is not on the rule's allow list, so step-up cannot help.
    Account,
    /// The session needs this level.
    Level(u8),
    /// The session must re-authenticate at this assurance level.
    Fresh(Grade),
}

impl Requirement {
    /// Checks that a session meets the requirement at `now`.
    ///
    /// # Errors
    /// Returns the first unmet condition.
    pub fn check(&self, session: &SessionProofs<'_>, now: Timestamp) -> Result<(), Shortfall> {
        let is_member = || {
            let address = session.address.normalized();
            self.members.iter().any(|member| member.includes(&address, session.groups))
        };
        if !self.members.is_empty() && !is_member() {
            return Err(Shortfall::Account);
        }
        if session.level.number() < self.level {
            return Err(Shortfall::Level(self.level));
        }
        // If the account has a second factor, an email code never satisfies `max_age`, even in a trusted browser.
        let grade = Grade::for_level(self.level).max(if session.has_second_factor { Grade::Code } else { Grade::Mail });
        let is_fresh = |max_age| step_up::grade_within(max_age, session.proofs, now) >= Some(grade);
        if self.max_age.is_none_or(is_fresh) { Ok(()) } else { Err(Shortfall::Fresh(grade)) }
    }
}
