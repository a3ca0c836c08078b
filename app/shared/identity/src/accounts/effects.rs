//! The side effects of a change to a user: entries in the activity log, audit events and notification emails.

use std::sync::Arc;

use postern_core::assurance;
use postern_core::engine::{InternalError, Result, Transaction};
use postern_core::factor::email_code;
use postern_core::model::{
    EmailAddress, Event, EventKind, EventSource, FactorKind, Network, SessionContext, Timestamp, User, UserId,
};
use postern_core::port::{Key, LogEntry};

use super::activity::ActivityLog;
use super::addresses::{address_of, former_addresses};
use crate::audit::{Action, Actor, ActorKind, AuditEvent, AuditLog, AuditValue};
use crate::backend::Backend;
use crate::email::{AccountChange, ChangeOrigin, EmailQueue, NotificationDraft, report_link};
use crate::i18n;

/// The services that store the side effects of a change.
pub(crate) struct Recorders {
    pub backend: Arc<Backend>,
    pub activity: ActivityLog,
    pub audit: AuditLog,
    pub emails: EmailQueue,
}

/// Collects the side effects of a change to one user, so that they are committed in the same transaction as the change.
pub struct Effects<'a> {
    /// The time of the change.
    pub now: Timestamp,
    /// The audit events collected so far.
    pub audit: Vec<AuditEvent>,
    notifications: Vec<NotificationDraft>,
    /// The attempt counters to reset.
    pub resets: Vec<Key>,
    activity: Vec<LogEntry>,
    id: UserId,
    recorders: &'a Recorders,
}

impl<'a> Effects<'a> {
    pub(super) const fn new(recorders: &'a Recorders, id: UserId, now: Timestamp) -> Self {
        Self {
            now,
            audit: Vec::new(),
            notifications: Vec::new(),
            resets: Vec::new(),
            activity: Vec::new(),
            id,
            recorders,
        }
    }

    /// Returns the audit event for something that a session does to its own account.
    pub fn session_event(&self, action: Action, user: &User, context: &SessionContext) -> AuditEvent {
        let id = context.session.user;
        let level = assurance::level(user, context.session.handle).number();
        let event =
            self.recorders.audit.event(action, Actor::account(ActorKind::Session, id, user), Some(context.network));
        AuditEvent { level: (level > 0).then_some(level), ..event.about(id, user) }
    }

    /// Adds an entry to the activity log. If the user has an account, also adds the matching audit event.
    ///
    /// # Errors
    /// Fails if the entry exceeds its size limit.
    pub fn log(
        &mut self,
        user: &User,
        context: &SessionContext,
        factor: &FactorKind,
        kind: EventKind,
    ) -> Result<(), InternalError> {
        self.activity.push(self.recorders.activity.event(context, kind, factor, self.now)?);
        if user.account.is_none() {
            return Ok(());
        }
        let mut event = self.session_event(kind.into(), user, context);
        // In the activity log, an event that involves no factor has the email factor as a placeholder. The placeholder
        // must not appear in the audit event, which names the email factor only if an email code was really verified.
        if *factor != email_code::KIND || matches!(kind, EventKind::SignedIn | EventKind::Passed) {
            event.factor = Some(factor.clone());
        }
        if matches!(event.action, Action::AccountCreated | Action::AddressChanged | Action::AddressRestored) {
            event.address = address_of(user)?;
        }
        self.audit.push(event);
        Ok(())
    }

    /// Adds an entry to the activity log for something that was done from outside the account's sessions, for example
    /// by an admin.
    ///
    /// # Errors
    /// Fails if the entry exceeds its size limit.
    pub fn log_external(&mut self, kind: EventKind, source: EventSource) -> Result<(), InternalError> {
        self.log_event(&Event::new(self.now, kind, email_code::KIND, source))
    }

    /// Adds an entry to the activity log of an account, without an audit event.
    ///
    /// # Errors
    /// Fails if the entry exceeds its size limit.
    pub fn log_event(&mut self, event: &Event) -> Result<(), InternalError> {
        self.activity.push(self.recorders.activity.external_event(self.id, event)?);
        Ok(())
    }

    /// Emails the account's current address about a change that was made in the session `context`.
    ///
    /// # Errors
    /// Fails if the account's address is unreadable or the "This wasn't me" link cannot be sealed.
    pub fn notify(
        &mut self,
        user: &User,
        context: &SessionContext,
        change: &AccountChange,
    ) -> Result<(), InternalError> {
        let signs_in =
            matches!(change.kind(), EventKind::SignedIn | EventKind::AccountMade | EventKind::RecoveryLinkRedeemed);
        let origin = ChangeOrigin {
            source: context.network.into(),
            browser: context.browser.name.clone(),
            session: Some(context.session.handle),
            at: self.now,
            stays_until: (signs_in && context.session.stays).then_some(context.session.expires_at),
        };
        self.add_notification(user, origin, change)?;
        if let Some(event) = self.audit.last_mut().filter(|event| event.action == change.kind().into()) {
            event.detail = change.audit_detail();
        }
        Ok(())
    }

