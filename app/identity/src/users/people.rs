//! The list of people, which operators search, sort and count.
//!
//! Encrypted records can be searched neither by a part of a name nor in order, so each instance keeps a decrypted copy
//! of the rows in memory. They are divided into 256 buckets, and a commit that changes a row also overwrites its bucket's
//! marker. A reader loads all markers in one call, and then the buckets that have changed. Access is never decided from
//! this list.

use std::cmp::Ordering;
use std::collections::HashMap;
use std::fmt;
use std::sync::Arc;
use std::time::Duration;

use data_encoding::BASE64URL_NOPAD;
use itertools::Itertools as _;
use postern_core::engine::{InternalError, Transaction};
use postern_core::model::{EmailAddress, FactorStrength, GroupId, Timestamp, UserId};
use postern_core::port::{Key, StoreError};
use strum::{EnumIter, IntoEnumIterator as _, IntoStaticStr};
use tokio::sync::{Mutex, MutexGuard};

use super::account_state::{AccountStatus, LifecycleState, Standing};
use super::people_bucket::{Bucket, Entry};
use super::records::{PeopleCursor, PersonRow};
use super::tables;
use crate::backend::Backend;
use crate::search::fold;

/// How long before its end date an account needs attention.
const END_DATE_NOTICE: Duration = Duration::from_hours(14 * 24);

/// What the `status` of a list selects: the accounts in a state, or those that may need attention.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StatusFilter {
    State(AccountStatus),
    /// Active, and without a usable second factor.
    NotEnrolled,
    HasRole,
    /// Invited, and the mail server has rejected the invitation.
    Rejected,
    /// Active, and with a security key that is waiting for approval.
    KeyWaiting,
    /// Not disabled, and with an end date within the next 14 days.
    EndingSoon,
}

impl StatusFilter {
    pub const INVITED: Self = Self::State(AccountStatus::Invited);
    pub const INVITATION_EXPIRED: Self = Self::State(AccountStatus::InvitationExpired);
    pub const INVITATION_REVOKED: Self = Self::State(AccountStatus::InvitationRevoked);
    pub const ACTIVE: Self = Self::State(AccountStatus::Active);
    pub const DISABLED: Self = Self::State(AccountStatus::Disabled);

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

    pub const fn name(self) -> &'static str {
        match self {
            Self::State(status) => status.name(),
            Self::NotEnrolled => "not-enrolled",
            Self::HasRole => "has-role",
            Self::Rejected => "rejected",
            Self::KeyWaiting => "key-waiting",
            Self::EndingSoon => "ending-soon",
        }
    }

    fn applies_to(self, row: &PersonRow, now: Timestamp) -> bool {
        let Standing { state, strongest } = row.standing;
        match self {
            Self::State(wanted) => row.status(now) == wanted,
            Self::NotEnrolled => state == LifecycleState::Active && strongest == FactorStrength::Mail,
            Self::HasRole => row.has_role,
            Self::Rejected => state == LifecycleState::Invited && row.is_rejected,
            Self::KeyWaiting => state == LifecycleState::Active && row.has_unapproved_key,
            Self::EndingSoon => row.has_ended(now + END_DATE_NOTICE) && row.status(now) != AccountStatus::Disabled,
        }
    }
}

/// The order of a list of accounts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, IntoStaticStr, EnumIter)]
#[strum(serialize_all = "kebab-case")]
pub enum AccountOrder {
    #[default]
    Newest,
    /// By the person's name, or else the user name.
    Name,
    Address,
    /// By the day of the last sign-in, the latest first.
    LastSignIn,
    /// Active accounts, then invited ones, then disabled ones.
    Status,
    /// Active accounts from the lowest level to the highest, then invited ones, then disabled ones.
    Level,
}

/// An order, or its reverse.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct AccountSort {
    pub order: AccountOrder,
    pub is_reversed: bool,
}

