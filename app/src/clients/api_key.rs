//! API keys: requested for an address, emailed to it, and activated once.

use std::collections::BTreeMap;

use super::Clients;
use super::caller::Caller;
use super::errors::{Answer, ClientRefusal};
use super::handover::{Handover, may_show_another};
use super::keys::{CLIENT, ClientKeys};
use crate::letter::{self, Envelope};
use postern_core::engine::InternalError;
use postern_core::model::{
    Activation, ApiKey, ApiSecret, Client, ClientOptions, MailAddress, Network, Refusal, Secret, SessionHandle,
    Timestamp,
};
use postern_core::port::{Expect, Key, Lane, Scope, SideEffects};
use postern_core::rules::limits::{API_KEY_ACTIVATION_PERIOD, MAX_API_KEYS};

impl Clients {
    /// Sends a new API key to an address by email. The key expires after 24 hours unless it is activated. `asked_by` is
    /// the browser session that requested it, if there is one.
    pub async fn ask_key(
        &self,
        network: Network,
        address: &str,
        asked_by: Option<SessionHandle>,
    ) -> Answer<MailAddress> {
        let to: MailAddress = address.parse().map_err(Refusal::from)?;
        let client = self.make_key(&to, network).await?;
        let cover =
            Envelope { to: to.clone(), written_at: client.asked_at, lasts: API_KEY_ACTIVATION_PERIOD, asked_by };
        self.emails.enqueue(Lane::Urgent, &letter::api_key(self.emails.sender(), cover, &client.key)).await?;
        Ok(to)
    }

    /// Makes another API key for the address of a client, which has proved it. The client gets the key without an email.
    pub async fn make_another_key(&self, caller: &Caller) -> Answer<Client> {
        self.make_key(&caller.client.address, caller.network).await
    }

    /// Makes an API key. It expires after 24 hours unless it is activated.
    async fn make_key(&self, to: &MailAddress, network: Network) -> Answer<Client> {
        let now = self.now();
        self.count_email(to, network, now).await?;
        let mut bytes = [0; 20];
        self.backend.entropy.fill(&mut bytes);
        let key = ApiKey::from(bytes);
        let client = Client {
            id: self.backend.entropy.id(),
            key: key.clone(),
            address: to.clone(),
            asked_at: now,
            activated: None,
            last_used_at: None,
            disabled_at: None,
            rotated: None,
            incoming: None,
            options: ClientOptions::default(),
        };
        self.write(&self.place(&key.to_string()), &client, Expect::Absent, now).await?;
        tracing::info!(target: "postern::auth", client = %client.id, result = "key asked", %network, "client");
        Ok(client)
    }

    /// Returns when an API key was requested.
    pub async fn asked_at(&self, key: &str) -> Result<Option<Timestamp>, InternalError> {
        let found = self.load(&self.place(&key.trim().to_ascii_lowercase()), self.now()).await?;
        Ok(found.map(|(client, _)| client.asked_at))
    }

    /// Activates an API key for its address and returns its API secret, which is never shown again.
    pub async fn activate(&self, network: Network, address: &str, key: &str) -> Answer<ApiSecret> {
        self.make_secret(network, address, key, Handover::Program).await
    }

    /// Creates an API secret. The first one activates the API key.
    pub(super) async fn make_secret(
        &self,
        network: Network,
        address: &str,
        key: &str,
        to: Handover,
    ) -> Answer<ApiSecret> {
        let now = self.now();
        let address: MailAddress = address.parse().map_err(Refusal::from)?;
        let place = self.place(&key.trim().to_ascii_lowercase());
        let found = self.load(&place, now).await?;
        let Some((mut client, revision)) = found.filter(|(client, _)| is_same(&client.address, &address)) else {
            return self.refuse(network, key, ClientRefusal::NoApiKey).await;
        };
        if client.activated.is_some() && !(to == Handover::Person && may_show_another(&client)) {
            return self.refuse(network, key, ClientRefusal::AlreadyActivated).await;
        }
        self.enter(&address, &client.key, now).await?;
        let mut bytes = [0; 32];
        self.backend.entropy.fill(&mut bytes);
        let secret = ApiSecret::new(Secret::new(bytes));
        let verifier = ClientKeys::verifier(&secret);
        let (at, mut unsaved) =
            client.activated.map_or_else(|| (now, Vec::new()), |before| (before.at, before.unsaved));
        if to == Handover::Person {
            unsaved.push(verifier);
        }
        client.activated = Some(Activation { at, verifier, unsaved });
        if !self.write(&place, &client, Expect::Revision(revision), now).await? {
            return self.refuse(network, key, ClientRefusal::AlreadyActivated).await;
        }
        tracing::info!(target: "postern::auth", client = %client.id, result = "activated", %network, "client");
        Ok(secret)
    }

