//! Changes to accounts by operators. Each is one commit with its audit event. Owners are notified of changes to their
//! factors, address and role, which exposes social engineering of operators.

use std::fmt::Display;
use std::sync::Arc;

use super::error::{AdminRefusal, Result};
use super::operator::Operator;
use super::views::IssuedRecoveryLink;
use crate::applications::{Monitor, Registry};
use crate::audit::{Action, AuditEvent, AuditLog};
use crate::backend::Backend;
use crate::deletion::{AccountDeletion, DeletionReason};
use crate::directory::DirectorySync;
use crate::email::{AccountChange, EmailQueue};
use crate::hardware_tokens::HardwareTokens;
use crate::oidc::Provider;
use crate::radius;
use crate::upkeep::Upkeep;
use crate::users::records::RecoveryTicket;
use crate::users::{
    ActivityLog, FoundAccount, People, RECOVER, UserEdit, UserRepository, Users, address_of, checked_display_name,
    has_address, is_valid_invitation, set_address, tables,
};
use crate::users::{ApiKeys, Suspension};
use postern_core::engine::{InternalError, Transaction};
use postern_core::factor::{email_code, security_key};
use postern_core::model::Permission::{ManageAccounts, SupportAccounts};
use postern_core::model::{
    Account, DeviceHandle, EmailAddress, EventSource, FactorId, PendingInvitation, Permission, RecoveryLink, Refusal,
    Secret, SourceEntry, User, UserId,
};
use postern_core::rules::limits;
use postern_core::{assurance, metrics};

/// Names an account: by its id, its user name or its address. A former address finds it only to show, disable or delete
/// it.
pub type AccountRef<'a> = &'a (dyn Display + Sync);

/// The admin use cases, for one operator. Each checks that operator's permissions.
#[derive(Clone)]
pub struct AdminService {
    pub(crate) backend: Arc<Backend>,
    pub(crate) users: Users,
    pub(crate) repository: UserRepository,
    pub(crate) people: People,
    pub(crate) activity: ActivityLog,
    pub(crate) audit: AuditLog,
    pub(crate) emails: EmailQueue,
    pub(crate) hardware_tokens: HardwareTokens,
    pub(crate) registry: Registry,
    pub(crate) monitor: Monitor,
    pub(crate) provider: Provider,
    pub(crate) api_keys: Arc<dyn ApiKeys>,
    pub(crate) deletion: AccountDeletion,
    pub(crate) upkeep: Upkeep,
    pub(crate) directory: DirectorySync,
    pub(crate) operator: Operator,
}

/// How a change to an account is recorded.
pub(super) struct Change {
    pub event: AuditEvent,
    /// What the owner is told, by email and in the account's activity.
    pub notification: Option<AccountChange>,
}

impl From<AuditEvent> for Change {
    fn from(event: AuditEvent) -> Self {
        Self { event, notification: None }
    }
}

impl AdminService {
    pub(super) fn acting_as(&self, operator: Operator) -> Self {
        Self { operator, ..self.clone() }
    }

    /// Resets the account's failed attempt counters, including those for email codes, and lifts its RADIUS lockouts.
    ///
    /// # Errors
    ///
    /// See [`Self::apply`].
    pub async fn unblock(&self, account: AccountRef<'_>) -> Result<()> {
        let found = self.find_target(SupportAccounts, account).await?;
        self.reset_email_code_failures(&found.user).await?;
        self.update_account(found.id, |edit| {
            self.reset_attempts(edit);
            radius::clear_failures(edit);
            Ok(self.notified_change(AccountChange::Unblocked))
        })
        .await
    }

