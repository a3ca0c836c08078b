//! The keys of clients' records in the store, and the keys that seal these records.
//!
//! Slots are keyed hashes. The last two rows are the records of a client's users: they can be found and decrypted only
//! with the client's API secret.
//!
//! | Slot | Name | Record |
//! |---|---|---|
//! | API key | `client` | the client |
//! | API key | `usage/…` | counters of its users and refusals |
//! | API key | `waits` | users who wait for long after wrong codes |
//! | address | `clients` | the API keys of an address |
//! | user | `totp/…`, `keys/…` with the client's id | a user with a TOTP secret, or with security keys |
//! | credential | `credential/…` with the client's id | the user who has a security key |

use std::sync::Arc;

use data_encoding::BASE64URL_NOPAD;
use hkdf::Hkdf;
use serde::{Deserialize, Serialize};
use sha2::Sha256;

use super::Clients;
use crate::backend::Backend;
use postern_core::engine::Records;
use postern_core::factor::security_key::{AppId, State};
use postern_core::factor::{security_key, totp};
use postern_core::model::{ApiSecret, Client, FactorKind, MailAddress, Secret, SubjectId};
use postern_core::port::Key;
use postern_core::seal::{LookupKey, Sealer};

/// The name of a client's record.
pub(super) const CLIENT: &str = "client";

impl Clients {
    /// Returns the key of the client with this API key. `api_key` can be any text.
    pub(super) fn place(&self, api_key: &str) -> Key {
        Key::new(self.backend.lookup.name("api key", api_key), CLIENT)
    }

    /// Returns the key of the list of API keys of an address.
    pub(super) fn keys_of_address(&self, address: &MailAddress) -> Key {
        Key::new(self.backend.lookup.name("address", &address.lookup_form()), "clients")
    }
}

/// The kinds of user that a client can have. Each user has factors of one kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum UserKind {
    Totp,
    /// WebAuthn and U2F.
    SecurityKeys,
}

impl UserKind {
    pub const ALL: [Self; 2] = [Self::Totp, Self::SecurityKeys];

    /// Returns the name of the records of a client's users of this kind.
    pub fn name(self, client: &Client) -> String {
        let kind = match self {
            Self::Totp => "totp",
            Self::SecurityKeys => "keys",
        };
        format!("{kind}/{}", client.id)
    }

    pub const fn factor(self) -> FactorKind {
        match self {
            Self::Totp => totp::KIND,
            Self::SecurityKeys => security_key::KIND,
        }
    }
}

/// Identifies a security key of a client's users. A credential id is unique only within one relying party or one U2F
/// application.
#[derive(PartialEq, Eq)]
pub(super) struct Credential<'a> {
    id: &'a [u8],
    /// The id of the relying party or of the U2F application.
    party: &'a str,
}

impl<'a> Credential<'a> {
    pub fn of(key: &'a State) -> Self {
        Self { id: &key.credential_id, party: key.app_id.as_ref().map_or(&key.rp_id, AppId::as_str) }
    }

    /// Returns the name of a client's entries in the index of credentials.
    pub fn name(client: &Client) -> String {
        format!("credential/{}", client.id)
    }
}

/// The keys that find and decrypt the records of a client's users. They are derived from the API secret by HKDF-SHA-256
/// (RFC 5869). The secret has 256 random bits, so it needs no slow hash.
pub(super) struct ClientKeys {
    pub records: Records,
    index: LookupKey,
    pub material: KeyMaterial,
}

/// The derived keys. They are stored nowhere, except sealed under another client's secret while a rotation is
/// unfinished.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct KeyMaterial {
    sealing: Secret<[u8; 32]>,
    index: Secret<[u8; 32]>,
}

impl ClientKeys {
    pub fn of(secret: &ApiSecret, backend: &Backend) -> Self {
        Self::new(KeyMaterial { sealing: derive(secret, b"sealing"), index: derive(secret, b"index") }, backend)
    }

    pub fn new(material: KeyMaterial, backend: &Backend) -> Self {
        let sealer = Arc::new(Sealer::with_key(&material.sealing));
        let (store, entropy) = (Arc::clone(&backend.store), Arc::clone(&backend.entropy));
        Self { records: Records { store, sealer, entropy }, index: LookupKey::new(material.index.clone()), material }
    }

    /// Returns the value that is stored with a client to recognise its secret.
    pub fn verifier(secret: &ApiSecret) -> [u8; 32] {
        *derive(secret, b"verifier").expose()
    }

    pub fn user(&self, client: &Client, kind: UserKind, id: &SubjectId) -> Key {
        Key::new(self.index.name("subject", &id.to_string()), kind.name(client))
    }

    pub fn credential(&self, client: &Client, credential: &Credential<'_>) -> Key {
        let text = format!("{} {}", BASE64URL_NOPAD.encode(credential.id), credential.party);
        Key::new(self.index.name("credential", &text), Credential::name(client))
    }

    /// Returns the WebAuthn `user.id` for all keys of a user. It reveals nothing about the user.
    pub fn user_handle(&self, id: &SubjectId) -> Vec<u8> {
        self.index.hash("user handle", &[id.as_bytes()]).to_vec()
    }
}

fn derive(secret: &ApiSecret, info: &[u8]) -> Secret<[u8; 32]> {
    let mut key = zeroize::Zeroizing::new([0; 32]);
    if Hkdf::<Sha256>::new(Some(b"postern client v1"), secret.expose()).expand(info, key.as_mut()).is_err() {
        unreachable!("32 bytes are within HKDF's bounds");
    }
    Secret::new(*key)
}
