//! Selects the values that go into a backup, and protects backups against tampering.

use std::sync::Arc;

use data_encoding::BASE64;
use futures::stream::{self, Stream, StreamExt as _, TryStreamExt as _};
use postern_core::engine::{History, Result, Witness};
use postern_core::metrics;
use postern_core::model::{TimeBounds, Timestamp};
use postern_core::port::{
    Cause, Checkpoint, Content, Entropy, Expect, Key, Scan, Scope, Store, StoreError, StoredValue, Write,
    checkpoints_key,
};
use postern_core::seal::{MasterBytes, Sealer};
use postern_identity::people::tables::is_derived;
use postern_identity::{IdentityServices, portal_key};

use postern_maintenance::damage::{is_damaged, placeholders};
use postern_maintenance::tables;
use postern_maintenance::{Maintenance, NotReady};
use postern_maintenance::{OpenError, Stamp, State, version_key, write_version};

/// Authenticates backups and journals by encrypting their hashes with the master key.
#[derive(Clone)]
pub struct BackupSealer {
    pub(super) sealer: Arc<Sealer>,
    pub(super) entropy: Arc<dyn Entropy>,
}

impl BackupSealer {
    /// Creates a sealer from the master keys. Returns `None` if there is no master key.
    pub fn new(masters: &[MasterBytes], entropy: Arc<dyn Entropy>) -> Option<Self> {
        Some(Self { sealer: Arc::new(Sealer::new(masters)?), entropy })
    }

    /// Encrypts a backup hash for verification by [`Self::is_authentic`].
    pub fn seal(&self, hash: &[u8; 32]) -> Vec<u8> {
        self.sealer.seal(&backup_seal_key(), hash, &*self.entropy)
    }

    /// Returns whether `sealed` authenticates this hash under one of the master keys.
    pub fn is_authentic(&self, hash: &[u8; 32], sealed: &[u8]) -> bool {
        self.sealer.open(&backup_seal_key(), sealed).is_ok_and(|sealed| sealed.as_slice() == hash)
    }

    /// Encrypts witnesses for the header of a backup, which can then prove a loss without being read to its end.
    pub fn seal_witnesses(&self, witnesses: &[Witness]) -> String {
        let plaintext = serde_json::to_vec(witnesses).unwrap_or_default();
        BASE64.encode(&self.sealer.seal(&portal_key("witnesses"), &plaintext, &*self.entropy))
    }

    /// Returns `None` unless one of the master keys has encrypted `sealed`.
    pub fn open_witnesses(&self, sealed: &str) -> Option<Vec<Witness>> {
        let plaintext = self.sealer.open(&portal_key("witnesses"), &BASE64.decode(sealed.as_bytes()).ok()?).ok()?;
        serde_json::from_slice(&plaintext).ok()
    }

    /// Returns whether a value is a record that cannot be decrypted. A restore has to take such a record from an
    /// earlier backup.
    pub fn is_damaged_record(&self, StoredValue { key, content }: &StoredValue) -> bool {
        matches!(content, Content::Record(..)) && is_damaged(&self.sealer, key, content)
    }

    /// Returns the ids of the master keys, the newest first.
    pub fn master_keys(&self) -> Vec<String> {
        self.sealer.ids()
    }

    /// Returns the index of the master key that encrypted `value`. Returns `None` if no master key encrypted it, as
    /// with the records of an MFA API key.
    pub fn master_key_of(&self, value: &StoredValue) -> Option<usize> {
        match &value.content {
            Content::Record(record, _) => self.sealer.position(&record.value),
            Content::Log(newest_first, _) => newest_first.last().and_then(|oldest| self.sealer.position(oldest)),
            Content::Attempts(..) | Content::Sum(_) => None,
        }
    }
}

/// Backs up the store of an open portal, and completes its restore.
#[derive(Clone)]
pub struct Backups {
    pub(super) identity: IdentityServices,
    pub(super) maintenance: Maintenance,
}

impl Backups {
    pub fn new(identity: &IdentityServices, maintenance: Maintenance) -> Self {
        Self { identity: identity.clone(), maintenance }
    }

    pub fn store(&self) -> &dyn Store {
        self.maintenance.store()
    }

    pub fn store_identity(&self) -> &str {
        self.maintenance.store_identity()
    }

