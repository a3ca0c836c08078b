//! The Redis store, which several instances can share. Every atomic operation is a script, and all keys except those of
//! sessions are in one hash slot.

mod batch;
mod checks;
mod client;
mod cluster;
mod codec;
mod commit;
mod connections;
mod distinct;
mod dns;
mod durability;
mod errors;
mod fence;
mod journal;
mod key_scan;
mod keys;
mod node;
mod poll;
mod pool;
mod primaries;
mod raw;
mod replicas;
mod replication;
mod reservation;
mod router;
mod scan;
mod scripts;
mod self_test;
mod sentinels;
mod sessions;
mod settings;
mod shard;
mod snapshot;
mod standalone;
mod tls;
mod wait_queue;
mod watch;

use std::sync::atomic::Ordering;
use std::sync::{Arc, OnceLock};
use std::time::{Duration, Instant};

use async_trait::async_trait;
use fred::interfaces::{KeysInterface as _, SortedSetsInterface as _};
use fred::prelude::{Config, FredResult, FromValue, Value};
use fred::types::Expiration;
use fred::types::scripts::Script;
use futures::future::try_join_all;
use postern_core::model::Timestamp;
use postern_core::port::{
    Commit, Content, Count, Durability, Expect, IndexRange, JOBS_PER_PAGE, JobId, Key, Lane, LastCommits, LeasedJob,
    LoadedRecord, LogEntry, MAX_POSTPONEMENT, NewJob, Order, Reservation, Revision, Scan, Scope, Store, StoreError,
    StoredValue, Tally, Window, Write, WriteOutcome, checkpoints_key,
};
use postern_core::rules::settling::SettledTime;
use postern_core::rules::throttle::{Attempt, Policy, ThrottleState};
use tokio::sync::watch::Sender;

use self::batch::Batch;
use self::client::Client;
use self::codec::{arg, time_arg};
use self::distinct::Distinct;
use self::durability::{CURE, NO_FILE};
use self::errors::{describe, is_permanent, to_store_error};
use self::fence::Fence;
pub use self::journal::{JournalFeed, JournalPage, JournaledCommit};
use self::keys::{KeyNames, Kind};
use self::node::NodeInfo;
pub use self::poll::Poll;
use self::pool::RETRY_INTERVAL;
use self::primaries::{Ack, Primaries, batched};
pub use self::raw::{RawRedis, RawScan};
use self::replicas::Replicas;
pub use self::replication::Reads;
use self::router::Router;
use self::scan::RedisScan;
pub use self::sessions::RedisSessionRecords;
pub use self::settings::RedisSettings;
use self::snapshot::Snapshot;
pub use self::tls::without_tls;
use self::watch::Watch;
use super::error::{OpenError, Result, report_quarantined_job, unavailable};
use super::reservations::ReservationQueue;

/// Maximum number of expired jobs removed per lease script call, to avoid blocking Redis for long.
const MAX_EXPIRED_JOBS_PER_CALL: u32 = 100;

/// The most entries of a log that one script imports, so that Redis is never blocked for long.
const MAX_IMPORTED_ENTRIES_PER_CALL: usize = 100;

/// The reply of `commit.lua` if somebody else has reserved a record.
const RESERVED: i64 = -1;

/// A store backed by Redis 6.2 or later.
#[derive(Clone, Debug)]
pub struct RedisStore {
    pub(crate) primaries: Primaries,
    names: KeyNames,
    attempts: Batch,
    counts: Batch,
    fence: Arc<OnceLock<Fence>>,
    pub(crate) watch: Arc<Watch>,
    /// The number of the last commit that a poll has seen.
    polled_commit: Sender<Option<u64>>,
    settled_time: SettledTime,
    reservations: ReservationQueue,
}

impl RedisStore {
    /// Connects with the default settings.
    ///
    /// # Errors
    ///
    /// See [`open`](Self::open).
    pub async fn connect(url: &str) -> Result<Self, OpenError> {
        Self::open(url, RedisSettings::default()).await
    }

