//! The report of a run, which shows admins what the run has changed or would change.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The maximum number of items in each list of a stored report.
const MAX_STORED_ITEMS: usize = 500;

/// The maximum size of each of these lists as JSON, in bytes.
const MAX_STORED_BYTES: usize = 256 * 1024;

/// What a run has done, or would do. The lists of a stored report end after 500 items, but `counts` is complete.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = DirectoryReport)]
pub struct Report {
    /// Whether nothing was applied, because the run was a preview.
    pub is_preview: bool,
    /// Why changes are waiting for an administrator's confirmation, if they are.
    pub hold: Option<Hold>,
    /// A hash of the changes in `waiting`. A confirmation includes it, so that only the changes that the administrator
    /// has seen are applied. Null if no changes are waiting.
    pub digest: Option<String>,
    pub counts: Counts,
    /// The names of the groups that the run creates in Postern, because they are mapped from the directory and did not
    /// exist yet.
    pub new_groups: Vec<String>,
    /// The changes that were applied, or that a run would apply. Those that take access away come first.
    pub changes: Vec<PlannedChange>,
    /// The changes that need an administrator's confirmation, in the same order.
    pub waiting: Vec<PlannedChange>,
    /// The entries that could not be linked to an account, because of a conflict over their email address.
    pub conflicts: Vec<Conflict>,
    /// The entries that were skipped, wholly or in part.
    pub problems: Vec<EntryProblem>,
    /// The accounts whose directory entry has a different email address from the account.
    pub proposals: Vec<Proposal>,
}

/// Why changes wait for an administrator.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
#[schema(as = DirectoryHold)]
pub enum Hold {
    /// No run has been confirmed yet.
    FirstRun,
    /// The search has found nobody with a stable id.
    Empty,
    /// The settings that select people and groups have changed, and somebody would get access.
    NewSettings,
    /// More than 5 people, and more than a tenth of the enabled people from the directory, would be disabled or lose a
    /// group. People whose entries are clearly locked or expired do not count.
    MassChange,
    /// More than 5 leavers would be enabled again, and they are more than a tenth of the enabled people from the
    /// directory.
    MassReturn,
}

impl Hold {
    /// Returns whether changes of every kind wait, including the creation of the mapped groups.
    pub const fn holds_everything(self) -> bool {
        matches!(self, Self::FirstRun | Self::Empty)
    }
}

/// The lengths of the lists of a report.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = DirectoryCounts)]
pub struct Counts {
    pub changes: ChangeCounts,
    pub waiting: ChangeCounts,
    pub conflicts: usize,
    pub problems: usize,
    pub proposals: usize,
}

/// How many changes there are of each kind.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = DirectoryChangeCounts)]
pub struct ChangeCounts {
    pub disable: usize,
    pub adopt: usize,
    pub update: usize,
    pub enable: usize,
    pub create: usize,
    pub login_name: usize,
}

impl ChangeCounts {
    fn of(changes: &[PlannedChange]) -> Self {
        let count = |kind| changes.iter().filter(|change| change.kind == kind).count();
        Self {
            disable: count(ChangeKind::Disable),
            adopt: count(ChangeKind::Adopt),
            update: count(ChangeKind::Update),
            enable: count(ChangeKind::Enable),
            create: count(ChangeKind::Create),
            login_name: count(ChangeKind::LoginName),
        }
    }

    /// Returns the kinds that occur, each with its number of changes, in the order of [`ChangeKind`].
    pub fn by_kind(self) -> impl Iterator<Item = (ChangeKind, usize)> {
        let kinds = [
            (ChangeKind::Disable, self.disable),
            (ChangeKind::Adopt, self.adopt),
            (ChangeKind::Update, self.update),
            (ChangeKind::Enable, self.enable),
            (ChangeKind::Create, self.create),
            (ChangeKind::LoginName, self.login_name),
        ];
        kinds.into_iter().filter(|(_, count)| *count > 0)
    }

    /// Returns the number of changes of all kinds.
    pub const fn total(self) -> usize {
        self.disable + self.adopt + self.update + self.enable + self.create + self.login_name
    }
}

