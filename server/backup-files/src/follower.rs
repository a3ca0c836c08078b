//! Copies the commits that any process makes on Redis into this process's journal files.

use std::io;
use std::sync::Arc;
use std::time::Duration;

use postern_core::engine::History;
use postern_core::port::Clock as _;
use postern_platform::SystemClock;
use postern_store::{JournalFeed, JournalPage, JournaledCommit};
use tokio::task::spawn_blocking;
use tokio::time::sleep;

use super::disk::BackupDisk;
use super::export::BackupSource;
use super::files::is_same_lineage;
use super::health::BackupHealth;
use super::journal::{Entry, Journal, list_journals};

/// The pause between two reads while there are new commits, or while Redis is unavailable.
const PAUSE: Duration = Duration::from_millis(250);

pub(crate) struct Follower {
    source: BackupSource,
    disk: BackupDisk,
    health: Arc<BackupHealth>,
    /// `None` until Redis has answered, and again whenever the files cannot simply be continued.
    cursor: Option<Cursor>,
}

struct Cursor {
    feed: JournalFeed,
    journal: Journal,
    /// The number of the last commit that was copied.
    copied: u64,
    /// The newest checkpoint of the store when its history was last known to contain the copied commits.
    checkpoint: Option<u128>,
}

impl Follower {
    pub const fn new(source: BackupSource, disk: BackupDisk, health: Arc<BackupHealth>) -> Self {
        Self { source, disk, health, cursor: None }
    }

    /// Copies new commits until it is cancelled, which loses none.
    pub async fn run(&mut self, has_poll: bool) {
        loop {
            let copied = self.cursor.as_ref().map(|cursor| cursor.copied);
            match (self.catch_up().await, &mut self.cursor) {
                (Ok(()), Some(cursor)) if has_poll && copied == Some(cursor.copied) => {
                    cursor.feed.wait_for_commits().await;
                }
                (result, _) => {
                    // The health check reports an outage, and Redis keeps the commits meanwhile.
                    _ = result.inspect_err(|error| tracing::debug!(%error, "cannot read the journal from Redis"));
                    sleep(PAUSE).await;
                }
            }
        }
    }

    /// Copies all commits so far, and waits until they are on the disk.
    pub async fn finish(&mut self) -> io::Result<()> {
        let result = self.catch_up().await;
        if let Some(cursor) = &self.cursor {
            cursor.journal.flush().await;
        }
        result
    }

    /// Queues all commits so far for the journal's writer.
    pub async fn catch_up(&mut self) -> io::Result<()> {
        if let Some(cursor) = &mut self.cursor {
            let page = cursor.feed.read_confirmed(Some(cursor.copied)).await.map_err(io::Error::other)?;
            if cursor.copy_from(page, &self.source).await? {
                return Ok(());
            }
            tracing::warn!("the journal cannot be continued, because Redis no longer has its next commit or went back");
            cursor.journal.flush().await;
            self.cursor = None;
        }

        let (cursor, page) = self.resume().await?;
        *self.health.coverage.lock() = Some(cursor.journal.coverage.clone());
        // If commits are missing, only a new backup has them.
        self.health.backup_due.notify_one();
        self.cursor.insert(cursor).copy_from(page, &self.source).await.map(drop)
    }

    /// Starts the journal where the files in the directory end, or as soon after that as Redis allows. Also returns the
    /// first commits to copy.
    async fn resume(&self) -> io::Result<(Cursor, JournalPage)> {
        let BackupSource { service, store, .. } = &self.source;
        let feed = store.journal_feed().await.map_err(io::Error::other)?.ok_or(io::ErrorKind::Unsupported)?;

        let (dir, sealer) = (self.disk.dir.clone(), service.backup_sealer());
        // The schedule reports a directory that cannot be read.
        let files = spawn_blocking(move || list_journals(&dir, &sealer)).await?.unwrap_or_default();
        let history = service.history().await.map_err(io::Error::other)?;
        let ends = files.iter().filter(|file| file.fits(&history)).filter_map(|file| file.end?.position);
        let copied = ends.filter(|end| history.position.is_some_and(|last| is_same_lineage(last, *end))).max();

        let page = feed.read_confirmed(copied).await.map_err(io::Error::other)?;
        let history = History::load_until(service.store(), Some(page.after), SystemClock.now()).await;
        let (disk, sealer, history) = (self.disk.clone(), service.backup_sealer(), history.map_err(io::Error::other)?);
        let backup_due = Arc::clone(&self.health.backup_due);
        let journal = spawn_blocking(move || Journal::start(disk, sealer, history, backup_due)).await??;
        Ok((Cursor { feed, journal, copied: page.after, checkpoint: page.checkpoint }, page))
    }
}

impl Cursor {
    /// Copies `page`, and the further commits that existed when it was read. Returns `false` if they do not continue
    /// the commits that were copied before.
    async fn copy_from(&mut self, mut page: JournalPage, source: &BackupSource) -> io::Result<bool> {
        let end = page.last;
        loop {
            if page.after != self.copied {
                return Ok(false);
            }
            // Equal numbers prove nothing, because Redis may have lost commits and then made as many new ones. It logs
            // a checkpoint before those.
            if page.checkpoint != self.checkpoint {
                let history = source.service.history().await.map_err(io::Error::other)?;
                if self.journal.point(self.copied).is_some_and(|point| !history.contains(point)) {
                    return Ok(false);
                }
                self.checkpoint = page.checkpoint;
            }

            for JournaledCommit { at, changes, .. } in page.commits {
                self.copied += 1;
                self.journal.add(Entry::new(at, self.copied, changes));
            }
            if self.copied >= end.min(page.last) {
                return Ok(true);
            }

            // Let the writer empty its queue, which drops commits when it is full.
            self.journal.flush().await;
            page = self.feed.read_confirmed(Some(self.copied)).await.map_err(io::Error::other)?;
        }
    }
}
