//! Decides whether a process may use a store. [`Facts::read`] only reads, and [`Facts::decide`] is a pure function of
//! the facts, the configuration and the purpose.

use data_encoding::HEXLOWER;
use postern_core::model::{Secret, Timestamp};
use postern_core::port::{Key, Store, StoreError};
use postern_core::seal::{LookupKey, Sealer};
use postern_identity::{audit, portal_key};
use serde::{Deserialize, Serialize};

use super::master_keys::{self, check_key_ids};
use super::tables;
use super::version::{OpenError, Stamp, check_version};

/// The records that identify the store of a portal.
const IDENTITY_RECORDS: [&str; 3] = ["version", "canary", "lookup-key"];

/// Stores below this version count as those of the full build, because their upgrade marks them so.
const FIRST_VERSION_OF_SMALL_BUILD: u32 = 12;

/// Everything about a store that decides who may use it. The default describes a store that does not exist.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub struct Facts {
    /// The version stamp, the canary and the lookup key, as they are stored.
    pub identity: [Option<Vec<u8>>; 3],
    /// Whether the store has more than an interrupted first start leaves behind.
    pub has_data: bool,
    /// The ids of the master keys that records still depend on.
    pub master_key_ids: Vec<String>,
    pub is_of_demo: bool,
    pub is_of_portal: bool,
    /// Whether the full build has used the store, whose rules the small build would ignore.
    pub is_of_organisation: bool,
    /// Whether instances are serving the store. The caller finds that out.
    pub has_instances: bool,
    /// Why a real portal must not rely on this Redis. The caller finds that out.
    pub redis_fault: Option<String>,
}

/// The part of a process's configuration that decides which stores it may use.
#[derive(Clone, Copy, Default)]
#[expect(clippy::struct_excessive_bools, reason = "independent settings")]
pub struct Opener<'a> {
    /// `None` without a master key.
    pub sealer: Option<&'a Sealer>,
    /// The store ID that an earlier start has noted.
    pub expected_store: Option<&'a str>,
    pub is_demo: bool,
    /// Whether this is a real portal beyond localhost.
    pub is_deployment: bool,
    /// Whether this is the full build.
    pub has_organisation: bool,
    /// Whether other processes can use the store at the same time.
    pub is_shared: bool,
}

/// What a process wants to do with a store.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    /// Open it, or initialise it if it is empty. This has only the rules that hold for every process.
    Open,
    /// Start a portal. `check-config --connect` and `doctor` predict that.
    Serve,
    /// Run a command. Revoking access and rescuing data must work on any Redis.
    Command,
    Upgrade,
}

/// The state of a store that may be used.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StoreState {
    /// The store is new, or its initialisation was interrupted.
    Empty,
    /// The store must be upgraded first.
    Outdated,
    /// The store has the current version, and this public ID.
    Current(String),
}

impl Facts {
    /// Reads the facts that are in the store itself, whatever its version.
    pub async fn read(store: &dyn Store, now: Timestamp) -> Result<Self, StoreError> {
        let exists = async |key: &Key| Ok::<_, StoreError>(store.load(key, now).await?.is_some());

        let mut identity = read_identity(store, now).await?;
        let mut has_data = true;
        if identity.contains(&None) {
            let initial = IDENTITY_RECORDS.into_iter().map(portal_key);
            let initial: Vec<_> = initial.chain([master_keys::list_key(), audit::initial_key()]).collect();
            has_data = !store.is_empty_except(&initial, now).await?;
            // The data may be that of another instance, which has just initialised the store.
            identity = read_identity(store, now).await?;
        }

        Ok(Self {
            identity,
            has_data,
            master_key_ids: master_keys::required_key_ids(store, now).await?,
            is_of_demo: exists(&tables::demo_marker()).await?,
            is_of_portal: exists(&tables::portal_marker()).await?,
            is_of_organisation: is_of_organisation(store, now).await?,
            ..Self::default()
        })
    }

    /// Returns whether [`Self::has_instances`] can change the decision. Looking for instances takes a scan.
    pub fn depends_on_instances(&self, sealer: Option<&Sealer>) -> bool {
        matches!(self.is_outdated(), Ok(true)) || self.lacks_newest_key(sealer)
    }