    /// Removes all second factors, recovery codes and app passwords, and ends all sessions. An account that had a
    /// second factor then needs a [recovery link](Self::issue_recovery_link).
    ///
    /// # Errors
    ///
    /// See [`Self::apply`].
    pub async fn reset_factors(&self, account: AccountRef<'_>) -> Result<()> {
        let found = self.find_other_target(SupportAccounts, account).await?;
        self.reset_email_code_failures(&found.user).await?;
        self.update_account(found.id, |edit| {
            // The failed attempts applied to the factors being removed.
            self.reset_attempts(edit);
            let user = &mut edit.user;
            assurance::revoke_factors(user, None, |factor| factor.kind != email_code::KIND);
            assurance::revoke_access(user, None);
            account_mut(user)?.forget_devices();
            Ok(self.notified_change(AccountChange::FactorsReset))
        })
        .await
    }

    /// Removes one usable or suspended second factor. The account's required assurance level is unchanged.
    ///
    /// # Errors
    ///
    /// See [`Self::apply`].
    pub async fn remove_factor(&self, account: AccountRef<'_>, id: FactorId) -> Result<()> {
        let account = self.find_other_target(SupportAccounts, account).await?.id;
        self.update_account(account, |edit| self.revoke_factor(&mut edit.user, id)).await
    }

    fn revoke_factor(&self, user: &mut User, id: FactorId) -> Result<Change> {
        let factor = user.any_factor(id).filter(|factor| factor.kind != email_code::KIND);
        let factor = factor.ok_or_else(|| AdminRefusal::invalid("factor"))?.clone();
        assurance::revoke_factors(user, None, |factor| factor.id == id);
        let mut change = self.notified_change(AccountChange::FactorRemoved(factor.name));
        change.event.factor = Some(factor.kind);
        Ok(change)
    }

    /// Approves a security key for assurance level 3. A suspended key becomes usable again. If the account has a role,
    /// the key is also confirmed for it.
    ///
    /// # Errors
    ///
    /// See [`Self::apply`].
    pub async fn approve_key(&self, account: AccountRef<'_>, fingerprint: &str) -> Result<()> {
        self.update_account(self.find_target(SupportAccounts, account).await?.id, |edit| {
            Ok(self.notified_change(self.confirm_key(edit, fingerprint)?))
        })
        .await
    }

    /// Approves the key with this fingerprint, and confirms it for the account's role if it has one.
    pub(super) fn confirm_key(&self, edit: &mut UserEdit<'_>, fingerprint: &str) -> Result<AccountChange> {
        let UserEdit { id, user, effects, .. } = edit;
        if user.role().is_some() {
            self.require_person()?;
        }
        let key = security_key::find_by_fingerprint(user.all_factors(), fingerprint);
        let key = key.ok_or(AdminRefusal::UnknownFingerprint)?.clone();
        let was_approved = assurance::is_approved_key(user, key.id);
        assurance::keep_factor(user, key.id, self.backend.now());
        assurance::approve_key(user, key.id, self.backend.now());
        let others: Vec<FactorId> = user.all_factors().map(|it| it.id).filter(|id| *id != key.id).collect();
        if let Some(grant) = &mut account_mut(user)?.role {
            grant.confirmed_keys.retain(|id| others.contains(id));
            grant.confirmed_keys.push(key.id);
            // The fingerprint stays out of the log, because whoever confirms a key must get it from its owner.
            let event = self.event(Action::RoleKeyConfirmed).about(*id, user);
            effects.audit.push(event.detail(format_args!("{} ({})", key.name, key.id)));
        }
        Ok(if was_approved { AccountChange::KeyConfirmed(key.name) } else { AccountChange::KeyApproved(key.name) })
    }

    /// Returns a link that, together with an email code, lets the owner enrol new factors. The link is single-use,
    /// expires after 24 hours, replaces any earlier link and is never emailed.
    ///
    /// # Errors
    ///
    /// See [`Self::apply`].
    pub async fn issue_recovery_link(&self, account: AccountRef<'_>) -> Result<IssuedRecoveryLink> {
        self.recover(account, &[]).await
    }

