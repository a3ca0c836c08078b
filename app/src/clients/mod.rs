//! Clients: services that call the API to verify second factors of their own users. The records of these users are
//! sealed with keys that are derived from the client's API secret, so that the store and the master key are not enough
//! to read them.

pub mod api;
mod api_key;
mod caller;
mod credential;
mod errors;
mod export;
mod handover;
mod import;
mod keys;
mod limits;
mod manage;
mod portable;
mod rotation;
mod subject;
mod totp;
mod u2f;
mod usage;
mod waits;
mod webauthn;

use std::sync::Arc;

use subtle::ConstantTimeEq as _;

use crate::backend::Backend;
use crate::email::EmailQueue;
use crate::holders::Holders;
use postern_core::engine::InternalError;
use postern_core::model::{Client, Secret, Timestamp};
use postern_core::port::{Expect, Key, Revision, SideEffects};
use postern_core::rules::limits::{API_KEY_ACTIVATION_PERIOD, ROTATED_CLIENT_RETENTION};

pub use caller::Caller;
pub use errors::{Answer, ClientRefusal, UseCaseError};
pub use export::Export;
pub use handover::{ShownSecret, has_unsaved_secret};
pub use import::{Imported, LeftOut};
pub use manage::{ClientLine, OwnClient};
pub use portable::{PortableClient, PortableKeys, PortableTotp, PortableUser};
pub use rotation::{Pair, Rotation};
pub use totp::ClientTotp;
pub use u2f::{U2fChallenge, U2fSignChallenge};
pub use waits::WaitingUser;
pub use webauthn::{KeyPassed, RelyingUser, Wish};

/// The use cases of clients.
#[derive(Clone)]
pub struct Clients {
    backend: Arc<Backend>,
    holders: Holders,
    emails: EmailQueue,
    /// The secret that requests for API keys must contain, if an operator requires a gateway.
    gateway: Option<Arc<Secret<String>>>,
}

impl Clients {
    pub fn new(holders: Holders, emails: EmailQueue) -> Self {
        Self { backend: Arc::clone(&holders.backend), holders, emails, gateway: None }
    }

    /// Requires this secret in requests for API keys, if there is one.
    #[must_use]
    pub fn behind(self, gateway: Option<Secret<String>>) -> Self {
        Self { gateway: gateway.map(Arc::new), ..self }
    }

    pub const fn requires_gateway(&self) -> bool {
        self.gateway.is_some()
    }

    /// Checks the gateway's secret in constant time. Without a gateway, anybody may request API keys.
    pub fn check_gateway_secret(&self, secret: &str) -> Result<(), ClientRefusal> {
        let is_right = |gateway: &Arc<Secret<String>>| gateway.expose().as_bytes().ct_eq(secret.as_bytes()).into();
        if self.gateway.as_ref().is_none_or(is_right) { Ok(()) } else { Err(ClientRefusal::NotTheGateway) }
    }

    fn now(&self) -> Timestamp {
        self.backend.clock.now()
    }

    async fn load(&self, place: &Key, now: Timestamp) -> Result<Option<(Client, Revision)>, InternalError> {
        self.backend.records.load(place, now).await
    }

    /// Changes a client; `None` if it does not exist.
    async fn change<T>(
        &self,
        place: &Key,
        mut change: impl FnMut(&mut Client) -> Result<T, ClientRefusal>,
        now: Timestamp,
    ) -> Answer<Option<T>> {
        let mut update = self.backend.records.update(place, now);
        loop {
            let Some(mut client) = update.load::<Client>().await? else { return Ok(None) };
            let done = change(&mut client)?;
            if update.write(&client, expires_at(&client), SideEffects::default()).await?.is_some() {
                return Ok(Some(done));
            }
        }
    }

    /// Writes a client; `false` on conflict.
    async fn write(&self, place: &Key, client: &Client, expect: Expect, now: Timestamp) -> Result<bool, InternalError> {
        let written =
            self.backend.records.write(place, expect, client, expires_at(client), SideEffects::default(), now).await?;
        Ok(written.is_some())
    }
}

/// Returns when the record of a client expires: 24 hours after the request if the API key was not activated; 30 days
/// after a rotation has moved all its records to another client; otherwise never.
fn expires_at(client: &Client) -> Option<Timestamp> {
    match (&client.activated, client.rotated.as_ref().and_then(|rotated| rotated.done_at)) {
        (None, _) => Some(client.asked_at + API_KEY_ACTIVATION_PERIOD),
        (Some(_), Some(done_at)) => Some(done_at + ROTATED_CLIENT_RETENTION),
        (Some(_), None) => None,
    }
}
