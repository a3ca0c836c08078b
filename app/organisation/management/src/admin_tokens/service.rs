//! Admin tokens, which let a program call the admin API with some of the permissions of the admin who created the
//! token.

use std::time::Duration;

use crate::error::{ManagementRefusal, Result};
use postern_core::factor::email_code;
use postern_core::model::{AdminToken, AdminTokenId, AdminTokenValue, FactorId, Permission, Secret, SessionContext};
use postern_identity::accounts::checked_name;
use postern_identity::audit::{Action, AuditValue};
use postern_identity::email::AccountChange;
use strum::VariantArray as _;

use crate::management::Management;
use postern_admin::Admin;
use postern_admin::AdminRefusal;
use postern_admin::Field;
use postern_admin::targets::account_mut;

/// The maximum number of admin tokens of an account.
const MAX_TOKENS: usize = 10;

/// The longest lifetime of an admin token, in days.
const MAX_TOKEN_DAYS: u64 = 365;

/// The parameters of a new admin token.
#[derive(Clone, Copy, Debug)]
pub struct NewAdminToken<'a> {
    pub name: &'a str,
    /// A subset of the creator's permissions. Not empty.
    pub scopes: &'a [Permission],
    /// The lifetime: 1 to 365 days.
    pub days: u64,
}

/// Creates and revokes the caller's admin tokens.
#[derive(Clone)]
pub struct AdminTokenService {
    admin: Admin,
}

impl Management {
    /// Returns the use cases for admin tokens.
    pub fn admin_tokens(&self) -> AdminTokenService {
        AdminTokenService { admin: self.admin.clone() }
    }
}

impl AdminTokenService {
    /// Returns the admin's session and the id of their console passkey. Managing admin tokens needs a session that has
    /// recently used that passkey, so one token cannot manage another.
    ///
    /// # Errors
    ///
    /// Fails with `Forbidden` if the admin is not using a session, and asks for a step-up if the passkey was not used
    /// recently enough.
    pub fn owner(&self) -> Result<(&SessionContext, FactorId), AdminRefusal> {
        let identity = &self.admin.identity;
        let owner = identity.session.as_ref().zip(identity.key).ok_or(AdminRefusal::Forbidden)?;
        self.admin.require_fresh_session().map(|()| owner)
    }

    /// Creates an admin token for the admin and notifies them. Returns the token's value, which is not stored.
    ///
    /// # Errors
    ///
    /// Fails if a parameter is invalid, the account already has 10 tokens, or the admin has not confirmed this request
    /// with their passkey in a session.
    pub async fn create(&self, new: NewAdminToken<'_>) -> Result<Secret<String>> {
        let (context, key) = self.owner()?;
        let id = context.session.user;
        let name = checked_name(new.name)?;
        if new.scopes.is_empty() || !new.scopes.iter().all(|scope| self.admin.has(*scope)) {
            return Err(AdminRefusal::Invalid(Field::Scope).into());
        }
        if !(1..=MAX_TOKEN_DAYS).contains(&new.days) {
            return Err(AdminRefusal::Invalid(Field::Days).into());
        }
        let entropy = &*self.admin.backend.entropy;
        let value = AdminTokenValue::new(id, entropy.id(), entropy.id());
        let scopes: Vec<_> = Permission::VARIANTS.iter().copied().filter(|scope| new.scopes.contains(scope)).collect();

        self.admin
            .transact(async |tx| {
                let mut edit = self.admin.editor.edit(tx, id).await?.ok_or(AdminRefusal::Forbidden)?;
                // Check the session again inside the transaction. It may have been ended since the request was
                // authorised, and must not leave a new token behind.
                let is_current = self.admin.is_still_authorised(&edit.user);
                let grant = account_mut(&mut edit.user)?.organisation.role.as_mut().filter(|_| is_current);
                let tokens = &mut grant.ok_or(AdminRefusal::Forbidden)?.tokens;

                let time = tx.time_bounds();
                tokens.retain(|token| token.is_live(time.earliest) || token.is_live(time.latest));
                if tokens.len() >= MAX_TOKENS {
                    return Err(ManagementRefusal::TooManyAdminTokens.into());
                }

                let expires_at = tx.now + Duration::from_hours(24 * new.days);
                tokens.push(AdminToken::new(&value, name.clone(), scopes.clone(), key, tx.now..expires_at));

                let change = AccountChange::AdminTokenCreated(name.clone());
                edit.effects.record(&edit.user, context, &email_code::KIND, &change)?;
                edit.effects.add_values(scopes.iter().map(|scope| AuditValue::new("scopes", scope.scope())));
                edit.effects.add_values([
                    AuditValue::new("expires_at", &expires_at.to_string()),
                    AuditValue::new("id", &value.id().to_string()),
                ]);

                // A token outlives the session, so the admin must confirm this request with their passkey, whatever
                // their role.
                self.admin.need_assertion();
                self.admin.changes().save(tx, edit).await?;
                Ok(value.to_text())
            })
            .await
    }

    /// Revokes one of the admin's own tokens, together with the invitations and recovery links that were issued with
    /// it. Does nothing if the admin has no token with this id.
    ///
    /// # Errors
    ///
    /// Fails unless the admin is using a session that has recently used their console passkey.
    pub async fn revoke(&self, token: AdminTokenId) -> Result<()> {
        let (context, _) = self.owner()?;
        let id = context.session.user;

        self.admin
            .transact(async |tx| {
                let mut edit = self.admin.editor.edit(tx, id).await?.ok_or(AdminRefusal::Forbidden)?;
                let Some(revoked) = edit.user.admin_tokens().iter().find(|it| it.id == token) else {
                    return tx.rollback_with(());
                };
                let event = self.admin.event(Action::AdminTokenRevoked).about(id, &edit.user).detail(&revoked.name);
                edit.effects.audit.push(event);
                account_mut(&mut edit.user)?.revoke_admin_tokens_if(|it| it.id == token);
                Ok(self.admin.changes().save(tx, edit).await?)
            })
            .await
    }
}
