//! API secrets on pages. Somebody who closes the page too early can get another secret for the same API key, as long as
//! none was saved or used. The first secret that is saved or used becomes the only valid one.

use data_encoding::BASE64URL_NOPAD;

use super::Clients;
use super::api_key::is_same;
use super::errors::{Answer, ClientRefusal};
use super::keys::ClientKeys;
use postern_core::model::{ApiSecret, Client, ClientState, MailAddress, Network, Timestamp};
use postern_core::port::Key;

/// The maximum number of secrets that are shown for one API key.
const MAX_SHOWN: usize = 5;

/// Who receives an API secret.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Handover {
    /// A program, which stores the secret at once.
    Program,
    /// A person, who may fail to save the secret and confirms it afterwards.
    Person,
}

/// An API secret that is shown on a page.
#[derive(Debug)]
pub struct ShownSecret {
    pub secret: ApiSecret,
    /// Identifies the secret without revealing it.
    pub fingerprint: String,
}

/// Returns whether another secret may be shown for an activated API key.
pub(super) fn may_show_another(client: &Client) -> bool {
    has_unsaved_secret(client) && client.activated.as_ref().is_some_and(|active| active.unsaved.len() < MAX_SHOWN)
}

/// Returns whether an API key is active and none of its secrets was saved or used.
pub fn has_unsaved_secret(client: &Client) -> bool {
    client.state() == ClientState::Active && client.activated.as_ref().is_some_and(|active| !active.unsaved.is_empty())
}

impl Clients {
    /// Returns an API secret to show to the owner of an API key. Activates the key if it was not.
    pub async fn show_secret(&self, network: Network, owner: &MailAddress, key: &str) -> Answer<ShownSecret> {
        let secret = self.make_secret(network, &owner.to_string(), key, Handover::Person).await?;
        Ok(ShownSecret { fingerprint: BASE64URL_NOPAD.encode(&ClientKeys::verifier(&secret)), secret })
    }

    /// Records that the owner saved a secret.
    pub async fn confirm_saved(&self, owner: &MailAddress, key: &str, fingerprint: &str) -> Answer<()> {
        let (place, now) = (self.place(key), self.now());
        let found = self.load(&place, now).await?;
        found.filter(|(client, _)| is_same(&client.address, owner)).ok_or(ClientRefusal::NoApiKey)?;
        let verifier = BASE64URL_NOPAD.decode(fingerprint.as_bytes()).ok().and_then(|bytes| bytes.try_into().ok());
        self.settle(&place, &verifier.ok_or(ClientRefusal::SecretReplaced)?, now).await
    }

    /// Makes a secret the only valid one of its API key. Refuses with [`ClientRefusal::SecretReplaced`] if it is not
    /// valid.
    pub(super) async fn settle(&self, place: &Key, verifier: &[u8; 32], now: Timestamp) -> Answer<()> {
        let settle = |client: &mut Client| {
            let is_settled = client.activated.as_mut().is_some_and(|activation| activation.settle(verifier));
            if is_settled { Ok(()) } else { Err(ClientRefusal::SecretReplaced) }
        };
        Ok(self.change(place, settle, now).await?.ok_or(ClientRefusal::NoApiKey)?)
    }
}
