//! Side effects of a [`Holder`] update.

use super::activity::ActivityLog;
use super::notifier::{Notifications, Notifier};
use crate::email::AccountChange;
use postern_core::assurance;
use postern_core::engine::Result;
use postern_core::factor::email_code;
use postern_core::model::{EventKind, FactorId, FactorKind, Holder, Refusal, Timestamp, Visit};
use postern_core::port::SideEffects;

/// Collects side effects to commit atomically with a [`Holder`], and emails to send after the commit.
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

    /// Sets the transaction's single activity log entry.
    pub fn log(&mut self, visit: &Visit, factor: &FactorKind, event: EventKind) -> Result<()> {
        self.effects.event = Some(self.activity.event(visit, event, factor, self.now)?);
        Ok(())
    }

    /// Prepares a notification to the account's current email address. No-op for anonymous users.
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

/// Reverts an email change as unauthorised and notifies the address being removed. Links sent to later addresses become
/// invalid.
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
