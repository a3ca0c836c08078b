//! Changes to accounts by operators. Each is audited in the write that makes it. Owners are notified of changes to their
//! factors, address and role, which exposes social engineering of operators.

use std::fmt::Display;
use std::sync::Arc;

use super::access::Operator;
use super::error::{AdminRefusal, Result};
use super::views::IssuedRecoveryLink;
use crate::audit::{Action, ActorKind, AuditEvent};
use crate::backend::Backend;
use crate::clients::Clients;
use crate::email::{AccountChange, EmailQueue};
use crate::factors::email::EmailCodes;
use crate::gate::Gate;
use crate::hardware_tokens::HardwareTokens;
use crate::oidc::Provider;
use crate::users::{
    FoundAccount, UniqueKey, Users, address_of, checked_display_name, deletion_notifications, keys, set_address,
};
use postern_core::engine::InternalError;
use postern_core::factor::{email_code, security_key};
use postern_core::model::Permission::{ManageAccounts, SupportAccounts};
use postern_core::model::{
    Account, EmailAddress, EventSource, FactorId, GroupName, Permission, RecoveryLink, Refusal, Secret, User, UserId,
};
use postern_core::rules::limits;
use postern_core::{assurance, metrics};

/// Maximum groups per account. Forward auth sends them all in one header.
pub(super) const MAX_GROUPS: usize = 32;

/// Names an account: by its id, its user name or its address. A former address finds it only to show, disable or delete
/// it.
pub type AccountRef<'a> = &'a (dyn Display + Sync);

/// The admin use cases, for one operator. Each checks that operator's permissions.
#[derive(Clone)]
pub struct AdminService {
    pub(super) backend: Arc<Backend>,
    pub(super) users: Users,
    pub(super) emails: EmailQueue,
    pub(super) email_codes: EmailCodes,
    pub(super) hardware_tokens: HardwareTokens,
    pub(super) gate: Gate,
    pub(super) provider: Provider,
    clients: Clients,
    pub(super) operator: Operator,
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
    /// Returns the service for the command line, which needs no role because it has access to the store.
    pub(crate) fn new(users: Users, email_codes: EmailCodes, clients: Clients, gate: Gate, provider: Provider) -> Self {
        Self {
            backend: Arc::clone(&users.backend),
            emails: users.notifier.emails.clone(),
            hardware_tokens: HardwareTokens::new(users.clone()),
            operator: Operator::unrestricted(ActorKind::CommandLine, None),
            users,
            email_codes,
            gate,
            provider,
            clients,
        }
    }

    pub(super) fn acting_as(&self, operator: Operator) -> Self {
        Self { operator, ..self.clone() }
    }

    /// Resets the account's failed attempt counters, including those for email codes.
    ///
    /// # Errors
    ///
    /// See [`Self::apply`].
    pub async fn unblock(&self, account: AccountRef<'_>) -> Result<()> {
        let found = self.find_target(SupportAccounts, account).await?;
        self.reset_all_attempts(&found).await?;
        self.update_account(&found, |_| Ok(self.notify(AccountChange::Unblocked))).await
    }

    /// Removes all second factors, recovery codes and app passwords, and ends all sessions. An account that had a
    /// second factor then needs a [recovery link](Self::issue_recovery_link).
    ///
    /// # Errors
    ///
    /// See [`Self::apply`].
    pub async fn reset_factors(&self, account: AccountRef<'_>) -> Result<()> {
        let found = self.find_other_target(SupportAccounts, account).await?;
        // The failed attempts applied to the factors being removed.
        self.reset_all_attempts(&found).await?;
        self.update_account(&found, |user| {
            assurance::revoke_factors(user, None, |factor| factor.kind != email_code::KIND);
            assurance::revoke_access(user, None);
            account_mut(user)?.forget_devices();
            Ok(self.notify(AccountChange::FactorsReset))
        })
        .await
    }

    /// Removes one usable or suspended second factor. The account's required assurance level is unchanged.
    ///
    /// # Errors
    ///
    /// See [`Self::apply`].
    pub async fn remove_factor(&self, account: AccountRef<'_>, id: FactorId) -> Result<()> {
        self.update_account(&self.find_other_target(SupportAccounts, account).await?, |user| {
            let factor = user.any_factor(id).filter(|factor| factor.kind != email_code::KIND);
            let factor = factor.ok_or_else(|| AdminRefusal::invalid("factor"))?.clone();
            assurance::revoke_factors(user, None, |factor| factor.id == id);
            let mut change = self.notify(AccountChange::FactorRemoved(factor.name));
            change.event.factor = Some(factor.kind);
            Ok(change)
        })
        .await
    }

