//! Decides which account answers to the user name of an entry over RADIUS. People may be able to edit their own entry,
//! so only a new link gets a name without an administrator, and only a name that is nobody else's.

use std::collections::HashMap;

use postern_core::model::{Timestamp, UserName};

use super::change::KnownAccount;
use super::entries::{CheckedEntry, Entries};

/// Knows who has, and who wants, each name.
pub(super) struct LoginNames<'a> {
    by_login_name: HashMap<&'a str, &'a KnownAccount>,
    by_user_name: HashMap<&'a str, &'a KnownAccount>,
    /// How many enabled entries have each name.
    claims: HashMap<String, usize>,
}

impl<'a> LoginNames<'a> {
    pub fn new(entries: &Entries, accounts: &'a [KnownAccount], now: Timestamp) -> Self {
        let mut claims = HashMap::new();
        for name in entries.enabled(now).filter_map(CheckedEntry::login_name) {
            *claims.entry(name).or_default() += 1;
        }

        Self {
            by_login_name: accounts.iter().filter_map(|it| Some((it.login_name.as_deref()?, it))).collect(),
            by_user_name: accounts.iter().map(|it| (it.user_name.as_str(), it)).collect(),
            claims,
        }
    }

    /// Returns whether several enabled entries have a name. Its holder then keeps it, and nobody else can get it.
    pub fn is_shared(&self, name: &str) -> bool {
        self.claims.get(name).is_some_and(|count| *count > 1)
    }

    /// Returns whether an account that is being linked, or a new one, gets a name without a confirmation of its own.
    pub fn is_free_for(&self, name: &str, account: Option<&KnownAccount>) -> bool {
        match self.by_login_name.get(name).or_else(|| self.by_user_name.get(name)) {
            Some(owner) => account.is_some_and(|account| account.id == owner.id),
            None => !self.is_shared(name) && !UserName::is_privileged(name),
        }
    }

    /// Returns the account that answers to a name.
    pub fn holder(&self, name: &str) -> Option<&'a KnownAccount> {
        let unlinked = self.by_user_name.get(name).filter(|account| account.entry.is_none());
        self.by_login_name.get(name).or(unlinked).copied()
    }
}
