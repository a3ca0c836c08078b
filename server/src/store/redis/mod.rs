//! The Redis store, which several instances can share. Every atomic operation is a script that uses keys of a single
//! hash slot.

mod client;
mod codec;
mod connector;
mod dns;
mod keys;
mod node;
mod pool;
mod scan;
mod scripts;
mod sentinels;

use std::time::{Duration, Instant};

use async_trait::async_trait;
use fred::clients::WithOptions;
use fred::interfaces::{KeysInterface, SortedSetsInterface};
use fred::prelude::{Client, ClientLike as _, FromValue, Pool, Value};
use fred::types::scripts::Script;
use fred::types::{ClusterHash, CustomCommand, Expiration};
use fred::util::redis_keyslot;
use futures::future::try_join_all;
use postern_core::model::Timestamp;
use postern_core::port::{
    Content, Count, Expect, JobId, Key, Lane, LeasedJob, LoadedRecord, LogEntry, MAX_POSTPONEMENT, NewJob, Revision,
    Scan, Scope, SideEffects, Store, StoreError, StoredValue, Tally, Window, Write, WriteOutcome,
};
use postern_core::rules::throttle::{Attempt, Policy, ThrottleState};

use self::keys::{KeyNames, Kind};
use self::node::NodeInfo;
use self::pool::SupervisedPool;
use self::scan::RedisScan;
use super::error::{OpenError, Result, report_quarantined_job, store_error};
use crate::config::RedisSettings;

/// Maximum number of expired jobs removed per lease script call, to avoid blocking Redis for long.
const MAX_EXPIRED_JOBS_PER_CALL: u32 = 100;

/// How long Redis waits for its replicas. Less than the command timeout, so that the reply still arrives.
const REPLICA_TIMEOUT_MILLIS: u32 = 1_000;
/// Thresholds above which `postern doctor` warns about Redis latency and clock skew.
const MAX_LATENCY: Duration = Duration::from_millis(20);
const MAX_CLOCK_SKEW_SECS: u64 = 5;

/// A store backed by Redis 6.2 or later.
#[derive(Clone, Debug)]
pub struct RedisStore {
    pool: SupervisedPool,
    names: KeyNames,
    wait_replicas: u32,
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
        let pool = SupervisedPool::connect(url, settings.start_wait).await;
        let pool = pool.map_err(|reason| OpenError(format!("Redis cannot be used: {reason}")))?;
        Ok(Self { pool, names: KeyNames::new(&settings.prefix), wait_replicas: settings.wait_replicas })
    }

    /// Returns the connection pool, for code that sends its own commands.
    ///
    /// # Errors
    ///
    /// Fails while there is no connection to a primary.
    pub fn pool(&self) -> Result<Pool> {
        self.pool.get()
    }

    /// Returns the connection pool with the command timeout and without retries.
    pub(super) fn commands(&self) -> Result<WithOptions<Pool>> {
        Ok(self.pool()?.with_options(&client::options()))
    }

    async fn nodes(&self) -> Result<Vec<NodeInfo>> {
        self.pool.check(node::read_all(&self.pool()?).await.into_iter().collect())
    }

    pub(super) async fn version(&self) -> Result<String> {
        let nodes = self.nodes().await?;
        nodes.first().and_then(|node| node.get("redis_version")).map(str::to_owned).ok_or_else(unexpected_reply)
    }

    /// Returns Redis configuration recommendations for `postern doctor`.
    pub(super) async fn advice(&self, now: Timestamp) -> Result<Vec<String>> {
        let (start, time) = (Instant::now(), CustomCommand::new_static("TIME", ClusterHash::Random, false));
        let (secs, _): (u64, u64) = self.pool.check(self.pool.client()?.custom::<_, Value>(time, Vec::new()).await)?;
        let (latency, skew, mut advice) = (start.elapsed(), secs.abs_diff(now.unix_secs()), Vec::new());
        if latency > MAX_LATENCY {
            advice.push(format!("Redis has a latency of {} ms; move it closer to the portal", latency.as_millis()));
        }
        if skew > MAX_CLOCK_SKEW_SECS {
            advice.push(format!("the clocks of Redis and this machine differ by {skew} s; synchronise both"));
        }
        advice.extend(self.nodes().await?.iter().flat_map(NodeInfo::advice));
        Ok(advice)
    }

    async fn run<R: FromValue>(&self, script: &Script, keys: Vec<String>, args: Vec<Value>) -> Result<R> {
        self.pool.check(scripts::run(&self.pool.client()?, script, keys, args).await)
    }

    /// Runs a compare-and-set script on `keys[0]` and waits for replication. Returns `false` on a conflict.
    async fn run_replicated(&self, script: &Script, keys: Vec<String>, args: Vec<Value>) -> Result<bool> {
        let (client, key) = (self.pool.client()?, keys.first().cloned().unwrap_or_default());
        let reply: i64 = self.pool.check(scripts::run(&client, script, keys, args).await)?;
        self.await_replicas(&client, &key).await?;
        if let 0 | 1 = reply { Ok(reply == 1) } else { Err(unexpected_reply()) }
    }

    /// Sends `WAIT` to the node that owns `key`, and fails if too few replicas acknowledge.
    async fn await_replicas(&self, client: &WithOptions<Client>, key: &str) -> Result<()> {
        let required @ 1.. = self.wait_replicas else { return Ok(()) };
        // Marked as non-blocking, so that fred still closes an unresponsive connection.
        let wait = CustomCommand::new_static("WAIT", ClusterHash::Custom(redis_keyslot(key.as_bytes())), false);
        let ack_count: u32 = self.pool.check(client.custom(wait, vec![required, REPLICA_TIMEOUT_MILLIS]).await)?;
        if ack_count < required {
            return Err(StoreError(format!("the write reached {ack_count} of {required} replicas in time")));
        }
        Ok(())
    }

    async fn import_one(&self, StoredValue { key, content }: StoredValue, now: Timestamp) -> Result<()> {
        let (kind, bytes, expires_at) = match content {
            Content::Record(record, expires_at) => {
                (Kind::Record, codec::encode_record(Revision(random()?), expires_at, &record.value), expires_at)
            }
            Content::Attempts(state, expires_at) => {
                (Kind::Count, codec::encode_attempts(state, expires_at), Some(expires_at))
            }
            Content::Sum(sum) => (Kind::Tally, arg(sum), None),
            Content::Log(entries, expires_at) => {
                for value in entries.into_iter().rev() {
                    self.append(LogEntry { log: key.clone(), value, capacity: usize::MAX, expires_at }, now).await?;
                }
                return Ok(());
            }
        };
        let expiration = expires_at.map(|expires_at| Expiration::PX(codec::ttl(expires_at, now)));
        let name = self.names.name(kind, &key);
        let set = self.pool.client()?.set(name, bytes, expiration, None, false).await;
        self.pool.check(set)
    }
}

