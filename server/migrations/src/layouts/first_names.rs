//! Redis with the key names of store versions 1 to 10: `postern:{slot}:kind:name`. From version 7 on, identity data
//! already had today's names, and so had the job queue.
//!
//! A record is its revision (8 bytes), its expiry (8) and its value. An attempt counter is its count (4), the time of
//! the next attempt (8) and its expiry (8). Each entry of a log is the log's expiry (8) and a value. A job is the number
//! of its leases (4), its expiry (8) and its value. Numbers are big-endian, but a sum is decimal text.

use std::sync::Arc;

use async_trait::async_trait;
use futures::future::try_join_all;
use percent_encoding::percent_decode_str;
use postern_core::model::Timestamp;
use postern_core::port::{
    Content, Key, Lane, LoadedRecord, LogEntry, Scan, Scope, Store, StoreDecorator, StoreError, StoredValue,
};
use postern_maintenance::{OpenError, Stamp, State, version_key};
use postern_store::{OpenStore, RawRedis, RawScan};

use super::{take, take_expiry, take_throttle_state};
use crate::data::{Job, Table, expiry, record};

type Result<T, E = StoreError> = std::result::Result<T, E>;

const STAMP: &str = "{postern}:r:version";

/// The stamp that stays under its old name for good. The releases with those names refuse it, whereas they would take a
/// store without a stamp for an empty one.
const FINAL_STAMP: &[u8] = b"11";

/// The queues of versions 1 to 3, and of version 5.
const JOB_PREFIXES: [&str; 2] = ["{letters}:job:", "{queue}:job:"];

/// The key that exists while 0.6.0 gives the values their new names.
const RENAMING: &str = "{identity}:renaming";

const TWO_STORES: &str = "Redis has data under the key names of two versions of Postern. Nothing was changed. If you have \
    gone back to an earlier version since an upgrade, make a backup with that version, and restore it with this one under \
    a new redis.prefix. If instead a primary of your cluster has gone back to its data from before the upgrade, delete \
    the key that ends in {postern}:r:version";

/// A view of such a store. It takes no writes but checkpoints.
pub struct FirstNames {
    store: Arc<dyn Store>,
    redis: RawRedis,
    /// Whether an upgrade to 0.6.0 was interrupted. Otherwise only identity data counts under today's names, and the
    /// rest is left over from an upgrade that somebody has taken back.
    is_half_renamed: bool,
}

impl FirstNames {
    /// Returns the view if the store needs it.
    pub async fn find(open_store: &OpenStore) -> Result<Option<Arc<Self>>, OpenError> {
        let Some(redis) = open_store.raw_redis() else { return Ok(None) };
        let store = open_store.store();
        let Some(Content::Record(old, _)) = read(&redis, "r", STAMP).await? else { return Ok(None) };

        if old.value == FINAL_STAMP {
            return Ok(None);
        }

        // An upgrade closes the old stamp before it writes the new one, and leaves the final stamp before it opens that.
        let current = Stamp::load(&*store, Timestamp::from_millis(0)).await?;
        match (Stamp::parse(&old.value).map(|stamp| stamp.state), current.map(|stamp| stamp.state)) {
            (Some(State::Open), None) | (Some(State::Upgrading), None | Some(State::Upgrading | State::Migrated)) => {
                let is_half_renamed = redis.get(RENAMING).await?.is_some();
                Ok(Some(Arc::new(Self { store, redis, is_half_renamed })))
            }
            (Some(State::Open | State::Upgrading), _) => Err(StoreError::WrongState(TWO_STORES.to_owned()).into()),
            _ => Err(OpenError::UnsupportedVersion(String::from_utf8_lossy(&old.value).into_owned())),
        }
    }

    /// Writes the stamp that the old releases see.
    pub async fn write_stamp(&self, stamp: Stamp) -> Result<()> {
        self.write_stamp_bytes(&stamp.to_bytes()).await
    }

    async fn write_stamp_bytes(&self, stamp: &[u8]) -> Result<()> {
        self.redis.set(STAMP, [&1_u64.to_be_bytes(), &i64::MAX.to_be_bytes(), stamp].concat()).await
    }

    /// Copies the jobs of the old queues to `jobs`.
    pub async fn load_jobs(&self, jobs: &Table) -> anyhow::Result<()> {
        let mut scan = self.redis.scan();
        while let Some(names) = scan.next().await? {
            for name in names.iter().filter(|name| JOB_PREFIXES.iter().any(|prefix| name.starts_with(prefix))) {
                let Some(bytes) = self.redis.get(name).await? else { continue };
                jobs.insert(name, &decode_job(&bytes).ok_or_else(|| damaged(name))?)?;
            }
        }
        Ok(())
    }

    /// Deletes what has an old name, except for the portal's own records, with which a later run checks the master key.
    pub async fn make_room(&self) -> Result<()> {
        self.delete_except("{postern}").await
    }

    /// Deletes all that still has an old name, and leaves the final stamp.
    pub async fn finish(&self) -> Result<()> {
        self.delete_except(STAMP).await?;
        self.redis.delete(RENAMING).await?;
        self.write_stamp_bytes(FINAL_STAMP).await
    }

    async fn delete_except(&self, prefix: &str) -> Result<()> {
        let mut scan = self.redis.scan();
        while let Some(mut names) = scan.next().await? {
            names.retain(|name| !name.starts_with("{identity}") && !name.starts_with(prefix));
            try_join_all(names.iter().map(|name| self.redis.delete(name))).await?;
        }
        Ok(())
    }