    /// Like [`Self::issue_recovery_link`], and [removes](Self::remove_factor) the `lost` factors in the same commit.
    ///
    /// # Errors
    ///
    /// See [`Self::apply`].
    pub async fn recover(&self, account: AccountRef<'_>, lost: &[FactorId]) -> Result<IssuedRecoveryLink> {
        let found = self.find_other_target(SupportAccounts, account).await?;
        self.reset_email_code_failures(&found.user).await?;
        let mut tx = self.backend.begin();
        let link = loop {
            let issuer = self.issue(&mut tx).await?;
            let link = RecoveryLink { nonce: self.backend.entropy.id(), issued_at: tx.now, issuer };
            let mut edit = self.edit(&mut tx, found.id).await?;
            if edit.user.is_disabled() {
                return Err(Refusal::AccountDisabled.into());
            }
            for id in lost {
                let change = self.revoke_factor(&mut edit.user, *id)?;
                record_change(&mut edit, change)?;
            }
            account_mut(&mut edit.user)?.recovery_link = Some(link);
            // A lockout would block enrolling a replacement factor.
            self.reset_attempts(&mut edit);
            self.save(&mut tx, edit, self.notified_change(AccountChange::RecoveryLinkIssued)).await?;
            if tx.commit().await?.is_done() {
                break link;
            }
        };
        let url =
            self.backend.seal_link(RECOVER, &tables::recovery_ticket(), &RecoveryTicket { user: found.id, link })?;
        let expires_at = (link.issued_at + limits::RECOVERY_LINK_LIFETIME).rfc3339();
        Ok(IssuedRecoveryLink { url: Secret::new(url), expires_at })
    }

    /// Changes an account's email address. Revokes all access, and all "This wasn't me", recovery and invitation links.
    /// An invitation that is still valid is sent to the new address.
    ///
    /// # Errors
    ///
    /// See [`Self::apply`].
    pub async fn set_address(&self, account: AccountRef<'_>, new: &EmailAddress) -> Result<()> {
        let id = self.find_target(ManageAccounts, account).await?.id;
        let mut tx = self.backend.begin();
        loop {
            let mut edit = self.edit(&mut tx, id).await?;
            let UserEdit { user, effects, .. } = &mut edit;
            if !has_address(user, new)? {
                effects.notify_of_operator(user, &AccountChange::AddressReplaced(new.masked()))?;
            }
            set_address(user, new, None, self.backend.entropy.id(), tx.now)?;
            // Nobody has shown yet that they can read this mailbox.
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
                && is_valid_invitation(&mut tx, invitation).await?
            {
                let resent_by = self.issue(&mut tx).await?;
                let catalog = self.registry.current().await?;
                let invitation = PendingInvitation { resent_by, ..invitation };
                self.send_invitation(&mut tx, &mut edit, invitation, catalog.groups()).await?;
                if !tx.is_retry() {
                    self.count_email_to(new).await?;
                }
            }
            let Change { event, notification } = self.notified_change(AccountChange::AddressChanged(new.masked()));
            self.save(&mut tx, edit, Change { event: event.address(new), notification }).await?;
            if tx.commit().await?.is_done() {
                return Ok(());
            }
        }
    }

    /// Releases a reserved former email address, making it available for sign-up.
    ///
    /// # Errors
    ///
    /// [`Refusal::AddressNotReserved`] if the address is free or is the current address of an account.
    pub async fn release_address(&self, address: &EmailAddress) -> Result<()> {
        self.require(ManageAccounts)?;
        let mut tx = self.backend.begin();
        loop {
            self.users.release_address(&mut tx, address, None).await?;
            self.audit.stage(&mut tx, self.event(Action::AddressReleased).address(address))?;
            if tx.commit().await?.is_done() {
                return Ok(());
            }
        }
    }

    /// Revokes the account's sessions, pending sign-ins, trusted browsers and admin tokens.
    ///
    /// # Errors
    ///
    /// See [`Self::apply`].
    pub async fn end_all_sessions(&self, account: AccountRef<'_>) -> Result<()> {
        self.update_account(self.find_target(SupportAccounts, account).await?.id, |UserEdit { user, .. }| {
            user.sessions.clear();
            let account = account_mut(user)?;
            account.end_sign_ins();
            account.trusted_browsers.clear();
            account.revoke_admin_tokens();
            Ok(self.notified_change(AccountChange::SessionsEnded))
        })
        .await
    }

