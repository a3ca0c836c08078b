//! Applies the account policy of [`assurance`] to the portal's settings and access rules.

use std::sync::Arc;

use postern_core::assurance::{self, OwnerAction};
use postern_core::model::{
    Account, EnrolmentWindow, FactorLevel, GroupId, Refusal, SessionContext, Timestamp, User, UserId,
};

use super::edit::Derived;
use crate::backend::Backend;

/// The level 3 rules in force. This is a trait because the applications, which have them, build on this module.
pub trait Level3Rules: Send + Sync {
    /// Returns whether one of them admits the account, or may do so.
    fn admits(&self, id: UserId, user: &User) -> bool;

    /// Returns whether one of them names the group.
    fn names_group(&self, group: GroupId) -> bool;
}

/// Decides what owners may do to their accounts. It does not call the store.
pub struct AccountPolicy {
    pub(crate) backend: Arc<Backend>,
    pub(crate) level_3_rules: Arc<dyn Level3Rules>,
}

impl AccountPolicy {
    /// Authorises an action and returns the assurance level that permits it. Where the walkthrough is open to them,
    /// anonymous users are always authorised, because their data expires within an hour.
    ///
    /// # Errors
    /// Fails if the action is reserved for admins, the account must first add a second factor or is too late for that,
    /// or the account policy refuses it or asks for a step-up. Refuses anonymous users if the walkthrough is closed to them.
    pub fn authorize(
        &self,
        action: OwnerAction,
        context: &SessionContext,
        user: &User,
        now: Timestamp,
    ) -> Result<FactorLevel, Refusal> {
        if user.account.is_none() {
            return self.backend.settings.features.walkthrough.check(false).map(|()| FactorLevel::Mail);
        }
        if self.is_reserved_for_admins(action, user) {
            return Err(Refusal::AdminOnly);
        }
        if action != OwnerAction::AddFactor && self.lacks_second_factor(user) {
            return Err(Refusal::SecondFactorNeeded);
        }
        if self.has_missed_enrolment(user, now) && !assurance::is_recovering(user, context.session.handle, now) {
            return Err(Refusal::EnrolmentWindowClosed);
        }
        assurance::authorize(action, user, context.session.handle, now)
    }

    /// Returns whether the portal does not let the owner do this. An account cannot be deleted while it has a role or an
    /// end date, or follows the directory.
    pub fn is_reserved_for_admins(&self, action: OwnerAction, user: &User) -> bool {
        match action {
            OwnerAction::ChangeAddress => !self.backend.settings.allow_address_change,
            OwnerAction::Delete => {
                let is_synced = user.account.as_ref().is_some_and(|account| account.organisation.directory.is_some());
                !self.backend.settings.allow_deletion || user.role().is_some() || user.ends_at().is_some() || is_synced
            }
            _ => false,
        }
    }

    /// Returns whether the portal requires a second factor and the account has none.
    pub fn lacks_second_factor(&self, user: &User) -> bool {
        self.backend.settings.require_second_factor && !assurance::requires_second_factor(user)
    }

    /// Returns whether the account lacks the required second factor, and its mailbox is no longer enough to add one.
    pub fn has_missed_enrolment(&self, user: &User, now: Timestamp) -> bool {
        let required_at = user.account.as_ref().and_then(|account| account.second_factor_required_at);
        let is_phasing_in = required_at.is_some_and(|at| EnrolmentWindow::starting_at(at).is_open(now));

        self.lacks_second_factor(user) && user.is_enrolment_window_closed(now) && !is_phasing_in
    }

    /// Returns whether a level 3 rule in force admits the account.
    pub fn needs_level_3(&self, id: UserId, user: &User) -> bool {
        self.level_3_rules.admits(id, user)
    }

    /// Returns whether a key that only codes authorise would wait for approval.
    pub fn new_passkey_needs_approval(&self, id: UserId, user: &User, now: Timestamp) -> bool {
        assurance::new_passkey_needs_approval(user, self.needs_level_3(id, user), now)
    }

    /// Opens the window of an account that has joined a group which needs level 3, whoever has put it there.
    pub(super) fn open_window_for_new_groups(&self, account: &mut Account, before: &Derived, now: Timestamp) {
        let Some(row) = &before.row else { return };

        let mut joined = account.organisation.groups.iter().filter(|group| !row.groups.contains(group));
        if joined.any(|group| self.level_3_rules.names_group(*group)) {
            account.enrolment_window = EnrolmentWindow::starting_at(now);
        }
    }
}
