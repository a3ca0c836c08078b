//! What a rule of the gate demands of a session.

use std::time::Duration;

use crate::model::{Grade, GroupName, MailAddress, Proof, Timestamp};
use crate::rules::level::Level;
use crate::rules::sign_up::AllowListEntry;
use crate::rules::step_up;

/// What a session needs to be let through.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Requirement {
    /// The minimum level: 1 to 3.
    pub level: u8,
    /// The maximum age of a proof of that level; `None`: any time.
    pub fresh: Option<Duration>,
    /// Whose sessions are let through; empty: those of every account.
    pub who: Vec<Member>,
}

/// Accounts that a rule names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Member {
    /// One address, or all of a domain.
    Listed(AllowListEntry),
    /// All accounts of a group.
    Group(GroupName),
}

impl Member {
    fn includes(&self, address: &str, groups: &[GroupName]) -> bool {
        match self {
            Self::Listed(entry) => entry.names(address),
            Self::Group(name) => groups.contains(name),
        }
    }
}

/// What a session has, and whose it is.
#[derive(Clone, Copy, Debug)]
pub struct SessionProofs<'a> {
    /// The account's address.
    pub address: &'a MailAddress,
    /// The groups of the account.
    pub groups: &'a [GroupName],
    /// Whether the account has a second factor.
    pub has_second_factor: bool,
    /// The level of the session.
    pub level: Level,
    /// The factors that it passed.
    pub proofs: &'a [Proof],
}

/// What a session lacks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shortfall {
    /// The rule does not name the account. No factor changes that.
    Account,
    /// The session needs this level.
    Level(u8),
    /// The session needs a more recent proof of this grade.
    Fresh(Grade),
}

impl Requirement {
    /// Checks what a session has at `now`.
    ///
    /// # Errors
    /// Returns what the session lacks.
    pub fn check(&self, session: &SessionProofs<'_>, now: Timestamp) -> Result<(), Shortfall> {
        let is_named = || {
            let address = session.address.lookup_form();
            self.who.iter().any(|member| member.includes(&address, session.groups))
        };
        if !self.who.is_empty() && !is_named() {
            return Err(Shortfall::Account);
        }
        if session.level.number() < self.level {
            return Err(Shortfall::Level(self.level));
        }
        // An email code is not fresh beside a second factor, so neither is a trusted browser.
        let grade = Grade::for_level(self.level).max(if session.has_second_factor { Grade::Code } else { Grade::Mail });
        let is_fresh = |span| step_up::grade_within(span, session.proofs, now) >= Some(grade);
        if self.fresh.is_none_or(is_fresh) { Ok(()) } else { Err(Shortfall::Fresh(grade)) }
    }
}
