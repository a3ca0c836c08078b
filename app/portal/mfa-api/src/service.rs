//! The life cycle of issued API keys: authentication, disabling and deletion.

use std::sync::Arc;
use std::time::Duration;

use postern_core::assurance::OwnerAction;
use postern_core::engine::{InternalError, Transaction};
use postern_core::factor::email_code;
use postern_core::model::{
    ApiKey, ApiKeyId, ApiKeyOptions, ApiKeyRecord, ApiKeyState, ApiSecret, DisplayAddress, EmailAddress,
    EmailPermission, Network, Refusal, Rfc3339, Secret, SessionContext, Timestamp, Usage,
};
use postern_core::port::{Expect, Revision, WriteOutcome};
use postern_core::rules::step_up;
use postern_identity::audit::{Action, Actor, ActorKind};
use postern_identity::sessions::SessionState;
use postern_identity::{ApiKeys as _, IdentityServices};
use serde::{Deserialize, Serialize};
use strum::IntoEnumIterator as _;
use subtle::ConstantTimeEq as _;

use super::error::{MfaApiRefusal, Result, UseCaseError};
use super::ownership::{Ownership, key_event, next_issuer, session_actor};
use super::records::{ApiKeySlot, AuthenticatedKey, Link, delete_all, ensure_not_target, is_stopped};
use super::secrets::{DerivedKeys, verifier};
use super::tables::{self, UserKind, credential_index};

/// Minimum interval between updates of an API key's `last_used_at`, to avoid a store write on every request.
const LAST_USE_INTERVAL: Duration = Duration::from_mins(1);

/// Manages and authenticates API keys.
#[derive(Clone)]
pub struct MfaApi {
    /// Lets the account pages and the admin console manage API keys. Implements [`postern_identity::ApiKeys`].
    pub ownership: Arc<Ownership>,
    pub(super) identity: IdentityServices,
    gateway_key: Option<Arc<Secret<String>>>,
}

/// An API key and its secret as the caller sent them, before parsing and verification.
#[derive(Clone, Copy)]
pub struct ApiCredentials<'a> {
    /// The API key: 40 hexadecimal digits, or a UUID for some imported keys.
    pub key: &'a str,
    /// The API secret: 32 bytes as padded base64, or 32 plain characters for some imported keys.
    pub secret: &'a str,
}

/// An API key and its usage statistics, as its owner sees them.
#[derive(Clone, Debug)]
pub struct OwnedApiKey {
    /// The stored record, with the key's name, state and options.
    pub api_key: ApiKeyRecord,
    /// The numbers of enrolled users and failed verifications.
    pub usage: Usage,
    pub(super) emails_today: u32,
    /// The number of users who are rate limited because they entered at least 50 wrong codes.
    pub(super) throttled_users: usize,
}

/// A row in the output of `postern api-keys list`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ApiKeySummary {
    /// The full API key, which grants no access without its secret.
    pub key: String,
    /// The owner's email address.
    #[serde(flatten)]
    pub address: DisplayAddress,
    /// `waiting` (for activation), `active`, `suspended`, `rotating`, `rotated` or `disabled`.
    pub state: String,
    /// When the key was requested (RFC 3339).
    pub asked_at: Rfc3339,
    /// When the key was activated (RFC 3339), or `None` while it awaits activation.
    pub activated_at: Option<Rfc3339>,
    /// When the key last authenticated a request (RFC 3339). Updated at most once a minute.
    pub last_used_at: Option<Rfc3339>,
    /// The number of users with a confirmed TOTP secret.
    pub totp: u64,
    /// The number of users with a WebAuthn or U2F credential.
    pub webauthn: u64,
    /// The total number of failed verifications by the key's users.
    pub failures: u64,
    /// The API key's permission to send one-time codes by email, including its daily limit. `None` if not permitted.
    pub email_permission: Option<EmailPermission>,
    /// The number of emails with one-time codes that this API key has queued since midnight UTC.
    pub emails_today: u32,
}

impl MfaApi {
    /// Creates the service. To require an API gateway's secret, call [`with_gateway_key`](Self::with_gateway_key).
    pub fn new(identity: &IdentityServices) -> Self {
        Self { ownership: Arc::new(Ownership::new(identity)), identity: identity.clone(), gateway_key: None }
    }

