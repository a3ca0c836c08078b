//! Iterates over the values of the store.

use async_trait::async_trait;
use fred::interfaces::{KeysInterface as _, ListInterface as _};
use futures::stream::{self, StreamExt as _, TryStreamExt as _};
use postern_core::model::Timestamp;
use postern_core::port::{Content, Key, Scan, Scope, StoredValue};

use super::errors::to_store_error;
use super::key_scan::KeyScan;
use super::keys::{KeyNames, Kind};
use super::router::Router;
use super::{RedisStore, codec};
use crate::error::{DamagedKeys, Result};

const MAX_CONCURRENT_READS: usize = 32;

/// Reads the value of each key that a [`KeyScan`] finds.
pub(super) struct RedisScan {
    router: Router,
    names: KeyNames,
    scope: Scope,
    position: Option<u64>,
    now: Timestamp,
    keys: KeyScan,
    damaged: DamagedKeys,
}

impl RedisScan {
    pub fn begin(store: &RedisStore, scope: Scope, position: Option<u64>, now: Timestamp) -> Self {
        let (router, names) = (store.primaries.router.clone(), store.names.clone());
        let pattern = match &scope {
            Scope::Named(name) => names.record_pattern(name),
            Scope::Everything | Scope::Snapshot => names.pattern(),
        };

        let keys = KeyScan::begin(&router, pattern);
        Self { router, names, scope, position, now, keys, damaged: DamagedKeys::default() }
    }

    /// Returns the value of a key; `None` if it is out of scope, expired, deleted or corrupt.
    async fn read(&self, name: String) -> Result<Option<StoredValue>> {
        let Some((kind, key)) = self.names.parse(&name) else { return Ok(None) };
        if !self.scope.includes(&key) {
            return Ok(None);
        }

        let name = name.as_bytes();
        let reply = match kind {
            Kind::Window => return Ok(None),
            Kind::Log => {
                let entries = self.router.send(name, |pool| async move { pool.next().lrange(name, 0, -1).await }).await;
                entries.map(|entries| {
                    let (entries, expires_at) = codec::decode_log(entries, self.now)?;
                    Ok((!entries.is_empty()).then_some(Content::Log(entries, expires_at)))
                })
            }
            _ => {
                let value = self.router.send(name, |pool| async move { pool.next().get(name).await }).await;
                value.map(|value| codec::decode(kind, value, self.now))
            }
        };

        let content = match reply {
            Err(error) if codec::is_corruption(&error) => Err(codec::corrupt("value")),
            reply => reply.map_err(to_store_error)?,
        };
        let is_record = matches!(kind, Kind::Record);
        let content = content.inspect_err(|error| self.damaged.report(&key, is_record, error)).unwrap_or_default();
        Ok(content.map(|content| StoredValue { key, content }))
    }
}

#[async_trait]
impl Scan for RedisScan {
    async fn next(&mut self) -> Result<Option<Vec<StoredValue>>> {
        let Some(keys) = self.keys.next().await? else { return Ok(None) };

        let values = stream::iter(keys).map(|key| self.read(key)).buffer_unordered(MAX_CONCURRENT_READS);
        Ok(Some(values.try_collect::<Vec<_>>().await?.into_iter().flatten().collect()))
    }

    fn position(&self) -> Option<u64> {
        self.position
    }

    fn damaged_keys(&self) -> Vec<Key> {
        self.damaged.to_vec()
    }
}
