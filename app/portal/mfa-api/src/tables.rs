//! Defines where the MFA API's records are kept in the store. A store key consists of a slot, which groups related
//! records, and a record name. In store keys, the word `client` means an API key.
//!
//! API keys are stored alongside accounts and the audit log (see `Key::identity_slot`), so that one transaction can
//! update all three.
//!
//! User records and the index of their passkeys are encrypted with the API secret, which the server does not keep. A
//! data migration cannot re-encrypt them for a new location, so their store keys must never change.

#![expect(clippy::disallowed_methods, reason = "defines store keys")]

use data_encoding::BASE64URL_NOPAD;
use postern_core::engine::{self, KIB, RecordKey};
use postern_core::factor::{passkey, totp};
use postern_core::model::{
    ApiKey, ApiKeyId, ApiKeyRecord, EmailAddress, FactorKind, Network, Secret, SubjectId, Timestamp, User,
    old_api_users,
};
use postern_core::port::{IndexRange, Key, Order};
use postern_core::seal::LookupKey;
use serde::{Deserialize, Serialize};
use strum::EnumIter;

use super::secrets::DerivedKeys;

/// The slot (group of records in the store) that holds all API keys. In the store, an API key is called a "client".
const API_KEYS: &str = "clients";
const API_KEY: &str = "client";

/// Name of the usage counter for failed verification attempts.
pub(super) const FAILURES: &str = "usage/failures";

/// The kind of factor that a user of the MFA API has. A user record holds either a TOTP secret or passkeys.
#[derive(Clone, Copy, EnumIter)]
pub(super) enum UserKind {
    Totp,
    /// WebAuthn and U2F.
    Passkeys,
}

impl UserKind {
    pub fn record_name(self, api_key: &ApiKeyRecord) -> String {
        match self {
            Self::Totp => format!("totp/{}", api_key.id),
            Self::Passkeys => format!("keys/{}", api_key.id),
        }
    }

    const fn max_bytes(self) -> usize {
        match self {
            Self::Totp => 4 * KIB,
            // About twice the size of the largest possible record, which has 20 passkeys of up to 3 KiB each.
            Self::Passkeys => 128 * KIB,
        }
    }

    /// Returns the name of the usage counter for enrolled users of this kind.
    pub const fn counter(self) -> &'static str {
        match self {
            Self::Totp => "usage/totp",
            Self::Passkeys => "usage/keys",
        }
    }

    pub const fn factor(self) -> FactorKind {
        match self {
            Self::Totp => totp::KIND,
            Self::Passkeys => passkey::KIND,
        }
    }
}

/// Returns the name under which an API key's credential index is stored. The index maps passkey IDs to users.
pub(super) fn credential_index(api_key: &ApiKeyRecord) -> String {
    format!("credential/{}", api_key.id)
}

/// An entry in the credential index, which records the user that each passkey belongs to.
#[derive(Serialize, Deserialize)]
pub(super) struct IndexEntry {
    /// Hashed ID of the user who owns the credential.
    pub slot: String,
    pub reserved_at: Timestamp,
}

/// Returns the keyed hash under which an API key is stored, so that store keys do not reveal API keys.
pub(super) fn api_key_hash(lookup: &LookupKey, api_key: &str) -> String {
    lookup.name("api key", &api_key.trim().to_ascii_lowercase())
}

/// Returns the store key of the API key record with this [hash](api_key_hash).
pub(super) fn api_key(api_key_hash: &str) -> RecordKey<ApiKeyRecord> {
    RecordKey::ordered(Key::identity_slot(API_KEYS), API_KEY, api_key_hash, 4 * KIB)
}

/// Returns a query for the next 500 API keys after the cursor `after`, ordered by hash.
pub(super) fn api_keys(after: Option<String>) -> IndexRange {
    IndexRange {
        slot: Key::identity_slot(API_KEYS),
        index: API_KEY.to_owned(),
        order: Order::Ascending,
        after,
        limit: 500,
    }
}

/// Returns the store key of the list of API keys that `owner` has activated.
///
/// The list can be out of date, so check that each listed API key still belongs to `owner`.
pub(super) fn owned_keys(lookup: &LookupKey, owner: &EmailAddress) -> RecordKey<Vec<ApiKey>> {
    // 16 KiB is enough for the maximum of 50 API keys per address.
    RecordKey::new(Key::identity_slot(lookup.name("address", &owner.normalized())), "clients", 16 * KIB)
}

/// Returns the store key of the counter that limits how often `network` can request a new API key for `address`.
pub(super) fn key_requests(lookup: &LookupKey, address: &EmailAddress, network: Network) -> Key {
    Key::new(lookup.name("address and network", &format!("{} {network}", address.without_subaddress())), "key-pause")
}