    /// Connects to a `redis://`, `rediss://`, `redis-sentinel://` or `redis-cluster://` URL.
    ///
    /// # Errors
    ///
    /// Fails if Redis is unreachable, rejects the credentials, is too old, or may evict keys.
    pub async fn open(url: &str, settings: RedisSettings) -> Result<Self, OpenError> {
        let config = tls::client_config(url, &settings).map_err(unusable)?;
        let servers = config.server.hosts().iter().map(ToString::to_string).collect::<Vec<_>>().join(", ");
        let primaries = Box::pin(connect_with_retry(&config, &settings)).await;
        let primaries = primaries.map_err(|error| unusable(format!("{servers} (redis.url): {}", describe(&error))))?;

        primaries
            .nodes()
            .await
            .unwrap_or_default()
            .iter()
            .try_for_each(NodeInfo::check_at_startup)
            .map_err(unusable)?;
        Ok(Self::new(primaries))
    }

    fn new(primaries: Primaries) -> Self {
        Self {
            names: primaries.names.clone(),
            attempts: Batch::new(&primaries, &scripts::ATTEMPT),
            counts: Batch::new(&primaries, &scripts::COUNT),
            primaries,
            fence: Arc::default(),
            watch: Arc::default(),
            polled_commit: Sender::default(),
            settled_time: SettledTime::default(),
            reservations: ReservationQueue::default(),
        }
    }

    /// Applies a commit that has no records, without waiting for replicas.
    async fn commit_on_primary(&self, commit: Commit, now: Timestamp) -> Result<()> {
        let (keys, args) = commit::encode(&self.names, &commit, Revision(0), self.time_bounds(now));
        let call = self.fenced(keys, args);
        self.run_journaled::<i64>(&scripts::COMMIT, call, commit.durability, None, Ack::Primary).await.map(drop)
    }

    /// Runs a script that deletes the record at `key`.
    async fn run_deletion<R: FromValue>(
        &self,
        script: &Script,
        call: (Vec<String>, Vec<Value>),
        key: &Key,
    ) -> Result<R> {
        let class = self.watch.classifier.get().and_then(|classify| classify(key, true));
        self.run_journaled(script, call, Durability::Immediate, class, Ack::Replicas).await
    }

    /// Returns up to `limit` positions of an index that come after `after`.
    async fn positions(&self, range: &IndexRange, after: Option<&str>, limit: usize) -> Result<Vec<String>> {
        let (command, first, last) = match range.order {
            Order::Ascending => ("ZRANGEBYLEX", "-", "+"),
            Order::Descending => ("ZREVRANGEBYLEX", "+", "-"),
        };
        let first = after.map_or_else(|| first.to_owned(), |after| format!("({after}"));
        let limit = i64::try_from(limit).unwrap_or(i64::MAX);
        let keys = vec![self.names.index(&range.slot, &range.index)];
        self.primaries
            .run(&scripts::POSITIONS, keys, vec![command.into(), first.into(), last.into(), limit.into()])
            .await
    }

    async fn import_one(&self, StoredValue { key, content }: StoredValue, now: Timestamp) -> Result<()> {
        let (kind, bytes, expires_at) = match content {
            Content::Record(record, expires_at) if key.index_position().is_some() => {
                let write = Write::new(key, Expect::Anything, record.value, expires_at);
                return self.commit(Commit::deferred(write), now).await.map(WriteOutcome::ignore_conflict);
            }
            Content::Record(record, expires_at) => {
                (Kind::Record, codec::encode_record(Revision(random()?), expires_at, &record.value), expires_at)
            }
            Content::Attempts(state, expires_at) => {
                (Kind::Count, codec::encode_attempts(state, expires_at), Some(expires_at))
            }
            Content::Sum(sum) => (Kind::Tally, arg(sum), None),
            Content::Log(entries, expires_at) => {
                let entry = |value| LogEntry { log: key.clone(), value, capacity: usize::MAX, expires_at };
                for values in entries.rchunks(MAX_IMPORTED_ENTRIES_PER_CALL) {
                    let entries = values.iter().rev().cloned().map(entry).collect();
                    let commit = Commit { entries, durability: Durability::Deferred, ..Commit::default() };
                    self.commit_on_primary(commit, now).await?;
                }
                // Imports stay out of the journal, so its files must not seem to continue in the restored store. A
                // restore imports the checkpoints last.
                if key == checkpoints_key() {
                    self.begin_lineage().await?;
                }
                return Ok(());
            }
        };

        let name = &self.names.name(kind, &key);
        let bytes = &bytes;
        let set = |client: Client| async move {
            let expiration = expires_at.map(|expires_at| Expiration::PX(codec::ttl(expires_at, now)));
            client.set(name, bytes.clone(), expiration, None, false).await
        };
        self.primaries.send(name, Ack::Primary, set).await.map_err(to_store_error)
    }
}