    /// Approves a security key for assurance level 3. A suspended key becomes usable again. If the account has a role,
    /// the key is also confirmed for it.
    ///
    /// # Errors
    ///
    /// See [`Self::apply`].
    pub async fn approve_key(&self, account: AccountRef<'_>, fingerprint: &str) -> Result<()> {
        self.update_account(&self.find_target(SupportAccounts, account).await?, |user| {
            Ok(self.notify(self.confirm_key(user, fingerprint)?))
        })
        .await
    }

    /// Approves the key with this fingerprint, and confirms it for the account's role if it has one.
    pub(super) fn confirm_key(&self, user: &mut User, fingerprint: &str) -> Result<AccountChange> {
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
        let found = self.find_other_target(SupportAccounts, account).await?;
        let link = RecoveryLink { nonce: self.backend.entropy.id(), issued_at: self.backend.now() };
        // Clear lockouts, which would otherwise block enrolling a replacement factor.
        self.reset_all_attempts(&found).await?;
        self.update_account(&found, |user| {
            if user.is_disabled() {
                return Err(Refusal::AccountDisabled.into());
            }
            account_mut(user)?.recovery_link = Some(link);
            Ok(self.notify(AccountChange::RecoveryLinkIssued))
        })
        .await?;
        let expires_at = (link.issued_at + limits::RECOVERY_LINK_LIFETIME).rfc3339();
        Ok(IssuedRecoveryLink { url: Secret::new(self.users.links.recovery_url(found.id, link)?), expires_at })
    }

    /// Changes an account's email address. Revokes all access, and all "This wasn't me" and recovery links.
    ///
    /// # Errors
    ///
    /// See [`Self::apply`].
    pub async fn set_address(&self, account: AccountRef<'_>, new: &EmailAddress) -> Result<()> {
        let found = self.find_target(ManageAccounts, account).await?;
        let now = self.backend.now();
        self.users.index.reserve(UniqueKey::Address(new), found.id, now).await?;
        let replaced = AccountChange::AddressReplaced(new.masked());
        let old_address_notifications = self.users.notifier.prepare_for_operator(found.id, &found.user, &replaced)?;
        self.update_account(&found, |user| {
            set_address(user, new, None, self.backend.entropy.id(), now)?;
            // Nobody has shown yet that they can read this mailbox.
            user.find_by_kind_mut(&email_code::KIND).into_iter().for_each(|email| email.last_used_at = None);
            assurance::revoke_access(user, None);
            let account = account_mut(user)?;
            account.recovery_link = None;
            account.changes.invalidate_links(now);
            let Change { event, notification } = self.notify(AccountChange::AddressChanged(new.masked()));
            Ok(Change { event: event.address(new), notification })
        })
        .await?;
        metrics::best_effort("address reservation", self.users.index.reload_and_renew_entries(found.id).await);
        if address_of(&found.user)?.is_some_and(|old| old.normalized() != new.normalized()) {
            self.users.notifier.send(old_address_notifications, now).await;
        }
        Ok(())
    }

    /// Releases a reserved former email address, making it available for sign-up.
    ///
    /// # Errors
    ///
    /// [`Refusal::AddressNotReserved`] if the address is free or is the current address of an account.
    pub async fn release_address(&self, address: &EmailAddress) -> Result<()> {
        self.require(ManageAccounts)?;
        self.users.index.free_address(address, None).await?;
        Ok(self.users.audit.record(self.event(Action::AddressReleased).address(address)).await?)
    }

