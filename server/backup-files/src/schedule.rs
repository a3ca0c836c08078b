//! Scheduled online backups and journaling.

use std::collections::BTreeSet;
use std::io;
use std::path::PathBuf;
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use futures::FutureExt as _;
use futures::future::{BoxFuture, pending, select};
use postern_backup::{BackupSealer, BackupStep};
use postern_config::BackupSettings;
use postern_core::engine::History;
use postern_core::metrics::best_effort;
use postern_core::port::{Cause, Clock as _, Key};
use postern_maintenance::STORE_VERSION;
use postern_platform::SystemClock;
use postern_platform::telemetry::{format_error_chain, metrics};
use postern_store::check_no_instances;
use tokio::task::spawn_blocking;
use tokio::time::timeout;
use url::Url;

use super::backup::Backup;
use super::bucket::{Bucket, BucketError};
use super::catalog::BackupCatalog;
use super::directory::BackupDirectory;
use super::disk::BackupDisk;
use super::export::{BackupSource, write_backup};
use super::files::{BackupFile, create_dir_for_service, remove_old_partial_files};
use super::health::{BackupFailures, BackupHealth};
use super::recorder::Recorder;
use super::retention::prune;

/// How often to check whether a backup is due, and to retry a failed one.
const POLL_INTERVAL: Duration = Duration::from_mins(10);

/// How often to try again while the bucket cannot be compared with the store, or while the store is marked as emptied.
const RETRY_INTERVAL: Duration = Duration::from_mins(1);

/// Makes the scheduled backups of one process, and keeps its journal.
pub struct BackupSchedule {
    settings: BackupSettings,
    source: BackupSource,
    directory: BackupDirectory,
    recorder: Recorder,
    health: Arc<BackupHealth>,
}

/// What one round of the schedule leaves for the next.
#[derive(Default)]
struct Progress {
    /// The last backup that this process has read back.
    verified: Option<PathBuf>,
    /// Whether old files are deleted. Only a portal does that, because a command may have other settings.
    prunes: bool,
}

impl BackupSchedule {
    /// Starts the journal, unless backups are turned off. Call this before the first change to the store.
    ///
    /// # Errors
    ///
    /// Fails if the journal's thread cannot be started. A directory that cannot be written is only reported to `health`.
    pub async fn start(
        settings: Option<&BackupSettings>,
        source: BackupSource,
        health: Arc<BackupHealth>,
    ) -> io::Result<Option<Self>> {
        let mut schedule = None;
        if let Some((settings, directory)) = settings.cloned().zip(source.directory.clone()) {
            let recorder = Recorder::start(&settings, &source, Arc::clone(&health)).await?;
            schedule = Some(Self { settings, source: source.clone(), directory, recorder, health });
        }

        // The store's file may have been copied or rolled back while it was closed. Redis logs this checkpoint itself.
        let BackupSource { service, store, .. } = source;
        if !store.is_shared() {
            service.add_checkpoint().await;
        }
        Ok(schedule)
    }