/// Connects to primaries that serve requests.
async fn connect(config: &Config, settings: &RedisSettings) -> FredResult<Primaries> {
    let router = Router::connect(config.clone()).await?;
    let replicas = Arc::new(Replicas::new(settings.wait_replicas));
    let primaries =
        Primaries { router, names: KeyNames::new(&settings.prefix), replicas, is_durable: settings.durable };
    primaries.check_serving().await?;
    Ok(primaries)
}

/// Connects, and tries again for up to `redis.start_wait` unless the configuration is at fault.
async fn connect_with_retry(config: &Config, settings: &RedisSettings) -> FredResult<Primaries> {
    let wait = settings.start_wait;
    let deadline = Instant::now() + wait;
    let mut is_first_attempt = true;
    loop {
        match connect(config, settings).await {
            Err(error) if !is_permanent(&error) && Instant::now() + RETRY_INTERVAL <= deadline => {
                if std::mem::take(&mut is_first_attempt) {
                    let reason = describe(&error);
                    tracing::warn!(%reason, wait_seconds = wait.as_secs(), "Redis is not available; trying again");
                }
            }
            result => return result,
        }
        tokio::time::sleep(RETRY_INTERVAL).await;
    }
}

pub(crate) fn unusable(reason: impl std::fmt::Display) -> OpenError {
    OpenError(format!("Redis cannot be used: {reason}"))
}

fn span_millis(span: Duration) -> i64 {
    i64::try_from(span.as_millis()).unwrap_or(i64::MAX)
}

/// Encodes the waiting times of `policy` as an argument for a Lua script. There is one time for each number of failed
/// attempts, from `free_attempts` up to the number at which the wait reaches its maximum.
fn backoff_arg(policy: &Policy) -> Value {
    let delays = (policy.free_attempts..=policy.max_wait_reached_at()).map(|failures| policy.wait_after(failures));
    Value::Bytes(delays.flat_map(|delay| span_millis(delay).to_be_bytes()).collect())
}

#[async_trait]
impl Store for RedisStore {
    fn settled_time(&self) -> &SettledTime {
        &self.settled_time
    }

    async fn load(&self, key: &Key, now: Timestamp) -> Result<Option<LoadedRecord>> {
        codec::decode_record(self.primaries.get(&self.names.name(Kind::Record, key)).await?, now)
    }

    async fn load_each(&self, keys: &[Key], now: Timestamp) -> Result<Vec<Option<LoadedRecord>>> {
        let names = &keys.iter().map(|key| self.names.name(Kind::Record, key)).collect::<Vec<_>>();
        let Some(first) = names.first() else { return Ok(Vec::new()) };
        let replies =
            self.primaries.send(first, Ack::Primary, |client| async move { client.mget(names.clone()).await });
        let replies: Vec<Option<Vec<u8>>> = batched(replies).await.map_err(to_store_error)?;
        replies.into_iter().map(|reply| codec::decode_record(reply, now)).collect()
    }

    async fn range(&self, range: &IndexRange, now: Timestamp) -> Result<Vec<(String, LoadedRecord)>> {
        let mut page = Vec::new();
        let mut after = range.after.clone();

        while let missing @ 1.. = range.limit - page.len() {
            let positions = self.positions(range, after.as_deref(), missing).await?;
            let keys: Vec<Key> = positions.iter().map(|position| range.key(position)).collect();
            after = positions.last().cloned();

            for (position, record) in positions.into_iter().zip(self.load_each(&keys, now).await?) {
                match record {
                    Some(record) => page.push((position, record)),
                    // The record has expired or was removed, so remove its leftover entry from the index.
                    // `Expect::Absent` makes sure that this cannot delete a record that was created in the meantime.
                    None => self.delete(&range.key(&position), Expect::Absent, now).await?.ignore_conflict(),
                }
            }
            if keys.len() < missing {
                break;
            }
        }
        Ok(page)
    }

