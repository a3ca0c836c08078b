//! Reads a backup file.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::time::Duration;

use postern_backup::BackupSealer;
use postern_core::engine::{History, Point};
use postern_core::model::Timestamp;
use postern_core::port::{Content, Key, StoredValue, checkpoints_key};

use super::format::{Decoder, FormatError, Header};

/// The tolerated clock skew between machines that share the directory.
const MAX_CLOCK_SKEW: Duration = Duration::from_mins(5);

/// A backup file and its header, which is not verified until the file is [read](Self::read).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Backup {
    pub path: PathBuf,
    pub header: Header,
    /// The state of the store that the backup contains (its last checkpoint and commit), if that is known.
    pub(crate) end: Option<Point>,
}

impl Backup {
    /// Reads the header of the backup at `path`.
    ///
    /// # Errors
    ///
    /// Fails if the file is unreadable, or does not begin with the header of a backup.
    pub fn open(path: &Path) -> Result<Self, FormatError> {
        Ok(Self::new(path, Decoder::open(path)?.1))
    }

    pub fn new(path: &Path, header: Header) -> Self {
        let end = header.checkpoint.map(|checkpoint| Point { checkpoint, position: header.position });
        Self { path: path.to_owned(), header, end }
    }

    /// Returns whether this backup may have been made from the store with the given `identity` and `history`. The
    /// identities must be equal, and the backup's last checkpoint and commit must be in `history`. If that checkpoint
    /// is unknown, only the identities are compared.
    pub(crate) fn fits(&self, identity: &str, history: &History) -> bool {
        self.header.identity == identity && self.end.is_none_or(|end| history.contains(end))
    }

    /// Returns the history and the creation time of a backup, without verifying them. For an offline backup, this
    /// requires reading most of the file.
    pub(crate) fn read_history(path: &Path) -> Option<(History, Timestamp)> {
        let (mut decoder, header) = Decoder::open(path).ok()?;
        let key = checkpoints_key();
        let log = std::iter::from_fn(|| decoder.next_values().ok()?).flatten().find(|value| value.key == key)?;

        let Content::Log(entries, _) = log.content else { return None };
        Some((History::from_log(&entries, header.position), header.created_at))
    }

    /// Returns the time since the backup was made, or `None` if it is dated in the future.
    pub fn age(&self, now: Timestamp) -> Option<Duration> {
        let created_at = self.header.created_at;
        (created_at <= now + MAX_CLOCK_SKEW).then(|| created_at.until(now))
    }

    /// Reads the whole backup and passes each page of values to `on_page`. The values can be trusted only after this
    /// function has succeeded, because the hash is at the end of the file. `verify_hash` receives the computed hash and
    /// the file's encrypted hash, and returns whether they match.
    ///
    /// # Errors
    ///
    /// Fails if the file is unreadable, incomplete or not authentic.
    pub fn read<E: From<FormatError>>(
        &self,
        verify_hash: impl Fn(&[u8; 32], &[u8]) -> bool,
        mut on_page: impl FnMut(Vec<StoredValue>) -> Result<(), E>,
    ) -> Result<(), E> {
        let (mut decoder, header) = Decoder::open(&self.path)?;
        while let Some(page) = decoder.next_values()? {
            on_page(page)?;
        }

        let (hash, encrypted_hash) = decoder.end()?;
        let is_authentic = header == self.header && verify_hash(&hash, &encrypted_hash);
        if is_authentic { Ok(()) } else { Err(FormatError::NotAuthentic.into()) }
    }

    /// Checks the backup by reading it and decrypting its records. Returns the keys of the records that were already
    /// damaged in the store when the backup was made.
    ///
    /// # Errors
    ///
    /// As [`Self::read`].
    pub fn verify(&self, sealer: &BackupSealer) -> Result<BTreeSet<Key>, FormatError> {
        let mut damaged = BTreeSet::new();
        let on_page = |page: Vec<StoredValue>| {
            damaged.extend(page.into_iter().filter(|value| sealer.is_damaged_record(value)).map(|value| value.key));
            Ok::<_, FormatError>(())
        };
        self.read(|hash, encrypted_hash| sealer.is_authentic(hash, encrypted_hash), on_page)?;
        Ok(damaged)
    }
}
