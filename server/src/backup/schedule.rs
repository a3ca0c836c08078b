//! Regular backups of the running portal into a folder, and the journal between them.

use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use postern_app::Services;
use postern_core::port::Clock as _;
use url::Url;

use super::bucket::Bucket;
use super::files::{BackupFile, clean_up, make_folder, newest_in};
use super::format::read_header;
use super::journal::{Journal, Recorded};
use crate::config::BackupSettings;
use crate::platform::SystemClock;
use crate::store::OpenStore;
use crate::telemetry::{metrics, with_causes};

/// How often it is checked whether a backup is due, and the pause after one that failed.
const CHECK: Duration = Duration::from_mins(10);

/// Makes backups of a portal, if that is configured.
pub struct BackupSchedule {
    settings: Option<BackupSettings>,
    portal: Arc<Services>,
    /// What the journal contains. Only the embedded store has one.
    recorded: Option<Recorded>,
}

impl BackupSchedule {
    /// Begins to record the changes of the store, if backups are configured.
    pub fn new(settings: Option<BackupSettings>, opened: &OpenStore, portal: Arc<Services>) -> io::Result<Self> {
        let recorded = settings.as_ref().zip(opened.last_commit()).map(|(settings, last)| {
            let (journal, recorded) = Journal::start(&settings.folder, portal.maintenance.backup_sealer(), last)?;
            opened.record_changes(Box::new(journal));
            Ok::<_, io::Error>(recorded)
        });
        let recorded = recorded.transpose()?;
        Ok(Self { settings, portal, recorded })
    }

    /// Makes backups until `stop`.
    pub async fn run(self, stop: impl Future<Output = ()>) {
        let Some(settings) = &self.settings else { return };
        let scheduled = async {
            loop {
                let outcome = match self.next_in(settings) {
                    Ok(Duration::ZERO) => self.back_up(settings).await.map(|path| {
                        tracing::info!(path = %path.display(), "backup made");
                        CHECK
                    }),
                    next => next,
                };
                let wait = outcome.unwrap_or_else(|error| {
                    tracing::error!(%error, retry_minutes = CHECK.as_secs() / 60, "backup failed (backup.dir)");
                    CHECK
                });
                if let Some(bucket) = &settings.bucket {
                    self.copy_to(bucket, &settings.folder).await;
                }
                tokio::time::sleep(wait.min(CHECK)).await;
            }
        };
        tokio::select! {
            () = scheduled => {}
            () = stop => {}
        }
    }

    async fn copy_to(&self, bucket: &Url, folder: &Path) {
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
    fn next_in(&self, settings: &BackupSettings) -> io::Result<Duration> {
        make_folder(&settings.folder)?;
        let Some((newest, age)) = newest_in(&settings.folder) else { return Ok(Duration::ZERO) };
        metrics::set(metrics::LAST_BACKUP, (SystemClock.now() - age).unix_secs());
        let header = read_header(&newest).ok();
        if header.as_ref().is_some_and(|header| header.identity != self.portal.maintenance.store_identity()) {
            let why = "has backups of another portal; give each portal a folder of its own, or move them away";
            return Err(io::Error::other(format!("{} {why}", settings.folder.display())));
        }
        let is_continued = |recorded: &Recorded| header.as_ref().is_some_and(|header| recorded.continues(header));
        // After a gap in the journal, only a new backup makes later moments restorable.
        let is_due = !self.recorded.as_ref().is_none_or(is_continued);
        Ok(if is_due { Duration::ZERO } else { settings.every.saturating_sub(age) })
    }

    async fn back_up(&self, settings: &BackupSettings) -> io::Result<PathBuf> {
        let mut file = BackupFile::create(&settings.folder, SystemClock.now())?;
        let contents = super::export::write_file(&self.portal, &mut file, false).await?;
        let path = file.finish()?;
        metrics::set(metrics::LAST_BACKUP, SystemClock.now().unix_secs());
        for (id, count) in contents.by_master_key {
            ::metrics::gauge!(metrics::SEALED_RECORDS, "master_key" => id).set(metrics::to_f64(count));
        }
        clean_up(&settings.folder, settings.keep, &path)?;
        Ok(path)
    }
}
