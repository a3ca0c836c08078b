//! Admin operations on accounts. They are unauthenticated, because only the CLI calls them and it already has store
//! access. Owners are notified of changes, which exposes social engineering of operators.

use std::sync::Arc;

use super::views::{Invitation, IssuedRecoveryLink};
use crate::backend::Backend;
use crate::email::{AccountChange, EmailQueue};
use crate::factors::email::EmailCodes;
use crate::holders::{
    FoundAccount, Holders, UniqueKey, address_of, credentials, deletion_notifications, keys, set_address,
};
use crate::{email, i18n};
use postern_core::engine::{InternalError, Result};
use postern_core::factor::{email_code, security_key};
use postern_core::model::{
    Account, EmailAddress, EventSource, FactorId, GroupName, Holder, HolderId, Language, RecoveryLink, Refusal, Secret,
    Timestamp,
};
use postern_core::port::{Expect, Lane, Write};
use postern_core::rules::limits;
use postern_core::{assurance, metrics};

/// Maximum groups per account. Forward auth sends them all in one header.
const MAX_GROUPS: usize = 32;

/// Lets operators inspect and change accounts.
#[derive(Clone)]
pub struct AdminService {
    pub(super) backend: Arc<Backend>,
    pub(super) holders: Holders,
    pub(super) emails: EmailQueue,
    pub(super) email_codes: EmailCodes,
}

impl AdminService {
    pub(crate) fn new(holders: Holders, emails: EmailQueue, email_codes: EmailCodes) -> Self {
        Self { backend: Arc::clone(&holders.backend), holders, emails, email_codes }
    }

    /// Resets the account's failed attempt counters, including those for email codes.
    ///
    /// # Errors
    ///
    /// [`Refusal::NotEnrolled`] if no account has this address.
    pub async fn unblock(&self, address: &EmailAddress) -> Result<()> {
        let found = self.find_account(address).await?;
        self.reset_all_attempts(found.id, address).await?;
        self.update_account(&found, "unblocked", |_| Ok(AccountChange::Unblocked)).await
    }

    /// Removes all second factors, recovery codes and app passwords, and ends all sessions. An account that had a
    /// second factor then needs a [recovery link](Self::issue_recovery_link).
    ///
    /// # Errors
    ///
    /// [`Refusal::NotEnrolled`] if no account has this address.
    pub async fn reset_factors(&self, address: &EmailAddress) -> Result<()> {
        let found = self.find_account(address).await?;
        // The failed attempts applied to the factors being removed.
        self.reset_all_attempts(found.id, address).await?;
        self.update_account(&found, "factors reset", |holder| {
            assurance::revoke_factors(holder, None, |factor| factor.kind != email_code::KIND);
            assurance::revoke_access(holder, None);
            account_mut(holder)?.forget_devices();
            Ok(AccountChange::FactorsReset)
        })
        .await
    }

    /// Removes one usable or suspended second factor. The account's required assurance level is unchanged.
    ///
    /// # Errors
    ///
    /// [`Refusal::BadSetting`] naming `factor` if the account has no such factor.
    pub async fn remove_factor(&self, address: &EmailAddress, id: FactorId) -> Result<()> {
        self.update_account(&self.find_account(address).await?, "factor removed", |holder| {
            let factor = holder.any_factor(id).filter(|factor| factor.kind != email_code::KIND);
            let name = factor.ok_or_else(|| Refusal::BadSetting("factor".to_owned()))?.name.clone();
            assurance::revoke_factors(holder, None, |factor| factor.id == id);
            Ok(AccountChange::FactorRemoved(name))
        })
        .await
    }

    /// Approves a security key for assurance level 3. A suspended key becomes usable again.
    ///
    /// # Errors
    ///
    /// [`Refusal::BadSetting`] naming `fingerprint` if the account has no such key.
    pub async fn approve_key(&self, address: &EmailAddress, fingerprint: &str) -> Result<()> {
        self.update_account(&self.find_account(address).await?, "key approved", |holder| {
            let key = security_key::find_by_fingerprint(holder.all_factors(), fingerprint);
            let key = key.ok_or_else(|| Refusal::BadSetting("fingerprint".to_owned()))?.clone();
            assurance::keep_factor(holder, key.id, self.backend.now());
            assurance::approve_key(holder, key.id, self.backend.now());
            Ok(AccountChange::KeyApproved(key.name))
        })
        .await
    }

