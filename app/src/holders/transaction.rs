//! The side effects of one attempt to change a holder.

use super::activity::ActivityLog;
use super::notifier::{Notifications, Notifier};
use crate::email::AccountChange;
use postern_core::assurance;
use postern_core::engine::Result;
use postern_core::factor::email_code;
use postern_core::model::{EventKind, FactorId, FactorKind, Holder, Refusal, Timestamp, Visit};
use postern_core::port::SideEffects;

/// Collects what is written atomically with a holder, and the emails to send once that write has succeeded.
pub(crate) struct Transaction<'a> {
    pub now: Timestamp,
    pub effects: SideEffects,
    pub notifications: Notifications,
    activity: &'a ActivityLog,
    notifier: &'a Notifier,
}

impl<'a> Transaction<'a> {
    pub(super) fn new(activity: &'a ActivityLog, notifier: &'a Notifier, now: Timestamp) -> Self {
        Self { now, effects: SideEffects::default(), notifications: Notifications::new(), activity, notifier }
    }

    /// Sets the activity log entry of the write, which has at most one.
    pub fn log(&mut self, visit: &Visit, factor: &FactorKind, event: EventKind) -> Result<()> {
        self.effects.event = Some(self.activity.event(visit, event, factor, self.now)?);
        Ok(())
    }

    /// Notifies the address that `holder` has at this point, if it is an account.
    pub fn notify(&mut self, holder: &Holder, visit: &Visit, change: &AccountChange) -> Result<()> {
        self.notifications.extend(self.notifier.prepare(holder, visit, change, self.now)?);
        Ok(())
    }

    /// Logs a change and notifies the owner of it.
    pub fn record(
        &mut self,
        holder: &Holder,
        visit: &Visit,
        factor: &FactorKind,
        change: &AccountChange,
    ) -> Result<()> {
        self.log(visit, factor, change.kind())?;
        self.notify(holder, visit, change)
    }
}

/// Reports the change that replaced an address, restores the address and notifies the displaced one. The account
/// forgets the later addresses, which voids their links.
pub(crate) fn restore_address(
    holder: &mut Holder,
    id: FactorId,
    visit: &Visit,
    tx: &mut Transaction<'_>,
) -> Result<()> {
    let former = holder.account.as_mut().and_then(|account| account.take_former_address(id, tx.now));
    let former = former.ok_or(Refusal::LinkExpired)?;
    let masked = email_code::State::read(&former.record.state)?.address.masked();
    tx.notify(holder, visit, &AccountChange::AddressRestored(masked))?;
    assurance::report(holder, id, former.replaced_by, tx.now);
    holder.factors.retain(|factor| factor.kind != email_code::KIND);
    holder.factors.insert(0, former.record);
    Ok(())
}
