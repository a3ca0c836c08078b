//! The list of people, which operators search, sort and count.
//!
//! Encrypted records can be searched neither by a part of a name nor in order, so each instance keeps a decrypted copy
//! of the rows in memory. They are divided into 256 buckets, and a commit that changes a row also overwrites its bucket's
//! marker. A reader loads all markers in one call, and then the buckets that have changed. Access is never decided from
//! this list.

use std::collections::HashMap;
use std::sync::Arc;

use data_encoding::BASE64URL_NOPAD;
use postern_core::engine::{InternalError, Transaction};
use postern_core::model::{EmailAddress, GroupId, Timestamp, UserId};
use postern_core::port::{Key, Revision};
use tokio::sync::{Mutex, MutexGuard};

use super::records::{PeopleCursor, PersonRow, Standing};
use super::tables;
use crate::backend::Backend;

/// A state that accounts can be listed by.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AccountStatus {
    /// Enabled, and has never signed in.
    Invited,
    /// Enabled, and has signed in.
    Active,
    /// Active, and without a usable second factor.
    NotEnrolled,
    Disabled,
    HasRole,
}

impl AccountStatus {
    pub const ALL: [Self; 5] = [Self::Invited, Self::Active, Self::NotEnrolled, Self::Disabled, Self::HasRole];

    pub const fn name(self) -> &'static str {
        match self {
            Self::Invited => "invited",
            Self::Active => "active",
            Self::NotEnrolled => "not-enrolled",
            Self::Disabled => "disabled",
            Self::HasRole => "has-role",
        }
    }

    fn applies_to(self, row: &PersonRow) -> bool {
        match self {
            Self::Invited => row.standing == Standing::Invited,
            Self::Active => !matches!(row.standing, Standing::Invited | Standing::Disabled),
            Self::NotEnrolled => row.standing == Standing::NotEnrolled,
            Self::Disabled => row.standing == Standing::Disabled,
            Self::HasRole => row.has_role,
        }
    }
}

/// The order of a list of accounts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum AccountOrder {
    #[default]
    Newest,
    /// By the person's name, or else the user name.
    Name,
    Address,
    /// By the day of the last sign-in, the latest first.
    LastSignIn,
}

/// Rows are sorted by a number, then a text, then their id.
type SortKey<'a> = (i64, &'a str, UserId);

impl AccountOrder {
    pub const ALL: [Self; 4] = [Self::Newest, Self::Name, Self::Address, Self::LastSignIn];

    pub const fn name(self) -> &'static str {
        match self {
            Self::Newest => "newest",
            Self::Name => "name",
            Self::Address => "address",
            Self::LastSignIn => "last-sign-in",
        }
    }

    fn key(self, id: UserId, row: &PersonRow) -> SortKey<'_> {
        let name = row.display_name.as_ref().unwrap_or(&row.user_name);
        match self {
            Self::Newest => (-row.created_at.as_millis(), "", id),
            Self::Name => (0, name, id),
            Self::Address => (0, &row.address, id),
            Self::LastSignIn if row.standing == Standing::Invited => (i64::MAX, name, id),
            Self::LastSignIn => (-row.last_sign_in.as_millis(), name, id),
        }
    }
}

/// Selects accounts. All conditions must hold.
#[derive(Clone, Debug, Default)]
pub(crate) struct AccountFilter {
    /// An id, or words that are each a part of the name, the user name, or a current or former address.
    pub search: Option<String>,
    pub group: Option<GroupId>,
    pub status: Option<AccountStatus>,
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
        let prepare =
            |word: &str| word.parse().map_or_else(|_| word.to_lowercase(), |it: EmailAddress| it.normalized());
        Self { id: text.trim().parse().ok(), words: text.split_whitespace().map(prepare).collect() }
    }

    fn matches(&self, id: UserId, row: &PersonRow) -> bool {
        let texts = || row.display_name.iter().chain([&row.user_name, &row.address]).chain(&row.addresses);
        self.id == Some(id) || self.words.iter().all(|word| texts().any(|text| text.contains(word.as_str())))
    }
}

/// A page of a list of accounts.
pub(crate) struct PeoplePage {
    pub ids: Vec<UserId>,
    /// The cursor of the next page, or `None` at the end of the list.
    pub next: Option<String>,
    /// How many accounts match, on all pages.
    pub total: usize,
}

/// How many accounts there are, and how well they are protected. Invited people are not counted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Coverage {
    /// Enabled accounts with an approved security key.
    pub with_key: u64,
    /// Other enabled accounts with a second factor.
    pub with_code: u64,
    pub not_enrolled: u64,
    pub disabled: u64,
}

#[derive(Default)]
struct Bucket {
    /// The revision of the marker that was read before the rows.
    marker: Option<Revision>,
    rows: HashMap<UserId, (Revision, PersonRow)>,
}

/// Lists, searches and counts accounts. Clones share their copy of the rows, which is loaded on first use.
#[derive(Clone)]
pub struct People {
    backend: Arc<Backend>,
    buckets: Arc<Mutex<Vec<Bucket>>>,
}

impl People {
    pub(crate) fn new(backend: Arc<Backend>) -> Self {
        Self { backend, buckets: Arc::default() }
    }

