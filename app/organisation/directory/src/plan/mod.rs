//! Decides what a directory run changes. This is a pure function of the entries and the accounts.
//!
//! Once an account is linked, its entry is found by a stable id, however the entry's other attributes change. Email
//! addresses are used only to find an account for an entry that is not linked yet (see `matching`). Changes that look
//! like a mistake are held until an administrator confirms them (see `hold`).

mod change;
mod entries;
mod hold;
mod login_names;
mod matching;
#[cfg(test)]
mod tests;

use std::collections::HashSet;

use postern_core::model::{EmailAddress, EntryStatus, GroupName, MAX_MEMBERSHIPS, SourceEntry, Timestamp, UserId};

pub use change::{Change, KnownAccount, LoginNameChange, Resolution};
pub use entries::Entries;

use super::report::{ChangeKind, Conflict, EntryProblem, EntryProblemKind, Hold, PlannedChange, Proposal, Report};
use super::runs::Outcome;
use entries::{CheckedEntry, Presence};
use hold::HoldPolicy;
use login_names::LoginNames;
use matching::{Decision, Matcher};

/// The portal's state before a run, which the planner compares with the directory's entries.
pub struct Situation<'a> {
    pub accounts: &'a [KnownAccount],
    /// The email addresses that cannot be given to a new account because they are reserved. Only the [unclaimed
    /// addresses](unclaimed_addresses) are checked.
    pub reserved: HashSet<String>,
    /// The groups that the settings map from the directory, but that do not exist in Postern yet.
    pub missing_groups: Vec<GroupName>,
    /// Whether no run has been confirmed yet.
    pub is_first_run: bool,
    /// Whether the settings that select people and groups have changed since the last run that held nothing.
    pub has_new_settings: bool,
    pub resolution: Option<Resolution>,
    /// The latest that the true time can be. The dates in entries are compared with it.
    pub now: Timestamp,
    /// The earliest that the true time can be. It equals `now` unless the clock may be wrong.
    pub earliest: Timestamp,
}

/// The changes that a directory run will make, and the conflicts and problems that it found.
#[derive(Default)]
pub struct Plan<'a> {
    /// The changes that need no confirmation, in the order in which to apply them.
    pub changes: Vec<Change<'a>>,
    /// The changes that an administrator must confirm, sorted in the same way.
    pub waiting: Vec<Change<'a>>,
    /// The changes of login names that need no confirmation. They are applied last.
    pub names: Vec<LoginNameChange>,
    /// The changes of login names that an administrator must confirm.
    pub waiting_names: Vec<LoginNameChange>,
    pub hold: Option<Hold>,
    /// The [returning accounts](Self::returning_accounts) that stay disabled anyway, because an admin has disabled them
    /// or their end date has passed.
    pub kept_disabled: HashSet<UserId>,
    /// The mapped groups to create.
    pub new_groups: Vec<GroupName>,
    pub conflicts: Vec<Conflict>,
    pub problems: Vec<EntryProblem>,
    pub proposals: Vec<Proposal>,
}

/// Returns the addresses that new accounts might need. These are the email addresses and principal names of unlinked
/// entries, normalised, without any that an account already has. The caller checks which of them are reserved.
pub fn unclaimed_addresses(entries: &Entries, accounts: &[KnownAccount]) -> Vec<String> {
    let taken: HashSet<&str> = accounts.iter().map(|account| account.address.as_str()).collect();
    let addresses = entries.unlinked(accounts).filter_map(|entry| entry.addresses.first());
    let principal_names = entries.unlinked(accounts).filter_map(CheckedEntry::principal_name);

    let wanted: HashSet<String> = addresses.map(EmailAddress::normalized).chain(principal_names).collect();
    wanted.into_iter().filter(|address| !taken.contains(address.as_str())).collect()
}

