//! Checks the health and the identity of the store while the portal runs.
//!
//! Three records identify the store: the version stamp, the canary (a known text, encrypted with the master key) and
//! the lookup key. If they vanish, the store was wiped. This instance then writes them again from memory, so that no
//! other instance generates new ones. It also fails its readiness check for a minute to alert monitoring.

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use data_encoding::HEXLOWER;
use futures::future::BoxFuture;
use postern_core::engine::{InternalError, Result};
use postern_core::metrics;
use postern_core::model::{Timestamp, UserId};
use postern_core::port::{Commit, Expect, Key, Operation, RecordChange, Scope, Store, StoreError, Write};
use postern_identity::accounts::tables;
use postern_identity::hardware_tokens::HardwareTokens;
use postern_identity::{IdentityServices, portal_key};

use super::demo::write_marker;
use super::inspection::{Facts, Purpose, is_of_organisation};
use super::master_keys::{has_newest, list_key, register_newest};
use super::open::{StoreIdentity, is_canary};
use super::organisation;
use super::recorded_settings;
use super::tables::portal_marker;
use super::version::{OpenError, Stamp, State};

/// How long readiness checks fail after a wiped store is detected.
const LOSS_REPORT_PERIOD: Duration = Duration::from_mins(1);

/// TTL of a readiness probe record, in case deleting it fails.
const PROBE_TTL: Duration = Duration::from_mins(1);

/// A readiness check failure. Messages contain no hostnames or personal data.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum NotReady {
    #[error("{0}")]
    Store(String),
    #[error("the store did not return a value that was just written")]
    WriteLost,
    #[error("the store lost its records: it was wiped or replaced")]
    StoreEmptied,
    #[error("the store was replaced, or is encrypted with another master key")]
    OtherStore,
    #[error("a newer version of Postern has taken over the store")]
    NewerStore,
    #[error("the store was moved")]
    Moved,
    #[error("a real portal has begun to use the store of this demo")]
    UsedByPortal,
    #[error("a build with the Cargo feature `organisation` has begun to use the store")]
    UsedByOrganisation,
}

impl From<StoreError> for NotReady {
    fn from(error: StoreError) -> Self {
        Self::Store(error.into_reason())
    }
}

/// Counts the users of the MFA API again, because the journal does not have their counts.
pub type Recount = Arc<dyn Fn() -> BoxFuture<'static, Result<(), InternalError>> + Send + Sync>;

/// Checks, repairs and re-encrypts the store.
#[derive(Clone)]
pub struct Maintenance {
    pub(super) identity: IdentityServices,
    pub(super) hardware_tokens: HardwareTokens,
    pub(super) recount: Recount,
    pub(super) store_identity: Arc<StoreIdentity>,
}

impl Maintenance {
    pub fn new(
        identity: &IdentityServices,
        hardware_tokens: HardwareTokens,
        recount: Recount,
        store_identity: Arc<StoreIdentity>,
    ) -> Self {
        Self { identity: identity.clone(), hardware_tokens, recount, store_identity }
    }

    /// Returns whether the store was empty when this process opened it.
    pub fn is_store_new(&self) -> bool {
        self.store_identity.is_new
    }

    /// Returns whether `ciphertext` is the canary (a fixed, known text) encrypted with one of the portal's master keys.
    /// This proves that the sender has that key.
    pub fn verify_canary(&self, ciphertext: &[u8]) -> bool {
        is_canary(&self.identity.backend.records.sealer, ciphertext)
    }

    /// Marks the store as a real portal's and as the full build's, if this process is that, so that no demo and no
    /// small build can use it later. Commands do this too, because one can add real accounts before the first start.
    ///
    /// # Errors
    ///
    /// Fails if a demo or a real portal has claimed the store in the meantime. Also fails if the marker of the full
    /// build cannot be written. The other marker may be missing, so that the portal starts when the store is full.
    pub async fn claim_store(&self, purpose: Purpose) -> Result<(), OpenError> {
        let backend = &self.identity.backend;
        if !backend.settings.is_demo {
            metrics::best_effort("store marker", self.mark_store().await);
        }
        Facts::read(self.store(), backend.now()).await?.check_owner(backend.settings.is_demo, purpose)?;

        if backend.settings.has_organisation {
            organisation::write_marker(backend).await.map_err(|error| StoreError::Unavailable(error.to_string()))?;
        }
        Ok(())
    }

    /// Records the settings that later starts need to know. Only a server calls this, because a command may run with
    /// other settings. A failure is only logged, so that the portal still starts when the store is full.
    pub async fn record_settings(&self) {
        metrics::best_effort("recorded settings", recorded_settings::record(&self.identity.backend).await);
    }

    /// Marks the store as a demo's if this process is a demo, and otherwise as a real portal's.
    pub async fn mark_store(&self) -> Result<(), InternalError> {
        write_marker(&self.identity.backend).await
    }

    pub fn store(&self) -> &dyn Store {
        &*self.identity.backend.store
    }

    /// Returns the public store ID.
    pub fn store_identity(&self) -> &str {
        &self.store_identity.text
    }