    /// Sets a secret that is shared with an API gateway. Callers must then send this secret to request or activate API
    /// keys.
    #[must_use]
    pub fn with_gateway_key(self, gateway_key: Option<Secret<String>>) -> Self {
        Self { gateway_key: gateway_key.map(Arc::new), ..self }
    }

    /// Compares `key` in constant time with the secret shared with the API gateway. Succeeds if no secret is
    /// configured.
    pub(super) fn check_gateway_key(&self, key: &str) -> Result<(), MfaApiRefusal> {
        let matches = |expected: &Secret<String>| expected.expose().as_bytes().ct_eq(key.as_bytes()).into();
        if self.gateway_key.as_deref().is_none_or(matches) { Ok(()) } else { Err(MfaApiRefusal::GatewayRequired) }
    }

    pub(super) fn slot(&self, api_key: &str) -> ApiKeySlot {
        ApiKeySlot::new(&self.identity.backend, api_key)
    }

    /// Authenticates an API key.
    ///
    /// # Errors
    ///
    /// `InvalidCredentials` for a wrong secret or an inactive API key; `TooManyRefusals` after repeated failures.
    pub async fn authenticate(&self, network: Network, key: &str, secret: &str) -> Result<AuthenticatedKey> {
        let verified = self.verify_enabled(network, ApiCredentials { key, secret }).await?;
        let Some((mut authenticated, revision)) =
            verified.filter(|(authenticated, _)| authenticated.api_key.rotated.is_none())
        else {
            return self.reject_credentials(network, key, MfaApiRefusal::InvalidCredentials).await;
        };

        // During a rotation, the new key can access the old key's users, so suspending the old key must block the new
        // key too.
        authenticated.load_source().await?;
        let now = self.identity.now();
        if authenticated.source.as_ref().is_some_and(|source| is_stopped(&source.api_key, now)) {
            return self.reject_credentials(network, key, MfaApiRefusal::InvalidCredentials).await;
        }

        if authenticated.api_key.last_used_at.is_none_or(|last| !now.is_within(last, LAST_USE_INTERVAL)) {
            authenticated.api_key.last_used_at = Some(now);
            // Ignore write conflicts: a concurrent or later request will update `last_used_at`.
            let written = authenticated.slot.write(&authenticated.api_key, Expect::Revision(revision)).await;
            self.identity.backend.check_last_use_write(written.map(WriteOutcome::ignore_conflict))?;
        }
        Ok(authenticated)
    }

    /// Like [`verify`](Self::verify), but also returns `None` for a disabled or suspended API key.
    pub(super) async fn verify_enabled(
        &self,
        network: Network,
        credentials: ApiCredentials<'_>,
    ) -> Result<Option<(AuthenticatedKey, Revision)>> {
        let verified = self.verify(network, credentials).await?;
        Ok(verified.filter(|(authenticated, _)| {
            authenticated.api_key.disabled_at.is_none() && !is_stopped(&authenticated.api_key, authenticated.now())
        }))
    }

    /// Checks the API secret, and returns `None` if the key or the secret is wrong. Accepts disabled, suspended and
    /// rotated keys. Hashes the secret even for an unknown key, so that timing does not reveal which keys exist.
    pub(super) async fn verify(
        &self,
        network: Network,
        credentials: ApiCredentials<'_>,
    ) -> Result<Option<(AuthenticatedKey, Revision)>> {
        let slot = self.slot(credentials.key.parse().as_ref().map_or("", ApiKey::as_str));
        let mut found = slot.load().await?;

        let secret = credentials.secret.parse().unwrap_or_else(|_| ApiSecret::new(Secret::new([0; 32])));
        let verifier = verifier(&secret);
        let activation = found.as_ref().and_then(|(api_key, _)| api_key.activated.as_ref());
        let Some(activation) = activation.filter(|activation| activation.accepts(&verifier)) else { return Ok(None) };

        // A new API key can have several valid secrets, if its owner asked for the secret more than once. All user
        // records must be encrypted with the same secret, so the first use of any secret revokes the others.
        let is_use = found.as_ref().is_some_and(|(api_key, _)| !is_stopped(api_key, self.identity.now()));
        if is_use && !activation.unsaved.is_empty() {
            match revoke_other_secrets(&slot, &verifier).await {
                Err(UseCaseError::Refused(_)) => return Ok(None),
                revoked => revoked?,
            }
            found = slot.load().await?;
        }

        let keys = DerivedKeys::new(&secret);
        Ok(found.map(|(api_key, revision)| {
            (AuthenticatedKey::new(&self.identity.factors, slot, api_key, keys, network), revision)
        }))
    }

