//! What the planner knows about an account, and the changes that it can plan for that account.

use data_encoding::HEXLOWER;
use postern_core::model::{EmailAddress, EntryStatus, GroupName, Language, SourceEntry, UserId};
use serde_json::json;
use sha2::{Digest as _, Sha256};

use crate::report::{ChangeKind, Person, PlannedChange};

/// The length of a plan's digest, in bytes. It is short enough to copy by hand, but long enough that nobody can edit
/// their own directory entry until a different plan has the same digest.
const DIGEST_BYTES: usize = 16;

/// What a plan needs to know about an account.
#[derive(Clone, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub struct KnownAccount {
    pub id: UserId,
    /// The account's email address, normalised.
    pub address: String,
    pub user_name: String,
    /// The names for signing in over RADIUS that the account has received from the directory.
    pub login_names: Vec<String>,
    /// The display name, in lower case.
    pub display_name: Option<String>,
    /// Whether the owner has signed in before, but has not verified the account's current email address.
    pub has_unverified_address: bool,
    pub has_role: bool,
    /// Whether the account has rights that the directory cannot grant. Once such an account is disabled, only an admin
    /// can enable it again.
    pub is_privileged: bool,
    /// Whether the account is waiting for an admin to decide about enabling it. An earlier run found that the person is
    /// back in the directory, but did not enable the account.
    pub has_undecided_return: bool,
    /// All the account's groups, whether they came from the directory or from an admin.
    pub groups: Vec<GroupName>,
    /// The directory entry that the account is linked to, as last stored.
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

/// An administrator's decision on a conflict: link `entry` to the account that has `address`, or create an account if
/// there is none. The address is part of the decision because the entry's address may have changed since the
/// administrator saw the conflict.
#[derive(Clone, Debug)]
pub struct Resolution {
    pub entry: String,
    pub address: EmailAddress,
}

/// A planned change that creates or updates one account so that it matches a directory entry.
#[derive(Clone, Debug)]
pub struct Change<'a> {
    /// The account to change, or `None` if the change creates an account.
    pub account: Option<&'a KnownAccount>,
    pub after: SourceEntry<GroupName>,
    /// The name from which a new account's user name is derived.
    pub user_name: Option<String>,
    /// The login names that the account gets when it is created or first linked to the entry.
    pub login_names: Vec<String>,
    /// The language of a new account.
    pub language: Option<Language>,
    /// Whether this change carries out a [`Resolution`].
    pub is_resolution: bool,
    /// Whether the entry is disabled beyond doubt, and not merely by an unclear value or by a clock that may be wrong.
    pub(super) is_surely_disabled: bool,
}

impl Change<'_> {
    /// Returns the stored copy of the account's directory entry from before this change. Returns `None` if the account
    /// is new or was not linked.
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

    /// Returns whether a leaver's entry is enabled again, but their account is privileged and therefore stays disabled.
    pub(super) fn is_privileged_return(&self) -> bool {
        let is_return = self.after.is_enabled() && self.before().is_some_and(|before| !before.is_enabled());
        is_return && self.account.is_some_and(|account| account.is_privileged)
    }

    fn leaves(&self) -> impl Iterator<Item = &GroupName> {
        self.before().into_iter().flat_map(|before| &before.groups).filter(|group| !self.after.groups.contains(group))
    }

    fn joins(&self) -> impl Iterator<Item = &GroupName> {
        self.after.groups.iter().filter(|group| self.account.is_none_or(|account| !account.groups.contains(group)))
    }

    /// Returns whether this change may have to wait for an administrator's confirmation.
    pub(super) const fn can_be_held(&self) -> bool {
        !self.is_resolution && !self.is_surely_disabled
    }

    /// Returns whether this change creates or enables an account, or adds an enabled account to a group. An adoption
    /// does not count, because it always waits for a confirmation.
    pub(super) fn gives_access(&self) -> bool {
        match self.kind() {
            ChangeKind::Create | ChangeKind::Enable => true,
            ChangeKind::Update => self.after.is_enabled() && self.joins().next().is_some(),
            ChangeKind::Adopt | ChangeKind::Disable | ChangeKind::LoginName => false,
        }
    }

    /// Returns whether this change disables an account, or removes an enabled account from a group.
    pub fn takes_access(&self) -> bool {
        match self.kind() {
            ChangeKind::Disable => true,
            ChangeKind::Update => {
                self.after.is_enabled() && !self.is_privileged_return() && self.leaves().next().is_some()
            }
            ChangeKind::Adopt | ChangeKind::Enable | ChangeKind::Create | ChangeKind::LoginName => false,
        }
    }

    /// Returns whether this change disables an account because its entry is marked as disabled, rather than because the
    /// entry is missing.
    pub(super) fn disables_explicitly(&self) -> bool {
        self.kind() == ChangeKind::Disable && self.after.status == EntryStatus::Disabled
    }

    /// Returns the key for sorting changes. Changes that take access away come first, and the rest of the order is by
    /// kind and then by address.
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
        let name = self.after.display_name.as_deref().map(str::to_lowercase);

        let proposed = self.account.and_then(|account| self.after.proposed_address(&account.address));
        let is_new = |address: &&EmailAddress| self.before().and_then(|it| it.address.as_ref()) != Some(address);
        let login_name = self.account.and_then(|it| self.login_names.iter().find(|name| **name != it.user_name));

        PlannedChange {
            kind: self.kind(),
            person: self.person(),
            is_disabled: self.after.status == EntryStatus::Disabled,
            is_missing: self.after.status == EntryStatus::Missing,
            joins: self.joins().map(ToString::to_string).collect(),
            leaves: self.leaves().map(ToString::to_string).collect(),
            is_renamed: name.is_some() && self.account.is_some_and(|account| account.display_name != name),
            proposed_address: proposed.filter(is_new).map(ToString::to_string),
            login_name: login_name.cloned(),
            login_name_holder: None,
        }
    }
}

/// Gives an account one of its entry's login names, or removes an old login name. This is separate from the account's
/// [`Change`], because one of the two may need confirmation while the other must be applied at once.
#[derive(Clone, Debug)]
pub struct LoginNameChange {
    /// Whose login name changes. `person.account` is `None` if the same run has yet to create the account.
    pub person: Person,
    pub name: String,
    /// Whether the account loses the name, rather than gets it.
    pub is_dropped: bool,
    /// The email address of the account that currently has this login name, if any.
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

/// Returns a hash of how these changes affect access. An administrator's confirmation applies only while the hash stays
/// the same.
///
/// The hash includes the address of a new account, because whoever reads that mailbox gets the account. It leaves out
/// display names and proposed addresses. Otherwise somebody who is about to lose access could keep editing their own
/// entry, and so invalidate every confirmation. For the same reason, if a change takes access away, only what it takes
/// away is hashed.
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
