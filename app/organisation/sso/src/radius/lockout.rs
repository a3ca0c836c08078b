//! Lifts the lockout of an application. Only the owner and admins can.

use postern_core::assurance::OwnerAction;
use postern_core::engine::{InternalError, Result};
use postern_core::model::{AccountContext, Event, EventKind, Timestamp, UserId};
use postern_core::rules::limits;
use postern_identity::Backend;
use postern_identity::accounts::UserEdit;
use postern_identity::audit::Action;

use super::service::Radius;
use super::tables;

impl Radius {
    /// Unlocks the application with this id for the session's account, and forgets its failures. Returns its name, or
    /// `None` if it is not locked.
    ///
    /// # Errors
    /// Fails if the session has ended, or has not verified a factor recently.
    pub async fn unlock(&self, context: &AccountContext, application: &str) -> Result<Option<String>> {
        let catalog = self.registry.current().await?;
        let Some(application) = catalog.find(application) else { return Ok(None) };

        self.identity
            .backend
            .transact(async |tx| {
                let mut edit = self.identity.editor.edit_own(tx, context).await?;
                if !edit
                    .user
                    .account
                    .as_ref()
                    .is_some_and(|account| account.organisation.radius_failures.is_locked(&application.id))
                {
                    return tx.rollback_with(None);
                }
                self.identity.policy.authorize(OwnerAction::Manage, context, &edit.user, tx.now)?;

                clear_application(&mut edit, &application.id);
                let source = context.network.into();
                let unlocked = Event::of_application(tx.now, EventKind::ApplicationUnlocked, source, &application.name);
                edit.effects.log_event(&unlocked)?;
                let event = edit.effects.session_event(Action::ApplicationUnlocked, &edit.user, context);
                edit.effects.audit.push(event.application(application.audited()));

                self.identity.editor.save(tx, edit).await?;
                Ok(Some(application.name.clone()))
            })
            .await
    }
}

/// Returns when an account may try again at the application with this id, or `None` if it need not wait.
pub async fn back_off_end(
    backend: &Backend,
    account: UserId,
    application: &str,
) -> Result<Option<Timestamp>, InternalError> {
    let now = backend.now();
    let state = backend.records.attempts(tables::attempts(account, application)).state(now).await?;
    let until = limits::RADIUS.bounded(state, now).not_before;
    Ok((now < until).then_some(until))
}

/// Ends the lockouts and the back-off of an account at all applications.
pub fn clear_failures(edit: &mut UserEdit<'_>) {
    let failures = edit.user.account.iter().flat_map(|account| account.organisation.radius_failures.applications());
    for application in failures.map(str::to_owned).collect::<Vec<_>>() {
        clear_application(edit, &application);
    }
}

fn clear_application(edit: &mut UserEdit<'_>, application: &str) {
    edit.effects.resets.push(tables::attempts(edit.id, application));
    if let Some(account) = &mut edit.user.account {
        account.organisation.radius_failures.clear(application);
    }
}
