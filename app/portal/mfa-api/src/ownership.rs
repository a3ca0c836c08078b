//! Tracks which email address and account own each API key. Suspends an account's keys when the account is disabled,
//! deleted or reported as compromised.

use async_trait::async_trait;
use postern_core::engine::{InternalError, Paged, Transaction, none_if_refused};
use postern_core::model::{
    Account, ApiKey, ApiKeyId, ApiKeyRecord, ApiKeyState, EmailAddress, Issuer, Network, Refusal, SessionContext,
    SuspensionCause, Timestamp, Usage, User, UserId,
};
use postern_core::rules::limits::MAX_API_KEYS;
use postern_identity::accounts::{UserEdit, address_of};
use postern_identity::audit::{Action, Actor, ActorKind, AuditEvent, AuditLog};
use postern_identity::email::{self, AccountChange};
use postern_identity::sessions::SessionState;
use postern_identity::{ApiKeys, HandOver, IdentityServices, Suspension, i18n};

use super::error::{MfaApiRefusal, Result};
use super::records::{ApiKeySlot, daily_emails, is_target, unexpired_keys};
use super::tables;

/// Who is activating an API key. Used in the notification email to the key's owner.
#[derive(Clone, Copy)]
pub(super) enum Requester<'a> {
    Session(&'a SessionContext),
    /// A caller who is not signed in, and is identified only by their IP network.
    Anonymous(Network),
}

impl Requester<'_> {
    const fn network(self) -> Network {
        match self {
            Self::Session(context) => context.network,
            Self::Anonymous(network) => network,
        }
    }
}

/// Maintains each email address's list of API keys, and suspends or resumes the keys when the owning account changes.
/// Other crates use this type through the [`ApiKeys`] trait.
pub struct Ownership {
    identity: IdentityServices,
}

#[async_trait]
impl ApiKeys for Ownership {
    /// Suspends or resumes the account's API keys, depending on `reason`.
    ///
    /// API keys belong to email addresses. If one of the account's former addresses now belongs to another account, the
    /// keys of that address are normally left alone. They are still suspended if the owner reports the account as
    /// compromised, because the intruder may have moved the address to an account of their own.
    async fn suspend_keys(
        &self,
        tx: &mut Transaction<'_>,
        id: UserId,
        user: &User,
        reason: Suspension,
    ) -> Result<(), InternalError> {
        for (mut api_key, is_own) in self.load_for_account(tx, id, user).await? {
            match reason {
                Suspension::Disabled if is_own => api_key.is_owner_disabled = true,
                Suspension::Enabled if is_own => api_key.is_owner_disabled = false,
                Suspension::EndDateChanged if is_own => {
                    api_key.code_generation += u64::from(api_key.has_owner_ended(tx.now));
                    api_key.owner_ends_at = user.ends_at();
                }
                Suspension::Deleted if is_own => api_key.suspended_by = Some(SuspensionCause::Deletion),
                Suspension::Reported(since)
                    if api_key.issuer.is_some_and(|issuer| issuer.account == id && issuer.change >= since) =>
                {
                    api_key.suspended_by.get_or_insert(SuspensionCause::Report);
                }
                _ => continue,
            }
            self.put(tx, &api_key)?;
        }
        Ok(())
    }

    async fn suspend_orphaned_keys(
        &self,
        tx: &mut Transaction<'_>,
        id: UserId,
        address: &EmailAddress,
    ) -> Result<(), InternalError> {
        let mut stopped = Vec::new();
        for (mut api_key, is_own) in self.load_for_addresses(tx, id, vec![address.clone()]).await? {
            if !is_own || api_key.is_orphaned() {
                continue;
            }

            api_key.suspended_by = Some(SuspensionCause::ForgottenAddress);
            self.put(tx, &api_key)?;
            self.identity
                .audit
                .stage(tx, key_event(&self.identity.audit, Action::ApiKeySuspended, &Actor::SYSTEM, None, &api_key))?;
            if matches!(api_key.state(), ApiKeyState::Active | ApiKeyState::Rotating) {
                stopped.push(api_key.key);
            }
        }

        if stopped.is_empty() { Ok(()) } else { self.notify_of_orphaned_keys(tx, id, &stopped).await }
    }

