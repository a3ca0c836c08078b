//! Issues API keys and their secrets. A key is requested by email, or created by a signed-in user or an administrator.
//!
//! A user may close the page before saving the API secret, so the page can issue further secrets for the same key. Once
//! the user uses one secret or confirms saving it, the others are revoked.

use std::time::Duration;

use data_encoding::BASE64URL_NOPAD;
use postern_core::assurance::OwnerAction;
use postern_core::engine::{InternalError, Transaction};
use postern_core::model::{
    Activation, ApiKey, ApiKeyRecord, ApiSecret, EmailAddress, Network, Refusal, Secret, Session, SessionContext,
};
use postern_core::port::{Expect, Lane, Window};
use postern_core::rules::limits::API_KEY_ACTIVATION_PERIOD;
use postern_identity::accounts::{address_of, checked_name};
use postern_identity::audit::{Action, Actor, ActorKind};
use postern_identity::email::{self, Envelope};

use super::error::{MfaApiRefusal, Result};
use super::ownership::{Requester, key_event, session_actor};
use super::secrets::verifier;
use super::service::{MfaApi, revoke_other_secrets};
use super::tables;

/// The rate limit on requests for a new API key, for each pair of network and email address.
const REQUEST_LIMIT: Window = Window::new(1, Duration::from_secs(30));

/// An owner who closes the page before saving the API secret can ask for another, up to this many secrets per key.
const MAX_UNSAVED_SECRETS: usize = 5;

/// A newly issued API secret, which the page shows only once.
#[derive(Debug)]
pub struct ShownSecret {
    pub(super) key: ApiKey,
    /// The name that the owner gave to the API key, if any.
    pub(super) name: Option<String>,
    /// The secret in plain text. The store has only its hash.
    pub secret: ApiSecret,
    /// The hash of the secret as unpadded base64url, to pass to [`MfaApi::confirm_saved`].
    pub fingerprint: String,
}

impl ShownSecret {
    pub(super) fn new(api_key: &ApiKeyRecord, secret: ApiSecret) -> Self {
        let fingerprint = BASE64URL_NOPAD.encode(&verifier(&secret));
        Self { key: api_key.key.clone(), name: api_key.name.clone(), secret, fingerprint }
    }
}

impl MfaApi {
    /// Emails a new API key. `session` is the browser session that requested it, if any.
    ///
    /// # Errors
    ///
    /// - `NotAnAddress` if `address` is malformed.
    /// - `SendTooSoon` or `TooManySends` if an email rate limit is reached.
    pub async fn request_key(&self, network: Network, address: &str, session: Option<&Session>) -> Result<()> {
        let typed: EmailAddress = address.parse().map_err(Refusal::from)?;
        let to = self.identity.repository.stored_spelling(&typed, self.identity.now()).await?.unwrap_or(typed);
        let api_key = self.create_key(network, &to).await?;

        let requested_by = session.map(|session| session.handle);
        let envelope = Envelope { to, created_at: api_key.requested_at, ttl: API_KEY_ACTIVATION_PERIOD, requested_by };
        let mut message = email::api_key(self.identity.emails.sender(), envelope, &api_key.key);
        message.session_expires_at = session.map(|session| session.expires_at);
        self.identity.emails.enqueue(Lane::Urgent, &message).await?;
        Ok(())
    }

    /// Creates an API key that expires unless it is activated in time. The request counts against the rate limits for
    /// emails, because the key is normally sent by email.
    pub(super) async fn create_key(&self, network: Network, address: &EmailAddress) -> Result<ApiKeyRecord> {
        let now = self.identity.now();
        if !self.identity.backend.settings.is_demo {
            let requests = tables::key_requests(&self.identity.backend.lookup, address, network);
            self.identity
                .backend
                .count(&requests, &REQUEST_LIMIT, now)
                .await?
                .or_refuse(|until| Refusal::SendTooSoon { until })?;
        }
        self.identity.emails.count_send(address, network, now).await?;

        let api_key =
            ApiKeyRecord { issuer: self.ownership.upcoming_issuer(address).await?, ..self.new_api_key(address) };
        if self.slot(api_key.key.as_str()).write(&api_key, Expect::Absent).await?.is_conflict() {
            return Err(InternalError::Contended.into());
        }

        log_result(&api_key, "key asked", network);
        Ok(api_key)
    }

