//! Opens the configured storage backend, and provides backend-specific session storage and garbage collection.

use std::os::unix::fs::{MetadataExt as _, lchown};
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use futures::future::BoxFuture;
use nix::unistd::Uid;
use postern_core::model::{Secret, Timestamp};
use postern_core::port::{Clock, IndexRange, Key, SessionRecords, Store, StoreError, StoreMemory, StoreStatus};

use super::embedded::{ChangeLog, EmbeddedStore};
use super::error::OpenError;
use super::marker::marker_path;
use super::redis::{JournalFeed, Poll, RawRedis, RedisSessionRecords, RedisSettings, RedisStore, Rollback, unusable};
use super::timed::{TimedSessionRecords, TimedStore};

/// How often the embedded store removes expired rows and flushes deferred writes.
const SWEEP_INTERVAL: Duration = Duration::from_mins(1);

/// The number of consecutive sweeps without a write after which the store counts as idle.
const IDLE_SWEEPS: u32 = 5;

/// The minimum number of sweeps between two compactions.
const COOLDOWN_SWEEPS: u32 = 6 * 60;

/// How often to check whether the database file was deleted or replaced.
const FILE_CHECK_INTERVAL: Duration = Duration::from_secs(1);

/// An open embedded or Redis store.
#[derive(Clone)]
pub struct OpenStore {
    adapter: Adapter,
    /// The same store as `adapter`, as a trait object. If metrics are enabled, it is wrapped in a `TimedStore`.
    store: Arc<dyn Store>,
}

#[derive(Clone)]
enum Adapter {
    Embedded(Arc<EmbeddedStore>),
    Redis(Arc<RedisStore>),
}

/// Which store to open.
#[derive(Clone, Copy, Debug)]
pub struct StoreConfig<'a> {
    /// The data directory. It contains the embedded store's file, and the file `store-id`, which is used with Redis
    /// too.
    pub data_dir: &'a Path,
    /// The URL of Redis, or `None` to use the embedded store.
    pub redis_url: Option<&'a Secret<String>>,
    pub redis: &'a RedisSettings,
}

impl<'a> StoreConfig<'a> {
    /// Opens the configured store without retrying, for CLI commands.
    ///
    /// # Errors
    ///
    /// Fails if the file is locked or damaged, or Redis is unreachable or unsuitable.
    pub fn open(self) -> BoxFuture<'a, Result<OpenStore, OpenError>> {
        Box::pin(async move {
            let store = self.open_for_upgrade().await?;
            if let Adapter::Redis(redis) = &store.adapter {
                redis.check_key_names().await?;
            }
            Ok(store)
        })
    }

    /// Like [`open`](Self::open), but accepts a Redis whose keys have other names. Such a store looks empty.
    pub fn open_for_upgrade(self) -> BoxFuture<'a, Result<OpenStore, OpenError>> {
        Box::pin(self.open_with(RedisSettings { start_wait: Duration::ZERO, ..self.redis.clone() }))
    }

    /// Opens the configured store for serving: waits up to `redis.start_wait` for Redis, and checks its setup.
    ///
    /// # Errors
    ///
    /// Fails if the store cannot be [opened](Self::open) in that time, or Redis would refuse requests.
    pub fn open_with_retry(self) -> BoxFuture<'a, Result<OpenStore, OpenError>> {
        Box::pin(async move {
            let store = self.open_with(self.redis.clone()).await?;
            if let Adapter::Redis(redis) = &store.adapter {
                redis.check_key_names().await?;
                redis.check_setup().await?;
            }
            Ok(store)
        })
    }

    async fn open_with(self, redis: RedisSettings) -> Result<OpenStore, OpenError> {
        let Some(url) = self.redis_url else {
            let store = Arc::new(EmbeddedStore::open(self.data_dir)?);
            return Ok(OpenStore { store: store.clone(), adapter: Adapter::Embedded(store) });
        };
        let redis = Arc::new(RedisStore::open(url.expose(), redis).await?);
        redis.primaries.load_replicas().await.map_err(|error| unusable(error.into_reason()))?;
        Ok(OpenStore { store: redis.clone(), adapter: Adapter::Redis(redis) })
    }

    /// Whether several processes can use the store at the same time.
    pub fn is_shared(self) -> bool {
        self.redis_url.is_some()
    }

    /// Returns whether the store already exists. Always `true` for Redis.
    pub fn exists(self) -> bool {
        self.is_shared() || EmbeddedStore::path_in(self.data_dir).exists()
    }

    /// Gives the store's files the same owner as the data directory, after a command ran as root. Does not follow symlinks,
    /// to prevent privilege escalation.
    ///
    /// # Errors
    ///
    /// Fails if the directory cannot be inspected, or an owner cannot be changed.
    pub fn chown_files(self) -> std::io::Result<()> {
        if !Uid::effective().is_root() {
            return Ok(());
        }

        let owner = std::fs::metadata(self.data_dir)?;
        for path in [EmbeddedStore::path_in(self.data_dir), marker_path(self.data_dir)] {
            match std::fs::symlink_metadata(&path) {
                Ok(file) if (file.uid(), file.gid()) != (owner.uid(), owner.gid()) => {
                    lchown(&path, Some(owner.uid()), Some(owner.gid()))?;
                }
                _ => {}
            }
        }
        Ok(())
    }
}

