//! Lists, searches and counts accounts. Access is never decided from this list.

use std::collections::HashMap;
use std::sync::Arc;

use itertools::Itertools as _;
use postern_core::engine::InternalError;
use postern_core::model::{EmailAddress, FactorLevel, GroupId, Timestamp, UserId};
use postern_core::port::StoreError;

use super::query::{
    AccountFilter, AccountOrder, AccountSort, Search, SortKey, StatusCounts, StatusFilter, level, sort_key,
};
use super::records::{PeopleCursor, PersonRow};
use super::repository::{Bucket, Entry, PeopleRepository};
use super::status::{AccountStatus, LifecycleState};
use super::tables;
use crate::backend::Backend;

/// A page of a list of accounts.
pub struct PeoplePage {
    /// The accounts on this page, in the requested order.
    pub ids: Vec<UserId>,
    /// The cursor of the next page, or `None` at the end of the list.
    pub next: Option<String>,
    /// How many accounts match, on all pages.
    pub total: usize,
    /// How many of them are on earlier pages.
    pub offset: usize,
    /// The counts over all pages.
    pub counts: StatusCounts,
}

/// The accounts that have a status. `T` is what is known of each.
pub struct StatusMatches<T = UserId> {
    /// How many accounts have the status, including those that are not listed.
    pub total: usize,
    /// The first of them by name.
    pub first: Vec<T>,
}

/// How many accounts there are, and how well they are protected.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Coverage {
    /// Enabled accounts with an approved security key.
    pub with_key: usize,
    /// Other enabled accounts with a second factor.
    pub with_code: usize,
    /// Active accounts without a second factor.
    pub not_enrolled: usize,
    /// Enabled accounts whose invitation has neither been accepted, nor expired, nor been revoked.
    pub invited: usize,
    /// Disabled accounts, whatever factors they have.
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
    repository: Arc<PeopleRepository>,
}

impl People {
    /// Creates the list. Its rows are loaded on first use, and clones share them.
    pub fn new(backend: Arc<Backend>) -> Self {
        Self { repository: Arc::new(PeopleRepository::new(Arc::clone(&backend))), backend }
    }

    /// Decrypts the `next` of a page. Returns `None` if it is anything else.
    pub fn open_cursor(&self, text: &str) -> Option<PeopleCursor> {
        self.backend.records.open_text(&tables::people_cursor(), text).ok()
    }

