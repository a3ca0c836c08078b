//! Storage layout and encryption keys for API clients.
//!
//! Slots are keyed hashes. The records in the last two rows can be found and decrypted only with the API secret.
//!
//! | Slot | Name | Record |
//! |---|---|---|
//! | API key | `client` | the client |
//! | API key | `usage/…` | counters of its users and failed attempts |
//! | API key | `waits` | log of users with a long back-off |
//! | address | `clients` | the API keys of an address |
//! | user | `totp/…`, `keys/…` with the client's id | a user with a TOTP secret, or with security keys |
//! | credential | `credential/…` with the client's id | the user who has a security key |

use std::collections::BTreeSet;
use std::sync::Arc;

use hkdf::Hkdf;
use postern_core::engine::{self, InternalError, Records};
use postern_core::factor::{Factors, security_key, totp};
use postern_core::metrics;
use postern_core::model::{ApiSecret, Client, FactorKind, Network, Secret, Timestamp, Usage};
use postern_core::port::{Expect, Key, LogEntry, Revision, SideEffects, Tally};
use postern_core::rules::limits::{API_KEY_ACTIVATION_PERIOD, ROTATED_CLIENT_RETENTION, SUBJECT};
use postern_core::rules::throttle::ThrottleState;
use postern_core::seal::{LookupKey, Sealer};
use serde::{Deserialize, Serialize};
use sha2::Sha256;

use super::error::{ClientRefusal, Result};
use crate::audit::{AuditEvent, AuditLog};
use crate::backend::Backend;

pub(super) const CLIENT: &str = "client";

/// Name of the usage counter for failed verification attempts.
pub(super) const FAILURES: &str = "usage/failures";
const COUNTERS: [&str; 3] = [UserKind::Totp.counter(), UserKind::SecurityKeys.counter(), FAILURES];

/// Maximum number of entries in a client's log of throttled users.
const MAX_THROTTLED: usize = 100;

/// The factor kind of an API client's user. Each user has exactly one.
#[derive(Clone, Copy)]
pub(super) enum UserKind {
    Totp,
    /// WebAuthn and U2F.
    SecurityKeys,
}

impl UserKind {
    pub const ALL: [Self; 2] = [Self::Totp, Self::SecurityKeys];

    pub fn record_name(self, client: &Client) -> String {
        match self {
            Self::Totp => format!("totp/{}", client.id),
            Self::SecurityKeys => format!("keys/{}", client.id),
        }
    }

    /// Returns the name of the usage counter for enrolled users of this kind.
    pub const fn counter(self) -> &'static str {
        match self {
            Self::Totp => "usage/totp",
            Self::SecurityKeys => "usage/keys",
        }
    }

    pub const fn factor(self) -> FactorKind {
        match self {
            Self::Totp => totp::KIND,
            Self::SecurityKeys => security_key::KIND,
        }
    }
}

/// Returns the record name of the entries in a client's credential index.
pub(super) fn credential_index(client: &Client) -> String {
    format!("credential/{}", client.id)
}

/// Scans the store and deletes every record called `name`.
pub(super) async fn delete_all(backend: &Backend, name: &str) -> Result<(), InternalError> {
    for slot in backend.store.slots(name, backend.now()).await? {
        backend.store.delete(&Key::new(slot, name), Expect::Anything, backend.now()).await?;
    }
    Ok(())
}

/// Handle to the records stored for one API key. The client record may not exist.
pub(super) struct ClientSlot {
    backend: Arc<Backend>,
    pub key: Key,
}

impl ClientSlot {
    pub fn new(backend: &Arc<Backend>, api_key: &str) -> Self {
        let slot = backend.lookup.name("api key", &api_key.trim().to_ascii_lowercase());
        Self { backend: Arc::clone(backend), key: Key::new(slot, CLIENT) }
    }

    pub async fn load(&self) -> Result<Option<(Client, Revision)>, InternalError> {
        self.backend.records.load(&self.key, self.backend.now()).await
    }

    /// Writes the client. Returns `false` on a conflict.
    pub async fn write(&self, client: &Client, expect: Expect) -> Result<bool, InternalError> {
        let records = &self.backend.records;
        let now = self.backend.now();
        Ok(records.write(&self.key, expect, client, expires_at(client), SideEffects::default(), now).await?.is_some())
    }

    /// Changes the client by compare-and-set. Returns `None` if it does not exist.
    pub async fn update<T>(&self, change: impl Fn(&mut Client) -> Result<T, ClientRefusal>) -> Result<Option<T>> {
        let mut update = self.backend.records.update(&self.key, self.backend.now());
        while let Some(mut client) = update.load::<Client>().await? {
            let result = change(&mut client)?;
            if update.write(&client, expires_at(&client), SideEffects::default()).await?.is_some() {
                return Ok(Some(result));
            }
        }
        Ok(None)
    }

    /// Like [`update`](Self::update), with the audit event that `change` returns. Without one, nothing is written.
    pub async fn update_audited(
        &self,
        audit: &AuditLog,
        change: impl Fn(&mut Client) -> Option<AuditEvent>,
    ) -> Result<Client> {
        let mut update = self.backend.records.update(&self.key, self.backend.now());
        loop {
            let mut client: Client = update.load().await?.ok_or(ClientRefusal::UnknownApiKey)?;
            let event = change(&mut client);
            if event.is_none() || audit.write(&update, &client, expires_at(&client), event).await? {
                return Ok(client);
            }
        }
    }