impl OpenStore {
    /// Adds a decorator that records the duration of every operation.
    #[must_use]
    pub fn with_metrics(self) -> Self {
        Self { store: Arc::new(TimedStore::new(self.store)), ..self }
    }

    pub fn store(&self) -> Arc<dyn Store> {
        Arc::clone(&self.store)
    }

    /// Returns plain access to Redis, or `None` for the embedded store.
    pub fn raw_redis(&self) -> Option<RawRedis> {
        let Adapter::Redis(redis) = &self.adapter else { return None };
        Some(RawRedis(redis.primaries.clone()))
    }

    /// Makes this process stop writing to Redis once another process has upgraded the store (see
    /// [`RedisStore::set_fence`]). Does nothing for the embedded store, which no other process can open.
    pub fn set_fence(&self, key: &Key, value: Vec<u8>) {
        if let Adapter::Redis(redis) = &self.adapter {
            redis.set_fence(key, value);
        }
    }

    /// Tells the store which records decide who gets in. If Redis loses a confirmed change to one of them, the portal
    /// [closes](Self::unless_closed).
    pub fn set_access_records(&self, decides_access: fn(&Key) -> bool) {
        if let Adapter::Redis(redis) = &self.adapter {
            redis.set_access_records(decides_access);
        }
    }

    /// Returns the answer to a request, or `None` if the portal is *closed*: it admits nobody, because a
    /// [rollback](Self::rollback) has lost a change to an [access record](Self::set_access_records). This normally
    /// takes no round trip.
    pub async fn unless_closed<F: Future>(&self, answer: F) -> Option<F::Output> {
        if self.is_closed().await {
            return None;
        }
        let answer = answer.await;
        // Check again, because Redis may have come back with older data while the request was being answered.
        (!self.is_closed().await).then_some(answer)
    }

    async fn is_closed(&self) -> bool {
        match &self.adapter {
            Adapter::Embedded(_) => false,
            Adapter::Redis(redis) => redis.may_have_lost_access_change().await,
        }
    }

    /// Returns why a real portal must not rely on this Redis to keep confirmed writes through a crash or a failover. A
    /// primary that does not answer is such a reason too.
    pub async fn durability_fault(&self) -> Option<String> {
        let Adapter::Redis(redis) = &self.adapter else { return None };
        Box::pin(redis.primaries.durability_fault()).await.unwrap_or_else(|error| Some(error.into_reason()))
    }

    /// Makes the store's health check fail from now on whenever Redis has its data only in memory.
    pub fn require_persistence(&self) {
        if let Adapter::Redis(redis) = &self.adapter {
            redis.primaries.require_persistence();
        }
    }

    /// Returns whether Redis has failed to write or to rewrite its append-only file.
    pub async fn has_failed_file(&self) -> Result<bool, StoreError> {
        let Adapter::Redis(redis) = &self.adapter else { return Ok(false) };
        redis.primaries.has_failed_file().await
    }

    pub async fn status(&self) -> StoreStatus {
        let is_up = self.store.ping().await.is_ok();
        let (is_shared, version) = match &self.adapter {
            Adapter::Embedded(_) => (false, Some(EmbeddedStore::VERSION.to_owned())),
            Adapter::Redis(redis) if is_up => (true, redis.primaries.version().await.ok()),
            Adapter::Redis(_) => (true, None),
        };
        StoreStatus { is_shared, version, is_up }
    }