    async fn of_account(&self, id: UserId, user: &User) -> Result<Vec<ApiKeyRecord>, InternalError> {
        let api_keys = self.load_for_account(&mut self.identity.backend.begin(), id, user).await?;
        Ok(api_keys.into_iter().filter_map(|(api_key, is_own)| is_own.then_some(api_key)).collect())
    }

    fn handle(&self, key: &ApiKey) -> String {
        tables::api_key_hash(&self.identity.backend.lookup, key.as_str())
    }

    async fn page(&self, after: Option<String>) -> Result<Paged<ApiKeyRecord>, InternalError> {
        self.identity.backend.records.page(&tables::api_keys(after), self.identity.now()).await
    }

    async fn usage(&self, key: &ApiKey) -> Result<Usage, InternalError> {
        self.slot(key).usage().await
    }

    async fn emails_today(&self, api_key: &ApiKeyRecord) -> Result<u32, InternalError> {
        let now = self.identity.now();
        Ok(daily_emails(&self.identity.backend, api_key, now).state(now).await?.count)
    }

    async fn get(&self, tx: &mut Transaction<'_>, handle: &str) -> Result<Option<ApiKeyRecord>, InternalError> {
        tx.get(&tables::api_key(handle)).await
    }

    fn put(&self, tx: &mut Transaction<'_>, api_key: &ApiKeyRecord) -> Result<(), InternalError> {
        self.slot(&api_key.key).put(tx, api_key)
    }

    async fn hand_over(
        &self,
        tx: &mut Transaction<'_>,
        api_key: &ApiKeyRecord,
        former: &EmailAddress,
    ) -> Result<HandOver, InternalError> {
        if api_key.rotated.is_some() || is_target(&self.identity.backend, tx, api_key).await? {
            return Ok(HandOver::Rotating);
        }

        self.put(tx, api_key)?;
        self.remove_from_owner(tx, former, &api_key.key).await?;
        let added = none_if_refused(self.add_to_owner(tx, api_key).await)?;
        Ok(if added.is_some() { HandOver::Staged } else { HandOver::TooManyKeys })
    }
}

impl Ownership {
    pub(super) fn new(identity: &IdentityServices) -> Self {
        Self { identity: identity.clone() }
    }

    fn slot(&self, key: &ApiKey) -> ApiKeySlot {
        ApiKeySlot::new(&self.identity.backend, key.as_str())
    }

    /// Emails the owner of an account to say that the API keys issued to one of their former email addresses have been
    /// suspended.
    ///
    /// The email goes to the account's current address. Nothing is sent if the account is disabled or has expired.
    async fn notify_of_orphaned_keys(
        &self,
        tx: &mut Transaction<'_>,
        id: UserId,
        keys: &[ApiKey],
    ) -> Result<(), InternalError> {
        let now = tx.now;
        let user = self.identity.repository.load_or_default(id, now).await?;
        let account = user.account.as_ref().filter(|_| !user.is_disabled_or_ended(now));
        let Some((account, to)) = account.zip(address_of(&user)?) else { return Ok(()) };

        let render = || email::orphaned_api_keys(self.identity.emails.sender(), to, keys, now);
        self.identity.emails.stage(tx, i18n::with_language(account.language, render))
    }

    /// Returns the API keys issued to an account's current and former email addresses. Logs and skips unreadable
    /// records.
    ///
    /// The `bool` says whether the account still owns the key. It is `false` if another account has taken the address.
    async fn load_for_account(
        &self,
        tx: &mut Transaction<'_>,
        id: UserId,
        user: &User,
    ) -> Result<Vec<(ApiKeyRecord, bool)>, InternalError> {
        // An invited account owns no API keys until it has accepted its invitation. An administrator could otherwise
        // take over someone's keys by inviting that person's email address.
        if user.is_invited() {
            return Ok(Vec::new());
        }

        let history = user.account.iter().flat_map(Account::address_history).cloned();
        let mut addresses: Vec<EmailAddress> = address_of(user)?.into_iter().chain(history).collect();
        addresses.sort_by_key(EmailAddress::normalized);
        addresses.dedup_by_key(|address| address.normalized());
        self.load_for_addresses(tx, id, addresses).await
    }

