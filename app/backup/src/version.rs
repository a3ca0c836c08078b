//! The store's version stamp, and errors from opening a store.

use postern_core::model::Timestamp;
use postern_core::port::{IndexRange, Key, Order, Store, StoreError};
use postern_identity::backend::portal_key;

/// The version of the stored data that this binary writes. Stores of other versions are rejected.
pub(super) const STORE_VERSION: u32 = 7;

/// The version that Postern 0.1.0 wrote, and that only Postern 0.2.0 converts.
pub(super) const STORE_VERSION_OF_0_1_0: u32 = 5;

/// Error returned when the portal cannot be opened.
#[derive(Debug, thiserror::Error)]
pub enum OpenError {
    #[error(transparent)]
    Store(#[from] StoreError),
    #[error("no master key is configured")]
    NoMasterKey,
    #[error(
        "master_key does not decrypt the store: configure the store's key; to add a new one, put it first, separated by a comma"
    )]
    WrongMasterKey,
    #[error(
        "some records are encrypted with a master key that is not configured (id {0}): add it to master_key, and run `postern rotate-keys` before you remove it"
    )]
    MasterKeyMissing(String),
    #[error("the store has version {0}, this postern supports version {STORE_VERSION}")]
    UnsupportedVersion(String),
    #[error(
        "the store is from Postern 0.1.0, and was left unchanged: install Postern 0.2.0, complete `postern upgrade` with it, and then install this version again"
    )]
    Unconverted,
    #[error(
        "the store was moved with `postern backup --move` and is disabled. If that backup will not be restored, run `postern restore --undo-move`"
    )]
    Moved,
    #[error("a restore of the store is running or was interrupted: repeat it with `postern restore --replace`")]
    RestoreUnfinished,
    #[error("the store has data, but its {0} is missing: restore it from a backup")]
    IdentityLost(String),
    #[error(
        "the store is empty, but was in use before (store identity {0}): restore it from a backup, or point to the right one"
    )]
    StoreEmptied(String),
    #[error("the store's identity has changed (found {found}, expected {expected})")]
    OtherStore { expected: String, found: String },
    #[error(
        "the store has held the demo's sample company or administrator, so only the demo may use it: start a real portal with a new data_dir (with Redis, also a new redis.prefix), or set one up with `postern init`"
    )]
    UsedByDemo,
    #[error(
        "smtp.url is not set, so Postern would run as a demo, which lets anybody administer it, but the store is that of a real portal: set smtp.url (check --config), or give the demo a new data_dir (with Redis, also a new redis.prefix). Every store from 0.1.0 counts as that of a real portal"
    )]
    UsedByPortal,
}

/// Sentinel version stamp for a store that was migrated elsewhere.
pub(super) const MOVED: &str = "moved";

/// Sentinel version stamp for a restore in progress.
pub(super) const RESTORING: &str = "restoring";

/// Sentinel version stamps of Postern 0.2.0 while it converts a store.
const CONVERTING: [&str; 2] = ["upgrading", "upgrading: cleanup"];

/// Checks that the store is empty or has the layout that this binary writes.
///
/// # Errors
///
/// Fails if the store is unavailable, has another version, was moved or is being restored.
pub async fn check_layout(store: &dyn Store, now: Timestamp) -> Result<(), OpenError> {
    if is_unconverted(store, now).await? {
        return Err(OpenError::Unconverted);
    }

    let stamp = store.load(&portal_key("version"), now).await?;
    stamp.map_or(Ok(()), |stamp| check_version(&stamp.value))
}

/// Accepts only the version stamp that this binary writes.
pub(super) fn check_version(stamp: &[u8]) -> Result<(), OpenError> {
    match &*String::from_utf8_lossy(stamp) {
        version if version.parse() == Ok(STORE_VERSION) => Ok(()),
        MOVED => Err(OpenError::Moved),
        RESTORING => Err(OpenError::RestoreUnfinished),
        version => Err(OpenError::UnsupportedVersion(version.to_owned())),
    }
}

/// Returns whether the store has data of Postern 0.1.0 that Postern 0.2.0 has not finished converting.
///
/// # Errors
///
/// Fails if the store is unavailable.
pub async fn is_unconverted(store: &dyn Store, now: Timestamp) -> Result<bool, StoreError> {
    let Some(stamp) = store.load(&portal_key("version"), now).await? else { return Ok(false) };

    match &*String::from_utf8_lossy(&stamp.value) {
        // These stamps do not tell the version, so look for the accounts or the audit log of 0.1.0.
        MOVED | RESTORING => {
            Ok(!store.slots("holder", now).await?.is_empty() || !store.slots("audit-head", now).await?.is_empty())
        }
        stamp if stamp.parse() == Ok(STORE_VERSION_OF_0_1_0) || CONVERTING.contains(&stamp) => Ok(true),
        _ => Ok(!store.range(&unconverted_audit_events(), now).await?.is_empty()),
    }
}

/// The audit events that a conversion has yet to move. It does so last, when the store already has the new version.
fn unconverted_audit_events() -> IndexRange {
    let index = "old-audit-events".to_owned();
    IndexRange { slot: Key::identity_slot("upgrade"), index, order: Order::Ascending, after: None, limit: 1 }
}

pub(super) async fn write_version(store: &dyn Store, stamp: &str, now: Timestamp) -> Result<(), StoreError> {
    store.put(portal_key("version"), stamp.into(), None, now).await
}