    /// Creates and activates a named API key for the signed-in account. Requires step-up authentication, which means
    /// that the user must have authenticated recently.
    pub(super) async fn create_owned(&self, context: &SessionContext, name: &str) -> Result<ShownSecret> {
        self.check_gateway_key("")?;
        if !context.is_signed_in() {
            return Err(Refusal::AccountRequired.into());
        }
        let name = checked_name(name)?;
        let network = context.network;

        let (api_key, secret) = self
            .identity
            .backend
            .transact(async |tx| -> Result<_> {
                let edit = self.identity.editor.edit_own(tx, context).await?;
                self.identity.policy.authorize(OwnerAction::Manage, context, &edit.user, tx.now)?;
                let owner = address_of(&edit.user)?.filter(|_| edit.user.has_proved_address());
                let owner = owner.ok_or(MfaApiRefusal::AddressNotProved)?;
                let actor = Actor::account(ActorKind::Session, context.session.user, &edit.user);

                let mut api_key = ApiKeyRecord { name: Some(name.clone()), ..self.new_api_key(&owner) };
                let secret = self.add_secret(&mut api_key, true);
                self.stage_activation(tx, api_key.clone(), &actor, network, Some(Requester::Session(context))).await?;
                Ok((api_key, secret))
            })
            .await?;

        log_result(&api_key, "activated", network);
        Ok(ShownSecret::new(&api_key, secret))
    }

    /// Creates and activates an API key on behalf of `owner`, and returns the key and its secret. Sends no email, so
    /// the email rate limits do not apply.
    ///
    /// # Errors
    ///
    /// `AccountDisabled` or `TooManyApiKeys` for this owner.
    pub async fn create_for_admin(&self, owner: &EmailAddress, actor: &Actor) -> Result<(ApiKey, ApiSecret)> {
        let mut api_key = self.new_api_key(owner);
        let secret = self.add_secret(&mut api_key, false);
        self.insert_activated(&api_key, actor, false).await?;
        log_result(&api_key, "activated", Network::LOCAL);
        Ok((api_key.key, secret))
    }

    /// Stores an API key that an admin has created or imported. Fails with `InvalidCredentials` if the key already
    /// exists.
    pub(super) async fn insert_activated(&self, api_key: &ApiKeyRecord, actor: &Actor, dry_run: bool) -> Result<()> {
        let slot = self.slot(api_key.key.as_str());
        self.identity
            .backend
            .transact(async |tx| {
                if tx.get(&slot.key).await?.is_some() {
                    return Err(MfaApiRefusal::InvalidCredentials.into());
                }
                self.stage_activation(tx, api_key.clone(), actor, Network::LOCAL, None).await?;
                if dry_run { tx.rollback_with(()) } else { Ok(()) }
            })
            .await
    }

    fn new_api_key(&self, address: &EmailAddress) -> ApiKeyRecord {
        let mut key = [0; 20];
        self.identity.backend.entropy.fill(&mut key);
        ApiKeyRecord::new(self.identity.backend.entropy.id(), key.into(), address.clone(), self.identity.now())
    }

    /// Activates an API key and returns its secret, which is never shown again.
    ///
    /// # Errors
    ///
    /// - `UnknownApiKey` if the key was not sent to `address`.
    /// - `AlreadyActivated` if the key already has a secret.
    /// - `AccountDisabled` or `TooManyApiKeys` if the owner cannot have a new key.
    pub async fn activate(&self, network: Network, address: &str, key: &str) -> Result<ApiSecret> {
        let owner = address.parse().map_err(Refusal::from)?;
        Ok(self.create_secret(network, &owner, key, &Actor::ANONYMOUS, false).await?.secret)
    }

    /// Issues an API secret for display on the web page, and activates the API key if necessary.
    ///
    /// The owner may close the page too early, so repeating the call issues another secret, up to five in total. No
    /// more are issued once the owner has used a secret or confirmed saving it.
    ///
    /// # Errors
    ///
    /// Same as [`activate`](Self::activate). `AlreadyActivated` means that no further secret can be issued.
    pub async fn show_secret(
        &self,
        network: Network,
        owner: &EmailAddress,
        key: &str,
        actor: &Actor,
    ) -> Result<ShownSecret> {
        self.create_secret(network, owner, key, actor, true).await
    }

