//! Saves an admin's change to an account, together with its audit event.

use postern_core::engine::{InternalError, Transaction};
use postern_core::model::{EmailAddress, EventSource, UserId};
use postern_identity::accounts::UserEdit;
use postern_identity::audit::AuditEvent;
use postern_identity::email::AccountChange;

use crate::admin::Admin;
use crate::error::{AdminRefusal, Result};

/// The records that a change to an account produces: an audit event, and optionally a notification for the account's
/// owner.
pub struct Change {
    pub event: AuditEvent,
    /// What the owner is told, by email and in the account's activity.
    pub notification: Option<AccountChange>,
}

impl From<AuditEvent> for Change {
    fn from(event: AuditEvent) -> Self {
        Self { event, notification: None }
    }
}

/// Begins and saves the changes that an admin makes to accounts.
#[derive(Clone, Copy)]
pub struct AccountChanges<'a> {
    admin: &'a Admin,
}

impl Admin {
    /// Returns the steps from which a change to an account is built.
    pub const fn changes(&self) -> AccountChanges<'_> {
        AccountChanges { admin: self }
    }
}

impl<'a> AccountChanges<'a> {
    /// Counts an invitation or a reminder against the rate limit of the recipient's mailbox, as part of `tx`.
    pub async fn count_email_to(self, tx: &mut Transaction<'_>, to: &EmailAddress) -> Result<()> {
        // A commit conflicts if the limit has been reached, so only a repeated attempt has to look at the count.
        if tx.is_retry()
            && let Some(until) = self.admin.emails.next_invitation_at(to, 0).await?
        {
            return Err(AdminRefusal::TooManyEmails { until }.into());
        }
        self.admin.emails.count_invitation(tx, to);
        Ok(())
    }

    /// Builds a `Change` that both writes an audit event and notifies the account's owner.
    pub fn notified_change(self, change: AccountChange) -> Change {
        let event = AuditEvent { detail: change.audit_detail(), ..self.admin.event(change.kind().into()) };
        Change { event, notification: Some(change) }
    }

    /// Changes one account and records the change.
    pub async fn update_account(
        self,
        id: UserId,
        change: impl Fn(&mut UserEdit<'_>) -> Result<Change> + Sync,
    ) -> Result<()> {
        self.admin
            .transact(async |tx| {
                let mut edit = self.edit(tx, id).await?;
                let change = change(&mut edit)?;
                self.save_change(tx, edit, change).await?;
                Ok(())
            })
            .await
    }

    /// Begins a change to an account, after checking that the admin may change it. The commit fails if the admin loses
    /// their role in the meantime.
    pub async fn edit(self, tx: &mut Transaction<'_>, id: UserId) -> Result<UserEdit<'a>> {
        let edit = self.edit_for_disabling(tx, id).await?;
        self.admin.check_target(&edit.user)?;
        Ok(edit)
    }

    /// Begins a change like [`Self::edit`], but checks only that the admin [may disable](Admin::check_may_disable) the
    /// account. The check is weaker because an admin token may disable an account that has a role, but may not change
    /// it in any other way.
    pub(crate) async fn edit_for_disabling(self, tx: &mut Transaction<'_>, id: UserId) -> Result<UserEdit<'a>> {
        self.admin.authorise_again(tx).await?;
        let edit = self.admin.editor.edit(tx, id).await?.ok_or(AdminRefusal::NoAccount)?;
        self.admin.check_may_disable(&edit.user)?;
        Ok(edit)
    }

    /// Adds a changed account to the transaction, together with the change's audit event and any notification.
    pub async fn save_change(self, tx: &mut Transaction<'_>, mut edit: UserEdit<'_>, change: Change) -> Result<()> {
        record_change(&mut edit, change)?;
        self.save(tx, edit).await
    }

    /// Adds the admin's change to an account to the transaction. If an assertion is needed, this asks for it now rather
    /// than at the commit, so that the use case does not use up a rate limit on a change that cannot go ahead yet.
    pub async fn save(self, tx: &mut Transaction<'_>, edit: UserEdit<'_>) -> Result<()> {
        if !self.admin.is_trial() {
            self.admin.require_assertion_if_needed()?;
        }
        Ok(Box::pin(self.admin.editor.save(tx, edit)).await?)
    }
}

/// Adds a change's audit event to an edit. If the owner is to be notified, also adds the activity entry and the email.
pub fn record_change(edit: &mut UserEdit<'_>, change: Change) -> Result<(), InternalError> {
    edit.effects.audit.push(change.event.about(edit.id, &edit.user));
    if let Some(change) = change.notification {
        edit.effects.log_external(change.kind(), EventSource::Admin)?;
        edit.effects.notify_of_admin(&edit.user, &change)?;
    }
    Ok(())
}
