//! Backup creation, and the checkpoints that restores rely on.

use std::sync::Arc;
use std::sync::atomic::Ordering;

use futures::stream::{self, Stream};
use postern_core::engine::Result;
use postern_core::metrics;
use postern_core::model::{TimeBounds, Timestamp};
use postern_core::port::{Content, Entropy, Expect, Key, LogEntry, Scope, Store, StoreError, StoredValue, Write};
use postern_core::seal::Sealer;
use postern_identity::audit::AuditSnapshot;
use postern_identity::backend::portal_key;
use postern_identity::people::tables::is_derived;

use super::damage::{is_damaged, placeholders};
use super::service::{Maintenance, NotReady};
use super::tables;
use super::version::{OpenError, Stamp, State, is_unconverted, version_key, write_version};

/// Checkpoint log capacity: enough for a year of hourly backups.
pub(super) const MAX_CHECKPOINTS: usize = 10_000;

/// The length of a checkpoint's random id in bytes.
const CHECKPOINT_ID_BYTES: usize = 16;

/// Authenticates backups and journals by encrypting their hashes with the master key.
#[derive(Clone)]
pub struct BackupSealer {
    pub(super) sealer: Arc<Sealer>,
    pub(super) entropy: Arc<dyn Entropy>,
}

impl BackupSealer {
    /// Encrypts a backup hash for verification by [`Self::is_authentic`].
    pub fn seal(&self, hash: &[u8; 32]) -> Vec<u8> {
        self.sealer.seal(&backup_seal_key(), hash, &*self.entropy)
    }

    /// Returns whether `sealed` authenticates this hash under one of the master keys.
    pub fn is_authentic(&self, hash: &[u8; 32], sealed: &[u8]) -> bool {
        self.sealer.open(&backup_seal_key(), sealed).is_ok_and(|sealed| sealed.as_slice() == hash)
    }

    /// Returns whether a value is a record that a restore would have to take from an earlier backup.
    pub fn is_damaged_record(&self, StoredValue { key, content }: &StoredValue) -> bool {
        matches!(content, Content::Record(..)) && is_damaged(&self.sealer, key, content)
    }

    /// Returns the ids of the master keys, the newest first.
    pub fn master_keys(&self) -> Vec<String> {
        self.sealer.ids()
    }

    /// Returns the index of the master key that encrypted `value`, or `None` if no master key did, as for API client
    /// data.
    pub fn master_key_of(&self, value: &StoredValue) -> Option<usize> {
        match &value.content {
            Content::Record(record, _) => self.sealer.position(&record.value),
            Content::Log(newest_first, _) => newest_first.last().and_then(|oldest| self.sealer.position(oldest)),
            Content::Attempts(..) | Content::Sum(_) => None,
        }
    }
}

impl Maintenance {
    /// Returns the [commit position](postern_core::port::Scan::position) and a batched stream of the still-encrypted
    /// values to back up.
    ///
    /// # Errors
    ///
    /// Fails if the store was emptied or replaced.
    pub async fn backup(&self) -> Result<(Option<u64>, impl Stream<Item = Result<Vec<StoredValue>>> + use<>)> {
        let now = self.backend.now();
        // Backing up a wiped store would rotate good backups out of retention.
        self.check_identity().await.map_err(|error| match error {
            NotReady::Store(reason) => StoreError::Unavailable(reason),
            error => StoreError::WrongState(error.to_string()),
        })?;
        if self.was_store_emptied().await? {
            let reason = "it was wiped, so backups are paused: restore it first";
            return Err(StoreError::WrongState(reason.to_owned()).into());
        }

        let last_commit = self.backend.store.scan(Scope::Everything, now).await?.position();
        self.add_checkpoint(last_commit).await;
        let audit = if last_commit.is_none() { AuditSnapshot::take(&self.backend).await? } else { None };

        let bounds = self.backend.time_bounds();
        let scan = self.backend.store.scan(Scope::Everything, bounds.earliest).await?;
        let position = scan.position();

        let pages = stream::try_unfold(Some((scan, audit)), move |state| async move {
            let Some((mut scan, audit)) = state else { return Ok(None) };
            let Some(mut values) = scan.next().await? else {
                let mut rest = placeholders(&*scan);
                rest.retain(|value| !is_derived(&value.key));
                if let Some(audit) = audit {
                    rest.extend(audit.finish().await?);
                }
                return Ok(Some((rest, None)));
            };

            values.retain(|value| is_backed_up(value, bounds));
            values.retain_mut(|value| audit.as_ref().is_none_or(|audit| audit.roll_back(value)));
            Ok(Some((values, Some((scan, audit)))))
        });

        Ok((position, pages))
    }

