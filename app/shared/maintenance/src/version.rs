//! The store's version stamp, and errors from opening a store.

use postern_core::model::Timestamp;
use postern_core::port::{Key, Store, StoreError};
use postern_identity::portal_key;

/// The version of the stored data that this binary reads and writes. `postern-migrations` converts the earlier ones.
pub const STORE_VERSION: u32 = 16;

/// Error returned when the portal cannot be opened.
#[derive(Debug, thiserror::Error)]
pub enum OpenError {
    #[error(transparent)]
    Store(#[from] StoreError),
    #[error("no master key is configured")]
    NoMasterKey,
    #[error("the running portal does not use the first master key yet; restart the portal, and try again")]
    NewKeyNotLoaded,
    #[error("the store is empty; start the server first")]
    Empty,
    #[error("the store is in use: stop the portal on all machines. If an instance was killed, wait 30 seconds")]
    InUse,
    #[error("Redis cannot be used: {0}")]
    UnfitRedis(String),
    #[error(
        "master_key does not decrypt the store: configure the store's key. If you are changing keys, list the new key \
         first and the old key after it"
    )]
    WrongMasterKey,
    #[error(
        "some records are encrypted with a master key that is not configured (id {ids}): add it to master_key. \
         You can remove it {grace_days} days after `postern rotate-keys`, or at once after \
         `postern rotate-keys --drop-old`"
    )]
    MasterKeyMissing { ids: String, grace_days: u64 },
    #[error(
        "the store has version \"{0}\", which this postern (store version {STORE_VERSION}) does not know, and was left \
         unchanged: install the version of Postern that last used the store"
    )]
    UnsupportedVersion(String),
    #[error(
        "the store is from an earlier version of Postern, or its upgrade is unfinished: stop all instances, and run `postern upgrade`"
    )]
    NeedsUpgrade,
    #[error(
        "the store was moved with `backup --move` and is disabled. If that backup will not be restored, run `postern restore --undo-move`"
    )]
    Moved,
    #[error("a restore of the store is running or was interrupted: repeat it with `postern restore BACKUP --replace`")]
    RestoreUnfinished,
    #[error("the store has data, but its {0} is missing: restore it from a backup")]
    IdentityLost(String),
    #[error(
        "the store is empty, but was in use before (store identity {0}): restore it with `postern restore BACKUP_DIR \
         --replace`, or check that data_dir or redis.url points to the right store"
    )]
    StoreEmptied(String),
    #[error("the store's identity has changed (found {found}, expected {expected})")]
    OtherStore { expected: String, found: String },
    #[error(
        "the store has held the demo's sample company or served a shared demo, so only the demo may use it. To \
         continue with the demo, run `postern demo`. To start a real portal, choose a new data_dir (with Redis, also a \
         new redis.prefix), or run `postern init`"
    )]
    UsedByDemo,
    #[error(
        "Postern would run as a demo, which lets anybody administer it, but the store is that of a real portal. To \
         start the real portal, set smtp.url or mail.hold (check --config) and use `serve`. To try the demo in a \
         separate store, run `postern demo --data-dir demo-data --redis-prefix demo:`"
    )]
    UsedByPortal,
    #[error(
        "the store has been used with single sign-on, the directory and the console, but this postern was built without the Cargo feature `organisation`: use a build with the default features, or start with a new data_dir (with Redis, a new redis.prefix)"
    )]
    UsedByOrganisation,
}

/// The state of a store. Only a store in the state `Open` can be opened.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    Open,
    /// The store's data has been moved to another store.
    Moved,
    Restoring,
    /// An upgrade from this version is working out what to change.
    Upgrading,
    /// An upgrade to this version is applying its changes.
    Migrated,
}

/// The version stamp, which gives the version and the state of a store. It is stored as text, such as `12` or
/// `moved 12`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stamp {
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
            Some(("migrated", version)) => (State::Migrated, version.parse()),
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
            State::Migrated => "migrated ",
        };
        format!("{prefix}{}", self.version).into_bytes()
    }

    /// Reads the version stamp of a store. Returns `None` if it is missing or malformed.
    pub async fn load(store: &dyn Store, now: Timestamp) -> Result<Option<Self>, StoreError> {
        Ok(store.load(&version_key(), now).await?.and_then(|record| Self::parse(&record.value)))
    }

    /// Returns whether a later version of Postern than this one has written to the store.
    pub fn is_newer(self) -> bool {
        self.version > STORE_VERSION || (self.version == STORE_VERSION && self.state == State::Upgrading)
    }
}

/// Returns the key of the version stamp.
pub fn version_key() -> Key {
    portal_key("version")
}

/// Returns the encoded version stamp of an open store that has the current version.
pub fn current_stamp() -> Vec<u8> {
    Stamp { version: STORE_VERSION, state: State::Open }.to_bytes()
}

/// Accepts only the version stamp that this binary writes.
pub(super) fn check_version(bytes: &[u8]) -> Result<(), OpenError> {
    let stamp = Stamp::parse(bytes).filter(|stamp| !stamp.is_newer());
    let stamp = stamp.ok_or_else(|| OpenError::UnsupportedVersion(String::from_utf8_lossy(bytes).into_owned()))?;

    match stamp.state {
        State::Open if stamp.version == STORE_VERSION => Ok(()),
        State::Open | State::Upgrading | State::Migrated => Err(OpenError::NeedsUpgrade),
        State::Moved => Err(OpenError::Moved),
        State::Restoring => Err(OpenError::RestoreUnfinished),
    }
}

pub async fn write_version(store: &dyn Store, state: State, now: Timestamp) -> Result<(), StoreError> {
    store.put(version_key(), Stamp { version: STORE_VERSION, state }.to_bytes(), None, now).await
}
