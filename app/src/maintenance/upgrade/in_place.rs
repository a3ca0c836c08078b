//! Converts a store in place. The version stamp says how far that has come, and no version opens the store meanwhile.
//!
//! | stamp | the truth | the next step, which can be repeated |
//! |---|---|---|
//! | `5` | the old values | write a backup |
//! | `upgrading` | the old values | delete the new values of an earlier attempt, and write all new values |
//! | `upgrading: cleanup` | the new values | convert the queued jobs, and delete the old values |
//! | `7` | the new values | rebuild what is derived from the accounts |

use std::sync::Arc;

use futures::stream::{self, StreamExt as _, TryStreamExt as _};
use postern_core::model::Timestamp;
use postern_core::port::{Content, Expect, Key, LogEntry, PORTAL_SLOT, Scope, Store, StoreError, StoredValue, Write};

use super::convert::{Converter, UpgradeError};
use super::tables::{Kind, is_converted, kind_of};
use crate::backend::{MAX_CONCURRENT_WRITES, portal_key};
use crate::maintenance::backup::{MAX_CHECKPOINTS, backup_seal_key, checkpoints, new_checkpoint};
use crate::maintenance::open::{StoreState, check_identity};
use crate::maintenance::restore::{IMPORT_BATCH, reconcile};
use crate::maintenance::version::{
    CLEANING_UP, OpenError, STORE_VERSION, UPGRADING, check_version, has_previous_layout, write_version,
};
use crate::users::tables::{USER, rebuild_marker};

/// How far the upgrade of a store has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UpgradeStage {
    /// Version 0.1.0 can open the store.
    NotStarted,
    /// The new values are being written.
    Converting,
    /// The old values are being deleted.
    CleaningUp,
    /// The store has this version, but what is derived from the accounts is incomplete.
    Rebuilding,
    /// The store has this version, or is empty.
    Done,
}

impl UpgradeStage {
    /// Reads the stage of a store.
    ///
    /// # Errors
    ///
    /// Fails if the store is unavailable, has an unknown version, was moved or is being restored.
    pub async fn of(store: &dyn Store, now: Timestamp) -> Result<Self, OpenError> {
        let Some(stamp) = store.load(&portal_key("version"), now).await? else { return Ok(Self::Done) };
        match check_version(&stamp.value) {
            Err(OpenError::NeedsUpgrade) => Ok(Self::NotStarted),
            Err(OpenError::UpgradeUnfinished) if stamp.value == UPGRADING.as_bytes() => Ok(Self::Converting),
            Err(OpenError::UpgradeUnfinished) => Ok(Self::CleaningUp),
            Err(OpenError::Moved | OpenError::RestoreUnfinished) if has_previous_layout(store, now).await? => {
                Err(OpenError::ClosedByPreviousVersion)
            }
            Err(error) => Err(error),
            Ok(()) if store.load(&rebuild_marker(), now).await?.is_some() => Ok(Self::Rebuilding),
            Ok(()) => Ok(Self::Done),
        }
    }

    /// Returns whether the store must be converted before it can be opened.
    pub const fn needs_conversion(self) -> bool {
        matches!(self, Self::NotStarted | Self::Converting | Self::CleaningUp)
    }
}

/// The conversion of one store. No instance may use the store meanwhile.
pub struct Upgrade<'a> {
    converter: &'a Converter,
    store: Arc<dyn Store>,
    /// The public id of the store.
    pub identity: String,
    now: Timestamp,
}

impl<'a> Upgrade<'a> {
    /// Checks that the master keys decrypt the store, and that it has the `expected` id, if any. Writes nothing.
    ///
    /// # Errors
    ///
    /// Fails as [`check`](crate::maintenance::check) does, whatever the version.
    pub async fn new(
        converter: &'a Converter,
        store: Arc<dyn Store>,
        expected: Option<&str>,
        now: Timestamp,
    ) -> Result<Self, OpenError> {
        match check_identity(&*store, Some(&converter.sealer), expected, now).await? {
            StoreState::Initialized { identity } => Ok(Self { converter, store, identity, now }),
            StoreState::Empty => Err(OpenError::IdentityLost("lookup-key".to_owned())),
        }
    }