/// Returns the changes that bring the accounts in line with a complete read of the directory.
pub fn plan<'a>(entries: &Entries, situation: &Situation<'a>) -> Plan<'a> {
    let mut plan =
        Plan { new_groups: situation.missing_groups.clone(), problems: entries.problems.clone(), ..Plan::default() };
    let matcher = Matcher::new(entries, situation);
    let names = LoginNames::new(entries, situation);

    for entry in entries.unlinked(situation.accounts) {
        plan.admit(entry, &matcher, &names, situation.now);
    }

    let adopted = plan.changes.iter().filter_map(|change| change.account);
    let adopted: HashSet<UserId> = adopted.map(|account| account.id).collect();
    for account in situation.accounts.iter().filter(|account| !adopted.contains(&account.id)) {
        plan.follow(account, entries, situation);
        plan.follow_login_names(account, entries, &names, situation.now);
    }
    plan.sort();

    let changes = std::mem::take(&mut plan.changes);
    let policy = HoldPolicy::new(&changes, entries, situation);
    plan.hold = policy.hold();
    (plan.waiting, plan.changes) = changes.into_iter().partition(|change| policy.must_wait(change));

    // While other changes are held, do not offer new login names or links to existing accounts for confirmation. Both
    // depend on values that people can edit in their own entry. An edit could invalidate the confirmation of the held
    // changes, or be approved unnoticed along with them.
    if plan.hold.is_some_and(|hold| hold != Hold::FirstRun) {
        plan.waiting_names.clear();
        plan.waiting.retain(|change| change.kind() != ChangeKind::Adopt);
    }
    plan
}

impl<'a> Plan<'a> {
    /// Returns the accounts that the directory disabled earlier and that this plan enables again, either at once or
    /// after a confirmation.
    pub fn returning_accounts(&self) -> Vec<UserId> {
        let returns = self.changes.iter().chain(&self.waiting).filter(|change| change.kind() == ChangeKind::Enable);
        returns.filter_map(|change| Some(change.account?.id)).collect()
    }

    /// Describes a change for the report. If a leaver's entry is back but their account stays disabled, the change is
    /// shown as an update.
    fn describe(&self, change: &Change<'_>) -> PlannedChange {
        let mut described = change.describe();
        if change.account.is_some_and(|account| self.kept_disabled.contains(&account.id)) {
            described.kind = ChangeKind::Update;
        }
        described
    }

    /// Plans what happens to an entry that is not linked to an account yet.
    fn admit(&mut self, entry: &CheckedEntry, matcher: &Matcher<'a, '_>, names: &LoginNames<'_>, now: Timestamp) {
        match matcher.decide(entry) {
            Decision::Ignore => {}
            Decision::NoAddress => self.add_problem(EntryProblemKind::NoAddress, entry, None),
            Decision::Conflict { kind, address, account } => {
                let mut person = entry.person(account);
                person.address = Some(address.normalized());
                self.conflicts.push(Conflict { kind, person });
            }
            Decision::Link { address, account, is_resolution } => {
                let wanted = if entry.is_enabled(now) { entry.login_names() } else { Vec::new() };
                let (login_names, contested): (Vec<_>, Vec<_>) =
                    wanted.into_iter().partition(|name| names.is_free_for(name, entry, account));
                self.request_login_names(contested, entry, account, names);

                let after = self.source_entry(entry, Some(address), account, now);
                let user_name = entry.user_name.clone();
                self.changes.push(Change {
                    account,
                    after,
                    user_name,
                    login_names,
                    language: entry.language,
                    is_resolution,
                    is_surely_disabled: false,
                });
            }
        }
    }

