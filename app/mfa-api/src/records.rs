//! Access to the records of one API client.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use postern_core::engine::{AttemptCounter, InternalError, RecordKey, Records, Transaction};
use postern_core::factor::Factors;
use postern_core::metrics;
use postern_core::model::{ApiKey, Client, Network, Timestamp, Usage};
use postern_core::port::{Expect, Key, Revision, Tally, WriteOutcome};
use postern_core::rules::limits::{API_KEY_ACTIVATION_PERIOD, ROTATED_CLIENT_RETENTION, SUBJECT};
use postern_core::rules::throttle::ThrottleState;
use postern_core::seal::{LookupKey, Sealer};
use postern_identity::Backend;

use super::error::{ClientRefusal, Result};
use super::secrets::DerivedKeys;
use super::tables::{self, FAILURES, UserKind};

const COUNTERS: [&str; 3] = [UserKind::Totp.counter(), UserKind::SecurityKeys.counter(), FAILURES];

/// Maximum number of entries in a client's log of throttled users.
const MAX_THROTTLED: usize = 100;

pub(super) const DAY: Duration = Duration::from_hours(24);

/// Scans the store and deletes every record called `name`.
pub(super) async fn delete_all(backend: &Backend, name: &str) -> Result<(), InternalError> {
    for slot in backend.slots(name).await? {
        backend.remove(&tables::scanned(&slot, name)).await?;
    }
    Ok(())
}

/// Returns those API keys whose client has not expired. Takes one round trip.
pub(super) async fn unexpired_keys(backend: &Arc<Backend>, keys: Vec<ApiKey>) -> Result<Vec<ApiKey>, InternalError> {
    let clients: Vec<Key> = keys.iter().map(|key| ClientSlot::new(backend, key.as_str()).key.untyped()).collect();
    let stored = backend.store.load_each(&clients, backend.now()).await?;
    Ok(keys.into_iter().zip(stored).filter_map(|(key, stored)| stored.map(|_| key)).collect())
}

/// Returns whether a key is suspended, or will be once the upkeep notices the end date of its owner.
pub(super) fn is_stopped(client: &Client, now: Timestamp) -> bool {
    client.is_suspended() || client.has_owner_ended(now)
}

/// Fails if a rotation to `client` is in progress. One that begins later changes `client`, and so conflicts with `tx`.
pub(super) async fn ensure_not_target(backend: &Arc<Backend>, tx: &mut Transaction<'_>, client: &Client) -> Result<()> {
    if is_target(backend, tx, client).await? { Err(ClientRefusal::RotationUnfinished.into()) } else { Ok(()) }
}

pub(super) async fn is_target(
    backend: &Arc<Backend>,
    tx: &mut Transaction<'_>,
    client: &Client,
) -> Result<bool, InternalError> {
    let Some(marker) = &client.incoming else { return Ok(false) };
    let slot = ClientSlot::new(backend, marker.key.as_str());
    Ok(tx.get(&slot.key).await?.is_some_and(|source| source.is_rotating_to(client.id)))
}

/// Returns the counter of today's emails. Unlike a sliding window, it does not grow with the limit.
pub(super) fn daily_emails<'a>(backend: &'a Backend, client: &Client, now: Timestamp) -> AttemptCounter<'a> {
    backend.records.attempts(tables::daily_emails(client, next_midnight(now)))
}

pub(super) fn next_midnight(now: Timestamp) -> Timestamp {
    let days = now.unix_secs() / DAY.as_secs() + 1;
    Timestamp::from_secs(0) + Duration::from_secs(days * DAY.as_secs())
}

/// Handle to the records stored for one API key. The client record may not exist.
pub(super) struct ClientSlot {
    backend: Arc<Backend>,
    api_key_hash: String,
    pub key: RecordKey<Client>,
}

impl ClientSlot {
    pub fn new(backend: &Arc<Backend>, api_key: &str) -> Self {
        let api_key_hash = tables::api_key_hash(&backend.lookup, api_key);
        Self { backend: Arc::clone(backend), key: tables::client(&api_key_hash), api_key_hash }
    }

    pub async fn get(&self) -> Result<Option<Client>, InternalError> {
        self.backend.get(&self.key).await
    }

    /// Like [`get`](Self::get), with the revision for a [`write`](Self::write).
    pub async fn load(&self) -> Result<Option<(Client, Revision)>, InternalError> {
        self.backend.records.load(&self.key, self.backend.now()).await
    }

    /// Writes the client if `expect` is met.
    pub async fn write(&self, client: &Client, expect: Expect) -> Result<WriteOutcome, InternalError> {
        let records = &self.backend.records;
        let now = self.backend.now();
        records.write(&self.key, expect, client, expires_at(client), now).await
    }

    /// Changes the client by compare-and-set. Returns `None` if it does not exist.
    pub async fn update<T>(&self, change: impl Fn(&mut Client) -> Result<T, ClientRefusal>) -> Result<Option<T>> {
        let mut tx = self.backend.begin();
        while let Some(mut client) = tx.get(&self.key).await? {
            let result = change(&mut client)?;
            self.put(&mut tx, &client)?;
            if tx.commit().await?.is_done() {
                return Ok(Some(result));
            }
        }
        Ok(None)
    }

    /// Puts the client into a transaction. If it is suspended, for whatever reason, this voids its email codes.
    pub fn put(&self, tx: &mut Transaction<'_>, client: &Client) -> Result<(), InternalError> {
        let code_generation = client.code_generation + u64::from(client.is_suspended());
        tx.put(&self.key, &Client { code_generation, ..client.clone() }, expires_at(client))
    }

    pub async fn usage(&self) -> Result<Usage, InternalError> {
        let [totp, keys, failures] = COUNTERS.map(|counter| self.add_usage(counter, 0));
        Ok(Usage { totp: totp.await?, keys: keys.await?, failures: failures.await? })
    }

    /// Adds to a counter atomically and returns the sum.
    pub async fn add_usage(&self, counter: &str, delta: i64) -> Result<u64, InternalError> {
        let tally = Tally { key: tables::usage(&self.api_key_hash, counter), delta, limit: u64::MAX };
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
        let log = tables::backoff(&self.api_key_hash);
        let now = self.backend.now();
        let expires_at = now + SUBJECT.max_escalated_wait;
        self.backend.records.append(&log, &user.slot().to_owned(), MAX_THROTTLED, expires_at, now).await
    }

    /// Returns the hashed ID and backoff state of each user who is still throttled.
    pub async fn throttled(&self) -> Result<Vec<(String, ThrottleState)>, InternalError> {
        let log = tables::backoff(&self.api_key_hash);
        let now = self.backend.now();
        let slots = self.backend.records.recent(&log, MAX_THROTTLED, now).await?;
        let mut throttled = Vec::new();
        for slot in slots.into_iter().collect::<Result<BTreeSet<String>, _>>()? {
            let state = self.backend.records.attempts(tables::attempts(UserKind::Totp, &slot)).state(now).await?;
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
        self.backend().slots(&kind.record_name(&self.client)).await
    }

    pub(super) const fn backend(&self) -> &Arc<Backend> {
        &self.slot.backend
    }

    pub(super) fn now(&self) -> Timestamp {
        self.backend().now()
    }
}