    /// Returns the [commit position](postern_core::port::Scan::position) and the values of a backup in the old layout.
    ///
    /// # Errors
    ///
    /// Fails if the store is unavailable or full.
    pub async fn backup(&self) -> Result<(Option<u64>, Vec<StoredValue>), StoreError> {
        let last_commit = self.store.scan(Scope::Everything, self.now).await?.position();
        let value = new_checkpoint(&*self.converter.entropy, last_commit);
        let checkpoint = LogEntry { log: checkpoints(), value, capacity: MAX_CHECKPOINTS, expires_at: None };
        self.store.append(checkpoint, self.now).await?;
        let position = self.store.scan(Scope::Everything, self.now).await?.position();
        let is_converted_from = |key: &Key| kind_of(key).is_some_and(|kind| kind != Kind::Obsolete);
        let values = self.scan_matching(|value| value.is_long_lived(self.now) || is_converted_from(&value.key)).await?;
        Ok((position, values))
    }

    /// Encrypts the hash of that backup, as [`BackupSealer`](crate::maintenance::BackupSealer) does.
    pub fn seal_backup(&self, hash: &[u8; 32]) -> Vec<u8> {
        self.converter.sealer.seal(&backup_seal_key(), hash, &*self.converter.entropy)
    }

    /// Marks a store whose upgrade has not started, so that no version opens it.
    ///
    /// # Errors
    ///
    /// Fails if the store is unavailable or full, or has an unknown version.
    pub async fn begin(&self) -> Result<(), OpenError> {
        if UpgradeStage::of(&*self.store, self.now).await? == UpgradeStage::NotStarted {
            write_version(&*self.store, UPGRADING, self.now).await?;
        }
        Ok(())
    }

    /// Takes a store from wherever [`Self::begin`] or an interruption has left it to [`UpgradeStage::Rebuilding`].
    /// `old_queue` is the store as far as the jobs of version 0.1.0 are concerned. Returns the
    /// [problems](super::Conversion::problems) that this call has found.
    ///
    /// # Errors
    ///
    /// Fails if the store is unavailable or full. Repeating the call then completes the upgrade.
    pub async fn complete(&self, old_queue: &dyn Store) -> Result<Vec<String>, UpgradeError> {
        let store = &*self.store;
        let mut problems = Vec::new();
        if UpgradeStage::of(store, self.now).await? == UpgradeStage::Converting {
            problems = self.write_new_values().await?;
            write_version(store, CLEANING_UP, self.now).await?;
        }
        if UpgradeStage::of(store, self.now).await? == UpgradeStage::CleaningUp {
            self.converter.convert_jobs(old_queue, store, self.now).await?;
            self.delete_all(|key| kind_of(key).is_some()).await?;
            store.write(Write::new(rebuild_marker(), Expect::Anything, Vec::new(), None), self.now).await?;
            write_version(store, &STORE_VERSION.to_string(), self.now).await?;
        }
        Ok(problems)
    }

    async fn write_new_values(&self) -> Result<Vec<String>, UpgradeError> {
        // Deleting the old indexes this early makes room in a Redis that is nearly full.
        self.delete_all(|key| is_converted(key) || kind_of(key) == Some(Kind::Obsolete)).await?;
        let old = self.scan_matching(|value| kind_of(&value.key).is_some() || value.key.slot() == PORTAL_SLOT).await?;
        let conversion = self.converter.convert(old, self.now)?;
        let mut values = conversion.values;
        values.retain(|value| is_converted(&value.key));
        for value in values.iter_mut().filter(|value| value.key.name() == USER) {
            if let Content::Record(_, expires_at) = &mut value.content {
                *expires_at = None;
            }
        }
        for batch in values.chunks(IMPORT_BATCH) {
            self.store.import(batch.to_vec(), self.now).await?;
        }
        Ok(conversion.problems)
    }

    async fn scan_matching(&self, select: impl Fn(&StoredValue) -> bool) -> Result<Vec<StoredValue>, StoreError> {
        let mut selected = Vec::new();
        let mut scan = self.store.scan(Scope::Everything, self.now).await?;
        while let Some(values) = scan.next().await? {
            selected.extend(values.into_iter().filter(&select));
        }
        Ok(selected)
    }

    async fn delete_all(&self, select: impl Fn(&Key) -> bool) -> Result<(), StoreError> {
        let mut scan = self.store.scan(Scope::Everything, self.now).await?;
        while let Some(values) = scan.next().await? {
            let selected = values.into_iter().filter(|value| select(&value.key));
            let deletions: Vec<_> =
                selected.map(|value| reconcile(&*self.store, value.key, value.content, None, self.now)).collect();
            stream::iter(deletions).buffer_unordered(MAX_CONCURRENT_WRITES).try_collect::<()>().await?;
        }
        Ok(())
    }
}
