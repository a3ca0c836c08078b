//! The directory: ordered indexes of all accounts, for listing, searching and counting them without a scan.
//!
//! It is derived from the account records, and follows them through the [`Indexer`](super::Indexer). Each search term is
//! an index of its own, named by a keyed hash. All changes to a partition are side effects of a compare-and-set on its
//! counts.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use futures::future::try_join_all;
use postern_core::assurance;
use postern_core::engine::InternalError;
use postern_core::factor::has_second_factor;
use postern_core::model::{EmailAddress, FactorStrength, GroupName, User, UserId};
use postern_core::port::{Expect, Key, Order, SideEffects};
use serde::{Deserialize, Serialize};

use super::index::FoundAccount;
use super::keys::USER;
use super::repository::UserRepository;
use super::state::address_of;
use crate::backend::{Backend, identity_key};
use crate::partitions::{Paged, Partitions, position};

const PARTITIONS: Partitions = Partitions("directory");

/// How many characters of a word are indexed for searching by its beginning.
const PREFIX_CHARS: usize = 3;

/// How many words of an account are indexed.
const MAX_WORDS: usize = 12;

/// How many accounts one call examines at most. A filter that few accounts match gives short pages with a cursor.
const MAX_EXAMINED: usize = 1_000;

/// A state that accounts can be listed by.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum AccountStatus {
    /// Enabled, and without a usable second factor.
    NotEnrolled,
    Disabled,
    HasRole,
}

impl AccountStatus {
    pub const ALL: [Self; 3] = [Self::NotEnrolled, Self::Disabled, Self::HasRole];

    pub const fn name(self) -> &'static str {
        match self {
            Self::NotEnrolled => "not-enrolled",
            Self::Disabled => "disabled",
            Self::HasRole => "has-role",
        }
    }

    fn applies_to(self, user: &User) -> bool {
        match self {
            Self::NotEnrolled => !user.is_disabled() && !has_second_factor(user),
            Self::Disabled => user.is_disabled(),
            Self::HasRole => user.role().is_some(),
        }
    }
}

/// Selects accounts. All conditions must hold.
#[derive(Clone, Debug, Default)]
pub struct AccountFilter {
    /// A current or former address, an id, or the beginnings of words in the names and the address.
    pub search: Option<String>,
    pub group: Option<GroupName>,
    pub status: Option<AccountStatus>,
}

/// How many accounts there are, and how well they are protected.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Coverage {
    /// Enabled accounts with an approved security key.
    pub with_key: u64,
    /// Other enabled accounts with a second factor.
    pub with_code: u64,
    pub not_enrolled: u64,
    pub disabled: u64,
}

impl Coverage {
    fn count_mut(&mut self, class: Class) -> &mut u64 {
        match class {
            Class::WithKey => &mut self.with_key,
            Class::WithCode => &mut self.with_code,
            Class::NotEnrolled => &mut self.not_enrolled,
            Class::Disabled => &mut self.disabled,
        }
    }
}

/// The field of [`Coverage`] that counts an account.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
enum Class {
    WithKey,
    WithCode,
    NotEnrolled,
    Disabled,
}

/// What the directory holds about an account.
#[derive(PartialEq, Eq, Serialize, Deserialize)]
struct Entry {
    /// The position in every index: the time of creation, and the id.
    position: String,
    indexes: BTreeSet<String>,
    class: Class,
}