    /// Checks that every shard of Redis can store records and sessions, or that the embedded store's disk accepts data.
    ///
    /// # Errors
    ///
    /// Fails if a shard is unavailable, or refuses a command.
    pub async fn probe_shards(&self) -> Result<(), StoreError> {
        match &self.adapter {
            Adapter::Embedded(store) => store.probe().await,
            Adapter::Redis(redis) => redis.probe().await,
        }
    }

    /// Like [`probe_shards`](Self::probe_shards), but runs the whole [self-test](RedisStore::self_test) on Redis.
    pub async fn self_test(&self) -> Result<(), StoreError> {
        match &self.adapter {
            Adapter::Embedded(store) => store.probe().await,
            Adapter::Redis(redis) => redis.self_test().await,
        }
    }

    /// Returns the latest *rollback* on Redis, which is a loss of commits that had been confirmed. Returns `None` if
    /// there was none, or if an operator has accepted the loss.
    ///
    /// # Errors
    ///
    /// Fails if Redis is unavailable.
    pub async fn rollback(&self) -> Result<Option<Rollback>, StoreError> {
        match &self.adapter {
            Adapter::Embedded(_) => Ok(None),
            Adapter::Redis(redis) => redis.rollback().await,
        }
    }

    /// Returns whether a recorded [rollback](Self::rollback) keeps the portal closed.
    pub async fn has_lost_access_change(&self) -> Result<bool, StoreError> {
        Ok(self.rollback().await?.is_some_and(|rollback| rollback.has_lost_access_change))
    }

    /// Records a [rollback](Self::rollback) that closes the portal. The embedded store keeps no such record.
    pub async fn record_lost_access_change(&self, now: Timestamp) -> Result<(), StoreError> {
        match &self.adapter {
            Adapter::Embedded(_) => Ok(()),
            Adapter::Redis(redis) => redis.record_lost_access_change(now).await,
        }
    }

    /// Clears the recorded [rollback](Self::rollback), so that it is no longer reported.
    pub async fn forget_rollback(&self) -> Result<(), StoreError> {
        match &self.adapter {
            Adapter::Embedded(_) => Ok(()),
            Adapter::Redis(redis) => redis.forget_rollback().await,
        }
    }

    /// Checks for pending work. Returns the job lanes that have a due job, the current revision of `record`, and
    /// whether `index` has entries. The keys of the record and the index must be identity data (see
    /// `Key::is_identity_data`).
    ///
    /// On Redis, this takes a single command, which also reads the total number of commits. This process can then
    /// notice if Redis loses a commit, even when the process that made the commit has exited.
    pub async fn poll(&self, record: &Key, index: &IndexRange, now: Timestamp) -> Result<Poll, StoreError> {
        match &self.adapter {
            Adapter::Embedded(store) => Ok(Poll {
                due_lanes: store.reader.due_lanes(now).await?,
                revision: store.load(record, now).await?.map(|record| record.revision),
                has_entries: !store.range(index, now).await?.is_empty(),
                rollback: None,
            }),
            Adapter::Redis(redis) => redis.poll(record, index, now).await,
        }
    }

    /// Logs a warning for each way in which Redis departs from the recommended setup.
    pub async fn log_risks(&self) {
        let Adapter::Redis(redis) = &self.adapter else { return };
        for risk in redis.primaries.risks().await.unwrap_or_default() {
            tracing::warn!(risk, "Redis is not set up as recommended");
        }
    }

    /// Returns configuration advice for `postern doctor`. There is none for the embedded store.
    ///
    /// # Errors
    ///
    /// Fails if Redis is unavailable.
    pub async fn advice(&self, now: Timestamp) -> Result<Vec<String>, StoreError> {
        match &self.adapter {
            Adapter::Embedded(_) => Ok(Vec::new()),
            Adapter::Redis(redis) => redis.primaries.advice(now).await,
        }
    }

    /// Returns the memory use and limit of the Redis primary that holds the records. Returns `None` if it has no
    /// `maxmemory`, and for the embedded store.
    ///
    /// # Errors
    ///
    /// Fails if Redis is unavailable.
    pub async fn identity_memory(&self) -> Result<Option<StoreMemory>, StoreError> {
        match &self.adapter {
            Adapter::Embedded(_) => Ok(None),
            Adapter::Redis(redis) => redis.primaries.identity_memory().await,
        }
    }