    /// Records an authentication failure. Fails with `refusal`, or with `TooManyRefusals` once rate limited.
    pub(super) async fn reject_credentials<T>(
        &self,
        network: Network,
        api_key: &str,
        refusal: MfaApiRefusal,
    ) -> Result<T> {
        let count =
            self.identity.backend.count_auth_failure(network, "client-refusals", api_key, self.identity.now()).await?;
        count.or_refuse(|until| MfaApiRefusal::TooManyRefusals { until })?;
        tracing::info!(target: "postern::auth", result = "refused", problem = refusal.code(), %network, "API key");
        Err(refusal.into())
    }

    /// Returns the email address whose API keys this session may manage.
    ///
    /// If the address belongs to an account, two more conditions apply:
    ///
    /// - The user must be signed in to that account. If verifying the address with an email code were enough, the
    ///   account's second factor could be bypassed.
    /// - The account must have verified the address, because an administrator could have entered someone else's address
    ///   by mistake.
    pub(super) async fn owner(&self, state: &SessionState) -> Result<EmailAddress> {
        if state.must_enrol {
            return Err(Refusal::SecondFactorNeeded.into());
        }
        let address = state.address()?.ok_or(MfaApiRefusal::AddressNotProved)?;
        if state.account().is_some() && !state.user().has_proved_address() {
            return Err(MfaApiRefusal::AddressNotProved.into());
        }
        if state.account().is_none() && self.identity.repository.has_account(&address, state.now).await? {
            return Err(MfaApiRefusal::AddressHasAccount.into());
        }
        Ok(address)
    }

    /// Returns the activated API keys owned by an email address, oldest first.
    pub async fn list_owned(&self, owner: &EmailAddress) -> Result<Vec<OwnedApiKey>, InternalError> {
        let mut owned = Vec::new();
        for api_key in self.ownership.load_owned(owner).await? {
            let slot = self.slot(api_key.key.as_str());
            owned.push(OwnedApiKey {
                emails_today: self.ownership.emails_today(&api_key).await?,
                api_key,
                usage: slot.usage().await?,
                throttled_users: slot.throttled().await?.len(),
            });
        }
        Ok(owned)
    }

    pub(super) async fn change_options(
        &self,
        key: &ApiKey,
        change: impl Fn(&mut ApiKeyOptions) + Sync,
    ) -> Result<ApiKeyOptions> {
        let change = move |api_key: &mut ApiKeyRecord| {
            change(&mut api_key.options);
            Ok(api_key.options)
        };
        Ok(self.slot(key.as_str()).update(change).await?.ok_or(MfaApiRefusal::UnknownApiKey)?)
    }

    /// Checks that the user has authenticated recently enough to disable an API key. Signed-in users need step-up
    /// authentication. Other users must have verified their email address within the last 10 minutes.
    pub(super) fn check_may_disable(&self, context: &SessionContext, state: &SessionState) -> Result<()> {
        if context.is_signed_in() {
            self.identity.policy.authorize(OwnerAction::Manage, context, state.user(), state.now)?;
            return Ok(());
        }
        match state.factor_by_kind(&email_code::KIND).and_then(|record| state.verified_at(record.id)) {
            Some(at) if state.now <= at + step_up::MAX_PROOF_AGE => Ok(()),
            _ => Err(MfaApiRefusal::AddressNotProved.into()),
        }
    }

    pub(super) async fn disable_owned(&self, context: &SessionContext, id: &str) -> Result<()> {
        // Reject a malformed ID first, so that the user is not asked to authenticate again for a request that must
        // fail.
        id.parse::<ApiKeyId>().map_err(|_| MfaApiRefusal::UnknownApiKey)?;
        let state = self.identity.sessions.load_state(context).await?;
        let owner = self.owner(&state).await?;
        self.check_may_disable(context, &state)?;
        let actor = session_actor(&state);
        self.disable(self.ownership.find_owned(&owner, id).await?.key.as_str(), &actor, context.network).await
    }

