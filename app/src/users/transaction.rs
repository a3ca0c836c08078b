//! Side effects of a [`User`] update.

use super::notifier::Notifications;
use super::service::Users;
use super::state::add_address_to_history;
use crate::audit::{AuditEvent, StagedEvent};
use crate::email::AccountChange;
use postern_core::assurance;
use postern_core::engine::{InternalError, Result};
use postern_core::factor::email_code;
use postern_core::model::{EventKind, FactorId, FactorKind, Refusal, SessionContext, Timestamp, User, UserId};
use postern_core::port::SideEffects;

/// Collects side effects to commit atomically with a [`User`], and emails to send after the commit.
pub(crate) struct Transaction<'a> {
    pub now: Timestamp,
    pub effects: SideEffects,
    pub notifications: Notifications,
    pub audit: Vec<AuditEvent>,
    users: &'a Users,
}

/// What remains to be done once a [`Transaction`] is committed; see [`Users::after_commit`].
pub(crate) struct AfterCommit {
    pub(super) notifications: Notifications,
    pub(super) audit: Vec<StagedEvent>,
}

impl<'a> Transaction<'a> {
    pub(super) fn new(users: &'a Users, now: Timestamp) -> Self {
        Self { now, effects: SideEffects::default(), notifications: Notifications::new(), audit: Vec::new(), users }
    }

    /// Sets the transaction's single activity log entry and, for an account, adds the audit event.
    pub fn log(&mut self, user: &User, context: &SessionContext, factor: &FactorKind, event: EventKind) -> Result<()> {
        self.effects.event = Some(self.users.activity.event(context, event, factor, self.now)?);
        if user.account.is_some() {
            self.audit.push(self.users.activity_event(user, context, factor, event)?);
        }
        Ok(())
    }

    /// Prepares a notification to the account's current email address. No-op for anonymous users.
    pub fn notify(&mut self, user: &User, context: &SessionContext, change: &AccountChange) -> Result<()> {
        self.notifications.extend(self.users.notifier.prepare(user, context, change, self.now)?);
        if let Some(event) = self.audit.last_mut().filter(|event| event.action == change.kind().into()) {
            event.detail = change.name().map(str::to_owned);
        }
        Ok(())
    }

    /// Logs a change and notifies the owner of it.
    pub fn record(
        &mut self,
        user: &User,
        context: &SessionContext,
        factor: &FactorKind,
        change: &AccountChange,
    ) -> Result<()> {
        self.log(user, context, factor, change.kind())?;
        self.notify(user, context, change)
    }

    /// Returns the side effects for the write of the record `id`, and what follows a successful one.
    pub fn finish(mut self, id: UserId) -> Result<(SideEffects, AfterCommit), InternalError> {
        let audit = self.users.audit.stage(id, self.audit, &mut self.effects)?;
        Ok((self.effects, AfterCommit { notifications: self.notifications, audit }))
    }
}

/// Reverts an email change as unauthorised and notifies the address being removed. Links sent to later addresses become
/// invalid.
pub(crate) fn restore_address(
    user: &mut User,
    id: FactorId,
    context: &SessionContext,
    tx: &mut Transaction<'_>,
) -> Result<()> {
    if user.is_disabled() {
        return Err(Refusal::LinkExpired.into());
    }
    let former = user.account.as_mut().and_then(|account| account.take_former_address(id, tx.now));
    let former = former.ok_or(Refusal::LinkExpired)?;
    let masked = email_code::State::read(&former.record.state)?.address.masked();
    tx.notify(user, context, &AccountChange::AddressRestored(masked))?;
    assurance::report(user, id, former.replaced_by, tx.now);
    add_address_to_history(user)?;
    user.factors.retain(|factor| factor.kind != email_code::KIND);
    user.factors.insert(0, former.record);
    Ok(())
}