/// A person in a report: their directory entry and, if they have one, their account.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = DirectoryPerson)]
pub struct Person {
    /// The entry's stable id. Empty if the entry has none.
    pub entry: String,
    /// The entry's distinguished name.
    pub dn: String,
    /// The person's display name in the directory.
    pub name: Option<String>,
    /// The account's email address, or the entry's address if there is no account.
    pub address: Option<String>,
    /// The account's id.
    pub account: Option<String>,
}

/// A change to one account.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = DirectoryChange)]
pub struct PlannedChange {
    pub kind: ChangeKind,
    pub person: Person,
    /// Whether the entry says that it is disabled, or has expired.
    pub is_disabled: bool,
    /// Whether the search no longer returns the entry.
    pub is_missing: bool,
    /// The groups that the account joins.
    pub joins: Vec<String>,
    /// The groups that the account leaves.
    pub leaves: Vec<String>,
    /// Whether the account's display name changes to the name in `person`.
    pub is_renamed: bool,
    /// The entry's new email address. The account keeps its own address until its owner or an administrator confirms
    /// the new one.
    pub proposed_address: Option<String>,
    /// The account's new login name for RADIUS. If this is null in a change of the kind `login-name`, the account loses
    /// an old login name.
    pub login_name: Option<String>,
    /// The email address of the account that currently has `login_name`, and would lose it.
    pub login_name_holder: Option<String>,
}

impl PlannedChange {
    /// Returns whether this change removes a login name that the account's entry no longer has.
    pub fn drops_login_name(&self) -> bool {
        self.kind == ChangeKind::LoginName && self.login_name.is_none()
    }
}

/// The main effect of a change. The kinds are listed in the order in which a run applies them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
#[schema(as = DirectoryChangeKind)]
pub enum ChangeKind {
    /// The account is disabled, because its entry is disabled or missing.
    Disable,
    /// An existing account is linked to the entry.
    Adopt,
    /// The account's groups, display name or proposed address change, or the entry has moved within the directory.
    Update,
    /// The account is enabled again, because its entry is back.
    Enable,
    /// An invited account is created for a person who is new in the directory.
    Create,
    /// The account's login name for RADIUS changes.
    LoginName,
}

/// An entry that could not be linked to an account, because of a conflict over the email address in `person`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = DirectoryConflict)]
pub struct Conflict {
    pub kind: ConflictKind,
    pub person: Person,
}

/// Why an entry cannot automatically get a new account or be linked to an existing one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
#[schema(as = DirectoryConflictKind)]
pub enum ConflictKind {
    /// The account with the address has a role.
    HasRole,
    /// The account with this address was linked to another entry, which is no longer in the directory.
    Recreated,
    /// Several entries have the address.
    SharedAddress,
    /// The account with the address has not verified it.
    UnverifiedAddress,
    /// The account with this address is already linked to another entry.
    AddressTaken,
    /// The address used to belong to an account, and is still reserved for that account.
    AddressReserved,
}

impl ConflictKind {
    /// Returns whether an administrator can link the entry anyway.
    pub const fn is_resolvable(self) -> bool {
        !matches!(self, Self::AddressTaken | Self::AddressReserved)
    }

    /// Returns a message in the current language that explains the conflict and how to resolve it.
    pub fn message(self) -> String {
        match self {
            Self::HasRole => t!("directory-conflict-has-role"),
            Self::Recreated => t!("directory-conflict-recreated"),
            Self::SharedAddress => t!("directory-conflict-shared-address"),
            Self::UnverifiedAddress => t!("directory-conflict-unverified-address"),
            Self::AddressTaken => t!("directory-conflict-address-taken"),
            Self::AddressReserved => t!("directory-conflict-address-reserved"),
        }
    }
}

/// An entry that could not be applied to its account, or only in part. The entry does not count as missing from the
/// directory.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = DirectoryProblem)]
pub struct EntryProblem {
    pub kind: EntryProblemKind,
    pub person: Person,
}

