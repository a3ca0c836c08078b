//! The conditions that a session must meet to open an application. They are the same for OpenID Connect, forward auth
//! and RADIUS.

use std::fmt;
use std::str::FromStr;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use postern_core::model::{EmailAddress, FactorLevel, GroupName, Proof, Timestamp, UserId};
use postern_core::rules::AllowListEntry;
use postern_core::rules::level::Level;
use postern_core::rules::step_up;

/// A rule that admits an email domain, such as `@example.org`, requires an email code at least this often. Somebody who
/// leaves the organisation may keep their passkey, but loses the mailbox, so their access ends after this time.
pub const MAX_MAILBOX_PROOF_AGE: Duration = Duration::from_hours(90 * 24);

/// The conditions that a session must meet for access.
///
/// `G` is the type that identifies a group: its name when a rule is evaluated, and its id when a rule is stored.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Requirement<G = GroupName> {
    /// The minimum level: 1 to 3.
    pub level: u8,
    /// How recently the user must have verified a factor of that level. `None` means no limit.
    pub max_age: Option<Duration>,
    /// The accounts that are admitted. An empty list admits nobody.
    pub members: Vec<Member<G>>,
    /// Whether an app password is accepted where level 3 is required. Otherwise an app password reaches at most level
    /// 2, because it can be copied.
    pub allows_app_passwords: bool,
    /// The requirement that applies instead to accounts that are not among the `members`. If `None`, those accounts are
    /// refused. The requirements that are chained in this way are called *alternatives*.
    pub otherwise: Option<Box<Self>>,
}

/// An entry in a rule's list of allowed accounts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Member<G = GroupName> {
    /// Every account.
    Everyone,
    /// Everybody at an email domain, or whoever has a given email address. Only rules from configuration files name
    /// single addresses.
    Listed(AllowListEntry),
    /// All accounts of a group.
    Group(G),
    /// One account, which stays admitted even if its address changes.
    Account(UserId),
}

/// The facts about an account that are compared with a [`Member`] to decide whether a rule admits it.
#[derive(Clone, Copy, Debug)]
pub struct Candidate<'a> {
    /// The id of the account.
    pub id: UserId,
    /// The account's email address.
    pub address: &'a EmailAddress,
    /// The groups that the account belongs to.
    pub groups: &'a [GroupName],
}

/// Error returned when parsing a [`Member`] fails.
#[derive(Clone, Copy, Debug, thiserror::Error)]
#[error("expected an email address, @domain, group:name, account:id or everyone")]
pub struct InvalidMember;

impl FromStr for Member {
    type Err = InvalidMember;

    fn from_str(text: &str) -> Result<Self, InvalidMember> {
        let member = match text.strip_prefix("group:") {
            Some(name) => name.parse().ok().map(Self::Group),
            None if text == "everyone" => Some(Self::Everyone),
            None if text.contains('@') => AllowListEntry::parse(text).ok().map(Self::Listed),
            None => text.strip_prefix("account:").and_then(|id| id.parse().ok()).map(Self::Account),
        };
        member.ok_or(InvalidMember)
    }
}

impl<G: fmt::Display> fmt::Display for Member<G> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Everyone => f.write_str("everyone"),
            Self::Listed(AllowListEntry::Address(address)) => f.write_str(address),
            Self::Listed(AllowListEntry::Domain(domain)) => write!(f, "@{domain}"),
            Self::Group(name) => write!(f, "group:{name}"),
            Self::Account(id) => write!(f, "account:{id}"),
        }
    }
}

impl<G> Member<G> {
    /// Returns whether this is everybody at an email domain.
    pub const fn is_domain(&self) -> bool {
        matches!(self, Self::Listed(AllowListEntry::Domain(_)))
    }

    /// Returns the group, if this entry is a group.
    pub const fn group(&self) -> Option<&G> {
        if let Self::Group(group) = self { Some(group) } else { None }
    }

    /// Converts every group in a list of members, for example from a name to an id. A group for which `convert` returns
    /// `None` is left out.
    pub fn map_groups<H>(members: &[Self], convert: &impl Fn(&G) -> Option<H>) -> Vec<Member<H>> {
        let map = |member: &Self| match member {
            Self::Everyone => Some(Member::Everyone),
            Self::Listed(entry) => Some(Member::Listed(entry.clone())),
            Self::Group(group) => convert(group).map(Member::Group),
            Self::Account(id) => Some(Member::Account(*id)),
        };
        members.iter().filter_map(map).collect()
    }
}

/// The identity and authentication state of a session.
#[derive(Clone, Copy, Debug)]
pub struct SessionProofs<'a> {
    /// The account.
    pub account: Candidate<'a>,
    /// When the account last verified an email code for its address. `None` if the address has not been proved.
    pub mailbox_verified_at: Option<Timestamp>,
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
    /// The account must verify an email code. Either it has never proved that it owns its address, or the rule admits
    /// it only by its email domain and its last email code is too old.
    Mailbox,
    /// The session's level is too low. The value is the required level.
    Level(u8),
    /// The session must re-authenticate at this assurance level.
    Fresh(FactorLevel),
}