    async fn commit(&self, commit: Commit, now: Timestamp) -> Result<WriteOutcome> {
        commit.validate()?;
        let revision = Revision(random()?);
        let class = self.watch.classifier.get().and_then(|classify| commit.class(*classify));
        let (keys, args) = commit::encode(&self.names, &commit, revision, self.time_bounds(now));
        let call = self.fenced(keys, args);

        let ack = Ack::from(commit.durability);
        let try_commit = || self.run_journaled::<i64>(&scripts::COMMIT, call.clone(), commit.durability, class, ack);
        let mut reply = try_commit().await?;
        while reply == RESERVED {
            // The commit was blocked, so queue for a reservation of no keys, and retry while holding it. Only one
            // reservation exists at a time, so nothing can block the commit then.
            let _turn = self.reserve(Vec::new()).await?;
            reply = try_commit().await?;
        }
        Ok(if reply > 0 { WriteOutcome::Done(revision) } else { WriteOutcome::Conflict })
    }

    async fn reserve(&self, keys: Vec<Key>) -> Result<Reservation> {
        self.reservations.reserve(self.primaries.clone(), keys).await
    }

    async fn delete(&self, key: &Key, expect: Expect, now: Timestamp) -> Result<WriteOutcome<()>> {
        let mut keys = vec![self.names.name(Kind::Record, key)];
        let index = key.index_position();
        keys.extend(index.map(|(index, _)| self.names.index(key.slot(), index)));
        let position = index.map_or("", |(_, position)| position);
        let args = vec![time_arg(now), codec::encode_condition(expect), arg(position)];

        let deleted: i64 = self.run_deletion(&scripts::DELETE, self.fenced(keys, args), key).await?;
        Ok(WriteOutcome::done_if(deleted == 1))
    }

    async fn take(&self, key: &Key, now: Timestamp) -> Result<Option<Vec<u8>>> {
        let call = (vec![self.names.name(Kind::Record, key)], Vec::new());
        let removed = self.run_deletion(&scripts::TAKE, call, key).await?;
        Ok(codec::decode_record(removed, now)?.map(|record| record.value))
    }

    async fn attempt(
        &self,
        count: &Key,
        policy: &Policy,
        record: &Key,
        now: Timestamp,
    ) -> Result<(Attempt, Option<LoadedRecord>)> {
        let time = self.time_bounds(now);
        let expires_at = time.latest + policy.ttl;
        let blocked_at = policy.blocked_at.into();
        let free = policy.free_attempts.into();
        let ttl = codec::ttl(expires_at, time.latest).into();

        let args = vec![
            time_arg(now),
            blocked_at,
            free,
            time_arg(expires_at),
            ttl,
            backoff_arg(policy),
            time_arg(time.earliest),
        ];
        let keys = vec![self.names.name(Kind::Count, count), self.names.name(Kind::Record, record)];

        let (status, number, record): (String, i64, Option<Vec<u8>>) = self.attempts.call(keys, args).await?;
        match (status.as_str(), number) {
            ("go", failures) => Ok((
                Attempt::Allowed(failures.try_into().map_err(|_| unexpected_reply())?),
                codec::decode_record(record, now)?,
            )),
            ("wait", until) => Ok((Attempt::Wait(Timestamp::from_millis(until)), None)),
            ("blocked", _) => Ok((Attempt::Blocked, None)),
            _ => Err(unexpected_reply()),
        }
    }

    async fn refund_attempt(&self, count: &Key, attempt: u32, now: Timestamp) -> Result<()> {
        let keys = vec![self.names.name(Kind::Count, count)];
        let args = vec![time_arg(now), arg(attempt)];
        self.primaries.run::<i64>(&scripts::REFUND_ATTEMPT, keys, args).await.map(drop)
    }