/// What is wrong with an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
#[schema(as = DirectoryProblemKind)]
pub enum EntryProblemKind {
    /// The directory has disabled an administrator's account, and no permanent administrator (one without an end date)
    /// is left.
    NoAdministrator,
    /// The entry of the last administrator is missing. The account loses its mapped groups, but stays enabled.
    LastAdministrator,
    /// The person is back in the directory, but their account stays disabled until an administrator enables it. This is
    /// because the account has rights that did not come from the directory.
    AwaitsEnabling,
    /// The change was not applied, because the account or the address changed during the run, or the account's record
    /// cannot be read.
    NotApplied,
    /// The entry has no stable id.
    NoId,
    /// Different entries have the same id.
    DuplicateId,
    /// An account can be in at most 32 groups, so it has not joined all of its entry's groups.
    TooManyGroups,
    /// The entry has no valid email address, so no account is created for it. An account that is already linked to the
    /// entry stays linked.
    NoAddress,
    /// The entry's display name is invalid, and is ignored.
    InvalidName,
    /// Another entry has the same user name, so the account cannot use that name over RADIUS.
    LoginNameUnavailable,
    /// A lock or a date in the entry is ambiguous or malformed, so the person counts as disabled.
    UnclearExpiry,
}

impl EntryProblemKind {
    /// Returns a message in the current language that explains the problem and how to fix it.
    pub fn message(self) -> String {
        match self {
            Self::NoAdministrator => t!("directory-problem-no-administrator"),
            Self::LastAdministrator => t!("directory-problem-last-administrator"),
            Self::AwaitsEnabling => t!("directory-problem-awaits-enabling"),
            Self::NotApplied => t!("directory-problem-not-applied"),
            Self::NoId => t!("directory-problem-no-id"),
            Self::DuplicateId => t!("directory-problem-duplicate-id"),
            Self::TooManyGroups => t!("directory-problem-too-many-groups"),
            Self::NoAddress => t!("directory-problem-no-address"),
            Self::InvalidName => t!("directory-problem-invalid-name"),
            Self::LoginNameUnavailable => t!("directory-problem-login-name"),
            Self::UnclearExpiry => t!("directory-problem-unclear-expiry"),
        }
    }
}

/// An email address from the directory that differs from the account's address. It takes effect only when the account's
/// owner or an administrator confirms it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = DirectoryProposal)]
pub struct Proposal {
    pub person: Person,
    /// The email address in the directory entry.
    pub address: String,
}

impl Report {
    /// Returns the report's problem about the last administrator having left the directory, if there is one. The
    /// administrator's account may be either disabled or still enabled.
    pub fn departed_administrator(&self) -> Option<&EntryProblem> {
        let kinds = [EntryProblemKind::NoAdministrator, EntryProblemKind::LastAdministrator];
        self.problems.iter().find(|problem| kinds.contains(&problem.kind))
    }

    /// Sets `counts` from the lists.
    pub(super) fn count(&mut self) {
        self.counts = Counts {
            changes: ChangeCounts::of(&self.changes),
            waiting: ChangeCounts::of(&self.waiting),
            conflicts: self.conflicts.len(),
            problems: self.problems.len(),
            proposals: self.proposals.len(),
        };
    }

    /// Returns a copy that is small enough to store.
    pub(super) fn shortened(&self) -> Self {
        Self {
            is_preview: self.is_preview,
            hold: self.hold,
            digest: self.digest.clone(),
            counts: self.counts,
            new_groups: first_items(&self.new_groups),
            changes: first_items(&self.changes),
            waiting: first_items(&self.waiting),
            conflicts: first_items(&self.conflicts),
            problems: first_items(&self.problems),
            proposals: first_items(&self.proposals),
        }
    }
}

fn first_items<T: Clone + Serialize>(items: &[T]) -> Vec<T> {
    let mut bytes = 0;
    let fits = |item: &&T| {
        bytes += serde_json::to_vec(item).map_or(MAX_STORED_BYTES, |json| json.len());
        bytes < MAX_STORED_BYTES
    };
    items.iter().take(MAX_STORED_ITEMS).take_while(fits).cloned().collect()
}
