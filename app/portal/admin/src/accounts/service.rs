//! The changes that admins make to accounts. Each change is one commit, which includes its audit event.
//!
//! An account's owner is notified of changes to their factors, address and role. That way they find out if an impostor
//! has tricked an admin into making the change.

use postern_applications::lockout;
use postern_core::assurance;
use postern_core::engine::InternalError;
use postern_core::factor::{email_code, passkey};
use postern_core::model::Permission::ManageAccounts;
use postern_core::model::{
    AccessCode, DeviceHandle, EmailAddress, EnrolmentWindow, EventKind, EventSource, FactorId, FactorRecord,
    PendingInvitation, RecoveryLink, Refusal, Rfc3339, Secret, User,
};
use postern_core::rules::limits;
use postern_identity::Device;
use postern_identity::accounts::records::RecoveryTicket;
use postern_identity::accounts::{
    FoundAccount, UserEdit, address_of, checked_display_name, has_address, load_issuer, set_address, tables,
};
use postern_identity::admission::is_valid_invitation;
use postern_identity::audit::{Action, AuditEvent};
use postern_identity::email::{AccountChange, FactorSummary, Recovery};
use postern_identity::sessions::RECOVER;
use postern_identity::sessions::tables::email_code_failures;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::account_action::AccountAction;
use crate::admin::{Admin, step_up};
use crate::changes::{Change, record_change};
use crate::error::{AdminRefusal, Result};
use crate::field::Field;
use crate::targets::{AccountRef, account_mut};

/// A recovery link. Postern does not email it, so you must pass it to the account's owner by another channel.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct IssuedRecoveryLink {
    /// The link. It works once, together with an email code.
    #[schema(value_type = String)]
    pub url: Secret<String>,
    /// The temporary access code: 20 digits in groups, which can be read aloud and entered at `/recover`. The code and
    /// the link are two forms of the same credential, so using one also uses up the other.
    #[schema(value_type = String)]
    pub code: Secret<String>,
    /// When the link and the code expire.
    #[schema(value_type = String)]
    pub expires_at: Rfc3339,
}

impl IssuedRecoveryLink {
    /// Returns the URL of the page where the account's owner enters the temporary access code.
    pub fn code_url(&self) -> &str {
        let url = self.url.expose().as_str();
        url.split_once('#').map_or(url, |(page, _)| page)
    }
}

/// Changes accounts: their factors, sessions, names, addresses and state.
#[derive(Clone)]
pub struct AccountService {
    pub(super) admin: Admin,
}

impl Admin {
    /// Returns the use cases for changes to accounts.
    pub fn accounts(&self) -> AccountService {
        AccountService { admin: self.clone() }
    }
}

impl AccountService {
    /// Resets the account's failed attempt counters, including those for email codes, and lifts its RADIUS lockouts.
    ///
    /// # Errors
    ///
    /// `TooManyUnlocks`, unless the admin has `accounts:manage`.
    /// Also fails if the account is not found, or the admin may not change it.
    pub async fn unlock(&self, account: AccountRef<'_>) -> Result<()> {
        let found = self.admin.targets().find_for(AccountAction::Unlock, account).await?;
        self.admin.changes().update_account(found.id, |edit| self.stage_unlock(edit)).await?;
        Ok(self.reset_email_code_failures(&found.user).await?)
    }

    fn stage_unlock(&self, edit: &mut UserEdit<'_>) -> Result<Change> {
        // The help desk can unlock an account only a limited number of times. An administrator can go beyond that
        // limit, but must confirm the request with their passkey, so that a stolen session cookie is not enough.
        let is_administrator = self.admin.has(ManageAccounts);
        if !is_administrator || (self.admin.has_only_a_cookie() && !self.admin.is_trial()) {
            let unlocks = &mut account_mut(&mut edit.user)?.organisation.help_desk_unlocks;
            match unlocks.count(self.admin.now()) {
                Ok(()) => {}
                Err(_) if is_administrator => return Err(step_up().into()),
                Err(until) => {
                    return Err(self
                        .admin
                        .refuse(AdminRefusal::TooManyUnlocks { until }, ManageAccounts.scope())
                        .into());
                }
            }
        }

        self.reset_attempts(edit);
        lockout::clear_failures(edit);
        Ok(self.admin.changes().notified_change(AccountChange::Unblocked))
    }