    /// Runs the journal and the backup loop until cancelled.
    pub fn run(self: Arc<Self>) -> BoxFuture<'static, ()> {
        Box::pin(async move {
            let backups = async {
                self.directory.scrub_journal(Some(&self.health)).await;
                let mut progress = Progress { prunes: true, verified: None };
                loop {
                    let wait = self.run_round(&mut progress).await;
                    self.record_outcome().await;
                    _ = timeout(wait, self.health.backup_due.notified()).await;
                }
            };
            tokio::join!(backups, self.recorder.run());
        })
    }

    /// Runs the journal while a command works, because Redis keeps only so many commits.
    pub async fn record_during<T>(&self, work: impl Future<Output = T>) -> T {
        let follow = self.recorder.follow(false).then(|()| pending());
        select(pin!(work), pin!(follow)).await.factor_first().0
    }

    /// Writes and uploads the rest of the journal. A portal calls this after its last change.
    ///
    /// # Errors
    ///
    /// Fails if the journal cannot be written or uploaded.
    pub fn finish(&self) -> BoxFuture<'_, io::Result<()>> {
        Box::pin(async move {
            let flushed = self.recorder.flush().await;
            flushed.and(self.recorder.upload_last().await)
        })
    }

    /// Like [`Self::finish`], for a command. If no backup leads to the command's journal, as after a restore, and no
    /// portal is running that would make one, this also makes a backup.
    ///
    /// # Errors
    ///
    /// Fails if a restore would lack the command's changes.
    pub async fn finish_command(&self) -> io::Result<()> {
        self.recorder.flush().await?;

        let BackupSource { service, store, .. } = &self.source;
        let is_alone = !store.is_shared() || check_no_instances(service.store()).await.is_ok();
        if is_alone && !self.has_restorable_backup().await? {
            self.run_round(&mut Progress::default()).await;
            let BackupFailures { backup, upload, .. } = self.health.failures();
            if let Some(failure) = backup.or(upload) {
                return Err(io::Error::other(failure));
            }
        }

        self.recorder.allow_uploads().await;
        self.finish().await
    }

    async fn has_restorable_backup(&self) -> io::Result<bool> {
        let catalog = self.directory.catalog().await?;
        let history = self.directory.history().await?;
        let newest = catalog.newest_of(self.source.service.store_identity(), &history);
        let Some(newest) = newest.filter(|newest| self.is_continued(newest, &history)) else { return Ok(false) };
        // The backup may need a master key that has been removed.
        self.is_readable(newest.clone()).await
    }

    /// Compares the bucket with the store, makes a backup if one is due, and uploads the files. Returns how long to
    /// wait before the next round.
    async fn run_round(&self, progress: &mut Progress) -> Duration {
        let Self { settings, directory, .. } = self;
        let highest_uploaded = directory.comparison.compare_bucket().await;
        best_effort("comparison with backups", directory.comparison.compare_folder().await);
        let mut max_wait = RETRY_INTERVAL;
        // The files of an emptied store would be a second history in the bucket, which a restore could mistake for the
        // real one. They can exist if the bucket was out of reach at the start.
        let is_emptied = self.source.store.check_loss().await.is_ok_and(|loss| loss.is_some_and(|it| it.is_emptied));
        if highest_uploaded.is_ok() && !is_emptied {
            self.recorder.allow_uploads().await;
            max_wait = POLL_INTERVAL;
        }

        let outcome = match directory.catalog().await {
            // Skip the backup without counting it as failed, because that failure would still be reported after the
            // operator has accepted the loss.
            Ok(_) if is_emptied => {
                tracing::error!("an emptied store is not backed up: run `postern doctor`");
                Ok(RETRY_INTERVAL)
            }
            Ok(catalog) => {
                // Number the backup higher than any in the bucket too, because an operator who downloads a single
                // backup picks the one with the highest number.
                let after = catalog.highest_number().max(*highest_uploaded.as_ref().unwrap_or(&0));
                self.back_up_if_due(&catalog, after, progress).await
            }
            Err(error) => Err(error),
        };
        self.health.failures.lock().backup = outcome.as_ref().err().map(ToString::to_string);
        let wait = outcome.unwrap_or_else(|error| {
            tracing::error!(%error, retry_minutes = POLL_INTERVAL.as_secs() / 60, "backup failed (backup.dir)");
            POLL_INTERVAL
        });

        if let Some(url) = settings.bucket.as_ref().filter(|_| !is_emptied) {
            // Upload only if the comparison with the bucket succeeded. Otherwise the new files would hide the ones that
            // have not been compared yet. A local backup hides nothing until it is uploaded.
            let copied = async {
                let backups = highest_uploaded.and_then(|_| Bucket::open(url))?.copy(&settings.dir).await;
                // The recorder reports a failure of its own upload.
                let journals = self.recorder.upload_all().await.unwrap_or(0);
                Ok(backups? + journals)
            };
            self.report_upload(url, copied.await);
        }
        wait.min(max_wait)
    }

    /// Makes a backup if one is due, and returns how long to wait before checking again. `after` is the highest backup
    /// number in the directory and the bucket.
    async fn back_up_if_due(
        &self,
        catalog: &BackupCatalog,
        after: u64,
        progress: &mut Progress,
    ) -> io::Result<Duration> {
        create_dir_for_service(&self.settings.dir)?;
        let wait = self.time_until_due(catalog, &mut progress.verified).await?;
        if !wait.is_zero() {
            return Ok(wait);
        }

        let path = match self.back_up(after).await {
            Err(error) if error.kind() == io::ErrorKind::StorageFull && progress.prunes => {
                self.prune().await?;
                self.back_up(after).await?
            }
            result => result?,
        };
        if progress.prunes {
            self.prune().await?;
        }
        tracing::info!(path = %path.display(), "backup made");
        progress.verified = Some(path);
        Ok(POLL_INTERVAL)
    }

    /// Records in the store whether the last backup and upload succeeded, so that administrators are alerted once
    /// backups have been failing for a day.
    async fn record_outcome(&self) {
        let service = &self.source.service;
        let recorded = match self.health.failures() {
            BackupFailures { backup: Some(_), .. } | BackupFailures { journal: Some(_), .. } => {
                service.record_backup_failure(BackupStep::Write).await
            }
            BackupFailures { upload: Some(_), .. } => service.record_backup_failure(BackupStep::Upload).await,
            BackupFailures { .. } => service.record_backup_success().await,
        };
        best_effort("backup alert", recorded);
    }

    fn report_upload(&self, bucket: &Url, copied: Result<usize, BucketError>) {
        match copied {
            Ok(files) => {
                self.health.failures.lock().upload = None;
                if files > 0 {
                    tracing::info!(files, "backups copied");
                }

                metrics::set(metrics::LAST_UPLOAD, SystemClock.now().unix_secs());
            }
            Err(error) => {
                let error = format_error_chain(&error);
                self.health.failures.lock().upload = Some(error.clone());
                tracing::error!(error, "cannot upload backups to {bucket} (backup.bucket)");
            }
        }
    }

    /// Returns the time until the next backup is due, and updates the last-backup metric. `verified` is the last backup
    /// that this process has read back.
    async fn time_until_due(&self, catalog: &BackupCatalog, verified: &mut Option<PathBuf>) -> io::Result<Duration> {
        let service = &self.source.service;
        let history = service.history().await.map_err(io::Error::other)?;
        let Some(newest) = catalog.newest_of(service.store_identity(), &history).cloned() else {
            return Ok(Duration::ZERO);
        };
        let Some(age) = newest.age(SystemClock.now()) else { return Ok(Duration::ZERO) };

        if verified.as_ref() != Some(&newest.path) && !self.is_readable(newest.clone()).await? {
            return Ok(Duration::ZERO);
        }
        *verified = Some(newest.path.clone());
        metrics::set(metrics::LAST_BACKUP, newest.header.created_at.unix_secs());

        Ok(if self.is_continued(&newest, &history) {
            self.settings.interval.saturating_sub(age)
        } else {
            Duration::ZERO
        })
    }

    /// Returns whether the journal leads from `backup` to the store's current state. It does not after an upgrade, a
    /// restore, an accepted loss or a gap in the journal, so a new backup is then due at once.
    fn is_continued(&self, Backup { header, .. }: &Backup, history: &History) -> bool {
        let later = header.checkpoint.and_then(|id| history.checkpoints_after(id)).unwrap_or_default();
        header.store_version == STORE_VERSION
            && later.iter().all(|checkpoint| checkpoint.cause == Cause::Routine)
            && self.health.coverage().is_none_or(|coverage| coverage.covers_changes_since(header))
    }

    async fn is_readable(&self, backup: Backup) -> io::Result<bool> {
        let sealer = self.source.service.backup_sealer();
        Ok(spawn_blocking(move || verify(&backup, &sealer).is_some()).await?)
    }

    async fn back_up(&self, after: u64) -> io::Result<PathBuf> {
        let settings = &self.settings;
        let disk = BackupDisk::new(settings);
        disk.check_room()?;
        let mut file = BackupFile::create_scheduled(&settings.dir, SystemClock.now())?;
        let append = |chunk: &[u8]| file.append(chunk).and_then(|()| disk.check_room());
        let contents = write_backup(&self.source, after, false, append).await?;
        let path = spawn_blocking(|| file.finish()).await??;

        metrics::set(metrics::LAST_BACKUP, SystemClock.now().unix_secs());
        for (id, count) in contents.by_master_key {
            ::metrics::gauge!(metrics::SEALED_RECORDS, "master_key" => id).set(metrics::to_f64(count));
        }
        Ok(path)
    }

    async fn prune(&self) -> io::Result<()> {
        remove_old_partial_files(&self.settings.dir)?;
        let (ancestors, _) = self.directory.partition_files().await?;
        let settings = self.settings.clone();
        let sealer = self.source.service.backup_sealer();
        spawn_blocking(move || prune(&ancestors, &settings, |backup| verify(backup, &sealer))).await?
    }
}

/// Like [`Backup::verify`], but logs what is wrong.
fn verify(backup: &Backup, sealer: &BackupSealer) -> Option<BTreeSet<Key>> {
    let path = backup.path.display();
    let verdict = backup.verify(sealer);
    match &verdict {
        Ok(damaged) if damaged.is_empty() => {}
        Ok(damaged) => {
            tracing::warn!(%path, records = damaged.len(), "backup has damaged records: run `postern doctor`");
        }
        Err(error) => tracing::error!(%path, %error, "backup cannot be read"),
    }
    verdict.ok()
}