impl AccountSort {
    /// Parses the name of an order. A `-` before it reverses the order.
    pub fn parse(text: &str) -> Option<Self> {
        let name = text.strip_prefix('-').unwrap_or(text);
        let order = AccountOrder::iter().find(|order| order.name() == name)?;
        Some(Self { order, is_reversed: name != text })
    }

    fn compare(self, a: &SortKey<'_>, b: &SortKey<'_>) -> Ordering {
        if self.is_reversed { b.cmp(a) } else { a.cmp(b) }
    }
}

impl From<AccountOrder> for AccountSort {
    fn from(order: AccountOrder) -> Self {
        Self { order, is_reversed: false }
    }
}

impl fmt::Display for AccountSort {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", if self.is_reversed { "-" } else { "" }, self.order.name())
    }
}

/// Rows are sorted by a number, then a text, then their id.
type SortKey<'a> = (i64, Option<&'a str>, UserId);

/// Leaves out an empty text. Comparing `""` passes a dangling pointer to `memcmp`, which makes sorting ten times slower
/// on some processors.
fn sort_key(number: i64, text: &str, id: UserId) -> SortKey<'_> {
    (number, (!text.is_empty()).then_some(text), id)
}

impl AccountOrder {
    pub fn name(self) -> &'static str {
        self.into()
    }

    fn key(self, id: UserId, entry: &Entry) -> SortKey<'_> {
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

/// Returns the level that an active account can reach, 1 to 3.
fn level(row: &PersonRow) -> Option<u8> {
    (row.standing.state == LifecycleState::Active).then(|| row.standing.strongest.level())
}

/// Selects accounts. All conditions must hold.
#[derive(Clone, Debug, Default)]
pub struct AccountFilter {
    /// An id, or words that are each a part of the name, the user name, or a current or former address.
    pub search: Option<String>,
    pub group: Option<GroupId>,
    pub status: Option<StatusFilter>,
    /// Selects the active accounts whose best factor gives this level.
    pub level: Option<u8>,
    /// Whether to select only accounts with an invitation that was neither accepted nor revoked.
    pub has_invitation: bool,
}

/// The search text of an [`AccountFilter`], prepared once for all rows.
struct Search {
    id: Option<UserId>,
    words: Vec<String>,
}

impl Search {
    fn new(text: &str) -> Self {
        // A whole address is found however its domain is spelled.
        let prepare = |word: &str| {
            let address = word.parse::<EmailAddress>().map(|address| address.normalized());
            fold(address.as_deref().unwrap_or(word)).into_owned()
        };
        Self { id: text.trim().parse().ok(), words: text.split_whitespace().map(prepare).collect() }
    }

    fn matches(&self, id: UserId, entry: &Entry) -> bool {
        self.id == Some(id) || self.words.iter().all(|word| entry.searchable.contains(word.as_str()))
    }
}

/// A page of a list of accounts.
pub struct PeoplePage {
    pub ids: Vec<UserId>,
    /// The cursor of the next page, or `None` at the end of the list.
    pub next: Option<String>,
    /// How many accounts match, on all pages.
    pub total: usize,
    /// How many of them are on earlier pages.
    pub offset: usize,
    pub counts: StatusCounts,
}

/// The accounts that have a status.
pub struct StatusMatches {
    pub total: usize,
    /// The first of them by name.
    pub first: Vec<UserId>,
}

/// How many accounts a filter would select with each status, or without one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct StatusCounts {
    pub all: usize,
    /// In the order of [`StatusFilter::ALL`].
    pub by_status: [usize; StatusFilter::ALL.len()],
}

impl StatusCounts {
    pub fn of(&self, status: StatusFilter) -> usize {
        let mut counts = StatusFilter::ALL.into_iter().zip(self.by_status);
        counts.find(|(other, _)| *other == status).map_or(0, |(_, count)| count)
    }

    fn add(&mut self, row: &PersonRow, now: Timestamp) {
        self.all += 1;
        for (count, status) in self.by_status.iter_mut().zip(StatusFilter::ALL) {
            *count += usize::from(status.applies_to(row, now));
        }
    }
}

