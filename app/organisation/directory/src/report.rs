//! What admins see of a plan.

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
    /// Why changes are held.
    pub hold: Option<Hold>,
    /// Identifies the changes in `waiting`, so that a confirmation applies no others. Null if there are none.
    pub digest: Option<String>,
    pub counts: Counts,
    /// The mapped groups that did not exist, and that a run creates.
    pub new_groups: Vec<String>,
    /// The changes that were applied, or that a run would apply. Those that take access away come first.
    pub changes: Vec<PlannedChange>,
    /// The changes that need an administrator's confirmation, in the same order.
    pub waiting: Vec<PlannedChange>,
    /// The entries that get no account, because of their address.
    pub conflicts: Vec<Conflict>,
    /// The entries that were skipped, wholly or in part.
    pub problems: Vec<EntryProblem>,
    /// The accounts whose address differs from that of their entry.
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
    /// More than 5 people, and more than a tenth, would be disabled or lose a group.
    MassChange,
    /// As many leavers would be enabled again.
    MassReturn,
}

impl Hold {
    /// Returns whether all changes wait, including the creation of the mapped groups.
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
    #[serde(default)]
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

/// An entry, and the account that it is about.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = DirectoryPerson)]
pub struct Person {
    /// The entry's stable id. Empty if it has none.
    pub entry: String,
    /// The entry's distinguished name.
    pub dn: String,
    /// The entry's name for the person.
    pub name: Option<String>,
    /// The account's address, or else the entry's.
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
    /// The groups that it leaves.
    pub leaves: Vec<String>,
    /// Whether it gets the name in `person` instead of its own.
    pub is_renamed: bool,
    /// The address that the directory proposes from now on.
    pub proposed_address: Option<String>,
    /// The account's new name over RADIUS. A change of the kind `login-name` without one drops the old name.
    pub login_name: Option<String>,
    /// The address of the account that loses that name.
    pub login_name_holder: Option<String>,
}

impl PlannedChange {
    /// Returns whether the account stops answering to the name that its entry had.
    pub fn drops_login_name(&self) -> bool {
        self.kind == ChangeKind::LoginName && self.login_name.is_none()
    }
}

/// The main effect of a change, in the order in which a run applies them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
#[schema(as = DirectoryChangeKind)]
pub enum ChangeKind {
    /// A leaver.
    Disable,
    /// An existing account follows the entry from now on.
    Adopt,
    /// The groups, the name, the proposed address or the entry's place change.
    Update,
    /// A leaver is back.
    Enable,
    /// A joiner gets an invited account.
    Create,
    /// The name to which the account answers over RADIUS changes.
    LoginName,
}

/// An entry that gets no account, because of the address in `person`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = DirectoryConflict)]
pub struct Conflict {
    pub kind: ConflictKind,
    pub person: Person,
}

/// Why an entry can neither have nor adopt an account without a decision.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
#[schema(as = DirectoryConflictKind)]
pub enum ConflictKind {
    /// The account with the address has a role.
    HasRole,
    /// The account with the address has followed another entry, which is gone.
    Recreated,
    /// Several entries have the address.
    SharedAddress,
    /// The account with the address has not verified it.
    UnverifiedAddress,
    /// The account with the address follows another entry.
    AddressTaken,
    /// The address is reserved for the account that had it.
    AddressReserved,
}

impl ConflictKind {
    /// Returns whether an administrator can link the entry anyway.
    pub const fn is_resolvable(self) -> bool {
        !matches!(self, Self::AddressTaken | Self::AddressReserved)
    }

    /// Returns what is wrong and what helps, in the current language.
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

/// An entry that was skipped, wholly or in part, or that its account differs from. It still counts as present.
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
    /// The directory has disabled the account, and nobody without an end date can administer the portal.
    NoAdministrator,
    /// The entry of the last administrator is missing. The account loses its mapped groups, but stays enabled.
    LastAdministrator,
    /// The entry is back, but the account has more than the directory gives, so an administrator must enable it.
    AwaitsEnabling,
    /// The account or the address has changed during the run, or its record cannot be read.
    NotApplied,
    /// The entry has no stable id.
    NoId,
    /// Different entries have the same id.
    DuplicateId,
    /// The account gets only as many groups as make 32.
    TooManyGroups,
    /// The entry has no valid email address, so it gets no account. One that it has already still follows it.
    NoAddress,
    /// The name is not used.
    InvalidName,
    /// Another entry has the same user name, so the account does not answer to it over RADIUS.
    #[serde(alias = "different-user-name")]
    LoginNameUnavailable,
    /// An expiry is ambiguous or malformed, so it does not end access.
    UnclearExpiry,
}

impl EntryProblemKind {
    /// Returns what is wrong and what helps, in the current language.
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

/// An address that takes effect only when the owner or an administrator confirms it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = DirectoryProposal)]
pub struct Proposal {
    pub person: Person,
    /// The directory's address.
    pub address: String,
}

impl Report {
    /// Returns the last administrator if they have left, whether or not their account is disabled.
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