impl<G> Requirement<G> {
    /// Returns this requirement, followed by the fallbacks in `otherwise`, which apply to accounts that it does not
    /// list.
    pub fn alternatives(&self) -> impl Iterator<Item = &Self> {
        std::iter::successors(Some(self), |requirement| requirement.otherwise.as_deref())
    }

    /// Returns the groups that this requirement and its fallbacks name.
    pub fn groups(&self) -> impl Iterator<Item = &G> {
        self.alternatives().flat_map(|it| &it.members).filter_map(Member::group)
    }

    /// Converts every group that the requirement names, as [`Member::map_groups`] does.
    pub fn map_groups<H>(&self, convert: &impl Fn(&G) -> Option<H>) -> Requirement<H> {
        Requirement {
            level: self.level,
            max_age: self.max_age,
            members: Member::map_groups(&self.members, convert),
            allows_app_passwords: self.allows_app_passwords,
            otherwise: self.otherwise.as_ref().map(|otherwise| Box::new(otherwise.map_groups(convert))),
        }
    }
}

impl Requirement {
    /// The requirement that no account meets.
    pub const NOBODY: Self =
        Self { level: 1, max_age: None, members: Vec::new(), allows_app_passwords: false, otherwise: None };

    /// Returns a requirement that every account with this level meets.
    pub fn level(level: u8) -> Self {
        Self { level, members: vec![Member::Everyone], ..Self::NOBODY }
    }

    /// Returns whether this requirement lists `member` or admits everyone. Its fallbacks are not considered.
    pub(super) fn includes(&self, member: &Member) -> bool {
        self.members.contains(member) || self.members.contains(&Member::Everyone)
    }

    /// Returns whether this requirement lists all members of `other` or admits everyone. Its fallbacks are not
    /// considered.
    pub fn includes_members_of(&self, other: &Self) -> bool {
        other.members.iter().all(|member| self.includes(member))
    }

    /// Returns whether the requirement asks for level 3 and lists anything other than groups, such as an email domain
    /// or `everyone`.
    ///
    /// That is weak if people can sign up by themselves. Anybody with a suitable mailbox could create an account and
    /// add a passkey to it, without an administrator ever putting them into a group.
    pub fn has_level_3_without_groups(&self) -> bool {
        let is_by_group = |it: &Self| it.members.iter().all(|member| member.group().is_some());
        self.alternatives().any(|it| it.level == FactorLevel::Passkey.number() && !is_by_group(it))
    }

    /// Returns the first of the [`alternatives`](Self::alternatives) that lists the account.
    pub fn for_account(&self, account: Candidate<'_>) -> Option<&Self> {
        self.alternatives().find(|it| it.matches(account).next().is_some())
    }

    /// Returns the entries of [`members`](Self::members) that admit the account.
    pub fn matches(&self, account: Candidate<'_>) -> impl Iterator<Item = &Member> {
        let is_listed = |member: &Member| matches!(member, Member::Listed(_));
        let address = if self.members.iter().any(is_listed) { account.address.normalized() } else { String::new() };
        self.members.iter().filter(move |member| match member {
            Member::Everyone => true,
            Member::Listed(entry) => entry.matches(&address),
            Member::Group(name) => account.groups.contains(name),
            Member::Account(id) => *id == account.id,
        })
    }

    /// Checks that a session meets the requirement at `now`.
    ///
    /// # Errors
    /// Returns the first unmet condition.
    pub fn check(&self, session: &SessionProofs<'_>, now: Timestamp) -> Result<(), Shortfall> {
        let rule = self.for_account(session.account).ok_or(Shortfall::Account)?;
        if session.level.number() < rule.level {
            return Err(Shortfall::Level(rule.level));
        }

        // The address must have been proved even if the rule admits the account by its group or id, because
        // applications trust the address that they are sent.
        let mailbox_verified_at = session.mailbox_verified_at.ok_or(Shortfall::Mailbox)?;
        if now.abs_diff(mailbox_verified_at) > MAX_MAILBOX_PROOF_AGE
            && rule.matches(session.account).all(Member::is_domain)
        {
            return Err(Shortfall::Mailbox);
        }

        // If the account has a second factor, an email code never satisfies `max_age`.
        let factor_level = FactorLevel::from_number(rule.level).max(if session.has_second_factor {
            FactorLevel::Code
        } else {
            FactorLevel::Mail
        });
        let is_fresh = |max_age| step_up::level_within(max_age, session.proofs, now) >= Some(factor_level);
        if rule.max_age.is_none_or(is_fresh) { Ok(()) } else { Err(Shortfall::Fresh(factor_level)) }
    }
}