    /// Removes all second factors, recovery codes and app passwords, and ends all sessions. If the account had a second
    /// factor, its owner then needs a [recovery link](Self::issue_recovery_link) to sign in.
    ///
    /// # Errors
    ///
    /// Fails with `OwnAccount` for the admin's own account. Also fails if the account is not found, or the admin may
    /// not change it.
    pub async fn reset_factors(&self, account: AccountRef<'_>) -> Result<()> {
        let found = self.admin.targets().find_for(AccountAction::ResetFactors, account).await?;
        self.admin
            .changes()
            .update_account(found.id, |edit| {
                // Reset the counts of failed attempts, because they belong to the factors that are being removed.
                self.reset_attempts(edit);
                let user = &mut edit.user;
                assurance::revoke_factors(user, None, |factor| factor.kind != email_code::KIND);
                assurance::revoke_access(user, None);
                account_mut(user)?.forget_browsers();
                Ok(self.admin.changes().notified_change(AccountChange::FactorsReset))
            })
            .await
    }

    /// Removes one second factor, whether it is usable or suspended. The level that the account requires for signing in
    /// does not change.
    ///
    /// # Errors
    ///
    /// Fails if the factor is unknown, and with `OwnAccount` for the admin's own account. Also fails if the account is
    /// not found, or the admin may not change it.
    pub async fn remove_factor(&self, account: AccountRef<'_>, id: FactorId) -> Result<()> {
        let account = self.admin.targets().find_for(AccountAction::RemoveFactor, account).await?.id;
        self.admin.changes().update_account(account, |edit| self.revoke_factor(&mut edit.user, id)).await
    }

    fn revoke_factor(&self, user: &mut User, id: FactorId) -> Result<Change> {
        let factor = user.any_factor(id).filter(|factor| factor.kind != email_code::KIND);
        let factor = factor.ok_or(AdminRefusal::Invalid(Field::Factor))?.clone();
        assurance::revoke_factors(user, None, |factor| factor.id == id);
        let mut change =
            self.admin.changes().notified_change(AccountChange::FactorRemoved(FactorSummary::new(user, &factor)));
        change.event.factor = Some(factor.kind);
        Ok(change)
    }

    /// Approves a passkey, so that it gives level 3. If the passkey was suspended, it becomes usable again. If the
    /// account has a role, the passkey also becomes a console passkey.
    ///
    /// # Errors
    ///
    /// Fails with `UnknownApprovalCode`, and with `OwnAccount` for the admin's own account. Asks for a step-up if the
    /// account has a role. Also fails if the account is not found, or the admin may not change it.
    pub async fn approve_passkey(&self, account: AccountRef<'_>, approval_code: &str) -> Result<()> {
        self.admin
            .changes()
            .update_account(self.admin.targets().find_for(AccountAction::ApproveKey, account).await?.id, |edit| {
                Ok(self.admin.changes().notified_change(self.stage_approval(edit, approval_code)?))
            })
            .await
    }

    /// Approves the passkey with this approval code, and makes it a console passkey if the account has a role.
    pub fn stage_approval(&self, edit: &mut UserEdit<'_>, approval_code: &str) -> Result<AccountChange> {
        let UserEdit { id, user, effects, .. } = edit;

        let key = passkey::find_by_approval_code(user.all_factors(), approval_code);
        let key = key.ok_or(AdminRefusal::UnknownApprovalCode)?.clone();

        let was_approved = assurance::is_approved_passkey(user, key.id);
        assurance::revive_passkey(user, key.id, self.admin.now());
        assurance::approve_passkey(user, key.id, self.admin.now());
        let others: Vec<FactorId> = user.all_factors().map(|it| it.id).filter(|id| *id != key.id).collect();
        if let Some(grant) = &mut account_mut(user)?.organisation.role {
            grant.console_passkeys.retain(|id| others.contains(id));
            grant.console_passkeys.push(key.id);
            grant.owner_confirmations.retain(|confirmation| confirmation.key != key.id);
            // Keep the approval code out of the audit log, because whoever approves a passkey must get the code from
            // its owner.
            let event = self.admin.event(Action::ConsolePasskeyConfirmed).about(*id, user);
            effects.audit.push(event.detail(format_args!("{} ({})", key.name, key.id)));
        }

        let key = FactorSummary::new(user, &key);
        Ok(if was_approved { AccountChange::KeyConfirmed(key) } else { AccountChange::KeyApproved(key) })
    }