    /// Adds an API key to those of its address. It counts only while the client's record has the same address.
    pub(super) async fn enter(&self, address: &MailAddress, key: &ApiKey, now: Timestamp) -> Answer<()> {
        let place = self.keys_of_address(address);
        let mut update = self.backend.records.update(&place, now);
        loop {
            let mut keys = self.existing(update.load().await?.unwrap_or_default(), now).await?;
            if !keys.contains(key) {
                if keys.len() >= MAX_API_KEYS {
                    return Err(ClientRefusal::TooManyApiKeys.into());
                }
                keys.push(key.clone());
            }
            if update.write(&keys, None, SideEffects::default()).await?.is_some() {
                return Ok(());
            }
        }
    }

    /// Removes an API key from those of its address.
    pub(super) async fn remove_key_of_address(
        &self,
        address: &MailAddress,
        key: &ApiKey,
        now: Timestamp,
    ) -> Result<(), InternalError> {
        let place = self.keys_of_address(address);
        let mut update = self.backend.records.update(&place, now);
        loop {
            let Some(mut keys) = update.load::<Vec<ApiKey>>().await? else { return Ok(()) };
            keys.retain(|other| other != key);
            let is_removed = if keys.is_empty() {
                update.delete().await?
            } else {
                update.write(&keys, None, SideEffects::default()).await?.is_some()
            };
            if is_removed {
                return Ok(());
            }
        }
    }

    /// Returns the API keys whose client exists, even if its record cannot be read.
    async fn existing(&self, keys: Vec<ApiKey>, now: Timestamp) -> Result<Vec<ApiKey>, InternalError> {
        let mut existing = Vec::with_capacity(keys.len() + 1);
        for key in keys {
            match self.load(&self.place(&key.to_string()), now).await {
                Ok(None) => {}
                Err(fault) if !fault.is_damage() => return Err(fault),
                Ok(Some(_)) | Err(_) => existing.push(key),
            }
        }
        Ok(existing)
    }

    /// Returns the clients of an address with their store keys, oldest first.
    pub(super) async fn of_address(
        &self,
        address: &MailAddress,
        now: Timestamp,
    ) -> Result<Vec<(Key, Client)>, InternalError> {
        let keys = self.backend.records.load::<Vec<ApiKey>>(&self.keys_of_address(address), now).await?;
        let mut clients = Vec::new();
        for key in keys.map(|(keys, _)| keys).unwrap_or_default() {
            let place = self.place(&key.to_string());
            if let Some((client, _)) = InternalError::skip_unreadable(self.load(&place, now).await)?
                && is_same(&client.address, address)
            {
                clients.push((place, client));
            }
        }
        Ok(clients)
    }

    /// Returns all clients with their store keys, in no particular order. Damaged records are left out.
    pub(super) async fn all(&self, now: Timestamp) -> Result<Vec<(Key, Client)>, InternalError> {
        let backend = &self.backend;
        let mut scan = backend.store.scan(Scope::Named(CLIENT.to_owned()), now).await?;
        // By key, as a scan may return a client twice.
        let mut clients = BTreeMap::new();
        while let Some(values) = scan.next().await? {
            for value in values {
                if let Some(client) = backend.records.open_scanned(&value)? {
                    clients.insert(value.key, client);
                }
            }
        }
        Ok(clients.into_iter().collect())
    }
}

pub(super) fn is_same(one: &MailAddress, other: &MailAddress) -> bool {
    one.lookup_form() == other.lookup_form()
}