    /// Emails the account's current address about a change that an admin made.
    pub fn notify_of_admin(&mut self, user: &User, change: &AccountChange) -> Result<(), InternalError> {
        self.add_notification(user, ChangeOrigin::admin(self.now), change)
    }

    /// Emails the account's current address about something that was done from `network` by somebody who was not signed
    /// in.
    ///
    /// # Errors
    /// Fails if the account's address is unreadable or the "This wasn't me" link cannot be sealed.
    pub fn notify_of_stranger(
        &mut self,
        user: &User,
        network: Network,
        change: &AccountChange,
    ) -> Result<(), InternalError> {
        let origin = ChangeOrigin { source: network.into(), ..ChangeOrigin::admin(self.now) };
        self.add_notification(user, origin, change)
    }

    /// Logs a change and notifies the owner of it.
    ///
    /// # Errors
    /// Fails if [`Self::log`] or [`Self::notify`] does.
    pub fn record(
        &mut self,
        user: &User,
        context: &SessionContext,
        factor: &FactorKind,
        change: &AccountChange,
    ) -> Result<()> {
        // The email kind is a placeholder here, for a change that is not about one kind of factor.
        let described = change.factor_kind().filter(|_| *factor != email_code::KIND);
        self.log(user, context, described.unwrap_or(factor), change.kind())?;
        Ok(self.notify(user, context, change)?)
    }

    /// Adds values, such as an old and a new name, to the most recent audit event. Does nothing for a visitor, whose
    /// changes are not audited.
    pub fn add_values(&mut self, values: impl IntoIterator<Item = AuditValue>) {
        if let Some(event) = self.audit.last_mut() {
            event.values.extend(values);
        }
    }

    /// Sends a copy of this change's first notification email to each former address that the account can still
    /// restore.
    ///
    /// This matters when an account is deleted. An attacker may have changed the address before deleting the account,
    /// and the deletion invalidates the link that would have let the owner undo the change of address.
    pub(crate) fn copy_to_former_addresses(&mut self, user: &User) -> Result<(), InternalError> {
        for to in former_addresses(user, self.now)? {
            self.copy_to(to);
        }
        Ok(())
    }

    /// Sends a copy of this change's first notification email to the address `to`, unless the change already notifies
    /// that address.
    pub fn copy_to(&mut self, to: EmailAddress) {
        let is_notified = self.notifications.iter().any(|it| it.to.normalized() == to.normalized());
        if let Some(notification) = self.notifications.first().filter(|_| !is_notified).cloned() {
            self.notifications.push(notification.addressed_to(to));
        }
    }

    /// Drafts a notification to the account's current address. Does nothing for visitors, or for invited people who
    /// have never signed in.
    fn add_notification(
        &mut self,
        user: &User,
        origin: ChangeOrigin,
        change: &AccountChange,
    ) -> Result<(), InternalError> {
        let Recorders { backend, emails, .. } = self.recorders;
        let Some(account) = user.account.as_ref().filter(|_| !user.is_invited()) else { return Ok(()) };
        let Some(to) = address_of(user)? else { return Ok(()) };

        // Decide whether the email gets a "This wasn't me" link. Changes made during a recovery get none, so that an
        // attacker who reads the mailbox cannot undo the recovery. Most changes by an admin get none either, because a
        // report could not bring back what the admin took away.
        let is_recovery = origin.session.is_some_and(|session| assurance::is_recovering(user, session, origin.at));
        let is_reportable = match change {
            AccountChange::Deleted
            | AccountChange::ApplicationLocked(_)
            | AccountChange::Reported { .. }
            | AccountChange::AddressRestored(_) => false,
            AccountChange::KeyApproved(_) | AccountChange::ConsolePasskeyConfirmed(_) => true,
            _ => !is_recovery && origin.source != EventSource::Admin,
        };
        let link = if is_reportable { report_link::new(backend, self.id, user, &origin, change.kind())? } else { None };

        let draft = || NotificationDraft::new(emails.sender(), to, change, origin, link);
        self.notifications.push(i18n::with_language(account.language, draft));
        Ok(())
    }

    /// Adds the effects to a transaction.
    ///
    /// # Errors
    /// Fails if an audit event or a notification exceeds its size limit.
    pub fn stage(self, tx: &mut Transaction<'_>) -> Result<(), InternalError> {
        for counter in self.resets {
            tx.reset_attempts(counter);
        }
        for entry in self.activity {
            tx.append(entry);
        }
        for event in self.audit {
            self.recorders.audit.stage(tx, event)?;
        }
        for notification in self.notifications {
            self.recorders.emails.stage_notification(tx, notification)?;
        }
        Ok(())
    }
}
