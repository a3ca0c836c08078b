//! Grants and revokes roles, and keeps the last administrator.

use postern_core::engine::InternalError;
use postern_core::model::Permission::ManageRoles;
use postern_core::model::{Role, RoleGrant, User, UserId};
use postern_core::port::{Key, SideEffects};

use super::access::has_confirmed_key;
use super::error::{AdminRefusal, Result};
use super::service::{AccountRef, AdminService, Change, account_mut};
use crate::audit::Action;
use crate::email::AccountChange;
use crate::users::FoundAccount;

impl AdminService {
    /// Gives an account a role, which replaces any other. It works once a key is confirmed for it: here by its
    /// `fingerprint`, or later by [`Self::approve_key`].
    ///
    /// # Errors
    ///
    /// See [`Self::apply`].
    pub async fn grant_role(&self, account: AccountRef<'_>, role: Role, fingerprint: Option<&str>) -> Result<()> {
        let mut found = self.find_target(ManageRoles, account).await?;
        self.require_person()?;
        let grant = |user: &mut User| -> Result<Change> {
            // The help desk may have issued it.
            account_mut(user)?.recovery_link = None;
            let slot = &mut account_mut(user)?.role;
            // A key that was confirmed for a lesser role must be confirmed again.
            let kept = slot.take().filter(|old| [role, Role::Administrator].contains(&old.role));
            let (confirmed_keys, tokens) = kept.map(|old| (old.confirmed_keys, old.tokens)).unwrap_or_default();
            *slot = Some(RoleGrant { role, confirmed_keys, tokens });
            fingerprint.map(|fingerprint| self.confirm_key(user, fingerprint)).transpose()?;
            Ok(self.notify(AccountChange::RoleChanged(Some(role))))
        };
        let mut granted = found.user.clone();
        grant(&mut granted)?;
        if role != Role::Administrator {
            self.step_down(&found).await?;
        }
        self.list_administrator(found.id, Some(role)).await?;
        // Makes the index entries permanent before the account is.
        found.user = granted;
        self.update_account(&found, grant).await
    }

    /// Takes an account's role away, with its admin tokens.
    ///
    /// # Errors
    ///
    /// See [`Self::apply`].
    pub async fn revoke_role(&self, account: AccountRef<'_>) -> Result<()> {
        let found = self.find_target(ManageRoles, account).await?;
        self.step_down(&found).await?;
        self.update_account(&found, |user| {
            let grant = account_mut(user)?.role.take().ok_or_else(|| AdminRefusal::invalid("role"))?;
            let event = self.event(Action::RoleRevoked).detail(grant.role.name());
            Ok(Change { event, notification: Some(AccountChange::RoleChanged(None)) })
        })
        .await
    }

    /// Adds an account to the list of administrators, if that is its role.
    pub(super) async fn list_administrator(&self, id: UserId, role: Option<Role>) -> Result<(), InternalError> {
        let key = administrators_key();
        let mut update = self.backend.records.update(&key, self.backend.now());
        while role == Some(Role::Administrator) {
            let mut ids: Vec<UserId> = update.load().await?.unwrap_or_default();
            ids.retain(|other| *other != id);
            ids.push(id);
            if update.write(&ids, None, SideEffects::default()).await?.is_some() {
                break;
            }
        }
        Ok(())
    }

    /// Takes an administrator off the list, before their role ends. Fails unless another one remains who could take
    /// over, or the operator is the command line, which can appoint one at any time.
    ///
    /// Accounts are separate records, so the list is what stops two administrators from removing each other at once.
    pub(super) async fn step_down(&self, FoundAccount { id, user }: &FoundAccount) -> Result<()> {
        let key = administrators_key();
        let now = self.backend.now();
        let mut update = self.backend.records.update(&key, now);
        while is_administrator(user) {
            let mut ids: Vec<UserId> = update.load().await?.unwrap_or_default();
            ids.retain(|other| other != id);
            let mut has_successor = self.is_command_line();
            for other in &ids {
                let other = self.users.repository.load(*other, now).await?.map(|(other, _)| other);
                has_successor |= other.is_some_and(|other| {
                    is_administrator(&other) && (has_confirmed_key(&other) || !has_confirmed_key(user))
                });
            }
            if !has_successor {
                return Err(AdminRefusal::LastAdministrator.into());
            }
            if update.write(&ids, None, SideEffects::default()).await?.is_some() {
                break;
            }
        }
        Ok(())
    }
}

fn is_administrator(user: &User) -> bool {
    !user.is_disabled() && user.role().is_some_and(|grant| grant.role == Role::Administrator)
}

fn administrators_key() -> Key {
    Key::new("roles", "administrators")
}
