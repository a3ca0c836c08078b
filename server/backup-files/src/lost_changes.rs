//! Collects the changes that exist in backups and journal files but are missing from the store. `postern accept-loss`
//! lists them, so that the operator sees what they are giving up.

use std::io;
use std::path::Path;

use postern_backup::{BackupSealer, LostChanges};
use postern_core::engine::History;
use postern_core::port::{Content, LoadedRecord, Revision, StoredValue};
use postern_store::Change;
use tokio::task::spawn_blocking;

use super::backup::Backup;
use super::bucket::{Bucket, BucketError};
use super::directory::BackupDirectory;
use super::files::{is_journal, is_named_after};
use super::format::FormatError;
use super::journal::JournalReader;

impl BackupDirectory {
    /// Collects the changes from the files that are outside of the store's history, both in this directory and in
    /// the bucket. Also returns an error message for each file or bucket that could not be read.
    ///
    /// # Errors
    ///
    /// Fails if the directory cannot be read.
    pub async fn read_other_histories(&self) -> io::Result<(LostChanges, Vec<String>)> {
        let catalog = self.catalog().await?;
        let history = self.history().await?;
        let sealer = self.service.backup_sealer();
        let mut collector = Collector {
            changes: LostChanges::new(sealer.clone()),
            sealer,
            covered: vec![history.clone()],
            problems: Vec::new(),
        };

        for path in catalog.files_outside(&history) {
            collector = collector.read(path, path).await?;
        }

        if let Some(url) = &self.comparison.settings.bucket {
            let listed = async {
                let bucket = Bucket::open(url)?;
                let remote = bucket.list_in_time().await?;
                let names = bucket.files_outside(&remote, &history, &self.path, |_| true).await?;
                Ok::<_, BucketError>((names.into_iter().cloned().collect(), bucket))
            };
            match listed.await {
                Ok((names, bucket)) => collector = collector.download(&bucket, names, &self.path).await?,
                Err(error) => collector.problems.push(format!("{url}: {error}")),
            }
        }
        Ok((collector.changes, collector.problems))
    }
}

struct Collector {
    sealer: BackupSealer,
    changes: LostChanges,
    /// The histories of the store and of the backups that were already read. An earlier backup in one of these
    /// histories adds no changes, so it is skipped.
    covered: Vec<History>,
    problems: Vec<String>,
}

impl Collector {
    async fn download(mut self, bucket: &Bucket, names: Vec<String>, dir: &Path) -> io::Result<Self> {
        for name in names {
            if self.covered.iter().any(|history| is_named_after(&name, history)) {
                continue;
            }
            match bucket.download(&name, None, dir).await {
                Ok(copy) => self = self.read(Path::new(&name), copy.path()).await?,
                Err(error) => self.problems.push(error.to_string()),
            }
        }
        Ok(self)
    }

    /// Adds the changes from the file at `path`. `name` is the file's original name, which differs from `path` if the
    /// file was downloaded from a bucket.
    async fn read(mut self, name: &Path, path: &Path) -> io::Result<Self> {
        let name = name.to_owned();
        let path = path.to_owned();

        let task = spawn_blocking(move || {
            let result = if is_journal(&name) { self.read_journal(&path) } else { self.read_backup(&path) };
            if let Err(error) = result {
                self.problems.push(format!("{}: {error}", name.display()));
            }
            self
        });
        Ok(task.await?)
    }

    fn read_journal(&mut self, path: &Path) -> Result<(), FormatError> {
        let mut reader = JournalReader::open(path)?;
        while let Some(entry) = reader.next(|hash, sealed| self.sealer.is_authentic(hash, sealed))? {
            for change in entry.changes {
                let Change::Written { key, value, expires_at } = change else { continue };
                let record = LoadedRecord { value: value.into_vec(), revision: Revision(0) };
                self.changes.add(&StoredValue { key, content: Content::Record(record, expires_at) });
            }
        }
        Ok(())
    }

    fn read_backup(&mut self, path: &Path) -> Result<(), FormatError> {
        let backup = Backup::open(path)?;
        let is_covered = backup.end.is_some_and(|end| self.covered.iter().any(|history| history.contains(end)));
        if is_covered || backup.header.is_opaque() {
            return Ok(());
        }

        let on_page = |page: Vec<StoredValue>| {
            for value in &page {
                self.changes.add(value);
            }
            Ok::<_, FormatError>(())
        };
        backup.read(|hash, sealed| self.sealer.is_authentic(hash, sealed), on_page)?;

        self.covered.extend(Backup::read_history(path).map(|(history, _)| history));
        Ok(())
    }
}