    /// Returns when this process last detected a wiped store, if ever.
    pub fn store_emptied_at(&self) -> Option<Timestamp> {
        let lost_at = self.store_identity.lost_at.load(Ordering::SeqCst);
        (lost_at > 0).then(|| Timestamp::from_millis(lost_at))
    }

    /// Checks store connectivity and identity, then runs a write-read probe.
    ///
    /// # Errors
    ///
    /// Returns the first failure.
    pub async fn check_readiness(&self) -> Result<(), NotReady> {
        self.check_store().await?;
        self.probe().await
    }

    /// Checks store connectivity and identity, without the write-read probe.
    ///
    /// # Errors
    ///
    /// Returns the first failure.
    pub async fn check_store(&self) -> Result<(), NotReady> {
        let store = &self.identity.backend.store;
        store.ping().await?;
        if self.identity.backend.settings.is_demo && store.load(&portal_marker(), self.identity.now()).await?.is_some()
        {
            return Err(NotReady::UsedByPortal);
        }
        if !self.identity.backend.settings.has_organisation && is_of_organisation(&**store, self.identity.now()).await?
        {
            return Err(NotReady::UsedByOrganisation);
        }
        self.check_identity().await
    }

    /// Verifies the identity records, rewrites any that are missing and re-registers the current master key.
    ///
    /// # Errors
    ///
    /// Fails if the store is unavailable, was replaced, moved or upgraded, or was emptied within the last minute.
    pub async fn check_identity(&self) -> Result<(), NotReady> {
        let store = &*self.identity.backend.store;
        let now = self.identity.now();

        let keys: Vec<Key> =
            self.store_identity.records.iter().map(|(key, _)| key.clone()).chain([list_key()]).collect();
        let mut records = store.load_each(&keys, now).await?;
        let master_keys = records.pop().flatten();

        for ((key, expected), record) in self.store_identity.records.iter().zip(records) {
            match record {
                None => {
                    self.record_emptied().await?;
                    // A conflict can be ignored, because it means that another instance has already rewritten the
                    // record.
                    store
                        .write(Write::new(key.clone(), Expect::Absent, expected.clone(), None), now)
                        .await?
                        .ignore_conflict();
                    self.store_identity.lost_at.store(now.as_millis().max(1), Ordering::SeqCst);
                    tracing::error!(record = key.name(), "the store lost an identity record; it was written again");
                }
                // A mismatch can mean that another instance re-encrypted the record or upgraded the store.
                Some(stored) if stored.value == *expected => {}
                Some(stored) => self.check_changed(key, expected, &stored.value)?,
            }
        }

        // Another instance may have retired the master key that this instance still uses.
        let sealer = &self.identity.backend.records.sealer;
        if !master_keys.is_some_and(|list| has_newest(&list.value, sealer)) {
            register_newest(store, sealer, now).await?;
        }

        let was_recently_wiped =
            self.store_emptied_at().is_some_and(|lost_at| now.is_within(lost_at, LOSS_REPORT_PERIOD));
        if was_recently_wiped { Err(NotReady::StoreEmptied) } else { Ok(()) }
    }

    /// Returns the ids of all accounts. The ids are collected first so that callers do not write during the scan,
    /// because the embedded store cannot reuse disk pages while a scan is open.
    pub async fn user_ids(&self) -> Result<Vec<UserId>> {
        let mut ids = Vec::new();
        let mut scan =
            self.identity.backend.store.scan(Scope::Named(tables::USER.to_owned()), self.identity.now()).await?;
        while let Some(values) = scan.next().await? {
            ids.extend(values.iter().filter_map(|value| tables::owner(&value.key)));
        }
        Ok(ids)
    }

    fn check_changed(&self, key: &Key, expected: &[u8], found: &[u8]) -> Result<(), NotReady> {
        if key.name() == "version" {
            return Err(match Stamp::parse(found) {
                Some(stamp) if stamp.state == State::Moved => NotReady::Moved,
                Some(stamp) if stamp.is_newer() => NotReady::NewerStore,
                _ => NotReady::OtherStore,
            });
        }
        let open = |ciphertext: &[u8]| self.identity.backend.records.sealer.open(key, ciphertext).ok();
        match (open(expected), open(found)) {
            (Some(expected), Some(found)) if expected == found => Ok(()),
            _ => Err(NotReady::OtherStore),
        }
    }

    async fn probe(&self) -> Result<(), NotReady> {
        let store = &*self.identity.backend.store;
        let now = self.identity.now();
        let value: [u8; 16] = self.identity.backend.entropy.id();
        // Use a random store key, because instances may probe concurrently.
        let key = portal_key(&format!("probe:{}", HEXLOWER.encode(&value[..8])));
        let write = Write::new(key.clone(), Expect::Anything, value.to_vec(), Some(now + PROBE_TTL));
        store.commit(Commit::deferred(write), now).await?.ignore_conflict();
        let found = store.load(&key, now).await?;
        let deletion = RecordChange { key, expect: Expect::Anything, operation: Operation::Delete };
        store.commit(Commit::deferred(deletion), now).await?.ignore_conflict();

        if found.is_some_and(|found| found.value == value) { Ok(()) } else { Err(NotReady::WriteLost) }
    }
}