    /// Returns whether the store is Redis, which several processes can use at the same time.
    pub fn is_shared(&self) -> bool {
        matches!(self.adapter, Adapter::Redis(_))
    }

    /// Returns a feed of the changes that any process makes to Redis. The embedded store has none, and passes its
    /// changes to a [log](Self::record_changes) instead.
    ///
    /// # Errors
    ///
    /// Fails if Redis is unavailable.
    pub async fn journal_feed(&self) -> Result<Option<JournalFeed>, StoreError> {
        let Adapter::Redis(redis) = &self.adapter else { return Ok(None) };
        JournalFeed::follow(redis).await.map(Some)
    }

    /// Registers `log` to receive the embedded store's changes. Does nothing for Redis.
    pub fn record_changes(&self, log: Box<dyn ChangeLog>) {
        if let Adapter::Embedded(store) = &self.adapter {
            store.record_changes(log);
        }
    }

    /// Returns the storage for sessions on Redis. `None` for the embedded store, in which they are ordinary records.
    pub fn session_records(&self, clock: Arc<dyn Clock>) -> Option<Arc<dyn SessionRecords>> {
        let Adapter::Redis(redis) = &self.adapter else { return None };
        Some(Arc::new(TimedSessionRecords::new(RedisSessionRecords::new(redis, clock))))
    }

    /// Waits for an unrecoverable store error and returns its message. Never resolves for Redis, which reconnects.
    pub async fn wait_for_fatal_error(self) -> String {
        let Adapter::Embedded(store) = self.adapter else { return std::future::pending().await };
        let mut ticks = tokio::time::interval(FILE_CHECK_INTERVAL);
        loop {
            ticks.tick().await;
            if let Some(reason) = store.fatal_error() {
                return reason;
            }
        }
    }

    /// Makes the deferred writes of the embedded store durable. A failure is logged, and makes the store unhealthy.
    pub async fn flush(&self) {
        if let Adapter::Embedded(store) = &self.adapter
            && let Err(error) = store.flush().await
        {
            tracing::warn!(%error, "deferred writes could not be flushed");
        }
    }

    /// Periodically removes expired rows from the embedded store and syncs its deferred writes to the disk. With Redis,
    /// this returns at once, because Redis removes expired keys itself.
    pub async fn run_garbage_collector(self, clock: Arc<dyn Clock>) {
        let Adapter::Embedded(store) = &self.adapter else { return };
        let mut ticks = tokio::time::interval(SWEEP_INTERVAL);
        let mut schedule = CompactionSchedule::default();

        loop {
            ticks.tick().await;
            if schedule.is_due(store.was_idle()) {
                match store.compact().await {
                    Ok(0) => {}
                    Ok(bytes) => tracing::info!(bytes, "the file of the embedded store was compacted"),
                    Err(error) => tracing::warn!(%error, "the embedded store could not be compacted"),
                }
            }

            match store.sweep(clock.now()).await {
                Ok(0) => {}
                Ok(swept) => tracing::debug!(swept, "expired rows were removed"),
                Err(error) => tracing::warn!(%error, "expired rows could not be removed"),
            }
            self.flush().await;
        }
    }
}

/// Decides when to compact the file: after [`IDLE_SWEEPS`] consecutive sweeps without a write, but not within
/// [`COOLDOWN_SWEEPS`] sweeps of the last compaction.
#[derive(Debug, Default)]
struct CompactionSchedule {
    idle: u32,
    cooldown: u32,
}

impl CompactionSchedule {
    fn is_due(&mut self, was_idle: bool) -> bool {
        self.idle = if was_idle { self.idle + 1 } else { 0 };
        self.cooldown = self.cooldown.saturating_sub(1);
        let is_due = self.idle >= IDLE_SWEEPS && self.cooldown == 0;
        if is_due {
            *self = Self { idle: 0, cooldown: COOLDOWN_SWEEPS };
        }
        is_due
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn compaction_requires_idle_period_and_cooldown() {
        let mut schedule = CompactionSchedule::default();
        assert!((1..IDLE_SWEEPS).all(|_| !schedule.is_due(true)));
        assert!(!schedule.is_due(false), "a write resets the idle count");
        assert!((1..IDLE_SWEEPS).all(|_| !schedule.is_due(true)));
        assert!(schedule.is_due(true));
        assert!((1..COOLDOWN_SWEEPS).all(|_| !schedule.is_due(true)));
        assert!(schedule.is_due(true));
    }
}