    /// Ends the session and the grants of one device, and its trust.
    ///
    /// # Errors
    ///
    /// See [`Self::apply`]. A device that is not signed in is an invalid value.
    pub async fn sign_out_device(&self, account: AccountRef<'_>, device: DeviceHandle) -> Result<()> {
        let id = self.find_target(SupportAccounts, account).await?.id;
        if !self.users.is_signed_in_on(id, device).await? {
            return Err(AdminRefusal::invalid("device").into());
        }
        self.update_account(id, |UserEdit { user, .. }| {
            assurance::revoke_device(user, device);
            Ok(self.notified_change(AccountChange::SessionsEnded))
        })
        .await
    }

    /// Sets the display name. A blank name removes it.
    ///
    /// # Errors
    ///
    /// See [`Self::apply`].
    pub async fn set_display_name(&self, account: AccountRef<'_>, name: &str) -> Result<()> {
        let found = self.find_target(SupportAccounts, account).await?;
        let name = checked_display_name(name)?;
        self.update_account(found.id, |UserEdit { user, .. }| {
            let account = account_mut(user)?;
            if account.has_name_from_directory() {
                return Err(AdminRefusal::NameFromDirectory.into());
            }
            account.display_name.clone_from(&name);
            Ok(self.event(Action::AccountRenamed).into())
        })
        .await
    }

    /// Disables an account: ends all its access, voids what it has issued, suspends its API keys and reserves its
    /// addresses. Its factors, groups and history are kept, and it is never deleted as unused.
    ///
    /// # Errors
    ///
    /// See [`Self::apply`].
    pub async fn disable(&self, account: AccountRef<'_>) -> Result<()> {
        let id = self.find_leaver(SupportAccounts, account).await?;
        let mut tx = self.backend.begin();
        loop {
            let mut edit = self.edit(&mut tx, id).await?;
            self.require_successor(&mut tx, &edit).await?;
            assurance::disable(&mut edit.user, tx.now);
            self.api_keys.suspend_keys(&mut tx, id, &edit.user, Suspension::Disabled).await?;
            self.save(&mut tx, edit, self.event(Action::AccountDisabled).into()).await?;
            if tx.commit().await?.is_done() {
                return Ok(());
            }
        }
    }

    /// Lets a disabled account sign in again, and lifts the suspension of its API keys. Nothing else is revived. If
    /// the directory has disabled it too, it stays disabled until the directory enables it.
    ///
    /// # Errors
    ///
    /// See [`Self::apply`].
    pub async fn enable(&self, account: AccountRef<'_>) -> Result<()> {
        let id = self.find_target(SupportAccounts, account).await?.id;
        let mut tx = self.backend.begin();
        loop {
            let mut edit = self.edit(&mut tx, id).await?;
            if edit.user.role().is_some() {
                self.require_person()?;
            }
            let account = account_mut(&mut edit.user)?;
            if account.disabled_at.take().is_none() && account.disabled_by_directory_at().is_some() {
                return Err(AdminRefusal::DisabledByDirectory.into());
            }
            self.resume_if_enabled(&mut tx, &edit).await?;
            self.save(&mut tx, edit, self.event(Action::AccountEnabled).into()).await?;
            if tx.commit().await?.is_done() {
                return Ok(());
            }
        }
    }

    /// Resumes the API keys of an account, unless an operator or the directory still has it disabled.
    pub(super) async fn resume_if_enabled(&self, tx: &mut Transaction<'_>, edit: &UserEdit<'_>) -> Result<()> {
        if edit.user.is_disabled() {
            return Ok(());
        }
        // A restore can leave two accounts with one address.
        let address = address_of(&edit.user)?.ok_or(AdminRefusal::NoAccount)?;
        if self.repository.address_owner(tx, &address).await? != Some(edit.id) {
            return Err(Refusal::AddressTaken.into());
        }
        Ok(self.api_keys.suspend_keys(tx, edit.id, &edit.user, Suspension::Enabled).await?)
    }