    async fn tally(&self, tally: &Tally) -> Result<Option<u64>> {
        let keys = vec![self.names.name(Kind::Tally, &tally.key)];
        let args = vec![arg(tally.delta), arg(tally.limit)];
        let sum: i64 = self.primaries.run(&scripts::TALLY, keys, args).await?;
        Ok(u64::try_from(sum).ok())
    }

    async fn throttle_state(&self, count: &Key, now: Timestamp) -> Result<ThrottleState> {
        let earliest = self.time_bounds(now).earliest;
        match codec::decode(Kind::Count, self.primaries.get(&self.names.name(Kind::Count, count)).await?, earliest)? {
            Some(Content::Attempts(state, _)) => Ok(state),
            _ => Ok(ThrottleState::NONE),
        }
    }

    async fn reset_attempts(&self, count: &Key) -> Result<()> {
        let key = &self.names.name(Kind::Count, count);
        self.primaries
            .send(key, Ack::Primary, |client| async move { client.del(key).await })
            .await
            .map_err(to_store_error)
    }

    async fn count(&self, key: &Key, window: &Window, now: Timestamp) -> Result<Count> {
        let args = codec::window_args(window, random()?, now);
        let (is_allowed, number): (i64, i64) = self.counts.call(vec![self.names.name(Kind::Window, key)], args).await?;
        if is_allowed == 1 {
            return Ok(Count::Within(u32::try_from(number).map_err(|_| unexpected_reply())?));
        }
        Ok(Count::Over(Timestamp::from_millis(number)))
    }

    async fn full_until(&self, key: &Key, window: &Window, now: Timestamp) -> Result<Option<Timestamp>> {
        let Some(rank) = window.limit.checked_sub(1).map(i64::from) else { return Ok(window.full_until(None, now)) };
        let key = &self.names.name(Kind::Window, key);
        let range = |client: Client| async move { client.zrevrange(key, rank, rank, true).await };
        let oldest: Vec<(Vec<u8>, f64)> =
            self.primaries.send(key, Ack::Primary, range).await.map_err(to_store_error)?;
        // Scores are whole milliseconds, small enough to be exact in a double.
        #[expect(clippy::cast_possible_truncation, reason = "whole numbers")]
        let oldest = oldest.first().map(|(_, score)| Timestamp::from_millis(*score as i64));
        Ok(window.full_until(oldest, now))
    }

    async fn append(&self, entry: LogEntry, now: Timestamp) -> Result<()> {
        self.commit_on_primary(Commit { entries: vec![entry], ..Commit::default() }, now).await
    }

    async fn replace_entries(&self, log: &Key, before: &[Vec<u8>], after: &[Vec<u8>]) -> Result<WriteOutcome<()>> {
        let mut args = vec![arg(before.len())];
        args.extend(before.iter().chain(after).map(|entry| codec::bytes(&[entry])));
        let call = self.fenced(vec![self.names.name(Kind::Log, log)], args);
        let replaced: i64 =
            self.run_journaled(&scripts::REPLACE_ENTRIES, call, Durability::Immediate, None, Ack::Primary).await?;
        Ok(WriteOutcome::done_if(replaced == 1))
    }

    async fn recent_each(&self, logs: &[Key], limit: usize, now: Timestamp) -> Result<Vec<Vec<Vec<u8>>>> {
        let Some(last) = limit.checked_sub(1) else { return Ok(vec![Vec::new(); logs.len()]) };
        let names = logs.iter().map(|log| self.names.name(Kind::Log, log)).collect();
        let replies: Vec<Vec<Vec<u8>>> =
            self.primaries.run(&scripts::RECENT, names, vec![arg(i64::try_from(last).unwrap_or(i64::MAX))]).await?;
        replies.into_iter().map(|entries| Ok(codec::decode_log(entries, now)?.0)).collect()
    }

    async fn enqueue(&self, job: NewJob, now: Timestamp) -> Result<()> {
        self.commit_on_primary(Commit { jobs: vec![job], ..Commit::default() }, now).await
    }