    /// Like [`write`](Self::write), with an audit event.
    pub async fn write_audited(
        &self,
        client: &Client,
        revision: Revision,
        audit: &AuditLog,
        event: AuditEvent,
    ) -> Result<bool, InternalError> {
        let records = &self.backend.records;
        let now = self.backend.now();
        let mut effects = SideEffects::default();
        let staged = audit.stage(self.key.slot(), [event], &mut effects)?;
        let written = records.write(&self.key, Expect::Revision(revision), client, expires_at(client), effects, now);
        Ok(written.await?.map(|_| audit.commit(staged)).is_some())
    }

    pub async fn usage(&self) -> Result<Usage, InternalError> {
        let [totp, keys, failures] = COUNTERS.map(|counter| self.add_usage(counter, 0));
        Ok(Usage { totp: totp.await?, keys: keys.await?, failures: failures.await? })
    }

    /// Adds to a counter atomically and returns the sum.
    pub async fn add_usage(&self, counter: &str, delta: i64) -> Result<u64, InternalError> {
        let tally = Tally { key: Key::new(self.key.slot(), counter), delta, limit: u64::MAX };
        Ok(self.backend.store.tally(&tally).await?.unwrap_or_default())
    }

    /// Like [`add_usage`](Self::add_usage), but best-effort: errors are logged and ignored.
    pub async fn record_usage(&self, counter: &'static str, delta: i64) {
        metrics::best_effort(counter, self.add_usage(counter, delta).await);
    }

    pub async fn reset_usage(&self) -> Result<(), InternalError> {
        for counter in COUNTERS {
            self.add_usage(counter, i64::MIN).await?;
        }
        Ok(())
    }

    /// Appends a user's hashed ID to the client's list of throttled users.
    pub async fn log_throttled(&self, user: &Key) -> Result<(), InternalError> {
        let log = Key::new(self.key.slot(), "waits");
        let now = self.backend.now();
        let value = self.backend.records.seal(&log, &user.slot())?;
        let entry =
            LogEntry { log, value, capacity: MAX_THROTTLED, expires_at: Some(now + SUBJECT.max_escalated_wait) };
        Ok(self.backend.store.append(entry, now).await?)
    }

    /// Returns the hashed ID and backoff state of each user who is still throttled.
    pub async fn throttled(&self) -> Result<Vec<(String, ThrottleState)>, InternalError> {
        let log = Key::new(self.key.slot(), "waits");
        let now = self.backend.now();
        let entries = self.backend.store.recent(&log, MAX_THROTTLED, now).await?;
        let slots = entries.iter().map(|entry| self.backend.records.open(&log, entry));
        let mut throttled = Vec::new();
        for slot in slots.collect::<Result<BTreeSet<String>, _>>()? {
            let attempts = engine::attempts_key(&Key::new(&slot, ""), &totp::KIND);
            let state = self.backend.store.throttle_state(&attempts, now).await?;
            if state.failures >= SUBJECT.escalates_at && now < state.not_before {
                throttled.push((slot, state));
            }
        }
        Ok(throttled)
    }
}

/// Returns the client record's expiry time. Only unactivated and fully rotated clients expire.
fn expires_at(client: &Client) -> Option<Timestamp> {
    match client.activated {
        None => Some(client.requested_at + API_KEY_ACTIVATION_PERIOD),
        Some(_) => Some(client.rotated.as_ref()?.finished_at? + ROTATED_CLIENT_RETENTION),
    }
}

/// Encryption and lookup keys derived from an API secret. Persisted only during a key rotation, wrapped with the other
/// client's encryption key.
#[derive(Serialize, Deserialize)]
pub(super) struct DerivedKeys {
    sealing: Secret<[u8; 32]>,
    index: Secret<[u8; 32]>,
}

impl DerivedKeys {
    pub fn new(secret: &ApiSecret) -> Self {
        Self { sealing: derive(secret, b"sealing"), index: derive(secret, b"index") }
    }
}

/// Returns the hash that is stored to verify a client's secret.
pub(super) fn verifier(secret: &ApiSecret) -> [u8; 32] {
    *derive(secret, b"verifier").expose()
}

/// HKDF-SHA-256 (RFC 5869). The secret has 256 random bits, so it needs no slow hash.
fn derive(secret: &ApiSecret, info: &[u8]) -> Secret<[u8; 32]> {
    let mut key = zeroize::Zeroizing::new([0; 32]);
    if Hkdf::<Sha256>::new(Some(b"postern client v1"), secret.expose()).expand(info, key.as_mut()).is_err() {
        unreachable!("32 bytes are within HKDF's bounds");
    }
    Secret::new(*key)
}

/// An authenticated API client. Holds the encryption keys needed to access its users.
pub struct Caller {
    pub(super) factors: Factors,
    pub(super) client: Client,
    pub(super) slot: ClientSlot,
    pub(super) keys: DerivedKeys,
    pub(super) records: Records,
    pub(super) index: LookupKey,
    pub(super) network: Network,
    /// The client being replaced, while a key rotation to this client is in progress.
    pub(super) source: Option<Box<Caller>>,
}

impl Caller {
    pub(super) fn new(
        factors: &Factors,
        slot: ClientSlot,
        client: Client,
        keys: DerivedKeys,
        network: Network,
    ) -> Self {
        let store = Arc::clone(&slot.backend.store);
        let entropy = Arc::clone(&slot.backend.entropy);
        let records = Records { store, sealer: Arc::new(Sealer::with_key(&keys.sealing)), entropy };
        let index = LookupKey::new(keys.index.clone());
        Self { factors: factors.clone(), client, slot, keys, records, index, network, source: None }
    }

    pub(super) async fn user_slots(&self, kind: UserKind) -> Result<Vec<String>, InternalError> {
        Ok(self.records.store.slots(&kind.record_name(&self.client), self.now()).await?)
    }

    pub(super) const fn backend(&self) -> &Arc<Backend> {
        &self.slot.backend
    }

    pub(super) fn now(&self) -> Timestamp {
        self.backend().now()
    }
}