    async fn read_old(&self, kind: &str, key: &Key, now: Timestamp) -> Result<Option<Content>> {
        let content = read(&self.redis, kind, &old_name(kind, key)).await?;
        Ok(content.filter(|content| !now.has_reached(expiry(content))))
    }
}

impl StoreDecorator for FirstNames {
    fn inner(&self) -> &dyn Store {
        &*self.store
    }

    async fn load(&self, key: &Key, now: Timestamp) -> Result<Option<LoadedRecord>> {
        let current = self.store.load(key, now).await?;
        Ok(match self.read_old("r", key, now).await? {
            Some(Content::Record(old, _)) if current.is_none() || *key != version_key() => Some(old),
            _ => current,
        })
    }

    async fn recent_each(&self, logs: &[Key], limit: usize, now: Timestamp) -> Result<Vec<Vec<Vec<u8>>>> {
        let mut found = self.store.recent_each(logs, limit, now).await?;
        for (log, entries) in logs.iter().zip(&mut found) {
            if let Some(Content::Log(old, _)) = self.read_old("l", log, now).await? {
                *entries = old.into_iter().take(limit).collect();
            }
        }
        Ok(found)
    }

    async fn append(&self, entry: LogEntry, _: Timestamp) -> Result<()> {
        let expiry = entry.expires_at.map_or(i64::MAX, Timestamp::as_millis);
        self.redis.push(&old_name("l", &entry.log), [&expiry.to_be_bytes(), &entry.value[..]].concat()).await
    }

    async fn scan(&self, scope: Scope, now: Timestamp) -> Result<Box<dyn Scan>> {
        let current = self.store.scan(scope.clone(), now).await?;
        let (redis, is_half_renamed) = (self.redis.clone(), self.is_half_renamed);
        Ok(Box::new(BothNames { old: redis.scan(), redis, is_half_renamed, current, scope, now }))
    }
}

/// Returns the values under old names, and then those under today's. It may return a value twice.
struct BothNames {
    old: RawScan,
    redis: RawRedis,
    is_half_renamed: bool,
    current: Box<dyn Scan>,
    scope: Scope,
    now: Timestamp,
}

#[async_trait]
impl Scan for BothNames {
    async fn next(&mut self) -> Result<Option<Vec<StoredValue>>> {
        let Some(names) = self.old.next().await? else {
            let counts = |value: &StoredValue| self.is_half_renamed || value.key.is_identity_data();
            return Ok(self.current.next().await?.map(|page| page.into_iter().filter(counts).collect()));
        };

        let (redis, scope, now) = (&self.redis, &self.scope, self.now);
        let values = try_join_all(names.iter().map(|name| async move {
            let Some((kind, key)) = parse(name).filter(|(_, key)| scope.includes(key)) else { return Ok(None) };
            let content = read(redis, kind, name).await?.filter(|content| !now.has_reached(expiry(content)));
            Ok::<_, StoreError>(content.map(|content| StoredValue { key, content }))
        }));
        Ok(Some(values.await?.into_iter().flatten().collect()))
    }

    fn position(&self) -> Option<u64> {
        self.current.position()
    }

    fn damaged_keys(&self) -> Vec<Key> {
        self.current.damaged_keys()
    }
}

/// Slots that need escaping are only ever scanned.
fn old_name(kind: &str, key: &Key) -> String {
    format!("{{{}}}:{kind}:{}", key.slot(), key.name())
}

/// Returns the kind and the key of an old name. Indexes, which are written again with their records, and the windows of
/// rate limits are left behind.
fn parse(name: &str) -> Option<(&str, Key)> {
    let (tag, rest) = name.strip_prefix('{')?.split_once("}:")?;
    let (kind, name) = rest.split_once(':').filter(|(kind, _)| matches!(*kind, "r" | "c" | "l" | "t"))?;
    let slot = if tag == "%" { "".into() } else { percent_decode_str(tag).decode_utf8().ok()? };
    Some((kind, Key::new(slot, name)))
}

async fn read(redis: &RawRedis, kind: &str, name: &str) -> Result<Option<Content>> {
    let content = if kind == "l" {
        Some(redis.list(name).await?).filter(|entries| !entries.is_empty()).map(|entries| decode_log(&entries))
    } else {
        redis.get(name).await?.map(|bytes| decode(kind, &bytes))
    };
    content.map(|content| content.ok_or_else(|| damaged(name))).transpose()
}

fn decode(kind: &str, mut bytes: &[u8]) -> Option<Content> {
    match kind {
        "r" => {
            take::<8>(&mut bytes)?;
            let expires_at = take_expiry(&mut bytes)?;
            Some(record(bytes.to_vec(), expires_at))
        }
        "c" => Some(Content::Attempts(take_throttle_state(&mut bytes)?, take_expiry(&mut bytes)??)),
        _ => Some(Content::Sum(str::from_utf8(bytes).ok()?.parse().ok()?)),
    }
}

fn decode_log(newest_first: &[Vec<u8>]) -> Option<Content> {
    let expires_at = take_expiry(&mut newest_first.first()?.as_slice())?;
    let entries = newest_first.iter().map(|entry| entry.get(8..).map(<[u8]>::to_vec));
    Some(Content::Log(entries.collect::<Option<_>>()?, expires_at))
}

fn decode_job(mut bytes: &[u8]) -> Option<Job> {
    take::<4>(&mut bytes)?;
    let expires_at = take_expiry(&mut bytes)??;
    Some(Job { lane: Lane::Notification, value: bytes.to_vec(), expires_at, due: None })
}

fn damaged(name: &str) -> StoreError {
    StoreError::Corrupt(format!("the Redis key that ends in {name} is damaged: delete it, or restore a backup"))
}