    /// Restarts the account's [`EnrolmentWindow`]. This does not approve a passkey that is already waiting for
    /// approval, and it has no effect on an account that has ever had an approved passkey.
    ///
    /// No email is sent, because it would tell a thief who can read the mailbox when to add their own passkey.
    ///
    /// # Errors
    ///
    /// Fails if the account is not found, or the admin may not manage it.
    pub async fn open_enrolment_window(&self, account: AccountRef<'_>) -> Result<()> {
        let id = self.admin.targets().find_for(AccountAction::OpenEnrolment, account).await?.id;
        self.admin
            .changes()
            .update_account(id, |UserEdit { user, effects, .. }| {
                account_mut(user)?.enrolment_window = EnrolmentWindow::starting_at(effects.now);
                Ok(self.admin.event(Action::EnrolmentWindowOpened).into())
            })
            .await
    }

    /// Returns a link that, together with an email code, lets the owner enrol new factors. The link is single-use,
    /// expires after 24 hours, replaces any earlier link and is never emailed.
    ///
    /// # Errors
    ///
    /// Fails if the account is disabled, and with `OwnAccount` for the admin's own account. Also fails if the account
    /// is not found, or the admin may not change it.
    pub async fn issue_recovery_link(&self, account: AccountRef<'_>) -> Result<IssuedRecoveryLink> {
        self.recover(account, &[]).await
    }

    /// Issues a recovery link like [`Self::issue_recovery_link`], and [removes](Self::remove_factor) the `lost` factors
    /// in the same commit.
    ///
    /// # Errors
    ///
    /// Fails if the account is disabled or a factor is unknown, and with `OwnAccount` for the admin's own account. Also
    /// fails if the account is not found, or the admin may not change it.
    pub async fn recover(&self, account: AccountRef<'_>, lost: &[FactorId]) -> Result<IssuedRecoveryLink> {
        let found = self.admin.targets().find_for(AccountAction::RecoveryLink, account).await?;

        let link = self
            .admin
            .transact(async |tx| -> Result<_> {
                let issuer = self.admin.issue(tx).await?;
                let link = RecoveryLink { nonce: self.admin.backend.entropy.id(), issued_at: tx.now, issuer };

                let mut edit = self.admin.changes().edit(tx, found.id).await?;
                if edit.user.is_disabled_or_ended(tx.now) {
                    return Err(Refusal::AccountDisabled.into());
                }

                let removed = self.remove_lost_factors(&mut edit, lost)?;
                account_mut(&mut edit.user)?.recovery_link = Some(link);
                // Reset the failed attempts, because a lockout would keep the owner from enrolling a replacement
                // factor.
                self.reset_attempts(&mut edit);

                let issuer = load_issuer(tx, issuer).await?;
                let change =
                    AccountChange::RecoveryLinkIssued(Box::new(Recovery { issuer, removed, intruder_since: None }));
                self.admin.changes().save_change(tx, edit, self.admin.changes().notified_change(change)).await?;
                Ok(link)
            })
            .await?;

        let url = self.admin.backend.seal_link(
            RECOVER,
            &tables::recovery_ticket(),
            &RecoveryTicket { user: found.id, link },
        )?;
        let expires_at = (link.issued_at + limits::RECOVERY_LINK_LIFETIME).rfc3339();
        Ok(IssuedRecoveryLink { url: Secret::new(url), code: AccessCode::for_link(&link).grouped(), expires_at })
    }