#[expect(clippy::needless_pass_by_value, reason = "most arguments are numbers")]
fn arg(number: impl ToString) -> Value {
    Value::from(number.to_string())
}

fn time_arg(now: Timestamp) -> Value {
    arg(now.as_millis())
}

fn span_millis(span: Duration) -> i64 {
    i64::try_from(span.as_millis()).unwrap_or(i64::MAX)
}

/// Returns the arguments of a script that appends to a log: the entry, the last index to keep, and the time to live.
fn entry_args(entry: &LogEntry, now: Timestamp) -> [Value; 3] {
    let last = i64::try_from(entry.capacity).unwrap_or(i64::MAX).saturating_sub(1);
    [codec::encode_entry(entry.expires_at, &entry.value), arg(last), codec::ttl_arg(entry.expires_at, now)]
}

/// Returns the backoff delay for each failure count, from `free_attempts` until the delay reaches its maximum.
fn backoff_args(policy: &Policy) -> Vec<Value> {
    (policy.free_attempts..=policy.max_wait_reached_at())
        .map(|failures| arg(span_millis(policy.wait_after(failures))))
        .collect()
}

#[async_trait]
impl Store for RedisStore {
    async fn load(&self, key: &Key, now: Timestamp) -> Result<Option<LoadedRecord>> {
        let reply = self.pool.shared_client()?.get(self.names.name(Kind::Record, key)).await;
        codec::decode_record(self.pool.check(reply)?, now)
    }

    async fn load_each(&self, keys: &[Key], now: Timestamp) -> Result<Vec<Option<LoadedRecord>>> {
        if keys.is_empty() {
            return Ok(Vec::new());
        }
        let names: Vec<String> = keys.iter().map(|key| self.names.name(Kind::Record, key)).collect();
        let replies: Vec<Option<Vec<u8>>> = self.pool.check(self.pool.client()?.mget(names).await)?;
        replies.into_iter().map(|reply| codec::decode_record(reply, now)).collect()
    }

