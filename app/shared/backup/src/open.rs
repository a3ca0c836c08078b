//! Opens the store at startup, validating its identity, version and master keys.

use std::sync::Arc;
use std::sync::atomic::AtomicI64;

use data_encoding::HEXLOWER;
use postern_core::engine::{Records, Transaction};
use postern_core::model::{Secret, Timestamp};
use postern_core::port::{Entropy, Expect, Key, LoadedRecord, Store, StoreError, Write};
use postern_core::seal::{LookupKey, MasterBytes, Sealer};
use postern_identity::sessions::StoreSessionRecords;
use postern_identity::{Adapters, Backend, Settings, audit, portal_key};
use zeroize::Zeroizing;

use super::demo::check_not_demo;
use super::organisation::check_build;
use super::version::{OpenError, check_layout, check_version, current_stamp, version_key};
use super::{master_keys, recorded_settings};

/// A known plaintext, which shows whether the master key is the right one.
const CANARY: &[u8] = b"postern canary";

/// Opens a store, and initialises it if it is empty. A store that is rejected is not modified.
///
/// # Errors
/// Fails if the store is unavailable or no master key decrypts it. Rejects a store that has another version or
/// identity, was moved, is partly restored, is a demo's while this is a real portal, or needs the full build.
pub async fn open_store(
    adapters: Adapters,
    masters: &[MasterBytes],
    mut settings: Settings,
) -> Result<(Backend, StoreIdentity), OpenError> {
    let sealer = Sealer::new(masters).ok_or(OpenError::NoMasterKey)?;
    let store = &*adapters.store;
    let now = adapters.clock.now();
    if !settings.is_demo {
        check_not_demo(store, now).await?;
    }
    let state = check(store, masters, settings.expected_store.as_deref(), settings.has_organisation, now).await?;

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

fn lookup_key(bytes: &[u8]) -> Option<LookupKey> {
    Some(LookupKey::new(Secret::new(bytes.try_into().ok()?)))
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

/// The state of a store that can be opened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StoreState {
    /// The store is new, or its initialisation was interrupted.
    Empty,
    /// The store is initialised and can be decrypted with the master keys.
    Initialized { identity: String },
}

/// Checks that a store can be opened, without modifying it. `expected` is the previously seen store ID, if any.
/// `has_organisation` says whether this is the full build, which has the feature `organisation`.
///
/// # Errors
///
/// Fails if the store needs the full build, if its version, identity or master key does not match, or if an identity
/// record is missing.
pub async fn check(
    store: &dyn Store,
    masters: &[MasterBytes],
    expected: Option<&str>,
    has_organisation: bool,
    now: Timestamp,
) -> Result<StoreState, OpenError> {
    // The build is checked before the version, because advice to upgrade the store would be useless if this build
    // refuses the store anyway.
    check_build(store, has_organisation, now).await?;
    check_layout(store, now).await?;
    check_identity(store, Sealer::new(masters).as_ref(), expected, now).await
}

/// Checks the identity records and the master keys. `sealer` is `None` without a master key.
pub async fn check_identity(
    store: &dyn Store,
    sealer: Option<&Sealer>,
    expected: Option<&str>,
    now: Timestamp,
) -> Result<StoreState, OpenError> {
    let mut found = load_identity(store, now).await?;
    if found.is_err() {
        if let Some(expected) = expected {
            return Err(OpenError::StoreEmptied(expected.to_owned()));
        }
        let initial_keys =
            IDENTITY_RECORDS.into_iter().map(portal_key).chain([master_keys::list_key(), audit::initial_key()]);
        if store.is_empty_except(&initial_keys.collect::<Vec<_>>(), now).await? {
            return Ok(StoreState::Empty);
        }
        // Look again, because another instance may have just created the identity records. They must never be
        // regenerated in a store that has data, because no account could be found with a new lookup key.
        found = load_identity(store, now).await?;
    }

    let [_, canary, lookup] = found.map_err(|missing| OpenError::IdentityLost(missing.to_owned()))?;
    let sealer = sealer.ok_or(OpenError::NoMasterKey)?;
    let lookup = sealer.open(&portal_key("lookup-key"), &lookup).ok().and_then(|bytes| lookup_key(&bytes));
    let opens_canary = sealer.open(&portal_key("canary"), &canary).is_ok();
    let Some(lookup) = lookup.filter(|_| opens_canary) else { return Err(OpenError::WrongMasterKey) };
    master_keys::check_keys(store, sealer, now).await?;

    let identity = identity_text(&lookup);
    match expected {
        Some(expected) if expected != identity => {
            Err(OpenError::OtherStore { expected: expected.to_owned(), found: identity })
        }
        _ => Ok(StoreState::Initialized { identity }),
    }
}

/// Loads the records that identify a store, or returns the name of the first one that is missing.
async fn load_identity(store: &dyn Store, now: Timestamp) -> Result<Result<[Vec<u8>; 3], &'static str>, StoreError> {
    let mut records = [const { Vec::new() }; 3];
    for (name, record) in IDENTITY_RECORDS.into_iter().zip(&mut records) {
        match store.load(&portal_key(name), now).await? {
            Some(stored) => *record = stored.value,
            None => return Ok(Err(name)),
        }
    }
    Ok(Ok(records))
}

/// Encrypts the canary (a fixed, known text) with the newest master key. A process proves that it has the master key by
/// passing the result to `Maintenance::verify_canary`. Returns `None` if there is no master key.
pub fn seal_canary(masters: &[MasterBytes], entropy: &dyn Entropy) -> Option<Vec<u8>> {
    Sealer::new(masters).map(|sealer| sealer.seal(&portal_key("canary"), CANARY, entropy))
}

pub(super) fn is_canary(sealer: &Sealer, sealed: &[u8]) -> bool {
    sealer.open(&portal_key("canary"), sealed).is_ok_and(|plaintext| plaintext.as_slice() == CANARY)
}

/// The records that identify the store of a portal.
const IDENTITY_RECORDS: [&str; 3] = ["version", "canary", "lookup-key"];

/// Derives the public store ID from the lookup key.
fn identity_text(lookup: &LookupKey) -> String {
    HEXLOWER.encode(&lookup.hash("store identity", &[])[..8])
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
pub(super) fn restored_key() -> Key {
    portal_key("restored")
}

/// Returns the time of a very recent restore. Returns `None` once the codes and challenges from before the restore have
/// expired, or if there was no restore.
async fn restored_at(store: &dyn Store, now: Timestamp) -> Result<Option<Timestamp>, StoreError> {
    let found = store.load(&restored_key(), now).await?;
    let millis = found.and_then(|found| String::from_utf8_lossy(&found.value).parse().ok());
    Ok(millis.map(Timestamp::from_millis))
}
