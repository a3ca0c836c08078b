//! The use cases for MFA API keys. Changing a key can stop or start the service that uses it, so changes need the
//! permission to manage applications.

use std::collections::BTreeMap;

use futures::future::try_join_all;
use postern_core::engine::{InternalError, Paged, Transaction};
use postern_core::model::Permission::{ManageApplications, ReadAccounts};
use postern_core::model::{ApiKey, ApiKeyRecord, EmailAddress, EmailPermission, Issuer, SuspensionCause, UserId};
use postern_identity::HandOver;
use postern_identity::accounts::{FoundAccount, address_of, tables};
use postern_identity::audit::{Action, AuditEvent};
use postern_identity::email::AccountChange;

use super::views::{ApiKeyFilter, ApiKeyStatus, ApiKeyView};
use crate::admin::Admin;
use crate::changes::Change;
use crate::error::{AdminRefusal, Result};
use crate::targets::{AccountRef, account_mut};
use crate::views::PAGE_SIZE;

/// How many [pages of stored keys](postern_identity::ApiKeys::page) one search reads.
const MAX_SEARCHED_PAGES: usize = 20;

/// Lists and changes API keys.
#[derive(Clone)]
pub struct ApiKeyService {
    admin: Admin,
}

impl Admin {
    /// Returns the use cases for the keys of the MFA API.
    pub fn api_keys(&self) -> ApiKeyService {
        ApiKeyService { admin: self.clone() }
    }
}

impl ApiKeyService {
    /// Returns an API key's handle. A handle identifies the key to the other methods of this service, without revealing
    /// the key itself.
    pub fn handle(&self, key: &ApiKey) -> String {
        self.admin.key_owners.handle(key)
    }

    /// Returns a page of the keys that match, sorted by handle. One call reads only a limited number of keys, so more
    /// pages may follow even if this page is short or empty.
    ///
    /// # Errors
    ///
    /// Fails if the admin may not read accounts.
    pub async fn find(&self, filter: &ApiKeyFilter, mut cursor: Option<String>) -> Result<Paged<ApiKeyView>> {
        self.admin.require(ReadAccounts)?;

        let is_match = filter.predicate();
        let mut api_keys: Vec<ApiKeyRecord> = Vec::new();
        for _ in 0..MAX_SEARCHED_PAGES {
            let page = self.admin.key_owners.page(cursor).await?;
            api_keys.extend(page.items.into_iter().filter(&is_match));
            cursor = page.next;
            if cursor.is_none() || api_keys.len() > PAGE_SIZE {
                break;
            }
        }

        if api_keys.len() > PAGE_SIZE {
            api_keys.truncate(PAGE_SIZE);
            cursor = api_keys.last().map(|api_key| self.handle(&api_key.key));
        }
        Ok(Paged { items: self.views(api_keys).await?, next: cursor })
    }

    /// Returns the API key with this handle, unless it has been permanently disabled or replaced.
    ///
    /// # Errors
    ///
    /// `NoApiKey` or `ApiKeyEnded`. Also fails if the admin may not read accounts.
    pub async fn get(&self, handle: &str) -> Result<ApiKeyView> {
        self.admin.require(ReadAccounts)?;
        let api_key = self.load(&mut self.admin.backend.begin(), handle).await?;
        let account = self.find_owner(&api_key.address).await?;
        Ok(self.view(api_key, account).await?)
    }

    /// Returns the API keys that work for as long as this account is enabled. The caller checks the admin's permission.
    pub(crate) async fn depending_on(&self, owner: &FoundAccount) -> Result<Vec<ApiKeyView>, InternalError> {
        use ApiKeyStatus::{Active, OwnerDisabled, Rotating};

        let mut api_keys = self.admin.key_owners.of_account(owner.id, &owner.user).await?;
        api_keys.retain(|api_key| matches!(ApiKeyStatus::of(api_key), Active | Rotating | OwnerDisabled));
        try_join_all(api_keys.into_iter().map(|api_key| self.view(api_key, Some(owner.id)))).await
    }

    /// Suspends a key until an admin resumes it. The key's owner cannot resume it, and can only replace it.
    ///
    /// # Errors
    ///
    /// `NoApiKey` or `ApiKeyEnded`. Also fails if the admin may not manage applications.
    pub async fn suspend(&self, handle: &str) -> Result<()> {
        self.admin.require(ManageApplications)?;

        self.admin
            .transact(async |tx| {
                let mut api_key = self.load(tx, handle).await?;
                if api_key.needs_admin_to_resume() {
                    return tx.rollback_with(());
                }
                api_key.suspended_by = Some(SuspensionCause::Admin);
                self.save(tx, &api_key, self.event(Action::ApiKeySuspended, &api_key)).await?;
                Ok(())
            })
            .await
    }