/// Returns the store key of a usage counter. `counter` is [`FAILURES`] or a [`UserKind::counter`].
pub(super) fn usage(api_key_hash: &str, counter: &str) -> Key {
    Key::new(api_key_hash, counter)
}

/// Returns the store key that counts an API key's emails on the day that ends at `midnight`.
pub(super) fn daily_emails(api_key: &ApiKeyRecord, midnight: Timestamp) -> Key {
    Key::new(api_key.email_scope(), format_args!("daily-emails/{}", midnight.unix_secs()))
}

/// Returns the store key of a flag that prevents duplicate alerts. The flag is set when Postern alerts people that the
/// API key has reached its daily email `limit`, and applies to the day that ends at `midnight`.
pub(super) fn daily_limit_alert(api_key: &ApiKeyRecord, midnight: Timestamp, limit: u32) -> RecordKey<Timestamp> {
    let name = format!("daily-limit-alert/{}/{limit}", midnight.unix_secs());
    RecordKey::new(Key::identity_slot(api_key.email_scope()), name, KIB)
}

/// An email in the demo's outbox.
#[derive(Serialize, Deserialize)]
pub struct OutboxEntry {
    /// Identifies the sign-in attempt. The application sends this ID with the code to verify it.
    pub uuid: SubjectId,
    /// The 6 or 8 digits from the email.
    pub code: Secret<String>,
}

/// Returns the store key of the demo's outbox for the emails that `api_key` sends to the address `to`. `index` is the
/// key that hashes the address.
pub(super) fn outbox(api_key: &ApiKeyRecord, index: &LookupKey, to: &EmailAddress) -> RecordKey<OutboxEntry> {
    RecordKey::new(index.name("address", &to.normalized()), format_args!("outbox/{}", api_key.id), KIB)
}

/// Returns the store key of the log of an API key's rate-limited users. Each entry is a hashed user ID.
pub(super) fn backoff(api_key_hash: &str) -> RecordKey<String> {
    RecordKey::new(api_key_hash, "backoff", KIB)
}

/// Returns the store key of a user record. `slot` is the keyed hash of the user's UUID.
pub(super) fn user(api_key: &ApiKeyRecord, kind: UserKind, slot: &str) -> RecordKey<User> {
    RecordKey::new(slot, kind.record_name(api_key), kind.max_bytes()).with_fallback(old_api_users::decode)
}

/// Returns the store key that counts a user's failed attempts.
pub(super) fn attempts(kind: UserKind, slot: &str) -> Key {
    engine::attempts_key(&Key::new(slot, ""), &kind.factor())
}

/// Returns the store key that marks a WebAuthn challenge as used. Its value is the time of the use.
pub(super) fn used_challenge(api_key: &ApiKeyRecord, challenge: &[u8]) -> RecordKey<Timestamp> {
    RecordKey::new(api_key.id, format_args!("used-challenge/{}", BASE64URL_NOPAD.encode(challenge)), KIB)
}

/// Returns the store key of the counter that limits the sign-ins of one passkey. `user` is the hashed ID of the
/// passkey's user. It is part of the store key because another user can register the same credential ID for another
/// relying party.
pub(super) fn passkey_sign_ins(api_key: &ApiKeyRecord, index: &LookupKey, user: &str, credential_id: &[u8]) -> Key {
    let passkey = index.name("passkey", &format!("{user} {}", BASE64URL_NOPAD.encode(credential_id)));
    Key::new(api_key.id, format_args!("passkey-sign-ins/{passkey}"))
}

/// Returns the store key of the index entry that maps a credential ID to its user. `party` identifies the relying
/// party: a WebAuthn RP ID or a U2F AppID.
pub(super) fn credential(api_key: &ApiKeyRecord, index: &LookupKey, party: &str, id: &[u8]) -> RecordKey<IndexEntry> {
    let qualified_id = format!("{} {party}", BASE64URL_NOPAD.encode(id));
    RecordKey::new(index.name("credential", &qualified_id), credential_index(api_key), KIB)
}

/// Builds a store key from the `slot` and record `name` that a scan of the store has found.
pub(super) fn scanned(slot: &str, name: &str) -> Key {
    Key::new(slot, name)
}

/// Returns the AEAD associated data that is used when `api_key` encrypts the [`DerivedKeys`] of the API key `other`.
/// The result is a `RecordKey` only because the encryption functions expect one. No record is stored under it.
pub(super) fn wrapped_keys(api_key: ApiKeyId, other: ApiKeyId) -> RecordKey<DerivedKeys> {
    RecordKey::new(api_key, format_args!("rotation/{other}"), KIB)
}