    async fn write(&self, write: Write, now: Timestamp) -> Result<WriteOutcome> {
        let revision = write.revision.map_or_else(|| random().map(Revision), Ok)?;
        let SideEffects { reset, event, records } = write.effects;
        let record = self.names.name(Kind::Record, &write.key);
        // Unused script keys need a placeholder in the same cluster hash slot.
        let or_placeholder = |name: Option<String>| name.unwrap_or_else(|| record.clone());
        let mut keys = vec![
            record.clone(),
            or_placeholder(reset.as_ref().map(|count| self.names.name(Kind::Count, count))),
            or_placeholder(event.as_ref().map(|event| self.names.name(Kind::Log, &event.log))),
        ];
        let mut args = vec![
            time_arg(now),
            codec::encode_condition(write.expect),
            codec::encode_record(revision, write.expires_at, &write.value),
            codec::ttl_arg(write.expires_at, now),
            arg(u8::from(reset.is_some())),
        ];
        args.extend(event.as_ref().map_or([arg(""), arg(""), arg("")], |event| entry_args(event, now)));
        for (key, value) in records {
            keys.push(self.names.name(Kind::Record, &key));
            args.push(value.map_or_else(|| arg(""), |value| codec::encode_record(revision, None, &value)));
        }
        let is_written = self.run_replicated(&scripts::WRITE, keys, args).await?;
        Ok(if is_written { WriteOutcome::Done(revision) } else { WriteOutcome::Conflict })
    }

    async fn delete(&self, key: &Key, expect: Expect, now: Timestamp) -> Result<bool> {
        let args = vec![time_arg(now), codec::encode_condition(expect)];
        self.run_replicated(&scripts::DELETE, vec![self.names.name(Kind::Record, key)], args).await
    }

    async fn take(&self, key: &Key, now: Timestamp) -> Result<Option<Vec<u8>>> {
        let (client, key) = (self.pool.client()?, self.names.name(Kind::Record, key));
        let removed: Option<Vec<u8>> = self.pool.check(client.getdel(&key).await)?;
        if removed.is_some() {
            self.await_replicas(&client, &key).await?;
        }
        Ok(codec::decode_record(removed, now)?.map(|record| record.value))
    }

    async fn attempt(
        &self,
        count: &Key,
        policy: &Policy,
        record: &Key,
        now: Timestamp,
    ) -> Result<(Attempt, Option<LoadedRecord>)> {
        let expires_at = now + policy.ttl;
        let mut args = vec![time_arg(now), arg(policy.blocked_at), arg(policy.free_attempts)];
        args.extend([time_arg(expires_at), arg(codec::ttl(expires_at, now))]);
        args.extend(backoff_args(policy));
        let keys = vec![self.names.name(Kind::Count, count), self.names.name(Kind::Record, record)];
        let (status, number, record): (String, i64, Option<Vec<u8>>) = self.run(&scripts::ATTEMPT, keys, args).await?;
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
        let (keys, args) = (vec![self.names.name(Kind::Count, count)], vec![time_arg(now), arg(attempt)]);
        self.run::<i64>(&scripts::REFUND_ATTEMPT, keys, args).await.map(drop)
    }

    async fn tally(&self, tally: &Tally) -> Result<Option<u64>> {
        let (keys, args) = (vec![self.names.name(Kind::Tally, &tally.key)], vec![arg(tally.delta), arg(tally.limit)]);
        let sum: i64 = self.run(&scripts::TALLY, keys, args).await?;
        Ok(u64::try_from(sum).ok())
    }

    async fn throttle_state(&self, count: &Key, now: Timestamp) -> Result<ThrottleState> {
        let reply = self.pool.client()?.get(self.names.name(Kind::Count, count)).await;
        match codec::decode(Kind::Count, self.pool.check(reply)?, now)? {
            Some(Content::Attempts(state, _)) => Ok(state),
            _ => Ok(ThrottleState::NONE),
        }
    }

    async fn reset_attempts(&self, count: &Key) -> Result<()> {
        self.pool.check(self.pool.client()?.del(self.names.name(Kind::Count, count)).await)
    }

    async fn count(&self, key: &Key, window: &Window, now: Timestamp) -> Result<Count> {
        let member = format!("{:016x}", random()?);
        let ttl = codec::ttl(now + window.span, now);
        let args = vec![time_arg(now), arg(span_millis(window.span)), arg(window.limit), arg(member), arg(ttl)];
        let (is_allowed, number): (i64, i64) =
            self.run(&scripts::COUNT, vec![self.names.name(Kind::Window, key)], args).await?;
        if is_allowed == 1 {
            return Ok(Count::Within(u32::try_from(number).map_err(|_| unexpected_reply())?));
        }
        Ok(Count::Over(Timestamp::from_millis(number)))
    }