    /// Returns a link that, together with an email code, lets the owner enrol new factors. The link is single-use,
    /// expires after 24 hours, replaces any earlier link and is never emailed.
    ///
    /// # Errors
    ///
    /// [`Refusal::NotEnrolled`] if no account has this address.
    pub async fn issue_recovery_link(&self, address: &EmailAddress) -> Result<IssuedRecoveryLink> {
        let found = self.find_account(address).await?;
        let link = RecoveryLink { nonce: self.backend.entropy.id(), issued_at: self.backend.now() };
        // Clear lockouts, which would otherwise block enrolling a replacement factor.
        self.reset_all_attempts(found.id, address).await?;
        self.update_account(&found, "recovery link issued", |holder| {
            account_mut(holder)?.recovery_link = Some(link);
            Ok(AccountChange::RecoveryLinkIssued)
        })
        .await?;
        let expires_at = (link.issued_at + limits::RECOVERY_LINK_LIFETIME).rfc3339();
        Ok(IssuedRecoveryLink { url: Secret::new(self.holders.links.recovery_url(found.id, link)?), expires_at })
    }

    /// Changes an account's email address. Revokes all access, and all "This wasn't me" and recovery links.
    ///
    /// # Errors
    ///
    /// Fails if the new email address is used or reserved by another account.
    pub async fn set_address(&self, address: &EmailAddress, new: &EmailAddress) -> Result<()> {
        let (found, now) = (self.find_account(address).await?, self.backend.now());
        self.holders.index.reserve(UniqueKey::Address(new), found.id, now).await?;
        let old_address_notifications = self.holders.notifier.prepare_for_operator(
            found.id,
            &found.holder,
            &AccountChange::AddressReplaced(new.masked()),
        )?;
        self.update_account(&found, "address set", |holder| {
            set_address(holder, new, None, self.backend.entropy.id(), now)?;
            assurance::revoke_access(holder, None);
            let account = account_mut(holder)?;
            account.recovery_link = None;
            account.changes.invalidate_links(now);
            Ok(AccountChange::AddressChanged(new.masked()))
        })
        .await?;
        metrics::best_effort("address reservation", self.holders.index.reload_and_renew_entries(found.id).await);
        if address.normalized() != new.normalized() {
            self.holders.notifier.send(old_address_notifications, now).await;
        }
        Ok(())
    }

    /// Releases a reserved former email address, making it available for sign-up.
    ///
    /// # Errors
    ///
    /// [`Refusal::AddressNotReserved`] if the address is free or is the current address of an account.
    pub async fn release_address(&self, address: &EmailAddress) -> Result<()> {
        self.holders.index.free_address(address, None).await
    }

    /// Revokes the account's sessions, pending sign-ins and trusted browsers.
    ///
    /// # Errors
    ///
    /// [`Refusal::NotEnrolled`] if no account has this address.
    pub async fn end_all_sessions(&self, address: &EmailAddress) -> Result<()> {
        self.update_account(&self.find_account(address).await?, "sessions ended", |holder| {
            holder.sessions.clear();
            let account = account_mut(holder)?;
            account.end_sign_ins();
            account.trusted_browsers.clear();
            Ok(AccountChange::SessionsEnded)
        })
        .await
    }

    /// Sets an account's group membership. Groups are used in forward auth rules and passed to applications.
    ///
    /// # Errors
    ///
    /// Fails if no account has this address, or if it is in too many groups.
    pub async fn set_group(&self, address: &EmailAddress, group: &GroupName, is_member: bool) -> Result<()> {
        let now = self.backend.now();
        let found = self.find_account(address).await?;
        self.holders
            .update_account(found.id, |holder, _| {
                let groups = &mut account_mut(holder)?.groups;
                groups.retain(|current| current != group);
                if is_member {
                    if groups.len() == MAX_GROUPS {
                        return Err(Refusal::BadSetting("group".to_owned()).into());
                    }
                    groups.insert(groups.partition_point(|current| current < group), group.clone());
                }
                Ok(())
            })
            .await?;
        log(found.id, if is_member { "added to a group" } else { "removed from a group" }, now);
        Ok(())
    }

