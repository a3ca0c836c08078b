//! Detects whether a backup or a journal file contains changes that are missing from the store.

use std::fmt;
use std::io;
use std::path::Path;

use postern_backup::{BackupSealer, Comparison, Divergence, History, is_change};
use postern_core::model::Timestamp;
use postern_core::port::{Clock as _, Store};
use postern_platform::SystemClock;
use postern_platform::shell;
use postern_store::Change;
use tokio::task::spawn_blocking;
use url::Url;

use super::backup::Backup;
use super::files::{is_journal, is_same_lineage};
use super::format::FormatError;
use super::journal::JournalReader;

/// The finding that a backup or journal file contains changes that the store lacks. Its `Display` text tells the
/// operator what to do. That text is saved in the store, so the advice must still be safe to follow much later.
#[derive(Debug, thiserror::Error)]
pub struct DataLoss {
    /// The file that contains the changes: a local path, or a file name in `bucket`.
    pub(super) file: String,
    pub(super) bucket: Option<Url>,
    /// Whether the store was emptied and has started again as a new portal, rather than going back to older data.
    pub(super) is_emptied: bool,
    pub(super) ends_at: Timestamp,
}

impl fmt::Display for DataLoss {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { file, bucket, is_emptied, ends_at } = self;
        let verdict = if *is_emptied {
            "the store was emptied, so sign-ups and scheduled backups have stopped"
        } else {
            "the store went back to older data, so revoked access may work again"
        };
        let argument = shell::quote(file);
        let download = bucket.as_ref().map_or_default(|bucket| format!("download {bucket}, "));
        write!(
            f,
            "{verdict}: it lacks changes that were saved up to {ends_at}. A copy of the portal that shares the backups \
             can also cause this. To get the changes back, {download}stop the portal and run `postern restore \
             {argument} --replace`. If the store may have newer changes, that command lists those that it knows, and \
             asks for --discard-newer. To continue without the lost changes, first revoke again any access that they \
             had revoked, and then run `postern accept-loss`. Decide soon, because a backup bucket deletes old files"
        )
    }
}

/// Compares backups and journal files with one state of a store. A file that is unreadable or fails authentication
/// never counts as evidence of a loss.
pub(super) struct LossDetector<'a> {
    pub store: &'a dyn Store,
    /// The public store ID, once the store is open.
    pub identity: Option<&'a str>,
    pub history: History,
    pub sealer: BackupSealer,
    /// The ways in which a file's history must differ from the store's history for the file to count as a possible
    /// loss, such as being ahead of the store. Other files are ignored.
    pub divergences: &'static [Divergence],
    /// The histories of the backups that were compared and contained no lost changes. Earlier files in those histories
    /// need not be compared.
    pub unchanged: Vec<History>,
}

impl LossDetector<'_> {
    /// Compares the files in order, and returns the first loss that is found.
    pub async fn find(&mut self, paths: Vec<&Path>) -> io::Result<Option<DataLoss>> {
        for path in paths {
            if let Some(loss) = self.compare(path, path).await? {
                return Ok(Some(loss));
            }
        }
        Ok(None)
    }

    /// Compares the file at `path` with the store. `name` is the file's original name, which differs from `path` if the
    /// file was downloaded from a bucket.
    pub async fn compare(&mut self, name: &Path, path: &Path) -> io::Result<Option<DataLoss>> {
        let found =
            if is_journal(name) { self.compare_journal(path).await? } else { self.compare_backup(path).await? };
        Ok(found.map(|(divergence, ends_at)| DataLoss {
            file: name.display().to_string(),
            bucket: None,
            is_emptied: divergence == Divergence::Unrelated,
            ends_at,
        }))
    }

    async fn compare_journal(&self, path: &Path) -> io::Result<Option<(Divergence, Timestamp)>> {
        let path = path.to_owned();
        let history = self.history.clone();
        let sealer = self.sealer.clone();
        let found = spawn_blocking(move || last_change_outside(&path, &history, &sealer)).await?;
        let Some((file, at)) = found else { return Ok(None) };

        // If the store's checkpoints are damaged, its own journal looks unrelated. Recognise that journal by its commit
        // numbers, so that it is not reported as a loss.
        let is_own =
            file.position.zip(self.history.position).is_some_and(|(theirs, ours)| is_same_lineage(theirs, ours));
        let divergence = self.divergence_of(&file).filter(|divergence| *divergence != Divergence::Unrelated || !is_own);
        Ok(divergence.map(|divergence| (divergence, at)))
    }

    async fn compare_backup(&mut self, path: &Path) -> io::Result<Option<(Divergence, Timestamp)>> {
        let Some(backup) = Backup::open(path).ok().filter(|backup| !backup.header.is_opaque()) else { return Ok(None) };
        let path = path.to_owned();
        let Some((history, at)) = spawn_blocking(move || Backup::read_history(&path)).await? else { return Ok(None) };
        let Some(mut divergence) = self.divergence_of(&history) else { return Ok(None) };
        // A backup with the store's identity is related even if they share no checkpoint, because the store may have
        // gone back to a state from before the first checkpoint.
        if divergence == Divergence::Unrelated && self.identity == Some(&backup.header.identity) {
            divergence = Divergence::Parted;
        }

        let sealer = self.sealer.clone();
        let Ok(comparison) = spawn_blocking(move || read_backup(&backup, &sealer)).await? else { return Ok(None) };
        if comparison.finish(self.store, divergence).await.map_err(io::Error::other)? {
            return Ok(Some((divergence, at)));
        }
        self.unchanged.push(history);
        Ok(None)
    }

    fn divergence_of(&self, file: &History) -> Option<Divergence> {
        if self.unchanged.iter().any(|later| later.descends_from(file)) {
            return None;
        }
        self.history.divergence_of(file).filter(|divergence| self.divergences.contains(divergence))
    }
}

fn read_backup(backup: &Backup, sealer: &BackupSealer) -> Result<Comparison, FormatError> {
    let mut comparison = Comparison::new(sealer.clone(), SystemClock.now());
    let on_page = |page: Vec<_>| {
        comparison.add(&page);
        Ok::<_, FormatError>(())
    };
    backup.read(|hash, encrypted_hash| sealer.is_authentic(hash, encrypted_hash), on_page)?;
    Ok(comparison)
}

/// Looks in a journal file for changes that are not part of `history`. Returns the file's own history and the time of
/// the last such change, or `None` if there is none.
fn last_change_outside(path: &Path, history: &History, sealer: &BackupSealer) -> Option<(History, Timestamp)> {
    let counts = |change: &Change| match change {
        Change::Written { key, value, .. } => is_change(key, value, sealer),
        Change::Deleted(key) => is_change(key, &[], sealer),
        Change::Appended(_) => false,
    };

    let mut reader = JournalReader::open(path).ok()?;
    let mut changed_at = None;
    while let Ok(Some(entry)) = reader.next(|hash, encrypted_hash| sealer.is_authentic(hash, encrypted_hash)) {
        if !history.descends_from(&reader.history) && entry.changes.iter().any(counts) {
            changed_at = Some(entry.at);
        }
    }
    Some((reader.history, changed_at?))
}
