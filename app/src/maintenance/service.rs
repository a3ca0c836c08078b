//! Checks, while the portal runs, whether the store works and is still the one that was opened.
//!
//! Three records identify the store of a portal: the version stamp, the canary and the lookup key. If they are missing,
//! the store was emptied while the portal was running. They are then written again from memory, so that no other
//! instance creates new ones, and the portal reports that it is not ready for a minute, so that monitoring notices.

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use data_encoding::HEXLOWER;

use super::master_keys::register_newest;
use super::open::{StoreIdentity, is_canary};
use super::version::MOVED;
use crate::backend::{Backend, identity_key};
use crate::email::EmailQueue;
use crate::holders::Holders;
use postern_core::engine::Result;
use postern_core::model::Timestamp;
use postern_core::port::{Expect, Key, StoreError, Write};

/// How long a loss is reported after the records were written again.
const LOSS_REPORT_PERIOD: Duration = Duration::from_mins(1);

/// How long the record of a readiness check is kept if it cannot be deleted.
const PROBE_TTL: Duration = Duration::from_mins(1);

/// How long backups are suspended after the store was emptied, unless it is restored.
const BACKUP_PAUSE: Duration = Duration::from_hours(24);

/// Why the portal cannot serve requests. The texts name no host and no person.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum NotReady {
    #[error("{0}")]
    Store(String),
    #[error("the store did not return a value that was just written")]
    WriteLost,
    #[error("the store lost its records: it was emptied, or it is another one")]
    StoreEmptied,
    #[error("the store was replaced, or was sealed with another master key")]
    OtherStore,
    #[error("a newer version of Postern has taken over the store")]
    NewerStore,
    #[error("the store was moved")]
    Moved,
}

impl From<StoreError> for NotReady {
    fn from(error: StoreError) -> Self {
        Self::Store(error.0)
    }
}

/// Checks, backs up and re-encrypts the store.
#[derive(Clone)]
pub struct Maintenance {
    pub(super) backend: Arc<Backend>,
    pub(super) holders: Holders,
    pub(super) emails: EmailQueue,
    pub(super) identity: Arc<StoreIdentity>,
}

impl Maintenance {
    pub(crate) fn new(holders: Holders, emails: EmailQueue, identity: Arc<StoreIdentity>) -> Self {
        Self { backend: Arc::clone(&holders.backend), holders, emails, identity }
    }

    /// Returns whether this was sealed with one of the portal's master keys.
    pub fn verify_canary(&self, sealed: &[u8]) -> bool {
        is_canary(&self.backend.records.sealer, sealed)
    }

    /// Checks whether the store responds.
    ///
    /// # Errors
    ///
    /// Fails if it is unreachable, read-only or full.
    pub async fn ping_store(&self) -> Result<()> {
        Ok(self.backend.store.ping().await?)
    }

    /// Returns a text that identifies the store. It is not secret.
    pub fn store_identity(&self) -> &str {
        &self.identity.text
    }

    /// Returns when it was last noticed that the store had been emptied, if ever since the start.
    pub fn store_emptied_at(&self) -> Option<Timestamp> {
        let lost_at = self.identity.lost_at.load(Ordering::SeqCst);
        (lost_at > 0).then(|| Timestamp::from_millis(lost_at))
    }

    /// Checks whether requests can be served: the store responds, is the one that was opened, and returns what is
    /// written to it.
    ///
    /// # Errors
    ///
    /// Names the first check that failed.
    pub async fn check_readiness(&self) -> Result<(), NotReady> {
        self.check_store().await?;
        self.probe().await
    }

    /// Checks whether the store responds and is the one that was opened. Writes only if such records are missing.
    ///
    /// # Errors
    ///
    /// Names the first check that failed.
    pub async fn check_store(&self) -> Result<(), NotReady> {
        self.backend.store.ping().await?;
        self.check_identity().await
    }

    /// Checks the identity records, and writes those again that are missing. Does the same for the master key in use.
    ///
    /// # Errors
    ///
    /// Fails if the store is unavailable, was replaced, moved or upgraded, or was emptied within the last minute.
    pub async fn check_identity(&self) -> Result<(), NotReady> {
        let (store, now) = (&*self.backend.store, self.backend.now());
        for (key, expected) in &self.identity.records {
            match store.load(key, now).await? {
                None => {
                    store.write(Write::new(key.clone(), Expect::Absent, expected.clone(), None), now).await?;
                    self.identity.lost_at.store(now.as_millis().max(1), Ordering::SeqCst);
                    tracing::error!(record = key.name(), "the store lost an identity record; it was written again");
                    store
                        .write(Write::new(emptied_key(), Expect::Anything, vec![1], Some(now + BACKUP_PAUSE)), now)
                        .await?;
                }
                // The values differ if another instance has sealed the record again or has another version.
                Some(stored) if stored.value == *expected => {}
                Some(stored) => self.check_changed(key, expected, &stored.value)?,
            }
        }
        // Another instance may have retired the key while this one still uses it.
        register_newest(store, &self.backend.records.sealer, now).await?;
        let is_reported = self.store_emptied_at().is_some_and(|lost_at| now < lost_at + LOSS_REPORT_PERIOD);
        if is_reported { Err(NotReady::StoreEmptied) } else { Ok(()) }
    }

    fn check_changed(&self, key: &Key, expected: &[u8], found: &[u8]) -> Result<(), NotReady> {
        if key.name() == "version" {
            return Err(if found == MOVED.as_bytes() { NotReady::Moved } else { NotReady::NewerStore });
        }
        let open = |sealed: &[u8]| self.backend.records.sealer.open(key, sealed).ok();
        match (open(expected), open(found)) {
            (Some(expected), Some(found)) if expected == found => Ok(()),
            _ => Err(NotReady::OtherStore),
        }
    }

    async fn probe(&self) -> Result<(), NotReady> {
        let (store, now) = (&*self.backend.store, self.backend.now());
        let mut value = [0; 16];
        self.backend.entropy.fill(&mut value);
        // Each check has a key of its own, because several instances check at once.
        let key = identity_key(&format!("probe:{}", HEXLOWER.encode(&value[..8])));
        store.write(Write::new(key.clone(), Expect::Anything, value.to_vec(), Some(now + PROBE_TTL)), now).await?;
        let found = store.load(&key, now).await?;
        store.delete(&key, Expect::Anything, now).await?;
        if found.is_some_and(|found| found.value == value) { Ok(()) } else { Err(NotReady::WriteLost) }
    }
}

/// The record that tells other processes, such as `postern backup`, that the store was emptied.
pub(super) fn emptied_key() -> Key {
    identity_key("emptied")
}