    /// Returns up to `limit` matching accounts that come after the cursor. A cursor holds a position rather than a
    /// number of rows, so changes between two pages make the list neither skip nor repeat other accounts.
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
    pub async fn page_where(
        &self,
        filter: &AccountFilter,
        mut condition: impl FnMut(UserId, &PersonRow) -> bool,
        sort: AccountSort,
        after: Option<PeopleCursor>,
        limit: usize,
    ) -> Result<PeoplePage, InternalError> {
        let buckets = self.repository.refresh().await?;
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
    pub async fn first_by_status<const N: usize>(
        &self,
        statuses: [StatusFilter; N],
        limit: usize,
    ) -> Result<[StatusMatches; N], InternalError> {
        let buckets = self.repository.refresh().await?;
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
        self.backend.records.seal_text(&tables::people_cursor(), &cursor)
    }

    /// Returns the number of accounts, including invited and disabled ones.
    pub async fn total(&self) -> Result<usize, InternalError> {
        Ok(self.repository.refresh().await?.iter().map(|bucket| bucket.rows.len()).sum())
    }

    /// Returns the number of members of each group that has any.
    pub async fn group_sizes(&self) -> Result<HashMap<GroupId, usize>, InternalError> {
        let mut sizes = HashMap::new();
        for (group, size) in self.repository.refresh().await?.iter().flat_map(|bucket| &bucket.group_sizes) {
            *sizes.entry(*group).or_default() += size;
        }
        Ok(sizes)
    }

    /// Counts the accounts.
    pub async fn coverage(&self) -> Result<Coverage, InternalError> {
        let now = self.backend.now();
        let mut coverage = Coverage::default();
        for (_, row) in rows(&self.repository.refresh().await?) {
            match (row.standing.state, row.standing.strongest) {
                (LifecycleState::Active, FactorLevel::Passkey) => coverage.with_key += 1,
                (LifecycleState::Active, FactorLevel::Code) => coverage.with_code += 1,
                (LifecycleState::Active, FactorLevel::Mail) => coverage.not_enrolled += 1,
                (LifecycleState::Disabled, _) => coverage.disabled += 1,
                (LifecycleState::Invited, _) => {
                    coverage.invited += usize::from(row.status(now) == AccountStatus::Invited);
                }
            }
        }
        Ok(coverage)
    }

    /// Returns the accounts that have or had an address.
    pub async fn with_address(&self, address: &EmailAddress) -> Result<Vec<UserId>, InternalError> {
        let address = address.normalized();
        self.select(|row| row.addresses.contains(&address)).await
    }

    /// Returns the accounts with an open invitation from `issuer`, and those that have used an invitation or a
    /// recovery link from `issuer` that has not led to a factor yet.
    pub async fn with_link_from(&self, issuer: UserId) -> Result<Vec<UserId>, InternalError> {
        self.select(|row| row.link_issuers.contains(&issuer)).await
    }

    /// Returns at least those active accounts that can expire and have not signed in since `time`.
    pub async fn absent_since(&self, time: Timestamp) -> Result<Vec<UserId>, InternalError> {
        let can_expire =
            |row: &PersonRow| !row.has_role && row.entry.is_none() && row.standing.state == LifecycleState::Active;
        self.select(|row| row.last_sign_in <= time && can_expire(row)).await
    }

    /// Returns at least those accounts for which an expiry notice is due.
    pub async fn with_expiring_credentials(&self, now: Timestamp) -> Result<Vec<UserId>, InternalError> {
        self.select(|row| row.notice_periods.iter().any(|period| period.contains(&now))).await
    }

    /// Returns the accounts that are not disabled although they have ended by `time`. Does not load the list.
    pub async fn ended_by(&self, time: Timestamp) -> Result<Vec<UserId>, InternalError> {
        let entries = self.backend.records.range_all(&tables::end_dates_until(time), self.backend.now()).await?;
        Ok(entries.into_iter().filter_map(|entry| entry.record.ok()).collect())
    }

    /// Updates this instance's copy, if it has one, before the logs drop the changes that it lacks.
    pub async fn follow_changes(&self) -> Result<(), InternalError> {
        if self.repository.is_loaded().await { self.repository.refresh().await.map(drop) } else { Ok(()) }
    }

    /// Checks that every account has its row.
    ///
    /// # Errors
    /// Fails while the rows are being rebuilt after a restore.
    pub async fn check_complete(&self) -> Result<(), InternalError> {
        if self.backend.exists(&tables::rebuild_marker()).await? {
            return Err(StoreError::WrongState("the list of people is being rebuilt".to_owned()).into());
        }
        Ok(())
    }

    /// Returns every account, by address. Those whose rows are corrupt come last.
    ///
    /// # Errors
    /// As [`Self::check_complete`].
    pub async fn all_ids(&self) -> Result<Vec<UserId>, InternalError> {
        self.check_complete().await?;
        let buckets = self.repository.refresh().await?;

        let mut sorted: Vec<_> = rows(&buckets).map(|(id, row)| (row.address.as_str(), id)).collect();
        sorted.sort_unstable();
        let unreadable = buckets.iter().flat_map(|bucket| &bucket.unreadable).copied();
        Ok(sorted.into_iter().map(|(_, id)| id).chain(unreadable).collect())
    }

    /// Calls `inspect` with the row of each account.
    pub async fn for_each(&self, mut inspect: impl FnMut(UserId, &PersonRow)) -> Result<(), InternalError> {
        rows(&self.repository.refresh().await?).for_each(|(id, row)| inspect(id, row));
        Ok(())
    }

    async fn select(&self, is_selected: impl Fn(&PersonRow) -> bool) -> Result<Vec<UserId>, InternalError> {
        Ok(rows(&self.repository.refresh().await?).filter(|(_, row)| is_selected(row)).map(|(id, _)| id).collect())
    }
}

fn entries(buckets: &[Bucket]) -> impl Iterator<Item = (UserId, &Entry)> {
    buckets.iter().flat_map(|bucket| &bucket.rows).map(|(id, entry)| (*id, entry))
}

fn rows(buckets: &[Bucket]) -> impl Iterator<Item = (UserId, &PersonRow)> {
    entries(buckets).map(|(id, entry)| (id, &entry.row))
}
