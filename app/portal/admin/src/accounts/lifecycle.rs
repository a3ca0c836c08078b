//! Disables, enables and deletes accounts, and sets their end dates.

use postern_core::assurance;
use postern_core::engine::Transaction;
use postern_core::metrics::best_effort;
use postern_core::model::{Refusal, SourceEntry, Timestamp};
use postern_identity::accounts::{UserEdit, address_of, tables};
use postern_identity::audit::{Action, ActorKind};
use postern_identity::email::{AccountChange, DepartureCause};
use postern_identity::people::LifecycleState;
use postern_identity::{DeletionReason, Suspension};

use super::service::AccountService;
use crate::account_action::AccountAction;
use crate::departures::Departures;
use crate::end_date::{EndDateChange, disable_if_ended};
use crate::error::{AdminRefusal, Result};
use crate::privileges::permissions_to_enable;
use crate::targets::{AccountRef, account_mut, has_console_passkey};

impl AccountService {
    /// Disables an account. This ends all its access, cancels the invitations and recovery links that it has issued,
    /// suspends its API keys and reserves its addresses. The account keeps its factors, groups and history, and is
    /// never deleted for being unused.
    ///
    /// # Errors
    ///
    /// Fails with `LastAdministrator` if no other administrator would remain. Also fails if the account is not found,
    /// or the admin may not change it.
    pub async fn disable(&self, account: AccountRef<'_>) -> Result<()> {
        let id = self.admin.targets().find_leaver(AccountAction::Disable, account).await?;

        self.admin
            .transact(async |tx| {
                let mut edit = self.admin.changes().edit_for_disabling(tx, id).await?;
                if account_mut(&mut edit.user)?.disabled_at.is_some() {
                    return tx.rollback_with(());
                }
                self.require_successor(tx, &edit).await?;
                assurance::disable(&mut edit.user, tx.now);
                self.admin.key_owners.suspend_keys(tx, id, &edit.user, Suspension::Disabled).await?;
                self.admin.changes().save_change(tx, edit, self.admin.event(Action::AccountDisabled).into()).await?;
                Ok(())
            })
            .await
    }

    /// Lets a disabled account sign in again, and resumes its API keys. Nothing else that ended when it was disabled,
    /// such as its sessions, comes back. If the account's directory entry is disabled or missing, the account stays
    /// disabled. Returns the account's resulting state.
    ///
    /// # Errors
    ///
    /// Fails with `DisabledByDirectory` or `EndDatePassed`, or if another account has its address. Also fails if the
    /// account is not found, or if it has access that the admin is not allowed to grant.
    pub async fn enable(&self, account: AccountRef<'_>) -> Result<LifecycleState> {
        let id = self.admin.targets().find_for(AccountAction::Enable, account).await?.id;

        self.admin
            .transact(async |tx| {
                let mut edit = self.admin.changes().edit(tx, id).await?;
                self.check_may_enable(&edit).await?;
                if edit.user.has_ended(tx.now) {
                    return Err(AdminRefusal::EndDatePassed.into());
                }

                let account = account_mut(&mut edit.user)?;
                account.organisation.accept_return();
                if account.disabled_at.take().is_none() && account.organisation.disabled_by_directory_at().is_some() {
                    return Err(AdminRefusal::DisabledByDirectory.into());
                }
                self.resume_if_enabled(tx, &edit).await?;

                let state = LifecycleState::of(&edit.user);
                self.admin.changes().save_change(tx, edit, self.admin.event(Action::AccountEnabled).into()).await?;
                Ok(state)
            })
            .await
    }

    /// Sets the time from which an account has no access, or removes it with `None`. Moving the date later, or removing
    /// it, needs the same permissions as [`Self::enable`]. Returns the account's resulting state: if its old date had
    /// already passed, it stays disabled.
    ///
    /// # Errors
    ///
    /// Fails with `EndDateInPast` or `OwnEndDate`, and with `LastAdministrator` if no other administrator without an
    /// end date would remain. Also fails if the account is not found, or the admin may not change it.
    pub async fn set_end_date(&self, account: AccountRef<'_>, ends_at: Option<Timestamp>) -> Result<LifecycleState> {
        let id = self.admin.targets().find_for(AccountAction::SetEndDate, account).await?.id;

        self.admin
            .transact(async |tx| {
                let now = tx.now;
                let mut edit = self.admin.changes().edit(tx, id).await?;
                let change = EndDateChange { old: edit.user.ends_at(), new: ends_at };
                change.check_in_future(now)?;
                if change.old == change.new {
                    return tx.rollback_with(LifecycleState::of(&edit.user));
                }
                if change.is_extension() {
                    self.check_may_extend(&edit).await?;
                } else if ends_at.is_some() {
                    require_other_administrator(tx, &edit).await?;
                }

                // If the old date has passed but the periodic upkeep has not disabled the account yet, disable it now.
                // Otherwise the new date would bring its sessions and tokens back.
                disable_if_ended(tx, &mut edit, now, &*self.admin.key_owners, &self.admin.audit_log).await?;
                account_mut(&mut edit.user)?.ends_at = ends_at;
                self.admin.key_owners.suspend_keys(tx, id, &edit.user, Suspension::EndDateChanged).await?;

                let state = LifecycleState::of(&edit.user);
                self.admin.changes().save_change(tx, edit, change.event(&self.admin).into()).await?;
                Ok(state)
            })
            .await
    }

