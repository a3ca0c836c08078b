//! Opens the store at start. Checks that it belongs to this portal, that its version is known, and that the master keys
//! can decrypt it.

use std::sync::Arc;

use zeroize::Zeroize;

use super::check::check;
use super::readiness::{StoreIdentity, identity_key};
use super::{FactorMethod, Portal, PortalServices, RecordCache, Settings};
use super::{backup, master_keys};
use crate::backend::Backend;
use postern_core::engine::Records;
use postern_core::factor::{Factor, Factors};
use postern_core::model::{Secret, Timestamp};
use postern_core::port::{Expect, Key, LoadedRecord, Store, StoreFault, Write, WriteOutcome};
use postern_core::seal::{LookupKey, MasterBytes, Sealer};

/// The version of the stored data that this binary writes. It opens stores of earlier versions and refuses later ones.
pub(super) const STORE_VERSION: u32 = 3;

pub(super) const CANARY: &[u8] = b"a bird that sings";

/// Error returned when the portal cannot be opened.
#[derive(Debug, thiserror::Error)]
pub enum OpenError {
    #[error(transparent)]
    Store(#[from] StoreFault),
    #[error("no master key is given")]
    NoMasterKey,
    #[error(
        "the store was sealed with another master key than the one given (master_key): give that one, and a new one only in front of it, with a comma between"
    )]
    WrongMasterKey,
    #[error(
        "records in the store are sealed with a master key that is not given (id {0}): add it to master_key, and run `postern rotate-keys` before you remove it"
    )]
    MasterKeyMissing(String),
    #[error("the store has version {0}, this postern knows up to {STORE_VERSION}: it was written by a newer postern")]
    NewerStore(String),
    #[error(
        "the store was moved: a backup was made of it to be used elsewhere, so nothing may change here any more. If that backup is not used, run `postern restore --undo-move`"
    )]
    Moved,
    #[error("a restore of the store is running or was interrupted: repeat it with `postern restore --replace`")]
    RestoreUnfinished,
    #[error("the store holds data but not its {0}, without which none of it can be used: restore it from a backup")]
    IdentityLost(String),
    #[error(
        "the store is empty, but was in use before (store identity {0}): restore it from a backup, or point to the right one"
    )]
    StoreEmptied(String),
    #[error("the store is another one (identity {found}) than was in use before ({expected})")]
    OtherStore { expected: String, found: String },
}

impl Portal {
    /// Opens a portal with these kinds of second factor. Sets up the store if it is empty.
    pub async fn open(
        outside: PortalServices,
        masters: &[MasterBytes],
        settings: Settings,
        methods: Vec<Arc<dyn FactorMethod>>,
    ) -> Result<Self, OpenError> {
        let sealer = Sealer::new(masters).ok_or(OpenError::NoMasterKey)?;
        let now = outside.clock.now();
        // A store that is refused stays as it is.
        check(&*outside.store, masters, settings.expected_store.as_deref(), now).await?;
        let version = check_stamp(&*outside.store, STORE_VERSION, now).await?;
        let canary = check_canary(&outside, &sealer, now).await?;
        let (lookup, lookup_record) = lookup_key(&outside, &sealer, now).await?;
        let identity = StoreIdentity::new([version, canary, lookup_record], &lookup);
        master_keys::register_newest(&*outside.store, &sealer, now).await?;
        let restored_at = backup::restored_at(&*outside.store, now).await?;
        let PortalServices { store, clock, entropy, heavy, on_email_queued } = outside;
        let records = Records { store: Arc::clone(&store), sealer: Arc::new(sealer), entropy: Arc::clone(&entropy) };
        let backend = Arc::new(Backend { store, clock, entropy, heavy, records, lookup });
        let factors = Factors::new(methods.iter().map(|method| -> Arc<dyn Factor> { Arc::clone(method) as _ }));
        let account_cache = RecordCache::default();
        Ok(Self { backend, settings, on_email_queued, methods, factors, identity, account_cache, restored_at })
    }
}

/// The key and the value of a record.
type StoredRecord = (Key, Vec<u8>);

/// The version of a store that was moved. Earlier versions of Postern refuse it too.
pub(super) const MOVED: &str = "moved";

/// The version of a store while a restore writes it.
pub(super) const RESTORING: &str = "restoring";

/// Returns the error for a store whose version this binary does not know.
pub(super) fn refuse_version(text: String) -> OpenError {
    match text.as_str() {
        MOVED => OpenError::Moved,
        RESTORING => OpenError::RestoreUnfinished,
        _ => OpenError::NewerStore(text),
    }
}

