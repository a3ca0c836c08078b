//! Runs the journal of one process on either store, and uploads its files.

use std::io;
use std::sync::Arc;
use std::time::Duration;

use postern_config::BackupSettings;
use postern_platform::telemetry::format_error_chain;
use tokio::sync::Mutex;
use tokio::time::{sleep, timeout};
use url::Url;

use super::bucket::{Bucket, BucketError};
use super::disk::BackupDisk;
use super::export::BackupSource;
use super::follower::Follower;
use super::health::BackupHealth;
use super::journal::Journal;

/// How often new journal entries are uploaded.
const UPLOAD_INTERVAL: Duration = Duration::from_mins(1);

/// How long a process that is about to exit waits for the upload.
const LAST_UPLOAD_TIMEOUT: Duration = Duration::from_secs(10);

pub(super) struct Recorder {
    origin: Origin,
    disk: BackupDisk,
    bucket: Option<Url>,
    health: Arc<BackupHealth>,
    /// Uploads take turns, so that a shorter copy of a file never replaces a longer one.
    upload: Mutex<Upload>,
}

/// Where the commits come from.
enum Origin {
    Embedded(Journal),
    Redis(Box<Mutex<Follower>>),
}

#[derive(Default)]
struct Upload {
    is_allowed: bool,
    /// The number of the last commit that the bucket is known to have.
    last_commit: Option<u64>,
}

impl Recorder {
    /// Starts the journal. It has every change from now on.
    pub async fn start(
        settings: &BackupSettings,
        source: &BackupSource,
        health: Arc<BackupHealth>,
    ) -> io::Result<Self> {
        let BackupSource { service, store, .. } = source;
        let disk = BackupDisk::new(settings);

        let origin = if store.is_shared() {
            let mut follower = Follower::new(source.clone(), disk.clone(), Arc::clone(&health));
            // After a failure, the follower tries again when it runs or finishes.
            _ = follower.catch_up().await;
            Origin::Redis(Box::new(Mutex::new(follower)))
        } else {
            let history = service.history().await.map_err(io::Error::other)?;
            let journal =
                Journal::start(disk.clone(), service.backup_sealer(), history, Arc::clone(&health.backup_due))?;
            store.record_changes(Box::new(journal.clone()));
            *health.coverage.lock() = Some(journal.coverage.clone());
            Origin::Embedded(journal)
        };
        Ok(Self { origin, disk, bucket: settings.bucket.clone(), health, upload: Mutex::default() })
    }

    /// Copies and uploads new commits until it is cancelled.
    pub async fn run(&self) {
        let upload = async {
            loop {
                sleep(UPLOAD_INTERVAL).await;
                _ = self.upload_new().await;
            }
        };
        tokio::join!(self.follow(true), upload);
    }

    /// Copies the commits of Redis until it is cancelled. `has_poll` says whether this process polls the store.
    pub async fn follow(&self, has_poll: bool) {
        if let Origin::Redis(follower) = &self.origin {
            follower.lock().await.run(has_poll).await;
        }
    }

    /// Writes all commits so far to the disk.
    pub async fn flush(&self) -> io::Result<()> {
        match &self.origin {
            Origin::Embedded(journal) => journal.flush().await,
            Origin::Redis(follower) => follower.lock().await.finish().await?,
        }
        self.health.failures().journal.map_or(Ok(()), |failure| Err(io::Error::other(failure)))
    }

    /// Lets uploads begin. A portal first compares the bucket with the store, because its new files could hide those
    /// that show a loss.
    pub async fn allow_uploads(&self) {
        self.upload.lock().await.is_allowed = true;
    }

    /// Uploads every journal file that the bucket lacks, also those of earlier processes. Returns their number.
    pub async fn upload_all(&self) -> Result<usize, BucketError> {
        self.upload.lock().await.last_commit = None;
        self.upload_new().await
    }

    /// Uploads the commits since the last upload, before the process exits.
    pub async fn upload_last(&self) -> io::Result<()> {
        let uploaded = timeout(LAST_UPLOAD_TIMEOUT, self.upload_new()).await;
        let uploaded = uploaded.map_err(|_| io::Error::other("backup.bucket does not answer in time"))?;
        uploaded.map(drop).map_err(|error| io::Error::other(format!("backup.bucket: {}", format_error_chain(&error))))
    }

    async fn upload_new(&self) -> Result<usize, BucketError> {
        let mut upload = self.upload.lock().await;
        let last_commit = self.health.coverage().map(|coverage| coverage.last());
        let is_due = upload.is_allowed && (upload.last_commit.is_none() || upload.last_commit != last_commit);
        let Some(url) = self.bucket.as_ref().filter(|_| is_due) else { return Ok(0) };

        let uploaded = async { Bucket::open(url)?.copy_journal(&self.disk.dir).await }.await;
        let failure = uploaded.as_ref().err().map(|error| format_error_chain(error));
        match &failure {
            Some(error) => tracing::error!(error, "cannot upload backups to {url} (backup.bucket)"),
            None => upload.last_commit = last_commit,
        }
        *self.health.journal_upload_failure.lock() = failure;
        uploaded
    }
}