    async fn lease(&self, lane: Lane, until: Timestamp, now: Timestamp) -> Result<Option<LeasedJob>> {
        let mut args = vec![time_arg(now), time_arg(until), time_arg(now + MAX_POSTPONEMENT)];
        args.extend([arg(self.names.queue("job:")), arg(MAX_EXPIRED_JOBS_PER_CALL), arg(self.names.queue("corrupt:"))]);
        args.push(time_arg(self.time_bounds(now).earliest));
        let (keys, args) = self.fenced(vec![self.names.schedule(lane)], args);

        loop {
            let reply: Vec<Vec<u8>> = self.primaries.run(&scripts::LEASE, keys.clone(), args.clone()).await?;
            match reply.as_slice() {
                [] => return Ok(None),
                [status, name] if status == b"corrupt" => report_quarantined_job(String::from_utf8_lossy(name)),
                [name, job, rest] => return codec::decode_job(lane, name, job.clone(), rest == b"more").map(Some),
                _ => {}
            }
        }
    }

    async fn finish(&self, job: JobId) -> Result<()> {
        let name = codec::job_name(job.number);
        let keys = vec![self.names.schedule(job.lane), self.names.queue("job:") + &name];
        self.primaries.run::<()>(&scripts::FINISH, keys, vec![arg(name)]).await
    }

    async fn postpone(&self, job: JobId, due: Timestamp) -> Result<()> {
        let args = vec![time_arg(due), arg(codec::job_name(job.number))];
        self.primaries.run::<()>(&scripts::POSTPONE, vec![self.names.schedule(job.lane)], args).await
    }

    async fn jobs(&self, lane: Lane, page: usize) -> Result<Option<Vec<(JobId, NewJob)>>> {
        let first = page * JOBS_PER_PAGE;
        let args = vec![arg(first), arg(first + JOBS_PER_PAGE - 1), arg(self.names.queue("job:"))];
        let listed: Vec<Vec<Vec<u8>>> =
            self.primaries.run(&scripts::JOBS, vec![self.names.schedule(lane)], args).await?;

        let jobs = listed.iter().filter_map(|listed| {
            let [name, due, job] = &listed[..] else { return None };
            let LeasedJob { id, value, expires_at, .. } = codec::decode_job(lane, name, job.clone(), false).ok()?;
            let due = Timestamp::from_millis(str::from_utf8(due).ok()?.parse().ok()?);
            Some((id, NewJob { lane, value, due, expires_at }))
        });
        Ok((!listed.is_empty()).then(|| jobs.collect()))
    }

    async fn last_commits(&self) -> Result<LastCommits> {
        self.read_last_commits().await
    }

    async fn scan(&self, scope: Scope, now: Timestamp) -> Result<Box<dyn Scan>> {
        if scope == Scope::Snapshot {
            return Ok(Box::new(Distinct::new(Snapshot::begin(self, now).await?)));
        }
        Ok(Box::new(Distinct::new(RedisScan::begin(self, scope, self.last_commits().await?.any, now))))
    }

    async fn import(&self, values: Vec<StoredValue>, now: Timestamp) -> Result<()> {
        let imports = try_join_all(values.into_iter().map(|value| self.import_one(value, now)));
        let (result, reads) = Reads::track(imports).await;
        result?;
        reads.confirm().await
    }

    async fn room_for_audit_log(&self) -> Result<u64> {
        Ok(self.primaries.identity_memory().await?.map_or(0, |memory| memory.max / 2))
    }

    async fn ping(&self) -> Result<()> {
        let nodes = self.primaries.nodes().await?;
        nodes.iter().try_for_each(NodeInfo::check)?;
        let replicas = &self.primaries.replicas;
        let needs_file = replicas.needs_persistence.load(Ordering::Relaxed) && !replicas.is_remembered();
        if needs_file && nodes.iter().any(NodeInfo::has_only_copy_in_memory) {
            return Err(unavailable(format!("Redis: {NO_FILE}. {CURE}")));
        }
        Ok(())
    }
}

fn random() -> Result<u64> {
    getrandom::u64().map_err(unavailable)
}

fn unexpected_reply() -> StoreError {
    StoreError::Unusable("unexpected Redis reply".to_owned())
}