    /// Issues a secret for an API key that belongs to the session's verified email address.
    ///
    /// Signed-in users need step-up authentication, so that a stolen session cookie is not enough to obtain a secret.
    pub(super) async fn show_owned_secret(&self, context: &SessionContext, key: &str) -> Result<ShownSecret> {
        let state = self.identity.sessions.load_state(context).await?;
        let owner = self.owner(&state).await?;
        if context.is_signed_in() {
            self.identity.policy.authorize(OwnerAction::Manage, context, state.user(), state.now)?;
        }

        self.show_secret(context.network, &owner, key, &session_actor(&state)).await
    }

    async fn create_secret(
        &self,
        network: Network,
        owner: &EmailAddress,
        key: &str,
        actor: &Actor,
        is_from_ui: bool,
    ) -> Result<ShownSecret> {
        let slot = self.slot(key);
        let (api_key, secret) = self
            .identity
            .backend
            .transact(async |tx| -> Result<_> {
                let Some(mut api_key) = tx.get(&slot.key).await?.filter(|api_key| api_key.is_owned_by(owner)) else {
                    return self.reject_credentials(network, key, MfaApiRefusal::UnknownApiKey).await;
                };
                if api_key.activated.is_none() && self.ownership.is_request_void(tx, &api_key).await? {
                    return self.reject_credentials(network, key, MfaApiRefusal::UnknownApiKey).await;
                }

                let may_replace_secret = is_from_ui && (1..MAX_UNSAVED_SECRETS).contains(&api_key.unsaved_secrets());
                if api_key.activated.is_some() && !may_replace_secret {
                    return self.reject_credentials(network, key, MfaApiRefusal::AlreadyActivated).await;
                }

                let requester = api_key.activated.is_none().then_some(Requester::Anonymous(network));
                let secret = self.add_secret(&mut api_key, is_from_ui);
                self.stage_activation(tx, api_key.clone(), actor, network, requester).await?;
                Ok((api_key, secret))
            })
            .await?;

        log_result(&api_key, "activated", network);
        Ok(ShownSecret::new(&api_key, secret))
    }

    /// Generates an API secret, and adds its hash to `api_key`. A secret shown on a web page (`is_from_ui`) is
    /// provisional until the owner uses it or confirms saving it.
    fn add_secret(&self, api_key: &mut ApiKeyRecord, is_from_ui: bool) -> ApiSecret {
        let mut bytes = [0; 32];
        self.identity.backend.entropy.fill(&mut bytes);
        let secret = ApiSecret::new(Secret::new(bytes));
        let at = self.identity.now();
        let verifier = verifier(&secret);
        let activation = api_key.activated.get_or_insert(Activation { at, verifier, unsaved: Vec::new() });
        activation.verifier = verifier;
        activation.unsaved.extend(is_from_ui.then_some(verifier));
        secret
    }

    /// Stores an activated API key as part of the transaction. Also updates the owner's account and list of keys, and
    /// writes an audit event.
    async fn stage_activation(
        &self,
        tx: &mut Transaction<'_>,
        mut api_key: ApiKeyRecord,
        actor: &Actor,
        network: Network,
        requester: Option<Requester<'_>>,
    ) -> Result<()> {
        self.ownership.tie_to_account(tx, &mut api_key, requester).await?;
        self.ownership.add_to_owner(tx, &api_key).await?;
        self.slot(api_key.key.as_str()).put(tx, &api_key)?;
        Ok(self
            .identity
            .audit
            .stage(tx, key_event(&self.identity.audit, Action::ApiKeyActivated, actor, Some(network), &api_key))?)
    }

    /// Records that the owner has saved an API secret, and revokes any other secrets issued for the same key.
    /// `fingerprint` is the hash of the saved secret.
    ///
    /// # Errors
    ///
    /// - `UnknownApiKey` if the key does not belong to `owner`.
    /// - `SecretReplaced` if another secret was saved or used first.
    pub async fn confirm_saved(&self, owner: &EmailAddress, key: &str, fingerprint: &str) -> Result<()> {
        let slot = self.slot(key);
        slot.get().await?.filter(|api_key| api_key.is_owned_by(owner)).ok_or(MfaApiRefusal::UnknownApiKey)?;
        let verifier = BASE64URL_NOPAD.decode(fingerprint.as_bytes()).ok().and_then(|bytes| bytes.try_into().ok());
        revoke_other_secrets(&slot, &verifier.ok_or(MfaApiRefusal::SecretReplaced)?).await
    }
}

fn log_result(api_key: &ApiKeyRecord, result: &str, network: Network) {
    tracing::info!(target: "postern::auth", api_key_id = %api_key.id, result, %network, "API key");
}