    /// Removes the `lost` factors from an account and logs each removal, but sends no email. Returns a summary of every
    /// factor that is now gone from the account.
    fn remove_lost_factors(&self, edit: &mut UserEdit<'_>, lost: &[FactorId]) -> Result<Vec<FactorSummary>> {
        let before: Vec<FactorRecord> = edit.user.all_factors().cloned().collect();

        for id in lost {
            let Change { event, .. } = self.revoke_factor(&mut edit.user, *id)?;
            record_change(edit, event.into())?;
            edit.effects.log_external(EventKind::Removed, EventSource::Admin)?;
        }

        let removed = before.iter().filter(|factor| edit.user.any_factor(factor.id).is_none());
        Ok(removed.map(|factor| FactorSummary::new(&edit.user, factor)).collect())
    }

    /// Changes an account's email address. This revokes all its access, and all its "This wasn't me", recovery and
    /// invitation links. If the account has an invitation that is still valid, it is sent again to the new address.
    ///
    /// # Errors
    ///
    /// Fails if the address is taken or reserved, with `OwnAccount` for the admin's own account, and with
    /// `TooManyEmails` if the invitation cannot be sent again yet. A session is asked for a step-up for this request.
    /// Also fails if the account is not found, or the admin may not change it.
    pub async fn set_address(&self, account: AccountRef<'_>, new: &EmailAddress) -> Result<()> {
        self.set_address_and_name(account, new, None).await
    }

    /// Changes the address like [`Self::set_address`]. If `name` is given, also [sets the display
    /// name](Self::set_display_name) in the same commit.
    ///
    /// # Errors
    ///
    /// Fails in the same cases as either of those methods. If one change is refused, neither is made.
    pub async fn set_address_and_name(
        &self,
        account: AccountRef<'_>,
        new: &EmailAddress,
        name: Option<&str>,
    ) -> Result<()> {
        let id = self.admin.targets().find_for(AccountAction::SetAddress, account).await?.id;

        self.admin
            .transact(async |tx| {
                let mut edit = self.admin.changes().edit(tx, id).await?;
                if let Some(name) = name {
                    let change = self.rename(&mut edit.user, name)?;
                    record_change(&mut edit, change)?;
                }

                let UserEdit { user, effects, .. } = &mut edit;
                if !has_address(user, new)? {
                    effects.notify_of_admin(user, &AccountChange::AddressReplaced(new.masked()))?;
                }

                set_address(user, new, None, self.admin.backend.entropy.id(), tx.now)?;
                // Mark the new address as unverified, because nobody has entered a code that was sent to it yet.
                user.find_by_kind_mut(&email_code::KIND).into_iter().for_each(|email| email.last_used_at = None);
                assurance::revoke_access(user, None);
                let account = account_mut(user)?;
                account.recovery_link = None;
                account.changes.invalidate_links(tx.now);

                if let Some(invitation) = &mut account.invitation {
                    invitation.link_nonce = None;
                    invitation.is_rejected = false;
                }

                if let Some(invitation) = account.invitation
                    && is_valid_invitation(tx, invitation).await?
                {
                    let resent_by = self.admin.issue(tx).await?;
                    let catalog = self.admin.registry.current().await?;
                    let invitation = PendingInvitation { resent_by, ..invitation };
                    self.admin.invitations().send_invitation(tx, &mut edit, invitation, catalog.groups()).await?;
                    self.admin.changes().count_email_to(tx, new).await?;
                }

                let Change { event, notification } =
                    self.admin.changes().notified_change(AccountChange::AddressChanged(new.to_string()));
                self.admin.changes().save_change(tx, edit, Change { event: event.address(new), notification }).await?;
                Ok(())
            })
            .await
    }

    /// Releases a reserved former email address, making it available for sign-up.
    ///
    /// # Errors
    ///
    /// [`Refusal::AddressNotReserved`] if the address is free or is the current address of an account.
    /// `OwnAccount` for a former address of the admin, which its owner may need to restore.
    pub async fn release_address(&self, address: &EmailAddress) -> Result<()> {
        self.admin.require(ManageAccounts)?;

        self.admin
            .transact(async |tx| {
                let owner =
                    self.admin.repository.address_owner(tx, address).await?.ok_or(Refusal::AddressNotReserved)?;
                self.admin.editor.release_address(tx, address, None).await?;
                self.admin.check_own_account(AccountAction::SetAddress, owner)?;
                if let Some(edit) = self.admin.editor.edit(tx, owner).await? {
                    self.admin.check_target(&edit.user)?;
                }

                self.admin.audit_log.stage(tx, self.admin.event(Action::AddressReleased).address(address))?;
                Ok(())
            })
            .await
    }

