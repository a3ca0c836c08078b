//! Applies the account policy of [`postern_core::assurance`] together with the portal's settings.

use postern_core::assurance::{self, AccountAction};
use postern_core::model::{Grade, Holder, Refusal, Timestamp, Visit};

use super::{Answer, Portal, VisitState};

impl Portal {
    /// Refuses an action that a session may not take now, or returns the grade that authorises it. Visitors may change
    /// everything, because their data is deleted within the hour.
    pub(crate) fn authorize(
        &self,
        action: AccountAction,
        visit: &Visit,
        holder: &Holder,
        now: Timestamp,
    ) -> Result<Grade, Refusal> {
        if holder.account.is_none() {
            return Ok(Grade::Mail);
        }
        if action != AccountAction::AddFactor && self.lacks_second_factor(holder) {
            return Err(Refusal::SecondFactorNeeded);
        }
        assurance::authorize(action, holder, visit.session.handle, now)
    }

    /// Returns whether the portal requires a second factor and an email code alone opens the account.
    pub(crate) fn lacks_second_factor(&self, holder: &Holder) -> bool {
        self.settings.require_second_factor && !assurance::requires_second_factor(holder)
    }

    /// Refuses unless this session may add a factor now.
    pub(crate) fn check_may_add(&self, visit: &Visit, state: &VisitState) -> Answer<()> {
        Ok(self.authorize(AccountAction::AddFactor, visit, state.holder(), state.now).map(drop)?)
    }

    /// Refuses unless this session may take actions of the kind [`AccountAction::Manage`].
    pub(crate) fn check_may_manage(&self, visit: &Visit, state: &VisitState) -> Answer<()> {
        Ok(self.authorize(AccountAction::Manage, visit, state.holder(), state.now).map(drop)?)
    }
}