    async fn load_for_addresses(
        &self,
        tx: &mut Transaction<'_>,
        id: UserId,
        addresses: Vec<EmailAddress>,
    ) -> Result<Vec<(ApiKeyRecord, bool)>, InternalError> {
        let mut api_keys = Vec::new();
        for address in addresses {
            let is_own = self.identity.repository.address_owner(tx, &address).await?.is_none_or(|owner| owner == id);
            let list = tables::owned_keys(&self.identity.backend.lookup, &address);
            let keys = InternalError::skip_unreadable(tx.get(&list).await)?.unwrap_or_default();
            for key in keys {
                let found = InternalError::skip_unreadable(tx.get(&self.slot(&key).key).await)?;
                api_keys.extend(found.filter(|api_key| api_key.is_owned_by(&address)).map(|api_key| (api_key, is_own)));
            }
        }
        Ok(api_keys)
    }

    /// Links `api_key` to the account that has the same email address, if there is one. If that account has an end
    /// date, the key stops working on that date too. If `requester` is set, the account holder gets an email about the
    /// new key.
    ///
    /// Fails with [`Refusal::AccountDisabled`] if the account is disabled or has expired.
    pub(super) async fn tie_to_account(
        &self,
        tx: &mut Transaction<'_>,
        api_key: &mut ApiKeyRecord,
        requester: Option<Requester<'_>>,
    ) -> Result<()> {
        api_key.issuer = None;
        let Some(id) = self.identity.repository.address_owner(tx, &api_key.address).await? else { return Ok(()) };
        let Some(mut edit) = self.identity.editor.edit(tx, id).await? else { return Ok(()) };
        if edit.user.is_disabled_or_ended(tx.now) {
            return Err(Refusal::AccountDisabled.into());
        }
        api_key.issuer = next_issuer(&mut edit, tx.now);
        // The API key expires with the account, unless the account is only a pending invitation.
        api_key.owner_ends_at = edit.user.ends_at().filter(|_| !edit.user.is_invited());

        if let Some(requester) = requester {
            let change = AccountChange::ApiKeyCreated(api_key.key.prefix().to_owned());
            edit.effects.log_external(change.kind(), requester.network().into())?;
            match requester {
                Requester::Session(context) => edit.effects.notify(&edit.user, context, &change)?,
                Requester::Anonymous(network) => edit.effects.notify_of_stranger(&edit.user, network, &change)?,
            }
        }
        Ok(self.identity.editor.save(tx, edit).await?)
    }

    /// Returns the [`Issuer`] to store with an API key that is being requested for `address`, or `None` if no account
    /// has that address. The `Issuer` holds the account's ID and the sequence number of its next change. If the owner
    /// later reports a compromise, that number shows whether the key was requested before the report.
    ///
    /// Anybody can request a key for any email address, so this function must not modify the account.
    pub(super) async fn upcoming_issuer(&self, address: &EmailAddress) -> Result<Option<Issuer>, InternalError> {
        let mut tx = self.identity.backend.begin();
        // If the address has no account, look up a dummy ID anyway, so that the response time does not reveal whether
        // an account exists.
        let id =
            self.identity.repository.address_owner(&mut tx, address).await?.unwrap_or_else(|| UserId::from([0; 16]));
        let user = self.identity.repository.load_or_default(id, tx.now).await?;
        Ok(user.account.map(|account| Issuer { account: id, change: account.changes.upcoming(), token: None }))
    }