    /// Decides whether `opener` may use the store for `purpose`.
    ///
    /// # Errors
    ///
    /// Returns the first reason against it.
    pub fn decide(&self, opener: Opener<'_>, purpose: Purpose) -> Result<StoreState, OpenError> {
        // This comes first, because all other advice would be useless if this build refuses the store anyway.
        if self.is_of_organisation && !opener.has_organisation {
            return Err(OpenError::UsedByOrganisation);
        }
        self.check_owner(opener.is_demo, purpose)?;

        let is_outdated = self.is_outdated()?;
        if is_outdated && matches!(purpose, Purpose::Open | Purpose::Command) {
            return Err(OpenError::NeedsUpgrade);
        }
        let identity = self.open_identity(opener.sealer)?;
        match (opener.expected_store.map(str::to_owned), identity.clone()) {
            (Some(expected), None) => return Err(OpenError::StoreEmptied(expected)),
            (Some(expected), Some(found)) if expected != found => {
                return Err(OpenError::OtherStore { expected, found });
            }
            _ => {}
        }

        let redis_fault = self.redis_fault.as_ref().filter(|_| opener.is_deployment);
        match (purpose, redis_fault, identity) {
            (Purpose::Serve | Purpose::Upgrade, Some(fault), _) => Err(OpenError::UnfitRedis(fault.clone())),
            // The operator must first stop the other instances.
            (Purpose::Serve, ..) if is_outdated && opener.is_shared => Err(OpenError::NeedsUpgrade),
            (Purpose::Upgrade, ..) if is_outdated && self.has_instances => Err(OpenError::InUse),
            (Purpose::Command, _, None) => Err(OpenError::Empty),
            (Purpose::Command, ..) if self.has_instances && self.lacks_newest_key(opener.sealer) => {
                Err(OpenError::NewKeyNotLoaded)
            }
            (.., None) => Ok(StoreState::Empty),
            (.., Some(_)) if is_outdated => Ok(StoreState::Outdated),
            (.., Some(identity)) => Ok(StoreState::Current(identity)),
        }
    }

    /// Keeps demos and real portals apart. Only a demo that serves is refused, because a command that is run without a
    /// mail server would be mistaken for a demo.
    pub(super) fn check_owner(&self, is_demo: bool, purpose: Purpose) -> Result<(), OpenError> {
        match purpose {
            Purpose::Upgrade => Ok(()),
            Purpose::Serve if is_demo && self.is_of_portal => Err(OpenError::UsedByPortal),
            _ if !is_demo && self.is_of_demo => Err(OpenError::UsedByDemo),
            _ => Ok(()),
        }
    }

    /// Fails for a version stamp that not even an upgrade would accept.
    fn is_outdated(&self) -> Result<bool, OpenError> {
        match self.identity[0].as_deref().map(check_version) {
            Some(Err(OpenError::NeedsUpgrade)) => Ok(true),
            Some(Err(error)) => Err(error),
            Some(Ok(())) | None => Ok(false),
        }
    }

    fn lacks_newest_key(&self, sealer: Option<&Sealer>) -> bool {
        sealer.is_some_and(|sealer| !self.master_key_ids.contains(&sealer.ids()[0]))
    }

    /// Returns the public store ID, or `None` if the store is empty.
    ///
    /// # Errors
    ///
    /// Fails if `sealer` lacks a master key. Also fails if a store with data lacks an identity record, which must never
    /// be generated again: no account could be found with a new lookup key.
    pub fn open_identity(&self, sealer: Option<&Sealer>) -> Result<Option<String>, OpenError> {
        let [Some(_), Some(canary), Some(lookup)] = &self.identity else {
            let missing = IDENTITY_RECORDS[self.identity.iter().take_while(|record| record.is_some()).count()];
            return if self.has_data { Err(OpenError::IdentityLost(missing.to_owned())) } else { Ok(None) };
        };

        let sealer = sealer.ok_or(OpenError::NoMasterKey)?;
        let lookup = sealer.open(&portal_key("lookup-key"), lookup).ok().and_then(|bytes| lookup_key(&bytes));
        let lookup = lookup.filter(|_| sealer.open(&portal_key("canary"), canary).is_ok());
        let lookup = lookup.ok_or(OpenError::WrongMasterKey)?;
        check_key_ids(self.master_key_ids.clone(), sealer)?;
        Ok(Some(identity_text(&lookup)))
    }
}

async fn read_identity(store: &dyn Store, now: Timestamp) -> Result<[Option<Vec<u8>>; 3], StoreError> {
    let mut records = [const { None }; 3];
    for (name, record) in IDENTITY_RECORDS.into_iter().zip(&mut records) {
        *record = store.load(&portal_key(name), now).await?.map(|stored| stored.value);
    }
    Ok(records)
}

/// Reads [`Facts::is_of_organisation`] alone, which also works if other records are damaged.
pub async fn is_of_organisation(store: &dyn Store, now: Timestamp) -> Result<bool, StoreError> {
    let is_older = Stamp::load(store, now).await?.is_some_and(|stamp| stamp.version < FIRST_VERSION_OF_SMALL_BUILD);
    Ok(is_older || store.load(&tables::organisation_marker(), now).await?.is_some())
}

pub(super) fn lookup_key(bytes: &[u8]) -> Option<LookupKey> {
    Some(LookupKey::new(Secret::new(bytes.try_into().ok()?)))
}

/// Derives the public store ID from the lookup key.
pub(super) fn identity_text(lookup: &LookupKey) -> String {
    HEXLOWER.encode(&lookup.hash("store identity", &[])[..8])
}
