//! Lists key names incrementally with `SCAN`, so that Redis is not blocked.
//!
//! `SCAN` silently misses keys that move to another node, and its cursor means nothing to another server. A listing
//! therefore fails if it meets a moving hash slot or a failover.

use std::ops::RangeInclusive;

use fred::interfaces::KeysInterface as _;
use fred::prelude::FredResult;

use super::cluster::NodeSlots;
use super::connections::Pool;
use super::errors::{outage, to_store_error};
use super::keys::data_slot;
use super::router::Router;
use super::shard::Shards;
use crate::error::Result;

/// The `COUNT` hint for `SCAN`.
const PAGE_SIZE: u32 = 500;

pub(super) const ALL_SLOTS: RangeInclusive<u16> = 0..=16_383;

/// Lists the keys that match a pattern, one page at a time. It scans the primaries that serve certain hash slots, one
/// after another.
pub(super) struct KeyScan {
    slots: RangeInclusive<u16>,
    pattern: String,
    is_clustered: bool,
    shards: Shards,
    finished_shards: usize,
    /// The cursor of the next page, and the pool that returned it. The cursor is valid only with that pool.
    cursor: Option<(String, Pool)>,
}

impl KeyScan {
    /// Scans the primary of the [hash slot](data_slot) with all keys except sessions.
    pub fn begin(router: &Router, pattern: String) -> Self {
        Self::begin_in(router, pattern, data_slot()..=data_slot())
    }

    pub fn begin_in(router: &Router, pattern: String, slots: RangeInclusive<u16>) -> Self {
        let (is_clustered, shards) = (router.is_clustered(), router.shards());
        Self { slots, pattern, is_clustered, shards, finished_shards: 0, cursor: None }
    }

    /// Returns the next page of key names, or `None` at the end. A page may be empty, and may repeat earlier names.
    pub async fn next(&mut self) -> Result<Option<Vec<String>>> {
        let names = self.read_page().await.map_err(to_store_error)?;
        if self.is_clustered {
            self.check_slots().await.map_err(to_store_error)?;
        }
        Ok(names)
    }

    async fn read_page(&mut self) -> FredResult<Option<Vec<String>>> {
        let mut owners = self.shards.iter().filter(|shard| self.slots.clone().any(|slot| shard.has_slot(slot)));
        let Some(shard) = owners.nth(self.finished_shards) else { return Ok(None) };

        let pool = shard.pool.get()?;
        let cursor = match &self.cursor {
            None => "0".to_owned(),
            Some((cursor, source)) if source.is_same_as(&pool) => cursor.clone(),
            Some(_) => return Err(outage("the connection to Redis was lost during a scan; try again")),
        };

        let (cursor, names): (String, Vec<Vec<u8>>) =
            pool.next().scan_page(cursor, self.pattern.clone(), Some(PAGE_SIZE), None).await?;
        self.finished_shards += usize::from(cursor == "0");
        self.cursor = (cursor != "0").then_some((cursor, pool));

        Ok(Some(names.into_iter().filter_map(|name| String::from_utf8(name).ok()).collect()))
    }

    /// Fails if one of the hash slots is moving, or has moved since the scan began. This asks every primary,
    /// because the node that the slot is leaving forgets about the migration if it fails over.
    async fn check_slots(&self) -> FredResult<()> {
        if self.slots.clone().any(|slot| !self.shards.iter().any(|shard| shard.has_slot(slot))) {
            return Err(outage("no Redis node serves the hash slot"));
        }

        for shard in &*self.shards {
            let node = NodeSlots::read(shard.pool.get()?.next()).await?;
            if let Some(slot) = self.slots.clone().find(|slot| node.has_moved(*slot, shard)) {
                return Err(outage(format!(
                    "hash slot {slot} is moving to another Redis node; try again when the move is complete"
                )));
            }
        }
        Ok(())
    }
}