/// How many accounts there are, and how well they are protected.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Coverage {
    /// Enabled accounts with an approved security key.
    pub with_key: usize,
    /// Other enabled accounts with a second factor.
    pub with_code: usize,
    pub not_enrolled: usize,
    /// Enabled accounts whose invitation has neither been accepted, nor expired, nor been revoked.
    pub invited: usize,
    pub disabled: usize,
}

impl Coverage {
    /// Returns the number of enabled accounts that have signed in.
    pub const fn active(self) -> usize {
        self.with_key + self.with_code + self.not_enrolled
    }
}

/// Lists, searches and counts accounts. Clones share their copy of the rows, which is loaded on first use.
#[derive(Clone)]
pub struct People {
    backend: Arc<Backend>,
    buckets: Arc<Mutex<Vec<Bucket>>>,
}

impl People {
    pub fn new(backend: Arc<Backend>) -> Self {
        Self { backend, buckets: Arc::default() }
    }

    /// Decrypts the `next` of a page. Returns `None` if it is anything else.
    pub fn open_cursor(&self, text: &str) -> Option<PeopleCursor> {
        self.backend.records.open(&tables::people_cursor(), &BASE64URL_NOPAD.decode(text.as_bytes()).ok()?).ok()
    }

    /// Returns up to `limit` matching accounts that come after the cursor. A cursor holds a position rather than a
    /// number of rows, so changes between two pages make the list neither skip nor repeat other accounts.
    ///
    /// # Errors
    /// Fails if the store is unavailable.
    pub async fn page(
        &self,
        filter: &AccountFilter,
        sort: AccountSort,
        after: Option<PeopleCursor>,
        limit: usize,
    ) -> Result<PeoplePage, InternalError> {
        self.page_where(filter, |_, _| true, sort, after, limit).await
    }

    /// Like [`Self::page`], with a further condition.
    ///
    /// # Errors
    /// Fails if the store is unavailable.
    pub async fn page_where(
        &self,
        filter: &AccountFilter,
        mut condition: impl FnMut(UserId, &PersonRow) -> bool,
        sort: AccountSort,
        after: Option<PeopleCursor>,
        limit: usize,
    ) -> Result<PeoplePage, InternalError> {
        let buckets = self.refresh().await?;
        let search = Search::new(filter.search.as_deref().unwrap_or_default());
        let matching = entries(&buckets).filter(|(id, entry)| {
            let row = &entry.row;
            (filter.level.is_none() || filter.level == level(row))
                && filter.group.as_ref().is_none_or(|group| row.groups.contains(group))
                && (row.has_invitation || !filter.has_invitation)
                && search.matches(*id, entry)
                && condition(*id, row)
        });

        let now = self.backend.now();
        let mut counts = StatusCounts::default();
        let selected = matching
            .inspect(|(_, entry)| counts.add(&entry.row, now))
            .filter(|(_, entry)| filter.status.is_none_or(|status| status.applies_to(&entry.row, now)));

        let after = after.as_ref().map(|after| sort_key(after.number, &after.text, after.id));
        let mut remaining = 0;
        let keys: Vec<_> = selected
            .map(|(id, entry)| sort.order.key(id, entry))
            .filter(|key| after.is_none_or(|after| sort.compare(key, &after).is_gt()))
            .inspect(|_| remaining += 1)
            .k_smallest_by(limit, |a, b| sort.compare(a, b))
            .collect();

        let total = filter.status.map_or(counts.all, |status| counts.of(status));
        let offset = total - remaining;
        let has_more = remaining > limit;
        let next = keys.last().filter(|_| has_more).map(|key| self.seal_cursor(*key)).transpose()?;
        Ok(PeoplePage { ids: keys.into_iter().map(|(.., id)| id).collect(), next, total, offset, counts })
    }