    /// Deletes the account and all data that belongs to it, except its audit events. The directory must not have the
    /// person enabled, because it would want an account for them again.
    ///
    /// # Errors
    ///
    /// See [`Self::apply`].
    pub async fn delete_account(&self, account: AccountRef<'_>) -> Result<()> {
        let id = self.find_leaver(ManageAccounts, account).await?;
        let mut tx = self.backend.begin();
        loop {
            let mut edit = self.edit(&mut tx, id).await?;
            self.require_successor(&mut tx, &edit).await?;
            if account_mut(&mut edit.user)?.source_entry().is_some_and(SourceEntry::is_enabled) {
                return Err(AdminRefusal::StillInDirectory.into());
            }
            edit.effects.notify_of_operator(&edit.user, &AccountChange::Deleted)?;
            let reason = DeletionReason::Requested { releases_address: false };
            self.deletion.stage(&mut tx, edit, reason, self.event(Action::AccountDeleted)).await?;
            if tx.commit().await?.is_done() {
                return Ok(());
            }
        }
    }

    /// Returns the id that `account` names. The account may have been deleted.
    pub(super) async fn find_id(&self, account: AccountRef<'_>) -> Result<UserId> {
        let text = account.to_string();
        let mut ids = Vec::new();
        if let Ok(address) = text.parse::<EmailAddress>() {
            ids.extend(self.people.with_address(&address).await?);
            let current = self.repository.find_by_address(&address, self.backend.now()).await?;
            ids.extend(current.map(|found| found.id).filter(|id| !ids.contains(id)));
        } else if let Ok(name) = text.trim().parse() {
            ids.extend(self.repository.find_by_name(&name).await?);
        } else {
            ids.extend(text.trim().parse::<UserId>());
        }
        match ids[..] {
            [] => Err(AdminRefusal::NoAccount.into()),
            [id] => Ok(id),
            _ => Err(AdminRefusal::Ambiguous.into()),
        }
    }

    pub(super) async fn find_account(&self, account: AccountRef<'_>) -> Result<FoundAccount> {
        let id = self.find_id(account).await?;
        let found = self.repository.load(id, self.backend.now()).await?;
        let (user, _) = found.filter(|(user, _)| user.account.is_some()).ok_or(AdminRefusal::NoAccount)?;
        Ok(FoundAccount { id, user })
    }

    /// Finds an account that the operator may change with this permission. An address names only the account that has
    /// it now: what is meant for the next `cfo@example.org` must not go to the last one.
    pub(super) async fn find_target(&self, permission: Permission, account: AccountRef<'_>) -> Result<FoundAccount> {
        self.require(permission)?;
        let found = match account.to_string().parse::<EmailAddress>() {
            Ok(address) => self.find_by_current_address(&address).await?,
            Err(_) => self.find_account(account).await?,
        };
        self.check_target(&found.user)?;
        Ok(found)
    }

    async fn find_by_current_address(&self, address: &EmailAddress) -> Result<FoundAccount> {
        if let Some(found) = self.repository.find_by_address(address, self.backend.now()).await? {
            return Ok(found);
        }
        // This fails with `NoAccount` unless somebody had the address.
        self.find_id(address).await?;
        Err(AdminRefusal::FormerAddress.into())
    }

    /// Like [`Self::find_target`], but also finds an account by a former address.
    async fn find_leaver(&self, permission: Permission, account: AccountRef<'_>) -> Result<UserId> {
        self.require(permission)?;
        self.find_id(account).await
    }

    /// Like [`Self::find_target`], for changes with which the last administrator could lock themselves out.
    async fn find_other_target(&self, permission: Permission, account: AccountRef<'_>) -> Result<FoundAccount> {
        let found = self.find_target(permission, account).await?;
        if self.actor().id == Some(found.id) { Err(AdminRefusal::OwnAccount.into()) } else { Ok(found) }
    }

