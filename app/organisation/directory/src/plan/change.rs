//! The accounts that a plan is made for, and the change to one of them.

use data_encoding::HEXLOWER;
use postern_core::model::{EmailAddress, EntryStatus, GroupName, Language, SourceEntry, UserId};
use serde_json::json;
use sha2::{Digest as _, Sha256};

use crate::report::{ChangeKind, Person, PlannedChange};

/// The length of a digest, in bytes. Short enough to copy, and too long for people who edit their own entry to match.
const DIGEST_BYTES: usize = 16;

/// What a plan needs to know about an account.
#[derive(Clone, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub struct KnownAccount {
    pub id: UserId,
    /// Normalised.
    pub address: String,
    pub user_name: String,
    /// The login names that the directory gives.
    pub login_names: Vec<String>,
    /// In lower case.
    pub display_name: Option<String>,
    /// Whether the account has signed in, and has an address that it has not verified.
    pub has_unverified_address: bool,
    pub has_role: bool,
    /// Whether it has something that the directory cannot grant, so that only an admin can enable it.
    pub is_privileged: bool,
    /// Whether its entry came back in an earlier run, and no admin has enabled or disabled it.
    pub has_undecided_return: bool,
    /// All its groups.
    pub groups: Vec<GroupName>,
    /// The entry that it follows.
    pub entry: Option<SourceEntry<GroupName>>,
}

impl KnownAccount {
    fn groups_from_directory(&self) -> &[GroupName] {
        self.entry.as_ref().map_or(&[], |entry| &entry.groups)
    }

    pub(super) fn groups_from_admins(&self) -> impl Iterator<Item = &GroupName> {
        self.groups.iter().filter(|group| !self.groups_from_directory().contains(group))
    }
}

/// An administrator's decision that this entry gets the account with this address, or a new one. It names the address,
/// because the entry may have got another since the conflict was shown.
#[derive(Clone, Debug)]
pub struct Resolution {
    pub entry: String,
    pub address: EmailAddress,
}

/// Brings one account in line with an entry.
#[derive(Clone, Debug)]
pub struct Change<'a> {
    /// `None` for a joiner.
    pub account: Option<&'a KnownAccount>,
    pub after: SourceEntry<GroupName>,
    /// What a joiner's user name is derived from.
    pub user_name: Option<String>,
    /// The login names with which a joiner or an adopted account begins.
    pub login_names: Vec<String>,
    /// A joiner's language.
    pub language: Option<Language>,
    /// Whether it carries out a [`Resolution`].
    pub is_resolution: bool,
}