    /// Returns, for each status, how many accounts have it and the first `limit` of them by name.
    ///
    /// # Errors
    /// Fails if the store is unavailable.
    pub async fn first_by_status<const N: usize>(
        &self,
        statuses: [StatusFilter; N],
        limit: usize,
    ) -> Result<[StatusMatches; N], InternalError> {
        let buckets = self.refresh().await?;
        let now = self.backend.now();

        let mut matches = statuses.map(|status| (status, Vec::new()));
        for (id, entry) in entries(&buckets) {
            for (status, keys) in &mut matches {
                if status.applies_to(&entry.row, now) {
                    keys.push(AccountOrder::Name.key(id, entry));
                }
            }
        }

        Ok(matches.map(|(_, keys)| StatusMatches {
            total: keys.len(),
            first: keys.into_iter().k_smallest(limit).map(|(.., id)| id).collect(),
        }))
    }

    /// A cursor is encrypted because it can hold a name or an address, and URLs end up in logs.
    fn seal_cursor(&self, (number, text, id): SortKey<'_>) -> Result<String, InternalError> {
        let cursor = PeopleCursor { number, text: text.unwrap_or_default().to_owned(), id };
        Ok(BASE64URL_NOPAD.encode(&self.backend.records.seal(&tables::people_cursor(), &cursor)?))
    }

    /// Returns the number of accounts, including invited and disabled ones.
    ///
    /// # Errors
    /// Fails if the store is unavailable.
    pub async fn total(&self) -> Result<usize, InternalError> {
        Ok(self.refresh().await?.iter().map(|bucket| bucket.rows.len()).sum())
    }

    /// Returns the number of members of each group that has any.
    ///
    /// # Errors
    /// Fails if the store is unavailable.
    pub async fn group_sizes(&self) -> Result<HashMap<GroupId, usize>, InternalError> {
        let mut sizes = HashMap::new();
        for (group, size) in self.refresh().await?.iter().flat_map(|bucket| &bucket.group_sizes) {
            *sizes.entry(*group).or_default() += size;
        }
        Ok(sizes)
    }

    /// Counts the accounts.
    ///
    /// # Errors
    /// Fails if the store is unavailable.
    pub async fn coverage(&self) -> Result<Coverage, InternalError> {
        let now = self.backend.now();
        let mut coverage = Coverage::default();
        for (_, row) in rows(&self.refresh().await?) {
            match (row.standing.state, row.standing.strongest) {
                (LifecycleState::Active, FactorStrength::Key) => coverage.with_key += 1,
                (LifecycleState::Active, FactorStrength::Code) => coverage.with_code += 1,
                (LifecycleState::Active, FactorStrength::Mail) => coverage.not_enrolled += 1,
                (LifecycleState::Disabled, _) => coverage.disabled += 1,
                (LifecycleState::Invited, _) => {
                    coverage.invited += usize::from(row.status(now) == AccountStatus::Invited);
                }
            }
        }
        Ok(coverage)
    }

    /// Returns the accounts that have or had an address.
    ///
    /// # Errors
    /// Fails if the store is unavailable.
    pub async fn with_address(&self, address: &EmailAddress) -> Result<Vec<UserId>, InternalError> {
        let address = address.normalized();
        self.select(|row| row.addresses.contains(&address)).await
    }

    /// Returns the accounts with an open invitation from `issuer`, and those that have used an invitation or a
    /// recovery link from `issuer` that has not led to a factor yet.
    ///
    /// # Errors
    /// Fails if the store is unavailable.
    pub async fn with_link_from(&self, issuer: UserId) -> Result<Vec<UserId>, InternalError> {
        self.select(|row| row.link_issuers.contains(&issuer)).await
    }

    /// Returns at least those active accounts that can expire and have not signed in since `time`.
    ///
    /// # Errors
    /// Fails if the store is unavailable.
    pub async fn absent_since(&self, time: Timestamp) -> Result<Vec<UserId>, InternalError> {
        let can_expire =
            |row: &PersonRow| !row.has_role && row.entry.is_none() && row.standing.state == LifecycleState::Active;
        self.select(|row| row.last_sign_in <= time && can_expire(row)).await
    }