/// Refuses a store of a later version than `known`. Raises the version of an older store, so that older binaries refuse
/// it from then on.
async fn check_stamp(store: &dyn Store, known: u32, now: Timestamp) -> Result<StoredRecord, OpenError> {
    let place = identity_key("version");
    loop {
        let stamp = load_or_create(store, &place, || known.to_string().into_bytes(), now).await?;
        let text = String::from_utf8_lossy(&stamp.value).into_owned();
        match text.parse::<u32>() {
            Ok(version) if version == known => return Ok((place, stamp.value)),
            Ok(version) if version < known => {}
            _ => return Err(refuse_version(text)),
        }
        let raised = known.to_string().into_bytes();
        store.write(Write::new(place.clone(), Expect::Revision(stamp.revision), raised, None), now).await?;
    }
}

/// Checks the canary, the first record that is sealed with the master key: if it cannot be decrypted, nothing can.
async fn check_canary(outside: &PortalServices, sealer: &Sealer, now: Timestamp) -> Result<StoredRecord, OpenError> {
    let place = identity_key("canary");
    let canary =
        load_or_create(&*outside.store, &place, || sealer.seal(&place, CANARY, &*outside.entropy), now).await?;
    match sealer.open(&place, &canary.value) {
        Ok(song) if song.as_slice() == CANARY => {
            let value = reseal(outside, sealer, &place, canary, now).await?;
            Ok((place, value))
        }
        _ => Err(OpenError::WrongMasterKey),
    }
}

/// Loads the lookup key, or creates it at the first start. It never changes, because all indexes and keyed hashes
/// depend on it.
async fn lookup_key(
    outside: &PortalServices,
    sealer: &Sealer,
    now: Timestamp,
) -> Result<(LookupKey, StoredRecord), OpenError> {
    let place = identity_key("lookup-key");
    let make = || {
        let mut bytes = [0; 32];
        outside.entropy.fill(&mut bytes);
        let sealed = sealer.seal(&place, &bytes, &*outside.entropy);
        bytes.zeroize();
        sealed
    };
    let stored = load_or_create(&*outside.store, &place, make, now).await?;
    let lookup = open_lookup_key(sealer, &place, &stored.value).ok_or(OpenError::WrongMasterKey)?;
    let value = reseal(outside, sealer, &place, stored, now).await?;
    Ok((lookup, (place, value)))
}

pub(super) fn open_lookup_key(sealer: &Sealer, place: &Key, sealed: &[u8]) -> Option<LookupKey> {
    let bytes: [u8; 32] = sealer.open(place, sealed).ok()?.as_slice().try_into().ok()?;
    Some(LookupKey::new(Secret::new(bytes)))
}

/// Returns the record at `key`, or writes what `make` returns. If several instances start at once, one of them writes.
async fn load_or_create(
    store: &dyn Store,
    key: &Key,
    make: impl Fn() -> Vec<u8>,
    now: Timestamp,
) -> Result<LoadedRecord, StoreFault> {
    loop {
        if let Some(stored) = store.load(key, now).await? {
            return Ok(stored);
        }
        store.write(Write::new(key.clone(), Expect::Absent, make(), None), now).await?;
    }
}

/// Seals an identity record with the newest master key if an earlier one was used, and returns its value. A conflict is
/// ignored, because another instance has then done the same.
async fn reseal(
    outside: &PortalServices,
    sealer: &Sealer,
    place: &Key,
    stored: LoadedRecord,
    now: Timestamp,
) -> Result<Vec<u8>, OpenError> {
    if sealer.is_newest(&stored.value) {
        return Ok(stored.value);
    }
    let Ok(plain) = sealer.open(place, &stored.value) else { return Err(OpenError::WrongMasterKey) };
    let sealed = sealer.seal(place, &plain, &*outside.entropy);
    let write = Write::new(place.clone(), Expect::Revision(stored.revision), sealed.clone(), None);
    let (WriteOutcome::Done(_) | WriteOutcome::Conflict) = outside.store.write(write, now).await?;
    Ok(sealed)
}

#[cfg(test)]
mod tests {
    use futures::executor::block_on;

    use super::*;
    use postern_core::testing::MemoryStore;

    #[test]
    fn version_stamp_is_raised_by_a_newer_binary_so_that_an_older_one_refuses() {
        let (store, now) = (MemoryStore::default(), Timestamp::from_secs(1));
        let check = |known| block_on(check_stamp(&store, known, now)).map(|(_, value)| value);
        assert_eq!(check(1).expect("a new store"), b"1");
        assert_eq!(check(2).expect("an older store"), b"2");
        assert!(matches!(check(1), Err(OpenError::NewerStore(version)) if version == "2"));
        assert_eq!(check(2).expect("its own store"), b"2");
    }
}