    async fn check_may_extend(&self, edit: &UserEdit<'_>) -> Result<()> {
        if self.admin.actor().id == Some(edit.id) {
            return Err(self.admin.refuse(AdminRefusal::OwnEndDate, "own end date").into());
        }
        self.check_may_enable(edit).await
    }

    /// Checks that the admin may enable this account. Enabling gives the account all its access back, so the admin
    /// needs the permissions to grant that access.
    pub async fn check_may_enable(&self, edit: &UserEdit<'_>) -> Result<()> {
        let catalog = self.admin.registry.refresh().await?;
        for permission in permissions_to_enable(&self.admin.backend, &catalog, edit.id, &edit.user) {
            self.admin.require(permission)?;
        }
        Ok(())
    }

    /// Resumes an account's API keys after the account was enabled. Does nothing if an admin or the directory still has
    /// the account disabled.
    pub async fn resume_if_enabled(&self, tx: &mut Transaction<'_>, edit: &UserEdit<'_>) -> Result<()> {
        if edit.user.is_disabled() {
            return Ok(());
        }
        // Check that the account still owns its address, because a restore can leave two accounts with the same
        // address.
        let address = address_of(&edit.user)?.ok_or(AdminRefusal::NoAccount)?;
        if self.admin.repository.address_owner(tx, &address).await? != Some(edit.id) {
            return Err(Refusal::AddressTaken.into());
        }
        Ok(self.admin.key_owners.suspend_keys(tx, edit.id, &edit.user, Suspension::Enabled).await?)
    }

    /// Deletes an account and all its data, except its audit events. An account cannot be deleted while its directory
    /// entry is enabled, because the directory would want an account for that person again.
    ///
    /// # Errors
    ///
    /// Fails with `StillInDirectory`, or with `LastAdministrator` if no other administrator would remain. Also fails if
    /// the account is not found, or the admin may not change it.
    pub async fn delete(&self, account: AccountRef<'_>) -> Result<()> {
        let id = self.admin.targets().find_leaver(AccountAction::Delete, account).await?;
        // Nobody sees what a script's deletion ends, and afterwards there is no record from which to work that out.
        let departures = Departures::new(&self.admin);
        let mut notice = None;
        if self.admin.actor().kind == ActorKind::AdminToken {
            notice =
                best_effort("departure notice", departures.notice(id, DepartureCause::Deleted, None).await).flatten();
        }

        let deleted: Result<()> = self
            .admin
            .transact(async |tx| {
                let mut edit = self.admin.changes().edit(tx, id).await?;
                self.require_successor(tx, &edit).await?;
                if account_mut(&mut edit.user)?.organisation.source_entry().is_some_and(SourceEntry::is_enabled) {
                    return Err(AdminRefusal::StillInDirectory.into());
                }

                edit.effects.notify_of_admin(&edit.user, &AccountChange::Deleted)?;
                let reason = DeletionReason::Requested { releases_address: false };
                self.admin.deletion.stage(tx, edit, reason, self.admin.event(Action::AccountDeleted)).await?;
                Ok(())
            })
            .await;
        deleted?;
        best_effort("departure notice", departures.announce(notice).await);
        Ok(())
    }

    /// Checks that the portal keeps an administrator if `leaver` loses access, using [`require_other_administrator`].
    /// The command line skips this check, because it can appoint a new administrator at any time.
    pub async fn require_successor(&self, tx: &mut Transaction<'_>, leaver: &UserEdit<'_>) -> Result<()> {
        if self.admin.is_command_line() { Ok(()) } else { require_other_administrator(tx, leaver).await }
    }
}

/// Prevents the portal from losing its last administrator. `leaver` is an account that is about to lose its role or its
/// access. If it is an administrator, this checks that another administrator remains. The commit fails if that other
/// administrator loses the role in the meantime.
///
/// An administrator with an end date counts as remaining only if `leaver` also has an end date. That exception exists
/// because the directory or the command line can leave a portal in which all administrators have end dates, and they
/// must still be able to remove each other.
pub async fn require_other_administrator(tx: &mut Transaction<'_>, leaver: &UserEdit<'_>) -> Result<()> {
    if !leaver.user.is_administrator() {
        return Ok(());
    }
    let others = tx.get(&tables::administrators()).await?.unwrap_or_default();
    for id in others.into_iter().filter(|id| *id != leaver.id) {
        let other = tx.get(&tables::user(id)).await?.unwrap_or_default();
        let is_active = other.is_administrator() && !other.has_ended(tx.now);
        let stays = other.ends_at().is_none() || leaver.user.ends_at().is_some();
        if is_active && stays && (has_console_passkey(&other) || !has_console_passkey(&leaver.user)) {
            return Ok(());
        }
    }
    Err(AdminRefusal::LastAdministrator.into())
}