    /// Decrypts the `next` of a page. Returns `None` if it is anything else.
    pub(crate) fn open_cursor(&self, text: &str) -> Option<PeopleCursor> {
        self.backend.records.open(&tables::people_cursor(), &BASE64URL_NOPAD.decode(text.as_bytes()).ok()?).ok()
    }

    /// Returns up to `limit` matching accounts that come after the cursor. A cursor holds a position rather than a
    /// number of rows, so changes between two pages make the list neither skip nor repeat other accounts.
    pub(crate) async fn page(
        &self,
        filter: &AccountFilter,
        order: AccountOrder,
        after: Option<PeopleCursor>,
        limit: usize,
    ) -> Result<PeoplePage, InternalError> {
        let buckets = self.refresh().await?;
        let search = Search::new(filter.search.as_deref().unwrap_or_default());
        let matching = rows(&buckets).filter(|(id, row)| {
            filter.status.is_none_or(|status| status.applies_to(row))
                && filter.group.as_ref().is_none_or(|group| row.groups.contains(group))
                && (row.has_invitation || !filter.has_invitation)
                && search.matches(*id, row)
        });
        let mut keys: Vec<SortKey<'_>> = matching.map(|(id, row)| order.key(id, row)).collect();
        let total = keys.len();
        if let Some(after) = &after {
            keys.retain(|key| *key > (after.number, after.text.as_str(), after.id));
        }
        let has_more = keys.len() > limit;
        if has_more {
            keys.select_nth_unstable(limit);
            keys.truncate(limit);
        }
        keys.sort_unstable();
        let next = keys.last().filter(|_| has_more).map(|key| self.seal_cursor(*key)).transpose()?;
        Ok(PeoplePage { ids: keys.into_iter().map(|(.., id)| id).collect(), next, total })
    }

    /// A cursor is encrypted because it can hold a name or an address, and URLs end up in logs.
    fn seal_cursor(&self, (number, text, id): SortKey<'_>) -> Result<String, InternalError> {
        let cursor = PeopleCursor { number, text: text.to_owned(), id };
        Ok(BASE64URL_NOPAD.encode(&self.backend.records.seal(&tables::people_cursor(), &cursor)?))
    }

    /// Counts the accounts.
    ///
    /// # Errors
    /// Fails if the store is unavailable.
    pub async fn coverage(&self) -> Result<Coverage, InternalError> {
        let mut coverage = Coverage::default();
        for (_, row) in rows(&self.refresh().await?) {
            match row.standing {
                Standing::WithKey => coverage.with_key += 1,
                Standing::WithCode => coverage.with_code += 1,
                Standing::NotEnrolled => coverage.not_enrolled += 1,
                Standing::Disabled => coverage.disabled += 1,
                Standing::Invited => {}
            }
        }
        Ok(coverage)
    }

    /// Returns the accounts that have or had an address.
    pub(crate) async fn with_address(&self, address: &EmailAddress) -> Result<Vec<UserId>, InternalError> {
        let address = address.normalized();
        self.select(|row| row.addresses.contains(&address)).await
    }

    /// Returns the accounts with an invitation from `inviter` that was neither accepted nor revoked.
    pub(crate) async fn invited_by(&self, inviter: UserId) -> Result<Vec<UserId>, InternalError> {
        self.select(|row| row.invited_by.contains(&inviter)).await
    }

    /// Returns at least those active accounts without a role that have not signed in since `time`.
    pub(crate) async fn absent_since(&self, time: Timestamp) -> Result<Vec<UserId>, InternalError> {
        self.select(|row| row.last_sign_in <= time && !row.has_role && AccountStatus::Active.applies_to(row)).await
    }

    /// Calls `inspect` with the row of each account.
    pub(crate) async fn for_each(&self, mut inspect: impl FnMut(UserId, &PersonRow)) -> Result<(), InternalError> {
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
                self.reload(number, bucket).await?;
                bucket.marker = marker;
            }
        }
        Ok(buckets)
    }

    /// Loads the rows of a bucket, and decrypts those that have changed. Corrupt ones are logged and skipped.
    async fn reload(&self, number: u8, bucket: &mut Bucket) -> Result<(), InternalError> {
        let records = self.backend.store.range_all(tables::people(number), self.backend.now()).await?;
        let mut known = std::mem::take(&mut bucket.rows);
        for (position, record) in records {
            let Ok(id) = position.parse() else { continue };
            let row = match known.remove(&id) {
                Some((revision, row)) if revision == record.revision => Ok(row),
                _ => self.backend.records.open(&tables::person(id), &record.value),
            };
            let row = InternalError::skip_unreadable(row.map(Some))?;
            bucket.rows.extend(row.map(|row| (id, (record.revision, row))));
        }
        Ok(())
    }
}

fn rows(buckets: &[Bucket]) -> impl Iterator<Item = (UserId, &PersonRow)> {
    buckets.iter().flat_map(|bucket| &bucket.rows).map(|(id, (_, row))| (*id, row))
}

/// Replaces an account's row, or with `None` removes it.
pub(super) fn stage_row(tx: &mut Transaction<'_>, id: UserId, row: Option<&PersonRow>) -> Result<(), InternalError> {
    match row {
        Some(row) => tx.put(&tables::person(id), row, None)?,
        None => tx.delete(&tables::person(id)),
    }
    tx.put(&tables::people_changed(tables::bucket_of(id)), &(), None)
}