    /// Returns whether the owner's account was deleted, or reported as compromised, after the key was requested. Such a
    /// key must not be activated, because an intruder or a former employee may have requested it in advance.
    pub(super) async fn is_request_void(&self, tx: &mut Transaction<'_>, api_key: &ApiKeyRecord) -> Result<bool> {
        let Some(issuer) = api_key.issuer else { return Ok(false) };
        let Some(edit) = self.identity.editor.edit(tx, issuer.account).await? else { return Ok(true) };
        Ok(edit.user.account.as_ref().is_none_or(|account| account.changes.has_report_since(issuer.change)))
    }

    /// Returns the activated API keys of an address, oldest first. Unreadable records are logged and skipped.
    pub(super) async fn load_owned(&self, owner: &EmailAddress) -> Result<Vec<ApiKeyRecord>, InternalError> {
        let list = tables::owned_keys(&self.identity.backend.lookup, owner);
        let mut api_keys = Vec::new();
        for key in self.identity.backend.get(&list).await?.unwrap_or_default() {
            let found = InternalError::skip_unreadable(self.slot(&key).get().await)?;
            api_keys.extend(found.filter(|api_key| api_key.is_owned_by(owner)));
        }
        Ok(api_keys)
    }

    pub(super) async fn find_owned(&self, owner: &EmailAddress, id: &str) -> Result<ApiKeyRecord> {
        let id: ApiKeyId = id.parse().map_err(|_| MfaApiRefusal::UnknownApiKey)?;
        Ok(self
            .load_owned(owner)
            .await?
            .into_iter()
            .find(|api_key| api_key.id == id)
            .ok_or(MfaApiRefusal::UnknownApiKey)?)
    }

    /// Adds an API key to its owner's list, and drops the entries that have expired.
    pub(super) async fn add_to_owner(&self, tx: &mut Transaction<'_>, api_key: &ApiKeyRecord) -> Result<()> {
        let list = tables::owned_keys(&self.identity.backend.lookup, &api_key.address);
        let mut keys = tx.get(&list).await?.unwrap_or_default();
        if !keys.is_empty() {
            keys = unexpired_keys(&self.identity.backend, keys).await?;
        }
        if !keys.contains(&api_key.key) {
            if keys.len() >= MAX_API_KEYS {
                return Err(MfaApiRefusal::TooManyApiKeys.into());
            }
            keys.push(api_key.key.clone());
        }
        Ok(tx.put(&list, &keys, None)?)
    }

    pub(super) async fn remove_from_owner(
        &self,
        tx: &mut Transaction<'_>,
        owner: &EmailAddress,
        key: &ApiKey,
    ) -> Result<(), InternalError> {
        let list = tables::owned_keys(&self.identity.backend.lookup, owner);
        let mut keys = tx.get(&list).await?.unwrap_or_default();
        keys.retain(|other| other != key);
        if keys.is_empty() {
            tx.delete(&list);
            Ok(())
        } else {
            tx.put(&list, &keys, None)
        }
    }
}

/// Returns the actor for the audit log: the account that is signed in, or an anonymous actor for a visitor.
pub(super) fn session_actor(state: &SessionState) -> Actor {
    state.account().map_or(Actor::ANONYMOUS, |_| Actor::account(ActorKind::Session, state.session.user, state.user()))
}

/// Builds an audit event that identifies the API key by its first eight characters and its owner's address.
pub(super) fn key_event(
    audit: &AuditLog,
    action: Action,
    actor: &Actor,
    network: Option<Network>,
    api_key: &ApiKeyRecord,
) -> AuditEvent {
    audit.event(action, actor.clone(), network).address(&api_key.address).detail(api_key.key.prefix())
}

/// Returns the [`Issuer`] for a new API key, or `None` if the user has no account.
///
/// Changes to an account are numbered in order, and issuing an API key counts as a change, so the key gets the next
/// number. If the owner later reports a compromise, that number shows whether the key must be suspended.
pub(super) fn next_issuer(edit: &mut UserEdit<'_>, now: Timestamp) -> Option<Issuer> {
    let change = edit.user.account.as_mut()?.changes.advance(now);
    Some(Issuer { account: edit.id, change, token: None })
}
