//! Opens a store, and gives a new one its identity.

use std::sync::Arc;
use std::sync::atomic::AtomicI64;

use postern_core::engine::{Records, Transaction};
use postern_core::model::Timestamp;
use postern_core::port::{Entropy, Expect, Key, LoadedRecord, Store, StoreError, Write};
use postern_core::seal::{MasterBytes, Sealer};
use postern_identity::sessions::StoreSessionRecords;
use postern_identity::{Adapters, Backend, Settings, audit, portal_key};
use zeroize::Zeroizing;

use super::inspection::{Facts, Opener, Purpose, StoreState, identity_text, lookup_key};
use super::version::{OpenError, check_version, current_stamp, version_key};
use super::{master_keys, recorded_settings};

/// A known plaintext, which shows whether the master key is the right one.
const CANARY: &[u8] = b"postern canary";

/// Opens a store, and initialises it if it is empty. A store that is rejected is not modified.
///
/// # Errors
/// Fails if the store is unavailable, or if [`Facts::decide`] refuses it for [`Purpose::Open`].
pub async fn open_store(
    adapters: Adapters,
    masters: &[MasterBytes],
    mut settings: Settings,
) -> Result<(Backend, StoreIdentity), OpenError> {
    let sealer = Sealer::new(masters).ok_or(OpenError::NoMasterKey)?;
    let store = &*adapters.store;
    let now = adapters.clock.now();
    let Settings { is_demo, has_organisation, .. } = settings;
    let opener = Opener { sealer: Some(&sealer), is_demo, has_organisation, ..Opener::default() };
    let state = Facts::read(store, now).await?.decide(opener, Purpose::Open)?;

    let version_key = version_key();
    let version = load_or_create(store, &version_key, current_stamp, now).await?.value;
    // Another instance may have initialised the store since the check.
    check_version(&version)?;

    let (canary_record, canary) = open_secret(&adapters, &sealer, "canary", CANARY).await?;
    // The lookup key never changes, because all indexes and keyed hashes depend on it.
    let mut random = Zeroizing::new([0; 32]);
    adapters.entropy.fill(&mut *random);
    let (lookup_record, lookup) = open_secret(&adapters, &sealer, "lookup-key", &*random).await?;
    let lookup = lookup_key(&lookup).filter(|_| *canary == CANARY).ok_or(OpenError::WrongMasterKey)?;

    let records = [(version_key, version), canary_record, lookup_record];
    let is_new = state == StoreState::Empty;
    let identity = StoreIdentity { records, text: identity_text(&lookup), is_new, lost_at: AtomicI64::new(0) };
    master_keys::register_newest(store, &sealer, now).await?;
    let restored_at = restored_at(store, now).await?;

    let Adapters { store, session_records, clock, entropy, blocking_pool, .. } = adapters;
    let store: Arc<dyn Store> = Arc::new(audit::TrialBarrier(store));
    let records = Records { store: Arc::clone(&store), sealer: Arc::new(sealer), entropy: Arc::clone(&entropy) };
    let applied = recorded_settings::apply(&mut Transaction::new(&records, now), &mut settings).await;
    applied.map_err(|error| StoreError::Unavailable(error.to_string()))?;
    let session_records =
        session_records.unwrap_or_else(|| Arc::new(StoreSessionRecords { store: store.clone(), clock: clock.clone() }));
    let backend =
        Backend { settings, store, clock, entropy, blocking_pool, records, session_records, lookup, restored_at };
    Ok((backend, identity))
}

/// The key and the value of a record.
type StoredRecord = (Key, Vec<u8>);

/// Loads and decrypts one of the secrets that identify the store (the canary or the lookup key). Returns the stored
/// record and its plaintext. At the first start, the record is created from `initial`. A record that was encrypted with
/// an older master key is re-encrypted.
async fn open_secret(
    adapters: &Adapters,
    sealer: &Sealer,
    name: &str,
    initial: &[u8],
) -> Result<(StoredRecord, Zeroizing<Vec<u8>>), OpenError> {
    let store = &*adapters.store;
    let key = portal_key(name);
    let now = adapters.clock.now();
    let seal = |plaintext: &[u8]| sealer.seal(&key, plaintext, &*adapters.entropy);

    let LoadedRecord { mut value, revision } = load_or_create(store, &key, || seal(initial), now).await?;
    let plaintext = sealer.open(&key, &value).map_err(|_| OpenError::WrongMasterKey)?;

    if !sealer.is_newest(&value) {
        value = seal(&plaintext);
        // A conflict means that another instance has already re-encrypted the record.
        store
            .write(Write::new(key.clone(), Expect::Revision(revision), value.clone(), None), now)
            .await?
            .ignore_conflict();
    }
    Ok(((key, value), plaintext))
}

/// Loads a record, creating it if absent. If instances race, the first write wins.
async fn load_or_create(
    store: &dyn Store,
    key: &Key,
    create: impl Fn() -> Vec<u8>,
    now: Timestamp,
) -> Result<LoadedRecord, StoreError> {
    loop {
        if let Some(stored) = store.load(key, now).await? {
            return Ok(stored);
        }
        store.write(Write::new(key.clone(), Expect::Absent, create(), None), now).await?.ignore_conflict();
    }
}

/// Encrypts the canary (a fixed, known text) with the newest master key. A process proves that it has the master key by
/// passing the result to `Maintenance::verify_canary`. Returns `None` if there is no master key.
pub fn seal_canary(masters: &[MasterBytes], entropy: &dyn Entropy) -> Option<Vec<u8>> {
    Sealer::new(masters).map(|sealer| sealer.seal(&portal_key("canary"), CANARY, entropy))
}

pub(super) fn is_canary(sealer: &Sealer, sealed: &[u8]) -> bool {
    sealer.open(&portal_key("canary"), sealed).is_ok_and(|plaintext| plaintext.as_slice() == CANARY)
}

/// The identity records of the store that was opened.
pub struct StoreIdentity {
    pub(super) records: [StoredRecord; 3],
    pub(super) text: String,
    /// Whether the store was empty when it was opened.
    pub is_new: bool,
    /// When identity records were last found missing, in Unix milliseconds, or 0 if never.
    pub(super) lost_at: AtomicI64,
}

/// Returns the key of the record that says when the store was restored. The record exists only briefly, for as long as
/// codes and challenges from before the restore could be replayed.
pub fn restored_key() -> Key {
    portal_key("restored")
}

/// Returns the time of a very recent restore. Returns `None` once the codes and challenges from before the restore have
/// expired, or if there was no restore.
async fn restored_at(store: &dyn Store, now: Timestamp) -> Result<Option<Timestamp>, StoreError> {
    let found = store.load(&restored_key(), now).await?;
    let millis = found.and_then(|found| String::from_utf8_lossy(&found.value).parse().ok());
    Ok(millis.map(Timestamp::from_millis))
}