    /// Revokes the account's sessions, pending sign-ins, trusted browsers and admin tokens.
    ///
    /// # Errors
    ///
    /// See [`Self::apply`].
    pub async fn end_all_sessions(&self, account: AccountRef<'_>) -> Result<()> {
        self.update_account(&self.find_target(SupportAccounts, account).await?, |user| {
            user.sessions.clear();
            let account = account_mut(user)?;
            account.end_sign_ins();
            account.trusted_browsers.clear();
            account.revoke_admin_tokens();
            Ok(self.notify(AccountChange::SessionsEnded))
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
        self.update_account(&found, |user| {
            account_mut(user)?.display_name.clone_from(&name);
            Ok(self.event(Action::AccountRenamed).into())
        })
        .await
    }

    /// Sets an account's group membership. Groups are used in forward auth rules and passed to applications.
    ///
    /// # Errors
    ///
    /// See [`Self::apply`].
    pub async fn set_group(&self, account: AccountRef<'_>, group: &GroupName, is_member: bool) -> Result<()> {
        self.update_account(&self.find_target(ManageAccounts, account).await?, |user| {
            let groups = &mut account_mut(user)?.groups;
            groups.retain(|current| current != group);
            if is_member {
                if groups.len() == MAX_GROUPS {
                    return Err(AdminRefusal::TooMany.into());
                }
                groups.insert(groups.partition_point(|current| current < group), group.clone());
            }
            Ok(self.event(if is_member { Action::GroupJoined } else { Action::GroupLeft }).detail(group).into())
        })
        .await
    }

    /// Disables an account: ends all its access, suspends its API keys and reserves its addresses. Its factors, groups
    /// and history are kept, and it never expires.
    ///
    /// # Errors
    ///
    /// See [`Self::apply`].
    pub async fn disable(&self, account: AccountRef<'_>) -> Result<()> {
        let mut found = self.find_leaver(SupportAccounts, account).await?;
        self.step_down(&found).await?;
        // API keys are other records. They are suspended first, so that an interruption cannot leave a disabled account
        // with working keys, and again afterwards for those that were activated meanwhile.
        self.suspend_api_keys(found.id, true).await?;
        // Makes the index entries permanent before the account is.
        assurance::disable(&mut found.user, self.backend.now());
        self.update_account(&found, |user| {
            assurance::disable(user, self.backend.now());
            Ok(self.event(Action::AccountDisabled).into())
        })
        .await?;
        self.users.index.reload_and_renew_entries(found.id).await?;
        Ok(self.suspend_api_keys(found.id, true).await?)
    }

    /// Lets a disabled account sign in again, and lifts the suspension of its API keys. Nothing else is revived.
    ///
    /// # Errors
    ///
    /// See [`Self::apply`].
    pub async fn enable(&self, account: AccountRef<'_>) -> Result<()> {
        let found = self.find_target(SupportAccounts, account).await?;
        if let Some(grant) = found.user.role() {
            self.require_person()?;
            self.list_administrator(found.id, Some(grant.role)).await?;
        }
        self.update_account(&found, |user| {
            // The account may have been given a role since it was found.
            if user.role().is_some() {
                self.require_person()?;
            }
            account_mut(user)?.disabled_at = None;
            Ok(self.event(Action::AccountEnabled).into())
        })
        .await?;
        self.suspend_api_keys(found.id, false).await?;
        // A concurrent `disable` may have suspended the keys before they were resumed here.
        let current = self.users.repository.load(found.id, self.backend.now()).await?;
        if current.is_some_and(|(user, _)| user.is_disabled()) {
            self.suspend_api_keys(found.id, true).await?;
        }
        Ok(())
    }

    /// Suspends or resumes the API keys of the account's current and former addresses, unless another account has the
    /// address now. Those of an address that is reserved for a disabled account stay suspended.
    async fn suspend_api_keys(&self, id: UserId, is_suspended: bool) -> Result<(), InternalError> {
        let Some((user, _)) = self.users.repository.load(id, self.backend.now()).await? else { return Ok(()) };
        let history = user.account.iter().flat_map(Account::address_history).cloned();
        let addresses: Vec<EmailAddress> = address_of(&user)?.into_iter().chain(history).collect();
        for address in addresses {
            let owner = self.users.index.find_by_address(&address, self.backend.now()).await?;
            if owner.is_none_or(|owner| owner.id == id) {
                let is_suspended = is_suspended || self.users.index.is_disabled(&address, self.backend.now()).await?;
                self.clients.set_suspended(&address, is_suspended).await?;
            }
        }
        Ok(())
    }

    /// Deletes the account and all data that belongs to it, except its audit events.
    ///
    /// # Errors
    ///
    /// See [`Self::apply`].
    pub async fn delete_account(&self, account: AccountRef<'_>) -> Result<()> {
        let found = self.find_leaver(ManageAccounts, account).await?;
        let now = self.backend.now();
        self.step_down(&found).await?;
        self.take_back_tokens(&found).await?;
        let id = found.id;
        let key = keys::user(found.id);
        let mut update = self.backend.records.update(&key, now);
        loop {
            let user: User = update.load().await?.ok_or(AdminRefusal::NoAccount)?;
            self.check_target(&user)?;
            let address = address_of(&user)?.ok_or(AdminRefusal::NoAccount)?;
            let notification = self.users.notifier.prepare_for_operator(id, &user, &AccountChange::Deleted)?;
            let notifications = deletion_notifications(&user, notification, now)?;
            self.users.index.renew_entries(id, &user, now).await?;
            let event = self.event(Action::AccountDeleted).about(id, &user).address(&address);
            if self.users.delete_record(&update, event).await? {
                metrics::best_effort("account cleanup", self.users.purge_account(id, &user, &address, now).await);
                self.users.notifier.send(notifications, now).await;
                return Ok(());
            }
        }
    }

    /// Returns the id that `account` names. The account may have been deleted.
    pub(super) async fn find_id(&self, account: AccountRef<'_>) -> Result<UserId> {
        let text = account.to_string();
        let mut ids = Vec::new();
        if let Ok(address) = text.parse::<EmailAddress>() {
            // A lookup by the current address must work even if the directory cannot be written.
            metrics::best_effort("indexing", self.users.indexer.catch_up().await);
            for id in self.users.directory.ids_with_address(&address).await? {
                ids.extend(self.users.repository.load(id, self.backend.now()).await?.map(|_| id));
            }
            let current = self.users.index.find_by_address(&address, self.backend.now()).await?;
            ids.extend(current.map(|found| found.id).filter(|id| !ids.contains(id)));
        } else if let Ok(name) = text.trim().parse() {
            ids.extend(self.users.user_names.find(&name).await?);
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
        let found = self.users.repository.load(id, self.backend.now()).await?;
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
        if let Some(found) = self.users.index.find_by_address(address, self.backend.now()).await? {
            return Ok(found);
        }
        // This fails with `NoAccount` unless somebody had the address.
        self.find_id(address).await?;
        Err(AdminRefusal::FormerAddress.into())
    }

    /// Like [`Self::find_target`], but also finds an account by a former address.
    async fn find_leaver(&self, permission: Permission, account: AccountRef<'_>) -> Result<FoundAccount> {
        self.require(permission)?;
        let found = self.find_account(account).await?;
        self.check_target(&found.user)?;
        Ok(found)
    }

    /// Like [`Self::find_target`], for changes with which the last administrator could lock themselves out.
    async fn find_other_target(&self, permission: Permission, account: AccountRef<'_>) -> Result<FoundAccount> {
        let found = self.find_target(permission, account).await?;
        if self.actor().id == Some(found.id) { Err(AdminRefusal::OwnAccount.into()) } else { Ok(found) }
    }

    /// Returns a change of which the owner is notified.
    pub(super) fn notify(&self, change: AccountChange) -> Change {
        let event = AuditEvent { detail: change.name().map(str::to_owned), ..self.event(change.kind().into()) };
        Change { event, notification: Some(change) }
    }

    /// Changes an account and records the change, in one write.
    pub(super) async fn update_account(
        &self,
        found: &FoundAccount,
        mut change: impl FnMut(&mut User) -> Result<Change>,
    ) -> Result<()> {
        let id = found.id;
        let now = self.backend.now();
        self.users.index.renew_entries(id, &found.user, now).await?;
        let changed = self.users.update_account_with(id, |user, tx| {
            // The account may have been given a role since it was found.
            self.check_target(user)?;
            let mut ended_sessions: Vec<_> = user.sessions.iter().map(|session| session.handle).collect();
            let Change { event, notification } = change(user)?;
            ended_sessions.retain(|handle| user.session(*handle).is_none());
            tx.audit.push(event.about(id, user));
            if let Some(change) = notification {
                let entry = self.users.activity.external_event(id, change.kind(), EventSource::Operator, tx.now)?;
                tx.effects.event = Some(entry);
                tx.notifications = self.users.notifier.prepare_for_operator(id, user, &change)?;
            }
            Ok(ended_sessions)
        });
        let ended_sessions = changed.await?;
        self.users.purge_sessions(&ended_sessions, now).await;
        Ok(())
    }

    async fn reset_all_attempts(&self, FoundAccount { id, user }: &FoundAccount) -> Result<(), InternalError> {
        for kind in self.users.factors.kinds() {
            self.backend.store.reset_attempts(&keys::attempts(*id, &kind)).await?;
        }
        let Some(address) = address_of(user)? else { return Ok(()) };
        Ok(self.backend.store.reset_attempts(&self.email_codes.failures_key(&address)).await?)
    }
}

pub(super) fn account_mut(user: &mut User) -> Result<&mut Account, AdminRefusal> {
    user.account.as_mut().ok_or(AdminRefusal::NoAccount)
}