    /// Lets the owner resume an API key that was suspended because they reported their account as compromised. If they
    /// make another report, the key can be suspended again.
    ///
    /// # Errors
    ///
    /// `UnknownApiKey` if the key is another account's, or is not suspended for that reason. `StepUp` if the user has
    /// not authenticated recently.
    pub async fn keep_owned(&self, context: &SessionContext, id: &str) -> Result<()> {
        let state = self.identity.sessions.load_state(context).await?;
        let owner = self.owner(&state).await?;
        let slot = self.slot(self.ownership.find_owned(&owner, id).await?.key.as_str());
        let account_id = context.session.user;

        let api_key_id = self
            .identity
            .backend
            .transact(async |tx| -> Result<_> {
                let found = tx.get(&slot.key).await?.filter(|api_key| api_key.awaits_review_by(account_id));
                let mut api_key = found.ok_or(MfaApiRefusal::UnknownApiKey)?;
                let mut edit = self.identity.editor.edit(tx, account_id).await?.ok_or(Refusal::NoSession)?;
                self.identity.policy.authorize(OwnerAction::Manage, context, &edit.user, tx.now)?;

                let actor = Actor::account(ActorKind::Session, account_id, &edit.user);
                api_key.issuer = Some(next_issuer(&mut edit, tx.now).ok_or(Refusal::NoSession)?);
                api_key.suspended_by = None;

                self.identity.editor.save(tx, edit).await?;
                slot.put(tx, &api_key)?;
                self.identity.audit.stage(
                    tx,
                    key_event(&self.identity.audit, Action::ApiKeyResumed, &actor, Some(context.network), &api_key),
                )?;
                Ok(api_key.id)
            })
            .await?;

        let by = context.network.to_string();
        tracing::info!(target: "postern::auth", %api_key_id, result = "resumed", by, "API key");
        Ok(())
    }

    /// Disables an API key for a caller who knows its secret.
    ///
    /// # Errors
    ///
    /// - `InvalidCredentials`, or `TooManyRefusals` after repeated failures.
    /// - `HandedOver` if the key has changed owner. The caller could be the former owner, who still knows the secret.
    pub async fn disable_by_secret(&self, network: Network, key: &str, secret: &str, actor: &Actor) -> Result<()> {
        match self.verify_enabled(network, ApiCredentials { key, secret }).await? {
            Some((authenticated, _)) if authenticated.api_key.is_handed_over => Err(MfaApiRefusal::HandedOver.into()),
            Some((authenticated, _)) => self.disable(authenticated.api_key.key.as_str(), actor, network).await,
            None => self.reject_credentials(network, key, MfaApiRefusal::InvalidCredentials).await,
        }
    }

    async fn disable(&self, key: &str, actor: &Actor, network: Network) -> Result<()> {
        let slot = self.slot(key);
        let api_key_id = self
            .identity
            .backend
            .transact(async |tx| -> Result<_> {
                let mut api_key = tx.get(&slot.key).await?.ok_or(MfaApiRefusal::UnknownApiKey)?;
                self.stage_disabling(tx, &mut api_key, actor, Some(network))?;
                Ok(api_key.id)
            })
            .await?;

        let by = network.to_string();
        tracing::info!(target: "postern::auth", %api_key_id, result = "disabled", by, "API key");
        Ok(())
    }

    /// Marks the API key as disabled in the transaction, with an audit event. Does nothing if the key is already
    /// disabled.
    fn stage_disabling(
        &self,
        tx: &mut Transaction<'_>,
        api_key: &mut ApiKeyRecord,
        actor: &Actor,
        network: Option<Network>,
    ) -> Result<(), InternalError> {
        if api_key.disabled_at.is_some() {
            return Ok(());
        }
        api_key.disabled_at = Some(tx.now);
        self.slot(api_key.key.as_str()).put(tx, api_key)?;
        self.identity.audit.stage(tx, key_event(&self.identity.audit, Action::ApiKeyDisabled, actor, network, api_key))
    }