    /// Revokes the account's sessions, pending sign-ins and admin tokens.
    ///
    /// # Errors
    ///
    /// Fails if the account is not found, or the admin may not change it.
    pub async fn end_all_sessions(&self, account: AccountRef<'_>) -> Result<()> {
        let FoundAccount { id, user, .. } = self.admin.targets().find_for(AccountAction::EndSessions, account).await?;
        // Any other account may have a sign-in under way, which its record does not show.
        if user.is_disabled() {
            return Ok(());
        }
        self.admin
            .changes()
            .update_account(id, |edit| {
                let change = self.admin.changes().notified_change(AccountChange::SessionsEnded);
                let tokens = edit.user.admin_tokens().iter();
                let event = tokens.fold(change.event.change("device", Some("all"), None), |event, token| {
                    event.change("admin_token", Some(&token.name), None)
                });
                assurance::end_sessions(&mut edit.user, None);
                Ok(Change { event, ..change })
            })
            .await
    }

    /// Signs one device out: ends its session and its OpenID Connect grants.
    ///
    /// # Errors
    ///
    /// Fails if the account is not found, the admin may not change it, or the device is not signed in.
    pub async fn sign_out_device(&self, account: AccountRef<'_>, device: DeviceHandle) -> Result<()> {
        let id = self.admin.targets().find_for(AccountAction::SignOutDevice, account).await?.id;
        if !self.admin.repository.is_signed_in_on(id, device).await? {
            return Err(AdminRefusal::Invalid(Field::Device).into());
        }
        self.admin
            .changes()
            .update_account(id, |UserEdit { user, .. }| {
                let change = self.admin.changes().notified_change(AccountChange::SessionsEnded);
                let browsers = Device::of_sessions(&self.admin.backend, user, |_| Vec::new());
                let found = browsers.into_iter().find(|browser| browser.handle == device);
                let name = found.map_or_else(|| device.to_string(), |found| found.browser.to_string());
                user.revoke_device(device);
                Ok(Change { event: change.event.change("device", Some(&name), None), ..change })
            })
            .await
    }

    /// Sets the display name. A blank name removes it.
    ///
    /// # Errors
    ///
    /// An invalid name, or `NameFromDirectory`.
    /// Also fails if the account is not found, or the admin may not change it.
    pub async fn set_display_name(&self, account: AccountRef<'_>, name: &str) -> Result<()> {
        let found = self.admin.targets().find_for(AccountAction::SetName, account).await?;
        self.admin.changes().update_account(found.id, |edit| self.rename(&mut edit.user, name)).await
    }

    fn rename(&self, user: &mut User, name: &str) -> Result<Change> {
        let name = checked_display_name(name)?;
        let account = account_mut(user)?;
        if account.organisation.has_name_from_directory() {
            return Err(AdminRefusal::NameFromDirectory.into());
        }

        let old_name = std::mem::replace(&mut account.display_name, name.clone());
        let new_event = |action| self.admin.event(action);
        Ok(AuditEvent::account_renamed(new_event, old_name.as_deref(), name.as_deref()).into())
    }

    fn reset_attempts(&self, edit: &mut UserEdit<'_>) {
        let id = edit.id;
        edit.effects.resets.extend(self.admin.factors.kinds().map(|kind| tables::attempts(id, &kind)));
    }

    /// Resets the count of wrong email codes for the account's address. That counter belongs to the address and not to
    /// the account, so it cannot be reset in the account's commit.
    async fn reset_email_code_failures(&self, user: &User) -> Result<(), InternalError> {
        let Some(address) = address_of(user)? else { return Ok(()) };
        Ok(self
            .admin
            .backend
            .records
            .attempts(email_code_failures(&self.admin.backend.lookup, &address))
            .reset()
            .await?)
    }
}