    /// Resumes a key, whatever the cause of its suspension. Does nothing if the key is not suspended.
    ///
    /// # Errors
    ///
    /// `NoApiKey`, `ApiKeyEnded` or `OwnerDisabled`. Also fails if the admin may not manage applications.
    pub async fn resume(&self, handle: &str) -> Result<()> {
        self.admin.require(ManageApplications)?;

        self.admin
            .transact(async |tx| {
                let mut api_key = self.load(tx, handle).await?;
                if !api_key.is_suspended() {
                    return tx.rollback_with(());
                }
                let owner = match self.admin.repository.address_owner(tx, &api_key.address).await? {
                    Some(id) => tx.get(&tables::user(id)).await?,
                    None => None,
                };
                if owner.as_ref().is_some_and(|user| user.is_disabled_or_ended(tx.now)) {
                    return Err(AdminRefusal::OwnerDisabled.into());
                }

                api_key.is_owner_disabled = false;
                api_key.owner_ends_at = owner.and_then(|user| user.ends_at());
                api_key.suspended_by = None;
                self.save(tx, &api_key, self.event(Action::ApiKeyResumed, &api_key)).await?;
                Ok(())
            })
            .await
    }

    /// Allows a key to send up to `per_day` email codes a day in the name of `service`. A limit of 0 withdraws the
    /// permission. `returns_codes` says whether the service may also fetch the codes and deliver them itself, and
    /// `None` leaves that as it is. Returns the permission that the key now has.
    ///
    /// # Errors
    ///
    /// `EmailPermission`, `NoApiKey`, `ApiKeyEnded` or `ApiKeyRotating`. Also fails if the admin may not manage
    /// applications.
    pub async fn allow_email(
        &self,
        handle: &str,
        service: &str,
        per_day: u32,
        returns_codes: impl Into<Option<bool>>,
    ) -> Result<Option<EmailPermission>> {
        self.admin.require(ManageApplications)?;
        let returns_codes = returns_codes.into();
        let requested = EmailPermission::new(service, per_day, false).map_err(AdminRefusal::EmailPermission)?;

        self.admin
            .transact(async |tx| {
                let mut api_key = self.load(tx, handle).await?;
                // Refuse to change the old key of a rotation. The permission to send email has already moved to the new
                // key, so the change would have no effect.
                if api_key.rotated.is_some() {
                    return Err(AdminRefusal::ApiKeyRotating.into());
                }
                let returned_codes = api_key.email_permission.as_ref().is_some_and(|it| it.returns_codes);
                let returns_codes = returns_codes.unwrap_or(returned_codes);
                let permission = requested.clone().map(|it| EmailPermission { returns_codes, ..it });
                if api_key.email_permission == permission {
                    return tx.rollback_with(permission);
                }

                let old = api_key.email_permission.as_ref();
                let new = permission.as_ref();
                let limit = |permission: &EmailPermission| permission.per_day.to_string();
                let returns =
                    |permission: Option<&EmailPermission>| permission.filter(|it| it.returns_codes).map(|_| "true");
                let event = self
                    .event(Action::ApiKeyEmailCodesChanged, &api_key)
                    .change("name", old.map(|it| &*it.service), new.map(|it| &*it.service))
                    .change("per_day", old.map(limit).as_deref(), new.map(limit).as_deref())
                    .change("returns_codes", returns(old), returns(new));

                api_key.set_email_permission(permission.clone());
                self.save(tx, &api_key, event).await?;
                Ok(permission)
            })
            .await
    }

    /// Hands a key over to an account, as if that account had just issued it, and notifies the new owner. A suspended
    /// key stays suspended.
    ///
    /// # Errors
    ///
    /// `NoApiKey`, `ApiKeyEnded`, `ApiKeyRotating`, `InactiveRecipient`, `SameOwner` or `TooManyApiKeys`. Also fails if
    /// the account is not found, or the admin may not manage applications.
    pub async fn hand_over(&self, handle: &str, account: AccountRef<'_>) -> Result<()> {
        let id = self.admin.targets().find_target(ManageApplications, account).await?.id;

        self.admin
            .transact(async |tx| {
                let mut api_key = self.load(tx, handle).await?;
                let mut edit = self.admin.changes().edit(tx, id).await?;
                let is_active = edit.user.has_proved_address() && !edit.user.is_disabled_or_ended(tx.now);
                let address = address_of(&edit.user)?.filter(|_| is_active).ok_or(AdminRefusal::InactiveRecipient)?;

                // Refuse a hand-over to the account that already owns the key. An account owns the key if the key's
                // address is the account's current address or is in its address history. A reservation of the address
                // is not enough: an account can still reserve an old address that has dropped out of its history, and
                // it then no longer owns that address's keys.
                let history = account_mut(&mut edit.user)?.address_history();
                let is_recipients_address =
                    api_key.is_owned_by(&address) || history.iter().any(|former| api_key.is_owned_by(former));
                if is_recipients_address && self.admin.repository.address_owner(tx, &api_key.address).await? == Some(id)
                {
                    return Err(AdminRefusal::SameOwner.into());
                }

                let event = self.event(Action::ApiKeyHandedOver, &api_key);
                let notification = Some(AccountChange::ApiKeyReceived(api_key.key.prefix().to_owned()));
                let former = api_key.address.clone();
                let change = account_mut(&mut edit.user)?.changes.advance(tx.now);
                // If the former owner's end date has passed, mark the key as suspended, even if the periodic upkeep has
                // not disabled their account yet.
                api_key.is_owner_disabled |= api_key.has_owner_ended(tx.now);
                api_key.owner_ends_at = edit.user.ends_at();
                api_key.hand_over(address, Some(Issuer { account: id, change, token: None }));
                match self.admin.key_owners.hand_over(tx, &api_key, &former).await? {
                    HandOver::Staged => {
                        self.admin.changes().save_change(tx, edit, Change { event, notification }).await?;
                    }
                    HandOver::Rotating => return Err(AdminRefusal::ApiKeyRotating.into()),
                    HandOver::TooManyKeys => return Err(AdminRefusal::TooManyApiKeys.into()),
                }
                Ok(())
            })
            .await
    }