    /// Plans the change that brings a linked account in line with its entry. Does nothing if the account is not linked.
    fn follow(&mut self, account: &'a KnownAccount, entries: &Entries, situation: &Situation<'_>) {
        let Some(before) = &account.entry else { return };
        let Situation { now, earliest, .. } = *situation;
        let presence = entries.find(before);
        let after = match presence {
            // The entry has no usable id, but its distinguished name matches and it is disabled. That is enough to
            // disable the account, because directories may remove or reassign a leaver's id. A match by name alone
            // never gives access.
            Presence::Unusable(Some(entry)) if !entry.is_enabled(now) => {
                SourceEntry { status: EntryStatus::Disabled, ..before.clone() }
            }
            Presence::Unusable(_) => return,
            Presence::Missing => SourceEntry { status: EntryStatus::Missing, ..before.clone() },
            // Apply the entry even if it has no address. Otherwise people could avoid being disabled by deleting their
            // address.
            Presence::Found(entry) => self.source_entry(entry, entry.address_for(account), Some(account), now),
        };

        let change = Change {
            account: Some(account),
            after,
            user_name: None,
            login_names: Vec::new(),
            language: None,
            is_resolution: false,
            is_surely_disabled: matches!(
                presence,
                Presence::Found(entry) | Presence::Unusable(Some(entry)) if entry.is_surely_disabled(earliest, now)
            ),
        };

        if let Some(address) = change.after.proposed_address(&account.address) {
            self.proposals.push(Proposal { person: change.person(), address: address.to_string() });
        }
        if change.is_privileged_return() || (account.has_undecided_return && change.after.is_enabled()) {
            self.problems.push(EntryProblem { kind: EntryProblemKind::AwaitsEnabling, person: change.person() });
        }
        if change.after != *before {
            self.changes.push(change);
        }
    }

    /// Plans the changes to a linked account's login names. Names that the entry no longer has are dropped at once,
    /// because the directory may give them to somebody else. New names wait for an administrator.
    fn follow_login_names(
        &mut self,
        account: &KnownAccount,
        entries: &Entries,
        names: &LoginNames<'_>,
        now: Timestamp,
    ) {
        let Some(Presence::Found(entry)) = account.entry.as_ref().map(|followed| entries.find(followed)) else {
            return;
        };
        let wanted = entry.login_names();

        for name in account.login_names.iter().filter(|name| !wanted.contains(name)) {
            let person = entry.person(Some(account));
            self.names.push(LoginNameChange { person, name: name.clone(), is_dropped: true, holder: None });
        }

        if entry.is_enabled(now) {
            // An account can always sign in with its email address, so that address need not be added as a login name.
            let is_new = |name: &String| !account.login_names.contains(name) && *name != account.address;
            let missing = wanted.into_iter().filter(|name| is_new(name) || names.is_contested(name, account));
            self.request_login_names(missing.collect(), entry, Some(account), names);
        }
    }

    /// Adds the `wanted` login names of an enabled entry to the changes that an administrator must confirm. Names that
    /// nobody can get are reported as a problem instead.
    fn request_login_names(
        &mut self,
        wanted: Vec<String>,
        entry: &CheckedEntry,
        account: Option<&KnownAccount>,
        names: &LoginNames<'_>,
    ) {
        if wanted.iter().any(|name| names.is_unavailable(name)) {
            self.add_problem(EntryProblemKind::LoginNameUnavailable, entry, account);
        }

        for name in wanted.into_iter().filter(|name| !names.is_unavailable(name)) {
            let holder = names.holder(&name).map(|holder| holder.address.clone());
            self.waiting_names.push(LoginNameChange { person: entry.person(account), name, is_dropped: false, holder });
        }
    }

    /// Returns the copy of an entry that is stored with its account, and records a problem for each value that cannot
    /// be used.
    fn source_entry(
        &mut self,
        entry: &CheckedEntry,
        address: Option<&EmailAddress>,
        account: Option<&KnownAccount>,
        now: Timestamp,
    ) -> SourceEntry<GroupName> {
        let is_enabled = entry.is_enabled(now);
        let groups = groups_within_limit(&entry.groups, account);

        let problems = [
            (EntryProblemKind::NoAddress, address.is_none()),
            (EntryProblemKind::InvalidName, entry.has_invalid_name),
            (EntryProblemKind::TooManyGroups, groups.len() < entry.groups.len()),
        ];
        for (kind, applies) in problems {
            if applies && is_enabled {
                self.add_problem(kind, entry, account);
            }
        }

        SourceEntry {
            id: entry.id.clone(),
            dn: entry.dn.clone(),
            display_name: entry.display_name.clone(),
            address: address.cloned(),
            status: if is_enabled { EntryStatus::Enabled } else { EntryStatus::Disabled },
            groups,
        }
    }