    /// Returns the number of the store's latest backup, or 0. An unreadable number counts as none, so that it cannot
    /// stop backups.
    pub async fn last_backup_number(&self) -> u64 {
        let stored = self.backend.get(&tables::backup_number()).await.ok().flatten().unwrap_or(0);
        self.backup_number.fetch_max(stored, Ordering::SeqCst).max(stored)
    }

    /// Numbers a backup that is about to begin. `after` is the highest number at its destination, which is ahead of
    /// the store's after a restore or a rollback. A failure to save it is only logged, as for a checkpoint.
    pub async fn next_backup_number(&self, after: u64) -> u64 {
        let number = self.last_backup_number().await.max(after).saturating_add(1);
        self.backup_number.fetch_max(number, Ordering::SeqCst);

        let saved = self.backend.put(&tables::backup_number(), &number, None).await;
        metrics::best_effort("backup number", saved);
        number
    }

    /// Returns a function that tells the number of the latest backup without calling the store, or keeping it open.
    pub async fn watch_backup_number(&self) -> Box<dyn Fn() -> u64 + Send> {
        self.last_backup_number().await;
        let number = Arc::clone(&self.backup_number);
        Box::new(move || number.load(Ordering::SeqCst))
    }

    /// Returns the store's settled time, if it disagrees with a clock that shows `now`.
    pub fn differing_settled_time(&self, now: Timestamp) -> Option<Timestamp> {
        let bounds = self.backend.store.time_bounds(now);
        [bounds.earliest, bounds.latest].into_iter().find(|time| *time != now)
    }

    /// Appends a checkpoint that distinguishes the store from earlier copies. A failure is only logged, so that a full
    /// store can still be opened and backed up.
    pub async fn add_checkpoint(&self, last_commit: Option<u64>) {
        let checkpoint = checkpoint_entry(&*self.backend.entropy, last_commit);
        metrics::best_effort("backup checkpoint", self.backend.store.append(checkpoint, self.backend.now()).await);
    }

    pub fn backup_sealer(&self) -> BackupSealer {
        let records = &self.backend.records;
        BackupSealer { sealer: Arc::clone(&records.sealer), entropy: Arc::clone(&records.entropy) }
    }

    /// Marks the store as migrated elsewhere, which prevents it from being opened again.
    pub async fn mark_moved(&self) -> Result<()> {
        Ok(write_version(&*self.backend.store, State::Moved, self.backend.now()).await?)
    }
}

/// Builds a checkpoint: a random ID followed by the latest commit number, if available.
pub(super) fn new_checkpoint(entropy: &dyn Entropy, position: Option<u64>) -> Vec<u8> {
    let mut checkpoint = vec![0; CHECKPOINT_ID_BYTES];
    entropy.fill(&mut checkpoint);
    checkpoint.extend(position.into_iter().flat_map(u64::to_be_bytes));
    checkpoint
}

/// Returns the entry that adds a new checkpoint to their log.
pub(super) fn checkpoint_entry(entropy: &dyn Entropy, position: Option<u64>) -> LogEntry {
    let value = new_checkpoint(entropy, position);
    LogEntry { log: checkpoints(), value, capacity: MAX_CHECKPOINTS, expires_at: None }
}

pub(super) fn position_before(checkpoint: &[u8]) -> Option<u64> {
    checkpoint.get(CHECKPOINT_ID_BYTES..)?.try_into().ok().map(u64::from_be_bytes)
}

/// Store key for the checkpoint log, which records the store's lineage: one entry per backup, restore and embedded
/// store startup.
pub(super) fn checkpoints() -> Key {
    portal_key("checkpoints")
}

/// The associated data of encrypted backup hashes.
fn backup_seal_key() -> Key {
    portal_key("backup")
}

/// Returns whether a value belongs in a backup.
pub(super) fn is_backed_up(value: &StoredValue, bounds: TimeBounds) -> bool {
    (value.is_long_lived(bounds) || is_unique_key(&value.key)) && !is_derived(&value.key)
}

/// Returns whether a key is one of an account's unique keys. They are backed up even if they expire within a day.
pub fn is_unique_key(key: &Key) -> bool {
    key.name().starts_with("account-of-")
}

/// Reverses [`Maintenance::mark_moved`].
///
/// # Errors
///
/// Fails if the store is from Postern 0.1.0.
pub async fn undo_move(store: &dyn Store, now: Timestamp) -> Result<(), OpenError> {
    if is_unconverted(store, now).await? {
        return Err(OpenError::Unconverted);
    }

    let Some(found) = store.load(&version_key(), now).await? else { return Ok(()) };
    let Some(Stamp { version, state: State::Moved }) = Stamp::parse(&found.value) else { return Ok(()) };

    let reopened = Stamp { version, state: State::Open };
    let stamp = Write::new(version_key(), Expect::Revision(found.revision), reopened.to_bytes(), None);
    // After a conflict, another command has already replaced the stamp.
    store.write(stamp, now).await?.ignore_conflict();
    Ok(())
}
