//! The store's version stamp, and errors from opening a store.

use postern_core::model::Timestamp;
use postern_core::port::{IndexRange, Key, Order, Store, StoreError};
use postern_identity::portal_key;

use super::migrations::{STORE_VERSION, pending_migrations};

/// The version that Postern 0.2.0 wrote, which left it out of the stamp of a closed store.
const STORE_VERSION_OF_0_2_0: u32 = 7;

/// The version that Postern 0.1.0 wrote, and that only Postern 0.2.0 converts.
pub const STORE_VERSION_OF_0_1_0: u32 = 5;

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
    #[error(
        "the store has version {0}, this postern supports version {STORE_VERSION}: install the version of Postern that last used it"
    )]
    UnsupportedVersion(String),
    #[error(
        "the store is from an earlier version of Postern, or its upgrade is unfinished: stop all instances, and run `postern upgrade`"
    )]
    NeedsUpgrade,
    #[error(
        "the store is from Postern 0.1.0, and was left unchanged: install Postern 0.2.0, complete `upgrade` with it, and then install this version again"
    )]
    Unconverted,
    #[error(
        "the store was moved with `backup --move` and is disabled. If that backup will not be restored, run `postern restore --undo-move`"
    )]
    Moved,
    #[error("a restore of the store is running or was interrupted: repeat it with `postern restore BACKUP --replace`")]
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
        "the store has held the demo's sample company or served a shared demo, so only the demo may use it: run `postern demo`, start a real portal with a new data_dir (with Redis, also a new redis.prefix), or set one up with `postern init`"
    )]
    UsedByDemo,
    #[error(
        "Postern would run as a demo, which lets anybody administer it, but the store is that of a real portal: set smtp.url (check --config) and use `serve`, or run `postern demo --data-dir demo-data --redis-prefix demo:`. Every store from 0.1.0 counts as that of a real portal"
    )]
    UsedByPortal,
}

/// Whether a store can be opened, and why not.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum State {
    Open,
    /// Its data now lives in another store.
    Moved,
    Restoring,
    /// Some records may already have the next version.
    Upgrading,
}

/// The version and the state of a store, which is stored as text: `8`, or `moved 8`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Stamp {
    pub version: u32,
    pub state: State,
}

impl Stamp {
    pub fn parse(bytes: &[u8]) -> Option<Self> {
        let text = str::from_utf8(bytes).ok()?;
        let (state, version) = match text.split_once(' ') {
            Some(("moved", version)) => (State::Moved, version.parse()),
            Some(("restoring", version)) => (State::Restoring, version.parse()),
            Some(("upgrading", version)) => (State::Upgrading, version.parse()),
            None if text == "moved" => (State::Moved, Ok(STORE_VERSION_OF_0_2_0)),
            None if text == "restoring" => (State::Restoring, Ok(STORE_VERSION_OF_0_2_0)),
            _ => (State::Open, text.parse()),
        };
        Some(Self { version: version.ok()?, state })
    }

    pub fn to_bytes(self) -> Vec<u8> {
        let prefix = match self.state {
            State::Open => "",
            State::Moved => "moved ",
            State::Restoring => "restoring ",
            State::Upgrading => "upgrading ",
        };
        format!("{prefix}{}", self.version).into_bytes()
    }

    /// Returns `None` if the stamp is missing or malformed.
    pub async fn load(store: &dyn Store, now: Timestamp) -> Result<Option<Self>, StoreError> {
        Ok(store.load(&version_key(), now).await?.and_then(|record| Self::parse(&record.value)))
    }

    /// Returns whether a later version than this binary has written to the store.
    pub fn is_newer(self) -> bool {
        self.version > STORE_VERSION || (self.version == STORE_VERSION && self.state == State::Upgrading)
    }
}

/// Returns the key of the version stamp.
pub fn version_key() -> Key {
    portal_key("version")
}

/// Returns the version stamp of a store that this binary may write to.
pub fn current_stamp() -> Vec<u8> {
    Stamp { version: STORE_VERSION, state: State::Open }.to_bytes()
}

/// Sentinel version stamps of Postern 0.2.0 while it converts a store.
const CONVERTING: [&str; 2] = ["upgrading", "upgrading: cleanup"];

/// Checks that the store is empty or has the layout that this binary writes.
///
/// # Errors
///
/// Fails if the store is unavailable, has another version, was moved or is being restored.
pub(super) async fn check_layout(store: &dyn Store, now: Timestamp) -> Result<(), OpenError> {
    if is_unconverted(store, now).await? {
        return Err(OpenError::Unconverted);
    }

    let stamp = store.load(&version_key(), now).await?;
    stamp.map_or(Ok(()), |stamp| check_version(&stamp.value))
}

/// Accepts only the version stamp that this binary writes.
pub(super) fn check_version(bytes: &[u8]) -> Result<(), OpenError> {
    let stamp = Stamp::parse(bytes).filter(|stamp| !stamp.is_newer() && pending_migrations(stamp.version).is_some());
    let stamp = stamp.ok_or_else(|| OpenError::UnsupportedVersion(String::from_utf8_lossy(bytes).into_owned()))?;

    match stamp.state {
        State::Open if stamp.version == STORE_VERSION => Ok(()),
        State::Open | State::Upgrading => Err(OpenError::NeedsUpgrade),
        State::Moved => Err(OpenError::Moved),
        State::Restoring => Err(OpenError::RestoreUnfinished),
    }
}

/// Returns whether the store has records of an earlier version.
pub async fn is_outdated(store: &dyn Store, now: Timestamp) -> Result<bool, StoreError> {
    Ok(Stamp::load(store, now).await?.is_some_and(|stamp| stamp.version < STORE_VERSION))
}

/// Returns whether the store has data of Postern 0.1.0 that Postern 0.2.0 has not finished converting.
pub async fn is_unconverted(store: &dyn Store, now: Timestamp) -> Result<bool, StoreError> {
    let Some(stamp) = store.load(&version_key(), now).await? else { return Ok(false) };

    match &*String::from_utf8_lossy(&stamp.value) {
        // These stamps do not tell the version, so look for the accounts or the audit log of 0.1.0.
        "moved" | "restoring" => {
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

pub(super) async fn write_version(store: &dyn Store, state: State, now: Timestamp) -> Result<(), StoreError> {
    store.put(version_key(), Stamp { version: STORE_VERSION, state }.to_bytes(), None, now).await
}