    async fn load(&self, tx: &mut Transaction<'_>, handle: &str) -> Result<ApiKeyRecord> {
        let found = self.admin.key_owners.get(tx, handle).await?.filter(|api_key| api_key.activated.is_some());
        let api_key = found.ok_or(AdminRefusal::NoApiKey)?;
        if ApiKeyStatus::of(&api_key).has_ended() { Err(AdminRefusal::ApiKeyEnded.into()) } else { Ok(api_key) }
    }

    async fn save(&self, tx: &mut Transaction<'_>, api_key: &ApiKeyRecord, event: AuditEvent) -> Result<()> {
        self.admin.authorise_again(tx).await?;
        self.admin.key_owners.put(tx, api_key)?;
        Ok(self.admin.audit_log.stage(tx, event)?)
    }

    fn event(&self, action: Action, api_key: &ApiKeyRecord) -> AuditEvent {
        self.admin.event(action).address(&api_key.address).detail(api_key.key.prefix())
    }

    async fn find_owner(&self, address: &EmailAddress) -> Result<Option<UserId>, InternalError> {
        let account = self.admin.repository.find_by_address(address, self.admin.now()).await;
        Ok(InternalError::skip_unreadable(account)?.map(|found| found.id))
    }

    /// Converts stored API keys into views for admins. Each owner's account is looked up only once.
    async fn views(&self, api_keys: Vec<ApiKeyRecord>) -> Result<Vec<ApiKeyView>, InternalError> {
        let addresses: BTreeMap<_, _> =
            api_keys.iter().map(|api_key| (api_key.address.normalized(), &api_key.address)).collect();
        let accounts = try_join_all(addresses.values().map(|address| self.find_owner(address))).await?;
        let owners: BTreeMap<_, _> = addresses.into_keys().zip(accounts).collect();

        let views = api_keys.into_iter().map(|api_key| {
            let account = owners[&api_key.address.normalized()];
            self.view(api_key, account)
        });
        try_join_all(views).await
    }

    /// Returns the status of a key. If the key is the new key of a rotation, its status also depends on the old key.
    async fn status(&self, api_key: &ApiKeyRecord) -> Result<ApiKeyStatus, InternalError> {
        let status = ApiKeyStatus::of(api_key);
        let (ApiKeyStatus::Active, Some(incoming)) = (status, &api_key.incoming) else { return Ok(status) };

        let source = self.admin.key_owners.get(&mut self.admin.backend.begin(), &self.handle(&incoming.key)).await;
        let source = InternalError::skip_unreadable(source)?;
        let is_halted = source.is_some_and(|source| source.is_rotating_to(api_key.id) && source.is_suspended());
        Ok(if is_halted { ApiKeyStatus::SourceSuspended } else { status })
    }

    async fn view(&self, api_key: ApiKeyRecord, account: Option<UserId>) -> Result<ApiKeyView, InternalError> {
        let usage = self.admin.key_owners.usage(&api_key.key).await?;
        let emails_today = self.admin.key_owners.emails_today(&api_key).await?;
        let status = self.status(&api_key).await?;

        Ok(ApiKeyView {
            handle: self.handle(&api_key.key),
            prefix: api_key.key.prefix().to_owned(),
            owner: api_key.address.to_punycode(),
            account,
            status,
            is_handed_over: api_key.is_handed_over,
            users: usage.users(),
            email_permission: api_key.email_permission,
            emails_today,
            last_used_at: api_key.last_used_at,
            name: api_key.name,
        })
    }
}
