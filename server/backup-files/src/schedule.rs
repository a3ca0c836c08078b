//! Scheduled online backups and journaling.

use std::io;
use std::path::{Path, PathBuf};
use std::time::Duration;

use futures::future::BoxFuture;
use postern_config::BackupSettings;
use postern_core::port::Clock as _;
use postern_platform::SystemClock;
use postern_platform::telemetry::{format_error_chain, metrics};
use postern_store::OpenStore;
use url::Url;

use super::bucket::Bucket;
use super::export::BackupSource;
use super::files::{BackupFile, create_private_dir, newest_backup, prune};
use super::format::read_header;
use super::journal::{Journal, JournalCoverage};

/// How often to check whether a backup is due, and to retry a failed one.
const POLL_INTERVAL: Duration = Duration::from_mins(10);

/// Runs scheduled backups, if enabled.
pub struct BackupSchedule {
    settings: Option<BackupSettings>,
    source: BackupSource,
    /// The range of journaled commits; `None` with Redis, which has no journal.
    coverage: Option<JournalCoverage>,
}

impl BackupSchedule {
    /// Creates the scheduler and, if backups are enabled, starts the journal.
    ///
    /// # Errors
    ///
    /// Fails if the journal cannot be started.
    pub fn new(settings: Option<BackupSettings>, store: &OpenStore, source: BackupSource) -> io::Result<Self> {
        let coverage = settings.as_ref().zip(store.last_commit()).map(|(settings, last)| {
            let (journal, coverage) = Journal::start(&settings.dir, source.maintenance.backup_sealer(), last)?;
            store.record_changes(Box::new(journal));
            Ok::<_, io::Error>(coverage)
        });
        let coverage = coverage.transpose()?;
        Ok(Self { settings, source, coverage })
    }

    /// Runs the backup loop until cancelled.
    pub fn run(self) -> BoxFuture<'static, ()> {
        Box::pin(async move {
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
                    Self::upload(bucket, &settings.dir).await;
                }
                tokio::time::sleep(wait.min(POLL_INTERVAL)).await;
            }
        })
    }

    async fn upload(bucket: &Url, dir: &Path) {
        let copied = async { Bucket::open(bucket)?.copy(dir).await };
        match copied.await {
            Ok(files) => {
                if files > 0 {
                    tracing::info!(files, "backups copied");
                }
                metrics::set(metrics::LAST_UPLOAD, SystemClock.now().unix_secs());
            }
            Err(error) => {
                let error = format_error_chain(&error);
                tracing::error!(error, "cannot upload backups to {bucket} (backup.bucket)");
            }
        }
    }

    /// Returns the time until the next backup is due, and updates the last-backup metric.
    fn time_until_due(&self, settings: &BackupSettings) -> io::Result<Duration> {
        create_private_dir(&settings.dir)?;
        let Some((newest, age)) = newest_backup(&settings.dir) else { return Ok(Duration::ZERO) };
        metrics::set(metrics::LAST_BACKUP, (SystemClock.now() - age).unix_secs());
        let header = read_header(&newest).ok();
        if header.as_ref().is_some_and(|header| header.identity != self.source.maintenance.store_identity()) {
            let message = "contains backups of another portal; use a separate directory for each portal, or move them";
            return Err(io::Error::other(format!("{} {message}", settings.dir.display())));
        }
        let covers_backup =
            |coverage: &JournalCoverage| header.as_ref().is_some_and(|header| coverage.covers_changes_since(header));
        // After a journal gap, point-in-time recovery requires a new backup.
        let is_due = !self.coverage.as_ref().is_none_or(covers_backup);
        Ok(if is_due { Duration::ZERO } else { settings.interval.saturating_sub(age) })
    }

    async fn back_up(&self, settings: &BackupSettings) -> io::Result<PathBuf> {
        let mut file = BackupFile::create(&settings.dir, SystemClock.now())?;
        let contents = super::export::write_file(&self.source, &mut file, false).await?;
        let path = file.finish()?;
        metrics::set(metrics::LAST_BACKUP, SystemClock.now().unix_secs());
        for (id, count) in contents.by_master_key {
            ::metrics::gauge!(metrics::SEALED_RECORDS, "master_key" => id).set(metrics::to_f64(count));
        }
        prune(&settings.dir, settings.retention, &path)?;
        Ok(path)
    }
}