    /// Begins a backup. Returns the store's history, and a stream of pages of stored values, which stay encrypted. The
    /// first page holds only the log of checkpoints, so that a backup's history can be read without reading the whole
    /// file.
    ///
    /// # Errors
    ///
    /// Fails if the store was replaced, or has just been emptied.
    pub async fn backup(&self) -> Result<(History, impl Stream<Item = Result<Vec<StoredValue>>> + use<>)> {
        self.maintenance.check_identity().await.map_err(|error| match error {
            NotReady::Store(reason) => StoreError::Unavailable(reason),
            error => StoreError::WrongState(error.to_string()),
        })?;

        self.add_checkpoint().await;

        let bounds = self.identity.backend.time_bounds();
        let scan = self.identity.backend.store.scan(Scope::Snapshot, bounds.earliest).await?;
        let history = History::load_until(self.store(), scan.position(), bounds.now).await?;

        let pages = backed_up_pages(scan, bounds).err_into().map_ok(|mut values| {
            values.retain(|value| value.key != checkpoints_key());
            values
        });

        let first_page = Ok(vec![history.to_log()]);
        Ok((history, stream::iter([first_page]).chain(pages)))
    }

    pub async fn history(&self) -> Result<History, StoreError> {
        History::load(&*self.identity.backend.store, self.identity.now()).await
    }

    /// Returns the sequence number for a backup that is about to begin.
    ///
    /// `after` is the highest number among the backups at the destination. It can be higher than the number in the
    /// store if the store was restored or rolled back. The backup goes ahead even if the stored number cannot be read
    /// or saved.
    pub async fn next_backup_number(&self, after: u64) -> u64 {
        let stored = self.identity.backend.get(&tables::backup_number()).await.ok().flatten().unwrap_or(0);
        let number = stored.max(after).saturating_add(1);

        let saved = self.identity.backend.put(&tables::backup_number(), &number, None).await;
        metrics::best_effort("backup number", saved);
        number
    }

    /// Returns the store's settled time if it differs from `now`, the time on the clock. The settled time follows a
    /// jump of the clock only slowly, so the two differ for a while after the clock has jumped or the portal has
    /// been stopped.
    pub fn differing_settled_time(&self, now: Timestamp) -> Option<Timestamp> {
        let bounds = self.identity.backend.store.time_bounds(now);
        [bounds.earliest, bounds.latest].into_iter().find(|time| *time != now)
    }

    /// Logs a checkpoint, which is a random id that distinguishes this store from copies that were made earlier. A
    /// failure is only logged, so that a full store can still be opened and backed up.
    pub async fn add_checkpoint(&self) {
        let checkpoint = Checkpoint::new(&*self.identity.backend.entropy, None, Cause::Routine).log_entry();
        metrics::best_effort(
            "backup checkpoint",
            self.identity.backend.store.append(checkpoint, self.identity.now()).await,
        );
    }

    pub fn backup_sealer(&self) -> BackupSealer {
        let records = &self.identity.backend.records;
        BackupSealer { sealer: Arc::clone(&records.sealer), entropy: Arc::clone(&records.entropy) }
    }

    /// Marks the store as moved to another store, which prevents it from being opened again.
    pub async fn mark_moved(&self) -> Result<()> {
        Ok(write_version(&*self.identity.backend.store, State::Moved, self.identity.now()).await?)
    }
}

/// Returns the store key that is used as associated data (AAD) when the hash of a backup is encrypted.
fn backup_seal_key() -> Key {
    portal_key("backup")
}

/// Returns the values of `scan` that belong in a backup, followed by a placeholder for each damaged record.
pub(super) fn backed_up_pages(
    scan: Box<dyn Scan>,
    bounds: TimeBounds,
) -> impl Stream<Item = Result<Vec<StoredValue>, StoreError>> {
    stream::try_unfold(Some(scan), move |scan| async move {
        let Some(mut scan) = scan else { return Ok(None) };

        let page = scan.next().await?;
        let (mut values, scan) = match page {
            Some(values) => (values, Some(scan)),
            None => (placeholders(&*scan), None),
        };
        values.retain(|value| is_backed_up(value, bounds));
        Ok(Some((values, scan)))
    })
}

/// Returns whether a value belongs in a backup.
fn is_backed_up(value: &StoredValue, bounds: TimeBounds) -> bool {
    (value.is_long_lived(bounds) || is_unique_key(&value.key)) && !is_derived(&value.key)
}

/// Returns whether a store key belongs to a record that reserves a unique value, such as an email address, for an
/// account. These records are backed up even if they expire within a day.
pub fn is_unique_key(key: &Key) -> bool {
    key.name().starts_with("account-of-")
}

/// Reverses [`Backups::mark_moved`].
pub async fn undo_move(store: &dyn Store, now: Timestamp) -> Result<(), OpenError> {
    let Some(found) = store.load(&version_key(), now).await? else { return Ok(()) };
    let Some(Stamp { version, state: State::Moved }) = Stamp::parse(&found.value) else { return Ok(()) };

    let reopened = Stamp { version, state: State::Open };
    let stamp = Write::new(version_key(), Expect::Revision(found.revision), reopened.to_bytes(), None);
    // A conflict can be ignored, because it means that another command has already replaced the version stamp.
    store.write(stamp, now).await?.ignore_conflict();
    Ok(())
}
