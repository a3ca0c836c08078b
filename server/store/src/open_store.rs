//! What a process needs of an open store beyond the port, and what differs there between the two stores.

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use postern_core::engine::Loss;
use postern_core::model::Timestamp;
use postern_core::port::{
    Classifier, Clock, IndexRange, Key, SessionRecords, Store, StoreError, StoreMemory, StoreStatus,
};

use postern_platform::SystemClock;

use super::embedded::{ChangeLog, EmbeddedStore};
use super::redis::{JournalFeed, Poll, RawRedis, RedisSessionRecords, RedisStore};
use super::timed::{TimedSessionRecords, TimedStore};

/// How often to check whether the database file was deleted or replaced.
const FILE_CHECK_INTERVAL: Duration = Duration::from_secs(1);

/// An open embedded or Redis store.
#[derive(Clone)]
pub struct OpenStore {
    pub(crate) adapter: Adapter,
    /// The same store as `adapter`, as a trait object. If metrics are enabled, it is wrapped in a `TimedStore`.
    pub(crate) store: Arc<dyn Store>,
}

#[derive(Clone)]
pub(crate) enum Adapter {
    Embedded(Arc<EmbeddedStore>),
    Redis(Arc<RedisStore>),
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

    /// Gives each further commit its class. Until then, as in a restore or an upgrade, all are bookkeeping.
    pub fn set_classifier(&self, classifier: Classifier) {
        match &self.adapter {
            Adapter::Embedded(store) => store.classifier.get_or_init(|| classifier),
            Adapter::Redis(redis) => redis.watch.classifier.get_or_init(|| classifier),
        };
    }

    /// Returns the answer to a request, or `None` if the [verdict](Self::check_loss) has closed the portal. This
    /// normally takes no round trip.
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
            Adapter::Embedded(store) => store.is_closed.load(Ordering::Relaxed),
            Adapter::Redis(redis) => redis.is_closed().await,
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

    /// Returns the verdict on a loss, and obeys it from now on. On Redis, this first adds what this process has seen.
    ///
    /// # Errors
    ///
    /// Fails if the store is unavailable.
    pub async fn check_loss(&self) -> Result<Option<Loss>, StoreError> {
        match &self.adapter {
            Adapter::Embedded(store) => {
                let loss = Loss::load(&**store, SystemClock.now()).await?;
                store.is_closed.store(loss.as_ref().is_some_and(|loss| loss.is_closed), Ordering::Relaxed);
                Ok(loss)
            }
            Adapter::Redis(redis) => redis.check_loss().await,
        }
    }

    /// Checks for pending work. Returns the job lanes that have a due job, the current revision of `record`, and
    /// whether `index` has entries. The keys of the record and the index must be identity data (see
    /// `Key::is_identity_data`).
    ///
    /// On Redis, this takes a single command, which also reads the numbers of the last commits. This process can then
    /// notice if Redis loses a commit, even when the process that made the commit has exited.
    pub async fn poll(&self, record: &Key, index: &IndexRange, now: Timestamp) -> Result<Poll, StoreError> {
        match &self.adapter {
            Adapter::Embedded(store) => Ok(Poll {
                due_lanes: store.reader.due_lanes(now).await?,
                revision: store.load(record, now).await?.map(|record| record.revision),
                has_entries: !store.range(index, now).await?.is_empty(),
                loss: self.check_loss().await?,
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
}
