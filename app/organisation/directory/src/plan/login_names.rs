//! Decides which account answers to the user name and the principal name of an entry over RADIUS. People may be able to
//! edit their own entry, so only a new link gets a name without an administrator, and only one that is nobody else's.

use std::collections::{HashMap, HashSet};

use postern_core::model::{EmailAddress, UserName};

use super::Situation;
use super::change::KnownAccount;
use super::entries::{CheckedEntry, Entries};

/// Knows who has, and who wants, each name. An address counts as a name, because a principal name can equal it.
pub(super) struct LoginNames<'a> {
    by_login_name: HashMap<&'a str, &'a KnownAccount>,
    by_user_name: HashMap<&'a str, &'a KnownAccount>,
    by_address: HashMap<&'a str, &'a KnownAccount>,
    reserved: &'a HashSet<String>,
    /// How many enabled entries have each name.
    claims: HashMap<String, usize>,
}

impl<'a> LoginNames<'a> {
    pub fn new(entries: &Entries, situation: &'a Situation<'_>) -> Self {
        let mut claims = HashMap::new();
        for entry in entries.enabled(situation.now) {
            let addresses = entry.addresses.iter().map(EmailAddress::normalized);
            let names: HashSet<String> = addresses.chain(entry.login_names()).collect();
            for name in names {
                *claims.entry(name).or_default() += 1;
            }
        }

        let accounts = situation.accounts;
        let mut by_login_name = HashMap::new();
        for account in accounts {
            by_login_name.extend(account.login_names.iter().map(|name| (name.as_str(), account)));
        }

        Self {
            by_login_name,
            by_user_name: accounts.iter().map(|it| (it.user_name.as_str(), it)).collect(),
            by_address: accounts.iter().map(|it| (it.address.as_str(), it)).collect(),
            reserved: &situation.reserved,
            claims,
        }
    }

    /// Returns whether several enabled entries have a name, or it is an account's address. Nobody can then get it.
    pub fn is_unavailable(&self, name: &str) -> bool {
        self.claim_count(name) > 1 || self.by_address.contains_key(name)
    }

    /// Returns whether a name of this account is another's address, so that neither answers to it.
    pub fn is_contested(&self, name: &str, account: &KnownAccount) -> bool {
        self.by_address.get(name).is_some_and(|owner| owner.id != account.id)
    }

    /// Returns whether an account that is being linked, or a new one, gets a name of its entry without a confirmation
    /// of its own.
    pub fn is_free_for(&self, name: &str, entry: &CheckedEntry, account: Option<&KnownAccount>) -> bool {
        if let Some(owner) = self.owner(name) {
            return account.is_some_and(|account| account.id == owner.id);
        }

        match name.split_once('@') {
            // A client may cut the domain off, so the rest must be nobody else's either. An adoption shows only one new
            // name, so its principal name is listed as a change of its own.
            Some((user, _)) => account.is_none() && self.is_unclaimed(name, entry) && self.is_unclaimed(user, entry),
            None => self.is_unclaimed(name, entry),
        }
    }

    /// Returns whether a name is not privileged, and no account and no other entry than this enabled one has it.
    fn is_unclaimed(&self, name: &str, entry: &CheckedEntry) -> bool {
        let own_claims = usize::from(entry.login_names().iter().any(|own| own == name));
        let is_taken = self.owner(name).is_some() || self.reserved.contains(name);
        self.claim_count(name) <= own_claims && !is_taken && !UserName::is_privileged(name)
    }

    fn claim_count(&self, name: &str) -> usize {
        self.claims.get(name).copied().unwrap_or_default()
    }

    fn owner(&self, name: &str) -> Option<&'a KnownAccount> {
        let holder = self.by_login_name.get(name);
        holder.or_else(|| self.by_user_name.get(name)).or_else(|| self.by_address.get(name)).copied()
    }

    /// Returns the account that answers to a name.
    pub fn holder(&self, name: &str) -> Option<&'a KnownAccount> {
        let unlinked = self.by_user_name.get(name).filter(|account| account.entry.is_none());
        self.by_login_name.get(name).or(unlinked).copied()
    }
}
