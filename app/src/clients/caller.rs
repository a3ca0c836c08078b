//! Authentication of a client by its API key and API secret.

use std::time::Duration;

use super::Clients;
use super::api_key::is_same;
use super::errors::{Answer, ClientRefusal, UseCaseError};
use super::keys::ClientKeys;
use postern_core::engine::InternalError;
use postern_core::model::{ApiKey, ApiSecret, Client, ClientOptions, Network, Secret, Timestamp};
use postern_core::port::{Expect, Key, Revision};

/// The minimum time between two records of a client's last use.
const USED_EVERY: Duration = Duration::from_mins(1);

/// An authenticated client.
pub struct Caller {
    pub(super) client: Client,
    pub(super) place: Key,
    pub(super) keys: ClientKeys,
    pub(super) network: Network,
    /// The client whose records are still being moved to this one, while a rotation is unfinished.
    pub(super) source: Option<Box<Caller>>,
}

impl Caller {
    /// Returns what the client has chosen for itself.
    pub const fn options(&self) -> &ClientOptions {
        &self.client.options
    }

    /// Whether this is the address of the client.
    pub fn has_address(&self, address: &str) -> bool {
        address.parse().is_ok_and(|address| is_same(&self.client.address, &address))
    }
}

impl Clients {
    /// Authenticates a client. Refuses with [`ClientRefusal::NoClient`] if the API key or the API secret is wrong, or
    /// if the client is not activated, disabled or rotated. The caller is not told which.
    pub async fn caller(&self, network: Network, key: &str, secret: &str) -> Answer<Caller> {
        let now = self.now();
        match self.verify(network, key, secret, now).await? {
            Some((mut caller, revision)) if caller.client.rotated.is_none() => {
                self.note_use(&caller, revision, now).await?;
                caller.source = self.source_of(&caller, now).await?;
                Ok(caller)
            }
            _ => self.refuse(network, key, ClientRefusal::NoClient).await,
        }
    }

    /// Returns the client of an API key if the API secret is right and the client is not disabled. Takes as long if
    /// there is no such client.
    pub(super) async fn verify(
        &self,
        network: Network,
        key: &str,
        secret: &str,
        now: Timestamp,
    ) -> Result<Option<(Caller, Revision)>, InternalError> {
        let verified = self.verify_even_disabled(network, key, secret, now).await?;
        Ok(verified.filter(|(caller, _)| caller.client.disabled_at.is_none()))
    }

    /// As [`verify`](Self::verify), but also accepts a disabled client, which may still finish its rotation.
    pub(super) async fn verify_even_disabled(
        &self,
        network: Network,
        key: &str,
        secret: &str,
        now: Timestamp,
    ) -> Result<Option<(Caller, Revision)>, InternalError> {
        let known = key.parse::<ApiKey>().map_or_else(|_| key.to_owned(), |key| key.to_string());
        let place = self.place(&known);
        let mut found = self.load(&place, now).await?;
        let secret = secret.parse().unwrap_or_else(|_| ApiSecret::new(Secret::new([0; 32])));
        let verifier = ClientKeys::verifier(&secret);
        let activation = found.as_ref().and_then(|(client, _)| client.activated.as_ref());
        let is_right = activation.is_some_and(|activation| activation.accepts(&verifier));
        if is_right && activation.is_some_and(|activation| !activation.unsaved.is_empty()) {
            // Records are sealed with this secret from now on, so the other secrets have to become invalid.
            match self.settle(&place, &verifier, now).await {
                Ok(()) => found = self.load(&place, now).await?,
                Err(UseCaseError::Refused(_)) => return Ok(None),
                Err(UseCaseError::InternalError(error)) => return Err(error),
            }
        }
        Ok(found.filter(|_| is_right).map(|(client, revision)| {
            let keys = ClientKeys::of(&secret, &self.backend);
            (Caller { client, place, keys, network, source: None }, revision)
        }))
    }

    /// Records when a client was last used. On a conflict, another request has recorded it.
    async fn note_use(&self, caller: &Caller, revision: Revision, now: Timestamp) -> Result<(), InternalError> {
        if caller.client.last_used_at.is_some_and(|last| now < last + USED_EVERY) {
            return Ok(());
        }
        let used = Client { last_used_at: Some(now), ..caller.client.clone() };
        self.write(&caller.place, &used, Expect::Revision(revision), now).await?;
        Ok(())
    }
}
