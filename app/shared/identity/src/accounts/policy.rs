//! Decides what an owner may do to their account, by combining the rules in [`assurance`] with the portal's settings
//! and the applications' access rules.

use std::sync::Arc;

use postern_core::assurance::{self, OwnerAction};
use postern_core::model::{
    Account, EnrolmentWindow, FactorLevel, GroupId, Refusal, SessionContext, Timestamp, User, UserId,
};

use super::edit::Derived;
use postern_core::rules::step_up::TIME_TO_FINISH;

use crate::backend::Backend;

/// Answers questions about the applications' access rules that require level 3 (a passkey). This is a trait because the
/// code for applications depends on this module, so this module cannot call that code directly.
pub trait Level3Rules: Send + Sync {
    /// Returns whether any rule that requires level 3 admits the account, or might admit it.
    fn admits(&self, id: UserId, user: &User) -> bool;

    /// Returns whether any rule that requires level 3 names the group.
    fn names_group(&self, group: GroupId) -> bool;
}

/// Decides what owners may do to their accounts. It does not call the store.
pub struct AccountPolicy {
    pub(crate) backend: Arc<Backend>,
    pub(crate) level_3_rules: Arc<dyn Level3Rules>,
}

impl AccountPolicy {
    /// Checks that the user may perform an action now, and returns the level of the sign-in method that authorises it.
    /// Visitors may do anything if the walkthrough is open to them, because their data expires within an hour.
    ///
    /// # Errors
    /// Refuses the action if:
    /// - the user is a visitor, and the walkthrough is closed to visitors;
    /// - only admins may do it;
    /// - the account must add a second factor first, or has missed the deadline for adding one;
    /// - the account policy forbids it, or requires the user to verify a factor again first (a step-up).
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

    /// Checks that the user may begin to add a factor, and will still be allowed to when they have finished. A step-up
    /// at the end would come too late: a code would have expired, or a device would have made its passkey in vain.
    ///
    /// # Errors
    /// Fails like [`Self::authorize`].
    pub fn authorize_enrolment(&self, context: &SessionContext, user: &User, now: Timestamp) -> Result<(), Refusal> {
        self.authorize(OwnerAction::AddFactor, context, user, now)?;
        // Somebody who is recovering their account has nothing to verify.
        let is_recovering = assurance::is_recovering(user, context.session.handle, now);
        match self.authorize(OwnerAction::AddFactor, context, user, now + TIME_TO_FINISH) {
            Err(step_up @ Refusal::StepUp { .. }) if !is_recovering => Err(step_up),
            _ => Ok(()),
        }
    }

    /// Returns whether only an admin may perform this action on the account. The settings can forbid owners to change
    /// their address or delete their account. Owners also cannot delete an account that has a role or an end date, or
    /// that is linked to the directory.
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

    /// Returns whether the account lacks a required second factor, and its enrolment window has closed. An email code
    /// is then no longer enough to add a second factor.
    pub fn has_missed_enrolment(&self, user: &User, now: Timestamp) -> bool {
        let required_at = user.account.as_ref().and_then(|account| account.second_factor_required_at);
        let is_phasing_in = required_at.is_some_and(|at| EnrolmentWindow::starting_at(at).is_open(now));

        self.lacks_second_factor(user) && user.is_enrolment_window_closed(now) && !is_phasing_in
    }

    /// Returns whether an access rule that requires level 3 admits the account.
    pub fn needs_level_3(&self, id: UserId, user: &User) -> bool {
        self.level_3_rules.admits(id, user)
    }

    /// Returns whether a new passkey for this account would have to wait for approval. This assumes that the owner adds
    /// the passkey in a session that has verified only codes, and no approved passkey.
    pub fn new_passkey_needs_approval(&self, id: UserId, user: &User, now: Timestamp) -> bool {
        assurance::new_passkey_needs_approval(user, self.needs_level_3(id, user), now)
    }

    /// Opens a new enrolment window if the account has just joined a group that needs level 3, so that the owner can
    /// add a first passkey without approval. It does not matter who added the account to the group.
    pub(super) fn open_window_for_new_groups(&self, account: &mut Account, before: &Derived, now: Timestamp) {
        let Some(row) = &before.row else { return };

        let mut joined = account.organisation.groups.iter().filter(|group| !row.groups.contains(group));
        if joined.any(|group| self.level_3_rules.names_group(*group)) {
            account.enrolment_window = EnrolmentWindow::starting_at(now);
        }
    }
}
