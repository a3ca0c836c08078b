//! Iterates over the store incrementally with `SCAN`, so that Redis is not blocked.

use async_trait::async_trait;
use fred::interfaces::{KeysInterface, ListInterface};
use fred::prelude::ClientLike;
use fred::types::config::{Options, Server};
use futures::stream::{self, StreamExt as _, TryStreamExt as _};
use postern_core::model::Timestamp;
use postern_core::port::{Content, Scan, Scope, StoredValue};

use super::keys::{KeyNames, Kind};
use super::pool::SupervisedPool;
use super::{client, codec, node};
use crate::store::error::{Result, report_skipped_value, store_error};

/// The `COUNT` hint for `SCAN`.
const PAGE_SIZE: u32 = 500;
const MAX_CONCURRENT_READS: usize = 32;

/// Scans each primary in turn. Fails if the cluster topology changes during the scan.
pub(super) struct RedisScan {
    pool: SupervisedPool,
    names: KeyNames,
    scope: Scope,
    now: Timestamp,
    nodes: Vec<Option<Server>>,
    finished_nodes: usize,
    cursor: String,
}

impl RedisScan {
    pub fn begin(pool: SupervisedPool, names: KeyNames, scope: Scope, now: Timestamp) -> Result<Self> {
        let clients = pool.get()?;
        let nodes = node::primaries(clients.next());
        if clients.is_clustered() && nodes.contains(&None) {
            return Err(store_error("the cluster nodes are not known yet"));
        }
        Ok(Self { pool, names, scope, now, nodes, finished_nodes: 0, cursor: "0".to_owned() })
    }

    /// Returns the value of a key; `None` if it is out of scope, expired, deleted or corrupt.
    async fn read(&self, name: Vec<u8>) -> Result<Option<StoredValue>> {
        let Some((kind, key)) = self.names.parse(&name) else { return Ok(None) };
        if matches!(&self.scope, Scope::Named(name) if name != key.name()) {
            return Ok(None);
        }
        let client = self.pool.client()?;
        let reply = match kind {
            Kind::Window => return Ok(None),
            Kind::Log => client.lrange(name.as_slice(), 0, -1).await.map(|entries| {
                let (entries, expires_at) = codec::decode_log(entries, self.now)?;
                Ok((!entries.is_empty()).then_some(Content::Log(entries, expires_at)))
            }),
            _ => client.get(name.as_slice()).await.map(|value| codec::decode(kind, value, self.now)),
        };
        let content = match reply {
            Err(error) if codec::is_corruption(&error) => Err(codec::corrupt("value")),
            reply => self.pool.check(reply)?,
        };
        let content = content.inspect_err(|error| report_skipped_value(&key, error)).unwrap_or_default();
        Ok(content.map(|content| StoredValue { key, content }))
    }
}

#[async_trait]
impl Scan for RedisScan {
    async fn next(&mut self) -> Result<Option<Vec<StoredValue>>> {
        let Some(cluster_node) = self.nodes.get(self.finished_nodes).cloned() else { return Ok(None) };
        let clients = self.pool.get()?;
        if node::primaries(clients.next()) != self.nodes {
            return Err(store_error("the primaries changed during the scan"));
        }
        let pattern = match &self.scope {
            Scope::Named(name) => self.names.record_pattern(name),
            Scope::Everything => self.names.pattern(),
        };
        let client = clients.next_connected().with_options(&Options { cluster_node, ..client::options() });
        let page = client.scan_page(self.cursor.clone(), pattern, Some(PAGE_SIZE), None).await;
        let (cursor, keys): (String, Vec<Vec<u8>>) = self.pool.check(page)?;
        self.finished_nodes += usize::from(cursor == "0");
        self.cursor = cursor;
        let values = stream::iter(keys).map(|key| self.read(key)).buffer_unordered(MAX_CONCURRENT_READS);
        Ok(Some(values.try_collect::<Vec<_>>().await?.into_iter().flatten().collect()))
    }
}
