//! Validates the entries that were read from a directory. An invalid entry does not stop the others from being used.

use std::collections::hash_map::Entry as Slot;
use std::collections::{HashMap, HashSet};
use std::ops::Range;

use postern_core::model::{EmailAddress, GroupName, Language, SourceEntry, Timestamp, normalized_login_name};
use postern_identity::accounts::checked_display_name;

use super::change::KnownAccount;
use crate::read_error::{ReadError, ReadErrorKind};
use crate::reader::{Entry, id_attribute};
use crate::report::{EntryProblem, EntryProblemKind, Person};
use crate::text::printable;

/// The maximum length of a stable id, in bytes. A UUID has 36.
const MAX_ID_BYTES: usize = 128;

/// How many characters of a distinguished name or a user name are kept.
const MAX_NAME_CHARS: usize = 255;

/// A directory entry after validation, with its invalid values removed.
#[derive(PartialEq, Eq)]
pub(super) struct CheckedEntry {
    pub id: String,
    pub dn: String,
    pub user_name: Option<String>,
    principal_name: Option<String>,
    pub display_name: Option<String>,
    pub has_invalid_name: bool,
    pub addresses: Vec<EmailAddress>,
    pub language: Option<Language>,
    is_locked: bool,
    enabled_period: Option<Range<Timestamp>>,
    /// Sorted, without duplicates.
    pub groups: Vec<GroupName>,
}

impl CheckedEntry {
    /// Validates an entry. The resulting `id` is empty if the entry has no valid id.
    fn new(entry: Entry) -> Self {
        let is_valid_id = |id: &String| id.len() <= MAX_ID_BYTES && id.bytes().all(|byte| byte.is_ascii_graphic());
        let display_name = checked_display_name(entry.display_name.as_deref().unwrap_or_default());
        let enabled_period = entry.enabled_period();

        let mut groups = entry.groups;
        groups.sort();
        groups.dedup();

        Self {
            id: entry.id.filter(is_valid_id).unwrap_or_default(),
            dn: printable(&entry.dn, MAX_NAME_CHARS),
            user_name: entry.user_name.map(|name| printable(&name, MAX_NAME_CHARS)),
            principal_name: entry.principal_name.map(|name| printable(&name, MAX_NAME_CHARS)),
            has_invalid_name: display_name.is_err(),
            display_name: display_name.unwrap_or_default(),
            addresses: entry.addresses.iter().filter_map(|address| address.parse().ok()).collect(),
            language: entry.language,
            is_locked: entry.is_disabled,
            enabled_period,
            groups,
        }
    }

    pub fn is_enabled(&self, now: Timestamp) -> bool {
        self.enabled_period.as_ref().is_some_and(|period| period.contains(&now))
    }

    /// Returns whether the entry is locked, or has dates that disable it at every time from `earliest` to `latest`.
    pub fn is_surely_disabled(&self, earliest: Timestamp, latest: Timestamp) -> bool {
        self.is_locked || self.enabled_period.as_ref().is_some_and(|it| it.end <= earliest || latest < it.start)
    }

    /// Returns the entry's address that matches the account's address, or the entry's first address if none matches.
    pub fn address_for(&self, account: &KnownAccount) -> Option<&EmailAddress> {
        self.addresses.iter().find(|address| address.normalized() == account.address).or(self.addresses.first())
    }

    /// Returns the entry's user name as a login name, or `None` if it contains `@` or a backslash. Such a name could
    /// pass for somebody else's email address or `DOMAIN\name`.
    pub fn login_name(&self) -> Option<String> {
        let name = self.user_name.as_ref().filter(|name| !name.is_empty() && !name.contains(['@', '\\']))?;
        Some(normalized_login_name(name))
    }

    /// Returns the principal name as a login name, if it has the form `name@domain`.
    pub fn principal_name(&self) -> Option<String> {
        let name = self.principal_name.as_ref().filter(|name| name.contains('@') && !name.contains('\\'))?;
        Some(normalized_login_name(name))
    }

    /// Returns the names by which RADIUS clients know the person.
    pub fn login_names(&self) -> Vec<String> {
        self.login_name().into_iter().chain(self.principal_name()).collect()
    }

    pub fn person(&self, account: Option<&KnownAccount>) -> Person {
        let address = account.map(|account| account.address.clone());
        Person {
            entry: self.id.clone(),
            dn: self.dn.clone(),
            name: self.display_name.clone(),
            address: address.or_else(|| self.addresses.first().map(EmailAddress::normalized)),
            account: account.map(|account| account.id.to_string()),
        }
    }
}

