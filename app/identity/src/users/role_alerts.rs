//! Emails all administrators when somebody gains the use of a role, whichever use case has caused that.

use postern_core::engine::{InternalError, Transaction};
use postern_core::model::{User, UserId};

use super::service::Users;
use super::state::address_of;
use super::tables;
use crate::audit::{Actor, ActorKind};
use crate::email::{self, RoleAlert, RoleGain};
use crate::i18n;

impl Users {
    /// Queues an email to each active administrator, except the account itself. `user` is its record after the change.
    pub(super) async fn alert_administrators(
        &self,
        tx: &mut Transaction<'_>,
        (id, user): (UserId, &User),
        gain: RoleGain,
        actor: Option<&Actor>,
    ) -> Result<(), InternalError> {
        // The people of the sample company have no mailboxes.
        if actor.is_some_and(|actor| actor.kind == ActorKind::Demo) {
            return Ok(());
        }
        let (Some(grant), Some(address)) = (user.role(), address_of(user)?) else { return Ok(()) };
        let actor = actor.and_then(|actor| actor.name.as_deref());
        let alert = RoleAlert { gain, account: id, address: &address, role: grant.role, actor, at: tx.now };

        let administrators = tx.get(&tables::administrators()).await?.unwrap_or_default();
        for other in administrators.into_iter().filter(|other| *other != id) {
            let found = InternalError::skip_unreadable(self.repository.load(other, tx.now).await)?;
            let Some((other, _)) = found.filter(|(other, _)| !other.is_disabled_or_ended(tx.now)) else { continue };
            let (Some(account), Some(to)) = (&other.account, address_of(&other)?) else { continue };

            let emails = &self.recorders.emails;
            let render = || email::role_alert(emails.sender(), to, &alert);
            emails.stage_alert(tx, i18n::with_language(account.language, render))?;
        }
        Ok(())
    }
}