    async fn full_until(&self, key: &Key, window: &Window, now: Timestamp) -> Result<Option<Timestamp>> {
        let Some(rank) = window.limit.checked_sub(1).map(i64::from) else { return Ok(window.full_until(None, now)) };
        let key = self.names.name(Kind::Window, key);
        let oldest = self.pool.client()?.zrevrange(key, rank, rank, true).await;
        let oldest: Vec<(Vec<u8>, f64)> = self.pool.check(oldest)?;
        // Scores are whole milliseconds, small enough to be exact in a double.
        #[expect(clippy::cast_possible_truncation, reason = "whole numbers")]
        let oldest = oldest.first().map(|(_, score)| Timestamp::from_millis(*score as i64));
        Ok(window.full_until(oldest, now))
    }

    async fn append(&self, entry: LogEntry, now: Timestamp) -> Result<()> {
        let mut args = vec![time_arg(now)];
        args.extend(entry_args(&entry, now));
        self.run::<()>(&scripts::APPEND, vec![self.names.name(Kind::Log, &entry.log)], args).await
    }

    async fn replace_entries(&self, log: &Key, before: &[Vec<u8>], after: &[Vec<u8>]) -> Result<bool> {
        let args = before.iter().chain(after).map(|entry| codec::bytes(&[entry])).collect();
        let replaced: i64 = self.run(&scripts::REPLACE_ENTRIES, vec![self.names.name(Kind::Log, log)], args).await?;
        Ok(replaced == 1)
    }

    async fn recent_each(&self, logs: &[Key], limit: usize, now: Timestamp) -> Result<Vec<Vec<Vec<u8>>>> {
        let Some(last) = limit.checked_sub(1) else { return Ok(vec![Vec::new(); logs.len()]) };
        let names = logs.iter().map(|log| self.names.name(Kind::Log, log)).collect();
        let replies: Vec<Vec<Vec<u8>>> =
            self.run(&scripts::RECENT, names, vec![arg(i64::try_from(last).unwrap_or(i64::MAX))]).await?;
        replies.into_iter().map(|entries| Ok(codec::decode_log(entries, now)?.0)).collect()
    }

    async fn enqueue(&self, job: NewJob, now: Timestamp) -> Result<()> {
        let NewJob { lane, value, due, expires_at } = job;
        let job = codec::encode_entry(Some(expires_at), &value);
        let args = vec![time_arg(due), job, arg(codec::ttl(expires_at, now)), arg(self.names.queue("job:"))];
        self.run::<()>(&scripts::ENQUEUE, vec![self.names.schedule(lane), self.names.queue("last")], args).await
    }

    async fn lease(&self, lane: Lane, until: Timestamp, now: Timestamp) -> Result<Option<LeasedJob>> {
        let mut args = vec![time_arg(now), time_arg(until), time_arg(now + MAX_POSTPONEMENT)];
        args.extend([arg(self.names.queue("job:")), arg(MAX_EXPIRED_JOBS_PER_CALL), arg(self.names.queue("corrupt:"))]);
        loop {
            let reply: Vec<Vec<u8>> = self.run(&scripts::LEASE, vec![self.names.schedule(lane)], args.clone()).await?;
            match reply.as_slice() {
                [] => return Ok(None),
                [status, name] if status == b"corrupt" => report_quarantined_job(String::from_utf8_lossy(name)),
                [name, job] => return codec::decode_job(lane, name, job.clone()).map(Some),
                _ => {}
            }
        }
    }

    async fn finish(&self, job: JobId) -> Result<()> {
        let name = codec::job_name(job.number);
        let keys = vec![self.names.schedule(job.lane), self.names.queue("job:") + &name];
        self.run::<()>(&scripts::FINISH, keys, vec![arg(name)]).await
    }

    async fn postpone(&self, job: JobId, due: Timestamp) -> Result<()> {
        let args = vec![time_arg(due), arg(codec::job_name(job.number))];
        self.run::<()>(&scripts::POSTPONE, vec![self.names.schedule(job.lane)], args).await
    }

    async fn scan(&self, scope: Scope, now: Timestamp) -> Result<Box<dyn Scan>> {
        Ok(Box::new(RedisScan::begin(self.pool.clone(), self.names.clone(), scope, now)?))
    }

    async fn import(&self, values: Vec<StoredValue>, now: Timestamp) -> Result<()> {
        try_join_all(values.into_iter().map(|value| self.import_one(value, now))).await.map(drop)
    }

    async fn ping(&self) -> Result<()> {
        self.nodes().await?.iter().try_for_each(NodeInfo::check).map_err(StoreError)
    }
}

fn random() -> Result<u64> {
    getrandom::u64().map_err(store_error)
}

fn unexpected_reply() -> StoreError {
    StoreError("unexpected Redis reply".to_owned())
}