    /// Deletes the account and all data that belongs to it.
    ///
    /// # Errors
    ///
    /// [`Refusal::NotEnrolled`] if no account has this address.
    pub async fn delete_account(&self, address: &EmailAddress) -> Result<()> {
        let now = self.backend.now();
        let found = self.find_account(address).await?;
        let notification =
            self.holders.notifier.prepare_for_operator(found.id, &found.holder, &AccountChange::Deleted)?;
        self.holders.index.renew_entries(found.id, &found.holder, now).await?;
        let deletion_notifications = deletion_notifications(&found.holder, notification, now)?;
        let current = address_of(&found.holder)?.unwrap_or_else(|| address.clone());
        self.backend.store.delete(&keys::holder(found.id), Expect::Anything, now).await?;
        metrics::best_effort(
            "account cleanup",
            self.holders.purge_account(found.id, &found.holder, &current, now).await,
        );
        self.holders.notifier.send(deletion_notifications, now).await;
        log(found.id, "account deleted", now);
        Ok(())
    }

    /// Emails an invitation, which allows sign-up even when it is closed. Replaces any earlier invitation.
    ///
    /// # Errors
    ///
    /// Fails if the email address is in use or reserved.
    pub async fn invite(&self, address: &EmailAddress, language: Language) -> Result<Invitation> {
        let now = self.backend.now();
        if self.holders.index.find_by_address(address, now).await?.is_some() {
            return Err(Refusal::AddressTaken.into());
        }
        if self.holders.index.is_protected(address).await? {
            return Err(Refusal::AddressReserved.into());
        }
        let until = now + limits::INVITATION_LIFETIME;
        let key = self.holders.index.invitation_key(address);
        let ciphertext = self.backend.records.seal(&key, &until)?;
        self.backend.store.write(Write::new(key, Expect::Anything, ciphertext, Some(until)), now).await?;
        let email = i18n::with_language(language, || email::invitation(self.emails.sender(), address.clone(), now));
        self.emails.enqueue(Lane::Bulk, &email).await?;
        tracing::info!(target: "postern::auth", result = "invited", at = %now, network = %EventSource::Operator);
        Ok(Invitation { address: address.into(), until: until.rfc3339() })
    }

    pub(super) async fn find_account(&self, address: &EmailAddress) -> Result<FoundAccount> {
        Ok(self.holders.index.find_by_address(address, self.backend.now()).await?.ok_or(Refusal::NotEnrolled)?)
    }

    /// Changes an account, records the change in its activity, notifies its owner and logs `result`.
    async fn update_account(
        &self,
        found: &FoundAccount,
        result: &str,
        mut change: impl FnMut(&mut Holder) -> Result<AccountChange>,
    ) -> Result<()> {
        let now = self.backend.now();
        self.holders.index.renew_entries(found.id, &found.holder, now).await?;
        let changed = self.holders.update_account(found.id, |holder, tx| {
            let mut ended_sessions: Vec<_> = holder.sessions.iter().map(|session| session.handle).collect();
            let keys = credentials(holder)?;
            let change = change(holder)?;
            ended_sessions.retain(|handle| holder.session(*handle).is_none());
            let event = self.holders.activity.external_event(found.id, change.kind(), EventSource::Operator, tx.now)?;
            tx.effects.event = Some(event);
            tx.notifications = self.holders.notifier.prepare_for_operator(found.id, holder, &change)?;
            Ok((ended_sessions, keys))
        });
        let (ended_sessions, keys) = changed.await?;
        self.holders.index.release_keys(&keys, found.id, now).await;
        self.holders.purge_sessions(&ended_sessions, now).await;
        log(found.id, result, now);
        Ok(())
    }

    async fn reset_all_attempts(&self, id: HolderId, address: &EmailAddress) -> Result<(), InternalError> {
        for kind in self.holders.factors.kinds() {
            self.backend.store.reset_attempts(&keys::attempts(id, &kind)).await?;
        }
        Ok(self.backend.store.reset_attempts(&self.email_codes.failures_key(address)).await?)
    }
}

/// Logs an admin action with the account ID, never the email address.
fn log(id: HolderId, result: &str, now: Timestamp) {
    tracing::info!(target: "postern::auth", holder = %id, result, at = %now, network = %EventSource::Operator);
}

fn account_mut(holder: &mut Holder) -> Result<&mut Account, Refusal> {
    holder.account.as_mut().ok_or(Refusal::NotEnrolled)
}
