//! Iterates over the store incrementally with `SCAN`, so that Redis is not blocked.

use std::sync::Arc;

use async_trait::async_trait;
use fred::interfaces::{KeysInterface as _, ListInterface as _};
use futures::stream::{self, StreamExt as _, TryStreamExt as _};
use postern_core::model::Timestamp;
use postern_core::port::{Content, Key, Scan, Scope, StoredValue};

use super::codec;
use super::errors::to_store_error;
use super::keys::{KeyNames, Kind};
use super::router::Router;
use super::shard::Shards;
use crate::error::{DamagedKeys, Result, unavailable};

/// The `COUNT` hint for `SCAN`.
const PAGE_SIZE: u32 = 500;
const MAX_CONCURRENT_READS: usize = 32;

/// Scans each primary in turn. Fails if a hash slot changes its primary meanwhile, because its keys could be missed.
pub(super) struct RedisScan {
    router: Router,
    names: KeyNames,
    scope: Scope,
    now: Timestamp,
    shards: Shards,
    finished_shards: usize,
    cursor: String,
    damaged: DamagedKeys,
}

impl RedisScan {
    pub fn begin(router: Router, names: KeyNames, scope: Scope, now: Timestamp) -> Self {
        Self {
            shards: router.shards(),
            router,
            names,
            scope,
            now,
            finished_shards: 0,
            cursor: "0".to_owned(),
            damaged: DamagedKeys::default(),
        }
    }

    /// Returns the value of a key; `None` if it is out of scope, expired, deleted or corrupt.
    async fn read(&self, name: Vec<u8>) -> Result<Option<StoredValue>> {
        let Some((kind, key)) = self.names.parse(&name) else { return Ok(None) };
        if !self.scope.includes(&key) {
            return Ok(None);
        }

        let name = name.as_slice();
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
        if !Arc::ptr_eq(&self.router.shards(), &self.shards) {
            return Err(unavailable("hash slots changed their primary during the scan; try again"));
        }
        let Some(shard) = self.shards.get(self.finished_shards) else { return Ok(None) };
        let pool = shard.pool.get().map_err(to_store_error)?;

        let pattern = match &self.scope {
            Scope::Named(name) => self.names.record_pattern(name),
            Scope::Everything => self.names.pattern(),
        };
        let page = pool.next().scan_page(self.cursor.clone(), pattern, Some(PAGE_SIZE), None).await;
        let (cursor, keys): (String, Vec<Vec<u8>>) = page.map_err(to_store_error)?;
        self.finished_shards += usize::from(cursor == "0");
        self.cursor = cursor;

        let values = stream::iter(keys).map(|key| self.read(key)).buffer_unordered(MAX_CONCURRENT_READS);
        Ok(Some(values.try_collect::<Vec<_>>().await?.into_iter().flatten().collect()))
    }

    fn damaged_keys(&self) -> Vec<Key> {
        self.damaged.to_vec()
    }
}
