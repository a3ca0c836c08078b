//! Regular backups of the running portal into a folder, and the journal between them.

use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use postern_app::Services;
use postern_core::port::Clock as _;
use url::Url;

use super::bucket::Bucket;
use super::files::{BackupFile, create_folder, newest_in, prune};
use super::format::read_header;
use super::journal::{Journal, JournalCoverage};
use crate::config::BackupSettings;
use crate::platform::SystemClock;
use crate::store::OpenStore;
use crate::telemetry::{metrics, with_causes};

/// How often to check whether a backup is due, and to retry a failed one.
const POLL_INTERVAL: Duration = Duration::from_mins(10);

/// Makes backups of a portal, if that is configured.
pub struct BackupSchedule {
    settings: Option<BackupSettings>,
    services: Arc<Services>,
    /// What the journal contains. Only the embedded store has one.
    coverage: Option<JournalCoverage>,
}

impl BackupSchedule {
    /// Begins to record the changes of the store, if backups are configured.
    pub fn new(settings: Option<BackupSettings>, store: &OpenStore, services: Arc<Services>) -> io::Result<Self> {
        let coverage = settings.as_ref().zip(store.last_commit()).map(|(settings, last)| {
            let (journal, coverage) = Journal::start(&settings.folder, services.maintenance.backup_sealer(), last)?;
            store.record_changes(Box::new(journal));
            Ok::<_, io::Error>(coverage)
        });
        let coverage = coverage.transpose()?;
        Ok(Self { settings, services, coverage })
    }

    /// Makes backups whenever one is due.
    pub async fn run(self) {
        let Some(settings) = &self.settings else { return };
        loop {
            let outcome = match self.time_until_due(settings) {
                Ok(Duration::ZERO) => self.back_up(settings).await.map(|path| {
                    tracing::info!(path = %path.display(), "backup made");
                    POLL_INTERVAL
                }),
                next => next,
            };
            let wait = outcome.unwrap_or_else(|error| {
                tracing::error!(%error, retry_minutes = POLL_INTERVAL.as_secs() / 60, "backup failed (backup.dir)");
                POLL_INTERVAL
            });
            if let Some(bucket) = &settings.bucket {
                Self::upload(bucket, &settings.folder).await;
            }
            tokio::time::sleep(wait.min(POLL_INTERVAL)).await;
        }
    }

    async fn upload(bucket: &Url, folder: &Path) {
        let copied = async { Bucket::open(bucket)?.copy(folder).await };
        match copied.await {
            Ok(files) => {
                if files > 0 {
                    tracing::info!(files, "backups copied");
                }
                metrics::set(metrics::LAST_UPLOAD, SystemClock.now().unix_secs());
            }
            Err(error) => {
                let error = with_causes(&error);
                tracing::error!(error, "backups cannot be copied to {bucket} (backup.bucket)");
            }
        }
    }

    /// Returns the time until the next backup is due, and records when the last one was made.
    fn time_until_due(&self, settings: &BackupSettings) -> io::Result<Duration> {
        create_folder(&settings.folder)?;
        let Some((newest, age)) = newest_in(&settings.folder) else { return Ok(Duration::ZERO) };
        metrics::set(metrics::LAST_BACKUP, (SystemClock.now() - age).unix_secs());
        let header = read_header(&newest).ok();
        if header.as_ref().is_some_and(|header| header.identity != self.services.maintenance.store_identity()) {
            let message = "has backups of another portal; give each portal a folder of its own, or move them away";
            return Err(io::Error::other(format!("{} {message}", settings.folder.display())));
        }
        let covers_backup =
            |coverage: &JournalCoverage| header.as_ref().is_some_and(|header| coverage.continues(header));
        // After a gap in the journal, only a new backup makes later moments restorable.
        let is_due = !self.coverage.as_ref().is_none_or(covers_backup);
        Ok(if is_due { Duration::ZERO } else { settings.interval.saturating_sub(age) })
    }

    async fn back_up(&self, settings: &BackupSettings) -> io::Result<PathBuf> {
        let mut file = BackupFile::create(&settings.folder, SystemClock.now())?;
        let contents = super::export::write_file(&self.services, &mut file, false).await?;
        let path = file.finish()?;
        metrics::set(metrics::LAST_BACKUP, SystemClock.now().unix_secs());
        for (id, count) in contents.by_master_key {
            ::metrics::gauge!(metrics::SEALED_RECORDS, "master_key" => id).set(metrics::to_f64(count));
        }
        prune(&settings.folder, settings.retention, &path)?;
        Ok(path)
    }
}
