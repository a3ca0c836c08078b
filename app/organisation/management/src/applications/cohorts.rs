//! Applies access rules to everybody in the list of people, without evaluating the rules separately for each person.
//!
//! A *cohort* is a set of people whom the given rules treat alike: they appear in the same member lists of the rules,
//! and their accounts have the same state and level. The rules are evaluated only for the first person in each cohort.
//! Finding a person's cohort takes a few lookups and no allocation.
//!
//! The maps use a fast hash without a secret key. That is safe because their keys come from the rules, and so cannot be
//! chosen by an attacker.

use postern_applications::rules::{Member, Requirement};
use postern_applications::{Groups, Principal};
use postern_core::model::{GroupId, Timestamp, UserId};
use postern_core::rules::AllowListEntry;
use postern_identity::Backend;
use postern_identity::people::{LifecycleState, PersonRow};
use rustc_hash::FxHashMap;

/// Identifies a cohort. It holds every fact about a person that can affect the result of evaluating the rules.
#[derive(Clone, Default, PartialEq, Eq, Hash)]
struct CohortKey {
    is_invited: bool,
    level: u8,
    has_authenticator: bool,
    /// The indices of the rules' member lists that name the person or one of their groups, sorted.
    named_in: Vec<usize>,
    /// The index in `MemberIndex::domains` of the person's email domain. It is kept apart from `named_in`, because a
    /// domain admits a person only if they have recently entered an email code.
    domain: Option<usize>,
}

/// Maps each group, account and address that the rules name to the indices of the member lists that contain it.
#[derive(Default)]
struct MemberIndex<'a> {
    groups: FxHashMap<GroupId, Vec<usize>>,
    accounts: FxHashMap<UserId, Vec<usize>>,
    addresses: FxHashMap<&'a str, Vec<usize>>,
    domains: Vec<&'a AllowListEntry>,
}

impl<'a> MemberIndex<'a> {
    fn insert(&mut self, list: usize, member: &'a Member, groups: &Groups) {
        match member {
            Member::Everyone => {}
            Member::Account(id) => self.accounts.entry(*id).or_default().push(list),
            Member::Group(name) => {
                if let Some(group) = groups.find(name) {
                    self.groups.entry(group.id).or_default().push(list);
                }
            }
            Member::Listed(AllowListEntry::Address(address)) => {
                self.addresses.entry(address.as_str()).or_default().push(list);
            }
            Member::Listed(domain @ AllowListEntry::Domain(_)) => {
                if !self.domains.contains(&domain) {
                    self.domains.push(domain);
                }
            }
        }
    }

    /// Writes the person's cohort into `key`, reusing its memory. `address` must be normalised.
    fn classify(&self, id: UserId, address: &str, row: &PersonRow, key: &mut CohortKey) {
        key.is_invited = row.standing.state == LifecycleState::Invited;
        key.level = row.standing.strongest.number();
        key.has_authenticator = row.has_authenticator;
        key.domain = self.domains.iter().position(|domain| domain.matches(address));

        let by_group = row.groups.iter().filter_map(|group| self.groups.get(group));
        key.named_in.clear();
        key.named_in.extend(by_group.chain(self.accounts.get(&id)).chain(self.addresses.get(address)).flatten());
        key.named_in.sort_unstable();
        key.named_in.dedup();
    }
}

/// A cache with one result of type `T` for each cohort (a set of people whom the access rules treat alike).
pub(super) struct Cohorts<'a, T> {
    backend: &'a Backend,
    groups: &'a Groups,
    now: Timestamp,
    index: MemberIndex<'a>,
    key: CohortKey,
    /// Where each cohort is in `results`.
    positions: FxHashMap<CohortKey, usize>,
    results: Vec<T>,
}

impl<'a, T> Cohorts<'a, T> {
    pub fn new(rules: impl IntoIterator<Item = &'a Requirement>, groups: &'a Groups, backend: &'a Backend) -> Self {
        let mut lists = Vec::new();
        let mut index = MemberIndex::default();
        for rule in rules.into_iter().flat_map(Requirement::alternatives) {
            if !lists.contains(&&rule.members) {
                for member in &rule.members {
                    index.insert(lists.len(), member, groups);
                }
                lists.push(&rule.members);
            }
        }

        let now = backend.now();
        Self {
            backend,
            groups,
            now,
            index,
            key: CohortKey::default(),
            positions: FxHashMap::default(),
            results: Vec::new(),
        }
    }

    /// Returns the cached result for a person's cohort, and calls `evaluate` if there is none yet. Returns `None` if
    /// the account is disabled or past its end date. `evaluate` may only use the rules that were given to
    /// [`Self::new`].
    pub fn evaluate(&mut self, id: UserId, row: &PersonRow, evaluate: impl FnOnce(&Principal) -> T) -> Option<&T> {
        if row.standing.state == LifecycleState::Disabled || row.has_ended(self.now) {
            return None;
        }

        self.index.classify(id, row.addresses.first()?, row, &mut self.key);
        if let Some(&position) = self.positions.get(&self.key) {
            return self.results.get(position);
        }

        let principal = Principal::of_row(id, row, self.groups, &self.backend.settings, self.now)?;
        self.positions.insert(self.key.clone(), self.results.len());
        self.results.push(evaluate(&principal));
        self.results.last()
    }
}