    /// Returns a change of which the owner is notified.
    pub(super) fn notified_change(&self, change: AccountChange) -> Change {
        let event = AuditEvent { detail: change.name().map(str::to_owned), ..self.event(change.kind().into()) };
        Change { event, notification: Some(change) }
    }

    /// Changes one account and records the change.
    pub(super) async fn update_account(
        &self,
        id: UserId,
        mut change: impl FnMut(&mut UserEdit<'_>) -> Result<Change>,
    ) -> Result<()> {
        let mut tx = self.backend.begin();
        loop {
            let mut edit = self.edit(&mut tx, id).await?;
            let change = change(&mut edit)?;
            self.save(&mut tx, edit, change).await?;
            if tx.commit().await?.is_done() {
                return Ok(());
            }
        }
    }

    /// Begins a change to an account that the operator may change. The commit fails if they lose their role meanwhile.
    pub(super) async fn edit(&self, tx: &mut Transaction<'_>, id: UserId) -> Result<UserEdit<'_>> {
        self.authorise_again(tx).await?;
        let edit = self.users.edit(tx, id).await?.ok_or(AdminRefusal::NoAccount)?;
        self.check_target(&edit.user)?;
        Ok(edit)
    }

    /// Adds a changed account to the transaction, with the record of the change.
    pub(super) async fn save(&self, tx: &mut Transaction<'_>, mut edit: UserEdit<'_>, change: Change) -> Result<()> {
        record_change(&mut edit, change)?;
        Ok(self.users.save(tx, edit).await?)
    }

    /// Checks that an administrator whose role is about to end leaves another one who could take over. The command line
    /// can appoint one at any time. The commit fails if that one loses the role meanwhile.
    pub(super) async fn require_successor(&self, tx: &mut Transaction<'_>, leaver: &UserEdit<'_>) -> Result<()> {
        if !leaver.user.is_administrator() || self.is_command_line() {
            return Ok(());
        }
        let others = tx.get(&tables::administrators()).await?.unwrap_or_default();
        for id in others.into_iter().filter(|id| *id != leaver.id) {
            let other = tx.get(&tables::user(id)).await?.unwrap_or_default();
            if other.is_administrator() && (has_confirmed_key(&other) || !has_confirmed_key(&leaver.user)) {
                return Ok(());
            }
        }
        Err(AdminRefusal::LastAdministrator.into())
    }

    fn reset_attempts(&self, edit: &mut UserEdit<'_>) {
        let id = edit.id;
        edit.effects.resets.extend(self.users.factors().kinds().map(|kind| tables::attempts(id, &kind)));
    }

    /// This counter is a rate limit of an address, and so is no part of the account's commit.
    async fn reset_email_code_failures(&self, user: &User) -> Result<(), InternalError> {
        let Some(address) = address_of(user)? else { return Ok(()) };
        Ok(self.backend.store.reset_attempts(&self.users.code_failures_key(&address)).await?)
    }

    /// Writes the failures that this instance has counted, so that operators see them. Reading goes on if that fails.
    pub(super) async fn catch_up(&self) {
        metrics::best_effort("audit event", self.upkeep.record_failures().await);
    }
}

/// Adds the audit event of a change to an edit, and what the owner is told about it.
pub(super) fn record_change(edit: &mut UserEdit<'_>, change: Change) -> Result<(), InternalError> {
    edit.effects.audit.push(change.event.about(edit.id, &edit.user));
    if let Some(change) = change.notification {
        edit.effects.log_external(change.kind(), EventSource::Operator)?;
        edit.effects.notify_of_operator(&edit.user, &change)?;
    }
    Ok(())
}

pub(super) fn account_mut(user: &mut User) -> Result<&mut Account, AdminRefusal> {
    user.account.as_mut().ok_or(AdminRefusal::NoAccount)
}

/// Returns whether the account has a usable key with which its role works.
pub(super) fn has_confirmed_key(user: &User) -> bool {
    user.factors.iter().any(|factor| assurance::is_confirmed_for_role(user, factor.id))
}