impl Change<'_> {
    /// Returns the entry that the account has followed so far.
    pub fn before(&self) -> Option<&SourceEntry<GroupName>> {
        self.account?.entry.as_ref()
    }

    pub fn kind(&self) -> ChangeKind {
        if self.account.is_none() {
            return ChangeKind::Create;
        }
        let Some(before) = self.before().filter(|before| before.id == self.after.id) else { return ChangeKind::Adopt };
        match (before.is_enabled(), self.after.is_enabled()) {
            (true, false) => ChangeKind::Disable,
            (false, true) if !self.is_privileged_return() => ChangeKind::Enable,
            _ => ChangeKind::Update,
        }
    }

    /// Returns whether a leaver's entry is back, but the account stays disabled.
    pub(super) fn is_privileged_return(&self) -> bool {
        let is_return = self.after.is_enabled() && self.before().is_some_and(|before| !before.is_enabled());
        is_return && self.account.is_some_and(|account| account.is_privileged)
    }

    fn leaves(&self) -> impl Iterator<Item = &GroupName> {
        self.before().into_iter().flat_map(|before| &before.groups).filter(|group| !self.after.groups.contains(group))
    }

    /// Returns whether it disables an account or takes a group from one that is enabled.
    pub fn takes_access(&self) -> bool {
        match self.kind() {
            ChangeKind::Disable => true,
            ChangeKind::Update => {
                self.after.is_enabled() && !self.is_privileged_return() && self.leaves().next().is_some()
            }
            ChangeKind::Adopt | ChangeKind::Enable | ChangeKind::Create | ChangeKind::LoginName => false,
        }
    }

    /// Returns whether it disables an account because its entry says so, rather than because it is missing.
    pub(super) fn disables_explicitly(&self) -> bool {
        self.kind() == ChangeKind::Disable && self.after.status == EntryStatus::Disabled
    }

    /// Sorts changes that take access first, then by kind and by address.
    pub(super) fn sort_key(&self) -> (bool, ChangeKind, Option<String>, String) {
        (!self.takes_access(), self.kind(), self.address(), self.after.id.clone())
    }

    fn address(&self) -> Option<String> {
        let current = self.account.map(|account| account.address.clone());
        current.or_else(|| self.after.address.as_ref().map(EmailAddress::normalized))
    }

    pub fn person(&self) -> Person {
        Person {
            entry: self.after.id.clone(),
            dn: self.after.dn.clone(),
            name: self.after.display_name.clone(),
            address: self.address(),
            account: self.account.map(|account| account.id.to_string()),
        }
    }

    pub(super) fn describe(&self) -> PlannedChange {
        let has_group = |group: &GroupName| self.account.is_some_and(|account| account.groups.contains(group));
        let name = self.after.display_name.as_deref().map(str::to_lowercase);

        let proposed = self.account.and_then(|account| self.after.proposed_address(&account.address));
        let is_new = |address: &&EmailAddress| self.before().and_then(|it| it.address.as_ref()) != Some(address);
        let login_name = self.account.and_then(|it| self.login_names.iter().find(|name| **name != it.user_name));

        PlannedChange {
            kind: self.kind(),
            person: self.person(),
            is_disabled: self.after.status == EntryStatus::Disabled,
            is_missing: self.after.status == EntryStatus::Missing,
            joins: self.after.groups.iter().filter(|group| !has_group(group)).map(ToString::to_string).collect(),
            leaves: self.leaves().map(ToString::to_string).collect(),
            is_renamed: name.is_some() && self.account.is_some_and(|account| account.display_name != name),
            proposed_address: proposed.filter(is_new).map(ToString::to_string),
            login_name: login_name.cloned(),
            login_name_holder: None,
        }
    }
}

/// Gives an account a login name of its entry, or drops an old one. It is separate from the account's [`Change`],
/// because either may have to wait while the other must not.
#[derive(Clone, Debug)]
pub struct LoginNameChange {
    /// Has no account for a joiner of the same run.
    pub person: Person,
    pub name: String,
    /// Whether the account loses the name, rather than gets it.
    pub is_dropped: bool,
    /// The address of the account that answers to the name so far.
    pub(super) holder: Option<String>,
}

impl LoginNameChange {
    pub(super) fn describe(&self) -> PlannedChange {
        PlannedChange {
            kind: ChangeKind::LoginName,
            person: self.person.clone(),
            is_disabled: false,
            is_missing: false,
            joins: Vec::new(),
            leaves: Vec::new(),
            is_renamed: false,
            proposed_address: None,
            login_name: (!self.is_dropped).then(|| self.name.clone()),
            login_name_holder: self.holder.clone(),
        }
    }
}

/// Returns a hash of what these changes do to access. That includes the address of a new account, whose reader gets it.
/// It leaves out display names and proposed addresses: whoever edits their own entry could keep changing those, to void
/// the confirmation that takes their access. For the same reason, a change that takes access counts only for what it takes.
pub(super) fn digest(changes: &[Change<'_>], names: &[LoginNameChange]) -> String {
    let effect = |change: &Change<'_>| {
        let Change { account, after, login_names, .. } = change;
        let owner = account.map(|account| account.id.to_string()).or_else(|| change.address());
        match change.kind() {
            ChangeKind::Disable => json!([owner, after.id]),
            _ if change.takes_access() => json!([owner, after.id, change.leaves().collect::<Vec<_>>()]),
            _ => json!([owner, after.id, after.status, after.groups, login_names]),
        }
        .to_string()
    };
    let mut effects: Vec<String> = changes.iter().map(effect).collect();
    effects.extend(names.iter().map(|it| json!([it.person.entry, it.person.address, it.name]).to_string()));
    effects.sort();
    HEXLOWER.encode(&Sha256::digest(effects.concat())[..DIGEST_BYTES])
}
