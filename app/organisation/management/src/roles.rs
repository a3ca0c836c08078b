//! Grants and revokes roles.

use crate::error::Result;
use postern_core::model::{Role, RoleGrant};
use postern_identity::audit::Action;
use postern_identity::email::AccountChange;

use crate::management::Management;
use postern_admin::AccountAction;
use postern_admin::AccountRef;
use postern_admin::Admin;
use postern_admin::AdminRefusal;
use postern_admin::Field;
use postern_admin::changes::Change;
use postern_admin::require_other_administrator;
use postern_admin::targets::account_mut;

/// Grants and revokes roles.
#[derive(Clone)]
pub struct RoleService {
    admin: Admin,
}

impl Management {
    /// Returns the use cases for roles.
    pub fn roles(&self) -> RoleService {
        RoleService { admin: self.admin.clone() }
    }
}

impl RoleService {
    /// Returns whether `role` has permissions that `other` lacks.
    pub fn grants_more(role: Role, other: Role) -> bool {
        ![role, Role::Administrator].contains(&other)
    }

    /// Gives an account a role, replacing any role that it had. The role can be used only once the account has a
    /// console passkey. Pass the passkey's `approval_code` to approve it now, or call
    /// [`postern_admin::AccountService::approve_passkey`] later.
    ///
    /// # Errors
    ///
    /// Fails with `NotWithToken` for an admin token, with `UnknownApprovalCode`, with `OwnAccount` if admins approve
    /// their own passkey, and with `LastAdministrator` if no other administrator would remain. A session is asked for a
    /// step-up for this request. Also fails if the account is not found, or the admin may not change it.
    pub async fn grant_role(&self, account: AccountRef<'_>, role: Role, approval_code: Option<&str>) -> Result<()> {
        let id = self.admin.targets().find_for(AccountAction::GrantRole, account).await?.id;
        self.admin.require_person()?;

        self.admin
            .transact(async |tx| {
                let mut edit = self.admin.changes().edit(tx, id).await?;
                if role != Role::Administrator {
                    self.admin.accounts().require_successor(tx, &edit).await?;
                }

                let account = account_mut(&mut edit.user)?;
                // Cancel any recovery link, because the help desk may have issued it and could use it to take over the
                // new role.
                account.recovery_link = None;

                let old = account.organisation.role.as_ref().map(|grant| grant.role);
                if old.is_some_and(|old| Self::grants_more(old, role)) {
                    account.changes.withdraw_all(tx.now);
                }
                // If the new role has permissions that the old one lacked, start afresh: the console passkey must be
                // approved again, and the admin tokens are revoked.
                if old.is_some_and(|old| Self::grants_more(role, old)) {
                    account.revoke_admin_tokens();
                    account.organisation.role = None;
                }

                account.organisation.role.get_or_insert_with(|| RoleGrant::new(role)).role = role;
                if let Some(approval_code) = approval_code {
                    self.admin.check_own_account(AccountAction::ApproveKey, id)?;
                    self.admin.accounts().stage_approval(&mut edit, approval_code)?;
                }

                if old != Some(role) && edit.user.ends_at().is_some() {
                    require_other_administrator(tx, &edit).await?;
                }

                self.admin
                    .changes()
                    .save_change(tx, edit, self.admin.changes().notified_change(AccountChange::RoleChanged(Some(role))))
                    .await?;
                Ok(())
            })
            .await
    }

    /// Takes an account's role away. This also revokes its admin tokens, and the invitations and recovery links that it
    /// has issued.
    ///
    /// # Errors
    ///
    /// Fails if the account has no role, and with `LastAdministrator` if no other administrator would remain. Also
    /// fails if the account is not found, or the admin may not change it.
    pub async fn revoke_role(&self, account: AccountRef<'_>) -> Result<()> {
        let id = self.admin.targets().find_for(AccountAction::RevokeRole, account).await?.id;

        self.admin
            .transact(async |tx| {
                let mut edit = self.admin.changes().edit(tx, id).await?;
                self.admin.accounts().require_successor(tx, &edit).await?;

                let account = account_mut(&mut edit.user)?;
                let grant = account.organisation.role.take().ok_or(AdminRefusal::Invalid(Field::Role))?;
                account.changes.withdraw_all(tx.now);

                let event = self.admin.event(Action::RoleRevoked).detail(grant.role.name());
                self.admin
                    .changes()
                    .save_change(tx, edit, Change { event, notification: Some(AccountChange::RoleChanged(None)) })
                    .await?;
                Ok(())
            })
            .await
    }
}
