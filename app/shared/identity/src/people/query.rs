//! The filters and sort orders of the list of people.

use std::cmp::Ordering;
use std::time::Duration;

use derive_more::Display;
use postern_core::model::{EmailAddress, FactorLevel, GroupId, Timestamp, UserId};
use strum::{EnumIter, EnumString, IntoStaticStr};

use super::records::PersonRow;
use super::repository::Entry;
use super::status::{AccountStatus, LifecycleState, Standing};
use crate::search::fold;

/// How long before its end date an account is listed as ending soon.
const END_DATE_NOTICE: Duration = Duration::from_hours(14 * 24);

/// The values of a list's `status` filter. Each selects either the accounts in one state, or accounts that may need an
/// admin's attention.
#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum StatusFilter {
    /// The accounts in this state.
    #[strum(transparent)]
    State(AccountStatus),
    /// Active accounts without a usable second factor.
    NotEnrolled,
    /// Administrators and everybody else with a role.
    HasRole,
    /// Invited accounts whose invitation the mail server has rejected.
    Rejected,
    /// Active accounts with a passkey that is waiting for approval.
    KeyWaiting,
    /// Accounts that are not disabled, and whose end date is within the next 14 days.
    EndingSoon,
}

impl StatusFilter {
    /// The accounts whose invitation is open or not sent yet.
    pub const INVITED: Self = Self::State(AccountStatus::Invited);
    /// The accounts whose invitation was not accepted in time.
    pub const INVITATION_EXPIRED: Self = Self::State(AccountStatus::InvitationExpired);
    /// The accounts whose invitation was withdrawn.
    pub const INVITATION_REVOKED: Self = Self::State(AccountStatus::InvitationRevoked);
    /// The enabled accounts without a pending invitation.
    pub const ACTIVE: Self = Self::State(AccountStatus::Active);
    /// The accounts that are disabled or past their end date.
    pub const DISABLED: Self = Self::State(AccountStatus::Disabled);

    /// Every filter. An account can match several.
    pub const ALL: [Self; 10] = [
        Self::INVITED,
        Self::ACTIVE,
        Self::NotEnrolled,
        Self::DISABLED,
        Self::HasRole,
        Self::Rejected,
        Self::INVITATION_EXPIRED,
        Self::INVITATION_REVOKED,
        Self::KeyWaiting,
        Self::EndingSoon,
    ];

    /// Returns the value of the `status` parameter, such as `has-role`.
    pub fn name(self) -> &'static str {
        self.into()
    }

    pub(super) fn applies_to(self, row: &PersonRow, now: Timestamp) -> bool {
        let Standing { state, strongest } = row.standing;
        match self {
            Self::State(wanted) => row.status(now) == wanted,
            Self::NotEnrolled => state == LifecycleState::Active && strongest == FactorLevel::Mail,
            Self::HasRole => row.has_role,
            Self::Rejected => state == LifecycleState::Invited && row.is_rejected,
            Self::KeyWaiting => state == LifecycleState::Active && row.has_waiting_passkey,
            Self::EndingSoon => row.has_ended(now + END_DATE_NOTICE) && row.status(now) != AccountStatus::Disabled,
        }
    }
}

/// How many accounts a list would contain with each status filter, and without any status filter.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct StatusCounts {
    /// The count without a status filter. This is not the sum of the other counts, because an account can match several
    /// statuses.
    pub all: usize,
    /// The count for each status, in the order of [`StatusFilter::ALL`].
    pub by_status: [usize; StatusFilter::ALL.len()],
}

impl StatusCounts {
    /// Returns the number of accounts that match `status`.
    pub fn of(&self, status: StatusFilter) -> usize {
        let mut counts = StatusFilter::ALL.into_iter().zip(self.by_status);
        counts.find(|(other, _)| *other == status).map_or(0, |(_, count)| count)
    }

    pub(super) fn add(&mut self, row: &PersonRow, now: Timestamp) {
        self.all += 1;
        for (count, status) in self.by_status.iter_mut().zip(StatusFilter::ALL) {
            *count += usize::from(status.applies_to(row, now));
        }
    }
}