enum Term<'a> {
    All,
    Address(&'a EmailAddress),
    Word(&'a str),
    Prefix(&'a str),
    Group(&'a GroupName),
    Status(AccountStatus),
}

/// Lists, searches and counts accounts.
#[derive(Clone)]
pub struct Directory {
    backend: Arc<Backend>,
    repository: UserRepository,
}

impl Directory {
    pub(crate) fn new(backend: Arc<Backend>, repository: UserRepository) -> Self {
        Self { backend, repository }
    }

    /// Returns up to `limit` accounts that match, newest first. `cursor` comes from the previous page.
    pub(crate) async fn page(
        &self,
        filter: &AccountFilter,
        mut cursor: Option<String>,
        limit: usize,
    ) -> Result<Paged<FoundAccount>, InternalError> {
        let search = filter.search.as_deref().map_or("", str::trim);
        if let Ok(id) = search.parse()
            && let Some(found) = self.load(id).await?
        {
            return Ok(Paged { items: vec![found], next: None });
        }
        let address = search.parse::<EmailAddress>().ok();
        let wanted: Vec<String> = words(search).filter(|_| address.is_none()).collect();
        let term = match (&address, &filter.group, filter.status) {
            (Some(address), ..) => Term::Address(address),
            _ if !wanted.is_empty() => self.best_term(&wanted).await?,
            (_, Some(group), _) => Term::Group(group),
            (.., status) => status.map_or(Term::All, Term::Status),
        };
        let matches = |FoundAccount { user, .. }: &FoundAccount| {
            let words = account_words(user);
            let groups = user.account.as_ref().map(|account| &account.groups);
            wanted.iter().all(|wanted| words.iter().any(|word| word.starts_with(wanted)))
                && filter.group.as_ref().is_none_or(|group| groups.is_some_and(|groups| groups.contains(group)))
                && filter.status.is_none_or(|status| status.applies_to(user))
        };
        let index = self.index(&term);
        let mut items = Vec::new();
        for _ in 0..MAX_EXAMINED.div_ceil(limit) {
            let page = self.ids(&index, cursor, limit).await?;
            let accounts = try_join_all(page.items.iter().map(|id| self.load(*id))).await?;
            items.extend(accounts.into_iter().flatten().filter(matches));
            cursor = page.next;
            if items.len() > limit {
                items.truncate(limit);
                cursor = items.last().and_then(|found| position_of(found.id, &found.user));
            }
            if cursor.is_none() || items.len() == limit {
                break;
            }
        }
        Ok(Paged { items, next: cursor })
    }

    /// Returns the index to search in: that of the rarest whole word, or else that of a word's beginning.
    async fn best_term<'w>(&self, words: &'w [String]) -> Result<Term<'w>, InternalError> {
        let mut whole_words = Vec::new();
        for word in words.iter().take(MAX_WORDS) {
            let found = self.ids(&self.index(&Term::Word(word)), None, 16).await?.items.len();
            whole_words.extend((found > 0).then_some((found, word)));
        }
        let longest = words.iter().max_by_key(|word| word.len()).map_or("", String::as_str);
        // A single word is also matched as a beginning, unless that is so common that the whole word could be missed.
        let is_rare = self.ids(&self.index(&Term::Prefix(longest)), None, 50).await?.next.is_none();
        Ok(match whole_words.into_iter().min() {
            Some((_, word)) if !is_rare => Term::Word(word),
            _ => Term::Prefix(longest),
        })
    }

    /// Returns up to two accounts that have or had this address.
    pub(crate) async fn ids_with_address(&self, address: &EmailAddress) -> Result<Vec<UserId>, InternalError> {
        Ok(self.ids(&self.index(&Term::Address(address)), None, 2).await?.items)
    }

    async fn ids(&self, index: &str, after: Option<String>, limit: usize) -> Result<Paged<UserId>, InternalError> {
        let Paged { items, next } = PARTITIONS.page(&self.backend, index, Order::Descending, after, limit).await?;
        let items = items.iter().filter_map(|(key, _)| position(key).split_once('.')?.1.parse().ok()).collect();
        Ok(Paged { items, next })
    }

    /// Loads an account. One that is corrupt is logged and treated as missing.
    async fn load(&self, id: UserId) -> Result<Option<FoundAccount>, InternalError> {
        let found = InternalError::skip_unreadable(self.repository.load(id, self.backend.now()).await)?;
        Ok(found.filter(|(user, _)| user.account.is_some()).map(|(user, _)| FoundAccount { id, user }))
    }

    pub(crate) async fn coverage(&self) -> Result<Coverage, InternalError> {
        let keys: Vec<Key> = PARTITIONS.slots().map(|slot| counts_key(&slot)).collect();
        let loads = keys.iter().map(|key| self.backend.records.load::<Coverage>(key, self.backend.now()));
        let mut total = Coverage::default();
        for (mut counts, _) in try_join_all(loads).await?.into_iter().flatten() {
            for class in [Class::WithKey, Class::WithCode, Class::NotEnrolled, Class::Disabled] {
                *total.count_mut(class) += *counts.count_mut(class);
            }
        }
        Ok(total)
    }

    /// Brings the entries of these accounts up to date.
    pub(crate) async fn refresh_all(&self, ids: impl IntoIterator<Item = UserId>) -> Result<(), InternalError> {
        let mut by_slot = BTreeMap::<String, Vec<UserId>>::new();
        for id in ids {
            by_slot.entry(slot_of(id)).or_default().push(id);
        }
        let refreshes: Vec<_> = by_slot.into_values().map(|ids| self.refresh_in_turn(ids)).collect();
        try_join_all(refreshes).await.map(drop)
    }

    /// Accounts of one partition share its counts, so concurrent refreshes would only conflict.
    async fn refresh_in_turn(&self, ids: Vec<UserId>) -> Result<(), InternalError> {
        for id in ids {
            self.refresh(id).await?;
        }
        Ok(())
    }

    async fn refresh(&self, id: UserId) -> Result<(), InternalError> {
        let records = &self.backend.records;
        let slot = slot_of(id);
        let counts_key = counts_key(&slot);
        let key = Key::new(&slot, format_args!("directory/{id}"));
        let mut update = records.update(&counts_key, self.backend.now());
        // Repeats after a write too, because the account may have changed since it was read.
        loop {
            let mut counts: Coverage = update.load().await?.unwrap_or_default();
            let old = records.load::<Entry>(&key, self.backend.now()).await;
            let old = InternalError::skip_unreadable(old)?.map(|(entry, _)| entry);
            let new = self.load(id).await?.and_then(|found| self.entry(&found));
            if old == new {
                return Ok(());
            }
            let keys = |entry: &Option<Entry>| -> BTreeSet<Key> {
                let indexes = entry.iter().flat_map(|entry| entry.indexes.iter().map(|index| (index, &entry.position)));
                indexes.map(|(index, position)| Key::ordered(&slot, index, position)).collect()
            };
            let old_keys = keys(&old);
            let new_keys = keys(&new);
            let mut effects = SideEffects::default();
            effects.records.extend(old_keys.difference(&new_keys).map(|key| (key.clone(), None)));
            effects.records.extend(new_keys.difference(&old_keys).map(|key| (key.clone(), Some(Vec::new()))));
            effects.records.push((key.clone(), new.as_ref().map(|entry| records.seal(&key, entry)).transpose()?));
            for (entry, change) in [(old, -1), (new, 1)] {
                if let Some(count) = entry.map(|entry| counts.count_mut(entry.class)) {
                    *count = count.saturating_add_signed(change);
                }
            }
            update.write(&counts, None, effects).await?;
        }
    }

    /// Removes the entries of accounts that have expired. Reads every account.
    ///
    /// # Errors
    /// Fails if the store is unavailable.
    pub async fn remove_expired(&self) -> Result<(), InternalError> {
        let index = self.index(&Term::All);
        let mut cursor = None;
        while self.backend.settings.unused_account_ttl.is_some() {
            let Paged { items, next } = self.ids(&index, cursor, MAX_EXAMINED).await?;
            self.refresh_all(items).await?;
            cursor = next;
            if cursor.is_none() {
                break;
            }
        }
        Ok(())
    }

    /// Builds the directory anew. A backup of Redis is no snapshot, so after a restore its parts may disagree.
    ///
    /// # Errors
    /// Fails if the store is unavailable.
    pub async fn rebuild(&self) -> Result<(), InternalError> {
        let store = &self.backend.store;
        let now = self.backend.now();
        // All at once, because one batch of a sorted scan belongs to a single partition.
        self.refresh_all(store.slots(USER, now).await?.iter().filter_map(|slot| slot.parse().ok())).await?;
        Ok(store.delete(&Self::incomplete_key(), Expect::Anything, now).await.map(drop)?)
    }

    /// Returns the key of the marker that exists from a restore until the directory is rebuilt.
    pub(crate) fn incomplete_key() -> Key {
        identity_key("directory-incomplete")
    }

    /// Returns whether a value belongs to the directory, and so is left out of backups and restores.
    pub(crate) fn contains(key: &Key) -> bool {
        key.name().starts_with("directory")
    }

    fn entry(&self, FoundAccount { id, user }: &FoundAccount) -> Option<Entry> {
        let account = user.account.as_ref()?;
        let address = address_of(user).ok()?;
        let words = account_words(user);
        let mut terms = vec![Term::All];
        terms.extend(address.iter().chain(account.address_history()).map(Term::Address));
        terms.extend(words.iter().flat_map(|word| [Term::Word(word), Term::Prefix(word)]));
        terms.extend(account.groups.iter().map(Term::Group));
        terms.extend(AccountStatus::ALL.into_iter().filter(|status| status.applies_to(user)).map(Term::Status));
        let class = match (user.is_disabled(), has_second_factor(user)) {
            (true, _) => Class::Disabled,
            (_, false) => Class::NotEnrolled,
            _ if assurance::kinds_with_strength(user, FactorStrength::Key).is_empty() => Class::WithCode,
            _ => Class::WithKey,
        };
        let indexes = terms.iter().map(|term| self.index(term)).collect();
        Some(Entry { position: position_of(*id, user)?, indexes, class })
    }

    fn index(&self, term: &Term<'_>) -> String {
        let text = match term {
            Term::All => "all".to_owned(),
            Term::Address(address) => format!("address {}", address.normalized()),
            Term::Word(word) => format!("word {word}"),
            Term::Prefix(word) => format!("prefix {}", word.chars().take(PREFIX_CHARS).collect::<String>()),
            Term::Group(name) => format!("group {name}"),
            Term::Status(status) => format!("status {}", status.name()),
        };
        format!("directory-index/{}", self.backend.search_term("directory", &text))
    }
}

/// Uses the id's last byte. Its first byte orders accounts of the same age, so a page of those would lie in one slot.
fn slot_of(id: UserId) -> String {
    PARTITIONS.slot(id.as_bytes()[15])
}

fn counts_key(slot: &str) -> Key {
    Key::new(slot, "directory-counts")
}

fn position_of(id: UserId, user: &User) -> Option<String> {
    user.account.as_ref().map(|account| format!("{:012x}.{id}", account.created_at.as_millis()))
}

/// Splits a text into lower-case words.
fn words(text: &str) -> impl Iterator<Item = String> {
    text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).map(str::to_lowercase)
}

/// Returns the words of the user name, the display name and the local part of the address.
fn account_words(user: &User) -> BTreeSet<String> {
    let (Some(account), Ok(Some(address))) = (&user.account, address_of(user)) else { return BTreeSet::new() };
    let texts = [account.user_name.as_str(), account.display_name.as_deref().unwrap_or_default(), address.local()];
    texts.into_iter().flat_map(words).take(MAX_WORDS).collect()
}