    fn add_problem(&mut self, kind: EntryProblemKind, entry: &CheckedEntry, account: Option<&KnownAccount>) {
        self.problems.push(EntryProblem { kind, person: entry.person(account) });
    }

    /// Sorts the plan's lists, so that the plan is the same whatever order the entries and accounts were read in.
    fn sort(&mut self) {
        self.changes.sort_by_cached_key(Change::sort_key);
        self.names.sort_by_cached_key(|it| it.person.address.clone());
        self.waiting_names.sort_by_cached_key(|it| it.person.address.clone());
        self.conflicts.sort_by_cached_key(|it| (it.kind, it.person.address.clone(), it.person.dn.clone()));
        self.problems.sort_by_cached_key(|it| (it.kind, it.person.dn.clone()));
        self.proposals.sort_by_cached_key(|it| it.person.address.clone());
    }

    /// Returns a hash of the changes that are waiting, or `None` if there are none.
    pub fn digest(&self) -> Option<String> {
        (self.waiting_count() > 0).then(|| change::digest(&self.waiting, &self.waiting_names))
    }

    /// Returns how many changes are waiting.
    pub const fn waiting_count(&self) -> usize {
        self.waiting.len() + self.waiting_names.len()
    }

    /// Returns whether this is a first run that only resolves a conflict, with no changes waiting for confirmation.
    pub fn is_first_run_with_only_a_resolution(&self) -> bool {
        self.hold == Some(Hold::FirstRun) && self.waiting_count() == 0 && !self.changes.is_empty()
    }

    /// Confirms the waiting changes, so that they are applied with the rest. If the search found nobody, `hold` stays
    /// set, because that still needs an administrator's attention.
    pub fn confirm(&mut self) {
        self.changes.append(&mut self.waiting);
        self.changes.sort_by_cached_key(Change::sort_key);
        self.names.append(&mut self.waiting_names);
        self.hold = self.hold.filter(|hold| *hold == Hold::Empty);
    }

    /// Returns how a run with this plan ends, unless something goes wrong.
    pub const fn outcome(&self) -> Outcome {
        if self.hold.is_some() { Outcome::Held } else { Outcome::Completed }
    }

    /// Converts the plan into the report that admins see. The report's lists are not shortened.
    pub fn into_report(mut self, is_preview: bool) -> Report {
        // Sort the problems again, because applying the plan may have added some.
        self.problems.sort_by_key(|problem| problem.kind);
        let mut report = Report {
            is_preview,
            hold: self.hold,
            digest: self.digest(),
            new_groups: self.new_groups.iter().map(ToString::to_string).collect(),
            changes: self.changes.iter().map(|change| self.describe(change)).collect(),
            waiting: self.waiting.iter().map(|change| self.describe(change)).collect(),
            conflicts: self.conflicts,
            problems: self.problems,
            proposals: self.proposals,
            ..Report::default()
        };

        report.changes.extend(self.names.iter().map(LoginNameChange::describe));
        report.waiting.extend(self.waiting_names.iter().map(LoginNameChange::describe));
        report.count();
        report
    }
}

/// Limits the groups that the directory gives an account, so that the account stays within `MAX_MEMBERSHIPS`. Groups
/// that admins gave the account count towards the limit first. Among the `wanted` groups, those that the account
/// already has take priority.
fn groups_within_limit(wanted: &[GroupName], account: Option<&KnownAccount>) -> Vec<GroupName> {
    let current = account.map_or(&[][..], |account| &account.groups);
    let from_admins = account.into_iter().flat_map(KnownAccount::groups_from_admins);
    let room = MAX_MEMBERSHIPS.saturating_sub(from_admins.filter(|group| !wanted.contains(group)).count());
    let mut groups = wanted.to_vec();
    groups.sort_by_key(|group| !current.contains(group));
    groups.truncate(room);
    groups.sort();
    groups
}