/// Selects accounts. All conditions must hold.
#[derive(Clone, Debug, Default)]
pub struct AccountFilter {
    /// The search text. It is either an account's id, or words that must each occur in the name, the user name, or a
    /// current or former address.
    pub search: Option<String>,
    /// Only the members of this group.
    pub group: Option<GroupId>,
    /// Only the accounts with this status.
    pub status: Option<StatusFilter>,
    /// Selects the active accounts whose best factor gives this level.
    pub level: Option<u8>,
    /// Whether to select only accounts with an invitation that was neither accepted nor revoked.
    pub has_invitation: bool,
}

/// The search text of an [`AccountFilter`], prepared once for all rows.
pub(super) struct Search {
    id: Option<UserId>,
    words: Vec<String>,
}

impl Search {
    pub(super) fn new(text: &str) -> Self {
        // Normalise a word that is a whole address, so that it matches whether its domain is typed in Unicode or in
        // Punycode.
        let prepare = |word: &str| {
            let address = word.parse::<EmailAddress>().map(|address| address.normalized());
            fold(address.as_deref().unwrap_or(word)).into_owned()
        };
        Self { id: text.trim().parse().ok(), words: text.split_whitespace().map(prepare).collect() }
    }

    pub(super) fn matches(&self, id: UserId, entry: &Entry) -> bool {
        self.id == Some(id) || self.words.iter().all(|word| entry.searchable.contains(word.as_str()))
    }
}

/// The order of a list of accounts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, IntoStaticStr, EnumIter, EnumString)]
#[strum(serialize_all = "kebab-case")]
pub enum AccountOrder {
    /// By the time of creation, latest first.
    #[default]
    Newest,
    /// By the person's name, or else the user name.
    Name,
    /// Alphabetically by email address.
    Address,
    /// By the day of the last sign-in, the latest first.
    LastSignIn,
    /// Active accounts, then invited ones, then disabled ones.
    Status,
    /// Active accounts from the lowest level to the highest, then invited ones, then disabled ones.
    Level,
}

impl AccountOrder {
    /// Returns the name of the order in a query string.
    pub fn name(self) -> &'static str {
        self.into()
    }

    pub(super) fn key(self, id: UserId, entry: &Entry) -> SortKey<'_> {
        let row = &entry.row;
        let (number, text) = match self {
            Self::Newest => (-row.created_at.as_millis(), ""),
            Self::Address => (0, entry.address()),
            Self::LastSignIn if row.standing.state == LifecycleState::Invited => (i64::MAX, entry.name()),
            Self::LastSignIn => (-row.last_sign_in.as_millis(), entry.name()),
            Self::Status | Self::Level if row.standing.state == LifecycleState::Disabled => (i64::MAX, entry.name()),
            Self::Status | Self::Level if row.standing.state == LifecycleState::Invited => (i64::MAX - 1, entry.name()),
            Self::Name | Self::Status => (0, entry.name()),
            Self::Level => (level(row).map_or(0, i64::from), entry.name()),
        };
        sort_key(number, text, id)
    }
}

/// An order, or its reverse.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Display)]
#[display("{}{}", if *is_reversed { "-" } else { "" }, order.name())]
pub struct AccountSort {
    /// What the accounts are compared by.
    pub order: AccountOrder,
    /// Whether the list begins at the other end.
    pub is_reversed: bool,
}

impl AccountSort {
    /// Parses the name of an order. A `-` before it reverses the order.
    pub fn parse(text: &str) -> Option<Self> {
        let name = text.strip_prefix('-').unwrap_or(text);
        let order = name.parse().ok()?;
        Some(Self { order, is_reversed: name != text })
    }

    pub(super) fn compare(self, a: &SortKey<'_>, b: &SortKey<'_>) -> Ordering {
        if self.is_reversed { b.cmp(a) } else { a.cmp(b) }
    }
}

impl From<AccountOrder> for AccountSort {
    fn from(order: AccountOrder) -> Self {
        Self { order, is_reversed: false }
    }
}

/// Rows are sorted by a number, then a text, then their id.
pub(super) type SortKey<'a> = (i64, Option<&'a str>, UserId);

/// Builds a sort key. An empty text becomes `None` for speed: comparing `""` passes a dangling pointer to `memcmp`,
/// which makes sorting ten times slower on some processors.
pub(super) fn sort_key(number: i64, text: &str, id: UserId) -> SortKey<'_> {
    (number, (!text.is_empty()).then_some(text), id)
}

/// Returns the level that an active account can reach, 1 to 3.
pub(super) fn level(row: &PersonRow) -> Option<u8> {
    (row.standing.state == LifecycleState::Active).then(|| row.standing.strongest.number())
}