    /// Returns at least those accounts for which an expiry notice is due.
    ///
    /// # Errors
    /// Fails if the store is unavailable.
    pub async fn with_expiring_credentials(&self, now: Timestamp) -> Result<Vec<UserId>, InternalError> {
        self.select(|row| row.notice_periods.iter().any(|period| period.contains(&now))).await
    }

    /// Checks that every account has its row.
    ///
    /// # Errors
    /// Fails while the rows are being rebuilt after a restore, and if the store is unavailable.
    pub async fn check_complete(&self) -> Result<(), InternalError> {
        match self.backend.store.load(&tables::rebuild_marker(), self.backend.now()).await? {
            Some(_) => Err(StoreError::WrongState("the list of people is being rebuilt".to_owned()).into()),
            None => Ok(()),
        }
    }

    /// Returns every account, by address. Those whose rows are corrupt come last.
    ///
    /// # Errors
    /// As [`Self::check_complete`].
    pub async fn all_ids(&self) -> Result<Vec<UserId>, InternalError> {
        self.check_complete().await?;
        let buckets = self.refresh().await?;

        let mut sorted: Vec<_> = rows(&buckets).map(|(id, row)| (row.address.as_str(), id)).collect();
        sorted.sort_unstable();
        let unreadable = buckets.iter().flat_map(|bucket| &bucket.unreadable).copied();
        Ok(sorted.into_iter().map(|(_, id)| id).chain(unreadable).collect())
    }

    /// Calls `inspect` with the row of each account.
    ///
    /// # Errors
    /// Fails if the store is unavailable.
    pub async fn for_each(&self, mut inspect: impl FnMut(UserId, &PersonRow)) -> Result<(), InternalError> {
        rows(&self.refresh().await?).for_each(|(id, row)| inspect(id, row));
        Ok(())
    }

    async fn select(&self, is_selected: impl Fn(&PersonRow) -> bool) -> Result<Vec<UserId>, InternalError> {
        Ok(rows(&self.refresh().await?).filter(|(_, row)| is_selected(row)).map(|(id, _)| id).collect())
    }

    /// Returns the rows, with all commits that had finished when this was called.
    async fn refresh(&self) -> Result<MutexGuard<'_, Vec<Bucket>>, InternalError> {
        let mut buckets = self.buckets.lock().await;
        let keys: Vec<Key> = (0..=u8::MAX).map(|number| tables::people_changed(number).untyped()).collect();
        let markers = self.backend.store.load_each(&keys, self.backend.now()).await?;
        buckets.resize_with(keys.len(), Bucket::default);
        for (number, marker) in (0..=u8::MAX).zip(markers) {
            let bucket = &mut buckets[usize::from(number)];
            let marker = marker.map(|marker| marker.revision);
            if bucket.marker != marker {
                bucket.reload(number, &self.backend).await?;
                bucket.marker = marker;
            }
        }
        Ok(buckets)
    }
}

fn entries(buckets: &[Bucket]) -> impl Iterator<Item = (UserId, &Entry)> {
    buckets.iter().flat_map(|bucket| &bucket.rows).map(|(id, entry)| (*id, entry))
}

fn rows(buckets: &[Bucket]) -> impl Iterator<Item = (UserId, &PersonRow)> {
    entries(buckets).map(|(id, entry)| (id, &entry.row))
}

/// Replaces an account's row, or with `None` removes it.
pub(super) fn stage_row(tx: &mut Transaction<'_>, id: UserId, row: Option<&PersonRow>) -> Result<(), InternalError> {
    match row {
        Some(row) => tx.put(&tables::person(id), row, None)?,
        None => tx.delete(&tables::person(id)),
    }
    tx.put(&tables::people_changed(tables::bucket_of(id)), &(), None)
}
