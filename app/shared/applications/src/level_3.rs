//! Finds out who needs level 3, and so cannot add a first key at any time.
//!
//! The last known catalog is recent enough: a key that was added a moment before a rule is approved too.

use crate::rules::Candidate;
use postern_core::model::{GroupId, User, UserId};

use crate::registry::Registry;
use postern_identity::accounts::{Level3Rules, address_of};

impl Level3Rules for Registry {
    fn admits(&self, id: UserId, user: &User) -> bool {
        let Some(account) = &user.account else { return false };
        let catalog = self.last_known();

        // A damaged record may hide such a rule, which applies again once it is repaired.
        let Ok(current) = address_of(user) else { return true };
        if !catalog.stored.unreadable.is_empty()
            || catalog.groups().check_readable(&account.organisation.groups).is_err()
        {
            return true;
        }

        // Former addresses count, or a phisher would change the address, add a key, and change it back.
        let groups = catalog.groups().names(&account.organisation.groups);
        catalog.level_3_rules().iter().any(|rule| {
            let mut addresses = current.iter().chain(account.address_history());
            addresses.any(|address| rule.for_account(Candidate { id, address, groups: &groups }).is_some())
        })
    }

    fn names_group(&self, group: GroupId) -> bool {
        let catalog = self.last_known();
        let Some(name) = catalog.groups().name(group) else { return false };

        catalog.level_3_rules().iter().any(|rule| rule.groups().any(|other| other == name))
    }
}