    /// Deletes an API key and its users. The key is disabled first and deleted last, so an interrupted call can be
    /// repeated.
    ///
    /// # Errors
    ///
    /// - `UnknownApiKey` if the key does not exist.
    /// - `RotationUnfinished` if another key is being rotated to this key.
    /// - `NeededForRecovery` if this key holds users from another key that an administrator could still restore.
    pub async fn delete_for_admin(&self, key: &str, actor: &Actor) -> Result<()> {
        let slot = self.slot(key);
        let api_key = self
            .identity
            .backend
            .transact(async |tx| -> Result<_> {
                let mut api_key = tx.get(&slot.key).await?.ok_or(MfaApiRefusal::UnknownApiKey)?;
                ensure_not_target(&self.identity.backend, tx, &api_key).await?;
                self.ensure_not_linked(&api_key).await?;
                self.stage_disabling(tx, &mut api_key, actor, None)?;
                Ok(api_key)
            })
            .await?;

        for kind in UserKind::iter() {
            delete_all(&self.identity.backend, &kind.record_name(&api_key)).await?;
        }
        delete_all(&self.identity.backend, &credential_index(&api_key)).await?;
        slot.reset_usage().await?;

        self.identity
            .backend
            .transact(async |tx| -> Result<_> {
                // Another call may have deleted the API key meanwhile.
                if tx.get(&slot.key).await?.is_none_or(|current| current.id != api_key.id) {
                    return tx.rollback_with(());
                }

                tx.delete(&slot.key);
                self.ownership.remove_from_owner(tx, &api_key.address, &api_key.key).await?;
                self.identity
                    .audit
                    .stage(tx, key_event(&self.identity.audit, Action::ApiKeyDeleted, actor, None, &api_key))?;
                Ok(())
            })
            .await?;

        let api_key_id = api_key.id;
        tracing::info!(target: "postern::auth", %api_key_id, result = "deleted", by = "operator", "API key");
        Ok(())
    }

    /// Fails with `NeededForRecovery` if `api_key` must not be deleted yet. That is the case if it has taken over the
    /// users of another API key, and an administrator could still need to move them back.
    async fn ensure_not_linked(&self, api_key: &ApiKeyRecord) -> Result<()> {
        for other in self.load_all().await? {
            // A link from `other` to `api_key` means that the users of `other` have moved to `api_key`, so `api_key`
            // must not be deleted. Ignore the link while `api_key` is itself being rotated to `other`, because the two
            // keys could otherwise block each other's deletion for ever.
            if Link::of(&other).is_some_and(|link| link.id == api_key.id) && !api_key.is_rotating_to(other.id) {
                return Err(MfaApiRefusal::NeededForRecovery { prefix: other.key.prefix().to_owned() }.into());
            }
        }
        Ok(())
    }

    /// Returns all API keys, oldest first. Unreadable records are logged and skipped.
    pub async fn list(&self) -> Result<Vec<ApiKeySummary>, InternalError> {
        self.summarize(self.load_all().await?).await
    }

    pub(super) async fn load_all(&self) -> Result<Vec<ApiKeyRecord>, InternalError> {
        let mut api_keys: Vec<ApiKeyRecord> = Vec::new();
        for entry in self.identity.backend.records.range_all(&tables::api_keys(None), self.identity.now()).await? {
            api_keys.extend(InternalError::skip_unreadable::<Option<ApiKeyRecord>>(entry.record.map(Some))?);
        }
        api_keys.sort_by_key(|api_key| api_key.requested_at);
        Ok(api_keys)
    }

    pub(super) async fn summarize(&self, api_keys: Vec<ApiKeyRecord>) -> Result<Vec<ApiKeySummary>, InternalError> {
        let mut summaries = Vec::new();
        for api_key in api_keys {
            let is_suspended =
                api_key.is_suspended() && matches!(api_key.state(), ApiKeyState::Active | ApiKeyState::Rotating);
            let Usage { totp, keys, failures } = self.slot(api_key.key.as_str()).usage().await?;
            let emails_today = self.ownership.emails_today(&api_key).await?;

            summaries.push(ApiKeySummary {
                key: api_key.key.to_string(),
                address: (&api_key.address).into(),
                state: if is_suspended { "suspended" } else { api_key.state().name() }.to_owned(),
                asked_at: api_key.requested_at.rfc3339(),
                activated_at: api_key.activated.map(|activated| activated.at.rfc3339()),
                last_used_at: api_key.last_used_at.map(Timestamp::rfc3339),
                totp,
                webauthn: keys,
                failures,
                email_permission: api_key.email_permission,
                emails_today,
            });
        }
        Ok(summaries)
    }
}

pub(super) async fn revoke_other_secrets(slot: &ApiKeySlot, verifier: &[u8; 32]) -> Result<()> {
    let revoke = |api_key: &mut ApiKeyRecord| {
        let is_valid = api_key.activated.as_mut().is_some_and(|activation| activation.confirm_secret(verifier));
        if is_valid { Ok(()) } else { Err(MfaApiRefusal::SecretReplaced) }
    };
    Ok(slot.update(revoke).await?.ok_or(MfaApiRefusal::UnknownApiKey)?)
}