/// Whether the entry that an account is linked to was found when the directory was read.
pub(super) enum Presence<'a> {
    Found(&'a CheckedEntry),
    /// The directory returned the entry, but its id is missing or shared with another entry. The value is the unusable
    /// entry with the same distinguished name as the account's entry, if there is one.
    Unusable(Option<&'a CheckedEntry>),
    Missing,
}

/// All entries from one complete read of the directory, after validation.
#[derive(Default)]
pub struct Entries {
    by_id: HashMap<String, CheckedEntry>,
    /// The ids that occur on more than one entry.
    duplicate_ids: HashSet<String>,
    /// The entries whose id is missing or not unique, by distinguished name.
    unusable: HashMap<String, CheckedEntry>,
    pub(super) problems: Vec<EntryProblem>,
}

impl Entries {
    pub fn new(entries: Vec<Entry>) -> Self {
        let mut checked = Self::default();
        for entry in entries {
            let is_only_unclear = entry.has_unclear_status && !entry.is_disabled;
            let entry = CheckedEntry::new(entry);
            if is_only_unclear {
                checked
                    .problems
                    .push(EntryProblem { kind: EntryProblemKind::UnclearExpiry, person: entry.person(None) });
            }
            checked.insert(entry);
        }
        let duplicates = checked.duplicate_ids.iter().filter_map(|id| checked.by_id.remove(id));
        checked.unusable.extend(duplicates.map(|entry| (entry.dn.clone(), entry)));
        checked
    }

    fn insert(&mut self, entry: CheckedEntry) {
        if entry.id.is_empty() {
            self.problems.push(EntryProblem { kind: EntryProblemKind::NoId, person: entry.person(None) });
            self.unusable.insert(entry.dn.clone(), entry);
            return;
        }

        match self.by_id.entry(entry.id.clone()) {
            Slot::Vacant(slot) => drop(slot.insert(entry)),
            // A paged search can return an entry twice.
            Slot::Occupied(slot) if *slot.get() == entry => {}
            Slot::Occupied(_) => {
                self.problems.push(EntryProblem { kind: EntryProblemKind::DuplicateId, person: entry.person(None) });
                self.duplicate_ids.insert(entry.id.clone());
                self.unusable.insert(entry.dn.clone(), entry);
            }
        }
    }

    /// Checks that the ids stored with the accounts come from the same directory attribute as the ids that were just
    /// read.
    ///
    /// # Errors
    /// Fails if an account was linked by a different attribute. A plan would mistake that account's owner for a leaver,
    /// and their entry for a joiner.
    pub fn check_id_attribute(&self, accounts: &[KnownAccount]) -> Result<(), ReadError> {
        let Some(current) = self.by_id.keys().next().map(|id| id_attribute(id)) else { return Ok(()) };

        let mut linked_by = accounts.iter().flat_map(|it| &it.entry).map(|entry| id_attribute(&entry.id));
        match linked_by.find(|attribute| *attribute != current) {
            Some(earlier) => Err(ReadError::new(ReadErrorKind::IdAttributeChanged, earlier.unwrap_or_default())),
            None => Ok(()),
        }
    }

    /// Returns whether no entry is usable.
    pub(super) fn is_empty(&self) -> bool {
        self.by_id.is_empty()
    }

    pub(super) fn find(&self, followed: &SourceEntry<GroupName>) -> Presence<'_> {
        if let Some(entry) = self.by_id.get(&followed.id) {
            return Presence::Found(entry);
        }

        let namesake = self.unusable.get(&followed.dn);
        if self.duplicate_ids.contains(&followed.id) || namesake.is_some_and(|entry| entry.id.is_empty()) {
            Presence::Unusable(namesake)
        } else {
            Presence::Missing
        }
    }

    /// Returns the entries that are enabled, in no particular order.
    pub(super) fn enabled(&self, now: Timestamp) -> impl Iterator<Item = &CheckedEntry> {
        self.by_id.values().filter(move |entry| entry.is_enabled(now))
    }

    /// Returns the entries that are not linked to any account, in no particular order.
    pub(super) fn unlinked(&self, accounts: &[KnownAccount]) -> impl Iterator<Item = &CheckedEntry> {
        let linked: HashSet<&str> = accounts.iter().flat_map(|it| &it.entry).map(|entry| entry.id.as_str()).collect();
        self.by_id.values().filter(move |entry| !linked.contains(entry.id.as_str()))
    }
}
